//! Conflicts between a patient's commitments: no two holds of the same kind, and no accidental
//! double booking.
//!
//! A hold never blocks a booking, so an urgent need can always be booked directly. Holds made by
//! referrals follow a separate rule (`elsewhere.rs`) and neither block nor are blocked here: a
//! desk's hold must not delay a referral, and a desk cannot release a referral's hold.

use crate::limits::{DAILY_VISITS_MAX, NAMED_COMMITMENTS_MAX, SAME_DAY_SECONDS};
use crate::model::{
    Commitment, CommitmentId, Feature, Moment, Person, PersonId, Place, ServiceClass, SlotId,
    Status,
};
use crate::refusal::Refusal;
use crate::state::State;
use alloc::vec::Vec;

/// A place that a patient has booked, and the booking; `None` if the current command is taking it.
pub(crate) type Booked = (Place, Option<CommitmentId>);

/// A service class in which a patient has a hold, and the hold; `None` if the current command is
/// taking it.
pub(crate) type Kept = (ServiceClass, Option<CommitmentId>);

impl State {
    /// Returns a person's holds under all of their IDs. Holds past their deadline are excluded even
    /// if their timer has not fired.
    pub fn kept_for(&self, person: PersonId, now: Moment) -> Vec<Kept> {
        let kept = self.owned_by(person).filter_map(|id| {
            let hold = self.commitments.get(id.0).filter(|one| one.status == Status::Held)?;
            if hold.deadline <= now || hold.referral().is_some() {
                return None;
            }
            let (_, service) = self.service_of(hold.place).ok()?;
            Some((service.profile.kind.class(), Some(id)))
        });
        kept.collect()
    }

    /// Returns a person's bookings under all of their IDs, for conflict checks.
    pub fn booked_for(&self, person: PersonId) -> Vec<Booked> {
        if !self.level.supports(Feature::PatientConflicts) {
            return Vec::new();
        }
        let booked = self.owned_by(person).filter_map(|id| {
            let known = self.commitments.get(id.0)?;
            (known.status != Status::Held).then_some((known.place, Some(id)))
        });
        booked.collect()
    }

    /// Rejects a place that conflicts with any of these bookings, and lists the conflicts.
    pub fn no_clash(&self, place: Place, booked: &[Booked]) -> Result<(), Refusal> {
        let class = |place| self.service_of(place).map(|(_, service)| service.profile.kind.class());
        let clashing = |(other, _): &&Booked| {
            let alike = matches!(place, Place::Slot(_)) || class(place) == class(*other);
            alike && self.is_in_the_way(*other, place)
        };
        let clashes: Vec<_> = booked.iter().filter(clashing).map(|(_, id)| *id).collect();
        if clashes.is_empty() {
            return Ok(());
        }
        let mut booking: Vec<CommitmentId> = clashes.into_iter().flatten().collect();
        booking.sort_unstable();
        booking.truncate(NAMED_COMMITMENTS_MAX);
        Err(Refusal::HasAnother { booking })
    }

    /// Rejects a slot if these bookings already include the maximum number of visits to its service
    /// on that day. Slots that were booked together are one visit.
    pub fn within_daily_limit(&self, place: Place, booked: &[Booked]) -> Result<(), Refusal> {
        if booked.len() < DAILY_VISITS_MAX
            || matches!(place, Place::Bed(_))
            || !self.level.supports(Feature::DailyVisitLimit)
        {
            return Ok(());
        }
        let (service, start) = (self.service_at(place), self.start_of(place).seconds());
        let same_day = booked.iter().filter(|(other, _)| {
            self.service_at(*other) == service
                && self.start_of(*other).seconds().abs_diff(start) < SAME_DAY_SECONDS
        });
        let first_of_group = |id: CommitmentId| self.commitments.get(id.0)?.joined(id).next();
        let mut booking: Vec<_> = same_day.filter_map(|(_, id)| first_of_group((*id)?)).collect();
        booking.sort_unstable();
        booking.dedup();
        if booking.len() < DAILY_VISITS_MAX {
            return Ok(());
        }
        booking.truncate(NAMED_COMMITMENTS_MAX);
        Err(Refusal::TooManyVisits { booking })
    }

