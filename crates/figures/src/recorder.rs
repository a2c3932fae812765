//! Records the journal day by day, and starts the readings of periods.
//!
//! Each node counts from its own journal, so figures add no work to a booking and need no feature
//! level. Open cases are saved with each day, so a past period counts the patients who were still
//! waiting, and a restart reads at most one day of the journal.

use crate::catalogue::{Catalogue, Scope};
use crate::counts::{Counts, Key};
use crate::day_file;
use crate::reading::{Reading, Shared, StoredDay};
use crate::statements::{CareTotal, Line, LineKey, LocalDay, Parties};
use crate::storage::Storage;
use crate::tracker::Tracker;
use ledger::Event;
use ledger::model::{Day, FacilityId, Moment, Revision};
use prost::Message;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::ops::RangeInclusive;
use std::path::PathBuf;

const CHECKPOINT_NAME: &str = "checkpoint";

/// The revisions after which a busy day is saved, which bounds the work after a restart.
pub const CHECKPOINT_REVISIONS: u64 = 1_000_000;

/// The first section of the checkpoint file. The second has the open day's counts.
#[derive(Message)]
struct Checkpoint {
    #[prost(uint64, tag = "1")]
    revision: u64,
    #[prost(bytes = "vec", tag = "2")]
    head: Vec<u8>,
    #[prost(uint32, optional, tag = "3")]
    first_day: Option<u32>,
    /// The day that is being counted.
    #[prost(uint32, tag = "4")]
    open_day: u32,
    /// The days that have a file, each with its last revision. The others had nothing to count.
    #[prost(btree_map = "uint32, uint64", tag = "5")]
    stored_days: BTreeMap<u32, u64>,
    #[prost(message, required, tag = "6")]
    tracker: Tracker,
}

/// One node's figures. After a restart, it needs the journal again from its last checkpoint.
pub struct Recorder {
    storage: Storage,
    state: Checkpoint,
    today: Counts,
    /// The tracker's referrals, as (origin, number).
    by_origin: BTreeSet<(u32, u64)>,
    shared: Shared,
    saved_revision: u64,
    local_day: LocalDay,
}

impl Recorder {
    /// Opens the figures in a directory, or in memory. Without a valid checkpoint, it starts empty.
    ///
    /// # Errors
    /// Fails if the disk cannot be read.
    pub fn open(directory: Option<PathBuf>, local_day: LocalDay) -> io::Result<Self> {
        let storage = directory.map_or(Storage::Memory(BTreeMap::new()), Storage::Directory);
        let state = storage
            .read(CHECKPOINT_NAME, 0)?
            .and_then(|bytes| Checkpoint::decode(bytes.as_slice()).ok());
        let today =
            storage.read(CHECKPOINT_NAME, 1)?.and_then(|bytes| day_file::decode_unfinished(&bytes));
        let (state, today) = state.zip(today).unwrap_or_default();
        let by_origin = state.tracker.origins_from(0).collect();
        let saved_revision = state.revision;
        let shared = Shared::default();
        Ok(Self { storage, state, today, by_origin, shared, saved_revision, local_day })
    }

