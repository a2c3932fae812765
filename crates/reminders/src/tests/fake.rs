//! A model of the cluster and of a receiver, with a clock that tests control.

use crate::Error;
use crate::outbox::Outbox;
use crate::payload::Reminder;
use crate::prepare::Options;
use crate::round::{self, DeliveryCounts, RoundIo};
use api::time::timestamp;
use api::v1::commitment_change::Kind;
use api::v1::event::Happening;
use api::v1::{self, CommitmentStatus as Status, Modality, Role};
use calendar::QuietHours;
use errors::LocalError;
use i18n::Texts;
use ledger::model::{Clues, Moment};
use notifications::channels::DeliveryError;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::path::Path;
use uuid::Uuid;

/// The start of the first slot: 2027-01-15 at 09:00 in Mexico City.
pub const FIRST_SLOT_START: u64 = 1_800_025_200;
pub const HOUR: u64 = 3_600;
/// The number of half-hour slots that each agenda has in a day.
pub const SLOTS_A_DAY: u32 = 4;
/// The name, time zone and telephone of each sample facility.
pub const FACILITIES: [[&str; 3]; 2] = [
    ["facilities/OCIMB000011", "America/Mexico_City", "9515550100"],
    ["facilities/BCIMB000022", "America/Tijuana", "6645550100"],
];

/// The agendas. Each has its own service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Agenda {
    Clinic,
    /// The specialist's agenda, used for teleconsultations.
    Specialist,
    /// A clinic at the second facility. `Room` and `EarlyRoom` are at that facility too.
    OtherClinic,
    Room,
    /// A room whose slots start a quarter of an hour earlier.
    EarlyRoom,
}

pub type Slot = (Agenda, u32);

pub fn slot_start_of((agenda, index): Slot) -> Moment {
    let day = u64::from(index / SLOTS_A_DAY);
    let column = u64::from(index % SLOTS_A_DAY);
    let early = if agenda == Agenda::EarlyRoom { 900 } else { 0 };
    Moment::from_seconds(FIRST_SLOT_START + day * 24 * HOUR + column * 1_800 - early)
}

pub fn slot_facility((agenda, _): Slot) -> [&'static str; 3] {
    FACILITIES[usize::from(agenda > Agenda::Specialist)]
}

fn slot_name(slot: Slot) -> String {
    format!("{}/slots/{}-{}", slot_facility(slot)[0], slot.0 as u32, slot.1)
}

#[derive(Clone, Debug)]
pub struct Booking {
    pub person: u128,
    pub slot: Slot,
    pub status: Status,
    pub modality: Modality,
    /// The IDs of the bookings that were granted together with this one.
    group: Vec<u64>,
    ended: Option<u64>,
}

/// A failure to inject into the delivery of the next message.
#[derive(Clone, Debug)]
pub enum Fault {
    Fails(DeliveryError),
    /// The message is delivered, but the receiver's response is lost.
    TimesOut,
    /// The message is delivered, and then the sender crashes.
    Crashes,
}

#[derive(Debug, Default)]
pub struct FakeRoundIo {
    pub now: u64,
    pub by_citizen: bool,
    pub bookings: BTreeMap<u64, Booking>,
    pub closed: BTreeSet<Slot>,
    /// Replaces the time zone of the first facility.
    pub zone: Option<&'static str>,
    pub faults: RefCell<VecDeque<Option<Fault>>>,
    /// The id of every request to the receiver.
    pub requests: RefCell<Vec<String>>,
    /// The messages that patients received. The receiver drops any message whose ID it has already
    /// seen.
    pub inbox: RefCell<Vec<Reminder>>,
    pub warnings: RefCell<Vec<String>>,
    pub revision: u64,
    events: Vec<v1::Event>,
}

impl FakeRoundIo {
    /// Creates a fake whose clock is this many hours before the first slot.
    pub fn new(hours: u64) -> Self {
        Self { now: FIRST_SLOT_START - hours * HOUR, ..Self::default() }
    }

    /// Books slots together.
    pub fn book(&mut self, person: u128, slots: &[Slot]) -> Vec<u64> {
        self.revision += 1;
        self.grant(person, slots, Status::Booked, &[])
    }

