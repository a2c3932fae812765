//! Applies journal events to the outbox. An event only marks which bookings must be fetched again.
//! The `plan` module then writes the messages from the bookings' current state.

use super::appointment::Appointment;
use super::{Outbox, hash};
use crate::limits::{CHANGE_NOTICE_SECONDS, OUTBOX_APPOINTMENTS_MAX};
use api::names::last_segment;
use api::v1::agenda_change::Kind as Slots;
use api::v1::commitment_change::Kind;
use api::v1::event::Happening;
use api::v1::{
    CommitmentChange, CommitmentStatus as Status, Event, Role, TailEventsResponse, person_change,
};
use errors::LocalError;
use i18n::t;
use ledger::limits::HOLD_ITEMS_MAX;
use ledger::model::Moment;
use notifications::visit::{AttendanceMode, VisitDetails, VisitStatus};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A journal event that concerns one booking.
struct Change<'a> {
    details: &'a CommitmentChange,
    event: &'a Event,
    /// Whether the patient must be told of this change even if no message about this booking was
    /// sent before. It is false for changes that the patient made and for old changes, which the
    /// patient is assumed to know about.
    is_notifiable: bool,
}

impl Outbox {
    /// Applies a batch of journal events.
    pub fn apply(&mut self, batch: &TailEventsResponse, now: Moment) -> Result<(), LocalError> {
        if self.stored.appointments.len() + batch.events.len() > OUTBOX_APPOINTMENTS_MAX {
            let max = OUTBOX_APPOINTMENTS_MAX;
            return Err(LocalError::impossible(t!("cli-outbox-full", max)));
        }
        let ended = commitment_changes(batch)
            .filter(|(details, _)| details.status() == Status::Transferred);
        let origins: BTreeMap<_, _> =
            ended.map(|(details, event)| (details.id, &*event.facility)).collect();
        let mut slots = BTreeMap::new();
        let mut schedules = BTreeMap::new();
        let mut death = None;
        for event in &batch.events {
            match &event.happening {
                Some(Happening::Person(details))
                    if details.kind() == person_change::Kind::PersonDied =>
                {
                    death = Some(event.revision);
                }
                Some(Happening::Person(details))
                    if details.kind() == person_change::Kind::PersonLives =>
                {
                    self.undo_death(hash(&details.person), event.revision);
                }
                // A death cancels the person's appointments without a message.
                Some(Happening::Commitment(details))
                    if death == Some(event.revision) && details.kind() == Kind::Ended =>
                {
                    if let Some(entry) = self.remove(details.id).filter(|entry| entry.booked) {
                        self.stored.of_deceased.insert(details.id, entry);
                    }
                }
                Some(Happening::Commitment(details)) => {
                    let by_staff = event.author.is_none_or(|entry| entry.role() != Role::Citizen);
                    let change =
                        Change { details, event, is_notifiable: by_staff && is_recent(event, now) };
                    self.apply_change(&change, &origins, now);
                }
                Some(Happening::Agenda(details)) => match details.kind() {
                    Slots::Blocked | Slots::Unblocked => {
                        let indexes = details.first..details.first + details.count;
                        slots.extend(indexes.map(|at| (format!("{}-{at}", details.agenda), event)));
                    }
                    Slots::SchedulePut => drop(schedules.insert(&*event.facility, event)),
                    _ => {}
                },
                _ => {}
            }
        }
        for (details, event) in
            commitment_changes(batch).filter(|(details, _)| details.kind() == Kind::Ended)
        {
            self.announce_replacement(details.id, event.revision);
        }
        if !slots.is_empty() || !schedules.is_empty() {
            self.apply_schedule_changes(&slots, &schedules, now);
        }
        self.stored.next = batch.revision + 1;
        Ok(())
    }

    /// Schedules the notices of the cancellations that a mistaken death caused. A booking that is
    /// restored in the same commit needs none.
    fn undo_death(&mut self, patient: u64, revision: u64) {
        let own = self.stored.of_deceased.extract_if(.., |_, entry| entry.patient == patient);
        for (id, mut entry) in own.collect::<Vec<_>>() {
            entry.mark_changed(revision);
            self.insert(id, Appointment { booked: false, ended: true, news: true, ..entry });
        }
    }

