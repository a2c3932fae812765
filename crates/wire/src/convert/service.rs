//! Conversions for service kinds.

use crate::input::{FieldError, Problem};
use crate::v1;
use ledger::model::{Acceptance, Intake};
use ledger::model::{AgeGroup, BedArea, BedType, ServiceKind, Specialty};
use v1::service_kind::Kind;

/// Parses a service kind.
///
/// # Errors
/// Fails if it is missing or has an undefined enum value.
pub fn kind(field: &str, given: Option<&v1::ServiceKind>) -> Result<ServiceKind, FieldError> {
    let missing = || FieldError::new(field, Problem::Missing);
    let given = given.and_then(|kind| kind.kind.as_ref()).ok_or_else(missing)?;
    let kind = match given {
        Kind::Bed(bed) => bed_type(bed).map(ServiceKind::Bed),
        Kind::Outpatient(number) => specialty("outpatient", *number).map(ServiceKind::Outpatient),
        Kind::Teleconsultation(number) => {
            specialty("teleconsultation", *number).map(ServiceKind::Teleconsultation)
        }
    };
    kind.map_err(|error| error.within(field))
}

fn bed_type(given: &v1::BedType) -> Result<BedType, FieldError> {
    Ok(BedType {
        area: area("bed.area", given.area)?,
        age: age_group("bed.age_group", given.age_group)?,
        isolation: given.isolation,
        ventilator: given.ventilator,
        censable: given.censable,
    })
}

/// Parses a bed area.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn area(field: &str, given: i32) -> Result<BedArea, FieldError> {
    let area = u8::try_from(given).ok().and_then(BedArea::from_number);
    area.ok_or_else(|| FieldError::new(field, Problem::Choice { given }))
}

/// Parses an age group.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn age_group(field: &str, given: i32) -> Result<AgeGroup, FieldError> {
    let group = u8::try_from(given).ok().and_then(AgeGroup::from_number);
    group.ok_or_else(|| FieldError::new(field, Problem::Choice { given }))
}

/// Parses a specialty.
///
/// # Errors
/// Fails if the enum value is unspecified or undefined.
pub fn specialty(field: &str, given: i32) -> Result<Specialty, FieldError> {
    let wrong = || FieldError::new(field, Problem::Choice { given });
    match v1::Specialty::try_from(given) {
        Ok(v1::Specialty::Unspecified) | Err(_) => Err(wrong()),
        Ok(known) => u16::try_from(known as i32).map(Specialty).map_err(|_| wrong()),
    }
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
    }
}