    /// Offers a slot from a waiting list.
    pub fn offer(&mut self, person: u128, slot: Slot) -> u64 {
        self.revision += 1;
        let id = self.grant(person, &[slot], Status::Held, &[])[0];
        self.record(id, Kind::Offered, None);
        id
    }

    /// Moves bookings to new slots. The ledger may end the old bookings before or after it grants
    /// the new ones; `ends_first` selects the order.
    pub fn transfer(&mut self, from: &[u64], slots: &[Slot], ends_first: bool) -> Vec<u64> {
        self.revision += 1;
        let end = |fake: &mut Self| from.iter().for_each(|id| fake.put(*id, Status::Transferred));
        if ends_first {
            end(self);
        }
        let new = self.grant(self.bookings[&from[0]].person, slots, Status::Booked, from);
        if !ends_first {
            end(self);
        }
        new
    }

    /// Confirms an offer that replaces a later booking.
    pub fn accept(&mut self, offer: u64, replaced: u64) {
        self.revision += 1;
        self.put(offer, Status::Booked);
        self.put(replaced, Status::Transferred);
        // Add a second event that repeats the replaced booking's status, as the journal may do.
        self.record(replaced, Kind::Unspecified, None);
    }

    /// Sets the status of several bookings in one revision, for example to cancel them or to undo a
    /// cancellation.
    pub fn set_status(&mut self, ids: &[u64], status: Status) {
        self.revision += 1;
        ids.iter().for_each(|id| self.put(*id, status));
    }

    pub fn set_modality(&mut self, specialist: u64, modality: Modality) {
        self.revision += 1;
        self.bookings.get_mut(&specialist).expect("a booking").modality = modality;
        self.record(specialist, Kind::ModalitySet, None);
    }

    pub fn set_closed(&mut self, slot: Slot, closed: bool) {
        use v1::agenda_change::Kind::{Blocked, Unblocked};
        self.revision += 1;
        let _ = if closed { self.closed.insert(slot) } else { self.closed.remove(&slot) };
        let kind = if closed { Blocked } else { Unblocked }.into();
        let agenda = slot.0 as u32;
        let first = slot.1;
        let change = v1::AgendaChange { kind, agenda, first, count: 1, ..Default::default() };
        self.push(slot, Happening::Agenda(change));
    }

    /// Publishes the first facility's schedule in another time zone.
    pub fn set_zone(&mut self, zone: &'static str) {
        self.revision += 1;
        self.zone = Some(zone);
        let kind = v1::agenda_change::Kind::SchedulePut.into();
        let change = v1::AgendaChange { kind, ..Default::default() };
        self.push((Agenda::Clinic, 0), Happening::Agenda(change));
    }

    /// Records the death of a booking's patient, which cancels the booking.
    pub fn record_death(&mut self, id: u64) {
        self.revision += 1;
        let kind = v1::person_change::Kind::PersonDied.into();
        let change = v1::PersonChange { kind, ..Default::default() };
        self.push(self.bookings[&id].slot, Happening::Person(change));
        self.put(id, Status::Cancelled);
    }

    /// Undoes the death of a booking's patient, without restoring the booking.
    pub fn undo_death(&mut self, id: u64) {
        self.revision += 1;
        let kind = v1::person_change::Kind::PersonLives.into();
        let person = self.bookings[&id].person.to_be_bytes().to_vec().into();
        let change = v1::PersonChange { kind, person, ..Default::default() };
        self.push(self.bookings[&id].slot, Happening::Person(change));
    }

    fn grant(&mut self, person: u128, slots: &[Slot], status: Status, from: &[u64]) -> Vec<u64> {
        let joint: Vec<_> = (self.bookings.len() as u64 + 1..).take(slots.len()).collect();
        for (at, (id, slot)) in joint.iter().zip(slots).enumerate() {
            let slot = *slot;
            let group = joint.clone();
            let modality = Modality::Video;
            self.bookings
                .insert(*id, Booking { person, slot, status, modality, group, ended: None });
            self.record(*id, Kind::Granted, from.get(at).copied());
        }
        joint
    }

