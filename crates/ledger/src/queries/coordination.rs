//! Queries about regulators, on-call texts and crews.

use crate::ledger::Ledger;
use crate::model::{
    Author, CaseAssignment, Clues, Facility, FacilityId, IncidentId, Moment, OwedText, Referral,
    ReferralId, TextAudience, TextTopic, TransferText,
};
use alloc::vec::Vec;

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

    /// Returns the texts that cupo owes about a referral, whether or not they are due yet.
    #[must_use]
    pub fn owed_texts(&self, id: ReferralId, now: Moment) -> Vec<OwedText> {
        self.state().owed_texts(id, now)
    }

    /// Returns with which texts about other patients one can share an SMS; `None` for none.
    #[must_use]
    pub fn audience(&self, topic: &TextTopic) -> Option<TextAudience> {
        self.state().audience(topic)
    }

    /// Whether the phone that an on-call text went to is still on call at that hospital.
    #[must_use]
    pub fn is_still_on_call(&self, text: &TransferText) -> bool {
        self.state().is_still_on_call(text)
    }

    /// Whether a login is a regulator of the state that coordinates an incident.
    #[must_use]
    pub fn regulates_incident(&self, login: Author, works_at: FacilityId, id: IncidentId) -> bool {
        self.state().regulates_incident(login, works_at, id)
    }

    /// Whether the hospital that has a patient's bed may be unable to receive them.
    #[must_use]
    pub fn is_destination_in_doubt(&self, id: ReferralId, referral: &Referral) -> bool {
        self.state().is_destination_in_doubt(id, referral)
    }

    /// Returns a referral's text and those that share its SMS, until their patients arrive.
    #[must_use]
    pub fn texts_of_sms<'a>(
        &'a self,
        id: ReferralId,
        text: &'a TransferText,
    ) -> Vec<(ReferralId, &'a Referral, &'a TransferText)> {
        self.state().texts_of_sms(id, text)
    }

    /// Returns the patients that an on-call text announced, and that its phone can still
    /// acknowledge, each with their text.
    #[must_use]
    pub fn unacknowledged_patients<'a>(
        &'a self,
        id: ReferralId,
        text: &'a TransferText,
    ) -> Vec<(ReferralId, &'a Referral, &'a TransferText)> {
        self.state().unacknowledged_patients(id, text)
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
