//! Conversions for institutions, facilities and services.

use crate::convert::{diversion, place, request, schedule, service};
use crate::input::{FieldError, InputError, Problem};
use crate::validate::{check_max_count, parse_enum};
use crate::{names, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::{
    ALIASES_PER_FACILITY_MAX, NAME_BYTES_MAX, SERVICES_PER_FACILITY_MAX, TELEPHONE_BYTES_MAX,
};
use ledger::model::{
    Alias, Clues, EnvelopeKey, Facility, FacilityCapabilities, FacilityEdit, FacilityId,
    FacilityProfile, FacilityStatus, Institution, InstitutionCode, Level, Moment, Position,
    Service, ServiceCode, ServiceId, ServiceProfile, ServiceStatus, Text,
};
use ledger::operations::{EditFacility, PutFacility, PutInstitution, PutService};
use std::sync::Arc;

/// Parses a row of a catalogue import. The caller must check that the time zone exists.
///
/// # Errors
/// Fails if a field is invalid.
pub fn parse_facility_record(input: &v1::FacilityRecord) -> Result<PutFacility, FieldError> {
    check_max_count("aliases", input.aliases.len(), ALIASES_PER_FACILITY_MAX)?;
    check_max_count("services", input.services.len(), SERVICES_PER_FACILITY_MAX)?;
    let aliases = input.aliases.iter().enumerate();
    let services = input.services.iter().enumerate();
    Ok(PutFacility {
        clues: parse_clues("clues", &input.clues)?,
        aliases: aliases
            .map(|(index, alias)| {
                read_alias(alias).map_err(|error| error.within_item("aliases", index))
            })
            .collect::<Result<_, _>>()?,
        profile: FacilityProfile {
            institution: InstitutionCode::parse(&input.institution_code)
                .ok_or_else(|| FieldError::new("institution_code", Problem::InvalidInstitution))?,
            name: parse_name(&input.display_name)?,
            level: parse_level(input.level)?,
            position: position(input.position.as_ref())?,
            municipality: parse_municipality(input.municipality)?,
            zone: text("time_zone", &input.time_zone)?,
            telephone: parse_optional_text("telephone", &input.telephone)?,
            address: parse_optional_text("address", &input.address)?,
            capabilities: diversion::parse_declared(&input.capabilities)?,
        },
        services: services
            .map(|(index, record)| {
                read_service(record).map_err(|error| error.within_item("services", index))
            })
            .collect::<Result<_, _>>()?,
    })
}

/// Parses an edit of a facility. The caller must add the time zone's offsets to its capabilities.
///
/// # Errors
/// Fails if a field is invalid or the facility is unknown.
pub fn parse_edit(
    view: &View,
    input: &v1::EditFacilityRequest,
) -> Result<EditFacility, InputError> {
    let mut edit = FacilityEdit {
        telephone: input.telephone.as_deref().map(parse_telephone).transpose()?,
        address: input.address.as_deref().map(|it| text("address", it.trim())).transpose()?,
        capabilities: None,
        follow_catalogue: input.follow_catalogue,
    };
    if let Some(list) = &input.capabilities {
        let declared = diversion::parse_declared(&list.declared)?;
        edit.capabilities = declared.or_else(|| Some(Arc::new(FacilityCapabilities::default())));
    }

    let facility = names::facility(view, "name", &input.name)?;
    let expected = request::expected_revision(input.expected_revision);
    Ok(EditFacility { facility, edit, expected })
}

/// Parses a number with its area code, which an extension may follow, or an empty text.
fn parse_telephone(input: &str) -> Result<Text<TELEPHONE_BYTES_MAX>, FieldError> {
    let input = input.trim();
    let number = input.chars().take_while(|character| !character.is_alphabetic());
    let digits = number.filter(char::is_ascii_digit).count();
    if !input.is_empty() && digits < 10 {
        let problem = Problem::MalformedValue(t!("staff-telephone-incomplete", digits));
        return Err(FieldError::new("telephone", problem));
    }
    text("telephone", input)
}

/// Converts a catalogue row to a message; the inverse of [`parse_facility_record`].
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
        telephone: text_or_empty(&profile.telephone),
        address: text_or_empty(&profile.address),
        capabilities: diversion::declared_messages(profile),
    }
}

