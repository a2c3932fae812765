//! Reads from the history index what the ledger does not keep: past visits, the bookings that an
//! appointment was moved from, and how often it changed.

use crate::limits::CALENDAR_HISTORY_PAGES_MAX;
use ledger::model::{
    CommitmentId, Ending, GroupPosition, Modality, Moment, PersonId, Place, Revision, ServiceClass,
    ServiceId, SlotId, Status,
};
use ledger::{Event, EventKind, ScheduleEvent, View};
use replica::Replica;
use replica::history::{
    AuditTrailKey, HistoryEntry, HistoryError, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX,
};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A hold or booking of a slot, live or ended.
#[derive(Clone, Debug)]
pub(super) struct Booking {
    pub id: CommitmentId,
    pub slot: SlotId,
    pub service: ServiceId,
    pub start: Moment,
    pub granted: Moment,
    pub status: Status,
    /// The teleconsultation modality that was set for this booking, if any.
    pub modality: Option<Modality>,
    group_position: GroupPosition,
    person: Option<PersonId>,
    moved_from: Option<CommitmentId>,
    /// If a waiting list offered this booking, the revision at which the patient accepted it.
    accepted_revision: Option<Revision>,
    /// The range of revisions during which this booking occupied its slot: from when it was granted
    /// until it was moved, or without end if it was not. Only changes to the slot in this range
    /// affect the booking.
    active_revisions: (Revision, Revision),
    /// The number of this booking's own events that could change its calendar entry.
    change_count: usize,
}

impl Booking {
    /// Rebuilds a booking from its events. Returns `None` if it is for a bed, or if the events do
    /// not include its `Granted` event.
    pub fn replay(events: &[Event]) -> Option<Self> {
        let mut booking = events.iter().find_map(Self::from_grant_event)?;
        let mut is_offer = false;
        for event in events {
            match event.kind {
                EventKind::Schedule(ScheduleEvent::PlaceOffered { .. }) => is_offer = true,
                EventKind::Booked { .. } => {
                    booking.status = Status::Booked;
                    booking.accepted_revision = is_offer.then_some(event.revision);
                }
                EventKind::Corrected { .. } => {
                    booking.status = Status::Booked;
                    booking.change_count += 1;
                }
                EventKind::Ended { ending, .. } => {
                    booking.status = Status::Ended(ending);
                    booking.change_count += 1;
                    if ending == Ending::Transferred {
                        booking.active_revisions.1 = event.revision;
                    }
                }
                EventKind::Schedule(ScheduleEvent::ModalitySet { modality, .. }) => {
                    booking.modality = Some(modality);
                    booking.change_count += 1;
                }
                _ => {}
            }
        }
        Some(booking)
    }

    fn group_ids(&self) -> impl Iterator<Item = CommitmentId> + use<> {
        let first = self.id.0.saturating_sub(self.group_position.index.into());
        (first..first + u64::from(self.group_position.count)).map(CommitmentId)
    }

    fn from_grant_event(event: &Event) -> Option<Self> {
        let EventKind::Granted {
            commitment,
            place: Place::Slot(slot),
            service,
            start,
            group,
            booked,
            person,
            transferred_from,
            ref visit,
            ..
        } = event.kind
        else {
            return None;
        };
        Some(Self {
            id: commitment,
            slot,
            service,
            start: visit.as_ref().and_then(|flags| flags.promised).unwrap_or(start),
            granted: event.moment,
            status: if booked { Status::Booked } else { Status::Held },
            modality: None,
            group_position: group,
            person,
            moved_from: transferred_from,
            accepted_revision: None,
            active_revisions: (event.revision, Revision(u64::MAX)),
            change_count: 0,
        })
    }

