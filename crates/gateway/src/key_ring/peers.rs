//! Decides from the peers' gossip which identity key a node uses.

use crate::limits::{KEY_REPORT_AGE_MAX, KEY_SWITCH_SILENCE_MAX};
use replica::{KeyReport, Replica};
use std::collections::BTreeSet;

/// The key that a node must use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeyChoice {
    /// The node has this key version and must use it.
    Use(u32),
    /// The node must use this key version, but does not have it.
    Missing(u32),
}

/// The other members, as this node knows them.
pub(super) struct Peers {
    /// Each peer's latest report on its identity keys; `None` if the peer has not reported.
    reports: Vec<Option<KeyReport>>,
    /// Whether a majority of the voters, this node included, has reported recently.
    has_quorum: bool,
}

fn is_recent(report: &KeyReport) -> bool {
    report.received_at.elapsed() < KEY_REPORT_AGE_MAX
}

impl Peers {
    pub fn read(replica: &Replica) -> Self {
        let status = replica.status();
        let mut reports = Vec::new();
        let mut voters = 0;
        let mut present = 0;
        for member in &status.members {
            let is_self = member.member.id == status.node;
            let report = replica.agreement().key_report(member.member.id);
            if member.is_voter {
                voters += 1;
                present += usize::from(is_self || report.as_ref().is_some_and(is_recent));
            }
            if !is_self {
                reports.push(report);
            }
        }
        Self { reports, has_quorum: present > voters / 2 }
    }

    fn newest_key_in_use(&self) -> u32 {
        self.reports.iter().flatten().filter_map(|report| report.current).max().unwrap_or(0)
    }

    /// Chooses the identity key version that this node must use. `held` lists the versions that it
    /// has, `configured` is the version that its key file marks as current, and `in_force` is the
    /// version that it uses now, if any. Returns `None` if too few peers have reported.
    pub fn choose_key(
        &self,
        held: &BTreeSet<u32>,
        configured: u32,
        in_force: Option<u32>,
    ) -> Option<KeyChoice> {
        if in_force.is_none() && !self.has_quorum {
            return None;
        }
        let in_use = self.newest_key_in_use().max(in_force.unwrap_or(0));
        let holds = |report: &KeyReport| is_recent(report) && report.keys.contains_key(&configured);
        let version = if self.reports.iter().all(|report| report.as_ref().is_some_and(holds)) {
            in_use.max(configured)
        } else if in_use > 0 {
            in_use
        } else {
            // The whole cluster is starting. Use the key that the key file marks as current, unless
            // a peer lacks it.
            let with_keys = || self.reports.iter().flatten().filter(|peer| !peer.keys.is_empty());
            let is_shared = |version: &u32| with_keys().all(|peer| peer.keys.contains_key(version));
            held.range(..=configured).copied().rfind(is_shared).unwrap_or(configured)
        };
        Some(if held.contains(&version) {
            KeyChoice::Use(version)
        } else {
            KeyChoice::Missing(version)
        })
    }

    /// Returns whether a peer may still register people with a key older than `version`.
    pub fn may_use_older_key(&self, version: u32) -> bool {
        self.reports.iter().flatten().any(|report| {
            report.current.is_some_and(|current| current < version)
                && report.received_at.elapsed() < KEY_SWITCH_SILENCE_MAX
        })
    }

    /// Returns whether a majority of the voters has reported recently, and no peer uses a key newer
    /// than `version`.
    pub fn quorum_confirms_key(&self, version: u32) -> bool {
        self.has_quorum && self.newest_key_in_use() <= version
    }
}

#[cfg(test)]
mod tests {
    use super::KeyChoice::{Missing, Use};
    use super::*;
    use replica::Instant;

    fn report(held: &[u32], current: Option<u32>) -> Option<KeyReport> {
        let keys = held.iter().map(|version| (*version, 0)).collect();
        Some(KeyReport { keys, current, received_at: Instant::now() })
    }

    #[tokio::test(start_paused = true)]
    async fn new_key_is_chosen_only_when_all_hold_it_or_a_peer_uses_it() {
        let old: &[u32] = &[1];
        let both: &[u32] = &[1, 2];
        let rows = [
            ("a peer lacks it", both, 2, Some(1), [report(both, Some(1)), report(old, Some(1))], 1),
            ("a peer is down", both, 2, Some(1), [report(both, Some(1)), None], 1),
            ("all hold it", both, 2, Some(1), [report(both, Some(1)), report(both, Some(1))], 2),
            ("not yet current", both, 1, Some(1), [report(both, Some(1)), report(both, None)], 1),
            ("a peer uses it", both, 1, Some(1), [report(both, Some(2)), None], 2),
            ("never back", both, 1, Some(2), [report(both, Some(1)), report(both, Some(1))], 2),
            ("early file", both, 2, None, [report(old, Some(1)), report(old, Some(1))], 1),
            ("cold start", both, 2, None, [report(both, Some(0)), None], 2),
            ("cold start, early file", both, 2, None, [report(old, Some(0)), None], 1),
        ];
        for (name, held, configured, in_force, reports, expected) in rows {
            let peers = Peers { reports: reports.into(), has_quorum: true };
            let held = held.iter().copied().collect();
            assert_eq!(
                peers.choose_key(&held, configured, in_force),
                Some(Use(expected)),
                "{name}"
            );
        }
        let mut peers = Peers { reports: vec![report(both, Some(2))], has_quorum: true };
        assert_eq!(peers.choose_key(&[1].into(), 1, None), Some(Missing(2)));
        peers.has_quorum = false;
        assert_eq!(peers.choose_key(&[1, 2].into(), 2, None), None);
    }

    #[tokio::test(start_paused = true)]
    async fn silent_peer_delays_a_switch_until_its_commands_have_expired() {
        let peers = Peers { reports: vec![report(&[1, 2], Some(1))], has_quorum: true };
        assert!(!peers.may_use_older_key(1));
        tokio::time::advance(api::DEADLINE_MAX).await;
        assert!(peers.may_use_older_key(2));
        tokio::time::advance(KEY_SWITCH_SILENCE_MAX).await;
        assert!(!peers.may_use_older_key(2));
    }
}