    fn put(&mut self, id: u64, status: Status) {
        let booking = self.bookings.get_mut(&id).expect("a booking");
        let kind = match (booking.status, status) {
            (Status::Held, Status::Booked) => Kind::Booked,
            (_, Status::Booked) => Kind::Corrected,
            _ => Kind::Ended,
        };
        booking.status = status;
        booking.ended = (kind == Kind::Ended).then_some(self.now);
        self.record(id, kind, None);
    }

    fn record(&mut self, id: u64, kind: Kind, from: Option<u64>) {
        let booking = &self.bookings[&id];
        let joint = if kind == Kind::Granted { &booking.group[..] } else { &[] };
        let change = v1::CommitmentChange {
            id,
            kind: kind.into(),
            status: booking.status.into(),
            place: slot_name(booking.slot),
            person: booking.person.to_be_bytes().to_vec().into(),
            slot_start_time: timestamp(slot_start_of(booking.slot)),
            transferred_from: from.map(|from| format!("bookings/{from}")).unwrap_or_default(),
            joint_index: joint.first().map_or(0, |first| id - first) as u32,
            joint_count: joint.len() as u32,
            ..Default::default()
        };
        self.push(booking.slot, Happening::Commitment(change));
    }

    fn push(&mut self, slot: Slot, kind_of_event: Happening) {
        let role = if self.by_citizen { Role::Citizen } else { Role::Desk }.into();
        self.events.push(v1::Event {
            revision: self.revision,
            time: timestamp(Moment::from_seconds(self.now)),
            facility: slot_facility(slot)[0].into(),
            time_zone: self.zone_of(slot_facility(slot)).into(),
            author: Some(v1::Author { principal: 1, role }),
            happening: Some(kind_of_event),
            ..Default::default()
        });
    }