/// Extracts the catalogue profile from a facility message.
///
/// # Errors
/// Fails if a field has a value that this version does not support.
pub fn facility_profile(message: &v1::Facility) -> Result<FacilityProfile, FieldError> {
    Ok(FacilityProfile {
        institution: names::institution("institution", &message.institution)?,
        name: parse_name(&message.display_name)?,
        level: parse_level(message.level)?,
        position: position(message.position.as_ref())?,
        municipality: parse_municipality(message.municipality)?,
        zone: text("time_zone", &message.time_zone)?,
        telephone: parse_optional_text("telephone", &message.telephone)?,
        address: parse_optional_text("address", &message.address)?,
        capabilities: diversion::parse_declared(&message.capabilities)?,
    })
}

/// Extracts the catalogue profile from a service message.
///
/// # Errors
/// Fails if a field has a value that this version does not support.
pub fn service_profile(message: &v1::Service) -> Result<ServiceProfile, FieldError> {
    Ok(ServiceProfile::new(service::kind("kind", message.kind.as_ref())?))
}

/// Parses an institution to register or rename.
///
/// # Errors
/// Fails if the message is missing or a field is invalid.
pub fn parse_institution(input: Option<&v1::Institution>) -> Result<PutInstitution, FieldError> {
    let input = input.ok_or_else(|| FieldError::new("institution", Problem::Missing))?;
    let parse = || {
        let code = names::institution("name", &input.name)?;
        let holidays = input
            .holidays
            .as_ref()
            .map(schedule::parse_holidays)
            .transpose()
            .map_err(|error| error.within("holidays"))?
            .map(Arc::new);
        let institution =
            Institution { name: parse_name(&input.display_name)?, holidays, changed: None };
        Ok(PutInstitution { code, institution, expected: None })
    };
    parse().map_err(|error: FieldError| error.within("institution"))
}

fn parse_clues(field: &str, input: &str) -> Result<Clues, FieldError> {
    Clues::parse(input).map_err(|error| FieldError::new(field, Problem::InvalidClues(error)))
}

fn read_alias(input: &v1::Alias) -> Result<Alias, FieldError> {
    let since = input
        .since_time
        .as_ref()
        .map_or(Ok(Moment::ZERO), |since| time::moment("since_time", since))?;
    Ok(Alias { clues: parse_clues("clues", &input.clues)?, since })
}

/// Parses a service to register.
///
/// # Errors
/// Fails if a field is invalid.
pub fn read_service(input: &v1::ServiceRecord) -> Result<PutService, FieldError> {
    let code = ServiceCode::parse(&input.code);
    Ok(PutService {
        code: code.ok_or_else(|| FieldError::new("code", Problem::InvalidServiceCode))?,
        profile: ServiceProfile::new(service::kind("kind", input.kind.as_ref())?),
        beds: input.beds,
        confirmed: input.confirmed,
    })
}

/// Converts a service to its import record.
#[must_use]
pub fn service_record(row: &PutService) -> v1::ServiceRecord {
    v1::ServiceRecord {
        code: row.code.to_string(),
        kind: Some(service::kind_message(row.profile.kind)),
        beds: row.beds,
        confirmed: row.confirmed,
    }
}

fn position(input: Option<&v1::Position>) -> Result<Position, FieldError> {
    let missing = || FieldError::new("position", Problem::Missing);
    place::position("position", input.ok_or_else(missing)?)
}

fn parse_name(input: &str) -> Result<Text<NAME_BYTES_MAX>, FieldError> {
    if input.is_empty() {
        return Err(FieldError::new("display_name", Problem::Missing));
    }
    text("display_name", input)
}

pub(crate) fn text<const MAX: usize>(field: &str, input: &str) -> Result<Text<MAX>, FieldError> {
    Text::new(input).map_err(|error| FieldError::new(field, Problem::InvalidText(error)))
}

