//! The context shared by all operation generators: the RNG, the model and the current time.

use super::{Chance, INCARNATION};
use crate::model::{Commitment, Model};
use ledger::Act;
use ledger::model::{
    Added, Author, CommitmentId, Ending, FacilityId, Feature, Moment, Place, Presence, Role,
    ServiceId, SlotId, Status, Text,
};

/// The context for generating one command.
pub(super) struct Draft<'a> {
    pub chance: &'a mut Chance,
    pub model: &'a Model,
    pub now: Moment,
}

impl Draft<'_> {
    /// Returns the cluster's incarnation, or occasionally a wrong one.
    pub fn incarnation(&mut self) -> u64 {
        INCARNATION + u64::from(self.chance.once_in(25))
    }

    /// Picks a facility, occasionally one that does not exist.
    pub fn facility(&mut self) -> FacilityId {
        let known = self.model.facilities.len() as u32;
        FacilityId(if self.chance.once_in(20) { known } else { self.chance.below(known) })
    }

    /// Picks a service that usually matches `fits`, and occasionally any or one that does not
    /// exist.
    pub fn service(&mut self, fits: impl Fn(&crate::model::Service) -> bool) -> ServiceId {
        let known = self.model.services.len() as u32;
        if self.chance.once_in(40) {
            return ServiceId(known);
        }
        let open = |facility| self.model.facilities[&facility].status as u8 == 0;
        let services = self.model.services.iter();
        let fitting = services.filter(|(_, s)| fits(s) && s.open && open(s.facility));
        let fitting: Vec<_> = fitting.map(|(id, _)| *id).collect();
        let strange = self.chance.once_in(12);
        let fitting = self.chance.pick(&fitting).filter(|_| !strange);
        fitting.unwrap_or_else(|| ServiceId(self.chance.below(known)))
    }

    /// Picks a bed or a slot, usually one that may be free.
    pub fn place(&mut self) -> Place {
        if self.chance.below(100) < 55 {
            return Place::Bed(self.service(|service| service.profile.kind.is_bed()));
        }
        Place::Slot(self.slot())
    }

    fn slot(&mut self) -> SlotId {
        // The boundary case: a slot that starts exactly now.
        let starting = self.model.agendas.iter().find(|(_, agenda)| agenda.shape.start == self.now);
        if let Some((&agenda, _)) = starting.filter(|_| self.chance.once_in(2)) {
            return SlotId { agenda, index: 0 };
        }
        let agendas = self.model.agendas.iter();
        let ahead = agendas.filter(|(_, agenda)| agenda.begins_last() > self.now);
        let ahead: Vec<_> = ahead.map(|(id, _)| *id).collect();
        let all: Vec<_> = self.model.agendas.keys().copied().collect();
        let from = if self.chance.once_in(10) { &all } else { &ahead };
        let agenda = self.chance.pick(from).filter(|_| !self.chance.once_in(40));
        let Some(agenda) = agenda else {
            let agenda = ledger::model::AgendaId(self.model.next_agenda);
            return SlotId { agenda, index: 0 };
        };
        let slots = self.model.agendas[&agenda].slots() as u32;
        let beyond = u32::from(self.chance.once_in(12));
        SlotId { agenda, index: self.chance.below(slots + beyond) as u16 }
    }

    /// Picks a commitment that usually matches `fits`, and occasionally another, an evicted one or
    /// one that does not exist.
    pub fn commitment(&mut self, fits: impl Fn(&Commitment) -> bool) -> CommitmentId {
        let fitting = |fits: &dyn Fn(&Commitment) -> bool| -> Vec<CommitmentId> {
            let known = self.model.commitments.iter();
            known.filter(|(_, c)| fits(c)).map(|(id, _)| *id).collect()
        };
        let from = match self.chance.below(100) {
            0..64 => fitting(&fits),
            64..74 => fitting(&|c| c.status.is_live()),
            74..94 => {
                let ending =
                    Ending::from_number(self.chance.one_of([1, 1, 1, 2, 3, 3, 4, 5, 6, 7, 8]));
                fitting(&|c| ending.is_some_and(|ending| c.status == Status::Ended(ending)))
            }
            94..96 => return CommitmentId(self.model.next_commitment),
            96..98 => Vec::new(),
            _ => fitting(&|c| !c.status.is_live()),
        };
        let next = u32::try_from(self.model.next_commitment).unwrap_or(u32::MAX);
        self.chance.pick(&from).unwrap_or_else(|| CommitmentId(self.chance.below(next).into()))
    }

    /// Picks the author of an operation, usually one who is authorised.
    pub fn author(&mut self, act: &Act) -> Option<Author> {
        let owner = subject(act).and_then(|id| self.model.commitments.get(&id)?.author);
        if owner.is_some() && !self.chance.once_in(5) {
            return owner;
        }
        let roles = [Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor];
        let any = self.chance.one_of(roles);
        let role = suited(act).filter(|_| !self.chance.once_in(8)).unwrap_or(any);
        let principal = u64::from(self.chance.below(3));
        (!self.chance.once_in(6)).then_some(Author { principal, role })
    }

    /// Generates the caller context (person and facility), usually a valid one. Empty below the
    /// feature level that supports it.
    pub fn presence(&mut self, act: &Act) -> Presence {
        if !self.model.level.supports(Feature::OwnershipChecks) {
            return Presence::default();
        }
        let taken = |id: &CommitmentId| self.model.commitments.get(id);
        let about = match act {
            Act::DisputeConsent(act) => self.model.consents.get(&act.consent).map(|c| c.person),
            Act::RevokeConsent(act) => self.model.consents.get(&act.consent).map(|c| c.person),
            Act::AnswerConsentRequest(act) => {
                self.model.asked.get(&act.request).map(|asked| asked.person)
            }
            Act::DecideBooking(act) => taken(&act.commitment).and_then(|one| one.person),
            Act::JoinWaiting(act) => Some(act.person),
            Act::LeaveWaiting(act) => Some(act.person),
            Act::GrantConsent(act) => Some(act.person),
            Act::ErasePerson(act) => Some(act.person),
            Act::EndRepresentation(act) => Some(act.person),
            _ => subject(act).and_then(|id| taken(&id)?.person),
        };
        let people: Vec<_> = self.model.people.keys().copied().collect();
        let person = match self.chance.below(12) {
            0 => self.chance.pick(&people),
            1..6 => about,
            _ => None,
        };
        let facility = self.chance.once_in(12).then(|| self.facility());
        let facility = self.counter(act).filter(|_| self.chance.once_in(2)).or(facility);
        let known = facility.filter(|id| self.model.facilities.contains_key(id));
        let mut acting = self.model.representations.iter();
        let acting = acting.rfind(|one| Some(one.person) == person).map(|one| one.representative);
        let representative = Added(acting.filter(|_| self.chance.once_in(3)));
        Presence { facility: Added(known), person: Added(person), representative }
    }

    /// Generates a command deadline: usually none, otherwise just before, at or just after now.
    pub fn not_after(&mut self) -> Moment {
        let now = self.now.micros();
        match self.chance.below(40) {
            0 => Moment::from_micros(now - 1),
            1 | 2 => self.now,
            3 => Moment::from_micros(now + 1),
            _ => Moment::ZERO,
        }
    }

    /// Picks a reason, sometimes an empty one.
    pub fn reason<const MAX: usize>(&mut self) -> Text<MAX> {
        let reason = self.chance.one_of(["epidemia", "sin oxígeno", ""]);
        Text::new(reason).unwrap_or_default()
    }
}

