//! Conversions for wards' bed reports and the resulting capacity.

use crate::convert::service;
use crate::input::{FieldError, InputError, Problem};
use crate::limits::BOARD_BEDS_MAX;
use crate::validate::check_max_count;
use crate::{names, time, v1};
use i18n::t;
use ledger::limits::{REPORT_EXCEPTIONS_MAX, SILENT_AFTER_SECONDS, STALE_AFTER_SECONDS};
use ledger::model::{
    Bed, BedCount, BedState, Board, Moment, Prehashed, Registered, Service, ServiceId, Text, Ward,
};
use ledger::operations::{Acknowledge, CountBeds, Report};
use ledger::{Rejection, View};
use prost_types::Timestamp;
use std::collections::BTreeMap;

/// Parses a ward's bed report.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_report(view: &View, input: &v1::Report) -> Result<Report, InputError> {
    use v1::report::Service as By;
    let service = match &input.service {
        None => return Err(FieldError::new("service_name", Problem::Missing).into()),
        Some(By::ServiceName(name)) => names::service(view, "service_name", name)?,
        Some(By::ServiceNumber(number)) => ServiceId(*number),
    };
    check_max_count("exceptions", input.exceptions.len(), REPORT_EXCEPTIONS_MAX)?;
    let board = parse_board(&input.board)?;
    let beds = input.beds.as_ref();
    Ok(Report {
        service,
        sequence: input.sequence,
        incarnation: input.incarnation,
        beds: parse_bed_count(beds.ok_or_else(|| FieldError::new("beds", Problem::Missing))?),
        available: input.available,
        accounted_through: input.accounted_through,
        exceptions: input.exceptions.clone(),
        counted: parse_count_time(input.counted_time.as_ref())?,
        board: board.map(Prehashed::new),
    })
}

/// Parses a bed board. Returns `None` if it has no beds.
fn parse_board(input: &[v1::Bed]) -> Result<Option<Board>, FieldError> {
    check_max_count("board", input.len(), BOARD_BEDS_MAX)?;
    let mut beds = Vec::with_capacity(input.len());
    let mut indexes = BTreeMap::new();
    for (index, bed) in input.iter().enumerate() {
        beds.push(parse_bed(bed).map_err(|error| error.within_item("board", index))?);
        if let Some(other) = indexes.insert(bed.label.as_str(), index) {
            let texts = t!("field-duplicate-bed-label", other);
            return Err(FieldError::inconsistent("label", texts).within_item("board", index));
        }
    }
    Ok((!beds.is_empty()).then_some(Board { beds }))
}

fn parse_bed(input: &v1::Bed) -> Result<Bed, FieldError> {
    if input.label.trim().is_empty() {
        return Err(FieldError::new("label", Problem::Missing));
    }
    let label = Text::new(&input.label)
        .map_err(|error| FieldError::new("label", Problem::InvalidText(error)))?;
    let state = u8::try_from(input.state).ok().and_then(BedState::from_number).ok_or_else(
        || match input.state {
            0 => FieldError::new("state", Problem::Missing),
            actual => FieldError::new("state", Problem::UndefinedEnumValue { actual }),
        },
    )?;
    Ok(Bed { label, state, number: input.number })
}

/// Converts a ward's bed board to messages. The caller must check who may see it.
#[must_use]
pub fn board_message(ward: &Ward) -> Vec<v1::Bed> {
    let beds = ward.board.iter().flat_map(|board| &board.beds);
    beds.map(|bed| v1::Bed {
        label: bed.label.to_string(),
        state: bed.state as i32,
        number: bed.number,
    })
    .collect()
}

fn parse_count_time(input: Option<&Timestamp>) -> Result<Option<Moment>, FieldError> {
    input.map(|input| time::moment("counted_time", input)).transpose()
}

/// Parses a manual bed count into one command per ward, each paired with the ward's name. A count
/// normally names one ward. If it names a facility and sets `as_before` (nothing has changed), it
/// applies to all of that facility's wards that have ever reported.
#[must_use]
pub fn parse_count_commands(
    view: &View,
    input: &v1::WardCount,
) -> Vec<(String, Result<CountBeds, InputError>)> {
    let wards = if input.as_before && !input.name.contains("/services/") {
        reporting_wards(view, &input.name)
    } else {
        names::service(view, "name", &input.name).map(|service| vec![service])
    };
    let parse_count = |service| {
        let parsed = parse_ward_count(input)?;
        Ok(CountBeds {
            service,
            beds: parsed.map(|(beds, _)| beds),
            available: parsed.map_or(0, |(_, available)| available),
            counted: parse_count_time(input.counted_time.as_ref())?,
        })
    };
    match wards {
        Err(error) => vec![(input.name.clone(), Err(error))],
        Ok(wards) => wards
            .into_iter()
            .map(|ward| (names::service_name(view, ward), parse_count(ward)))
            .collect(),
    }
}

/// Returns the wards of a facility that have reported at least once.
fn reporting_wards(view: &View, name: &str) -> Result<Vec<ServiceId>, InputError> {
    let facility = view.facility(names::facility(view, "name", name)?);
    let services = facility.into_iter().flat_map(|facility| facility.services.iter());
    let has_reported = |id: &ServiceId| {
        let ward = view.service(*id).and_then(|service| service.ward.as_ref());
        ward.is_some_and(|ward| ward.current_report().is_some())
    };
    let wards: Vec<_> = services.map(|(_, id)| *id).filter(has_reported).collect();
    if wards.is_empty() {
        Err(InputError::unknown("name", name, Rejection::NeverReported))
    } else {
        Ok(wards)
    }
}

