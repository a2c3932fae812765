//! Maps each operation to the resources that it accesses. The match is exhaustive, so a new
//! operation must be added here.

use crate::access::{CareParties, Resource};
use calendar::Zone;
use ledger::model::{
    AgendaId, AttachmentParent, BasisKind, CalendarOwner, Case, ChangeKind, CommitmentId,
    ConsentId, ConsentRequestId, Disposition, FacilityId, JustificationId, PersonId, PersonStatus,
    Place, ReferralId, Revision, ServiceId, StaffMember, Stage,
};
use ledger::operations::{
    BookSeries, ChangeCredential, CloseReferral, DecideBooking, Disclose, EarlyCloseReason,
    ErasePerson, Hold, IdentifyPatient, IncidentTarget, LinkPerson, PatientIdentity, RevokeConsent,
    Transfer, UnlinkPerson,
};
use ledger::{Operation, Rejection, View};

/// Expands to the `match` from an operation to its resources. The block in braces lists the
/// operations that access one resource, as `resolver_method field: Operations;`. Ordinary match
/// arms for the other operations follow it.
macro_rules! match_operation {
    ($read:ident, $op:ident, { $($how:ident $field:ident: $($name:ident)+;)* } $($others:tt)*) => {
        match $op {
            $($(Operation::$name(op) => vec![$read.$how(op.$field)?],)+)*
            $($others)*
        }
    };
}

/// Matches the operations that no facility or patient owns.
#[rustfmt::skip]
macro_rules! unowned_operation {
    () => {
        Operation::AcceptInvitation(_) | Operation::SignIn(_) | Operation::RecordSignInFailure(_)
        | Operation::IssueSignInCode(_) | Operation::EnterSignInCode(_)
        | Operation::StartSession(_) | Operation::RenewSession(_)
        | Operation::PutInstitution(_) | Operation::PutFacility(_) | Operation::CloseFacility(_)
        | Operation::MergeFacility(_) | Operation::ReopenFacility(_)
        | Operation::ReviewBooking(_) | Operation::MakeOffers(_)
        | Operation::PutPolicy(_) | Operation::RaiseLevel(_) | Operation::RecordExport(_)
        | Operation::RecordRead(_) | Operation::OfferPlace(_) | Operation::CloseConsentDispute(_)
        | Operation::RewrapDetail(_) | Operation::ReviewFinding(_) | Operation::PutMedicines(_)
        | Operation::RecordResultNotice(_) | Operation::RecordPresence(_)
        | Operation::RecordLineNotice(_) | Operation::RewrapAttachment(_) | Operation::Tick
        | Operation::SetRegulationCentre(_) | Operation::StartText(_)
        | Operation::RecordTextStatus(_) | Operation::ReportTransfer(_)
    };
}

/// Matches the operations whose resources depend on a study, a line or a document.
#[rustfmt::skip]
macro_rules! care_operation {
    () => {
        Operation::BookStudy(_) | Operation::CancelStudy(_) | Operation::ReserveLine(_)
        | Operation::ReleaseLine(_) | Operation::CancelLine(_) | Operation::RemoveDocument(_)
        | Operation::SendDocument(_) | Operation::FetchDocument(_) | Operation::DeclineDocument(_)
        | Operation::CloseDocumentRequest(_) | Operation::AddAttachment(_)
        | Operation::OpenAttachment(_) | Operation::ReleaseAttachment(_)
        | Operation::RemoveAttachment(_) | Operation::RecordResultCall(_)
        | Operation::RecordLineCall(_)
    };
}

/// Matches the operations for which the ledger itself checks who may sign a judicial order, who
/// manages an account, who is a regulator, or whose session it is.
macro_rules! self_checking_operation {
    () => {
        Operation::AddShiftNote(_)
            | Operation::RemoveShiftNote(_)
            | Operation::EnterOrder(_)
            | Operation::CountersignOrder(_)
            | Operation::EndOrder(_)
            | Operation::InviteAccount(_)
            | Operation::ReinviteAccount(_)
            | Operation::SetAccountJob(_)
            | Operation::SetAccountPermissions(_)
            | Operation::TakePermission(_)
            | Operation::EndTakenPermission(_)
            | Operation::RevokeAccount(_)
            | Operation::RevokeSessions(_)
    };
}

