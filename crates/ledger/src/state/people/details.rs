//! The tables of patient details and case summaries, and their retention.
//!
//! Details have their own expiry index instead of using `Timer`. A `Timer` that held a person ID
//! would double the size of every entry in the deadline index, which each booking updates.

use super::detail_values::DetailValues;
use super::last_use::LastUseIndex;
use crate::collections::persistent_map::PersistentMap;
use crate::digest::{Digest, record_hash};
use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::model::{
    Case, CaseSummary, CommitmentId, Day, DetailField, DetailsRecord, FacilityId, FieldsStub,
    Moment, PackedDetails, PersonDetails, PersonId, ServiceId,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::num::NonZeroU128;
use imbl::{OrdMap, OrdSet};

/// The `Case` value that sorts first, used as the lower bound of range scans.
const CASE_MIN: Case = Case::OfCommitment { commitment: CommitmentId(0) };

/// All details and summaries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Details {
    /// Details by the person's current ID.
    people: PersistentMap<DetailsRecord>,
    /// The values that the records' stubs describe.
    pub values: DetailValues,
    /// The people with details, least recently used first. Derived from `people`.
    by_last_use: LastUseIndex,
    /// The people who are registered at each facility. Derived from `people`.
    pub by_facility: OrdMap<FacilityId, PersistentMap<()>>,
    summaries: OrdMap<Case, CaseSummary>,
    /// The cases with a summary, by patient. Derived from `summaries`.
    cases_by_person: OrdSet<(PersonId, Case)>,
    /// The sum of the hashes of the summaries. Derived from `summaries`.
    summaries_digest: Digest,
}

impl Details {
    /// Returns a person's record, which is in memory.
    pub fn get(&self, person: PersonId) -> Option<&DetailsRecord> {
        self.people.get(person.key())
    }

    /// Returns a person's details with their values, which may be on disk.
    pub fn read(&self, person: PersonId) -> Option<PersonDetails> {
        let record = self.get(person)?;
        Some(record.with_fields(self.values.read(person, record.fields())))
    }

    /// The number of people with details.
    pub const fn len(&self) -> u64 {
        self.people.len()
    }

    /// Counts the people whose details were last used before a time.
    pub fn count_unused_since(&self, time: Moment) -> u64 {
        self.by_last_use.count_before(&self.people, time)
    }

    pub fn iter(&self) -> impl Iterator<Item = (PersonId, &DetailsRecord)> {
        let records = self.people.iter_from(0);
        records.filter_map(|(key, details)| Some((PersonId(NonZeroU128::new(key)?), details)))
    }

