//! Replays journal events onto the state when the raft log is no longer available.
//!
//! Events carry less than commands. Registrations, consents, policy rules, referral progress and
//! new facilities cannot be rebuilt from them; such events are skipped and returned to the caller.
//! Granted, changed and ended commitments are recovered.

use crate::events::read::Shown;
use crate::events::{Event, Happening};
use crate::ledger::Ledger;
use crate::limits::RESTORED_AGENDAS_SKIPPED;
use crate::model::{
    Added, AgendaId, Basis, BasisKind, Commitment, CommitmentId, Moment, Place, Presence, Rare,
    Revision, Status,
};
use crate::operations::command::Act;
use crate::operations::{
    BlockSlots, CloseFacility, CloseService, ConfirmCapacity, EndLogins, EndRepresentation,
    ErasePerson, MergeFacility, MergePersons, PublishAgenda, PutInstitution, RaiseLevel,
    ReopenFacility, ReopenService, SetIntake, WithdrawAgenda,
};
use crate::state::{State, Step};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Ledger {
    /// Replays one journal batch, which covers the revisions after the current one up to `last`.
    /// Returns the events that could not be replayed.
    pub fn redo<'a>(&mut self, events: &'a [Event], last: Revision) -> Vec<&'a Event> {
        let mut left = Vec::new();
        for together in events.chunk_by(|one, next| one.revision == next.revision) {
            // Replay a group of grants entirely or not at all.
            let state = self.state();
            let grants = || together.iter().filter(|event| is_grant(event));
            let whole = grants().all(|event| state.has_place_for(event));
            for event in together {
                let done = (whole || !is_grant(event)) && self.redo_one(event);
                left.extend((!done).then_some(event));
            }
        }
        let state = self.state_mut();
        state.moment = events.last().map_or(state.moment, |event| event.moment.max(state.moment));
        state.revision = last;
        left
    }

    fn redo_one(&mut self, event: &Event) -> bool {
        let act = self.act_of(&event.happening);
        // The emitted events are discarded, because the journal already has them.
        let mut told = Vec::new();
        let mut step = Step {
            state: self.state_mut(),
            events: &mut told,
            revision: event.revision,
            moment: event.moment,
            author: event.author,
            // The caller was authorised when the event first happened.
            presence: Presence {
                facility: event.office,
                person: Added(event.happening.person()),
                ..Presence::NONE
            },
            policy: event.policy,
        };
        match act {
            Some(act) => act.apply(&mut step).is_ok(),
            None => step.redo(event),
        }
    }

    /// Returns the operation that produces this event, if the event has all of its data.
    fn act_of(&self, happening: &Happening) -> Option<Act> {
        Some(match happening {
            Happening::InstitutionPut { code, institution } => {
                let (code, institution) = (*code, institution.clone());
                Act::PutInstitution(PutInstitution { code, institution })
            }
            Happening::FacilityClosed { clues } => {
                Act::CloseFacility(CloseFacility { facility: self.resolve(clues)? })
            }
            Happening::FacilityReopened { clues } => {
                Act::ReopenFacility(ReopenFacility { facility: self.resolve(clues)? })
            }
            Happening::FacilityMerged { clues, into } => {
                Act::MergeFacility(MergeFacility { duplicate: self.resolve(clues)?, into: *into })
            }
            Happening::ServiceClosed { service } => {
                Act::CloseService(CloseService { service: *service })
            }
            Happening::ServiceReopened { service } => {
                Act::ReopenService(ReopenService { service: *service })
            }
            Happening::CapacityConfirmed { service, beds } => {
                Act::ConfirmCapacity(ConfirmCapacity { service: *service, beds: *beds })
            }
            Happening::IntakeSet { service, intake } => {
                Act::SetIntake(SetIntake { service: *service, intake: *intake })
            }
            Happening::SlotsBlocked { agenda, first, count, blocked } => {
                let (agenda, first, count, blocked) = (*agenda, *first, *count, *blocked);
                Act::BlockSlots(BlockSlots { agenda, first, count, blocked })
            }
            Happening::AgendaWithdrawn { agenda } => {
                Act::WithdrawAgenda(WithdrawAgenda { agenda: *agenda })
            }
            Happening::LoginsEnded { of } => Act::EndLogins(EndLogins { author: *of }),
            Happening::LevelRaised { level } => Act::RaiseLevel(RaiseLevel { to: *level }),
            Happening::PersonErased { person } => Act::ErasePerson(ErasePerson { person: *person }),
            Happening::Represented(one) => Act::Represent(*one),
            Happening::RepresentationEnded(one) => {
                let (person, representative) = (one.person, one.representative);
                Act::EndRepresentation(EndRepresentation { person, representative })
            }
            Happening::PersonsMerged { person, into } => {
                Act::MergePersons(MergePersons { duplicate: *person, into: *into })
            }
            _ => return None,
        })
    }
}

