//! The agent's durable state. It changes only by applying records, so replaying the journal
//! restores it.

mod appointment;
mod bed;
mod board;
mod latest;
mod outbox;
mod visit;
mod ward;

pub(crate) use appointment::{Appointment, Claim, Step};
pub(crate) use board::Board;
pub(crate) use latest::Stamp;
pub(crate) use outbox::{Change, Entry, Notice};
pub(crate) use visit::Visit;
pub(crate) use ward::WardView;

use crate::event::{AppointmentStatus, Event, Micros, Observation, SECOND, secondary_key};
use crate::identity::PatientIds;
use crate::limits::{APPOINTMENTS_MAX, REMEMBERED_MESSAGES_MAX, RESOURCES_MAX, RETENTION_SECONDS};
use outbox::Outbox;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct State {
    pub board: Board,
    /// The hospital's appointments, by a key that starts with one of their numbers.
    pub appointments: BTreeMap<String, Appointment>,
    /// Pairs of a number and the key of an appointment that has it, unless the two are equal.
    #[serde(default)]
    appointment_numbers: BTreeSet<(String, String)>,
    /// The incarnation and the revision up to which the agent has seen the blocks of staff.
    pub blocks_reviewed: Option<(u64, u64)>,
    /// The later revisions at which the agent itself blocked slots.
    #[serde(default)]
    pub own_blocks: BTreeSet<u64>,
    /// The keys of the appointments that the cluster does not reflect yet.
    pub unsettled: BTreeSet<String>,
    pub outbox: Outbox,
    /// The cluster's incarnation and the newest revision that the agent has acted on. A node that
    /// is behind it would make bookings seem cancelled.
    pub position: (u64, u64),
    /// The number of observations that were applied.
    pub observations: u64,
    /// The IDs of the latest observations, in order and as a set.
    recent: (VecDeque<u64>, BTreeSet<u64>),
}

/// One change of the state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Record {
    Observed(Observation),
    /// A visit's cancelled event was passed on to the cluster.
    Corrected {
        visit: u64,
        stamp: Stamp,
    },
    Claimed {
        appointment: String,
        claim: Claim,
    },
    /// An appointment's booking ended in cupo. A message after `stamp` takes precedence.
    Cancelled {
        appointment: String,
        stamp: Stamp,
    },
    /// A booking's outbox entry was set or removed. With `change`, a notice is queued too.
    Known {
        booking: u64,
        entry: Option<Entry>,
        change: Option<Change>,
    },
    Delivered {
        sequence: u64,
    },
    Blocked {
        revision: u64,
    },
    BlocksReviewed {
        incarnation: u64,
        revision: u64,
    },
    Reached {
        incarnation: u64,
        revision: u64,
    },
}

impl State {
    pub fn apply(&mut self, record: &Record) {
        match record {
            Record::Observed(observation) => self.observe(observation),
            Record::Corrected { visit, stamp } => {
                self.board.visits.entry(*visit).and_modify(|visit| visit.corrected = *stamp);
            }
            Record::Claimed { appointment, claim } => {
                self.update_appointment(appointment, |known| known.claim = claim.clone());
            }
            Record::Cancelled { appointment, stamp } => {
                let further = (1..RESOURCES_MAX).map(|index| secondary_key(appointment, index));
                for key in further.chain([appointment.clone()]) {
                    if self.appointments.contains_key(&key) {
                        self.update_appointment(&key, |known| {
                            known.status.set(*stamp, AppointmentStatus::Cancelled);
                        });
                    }
                }
            }
            Record::Known { booking, entry, change } => {
                self.outbox.update(*booking, entry.as_ref(), *change);
            }
            Record::Delivered { sequence } => self.outbox.remove_delivered(*sequence),
            Record::Blocked { revision } => {
                self.own_blocks.insert(*revision);
            }
            Record::BlocksReviewed { incarnation, revision } => {
                self.blocks_reviewed = Some((*incarnation, *revision));
                self.own_blocks.retain(|own| own > revision);
            }
            Record::Reached { incarnation, revision } => self.position = (*incarnation, *revision),
        }
    }

    pub fn is_duplicate(&self, observation: &Observation) -> bool {
        self.recent.1.contains(&observation.id)
    }

