//! Feature levels: finds the level that each member supports, and raises the cluster's once all
//! support the new one.

use crate::core::Core;
use crate::error::{ProposeError, RaiseError};
use crate::member::MemberLevel;
use crate::membership::hello;
use crate::raft::members;
use futures::future::join_all;
use ledger::model::{Author, FeatureLevel};
use ledger::operations::RaiseLevel;
use ledger::{Act, Command};

/// Queries the level of every member, including this node.
pub(crate) async fn ask(core: &Core) -> Vec<MemberLevel> {
    let members = members::members(&core.metrics.borrow());
    let asked = members.into_iter().map(|member| async {
        let known = if member.id == core.node {
            Ok(core.level)
        } else {
            let hello = hello::ask(core, &member).await;
            hello.map(|hello| hello.level()).map_err(|error| error.to_string())
        };
        MemberLevel { member, known }
    });
    join_all(asked).await
}

/// Returns the highest feature level that any member supports, if all of them do.
///
/// # Errors
/// Lists the members that do not support it or did not respond.
pub(crate) fn common(members: &[MemberLevel]) -> Result<FeatureLevel, RaiseError> {
    let known = members.iter().filter_map(|one| one.known.as_ref().ok());
    let level = known.max().copied().unwrap_or_default();
    let behind = members.iter().filter(|one| one.known != Ok(level));
    let behind: Vec<MemberLevel> = behind.cloned().collect();
    if members.is_empty() {
        Err(RaiseError::Propose(ProposeError::NotReady))
    } else if behind.is_empty() {
        Ok(level)
    } else {
        Err(RaiseError::Behind { level, behind })
    }
}

/// Returns the command that raises the level.
pub(crate) fn raise(to: FeatureLevel, author: Option<Author>) -> Command {
    Command { author, ..Command::natural(Act::RaiseLevel(RaiseLevel { to })) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::member::{Member, NodeId};
    use crate::raft::level_check::{check, waited_for};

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
        for (known, expected) in rows {
            let members: Vec<_> = (1..)
                .zip(known)
                .map(|(id, known)| MemberLevel {
                    member: Member { id: NodeId(id), address: String::new() },
                    known: known.map(FeatureLevel).map_err(str::to_owned),
                })
                .collect();
            let found = match common(&members) {
                Ok(level) => level.to_string(),
                Err(error) => error.to_string(),
            };
            assert!(found.contains(expected), "{found} does not contain {expected}");
        }
    }

    #[test]
    fn newer_command_waits_and_older_version_rejects_it() {
        let raise = raise(FeatureLevel(2), None);
        let commands = [Command::natural(Act::Tick), raise];
        assert_eq!(waited_for(&commands, FeatureLevel::FIRST), None);
        assert_eq!(waited_for(&commands, FeatureLevel(0)), Some(FeatureLevel::FIRST));
        assert_eq!(check(&commands, FeatureLevel(2)), Ok(()));
        let refused = check(&commands, FeatureLevel::FIRST).unwrap_err();
        assert!(
            refused.contains("needs feature level 2, but this version supports 1"),
            "{refused}"
        );
    }
}
