//! Enters a booking that a restore lost. It keeps its ID, so the patient's link and slip, and the
//! hospital's own record, stay valid. The new incarnation never assigns that ID.

use super::{ApplyContext, State};
use crate::events::EventKind;
use crate::limits::{RECOVERY_ITEM_SECONDS, RECOVERY_RETRIES_MAX};
use crate::model::{
    Action, Basis, BasisKind, CloseReason, Commitment, CommitmentId, Ending, GroupPosition, Moment,
    Place, RecoveryItem, RecoveryReason, RecoverySubject, ReferralId, ServiceId, SlotId, Status,
};
use crate::rejection::Rejection;
use alloc::vec::Vec;

impl State {
    /// Returns an item, as yet without a reason, for a booking of this service. `start` is `None`
    /// for a bed.
    pub fn booking_item(
        &self,
        commitment: CommitmentId,
        service: ServiceId,
        start: Option<Moment>,
        now: Moment,
    ) -> RecoveryItem {
        let until = start.unwrap_or(now.plus_seconds(RECOVERY_ITEM_SECONDS));
        let item = RecoveryItem::closed(RecoverySubject::AboutBooking { commitment }, until);
        self.item_at(service, RecoveryItem { start, ..item })
    }

    /// Returns an item, as yet without a reason, for a live booking.
    pub fn item_for(&self, id: CommitmentId, booking: &Commitment, now: Moment) -> RecoveryItem {
        let agenda = match booking.place {
            Place::Slot(slot) => self.agenda_of(slot).ok().map(|agenda| (agenda, slot.index)),
            Place::Bed(_) => None,
        };
        let Ok(service) = self.service_id_of(booking.place) else {
            unreachable!("a live commitment's place must exist")
        };

        let start = agenda.map(|(agenda, index)| agenda.shape.slot_start(index));
        RecoveryItem {
            practitioner: agenda.and_then(|(agenda, index)| agenda.practitioner(index)),
            person: booking.person,
            ..self.booking_item(id, service, start, now)
        }
    }

    /// Returns the place of a lost booking, if it has room. Quotas do not apply, because the
    /// booking met them when it was made.
    fn place_for(&self, item: &RecoveryItem, now: Moment) -> Result<Place, Rejection> {
        let id = self.service_of_item(item).ok_or(Rejection::UnknownService)?;
        let service = self.require_open_service(id)?;
        let booking = item.booking.as_deref();
        let is_overcapacity = booking.is_some_and(Commitment::is_overcapacity);

        let Some(start) = item.start else {
            let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
            let has_arrived = booking.is_some_and(|booking| booking.status == Status::Arrived);
            // Until the ward reports, nobody else can have been given the bed.
            if ward.current_report().is_some() && !has_arrived {
                Self::check_bed_capacity(service, now, is_overcapacity)?;
            }
            return Ok(Place::Bed(id));
        };

        let mut slots: Vec<SlotId> = Vec::new();
        for &agenda_id in service.agendas.iter() {
            let Some(agenda) = self.agendas.get(agenda_id.0.into()) else { continue };
            let Ok(index) = u16::try_from(agenda.shape.first_slot_from(start)) else { continue };
            let slot = SlotId { agenda: agenda_id, index };
            let is_match = agenda.has_slot(slot)
                && agenda.shape.slot_start(index) == start
                && item.practitioner.is_none_or(|it| agenda.practitioner(index) == Some(it));
            slots.extend(is_match.then_some(slot));
        }
        slots.sort_by_key(|slot| booking.is_none_or(|it| it.place != Place::Slot(*slot)));

        let mut rejection = Rejection::UnknownSlot;
        for slot in slots {
            match self.check_room(slot, is_overcapacity) {
                Ok(()) => return Ok(Place::Slot(slot)),
                Err(Rejection::Blocked) if rejection != Rejection::UnknownSlot => {}
                Err(other) => rejection = other,
            }
        }
        Err(rejection)
    }

    /// Rejects a listed appointment whose patient has had another one made in its service since the
    /// restore. That one probably replaces it, which only staff can tell.
    fn check_not_rebooked(&self, id: CommitmentId, item: &RecoveryItem) -> Result<(), Rejection> {
        let is_listed_appointment = item.reason.is_some() && item.start.is_some();
        let restoration = self.restorations.iter().find(|it| it.first > id.0);
        let Some((person, restoration)) =
            item.person.filter(|_| is_listed_appointment).zip(restoration)
        else {
            return Ok(());
        };

        let person = self.people.person(person).map_or(person, |(current, _)| current);
        let service = self.service_of_item(item);
        let is_replacement = |other: &CommitmentId| {
            let place = self.commitments.get(other.0).map(|booking| booking.place);
            other.0 >= restoration.first
                && place.and_then(|place| self.service_id_of(place).ok()) == service
        };
        let booking: Vec<_> =
            self.live_commitments_of_person(person).filter(is_replacement).collect();
        if booking.is_empty() { Ok(()) } else { Err(Rejection::SecondVisit { booking }) }
    }

