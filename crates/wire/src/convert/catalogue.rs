//! Conversions for institutions, facilities and services.

use crate::convert::schedule;
use crate::convert::{place, service};
use crate::input::{FieldError, Problem};
use crate::{names, time, v1};
use ledger::View;
use ledger::limits::{ALIASES_PER_FACILITY_MAX, NAME_BYTES_MAX, SERVICES_PER_FACILITY_MAX};
use ledger::model::{
    Added, Alias, Clues, EnvelopeKey, Facility, FacilityId, FacilityProfile, FacilityStatus,
    Institution, InstitutionCode, Level, Moment, Position, Service, ServiceCode, ServiceId,
    ServiceProfile, ServiceStatus, Text,
};
use ledger::operations::{PutFacility, PutInstitution, PutService};
use std::sync::Arc;

/// Parses a row of a catalogue import. The caller must check that the time zone exists.
///
/// # Errors
/// Fails if a field is invalid.
pub fn put_facility(given: &v1::FacilityRecord) -> Result<PutFacility, FieldError> {
    at_most("aliases", given.aliases.len(), ALIASES_PER_FACILITY_MAX)?;
    at_most("services", given.services.len(), SERVICES_PER_FACILITY_MAX)?;
    let aliases = given.aliases.iter().enumerate();
    let services = given.services.iter().enumerate();
    Ok(PutFacility {
        clues: clues("clues", &given.clues)?,
        aliases: aliases
            .map(|(index, alias)| read_alias(alias).map_err(|error| error.item("aliases", index)))
            .collect::<Result<_, _>>()?,
        profile: FacilityProfile {
            institution: InstitutionCode::parse(&given.institution_code)
                .ok_or_else(|| FieldError::new("institution_code", Problem::Institution))?,
            name: name(&given.display_name)?,
            level: level(given.level)?,
            position: position(given.position.as_ref())?,
            municipality: municipality(given.municipality)?,
            zone: text("time_zone", &given.time_zone)?,
            telephone: added("telephone", &given.telephone)?,
            address: added("address", &given.address)?,
        },
        services: services
            .map(|(index, one)| read_service(one).map_err(|error| error.item("services", index)))
            .collect::<Result<_, _>>()?,
    })
}

/// Converts a catalogue row to a message; the inverse of [`put_facility`].
#[must_use]
pub fn facility_record(row: &PutFacility) -> v1::FacilityRecord {
    let profile = &row.profile;
    v1::FacilityRecord {
        clues: row.clues.to_string(),
        aliases: row.aliases.iter().map(alias_message).collect(),
        institution_code: profile.institution.to_string(),
        display_name: profile.name.to_string(),
        level: profile.level as i32,
        position: Some(place::position_message(profile.position)),
        municipality: profile.municipality.into(),
        time_zone: profile.zone.to_string(),
        services: row.services.iter().map(service_record).collect(),
        telephone: said(&profile.telephone),
        address: said(&profile.address),
    }
}

/// Extracts the catalogue profile from a facility message.
///
/// # Errors
/// Fails if a field has a value that this version does not support.
pub fn facility_profile(told: &v1::Facility) -> Result<FacilityProfile, FieldError> {
    Ok(FacilityProfile {
        institution: names::institution("institution", &told.institution)?,
        name: name(&told.display_name)?,
        level: level(told.level)?,
        position: position(told.position.as_ref())?,
        municipality: municipality(told.municipality)?,
        zone: text("time_zone", &told.time_zone)?,
        telephone: added("telephone", &told.telephone)?,
        address: added("address", &told.address)?,
    })
}

/// Extracts the catalogue profile from a service message.
///
/// # Errors
/// Fails if a field has a value that this version does not support.
pub fn service_profile(told: &v1::Service) -> Result<ServiceProfile, FieldError> {
    Ok(ServiceProfile { kind: service::kind("kind", told.kind.as_ref())? })
}

/// Parses an institution to register or rename.
///
/// # Errors
/// Fails if the message is missing or a field is invalid.
pub fn put_institution(given: Option<&v1::Institution>) -> Result<PutInstitution, FieldError> {
    let given = given.ok_or_else(|| FieldError::new("institution", Problem::Missing))?;
    let read = || {
        let code = names::institution("name", &given.name)?;
        let holidays = given.holidays.as_ref().map(schedule::holidays).transpose();
        let holidays = Added(holidays.map_err(|error| error.within("holidays"))?.map(Arc::new));
        let institution = Institution { name: name(&given.display_name)?, holidays };
        Ok(PutInstitution { code, institution })
    };
    read().map_err(|error: FieldError| error.within("institution"))
}

fn clues(field: &str, given: &str) -> Result<Clues, FieldError> {
    Clues::parse(given).map_err(|error| FieldError::new(field, Problem::Clues(error)))
}

fn read_alias(given: &v1::Alias) -> Result<Alias, FieldError> {
    let since = given.since_time.as_ref();
    let since = since.map_or(Ok(Moment::ZERO), |since| time::moment("since_time", since))?;
    Ok(Alias { clues: clues("clues", &given.clues)?, since })
}