    /// Returns the last recorded revision.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        Revision(self.state.revision)
    }

    /// Returns the head of the journal's hash chain at that revision.
    #[must_use]
    pub fn head(&self) -> &[u8] {
        &self.state.head
    }

    /// Returns the first day that is recorded and not pruned.
    #[must_use]
    pub fn first_day(&self) -> Option<Day> {
        self.state.first_day.map(|day| Day(day as u16))
    }

    const fn open_day(&self) -> Day {
        Day(self.state.open_day as u16)
    }

    /// Returns to revision zero, so that the journal is counted again.
    pub fn reset(&mut self) {
        self.state = Checkpoint::default();
        self.today = Counts::default();
        self.by_origin.clear();
        self.shared = Shared::default();
        self.saved_revision = 0;
    }

    /// Resets if a [`Reading`] could not read a day that has not been pruned since.
    pub fn reset_if_damaged(&mut self) {
        let damaged = self.shared.lock().damaged.take();
        if damaged.is_some_and(|day| self.state.stored_days.contains_key(&day.0.into())) {
            self.reset();
        }
    }

    /// Deletes the days that ended before the journal's first retained revision.
    ///
    /// # Errors
    /// Fails if the disk cannot be written. Leftover files are deleted with the next expired day.
    pub fn prune(&mut self, first_retained: Revision) -> io::Result<()> {
        let days = self.state.stored_days.iter();
        let expired = days.take_while(|(_, last)| **last < first_retained.0);
        let Some(first_day) = expired.map(|(day, _)| day + 1).max() else { return Ok(()) };
        self.state.stored_days.retain(|day, _| *day >= first_day);
        self.state.first_day = Some(first_day);
        let hours = self.state.tracker.statements.archive.prune(Day(first_day as u16));
        // Save first, so that a power cut leaves no checkpoint that lists a deleted file.
        self.save()?;
        let days = self.state.stored_days.keys();
        let names: BTreeSet<String> =
            days.map(|day| day_file::name(Day(*day as u16))).chain(hours).collect();
        self.storage.retain(|name| name == CHECKPOINT_NAME || names.contains(name))
    }

    fn save(&mut self) -> io::Result<()> {
        // A failed attempt also counts, so that a full disk is not written for every batch.
        self.saved_revision = self.state.revision;
        let sections = [self.state.encode_to_vec(), day_file::encode_unfinished(&self.today)];
        self.storage.write(CHECKPOINT_NAME, &sections)
    }

    /// Records the journal's next batch, which ends at revision `last` with the chain head `head`.
    ///
    /// # Errors
    /// Fails if the earlier counts cannot be saved. The batch must then be passed again.
    pub fn record(
        &mut self,
        catalogue: &dyn Catalogue,
        last: Revision,
        head: &[u8],
        events: &[Event],
    ) -> io::Result<()> {
        if self.state.revision >= self.saved_revision + CHECKPOINT_REVISIONS {
            self.save()?;
        }
        if catalogue.is_undone(Revision(self.state.revision + 1)) {
            let day = self.open_day();
            self.state.tracker.statements.gaps.record_loss(day);
        }
        if let Some(event) = events.last()
            && !catalogue.is_undone(event.revision)
        {
            self.state.tracker.statements.archive.flush(&mut self.storage, event.moment)?;
            self.advance_to(catalogue, Day::from_moment(event.moment))?;
            let day = self.open_day();
            let first_new = self.state.tracker.next_referral();
            self.state.tracker.apply(catalogue, day, events, &mut self.today, self.local_day);
            self.by_origin.extend(self.state.tracker.origins_from(first_new));
        }
        self.state.revision = last.0;
        head.clone_into(&mut self.state.head);
        Ok(())
    }

    fn advance_to(&mut self, catalogue: &dyn Catalogue, target: Day) -> io::Result<()> {
        if self.state.first_day.is_none() {
            self.state.first_day = Some(target.0.into());
            self.state.open_day = target.0.into();
        }
        if self.open_day() >= target {
            return Ok(());
        }
        while self.open_day() < target {
            let day = self.open_day();
            let mut counts = self.state.tracker.ongoing(catalogue, day.start(), end_of(day));
            self.today.iter().for_each(|(key, count)| counts.add(key, count));
            if counts.iter().next().is_some() {
                self.storage.write(&day_file::name(day), &day_file::encode(catalogue, &counts))?;
                self.state.stored_days.insert(day.0.into(), self.state.revision);
            }
            self.today = Counts::default();
            self.state.tracker.evict(end_of(day));
            self.state.open_day += 1;
        }
        self.by_origin = self.state.tracker.origins_from(0).collect();
        self.save()
    }

    /// Starts to read a period. `now` must not be earlier than any recorded event.
    #[must_use]
    pub fn read(
        &self,
        catalogue: &dyn Catalogue,
        scope: &Scope,
        days: RangeInclusive<Day>,
        now: Moment,
    ) -> Reading {
        let (first, last) = days.into_inner();
        let stored = (first.0..=last.0).map(Day).filter_map(|day| {
            let revision = *self.state.stored_days.get(&day.0.into())?;
            Some(StoredDay { day, revision, is_last: day == last })
        });

        let open = self.open_day();
        let mut recent = Vec::new();
        if (first..=last).contains(&open) {
            recent.extend(select(catalogue, scope, &self.today));
        }
        if last >= open {
            let times = [first.max(open).start(), end_of(last).min(now)];
            recent.extend(self.ongoing(catalogue, scope, times));
        }

        Reading {
            storage: self.storage.clone(),
            shared: self.shared.clone(),
            scope: scope.clone(),
            days: stored.collect(),
            recent,
        }
    }

    fn ongoing(
        &self,
        catalogue: &dyn Catalogue,
        scope: &Scope,
        times: [Moment; 2],
    ) -> Vec<(Key, i64)> {
        let tracker = &self.state.tracker;
        let Scope::Facilities(ids) = scope else {
            return select(catalogue, scope, &tracker.ongoing(catalogue, times[0], times[1]));
        };

        let mut counts = Vec::new();
        for id in ids {
            let sent = self.by_origin.range((id.0, 0)..=(id.0, u64::MAX)).map(|(_, it)| *it);
            counts.extend(tracker.ongoing_at(catalogue, *id, sent, times).iter());
        }
        counts
    }

    /// Adds up the care between institutions that ended on some days.
    ///
    /// # Errors
    /// Fails if an hour cannot be read. If its file is missing or corrupt, the recorder resets.
    pub fn care_totals(
        &mut self,
        days: &RangeInclusive<Day>,
    ) -> io::Result<BTreeMap<Parties, CareTotal>> {
        let totals = self.state.tracker.statements.archive.totals(&self.storage, days);
        totals.inspect_err(|error| self.reset_if_corrupt(error))
    }

    /// Returns up to `limit` lines of that care, starting at the key `from`.
    ///
    /// # Errors
    /// Fails like [`Self::care_totals`].
    pub fn care_lines(
        &mut self,
        days: &RangeInclusive<Day>,
        is_wanted: impl Fn(Parties) -> bool,
        from: LineKey,
        limit: usize,
    ) -> io::Result<Vec<Line>> {
        let archive = &self.state.tracker.statements.archive;
        let lines = archive.lines(&self.storage, days, is_wanted, from, limit);
        lines.inspect_err(|error| self.reset_if_corrupt(error))
    }

    /// Whether a day may lack lines, because of a restore, an earlier feature level, or a journal
    /// that starts only at `first_retained`.
    #[must_use]
    pub fn may_lack_care(&self, day: Day, first_retained: Revision) -> bool {
        let has_expired = first_retained.0 > 1 && self.first_day().is_none_or(|first| day <= first);
        has_expired || self.state.tracker.statements.gaps.contains(day)
    }

    fn reset_if_corrupt(&mut self, error: &io::Error) {
        if error.kind() == ErrorKind::InvalidData {
            self.reset();
        }
    }
}

/// Returns the counts that are in a scope.
fn select(catalogue: &dyn Catalogue, scope: &Scope, counts: &Counts) -> Vec<(Key, i64)> {
    match scope {
        Scope::Facilities(ids) => ids.iter().flat_map(|id| counts.of_facility(id.0)).collect(),
        Scope::Region { .. } => {
            let is_covered = |key: &Key| scope.contains(catalogue, FacilityId(key.facility));
            counts.iter().filter(|(key, _)| is_covered(key)).collect()
        }
    }
}

const fn end_of(day: Day) -> Moment {
    Day(day.0.saturating_add(1)).start()
}
