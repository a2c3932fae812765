//! The values of patients' details are on disk, and a node never serves a damaged one.

use crate::world::{World, pause, propose};
use ledger::model::{
    AgeGroup, Author, BedArea, Case, Detail, DetailField, Encrypted, FeatureLevel, InitialSummary,
    Level, Need, NeedKind, PersonId, PersonStatus, Policy, Position, ReferralId, Role, Sealed, Sex,
};
use ledger::operations::{
    ErasePerson, InitialOffering, PutDetails, PutPolicy, RaiseLevel, RegisterPerson,
    RequestReferral,
};
use ledger::{Command, Operation, Outcome, View};
use replica::Fatal;
use replica::checkpoint::catch_lost_details;
use replica::limits::SCRUB_PAUSE;
use std::num::NonZeroU128;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use store::disk::{Disk, MemoryDisk, read_whole};

/// Enough for four chunks of values.
const PEOPLE: u32 = 2_100;

fn person(number: u32) -> PersonId {
    let spread = u128::from(number + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    PersonId(NonZeroU128::new(spread).unwrap())
}

fn name(number: u32, version: u32) -> Encrypted {
    Encrypted::new(format!("\x01sample {number:04}, version {version} {:200}", "").as_bytes())
        .unwrap()
}

fn put(number: u32, version: u32) -> Operation {
    Operation::PutDetails(PutDetails {
        person: person(number),
        set: vec![Detail { field: DetailField::FullName, value: name(number, version) }],
        clear: Vec::new(),
        add_only: Vec::new(),
        age: None,
    })
}

async fn apply(world: &World, operations: impl IntoIterator<Item = Operation>) {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = |operation| Command { author, ..Command::without_request_id(operation) };
    let commands: Vec<_> = operations.into_iter().map(command).collect();

    for part in commands.chunks(200) {
        let leader = world.node(world.leader().await);
        for applied in propose(&leader, part.to_vec()).await.unwrap() {
            assert!(matches!(applied.outcome, Outcome::Done(_)), "{applied:?}");
        }
    }
}

async fn checkpoint_all(world: &World) {
    world.converge().await;
    for id in world.nodes() {
        world.node(id).checkpoint_now().await.unwrap();
    }
}

/// Returns a cluster whose checkpoints hold everyone's first name.
async fn cluster(nodes: u64) -> World {
    let world = World::new(nodes).await;
    let policy = Policy { details_days: Some(400), ..crate::retention::policy(0) };
    let register = |number| {
        let status = PersonStatus::Unidentified;
        Operation::RegisterPerson(RegisterPerson { person: person(number), status, link: None })
    };

    apply(&world, [Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST })]).await;
    apply(&world, [Operation::PutPolicy(PutPolicy { replaces: None, policy })]).await;
    apply(&world, (0..PEOPLE).flat_map(|number| [register(number), put(number, 1)])).await;
    checkpoint_all(&world).await;
    world
}

/// Returns `Err` if the read fails.
fn read(view: &View, number: u32) -> Result<Option<Encrypted>, ()> {
    let read = || view.details(person(number))?.get(DetailField::FullName);
    catch_unwind(AssertUnwindSafe(read)).map_err(drop)
}

#[track_caller]
fn assert_names(view: &View, version_of: impl Fn(u32) -> u32) {
    for number in 0..PEOPLE {
        assert_eq!(read(view, number), Ok(Some(name(number, version_of(number)))));
    }
    assert_eq!(view.find_violation(), None);
}

/// Returns each place in the checkpoint files that has these bytes.
fn places_of(disk: &MemoryDisk, wanted: &[u8]) -> Vec<(String, u64)> {
    let mut places = Vec::new();
    for name in disk.list("checkpoints").unwrap() {
        let file = format!("checkpoints/{name}");
        let bytes = read_whole(disk, &file, u64::MAX).unwrap();
        let found = bytes.windows(wanted.len()).position(|window| window == wanted);
        places.extend(found.map(|offset| (file, offset as u64)));
    }
    places
}

fn corrupt_name(world: &World, node: u64, number: u32) {
    let disk = &world.disks[&node];
    let [(file, offset)] = &places_of(disk, name(number, 1).bytes())[..] else { panic!() };
    disk.corrupt(file, offset + 3, 1).unwrap();
}