    /// Whether one patient cannot use both places: two beds, or two overlapping visits.
    pub(crate) fn is_in_the_way(&self, one: Place, other: Place) -> bool {
        let hours = |slot: SlotId| {
            let shape = &self.agenda_of(slot).ok()?.shape;
            let start = shape.slot_start(slot.index);
            Some((start, start.plus_seconds(u64::from(shape.length_seconds))))
        };
        match (one, other) {
            (Place::Bed(_), Place::Bed(_)) => true,
            (Place::Slot(one), Place::Slot(other)) => {
                let both = hours(one).zip(hours(other));
                both.is_some_and(|((from, until), (begins, ends))| begins < until && from < ends)
            }
            _ => false,
        }
    }

    /// Returns the patient's other commitments that conflict with this one, oldest first. Members
    /// of its own group are excluded.
    pub fn in_the_way(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let known = self.commitments.get(id.0);
        let Some((taken, person)) = known.and_then(|known| Some((known, known.person?))) else {
            return Vec::new();
        };
        let others = self.owned_by(person).filter(|other| {
            let known = self.commitments.get(other.0);
            let over = |one: &Commitment| one.status == Status::Held && one.deadline <= self.moment;
            !taken.joined(id).any(|joined| joined == *other)
                && known.is_some_and(|one| !over(one) && self.is_in_the_way(one.place, taken.place))
        });
        let mut others: Vec<CommitmentId> = others.take(NAMED_COMMITMENTS_MAX).collect();
        others.sort_unstable();
        others
    }

    /// Updates the per-person index after a commitment was granted or changed status.
    pub fn file(&mut self, id: CommitmentId) {
        let known = self.commitments.get(id.0);
        let Some((commitment, person)) = known.and_then(|one| Some((one, one.person?))) else {
            return;
        };
        if commitment.status.is_live() {
            self.owned.insert((person, id));
        } else {
            self.owned.remove(&(person, id));
        }
    }

    /// Returns a person's live holds and bookings, under all of their IDs.
    pub fn owned_by(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.numbers_of(person).flat_map(|number| {
            let from = self.owned.range((number, CommitmentId(0))..);
            from.take_while(move |(other, _)| *other == number).map(|(_, id)| *id)
        })
    }

    /// Returns all IDs of a person, given any one of them.
    fn numbers_of(&self, person: PersonId) -> impl Iterator<Item = PersonId> + use<'_> {
        let merged = self.people.record(person).and_then(Person::merged_into);
        self.people.numbers_of(merged.unwrap_or(person))
    }

    /// Rejects a second place in the same slot for a person. `takes` is set if the current command
    /// already takes one.
    pub fn no_second_visit(
        &self,
        place: Place,
        person: Option<PersonId>,
        takes: bool,
        now: Moment,
    ) -> Result<(), Refusal> {
        let (Place::Slot(slot), Some(person)) = (place, person) else { return Ok(()) };
        if !self.level.supports(Feature::PlaceProtection) {
            return Ok(());
        }
        let agenda = self.agenda_of(slot)?;
        let here = |id: &CommitmentId| {
            let known = self.commitments.get(id.0).filter(|known| known.place == place);
            known.is_some_and(|one| one.status != Status::Held || one.deadline > now)
        };
        let booking = if agenda.shape.capacity > 1 {
            self.owned_by(person).find(here)
        } else if agenda.taken.at(slot.index) > 0 {
            // The single-place slot is being filled over capacity.
            let whose = |id: &CommitmentId| self.commitments.get(id.0).and_then(|one| one.person);
            let theirs = |id: &CommitmentId| self.numbers_of(person).any(|n| whose(id) == Some(n));
            agenda.taken.ids().find(|id| here(id) && theirs(id))
        } else {
            None
        };
        if takes || booking.is_some() {
            return Err(Refusal::SlotTwice { booking: booking.into_iter().collect() });
        }
        Ok(())
    }

    /// Returns the class that a bed blocks for the other items of the same command. Slots block
    /// nothing, because they may belong together.
    pub fn kept_bed(&self, place: Place) -> Option<Kept> {
        let Place::Bed(service) = place else { return None };
        self.services.get(u64::from(service.0)).map(|service| (service.profile.kind.class(), None))
    }

    /// Rejects a place of a class that is already held, and names the oldest such hold.
    pub fn no_second(&self, place: Place, kept: &[Kept]) -> Result<(), Refusal> {
        if kept.is_empty() {
            return Ok(());
        }
        // The capacity check reports an unknown place.
        let Ok((_, service)) = self.service_of(place) else { return Ok(()) };
        let class = service.profile.kind.class();
        let same = kept.iter().filter(|(known, _)| *known == class).map(|(_, hold)| *hold);
        same.min().map_or(Ok(()), |hold| Err(Refusal::HoldsAnother { hold }))
    }
}
