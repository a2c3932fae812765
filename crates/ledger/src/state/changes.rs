//! The changes that can be undone, and the grace periods of shortened retentions.
//!
//! An operation describes what it overwrote, and [`ApplyContext::record_change`] keeps that for a
//! week. An erasure removes its person's steps. A death or a merge leaves them, and a restore
//! recovers them like any other record.

use super::{ApplyContext, State};
use crate::digest::{Digest, Digestible, record_hash};
use crate::limits::{
    CATALOGUE_UNDO_STEPS_MAX, COVERAGE_UNDO_STEPS_MAX, EXPIRIES_PER_ENTRY_MAX,
    IMPORT_PAUSE_SECONDS_MAX, IMPORT_SECONDS_MAX, RECENT_CHANGES_MAX,
};
use crate::model::{
    ChangeKind, ChangeRecord, Feature, InstitutionCode, Moment, PersonId, Policy, PolicyVersion,
    RecentChange, Revision, UndoAction, UndoOrigin, UndoStep, UndoSubject,
};
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};

/// What a command did to each record that it wrote.
pub(crate) type Steps = Vec<(UndoSubject, UndoAction)>;

/// The subject that sorts first.
pub(crate) const FIRST_SUBJECT: UndoSubject = UndoSubject::ActivePolicy;

/// A map that keeps the sum of its records' hashes.
#[derive(Clone, Debug)]
struct HashedMap<K: Ord, V> {
    records: OrdMap<K, V>,
    digest: Digest,
}

impl<K: Ord, V> Default for HashedMap<K, V> {
    fn default() -> Self {
        Self { records: OrdMap::new(), digest: Digest::default() }
    }
}

impl<K: Ord + Copy + Digestible, V: Clone + Digestible> HashedMap<K, V> {
    fn insert(&mut self, key: K, value: V) {
        self.digest = self.digest.plus(record_hash(720, &(key, &value)));
        if let Some(former) = self.records.insert(key, value) {
            self.digest = self.digest.minus(record_hash(720, &(key, &former)));
        }
    }

    fn remove(&mut self, key: K) -> Option<V> {
        let former = self.records.remove(&key)?;
        self.digest = self.digest.minus(record_hash(720, &(key, &former)));
        Some(former)
    }

    fn recomputed_digest(&self) -> Digest {
        let hashes = self.records.iter().map(|(key, value)| record_hash(720, &(*key, value)));
        hashes.fold(Digest::default(), Digest::plus)
    }
}

/// The recent changes with their steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Changes {
    changes: HashedMap<Revision, RecentChange>,
    /// The steps about the catalogue, and those about coverage. Each table has its own limit, so
    /// that a large feed evicts no step of another kind.
    steps: [HashedMap<(Revision, UndoSubject), UndoStep>; 2],
    /// Derived from `steps`.
    by_subject: OrdSet<(UndoSubject, Revision)>,
    /// The replaced policies that retain data for longer than their successor, and until when.
    grace_periods: HashedMap<PolicyVersion, Moment>,
}

const STEPS_MAX: [usize; 2] = [CATALOGUE_UNDO_STEPS_MAX, COVERAGE_UNDO_STEPS_MAX];

const fn table_of(subject: UndoSubject) -> usize {
    matches!(subject, UndoSubject::PersonCoverage { .. }) as usize
}

impl Changes {
    pub fn get(&self, id: Revision) -> Option<&RecentChange> {
        self.changes.records.get(&id)
    }

    /// Iterates over the changes up to `last`, newest first.
    pub fn newest_first(&self, last: Revision) -> impl Iterator<Item = (Revision, &RecentChange)> {
        self.changes.records.range(..=last).rev().map(|(id, change)| (*id, change))
    }

    pub fn update(&mut self, id: Revision, edit: impl FnOnce(&mut RecentChange)) {
        if let Some(mut change) = self.get(id).cloned() {
            edit(&mut change);
            self.changes.insert(id, change);
        }
    }

    pub fn step(&self, id: Revision, subject: UndoSubject) -> Option<&UndoStep> {
        self.steps[table_of(subject)].records.get(&(id, subject))
    }

