//! Conversions for service kinds.

use crate::input::{FieldError, Problem};
use crate::v1;
use crate::validate::parse_enum;
use ledger::model::{Acceptance, AgeGroup, BedArea, BedType, Intake, ServiceKind, Specialty};
use v1::service_kind::Kind;

/// Parses a service kind.
///
/// # Errors
/// Fails if it is missing or has an undefined enum value.
pub fn kind(field: &str, input: Option<&v1::ServiceKind>) -> Result<ServiceKind, FieldError> {
    let missing = || FieldError::new(field, Problem::Missing);
    let input = input.and_then(|kind| kind.kind.as_ref()).ok_or_else(missing)?;
    let kind = match input {
        Kind::Bed(bed) => parse_bed_type(bed).map(ServiceKind::Bed),
        Kind::Outpatient(number) => {
            parse_specialty("outpatient", *number).map(ServiceKind::Outpatient)
        }
        Kind::Teleconsultation(number) => {
            parse_remote_specialty(*number).map(ServiceKind::Teleconsultation)
        }
    };
    kind.map_err(|error| error.within(field))
}

fn parse_remote_specialty(actual: i32) -> Result<Specialty, FieldError> {
    let specialty = parse_specialty("teleconsultation", actual)?;
    if specialty.is_study() {
        let texts = i18n::t!("care-field-study-in-person");
        return Err(FieldError::inconsistent("teleconsultation", texts));
    }
    Ok(specialty)
}

fn parse_bed_type(input: &v1::BedType) -> Result<BedType, FieldError> {
    Ok(BedType {
        area: area("bed.area", input.area)?,
        age: parse_age_group("bed.age_group", input.age_group)?,
        isolation: input.isolation,
        ventilator: input.ventilator,
        censable: input.censable,
    })
}

/// Parses a bed area.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn area(field: &str, actual: i32) -> Result<BedArea, FieldError> {
    parse_enum(field, actual, BedArea::from_number)
}

/// Parses an age group.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn parse_age_group(field: &str, actual: i32) -> Result<AgeGroup, FieldError> {
    parse_enum(field, actual, AgeGroup::from_number)
}

/// Parses a specialty.
///
/// # Errors
/// Fails if the enum value is unspecified or undefined.
pub fn parse_specialty(field: &str, actual: i32) -> Result<Specialty, FieldError> {
    let invalid = || FieldError::new(field, Problem::UndefinedEnumValue { actual });
    match v1::Specialty::try_from(actual) {
        Ok(v1::Specialty::Unspecified) | Err(_) => Err(invalid()),
        Ok(value) => u16::try_from(value as i32).map(Specialty).map_err(|_| invalid()),
    }
}

/// Whether a specialty's number is that of a kind of study.
#[must_use]
pub fn is_study(specialty: i32) -> bool {
    u16::try_from(specialty).is_ok_and(|number| Specialty(number).is_study())
}

/// Converts a service kind to a message.
#[must_use]
pub fn kind_message(kind: ServiceKind) -> v1::ServiceKind {
    let kind = match kind {
        ServiceKind::Bed(bed) => Kind::Bed(v1::BedType {
            area: bed.area as i32,
            age_group: bed.age as i32,
            isolation: bed.isolation,
            ventilator: bed.ventilator,
            censable: bed.censable,
        }),
        ServiceKind::Outpatient(specialty) => Kind::Outpatient(i32::from(specialty.0)),
        ServiceKind::Teleconsultation(specialty) => Kind::Teleconsultation(i32::from(specialty.0)),
    };
    v1::ServiceKind { kind: Some(kind) }
}

/// Converts a service's intake rules to a message.
#[must_use]
pub const fn intake_message(intake: Intake) -> v1::Intake {
    v1::Intake {
        sex: intake.sex as i32,
        reserved_beds: intake.reserved as u32,
        automatic: matches!(intake.accepts, Acceptance::Automatic),
        order_required: intake.order_required,
    }
}