/// Returns the resources that an operation accesses in a view.
///
/// # Errors
/// If a referenced record does not exist.
pub(crate) fn accessed_resources(view: &View, op: &Operation) -> Result<Vec<Resource>, Rejection> {
    let read = ResourceResolver(view);
    Ok(match_operation!(read, op, {
        service service: SetIntake ConfirmCapacity Report CountBeds Acknowledge PublishAgenda;
        service service: SetPreparation ReportLostBooking;
        service service: PutSchedule RollSchedule SetBeds CloseService ReopenService;
        agenda agenda: BlockSlots WithdrawAgenda;
        booking commitment: Confirm Release Extend Cancel CancelVisit Correct;
        booking commitment: AttachEnvelope ShredEnvelope Attend SetModality;
        // Only the facility that hosts a visit may record its progress, even if it did not book it.
        visit commitment: Arrive Discharge Fulfil NoShow Dispute ReleaseEnvelope CancelImported;
        visit commitment: SetConsultation;
        facility facility: CloseDay SetVisitMessages PutOnCall;
        pending_series series: CancelPendingVisits;
        referral referral: TriageReferral AdvanceReferral ReturnReferral SetPathway ReopenReferral;
        regulated_referral referral: RedirectReferral;
        sent_referral referral: RecordCaseCall IssueCrewLink RevokeCrewLink;
        regulation referral: AssignCase;
        consent consent: CountersignConsent;
        consent_request request: AnswerConsentRequest;
        pending_justification justification: Justify;
        facility facility: Heartbeat PublishEnvelopeKey ReadList AddService Suspend Resume;
        case case: PutSummary;
        facility facility: PutRegistration RegisterOwnPatient PutOfflineDevice SettleOfflineEntry;
        facility facility: SetEmergencyRate EditFacility AddReferralNote DeclineCasualties;
        consenting_person consent: DisputeConsent;
        calendar owner: PutCalendar;
        booking commitment: RecordCall AnswerLink;
        present_patient person: GrantConsent RegisterPerson IssueCode EnterCode;
        facility pharmacy: ReportStock Dispense UndoDispense;
        facility issuer: EnterLine;
        facility custodian: PublishDocument;
        facility reader: ReadDocuments RequestDocument;
    }
        Operation::AnswerOffer(op) => vec![read.offer(op.referral, op.offer)?],
        Operation::AcknowledgeReferral(op) if op.by_telephone => vec![read.referral(op.referral)?],
        Operation::AcknowledgeReferral(op) => {
            vec![read.service(op.ward)?, read.referral(op.referral)?]
        }
        Operation::Transfer(op) => read.transfer_with_options(op)?,
        Operation::SettleRecoveryItem(op) => {
            let item = view.recovery_record(op.subject).filter(|item| item.reason.is_some());
            let facility = view.facility_of_item(item.ok_or(Rejection::NotOnWorklist)?);
            vec![facility.map_or(Resource::AllPeople, Resource::Facility)]
        }
        Operation::Exchange(op) => read.exchange(op.one, op.other)?,
        Operation::CancelSeries(op) => read.series(op.commitment)?,
        Operation::TransferSeries(op) => read.series(op.commitment)?,
        Operation::Hold(op) => read.hold(op)?,
        Operation::RecordOfflineEntry(op) => vec![read.facility(op.entry.facility)?],
        Operation::AddIncidentPatients(op) => vec![incident(view, &op.target)?],
        Operation::IdentifyPatient(op) => read.identification(op)?,
        Operation::UndoIdentification(op) => read.undone_identification(op.referral)?,
        Operation::UndoReferralDeath(op) => read.undone_death(op.referral)?,
        Operation::BookSeries(op) => read.new_series(op)?,
        Operation::JoinWaiting(op) => read.service_place(op.service, Some(op.person))?,
        Operation::DecideBooking(op) => read.decision(op)?,
        Operation::RevokeConsent(op) => read.withdrawal(op)?,
        Operation::CloseReferral(op) => read.close_referral(op)?,
        Operation::LeaveWaiting(op) => vec![waiting_entry(view, op.service, op.person)?],
        Operation::RequestReferral(op) => referral_resources(op.origin, op.person),
        Operation::QueueMessage(_) | Operation::RecordDelivery(_) => vec![Resource::AllPeople],
        Operation::RecordReceipt(_) | Operation::PutOptOut(_) => vec![Resource::AllPeople],
        // The details service checks the caller's relationship to the person and its legal basis.
        Operation::PutDetails(_) | Operation::VerifyPhone(_)
        | Operation::MarkDifferent(_) | Operation::DeclineIdentityChange(_)
        | Operation::RecordDisclosures(_) => Vec::new(),
        // For a read on behalf of an institution, the ledger checks that institution's legal basis,
        // so the caller need not own the record.
        Operation::Disclose(op) if op.institution.is_some() => vec![Resource::Patient(op.person)],
        Operation::Disclose(Disclose { person, .. })
        | Operation::ErasePerson(ErasePerson { person })
        | Operation::ChangeCredential(ChangeCredential { person, .. }) => {
            vec![Resource::Record(*person)]
        }
        Operation::LinkPerson(LinkPerson { person, .. })
        | Operation::UnlinkPerson(UnlinkPerson { person, .. }) => vec![Resource::Identity(*person)],
        Operation::RecordDeath(op) => vec![Resource::Death(op.person)],
        Operation::Represent(op) => representation_resources(op.person, op.representative),
        Operation::EndRepresentation(op) => representation_resources(op.person, op.representative),
        Operation::MergePersons(op) => {
            vec![Resource::Identity(op.duplicate), Resource::Record(op.into)]
        }
        Operation::RemoveCopy(op) => vec![Resource::Copies(op.person)],
        Operation::UndoMerge(op) => {
            let merge = view.merge_of(op.duplicate).ok_or(Rejection::MergeFinal)?;
            vec![Resource::Merge(merge.facility)]
        }
        Operation::MergePatients(op) => vec![Resource::FirstCurp(op.duplicate, Some(op.into))],
        Operation::ReplaceCurp(op) => vec![Resource::WrongCurp(op.person)],
        Operation::FeedAffiliations(op) => vec![Resource::Feed(op.institution)],
        Operation::UndoChange(op) => vec![undone_change(view, op.change)?],
        Operation::StartChange(_) => Vec::new(),
        Operation::EndLogins(op) => vec![Resource::Login(op.author)],
        Operation::PutDisplayName(op) => vec![staff_resource(op.member)],
        care_operation!() => super::care::accessed_resources(view, op)?,
        self_checking_operation!() => Vec::new(),
        unowned_operation!() => vec![Resource::AllPeople],
    ))
}

