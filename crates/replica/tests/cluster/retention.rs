//! The journal is retained for as long as the policy specifies, measured in log time, and then
//! pruned.

use crate::world::{World, in_seconds, member, pause, propose};
use ledger::model::{
    Added, Author, Disposal, JournalDays, Moment, Policy, PolicyVersion, ReferralTimes, Revision,
    Role, Roles, Routing, Text, Triage,
};
use ledger::operations::PutPolicy;
use ledger::{Act, Command, Outcome};
use replica::history::Standing;
use replica::{Consistency, Settings, WatchError};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use store::disk::Disk;
use store::journal::{Beginning, Journal, JournalEnd, JournalOptions};

const SEGMENT_BYTES: u64 = 3_000;
const DAY_MILLIS: i64 = 86_400_000;

fn small(settings: &mut Settings) {
    settings.segment_bytes = SEGMENT_BYTES;
}

/// Sets a policy that retains the journal for `days` days.
async fn keep(world: &mut World, days: u16, replaces: Option<u32>) {
    let policy = Policy {
        source: Text::new("NOM-004-SSA3-2012, 5.4").unwrap(),
        rules: Vec::new(),
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 900,
        undecided: Disposal::Release,
        justify_seconds: 900,
        order_roles: Roles::default(),
        credential_days: 1,
        cohorts: Vec::new(),
        journal_days: JournalDays(days),
        overdue_seconds: Added(None),
        evidence: Added(None),
        feeders: Added(None),
        routing: Routing::usual(),
        referral: ReferralTimes::usual().into(),
    };
    let act = Act::PutPolicy(PutPolicy { replaces: replaces.map(PolicyVersion), policy });
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = Command { author, ..Command::natural(act) };
    let leader = world.leader().await;
    let applied = propose(&world.node(leader), vec![command]).await.unwrap();
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
}

/// Advances time while all nodes are down.
async fn sleep_for(world: &mut World, days: i64) {
    let nodes = world.nodes();
    for id in &nodes {
        world.crash(*id).await;
    }
    for clock in world.clocks.values() {
        clock.wrong_millis.fetch_add(days * DAY_MILLIS, Ordering::Relaxed);
    }
    for id in nodes {
        world.start(id).await;
    }
    world.leader().await;
}

async fn fill(world: &mut World, puts: usize) {
    let leader = world.leader().await;
    for _ in 0..puts {
        // No request id, because an id embeds the date of the request.
        let Command { act, .. } = world.command();
        let applied = propose(&world.node(leader), vec![Command::natural(act)]).await.unwrap();
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    }
    for id in world.nodes() {
        world.node(id).read(Consistency::Linearizable, in_seconds(10)).await.unwrap();
        world.node(id).checkpoint_now().await.unwrap();
    }
}

fn first(world: &World, id: u64) -> Revision {
    world.node(id).tree(|tree| Ok(tree.first())).unwrap()
}

fn standing(world: &World, id: u64) -> Standing {
    world.node(id).tree(|tree| tree.standing(tree.size())).unwrap().unwrap()
}

fn segments(world: &World, id: u64) -> Vec<String> {
    let names = world.disks[&id].list("journal").unwrap();
    names.into_iter().filter(|name| name.ends_with(".seg")).collect()
}

#[tokio::test(start_paused = true)]
async fn expired_journal_is_pruned_on_every_node() {
    let mut world = World::tuned(3, small).await;
    let away = world.follower().await;
    world.put(away).await;
    world.crash(away).await;
    fill(&mut world, 59).await;
    let (home, leader) = (world.nodes(), world.leader().await);

    // First old entries without a policy, then a policy under which they are not yet old enough.
    sleep_for(&mut world, 1_900).await;
    fill(&mut world, 60).await;
    pause(130_000).await;
    assert_eq!(first(&world, leader), Revision(1), "nothing is pruned without a policy");
    keep(&mut world, 1_901, None).await;
    fill(&mut world, 1).await;
    pause(130_000).await;
    assert_eq!(first(&world, leader), Revision(1), "one day of retention remains");

    keep(&mut world, 1_827, Some(1)).await;
    fill(&mut world, 1).await;
    pause(300_000).await;
    let kept = first(&world, leader);
    assert!(kept > Revision(20) && kept <= Revision(61), "{kept:?}");
    for id in &home {
        assert_eq!(first(&world, *id), kept);
        assert!(!segments(&world, *id).contains(&String::from("00000001.seg")));
        assert_eq!(standing(&world, *id), standing(&world, leader));
    }

    // After a restart the journal is still pruned, and watches report the compaction.
    world.crash(leader).await;
    world.start(leader).await;
    world.converge().await;
    pause(10_000).await;
    assert_eq!(first(&world, leader), kept);
    let watched = world.node(leader).watch(Revision(0)).err();
    assert_eq!(watched, Some(WatchError::Compacted { first: kept }));
    let through = kept.0 - 1;
    let mut watch = world.node(leader).watch(Revision(through)).unwrap();
    let told = watch.next().await.unwrap();
    assert_eq!(told.events[0].revision, kept);
    assert!(world.node(leader).look_through().is_sound());

    // A returning node and a new node start their journals where the others do, even after a power
    // cut partway through.
    let disk: Arc<dyn Disk> = Arc::new(world.disks[&away].clone());
    let options = JournalOptions { segment_bytes: SEGMENT_BYTES };
    let mut journal = Journal::open(disk, "journal", &options).unwrap();
    let base = JournalEnd { revision: through, head: [7; 32] };
    let (former_digest, note) = ([7; 32], vec![7]);
    journal.begin_anew(Beginning { segment: 2, base, former_digest, note }).unwrap();
    drop(journal);
    world.start(away).await;
    world.start(4).await;
    let leader = world.leader().await;
    world.node(leader).join(member(4)).await.unwrap();
    world.converge().await;
    pause(10_000).await;
    for id in world.nodes() {
        assert_eq!(first(&world, id), kept, "node {id}");
        assert_eq!(standing(&world, id), standing(&world, leader), "node {id}");
        assert!(world.node(id).look_through().is_sound(), "node {id}");
    }
    for id in [away, 4] {
        world.crash(id).await;
        world.start(id).await;
    }
    world.converge().await;
    world.assert_nothing_fatal();
}
