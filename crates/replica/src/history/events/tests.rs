//! Tests event queries by person, by referral, and for audit trails.

use crate::history::tests::{World, catch_up, open};
use crate::history::{AuditTrailKey, HistoryError, HistoryToken, MemoryStorage};
use ledger::model::{Author, PersonId, Revision, Role};
use ledger::{Event, EventKind};
use std::collections::BTreeMap;

#[test]
fn person_events_are_returned_newest_first() {
    let world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let mut by_person: BTreeMap<PersonId, Vec<Event>> = BTreeMap::new();
    for event in &world.events {
        if let EventKind::Granted { person: Some(person), .. }
        | EventKind::Ended { person: Some(person), .. } = event.kind
        {
            by_person.entry(person).or_default().push(event.clone());
        }
    }
    assert!(by_person.values().any(|events| events.len() > 1), "a booking was cancelled");
    for (person, expected) in by_person {
        let mut collected = Vec::new();
        let mut after = None;
        loop {
            let page = history
                .person_events(person, &[], after.as_ref(), 1)
                .expect("the index is readable");
            assert_eq!(page.revision, world.country.ledger.revision());
            collected.extend(page.events);
            let Some(next) = page.next else { break };
            after = HistoryToken::from_bytes(&next.to_bytes());
        }
        collected.reverse();
        assert_eq!(collected, expected);
    }
}

#[test]
fn merge_event_is_listed_for_both_people() {
    let mut world = World::with_bookings();
    let [duplicate, into] = world.merge();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    for person in [duplicate, into] {
        let seen =
            history.person_events(person, &[], None, 10).expect("the index is readable").events;
        let merged = EventKind::PersonsMerged { person: duplicate, into };
        let kinds: Vec<_> = seen.iter().map(|event| &event.kind).collect();
        assert_eq!((kinds.len(), kinds[0]), (2, &merged), "newest first: {kinds:?}");
    }

    // Queried together, the two merged people have one history, in which the merge event appears
    // once.
    let mut collected = Vec::new();
    let mut after = None;
    loop {
        let page = history
            .person_events(into, &[duplicate], after.as_ref(), 1)
            .expect("the index is readable");
        collected.extend(page.events);
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    collected.reverse();
    let is_about_either =
        |event: &&Event| matches!(event.kind.person(), Some(p) if p == into || p == duplicate);
    assert_eq!(collected, world.events.iter().filter(is_about_either).cloned().collect::<Vec<_>>());
}

#[test]
fn referral_query_returns_only_its_events_oldest_first() {
    let mut world = World::with_bookings();
    let ids = world.refer();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    for (id, count) in ids.into_iter().zip([3, 1]) {
        let is_of_referral = |event: &&Event| match event.kind {
            EventKind::Referral { referral, .. } => referral == id,
            _ => false,
        };
        let expected: Vec<Event> = world.events.iter().filter(is_of_referral).cloned().collect();
        assert_eq!(expected.len(), count);
        let mut collected = Vec::new();
        let mut after = None;
        loop {
            let page =
                history.referral_events(id, after.as_ref(), 1).expect("the index is readable");
            collected.extend(page.events);
            let Some(next) = page.next else { break };
            after = HistoryToken::from_bytes(&next.to_bytes());
        }
        assert_eq!(collected, expected);
    }
}

#[test]
fn trails_are_newest_first() {
    let mut world = World::with_bookings();
    world.refer();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let read = |trail, last| {
        let mut collected = Vec::new();
        let mut after = None;
        loop {
            let page = history.audit_trail_events(trail, last, after.as_ref(), 3)?;
            collected.extend(page.events);
            after = page.next;
            if after.is_none() {
                return Ok::<_, HistoryError>(collected);
            }
        }
    };
    let desk = Author { principal: 5, role: Role::Desk };
    let all = Revision(u64::MAX);
    let by_desk: Vec<Event> =
        world.events.iter().rev().filter(|event| event.author == Some(desk)).cloned().collect();
    assert_eq!(read(AuditTrailKey::Author(desk), all).unwrap(), by_desk);
    assert_eq!(read(AuditTrailKey::Author(desk), by_desk[1].revision).unwrap(), by_desk[1..]);
    let at = AuditTrailKey::Facility(
        world.events.iter().rev().find_map(|event| event.facility).unwrap(),
    );
    let at_facility = read(at, all).unwrap();
    assert!(at_facility.len() > 3);
}
