//! When to send the same news to the same phone again.

use crate::limits::{
    REMINDER_SECONDS, TEXT_ATTEMPTS_MAX, TEXT_RECEIPT_SECONDS, TEXT_RETRY_SECONDS,
    TEXT_RETRY_SECONDS_MAX, TEXT_VALID_SECONDS,
};
use crate::model::{Moment, TextStatus, TransferText};
use alloc::vec::Vec;

/// What ends the attempts at a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Repetition {
    /// Its arrival.
    Once,
    /// Only a change of the referral.
    UntilAnswered,
}

/// Returns the time of the next attempt, given the earlier ones in order; `None` if none is needed.
pub(super) fn next_attempt(
    mut attempts: Vec<&TransferText>,
    repetition: Repetition,
) -> Option<Moment> {
    attempts.retain(|text| text.overtaken.is_none());
    let Some(last) = attempts.last() else { return Some(Moment::ZERO) };
    if repetition == Repetition::Once && is_settled(&attempts) {
        return None;
    }

    let pause = match last.status {
        _ if last.has_arrived() => 0,
        TextStatus::Sending => return Some(Moment::MAX),
        TextStatus::Failed if last.provider_to_skip().is_some() => 0,
        TextStatus::Accepted if last.provider_to_skip().is_some() => TEXT_RECEIPT_SECONDS,
        TextStatus::Accepted => TEXT_VALID_SECONDS,
        _ if attempts.len() == 1 => TEXT_RETRY_SECONDS,
        _ => TEXT_RETRY_SECONDS_MAX,
    };
    let retry = last.started.plus_seconds(pause);

    let arrived = attempts.iter().filter(|text| text.has_arrived());
    let reminder = arrived.enumerate().last().map(|(index, text)| {
        text.started.plus_seconds(REMINDER_SECONDS[index.min(REMINDER_SECONDS.len() - 1)])
    });
    Some(reminder.map_or(retry, |reminder| reminder.max(retry)))
}

/// Whether news that needs no answer has had enough attempts. Some carriers send no receipts, so
/// it cannot wait for one forever.
fn is_settled(attempts: &[&TransferText]) -> bool {
    let unconfirmed = || attempts.iter().filter(|text| text.status == TextStatus::Accepted);

    attempts.iter().any(|text| text.has_arrived())
        || unconfirmed().any(|text| text.provider_to_skip().is_none())
        || unconfirmed().count() >= TEXT_ATTEMPTS_MAX
}
