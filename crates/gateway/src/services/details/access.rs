//! Decides who may read and change a person's details and a case's summary.
//!
//! | caller | details | summary |
//! |---|---|---|
//! | the person, or a representative | yes | no |
//! | staff who name the person | if they cover them, or have a legal basis | if they cover them |
//! | staff who made the case | the same | yes |
//! | staff of the facility that has the booking | the same, or in an emergency | as for details |
//! | staff of a facility with an open offer or a hold | no | with a legal basis |
//!
//! One staff member alone can record a consent or declare an emergency. Such a basis opens details
//! only for the case that it was used for, and never to that staff member.

use crate::admission::{CallContext, CallerIdentity};
use crate::errors::ApiError;
use ledger::model::{
    Action, Author, Basis, BasisKind, Case, CloseReason, Commitment, ConsentId, DetailField,
    Ending, FacilityId, InstitutionCode, Moment, PersonId, Purpose, Referral, RepresentationKind,
    Role, Stage, Status,
};
use ledger::{HoldTarget, Rejection, Requester, Row, View};
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, v1};

/// The fields that hold a patient's phone number and e-mail address. They need extra protection,
/// because a one-time code sent to them counts as the person's own consent.
pub(super) const CONTACT_FIELDS: [DetailField; 2] = DetailField::CONTACTS;

/// The legal basis for an access; `None` if no basis is needed, because the caller's institution
/// covers the person or the caller is not staff.
type AccessGrounds = Option<Basis>;

/// A caller who asks for personal details, with the ledger view and time that decide their access.
#[derive(Clone, Copy)]
pub(super) struct Viewer<'a> {
    pub view: &'a View,
    pub now: Moment,
    pub author: Author,
    /// The institution that a staff member works for.
    pub institution: Option<InstitutionCode>,
    pub caller: CallerIdentity,
}

/// What a caller may see of a case (a referral, hold or booking).
#[derive(Clone, Copy)]
pub(super) struct CaseAccess {
    /// The patient's current ID, if the case names one.
    pub person: Option<PersonId>,
    pub basis: AccessGrounds,
    pub scope: Scope,
}

/// How much of a case a caller may see. Each scope includes the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Scope {
    /// Only the stored case summary, with nothing added from the patient's details.
    StoredSummary,
    /// The summary, completed with the age and sex from the patient's details.
    Summary,
    /// The patient's details.
    Details,
}

/// The ledger's records of one case: a hold or booking, a referral, or both if they are linked.
#[derive(Clone, Copy)]
struct CaseRecords<'a> {
    commitment: Option<&'a Commitment>,
    referral: Option<&'a Referral>,
}

impl<'a> Viewer<'a> {
    /// Creates the viewer for a call. Fails if the call has no author.
    pub fn new(
        call: &CallContext,
        author: Option<&v1::Author>,
        view: &'a View,
        now: Moment,
    ) -> Result<Self, ApiError> {
        let caller = call.caller;
        let author = caller.resolve_author(author)?.ok_or(Rejection::RoleMissing)?;
        let is_staff = matches!(author.role, Role::Desk | Role::Facility);
        let institution = if is_staff { caller.own_institution(view) } else { None };
        Ok(Self { view, now, author, institution, caller })
    }

    /// Returns a staff member's institution, or the one that opened a citizen's session. Its clerk
    /// may be the one who uses that session.
    pub fn vouching_institution(&self) -> Option<InstitutionCode> {
        self.institution.or_else(|| self.caller.authentication.caller()?.vouched_by)
    }

    /// Returns the legal basis on which the caller may read this person's details, or an error if
    /// the caller may not read them.
    pub fn read_basis(&self, person: PersonId) -> Result<AccessGrounds, ApiError> {
        if self.author.role == Role::Citizen {
            return self.representation(person).map(|_| None);
        }
        if self.institution.is_none() && matches!(self.author.role, Role::Desk | Role::Facility) {
            return Err(FieldError::new("x-cupo-facility", Problem::Missing).into());
        }
        let treating = || {
            let mut cases = self.active_cases(person).filter_map(|case| self.case_access(case));
            cases.find(|access| access.scope == Scope::Details).map(|access| access.basis)
        };
        self.counter_basis(person).or_else(|denied| treating().ok_or(denied.into()))
    }

    /// Returns the fields that the caller may add to a person's details, but not replace, clear or
    /// verify. Fails if they may not change the details at all.
    pub fn add_only_fields(&self, person: PersonId) -> Result<Vec<DetailField>, ApiError> {
        let is_trusted = match self.author.role {
            Role::Operator => true,
            Role::Citizen => self.representation(person)? != Some(RepresentationKind::Helper),
            _ => match self.read_basis(person) {
                Ok(basis) => basis.is_none(),
                // The caller treats the person on a basis that does not allow reading their
                // details, so the caller may add values but not overwrite any.
                Err(_) if self.treats_patient(person) => return Ok(DetailField::ALL.to_vec()),
                Err(denied) => return Err(denied),
            },
        };
        Ok(if is_trusted { Vec::new() } else { CONTACT_FIELDS.to_vec() })
    }