/// Returns the resource for adding patients to an incident.
pub(crate) fn incident(view: &View, target: &IncidentTarget) -> Result<Resource, Rejection> {
    Ok(match target {
        IncidentTarget::Opening(new) => new.evacuated.map_or(Resource::Triage, Resource::Facility),
        IncidentTarget::Ongoing(id) => {
            let incident = view.incident(*id).ok_or(Rejection::UnknownIncident)?;
            Resource::CareParties(CareParties::for_incident(incident))
        }
    })
}

fn undone_change(view: &View, id: u64) -> Result<Resource, Rejection> {
    let change = view.recent_change(Revision(id)).ok_or(Rejection::UnknownChange)?;
    Ok(change_resource(view, change.kind))
}

/// Returns the resource for seeing or undoing a change, which is the one for making it.
pub(crate) fn change_resource(view: &View, kind: ChangeKind) -> Resource {
    match kind {
        ChangeKind::FeedImported { institution } => Resource::Feed(institution),
        ChangeKind::HoursPublished { facility } => Resource::Facility(facility),
        ChangeKind::ServiceClosure { service } => {
            view.service(service).map_or(Resource::AllPeople, |it| Resource::Facility(it.facility))
        }
        _ => Resource::AllPeople,
    }
}

const fn staff_resource(member: StaffMember) -> Resource {
    match member {
        StaffMember::Login { author } => Resource::Login(author),
        StaffMember::Practitioner { facility, .. } => Resource::Facility(facility),
    }
}

