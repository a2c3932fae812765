//! Rebuilds a log's state from its records, oldest first.
//!
//! The oldest segments may have been deleted, and their entries with them. That is valid only if a
//! later purge record covers the missing entries, which can be checked only after the last record.

use super::Payload;
use super::format::{RecordKind, split_index};
use super::state::LogIndex;
use crate::limits::LOG_ENTRIES_MAX;
use crate::segments::Position;

/// Applies one record. The error describes what is invalid.
pub(super) fn apply(
    state: &mut LogIndex,
    position: Position,
    kind: u8,
    payload: &[u8],
) -> Result<(), &'static str> {
    let kind = RecordKind::decode(kind).ok_or("a log record of an unknown kind")?;
    match kind {
        RecordKind::Vote => state.vote = Some(Payload::from(payload)),
        RecordKind::Committed => state.committed = Some(Payload::from(payload)),
        RecordKind::Entry | RecordKind::Truncate | RecordKind::Purge => {
            let (index, rest) = split_index(payload).ok_or("a log record without its index")?;
            if index == u64::MAX {
                return Err("a log record with the maximum index");
            }
            apply_record_with_index(state, position, kind, index, rest)?;
        }
    }
    Ok(())
}

fn apply_record_with_index(
    state: &mut LogIndex,
    position: Position,
    kind: RecordKind,
    index: u64,
    rest: &[u8],
) -> Result<(), &'static str> {
    match kind {
        RecordKind::Truncate => state.truncate_from(index),
        RecordKind::Purge => state.purge_to(index, Payload::from(rest)),
        _ if state.last().is_some_and(|last| index != last + 1) => {
            return Err("a log entry that does not follow the previous one");
        }
        _ if state.purged_to().is_some_and(|purged| index <= purged) => {
            return Err("a log entry that had been purged before it was written");
        }
        _ if state.count() >= LOG_ENTRIES_MAX => {
            return Err("the number of log entries exceeds the limit");
        }
        _ => state.push(index, position, Payload::from(rest)),
    }
    Ok(())
}

/// Validates the state after the last record. `oldest` is the first segment's number.
pub(super) fn validate_final_state(state: &mut LogIndex, oldest: u64) -> Result<(), &'static str> {
    if oldest > 1 && state.purge.is_none() {
        return Err("the log's first segments are missing, but there is no purge mark");
    }
    match (state.purged_to(), state.first()) {
        (Some(purged), Some(first)) if first != purged + 1 => {
            Err("entries between the purge mark and the first segment are missing")
        }
        _ => Ok(()),
    }
}
