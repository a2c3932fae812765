//! Converts a `Need` (the kind of bed or appointment that a patient requires) to and from its
//! message.

use crate::convert::{catalogue, details, diversion, pathway, place, service};
use crate::input::{FieldError, Problem};
use crate::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use crate::validate::parse_enum;
use crate::{time, v1};
use i18n::t;
use ledger::View;
use ledger::model::{
    AgeClass, AgeGroup, BedArea, Feature, Moment, Need, NeedKind, PathwayAnswer, PatientTraits,
    Pregnancy, Sex, Triage,
};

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
    let need = Need {
        kind: parse_kind(input, now)?,
        near: near.map(|near| place::position("near", near)).transpose()?,
        level: catalogue::parse_level(input.level)?,
        sex: sex("sex", input.sex)?,
        capabilities: diversion::parse_required(input)?,
        pathway: pathway::parse_chosen(input)?,
        onset: pathway::parse_onset(input, now)?,
        traits: None,
    };
    Ok(need.with_traits(parse_traits(input)?))
}

/// Returns a need without what the cluster's feature level cannot store. An emergency must not be
/// rejected during an upgrade.
#[must_use]
pub fn storable(view: &View, need: Need) -> Need {
    if view.level().supports(Feature::PathwayAnswers) {
        return need;
    }
    need.with_pathway_answer(None)
}

/// Checks a need against the policy, and against the table of wards.
///
/// # Errors
/// Fails if it names a capability or a pathway that the policy lacks, or a cot for the wrong
/// patient.
pub fn check(view: &View, need: &Need, triage: Option<Triage>) -> Result<(), FieldError> {
    diversion::check_known(view, "need.capabilities", need.required().iter())?;
    pathway::check_defined(view, need)?;
    check_cot(view, need, triage)
}

/// Checks that a need for a cot is a newborn's. An emergency gets the same care at the patient's
/// own age instead, unless the patient could be the baby's mother.
fn check_cot(view: &View, need: &Need, triage: Option<Triage>) -> Result<(), FieldError> {
    let is_emergency = triage.is_some_and(|triage| view.is_emergency(triage));
    let Some(patient) = need.patient(is_emergency) else { return Ok(()) };
    if !patient.care.has_cots() || patient.age == AgeClass::Newborn {
        return Ok(());
    }

    let may_be_mother = patient.age != AgeClass::Child
        && need.sex != Sex::Male
        && patient.pregnancy == Pregnancy::None;
    if is_emergency && !may_be_mother {
        return Ok(());
    }
    Err(FieldError::inconsistent("need.bed.area", t!("field-cot-only-for-newborns")))
}

fn parse_traits(input: &v1::Need) -> Result<PatientTraits, FieldError> {
    let Some(v1::need::Kind::Bed(bed)) = input.kind else {
        return Ok(PatientTraits::default());
    };
    if input.pregnant && input.sex() == v1::Sex::Male {
        return Err(FieldError::inconsistent("pregnant", t!("field-pregnant-male")));
    }
    if input.pathway == 0 && !input.preferred_capabilities.is_empty() {
        let texts = t!("field-needs-pathway");
        return Err(FieldError::inconsistent("preferred_capabilities", texts));
    }

    Ok(PatientTraits {
        age: parse_age_class(input, &bed)?,
        is_pregnant: input.pregnant,
        preferred: diversion::parse_set("preferred_capabilities", &input.preferred_capabilities)?,
        pathway_answer: parse_pathway_answer(input)?,
    })
}

fn parse_pathway_answer(input: &v1::Need) -> Result<Option<PathwayAnswer>, FieldError> {
    match (input.pathway != 0, input.no_pathway) {
        (true, true) => {
            Err(FieldError::new("no_pathway", Problem::MutuallyExclusive { other: "pathway" }))
        }
        (true, false) => Ok(input.pathway_assumed.then_some(PathwayAnswer::Assumed)),
        (false, is_declined) => Ok(is_declined.then_some(PathwayAnswer::Declined)),
    }
}

fn parse_age_class(input: &v1::Need, bed: &v1::BedNeed) -> Result<Option<AgeClass>, FieldError> {
    let stated = input.age_class();
    let class = match (input.age_class, input.age_years) {
        (0, None) => return Ok(None),
        (0, Some(years)) => class_in_area(has_cots(bed.area()), years),
        (number, _) => parse_enum("age_class", number, AgeClass::from_number)?,
    };
    if !fits_group(stated, bed.age_group())
        || input.age_years.is_some_and(|years| !fits_years(stated, years))
    {
        return Err(FieldError::inconsistent("age_class", t!("field-age-class-differs")));
    }

    // An adolescent for whom the caller names an adult bed is sent as an adult.
    Ok((bed.age_group() != v1::AgeGroup::Adult).then_some(class))
}

/// Returns the class of an age in years. An infant counts as a newborn only if staff name a cot.
#[must_use]
pub const fn class_in_area(has_cots: bool, years: u32) -> AgeClass {
    match years {
        0 if has_cots => AgeClass::Newborn,
        ..ADOLESCENT_YEARS => AgeClass::Child,
        ADULT_YEARS.. => AgeClass::Adult,
        _ => AgeClass::Adolescent,
    }
}

