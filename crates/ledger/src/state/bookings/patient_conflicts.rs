//! Conflicts between a patient's commitments: no two holds of the same kind, and no accidental
//! double booking.
//!
//! A hold never blocks a booking, so an urgent need can always be booked directly. Holds made by
//! referrals follow a separate rule (`competing_referrals.rs`) and neither block nor are blocked
//! here: a desk's hold must not delay a referral, and a desk cannot release a referral's hold.

use crate::limits::{DAILY_VISITS_MAX, LISTED_CONFLICTS_MAX, SAME_DAY_SECONDS};
use crate::model::{
    Commitment, CommitmentId, Feature, Moment, Person, PersonId, Place, ServiceClass, ServiceId,
    SlotId, Status,
};
use crate::rejection::Rejection;
use crate::state::State;
use alloc::vec::Vec;

/// A place that a patient has booked, and the booking's ID. The ID is `None` if the current command
/// is taking the place.
pub(crate) type BookedPlace = (Place, Option<CommitmentId>);

/// A service class in which a patient has a hold, and the hold's ID. The ID is `None` if the
/// current command is creating the hold.
pub(crate) type HeldServiceClass = (ServiceClass, Option<CommitmentId>);

impl State {
    /// Returns the service class and ID of each of a person's holds, including those under the IDs
    /// of merged duplicates. Holds of referrals are excluded, as are holds past their deadline even
    /// if their timer has not fired.
    pub fn held_service_classes(&self, person: PersonId, now: Moment) -> Vec<HeldServiceClass> {
        let held = self.live_commitments_of_person(person).filter_map(|id| {
            let hold = self.commitments.get(id.0).filter(|item| item.status == Status::Held)?;
            if hold.deadline <= now || hold.referral().is_some() {
                return None;
            }
            let (_, service) = self.service_of(hold.place).ok()?;
            Some((service.profile.kind.class(), Some(id)))
        });
        held.collect()
    }

    /// Returns a person's bookings under all of their IDs, for conflict checks.
    pub fn booked_places_of(&self, person: PersonId) -> Vec<BookedPlace> {
        if !self.level.supports(Feature::PatientConflicts) {
            return Vec::new();
        }
        let booked = self.live_commitments_of_person(person).filter_map(|id| {
            let record = self.commitments.get(id.0)?;
            (record.status != Status::Held).then_some((record.place, Some(id)))
        });
        booked.collect()
    }

    /// Rejects a place that conflicts with any of these bookings, and lists the conflicts.
    pub fn check_no_conflict(&self, place: Place, booked: &[BookedPlace]) -> Result<(), Rejection> {
        let class = |place| self.service_of(place).map(|(_, service)| service.profile.kind.class());
        let clashing = |(other, _): &&BookedPlace| {
            let same_kind = matches!(place, Place::Slot(_)) || class(place) == class(*other);
            same_kind && self.places_conflict(*other, place)
        };
        let clashes: Vec<_> = booked.iter().filter(clashing).map(|(_, id)| *id).collect();
        if clashes.is_empty() {
            return Ok(());
        }
        let mut booking: Vec<CommitmentId> = clashes.into_iter().flatten().collect();
        booking.sort_unstable();
        booking.truncate(LISTED_CONFLICTS_MAX);
        Err(Rejection::HasAnother { booking })
    }

    /// Rejects a slot if these bookings already include the maximum number of visits to its service
    /// on that day. Slots that were booked together are one visit.
    pub fn check_daily_limit(&self, place: Place, booked: &[BookedPlace]) -> Result<(), Rejection> {
        if booked.len() < DAILY_VISITS_MAX
            || matches!(place, Place::Bed(_))
            || !self.level.supports(Feature::DailyVisitLimit)
        {
            return Ok(());
        }
        let service = self.service_id_of(place);
        let start = self.slot_start_of(place).seconds();
        let same_day = booked.iter().filter(|(other, _)| {
            self.service_id_of(*other) == service
                && self.slot_start_of(*other).seconds().abs_diff(start) < SAME_DAY_SECONDS
        });
        let first_of_group = |id: CommitmentId| self.commitments.get(id.0)?.group_ids(id).next();
        let mut booking: Vec<_> = same_day.filter_map(|(_, id)| first_of_group((*id)?)).collect();
        booking.sort_unstable();
        booking.dedup();
        if booking.len() < DAILY_VISITS_MAX {
            return Ok(());
        }
        booking.truncate(LISTED_CONFLICTS_MAX);
        Err(Rejection::TooManyVisits { booking })
    }

    /// Rejects a visit at `start` if the person has one to the service that is upcoming or began
    /// today. A visit in progress does not count against a later day, and the nearest comes first.
    pub fn check_no_second_visit(
        &self,
        service: ServiceId,
        start: Moment,
        person: PersonId,
        now: Moment,
    ) -> Result<(), Rejection> {
        let knows_consultations = self.level.supports(Feature::Consultations);
        let counts = |other: &Commitment| {
            let day_end = self.slot_start_of(other.place).plus_seconds(SAME_DAY_SECONDS);
            let is_follow_up = other.status == Status::Arrived && day_end <= start;
            self.service_id_of(other.place) == Ok(service)
                && now < day_end
                && !(knows_consultations && is_follow_up)
        };
        let booked = self.booked_places_of(person).into_iter().filter_map(|(_, id)| id);
        let mut booking: Vec<_> =
            booked.filter(|id| self.commitments.get(id.0).is_some_and(counts)).collect();
        if booking.is_empty() {
            return Ok(());
        }

        booking.sort_unstable();
        booking.dedup_by_key(|id| self.commitments.get(id.0)?.group_ids(*id).next());
        if knows_consultations {
            booking.sort_by_key(|id| {
                let other = self.slot_start_of(self.commitments.get(id.0)?.place);
                Some(other.seconds().abs_diff(start.seconds()))
            });
        }
        booking.truncate(LISTED_CONFLICTS_MAX);
        Err(Rejection::SecondVisit { booking })
    }

