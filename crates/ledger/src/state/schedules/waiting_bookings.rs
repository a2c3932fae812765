//! How a patient's bookings affect their entry on the waiting list of the same service.
//!
//! A single visit narrows the entry to earlier slots. The limit is computed from the live bookings,
//! so the entry widens again when the visit is cancelled or its slot is closed.

use crate::Scheduled;
use crate::limits::WAITER_NOTICE_SECONDS;
use crate::model::{
    CommitmentId, Ending, Feature, Moment, Place, ServiceId, SlotId, Status, Waiter,
};
use crate::state::{State, Step};
use alloc::vec::Vec;

impl State {
    /// Returns the patient's single visits that meet the need of their entry, as (start, booking,
    /// whether its slot is blocked). A visit that was imminent when they joined is for an earlier
    /// need.
    fn visits_of_waiter(
        &self,
        service: ServiceId,
        waiter: &Waiter,
    ) -> impl Iterator<Item = (Moment, CommitmentId, bool)> {
        let is_enabled = self.level.supports(Feature::LinkedWaitingLists);
        let owned = is_enabled.then(|| self.owned_by(waiter.person)).into_iter().flatten();
        owned.filter_map(move |id| {
            let visit = self.commitments.get(id.0).filter(|one| one.status != Status::Held)?;
            let Place::Slot(slot) = visit.place else { return None };
            let agenda = self.agenda_of(slot).ok().filter(|agenda| agenda.service == service)?;
            let start = agenda.shape.slot_start(slot.index);
            let is_related = visit.granted > waiter.since
                || start > waiter.since.plus_seconds(WAITER_NOTICE_SECONDS);
            let is_single = visit.joint.count == 1 && visit.series().is_none();
            (is_single && is_related && start >= waiter.earliest)
                .then(|| (start, id, agenda.blocked.contains(&slot.index)))
        })
    }

    /// Returns the time before which a slot must start to be useful to a waiting patient.
    pub fn wanted_until(&self, service: ServiceId, waiter: &Waiter) -> Moment {
        let open = self.visits_of_waiter(service, waiter).filter(|(.., is_closed)| !is_closed);
        open.map(|(start, ..)| start).fold(waiter.latest, Moment::min)
    }

    /// The booking that an offer starting at `offered` would replace: the patient's next one that
    /// is later or stranded.
    pub fn replaceable(
        &self,
        service: ServiceId,
        waiter: &Waiter,
        offered: Moment,
    ) -> Option<CommitmentId> {
        let visits = self.visits_of_waiter(service, waiter).filter(|&(start, id, is_closed)| {
            (is_closed || start > offered)
                && self.known(id).is_ok_and(|visit| visit.status == Status::Booked)
        });
        visits.min().map(|(_, id, _)| id)
    }

    /// The waiting-list offers of a service that can still be accepted, with their slots.
    pub fn open_offers(
        &self,
        service: ServiceId,
        now: Moment,
    ) -> impl Iterator<Item = (&Waiter, CommitmentId, SlotId)> {
        let is_enabled = self.level.supports(Feature::LinkedWaitingLists);
        let known = self.services.get(u64::from(service.0)).filter(|_| is_enabled);
        known.into_iter().flat_map(|known| known.waiters()).filter_map(move |waiter| {
            let hold = self.held_for(waiter, now)?;
            let Place::Slot(slot) = self.commitments.get(hold.0)?.place else { return None };
            Some((waiter, hold, slot))
        })
    }
}

impl Step<'_> {
    /// Updates the patient's entry after a booking that did not come from the list. The entry ends
    /// if no offer could replace the booking, and an offer that is no better goes to the next
    /// patient.
    pub fn booked_directly(&mut self, id: CommitmentId) {
        if self.state.waiting.is_empty() || !self.state.level.supports(Feature::LinkedWaitingLists)
        {
            return;
        }
        let Ok(booking) = self.state.known(id) else { return };
        let (Some(person), Place::Slot(_)) = (booking.person, booking.place) else { return };
        let Ok((service, known)) = self.state.service_of(booking.place) else { return };
        if known.waiters().is_empty() {
            return;
        }
        let start = self.state.start_of(booking.place);
        let waiter = self.state.waiter(known, person);
        let Some(waiter) = waiter.filter(|one| (one.earliest..one.latest).contains(&start)) else {
            return;
        };
        let ends = booking.joint.count > 1
            || booking.series().is_some()
            || start <= waiter.wants_from(self.moment);
        let hold = self.state.held_for(waiter, self.moment);
        let offer = hold.and_then(|hold| Some((hold, self.state.known(hold).ok()?.place)));
        let useless = offer.filter(|(_, place)| ends || start <= self.state.start_of(*place));

        if ends {
            self.scheduled(Scheduled::Left { service, person: waiter.person });
        }
        if let Some((hold, place)) = useless {
            self.end(hold, Ending::Released);
            self.pass_on(place);
        }
    }

    /// Lets an accepted offer replace the patient's later booking, if the caller may change it.
    pub(crate) fn replace_with_offer(
        &mut self,
        service: ServiceId,
        waiter: &Waiter,
        (offer, place): (CommitmentId, Place),
    ) {
        let later = self.state.replaceable(service, waiter, self.state.start_of(place));
        let Some((old, freed)) = later.and_then(|id| Some((id, self.owned(id).ok()?.place))) else {
            return;
        };
        self.moved(old, offer);
        self.end(old, Ending::Transferred);
        self.replaced(old, offer);
        self.pass_on(freed);
    }

    /// Withdraws the offers of slots that are about to be closed. They do not count against the
    /// patient's limit of offers.
    pub fn withdraw_offers(&mut self, service: ServiceId, closes: impl Fn(SlotId) -> bool) {
        let offers = self.state.open_offers(service, self.moment).filter(|offer| closes(offer.2));
        let offers: Vec<_> = offers.map(|(waiter, id, slot)| (waiter.clone(), id, slot)).collect();
        for (mut waiter, hold, slot) in offers {
            self.end(hold, Ending::Released);
            waiter.hold = None;
            waiter.offered.retain(|place| *place != Place::Slot(slot));
            self.scheduled(Scheduled::Waiting { service, waiter });
        }
    }
}