/// Returns the class of an age in years, which cannot tell a newborn from an older infant.
#[must_use]
pub const fn class_of_years(years: u32) -> v1::AgeClass {
    match class_in_area(false, years) {
        AgeClass::Newborn | AgeClass::Child => v1::AgeClass::Child,
        AgeClass::Adolescent => v1::AgeClass::Adolescent,
        AgeClass::Adult => v1::AgeClass::Adult,
    }
}

/// Returns whether a patient of this class can be this old.
#[must_use]
pub fn fits_years(class: v1::AgeClass, years: u32) -> bool {
    match class {
        v1::AgeClass::Unspecified => true,
        v1::AgeClass::Newborn => years == 0,
        _ => class == class_of_years(years),
    }
}

/// Returns whether a patient of this class can get a bed of this age group.
#[must_use]
pub const fn fits_group(class: v1::AgeClass, group: v1::AgeGroup) -> bool {
    !matches!(
        (class, group),
        (v1::AgeClass::Newborn | v1::AgeClass::Child, v1::AgeGroup::Adult)
            | (v1::AgeClass::Adult, v1::AgeGroup::Paediatric)
    )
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
            age: parse_age_group(bed, input)?,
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

fn parse_age_group(bed: &v1::BedNeed, input: &v1::Need) -> Result<AgeGroup, FieldError> {
    let named = service::parse_age_group("bed.age_group", bed.age_group)?;
    if is_outside_age_group(bed.age_group(), input.age_years) {
        let texts = t!("field-outside-age-group", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
        return Err(FieldError::inconsistent("bed.age_group", texts));
    }

    let class = parse_age_class(input, bed)?.filter(|_| admits_by_age(bed.area()));
    Ok(class.map_or(named, AgeClass::group))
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

/// Returns whether an area's beds are only for newborns.
#[must_use]
pub fn has_cots(area: v1::BedArea) -> bool {
    service::area("area", area.into()).is_ok_and(BedArea::has_cots)
}

/// Returns whether `need` is for a bed that depends on the patient's age, but gives no age, age
/// class or age group.
#[must_use]
pub fn lacks_age(need: &v1::Need) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    states_no_age(need) && admits_by_age(bed.area())
}

/// Returns whether `need` is for a bed, and gives no age, age class or age group.
#[must_use]
pub fn states_no_age(need: &v1::Need) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    need.age_years.is_none() && need.age_class == 0 && bed.age_group == 0
}

/// Returns whether `need` leaves open if its patient is a newborn.
#[must_use]
pub fn may_be_newborn(need: &v1::Need) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    need.age_class == 0
        && need.age_years.is_none_or(|years| years == 0)
        && bed.age_group() != v1::AgeGroup::Adult
}

/// Returns whether `need` is for a bed, and the patient's record could add to it.
#[must_use]
pub fn lacks_age_or_sex(need: &v1::Need) -> bool {
    may_be_newborn(need) || (need.sex == 0 && matches!(need.kind, Some(v1::need::Kind::Bed(_))))
}

/// Fills in the age and sex that a need for a bed leaves out. What the caller stated stays.
pub fn complete(need: &mut v1::Need, age_years: Option<u32>, sex: v1::Sex) {
    if need.sex == 0 && lacks_age_or_sex(need) && !need.pregnant {
        need.set_sex(sex);
    }
    if states_no_age(need) {
        need.age_years = age_years;
    }
}

/// Makes a need a newborn's, unless the caller stated another age.
pub fn complete_as_newborn(need: &mut v1::Need) {
    if may_be_newborn(need) {
        need.set_age_class(v1::AgeClass::Newborn);
    }
}

/// Returns whether a referral's need selects wards that do not admit patients of this age. Without
/// an age group, it selects adult wards.
#[must_use]
pub fn need_excludes_age(need: &v1::Need, age_years: Option<u32>) -> bool {
    let Some(v1::need::Kind::Bed(bed)) = need.kind else { return false };
    let is_newborn = need.age_class() == v1::AgeClass::Newborn
        || need.age_class == 0 && has_cots(bed.area()) && !need.pregnant;
    if is_newborn {
        return age_years.is_some_and(|years| years > 0);
    }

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

/// Returns whether a patient needs a bed instead of an appointment: one who is red or orange, or
/// whom the policy counts as an emergency.
#[must_use]
pub fn is_too_urgent_for_appointment(view: &View, urgency: Triage) -> bool {
    urgency <= Triage::Orange || view.is_emergency(urgency)
}

fn parse_slot_need(
    input: &v1::SlotNeed,
    remote: bool,
    now: Moment,
) -> Result<NeedKind, FieldError> {
    let earliest =
        input.earliest_time.as_ref().map_or(Ok(now), |from| time::moment("earliest_time", from))?;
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
        pathway: need.pathway.map_or(0, |it| it as i32),
        onset_time: need.onset.and_then(time::timestamp),
        age_class: need.traits().age.map_or(0, |class| class as i32),
        pregnant: need.traits().is_pregnant,
        preferred_capabilities: pathway::codes(need.traits().preferred),
        no_pathway: need.pathway_answer() == Some(PathwayAnswer::Declined),
        pathway_assumed: need.has_assumed_pathway(),
        ..v1::Need::default()
    }
}
