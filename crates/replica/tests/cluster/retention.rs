//! Tests that the journal is retained for as long as the policy specifies, measured by the
//! timestamps of log entries, and is then pruned.

use crate::world::{World, deadline_in, member, pause, propose};
use ledger::model::{
    Author, Disposition, JournalDays, Moment, Policy, PolicyVersion, ReferralTimes, Revision, Role,
    Roles, Routing, Text, Triage,
};
use ledger::operations::PutPolicy;
use ledger::{Command, Operation, Outcome};
use replica::history::TreeHead;
use replica::{Consistency, Settings, WatchError};
use std::sync::Arc;
use store::disk::Disk;
use store::journal::{Journal, JournalEnd, JournalOptions, JournalStart};

const SEGMENT_BYTES: u64 = 3_000;

fn use_small_segments(settings: &mut Settings) {
    settings.segment_bytes = SEGMENT_BYTES;
}

/// Returns a policy without legal bases, which keeps the journal for `days`.
pub fn policy(days: u16) -> Policy {
    Policy {
        source: Text::new("NOM-004-SSA3-2012, 5.4").unwrap(),
        rules: Vec::new(),
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 900,
        default_disposition: Disposition::Release,
        justify_seconds: 900,
        order_roles: Roles::default(),
        credential_days: 1,
        cohorts: Vec::new(),
        journal_days: JournalDays(days),
        capabilities: None,
        pathways: None,
        ended_consent_days: None,
        enforce_jobs: None,
        overdue_seconds: None,
        evidence: None,
        feeders: None,
        details_days: None,
        routing: Routing::standard(),
        referral: ReferralTimes::standard().into(),
    }
}

/// Sets a policy that retains the journal for `days` days.
async fn set_retention(world: &mut World, days: u16, replaces: Option<u32>) {
    let policy = policy(days);
    let operation =
        Operation::PutPolicy(PutPolicy { replaces: replaces.map(PolicyVersion), policy });
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = Command { author, ..Command::without_request_id(operation) };
    let leader = world.leader().await;
    let applied = propose(&world.node(leader), vec![command]).await.unwrap();
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
}

async fn fill_journal(world: &mut World, puts: usize) {
    let leader = world.leader().await;
    for _ in 0..puts {
        // Send the command without a request ID, because the ID embeds a date, which would be too
        // old after the clocks were advanced.
        let Command { operation, .. } = world.command();
        let applied = propose(&world.node(leader), vec![Command::without_request_id(operation)])
            .await
            .unwrap();
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    }
    for id in world.nodes() {
        world.node(id).read(Consistency::Linearizable, deadline_in(10)).await.unwrap();
        world.node(id).checkpoint_now().await.unwrap();
    }
}

fn first_revision(world: &World, id: u64) -> Revision {
    world.node(id).with_merkle_tree(|tree| Ok(tree.first_retained())).unwrap()
}

fn tree_head(world: &World, id: u64) -> TreeHead {
    world.node(id).with_merkle_tree(|tree| tree.head_at(tree.size())).unwrap().unwrap()
}

fn segments(world: &World, id: u64) -> Vec<String> {
    let names = world.disks[&id].list("journal").unwrap();
    names.into_iter().filter(|name| name.ends_with(".seg")).collect()
}

#[tokio::test(start_paused = true)]
async fn expired_journal_is_pruned_on_every_node() {
    let mut world = World::with_settings(3, use_small_segments).await;
    let offline = world.follower().await;
    world.put(offline).await;
    world.crash(offline).await;
    fill_journal(&mut world, 59).await;
    let online = world.nodes();
    let leader = world.leader().await;

    // The entries are now 1,900 days old. Nothing is pruned without a policy, nor under a policy
    // that retains them for longer.
    world.restart_after(1_900).await;
    world.confirm_time().await;
    fill_journal(&mut world, 60).await;
    pause(130_000).await;
    assert_eq!(first_revision(&world, leader), Revision(1), "nothing is pruned without a policy");
    set_retention(&mut world, 1_901, None).await;
    fill_journal(&mut world, 1).await;
    pause(130_000).await;
    assert_eq!(first_revision(&world, leader), Revision(1), "one day of retention remains");

    set_retention(&mut world, 1_827, Some(1)).await;
    fill_journal(&mut world, 1).await;
    pause(300_000).await;
    let first_retained = first_revision(&world, leader);
    assert!(first_retained > Revision(20) && first_retained <= Revision(61), "{first_retained:?}");
    for id in &online {
        assert_eq!(first_revision(&world, *id), first_retained);
        assert!(!segments(&world, *id).contains(&String::from("00000001.seg")));
        assert_eq!(tree_head(&world, *id), tree_head(&world, leader));
    }

    // After a restart the journal is still pruned, and a watch from a pruned revision fails.
    world.crash(leader).await;
    world.start(leader).await;
    world.converge().await;
    pause(10_000).await;
    assert_eq!(first_revision(&world, leader), first_retained);
    let watched = world.node(leader).watch(Revision(0)).err();
    assert_eq!(watched, Some(WatchError::Compacted { first: first_retained }));
    let through = first_retained.0 - 1;
    let mut watch = world.node(leader).watch(Revision(through)).unwrap();
    let batch = watch.next().await.unwrap();
    assert_eq!(batch.events[0].revision, first_retained);
    assert!(world.node(leader).check_integrity().is_intact());

    // A returning node and a new node must start their journals at the same revision as the other
    // nodes. First prepare the returning node's disk as if a power cut had interrupted an earlier
    // attempt to reset its journal to that revision.
    let disk: Arc<dyn Disk> = Arc::new(world.disks[&offline].clone());
    let options = JournalOptions { segment_bytes: SEGMENT_BYTES };
    let mut journal = Journal::open(disk, "journal", &options).unwrap();
    let base = JournalEnd { revision: through, head: [7; 32] };
    let previous_digest = [7; 32];
    let note = vec![7];
    journal.reset_to(JournalStart { segment: 2, base, previous_digest, note }).unwrap();
    drop(journal);
    world.start(offline).await;
    world.start(4).await;
    let leader = world.leader().await;
    world.node(leader).join(member(4)).await.unwrap();
    world.converge().await;
    pause(10_000).await;
    for id in world.nodes() {
        assert_eq!(first_revision(&world, id), first_retained, "node {id}");
        assert_eq!(tree_head(&world, id), tree_head(&world, leader), "node {id}");
        assert!(world.node(id).check_integrity().is_intact(), "node {id}");
    }
    for id in [offline, 4] {
        world.crash(id).await;
        world.start(id).await;
    }
    world.converge().await;
    world.assert_nothing_fatal();
}
