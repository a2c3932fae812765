//! The grounds that depend on a staff member's part in a case: a referral, hold or booking.
//!
//! One staff member alone can record a consent or declare an emergency. Such a basis opens details
//! only for the case that it was used for, and never to that staff member.

use super::grounds::LegalBasis;
use super::viewer::Viewer;
use ledger::model::{
    Basis, BasisKind, Case, CloseReason, Commitment, ConsentId, Ending, FacilityId, Moment,
    NoteKind, PersonId, PersonStatus, Purpose, Referral, ReferralId, Stage, Status,
};
use ledger::{HoldTarget, Requester};

/// The ledger's records of one case: a hold or booking, a referral, or both if they are linked.
#[derive(Clone, Copy)]
pub(super) struct CaseRecords<'a> {
    commitment: Option<&'a Commitment>,
    referral: Option<&'a Referral>,
    /// The patient's current ID.
    pub person: Option<PersonId>,
}

impl<'a> Viewer<'a> {
    pub(super) fn treating_basis(&self, case: Case) -> Option<LegalBasis> {
        let case = self.records(case).filter(|case| self.is_treating(*case))?;
        let Some(person) = case.person else { return Some(None) };
        self.case_basis(person, case).filter(|basis| !self.is_self_declared(*basis, case))
    }

    /// Whether the caller created or received this case, and it has a patient.
    pub fn treats_patient_of(&self, case: Case) -> bool {
        self.records(case).is_some_and(|case| case.person.is_some() && self.is_treating(case))
    }

    pub(super) fn consulted_basis(&self, case: Case) -> Option<LegalBasis> {
        let case = self.records(case)?;
        let basis = self.party_basis(case).filter(|basis| !self.is_self_declared(*basis, case));
        basis.or_else(|| (self.has_offer(case) && self.is_nameless(case)).then_some(None))
    }

    /// Whether a case's patient is unidentified and has no affiliation. As with a referral that
    /// names no person, their summary then says nothing about a known person.
    fn is_nameless(&self, case: CaseRecords<'_>) -> bool {
        let record = case.person.and_then(|id| self.view.person(id).ok());
        record.is_some_and(|(_, it)| {
            it.status == PersonStatus::Unidentified && it.affiliation.is_none()
        })
    }

    pub(super) fn case_author_basis(&self, case: Case) -> Option<LegalBasis> {
        let case = self.records(case)?;
        self.party_basis(case).or_else(|| self.is_case_creator(case).then_some(None))
    }

    /// Between institutions, covering the patient suffices only for a facility that treats them, as
    /// with an attached file.
    pub(super) fn note_basis(&self, id: ReferralId, writer: FacilityId) -> Option<LegalBasis> {
        let case = self.records(Case::OfReferral { referral: id })?;
        let referral = case.referral?;
        // A note may name a patient who can neither consent nor see who has read it.
        let Some(person) = case.person else { return self.is_treating(case).then_some(None) };
        if self.party_basis(case).is_none() && !self.is_case_creator(case) {
            return None;
        }

        let purpose = Purpose::ReferralDocuments;
        let mut basis = self.disclosure_basis(person, purpose).ok()?;
        if basis.is_none() && !self.has_received(case) && !self.hosts_return_visit(person, referral)
        {
            let asked = referral.open_offers().filter_map(|offer| self.view.service(offer.service));
            let mut parties = asked.map(|it| it.facility).chain(referral.managing_facility());
            let reader = parties.find(|at| self.works_at(*at))?;
            basis = self.view.document_basis(person, [writer, reader], purpose, self.now).ok()?;
        }
        (!self.is_self_declared(basis, case)).then_some(basis)
    }

    pub(super) fn emergency_note_basis(&self, id: ReferralId) -> Option<LegalBasis> {
        let case = self.records(Case::OfReferral { referral: id })?;
        let referral = case.referral.filter(|_| self.has_received(case))?;
        if referral.stage >= Stage::Returned
            || !self.view.emergency_opens_documents(referral, self.author)
        {
            return None;
        }

        // The bed may depend on a consent to book, but the emergency opens the note.
        let as_emergency = |basis| Basis { kind: BasisKind::Emergency, reference: 0, ..basis };
        let basis = self.party_basis(case)?;
        Some(basis.filter(is_emergency).or(basis.map(as_emergency)))
    }

    /// Questions must be answered in an emergency too, so the sender needs no basis for documents.
    pub(super) fn question_basis(&self, id: ReferralId, kind: NoteKind) -> Option<LegalBasis> {
        let case = self.records(Case::OfReferral { referral: id })?;
        let referral =
            case.referral.filter(|it| kind == NoteKind::Question && it.stage.is_open())?;
        referral.managing_facility().filter(|at| self.works_at(*at))?;
        self.party_basis(case)
    }

