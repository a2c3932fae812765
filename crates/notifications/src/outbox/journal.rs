//! Applies journal events to the outbox. An event only marks which bookings to read again; message
//! content comes from their current state (`plan`).

use super::appointment::{Appointment, Facts, Mode, State};
use super::{Outbox, hash};
use crate::limits::{NEWS_SECONDS, OUTBOX_APPOINTMENTS_MAX};
use errors::PeopleError;
use i18n::t;
use ledger::limits::LEGS_MAX;
use ledger::model::Moment;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use wire::names::code;
use wire::v1::agenda_change::Kind as Slots;
use wire::v1::commitment_change::Kind;
use wire::v1::event::Happening;
use wire::v1::{
    CommitmentChange, CommitmentStatus as Status, Event, Role, TailEventsResponse, person_change,
};

/// An event of one booking.
struct Change<'a> {
    of: &'a CommitmentChange,
    event: &'a Event,
    /// Whether the patient needs a message even if they have had none about this booking. Patients
    /// are assumed to know of their own changes and of old ones.
    is_news: bool,
}

impl Outbox {
    /// Applies a batch of journal events.
    pub fn apply(&mut self, part: &TailEventsResponse, now: Moment) -> Result<(), PeopleError> {
        if self.stored.appointments.len() + part.events.len() > OUTBOX_APPOINTMENTS_MAX {
            let max = OUTBOX_APPOINTMENTS_MAX;
            return Err(PeopleError::impossible(t!("cli-outbox-takes-appointments", max)));
        }
        let ended = changes(part).filter(|(of, _)| of.status() == Status::Transferred);
        let origins: BTreeMap<_, _> = ended.map(|(of, event)| (of.id, &*event.facility)).collect();
        let (mut slots, mut schedules, mut death) = (BTreeMap::new(), BTreeMap::new(), None);
        for event in &part.events {
            match &event.happening {
                Some(Happening::Person(of)) if of.kind() == person_change::Kind::PersonDied => {
                    death = Some(event.revision);
                }
                // A death cancels the person's appointments without a message.
                Some(Happening::Commitment(of))
                    if death == Some(event.revision) && of.kind() == Kind::Ended =>
                {
                    self.remove(of.id);
                }
                Some(Happening::Commitment(of)) => {
                    let by_staff = event.author.is_none_or(|one| one.role() != Role::Citizen);
                    let change = Change { of, event, is_news: by_staff && is_recent(event, now) };
                    self.change(&change, &origins, now);
                }
                Some(Happening::Agenda(of)) => match of.kind() {
                    Slots::Blocked | Slots::Unblocked => {
                        let indexes = of.first..of.first + of.count;
                        slots.extend(indexes.map(|at| (format!("{}-{at}", of.agenda), event)));
                    }
                    Slots::SchedulePut => drop(schedules.insert(&*event.facility, event)),
                    _ => {}
                },
                _ => {}
            }
        }
        for (of, event) in changes(part).filter(|(of, _)| of.kind() == Kind::Ended) {
            self.confirm_replacement(of.id, event.revision);
        }
        if !slots.is_empty() || !schedules.is_empty() {
            self.change_schedules(&slots, &schedules, now);
        }
        self.stored.next = part.revision + 1;
        Ok(())
    }

    /// Fills in the patient hashes of an outbox converted from the legacy format.
    pub fn identify_patients(&mut self, part: &TailEventsResponse) {
        for (of, _) in changes(part).filter(|(of, _)| !of.person.is_empty()) {
            if let Some(appointment) = self.remove(of.id) {
                self.insert(of.id, Appointment { patient: hash(&of.person), ..appointment });
            }
        }
    }

    /// When a patient is notified that a booking ended, also confirms their newest later booking,
    /// which probably replaces it: a desk books before it cancels, and an accepted offer ends the
    /// later appointment.
    fn confirm_replacement(&mut self, id: u64, revision: u64) {
        // The end of a visit's later slot is not announced on its own.
        let ended = self.stored.appointments.get(&id).filter(|one| one.ended && one.number == id);
        let Some(ended) = ended else { return };
        let later = self.of_patient(ended.patient).filter(|(_, one)| one.booked);
        let later = later.filter(|(_, one)| {
            one.granted > ended.granted || (one.offered && one.version == revision)
        });
        let newest = later.max_by_key(|(id, one)| (one.granted, Reverse(*id))).map(|(id, _)| id);
        self.update(newest.as_slice(), |one| {
            if one.offered && one.version == revision {
                one.known.state = State::Rebooked;
            }
            one.touch(revision);
            one.unsure = true;
        });
    }

