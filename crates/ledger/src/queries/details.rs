//! Queries about patient details and case summaries.

use crate::ledger::Ledger;
use crate::model::{
    Case, CaseSummary, FacilityId, InstitutionCode, Moment, PersonDetails, PersonId,
    PhoneAttestation, Registration,
};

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
    #[must_use]
    pub fn details(&self, person: PersonId) -> Option<&PersonDetails> {
        if !self.stores_details() {
            return None;
        }
        let (person, _) = self.person(person).ok()?;
        self.state().details.get(person)
    }

    /// As [`Ledger::details`], but faster, for an ID that is known to be current.
    #[must_use]
    pub fn details_of_current(&self, person: PersonId) -> Option<&PersonDetails> {
        self.state().details.get(person).filter(|_| self.stores_details())
    }

    /// Iterates over a person's registrations at a facility and at those merged into it.
    pub fn registrations_at(
        &self,
        person: PersonId,
        facility: FacilityId,
    ) -> impl Iterator<Item = &Registration> {
        let all = self.details(person).into_iter().flat_map(PersonDetails::registrations);
        all.filter(move |it| self.surviving_facility(it.facility) == facility)
    }

    /// Iterates over the people who are registered at a facility or at one merged into it.
    pub fn registered_patients(&self, facility: FacilityId) -> impl Iterator<Item = PersonId> {
        let ids = self.facility_and_duplicates(facility).into_iter();
        ids.filter_map(|id| self.state().details.by_facility.get(&id)).flatten().copied()
    }

    /// Whether a person has a phone whose verification still counts.
    #[must_use]
    pub fn has_verified_phone(&self, person: PersonId, now: Moment) -> bool {
        self.phone_attestation(person, now).is_some()
    }

    /// Returns who verified a person's phone, if that verification still counts.
    #[must_use]
    pub fn phone_attestation(&self, person: PersonId, now: Moment) -> Option<PhoneAttestation> {
        let details = self.details(person).filter(|details| details.phone_verified)?;
        let attestation = details.phone_attestation.0.as_deref().copied().unwrap_or_default();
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
        Some(self.details(person)?.last_used.plus_seconds(seconds))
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

    /// Iterates over all stored details, for a checkpoint.
    pub fn all_details(&self) -> impl Iterator<Item = (PersonId, &PersonDetails)> {
        self.state().details.iter()
    }

    /// Iterates over all stored summaries, for a checkpoint.
    pub fn all_case_summaries(&self) -> impl Iterator<Item = (Case, &CaseSummary)> {
        self.state().details.summaries()
    }
}