    /// Iterates over a change's steps, starting at `first`.
    pub fn steps_from(
        &self,
        id: Revision,
        first: UndoSubject,
    ) -> impl Iterator<Item = (UndoSubject, &UndoStep)> {
        self.steps.iter().flat_map(move |table| {
            let own = table.records.range((id, first)..).take_while(move |(key, _)| key.0 == id);
            own.map(|((_, subject), step)| (*subject, step))
        })
    }

    /// Iterates over every step about one record with its change, newest change first.
    pub fn steps_about(&self, subject: UndoSubject) -> impl Iterator<Item = (Revision, &UndoStep)> {
        let keys = self.by_subject.range((subject, Revision::ZERO)..=(subject, Revision(u64::MAX)));
        keys.rev().filter_map(|(subject, id)| Some((*id, self.step(*id, *subject)?)))
    }

    /// Like [`Self::steps_about`], but without reversals, which only cancel another change.
    pub fn steps_in_force(
        &self,
        subject: UndoSubject,
    ) -> impl Iterator<Item = (Revision, &UndoStep)> {
        self.steps_about(subject)
            .filter(|(id, _)| !self.get(*id).is_some_and(RecentChange::is_reversal))
    }

    /// Stores a step without counting it.
    pub fn put_step(&mut self, id: Revision, subject: UndoSubject, step: UndoStep) {
        self.steps[table_of(subject)].insert((id, subject), step);
        self.by_subject.insert((subject, id));
    }

    /// Removes a step, and no longer counts it as remaining.
    pub fn remove_step(&mut self, id: Revision, subject: UndoSubject) {
        if self.steps[table_of(subject)].remove((id, subject)).is_some() {
            self.by_subject.remove(&(subject, id));
            self.update(id, |change| change.remaining -= 1);
        }
    }

    /// Adds a step to a change.
    pub fn add_step(&mut self, id: Revision, subject: UndoSubject, step: UndoStep) {
        self.add_step_within(id, subject, step, STEPS_MAX[table_of(subject)]);
    }

    /// Adds a step to a change. In a full table, it evicts a step of an older change, or else is
    /// counted as lost. So no step outlives a newer one about the same record.
    fn add_step_within(
        &mut self,
        id: Revision,
        subject: UndoSubject,
        mut step: UndoStep,
        max: usize,
    ) {
        if let Some(earlier) = self.step(id, subject) {
            step.action = earlier.action.clone().followed_by(step.action);
            return self.put_step(id, subject, step);
        }

        let table = &self.steps[table_of(subject)].records;
        let oldest = table.get_min().map(|(key, _)| *key).filter(|_| table.len() >= max);
        if let Some((oldest, evicted)) = oldest {
            self.update(oldest, |change| change.lost = change.lost.saturating_add(1));
            if oldest == id {
                return;
            }
            self.remove_step(oldest, evicted);
        }
        self.put_step(id, subject, step);
        self.update(id, |change| change.remaining += 1);
    }

    /// Evicts the oldest change other than `spared` from a full table. Published hours go first,
    /// so that clinics' routine edits never displace an operator's change.
    fn make_room(&mut self, spared: Option<Revision>, max: usize) {
        if self.changes.records.len() < max {
            return;
        }
        let others = || self.changes.records.iter().filter(|(id, _)| Some(**id) != spared);
        let hours = others().find(|(_, it)| matches!(it.kind, ChangeKind::HoursPublished { .. }));
        let hours = hours.map(|(id, _)| *id);
        let oldest = others().next().map(|(id, _)| *id);

        if let Some(id) = hours {
            let steps: Vec<_> = self.steps_from(id, FIRST_SUBJECT).map(|it| it.0).collect();
            steps.into_iter().for_each(|subject| self.remove_step(id, subject));
            self.changes.remove(id);
        } else if let Some(id) = oldest {
            self.changes.remove(id);
        }
    }

