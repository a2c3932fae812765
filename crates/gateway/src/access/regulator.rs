//! The grounds of a regulator, who answers for a state's emergency transfers in every institution.

use super::grounds::LegalBasis;
use super::viewer::Viewer;
use ledger::View;
use ledger::model::{
    Basis, BasisKind, Case, Facility, FacilityId, IncidentId, PersonId, Purpose, Referral,
    ReferralId,
};

/// Whether a case starts or ends in a state, or one of its centres has it. A case without a sender
/// or a hospital belongs to the state where the patient is.
pub(crate) fn is_in_state(view: &View, referral: &Referral, state: &str) -> bool {
    let mut facilities = view.case_facilities(referral).peekable();
    if facilities.peek().is_some() {
        return facilities.any(|facility| facility.clues.state() == state);
    }

    let degrees = |millionths: i32| f64::from(millionths) / 1e6;
    referral
        .need
        .near
        .and_then(|at| geography::state_near(degrees(at.latitude_e6), degrees(at.longitude_e6)))
        .is_some_and(|nearest| nearest.clues_prefix == state)
}

impl<'a> Viewer<'a> {
    /// Returns the centre at which the caller is a regulator.
    pub fn regulation_centre(&self) -> Option<(FacilityId, &'a Facility)> {
        let id = self.facility()?;
        Some((id, self.view.regulator_centre(self.author, id)?))
    }

    /// Whether a referral is one of the cases of the caller's state.
    pub(super) fn regulates(&self, id: ReferralId) -> bool {
        self.regulation_centre().zip(self.view.referral(id)).is_some_and(|((_, centre), case)| {
            case.is_regulated() && is_in_state(self.view, case, centre.clues.state())
        })
    }

    /// The same, unless the caller made the referral. Any desk can name any person in one, and
    /// must not learn their age and sex that way.
    pub(super) fn regulates_for_sender(&self, case: Case) -> bool {
        let Case::OfReferral { referral: id } = case else { return false };
        let is_own = |it: &Referral| self.view.may_be_same_person(it.author, self.author);
        self.regulates(id) && !self.view.referral(id).is_some_and(is_own)
    }

    /// Whether the caller's state coordinates an incident.
    pub(super) fn regulates_incident(&self, id: IncidentId) -> bool {
        self.facility().is_some_and(|centre| self.view.regulates_incident(self.author, centre, id))
    }

    /// Returns the basis on which the regulator who has taken a case reads its patient's details.
    pub(super) fn regulator_basis(&self, id: ReferralId) -> Option<LegalBasis> {
        self.taken_case_basis(id, |person| self.disclosure_basis(person, Purpose::Booking).ok())
    }

    /// The same for a note. Covering the patient does not open another institution's.
    pub(super) fn regulator_note_basis(
        &self,
        id: ReferralId,
        writer: FacilityId,
    ) -> Option<LegalBasis> {
        let referral = self.view.referral(id)?;
        // A note may name a patient who can neither consent nor see who has read it.
        if referral.person.is_none() && !self.view.emergency_opens_documents(referral, self.author)
        {
            return None;
        }

        self.taken_case_basis(id, |person| {
            let purpose = Purpose::ReferralDocuments;
            let parties = [writer, self.facility()?];
            match self.disclosure_basis(person, purpose).ok()? {
                None => self.view.document_basis(person, parties, purpose, self.now).ok(),
                basis => Some(basis),
            }
        })
    }

    /// Returns the `usual` basis or else the emergency, unless the caller declared it.
    fn taken_case_basis(
        &self,
        id: ReferralId,
        usual: impl FnOnce(PersonId) -> Option<LegalBasis>,
    ) -> Option<LegalBasis> {
        let referral = self.view.referral(id)?;
        self.view.case_regulator(referral).filter(|regulator| *regulator == self.author)?;
        let case = self.records(Case::OfReferral { referral: id })?;
        let Some(person) = case.person else { return Some(None) };

        let emergency = || {
            if !self.view.emergency_opens_documents(referral, self.author) {
                return None;
            }
            // The bed's basis may be a consent or coverage, but the read's basis is the emergency.
            let as_emergency = |basis| Basis { kind: BasisKind::Emergency, reference: 0, ..basis };
            Some(self.hold_basis(person, case)?.map(as_emergency))
        };
        usual(person)
            .filter(|basis| !self.is_self_declared(*basis, case))
            .or_else(|| emergency().filter(|basis| !self.is_self_declared(*basis, case)))
    }
}