    fn zone_of(&self, facility: [&'static str; 3]) -> &'static str {
        match self.zone {
            Some(zone) if facility == FACILITIES[0] => zone,
            _ => facility[1],
        }
    }

    /// Returns the participants' bookings of a teleconsultation, the specialist's first; empty for
    /// other bookings.
    pub fn participants(&self, id: u64) -> Vec<u64> {
        let own = &self.bookings[&id];
        let slot_of = |id: &u64| self.bookings[id].slot;
        let mut participants: Vec<_> =
            own.group.iter().copied().filter(|id| slot_of(id).1 == own.slot.1).collect();
        participants.sort_by_key(slot_of);
        if slot_of(&participants[0]).0 == Agenda::Specialist { participants } else { Vec::new() }
    }

    /// Whether a slot that the booking needs is closed.
    pub fn has_closed_slot(&self, id: u64) -> bool {
        let mut needed = self.participants(id);
        match needed.first().map(|specialist| self.bookings[specialist].modality) {
            None => needed.push(id),
            Some(Modality::Video) => {}
            Some(_) => needed.truncate(1),
        }
        self.bookings[&id].ended.is_none()
            && needed
                .iter()
                .any(|participant| self.closed.contains(&self.bookings[participant].slot))
    }

    /// Runs `cupo remind` once, as a new process. Returns `None` if it crashed.
    pub fn remind(
        &self,
        file: &Path,
        facility: Option<&str>,
        quiet: QuietHours,
    ) -> Option<DeliveryCounts> {
        let clues = facility.and_then(|name| Clues::parse(api::names::last_segment(name)).ok());
        let mut outbox = Outbox::open(file, clues).expect("a valid outbox");
        let options = Options { hours_before: &[48, 3], quiet, no_show_cost: Some(850) };
        let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
        let counts = runtime.block_on(round::run(self, options, &mut outbox)).ok()?;
        outbox.save().expect("a writable outbox");
        Some(counts)
    }

    /// The last message that a person received.
    pub fn last_message(&self, person: u128) -> Option<Reminder> {
        let person = Uuid::from_u128(person).to_string();
        self.inbox.borrow().iter().rfind(|message| message.person == person).cloned()
    }
}

impl RoundIo for FakeRoundIo {
    fn now(&self) -> Moment {
        Moment::from_seconds(self.now)
    }

    async fn read_journal(
        &self,
        facility: String,
        first: u64,
        mut apply: impl FnMut(&v1::TailEventsResponse) -> Result<(), LocalError>,
    ) -> Result<(), Error> {
        let is_wanted = |event: &&v1::Event| {
            event.revision >= first && (facility.is_empty() || event.facility == facility)
        };
        let events = self.events.iter().filter(is_wanted).cloned().collect();
        Ok(apply(&v1::TailEventsResponse { events, revision: self.revision })?)
    }

    async fn fetch_booking(&self, id: u64) -> Result<v1::GetBookingResponse, Error> {
        let booking = &self.bookings[&id];
        let participants = self.participants(id);
        let start = slot_start_of(booking.slot);
        let mut commitment = v1::Commitment {
            id,
            name: format!("bookings/{id}"),
            place: slot_name(booking.slot),
            status: booking.status.into(),
            person: booking.person.to_be_bytes().to_vec().into(),
            slot_start_time: timestamp(start),
            end_time: booking.ended.map(Moment::from_seconds).and_then(timestamp),
            stranded: self.has_closed_slot(id),
            ..Default::default()
        };
        // Like the real cluster, return fewer fields once the ledger has evicted an ended booking
        // and only its history remains.
        if booking
            .ended
            .is_some_and(|ended| ended + ledger::limits::COMMITMENT_RETENTION_SECONDS < self.now)
        {
            return Ok(v1::GetBookingResponse {
                commitment: Some(commitment),
                ..Default::default()
            });
        }
        commitment.service =
            format!("{}/services/psychiatry-{:?}", slot_facility(booking.slot)[0], booking.slot.0);
        commitment.slot_end_time = timestamp(start.plus_seconds(1_800));
        commitment.modality = participants
            .first()
            .map_or(0, |participant| self.bookings[participant].modality.into());
        let slots =
            participants.iter().map(|participant| self.bookings[participant].slot).map(|slot| {
                v1::Slot {
                    name: slot_name(slot),
                    start_time: timestamp(slot_start_of(slot)),
                    ..Default::default()
                }
            });
        let teleconsultation = (!participants.is_empty()).then(|| v1::Teleconsultation {
            sides: slots.collect(),
            bookings: participants
                .iter()
                .map(|participant| format!("bookings/{participant}"))
                .collect(),
            ..Default::default()
        });
        let commitment = Some(commitment);
        let revision = self.revision;
        Ok(v1::GetBookingResponse { commitment, teleconsultation, revision })
    }

    async fn fetch_facility(&self, clues: Clues) -> Result<v1::Facility, Error> {
        let name = format!("facilities/{clues}");
        let facility =
            FACILITIES.into_iter().find(|entry| entry[0] == name).expect("a sample facility");
        Ok(v1::Facility {
            name,
            display_name: "Hospital Psiquiátrico".into(),
            address: "Reforma 12".into(),
            time_zone: self.zone_of(facility).into(),
            telephone: facility[2].into(),
            ..Default::default()
        })
    }

    fn send(&self, reminder: &Reminder) -> Result<Result<(), DeliveryError>, LocalError> {
        let debug_text = format!("{reminder:?}");
        assert!(!debug_text.contains("Psiq") && !debug_text.contains("psych"), "{debug_text}");
        assert!(!(reminder.text_es.clone() + &reminder.text_en).contains('{'), "{debug_text}");
        self.requests.borrow_mut().push(reminder.id.clone());
        let fault = self.faults.borrow_mut().pop_front().flatten();
        if let Some(Fault::Fails(failure)) = fault {
            return Ok(Err(failure));
        }
        let mut inbox = self.inbox.borrow_mut();
        if inbox.iter().all(|seen| seen.id != reminder.id) {
            inbox.push(reminder.clone());
        }
        match fault {
            None => Ok(Ok(())),
            Some(Fault::Crashes) => Err(LocalError::impossible(Texts::untranslated("crash"))),
            Some(_) => Ok(Err(unavailable_error(false, None))),
        }
    }

    fn warn(&self, warning: Texts<String>) {
        self.warnings.borrow_mut().push(warning.en);
    }
}

pub fn unavailable_error(misconfigured: bool, retry_after: Option<u64>) -> DeliveryError {
    let retry_after = retry_after.map(std::time::Duration::from_secs);
    DeliveryError::Unavailable { detail: "unavailable".into(), misconfigured, retry_after }
}