    /// Builds a booking from the ledger's current state. Used when the journal no longer has the
    /// booking's `Granted` event.
    fn from_ledger(view: &View, id: CommitmentId) -> Option<Self> {
        let record = view.commitment(id)?;
        let Place::Slot(slot) = record.place else { return None };
        Some(Self {
            id,
            slot,
            service: view.service_of(record.place)?.0,
            start: view.visit_start(record),
            granted: record.granted,
            status: record.status,
            modality: record.modality(),
            group_position: record.group,
            person: record.person,
            moved_from: None,
            accepted_revision: None,
            active_revisions: (Revision::ZERO, Revision(u64::MAX)),
            change_count: 0,
        })
    }
}

/// Reads the history index as of one view's revision, and caches the results for the duration of a
/// request.
pub(super) struct CalendarHistory {
    pub view: Arc<View>,
    replica: Replica,
    bookings: BTreeMap<CommitmentId, Option<Booking>>,
    trails: BTreeMap<AuditTrailKey, Arc<[Event]>>,
}

impl CalendarHistory {
    /// Fails unless the history index has reached the view's revision.
    pub fn new(replica: Replica, view: Arc<View>) -> Result<Self, HistoryError> {
        let revision = replica.history_revision().ok_or(HistoryError::NotReady)?;
        if revision < view.revision() {
            return Err(HistoryError::NotReady);
        }
        Ok(Self { view, replica, bookings: BTreeMap::new(), trails: BTreeMap::new() })
    }

    /// Queries the history index, leaving out events that are newer than the view.
    pub fn query(&self, mut subject: HistorySubject) -> Result<Vec<HistoryEntry>, HistoryError> {
        let mut merged_person_ids = Vec::new();
        if let HistorySubject::Person(person) = &mut subject {
            merged_person_ids = self.view.ids_of(*person);
            *person = merged_person_ids.remove(0);
        }
        let mut query =
            HistoryQuery { subject, merged_person_ids, after: None, limit: PAGE_ENTRIES_MAX };
        let mut entries = Vec::new();
        for _ in 0..CALENDAR_HISTORY_PAGES_MAX {
            let page = self.replica.history(&query)?;
            entries.extend(page.entries);
            query.after = page.next;
            if query.after.is_none() {
                break;
            }
        }
        for entry in &mut entries {
            entry.events.retain(|event| event.revision <= self.view.revision());
        }
        Ok(entries)
    }

    /// Returns the booking with this ID; `None` if it is for a bed, or is no longer retained.
    pub fn booking(&mut self, id: CommitmentId) -> Result<Option<Booking>, HistoryError> {
        if !self.bookings.contains_key(&id) {
            let entries = self.query(HistorySubject::Commitment(id))?;
            let events: Vec<_> = entries.into_iter().flat_map(|entry| entry.events).collect();
            let record = Booking::replay(&events).or_else(|| Booking::from_ledger(&self.view, id));
            self.bookings.insert(id, record);
        }
        Ok(self.bookings[&id].clone())
    }

    /// Returns the bookings that were granted together with `booking` and overlap it in time,
    /// including `booking` itself, sorted by ID.
    pub fn participants(&mut self, booking: &Booking) -> Result<Vec<Booking>, HistoryError> {
        let end = self.slot_end(booking)?;
        let mut participants = Vec::new();
        for id in booking.group_ids() {
            let Some(other) = self.booking(id)? else { continue };
            let overlaps =
                Some(other.start) < end && Some(booking.start) < self.slot_end(&other)?;
            if overlaps || other.start == booking.start {
                participants.push(other);
            }
        }
        Ok(participants)
    }

    /// When a booking's slot ends; `None` if neither the ledger nor the index has its agenda.
    pub fn slot_end(&mut self, booking: &Booking) -> Result<Option<Moment>, HistoryError> {
        let mut length =
            self.view.agenda(booking.slot.agenda).map(|agenda| agenda.shape.length_seconds);
        if length.is_none() {
            let trail = self.trail_events(AuditTrailKey::Agenda(booking.slot.agenda))?;
            length = trail.iter().find_map(|event| match &event.kind {
                EventKind::AgendaPublished { shape, .. } => Some(shape.length_seconds),
                _ => None,
            });
        }
        Ok(length.map(|length| booking.start.plus_seconds(length.into())))
    }