/// Parses optional text. An empty string means unset.
fn parse_optional_text<const MAX: usize>(
    field: &str,
    input: &str,
) -> Result<Option<Text<MAX>>, FieldError> {
    let input = Some(input).filter(|input| !input.is_empty());
    input.map(|input| text(field, input)).transpose()
}

/// Returns the text, or an empty string if it is unset.
pub(crate) fn text_or_empty<const MAX: usize>(text: &Option<Text<MAX>>) -> String {
    text.as_deref().unwrap_or_default().to_owned()
}

/// Parses a level of care.
///
/// # Errors
/// Fails if the value is not a defined level.
pub(crate) fn parse_level(actual: i32) -> Result<Level, FieldError> {
    parse_enum("level", actual, Level::from_number)
}

fn parse_municipality(input: u32) -> Result<u16, FieldError> {
    u16::try_from(input).map_err(|_| {
        let problem = Problem::OutOfRange { actual: i64::from(input), min: 1_001, max: 32_999 };
        FieldError::new("municipality", problem)
    })
}

/// Converts an institution to a message.
#[must_use]
pub fn institution_message(code: InstitutionCode, institution: &Institution) -> v1::Institution {
    v1::Institution {
        name: names::institution_name(code),
        display_name: institution.name.to_string(),
        holidays: institution.holidays.as_ref().map(|holidays| v1::Holidays {
            days: holidays.days.iter().map(schedule::holiday_message).collect(),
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
        telephone: text_or_empty(&facility.profile.telephone),
        address: text_or_empty(&facility.profile.address),
        capabilities: diversion::declared_messages(&facility.profile),
        suspensions: facility
            .suspensions()
            .iter()
            .map(|it| diversion::suspension_message(view, id, it))
            .collect(),
        edited_fields: edited_field_names(facility),
        offline_since_time: view.offline_since(id).and_then(time::timestamp),
        status: facility_status(facility.status).into(),
        aliases: facility.aliases.iter().map(alias_message).collect(),
        envelope_keys: facility.envelope_keys().iter().rev().map(envelope_key_message).collect(),
        services: services
            .filter_map(|(_, id)| view.service(*id).map(|entry| service_message(view, *id, entry)))
            .collect(),
    }
}

fn edited_field_names(facility: &Facility) -> Vec<String> {
    let edited = facility.edited_fields();
    let all = [
        ("telephone", edited.telephone),
        ("address", edited.address),
        ("capabilities", edited.capabilities),
    ];
    all.iter().filter(|(_, edit)| edit.is_some()).map(|(name, _)| (*name).to_owned()).collect()
}

fn alias_message(alias: &Alias) -> v1::Alias {
    v1::Alias { clues: alias.clues.to_string(), since_time: time::timestamp(alias.since) }
}

pub(crate) fn envelope_key_message(key: &EnvelopeKey) -> v1::EnvelopeKey {
    v1::EnvelopeKey {
        clues: key.clues.to_string(),
        public_key: key.public.to_vec().into(),
        fingerprint: key.fingerprint.to_string(),
        since_time: time::timestamp(key.since),
    }
}

fn service_message(view: &View, id: ServiceId, entry: &Service) -> v1::Service {
    v1::Service {
        name: names::service_name(view, id),
        number: id.0,
        kind: Some(service::kind_message(entry.profile.kind)),
        status: match entry.status {
            ServiceStatus::Open => v1::ServiceStatus::Open.into(),
            ServiceStatus::Closed => v1::ServiceStatus::Closed.into(),
        },
        intake: Some(service::intake_message(entry.intake)),
        preparation: entry.profile.preparation_text().to_owned(),
    }
}

const fn facility_status(status: FacilityStatus) -> v1::FacilityStatus {
    match status {
        FacilityStatus::Open => v1::FacilityStatus::Open,
        FacilityStatus::Closed => v1::FacilityStatus::Closed,
        FacilityStatus::Merged => v1::FacilityStatus::Merged,
    }
}