/// Parses a manual count into bed counts, with defaults filled in, and the number of available
/// beds. Returns `None` if `as_before` is set, which means that nothing has changed since the last
/// report.
///
/// # Errors
/// Fails if a field is missing or conflicts with another.
pub fn parse_ward_count(input: &v1::WardCount) -> Result<Option<(BedCount, u32)>, FieldError> {
    if input.as_before {
        let conflicting = input.beds.map(|_| "beds").or(input.available.map(|_| "available"));
        let problem = Problem::MutuallyExclusive { other: "as_before" };
        return conflicting.map_or(Ok(None), |field| Err(FieldError::new(field, problem)));
    }
    let missing = |field| FieldError::new(field, Problem::Missing);
    let mut beds = parse_bed_count(input.beds.as_ref().ok_or_else(|| missing("beds"))?);
    let unusable = beds.usable_total() - u64::from(beds.open);
    if beds.open == 0 {
        // A count of nothing but unusable beds describes an empty ward.
        if beds.physical_total() == 0 {
            beds.free = u32::try_from(unusable).unwrap_or(u32::MAX);
        }
        let open = beds.physical_total().saturating_sub(unusable);
        beds.open = u32::try_from(open).unwrap_or(u32::MAX);
    }
    let implied = if beds.open == 0 { Some(0) } else { (unusable == 0).then_some(beds.free) };
    let available = input.available.or(implied).ok_or_else(|| missing("available"))?;
    Ok(Some((beds, available)))
}

/// Parses a ward's acknowledgement that the bed of an ended commitment is free again.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_acknowledgement(
    view: &View,
    input: &v1::Acknowledgement,
) -> Result<Acknowledge, InputError> {
    use v1::acknowledgement::Service as By;
    let service = match &input.service {
        None => return Err(FieldError::new("service_name", Problem::Missing).into()),
        Some(By::ServiceName(name)) => names::service(view, "service_name", name)?,
        Some(By::ServiceNumber(number)) => ServiceId(*number),
    };
    Ok(Acknowledge { service, incarnation: input.incarnation, number: input.number })
}

const fn parse_bed_count(input: &v1::BedCount) -> BedCount {
    BedCount {
        free: input.free,
        occupied: input.occupied,
        dirty: input.dirty,
        cleaning: input.cleaning,
        out_of_order: input.out_of_order,
        open: input.open,
        blocked: input.blocked,
        surge: input.surge,
        closed: input.closed,
    }
}

/// Converts a bed count to a message.
#[must_use]
pub const fn bed_count_message(beds: &BedCount) -> v1::BedCount {
    v1::BedCount {
        free: beds.free,
        occupied: beds.occupied,
        dirty: beds.dirty,
        cleaning: beds.cleaning,
        out_of_order: beds.out_of_order,
        open: beds.open,
        blocked: beds.blocked,
        surge: beds.surge,
        closed: beds.closed,
    }
}

/// Returns the freshness of a ward's last report at `now`.
#[must_use]
pub fn freshness(ward: &Ward, now: Moment) -> v1::Freshness {
    if ward.current_report().is_none() {
        return v1::Freshness::Unspecified;
    }
    let age = now.seconds_since(ward.last_heard);
    if age > SILENT_AFTER_SECONDS {
        v1::Freshness::Silent
    } else if age > STALE_AFTER_SECONDS {
        v1::Freshness::Aged
    } else {
        v1::Freshness::Fresh
    }
}

/// Returns a service's public bed capacity at `now`, which excludes its board, or `None` if the
/// service has no beds.
#[must_use]
pub fn message(view: &View, id: ServiceId, service: &Service, now: Moment) -> Option<v1::Capacity> {
    let ward = service.ward.as_ref()?;
    let report = ward.report.as_ref();
    let (registered, registration) = match ward.registered {
        Registered::Unknown => (0, v1::RegistrationStatus::Unspecified),
        Registered::Proposed(beds) => (beds, v1::RegistrationStatus::Proposed),
        Registered::Confirmed(beds) => (beds, v1::RegistrationStatus::Confirmed),
    };
    Some(v1::Capacity {
        name: names::service_name(view, id),
        number: id.0,
        kind: Some(service::kind_message(service.profile.kind)),
        registered,
        registration: registration.into(),
        beds: report.map(|report| bed_count_message(&report.beds)),
        available: if view.is_building_closed(service.facility) { 0 } else { ward.available() },
        overcommitted: ward.overcommitted_beds(),
        heard_time: time::timestamp(ward.last_heard),
        freshness: freshness(ward, now).into(),
        sequence: report.map_or(0, |report| report.sequence),
        accounted_through: report.map_or(0, |report| report.accounted_through),
        exceptions: report
            .map_or_else(Vec::new, |report| report.exceptions.iter().copied().collect()),
        last_number: ward.last_number,
        committed: u32::try_from(ward.live.len()).unwrap_or(u32::MAX),
        awaiting_return: ward.awaiting_return.iter().copied().collect(),
        requested_beds: ward.requested_beds(),
        claimed_beds: ward.claim.map(|claim| claim.beds),
        reported_available: report.map(|report| report.available),
        counted_time: ward.counted.and_then(time::timestamp),
        board: Vec::new(),
    })
}
