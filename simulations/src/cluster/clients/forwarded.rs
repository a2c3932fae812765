//! Decodes the messages that forward commands between nodes, for the simulated network.

use ledger::Act;
use ledger::model::RequestId;
use prost::encoding::decode_varint;
use replica::codec;

/// Size of the header of every peer message: format, cluster, configuration, sender and data
/// identity.
const HEADING: usize = 1 + 16 + 32 + 8 + 16;
/// The protobuf tag of a command: field 1, length-delimited.
const COMMAND: u64 = 1 << 3 | 2;

/// Returns whether the network may duplicate this message: every command has a request ID, or is a
/// report with a sequence number. A command without an ID is sent once, and a real connection
/// delivers it at most once.
pub fn may_come_twice(body: &[u8]) -> bool {
    let Some(mut words) = body.get(HEADING..) else { return false };
    let mut commands = 0;
    while let Ok(tag) = decode_varint(&mut words) {
        let Ok(length) = decode_varint(&mut words) else { return false };
        if tag != COMMAND {
            continue;
        }
        let Some((command, rest)) =
            usize::try_from(length).ok().and_then(|length| words.split_at_checked(length))
        else {
            return false;
        };
        words = rest;
        commands += 1;
        let known = codec::decode_command(command).is_ok_and(|command| {
            command.request != RequestId::Natural || matches!(command.act, Act::Report(_))
        });
        if !known {
            return false;
        }
    }
    commands > 0
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Command;
    use ledger::model::{Added, BedCount, CommitmentId, ServiceId};
    use ledger::operations::{Cancel, Report};

    /// Encodes a forwarding message as a node does.
    fn call(commands: &[Command]) -> Vec<u8> {
        let mut body = vec![2; HEADING];
        for command in codec::encode_commands(commands) {
            let length = u8::try_from(command.len()).expect("the command is short");
            assert!(length < 0x80, "the length fits in one varint byte");
            body.extend([0x0a, length]);
            body.extend_from_slice(&command);
        }
        body.extend([0x10, 0x96, 0x01]);
        body
    }

    #[test]
    fn only_idempotent_commands_may_be_duplicated() {
        let cancel = Command::natural(Act::Cancel(Cancel { commitment: CommitmentId(1) }));
        let unique = Command { request: RequestId::Unique(7 << 76 | 2 << 62), ..cancel.clone() };
        let report = Command::natural(Act::Report(Report {
            service: ServiceId(1),
            sequence: 1,
            incarnation: 1,
            beds: BedCount::default(),
            available: 0,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: Added(None),
        }));
        let rows: [(&[Command], bool); 5] = [
            (&[], false),
            (std::slice::from_ref(&unique), true),
            (&[unique.clone(), report.clone()], true),
            (&[report, cancel.clone()], false),
            (&[cancel], false),
        ];
        for (commands, expected) in rows {
            assert_eq!(may_come_twice(&call(commands)), expected, "{commands:?}");
        }
        let whole = call(&[unique]);
        assert!(
            (0..whole.len() - 3).all(|end| !may_come_twice(&whole[..end])),
            "a truncated message may not be duplicated"
        );
    }
}