    /// Applies the last closure or reopening of each slot, and each facility's last new schedule.
    fn change_schedules(
        &mut self,
        slots: &BTreeMap<String, &Event>,
        schedules: &BTreeMap<&str, &Event>,
        now: Moment,
    ) {
        for one in self.stored.appointments.values_mut().filter(|one| !one.ended) {
            let events = one.slot.split(' ').filter_map(|slot| slots.get(slot));
            let last = events.max_by_key(|event| event.revision);
            if let Some(event) = last.filter(|event| event.revision >= one.granted) {
                one.touch(event.revision);
                one.news = true;
                one.unsure |= self.stored.rebuilding && one.booked && is_recent(event, now);
            }
            if let Some(event) = schedules.get(&*one.facility) {
                one.zone.clone_from(&event.time_zone);
            }
            // A schedule sets the default modality, and the specialist may be at any facility.
            let is_remote = !one.known.mode.is_unread() && one.known.mode != Mode::Clinic;
            if is_remote && !one.rejected {
                one.dirty |= !schedules.is_empty();
            }
        }
    }

    fn change(&mut self, change: &Change<'_>, origins: &BTreeMap<u64, &str>, now: Moment) {
        let Change { of, event, is_news } = *change;
        let is_stored = self.stored.appointments.contains_key(&of.id);
        match (of.kind(), self.holder(of)) {
            (Kind::Granted, _) if !is_stored => self.grant(change, origins, now),
            (Kind::Granted | Kind::Attending | Kind::Extended | Kind::Disputed, _) => {}
            (Kind::ModalitySet, Some(id)) => self.update(&[id], |one| {
                one.touch(event.revision);
                one.news |= is_news;
                if one.known.mode == Mode::Unread && is_news {
                    one.known.mode = Mode::UnreadChanged;
                }
            }),
            _ if is_stored => self.set_status(change),
            // A cancellation was undone after the outbox had dropped the booking.
            (Kind::Corrected, None) if of.status() == Status::Booked => {
                if let Some(mut new) = appointment(change).filter(|it| it.start > now.seconds()) {
                    if is_news {
                        (new.known.state, new.news) = (State::Cancelled, true);
                    }
                    new.dirty = true;
                    self.insert(of.id, new);
                }
            }
            _ => {}
        }
    }

    /// Returns the ID of the appointment that includes this booking, directly or as one of its
    /// participants.
    fn holder(&self, of: &CommitmentChange) -> Option<u64> {
        let earlier = of.id.saturating_sub(LEGS_MAX as u64)..=of.id;
        let has_side =
            |one: &Appointment| one.slot.split(' ').skip(1).any(|it| it == code(&of.place));
        let mut all = self.stored.appointments.range(earlier).rev();
        all.find(|(id, one)| **id == of.id || has_side(one)).map(|(id, _)| *id)
    }

    fn set_status(&mut self, change: &Change<'_>) {
        let Change { of, event, is_news } = *change;
        let rebuilding = self.stored.rebuilding;
        let Some(one) = self.stored.appointments.get(&of.id) else { return };
        let is_rebooked = of.kind() == Kind::Booked && self.has_cancellation(one.patient);
        if of.kind() == Kind::Booked && !is_rebooked && !one.is_announced() {
            // The patient confirmed a hold: this is like a new booking.
            self.update(&[of.id], |one| {
                (one.booked, one.known.state, one.version) = (true, State::Booked, event.revision);
            });
            self.touch_related(of.id, event.revision);
            return;
        }
        // The patient was asked to confirm an offer, and it was withdrawn early by staff.
        let withdraws_offer = of.status() == Status::Released
            && is_news
            && (one.offered && !one.booked && one.is_announced());
        let ended = withdraws_offer
            || matches!(of.status(), Status::Cancelled | Status::Withdrawn | Status::Transferred);
        if ended && one.ended {
            return;
        }
        let is_silent = !one.booked || !(is_news || one.is_announced());
        self.touch_related(of.id, event.revision);
        let is_over = matches!(of.status(), Status::Released | Status::Expired);
        if !withdraws_offer && (is_over || (ended && is_silent)) {
            self.remove(of.id);
            return;
        }
        self.update(&[of.id], |one| {
            one.touch(event.revision);
            one.unsure |= rebuilding && is_news && one.ended;
            (one.booked, one.ended) = (of.status() == Status::Booked, ended);
            one.offered |= of.kind() == Kind::Offered;
            one.news |= is_news || is_rebooked || of.kind() == Kind::Offered;
            if is_rebooked {
                one.known.state = State::Rebooked;
            }
        });
    }