    /// Returns the iCalendar UID and SEQUENCE of a booking. The UID is derived from the original
    /// booking, before any moves, so it stays the same when the appointment is moved. The sequence
    /// counts every event that could have changed the calendar entry, so it may skip numbers but
    /// always changes when the entry does.
    pub fn ical_uid_and_sequence(
        &mut self,
        booking: &Booking,
    ) -> Result<(String, u32), HistoryError> {
        let mut link = booking.clone();
        let mut changes = 0;
        loop {
            for participant in self.participants(&link)? {
                changes += participant.change_count;
            }
            // Closing any slot of a visit changes the entries of all its slots.
            for id in link.group_ids() {
                if let Some(member) = self.booking(id)? {
                    changes += self.count_slot_changes(&member)?;
                }
            }
            match self.predecessor(&link)? {
                Some(earlier) => link = earlier,
                None => break,
            }
        }
        let uid = format!("cupo-{}-{}", link.id.0, link.granted.micros());
        Ok((uid, u32::try_from(changes).unwrap_or(u32::MAX)))
    }

    /// Returns the booking that this one replaced, either by a move or when this one was accepted
    /// as a waiting-list offer. A predecessor was always booked earlier, so following predecessors
    /// terminates.
    fn predecessor(&mut self, booking: &Booking) -> Result<Option<Booking>, HistoryError> {
        if let Some(id) = booking.moved_from {
            return self.booking(id);
        }
        let Some((person, accepted)) = booking.person.zip(booking.accepted_revision) else {
            return Ok(None);
        };
        let history = self.query(HistorySubject::Person(person))?;
        let mut others = history.iter().filter_map(|entry| Booking::replay(&entry.events));
        Ok(others.find(|other| {
            other.active_revisions.1 == accepted && other.accepted_revision != Some(accepted)
        }))
    }

    /// Counts the closures and reopenings of a booking's slot. For a teleconsultation, it also
    /// counts each publication of the service's schedule, because the schedule sets the default
    /// modality.
    fn count_slot_changes(&mut self, booking: &Booking) -> Result<usize, HistoryError> {
        let mut trails = vec![self.trail_events(AuditTrailKey::Agenda(booking.slot.agenda))?];
        if self.is_remote(booking) {
            trails.push(self.trail_events(AuditTrailKey::Schedule(booking.service))?);
        }
        let affects = |event: &&Event| match event.kind {
            EventKind::SlotsBlocked { first, count, .. }
            | EventKind::Schedule(
                ScheduleEvent::SlotsDropped { first, count, .. }
                | ScheduleEvent::SlotsSuspended { first, count, .. },
            ) => booking.slot.index.checked_sub(first).is_some_and(|offset| offset < count),
            EventKind::Schedule(ScheduleEvent::Put { .. }) => true,
            _ => false,
        };
        let (from, until) = booking.active_revisions;
        let events = trails.iter().flat_map(|trail| trail.iter());
        Ok(events.filter(|event| (from..=until).contains(&event.revision)).filter(affects).count())
    }

    /// Returns whether a booking is the specialist's part of a teleconsultation.
    pub fn is_remote(&self, booking: &Booking) -> bool {
        let class = self.view.service(booking.service).map(|service| service.profile.kind.class());
        matches!(class, Some(ServiceClass::Teleconsultation(_)))
    }

    fn trail_events(&mut self, trail: AuditTrailKey) -> Result<Arc<[Event]>, HistoryError> {
        if !self.trails.contains_key(&trail) {
            let mut events = Vec::new();
            let mut after = None;
            let last = self.view.revision();
            for _ in 0..CALENDAR_HISTORY_PAGES_MAX {
                let page = self.replica.audit_trail_events(
                    trail,
                    last,
                    after.as_ref(),
                    PAGE_ENTRIES_MAX,
                )?;
                events.extend(page.events);
                after = page.next;
                if after.is_none() {
                    break;
                }
            }
            self.trails.insert(trail, events.into());
        }
        Ok(Arc::clone(&self.trails[&trail]))
    }
}
