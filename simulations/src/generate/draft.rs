//! The context shared by all operation generators: the RNG, the model and the current time.

use super::{INCARNATION, SeededRng};
use crate::model::{Commitment, Model};
use ledger::Operation;
use ledger::model::{
    Author, CallerContext, CitizenSession, CommitmentId, Ending, FacilityId, Feature, Moment,
    Place, Purpose, Purposes, Role, ServiceId, SlotId, Status, Text,
};

/// The context for generating one command.
pub(super) struct CommandDraft<'a> {
    pub rng: &'a mut SeededRng,
    pub model: &'a Model,
    pub now: Moment,
}

impl CommandDraft<'_> {
    /// Returns the cluster's incarnation, or occasionally a wrong one.
    pub fn incarnation(&mut self) -> u64 {
        INCARNATION + u64::from(self.rng.once_in(25))
    }

    /// Picks a facility, occasionally one that does not exist.
    pub fn pick_facility(&mut self) -> FacilityId {
        let existing = self.model.facilities.len() as u32;
        FacilityId(if self.rng.once_in(20) { existing } else { self.rng.below(existing) })
    }

    /// Picks a service: usually an open one that matches `filter`, occasionally any service or an
    /// ID that does not exist.
    pub fn pick_service(&mut self, filter: impl Fn(&crate::model::Service) -> bool) -> ServiceId {
        let existing = self.model.services.len() as u32;
        if self.rng.once_in(40) {
            return ServiceId(existing);
        }
        let open = |facility| self.model.facilities[&facility].status as u8 == 0;
        let services = self.model.services.iter();
        let matching: Vec<_> = services
            .filter(|(_, s)| filter(s) && s.open && open(s.facility))
            .map(|(id, _)| *id)
            .collect();
        let pick_any = self.rng.once_in(12);
        match self.rng.pick(&matching) {
            Some(service) if !pick_any => service,
            _ => ServiceId(self.rng.below(existing)),
        }
    }

    /// Picks a bed or a slot, usually one that may be free.
    pub fn pick_place(&mut self) -> Place {
        if self.rng.below(100) < 55 {
            return Place::Bed(self.pick_service(|service| service.profile.kind.is_bed()));
        }
        Place::Slot(self.pick_slot())
    }

    pub fn pick_slot(&mut self) -> SlotId {
        // Often pick a slot that starts exactly now, if there is one, to test that boundary.
        let starting = self.model.agendas.iter().find(|(_, agenda)| agenda.shape.start == self.now);
        if let Some((&agenda, _)) = starting
            && self.rng.once_in(2)
        {
            return SlotId { agenda, index: 0 };
        }
        let agendas = self.model.agendas.iter();
        let ahead: Vec<_> = agendas
            .filter(|(_, agenda)| agenda.last_start() > self.now)
            .map(|(id, _)| *id)
            .collect();
        let all: Vec<_> = self.model.agendas.keys().copied().collect();
        let pool = if self.rng.once_in(10) { &all } else { &ahead };
        let agenda = self.rng.pick(pool).filter(|_| !self.rng.once_in(40));
        let Some(agenda) = agenda else {
            let agenda = ledger::model::AgendaId(self.model.next_agenda);
            return SlotId { agenda, index: 0 };
        };
        let slots = self.model.agendas[&agenda].slot_count() as u32;
        let out_of_range = u32::from(self.rng.once_in(12));
        SlotId { agenda, index: self.rng.below(slots + out_of_range) as u16 }
    }

    /// Picks a commitment: usually one that matches `filter`, occasionally another commitment, one
    /// that the ledger has evicted, or an ID that does not exist.
    pub fn pick_commitment(&mut self, filter: impl Fn(&Commitment) -> bool) -> CommitmentId {
        let matching = |filter: &dyn Fn(&Commitment) -> bool| -> Vec<CommitmentId> {
            let existing = self.model.commitments.iter();
            existing.filter(|(_, c)| filter(c)).map(|(id, _)| *id).collect()
        };
        let pool = match self.rng.below(100) {
            0..64 => matching(&filter),
            64..74 => matching(&|c| c.status.is_live()),
            74..94 => {
                let ending =
                    Ending::from_number(self.rng.one_of([1, 1, 1, 2, 3, 3, 4, 5, 6, 7, 8]));
                matching(&|c| ending.is_some_and(|ending| c.status == Status::Ended(ending)))
            }
            94..96 => return CommitmentId(self.model.next_commitment),
            96..98 => Vec::new(),
            _ => matching(&|c| !c.status.is_live()),
        };
        let next = u32::try_from(self.model.next_commitment).unwrap_or(u32::MAX);
        self.rng.pick(&pool).unwrap_or_else(|| CommitmentId(self.rng.below(next).into()))
    }

    /// Picks the author of an operation, usually one who is authorised.
    pub fn author(&mut self, operation: &Operation) -> Option<Author> {
        let owner =
            target_commitment(operation).and_then(|id| self.model.commitments.get(&id)?.author);
        if owner.is_some() && !self.rng.once_in(5) {
            return owner;
        }
        let roles = [Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor];
        let any = self.rng.one_of(roles);
        let role = match authorised_role(operation) {
            Some(role) if !self.rng.once_in(8) => role,
            _ => any,
        };
        let principal = u64::from(self.rng.below(3));
        (!self.rng.once_in(6)).then_some(Author { principal, role })
    }

    /// Generates the caller context of a command: the caller's facility and the person whom the
    /// caller acts for. They are usually ones that may perform `operation`. Returns an empty
    /// context if the feature level does not support ownership checks yet.
    pub fn caller_context(&mut self, operation: &Operation) -> CallerContext {
        if !self.model.level.supports(Feature::OwnershipChecks) {
            return CallerContext::default();
        }
        let commitment_of = |id: &CommitmentId| self.model.commitments.get(id);
        let patient = match operation {
            Operation::DisputeConsent(operation) => {
                self.model.consents.get(&operation.consent).map(|c| c.person)
            }
            Operation::RevokeConsent(operation) => {
                self.model.consents.get(&operation.consent).map(|c| c.person)
            }
            Operation::AnswerConsentRequest(operation) => {
                self.model.consent_requests.get(&operation.request).map(|request| request.person)
            }
            Operation::DecideBooking(operation) => {
                commitment_of(&operation.commitment).and_then(|item| item.person)
            }
            Operation::JoinWaiting(operation) => Some(operation.person),
            Operation::LeaveWaiting(operation) => Some(operation.person),
            Operation::GrantConsent(operation) => Some(operation.person),
            Operation::ErasePerson(operation) => Some(operation.person),
            Operation::EndRepresentation(operation) => Some(operation.person),
            _ => target_commitment(operation).and_then(|id| commitment_of(&id)?.person),
        };
        let people: Vec<_> = self.model.people.keys().copied().collect();
        let person = match self.rng.below(12) {
            0 => self.rng.pick(&people),
            1..6 => patient,
            _ => None,
        };
        let facility = self.rng.once_in(12).then(|| self.pick_facility());
        let facility =
            self.requested_facility(operation).filter(|_| self.rng.once_in(2)).or(facility);
        let existing = facility.filter(|id| self.model.facilities.contains_key(id));
        let acting = self
            .model
            .representations
            .iter()
            .rfind(|item| Some(item.person) == person)
            .map(|item| item.representative);
        let representative = acting.filter(|_| self.rng.once_in(3));
        let session = self.citizen_session(existing);
        CallerContext { facility: existing, person, representative, session }
    }

    fn citizen_session(&mut self, facility: Option<FacilityId>) -> Option<CitizenSession> {
        if !self.model.level.supports(Feature::SessionOrigins) {
            return None;
        }

        let clerk = Author { principal: 1, role: Role::Desk };
        match self.rng.below(12) {
            0 => Some(CitizenSession::AtCounter { clerk, facility }),
            1..4 => Some(CitizenSession::ByPhone {
                code: *self.model.sign_in_codes.keys().next_back()?,
            }),
            _ => None,
        }
    }

    /// Generates a command deadline: usually none, otherwise just before, at or just after now.
    pub fn command_deadline(&mut self) -> Moment {
        let now = self.now.micros();
        match self.rng.below(40) {
            0 => Moment::from_micros(now - 1),
            1 | 2 => self.now,
            3 => Moment::from_micros(now + 1),
            _ => Moment::ZERO,
        }
    }

    /// Picks one of the purposes that every feature level has.
    pub fn base_purpose(&mut self) -> Purpose {
        Purpose::ALL[self.rng.below(Purposes::BASE.0.count_ones()) as usize]
    }

    /// Picks a reason, sometimes an empty one.
    pub fn reason<const MAX: usize>(&mut self) -> Text<MAX> {
        let reason = self.rng.one_of(["epidemia", "sin oxígeno", ""]);
        Text::new(reason).unwrap_or_default()
    }
}