    /// Whether the same patient cannot have both places, because they are two beds or two
    /// overlapping visits.
    pub(crate) fn places_conflict(&self, item: Place, other: Place) -> bool {
        let interval = |slot: SlotId| {
            let shape = &self.agenda_of(slot).ok()?.shape;
            let start = shape.slot_start(slot.index);
            Some((start, start.plus_seconds(u64::from(shape.length_seconds))))
        };
        match (item, other) {
            (Place::Bed(_), Place::Bed(_)) => true,
            (Place::Slot(item), Place::Slot(other)) => {
                let both = interval(item).zip(interval(other));
                both.is_some_and(|((from, until), (begins, ends))| begins < until && from < ends)
            }
            _ => false,
        }
    }

    /// Returns the patient's other commitments that conflict with this one, oldest first. Members
    /// of its own group are excluded.
    pub fn conflicts_of(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let record = self.commitments.get(id.0);
        let Some((taken, person)) = record.and_then(|record| Some((record, record.person?))) else {
            return Vec::new();
        };
        let mut others: Vec<CommitmentId> = self
            .live_commitments_of_person(person)
            .filter(|other| {
                let record = self.commitments.get(other.0);
                let is_expired =
                    |item: &Commitment| item.status == Status::Held && item.deadline <= self.moment;
                !taken.group_ids(id).any(|joined| joined == *other)
                    && record.is_some_and(|item| {
                        !is_expired(item) && self.places_conflict(item.place, taken.place)
                    })
            })
            .take(LISTED_CONFLICTS_MAX)
            .collect();
        others.sort_unstable();
        others
    }

    /// Updates the indexes by patient and by sender after a commitment was granted or changed
    /// status.
    pub fn index_by_person(&mut self, id: CommitmentId) {
        let Some(commitment) = self.commitments.get(id.0) else { return };
        self.beds_by_sender.update(id, commitment);

        let Some(person) = commitment.person else { return };
        if commitment.status.is_live() {
            self.commitments_by_person.insert(person, id);
        } else {
            self.commitments_by_person.remove(person, id);
        }
    }

    /// Returns a person's live holds and bookings, under all of their IDs.
    pub fn live_commitments_of_person(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.ids_of(person).flat_map(move |person| {
            let person_of = move |id: &CommitmentId| self.commitments.get(id.0)?.person;
            let candidates = self.commitments_by_person.candidates(person);
            candidates.filter(move |id| person_of(id) == Some(person))
        })
    }

    /// Returns all IDs of a person, given any one of them.
    pub fn ids_of(&self, person: PersonId) -> impl Iterator<Item = PersonId> + use<'_> {
        let merged = self.people.record(person).and_then(Person::merged_into);
        self.people.ids_of(merged.unwrap_or(person))
    }

    /// Rejects a second place in the same slot for a person. `already_taking` is set if the current
    /// command already takes one.
    pub fn check_slot_not_duplicated(
        &self,
        place: Place,
        person: Option<PersonId>,
        already_taking: bool,
        now: Moment,
    ) -> Result<(), Rejection> {
        let (Place::Slot(slot), Some(person)) = (place, person) else { return Ok(()) };
        if !self.level.supports(Feature::PlaceProtection) {
            return Ok(());
        }
        let agenda = self.agenda_of(slot)?;
        let is_in_slot = |id: &CommitmentId| {
            let record = self.commitments.get(id.0).filter(|record| record.place == place);
            record.is_some_and(|item| item.status != Status::Held || item.deadline > now)
        };
        let booking = if agenda.shape.capacity > 1 {
            self.live_commitments_of_person(person).find(is_in_slot)
        } else if agenda.taken.count_at(slot.index) > 0 {
            // The slot takes one patient and is already occupied, so this is an overcapacity
            // booking. Check whether an occupant is the same person.
            let person_of =
                |id: &CommitmentId| self.commitments.get(id.0).and_then(|item| item.person);
            let is_same_person =
                |id: &CommitmentId| self.ids_of(person).any(|n| person_of(id) == Some(n));
            agenda.taken.ids().find(|id| is_in_slot(id) && is_same_person(id))
        } else {
            None
        };
        if already_taking || booking.is_some() {
            return Err(Rejection::SlotTwice { booking: booking.into_iter().collect() });
        }
        Ok(())
    }

    /// If `place` is a bed, returns its service class, which the caller records to stop the same
    /// command from taking a second bed of that class. Returns `None` for a slot, because one
    /// command may take several slots of the same class.
    pub fn held_bed_class(&self, place: Place) -> Option<HeldServiceClass> {
        let Place::Bed(service) = place else { return None };
        self.services.get(u64::from(service.0)).map(|service| (service.profile.kind.class(), None))
    }

    /// Rejects `place` if the patient already has a hold in its service class, according to `held`.
    /// The rejection names the oldest such hold.
    pub fn check_no_second_hold(
        &self,
        place: Place,
        held: &[HeldServiceClass],
    ) -> Result<(), Rejection> {
        if held.is_empty() {
            return Ok(());
        }
        // Ignore an unknown place here, because the capacity check rejects it.
        let Ok((_, service)) = self.service_of(place) else { return Ok(()) };
        let class = service.profile.kind.class();
        let same = held.iter().filter(|(record, _)| *record == class).map(|(_, hold)| *hold);
        same.min().map_or(Ok(()), |hold| Err(Rejection::HoldsAnother { hold }))
    }
}
