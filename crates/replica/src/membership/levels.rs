//! Feature levels: finds the level that each member supports, and raises the cluster's level once
//! every member supports the new one.

use crate::core::Core;
use crate::error::{ProposeError, RaiseLevelError};
use crate::member::MemberLevel;
use crate::membership::handshake;
use crate::raft::members;
use futures::future::join_all;
use ledger::model::{Author, FeatureLevel};
use ledger::operations::RaiseLevel;
use ledger::{Command, Operation};

/// Queries the level of every member, including this node.
pub(crate) async fn query_members(core: &Core) -> Vec<MemberLevel> {
    let members = members::members(&core.metrics.borrow());
    let queries = members.into_iter().map(|member| async {
        let supported = if member.id == core.node {
            Ok(core.supported_level)
        } else {
            let handshake = handshake::request_handshake(core, &member).await;
            handshake.map(|handshake| handshake.level()).map_err(|error| error.to_string())
        };
        MemberLevel { member, supported }
    });
    join_all(queries).await
}

/// Returns the highest feature level that any member supports, provided that every member supports
/// it.
///
/// # Errors
/// Lists the members that do not support that level or did not respond.
pub(crate) fn common_level(members: &[MemberLevel]) -> Result<FeatureLevel, RaiseLevelError> {
    let levels = members.iter().filter_map(|member_level| member_level.supported.as_ref().ok());
    let level = levels.max().copied().unwrap_or_default();
    check_members(members, level)?;
    Ok(level)
}

/// Checks that every member supports a level.
///
/// # Errors
/// Same as [`common_level`].
pub(crate) fn check_members(
    members: &[MemberLevel],
    level: FeatureLevel,
) -> Result<(), RaiseLevelError> {
    let behind: Vec<MemberLevel> = members
        .iter()
        .filter(|member| !member.supported.as_ref().is_ok_and(|supported| *supported >= level))
        .cloned()
        .collect();
    if members.is_empty() {
        Err(RaiseLevelError::Propose(ProposeError::NotReady))
    } else if behind.is_empty() {
        Ok(())
    } else {
        Err(RaiseLevelError::MembersBehind { level, behind })
    }
}

/// Returns the command that raises the level.
pub(crate) fn raise_level_command(to: FeatureLevel, author: Option<Author>) -> Command {
    Command { author, ..Command::without_request_id(Operation::RaiseLevel(RaiseLevel { to })) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::member::{Member, NodeId};
    use crate::raft::level_check::{check, missing_level};

    #[test]
    fn common_level_requires_support_from_every_member() {
        let rows: [(&[Result<u16, &str>], &str); 5] = [
            (&[Ok(2), Ok(2), Ok(2)], "2"),
            (&[Ok(1)], "1"),
            (
                &[Ok(2), Ok(1), Ok(3)],
                "level 3 must be supported by every member, but node 1 supports 2, node 2 \
                 supports 1",
            ),
            (&[Ok(2), Err("node 2 does not answer")], "but node 2 does not answer: upgrade"),
            (&[], "not in a cluster yet"),
        ];
        for (supported, expected) in rows {
            let members: Vec<_> = (1..)
                .zip(supported)
                .map(|(id, supported)| MemberLevel {
                    member: Member { id: NodeId(id), address: String::new() },
                    supported: supported.map(FeatureLevel).map_err(str::to_owned),
                })
                .collect();
            let message = match common_level(&members) {
                Ok(level) => level.to_string(),
                Err(error) => error.to_string(),
            };
            assert!(message.contains(expected), "{message} does not contain {expected}");
        }
    }

    #[test]
    fn newer_command_waits_and_older_version_rejects_it() {
        let raise = raise_level_command(FeatureLevel(2), None);
        let commands = [Command::without_request_id(Operation::Tick), raise];
        assert_eq!(missing_level(&commands, FeatureLevel::FIRST), None);
        assert_eq!(missing_level(&commands, FeatureLevel(0)), Some(FeatureLevel::FIRST));
        assert_eq!(check(&commands, FeatureLevel(2)), Ok(()));
        let error = check(&commands, FeatureLevel::FIRST).unwrap_err();
        assert!(error.contains("needs feature level 2, but this version supports 1"), "{error}");
    }
}
