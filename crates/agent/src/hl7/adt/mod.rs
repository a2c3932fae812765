//! Reads ADT messages: admissions, transfers, discharges and bed statuses.

mod condition;
mod merge;

pub use condition::Condition;

use super::fault::{Code, Fault};
use super::reader::{Reader, fault, field_name, path};
use super::time::Timestamp;
use crate::event::{BedStatus, Event, Location, Micros, Movement, SECOND, VisitEvent, code};
use crate::identity::VisitId;
use crate::limits::{CLOCK_SKEW_SECONDS, VISITS_PER_MESSAGE_MAX};
use crate::site::Field;
use hl7kit::Path;
use i18n::t;

/// The component of a location that holds the bed's status.
const STATUS: u8 = 5;

/// What an ADT message says.
pub struct Meaning {
    pub events: Vec<Event>,
    pub conditions: Vec<Condition>,
    /// The time by which its events are ordered.
    pub time: Micros,
}

/// Reads a message that was recorded at `time`.
pub fn read(reader: &Reader<'_>, trigger: &str, time: Micros) -> Result<Meaning, Fault> {
    let mut meaning = Meaning { events: Vec::new(), conditions: Vec::new(), time };
    if !reader.site.ignored_events.contains(trigger) {
        meaning.add_trigger(reader, trigger)?;
    }
    // Another facility's messages do not show that this one's feed works.
    let is_elsewhere = |field| reader.location(field) == Ok(Some(Location::ELSEWHERE));
    if !meaning.events.is_empty()
        || (reader.is_about_own_facility() == Ok(true)
            && ![Field::Location, Field::Bed].into_iter().any(is_elsewhere))
    {
        meaning.events.insert(0, Event::FeedAlive);
    }
    Ok(meaning)
}

impl Meaning {
    fn add_trigger(&mut self, reader: &Reader<'_>, trigger: &str) -> Result<(), Fault> {
        if let Some(movement) = movement(reader, trigger)? {
            let visits = if trigger == "A17" { VISITS_PER_MESSAGE_MAX } else { 1 };
            reader.count("PID", visits)?;
            reader.count("PV1", visits)?;
            self.events = merge::events(reader, trigger)?;
            return (0..visits).try_for_each(|skip| {
                self.add_visit(&Reader { skip, ..*reader }, trigger, movement)
            });
        }
        match trigger {
            "A20" => self.add_bed_status(reader)?,
            "A09" | "A10" | "A32" | "A33" => self.add_tracking(reader, trigger)?,
            "A29" if reader.is_about_own_facility()? => {
                self.conditions.push(Condition::PatientAbsent(reader.patient()?));
            }
            _ if merge::TRIGGERS.contains(&trigger) => {
                self.events = merge::events(reader, trigger)?
            }
            // Plans and their cancellations.
            "A05" | "A14" | "A15" | "A16" | "A25" | "A26" | "A27" | "A38" => {}
            // Personal data, links between records, doctors and allergies.
            "A24" | "A28" | "A29" | "A31" | "A37" | "A54" | "A55" | "A60" | "A61" | "A62" => {}
            _ => return Err(Fault::at("MSH", 9, Code::Event, t!("agent-hl7-unknown-event"))),
        }
        Ok(())
    }