#[tokio::test(start_paused = true)]
async fn values_leave_memory_and_survive_changes_and_restarts() {
    let mut world = cluster(1).await;
    let old_view = world.node(1).view();
    assert_eq!(old_view.unsaved_details_count(), 0);

    for version in 2..6 {
        apply(&world, (0..20).map(|number| put(number, version))).await;
        assert_eq!(world.node(1).view().unsaved_details_count(), 20);
        checkpoint_all(&world).await;
    }
    assert_names(&old_view, |_| 1);

    apply(&world, [put(0, 6)]).await;
    world.crash(1).await;
    world.start(1).await;
    world.converge().await;

    let view = world.node(1).view();
    assert_eq!(view.unsaved_details_count(), 1);
    assert_names(&view, |number| match number {
        0 => 6,
        1..20 => 5,
        _ => 1,
    });
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn change_during_a_checkpoint_stays_in_memory() {
    let world = cluster(1).await;
    apply(&world, [put(0, 2), put(1, 2)]).await;
    // The checkpoint waits for space after it has taken its view.
    let disk = &world.disks[&1];
    disk.set_capacity(Some(disk.used_bytes() + 100_000));
    let node = world.node(1);
    let checkpoint = tokio::spawn(async move { node.checkpoint_now().await });
    pause(500).await;

    apply(&world, [put(1, 3), put(2, 3)]).await;
    disk.set_capacity(None);
    checkpoint.await.unwrap().unwrap();

    let view = world.node(1).view();
    assert_eq!(view.unsaved_details_count(), 2);
    assert_names(&view, |number| [2, 3, 3].get(number as usize).copied().unwrap_or(1));
}

#[tokio::test(start_paused = true)]
async fn one_change_writes_a_patch_and_one_chunk_of_values() {
    let world = cluster(1).await;
    let chunks = || world.node(1).newest_checkpoint().unwrap().unwrap().chunks().to_vec();
    let before = chunks();

    apply(&world, [put(7, 2)]).await;
    checkpoint_all(&world).await;

    let mut new = chunks();
    new.retain(|chunk| !before.contains(chunk));
    let [patch, values, list] = &new[..] else { panic!("{new:?}") };
    assert!(patch.name.starts_with("details-") && patch.length < 100, "{patch:?}");
    assert!(values.name.starts_with("values-") && list.name == "values-groups", "{new:?}");
}

#[tokio::test(start_paused = true)]
async fn lagging_follower_reads_the_values_of_an_installed_checkpoint() {
    let world = cluster(3).await;
    let follower = world.follower().await;
    world.mesh.set_isolated(follower, true);
    for number in 0..30 {
        apply(&world, [put(number, 2)]).await;
    }
    for id in world.nodes().into_iter().filter(|id| *id != follower) {
        pause(500).await;
        world.node(id).checkpoint_now().await.unwrap();
    }
    pause(500).await;

    world.mesh.set_isolated(follower, false);
    world.converge().await;

    let view = world.node(follower).view();
    assert_eq!(view.unsaved_details_count(), 0, "it did not replay the log");
    assert_names(&view, |number| if number < 30 { 2 } else { 1 });
}

#[tokio::test(start_paused = true)]
async fn erased_values_leave_the_disk_within_days() {
    let mut world = cluster(1).await;
    let record = world.node(1).view().details_record(person(7)).unwrap().clone();
    let has_bytes = |world: &World, bytes: &[u8]| !places_of(&world.disks[&1], bytes).is_empty();
    let hash = record.fields().hash.to_le_bytes();
    assert!(has_bytes(&world, name(7, 1).bytes()) && has_bytes(&world, &hash));

    apply(&world, [Operation::ErasePerson(ErasePerson { person: person(7) })]).await;
    checkpoint_all(&world).await;
    for _ in 0..2 {
        world.restart_after(1).await;
        apply(&world, [Operation::Tick]).await;
        checkpoint_all(&world).await;
    }

    assert!(!has_bytes(&world, name(7, 1).bytes()) && !has_bytes(&world, &hash));
    assert!(has_bytes(&world, name(8, 1).bytes()));
}

#[tokio::test(start_paused = true)]
async fn damaged_value_is_not_served_and_is_repaired_from_a_peer() {
    let world = cluster(3).await;
    corrupt_name(&world, 2, 7);

    let call = async { world.node(2).view().details(person(7)) };
    assert_eq!(catch_lost_details(call).await, None);
    assert_eq!(read(&world.node(2).view(), 8), Ok(Some(name(8, 1))));
    pause(3_000).await;

    assert_names(&world.node(2).view(), |_| 1);
    assert_eq!(world.node(2).view().unsaved_details_count(), 0);
    assert!(world.node(2).check_integrity().is_intact());
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn damage_that_no_call_reads_is_repaired_after_a_restart() {
    let mut world = cluster(3).await;
    world.crash(2).await;
    corrupt_name(&world, 2, 7);
    world.start(2).await;

    tokio::time::sleep(SCRUB_PAUSE).await;
    pause(5_000).await;

    assert!(world.node(2).check_integrity().is_intact());
    assert_names(&world.node(2).view(), |_| 1);
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn node_without_peers_keeps_its_checkpoint_until_the_damaged_value_is_erased() {
    let world = cluster(1).await;
    corrupt_name(&world, 1, 7);
    assert_eq!(read(&world.node(1).view(), 7), Err(()));

    apply(&world, (8..40).map(|number| put(number, 2))).await;
    assert!(world.node(1).checkpoint_now().await.is_err());

    apply(&world, [Operation::ErasePerson(ErasePerson { person: person(7) })]).await;
    pause(3_000).await;
    assert!(world.node(1).check_integrity().is_intact());
    assert_eq!(read(&world.node(1).view(), 8), Ok(Some(name(8, 2))));
    world.assert_nothing_fatal();
}

#[tokio::test(start_paused = true)]
async fn command_that_needs_a_damaged_value_stops_only_that_node() {
    let world = cluster(3).await;
    let follower = world.follower().await;
    corrupt_name(&world, follower, 7);

    apply(&world, [put(7, 2)]).await;
    pause(500).await;

    let fatal = world.fatal.lock().unwrap().clone();
    assert!(matches!(fatal[0], (_, Fatal::Corrupt { .. })), "{fatal:?}");
    assert!(fatal.iter().all(|(node, _)| *node == follower), "{fatal:?}");
    assert_eq!(read(&world.node(world.leader().await).view(), 7), Ok(Some(name(7, 2))));
}

fn reason(number: u32) -> Sealed {
    Sealed::new(format!("\x01sample reason {number:04} {:3000}", "").as_bytes()).unwrap()
}

/// Refers each of these people, with a long reason.
async fn refer(world: &World, people: std::ops::Range<u32>) {
    let need = Need {
        kind: NeedKind::Bed {
            area: BedArea::General,
            age: AgeGroup::Any,
            isolation: false,
            ventilator: false,
        },
        near: Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 }),
        level: Level::NotApplicable,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    };
    let request = |number: u32| {
        let whole = Some(reason(number));
        let summary = InitialSummary { request: number.into(), value: name(number, 0), whole };
        Operation::RequestReferral(RequestReferral {
            origin: None,
            person: Some(person(number)),
            need,
            triage: None,
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering(None),
            summary: Some(Arc::new(summary)),
            allow_conflict: None,
        })
    };
    apply(world, people.map(request)).await;
}

fn read_reason(view: &View, number: u32) -> Option<Sealed> {
    let case = Case::OfReferral { referral: ReferralId(number.into()) };
    Some(view.long_reason(view.case_summary(case)?.whole?))
}

#[tokio::test(start_paused = true)]
async fn long_reasons_leave_memory_and_survive_a_restart_but_not_an_erasure() {
    let mut world = cluster(1).await;
    refer(&world, 0..300).await;
    assert_eq!(world.node(1).view().unsaved_reason_count(), 300);
    checkpoint_all(&world).await;
    assert_eq!(world.node(1).view().unsaved_reason_count(), 0);

    refer(&world, 300..301).await;
    apply(&world, [Operation::ErasePerson(ErasePerson { person: person(7) })]).await;
    world.crash(1).await;
    world.start(1).await;
    world.converge().await;

    let view = world.node(1).view();
    assert_eq!((view.unsaved_reason_count(), view.find_violation()), (1, None));
    for number in 0..=300 {
        assert_eq!(read_reason(&view, number), (number != 7).then(|| reason(number)));
    }
    drop(view);

    checkpoint_all(&world).await;
    for _ in 0..2 {
        world.restart_after(1).await;
        apply(&world, [Operation::Tick]).await;
        checkpoint_all(&world).await;
    }
    assert!(places_of(&world.disks[&1], reason(7).bytes()).is_empty());
}

#[tokio::test(start_paused = true)]
async fn damaged_reason_is_not_served_and_is_repaired_from_a_peer() {
    let world = cluster(3).await;
    refer(&world, 0..10).await;
    checkpoint_all(&world).await;
    let disk = &world.disks[&2];
    let [(file, offset)] = &places_of(disk, reason(7).bytes())[..] else { panic!() };
    disk.corrupt(file, offset + 3, 1).unwrap();

    let call = async { read_reason(&world.node(2).view(), 7) };
    assert_eq!(catch_lost_details(call).await, None);
    pause(3_000).await;

    assert_eq!(read_reason(&world.node(2).view(), 7), Some(reason(7)));
    assert!(world.node(2).check_integrity().is_intact());
    world.assert_nothing_fatal();
}