fn representation_resources(person: PersonId, representative: PersonId) -> Vec<Resource> {
    vec![Resource::Representation(person, representative)]
}

fn referral_resources(origin: Option<FacilityId>, person: Option<PersonId>) -> Vec<Resource> {
    origin.map(Resource::Facility).into_iter().chain(person.map(Resource::Patient)).collect()
}

/// Returns the time zone of the first facility that an operation accesses.
pub(crate) fn operation_time_zone(view: &View, op: &Operation) -> Option<Zone> {
    let facility =
        accessed_resources(view, op).ok()?.into_iter().find_map(|touched| match touched {
            Resource::Facility(facility) | Resource::Place(facility) => Some(facility),
            Resource::CareParties(care) | Resource::Diversion(care) => {
                care.facilities.first().copied()
            }
            _ => None,
        })?;
    Zone::parse(&view.facility(facility)?.profile.zone).ok()
}

/// Returns the resource for a waiting-list entry, without revealing whether the entry exists.
///
/// # Errors
/// If the service does not exist.
pub(crate) fn waiting_entry(
    view: &View,
    id: ServiceId,
    person: PersonId,
) -> Result<Resource, Rejection> {
    let service = view.service(id).ok_or(Rejection::UnknownService)?;
    let author = view.waiting_entry(service, person).map(|entry| entry.author);
    Ok(Resource::CareParties(CareParties {
        person: Some(person),
        author,
        facilities: vec![service.facility],
        ..CareParties::default()
    }))
}

/// Resolves an operation's references to resources.
struct ResourceResolver<'a>(&'a View);