    fn add_visit(
        &mut self,
        reader: &Reader<'_>,
        trigger: &str,
        movement: Movement,
    ) -> Result<(), Fault> {
        // A pre-admission names a bed that the patient is not in yet.
        let is_plan = movement == Movement::Update && matches!(trigger, "A05" | "A14");
        let mut location = if is_plan { None } else { reader.location(Field::Location)? };
        let booking = reader.booking();
        let is_move = matches!(movement, Movement::Transfer | Movement::CancelTransfer);
        if location.is_none() && (is_move || movement == Movement::Admit) {
            return Err(reader.missing(Field::Location));
        }
        // Many senders repeat the prior bed in every later message, when it may have been cleaned.
        let has_prior = movement == Movement::Transfer
            || matches!(trigger, "A06" | "A07")
            || (movement == Movement::Discharge && location.is_none());
        let prior = if has_prior { reader.location(Field::PriorLocation)? } else { None };
        let is_own = match (&location, &prior) {
            (Some(at), _) | (_, Some(at)) if *at != Location::ELSEWHERE => true,
            (Some(_), None) if !is_move && movement != Movement::Update => false,
            (_, None) => reader.is_about_own_facility()?,
            (_, Some(_)) => false,
        };
        let is_outpatient = matches!(code(&reader.get("PV1-2")?).as_str(), "O" | "R");
        if movement == Movement::Update {
            // An update often names only the ward, or a department that the patient is visiting.
            let is_inpatient_bed = !is_outpatient && has_bed_component(reader)?;
            location = location.filter(|at| {
                reader.site.wards.is_listed(at) || (is_inpatient_bed && !at.bed.is_empty())
            });
        }
        let discharged =
            reader.time_at(&path("PV1-45")).ok().flatten().filter(|at| at.start <= self.time);
        let is_empty = location.is_none() && booking.is_none() && discharged.is_none();
        if !is_own || (movement == Movement::Update && is_empty) {
            return Ok(());
        }
        let (position, _) = reader.required(Field::Visit)?;
        let id = visit_id(reader, position)?.ok_or_else(|| reader.missing(Field::Visit))?;
        // A patient's number does not say which of their visits is deleted.
        if trigger == "A23" && field_name(position) == "PID-3" {
            return Err(reader.missing(Field::Visit));
        }
        let is_departure = matches!(movement, Movement::Discharge | Movement::CancelAdmit);
        if reader.message.segment("MRG").is_none() {
            self.conditions.push(Condition::Identified { id: id.clone(), is_departure });
        }
        if movement == Movement::Update && discharged.is_some() {
            self.conditions.push(Condition::VisitEnded(id.clone()));
        }
        if is_departure {
            self.add_closure(reader, Field::Location, location.as_ref())?;
        }
        self.add_closure(reader, Field::PriorLocation, prior.as_ref())?;
        let (occurred, earliest) = match (movement, &prior) {
            (Movement::Discharge, _) => self.movement_time(reader, &["EVN-6", "PV1-45"])?,
            (Movement::Transfer, _) | (_, Some(_)) => self.movement_time(reader, &["EVN-6"])?,
            _ => (None, None),
        };
        self.events.push(Event::Visit(VisitEvent {
            id,
            movement,
            location,
            prior,
            booking,
            occurred,
            earliest,
            is_final: movement == Movement::Discharge
                && trigger != "A07"
                && position.segment != "PID",
            is_newborn: reader.get("PV1-4")? == "N",
            is_outpatient: is_outpatient
                && position.segment == "PID"
                && !(trigger == "A07" && is_departure),
        }));
        Ok(())
    }

    /// Returns [`VisitEvent::occurred`] and [`VisitEvent::earliest`], from the position whose time
    /// ends first. An instant therefore takes precedence over its own day.
    fn movement_time(
        &self,
        reader: &Reader<'_>,
        positions: &[&str],
    ) -> Result<(Option<Micros>, Option<Micros>), Fault> {
        let mut times = Vec::new();
        for position in positions {
            times.extend(self.past_time(reader, position)?);
        }
        let stated = times.into_iter().min_by_key(|time| (time.end, time.start));
        Ok(match stated.or(imprecise_record_time(reader)?) {
            None => (None, None),
            Some(time) if time.instant().is_some() => (Some(time.start), None),
            Some(time) if time.end <= self.time => (Some(time.end - 1), Some(time.start)),
            Some(time) => (None, Some(time.start)),
        })
    }

    /// Returns when an event took place. Rejects a planned event.
    fn past_time(&self, reader: &Reader<'_>, position: &str) -> Result<Option<Timestamp>, Fault> {
        let path = path(position);
        let Some(time) = Reader { skip: 0, ..*reader }.time_at(&path)? else { return Ok(None) };
        if time.start > self.time + CLOCK_SKEW_SECONDS * SECOND {
            return Err(fault(&path, Code::DataType, t!("agent-hl7-planned")));
        }
        Ok(Some(time))
    }

    /// Takes a vacated bed out of use if the message says so. With any other status, it is dirty.
    fn add_closure(
        &mut self,
        reader: &Reader<'_>,
        field: Field,
        bed: Option<&Location>,
    ) -> Result<(), Fault> {
        let Some(location) = bed.filter(|at| !at.bed.is_empty()).cloned() else { return Ok(()) };
        let mut text = reader.spare_component(&reader.site.fields.positions(field)[0], STATUS)?;
        if text.is_empty() && field == Field::Location {
            text = reader.get("PV1-40")?;
        }
        let status = reader.site.bed_statuses.get(&code(&text)).copied();
        if let Some(status @ (BedStatus::Blocked | BedStatus::Closed)) = status {
            self.events.push(Event::Bed { location, status, is_vacant: false });
        }
        Ok(())
    }