    fn check_room(&self, slot: SlotId, is_overcapacity: bool) -> Result<(), Rejection> {
        let agenda = self.agenda_of(slot)?;
        let taken = agenda.taken.count_at(slot.index);
        let capacity = if is_overcapacity { u8::MAX } else { agenda.capacity(slot.index) };

        if agenda.is_blocked(slot.index) {
            Err(Rejection::Blocked)
        } else if taken >= capacity {
            Err(Rejection::Taken)
        } else if !is_overcapacity && agenda.is_practitioner_busy(slot.index) {
            Err(Rejection::PractitionerBusy)
        } else {
            Ok(())
        }
    }

    /// Returns a missing booking's item, and those of the missing bookings that were made with it.
    pub fn missing_group(&self, id: CommitmentId) -> Vec<RecoveryItem> {
        let booking = self.worklist.booking(id).and_then(|item| item.booking.as_deref());
        let ids: Vec<_> = booking.map_or(alloc::vec![id], |it| it.group_ids(id).collect());

        let items = ids.into_iter().filter_map(|member| self.worklist.booking(member));
        items.filter(|item| item.awaits_entry() && self.is_item_current(item)).cloned().collect()
    }
}

/// Returns the part of a booking that is valid in another incarnation.
pub(crate) fn portable(booking: &Commitment) -> Commitment {
    let mut copy = booking.clone();
    copy.overdue = false;
    if copy.extras.is_some() {
        let mut extras = copy.extras_mut();
        extras.basis = booking.effective_basis().copied();
        extras.decision_deadline = None;
        extras.referral = None;
        extras.referrals_closed_at = None;
    }
    copy
}

/// Returns why a booking stays on the worklist after this rejection.
pub(crate) fn reason_for(rejection: &Rejection) -> RecoveryReason {
    match rejection {
        Rejection::Taken | Rejection::PractitionerBusy => RecoveryReason::PlaceTaken,
        Rejection::SecondVisit { .. } => RecoveryReason::Rebooked,
        Rejection::PersonErased => RecoveryReason::NoBasis,
        _ if rejection.denial().is_some() => RecoveryReason::NoBasis,
        _ => RecoveryReason::NoPlace,
    }
}