    /// Returns the basis on which the caller takes part in a case, even if it is their own word.
    fn party_basis(&self, case: CaseRecords<'_>) -> Option<LegalBasis> {
        let is_placing = self.is_case_creator(case) || self.has_offer(case);
        if !is_placing && !self.has_received(case) {
            return None;
        }

        let Some(person) = case.person else { return Some(None) };
        let pending = || self.pending_emergency(person, case).filter(|_| is_placing).map(Some);
        self.case_basis(person, case).or_else(pending)
    }

    fn is_treating(&self, case: CaseRecords<'_>) -> bool {
        self.is_case_creator(case) || self.has_received(case)
    }

    fn has_received(&self, case: CaseRecords<'_>) -> bool {
        self.has_booking(case) || self.has_discharged(case)
    }

    /// Whether the patient is at the caller's facility for the visit that completed their return.
    /// Their arrival unlinked that booking from the referral. A waived return has no such visit.
    fn hosts_return_visit(&self, person: PersonId, referral: &Referral) -> bool {
        let is_return_visit = |booking: &Commitment| {
            let closed_at = booking.extras().referrals_closed_at;
            closed_at == Some(referral.since) && self.hosts(booking)
        };
        let ids = self.view.live_commitments_of_person(person);
        referral.stage == Stage::Closed(CloseReason::Returned)
            && ids.filter_map(|id| self.view.commitment(id)).any(is_return_visit)
    }