    /// Fills in the patient hashes of an outbox converted from the legacy format.
    pub fn backfill_patient_hashes(&mut self, batch: &TailEventsResponse) {
        for (details, _) in
            commitment_changes(batch).filter(|(details, _)| !details.person.is_empty())
        {
            if let Some(appointment) = self.remove(details.id) {
                self.insert(
                    details.id,
                    Appointment { patient: hash(&details.person), ..appointment },
                );
            }
        }
    }

    /// When a patient is to be told that booking `id` ended, also schedules a confirmation of the
    /// patient's most recently granted booking, which is probably the replacement. This is because
    /// a desk makes the new booking before it cancels the old one, and accepting a waiting-list
    /// offer ends the appointment that the offer replaces.
    fn announce_replacement(&mut self, id: u64, revision: u64) {
        // Only a visit's first booking matters here, because the end of a later slot of the visit
        // is not announced separately.
        let ended =
            self.stored.appointments.get(&id).filter(|entry| entry.ended && entry.number == id);
        let Some(ended) = ended else { return };
        let later = self.appointments_of(ended.patient).filter(|(_, entry)| entry.booked).filter(
            |(_, entry)| {
                entry.granted > ended.granted || (entry.offered && entry.version == revision)
            },
        );
        let newest =
            later.max_by_key(|(id, entry)| (entry.granted, Reverse(*id))).map(|(id, _)| id);
        self.update(newest.as_slice(), |entry| {
            if entry.offered && entry.version == revision {
                entry.known.state = VisitStatus::Rebooked;
            }
            entry.mark_changed(revision);
            entry.unsure = true;
        });
    }

    /// Marks the appointments that are affected by schedule changes. `slots` holds the last event
    /// that closed or reopened each slot, and `schedules` holds each facility's last event that set
    /// a schedule.
    fn apply_schedule_changes(
        &mut self,
        slots: &BTreeMap<String, &Event>,
        schedules: &BTreeMap<&str, &Event>,
        now: Moment,
    ) {
        for entry in self.stored.appointments.values_mut().filter(|entry| !entry.ended) {
            let events = entry.slot.split(' ').filter_map(|slot| slots.get(slot));
            let last = events.max_by_key(|event| event.revision);
            if let Some(event) = last.filter(|event| event.revision >= entry.granted) {
                entry.mark_changed(event.revision);
                entry.news = true;
                entry.unsure |= self.stored.rebuilding && entry.booked && is_recent(event, now);
            }
            if let Some(event) = schedules.get(&*entry.facility) {
                entry.zone.clone_from(&event.time_zone);
            }
            // Recheck remote visits after any schedule change: a schedule sets the default
            // modality, and the specialist may be at any facility.
            let is_remote =
                !entry.known.mode.is_unfetched() && entry.known.mode != AttendanceMode::Clinic;
            if is_remote && !entry.rejected {
                entry.dirty |= !schedules.is_empty();
            }
        }
    }

