//! Decodes the messages that forward commands between nodes, for the simulated network.

use ledger::Operation;
use ledger::model::RequestId;
use prost::encoding::decode_varint;
use replica::codec;

/// Size of the header of every peer message: format, cluster, configuration, sender and data
/// identity.
const HEADER_BYTES: usize = 1 + 16 + 32 + 8 + 16;
/// The protobuf tag of a command: field 1, length-delimited.
const COMMAND_TAG: u64 = 1 << 3 | 2;

/// Returns whether the simulated network may duplicate this message. That requires every command in
/// it to have a request ID, or to be a report, which has a sequence number. Any other command is
/// sent only once, and a real connection would deliver it at most once.
pub fn may_be_duplicated(body: &[u8]) -> bool {
    let Some(mut input) = body.get(HEADER_BYTES..) else { return false };
    let mut commands = 0;
    while let Ok(tag) = decode_varint(&mut input) {
        let Ok(length) = decode_varint(&mut input) else { return false };
        if tag != COMMAND_TAG {
            continue;
        }
        let Some((command, rest)) =
            usize::try_from(length).ok().and_then(|length| input.split_at_checked(length))
        else {
            return false;
        };
        input = rest;
        commands += 1;
        let is_idempotent = codec::decode_command(command).is_ok_and(|command| {
            command.request != RequestId::Natural
                || matches!(command.operation, Operation::Report(_))
        });
        if !is_idempotent {
            return false;
        }
    }
    commands > 0
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Command;
    use ledger::model::{BedCount, CommitmentId, ServiceId};
    use ledger::operations::{Cancel, Report};

    /// Encodes a forwarding message as a node does.
    fn encode_forwarded_commands(commands: &[Command]) -> Vec<u8> {
        let mut body = vec![2; HEADER_BYTES];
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
        let cancel =
            Command::without_request_id(Operation::Cancel(Cancel { commitment: CommitmentId(1) }));
        let unique = Command { request: RequestId::Unique(7 << 76 | 2 << 62), ..cancel.clone() };
        let report = Command::without_request_id(Operation::Report(Report {
            service: ServiceId(1),
            sequence: 1,
            incarnation: 1,
            beds: BedCount::default(),
            available: 0,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        }));
        let rows: [(&[Command], bool); 5] = [
            (&[], false),
            (std::slice::from_ref(&unique), true),
            (&[unique.clone(), report.clone()], true),
            (&[report, cancel.clone()], false),
            (&[cancel], false),
        ];
        for (commands, expected) in rows {
            assert_eq!(
                may_be_duplicated(&encode_forwarded_commands(commands)),
                expected,
                "{commands:?}"
            );
        }
        let whole = encode_forwarded_commands(&[unique]);
        assert!(
            (0..whole.len() - 3).all(|end| !may_be_duplicated(&whole[..end])),
            "a truncated message may not be duplicated"
        );
    }
}
