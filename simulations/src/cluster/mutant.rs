//! Bugs that can be switched on, to test that the checkers detect them.

use super::checkers::Checker;
use super::clock::START_SECONDS;
use bytes::Bytes;
use ledger::model::FeatureLevel;
use replica::PeerCall;
use std::ops::Range;

/// An injectable bug in the simulated disk, network or clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Mutant {
    /// The disk reports a successful sync without syncing.
    SyncsLie,
    /// For part of the run, followers acknowledge log entries without storing them.
    AppendsAcknowledgedUnread,
    /// Every read-index call (a node asking the leader how far the log is committed) returns index
    /// 0, so linearizable reads do not wait for newer entries.
    ReadsUnconfirmed,
    /// A desk retries with a new request ID.
    RetriesUnderAnotherId,
    /// A desk treats a lost response as a rejection.
    TimeoutsAreRejections,
    /// A machine that lost its disk rejoins with its old identity.
    DiskLossHidden,
    /// A ward reports all its beds as free, ignoring live commitments.
    WardsOverlookCommitments,
    /// A watcher resumes one revision too late.
    WatchersSkip,
    /// A watcher resumes one revision too early.
    WatchersRepeat,
    /// A desk records a different revision than the response had.
    AnswersInvented,
    /// Every node claims the newest feature level, whatever its binary supports.
    LevelsLie,
}

/// The period of a run, in microseconds, during which the `AppendsAcknowledgedUnread` bug makes
/// followers discard log entries. It starts only after three seconds, so that followers first store
/// some entries and can still be elected leader.
const APPEND_DISCARD_PERIOD_MICROS: Range<u64> = 3_000_000..12_000_000;

impl Mutant {
    /// All mutants, each with the number of seeds within which it must be caught and the checkers
    /// that must catch it. Violations found by other checkers do not count.
    pub const ALL: [(Self, u64, &[Checker]); 11] = [
        (Self::SyncsLie, 40, &[Checker::Acknowledged, Checker::Order]),
        (Self::AppendsAcknowledgedUnread, 40, &[Checker::Acknowledged, Checker::Order]),
        (Self::ReadsUnconfirmed, 20, &[Checker::Order]),
        (Self::RetriesUnderAnotherId, 20, &[Checker::Acknowledged]),
        (Self::TimeoutsAreRejections, 20, &[Checker::Acknowledged]),
        (Self::DiskLossHidden, 40, &[Checker::Soundness]),
        (Self::WardsOverlookCommitments, 20, &[Checker::Capacity]),
        (Self::WatchersSkip, 20, &[Checker::Watchers]),
        (Self::WatchersRepeat, 20, &[Checker::Watchers]),
        (Self::AnswersInvented, 10, &[Checker::Acknowledged, Checker::Order]),
        (Self::LevelsLie, 20, &[Checker::Soundness]),
    ];

    /// Returns a node's response as this mutant modifies it.
    pub fn tamper(self, call: PeerCall, response: Bytes) -> Bytes {
        match (self, call) {
            // Append the level field of a `HandshakeMessage` again: in protobuf, the last value of
            // a field wins.
            (Self::LevelsLie, PeerCall::Handshake) => {
                let level = FeatureLevel::NEWEST.0.to_le_bytes()[0];
                [&response[..], &[7 << 3, level]].concat().into()
            }
            _ => response,
        }
    }

    /// Returns the response that this mutant sends instead of the node, if any, at `micros`
    /// microseconds into the run.
    pub fn forged_response(self, call: PeerCall, micros: u64) -> Option<Bytes> {
        match (self, call) {
            // An `AppendResponseMessage` with kind 1 (all entries accepted) and a roughly correct
            // clock.
            (Self::AppendsAcknowledgedUnread, PeerCall::Append)
                if APPEND_DISCARD_PERIOD_MICROS.contains(&micros) =>
            {
                let mut message = vec![0x08, 0x01, 0x20];
                let mut clock = START_SECONDS * 1_000_000 + micros;
                while clock >= 0x80 {
                    message.push(clock.to_le_bytes()[0] | 0x80);
                    clock >>= 7;
                }
                message.push(clock.to_le_bytes()[0]);
                Some(Bytes::from(message))
            }
            // A confirmed `ReadIndexMessage` with index 0.
            (Self::ReadsUnconfirmed, PeerCall::ReadIndex) => Some(Bytes::from_static(&[0x08, 1])),
            _ => None,
        }
    }
}