    /// Removes the steps about one ID of a person.
    pub fn erase(&mut self, person: PersonId) {
        let Some(institution) = InstitutionCode::parse("AAA") else { return };
        let first = (UndoSubject::PersonCoverage { person, institution }, Revision::ZERO);
        let own = self.by_subject.range(first..).take_while(|(subject, _)| {
            matches!(subject, UndoSubject::PersonCoverage { person: other, .. } if *other == person)
        });
        for (subject, id) in own.copied().collect::<Vec<_>>() {
            self.remove_step(id, subject);
        }
    }

    /// Keeps a replaced policy's retention in force until this time.
    pub fn start_grace_period(&mut self, version: PolicyVersion, until: Moment) {
        self.grace_periods.insert(version, until);
    }

    /// Iterates over the grace periods that have not ended at `now`, in the order of their ends.
    pub fn grace_periods(&self, now: Moment) -> impl Iterator<Item = (PolicyVersion, Moment)> {
        let all = self.grace_periods.records.iter().map(|(version, until)| (*version, *until));
        all.filter(move |(_, until)| now < *until)
    }

    /// Evicts a bounded number of expired records. Readers compare deadlines themselves, so this
    /// needs no timer.
    pub fn evict(&mut self, now: Moment) {
        if let Some(&(version, until)) = self.grace_periods.records.get_min()
            && until <= now
        {
            self.grace_periods.remove(version);
        }
        while let Some((id, change)) = self.changes.records.get_min()
            && change.deadline() <= now
        {
            self.changes.remove(*id);
        }

        for table in 0..self.steps.len() {
            for _ in 0..EXPIRIES_PER_ENTRY_MAX {
                match self.steps[table].records.get_min() {
                    Some(&((id, subject), _)) if self.get(id).is_none() => {
                        self.remove_step(id, subject);
                    }
                    _ => break,
                }
            }
        }
    }

    /// Iterates over all records, for a checkpoint.
    pub fn records(&self) -> impl Iterator<Item = ChangeRecord> {
        let periods = self
            .grace_periods
            .records
            .iter()
            .map(|(&version, &until)| ChangeRecord::GracePeriod { version, until });
        let changes = self
            .changes
            .records
            .iter()
            .map(|(&id, it)| ChangeRecord::ChangeRow { id, change: it.clone() });
        let steps =
            self.steps.iter().flat_map(|table| &table.records).map(|(&(id, subject), it)| {
                ChangeRecord::StepRow { id, subject, step: it.clone() }
            });
        periods.chain(changes).chain(steps)
    }

    pub fn load(&mut self, record: ChangeRecord) {
        match record {
            ChangeRecord::GracePeriod { version, until } => self.start_grace_period(version, until),
            ChangeRecord::ChangeRow { id, change } => self.changes.insert(id, change),
            ChangeRecord::StepRow { id, subject, step } => self.put_step(id, subject, step),
        }
    }

    pub fn digest(&self) -> Digest {
        let [catalogue, coverage] = &self.steps;
        let others = [self.grace_periods.digest, catalogue.digest, coverage.digest];
        others.into_iter().fold(self.changes.digest, |sum, other| sum.plus(other.0))
    }

    pub fn recomputed_digest(&self) -> Digest {
        let [catalogue, coverage] = self.steps.each_ref().map(HashedMap::recomputed_digest);
        let others = [self.grace_periods.recomputed_digest(), catalogue, coverage];
        others.into_iter().fold(self.changes.recomputed_digest(), |sum, other| sum.plus(other.0))
    }
}

impl State {
    /// Iterates over the policies whose retention applies at a time: the one in force, and those
    /// in their grace period. The longest retention among them counts.
    pub fn retaining_policies(&self, at: Moment) -> impl Iterator<Item = &Policy> {
        let replaced = self.changes.grace_periods(at).map(|(version, _)| version);
        let versions = replaced.chain(self.legal_bases.policy_version());
        versions.filter_map(|version| self.legal_bases.policies.get(version.0.into()))
    }
}