impl ResourceResolver<'_> {
    const fn facility(&self, id: FacilityId) -> Result<Resource, Rejection> {
        Ok(Resource::Facility(id))
    }

    /// Returns the resource for a patient who is assumed to be physically present, so that the
    /// caller's institution need not cover them.
    const fn present_patient(&self, person: PersonId) -> Result<Resource, Rejection> {
        Ok(Resource::Patient(person))
    }

    fn calendar(&self, owner: CalendarOwner) -> Result<Resource, Rejection> {
        match owner {
            CalendarOwner::AtService { service } => self.service(service),
            CalendarOwner::OfPerson { person } => Ok(Resource::Record(person)),
        }
    }

    fn case(&self, case: Case) -> Result<Resource, Rejection> {
        match case {
            Case::OfCommitment { commitment } => self.booking(commitment),
            Case::OfReferral { referral } => self.referral(referral),
        }
    }

    fn service(&self, id: ServiceId) -> Result<Resource, Rejection> {
        let service = self.0.service(id).ok_or(Rejection::UnknownService)?;
        Ok(Resource::Facility(service.facility))
    }

    /// Returns the resources of a visit and of the following visits of its series.
    fn series(&self, id: CommitmentId) -> Result<Vec<Resource>, Rejection> {
        let following = self.0.this_and_later_visits(id).into_iter().skip(1);
        std::iter::once(id).chain(following).map(|visit| self.booking(visit)).collect()
    }

    /// Only the clinic itself may withhold a series' messages, or learn of the patient's visits.
    fn new_series(&self, op: &BookSeries) -> Result<Vec<Resource>, Rejection> {
        let mut resources = self.service_place(op.service, op.person)?;
        if op.options.is_some_and(|options| options.silent || options.reject_second_visit) {
            resources.push(self.service(op.service)?);
        }
        Ok(resources)
    }

    fn pending_series(&self, series: CommitmentId) -> Result<Resource, Rejection> {
        let record = self.0.pending_series().get(series.0).ok_or(Rejection::NoPendingVisit)?;
        self.service(record.service)
    }

    fn agenda(&self, id: AgendaId) -> Result<Resource, Rejection> {
        self.service(self.0.agenda(id).ok_or(Rejection::UnknownAgenda)?.service)
    }

    fn place_facility(&self, place: Place) -> Result<FacilityId, Rejection> {
        let unknown = match place {
            Place::Bed(_) => Rejection::UnknownService,
            Place::Slot(_) => Rejection::UnknownAgenda,
        };
        self.0.service_of(place).map(|(_, service)| service.facility).ok_or(unknown)
    }

    fn hold(&self, op: &Hold) -> Result<Vec<Resource>, Rejection> {
        let candidates = op.items.iter().flat_map(|item| &item.candidates);
        let places = candidates.map(|place| self.place_facility(*place).map(Resource::Place));
        let mut touched = places.collect::<Result<Vec<_>, _>>()?;
        touched.extend(op.person.map(Resource::Patient));
        touched.extend(op.overcapacity.as_ref().map(|_| Resource::Overcapacity));
        touched.extend(op.triage.map(|_| Resource::Triage));
        // Another facility's staff may book a bed over capacity, because a full ward must take an
        // emergency. Only the clinic itself may overbook its slots, or set a visit's options.
        let is_for_clinic = op.overcapacity.is_some() || op.visit.is_some();
        for place in op.items.iter().flat_map(|item| &item.candidates) {
            if is_for_clinic && matches!(place, Place::Slot(_)) {
                touched.push(Resource::Facility(self.place_facility(*place)?));
            }
        }
        Ok(touched)
    }

    /// Returns the resources accessed by a request that names a service instead of a specific
    /// place: a place at the service's facility, and the patient, if any.
    fn service_place(
        &self,
        id: ServiceId,
        person: Option<PersonId>,
    ) -> Result<Vec<Resource>, Rejection> {
        let service = self.0.service(id).ok_or(Rejection::UnknownService)?;
        Ok([Resource::Place(service.facility)]
            .into_iter()
            .chain(person.map(Resource::Patient))
            .collect())
    }

    fn booking(&self, id: CommitmentId) -> Result<Resource, Rejection> {
        let record = self.0.commitment(id).ok_or_else(|| self.0.missing_commitment_error(id))?;
        Ok(Resource::CareParties(CareParties::for_booking(self.0, record)))
    }

    /// Returns the resource for moving a booking. Its referral's notes and files follow it.
    fn transfer(&self, id: CommitmentId, places: &[Place]) -> Result<Resource, Rejection> {
        let view = self.0;
        let record = view.commitment(id).ok_or_else(|| view.missing_commitment_error(id))?;

        let institution =
            |place| Some(view.facility(self.place_facility(place).ok()?)?.profile.institution);
        let leaves = || places.iter().any(|place| institution(*place) != institution(record.place));
        let diverted = record.referral().filter(|id| self.has_documents(*id) && leaves());
        Ok(match diverted.and_then(|id| view.referral(id)) {
            Some(referral) => Resource::Diversion(CareParties::for_referral(view, referral)),
            None => Resource::CareParties(CareParties::for_booking(view, record)),
        })
    }

    /// Only the clinic itself may overbook its slots, or record an arrival.
    fn transfer_with_options(&self, op: &Transfer) -> Result<Vec<Resource>, Rejection> {
        let mut resources = vec![self.transfer(op.commitment, &op.candidates)?];
        if op.options.is_some() {
            for place in &op.candidates {
                resources.push(Resource::Facility(self.place_facility(*place)?));
            }
        }
        Ok(resources)
    }

    fn exchange(&self, one: CommitmentId, other: CommitmentId) -> Result<Vec<Resource>, Rejection> {
        let place = |id| self.0.commitment(id).map(|record| record.place);
        Ok(vec![
            self.transfer(one, place(other).as_slice())?,
            self.transfer(other, place(one).as_slice())?,
        ])
    }

    fn has_documents(&self, referral: ReferralId) -> bool {
        let view = self.0;
        let Some(record) = view.referral(referral) else { return false };
        let mut files =
            record.person.into_iter().flat_map(|id| view.rows_of(view.attachments(), id));
        !record.notes().is_empty()
            || files.any(|(_, file)| file.parent == AttachmentParent::ToReferral { referral })
    }

    fn visit(&self, id: CommitmentId) -> Result<Resource, Rejection> {
        let record = self.0.commitment(id).ok_or_else(|| self.0.missing_commitment_error(id))?;
        self.place_facility(record.place).map(Resource::Facility)
    }

    fn referral(&self, id: ReferralId) -> Result<Resource, Rejection> {
        let record = self.0.referral(id).ok_or_else(|| self.0.missing_referral_error(id))?;
        Ok(Resource::CareParties(CareParties::for_referral(self.0, record)))
    }

    /// Like `referral`, for what the regulator who has the case may do too.
    fn regulated_referral(&self, id: ReferralId) -> Result<Resource, Rejection> {
        let record = self.0.referral(id).ok_or_else(|| self.0.missing_referral_error(id))?;
        let parties = CareParties::for_referral(self.0, record);
        Ok(Resource::CareParties(parties.with_regulator(self.0, Some(record))))
    }

    /// Like `regulated_referral`, without the receiver.
    fn sent_referral(&self, id: ReferralId) -> Result<Resource, Rejection> {
        let record = self.0.referral(id).ok_or_else(|| self.0.missing_referral_error(id))?;
        let parties = CareParties::for_sender(record);
        Ok(Resource::CareParties(parties.with_regulator(self.0, Some(record))))
    }

    const fn regulation(&self, id: ReferralId) -> Result<Resource, Rejection> {
        Ok(Resource::Regulation(id))
    }

    /// Returns the resources for withdrawing a consent. Keeping its bookings needs the same access
    /// as a [later decision](Self::decision) to keep them.
    fn withdrawal(&self, op: &RevokeConsent) -> Result<Vec<Resource>, Rejection> {
        let mut resources = vec![self.consent(op.consent)?];
        let mut dependents = self.0.commitments_with_basis(BasisKind::Consent, op.consent.0);
        if op.bookings == Some(Disposition::Keep) && dependents.next().is_some() {
            resources.push(self.consenting_person(op.consent)?);
        }
        Ok(resources)
    }

    /// Returns the resources for a decision about a booking whose consent was withdrawn. Keeping
    /// the booking overrides the withdrawal, so it also requires access to the person's record.
    /// Staff without that access must instead record a new consent, which the person can see and
    /// dispute.
    fn decision(&self, op: &DecideBooking) -> Result<Vec<Resource>, Rejection> {
        let booking = self.0.commitment(op.commitment);
        let withdrawn =
            booking.filter(|one| one.basis().is_some() && op.disposition == Disposition::Keep);
        let record = withdrawn.and_then(|booking| booking.person).map(Resource::Record);
        Ok([self.booking(op.commitment)?].into_iter().chain(record).collect())
    }

    /// Returns the resources for closing a referral. Closing it because the patient died also
    /// records the death, so it then requires access to the death record.
    fn close_referral(&self, op: &CloseReferral) -> Result<Vec<Resource>, Rejection> {
        let death = if op.exit == EarlyCloseReason::Died { self.death(op.referral) } else { None };
        Ok([self.referral(op.referral)?].into_iter().chain(death).collect())
    }

    fn undone_death(&self, id: ReferralId) -> Result<Vec<Resource>, Rejection> {
        let referral = self.referral(id)?;
        self.0.stage_at_death(id).ok_or(Rejection::NothingToCorrect)?;
        Ok([referral].into_iter().chain(self.death(id)).collect())
    }

    /// Returns the resource for the death of a referral's patient. Access to the referral suffices
    /// for an unidentified patient who has not arrived, because no known person is affected.
    fn death(&self, id: ReferralId) -> Option<Resource> {
        let view = self.0;
        let referral = view.referral(id)?;
        let person = referral.person?;
        let stage = view.stage_at_death(id).unwrap_or(referral.stage);
        let status = view.person(person).map(|(_, record)| record.status);
        if stage < Stage::Arrived && status == Ok(PersonStatus::Unidentified) {
            return None;
        }

        let mut care = CareParties::default();
        if stage == Stage::Departed {
            care.author = Some(referral.author);
            care.facilities.extend(referral.managing_facility());
        } else if stage <= Stage::Admitted {
            care.facilities.extend(view.treating_facility(id));
        }
        Some(Resource::DeathInCare(person, care))
    }

    /// Returns a patient's referral and their new identity. Treating the patient gives access to
    /// another institution's person only if a mistake can be undone.
    fn identification(&self, op: &IdentifyPatient) -> Result<Vec<Resource>, Rejection> {
        let view = self.0;
        let referral = self.referral(op.referral)?;
        let patient = view
            .referral(op.referral)
            .and_then(|it| it.person)
            .ok_or(Rejection::AlreadyIdentified)?;
        let treating = view.treating_facility(op.referral);
        let identity = match op.identity {
            PatientIdentity::Known(person) if view.is_reversible_merge(patient, person) => {
                Resource::Identification(person, treating)
            }
            PatientIdentity::Known(person) => Resource::Identification(person, None),
            PatientIdentity::Unregistered(_) => Resource::Identification(patient, treating),
        };
        Ok(vec![referral, identity])
    }

    fn undone_identification(&self, id: ReferralId) -> Result<Vec<Resource>, Rejection> {
        let referral = self.referral(id)?;
        let patient = self.0.identified_casualty(id).ok_or(Rejection::NothingToCorrect)?;
        Ok(vec![referral, Resource::Identification(patient, self.0.treating_facility(id))])
    }

    fn consent(&self, id: ConsentId) -> Result<Resource, Rejection> {
        Ok(Resource::CareParties(CareParties::for_consent(
            &self.0.consent(id).ok_or(Rejection::UnknownConsent)?,
        )))
    }

    fn consenting_person(&self, id: ConsentId) -> Result<Resource, Rejection> {
        Ok(Resource::Record(self.0.consent(id).ok_or(Rejection::UnknownConsent)?.person))
    }

    /// Returns the resource for answering a consent request. Its parties are those of the holds
    /// that wait for the answer, or just the patient if there are no such holds.
    fn consent_request(&self, id: ConsentRequestId) -> Result<Resource, Rejection> {
        let view = self.0;
        let person = view.consent_request(id).ok_or(Rejection::UnknownConsentRequest)?.person;
        let holds = view.commitments_with_basis(BasisKind::ConsentRequest, id.0);
        let cares = holds.filter_map(|id| view.commitment(id)).map(|hold| {
            let referral = hold.referral().and_then(|id| view.referral(id));
            CareParties::for_booking(view, hold).with_readers(view, referral)
        });
        let care = cares.reduce(|all, one| CareParties {
            facilities: [all.facilities, one.facilities].concat(),
            ..all
        });
        Ok(care.map_or(Resource::Patient(person), Resource::CareParties))
    }

    /// Returns the resource for justifying an emergency. Its parties are the patient and the author
    /// who declared the emergency.
    fn pending_justification(&self, id: JustificationId) -> Result<Resource, Rejection> {
        let (_, owed) = self
            .0
            .justifications_from(id)
            .next()
            .filter(|(candidate_id, _)| *candidate_id == id)
            .ok_or(Rejection::UnknownJustification)?;
        let person = Some(owed.person);
        let author = Some(owed.author);
        Ok(Resource::CareParties(CareParties { person, author, ..CareParties::default() }))
    }

    /// Returns the resource for answering an offer: the facility that received the offer, because
    /// only that facility may answer it.
    fn offer(&self, id: ReferralId, number: u32) -> Result<Resource, Rejection> {
        let record = self.0.referral(id).ok_or_else(|| self.0.missing_referral_error(id))?;
        self.service(record.offer(number).ok_or(Rejection::UnknownOffer)?.service)
    }
}