    /// Iterates over the people who are registered at a facility.
    pub fn patients_of(&self, facility: FacilityId) -> impl Iterator<Item = PersonId> + use<'_> {
        let keys = self.by_facility.get(&facility).into_iter().flat_map(|it| it.iter_from(0));
        keys.filter_map(|(key, ())| NonZeroU128::new(key).map(PersonId))
    }

    /// Replaces a person's details. An empty record is not stored.
    pub fn put(&mut self, person: PersonId, details: PersonDetails) {
        let fields = FieldsStub::new(person, &details.fields);
        let record = DetailsRecord::new(fields, &details);

        if self.get(person).is_none_or(|former| former.fields() != fields) {
            self.values.put(person, details.fields);
        }
        self.put_record(person, Some(record).filter(|record| !record.is_empty()));
    }

    /// Replaces or removes a person's record, and updates the indexes.
    fn put_record(&mut self, person: PersonId, record: Option<DetailsRecord>) {
        let facilities = |record: Option<&DetailsRecord>| -> Vec<FacilityId> {
            let registrations = record.into_iter().flat_map(DetailsRecord::registrations);
            registrations.map(|registration| registration.facility).collect()
        };
        let before = facilities(self.get(person));
        let after = facilities(record.as_ref());

        for facility in before.iter().filter(|facility| !after.contains(facility)) {
            if let Some(patients) = self.by_facility.get_mut(facility) {
                patients.remove(person.key());
            }
        }
        for facility in after.iter().filter(|facility| !before.contains(facility)) {
            self.by_facility.entry(*facility).or_default().insert(person.key(), ());
        }

        self.by_last_use.change(&mut self.people, person, |people| {
            people.remove(person.key());
            if let Some(record) = record {
                people.insert(person.key(), record);
            }
        });
    }

    /// Loads the records of people whose IDs ascend and exceed all loaded ones. Call
    /// [`Self::rebuild_indexes`] after the last of them.
    pub fn load(&mut self, people: impl Iterator<Item = (PersonId, DetailsRecord)>) {
        self.people.append(people.map(|(id, record)| (id.key(), record)));
    }

    /// Builds the indexes from the records.
    pub fn rebuild_indexes(&mut self) {
        self.by_last_use = LastUseIndex::build(&self.people);

        let mut lists = BTreeMap::<FacilityId, Vec<u128>>::new();
        for (facility, person) in self.registered() {
            lists.entry(facility).or_default().push(person.key());
        }
        for (facility, mut keys) in lists {
            keys.dedup();
            let mut patients = PersistentMap::default();
            patients.append(keys.into_iter().map(|key| (key, ())));
            self.by_facility.insert(facility, patients);
        }
    }

    fn registered(&self) -> impl Iterator<Item = (FacilityId, PersonId)> {
        self.iter().flat_map(|(person, record)| {
            record.registrations().map(move |it| (it.facility, person))
        })
    }

    /// Destroys a person's details, without reading their values.
    pub fn remove(&mut self, person: PersonId) {
        self.values.remove(person);
        self.put_record(person, None);
    }

    /// Removes a person's details, and returns them.
    pub fn take(&mut self, person: PersonId) -> Option<PersonDetails> {
        let details = self.read(person)?;
        self.remove(person);
        Some(details)
    }

    /// Changes a person's details, if they have any.
    pub fn update(&mut self, person: PersonId, change: impl FnOnce(&mut PersonDetails)) {
        if let Some(mut details) = self.read(person) {
            change(&mut details);
            self.put(person, details);
        }
    }

    /// As [`Self::update`], but without reading the values: `change` sees no fields.
    pub fn update_record(&mut self, person: PersonId, change: impl FnOnce(&mut PersonDetails)) {
        let Some(former) = self.get(person) else { return };
        let mut details = former.with_fields(PackedDetails::default());
        change(&mut details);

        let record = DetailsRecord::new(former.fields(), &details);
        self.put_record(person, Some(record).filter(|record| !record.is_empty()));
    }

    /// Restarts the retention period of a person's details, if they have any.
    pub fn touch(&mut self, person: Option<PersonId>, now: Moment) {
        if let Some(person) = person.filter(|person| self.get(*person).is_some()) {
            self.by_last_use.change(&mut self.people, person, |people| {
                people.update(person.key(), |record| record.last_used = now);
            });
        }
    }

    /// Moves a duplicate person record's details to the surviving record `into`, whose own values
    /// take precedence. A phone number taken from the duplicate is not marked as verified, because
    /// it was verified for a different record.
    pub fn merge(&mut self, duplicate: PersonId, into: PersonId, now: Moment) {
        let Some(duplicate) = self.take(duplicate) else { return };
        let mut merged = self.take(into).unwrap_or_default();
        for detail in duplicate.fields.iter() {
            if merged.get(detail.field).is_none() {
                merged.set(detail.field, Some(detail.value));
            }
        }
        for registration in duplicate.registrations() {
            if merged.registration(registration.facility).is_none_or(|own| own.copy.is_none()) {
                merged.register(registration.clone());
            }
        }
        self.put(into, PersonDetails { last_used: now, ..merged });
    }

    /// Destroys the details and summaries that are stored under one ID of a person.
    pub fn erase(&mut self, person: PersonId) {
        self.remove(person);
        for case in self.cases_of(person) {
            self.put_summary(case, None);
        }
    }

    /// Returns the cases whose summaries are stored under one ID of a person.
    pub fn cases_of(&self, person: PersonId) -> Vec<Case> {
        let cases = self.cases_by_person.range((person, CASE_MIN)..);
        cases.take_while(|(other, _)| *other == person).map(|(_, case)| *case).collect()
    }

    pub fn summary(&self, case: Case) -> Option<&CaseSummary> {
        self.summaries.get(&case)
    }

    pub fn summaries(&self) -> impl Iterator<Item = (Case, &CaseSummary)> {
        self.summaries.iter().map(|(case, summary)| (*case, summary))
    }

    /// Replaces a case's summary, or removes it.
    pub fn put_summary(&mut self, case: Case, summary: Option<CaseSummary>) {
        // The new summary may have the former's long reason, which must then survive.
        if let Some(stub) = summary.as_ref().and_then(|summary| summary.whole) {
            self.values.retain_reason(stub);
        }
        if self.summaries.contains_key(&case)
            && let Some(former) = self.summaries.remove(&case)
        {
            self.summaries_digest = self.summaries_digest.minus(summary_hash(case, &former));
            if let Some(person) = former.person {
                self.cases_by_person.remove(&(person, case));
            }
            if let Some(stub) = former.whole {
                self.values.release_reason(stub);
            }
        }
        if let Some(summary) = summary {
            self.summaries_digest = self.summaries_digest.plus(summary_hash(case, &summary));
            self.cases_by_person.extend(summary.person.map(|person| (person, case)));
            self.summaries.insert(case, summary);
        }
    }

    /// Copies the summary of a moved booking to the booking that replaces it.
    pub fn inherit_summary(&mut self, old: CommitmentId, new: CommitmentId) {
        let summary = self.summary(Case::OfCommitment { commitment: old }).cloned();
        self.put_summary(Case::OfCommitment { commitment: new }, summary);
    }

    pub fn digest(&self) -> Digest {
        self.people.digest().plus_if_nonempty(self.summaries_digest)
    }

    pub fn recomputed_digest(&self) -> Digest {
        let hashes = self.summaries().map(|(case, summary)| summary_hash(case, summary));
        let summaries = hashes.fold(Digest::default(), Digest::plus);
        self.people.recomputed_digest().plus_if_nonempty(summaries)
    }

    /// Whether the indexes match the records.
    fn is_consistent(&self) -> bool {
        let cases = self.summaries().filter_map(|(case, summary)| Some((summary.person?, case)));
        let is_indexed = |(facility, person): (FacilityId, PersonId)| {
            self.by_facility.get(&facility).is_some_and(|it| it.get(person.key()).is_some())
        };
        let matches_stub = |(key, fields): (u128, &PackedDetails)| {
            let stub = NonZeroU128::new(key).map(|key| FieldsStub::new(PersonId(key), fields));
            self.people.get(key).map(DetailsRecord::fields) == stub
        };
        let mut reason_uses = BTreeMap::new();
        for stub in self.summaries.values().filter_map(|summary| summary.whole) {
            *reason_uses.entry(stub).or_default() += 1;
        }

        self.by_last_use == LastUseIndex::build(&self.people)
            && self.values.reason_uses().eq(reason_uses)
            && self.values.unsaved().all(matches_stub)
            && self.registered().all(is_indexed)
            && self.registered().count() as u64
                == self.by_facility.values().map(PersistentMap::len).sum::<u64>()
            && cases.collect::<OrdSet<_>>() == self.cases_by_person
    }
}