fn read_service(given: &v1::ServiceRecord) -> Result<PutService, FieldError> {
    let code = ServiceCode::parse(&given.code);
    Ok(PutService {
        code: code.ok_or_else(|| FieldError::new("code", Problem::ServiceCode))?,
        profile: ServiceProfile { kind: service::kind("kind", given.kind.as_ref())? },
        beds: given.beds,
        confirmed: given.confirmed,
    })
}

fn service_record(row: &PutService) -> v1::ServiceRecord {
    v1::ServiceRecord {
        code: row.code.to_string(),
        kind: Some(service::kind_message(row.profile.kind)),
        beds: row.beds,
        confirmed: row.confirmed,
    }
}

fn position(given: Option<&v1::Position>) -> Result<Position, FieldError> {
    let missing = || FieldError::new("position", Problem::Missing);
    place::position("position", given.ok_or_else(missing)?)
}

fn name(given: &str) -> Result<Text<NAME_BYTES_MAX>, FieldError> {
    if given.is_empty() {
        return Err(FieldError::new("display_name", Problem::Missing));
    }
    text("display_name", given)
}

fn text<const MAX: usize>(field: &str, given: &str) -> Result<Text<MAX>, FieldError> {
    Text::new(given).map_err(|error| FieldError::new(field, Problem::Text(error)))
}

/// Parses optional text. An empty string means unset.
fn added<const MAX: usize>(field: &str, given: &str) -> Result<Added<Text<MAX>>, FieldError> {
    let given = Some(given).filter(|given| !given.is_empty());
    given.map(|given| text(field, given)).transpose().map(Added)
}

/// Returns the text, or an empty string if it is unset.
fn said<const MAX: usize>(text: &Added<Text<MAX>>) -> String {
    text.0.as_deref().unwrap_or_default().to_owned()
}

/// Parses a level of care.
///
/// # Errors
/// Fails if the value is not a defined level.
pub(crate) fn level(given: i32) -> Result<Level, FieldError> {
    let level = u8::try_from(given).ok().and_then(Level::from_number);
    level.ok_or_else(|| FieldError::new("level", Problem::Choice { given }))
}

fn municipality(given: u32) -> Result<u16, FieldError> {
    u16::try_from(given).map_err(|_| {
        let problem = Problem::Range { given: i64::from(given), min: 1_001, max: 32_999 };
        FieldError::new("municipality", problem)
    })
}

fn at_most(field: &str, given: usize, max: usize) -> Result<(), FieldError> {
    if given > max {
        return Err(FieldError::new(field, Problem::Count { given, max }));
    }
    Ok(())
}

/// Converts an institution to a message.
#[must_use]
pub fn institution_message(code: InstitutionCode, institution: &Institution) -> v1::Institution {
    v1::Institution {
        name: names::institution_name(code),
        display_name: institution.name.to_string(),
        holidays: institution.holidays.0.as_ref().map(|all| v1::Holidays {
            days: all.days.iter().map(schedule::holiday_message).collect(),
        }),
    }
}

/// Converts a facility to a message.
#[must_use]
pub fn facility_message(view: &View, id: FacilityId, facility: &Facility) -> v1::Facility {
    let services = facility.services.iter();
    v1::Facility {
        name: format!("facilities/{}", facility.clues),
        number: id.0,
        institution: names::institution_name(facility.profile.institution),
        display_name: facility.profile.name.to_string(),
        level: facility.profile.level as i32,
        position: Some(place::position_message(facility.profile.position)),
        municipality: facility.profile.municipality.into(),
        time_zone: facility.profile.zone.to_string(),
        telephone: said(&facility.profile.telephone),
        address: said(&facility.profile.address),
        status: facility_status(facility.status).into(),
        aliases: facility.aliases.iter().map(alias_message).collect(),
        envelope_keys: facility.envelope_keys().iter().rev().map(envelope_key).collect(),
        services: services
            .filter_map(|(_, id)| view.service(*id).map(|found| service_message(view, *id, found)))
            .collect(),
    }
}

fn alias_message(alias: &Alias) -> v1::Alias {
    v1::Alias { clues: alias.clues.to_string(), since_time: time::timestamp(alias.since) }
}

fn envelope_key(key: &EnvelopeKey) -> v1::EnvelopeKey {
    v1::EnvelopeKey {
        clues: key.clues.to_string(),
        public_key: key.public.to_vec().into(),
        fingerprint: key.fingerprint.to_string(),
        since_time: time::timestamp(key.since),
    }
}

fn service_message(view: &View, id: ServiceId, found: &Service) -> v1::Service {
    v1::Service {
        name: names::service_name(view, id),
        number: id.0,
        kind: Some(service::kind_message(found.profile.kind)),
        status: match found.status {
            ServiceStatus::Open => v1::ServiceStatus::Open.into(),
            ServiceStatus::Closed => v1::ServiceStatus::Closed.into(),
        },
        intake: Some(service::intake_message(found.intake)),
    }
}

const fn facility_status(status: FacilityStatus) -> v1::FacilityStatus {
    match status {
        FacilityStatus::Open => v1::FacilityStatus::Open,
        FacilityStatus::Closed => v1::FacilityStatus::Closed,
        FacilityStatus::Merged => v1::FacilityStatus::Merged,
    }
}
