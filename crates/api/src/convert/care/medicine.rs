//! Conversions for medicines, stock reports and prescription lines.

use super::facility_summary;
use crate::convert::catalogue::text;
use crate::convert::request;
use crate::input::{FieldError, Problem};
use crate::names::numbered_name;
use crate::validate::{check_max_count, check_range};
use crate::{free_text, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::{
    FOLIO_BYTES_MAX, LINE_PACKS_MAX, MEDICINES_MAX, MEDICINES_PER_IMPORT_MAX,
    UNACCOUNTED_DISPENSINGS_MAX,
};
use ledger::model::{
    Clave, LineId, LineStatus, Medicine, Moment, Notice, Pharmacy, PrescriptionLine, Text,
};
use ledger::operations::{StockCountCutoff, StockRow};
use std::collections::BTreeSet;

/// Parses a catalogue key.
///
/// # Errors
/// Fails if it is malformed.
pub fn parse_clave(field: &str, input: &str) -> Result<Clave, FieldError> {
    let problem = || Problem::MalformedValue(t!("care-field-clave").into());
    Clave::parse(input.trim()).ok_or_else(|| FieldError::new(field, problem()))
}

/// Parses the medicines of an import.
///
/// # Errors
/// Fails if there are none or too many, or if one is invalid.
pub fn parse_medicines(input: &[v1::Medicine]) -> Result<Vec<Medicine>, FieldError> {
    check_max_count("medicines", input.len(), MEDICINES_PER_IMPORT_MAX)?;
    if input.is_empty() {
        return Err(FieldError::new("medicines", Problem::Missing));
    }
    let parsed = input.iter().map(parse_medicine).enumerate();
    parsed.map(|(index, it)| it.map_err(|error| error.within_item("medicines", index))).collect()
}

/// Parses an entry of the catalogue.
///
/// # Errors
/// Fails if its key is malformed, its description is missing or too long, or its group is unknown.
pub fn parse_medicine(input: &v1::Medicine) -> Result<Medicine, FieldError> {
    let clave = parse_clave("clave", &input.clave)?;
    if input.description.trim().is_empty() {
        return Err(FieldError::new("description", Problem::Missing));
    }
    let group = check_range("group", input.group, 0, Medicine::GROUP_MAX.into())? as u8;
    Ok(Medicine { clave, name: text("description", input.description.trim())?, group })
}

/// Parses the packs of a line or a handover.
///
/// # Errors
/// Fails if there are none or too many.
pub fn parse_packs(actual: u32) -> Result<u16, FieldError> {
    check_range("packs", actual, 1, LINE_PACKS_MAX)
}

/// Parses a folio, in upper case and without spaces.
///
/// # Errors
/// Fails if it is missing or too long, or looks like a personal identifier.
pub fn parse_folio(input: &str) -> Result<Text<FOLIO_BYTES_MAX>, FieldError> {
    let folio = input.split_whitespace().collect::<String>().to_uppercase();
    if folio.is_empty() {
        return Err(FieldError::new("folio", Problem::Missing));
    }
    // A folio of digits can have the form of a social security number by chance.
    let is_number = folio.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-');
    if is_number { text("folio", &folio) } else { free_text::read("folio", &folio) }
}

/// Parses a report's counts. Returns the rows, and the keys that the catalogue lacks.
///
/// # Errors
/// Fails if there are too many, or if a key is malformed or repeated.
pub fn parse_counts(
    view: &View,
    counts: &[v1::StockCount],
) -> Result<(Vec<StockRow>, Vec<String>), FieldError> {
    check_max_count("counts", counts.len(), MEDICINES_MAX)?;
    let mut rows = Vec::new();
    let mut unknown = Vec::new();
    let mut seen = BTreeSet::new();
    for (index, count) in counts.iter().enumerate() {
        let within = |error: FieldError| error.within_item("counts", index);
        let clave = parse_clave("clave", &count.clave).map_err(within)?;
        if !seen.insert(clave) {
            return Err(within(FieldError::inconsistent("clave", t!("care-field-repeated-clave"))));
        }
        let packs = u16::try_from(count.packs).unwrap_or(u16::MAX);
        match view.resolve_clave(clave) {
            Some(medicine) => rows.push(StockRow { medicine, packs }),
            None => unknown.push(clave.to_string()),
        }
    }
    Ok((rows, unknown))
}

/// Parses which handovers a report includes. `default` applies if the report does not say.
///
/// # Errors
/// Fails if the time is invalid, or if the fields of both methods are set.
pub fn parse_counted(
    input: &v1::ReportStockRequest,
    default: Moment,
) -> Result<StockCountCutoff, FieldError> {
    let sequence = input.sequence;
    let accounted_through = input.accounted_through;
    check_max_count("exceptions", input.exceptions.len(), UNACCOUNTED_DISPENSINGS_MAX)?;
    match (sequence, &input.count_time) {
        (0, _) if accounted_through > 0 || !input.exceptions.is_empty() => {
            Err(FieldError::new("sequence", Problem::Missing))
        }
        (0, None) => Ok(StockCountCutoff::AtTime { time: default }),
        (0, Some(time)) => Ok(StockCountCutoff::AtTime { time: time::moment("count_time", time)? }),
        (_, None) => {
            let exceptions = input.exceptions.clone();
            Ok(StockCountCutoff::ByNumber { sequence, accounted_through, exceptions })
        }
        _ => Err(FieldError::new("count_time", Problem::MutuallyExclusive { other: "sequence" })),
    }
}

/// Converts a medicine to a message.
#[must_use]
pub fn message(medicine: &Medicine) -> v1::Medicine {
    v1::Medicine {
        clave: medicine.clave.to_string(),
        description: medicine.name.to_string(),
        group: medicine.group.into(),
        controlled: medicine.is_controlled(),
    }
}

/// Converts the handovers that no report of a pharmacy has included to messages.
#[must_use]
pub fn unaccounted_messages(view: &View, pharmacy: &Pharmacy) -> Vec<v1::Dispensing> {
    let messages = pharmacy.unaccounted.iter().map(|it| v1::Dispensing {
        number: it.number,
        clave: view.medicine(it.medicine).map(|it| it.clave.to_string()).unwrap_or_default(),
        packs: it.packs.into(),
    });
    messages.collect()
}

/// Returns a line's status.
#[must_use]
pub fn line_status(line: &PrescriptionLine, now: Moment) -> v1::LineStatus {
    match line.status {
        LineStatus::Supplied => v1::LineStatus::Supplied,
        LineStatus::Cancelled => v1::LineStatus::Cancelled,
        _ if !line.is_open(now) => v1::LineStatus::Expired,
        _ if line.reservation.is_some() => v1::LineStatus::Reserved,
        _ => v1::LineStatus::Waiting,
    }
}

/// Converts a line to a message, without its pickup code.
#[must_use]
pub fn line_message(view: &View, id: LineId, line: &PrescriptionLine, now: Moment) -> v1::Line {
    let supplies = line.supplies.iter().map(|supply| v1::Supply {
        pharmacy: facility_summary(view, supply.pharmacy),
        number: supply.number,
        packs: supply.packs.into(),
        time: time::timestamp(supply.at),
    });
    let is_paused = line.is_waiting() && now < line.paused_until;
    v1::Line {
        name: numbered_name(id),
        person: request::person_bytes(Some(line.person)),
        medicine: view.medicine(line.medicine).map(message),
        folio: line.folio.to_string(),
        packs: line.packs.into(),
        owed_packs: line.owed().into(),
        status: line_status(line, now).into(),
        issuer: facility_summary(view, line.issuer),
        enter_time: time::timestamp(line.entered),
        expire_time: time::timestamp(line.expires),
        reservation: line.reservation.as_ref().map(|reservation| v1::Reservation {
            pharmacy: facility_summary(view, reservation.pharmacy),
            packs: reservation.packs.into(),
            expire_time: time::timestamp(reservation.deadline),
            basis: reservation.basis.as_ref().map(request::basis_message),
        }),
        supplies: supplies.collect(),
        pickup_code: String::new(),
        resume_time: if is_paused { time::timestamp(line.paused_until) } else { None },
        message_failed: is_unreached(view, line),
    }
}

/// Whether a line's latest message failed, and its patient is alive and has not been called.
#[must_use]
pub fn is_unreached(view: &View, line: &PrescriptionLine) -> bool {
    line.notice == Notice::Failed
        && line.follow_up().called.is_none()
        && view.person(line.person).is_ok_and(|(_, person)| !person.has_died())
}
