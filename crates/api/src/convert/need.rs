//! Converts a `Need` (the kind of bed or appointment that a patient requires) to and from its
//! message.

use crate::convert::{catalogue, details, diversion, pathway, place, policy, service};
use crate::input::{FieldError, Problem};
use crate::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use crate::validate::parse_enum;
use crate::{time, v1};
use i18n::t;
use ledger::model::{AgeGroup, BedArea, Moment, Need, NeedKind, Sex};

/// Default search window for slots, in seconds: thirty days.
pub const SLOT_WINDOW_SECONDS_DEFAULT: u64 = 30 * 86_400;

/// Parses a need: the kind of bed or appointment that a patient requires. For an appointment, the
/// search window starts at `now` unless the input sets a start.
///
/// # Errors
/// Fails if a field is invalid.
pub fn read(input: &v1::Need, now: Moment) -> Result<Need, FieldError> {
    details::check_age(input.age_years)?;
    let near = input.near.as_ref();
    Ok(Need {
        kind: parse_kind(input, now)?,
        near: near.map(|near| place::position("near", near)).transpose()?,
        level: catalogue::parse_level(input.level)?,
        sex: sex("sex", input.sex)?,
        capabilities: diversion::parse_required(input)?,
        pathway: pathway::parse_chosen(input)?,
        onset: pathway::parse_onset(input, now)?,
    })
}

/// Parses a sex. Unset means any.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn sex(field: &str, actual: i32) -> Result<Sex, FieldError> {
    parse_enum(field, actual, Sex::from_number)
}

fn parse_kind(input: &v1::Need, now: Moment) -> Result<NeedKind, FieldError> {
    use v1::need::Kind as Asked;
    match &input.kind {
        None => Err(FieldError::new("kind", Problem::Missing)),
        Some(Asked::Bed(bed)) => Ok(NeedKind::Bed {
            area: service::area("bed.area", bed.area)?,
            age: parse_age_group(bed, input.age_years)?,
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

fn parse_age_group(bed: &v1::BedNeed, age_years: Option<u32>) -> Result<AgeGroup, FieldError> {
    let named = service::parse_age_group("bed.age_group", bed.age_group)?;
    if age_years.is_none() {
        return Ok(named);
    }
    if is_outside_age_group(bed.age_group(), age_years) {
        let texts = t!("field-outside-age-group", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
        return Err(FieldError::inconsistent("bed.age_group", texts));
    }
    service::parse_age_group("bed.age_group", bed_age_group(bed, age_years).into())
}

/// Returns the age group that `bed` names, or else the one for the patient's age. Labour and
/// newborn wards do not admit by age.
#[must_use]
pub fn bed_age_group(bed: &v1::BedNeed, age_years: Option<u32>) -> v1::AgeGroup {
    match (bed.age_group(), age_years) {
        (named, _) if !admits_by_age(bed.area()) => named,
        (v1::AgeGroup::Unspecified, Some(..ADULT_YEARS)) => v1::AgeGroup::Paediatric,
        (v1::AgeGroup::Unspecified, Some(_)) => v1::AgeGroup::Adult,
        (named, _) => named,
    }
}

fn admits_by_age(area: v1::BedArea) -> bool {
    service::area("area", area.into()).map_or(true, BedArea::admits_by_age)
}

/// Returns whether `need` is for a bed that depends on the patient's age, but gives neither an age
/// nor an age group.
#[must_use]
pub fn lacks_age(need: &v1::Need) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    need.age_years.is_none() && bed.age_group == 0 && admits_by_age(bed.area())
}

/// Returns whether `need` is for a bed, and leaves out the patient's age or sex.
#[must_use]
pub fn lacks_age_or_sex(need: &v1::Need) -> bool {
    lacks_age(need) || (need.sex == 0 && matches!(need.kind, Some(v1::need::Kind::Bed(_))))
}

/// Fills in the age and sex that a need for a bed leaves out. What the caller stated stays.
pub fn complete(need: &mut v1::Need, age_years: Option<u32>, sex: v1::Sex) {
    if need.sex == 0 && lacks_age_or_sex(need) {
        need.set_sex(sex);
    }
    if lacks_age(need) {
        need.age_years = age_years;
    }
}

/// Returns whether a service is a ward that does not admit patients of this age.
#[must_use]
pub fn ward_excludes_age(kind: Option<v1::ServiceKind>, age_years: Option<u32>) -> bool {
    let Some(v1::service_kind::Kind::Bed(bed)) = kind.and_then(|kind| kind.kind) else {
        return false;
    };
    admits_by_age(bed.area()) && is_outside_age_group(bed.age_group(), age_years)
}

/// Returns whether a referral's need selects wards that do not admit patients of this age. Without
/// an age group, it selects adult wards.
#[must_use]
pub fn need_excludes_age(need: &v1::Need, age_years: Option<u32>) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    let group = bed_age_group(&bed, Some(ADULT_YEARS));
    admits_by_age(bed.area()) && is_outside_age_group(group, age_years)
}

/// Returns whether a patient of this age cannot get a bed of this age group.
#[must_use]
pub const fn is_outside_age_group(group: v1::AgeGroup, age_years: Option<u32>) -> bool {
    matches!(
        (group, age_years),
        (v1::AgeGroup::Adult, Some(..ADOLESCENT_YEARS))
            | (v1::AgeGroup::Paediatric, Some(ADULT_YEARS..))
    )
}

/// Returns the only age group whose beds admit this age. An adolescent may use both.
#[must_use]
pub const fn required_age_group(age_years: u32) -> Option<AgeGroup> {
    match age_years {
        ..ADOLESCENT_YEARS => Some(AgeGroup::Paediatric),
        ADULT_YEARS.. => Some(AgeGroup::Adult),
        _ => None,
    }
}

/// Returns whether a patient with this triage level should get a bed instead of an appointment.
/// The services do not enforce this, because released clients may request such an appointment.
#[must_use]
pub fn is_too_urgent_for_appointment(triage: i32) -> bool {
    policy::is_emergency(None, triage)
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
        capabilities: need.required().iter().map(|it| it.to_string()).collect(),
        pathway: need.pathway.0.map_or(0, |it| it as i32),
        onset_time: need.onset.0.and_then(time::timestamp),
        ..v1::Need::default()
    }
}