    /// Returns what the caller may see of a case, if anything.
    pub fn case_access(&self, case: Case) -> Option<CaseAccess> {
        let records = self.records(case)?;
        let patient = records.commitment.and_then(|booking| booking.person);
        let patient = patient.or(records.referral.and_then(|referral| referral.person));
        let person = patient.map(|id| self.view.person(id)).transpose().ok()?.map(|(id, _)| id);
        let is_maker = self.is_case_creator(records);
        let is_treating = is_maker || self.has_booking(records) || self.has_discharged(records);
        if !is_treating && !self.has_offer(records) {
            let person = person.filter(|person| self.is_at_own_counter(*person))?;
            return Some(CaseAccess { person: Some(person), basis: None, scope: Scope::Details });
        }
        let grounds = person.map_or(Some(None), |person| self.case_basis(person, records));
        let opens_details = is_treating && grounds.is_some();
        let is_involved = is_maker || self.has_offer(records);
        let pending = || if is_involved { self.pending_emergency(person?, records) } else { None };
        let grounds = grounds.or_else(|| pending().map(Some));
        let scope = match grounds {
            Some(basis) if opens_details && !self.is_self_declared(basis, records) => {
                Scope::Details
            }
            Some(basis) if !self.is_self_declared(basis, records) => Scope::Summary,
            None if !is_maker => return None,
            _ => Scope::StoredSummary,
        };
        Some(CaseAccess { person, basis: grounds.flatten(), scope })
    }

    /// Returns the access to the clinical notes that another facility wrote. They are referral
    /// documents, so a consent to book is not enough, except for the ward that treats an emergency.
    pub fn notes_access(&self, case: Case, writer: FacilityId) -> Option<CaseAccess> {
        let access = self.case_access(case)?;
        let Some(person) = access.person else { return Some(access) };
        let records = self.records(case)?;
        let basis = match self.note_basis(person, records, writer) {
            Some(basis) if !self.is_self_declared(basis, records) => basis,
            _ if access.scope == Scope::Details && self.treats_emergency(records) => access.basis,
            _ => return None,
        };
        Some(CaseAccess { basis, scope: Scope::Summary, ..access })
    }

    /// Returns the basis on which a note passes to the caller. Between institutions, covering the
    /// patient suffices only for a facility that treats them, as with an attached file.
    fn note_basis(
        &self,
        person: PersonId,
        case: CaseRecords<'_>,
        writer: FacilityId,
    ) -> Option<AccessGrounds> {
        let purpose = Purpose::ReferralDocuments;
        let basis = self.disclosure_basis(person, purpose).ok()?;
        if basis.is_some() || self.has_booking(case) || self.has_discharged(case) {
            return Some(basis);
        }
        let referral = case.referral?;
        let asked = referral.open_offers().filter_map(|offer| self.view.service(offer.service));
        let mut parties = asked.map(|service| service.facility).chain(referral.managing_facility());
        let reader = parties.find(|at| self.caller.works_at(self.view, *at))?;
        if self.hosts_return_visit(person, referral) {
            return Some(basis);
        }
        self.view.document_basis(person, [writer, reader], purpose, self.now).ok()
    }

    /// Whether the patient is at the caller's facility for the visit that completed their return.
    /// Their arrival unlinked that booking from the referral. A waived return has no such visit.
    fn hosts_return_visit(&self, person: PersonId, referral: &Referral) -> bool {
        let is_return_visit = |booking: &Commitment| {
            let closed_at = booking.extras.as_deref().and_then(|it| it.referrals_closed_at.0);
            closed_at == Some(referral.since) && self.works_at(booking)
        };
        let ids = self.view.live_commitments_of_person(person);
        referral.stage == Stage::Closed(CloseReason::Returned)
            && ids.filter_map(|id| self.view.commitment(id)).any(is_return_visit)
    }

    /// Returns the sender's access to the questions of an open referral. They must be answered in
    /// an emergency too, so the basis on which the sender handles the referral suffices.
    pub fn question_access(&self, case: Case) -> Option<CaseAccess> {
        let records = self.records(case)?;
        let referral = records.referral.filter(|referral| referral.stage.is_open())?;
        referral.managing_facility().filter(|at| self.caller.works_at(self.view, *at))?;
        let access = self.case_access(case)?;
        // A case's creator has the narrowest scope even without a basis.
        let has_grounds = access.basis.is_some() || access.scope > Scope::StoredSummary;
        has_grounds.then_some(CaseAccess { scope: Scope::StoredSummary, ..access })
    }

