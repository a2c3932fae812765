//! Changes the remaining visits of a series, and links a transferred booking to the one that
//! replaces it.

use crate::model::Model;
use ledger::model::{Booker, CommitmentId, Ending, Moment, Place, ServiceId, Status};
use ledger::operations::{CancelSeries, Transfer, TransferSeries};
use ledger::{Done, Rejection};

impl Model {
    /// Returns a slot's start time, or zero for a bed or a slot that no longer exists.
    pub(crate) fn slot_start_or_zero(&self, place: Place) -> Moment {
        let Place::Slot(slot) = place else { return Moment::ZERO };
        let agenda = self.agendas.get(&slot.agenda).filter(|item| item.has_slot(slot.index));
        agenda.map_or(Moment::ZERO, |agenda| agenda.slot_start(slot.index))
    }

    /// Returns a visit and the later visits of its series that have the same status, ordered by
    /// time.
    pub(crate) fn rest_of_series(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let own = &self.commitments[&id];
        let mut all: Vec<_> = self.commitments.keys().copied().collect();
        all.retain(|other| {
            let other = &self.commitments[other];
            own.extras.series.is_some()
                && (other.extras.series, other.status) == (own.extras.series, own.status)
        });
        all.sort_by_key(|item| self.slot_start_or_zero(self.commitments[item].place));
        all.into_iter().skip_while(|item| *item != id).collect()
    }

    fn changeable_visits(&self, id: CommitmentId) -> Result<Vec<(CommitmentId, Place)>, Rejection> {
        let booking = self.live_booking(id)?;
        if booking.extras.series.is_none() {
            return Err(Rejection::NotInSeries);
        } else if booking.status == Status::Arrived {
            return Err(Rejection::AlreadyArrived);
        }
        self.rest_of_series(id)
            .into_iter()
            .map(|item| Ok((item, self.authorised_commitment(item)?.place)))
            .collect()
    }

    pub(crate) fn cancel_series(&mut self, operation: &CancelSeries) -> Result<Done, Rejection> {
        let visits = self.changeable_visits(operation.commitment)?;
        visits.iter().for_each(|(id, _)| self.end_commitment(*id, Ending::Cancelled));
        let person = self.commitments[&operation.commitment].person;
        visits.iter().for_each(|(_, place)| self.offer_vacated_slot(person, *place));
        Ok(Done::Empty)
    }

    pub(crate) fn transfer_series(
        &mut self,
        operation: &TransferSeries,
    ) -> Result<Done, Rejection> {
        let visits = self.changeable_visits(operation.commitment)?;
        if let Err(unknown @ (Rejection::UnknownAgenda | Rejection::UnknownSlot)) =
            self.check_capacity(operation.place, &[], true)
        {
            return Err(unknown);
        }
        let service = self.service_of(operation.place).ok_or(Rejection::UnknownAgenda)?;
        self.appointment_service(service)?;
        let local = |place| {
            let start = self.slot_start_or_zero(place).micros().cast_signed();
            start + self.utc_offset(service, start)
        };
        let shift = local(operation.place) - local(visits[0].1);
        let mut order: Vec<_> = visits.iter().copied().enumerate().collect();
        if shift > 0 {
            order.reverse();
        }
        let mut after = self.clone();
        for (index, (commitment, place)) in order {
            let wanted = local(place) + shift;
            let utc = wanted - self.utc_offset(service, wanted - self.utc_offset(service, wanted));
            let starts = Moment::from_micros(utc.max(0).cast_unsigned());
            let candidates = match index {
                0 => vec![operation.place],
                _ => after.free_slots_at(service, starts, self.practitioner(operation.place)),
            };
            let booker = Booker { is_follow_up: index > 0, ..self.booker() };
            let booking = self.commitments[&commitment].clone();
            let transfer = Transfer {
                commitment,
                candidates,
                arrival_seconds: 0,
                routes: None,
                options: None,
            };
            after.move_single_booking(&transfer, &booking, booker, false).map_err(|reason| {
                match reason {
                    Rejection::Taken
                    | Rejection::Blocked
                    | Rejection::SlotBegun
                    | Rejection::OtherQuota
                    | Rejection::PractitionerBusy
                    | Rejection::SlotTwice { .. } => Rejection::SeriesBroken { starts },
                    reason => reason,
                }
            })?;
        }
        let person = self.commitments[&operation.commitment].person;
        visits.iter().for_each(|(_, place)| after.offer_vacated_slot(person, *place));
        let first = CommitmentId(self.next_commitment);
        *self = after;
        Ok(Done::Series { first, booked: u64::MAX >> (64 - visits.len()) })
    }

    /// Returns the UTC offset of a service's local time at a given time, in microseconds.
    fn utc_offset(&self, service: ServiceId, micros: i64) -> i64 {
        let timetable = self.services[&service].timetable.as_ref();
        let all = timetable.map_or(&[][..], |timetable| &timetable.horizon.offsets);
        let past = all.iter().rfind(|item| item.from.micros().cast_signed() <= micros.max(0));
        past.or(all.first()).map_or(0, |item| i64::from(item.seconds) * 1_000_000)
    }

    /// Returns the open slots with free capacity that start at `starts`, the preferred
    /// practitioner's first.
    pub(crate) fn free_slots_at(
        &self,
        service: ServiceId,
        starts: Moment,
        preferred: Option<u32>,
    ) -> Vec<Place> {
        let matching = self.slots_of(service).into_iter().filter(|(slot, time)| {
            let place = Place::Slot(*slot);
            let capacity = self.agendas[&slot.agenda].slot_capacity(slot.index);
            time.start == starts && !self.is_blocked(place) && self.live_count_at(place) < capacity
        });
        let (mut first, rest): (Vec<_>, Vec<_>) = matching
            .map(|(slot, _)| Place::Slot(slot))
            .partition(|place| preferred.is_some() && self.practitioner(*place) == preferred);
        first.extend(rest);
        first
    }

    /// Records `new` as the successor of the transferred booking `old`, and `old` as the origin of
    /// `new`. The new booking joins the old one's series, if any.
    pub(crate) fn link_successor(&mut self, old: CommitmentId, new: CommitmentId) {
        if self.level.0 >= 9 {
            let series = self.commitments[&old].extras.series;
            self.change_commitment(old, |item| item.extras.successor = Some(new));
            self.change_commitment(new, |item| {
                (item.extras.series, item.extras.transferred_from) = (series, Some(old))
            });
            self.move_studies(old, new);
        }
    }
}
