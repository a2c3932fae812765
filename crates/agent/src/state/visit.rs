//! One patient's stay in the hospital.

use super::latest::{Latest, Stamp};
use crate::event::{Location, Micros, Movement, VisitEvent};
use crate::identity::VisitId;
use crate::limits::STAYS_MAX;
use api::Order as _;
use serde::{Deserialize, Serialize};

#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Visit {
    pub id: VisitId,
    /// When the visit got another number, and its key since then.
    pub(super) successor: Option<(Micros, u64)>,
    movement: Latest<Movement>,
    /// The last movement that opened or closed the visit.
    admission: Latest<Movement>,
    /// The [`VisitEvent::is_outpatient`] of the last movement.
    pub(super) is_outpatient: bool,
    /// When the last transfer or discharge took place, at the earliest.
    pub(super) moved_time: Micros,
    pub location: Latest<Location>,
    pub booking: Latest<u64>,
    /// The beds that the patient has been in, each with the last time that a message said so.
    stays: Vec<(Location, Micros)>,
    /// When an admission or a transfer was last cancelled. Earlier stays may be mistakes.
    cancel_time: Micros,
    /// The last cancellation that was passed on to the cluster.
    pub corrected: Stamp,
}

impl Visit {
    /// Returns the movement that decides whether the patient is in the hospital.
    pub fn movement(&self) -> &Latest<Movement> {
        if self.is_closed() { &self.admission } else { &self.movement }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.admission.get() == Some(&Movement::Discharge)
    }

    /// Returns the patient's bed while they are in the hospital.
    pub(super) fn bed(&self) -> Option<&Location> {
        if self.is_present() { self.location.get() } else { None }
    }

    /// Applies an event. If it is a transfer that was recorded after a later movement, the patient
    /// stays where they are, and the time of the transfer is returned.
    pub(super) fn apply(&mut self, event: &VisitEvent, stamp: Stamp) -> Option<Micros> {
        let movement = event.movement;
        if let Some(booking) = event.booking {
            self.booking.set(stamp, booking);
        }
        if !matches!(movement, Movement::Update | Movement::CancelAdmit) {
            for location in event.location.iter().chain(&event.prior) {
                self.add_stay(location, stamp.time);
            }
        }
        if movement == Movement::Transfer && event.occurred.is_some_and(|at| at < self.moved_time) {
            return event.occurred;
        }
        if let Some(location) = &event.location {
            self.location.set(stamp, location.clone());
        }
        if movement != Movement::Update && self.movement.set(stamp, movement) {
            self.is_outpatient = event.is_outpatient;
            self.moved_time = match movement {
                Movement::Transfer | Movement::Discharge => match event.earliest {
                    Some(earliest) => earliest.max(self.moved_time),
                    None => event.occurred.unwrap_or(stamp.time),
                },
                Movement::Leave => self.moved_time,
                _ => 0,
            };
        }
        if event.is_final || matches!(movement, Movement::Admit | Movement::CancelDischarge) {
            self.admission.set(stamp, movement);
        }
        if matches!(movement, Movement::CancelAdmit | Movement::CancelTransfer) {
            self.cancel_time = self.cancel_time.max(stamp.time);
        }
        None
    }

    /// Absorbs a visit that was merged into this one at `time`, and returns the bed of the record
    /// that is dropped. Closing a duplicate before the merge does not discharge the patient.
    pub(super) fn absorb(&mut self, mut other: Self, time: Micros) -> Option<Location> {
        let rank = |visit: &Self| {
            let stamp = visit.movement().stamp();
            (stamp.time > time, visit.is_present(), stamp)
        };
        if rank(&other) > rank(self) {
            other.id = self.id.clone();
            std::mem::swap(self, &mut other);
        }
        self.successor = None;
        if let Some(booking) = other.booking.get() {
            self.booking.set(other.booking.stamp(), *booking);
        }
        for (location, time) in &other.stays {
            self.add_stay(location, *time);
        }
        other.bed().cloned()
    }

    pub fn is_present(&self) -> bool {
        self.movement().get().is_some_and(|movement| movement.is_present())
    }

    /// Returns whether the patient was admitted, and not by mistake.
    pub fn has_come(&self) -> bool {
        self.movement().get().is_some_and(|movement| *movement != Movement::CancelAdmit)
    }

    /// Returns the beds that the patient has been in since this time.
    pub fn stays_since(&self, time: Micros) -> impl Iterator<Item = &Location> {
        let since = time.max(self.cancel_time);
        self.stays.iter().filter(move |(_, time)| *time >= since).map(|(location, _)| location)
    }

    pub(super) fn last_time(&self) -> Micros {
        self.movement.stamp().time.max(self.location.stamp().time)
    }

    /// Returns the time from which the retention of an ended visit is counted.
    pub(super) fn change_time(&self) -> Micros {
        let renumbered = self.successor.map_or(0, |(time, _)| time);
        self.last_time().max(self.booking.stamp().time).max(renumbered)
    }

    /// Returns whether every message about the visit is dated, and arrived, before an event.
    /// The times alone are not enough: they can be backdated, rounded or from different clocks.
    pub(super) fn precedes(&self, event: Stamp) -> bool {
        let arrival = self.movement.stamp().arrival.max(self.location.stamp().arrival);
        self.last_time() < event.time && arrival < event.arrival
    }

    fn add_stay(&mut self, location: &Location, time: Micros) {
        match self.stays.iter_mut().find(|(known, _)| known == location) {
            Some((_, last)) => *last = time.max(*last),
            None => self.stays.push((location.clone(), time)),
        }
        self.stays.order_by(|one, other| (other.1, &other.0).cmp(&(one.1, &one.0)));
        self.stays.truncate(STAYS_MAX);
    }
}