/// Returns a role that may perform an operation, for operations that are restricted by role.
const fn authorised_role(operation: &Operation) -> Option<Role> {
    match operation {
        Operation::PutPolicy(_)
        | Operation::UndoChange(_)
        | Operation::RaiseLevel(_)
        | Operation::PutDisplayName(_)
        | Operation::InviteAccount(_)
        | Operation::ReinviteAccount(_)
        | Operation::SetAccountJob(_)
        | Operation::SetAccountPermissions(_)
        | Operation::EndTakenPermission(_)
        | Operation::RevokeAccount(_)
        | Operation::PutCalendar(_)
        | Operation::EnterOrder(_)
        | Operation::CountersignOrder(_)
        | Operation::EndOrder(_) => Some(Role::Operator),
        Operation::TakePermission(_) => Some(Role::Facility),
        Operation::CloseConsentDispute(_) | Operation::ReviewFinding(_) => Some(Role::Auditor),
        Operation::GrantConsent(_)
        | Operation::DisputeConsent(_)
        | Operation::RevokeConsent(_)
        | Operation::AnswerConsentRequest(_)
        | Operation::DecideBooking(_) => Some(Role::Citizen),
        Operation::ReleaseEnvelope(_)
        | Operation::Correct(_)
        | Operation::SetModality(_)
        | Operation::Exchange(_)
        | Operation::RecordDeath(_)
        | Operation::Represent(_)
        | Operation::SetIntake(_)
        | Operation::SetPreparation(_)
        | Operation::PutOfflineDevice(_)
        | Operation::RecordOfflineEntry(_)
        | Operation::SettleOfflineEntry(_)
        | Operation::Suspend(_)
        | Operation::Resume(_)
        | Operation::SetEmergencyRate(_)
        | Operation::EditFacility(_)
        | Operation::SetBeds(_)
        | Operation::PublishEnvelopeKey(_)
        | Operation::AcknowledgeReferral(_)
        | Operation::AddReferralNote(_)
        | Operation::AddIncidentPatients(_)
        | Operation::IdentifyPatient(_)
        | Operation::UndoIdentification(_)
        | Operation::UndoReferralDeath(_)
        | Operation::AnswerOffer(_)
        | Operation::AdvanceReferral(_) => Some(Role::Facility),
        Operation::RequestReferral(_)
        | Operation::JoinWaiting(_)
        | Operation::PutDetails(_)
        | Operation::PutRegistration(_)
        | Operation::VerifyPhone(_)
        | Operation::RewrapDetail(_)
        | Operation::PutSummary(_)
        | Operation::RecordDisclosures(_)
        | Operation::RedirectReferral(_)
        | Operation::SetPathway(_)
        | Operation::TriageReferral(_)
        | Operation::MakeOffers(_)
        | Operation::ReviewBooking(_)
        | Operation::CloseReferral(_)
        | Operation::ReopenReferral(_)
        | Operation::ReturnReferral(_) => Some(Role::Desk),
        _ => None,
    }
}

