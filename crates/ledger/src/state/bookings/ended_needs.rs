//! When a patient no longer needs a place (they got a bed, or died), ends the referrals and holds
//! for that need, whichever caller made them.

use crate::events::EventKind;
use crate::model::{
    CloseReason, Commitment, CommitmentId, Ending, Feature, Need, PersonId, Place, Referral,
    ReferralId, ServiceId, Stage, Status,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Rejects if the person has died.
    pub fn check_alive(&self, person: Option<PersonId>) -> Result<(), Rejection> {
        let record = person.and_then(|id| self.people.person(id).ok());
        match record {
            Some((_, record)) if record.has_died() => Err(Rejection::PersonDied),
            _ => Ok(()),
        }
    }

    /// Rejects if the person has died, at the levels that check this before the legal basis.
    pub fn check_alive_before_basis(&self, person: Option<PersonId>) -> Result<(), Rejection> {
        if self.level.supports(Feature::DeathPrivacy) { Ok(()) } else { self.check_alive(person) }
    }

    /// Whether a bed of this service meets the need.
    pub fn meets_need(&self, id: ServiceId, need: &Need) -> bool {
        let service = self.services.get(u64::from(id.0));
        let facility = service.and_then(|record| self.facilities.get(u64::from(record.facility.0)));
        let level = facility.map(|facility| facility.profile.level as u8);
        service.is_some_and(|record| need.suits_kind_at(record.profile.kind, self.level))
            && level.is_some_and(|level| level >= need.level as u8)
    }
}

impl ApplyContext<'_> {
    /// Handles a patient's arrival in, or transfer to, a bed. Ends the patient's other referrals
    /// and holds for the same kind of bed. Referrals for care that this bed does not provide stay
    /// open, as do an incident's, whose patient may have been misidentified. For the same reason,
    /// an identified casualty's bed ends only the referrals of its own sender.
    pub fn on_bed_occupied(&mut self, booking: CommitmentId) {
        let record = self.state.commitments.get(booking.0);
        let Some(&Commitment { place: Place::Bed(service), person: Some(person), .. }) = record
        else {
            return;
        };
        let own_referral = record.and_then(Commitment::referral);
        let class = self.state.services.get(u64::from(service.0)).map(|s| s.profile.kind.class());
        let held = self.state.held_service_classes(person, self.moment).into_iter();
        let is_casualty = own_referral.and_then(|id| self.state.identified_casualty(id)).is_some();
        let held = held.filter(|(kind, _)| Some(*kind) == class && !is_casualty);
        let holds = held.filter_map(|(_, hold)| hold).collect();
        let met = |state: &State, id, record: &Referral| {
            record.stage < Stage::Arrived
                && Some(id) != own_referral
                && state.meets_need(service, &record.need)
                && record.incident().is_none()
                && own_referral.is_none_or(|own| !state.may_be_different_patients(own, id))
        };
        self.close_referrals_and_holds(person, CloseReason::TakenElsewhere, met, holds);
    }

    /// Records a death. Closes the person's referrals, releases their holds, and cancels their
    /// future bookings, waiting-list entries and prescription lines.
    pub fn on_death(&mut self, person: PersonId) {
        self.note_death_effects(person);
        let record = self.state.people.person(person).ok();
        let alive = record.filter(|(_, record)| !record.has_died()).map(|(id, _)| id);
        if let Some(person) = alive
            && self.state.level.supports(Feature::PatientConflicts)
        {
            let now = self.moment;
            self.revoke_links_of_representative(person);
            self.state.device_sessions.remove_of_person(person);
            self.state.people.update(person, |record| record.set_death(Some(now)));
            self.emit(None, EventKind::PersonDied { person, mistake: None });
            self.cancel_lines_of(person);
            self.leave_waiting_lists(person);
        }
        // Leave out visits that have already started, because they may have taken place.
        let mut upcoming: Vec<_> = self
            .state
            .live_commitments_of_person(person)
            .filter_map(|id| {
                let record = self.state.commitments.get(id.0)?;
                let start = self.slot_start(record.place);
                start.is_none_or(|start| start > self.moment).then_some((start, id, record.place))
            })
            .collect();
        let held = self.state.held_service_classes(person, self.moment).into_iter();
        let holds = held.filter_map(|(_, hold)| hold).collect();
        self.close_referrals_and_holds(person, CloseReason::Died, |_, _, _| true, holds);
        if !self.state.level.supports(Feature::CancelOnDeath) {
            return;
        }
        upcoming.sort_unstable();
        for (_, id, _) in &upcoming {
            if self.state.find_commitment(*id).is_ok_and(|record| record.status == Status::Booked) {
                self.end_commitment(*id, Ending::Cancelled);
            }
        }
        upcoming.iter().for_each(|(.., place)| self.offer_to_waiting_list(*place));
    }

    /// Closes a referral. If its patient died, also records the death.
    pub fn close_referral_as_reported(&mut self, id: ReferralId, reason: CloseReason) {
        let person = self.state.referrals.records.get(id.0).and_then(|referral| referral.person);
        let (CloseReason::Died, Some(person)) = (reason, person) else {
            return self.close_referral(id, reason);
        };
        if let Some(casualty) = self.state.identified_casualty(id) {
            self.note_casualty_death(casualty);
        }
        self.note_death_effects(person);
        self.close_referral(id, reason);
        self.on_death(person);
    }

    /// Closes the person's open referrals that match `should_close`, and releases these holds with
    /// their groups.
    fn close_referrals_and_holds(
        &mut self,
        person: PersonId,
        reason: CloseReason,
        should_close: impl Fn(&State, ReferralId, &Referral) -> bool,
        mut holds: Vec<CommitmentId>,
    ) {
        if !self.state.level.supports(Feature::PlaceProtection) {
            return;
        }
        let person = self.state.people.person(person).map_or(person, |(now, _)| now);
        let state = &*self.state;
        let open: Vec<ReferralId> = state
            .referrals
            .open_referrals_of(person)
            .filter(|(id, record)| should_close(state, *id, record))
            .map(|(id, _)| id)
            .collect();
        open.into_iter().for_each(|id| self.close_referral(id, reason));
        holds.sort_unstable();
        for hold in holds {
            let record = self.state.commitments.get(hold.0);
            for member in
                record.into_iter().flat_map(|record| record.group_ids(hold)).collect::<Vec<_>>()
            {
                if self
                    .state
                    .find_commitment(member)
                    .is_ok_and(|record| record.status == Status::Held)
                {
                    self.end_commitment(member, Ending::Released);
                }
            }
        }
    }
}