    /// Returns whether the observation adds an appointment beyond the limit.
    pub fn lacks_room_for(&self, observation: &Observation) -> bool {
        let is_new = |event: &&Event| match event {
            Event::Appointment(event) => !self.appointments.contains_key(&event.id),
            _ => false,
        };
        self.appointments.len() + observation.events.iter().filter(is_new).count()
            > APPOINTMENTS_MAX
    }

    /// Returns the appointments that may have this number, or belong to a series that has it.
    pub fn appointments_numbered(&self, number: &str) -> Vec<(&String, &Appointment)> {
        let pairs = self.appointment_numbers.range((number.to_owned(), String::new())..);
        let keys = pairs.take_while(|(known, _)| known == number).map(|(_, key)| key.as_str());
        keys.chain([number]).filter_map(|key| self.appointments.get_key_value(key)).collect()
    }

    /// Forgets the visits and appointments that ended long before `now`.
    pub fn forget_old(&mut self, now: Micros) {
        let retention = RETENTION_SECONDS * SECOND;
        self.board.forget_before(now.saturating_sub(retention));
        // The hospital's clock must agree, so that a fast clock here drops no future appointment.
        let reported = self.appointments.values().map(|known| known.status.stamp().time);
        let time =
            now.min(reported.fold(self.board.feed_time, Micros::max)).saturating_sub(retention);
        self.appointments.retain(|_, appointment| appointment.end_time() >= time);
        self.appointment_numbers.retain(|(_, key)| self.appointments.contains_key(key));
        self.unsettled.retain(|id| self.appointments.contains_key(id));
    }

    fn observe(&mut self, observation: &Observation) {
        let (order, set) = &mut self.recent;
        if !set.insert(observation.id) {
            return;
        }
        order.push_back(observation.id);
        if order.len() > REMEMBERED_MESSAGES_MAX {
            order.pop_front().map(|oldest| set.remove(&oldest));
        }
        self.observations += 1;
        let stamp = Stamp { time: observation.time, arrival: self.observations };
        for event in &observation.events {
            match event {
                Event::FeedAlive => self.board.feed_time = self.board.feed_time.max(stamp.time),
                Event::Counted(ward) => self.board.apply_count(ward, stamp.time),
                Event::Visit(event) => self.board.apply_visit(event, stamp),
                Event::Bed { location, status, is_vacant } => {
                    self.board.apply_status(location, (*status, *is_vacant), stamp);
                }
                Event::Appointment(event) => {
                    self.update_appointment(&event.id, |known| known.apply(event, stamp));
                    let Some(details) = &event.details else { continue };
                    let numbers = details.ids.numbers().chain(details.parent.numbers());
                    for number in numbers.filter(|number| **number != event.id) {
                        self.appointment_numbers.insert((number.clone(), event.id.clone()));
                    }
                }
                Event::VisitRenumbered { old, new } => {
                    self.board.renumber_visit(old, new, stamp.time)
                }
                Event::PatientRenumbered { old, new, curp } => {
                    self.renumber_patient(old, new, curp.as_ref());
                }
            }
        }
    }

    /// Gives a patient's records their new numbers. They keep the old ones, for late messages.
    fn renumber_patient(&mut self, old: &PatientIds, new: &PatientIds, curp: Option<&String>) {
        for visit in self.board.visits.values_mut().filter(|visit| visit.id.patient.overlaps(old)) {
            visit.id.patient.add(new);
        }
        for (key, appointment) in &mut self.appointments {
            let Some(details) =
                appointment.details.as_mut().filter(|known| known.patient.overlaps(old))
            else {
                continue;
            };
            details.patient.add(new);
            if appointment.curp.is_some() && curp.is_some() {
                appointment.curp = curp.cloned();
            }
            if !appointment.is_settled() {
                self.unsettled.insert(key.clone());
            }
        }
    }

    fn update_appointment(&mut self, id: &str, update: impl FnOnce(&mut Appointment)) {
        let appointment = self.appointments.entry(id.to_owned()).or_default();
        update(appointment);
        if appointment.is_settled() {
            self.unsettled.remove(id)
        } else {
            self.unsettled.insert(id.to_owned())
        };
    }
}
