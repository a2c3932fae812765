//! Changing the rest of a series, and the links between moved bookings.

use crate::model::Model;
use ledger::model::{Booker, CommitmentId, Ending, Moment, Place, ServiceId, Status};
use ledger::operations::{CancelSeries, Transfer, TransferSeries};
use ledger::{Done, Refusal};

impl Model {
    /// Returns a slot's start time, or zero for a bed or a slot that no longer exists.
    pub(crate) fn start_or_zero(&self, place: Place) -> Moment {
        let Place::Slot(slot) = place else { return Moment::ZERO };
        let agenda = self.agendas.get(&slot.agenda).filter(|one| one.has(slot.index));
        agenda.map_or(Moment::ZERO, |agenda| agenda.begins(slot.index))
    }

    /// Returns a visit and the later ones of its series with the same status, ordered by time.
    pub(crate) fn rest_of(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let own = &self.commitments[&id];
        let mut all: Vec<_> = self.commitments.keys().copied().collect();
        all.retain(|other| {
            let other = &self.commitments[other];
            own.rare.series.0.is_some()
                && (other.rare.series, other.status) == (own.rare.series, own.status)
        });
        all.sort_by_key(|one| self.start_or_zero(self.commitments[one].place));
        all.into_iter().skip_while(|one| *one != id).collect()
    }

    fn changeable_rest(&self, id: CommitmentId) -> Result<Vec<(CommitmentId, Place)>, Refusal> {
        let booking = self.booked(id)?;
        if booking.rare.series.0.is_none() {
            return Err(Refusal::NotInSeries);
        } else if booking.status == Status::Arrived {
            return Err(Refusal::AlreadyArrived);
        }
        self.rest_of(id).into_iter().map(|one| Ok((one, self.theirs(one)?.place))).collect()
    }

    pub(crate) fn cancel_series(&mut self, act: &CancelSeries) -> Result<Done, Refusal> {
        let visits = self.changeable_rest(act.commitment)?;
        visits.iter().for_each(|(id, _)| self.end(*id, Ending::Cancelled));
        visits.iter().for_each(|(_, place)| self.offer_freed(*place));
        Ok(Done::Plain)
    }

    pub(crate) fn transfer_series(&mut self, act: &TransferSeries) -> Result<Done, Refusal> {
        let visits = self.changeable_rest(act.commitment)?;
        if let Err(unknown @ (Refusal::UnknownAgenda | Refusal::UnknownSlot)) =
            self.room(act.place, &[], true)
        {
            return Err(unknown);
        }
        let service = self.service_of(act.place).ok_or(Refusal::UnknownAgenda)?;
        self.clinic(service)?;
        let local = |place| {
            let start = self.start_or_zero(place).micros().cast_signed();
            start + self.offset(service, start)
        };
        let shift = local(act.place) - local(visits[0].1);
        let mut order: Vec<_> = visits.iter().copied().enumerate().collect();
        if shift > 0 {
            order.reverse();
        }
        let mut after = self.clone();
        for (index, (commitment, place)) in order {
            let wanted = local(place) + shift;
            let utc = wanted - self.offset(service, wanted - self.offset(service, wanted));
            let starts = Moment::from_micros(utc.max(0).cast_unsigned());
            let candidates = match index {
                0 => vec![act.place],
                _ => after.untaken_at(service, starts, self.practitioner(act.place)),
            };
            let (booker, booking) = (
                Booker { follows: index > 0, ..self.booker() },
                self.commitments[&commitment].clone(),
            );
            let transfer = Transfer { commitment, candidates, arrival_seconds: 0 };
            after.move_alone(&transfer, &booking, booker).map_err(|why| match why {
                Refusal::Taken
                | Refusal::Blocked
                | Refusal::SlotBegun
                | Refusal::OtherQuota
                | Refusal::PractitionerBusy
                | Refusal::SlotTwice { .. } => Refusal::SeriesBroken { starts },
                why => why,
            })?;
        }
        visits.iter().for_each(|(_, place)| after.offer_freed(*place));
        let first = CommitmentId(self.next_commitment);
        *self = after;
        Ok(Done::Series { first, booked: u64::MAX >> (64 - visits.len()) })
    }

    /// Returns the UTC offset of a service's local time at a given time, in microseconds.
    fn offset(&self, service: ServiceId, micros: i64) -> i64 {
        let timetable = self.services[&service].timetable.as_ref();
        let all = timetable.map_or(&[][..], |timetable| &timetable.horizon.offsets);
        let past = all.iter().rfind(|one| one.from.micros().cast_signed() <= micros.max(0));
        past.or(all.first()).map_or(0, |one| i64::from(one.seconds) * 1_000_000)
    }

    /// Returns the open slots with free capacity that start at `starts`, the preferred
    /// practitioner's first.
    pub(crate) fn untaken_at(
        &self,
        service: ServiceId,
        starts: Moment,
        preferred: Option<u32>,
    ) -> Vec<Place> {
        let then = self.slots_of(service).into_iter().filter(|(slot, time)| {
            let (place, room) = (Place::Slot(*slot), self.agendas[&slot.agenda].room(slot.index));
            time.start == starts && !self.is_blocked(place) && self.live_count_at(place) < room
        });
        let (mut first, rest): (Vec<_>, Vec<_>) = then
            .map(|(slot, _)| Place::Slot(slot))
            .partition(|place| preferred.is_some() && self.practitioner(*place) == preferred);
        first.extend(rest);
        first
    }

    /// Links a transferred booking and its successor to each other, and keeps them in the same
    /// series.
    pub(crate) fn link(&mut self, old: CommitmentId, new: CommitmentId) {
        if self.level.0 >= 9 {
            let series = self.commitments[&old].rare.series;
            self.change(old, |one| one.rare.successor.0 = Some(new));
            self.change(new, |one| {
                (one.rare.series, one.rare.transferred_from) = (series, Some(old))
            });
        }
    }
}
