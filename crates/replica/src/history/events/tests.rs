//! Tests event queries by person, by referral, and for audit trails.

use crate::history::tests::{World, catch_up, open};
use crate::history::{HistoryError, HistoryToken, MemoryRoom, Trail, key};
use ledger::model::{Author, PersonId, Revision, Role};
use ledger::{Event, Happening};
use std::collections::BTreeMap;
use store::index::Change;

#[test]
fn person_events_are_returned_newest_first() {
    let world = World::busy();
    let (history, mut follower) = open(MemoryRoom);
    catch_up(&mut follower, &world.reader());
    let mut by_person: BTreeMap<PersonId, Vec<Event>> = BTreeMap::new();
    for event in &world.events {
        if let Happening::Granted { person: Some(person), .. }
        | Happening::Ended { person: Some(person), .. } = event.happening
        {
            by_person.entry(person).or_default().push(event.clone());
        }
    }
    assert!(by_person.values().any(|events| events.len() > 1), "a booking was cancelled");
    for (person, expected) in by_person {
        let (mut found, mut after) = (Vec::new(), None);
        loop {
            let page = history.seen(person, &[], after.as_ref(), 1).expect("the index is readable");
            assert_eq!(page.revision, world.nation.ledger.revision());
            found.extend(page.events);
            let Some(next) = page.next else { break };
            after = HistoryToken::from_bytes(&next.to_bytes());
        }
        found.reverse();
        assert_eq!(found, expected);
    }
}

#[test]
fn merge_event_is_listed_for_both_people() {
    let mut world = World::busy();
    let [duplicate, into] = world.merge();
    let (history, mut follower) = open(MemoryRoom);
    catch_up(&mut follower, &world.reader());
    for person in [duplicate, into] {
        let seen = history.seen(person, &[], None, 10).expect("the index is readable").events;
        let merged = Happening::PersonsMerged { person: duplicate, into };
        let told: Vec<_> = seen.iter().map(|event| &event.happening).collect();
        assert_eq!((told.len(), told[0]), (2, &merged), "newest first: {told:?}");
    }

    // Queried together, they have one history in which the merge appears once.
    let (mut found, mut after) = (Vec::new(), None);
    loop {
        let page = history.seen(into, &[duplicate], after.as_ref(), 1);
        let page = page.expect("the index is readable");
        found.extend(page.events);
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    found.reverse();
    let named =
        |event: &&Event| matches!(event.happening.person(), Some(p) if p == into || p == duplicate);
    assert_eq!(found, world.events.iter().filter(named).cloned().collect::<Vec<_>>());
}

#[test]
fn referral_events_are_its_own_and_oldest_first() {
    let mut world = World::busy();
    let ids = world.refer();
    let (history, mut follower) = open(MemoryRoom);
    catch_up(&mut follower, &world.reader());
    for (id, count) in ids.into_iter().zip([3, 1]) {
        let of = |event: &&Event| match event.happening {
            Happening::Referral { referral, .. } => referral == id,
            _ => false,
        };
        let expected: Vec<Event> = world.events.iter().filter(of).cloned().collect();
        assert_eq!(expected.len(), count);
        let (mut found, mut after) = (Vec::new(), None);
        loop {
            let page = history.referral(id, after.as_ref(), 1).expect("the index is readable");
            found.extend(page.events);
            let Some(next) = page.next else { break };
            after = HistoryToken::from_bytes(&next.to_bytes());
        }
        assert_eq!(found, expected);
    }
}

#[test]
fn trails_are_newest_first_and_backfilled_if_missing() {
    let mut world = World::busy();
    world.refer();
    let (history, mut follower) = open(MemoryRoom);
    catch_up(&mut follower, &world.reader());
    let read = |trail, last| {
        let (mut found, mut after) = (Vec::new(), None);
        loop {
            let page = history.trail(trail, last, after.as_ref(), 3)?;
            found.extend(page.events);
            after = page.next;
            if after.is_none() {
                return Ok::<_, HistoryError>(found);
            }
        }
    };
    let (desk, all) = (Author { principal: 5, role: Role::Desk }, Revision(u64::MAX));
    let theirs = world.events.iter().rev().filter(|event| event.author == Some(desk));
    let theirs: Vec<Event> = theirs.cloned().collect();
    assert_eq!(read(Trail::Author(desk), all).unwrap(), theirs);
    assert_eq!(read(Trail::Author(desk), theirs[1].revision).unwrap(), theirs[1..]);
    let at = Trail::Facility(world.events.iter().rev().find_map(|event| event.facility).unwrap());
    let there = read(at, all).unwrap();
    assert!(there.len() > 3);

    {
        let index = history.index();
        let index = index.as_deref().unwrap();
        let keys = index.range(&key::of_trail(at), None, 500).unwrap().into_iter().map(|one| one.0);
        let gone: Vec<_> = keys.chain([key::trailed()]).map(|key| Change::Remove { key }).collect();
        index.apply_batch(&gone, index.mark().unwrap()).unwrap();
    }
    world.merge();
    follower.step(&world.reader()).unwrap();
    assert!(
        matches!(read(at, all), Err(HistoryError::Behind { .. })),
        "a partial trail is not returned as complete"
    );
    catch_up(&mut follower, &world.reader());
    assert_eq!(read(at, all).unwrap(), there);
}
