//! The log's record kinds and their payloads.

use crate::segments::array_at;

/// The size of the index at the start of a payload.
pub(super) const INDEX_BYTES: u64 = 8;

/// The kind of a log record. The values are stored on disk and must never change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub(super) enum RecordKind {
    /// A log entry. The payload is its index, then its bytes.
    Entry = 1,
    /// A truncation. The payload is the first index to remove.
    Truncate = 2,
    /// A purge of all entries up to an index. The payload is that index, then the opaque bytes that
    /// the caller passed to `purge_to`.
    Purge = 3,
    /// A vote. The payload is the vote's bytes.
    Vote = 4,
    /// A record of how far the log is committed. The payload is the opaque bytes that the caller
    /// passed to `save_committed`.
    Committed = 5,
}

impl RecordKind {
    pub(super) fn decode(kind: u8) -> Option<Self> {
        let kinds = [Self::Entry, Self::Truncate, Self::Purge, Self::Vote, Self::Committed];
        kinds.into_iter().find(|candidate| *candidate as u8 == kind)
    }
}

/// Splits a payload into its index and the rest. Returns `None` if it is too short.
pub(super) fn split_index(payload: &[u8]) -> Option<(u64, &[u8])> {
    let bytes = INDEX_BYTES as usize;
    if payload.len() < bytes {
        return None;
    }
    Some((u64::from_le_bytes(array_at(payload, 0)), &payload[bytes..]))
}

#[cfg(test)]
mod tests {
    use super::{RecordKind, split_index};

    #[test]
    fn record_kind_numbers_are_stable() {
        let rows = [
            (1, Some(RecordKind::Entry)),
            (2, Some(RecordKind::Truncate)),
            (3, Some(RecordKind::Purge)),
            (4, Some(RecordKind::Vote)),
            (5, Some(RecordKind::Committed)),
            (0, None),
            (6, None),
        ];
        for (number, expected) in rows {
            assert_eq!(RecordKind::decode(number), expected);
        }
    }

    #[test]
    fn short_payload_has_no_index() {
        assert_eq!(split_index(&[1; 7]), None);
        assert_eq!(split_index(&[1, 0, 0, 0, 0, 0, 0, 0, 9]), Some((1, &[9][..])));
    }
}