impl ApplyContext<'_> {
    /// Enters all of these missing bookings, or none.
    pub fn enter_lost_group(&mut self, items: &[RecoveryItem]) -> Result<(), Rejection> {
        match items {
            [item] => self.enter_lost_booking(item),
            _ => self.atomically(|it| items.iter().try_for_each(|one| it.enter_lost_booking(one))),
        }
    }

    /// Enters the lost bookings of a service that lacked their slots, now that it has new ones.
    pub fn retry_lost_bookings(&mut self, service: ServiceId) {
        let Some(facility) = self.facility_of_service(service) else { return };
        let mut items = self.state.recovery_items_at(facility);
        items.retain(|item| {
            item.reason == Some(RecoveryReason::NoPlace)
                && self.state.service_of_item(item) == Some(service)
        });
        let subjects: Vec<_> = items.iter().map(|item| item.subject).collect();

        for subject in subjects.into_iter().take(RECOVERY_RETRIES_MAX) {
            let RecoverySubject::AboutBooking { commitment } = subject else { continue };
            let group = self.state.missing_group(commitment);
            if !group.is_empty() {
                self.enter_or_list(group);
            }
        }
    }

    /// Enters missing bookings, or else lists them with the reason. Returns whether it entered
    /// them.
    pub fn enter_or_list(&mut self, group: Vec<RecoveryItem>) -> bool {
        let Err(rejection) = self.enter_lost_group(&group) else { return true };

        let reason = Some(reason_for(&rejection));
        group.into_iter().for_each(|item| self.state.worklist.put(RecoveryItem { reason, ..item }));
        false
    }

    fn enter_lost_booking(&mut self, item: &RecoveryItem) -> Result<(), Rejection> {
        let RecoverySubject::AboutBooking { commitment: id } = item.subject else {
            return Err(Rejection::WrongKind);
        };
        let place = self.state.place_for(item, self.moment)?;
        self.state.check_not_rebooked(id, item)?;
        let mut booking = match item.booking.as_deref() {
            Some(booking) => Commitment { place, person: item.person, ..booking.clone() },
            None => self.anonymous_booking(place),
        };
        let basis = self.basis_for_lost_booking(id, &booking)?;

        let has_arrived = booking.status == Status::Arrived;
        booking.status = Status::Booked;
        booking.deadline = self.state.booking_deadline(place, self.moment, booking.arrival_seconds);
        if booking.extras.is_some() || basis.is_some() {
            let facilities = self.state.facilities.len();
            let mut extras = booking.extras_mut();
            extras.basis = basis;
            extras.sender.take_if(|sender| u64::from(sender.0) >= facilities);
        }
        let series = booking.series();
        let replaced = booking.extras().transferred_from;

        let next = core::mem::replace(&mut self.state.next_commitment, id.0);
        self.grant(booking, true);
        self.state.next_commitment = self.state.next_commitment.max(next);
        if let Some(series) = series {
            self.state.join_series(id, series);
        }
        if has_arrived {
            self.repeat_arrival(id);
        }
        if let Some(old) = replaced {
            self.replace_by_lost_booking(old, id);
        }

        // The hospital's own system knows the patient of a booking that the agent reported.
        let is_identified =
            item.booking.as_ref().is_some_and(|it| it.person.is_none()) || item.person.is_some();
        if is_identified {
            self.state.worklist.close(item);
        } else {
            let reason = Some(RecoveryReason::PatientUnknown);
            self.state.worklist.put(RecoveryItem { reason, booking: None, ..item.clone() });
        }
        Ok(())
    }

    fn anonymous_booking(&self, place: Place) -> Commitment {
        Commitment {
            place,
            number: 0,
            status: Status::Booked,
            group: GroupPosition { index: 0, count: 1 },
            overdue: false,
            fencing: self.revision,
            deadline: Moment::MAX,
            granted: self.moment,
            arrival_seconds: 0,
            person: None,
            author: self.author,
            extras: None,
        }
    }

    fn basis_for_lost_booking(
        &self,
        id: CommitmentId,
        booking: &Commitment,
    ) -> Result<Option<Basis>, Rejection> {
        if booking.person.is_none() {
            return Ok(None);
        }
        self.state.check_alive(booking.person)?;

        let current = booking.basis().copied();
        if self.state.legal_bases.policy().is_none() {
            // Nothing is checked without a policy, and the basis may refer to a lost record.
            return Ok(current.map(|lost| self.basis_for_kept_booking(Some(&lost))));
        }

        let needs_no_record = current.is_none_or(|basis| basis.kind == BasisKind::Kept);
        match self.check_basis(id, booking, Action::Book, current, None) {
            // An erasure leaves such bookings in force.
            Err(Rejection::PersonErased) if needs_no_record => Ok(current),
            // The patient is in the facility's care, whatever the ledger says.
            Err(_) if booking.status == Status::Arrived => {
                Ok(current.map(|lost| self.basis_for_kept_booking(Some(&lost))))
            }
            result => result,
        }
    }

    /// Records an arrival that was checked before the restore.
    pub fn repeat_arrival(&mut self, commitment: CommitmentId) {
        self.state.set_deadline(commitment, Moment::MAX);
        self.clear_pending_decision(commitment);
        self.state.commitments.update(commitment.0, |booking| {
            booking.status = Status::Arrived;
            booking.overdue = false;
        });

        let crossing = self.crossing(commitment);
        let time = None;
        let lacks_capability = None;
        let arrived = EventKind::Arrived { commitment, crossing, lacks_capability, time };
        self.emit(self.facility_of(commitment), arrived);
        self.on_arrival(commitment, time);
    }

    /// Completes the move that created a lost booking.
    fn replace_by_lost_booking(&mut self, old: CommitmentId, new: CommitmentId) {
        let Some(replaced) = self.state.commitments.get(old.0) else { return };
        if replaced.status.is_live() {
            self.detach_from_referral(old);
            self.end_commitment(old, Ending::Transferred);
        }
        self.record_replacement(old, new);
    }

    /// Closes a booking's referral, if it has one, and leaves the booking in force.
    fn detach_from_referral(&mut self, id: CommitmentId) {
        if let Some(referral) = self.state.commitments.get(id.0).and_then(Commitment::referral) {
            self.close_keeping_booking(referral, CloseReason::TakenElsewhere);
        }
    }

    /// Closes a referral without cancelling its booking.
    pub fn close_keeping_booking(&mut self, id: ReferralId, reason: CloseReason) {
        let linked = self.state.referrals.find(id).ok().and_then(|referral| referral.commitment);
        let booked = linked.filter(|linked| {
            self.state.commitments.get(linked.0).is_some_and(|it| it.status == Status::Booked)
        });
        if let Some(booking) = booked {
            self.state.update_referral(id, |referral| referral.commitment = None);
            self.link_referral(booking, None);
        }
        self.close_referral(id, reason);
    }
}
