//! The tables of patient details and case summaries, and their retention.
//!
//! Details have their own expiry index instead of using `Timer`. A `Timer` that held a person ID
//! would double the size of every entry in the deadline index, which each booking updates.

use super::last_use::LastUseIndex;
use crate::collections::persistent_map::PersistentMap;
use crate::digest::{Digest, record_hash};
use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::model::{
    Case, CaseSummary, CommitmentId, Day, DetailField, FacilityId, Moment, PersonDetails, PersonId,
    ServiceId,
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
    people: PersistentMap<PersonDetails>,
    /// The people with details, least recently used first. Derived from `people`.
    by_last_use: LastUseIndex,
    /// The people who are registered at each facility. Derived from `people`.
    pub by_facility: OrdMap<FacilityId, OrdSet<PersonId>>,
    summaries: OrdMap<Case, CaseSummary>,
    /// The cases with a summary, by patient. Derived from `summaries`.
    cases_by_person: OrdSet<(PersonId, Case)>,
    /// The sum of the hashes of the summaries. Derived from `summaries`.
    summaries_digest: Digest,
}

impl Details {
    pub fn get(&self, person: PersonId) -> Option<&PersonDetails> {
        self.people.get(person.key())
    }

    /// The number of people with details.
    pub const fn len(&self) -> u64 {
        self.people.len()
    }

    /// Counts the people whose details were last used before a time.
    pub fn count_unused_since(&self, time: Moment) -> u64 {
        self.by_last_use.count_before(time)
    }

    /// Returns the person whose details have been unused for longest; the lowest ID among equals.
    fn least_recently_used(&self) -> Option<PersonId> {
        let (time, high) = self.by_last_use.oldest()?;
        let (low, _) = self.people.with_prefix(high).find(|(_, it)| it.last_used == time)?;
        NonZeroU128::new(u128::from(high) << u64::BITS | u128::from(low)).map(PersonId)
    }

    pub fn iter(&self) -> impl Iterator<Item = (PersonId, &PersonDetails)> {
        let records = self.people.iter_from(0);
        records.filter_map(|(key, details)| Some((PersonId(NonZeroU128::new(key)?), details)))
    }

    /// Replaces a person's details. An empty record is not stored.
    pub fn put(&mut self, person: PersonId, details: PersonDetails) {
        self.remove(person);
        if !details.is_empty() {
            for registration in details.registrations() {
                self.by_facility.entry(registration.facility).or_default().insert(person);
            }
            self.by_last_use.insert(details.last_used, person);
            self.people.insert(person.key(), details);
        }
    }

    /// Loads the details of people whose IDs ascend and exceed all loaded ones. Call
    /// [`Self::rebuild_indexes`] after the last of them.
    pub fn load(&mut self, people: impl Iterator<Item = (PersonId, PersonDetails)>) {
        self.people.append(people.map(|(id, details)| (id.key(), details)));
    }

    /// Builds the indexes from the records.
    pub fn rebuild_indexes(&mut self) {
        self.by_last_use = self.build_last_use_index();

        let mut by_facility = BTreeMap::<FacilityId, OrdSet<PersonId>>::new();
        for (facility, person) in self.registered() {
            by_facility.entry(facility).or_default().insert(person);
        }
        self.by_facility = by_facility.into_iter().collect();
    }

    fn build_last_use_index(&self) -> LastUseIndex {
        let uses = self.iter().map(|(person, details)| (details.last_used, person));
        LastUseIndex::build(self.len() as usize, uses)
    }

    fn registered(&self) -> impl Iterator<Item = (FacilityId, PersonId)> {
        self.iter().flat_map(|(person, details)| {
            details.registrations().iter().map(move |it| (it.facility, person))
        })
    }

    pub fn remove(&mut self, person: PersonId) -> Option<PersonDetails> {
        // Check first, because `remove` copies tree nodes that are shared with snapshots even if
        // the key is absent.
        self.get(person)?;
        let details = self.people.remove(person.key())?;
        self.by_last_use.remove(details.last_used, person);
        for registration in details.registrations() {
            if let Some(patients) = self.by_facility.get_mut(&registration.facility) {
                patients.remove(&person);
            }
        }
        Some(details)
    }

    /// Changes a person's details, if they have any. It must not add or remove a registration.
    pub fn update(&mut self, person: PersonId, change: impl FnOnce(&mut PersonDetails)) {
        let is_empty = self.people.update(person.key(), |details| {
            let last_used = details.last_used;
            change(details);
            if details.last_used != last_used {
                self.by_last_use.remove(last_used, person);
                self.by_last_use.insert(details.last_used, person);
            }
            details.is_empty()
        });
        if is_empty == Some(true) {
            self.remove(person);
        }
    }

    /// Restarts the retention period of a person's details, if they have any.
    pub fn touch(&mut self, person: Option<PersonId>, now: Moment) {
        if let Some(person) = person {
            self.update(person, |details| details.last_used = now);
        }
    }

    /// Moves a duplicate person record's details to the surviving record `into`, whose own values
    /// take precedence. A phone number taken from the duplicate is not marked as verified, because
    /// it was verified for a different record.
    pub fn merge(&mut self, duplicate: PersonId, into: PersonId, now: Moment) {
        let Some(duplicate) = self.remove(duplicate) else { return };
        let mut merged = self.remove(into).unwrap_or_default();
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
        if self.summaries.contains_key(&case)
            && let Some(former) = self.summaries.remove(&case)
        {
            self.summaries_digest = self.summaries_digest.minus(summary_hash(case, &former));
            if let Some(person) = former.person {
                self.cases_by_person.remove(&(person, case));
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
            self.by_facility.get(&facility).is_some_and(|patients| patients.contains(&person))
        };
        self.by_last_use == self.build_last_use_index()
            && self.registered().all(is_indexed)
            && self.registered().count()
                == self.by_facility.values().map(OrdSet::len).sum::<usize>()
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
        let days = self.legal_bases.policy().and_then(|(_, policy)| policy.details_days.0);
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
        let oldest = self.details.by_last_use.oldest().map(|(last_used, _)| last_used);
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
        self.retaining_policies(self.moment).filter_map(|policy| policy.details_days.0).max()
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
            match self.state.details.least_recently_used() {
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