/// Returns a role that may perform an operation, for operations that are restricted by role.
const fn suited(act: &Act) -> Option<Role> {
    match act {
        Act::PutPolicy(_)
        | Act::RaiseLevel(_)
        | Act::PutCalendar(_)
        | Act::EnterOrder(_)
        | Act::CountersignOrder(_)
        | Act::EndOrder(_) => Some(Role::Operator),
        Act::CloseConsentDispute(_) => Some(Role::Auditor),
        Act::GrantConsent(_)
        | Act::DisputeConsent(_)
        | Act::RevokeConsent(_)
        | Act::AnswerConsentRequest(_)
        | Act::DecideBooking(_) => Some(Role::Citizen),
        Act::ReleaseEnvelope(_)
        | Act::Correct(_)
        | Act::SetModality(_)
        | Act::Exchange(_)
        | Act::RecordDeath(_)
        | Act::Represent(_)
        | Act::SetIntake(_)
        | Act::PublishEnvelopeKey(_)
        | Act::AnswerOffer(_)
        | Act::AdvanceReferral(_) => Some(Role::Facility),
        Act::RequestReferral(_)
        | Act::JoinWaiting(_)
        | Act::TriageReferral(_)
        | Act::MakeOffers(_)
        | Act::ReviewBooking(_)
        | Act::CloseReferral(_)
        | Act::ReturnReferral(_) => Some(Role::Desk),
        _ => None,
    }
}

/// Returns the commitment that an operation refers to.
const fn subject(act: &Act) -> Option<CommitmentId> {
    match act {
        Act::Confirm(act) => Some(act.commitment),
        Act::Release(act) => Some(act.commitment),
        Act::Extend(act) => Some(act.commitment),
        Act::Attend(act) => Some(act.commitment),
        Act::SetModality(act) => Some(act.commitment),
        Act::Cancel(act) => Some(act.commitment),
        Act::CancelSeries(act) => Some(act.commitment),
        Act::TransferSeries(act) => Some(act.commitment),
        Act::Arrive(act) => Some(act.commitment),
        Act::Discharge(act) => Some(act.commitment),
        Act::Fulfil(act) => Some(act.commitment),
        Act::NoShow(act) => Some(act.commitment),
        Act::Transfer(act) => Some(act.commitment),
        Act::Dispute(act) => Some(act.commitment),
        Act::Exchange(act) => Some(act.one),
        Act::AttachEnvelope(act) => Some(act.commitment),
        Act::ShredEnvelope(act) => Some(act.commitment),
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