    /// A tracked patient keeps their bed, so the board cannot show them in another one.
    fn add_tracking(&mut self, reader: &Reader<'_>, trigger: &str) -> Result<(), Fault> {
        let mut positions = vec![path("PV1-11")];
        if trigger != "A09" {
            positions.extend_from_slice(reader.site.fields.positions(Field::Location));
        }
        for position in positions {
            let location = reader.location_at(&position)?;
            if let Some(location) = location.filter(|at| reader.site.wards.is_listed(at)) {
                self.conditions.push(Condition::BedInUse(position, location));
            }
        }
        Ok(())
    }

    fn add_bed_status(&mut self, reader: &Reader<'_>) -> Result<(), Fault> {
        reader.count("NPU", 1)?;
        let location = match reader.location(Field::Bed)? {
            Some(location) if location == Location::ELSEWHERE => return Ok(()),
            Some(location) if !location.bed.is_empty() => location,
            _ => return Err(reader.missing(Field::Bed)),
        };
        let (path, text) = reader.required(Field::BedStatus)?;
        let statuses = &reader.site.bed_statuses;
        let status = *statuses.get(&code(&text)).ok_or_else(|| {
            let known = statuses.keys().cloned().collect::<Vec<_>>().join(", ");
            fault(path, Code::TableValue, t!("agent-hl7-bad-bed-status", known))
        })?;
        // A bed is also cleaned, isolated or closed while its patient is still in it.
        let is_vacant = status == BedStatus::Free;
        // A patient may have taken the bed between its cleaning and the record of that.
        if is_vacant {
            let backdated = imprecise_record_time(reader)?.filter(|time| time.end <= self.time);
            if let Some(cleaned) = self.past_time(reader, "EVN-6")?.or(backdated) {
                self.time = self.time.min(cleaned.start);
            }
        }
        self.events.push(Event::Bed { location, status, is_vacant });
        Ok(())
    }
}

/// Returns whether the patient's location is more precise than a room.
fn has_bed_component(reader: &Reader<'_>) -> Result<bool, Fault> {
    let [_, _, bed] = reader.site.location_components;
    let Some((position, _)) = reader.first(Field::Location)? else { return Ok(false) };
    Ok(bed > 0 && !reader.component(position, bed.into())?.is_empty())
}

/// Returns when the event was recorded, if the message states only the day or the hour.
fn imprecise_record_time(reader: &Reader<'_>) -> Result<Option<Timestamp>, Fault> {
    let time = Reader { skip: 0, ..*reader }.time(Field::EventTime)?;
    Ok(time.filter(|time| time.instant().is_none()))
}

fn movement(reader: &Reader<'_>, trigger: &str) -> Result<Option<Movement>, Fault> {
    if let Some(movement) = reader.site.events.get(trigger) {
        return Ok(Some(*movement));
    }
    let names_bed = || Ok(reader.location(Field::Location)?.is_some_and(|at| !at.bed.is_empty()));
    Ok(Some(match trigger {
        "A01" | "A06" => Movement::Admit,
        // Emergency departments register their patients instead of admitting them.
        "A04" if names_bed()? => Movement::Admit,
        "A02" | "A17" => Movement::Transfer,
        // An inpatient who becomes an outpatient can stay in a bed for observation.
        "A07" if names_bed()? => Movement::Transfer,
        "A03" | "A07" => Movement::Discharge,
        "A04" | "A08" => Movement::Update,
        "A05" | "A14" if reader.booking().is_some() => Movement::Update,
        "A11" | "A23" => Movement::CancelAdmit,
        "A12" => Movement::CancelTransfer,
        "A13" => Movement::CancelDischarge,
        "A21" | "A22" | "A52" | "A53" => Movement::Leave,
        _ => return Ok(None),
    }))
}

fn visit_id(reader: &Reader<'_>, position: &Path) -> Result<Option<VisitId>, Fault> {
    let Some(id) = reader.hashed_id(position)? else { return Ok(None) };
    Ok(Some(VisitId {
        number: id.number,
        authority: id.authority,
        position: Some(field_name(position)),
        patient: reader.patient()?,
    }))
}
