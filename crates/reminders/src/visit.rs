//! Groups a patient's bookings into visits. The participants' bookings of a teleconsultation are
//! one visit, and so are adjacent slots of one service.

use crate::outbox::appointment::Appointment;
use api::Order as _;
use api::names::last_segment;
use api::v1::{
    Commitment, CommitmentStatus as Status, Facility, GetBookingResponse, Modality,
    Teleconsultation,
};
use api_columns::tables::schedules;
use calendar::rfc3339;
use ledger::model::Moment;
use notifications::timing::parse_zone_or_default;
use notifications::visit::{AttendanceMode, VisitDetails, VisitStatus};

/// The current state of a booking, as read from the cluster.
#[derive(Debug)]
pub struct FetchedBooking {
    /// The booking ID.
    pub id: u64,
    /// The booking.
    pub booking: Commitment,
    /// The teleconsultation that the booking belongs to. It has no participants if the booking is
    /// an ordinary visit.
    pub teleconsultation: Teleconsultation,
    /// The facility that the patient goes to.
    pub facility: Facility,
    /// The revision at which the booking was read.
    pub revision: u64,
}

/// Returns the resource name of the facility that the patient must go to for a booking.
pub fn visit_facility(response: &GetBookingResponse, stored: &Appointment) -> Option<String> {
    let booking = response.commitment.as_ref()?;
    let teleconsultation = response.teleconsultation.as_ref();
    let participant = teleconsultation
        .and_then(|teleconsultation| schedules::patient_slot(booking, teleconsultation));
    // The history of an ended booking does not list its participants, so fall back to the facility
    // stored in the outbox.
    let is_stored = participant.is_none() && stored.ended && !stored.facility.is_empty();
    let place = participant
        .map_or(if is_stored { &stored.facility } else { &booking.place }, |slot| &slot.name);
    place.split('/').nth(1).map(|clues| format!("facilities/{clues}"))
}

impl FetchedBooking {
    /// Returns whether one of the teleconsultation's participants is at `facility`.
    pub fn has_participant_at(&self, facility: &str) -> bool {
        self.teleconsultation
            .sides
            .iter()
            .any(|participant| participant.name.split('/').nth(1) == Some(last_segment(facility)))
    }

    /// Returns whether one of the teleconsultation's participants is at a facility other than
    /// `facility`.
    pub fn has_participant_outside(&self, facility: &str) -> bool {
        self.teleconsultation
            .sides
            .iter()
            .any(|participant| participant.name.split('/').nth(1) != Some(last_segment(facility)))
    }

    /// Whether this is a hold that was released or has expired.
    pub fn is_ended_hold(&self) -> bool {
        matches!(self.booking.status(), Status::Released | Status::Expired)
    }

    fn state(&self, stored: &Appointment, now: Moment) -> Option<VisitStatus> {
        let has_started = stored.start <= now.seconds();
        Some(match self.booking.status() {
            _ if self.booking.silent => return None,
            // The booking was moved to a time that has already passed. It needs a message only if
            // the patient still expects a future time.
            Status::Booked | Status::NoShow if has_started => {
                stored.known.starts_after(now).then_some(VisitStatus::Gone)?
            }
            Status::Booked if self.booking.stranded => VisitStatus::Closed,
            Status::Booked => VisitStatus::Booked,
            Status::Held if self.booking.stranded => VisitStatus::Lapsed,
            Status::Held if stored.offered || stored.is_announced() => VisitStatus::Offered,
            Status::Held => VisitStatus::Held,
            Status::Cancelled | Status::Withdrawn => VisitStatus::Cancelled,
            Status::Released | Status::Expired if stored.ended => VisitStatus::Cancelled,
            Status::Transferred => VisitStatus::Gone,
            _ => return None,
        })
    }

    fn mode(&self) -> AttendanceMode {
        match self.booking.modality() {
            Modality::Unspecified => AttendanceMode::Clinic,
            Modality::Video if self.teleconsultation.sides.len() > 1 => AttendanceMode::VideoAtUnit,
            Modality::Video => AttendanceMode::Video,
            Modality::Telephone => AttendanceMode::Telephone,
            Modality::InPerson => AttendanceMode::AtSpecialist,
        }
    }