    /// Whether the caller's facility has a patient whom another person declared an emergency, and
    /// has not returned them yet.
    fn treats_emergency(&self, case: CaseRecords<'_>) -> bool {
        case.referral.is_some_and(|referral| {
            referral.stage < Stage::Returned
                && referral.urgency().is_some_and(|triage| self.view.is_emergency(triage))
                && !self.view.may_be_same_person(referral.triaged_by(), self.author)
                && (self.has_booking(case) || self.has_discharged(case))
        })
    }

    /// Returns the access to the patient of a study, line, document request or result on the
    /// caller's worklist. It needs the same legal basis as reading that patient's details.
    pub fn worklist_access(&self, row: &impl Row) -> Option<CaseAccess> {
        row.facilities().find(|at| self.caller.works_at(self.view, *at))?;
        let (person, _) = self.view.person(row.person()).ok()?;
        let basis = self.read_basis(person).ok()?;
        Some(CaseAccess { person: Some(person), basis, scope: Scope::Details })
    }

    /// Returns the capacity in which the calling citizen represents `person`; `None` if the caller
    /// is that person.
    fn representation(&self, person: PersonId) -> Result<Option<RepresentationKind>, ApiError> {
        let not_yourself =
            || ApiError::with_metadata(ErrorReason::NotYourself, &[("login", &self.author)]);
        let own = self.caller.representative.or(self.caller.person).ok_or_else(not_yourself)?;
        if self.view.person(own)?.0 == person {
            return Ok(None);
        }
        let record = self.view.representation(person, own, self.now).ok_or_else(not_yourself)?;
        Ok(Some(record.kind))
    }

    /// Returns the legal basis on which staff may read the details of a person who they say is at
    /// their counter. Any staff member can make that claim, so a consent backed only by one staff
    /// member's statement does not count.
    fn counter_basis(&self, person: PersonId) -> Result<AccessGrounds, Rejection> {
        let institution = self.institution.ok_or(Rejection::RoleMissing)?;
        let legal_basis_for = |purpose| {
            let basis = self.disclosure_basis(person, purpose)?;
            match self.sole_consent_witness(basis) {
                Some(_) => Err(Rejection::NeedsPermission { institution, purpose }),
                None => Ok(basis),
            }
        };
        legal_basis_for(Purpose::Booking).or_else(|_| legal_basis_for(Purpose::Availability))
    }

    fn disclosure_basis(
        &self,
        person: PersonId,
        purpose: Purpose,
    ) -> Result<AccessGrounds, Rejection> {
        let institution = self.institution.ok_or(Rejection::RoleMissing)?;
        self.view.legal_basis(person, institution, Action::Disclose, purpose, self.now)
    }

    /// Whether the call names this person as present, and the caller's institution covers them.
    fn is_at_own_counter(&self, person: PersonId) -> bool {
        let named = self.caller.person.and_then(|id| self.view.person(id).ok());
        named.is_some_and(|(id, _)| id == person) && self.counter_basis(person) == Ok(None)
    }

