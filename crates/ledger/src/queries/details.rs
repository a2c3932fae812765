//! Queries about patient details and case summaries.

use crate::ledger::Ledger;
use crate::model::{
    Case, CaseSummary, DetailField, DetailsRecord, FacilityId, FieldsStub, InstitutionCode, Moment,
    PackedDetails, PersonDetails, PersonId, PhoneAttestation, ReasonStub, Registration, Sealed,
};
use crate::state::SavedValues;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Ledger {
    /// For each retention of [`Policy::retention`](crate::model::Policy::retention), returns when
    /// a shorter one than now applies, if the policy has set one.
    #[must_use]
    pub fn retention_cuts(&self, now: Moment) -> [Option<Moment>; 3] {
        let state = self.state();
        core::array::from_fn(|index| {
            let days = self.policy()?.1.retention()[index];
            let periods = state.changes.grace_periods(now).filter_map(|(version, until)| {
                let replaced = state.legal_bases.policies.get(version.0.into())?;
                Some((replaced.retention()[index], until))
            });

            // The longest retention counts, until the last of its grace periods ends.
            let (longest, until) = periods.max()?;
            (longest > days).then_some(until)
        })
    }

    /// Whether the policy allows details and case summaries.
    #[must_use]
    pub fn stores_details(&self) -> bool {
        self.state().details_retention().is_ok()
    }

    /// Returns a person's details, following merges. Returns `None` as soon as the policy stops
    /// allowing details, even if they have not been destroyed yet.
    ///
    /// It may read the disk, and [unwinds](SavedValues::abort_read) if the values are lost there.
    /// Use [`Ledger::details_record`] unless you need the values.
    #[must_use]
    pub fn details(&self, person: PersonId) -> Option<PersonDetails> {
        let (person, _) = self.person(person).ok().filter(|_| self.stores_details())?;
        self.state().details.read(person)
    }

    /// As [`Ledger::details`], but without the values, and from memory.
    #[must_use]
    pub fn details_record(&self, person: PersonId) -> Option<&DetailsRecord> {
        if !self.stores_details() {
            return None;
        }
        let (person, _) = self.person(person).ok()?;
        self.state().details.get(person)
    }

    /// As [`Ledger::details_record`], but faster, for an ID that is known to be current.
    #[must_use]
    pub fn details_of_current(&self, person: PersonId) -> Option<&DetailsRecord> {
        self.state().details.get(person).filter(|_| self.stores_details())
    }

    /// Whether a field of a person's details has a value.
    #[must_use]
    pub fn has_detail(&self, person: PersonId, field: DetailField) -> bool {
        self.details_record(person).is_some_and(|record| record.has(field))
    }

    /// Iterates over a person's registrations at a facility and at those merged into it.
    pub fn registrations_at(
        &self,
        person: PersonId,
        facility: FacilityId,
    ) -> impl Iterator<Item = Registration> {
        let all = self.details_record(person).into_iter().flat_map(DetailsRecord::registrations);
        all.filter(move |it| self.surviving_facility(it.facility) == facility)
    }

    /// Iterates over the people who are registered at a facility or at one merged into it.
    pub fn registered_patients(&self, facility: FacilityId) -> impl Iterator<Item = PersonId> {
        let facilities = self.facility_and_duplicates(facility);
        facilities.into_iter().flat_map(|id| self.state().details.patients_of(id))
    }

    /// Whether a person has a phone whose verification still counts.
    #[must_use]
    pub fn has_verified_phone(&self, person: PersonId, now: Moment) -> bool {
        self.phone_attestation(person, now).is_some()
    }

    /// Returns who verified a person's phone, if that verification still counts.
    #[must_use]
    pub fn phone_attestation(&self, person: PersonId, now: Moment) -> Option<PhoneAttestation> {
        let details = self.details_record(person).filter(|details| details.phone_verified)?;
        let attestation = details.phone_attestation().unwrap_or_default();
        let counts =
            attestation.institution.is_none_or(|code| self.may_vouch_for(code, person, now));
        counts.then_some(attestation)
    }

    /// Whether an institution may vouch for a person's phone: it covers them, or none does.
    #[must_use]
    pub fn may_vouch_for(
        &self,
        institution: InstitutionCode,
        person: PersonId,
        now: Moment,
    ) -> bool {
        self.covering_institutions(person, now).is_ok_and(|covering| {
            covering.is_empty() || covering.iter().any(|(code, _)| *code == institution)
        })
    }

    /// Returns the time at which a person's details are due to be destroyed. They are kept longer
    /// if [`Ledger::needs_details`] is true at that time.
    #[must_use]
    pub fn details_expiry(&self, person: PersonId) -> Option<Moment> {
        let seconds = self.state().details_retention().ok()?;
        Some(self.details_record(person)?.last_used.plus_seconds(seconds))
    }

    /// Whether a person's details must be kept. That is so if they have a live commitment, an open
    /// referral or a waiting-list entry, or if someone who represents them or whom they represent
    /// has one.
    #[must_use]
    pub fn needs_details(&self, person: PersonId, now: Moment) -> bool {
        self.person(person).is_ok_and(|(person, _)| self.state().needs_details(person, now))
    }

    /// Returns a case's summary, if the policy allows summaries.
    #[must_use]
    pub fn case_summary(&self, case: Case) -> Option<&CaseSummary> {
        if self.stores_details() { self.state().details.summary(case) } else { None }
    }

    /// The number of people with stored details.
    #[must_use]
    pub const fn details_count(&self) -> u64 {
        self.state().details.len()
    }

    /// Iterates over all stored details with their values, as [`Ledger::details`] reads them.
    pub fn all_details(&self) -> impl Iterator<Item = (PersonId, PersonDetails)> {
        let details = &self.state().details;
        details.iter().map(|(person, record)| {
            (person, record.with_fields(details.values.read(person, record.fields())))
        })
    }

    /// Iterates over the records of all stored details.
    pub fn all_details_records(&self) -> impl Iterator<Item = (PersonId, &DetailsRecord)> {
        self.state().details.iter()
    }

    /// Returns the versions of the keys of the values that are stored under an ID, with repeats.
    #[must_use]
    pub fn details_key_versions(&self, person: PersonId) -> Vec<u8> {
        let details = &self.state().details;
        let Some(record) = details.get(person) else { return Vec::new() };

        let mut versions: Vec<_> = record.copies().map(|copy| copy.key_version()).collect();
        if let Some(version) = record.fields().key_version {
            versions.push(version.get());
        } else {
            let fields = details.values.read(person, record.fields());
            versions.extend(fields.iter().map(|detail| detail.value.key_version()));
        }
        versions
    }

    /// Reads the values that are stored under each of these IDs, for a checkpoint or a peer. The
    /// result has `None` for values that are lost on disk.
    #[must_use]
    pub fn read_detail_values(&self, people: &[PersonId]) -> Vec<Option<PackedDetails>> {
        let details = &self.state().details;
        let stub_of = |person: &PersonId| match details.get(*person) {
            Some(record) => (*person, record.fields()),
            None => (*person, FieldsStub::new(*person, &PackedDetails::default())),
        };
        details.values.try_read(&Vec::from_iter(people.iter().map(stub_of)))
    }

    /// Keeps a peer's copy of a person's values in memory, in place of those that are lost on disk.
    /// It does nothing if they are not the values that this ledger has.
    pub fn repair_detail_values(&mut self, person: PersonId, fields: PackedDetails) {
        let details = &mut self.state_mut().details;
        let stub = FieldsStub::new(person, &fields);
        if details.get(person).is_some_and(|record| record.fields() == stub) {
            details.values.put(person, fields);
        }
    }

    /// Frees the values that a checkpoint has, and reads them from `saved` from now on. `written`
    /// is the former clone of this ledger that the checkpoint holds.
    pub fn adopt_saved_values(&mut self, written: &Self, saved: Arc<dyn SavedValues>) {
        self.state_mut().details.values.adopt(&written.state().details.values, saved);
    }

    /// The number of people whose values are in memory, until the next checkpoint.
    #[must_use]
    pub const fn unsaved_details_count(&self) -> u64 {
        self.state().details.values.unsaved_count()
    }

    /// Iterates over all stored summaries, for a checkpoint.
    pub fn all_case_summaries(&self) -> impl Iterator<Item = (Case, &CaseSummary)> {
        self.state().details.summaries()
    }

    /// Returns the encrypted summary that has a long reason. It may read the disk, and
    /// [unwinds](SavedValues::abort_reason_read) if the reason is lost there.
    #[must_use]
    pub fn long_reason(&self, stub: ReasonStub) -> Sealed {
        self.state().details.values.read_reason(stub)
    }

    /// Iterates over the long reasons that summaries have, in order.
    pub fn all_long_reasons(&self) -> impl Iterator<Item = ReasonStub> {
        self.state().details.values.reason_uses().map(|(stub, _)| stub)
    }

    /// Reads long reasons, for a checkpoint or a peer. The result has `None` for those that are
    /// lost on disk, or that no summary has.
    #[must_use]
    pub fn read_long_reasons(&self, stubs: &[ReasonStub]) -> Vec<Option<Sealed>> {
        self.state().details.values.try_read_reasons(stubs)
    }

    /// Whether a summary has this long reason.
    #[must_use]
    pub fn has_long_reason(&self, stub: ReasonStub) -> bool {
        self.state().details.values.has_reason(stub)
    }

    /// As [`Ledger::repair_detail_values`], for a long reason.
    pub fn repair_long_reason(&mut self, stub: ReasonStub, value: Sealed) {
        self.state_mut().details.values.put_reason(stub, value);
    }

    /// The number of long reasons that are in memory, until the next checkpoint.
    #[must_use]
    pub fn unsaved_reason_count(&self) -> usize {
        self.state().details.values.unsaved_reason_count()
    }
}
