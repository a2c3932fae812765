//! Converts a `Need` (the kind of bed or appointment that a patient requires) to and from its
//! message.

use crate::convert::{catalogue, place, service};
use crate::input::{FieldError, Problem};
use crate::{time, v1};
use ledger::model::{Moment, Need, NeedKind, Sex};

/// Default search window for slots, in seconds: thirty days.
pub const SLOT_WINDOW_SECONDS_DEFAULT: u64 = 30 * 86_400;

/// Parses a need: the kind of bed or appointment that a patient requires. For an appointment, the
/// search window starts at `now` unless the input sets a start.
///
/// # Errors
/// Fails if a field is invalid.
pub fn read(input: &v1::Need, now: Moment) -> Result<Need, FieldError> {
    let near = input.near.as_ref();
    Ok(Need {
        kind: parse_kind(input, now)?,
        near: near.map(|near| place::position("near", near)).transpose()?,
        level: catalogue::parse_level(input.level)?,
        sex: sex("sex", input.sex)?,
    })
}

/// Parses a sex. Unset means any.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn sex(field: &str, actual: i32) -> Result<Sex, FieldError> {
    let sex = u8::try_from(actual).ok().and_then(Sex::from_number);
    sex.ok_or_else(|| FieldError::new(field, Problem::UndefinedEnumValue { actual }))
}

fn parse_kind(input: &v1::Need, now: Moment) -> Result<NeedKind, FieldError> {
    use v1::need::Kind as Asked;
    match &input.kind {
        None => Err(FieldError::new("kind", Problem::Missing)),
        Some(Asked::Bed(bed)) => Ok(NeedKind::Bed {
            area: service::area("bed.area", bed.area)?,
            age: service::parse_age_group("bed.age_group", bed.age_group)?,
            isolation: bed.isolation,
            ventilator: bed.ventilator,
        }),
        Some(Asked::Outpatient(slot)) => {
            parse_slot_need(slot, false, now).map_err(|error| error.within("outpatient"))
        }
        Some(Asked::Teleconsultation(slot)) => {
            parse_slot_need(slot, true, now).map_err(|error| error.within("teleconsultation"))
        }
    }
}

fn parse_slot_need(
    input: &v1::SlotNeed,
    remote: bool,
    now: Moment,
) -> Result<NeedKind, FieldError> {
    let earliest = input.earliest_time.as_ref();
    let earliest = earliest.map_or(Ok(now), |from| time::moment("earliest_time", from))?;
    let latest = input.latest_time.as_ref();
    let default = earliest.plus_seconds(SLOT_WINDOW_SECONDS_DEFAULT);
    let latest = latest.map_or(Ok(default), |to| time::moment("latest_time", to))?;
    let specialty = service::parse_specialty("specialty", input.specialty)?;
    Ok(NeedKind::Slot { specialty, remote, earliest, latest })
}

/// Converts a need to a message.
#[must_use]
pub fn message(need: &Need) -> v1::Need {
    use v1::need::Kind as Asked;
    let kind = match need.kind {
        NeedKind::Bed { area, age, isolation, ventilator } => Asked::Bed(v1::BedNeed {
            area: area as i32,
            age_group: age as i32,
            isolation,
            ventilator,
        }),
        NeedKind::Slot { specialty, remote, earliest, latest } => {
            let slot = v1::SlotNeed {
                specialty: specialty.0.into(),
                earliest_time: time::timestamp(earliest),
                latest_time: time::timestamp(latest),
            };
            if remote { Asked::Teleconsultation(slot) } else { Asked::Outpatient(slot) }
        }
    };
    v1::Need {
        kind: Some(kind),
        near: need.near.map(place::position_message),
        level: need.level as i32,
        sex: need.sex as i32,
        ..v1::Need::default()
    }
}