const fn is_grant(event: &Event) -> bool {
    matches!(event.happening, Happening::Granted { .. })
}

impl State {
    /// Whether the granted place exists and the grant has not been applied yet.
    fn has_place_for(&self, granted: &Event) -> bool {
        let Happening::Granted { commitment, place, number, .. } = &granted.happening else {
            return false;
        };
        let known = match place {
            Place::Bed(service) => {
                let service = self.services.get(u64::from(service.0));
                let ward = service.and_then(|service| service.ward.as_ref());
                ward.is_some_and(|ward| *number > ward.last_number)
            }
            Place::Slot(slot) => self.agenda_of(*slot).is_ok(),
        };
        known && commitment.0 >= self.next_commitment
    }

    fn is_live(&self, id: CommitmentId) -> bool {
        self.commitments.get(id.0).is_some_and(|one| one.status.is_live())
    }
}

impl Step<'_> {
    fn redo(&mut self, event: &Event) -> bool {
        match &event.happening {
            Happening::Granted { .. } => self.grant_again(event),
            Happening::Scheduled(what) => self.scheduled(what.clone()),
            Happening::AgendaPublished { service, agenda, shape, weekly } => {
                let again = PublishAgenda { service: *service, shape: *shape };
                self.publish_again(*agenda, &again, weekly.0.is_some())
            }
            Happening::Shown(Shown::CalendarPut { owner, calendar }) => {
                self.state.calendars.put(*owner, *calendar);
                true
            }
            Happening::ConsentReviewed { consent, review, .. } => {
                self.review_consent(*consent, *review)
            }
            Happening::ConsentRevoked { consent, .. } => {
                let revoked = self.state.permissions.consents.update(consent.0, |consent| {
                    consent.revoked = event.moment;
                });
                revoked.is_some()
            }
            // Nothing to replay: wards report again, timers fire again, and reads and denials exist
            // only in the journal.
            Happening::CapacityProposed { .. }
            | Happening::ClaimHeld { .. }
            | Happening::BedsChanged { .. }
            | Happening::Returned { .. }
            | Happening::Overdue { .. }
            | Happening::Denied { .. }
            | Happening::EnvelopeReleased { .. }
            | Happening::Disclosed { .. }
            | Happening::Shown(Shown::ListRead { .. })
            | Happening::HandedOut { .. } => true,
            Happening::Corrected { commitment, ended, number, deadline, .. } => {
                let known = self.state.known(*commitment).is_ok();
                if known {
                    self.take_back(*commitment, *ended, *number, *deadline);
                }
                known
            }
            Happening::Exchanged { commitment, place, number, .. } => {
                let known =
                    self.state.is_live(*commitment) && self.state.service_of(*place).is_ok();
                if known {
                    self.lie(*commitment, *place, *number);
                }
                known
            }
            Happening::PersonDied { person, mistake } => {
                let died = mistake.is_none().then_some(event.moment);
                self.state.people.update(*person, |known| known.put_death(died)).is_some()
            }
            Happening::EnvelopeShredded { commitment, .. } => {
                self.shred(*commitment);
                true
            }
            other => match other.commitment().filter(|id| self.state.is_live(*id)) {
                Some(id) => self.change_again(id, other),
                None => false,
            },
        }
    }

    /// Replays a grant with its original IDs. If its legal basis is missing, the commitment is
    /// marked as kept.
    fn grant_again(&mut self, event: &Event) -> bool {
        let Happening::Granted {
            commitment,
            place,
            number,
            joint,
            booked,
            deadline,
            person,
            basis,
            transferred_from,
            reason,
            ..
        } = &event.happening
        else {
            return false;
        };
        self.state.next_commitment = commitment.0;
        if let Place::Bed(service) = place {
            self.state.services.update(u64::from(service.0), |service| {
                if let Some(ward) = &mut service.ward {
                    ward.last_number = number - 1;
                }
            });
        }
        let rare = Rare {
            basis: basis.map(|basis| self.standing(basis)),
            overcapacity: reason.clone(),
            transferred_from: *transferred_from,
            ..Rare::default()
        };
        let granted = Commitment {
            place: *place,
            number: 0,
            status: if *booked { Status::Booked } else { Status::Held },
            joint: *joint,
            overdue: false,
            fencing: event.revision,
            deadline: *deadline,
            granted: event.moment,
            arrival_seconds: 0,
            person: *person,
            author: event.author,
            rare: (rare != Rare::default()).then(|| Arc::new(rare)),
        };
        self.take(granted, true);
        true
    }

    /// Returns `basis` if it exists in this state, otherwise a `Kept` basis.
    fn standing(&self, basis: Basis) -> Basis {
        let permissions = &self.state.permissions;
        let here = match basis.kind {
            BasisKind::Consent => permissions.consents.get(basis.reference).is_some(),
            BasisKind::JudicialOrder => {
                let order = permissions.orders.get(basis.reference);
                order.is_some_and(|order| order.countersigned.is_some())
            }
            BasisKind::ConsentRequest | BasisKind::Emergency | BasisKind::Kept => true,
        };
        if here { basis } else { self.kept(Some(&basis)) }
    }

    fn publish_again(&mut self, agenda: AgendaId, again: &PublishAgenda, weekly: bool) -> bool {
        let next = self.state.next_agenda;
        if agenda.0 < next {
            return self.set_rows(agenda, again.shape.rows);
        }
        let fits = (next..next.saturating_add(RESTORED_AGENDAS_SKIPPED)).contains(&agenda.0);
        self.state.next_agenda = if fits { agenda.0 } else { next };
        // Skip the overlap check, which passed originally: a new schedule overlaps the slots that
        // it dropped.
        let facility = self.state.open_service(again.service).map(|service| service.facility);
        let facility = facility.ok().filter(|_| fits && again.judge_shape(self.moment).is_ok());
        facility
            .map(|facility| self.publish((again.service, facility), again.shape, weekly))
            .is_some()
    }

    fn change_again(&mut self, id: CommitmentId, happening: &Happening) -> bool {
        match happening {
            Happening::Booked { deadline, crossing, .. } => {
                let basis = crossing.map(|crossing| self.standing(crossing.basis));
                self.rebase(id, basis);
                self.state.set_deadline(id, *deadline);
                self.state.commitments.update(id.0, |held| held.status = Status::Booked);
                self.state.file(id);
            }
            Happening::Extended { deadline, .. } => {
                let fencing = self.revision;
                self.state.set_deadline(id, *deadline);
                self.state.commitments.update(id.0, |one| {
                    // Extending a booked bed does not change its fencing token.
                    if one.status == Status::Held {
                        one.fencing = fencing;
                    }
                });
            }
            Happening::Arrived { crossing, .. } => {
                let basis = crossing.map(|crossing| self.standing(crossing.basis));
                self.rebase(id, basis);
                let place = self.state.commitments.update(id.0, |booking| {
                    booking.status = Status::Arrived;
                    booking.overdue = false;
                    booking.place
                });
                if matches!(place, Some(Place::Bed(_))) {
                    self.state.set_deadline(id, Moment::MAX);
                }
                self.reached(id);
            }
            Happening::Disputed { reason, .. } => {
                self.state.commitments.update(id.0, |booking| {
                    booking.rare_mut().dispute.clone_from(reason);
                });
            }
            Happening::BasisChanged { basis, .. } => {
                let basis = basis.map(|basis| self.standing(basis));
                self.rebase(id, basis);
            }
            Happening::Undecided { deadline, .. } => self.undecided(id, *deadline),
            Happening::Ended { ending, .. } => self.end(id, *ending),
            _ => return false,
        }
        true
    }
}