impl ApplyContext<'_> {
    /// Records how to undo this command, as a new change or as a part of its author's open import.
    pub(crate) fn record_change(&mut self, kind: ChangeKind, mut steps: Steps) {
        if !self.state.level.supports(Feature::UndoableChanges) {
            return;
        }
        let changes = &self.state.changes;
        steps.retain(|(subject, action)| {
            *action != UndoAction::KeepValue
                || changes
                    .steps_about(*subject)
                    .any(|(_, step)| step.action != UndoAction::KeepValue)
        });

        // A part that changes nothing still shows that its import is running.
        let id = match self.open_import(kind) {
            Some(id) => id,
            None if steps.is_empty() => return,
            None => self.add_change(kind, None),
        };
        self.state.changes.update(id, |change| change.ended = self.moment);
        for (subject, action) in steps {
            let step = UndoStep { revision: self.revision, action };
            self.state.changes.add_step(id, subject, step);
        }
    }

    /// Returns a record's new value for its step, from the level at which steps keep it.
    pub(crate) fn value_after<T>(&self, value: T) -> Option<T> {
        self.state.level.supports(Feature::ReversibleUndo).then_some(value)
    }

    /// Returns the change that this command continues.
    fn open_import(&self, kind: ChangeKind) -> Option<Revision> {
        let all = self.state.changes.newest_first(self.revision);
        let (id, change) = all
            .take_while(|(_, it)| self.moment.seconds_since(it.started) < IMPORT_SECONDS_MAX)
            .find(|(_, it)| it.kind == kind && it.author == self.author)?;
        let is_recent = self.moment.seconds_since(change.ended) <= IMPORT_PAUSE_SECONDS_MAX;
        (change.is_open && is_recent).then_some(id)
    }

    /// Starts a change without steps, and returns its ID.
    pub(crate) fn add_change(&mut self, kind: ChangeKind, origin: Option<UndoOrigin>) -> Revision {
        self.state.changes.make_room(origin.map(|it| it.change), RECENT_CHANGES_MAX);

        let change = RecentChange {
            kind,
            author: self.author,
            started: self.moment,
            ended: self.moment,
            is_open: kind.is_import() && origin.is_none(),
            remaining: 0,
            restored: 0,
            lost: 0,
            cursor: None,
            origin,
            progress: None,
        };
        self.state.changes.changes.insert(self.revision, change);
        self.revision
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ServiceId;
    use crate::tests::check;

    #[test]
    fn full_table_evicts_older_steps_and_counts_the_lost_ones() {
        let script = check(
            "
            0 o1 level 11 => ok
            1 o1 close-service OCIMB000011/icu => ok
            2 o1 close-service OCIMB000011/ward => ok
            ",
        );
        let mut changes = script.ledger.state().changes.clone();
        let ids: Vec<_> = changes.newest_first(Revision(u64::MAX)).map(|(id, _)| id).collect();

        for number in 0..3 {
            let subject = UndoSubject::NewService { service: ServiceId(number) };
            let step = UndoStep { revision: ids[0], action: UndoAction::RemoveService };
            changes.add_step_within(ids[0], subject, step, 2);
        }

        let counts = ids.iter().map(|id| changes.get(*id).map(|it| (it.remaining, it.lost)));
        assert_eq!(counts.collect::<Vec<_>>(), [Some((2, 2)), Some((0, 1))]);
        assert_eq!(changes.by_subject.len(), 2);
        assert_eq!(changes.digest(), changes.recomputed_digest());
    }

    #[test]
    fn full_list_evicts_published_hours_first_and_never_the_change_being_undone() {
        let script = check(
            "
            0 o1 level 12 => ok
            1 o1 close-service OCIMB000011/icu => ok
            2 o1 close-service OCIMB000011/ward => ok
            3 f3 hours OCIMB000023/card 10 horizon=30 => ok
            4 f3 hours OCIMB000023/card 10 horizon=60 => ok
            ",
        );
        let mut changes = script.ledger.state().changes.clone();
        let ids = |changes: &Changes| -> Vec<_> {
            changes.newest_first(Revision(u64::MAX)).map(|(id, _)| id).collect()
        };
        let all = ids(&changes);

        changes.make_room(None, 3);
        assert_eq!(ids(&changes), all[1..]);
        assert_eq!(changes.steps_from(all[0], FIRST_SUBJECT).count(), 0);

        changes.make_room(Some(all[2]), 2);
        assert_eq!(ids(&changes), all[2..]);
    }
}