    fn grant(&mut self, change: &Change<'_>, origins: &BTreeMap<u64, &str>, now: Moment) {
        let Change { of, event, is_news } = *change;
        let from_id = code(&of.transferred_from).parse().ok();
        let from = from_id.and_then(|id| self.leave(id, event.revision));
        let from = from.filter(|from| is_news || from.is_announced());
        let Some(mut new) = appointment(change) else { return };
        if new.start <= now.seconds() && from.is_none() {
            return;
        }
        // Participants' bookings that start together are one appointment.
        let earlier = of.id.saturating_sub(of.joint_index.into())..of.id;
        let mut joined = self.stored.appointments.range_mut(earlier);
        if let Some((_, first)) = joined.find(|(_, other)| other.start == new.start) {
            first.slot = format!("{} {}", first.slot, new.slot);
            return;
        }
        if let Some(Appointment { known, news, unsure, notified, attempt, .. }) = from {
            new = Appointment { known, news: news || is_news, unsure, notified, attempt, ..new };
        } else if let Some(id) = from_id.filter(|_| is_news) {
            let facility = origins.get(&id).copied().unwrap_or_default().to_owned();
            (new.known, new.news) = (Facts { facility, ..Facts::default() }, true);
        } else if new.booked && self.has_cancellation(new.patient) {
            (new.known.state, new.news) = (State::Rebooked, true);
        }
        // Only reading the booking shows which of those granted together are participants of one
        // visit.
        new.dirty = new.news || new.is_announced() || of.joint_count > 1;
        self.insert(of.id, new);
        self.touch_related(of.id, event.revision);
    }

    /// Removes a booking that was moved. If it was part of a longer visit, a message about the move
    /// would seem to cover the rest, so the rest is confirmed too.
    fn leave(&mut self, id: u64, revision: u64) -> Option<Appointment> {
        self.touch_related(id, revision);
        let (related, left) = (self.related(id), self.remove(id)?);
        self.update(&related, |one| one.unsure |= one.notified && one.number == left.number);
        Some(left)
    }

    /// Marks the announced bookings near this one: their visit may now start at another time.
    fn touch_related(&mut self, id: u64, revision: u64) {
        self.update(&self.related(id), |one| {
            if one.is_announced() && !one.ended {
                one.touch(revision);
            }
        });
    }

    /// Returns whether a sent or pending message cancels one of the patient's upcoming
    /// appointments.
    fn has_cancellation(&self, patient: u64) -> bool {
        self.of_patient(patient).any(|(_, one)| one.ended)
    }
}

/// Builds the appointment as the patient knows it right after booking. Returns `None` for a bed or
/// an anonymous booking.
fn appointment(&Change { of, event, .. }: &Change<'_>) -> Option<Appointment> {
    let start =
        u64::try_from(of.slot_start_time?.seconds).ok().filter(|_| !of.person.is_empty())?;
    let booked = of.status() == Status::Booked;
    let mut new = Appointment {
        start,
        number: of.id,
        facility: event.facility.clone(),
        zone: event.time_zone.clone(),
        slot: code(&of.place).to_owned(),
        patient: hash(&of.person),
        granted: event.revision,
        version: event.revision,
        booked,
        ..Appointment::default()
    };
    new.known = Facts {
        state: if booked { State::Booked } else { State::Held },
        number: of.id,
        start: new.local_start(),
        facility: event.facility.clone(),
        mode: Mode::Unread,
    };
    Some(new)
}

fn changes(part: &TailEventsResponse) -> impl Iterator<Item = (&CommitmentChange, &Event)> {
    part.events.iter().filter_map(|event| match &event.happening {
        Some(Happening::Commitment(of)) => Some((of, event)),
        _ => None,
    })
}

fn is_recent(event: &Event, now: Moment) -> bool {
    event.time.is_none_or(|time| now.seconds().saturating_sub_signed(time.seconds) < NEWS_SECONDS)
}
