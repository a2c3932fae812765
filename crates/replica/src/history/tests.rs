//! Tests that the history matches the journal: across pages, while behind or caught up, and after
//! its index was lost, corrupted or swapped.

use super::{
    DirectoryStorage, History, HistoryEntry, HistoryError, HistoryPage, HistoryQuery,
    HistorySubject, HistoryToken, IndexStorage, IndexingRate, JournalFollower, MemoryStorage,
    PAGE_ENTRIES_MAX, StepResult,
};
use crate::codec::encode_events;
use crate::fixture::SyntheticCountry;
use ledger::model::{
    AgeGroup, Author, BedArea, CommitmentId, FacilityId, Level, Moment, Need, NeedKind, PersonId,
    PersonStatus, Position, ReferralId, Revision, Role, Sex, Triage,
};
use ledger::operations::{
    CloseReferral, EarlyCloseReason, InitialOffering, MergePersons, RegisterPerson,
    RequestReferral, TriageReferral,
};
use ledger::{Command, Event, EventKind, Operation, Outcome};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU128;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use store::StoreError;
use store::disk::MemoryDisk;
use store::index::{Change, Index, IndexError, IndexedPosition, KeyValue, MemoryIndex, Row};
use store::journal::{Journal, JournalOptions, JournalReader};

pub(super) const INDEX_RATE: IndexingRate =
    IndexingRate { events_per_second: 20_000, events_per_step: 200 };

/// A synthetic country whose events are written to a journal, one entry at a time.
pub(super) struct World {
    pub(super) country: SyntheticCountry,
    journal: Journal,
    pub(super) events: Vec<Event>,
}

impl World {
    fn new() -> Self {
        let mut world =
            Self { country: SyntheticCountry::new(10), journal: journal(), events: Vec::new() };
        world.write();
        world
    }

    /// Returns a test world with bookings, some of them cancelled.
    pub(super) fn with_bookings() -> Self {
        let mut world = Self::new();
        for _ in 0..6 {
            world.book(200);
            let newest = world.country.ledger.meta().next_commitment;
            world.country.cancel([newest - 1, newest - 50]);
            world.write();
        }
        world
    }

    pub(super) fn book(&mut self, count: usize) {
        self.country.book(count);
        self.write();
    }

    /// Prunes the journal through the segment that ends at `through`.
    pub(super) fn prune(&mut self, through: u64, note: Vec<u8>) {
        self.journal.remove_through(through, note).expect("a segment ends there");
    }

    /// Registers two people and merges them. Returns the duplicate and the survivor.
    pub(super) fn merge(&mut self) -> [PersonId; 2] {
        let people = [1, 2].map(|number| PersonId(NonZeroU128::MIN.saturating_add(number)));
        let enter = |person| {
            let status = PersonStatus::Unidentified;
            Operation::RegisterPerson(RegisterPerson { person, status, link: None })
        };
        let merge = MergePersons { duplicate: people[0], into: people[1] };
        let operations = [enter(people[0]), enter(people[1]), Operation::MergePersons(merge)];
        let commands = operations.map(Command::without_request_id);
        let country = &mut self.country;
        country.ledger.apply(country.ledger.moment(), &commands, &mut country.events);
        self.write();
        people
    }

