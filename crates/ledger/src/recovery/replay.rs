//! Replays journal events onto the state when the raft log is no longer available.
//!
//! Events contain less data than the commands that caused them. Registrations, consents, policy
//! rules, referral progress and new facilities cannot be rebuilt from them; such events are skipped
//! and returned to the caller. Granted, changed and ended commitments are recovered.

use crate::events::read::ReadEvent;
use crate::events::{Event, EventKind};
use crate::ledger::Ledger;
use crate::limits::AGENDA_ID_RESTORE_GAP;
use crate::model::{
    AgendaId, Basis, BasisKind, CallerContext, Commitment, CommitmentExtras, CommitmentId,
    ConsentId, Moment, PackedExtras, PatientRecord, Person, PersonId, Place, Representation,
    Revision, Status,
};
use crate::operations::{
    BlockSlots, ConfirmCapacity, EndLogins, EndRepresentation, ErasePerson, MarkDifferent,
    MergePersons, PublishAgenda, RaiseLevel, WithdrawAgenda,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl Ledger {
    /// Replays one journal batch, which covers the revisions after the current one up to `last`.
    /// Returns the events that could not be replayed.
    pub fn replay<'a>(&mut self, events: &'a [Event], last: Revision) -> Vec<&'a Event> {
        let mut skipped = Vec::new();
        for same_revision in events.chunk_by(|item, next| item.revision == next.revision) {
            // Commitments that were granted by one command are replayed all together or not at all.
            let state = self.state();
            let grants = || same_revision.iter().filter(|event| is_grant(event));
            let all_grantable = grants().all(|event| state.can_replay_grant(event));
            for event in same_revision {
                let done = (all_grantable || !is_grant(event)) && self.replay_event(event);
                skipped.extend((!done).then_some(event));
            }
        }
        let state = self.state_mut();
        state.moment = events.last().map_or(state.moment, |event| event.moment.max(state.moment));
        state.revision = last;
        skipped
    }

    fn replay_event(&mut self, event: &Event) -> bool {
        // The emitted events are discarded, because the journal already has them.
        let mut discarded = Vec::new();
        let mut context = ApplyContext {
            state: self.state_mut(),
            events: &mut discarded,
            revision: event.revision,
            moment: event.moment,
            author: event.author,
            // Act on behalf of the event's person so that the ownership checks pass: the caller was
            // already authorised when the event first happened.
            caller: CallerContext {
                facility: event.caller_facility,
                person: event.kind.person(),
                ..CallerContext::NONE
            },
            policy: event.policy,
        };
        context.replay(event)
    }
}

const fn is_grant(event: &Event) -> bool {
    matches!(event.kind, EventKind::Granted { .. })
}

impl State {
    /// Whether the granted place exists and the grant has not been applied yet.
    fn can_replay_grant(&self, granted: &Event) -> bool {
        let EventKind::Granted { commitment, place, number, .. } = &granted.kind else {
            return false;
        };
        let exists = match place {
            Place::Bed(service) => {
                let service = self.services.get(u64::from(service.0));
                let ward = service.and_then(|service| service.ward.as_ref());
                ward.is_some_and(|ward| *number > ward.last_number)
            }
            Place::Slot(slot) => self.agenda_of(*slot).is_ok(),
        };
        exists && commitment.0 >= self.next_commitment
    }

    fn is_live(&self, id: CommitmentId) -> bool {
        self.commitments.get(id.0).is_some_and(|item| item.status.is_live())
    }
}

