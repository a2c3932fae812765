//! Queries about regulators, on-call texts and crews.

use crate::ledger::Ledger;
use crate::model::{
    Author, BookedBed, CaseAssignment, Clues, Facility, FacilityId, Moment, Referral, ReferralId,
    TextTopic,
};

impl Ledger {
    /// Iterates over the open regulation centres.
    pub fn regulation_centres(&self) -> impl Iterator<Item = (FacilityId, &Facility)> {
        self.state().open_centres()
    }

    /// Returns the centre at which a login that works at a facility is a regulator.
    #[must_use]
    pub fn regulator_centre(&self, login: Author, works_at: FacilityId) -> Option<&Facility> {
        self.state().regulator_centre(login, works_at)
    }

    /// Iterates over the country's referrals for which [`Referral::is_regulated`] holds.
    pub fn regulated_referrals(&self) -> impl Iterator<Item = (ReferralId, &Referral)> {
        self.referrals_awaiting_bed().filter(|(_, referral)| referral.is_regulated())
    }

    /// Returns who has a case, even if they have yet to take it.
    #[must_use]
    pub fn case_assignment(&self, referral: &Referral) -> Option<CaseAssignment> {
        self.state().case_assignment(referral)
    }

    /// Returns the regulator who has taken a case.
    #[must_use]
    pub fn case_regulator(&self, referral: &Referral) -> Option<Author> {
        self.state().case_regulator(referral)
    }

    /// Iterates over the facilities whose states answer for a case, starting with its sender.
    pub fn case_facilities<'a>(
        &'a self,
        referral: &'a Referral,
    ) -> impl Iterator<Item = &'a Facility> {
        self.state().case_facilities(referral)
    }

    /// Iterates over the referrals about which a text may be due or in flight.
    pub fn texted_referrals(&self) -> impl Iterator<Item = (ReferralId, &Referral)> {
        self.state().referrals.texting.iter().filter_map(|id| Some((*id, self.referral(*id)?)))
    }

    /// Returns the next text about a referral, if one is due.
    #[must_use]
    pub fn due_text(&self, id: ReferralId, now: Moment) -> Option<TextTopic> {
        self.state().due_text(id, now)
    }

    /// Whether the hospital that has a patient's bed may be unable to receive them.
    #[must_use]
    pub fn is_destination_in_doubt(&self, id: ReferralId, referral: &Referral) -> bool {
        self.state().is_destination_in_doubt(id, referral)
    }

    /// Iterates over the unacknowledged patients that an alert about a referral's bed announces.
    pub fn alerted_patients<'a>(
        &'a self,
        id: ReferralId,
        referral: &'a Referral,
        bed: BookedBed,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> {
        self.state().alerted_patients(id, referral, bed)
    }

    /// Iterates over the facilities whose current CLUES belongs to a state.
    pub fn facilities_in_state<'a>(
        &'a self,
        state: &'a str,
    ) -> impl Iterator<Item = (FacilityId, &'a Facility)> {
        let first = Clues::parse(&alloc::format!("{state}AAA000000")).ok();
        first
            .into_iter()
            .flat_map(|first| self.state().directory.range(first..))
            .take_while(move |(clues, _)| clues.state() == state)
            .filter_map(|(clues, id)| {
                let facility = self.facility(*id).filter(|it| it.clues == *clues)?;
                Some((*id, facility))
            })
    }
}