    /// Requests two referrals. The first is triaged and then withdrawn.
    pub(super) fn refer(&mut self) -> [ReferralId; 2] {
        let near = Some(Position { latitude_e6: 17_060_000, longitude_e6: -96_720_000 });
        let area = BedArea::General;
        let age = AgeGroup::Any;
        let kind = NeedKind::Bed { area, age, isolation: false, ventilator: false };
        let need = Need {
            kind,
            near,
            level: Level::NotApplicable,
            sex: Sex::Any,
            capabilities: None,
            pathway: None,
            onset: None,
            traits: None,
        };
        let desk = Author { principal: 5, role: Role::Desk };
        let first = self.country.ledger.meta().next_referral;
        let ids = [first, first + 1].map(ReferralId);
        let request = RequestReferral {
            origin: None,
            person: None,
            need,
            triage: None,
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        let referral = ids[0];
        let triage = Some(Triage::Green);
        let operations = [
            Operation::RequestReferral(request.clone()),
            Operation::RequestReferral(request),
            Operation::TriageReferral(TriageReferral {
                referral,
                triage,
                suggested: None,
                initial_offering: InitialOffering::default(),
                etag: None,
            }),
            Operation::CloseReferral(CloseReferral { referral, exit: EarlyCloseReason::Withdrawn }),
        ];
        let commands = operations.map(|operation| Command {
            author: Some(desk),
            ..Command::without_request_id(operation)
        });
        let country = &mut self.country;
        let applied = country.ledger.apply(country.ledger.moment(), &commands, &mut country.events);
        assert!(
            applied.iter().all(|result| matches!(result.outcome, Outcome::Done(_))),
            "{applied:?}"
        );
        self.write();
        ids
    }

    /// Appends the events emitted since the previous call to the journal, as the events of one log
    /// entry.
    fn write(&mut self) {
        let events = std::mem::take(&mut self.country.events);
        let first = self.journal.end().revision + 1;
        let last = self.country.ledger.revision().0;
        self.journal
            .append(first, last, &encode_events(&events))
            .expect("the in-memory write succeeds");
        self.journal.sync().expect("the in-memory sync succeeds");
        self.events.extend(events);
    }

    pub(super) fn reader(&self) -> JournalReader {
        self.journal.reader()
    }

    /// Returns the commitment IDs that the history should list, computed from the events alone.
    fn expected(&self, keep: impl Fn(&Event) -> bool) -> BTreeSet<u64> {
        let granted = self.events.iter().filter(|event| keep(event));
        granted.filter_map(granted_id).map(|id| id.0).collect()
    }

    fn events_of(&self, id: CommitmentId) -> Vec<Event> {
        self.events.iter().filter(|event| commitment_of(event) == Some(id)).cloned().collect()
    }
}

fn journal() -> Journal {
    let options = JournalOptions { segment_bytes: 64 << 10 };
    Journal::open(Arc::new(MemoryDisk::new(1)), "journal", &options)
        .expect("the in-memory write succeeds")
}

const fn granted_id(event: &Event) -> Option<CommitmentId> {
    match event.kind {
        EventKind::Granted { commitment, .. } => Some(commitment),
        _ => None,
    }
}

const fn commitment_of(event: &Event) -> Option<CommitmentId> {
    match event.kind {
        EventKind::Ended { commitment, .. } => Some(commitment),
        _ => granted_id(event),
    }
}

pub(super) fn open(storage: impl IndexStorage + 'static) -> (Arc<History>, JournalFollower) {
    let history = Arc::new(History::new(Box::new(storage)));
    (history.clone(), JournalFollower::new(history, INDEX_RATE))
}

/// Steps until the index reaches the journal's end, and returns every step.
#[track_caller]
pub(super) fn catch_up(follower: &mut JournalFollower, journal: &JournalReader) -> Vec<StepResult> {
    let mut steps = Vec::new();
    loop {
        let step = follower.step(journal).expect("the journal is readable");
        steps.push(step);
        if step.revisions_behind == 0 {
            return steps;
        }
        assert!(steps.len() < 1_000, "the follower did not catch up: {step:?}");
    }
}

fn query(subject: HistorySubject, limit: usize) -> HistoryQuery {
    HistoryQuery { subject, merged_person_ids: Vec::new(), after: None, limit }
}

/// Reads all pages, passing tokens through their byte encoding as a client would.
#[track_caller]
fn query_all(history: &History, by: HistorySubject, limit: usize) -> Vec<HistoryEntry> {
    let mut entries = Vec::new();
    let mut after = None;
    loop {
        let query = HistoryQuery { after, ..query(by, limit) };
        let page = history.query(&query).expect("the index is readable");
        assert!(page.entries.len() <= limit);
        entries.extend(page.entries);
        let Some(next) = page.next else { return entries };
        after = HistoryToken::from_bytes(&next.to_bytes());
        assert_eq!(after.as_ref(), Some(&next));
    }
}

fn ids(entries: &[HistoryEntry]) -> Vec<u64> {
    entries.iter().map(|entry| entry.commitment.0).collect()
}

/// Returns every key and value of the index, and the journal position that it has reached.
pub(super) fn contents(history: &History) -> (BTreeMap<Vec<u8>, Vec<u8>>, IndexedPosition) {
    let index = history.index();
    let index = index.as_deref().expect("the index is open");
    let mut pairs = BTreeMap::new();
    let mut after = None::<Vec<u8>>;
    loop {
        let read = index.range(&[], after.as_deref(), 1_000).expect("the index is readable");
        let Some((last, _)) = read.last() else { break };
        after = Some(last.clone());
        pairs.extend(read);
    }
    for key in [super::key::tree_state_key(), super::key::pruned_prefix_key()] {
        let value = index.get(&key).expect("the index is readable");
        pairs.extend(value.map(|value| (key, value)));
    }
    (pairs, index.mark().expect("the index is readable"))
}

fn person_with_booking(world: &World) -> PersonId {
    let person = world.events.iter().find_map(|event| match event.kind {
        EventKind::Granted { person, .. } => person,
        _ => None,
    });
    person.expect("a person has a booking")
}

#[test]
fn person_query_returns_bookings_newest_first() {
    let world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let who = person_with_booking(&world);
    let expected = world.expected(
        |event| matches!(event.kind, EventKind::Granted { person, .. } if person == Some(who)),
    );
    for limit in [1, 2, PAGE_ENTRIES_MAX] {
        let entries = query_all(&history, HistorySubject::Person(who), limit);
        let newest_first: Vec<u64> = expected.iter().rev().copied().collect();
        assert_eq!(ids(&entries), newest_first);
        for entry in entries {
            assert_eq!(entry.events, world.events_of(entry.commitment));
        }
    }
    let unknown_person = HistorySubject::Person(PersonId(NonZeroU128::MAX));
    assert_eq!(query_all(&history, unknown_person, 10), []);
}

#[test]
fn facility_query_returns_bookings_in_a_time_range() {
    let world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let when = |event: &Event| match event.kind {
        EventKind::Granted { start: Moment::ZERO, .. } => Some(event.moment),
        EventKind::Granted { start, .. } => Some(start),
        _ => None,
    };
    let facility = FacilityId(3);
    let second_day = Moment::from_seconds(world.country.seconds + 86_400);
    for (from, until) in [
        (Moment::ZERO, Moment::MAX),
        (Moment::ZERO, second_day),
        (second_day, second_day.plus_seconds(5 * 86_400)),
        (second_day, second_day),
        (Moment::MAX, Moment::ZERO),
    ] {
        let expected = world.expected(|event| {
            event.facility == Some(facility)
                && when(event).is_some_and(|at| from <= at && at < until)
        });
        for limit in [7, PAGE_ENTRIES_MAX] {
            let entries =
                query_all(&history, HistorySubject::Facility { facility, from, until }, limit);
            let times: Vec<_> = entries.iter().filter_map(|entry| when(&entry.events[0])).collect();
            assert!(times.is_sorted(), "sorted by time");
            assert_eq!(ids(&entries).into_iter().collect::<BTreeSet<_>>(), expected);
            assert_eq!(entries.len(), expected.len());
        }
    }
}

#[test]
fn commitment_query_pages_through_its_events() {
    let world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let ended = world.events.iter().find(|event| matches!(event.kind, EventKind::Ended { .. }));
    let id = ended.and_then(commitment_of).expect("a booking was cancelled");
    let expected = world.events_of(id);
    assert_eq!(expected.len(), 2);
    for limit in [1, 2, 3] {
        let entries = query_all(&history, HistorySubject::Commitment(id), limit);
        let events: Vec<Event> = entries.into_iter().flat_map(|entry| entry.events).collect();
        assert_eq!(events, expected);
    }
    let unknown = HistorySubject::Commitment(CommitmentId(u64::MAX));
    let page = history.query(&query(unknown, 5)).expect("the index is readable");
    let revision = world.country.ledger.revision();
    assert_eq!(page, HistoryPage { entries: vec![], next: None, revision });
}

#[test]
fn page_token_pins_its_revision_and_query() {
    let mut world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    catch_up(&mut follower, &world.reader());
    let everything = HistorySubject::Facility {
        facility: FacilityId(3),
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    let before = query_all(&history, everything, PAGE_ENTRIES_MAX);
    let first = history.query(&query(everything, 5)).expect("the index is readable");
    assert_eq!(first.revision, world.country.ledger.revision());

    world.book(300);
    catch_up(&mut follower, &world.reader());
    assert!(query_all(&history, everything, PAGE_ENTRIES_MAX).len() > before.len());
    let mut pinned = first.entries;
    let mut after = first.next.clone();
    while let Some(token) = after {
        let next = HistoryQuery { after: Some(token), ..query(everything, 5) };
        let page = history.query(&next).expect("the index is readable");
        assert_eq!(page.revision, first.revision);
        pinned.extend(page.entries);
        after = page.next;
    }
    assert_eq!(pinned, before);

    let elsewhere = HistorySubject::Facility {
        facility: FacilityId(4),
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    let foreign = HistoryQuery { after: first.next.clone(), ..query(elsewhere, 5) };
    assert!(matches!(history.query(&foreign), Err(HistoryError::TokenOfOtherQuery)));
    let later =
        HistorySubject::Facility { facility: FacilityId(3), from: Moment::MAX, until: Moment::MAX };
    let early = HistoryQuery { after: first.next.clone(), ..query(later, 5) };
    assert!(matches!(history.query(&early), Err(HistoryError::TokenOfOtherQuery)));
    assert_eq!(HistoryToken::from_bytes(&[0; 7]), None);

    follower.rebuild(&world.reader()).expect("the in-memory write succeeds");
    let again = HistoryQuery { after: first.next, ..query(everything, 5) };
    assert!(matches!(history.query(&again), Err(HistoryError::IndexBehind { revision: 0, .. })));
}

#[test]
fn steps_are_bounded_and_report_their_lag() {
    let world = World::with_bookings();
    let (history, mut follower) = open(MemoryStorage);
    assert!(matches!(
        history.query(&query(HistorySubject::Commitment(CommitmentId(1)), 1)),
        Err(HistoryError::NotReady)
    ));
    assert_eq!(history.revision(), None);

    let steps = catch_up(&mut follower, &world.reader());
    assert!(steps.len() > 3, "{steps:?}");
    let end = world.journal.end().revision;
    for step in &steps {
        assert_eq!(step.revision + step.revisions_behind, end);
        assert!(!step.rebuilt);
    }
    let events: usize = steps.iter().map(|step| step.events).sum();
    assert_eq!(events, world.events.len());
    // A node's status includes the revision, and must not wait while the index is busy.
    let busy = history.index.write();
    assert_eq!(history.revision(), Some(Revision(end)));
    drop(busy);
    let idle = StepResult { events: 0, revision: end, revisions_behind: 0, rebuilt: false };
    assert_eq!(follower.step(&world.reader()).expect("the journal is readable"), idle);

    assert_eq!(INDEX_RATE.sleep_after(0), Duration::ZERO);
    assert_eq!(INDEX_RATE.sleep_after(20_000), Duration::from_secs(1));
    assert_eq!(
        IndexingRate { events_per_second: 0, ..INDEX_RATE }.sleep_after(2),
        Duration::from_secs(2)
    );
}

#[test]
fn rebuilt_index_equals_incrementally_built_one() {
    let mut world = World::new();
    let (history, mut follower) = open(MemoryStorage);
    for _ in 0..5 {
        world.book(100);
        catch_up(&mut follower, &world.reader());
    }
    let original = contents(&history);
    assert!(original.0.len() > 1_000);
    let step = follower.rebuild(&world.reader()).expect("the in-memory write succeeds");
    assert_eq!(
        (step.revision, step.revisions_behind, step.rebuilt),
        (0, world.journal.end().revision, true)
    );
    assert_eq!(contents(&history), (BTreeMap::new(), IndexedPosition::GENESIS));
    catch_up(&mut follower, &world.reader());
    assert_eq!(contents(&history), original);
}

/// Test storage whose index opens as if it were built up to the given journal position, and
/// contains one undecodable event.
struct StaleIndexStorage(IndexedPosition);

const STALE_KEY: [u8; 9] = *b"c\0\0\0\0\0\0\0\x09";

impl IndexStorage for StaleIndexStorage {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        let index = MemoryStorage.open()?;
        let change =
            Change::Add(Row { key: STALE_KEY.to_vec(), revision: 1, value: vec![0x08, 2] });
        // Store the state of an empty Merkle tree, because the follower rebuilds an index that has
        // no tree state.
        let tree = Change::Put { key: super::key::tree_state_key(), value: vec![0; 24] };
        index.apply_batch(&[change, tree], self.0)?;
        Ok(index)
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        MemoryStorage.recreate()
    }
}

/// An index on a disk that is temporarily full. After a failed write, it writes nothing until it is
/// reopened.
#[derive(Clone, Default)]
struct FullDiskIndex {
    inner: Arc<MemoryIndex>,
    full: Arc<AtomicBool>,
    failed: Arc<AtomicBool>,
}

impl IndexStorage for FullDiskIndex {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        self.failed.store(false, Ordering::Relaxed);
        Ok(Box::new(self.clone()))
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        panic!("the index must not be discarded")
    }
}

impl Index for FullDiskIndex {
    fn apply_batch(&self, changes: &[Change], mark: IndexedPosition) -> Result<(), IndexError> {
        let full = self.full.load(Ordering::Relaxed);
        if self.failed.fetch_or(full, Ordering::Relaxed) || full {
            return Err(StoreError::DiskFull { file: String::from("the index") }.into());
        }
        self.inner.apply_batch(changes, mark)
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, IndexError> {
        self.inner.get(key)
    }

    fn range(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: u64,
    ) -> Result<Vec<KeyValue>, IndexError> {
        self.inner.range(prefix, after, limit)
    }

    fn flush(&self) -> Result<(), IndexError> {
        self.inner.flush()
    }

    fn mark(&self) -> Result<IndexedPosition, IndexError> {
        self.inner.mark()
    }
}

#[test]
fn indexing_resumes_after_a_full_disk() {
    let mut world = World::new();
    let storage = FullDiskIndex::default();
    let (history, mut follower) = open(storage.clone());
    world.book(100);
    catch_up(&mut follower, &world.reader());
    world.book(100);
    storage.full.store(true, Ordering::Relaxed);
    for _ in 0..2 {
        let error = follower.step(&world.reader()).expect_err("the disk is full");
        assert!(error.to_string().contains("no space left"), "{error}");
    }
    storage.full.store(false, Ordering::Relaxed);
    let steps = catch_up(&mut follower, &world.reader());
    assert!(steps.iter().all(|step| !step.rebuilt), "{steps:?}");
    assert_eq!(contents(&history).1.revision, world.journal.end().revision);
}

#[test]
fn index_with_a_mismatched_journal_position_is_rebuilt() {
    let world = World::with_bookings();
    let (expected, mut first) = open(MemoryStorage);
    catch_up(&mut first, &world.reader());
    let end = world.journal.end();
    let revisions: Vec<u64> = world
        .reader()
        .read_from(1)
        .map(|batch| batch.expect("the journal is readable").last)
        .collect();
    for mark in [
        IndexedPosition { revision: revisions[2], head: [7; 32] },
        IndexedPosition { revision: revisions[2] - 1, head: [7; 32] },
        IndexedPosition { revision: end.revision, head: [7; 32] },
    ] {
        let (history, mut follower) = open(StaleIndexStorage(mark));
        let steps = catch_up(&mut follower, &world.reader());
        assert_eq!(steps.iter().filter(|step| step.rebuilt).count(), 1, "{mark:?}");
        assert_eq!(contents(&history), contents(&expected));
    }
}

#[test]
fn index_is_rebuilt_after_a_reader_finds_corruption() {
    let world = World::with_bookings();
    let first = world
        .reader()
        .read_from(1)
        .next()
        .expect("there are events")
        .expect("the journal is readable");
    let (history, mut follower) =
        open(StaleIndexStorage(IndexedPosition { revision: first.last, head: first.head }));
    let steps = catch_up(&mut follower, &world.reader());
    assert!(
        steps.iter().all(|step| !step.rebuilt),
        "the follower does not recheck indexed data: {steps:?}"
    );

    let corrupt_query = query(HistorySubject::Commitment(CommitmentId(9)), 5);
    assert!(matches!(history.query(&corrupt_query), Err(HistoryError::Unreadable { .. })));
    let steps = catch_up(&mut follower, &world.reader());
    assert!(steps[0].rebuilt);
    assert!(steps[1..].iter().all(|step| !step.rebuilt));
    let page = history.query(&corrupt_query).expect("the index was rebuilt");
    assert_eq!(page.entries[0].events, world.events_of(CommitmentId(9)));
}

#[test]
fn index_ahead_of_a_rewound_journal_waits_for_it() {
    let mut world = World::with_bookings();
    let ahead = world.reader();
    let heads: Vec<_> =
        ahead.read_from(1).map(|batch| batch.expect("the journal is readable")).collect();
    let mark = IndexedPosition { revision: heads[4].last, head: heads[4].head };
    let payloads: Vec<_> = heads.iter().map(|b| (b.first, b.last, b.payload.clone())).collect();
    world.journal = journal();
    let (history, mut follower) = open(StaleIndexStorage(mark));
    for (position, (first, last, payload)) in payloads.iter().enumerate() {
        world.journal.append(*first, *last, payload).expect("the in-memory write succeeds");
        world.journal.sync().expect("the in-memory sync succeeds");
        let step = follower.step(&world.reader()).expect("the journal is readable");
        let revision = mark.revision.max(*last);
        assert_eq!((step.revision, step.rebuilt), (revision, false), "batch {position}");
        assert_eq!(history.revision(), Some(Revision(*last)), "queries need the journal too");
    }
    assert!(contents(&history).0.contains_key(STALE_KEY.as_slice()));
}

#[test]
fn lost_or_corrupt_index_directory_is_rebuilt() {
    let world = World::with_bookings();
    let (expected, mut first) = open(MemoryStorage);
    catch_up(&mut first, &world.reader());
    let folder = tempfile::tempdir().expect("a temporary directory is created");
    let storage = DirectoryStorage { path: folder.path().join("history") };

    let (history, mut follower) = open(storage.clone());
    catch_up(&mut follower, &world.reader());
    assert_eq!(contents(&history), contents(&expected));
    drop((history, follower));

    // An intact index is reused without reindexing.
    let (history, mut follower) = open(storage.clone());
    let steps = catch_up(&mut follower, &world.reader());
    assert_eq!((steps.len(), steps[0].events), (1, 0));
    drop((history, follower));

    for file in ["tables/manifest", "tables/manifest.copy"] {
        std::fs::write(storage.path.join(file), [0x5a; 700]).expect("the file can be written");
    }
    let (history, mut follower) = open(storage.clone());
    let steps = catch_up(&mut follower, &world.reader());
    assert!(steps[0].rebuilt, "{steps:?}");
    assert_eq!(contents(&history), contents(&expected));
    drop((history, follower));

    std::fs::remove_dir_all(&storage.path).expect("the directory exists");
    let (history, mut follower) = open(storage);
    catch_up(&mut follower, &world.reader());
    assert_eq!(contents(&history), contents(&expected));
}

#[test]
fn undecodable_events_stop_indexing_with_their_revision() {
    let mut world = World::new();
    let last = world.journal.end().revision;
    world.journal.append(last + 1, last + 2, b"\x08\x02").expect("the in-memory write succeeds");
    world.journal.sync().expect("the in-memory sync succeeds");
    let (_, mut follower) = open(MemoryStorage);
    let mut results = (0..10).map(|_| follower.step(&world.reader()));
    let error = results.find_map(Result::err).expect("the last entry is not readable");
    let expected = format!("the events at revision {} cannot be read: events.format 2", last + 1);
    assert!(error.to_string().starts_with(&expected), "{error}");
}