impl ApplyContext<'_> {
    /// Replays an event, and returns whether it was recovered.
    #[deny(clippy::wildcard_enum_match_arm)]
    fn replay(&mut self, event: &Event) -> bool {
        match &event.kind {
            EventKind::Granted { .. } => self.replay_grant(event),
            EventKind::Schedule(change) => self.apply_schedule_event(change.clone()),
            EventKind::AgendaPublished { service, agenda, shape, weekly } => {
                let publish = PublishAgenda { service: *service, shape: *shape };
                self.replay_publish(*agenda, &publish, weekly.is_some())
            }
            EventKind::Read(ReadEvent::CalendarPut { owner, calendar }) => {
                self.state.calendars.put(*owner, *calendar);
                true
            }
            any_event!(Diversion) => self.replay_diversion(event),
            any_event!(Catalogue) => {
                let operation = self.state.catalogue_operation(&event.kind);
                operation.is_some_and(|operation| operation.apply(self).is_ok())
            }
            EventKind::Staff(staff_event) => self.replay_staff_event(staff_event),
            EventKind::Details(details_event) => self.replay_details(details_event),
            EventKind::Care(care_event) => self.replay_care(care_event, event.facility),
            EventKind::ConsentReviewed { consent, review, .. } => {
                self.record_consent_review(*consent, *review)
            }
            EventKind::ConsentRevoked { consent, .. } => self.replay_revocation(*consent, event),
            // Nothing to replay: wards report again, timers fire again, and reads and denials exist
            // only in the journal.
            EventKind::CapacityProposed { .. }
            | EventKind::ClaimHeld { .. }
            | EventKind::BedsChanged { .. }
            | EventKind::Returned { .. }
            | EventKind::Overdue { .. }
            | EventKind::Denied { .. }
            | EventKind::EnvelopeReleased { .. }
            | EventKind::Disclosed { .. }
            | EventKind::Read(ReadEvent::ListRead { .. })
            | EventKind::Exported { .. } => true,
            EventKind::Corrected { commitment, ended, number, deadline, .. } => {
                let exists = self.state.find_commitment(*commitment).is_ok();
                if exists {
                    self.undo_status_change(*commitment, *ended, *number, *deadline);
                }
                exists
            }
            EventKind::Represented(_)
            | EventKind::RepresentationEnded(_)
            | EventKind::MarkedDifferent { .. }
            | EventKind::BookingReassigned { .. }
            | EventKind::PersonsMerged { .. }
            | EventKind::IdentificationUndone { .. }
            | EventKind::PersonDied { .. }
            | EventKind::PersonErased { .. } => self.replay_person_change(&event.kind),
            EventKind::EnvelopeShredded { commitment, .. } => {
                self.destroy_envelope(*commitment);
                true
            }
            EventKind::Booked { .. }
            | EventKind::Extended { .. }
            | EventKind::Arrived { .. }
            | EventKind::Disputed { .. }
            | EventKind::Ended { .. }
            | EventKind::Exchanged { .. }
            | EventKind::BasisChanged { .. }
            | EventKind::Undecided { .. } => self.replay_commitment_change(&event.kind),
            &EventKind::CapacityConfirmed { service, beds } => {
                ConfirmCapacity { service, beds }.apply(self).is_ok()
            }
            &EventKind::SlotsBlocked { agenda, first, count, blocked } => {
                BlockSlots { agenda, first, count, blocked }.apply(self).is_ok()
            }
            &EventKind::AgendaWithdrawn { agenda } => WithdrawAgenda { agenda }.apply(self).is_ok(),
            &EventKind::TokensRevoked { of } => EndLogins { author: of }.apply(self).is_ok(),
            &EventKind::LevelRaised { level } => RaiseLevel { to: level }.apply(self).is_ok(),
            // These events lack the data to rebuild their change.
            EventKind::PersonRegistered { .. }
            | EventKind::PersonLinked { .. }
            | EventKind::IdentityChangeProposed { .. }
            | EventKind::IdentityChangeDeclined { .. }
            | EventKind::AffiliationChanged { .. }
            | EventKind::CredentialChanged { .. }
            | EventKind::FeedApplied { .. }
            | EventKind::PersonUnlinked { .. }
            | EventKind::ConsentGranted { .. }
            | EventKind::ConsentRequested { .. }
            | EventKind::ConsentAnswered { .. }
            | EventKind::ConsentRequestExpired { .. }
            | EventKind::OrderEntered { .. }
            | EventKind::OrderCountersigned { .. }
            | EventKind::OrderEnded { .. }
            | EventKind::JustificationOwed { .. }
            | EventKind::Justified { .. }
            | EventKind::JustificationOverdue { .. }
            | EventKind::PolicyPut { .. }
            | EventKind::EnvelopeAttached { .. }
            | EventKind::Referral { .. } => false,
        }
    }

    fn replay_person_change(&mut self, kind: &EventKind) -> bool {
        match kind {
            EventKind::Represented(item) => item.record(self).is_ok(),
            &EventKind::MarkedDifferent { person, other, different } => {
                MarkDifferent { person, other, different }.apply(self).is_ok()
            }
            &EventKind::BookingReassigned { commitment, person } => {
                self.state.reassign_booking(commitment, person);
                true
            }
            EventKind::PersonsMerged { person, into } => self.replay_merge(*person, *into),
            EventKind::IdentificationUndone { person, .. } => self.replay_separation(*person),
            EventKind::PersonDied { person, mistake } => {
                self.replay_death(*person, mistake.is_some())
            }
            &EventKind::PersonErased { person } => ErasePerson { person }.apply(self).is_ok(),
            &EventKind::RepresentationEnded(Representation { person, representative, .. }) => {
                EndRepresentation { person, representative }.apply(self).is_ok()
            }
            _ => false,
        }
    }

    fn replay_revocation(&mut self, id: ConsentId, event: &Event) -> bool {
        let consents = &mut self.state.legal_bases.consents;
        consents.update(id.0, |consent| consent.revoked = event.moment).is_some()
    }

    fn replay_merge(&mut self, duplicate: PersonId, into: PersonId) -> bool {
        // A death that the merge passes on is journalled before the merge.
        let died = self.state.people.record(into).and_then(Person::death_time);
        let is_merged = MergePersons { duplicate, into }.merge(self).is_ok();
        if died == Some(self.moment) {
            self.state.update_identification(duplicate, |it| it.person_had_died = false);
        }
        is_merged
    }

    /// Undoes an identification. Its effects on bookings and details have events of their own.
    fn replay_separation(&mut self, patient: PersonId) -> bool {
        if self.state.people.record(patient).and_then(Person::merge).is_some() {
            return self.replay_undone_merge(patient);
        }

        let Some((person, _)) = self.state.split_record(patient) else { return false };
        self.revoke_links_about(patient);
        self.revoke_links_about(person);
        true
    }

    /// The journal says which bookings went back, but not which other later records did.
    fn replay_undone_merge(&mut self, duplicate: PersonId) -> bool {
        let merge = self.state.people.record(duplicate).and_then(Person::merge).cloned();
        let Some(merge) = merge else { return false };

        let later = self.state.records_since(&merge);
        self.state.split_merge(duplicate, &merge);
        for record in &merge.duplicate.records {
            if let PatientRecord::OwnReferral { referral } = *record
                && self.state.referrals.find(referral).is_ok()
            {
                self.state.update_referral(referral, |it| it.person = Some(duplicate));
            }
        }
        self.end_sessions_and_links(duplicate);
        self.end_sessions_and_links(merge.into);
        later.iter().all(|record| matches!(record, PatientRecord::OwnBooking { .. }))
    }

    /// Records or undoes a death. Its effects have events of their own.
    fn replay_death(&mut self, person: PersonId, is_undone: bool) -> bool {
        if is_undone {
            self.state.take_death_effects(person);
            self.state.clear_death(person);
        } else {
            self.note_death_effects(person);
        }
        let died = (!is_undone).then_some(self.moment);
        self.state.people.update(person, |record| record.set_death(died)).is_some()
    }

    /// Replays a `Granted` event, keeping the commitment's original ID and ward number. If the
    /// consent or order that it relied on was not recovered, the commitment gets a legal basis of
    /// kind `Kept` instead.
    fn replay_grant(&mut self, event: &Event) -> bool {
        let EventKind::Granted {
            commitment,
            place,
            number,
            group,
            booked,
            deadline,
            person,
            basis,
            transferred_from,
            reason,
            sender,
            agreed,
            visit,
            ..
        } = &event.kind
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
        let extras = CommitmentExtras {
            basis: basis.map(|basis| self.basis_for_replay(basis)),
            overcapacity: reason.clone(),
            transferred_from: *transferred_from,
            sender: *sender,
            agreed: *agreed,
            visit: visit.clone(),
            ..CommitmentExtras::default()
        };
        let former = transferred_from.and_then(|id| self.state.commitments.get(id.0));
        let author = former.map_or(event.author, |former| self.replacement_author(former));
        let granted = Commitment {
            place: *place,
            number: 0,
            status: if *booked { Status::Booked } else { Status::Held },
            group: *group,
            overdue: false,
            fencing: event.revision,
            deadline: *deadline,
            granted: event.moment,
            arrival_seconds: 0,
            person: *person,
            author,
            extras: (extras != CommitmentExtras::default()).then(|| PackedExtras::new(extras)),
        };
        self.grant(granted, true);
        true
    }

    /// Returns `basis` if the consent or countersigned order that it refers to exists in this
    /// state, or if it refers to neither. Otherwise returns a basis of kind `Kept`, so that the
    /// booking stays valid.
    fn basis_for_replay(&self, basis: Basis) -> Basis {
        let permissions = &self.state.legal_bases;
        let exists = match basis.kind {
            BasisKind::Consent => permissions.consents.get(basis.reference).is_some(),
            BasisKind::JudicialOrder => {
                let order = permissions.orders.get(basis.reference);
                order.is_some_and(|order| order.countersigned_by.is_some())
            }
            BasisKind::ConsentRequest | BasisKind::Emergency | BasisKind::Kept => true,
        };
        if exists { basis } else { self.basis_for_kept_booking(Some(&basis)) }
    }

    fn replay_publish(&mut self, agenda: AgendaId, publish: &PublishAgenda, weekly: bool) -> bool {
        let next = self.state.next_agenda;
        if agenda.0 < next {
            return self.set_agenda_weeks(agenda, publish.shape.rows);
        }
        let fits = (next..next.saturating_add(AGENDA_ID_RESTORE_GAP)).contains(&agenda.0);
        self.state.next_agenda = if fits { agenda.0 } else { next };
        // Skip the overlap check: it passed originally, but could fail here because the slots of a
        // new schedule overlap those that the same change removed.
        let facility =
            self.state.require_open_service(publish.service).map(|service| service.facility);
        let Ok(facility) = facility else { return false };
        if !fits || publish.validate_shape(self.moment).is_err() {
            return false;
        }
        self.publish_agenda((publish.service, facility), publish.shape, weekly);
        true
    }

    /// Accepts the offer whose hold became this booking, if there is one. An open offer would
    /// expire and give the place away.
    fn replay_acceptance(&mut self, booking: CommitmentId) {
        if let Some(id) = self.state.commitments.get(booking.0).and_then(Commitment::referral)
            && let Ok(referral) = self.state.referrals.find_open(id)
            && let Some(number) = referral.offer_for_hold(booking).map(|offer| offer.number)
        {
            self.mark_accepted(id, number, booking);
        }
    }

    fn replay_commitment_change(&mut self, kind: &EventKind) -> bool {
        let Some(id) = kind.commitment().filter(|id| self.state.is_live(*id)) else { return false };
        match kind {
            EventKind::Booked { deadline, crossing, .. } => {
                let basis = crossing.map(|crossing| self.basis_for_replay(crossing.basis));
                self.set_basis(id, basis);
                self.state.set_deadline(id, *deadline);
                self.state.commitments.update(id.0, |held| held.status = Status::Booked);
                self.state.index_by_person(id);
                self.replay_acceptance(id);
            }
            EventKind::Extended { deadline, .. } => {
                let fencing = self.revision;
                self.state.set_deadline(id, *deadline);
                self.state.commitments.update(id.0, |item| {
                    // Extending a booked bed does not change its fencing token.
                    if item.status == Status::Held {
                        item.fencing = fencing;
                    }
                });
            }
            EventKind::Arrived { crossing, time, .. } => {
                let basis = crossing.map(|crossing| self.basis_for_replay(crossing.basis));
                self.set_basis(id, basis);
                let place = self.state.commitments.update(id.0, |booking| {
                    booking.status = Status::Arrived;
                    booking.overdue = false;
                    booking.place
                });
                if matches!(place, Some(Place::Bed(_))) {
                    self.state.set_deadline(id, Moment::MAX);
                }
                self.on_arrival(id, *time);
            }
            EventKind::Disputed { reason, .. } => {
                self.state.commitments.update(id.0, |booking| {
                    booking.extras_mut().dispute.clone_from(reason);
                });
            }
            EventKind::BasisChanged { basis, .. } => {
                let basis = basis.map(|basis| self.basis_for_replay(basis));
                self.set_basis(id, basis);
            }
            EventKind::Exchanged { place, number, .. } if self.state.service_of(*place).is_ok() => {
                self.assign_bed(id, *place, *number);
            }
            EventKind::Undecided { deadline, .. } => self.await_patient_decision(id, *deadline),
            EventKind::Ended { ending, time, .. } => self.end_commitment_at(id, *ending, *time),
            _ => return false,
        }
        true
    }
}
