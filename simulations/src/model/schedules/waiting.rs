//! How a patient's bookings and their waiting-list entries affect each other.

use crate::model::{Mistake, Model};
use ledger::model::{CommitmentId, Ending, Moment, Place, ServiceId, SlotId, Status, Waiter};

impl Model {
    /// Returns the waiting patient's single visits that satisfy their entry, ordered by time.
    fn visits_answering(
        &self,
        service: ServiceId,
        waiter: &Waiter,
    ) -> Vec<(Moment, CommitmentId, Place)> {
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let theirs = self.commitments.iter().filter(|(_, one)| {
            self.level.0 >= 9
                && matches!(
                    (one.status, one.place),
                    (Status::Booked | Status::Arrived, Place::Slot(_))
                )
                && one.person.map(whose) == Some(whose(waiter.person))
                && self.service_of(one.place) == Some(service)
                && (one.joint.count, one.rare.series.0) == (1, None)
                && self.begins(one.place) >= waiter.earliest
                && (one.granted > waiter.since
                    || self.begins(one.place) > waiter.since.plus_seconds(7_200))
        });
        let mut all: Vec<_> =
            theirs.map(|(id, one)| (self.begins(one.place), *id, one.place)).collect();
        all.sort_unstable();
        all
    }

    /// Returns the time before which a slot must start to be offered.
    pub(crate) fn wanted_until(&self, service: ServiceId, waiter: &Waiter) -> Moment {
        let mut visits = self.visits_answering(service, waiter).into_iter();
        let next = visits.find(|(.., place)| !self.is_blocked(*place));
        let next = next.filter(|_| !self.errs(Mistake::EntryNotNarrowed));
        next.map_or(waiter.latest, |(start, ..)| start.min(waiter.latest))
    }

    /// Handles a confirmed hold. A waiting-list offer ends its entry and replaces a later visit;
    /// any other is a direct booking.
    pub(crate) fn confirmed(&mut self, id: CommitmentId) {
        let place = self.commitments[&id].place;
        let Some(service) = self.service_of(place).filter(|_| !self.is_blocked(place)) else {
            return;
        };
        let Some(turn) = self.waiters(service).iter().position(|one| one.hold == Some(id)) else {
            return self.booked_directly(id);
        };
        let waiter = self.waiters(service).remove(turn);
        let later = self.visits_answering(service, &waiter).into_iter().find(|(start, old, at)| {
            self.commitments[old].status == Status::Booked
                && (*start > self.begins(place) || self.is_blocked(*at))
        });
        if let Some((_, old, freed)) = later.filter(|(_, old, _)| self.theirs(*old).is_ok()) {
            self.moved(old, id);
            self.end(old, Ending::Transferred);
            self.link(old, id);
            self.offer_freed(freed);
        }
    }

    pub(crate) fn booked_directly(&mut self, id: CommitmentId) {
        let booking = self.commitments[&id].clone();
        let (Some(person), Place::Slot(slot), 9..) = (booking.person, booking.place, self.level.0)
        else {
            return;
        };
        let (service, start) = (self.agendas[&slot.agenda].service, self.begins(booking.place));
        let Some(turn) = self.turn_of(service, person) else { return };
        let waiter = self.waiters(service)[turn].clone();
        if start < waiter.earliest || start >= waiter.latest {
            return;
        }
        let is_single = booking.joint.count == 1 && booking.rare.series.0.is_none();
        let goes_on = is_single && start > waiter.wants_from(self.moment);
        if !goes_on {
            self.waiters(service).remove(turn);
        }
        let Some(offer) = self.held_for_waiter(&waiter) else { return };
        let offered = self.commitments[&offer].place;
        if !goes_on || self.begins(offered) >= start {
            self.end(offer, Ending::Released);
            self.offer_freed(offered);
        }
    }

    /// Returns whether a hold is an open waiting-list offer, which a closure withdraws instead of
    /// stranding it.
    pub(crate) fn is_offer(&self, service: ServiceId, id: CommitmentId) -> bool {
        let mut waiters = self.services[&service].waiters.iter();
        self.level.0 >= 9 && waiters.any(|waiter| self.held_for_waiter(waiter) == Some(id))
    }

    pub(crate) fn withdraw_offers(&mut self, service: ServiceId, closed: impl Fn(SlotId) -> bool) {
        for turn in 0..self.waiters(service).len() {
            let hold = self.waiters(service)[turn].hold;
            let Some(hold) = hold.filter(|hold| self.is_offer(service, *hold)) else { continue };
            let place = self.commitments[&hold].place;
            if matches!(place, Place::Slot(slot) if closed(slot)) {
                self.end(hold, Ending::Released);
                let waiter = &mut self.waiters(service)[turn];
                waiter.hold = None;
                waiter.offered.retain(|offered| *offered != place);
            }
        }
    }
}