    fn apply_change(&mut self, change: &Change<'_>, origins: &BTreeMap<u64, &str>, now: Moment) {
        let Change { details, event, is_notifiable } = *change;
        let is_stored = self.stored.appointments.contains_key(&details.id);
        match (details.kind(), self.appointment_id_of(details)) {
            (Kind::Granted, _) if !is_stored => self.apply_grant(change, origins, now),
            (Kind::Granted | Kind::Attending | Kind::Extended | Kind::Disputed, _) => {}
            (Kind::Called | Kind::CallUnanswered | Kind::LinkAnswered, _) => {}
            (Kind::SeriesContinued | Kind::CalledIn | Kind::SentBack, _) => {}
            (Kind::MessagesEnabled | Kind::MessagesDisabled, Some(id)) => {
                self.update(&[id], |entry| entry.mark_changed(event.revision));
            }
            // The outbox ignored the booking while it was silent.
            (Kind::MessagesEnabled, None) if details.status() == Status::Booked => {
                if let Some(new) = new_appointment(change).filter(|it| it.start > now.seconds()) {
                    self.insert(details.id, Appointment { dirty: true, news: true, ..new });
                }
            }
            (Kind::ModalitySet, Some(id)) => self.update(&[id], |entry| {
                entry.mark_changed(event.revision);
                entry.news |= is_notifiable;
                if entry.known.mode == AttendanceMode::Unread && is_notifiable {
                    entry.known.mode = AttendanceMode::UnreadChanged;
                }
            }),
            _ if is_stored => self.set_status(change),
            // A cancellation was undone after the outbox had dropped the booking.
            (Kind::Corrected, None) if details.status() == Status::Booked => {
                if let Some(mut new) =
                    new_appointment(change).filter(|item| item.start > now.seconds())
                {
                    if is_notifiable {
                        new.known.state = VisitStatus::Cancelled;
                        new.news = true;
                    }
                    new.dirty = true;
                    self.insert(details.id, new);
                }
            }
            _ => {}
        }
    }

    /// Returns the ID of the appointment that includes this booking, directly or as one of its
    /// participants.
    fn appointment_id_of(&self, details: &CommitmentChange) -> Option<u64> {
        let earlier = details.id.saturating_sub(HOLD_ITEMS_MAX as u64)..=details.id;
        let has_participant = |entry: &Appointment| {
            entry.slot.split(' ').skip(1).any(|item| item == last_segment(&details.place))
        };
        let mut all = self.stored.appointments.range(earlier).rev();
        all.find(|(id, entry)| **id == details.id || has_participant(entry)).map(|(id, _)| *id)
    }

    fn set_status(&mut self, change: &Change<'_>) {
        let Change { details, event, is_notifiable } = *change;
        let rebuilding = self.stored.rebuilding;
        let Some(entry) = self.stored.appointments.get(&details.id) else { return };
        let is_rebooked = details.kind() == Kind::Booked && self.has_cancellation(entry.patient);
        if details.kind() == Kind::Booked && !is_rebooked && !entry.is_announced() {
            // The patient confirmed a hold that no message has mentioned, so treat it as a new
            // booking, which needs no change notice.
            self.update(&[details.id], |entry| {
                entry.booked = true;
                entry.known.state = VisitStatus::Booked;
                entry.version = event.revision;
            });
            self.mark_related_changed(details.id, event.revision);
            return;
        }
        // Whether a waiting-list offer expired or was withdrawn, after the patient had been asked
        // to confirm it.
        let is_over = matches!(details.status(), Status::Released | Status::Expired);
        let is_accepted = details.kind() == Kind::Booked && entry.offered;
        let withdraws_offer =
            is_over && is_notifiable && (entry.offered && !entry.booked && entry.is_announced());
        let ended = withdraws_offer
            || matches!(
                details.status(),
                Status::Cancelled | Status::Withdrawn | Status::Transferred
            );
        if ended && entry.ended {
            return;
        }
        let is_silent = !entry.booked || !(is_notifiable || entry.is_announced());
        self.mark_related_changed(details.id, event.revision);
        if !withdraws_offer && (is_over || (ended && is_silent)) {
            self.remove(details.id);
            return;
        }
        self.update(&[details.id], |entry| {
            entry.mark_changed(event.revision);
            entry.unsure |= rebuilding && is_notifiable && entry.ended;
            entry.booked = details.status() == Status::Booked;
            entry.ended = ended;
            entry.offered |= details.kind() == Kind::Offered;
            entry.news |= is_notifiable || is_rebooked || details.kind() == Kind::Offered;
            if is_rebooked || is_accepted {
                entry.known.state = VisitStatus::Rebooked;
            }
        });
    }