    /// Returns whether the caller may book for this person, created one of the person's cases
    /// (referrals, holds or bookings), or works at the facility where such a case is booked. Any
    /// legal basis counts, even one that does not allow reading details.
    fn treats_patient(&self, person: PersonId) -> bool {
        let has_case = |records: CaseRecords<'_>| {
            (self.is_case_creator(records) || self.has_booking(records))
                && (self.case_basis(person, records).is_some()
                    || self.pending_emergency(person, records).is_some())
        };
        self.disclosure_basis(person, Purpose::Booking).is_ok()
            || self.active_cases(person).filter_map(|case| self.records(case)).any(has_case)
    }

    /// Returns a person's live commitments and open referrals.
    fn active_cases(&self, person: PersonId) -> impl Iterator<Item = Case> + use<'a> {
        let commitments = self.view.live_commitments_of_person(person);
        let referrals = self.view.referrals_of(person);
        (commitments.map(|commitment| Case::OfCommitment { commitment }))
            .chain(referrals.map(|(referral, _)| Case::OfReferral { referral }))
    }

    fn records(&self, case: Case) -> Option<CaseRecords<'a>> {
        Some(match case {
            Case::OfCommitment { commitment } => {
                let commitment = self.view.commitment(commitment)?;
                let referral = commitment.referral().and_then(|id| self.view.referral(id));
                CaseRecords { commitment: Some(commitment), referral }
            }
            Case::OfReferral { referral } => {
                let referral = self.view.referral(referral)?;
                let commitment = referral.commitment.and_then(|id| self.view.commitment(id));
                CaseRecords { commitment, referral: Some(referral) }
            }
        })
    }

    /// Whether the caller created the hold, booking or referral, or works at the facility that
    /// sends the patient.
    fn is_case_creator(&self, case: CaseRecords<'_>) -> bool {
        let referred = |referral: &Referral| {
            referral.author == self.author
                || referral.origin.is_some_and(|origin| self.caller.works_at(self.view, origin))
        };
        let booked = |booking: &Commitment| {
            let is_sender = booking.sender().is_some_and(|at| self.caller.works_at(self.view, at));
            booking.author == Some(self.author) || is_sender && !self.works_at(booking)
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
            was_booked && self.works_at(booking)
        })
    }

    /// Whether the caller's facility treated the referral's patient, and refers them back.
    fn has_discharged(&self, case: CaseRecords<'_>) -> bool {
        let treated = case.referral.filter(|it| it.stage != Stage::Closed(CloseReason::Advised));
        let facility = treated.and_then(|referral| self.view.replying_facility(referral));
        facility.is_some_and(|facility| self.caller.works_at(self.view, facility))
    }

    /// Returns the basis on which the caller's facility took a patient whose return it still owes.
    fn owed_return_basis(&self, case: CaseRecords<'_>) -> Option<Basis> {
        let referral = case.referral?;
        let is_owed = referral.stage == Stage::ReturnOwed && referral.incident().is_none();
        if is_owed && self.has_discharged(case) { referral.acceptance()?.basis.0 } else { None }
    }

    /// Whether the caller's facility has a hold or an open offer for the case.
    fn has_offer(&self, case: CaseRecords<'_>) -> bool {
        let mut offers = case.referral.into_iter().flat_map(Referral::open_offers);
        case.commitment.is_some_and(|hold| hold.status == Status::Held && self.works_at(hold))
            || offers.any(|offer| {
                let service = self.view.service(offer.service);
                service.is_some_and(|service| self.caller.works_at(self.view, service.facility))
            })
    }

    fn works_at(&self, commitment: &Commitment) -> bool {
        let service = self.view.service_of_commitment(commitment);
        service.is_some_and(|(_, service)| self.caller.works_at(self.view, service.facility))
    }

    /// Returns the legal basis on which the caller's institution handles a case; `None` if there is
    /// none, as for a booking that was kept after its consent was withdrawn.
    fn case_basis(&self, person: PersonId, case: CaseRecords<'_>) -> Option<AccessGrounds> {
        let disclosure = [Purpose::Booking, Purpose::Teleconsultation]
            .into_iter()
            .find_map(|purpose| self.disclosure_basis(person, purpose).ok());
        // An emergency is a legal basis only for the facility that is expecting, treating or has
        // discharged the patient.
        let received = case.commitment.filter(|booking| {
            let is_void = matches!(booking.status, Status::Ended(end) if end != Ending::Fulfilled);
            !is_void && self.works_at(booking) && !self.view.has_incident_emergency_ended(booking)
        });
        let booked = received.and_then(Commitment::effective_basis).copied();
        let booked = booked.or_else(|| self.owed_return_basis(case));
        disclosure.or(booked.filter(is_emergency).map(Some))
    }

    /// Returns the emergency legal basis that would let an open referral get a place at the
    /// caller's institution. This basis never gives access to the patient's details, because nobody
    /// is yet required to justify the emergency.
    fn pending_emergency(&self, person: PersonId, case: CaseRecords<'_>) -> Option<Basis> {
        let triage = case.referral.filter(|referral| referral.stage.is_open())?.urgency();
        let requester = Requester { person: Some(person), triage, request_consent: false };
        let institution = self.institution?;
        let purpose = Purpose::Booking;
        let now = self.now;
        let target = HoldTarget { institution, purpose, starts_at: now, valid_beyond: now, now };
        self.view.basis_for_hold(&requester, &target).ok()?.filter(is_emergency)
    }

    /// Whether the caller alone created this legal basis, by declaring the emergency, by saying who
    /// its patient is, or by recording a consent with no other evidence. A basis created by a staff
    /// account that the caller might control also counts as the caller's.
    fn is_self_declared(&self, basis: AccessGrounds, case: CaseRecords<'_>) -> bool {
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

    /// Returns the staff member whose statement is the only evidence of a consent.
    fn sole_consent_witness(&self, basis: AccessGrounds) -> Option<Author> {
        let basis = basis.filter(|basis| basis.kind == BasisKind::Consent)?;
        self.view.consent(ConsentId(basis.reference))?.sole_witness()
    }
}

fn is_emergency(basis: &Basis) -> bool {
    basis.kind == BasisKind::Emergency
}