    /// Returns whether the caller may book for this person, created one of the person's cases
    /// (referrals, holds or bookings), or works at the facility where such a case is booked. Any
    /// legal basis counts, even one that does not allow reading details.
    pub(super) fn treats_patient(&self, person: PersonId) -> bool {
        let has_case = |records: CaseRecords<'_>| {
            (self.is_case_creator(records) || self.has_booking(records))
                && (self.case_basis(person, records).is_some()
                    || self.pending_emergency(person, records).is_some())
        };
        self.disclosure_basis(person, Purpose::Booking).is_ok()
            || self.active_cases(person).filter_map(|case| self.records(case)).any(has_case)
    }

    /// Returns a person's live commitments and open referrals.
    pub fn active_cases(&self, person: PersonId) -> impl Iterator<Item = Case> + use<'a> {
        let commitments = self.view.live_commitments_of_person(person);
        let referrals = self.view.referrals_of(person);
        (commitments.map(|commitment| Case::OfCommitment { commitment }))
            .chain(referrals.map(|(referral, _)| Case::OfReferral { referral }))
    }

    /// Returns a case's records, unless the case or its patient is unknown.
    pub(super) fn records(&self, case: Case) -> Option<CaseRecords<'a>> {
        let (commitment, referral) = match case {
            Case::OfCommitment { commitment } => {
                let commitment = self.view.commitment(commitment)?;
                (Some(commitment), commitment.referral().and_then(|id| self.view.referral(id)))
            }
            Case::OfReferral { referral } => {
                let referral = self.view.referral(referral)?;
                (referral.commitment.and_then(|id| self.view.commitment(id)), Some(referral))
            }
        };

        let patient = commitment.and_then(|it| it.person).or_else(|| referral?.person);
        let person = patient.map(|id| self.view.person(id)).transpose().ok()?.map(|(id, _)| id);
        Some(CaseRecords { commitment, referral, person })
    }

    /// Whether the caller created the hold, booking or referral, or works at the facility that
    /// sends the patient.
    fn is_case_creator(&self, case: CaseRecords<'_>) -> bool {
        let referred = |referral: &Referral| {
            referral.author == self.author
                || referral.origin.is_some_and(|origin| self.works_at(origin))
        };
        let booked = |booking: &Commitment| {
            let is_sender = booking.sender().is_some_and(|at| self.works_at(at));
            booking.author == Some(self.author) || is_sender && !self.hosts(booking)
        };
        case.commitment.is_some_and(booked) || case.referral.is_some_and(referred)
    }

    /// Whether the caller's facility has the case's booking, or had it until recently.
    fn has_booking(&self, case: CaseRecords<'_>) -> bool {
        case.commitment.is_some_and(|booking| {
            let was_booked = !matches!(
                booking.status,
                Status::Held
                    | Status::Ended(Ending::Released | Ending::Expired | Ending::Withdrawn)
            );
            was_booked && self.hosts(booking)
        })
    }

    /// Whether the caller's facility treated the referral's patient, and refers them back.
    fn has_discharged(&self, case: CaseRecords<'_>) -> bool {
        let treated = case.referral.filter(|it| it.stage != Stage::Closed(CloseReason::Advised));
        let facility = treated.and_then(|referral| self.view.replying_facility(referral));
        facility.is_some_and(|facility| self.works_at(facility))
    }

    /// Returns the basis on which the caller's facility took a patient whose return it still owes.
    fn owed_return_basis(&self, case: CaseRecords<'_>) -> Option<Basis> {
        let referral = case.referral?;
        let is_owed = referral.stage == Stage::ReturnOwed && referral.incident().is_none();
        if is_owed && self.has_discharged(case) { referral.acceptance()?.basis } else { None }
    }

    /// Whether the caller's facility has a hold or an open offer for the case.
    fn has_offer(&self, case: CaseRecords<'_>) -> bool {
        let mut offers = case.referral.into_iter().flat_map(Referral::open_offers);
        case.commitment.is_some_and(|hold| hold.status == Status::Held && self.hosts(hold))
            || offers.any(|offer| {
                let service = self.view.service(offer.service);
                service.is_some_and(|service| self.works_at(service.facility))
            })
    }

    /// Returns the legal basis on which the caller's institution handles a case; `None` if there is
    /// none, as for a booking that was kept after its consent was withdrawn.
    fn case_basis(&self, person: PersonId, case: CaseRecords<'_>) -> Option<LegalBasis> {
        let disclosure = [Purpose::Booking, Purpose::Teleconsultation]
            .into_iter()
            .find_map(|purpose| self.disclosure_basis(person, purpose).ok());
        // An emergency is a legal basis only for the facility that is expecting, treating or has
        // discharged the patient.
        let received = case.commitment.filter(|booking| {
            let is_void = matches!(booking.status, Status::Ended(end) if end != Ending::Fulfilled);
            !is_void && self.hosts(booking) && !self.view.has_incident_emergency_ended(booking)
        });
        let booked = received
            .and_then(Commitment::effective_basis)
            .copied()
            .or_else(|| self.owed_return_basis(case));
        // The visit has used up a clerk's statement, but its counter-referral is part of it.
        let used_consent = self.owed_return_basis(case).filter(|basis| {
            let consent = self.view.consent(ConsentId(basis.reference));
            basis.kind == BasisKind::Consent && consent.is_some_and(|it| it.revoked == Moment::ZERO)
        });
        disclosure.or(booked.filter(is_emergency).or(used_consent).map(Some))
    }

    /// Returns the emergency legal basis that would let an open referral get a place at the
    /// caller's institution. This basis never gives access to the patient's details, because nobody
    /// is yet required to justify the emergency.
    fn pending_emergency(&self, person: PersonId, case: CaseRecords<'_>) -> Option<Basis> {
        self.hold_basis(person, case)?.filter(is_emergency)
    }

    /// Returns the basis on which an open referral could get a place at the caller's institution.
    pub(super) fn hold_basis(&self, person: PersonId, case: CaseRecords<'_>) -> Option<LegalBasis> {
        let triage = case.referral.filter(|referral| referral.stage.is_open())?.urgency();
        let requester = Requester { person: Some(person), triage, request_consent: false };
        let institution = self.institution?;
        let purpose = Purpose::Booking;
        let now = self.now;
        let target = HoldTarget { institution, purpose, starts_at: now, valid_beyond: now, now };
        self.view.basis_for_hold(&requester, &target).ok()
    }

    /// Whether the caller alone created this legal basis, by declaring the emergency, by saying who
    /// its patient is, or by recording a consent with no other evidence. A basis created by a staff
    /// account that the caller might control also counts as the caller's.
    pub(super) fn is_self_declared(&self, basis: LegalBasis, case: CaseRecords<'_>) -> bool {
        // A ward that accepts an offer may be the booking's author, but did not set the triage.
        let was_offered = case.referral.is_some_and(|referral| !referral.offers.is_empty());
        let booker =
            if was_offered { None } else { case.commitment.and_then(|booking| booking.author) };
        let is_caller = |author| self.view.may_be_same_person(author, self.author);
        let declared =
            [booker, case.referral.map(Referral::triaged_by)].into_iter().flatten().any(is_caller);
        let patient = case.commitment.and_then(|it| it.person).or_else(|| case.referral?.person);
        let identified = patient.is_some_and(|person| {
            self.view.outside_identifications(person).any(|(_, author)| is_caller(author))
        });
        ((declared || identified) && basis.as_ref().is_some_and(is_emergency))
            || self.sole_consent_witness(basis).is_some_and(is_caller)
    }
}

fn is_emergency(basis: &Basis) -> bool {
    basis.kind == BasisKind::Emergency
}
