//! Reads when and where a client's Appointment is to take place, and finds its slots.

use super::references::agrees;
use super::{appointment, slot};
use crate::context::Context;
use crate::elements::{Elements, Form};
use crate::error::{Error, Result};
use crate::ids::SlotId;
use crate::terminology::{CURP_SYSTEM, SERVICE_KIND, SPECIALTY, code_in, items, system, values_at};
use crate::time::{self, Window};
use api::Order as _;
use api::names::NameField;
use api::v1;
use i18n::t;
use ledger::limits::{CANDIDATES_MAX, HOLD_ITEMS_MAX};
use ledger::model::Moment;
use serde_json::Value;

const SLOT: &str = "Appointment.slot";

/// The elements of an Appointment.
const ELEMENTS: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("slot", Form::List),
        ("start", Form::Text),
        ("end", Form::Text),
        ("minutesDuration", Form::Positive),
        ("serviceType", Form::Concepts(SERVICE_KIND)),
        ("specialty", Form::Concepts("specialty")),
        ("participant", Form::List),
        ("participant.actor", Form::Object),
        ("participant.required", Form::Text),
        ("participant.status", Form::Text),
        ("basedOn", Form::Single),
        ("created", Form::Text),
        ("requestedPeriod", Form::List),
        ("requestedPeriod.start", Form::Text),
        ("requestedPeriod.end", Form::Text),
    ],
    descriptive: "identifier contained cancelationReason serviceCategory appointmentType \
        reasonCode reasonReference priority description supportingInformation comment \
        patientInstruction participant.type",
};

/// What a client states about an appointment.
pub struct RequestedVisit<'a> {
    context: &'a Context,
    /// The Appointment; null if the client sent only a reference.
    pub resource: &'a Value,
    /// The slots, in order of time.
    pub slots: Vec<SlotId>,
    start: Option<Moment>,
    end: Option<Moment>,
    /// The least length. FHIR lets it be shorter than the time from `start` to `end`.
    seconds: u64,
}

impl<'a> RequestedVisit<'a> {
    /// Parses an Appointment.
    pub fn parse(context: &'a Context, resource: &'a Value) -> Result<Self> {
        ELEMENTS.check(context, resource)?;
        let instant = |name: &str| {
            let parsed = resource[name].as_str().map(calendar::rfc3339::parse).transpose();
            parsed.map_err(|_| {
                Error::invalid(&format!("Appointment.{name}"), "2027-03-01T09:00:00-06:00")
            })
        };
        let slot =
            |it: &Value| SlotId::parse(context.referenced_id("Slot", it["reference"].as_str()?)?);
        let mut slots = items(&resource["slot"])
            .iter()
            .map(slot)
            .collect::<Option<Vec<SlotId>>>()
            .ok_or_else(|| Error::invalid(SLOT, "Slot/ID"))?;
        slots.order_by_key(|slot| slot.start_seconds);
        let seconds = resource["minutesDuration"].as_u64().unwrap_or(0).saturating_mul(60);
        Ok(Self {
            context,
            resource,
            slots,
            start: instant("start")?,
            end: instant("end")?,
            seconds,
        })
    }

    /// Returns whether these consecutive slots have all the stated slots and times.
    pub fn is_at(&self, slots: &[v1::Slot]) -> bool {
        let [start, end] = bounds(slots);
        self.has_slots(slots) && self.has_times(slots) && self.seconds <= end.seconds_since(start)
    }

    fn has_slots(&self, slots: &[v1::Slot]) -> bool {
        self.slots.len() <= slots.len()
            && self.slots.iter().zip(slots).all(|(id, it)| is_slot(id, it))
    }

    fn has_times(&self, slots: &[v1::Slot]) -> bool {
        let [start, end] = bounds(slots);
        self.start.is_none_or(|it| it == start) && self.end.is_none_or(|it| it == end)
    }

    /// Returns `first` and the slots after it that the stated length needs.
    pub async fn slots_from(&self, first: v1::Slot) -> Result<Vec<v1::Slot>> {
        if self.start.is_some() && self.start != time::moment(first.start_time) {
            return Err(Error::contradictory("Appointment.start", SLOT));
        }
        let start = time::moment(first.start_time).unwrap_or_default();
        if self.end.is_some_and(|end| end.seconds_since(start) < self.seconds) {
            return Err(Error::contradictory("Appointment.minutesDuration", "Appointment.end"));
        }
        self.extend(vec![first], 1).await?.pop().ok_or_else(no_slots)
    }

    /// Extends each of these simultaneous slots to a visit of at least `count` slots that has the
    /// stated times. Whether the slots are free is for the ledger to decide, so that a retry
    /// requests the same ones.
    async fn extend(&self, firsts: Vec<v1::Slot>, count: usize) -> Result<Vec<Vec<v1::Slot>>> {
        let mut visits = Vec::new();
        for first in firsts {
            let mut visit = vec![first];
            while visit.len() <= HOLD_ITEMS_MAX {
                if visit.len() >= count && self.is_at(&visit) {
                    visits.push(visit);
                    break;
                }
                let Some(next) = self.next_slot(&visit).await? else { break };
                visit.push(next);
            }
        }
        Ok(visits)
    }