/// Returns the commitment that an operation refers to.
const fn target_commitment(operation: &Operation) -> Option<CommitmentId> {
    match operation {
        Operation::Confirm(operation) => Some(operation.commitment),
        Operation::Release(operation) => Some(operation.commitment),
        Operation::Extend(operation) => Some(operation.commitment),
        Operation::Attend(operation) => Some(operation.commitment),
        Operation::RecordCall(operation) => Some(operation.commitment),
        Operation::AnswerLink(operation) => Some(operation.commitment),
        Operation::SetModality(operation) => Some(operation.commitment),
        Operation::Cancel(operation) => Some(operation.commitment),
        Operation::CancelVisit(operation) => Some(operation.commitment),
        Operation::CancelSeries(operation) => Some(operation.commitment),
        Operation::TransferSeries(operation) => Some(operation.commitment),
        Operation::Arrive(operation) => Some(operation.commitment),
        Operation::Discharge(operation) => Some(operation.commitment),
        Operation::Fulfil(operation) => Some(operation.commitment),
        Operation::NoShow(operation) => Some(operation.commitment),
        Operation::Transfer(operation) => Some(operation.commitment),
        Operation::Dispute(operation) => Some(operation.commitment),
        Operation::Exchange(operation) => Some(operation.one),
        Operation::AttachEnvelope(operation) => Some(operation.commitment),
        Operation::ShredEnvelope(operation) => Some(operation.commitment),
        _ => None,
    }
}

/// Returns whether the commitment is a hold.
pub(super) fn is_held(commitment: &Commitment) -> bool {
    commitment.status == Status::Held
}

/// Returns whether the commitment is a booking whose patient has not arrived.
pub(super) fn is_booked(commitment: &Commitment) -> bool {
    commitment.status == Status::Booked
}

/// Returns whether the commitment's patient has arrived.
pub(super) fn has_arrived(commitment: &Commitment) -> bool {
    commitment.status == Status::Arrived
}