fn summary_hash(case: Case, summary: &CaseSummary) -> u64 {
    record_hash(2, &(case, summary))
}

impl State {
    /// Returns the retention of details in seconds.
    ///
    /// # Errors
    /// [`Rejection::DetailsDisabled`] if the policy does not allow details.
    pub fn details_retention(&self) -> Result<u64, Rejection> {
        let days = self.legal_bases.policy().and_then(|(_, policy)| policy.details_days);
        days.map(|days| u64::from(days) * 86_400).ok_or(Rejection::DetailsDisabled)
    }

    /// Returns the patient of a case, if it names one.
    pub fn patient_of_case(&self, case: Case) -> Result<Option<PersonId>, Rejection> {
        match case {
            Case::OfCommitment { commitment } => Ok(self.find_commitment(commitment)?.person),
            Case::OfReferral { referral } => Ok(self.referrals.find(referral)?.person),
        }
    }

    /// Whether a person's details must be kept. That is so if they have a live commitment, an open
    /// referral or a waiting-list entry, or if someone who represents them or whom they represent
    /// has one.
    pub fn needs_details(&self, person: PersonId, now: Moment) -> bool {
        let is_waiting = |id| {
            self.waiting.range((id, ServiceId(0))..=(id, ServiceId(u32::MAX))).next().is_some()
        };
        let is_active = |person| {
            self.live_commitments_of_person(person).next().is_some()
                || self.referrals.open_referrals_of(person).next().is_some()
                || self.people.ids_of(person).any(is_waiting)
        };
        let people = &self.people;
        let today = Day::from_moment(now);
        is_active(person)
            || people.representatives(person, today).any(|entry| is_active(entry.representative))
            || people.people_represented_by(person, today).any(|entry| is_active(entry.person))
    }

