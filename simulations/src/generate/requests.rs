//! Generates request IDs and retries of earlier commands.

use super::draft::CommandDraft;
use ledger::limits::{
    REQUEST_RETENTION_SECONDS, REQUEST_SKEW_SECONDS_MAX, STREAM_SEQUENCE_MAX, STREAM_WINDOW,
    STREAMS_MAX,
};
use ledger::model::RequestId;
use ledger::{Command, Operation};

/// Maximum number of commands stored for retries.
const RETRY_HISTORY_MAX: usize = 96;
/// The maximum number of bulk request streams that the generated clients use at once.
const ACTIVE_STREAMS_MAX: usize = 4;

/// The commands that the generator has already sent and may retry, and its open bulk request
/// streams.
#[derive(Clone, Debug, Default)]
pub(super) struct RequestHistory {
    sent_commands: Vec<Command>,
    streams: Vec<(u128, u64)>,
}

impl RequestHistory {
    /// Sometimes returns a retry of an earlier command, either unchanged or with a different body
    /// under the same ID.
    pub fn retry(&mut self, draft: &mut CommandDraft<'_>) -> Option<Command> {
        if self.sent_commands.is_empty() || !draft.rng.once_in(9) {
            return None;
        }
        let index = draft.rng.below(self.sent_commands.len() as u32) as usize;
        let mut retry = self.sent_commands[index].clone();
        match draft.rng.below(10) {
            0 => retry.author = None,
            // Change only the deadline, which is ignored when a retry is compared with the original
            // command.
            1 => retry.not_after = draft.command_deadline(),
            2 => {
                let other = draft.rng.below(self.sent_commands.len() as u32) as usize;
                retry.operation = self.sent_commands[other].operation.clone();
            }
            3 => retry.operation = Operation::Tick,
            _ => {}
        }
        Some(retry)
    }

    /// Stores a command so that it can be retried later. Some commands stay stored for so long that
    /// they are retried after the ledger has forgotten their request ID.
    pub fn remember(&mut self, command: &Command) {
        if command.request == RequestId::Natural {
            return;
        }
        if self.sent_commands.len() == RETRY_HISTORY_MAX {
            // Evict the command just after the oldest eighth of the list, so that those oldest
            // commands stay and their expired IDs are retried too.
            self.sent_commands.remove(RETRY_HISTORY_MAX / 8);
        }
        self.sent_commands.push(command.clone());
    }

    /// Generates the ID of a new command.
    pub fn next_request_id(&mut self, draft: &mut CommandDraft<'_>) -> RequestId {
        let at_stream_limit = draft.model.requests.streams.len() >= STREAMS_MAX;
        if at_stream_limit && draft.rng.once_in(2) {
            return RequestId::Stream { stream: uuid(draft), sequence: 1 };
        }
        match draft.rng.below(100) {
            0..35 => RequestId::Natural,
            35..78 => RequestId::Unique(uuid(draft)),
            _ => self.stream_request_id(draft),
        }
    }

    fn stream_request_id(&mut self, draft: &mut CommandDraft<'_>) -> RequestId {
        if self.streams.len() < ACTIVE_STREAMS_MAX || draft.rng.once_in(6) {
            if self.streams.len() == ACTIVE_STREAMS_MAX {
                self.streams.remove(draft.rng.below(ACTIVE_STREAMS_MAX as u32) as usize);
            }
            self.streams.push((uuid(draft), 1));
        }
        let index = draft.rng.below(self.streams.len() as u32) as usize;
        let (stream, next) = &mut self.streams[index];
        let sequence = match draft.rng.below(24) {
            0 => next.saturating_sub(u64::from(draft.rng.below(4))),
            1 => 1,
            2 => *next + STREAM_WINDOW - u64::from(draft.rng.below(3)),
            3 => *next + u64::from(draft.rng.between(2, 9)),
            4 => draft.rng.one_of([u64::MAX, STREAM_SEQUENCE_MAX + 1]),
            _ => *next,
        };
        if sequence < STREAM_SEQUENCE_MAX {
            *next = (*next).max(sequence + 1);
        }
        RequestId::Stream { stream: *stream, sequence }
    }
}

/// Generates a UUIDv7 whose timestamp is about now. Occasionally the timestamp is too old, too far
/// ahead, or exactly at one of these limits, or the UUID is not version 7.
fn uuid(draft: &mut CommandDraft<'_>) -> u128 {
    let now = draft.now.micros() / 1_000;
    let day = REQUEST_RETENTION_SECONDS * 1_000;
    let ahead = REQUEST_SKEW_SECONDS_MAX * 1_000;
    let millis = match draft.rng.below(60) {
        0 => now - day,
        1 => now - day - 1,
        2 => now - day + u64::from(draft.rng.below(5_000)),
        3 => now + ahead,
        4 => now + ahead + 1,
        6 | 7 => now + 2 * ahead,
        5 => now - 2 * day,
        _ => now - u64::from(draft.rng.below(3_000)),
    };
    let random = u128::from(draft.rng.bits()) & 0x3fff_ffff_ffff_ffff;
    let version = if draft.rng.once_in(50) { 4 } else { 7 };
    u128::from(millis) << 80 | version << 76 | 0b10 << 62 | random
}