    /// Returns the same practitioner's slot that begins when a visit ends.
    async fn next_slot(&self, visit: &[v1::Slot]) -> Result<Option<v1::Slot>> {
        let [_, end] = bounds(visit);
        if self.end.is_some_and(|stated| stated <= end) {
            return Ok(None);
        }
        let first = &visit[0];
        let named = self.slots.get(visit.len());
        let mut slots = slot::starting_at(self.context, &first.service, end).await?;
        slots.retain(|it| {
            it.practitioner == first.practitioner && named.is_none_or(|id| is_slot(id, it))
        });
        Ok(slots.into_iter().min_by_key(|slot| slot.number.abs_diff(first.number)))
    }

    /// Returns the visits to which a booking can move, best first.
    ///
    /// A client edits the Appointment that it read. If it changed only the slots or only the times,
    /// the others still describe the old visit.
    pub async fn destinations(&mut self, booking: &v1::Commitment) -> Result<Vec<Vec<v1::Slot>>> {
        let current = appointment::slots(booking);
        if self.has_slots(&current) {
            self.slots.clear();
        } else if self.has_times(&current) {
            self.start = None;
            self.end = None;
        }
        let mut firsts = match self.slots.first() {
            Some(id) => vec![slot::fetch(self.context, id).await?],
            None => {
                let start = self.start.unwrap_or(bounds(&current)[0]);
                slot::starting_at(self.context, &booking.service, start).await?
            }
        };
        firsts.order_by_key(|slot| slot.practitioner != booking.practitioner);
        firsts.truncate(CANDIDATES_MAX);
        let mut visits = self.extend(firsts, current.len()).await?;
        if visits.is_empty() {
            return Err(no_slots());
        }
        // The ledger moves each slot of a visit by the same amount of time.
        visits.retain(|visit| offsets(visit) == offsets(&current));
        if visits.is_empty() {
            return Err(Error::unprocessable("Appointment.end", t!("fhir-cannot-resize")));
        }
        Ok(visits)
    }

    /// Rejects a specialty, participant, referral or period that the `resulting` Appointment would
    /// not have. What the client copied from the `current` one, which may be null, is no request.
    pub fn check_details(&self, resulting: &Value, current: &Value, zone: &str) -> Result<()> {
        for (name, system) in
            [("serviceType", system(SERVICE_KIND)), ("specialty", SPECIALTY.url())]
        {
            let mut codes =
                items(&self.resource[name]).iter().filter_map(|it| code_in(it, &system));
            if codes.any(|code| Some(code) != code_in(&resulting[name][0], &system)) {
                return Err(Error::contradictory(&format!("Appointment.{name}"), SLOT));
            }
        }
        let is_known = |path, given: &Value| {
            let mut own = values_at(resulting, path).into_iter().chain(values_at(current, path));
            own.any(|own| agrees(self.context, given, own))
        };
        if !items(&self.resource["basedOn"]).iter().all(|it| is_known("basedOn", it)) {
            return Err(Error::unsupported("Appointment.basedOn"));
        }
        for (index, participant) in items(&self.resource["participant"]).iter().enumerate() {
            let field = format!("Appointment.participant[{index}]");
            let actor = &participant["actor"];
            if !is_patient(actor) && !is_known("participant.actor", actor) {
                return Err(Error::unsupported(&field));
            }
            // The facility's participants decline an existing booking whose slot was closed.
            if participant["status"] == "declined" && (is_patient(actor) || current.is_null()) {
                return Err(Error::contradictory(&format!("{field}.status"), "Appointment.status"));
            }
        }
        self.check_periods([resulting, current], zone)
    }

    fn check_periods(&self, appointments: [&Value; 2], zone: &str) -> Result<()> {
        let field = "Appointment.requestedPeriod";
        let starts = appointments.map(|it| calendar::rfc3339::parse(it["start"].as_str()?).ok());
        let periods = items(&self.resource["requestedPeriod"]);
        for period in periods {
            let ends = ["start", "end"].map(|name| period[name].as_str());
            let window = Window::from_period([field; 2], ends, time::zone(zone))?;
            if starts.into_iter().flatten().any(|start| window.contains(start)) {
                return Ok(());
            }
        }
        if periods.is_empty() { Ok(()) } else { Err(Error::contradictory(field, SLOT)) }
    }
}

/// Returns whether a participant's actor is a patient.
pub fn is_patient(actor: &Value) -> bool {
    actor["reference"].as_str().is_some_and(|text| text.contains("Patient/"))
        || actor["type"] == "Patient"
        || actor["identifier"]["system"] == CURP_SYSTEM
}

/// Compares a slot with an ID, which may have a former CLUES of its facility.
fn is_slot(id: &SlotId, slot: &v1::Slot) -> bool {
    id.name.id() == slot.name.id() && id.start_seconds == slot::id(slot).start_seconds
}

/// Returns the start and the end of consecutive slots.
fn bounds(slots: &[v1::Slot]) -> [Moment; 2] {
    let start = slots.first().and_then(|first| first.start_time);
    let end = slots.last().and_then(|last| last.end_time);
    [start, end].map(|it| time::moment(it).unwrap_or_default())
}

/// Returns the seconds from a visit's start to that of each of its slots.
fn offsets(slots: &[v1::Slot]) -> Vec<u64> {
    let [first, _] = bounds(slots);
    slots
        .iter()
        .filter_map(|it| time::moment(it.start_time))
        .map(|it| it.seconds_since(first))
        .collect()
}

fn no_slots() -> Error {
    Error::unprocessable(SLOT, t!("fhir-length-unavailable", max = HOLD_ITEMS_MAX))
}
