//! When a patient's need ends, all referrals and holds for it end too, whichever caller made them.

use crate::events::Happening;
use crate::model::{
    CloseReason, Commitment, CommitmentId, Ending, Feature, Need, PersonId, Place, Referral,
    ReferralId, ServiceId, Stage, Status,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

impl State {
    /// Rejects if the person has died.
    pub fn living(&self, person: Option<PersonId>) -> Result<(), Refusal> {
        let known = person.and_then(|id| self.people.person(id).ok());
        match known {
            Some((_, known)) if known.has_died() => Err(Refusal::PersonDied),
            _ => Ok(()),
        }
    }

    /// Whether a bed of this service meets the need.
    fn meets(&self, id: ServiceId, need: &Need) -> bool {
        let service = self.services.get(u64::from(id.0));
        let facility = service.and_then(|known| self.facilities.get(u64::from(known.facility.0)));
        let level = facility.map(|facility| facility.profile.level as u8);
        service.is_some_and(|known| need.suits_kind(known.profile.kind))
            && level.is_some_and(|level| level >= need.level as u8)
    }
}

impl Step<'_> {
    /// Handles a patient's arrival in, or transfer to, a bed. Ends their other referrals and holds
    /// for such a bed; needs that the bed does not meet continue.
    pub fn bedded(&mut self, booking: CommitmentId) {
        let known = self.state.commitments.get(booking.0);
        let Some(&Commitment { place: Place::Bed(service), person: Some(person), .. }) = known
        else {
            return;
        };
        let own = known.and_then(Commitment::referral);
        let class = self.state.services.get(u64::from(service.0)).map(|s| s.profile.kind.class());
        let kept = self.state.kept_for(person, self.moment).into_iter();
        let kept = kept.filter(|(kind, _)| Some(*kind) == class);
        let holds = kept.filter_map(|(_, hold)| hold).collect();
        let met = |state: &State, id, known: &Referral| {
            known.stage < Stage::Arrived && Some(id) != own && state.meets(service, &known.need)
        };
        self.nothing_sought(person, CloseReason::TakenElsewhere, met, holds);
    }

    /// Records a death. Closes the person's referrals, releases their holds and cancels their
    /// future bookings.
    pub fn died(&mut self, person: PersonId) {
        let known = self.state.people.person(person).ok();
        let living = known.filter(|(_, known)| !known.has_died()).map(|(id, _)| id);
        if let Some(person) =
            living.filter(|_| self.state.level.supports(Feature::PatientConflicts))
        {
            let now = self.moment;
            self.state.people.update(person, |known| known.put_death(Some(now)));
            self.happened(None, Happening::PersonDied { person, mistake: None });
        }
        // A visit that has already started may have taken place.
        let ahead = self.state.owned_by(person).filter_map(|id| {
            let known = self.state.commitments.get(id.0)?;
            let start = self.slot_start(known.place);
            start.is_none_or(|start| start > self.moment).then_some((start, id, known.place))
        });
        let mut ahead: Vec<_> = ahead.collect();
        let kept = self.state.kept_for(person, self.moment).into_iter();
        let holds = kept.filter_map(|(_, hold)| hold).collect();
        self.nothing_sought(person, CloseReason::Died, |_, _, _| true, holds);
        if !self.state.level.supports(Feature::CancelOnDeath) {
            return;
        }
        ahead.sort_unstable();
        for (_, id, _) in &ahead {
            if self.state.known(*id).is_ok_and(|known| known.status == Status::Booked) {
                self.end(*id, Ending::Cancelled);
            }
        }
        ahead.iter().for_each(|(.., place)| self.pass_on(*place));
    }

    /// Closes the person's open referrals that match `over`, and releases these holds with their
    /// groups.
    fn nothing_sought(
        &mut self,
        person: PersonId,
        reason: CloseReason,
        over: impl Fn(&State, ReferralId, &Referral) -> bool,
        mut holds: Vec<CommitmentId>,
    ) {
        if !self.state.level.supports(Feature::PlaceProtection) {
            return;
        }
        let person = self.state.people.person(person).map_or(person, |(now, _)| now);
        let state = &*self.state;
        let open = state.referrals.of(person).filter(|(id, known)| over(state, *id, known));
        let open: Vec<ReferralId> = open.map(|(id, _)| id).collect();
        open.into_iter().for_each(|id| self.close_referral(id, reason));
        holds.sort_unstable();
        for hold in holds {
            let known = self.state.commitments.get(hold.0);
            for one in known.into_iter().flat_map(|known| known.joined(hold)).collect::<Vec<_>>() {
                if self.state.known(one).is_ok_and(|known| known.status == Status::Held) {
                    self.end(one, Ending::Released);
                }
            }
        }
    }
}
