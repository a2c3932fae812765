//! The catalogue's entries, grouped by subject.

mod auth;
mod care;
mod limits;
mod people;
mod phrases;
mod places;
mod problems;
mod request;
mod settings;

use crate::{Code, Exit, Reason};
use i18n::Message;
use std::time::Duration;

/// Defines `ROWS`, a table of [`Reason`]s. Each row has the form `number NAME: Code, Exit,
/// description, hint;`, where the description and hint are `t!` messages. An optional `again 100,`
/// before the description marks the error as retryable after that many milliseconds. An optional
/// string literal after the hint is the CLI command that applies the fix.
macro_rules! rows {
    ($($number:literal $name:ident: $code:ident, $exit:ident, $(again $milliseconds:literal,)?
        t!($what:literal), $remedy:expr $(, $command:literal)?;)*) => {
        pub(crate) const ROWS: &[Reason] = &[$(Reason {
            number: $number,
            name: stringify!($name),
            code: Code::$code,
            exit: Exit::$exit,
            retry_after: first(&[$(Duration::from_millis($milliseconds))?]),
            description: t!($what),
            hint: $remedy,
            command: concat!($($command)?),
        }),*];
    };
}
use rows;

const fn first(durations: &[Duration]) -> Option<Duration> {
    if let [duration, ..] = durations { Some(*duration) } else { None }
}

/// Returns all reasons.
pub fn all() -> impl Iterator<Item = &'static Reason> {
    [request::ROWS, places::ROWS, people::ROWS, auth::ROWS, settings::ROWS, care::ROWS]
        .into_iter()
        .flatten()
}

/// Returns the localised phrase for a metadata key and value.
pub fn phrase(key: &str, value: &str) -> Option<Message> {
    let all = [phrases::PHRASES, limits::PHRASES, auth::PHRASES, problems::PHRASES, care::PHRASES]
        .into_iter()
        .flatten();
    let mut matches =
        all.filter(|(entry_key, entry_value, _)| (*entry_key, *entry_value) == (key, value));
    matches.next().map(|(_, _, message)| *message)
}