    /// Whether `next` is the following slot of the same service.
    fn is_followed_by(&self, next: &Self) -> bool {
        let seconds = |time: Option<prost_types::Timestamp>| time.map(|time| time.seconds);
        let this = &self.booking;
        let next = &next.booking;
        let times = seconds(this.slot_start_time).zip(seconds(this.slot_end_time));
        if let Some(((start, end), next_start)) = times.zip(seconds(next.slot_start_time)) {
            // The slots are adjacent if the gap between them is shorter than a slot, which allows
            // for a buffer.
            let gap = next_start - end;
            return this.service == next.service && (0..end - start).contains(&gap);
        }
        // The history of an ended booking has no end time, so compare the slot indexes instead.
        let slot = |booking: &Commitment| {
            let (agenda, index) = last_segment(&booking.place).split_once('-')?;
            Some((agenda.parse::<u32>().ok()?, index.parse::<u32>().ok()?))
        };
        slot(this).is_some_and(|(agenda, index)| slot(next) == Some((agenda, index + 1)))
    }
}

/// One appointment from the patient's point of view.
#[derive(Debug)]
pub struct Visit {
    /// The visit's bookings, earliest first; at least one.
    pub bookings: Vec<FetchedBooking>,
    /// The start time.
    pub start: Moment,
    /// The visit's current details, as a message would state them.
    pub facts: VisitDetails,
    /// The visit number (the booking ID shown in messages) that each booking had before the
    /// bookings were merged into this visit.
    previous_numbers: Vec<u64>,
}

impl Visit {
    /// Builds a visit from a single booking. Returns `None` if the booking needs no message, for
    /// example after the patient's arrival.
    pub fn from_booking(
        fetched: FetchedBooking,
        stored: &Appointment,
        now: Moment,
    ) -> Option<Self> {
        let state = fetched.state(stored, now)?;
        // An ended booking no longer shows which visit it belonged to, so use the start and number
        // stored in the outbox.
        let is_stored = stored.number != fetched.id || fetched.teleconsultation.sides.is_empty();
        let (start, number) = if stored.ended && state.is_ended() && is_stored {
            (Moment::from_seconds(stored.start), stored.number)
        } else {
            let start = schedules::visit_start(&fetched.booking, &fetched.teleconsultation)?;
            let number =
                schedules::first_booking_id(&fetched.teleconsultation).unwrap_or(fetched.id);
            (api::time::moment("", &start).ok()?, number)
        };
        let facts = VisitDetails {
            state,
            number,
            start: rfc3339::format_local(start, parse_zone_or_default(&fetched.facility.time_zone)),
            facility: fetched.facility.name.clone(),
            mode: if state.is_ended() { stored.known.mode } else { fetched.mode() },
        };
        Some(Self { bookings: vec![fetched], start, facts, previous_numbers: vec![number] })
    }

    /// Merges the single-booking visits in `parts` that are one visit for the patient. The result
    /// is ordered by start time.
    pub fn merge(mut parts: Vec<Self>) -> Vec<Self> {
        parts.order_by_key(|part| (part.start, part.facts.number));
        let mut visits: Vec<Self> = Vec::new();
        for part in parts {
            let Some(visit) = visits.iter_mut().find(|visit| visit.continues_with(&part)) else {
                visits.push(part);
                continue;
            };
            if part.facts.state == VisitStatus::Closed {
                visit.facts.state = VisitStatus::Closed;
            }
            visit.bookings.extend(part.bookings);
            visit.previous_numbers.extend(part.previous_numbers);
        }
        visits
    }

    fn continues_with(&self, part: &Self) -> bool {
        let kind = |state| if state == VisitStatus::Closed { VisitStatus::Booked } else { state };
        let state = kind(self.facts.state);
        let next = &part.bookings[0];
        let is_adjacent = (state.is_ended() || self.facts.mode == part.facts.mode)
            && self.bookings.iter().any(|entry| entry.is_followed_by(next));
        state == kind(part.facts.state)
            && (self.previous_numbers.contains(&part.facts.number) || is_adjacent)
    }

    /// Returns the IDs of the visit's bookings.
    pub fn ids(&self) -> Vec<u64> {
        self.bookings.iter().map(|fetched| fetched.id).collect()
    }

    /// Returns the visit's earliest booking.
    pub fn first_booking(&self) -> &FetchedBooking {
        &self.bookings[0]
    }
}