    fn apply_grant(&mut self, change: &Change<'_>, origins: &BTreeMap<u64, &str>, now: Moment) {
        let Change { details, event, is_notifiable } = *change;
        let from_id = last_segment(&details.transferred_from).parse().ok();
        let from = from_id
            .and_then(|id| self.remove_moved(id, event.revision))
            .filter(|from| is_notifiable || from.is_announced());
        let Some(mut new) = new_appointment(change) else { return };
        if new.start <= now.seconds() && from.is_none() {
            return;
        }
        // If another booking that was granted together with this one has the same start, such as
        // another teleconsultation participant's, add this slot to that appointment.
        let earlier = details.id.saturating_sub(details.joint_index.into())..details.id;
        let mut joined = self.stored.appointments.range_mut(earlier);
        if let Some((_, first)) = joined.find(|(_, other)| other.start == new.start) {
            first.slot = format!("{} {}", first.slot, new.slot);
            return;
        }
        if let Some(Appointment { known, news, unsure, notified, attempt, .. }) = from {
            new = Appointment {
                known,
                news: news || is_notifiable,
                unsure,
                notified,
                attempt,
                ..new
            };
        } else if let Some(id) = from_id
            && is_notifiable
        {
            let facility = origins.get(&id).copied().unwrap_or_default().to_owned();
            new.known = VisitDetails { facility, ..VisitDetails::default() };
            new.news = true;
        } else if new.booked && self.has_cancellation(new.patient) {
            new.known.state = VisitStatus::Rebooked;
            new.news = true;
        }
        // Bookings granted together must be fetched, because the journal does not show which of
        // them belong to one visit.
        new.dirty = new.news || new.is_announced() || details.joint_count > 1;
        self.insert(details.id, new);
        self.mark_related_changed(details.id, event.revision);
    }

    /// Removes a booking that was moved. If it was one slot of a longer visit, the patient could
    /// think that the whole visit moved, so the remaining slots are marked for a confirmation
    /// message.
    fn remove_moved(&mut self, id: u64, revision: u64) -> Option<Appointment> {
        self.mark_related_changed(id, revision);
        let related = self.related_booking_ids(id);
        let removed = self.remove(id)?;
        self.update(&related, |entry| {
            entry.unsure |= entry.notified && entry.number == removed.number
        });
        Some(removed)
    }

    /// Marks the patient's already announced bookings at about the same time as `id` to be fetched
    /// again, since their visit may now start at another time.
    fn mark_related_changed(&mut self, id: u64, revision: u64) {
        self.update(&self.related_booking_ids(id), |entry| {
            if entry.is_announced() && !entry.ended {
                entry.mark_changed(revision);
            }
        });
    }

    /// Returns whether a sent or pending message cancels one of the patient's upcoming
    /// appointments.
    fn has_cancellation(&self, patient: u64) -> bool {
        self.appointments_of(patient).any(|(_, entry)| entry.ended)
    }
}

/// Builds the appointment as the patient knows it right after booking. Returns `None` for a bed or
/// an anonymous booking.
fn new_appointment(&Change { details, event, .. }: &Change<'_>) -> Option<Appointment> {
    if details.person.is_empty() || details.silent {
        return None;
    }
    let start = u64::try_from(details.slot_start_time?.seconds).ok()?;
    let booked = details.status() == Status::Booked;
    let mut new = Appointment {
        start,
        number: details.id,
        facility: event.facility.clone(),
        zone: event.time_zone.clone(),
        slot: last_segment(&details.place).to_owned(),
        patient: hash(&details.person),
        granted: event.revision,
        version: event.revision,
        booked,
        ..Appointment::default()
    };
    new.known = VisitDetails {
        state: if booked { VisitStatus::Booked } else { VisitStatus::Held },
        number: details.id,
        start: new.local_start(),
        facility: event.facility.clone(),
        mode: AttendanceMode::Unread,
    };
    Some(new)
}

fn commitment_changes(
    batch: &TailEventsResponse,
) -> impl Iterator<Item = (&CommitmentChange, &Event)> {
    batch.events.iter().filter_map(|event| match &event.happening {
        Some(Happening::Commitment(details)) => Some((details, event)),
        _ => None,
    })
}

fn is_recent(event: &Event, now: Moment) -> bool {
    event.time.is_none_or(|time| {
        now.seconds().saturating_sub_signed(time.seconds) < CHANGE_NOTICE_SECONDS
    })
}
