//! The bed bookings that were recently ended from this browser. They are in no list of active
//! bookings, so a cookie remembers their numbers while they can still be corrected.

use crate::limits::CASES_MAX;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use ledger::limits::CORRECTION_WINDOW_SECONDS;

const COOKIE: &str = "endings";

/// Returns the notices of the endings that can still be corrected, newest first. Their `time` field
/// is in Unix seconds.
pub fn recent(context: &RequestContext<'_>) -> Vec<Fields> {
    let is_recent = |notice: &Fields| {
        let age = notice.parsed("time").map(|time| context.now.seconds().saturating_sub(time));
        age.is_some_and(|age| age < CORRECTION_WINDOW_SECONDS)
    };
    let all = context.cookie(COOKIE).split('|').map(|entry| Fields::read(entry.as_bytes()));
    all.filter(is_recent).take(CASES_MAX).collect()
}

/// Remembers the ending that a notice describes, or forgets it if the notice is of an undo.
pub fn update(context: &RequestContext<'_>, notice: &Fields) {
    let ending = notice.only(&["done", "id", "referral", "left"]);
    let newest = (!notice.has("undo")).then(|| ending.with("time", context.now.seconds()));
    let others = recent(context).into_iter().filter(|other| other.text("id") != notice.text("id"));
    let all: Vec<_> = newest.into_iter().chain(others).map(|ending| ending.to_string()).collect();
    context.set_cookie(&context.home_path(), COOKIE, all.join("|"));
}