    /// Returns the time at which details or summaries are next due to be destroyed.
    pub fn next_details_due(&self) -> Option<Moment> {
        let oldest = self.details.by_last_use.earliest();
        if oldest.is_none() && self.details.summaries.is_empty() && self.referrals.notes.bytes == 0
        {
            return None;
        }
        let Some(days) = self.retained_details_days() else { return Some(self.moment) };

        let expiry = oldest.map(|last_used| last_used.plus_seconds(u64::from(days) * 86_400));
        let grace_end = self.changes.grace_periods(self.moment).next().map(|(_, until)| until);
        expiry.into_iter().chain(grace_end).min()
    }

    /// Returns the days for which details are kept, even if a new policy hides them.
    fn retained_details_days(&self) -> Option<u16> {
        self.retaining_policies(self.moment).filter_map(|policy| policy.details_days).max()
    }

    /// Whether the indexes of details match their records, and each record belongs to a current
    /// person or a retained case.
    pub fn are_details_consistent(&self) -> bool {
        let is_current = |id| self.people.person(id).is_ok_and(|(current, _)| current == id);
        let is_erased = |id| matches!(self.people.person(id), Err(Rejection::PersonErased));
        self.details.is_consistent()
            && self.details.iter().all(|(person, _)| is_current(person))
            && self.details.summaries().all(|(case, summary)| {
                self.patient_of_case(case).is_ok() && !summary.person.is_some_and(is_erased)
            })
    }
}

impl ApplyContext<'_> {
    /// Destroys the details whose retention has ended, unless they are still needed. If the policy
    /// does not allow details, destroys all details, notes and summaries after the grace period.
    /// Handles at most [`EXPIRIES_PER_ENTRY_MAX`] records; the rest wait for the next log entry.
    pub fn expire_details(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            if self.state.next_details_due().is_none_or(|due| due > self.moment) {
                return;
            }
            let is_allowed = self.state.retained_details_days().is_some();
            let Details { by_last_use, people, .. } = &self.state.details;
            match by_last_use.least_recently_used(people) {
                Some(person) if is_allowed && self.state.needs_details(person, self.moment) => {
                    self.state.details.touch(Some(person), self.moment);
                }
                Some(person) => {
                    self.state.details.remove(person);
                    self.emit(None, EventKind::Details(DetailsEvent::DetailsDestroyed { person }));
                }
                None if self.state.referrals.notes.bytes > 0 => {
                    self.state.referrals.destroy_next_notes();
                }
                None => {
                    let first = self.state.details.summaries().next().map(|(case, _)| case);
                    first.into_iter().for_each(|case| self.state.details.put_summary(case, None));
                }
            }
        }
    }

    /// Clears fields of a person's details, and revokes the links sent to a cleared contact.
    pub(super) fn clear_details(&mut self, person: PersonId, fields: &[DetailField]) {
        self.state.details.update(person, |stored| {
            fields.iter().for_each(|field| stored.set(*field, None));
        });
        if DetailField::CONTACTS.iter().any(|field| fields.contains(field)) {
            self.revoke_links_sent_to(person);
        }
    }

    /// Replays a journal event after a restore, and returns whether it was fully recovered. The
    /// journal records only that a value changed, not the new value, so the old value is removed:
    /// an outdated phone number may belong to someone else by now.
    pub fn replay_details(&mut self, event: &DetailsEvent) -> bool {
        let details = &mut self.state.details;
        match event {
            DetailsEvent::DetailsChanged { person, fields } => {
                self.clear_details(*person, fields);
                false
            }
            DetailsEvent::RegistrationChanged { person, facility, removed } => {
                details.unregister(*person, *facility);
                *removed
            }
            DetailsEvent::PhoneVerified { .. } | DetailsEvent::OptOutChanged { .. } => false,
            DetailsEvent::DetailsDestroyed { person } => {
                details.remove(*person);
                true
            }
            DetailsEvent::SummaryChanged { case } => {
                details.put_summary(*case, None);
                false
            }
        }
    }
}
