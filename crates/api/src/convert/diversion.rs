//! Converts capabilities and suspensions.

use crate::convert::service;
use crate::input::{FieldError, InputError, Problem};
use crate::validate::{check_max_count, parse_enum};
use crate::{names, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::{CAPABILITIES_MAX, CAPABILITY_CODE_BYTES_MAX, CAPABILITY_PERIODS_MAX};
use ledger::model::{
    AddedCapabilities, Capability, CapabilityHours, CapabilitySet, DeclaredCapability,
    FacilityCapabilities, FacilityId, FacilityProfile, Suspension, SuspensionReason,
    SuspensionTarget,
};
use ledger::operations::{Resume, Suspend};
use std::sync::Arc;

fn parse_code(field: &str, code: &str) -> Result<Capability, FieldError> {
    Capability::parse(code).ok_or_else(|| {
        let texts = t!("diversion-code-malformed", max = CAPABILITY_CODE_BYTES_MAX);
        FieldError::new(field, Problem::MalformedValue(texts))
    })
}

fn repeated(code: &str) -> FieldError {
    FieldError::inconsistent("capabilities", t!("diversion-code-repeated", code))
}

/// Checks that each capability is a standard one, or that the current policy adds it.
///
/// # Errors
/// Fails for any other, and lists the known ones.
pub fn check_known(
    view: &View,
    field: &str,
    capabilities: impl IntoIterator<Item = Capability>,
) -> Result<(), FieldError> {
    let all = || {
        let added = view.policy().and_then(|(_, policy)| policy.capabilities.as_ref());
        Capability::standard().chain(added.into_iter().flat_map(|it| it.codes.iter().copied()))
    };
    let Some(unknown) = capabilities.into_iter().find(|one| all().all(|known| known != *one))
    else {
        return Ok(());
    };
    let code = unknown.to_string();
    let known = all().map(|known| known.to_string()).collect::<Vec<_>>().join(", ");
    Err(FieldError::inconsistent(field, t!("diversion-code-unknown", code, known)))
}

pub(crate) fn parse_required(need: &v1::Need) -> Result<Option<CapabilitySet>, FieldError> {
    if need.capabilities.is_empty() {
        return Ok(None);
    }
    if !matches!(need.kind, Some(v1::need::Kind::Bed(_))) {
        return Err(FieldError::inconsistent("capabilities", t!("diversion-beds-only")));
    }
    Ok(Some(parse_set("capabilities", &need.capabilities)?))
}

pub(crate) fn parse_set(field: &str, codes: &[String]) -> Result<CapabilitySet, FieldError> {
    check_max_count(field, codes.len(), CAPABILITIES_MAX)?;
    let too_many = || FieldError::inconsistent(field, t!("diversion-too-many-added"));
    let mut set = CapabilitySet::default();
    for code in codes {
        set = set.with(parse_code(field, code)?).ok_or_else(too_many)?;
    }
    Ok(set)
}

pub(crate) fn parse_added(input: &[String]) -> Result<Option<Arc<AddedCapabilities>>, FieldError> {
    check_max_count("capabilities", input.len(), CAPABILITIES_MAX)?;
    let mut codes = Vec::new();
    for code in input {
        let capability = parse_code("capabilities", code)?;
        if capability.is_standard() || codes.contains(&capability) {
            return Err(repeated(code));
        }
        codes.push(capability);
    }
    Ok((!codes.is_empty()).then(|| Arc::new(AddedCapabilities { codes })))
}

/// Parses a facility's capabilities. The caller adds the offsets of its time zone.
///
/// # Errors
/// Fails if a declaration is invalid or repeated, or if there are too many.
pub fn parse_declared(
    input: &[v1::FacilityCapability],
) -> Result<Option<Arc<FacilityCapabilities>>, FieldError> {
    check_max_count("capabilities", input.len(), CAPABILITIES_MAX)?;
    let mut all = FacilityCapabilities::default();
    for (index, item) in input.iter().enumerate() {
        let declared =
            parse_declaration(item).map_err(|error| error.within_item("capabilities", index))?;
        if all.get(declared.capability).is_some() {
            return Err(repeated(&item.code));
        }
        all.declared.push(declared);
    }
    Ok((!input.is_empty()).then(|| Arc::new(all)))
}

fn parse_declaration(input: &v1::FacilityCapability) -> Result<DeclaredCapability, FieldError> {
    check_max_count("hours", input.hours.len(), CAPABILITY_PERIODS_MAX)?;
    if input.absent && !input.hours.is_empty() {
        return Err(FieldError::new("hours", Problem::MutuallyExclusive { other: "absent" }));
    }
    let mut hours = Vec::new();
    for period in &input.hours {
        hours.push(CapabilityHours {
            weekday: in_range("hours.weekday", period.weekday, 1, 7)?,
            start_minute: in_range("hours.start_minute", period.start_minute, 0, 1_439)?,
            end_minute: in_range("hours.end_minute", period.end_minute, 0, 1_440)?,
        });
    }
    Ok(DeclaredCapability {
        capability: parse_code("code", &input.code)?,
        is_absent: input.absent,
        hours,
    })
}

fn in_range<T: TryFrom<u32>>(field: &str, value: u32, min: i64, max: i64) -> Result<T, FieldError> {
    let actual = i64::from(value);
    match T::try_from(value) {
        Ok(value) if (min..=max).contains(&actual) => Ok(value),
        _ => Err(FieldError::new(field, Problem::OutOfRange { actual, min, max })),
    }
}

pub(crate) fn declared_messages(profile: &FacilityProfile) -> Vec<v1::FacilityCapability> {
    let period = |hours: &CapabilityHours| v1::CapabilityHours {
        weekday: hours.weekday.into(),
        start_minute: hours.start_minute.into(),
        end_minute: hours.end_minute.into(),
    };
    let message = |declared: &DeclaredCapability| v1::FacilityCapability {
        code: declared.capability.to_string(),
        absent: declared.is_absent,
        hours: declared.hours.iter().map(period).collect(),
    };
    profile.capabilities.iter().flat_map(|all| &all.declared).map(message).collect()
}

/// Parses a request to suspend intake.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_suspend(view: &View, input: &v1::SuspendIntakeRequest) -> Result<Suspend, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    let target = parse_target(view, &input.name, &input.ward, &input.capability)?;
    if let SuspensionTarget::Capability(capability) = target {
        check_known(view, "capability", [capability])?;
    }
    if input.reason == 0 {
        return Err(FieldError::new("reason", Problem::Missing).into());
    }
    let reason = parse_enum("reason", input.reason, SuspensionReason::from_number)?;
    let duration =
        input.duration.as_ref().ok_or_else(|| FieldError::new("duration", Problem::Missing))?;
    let seconds =
        u32::try_from(time::duration("duration", duration)?.as_secs()).unwrap_or(u32::MAX);
    if !(1..=reason.seconds_max()).contains(&seconds) {
        let texts = t!("diversion-duration-range", hours = reason.seconds_max() / 3_600);
        return Err(FieldError::inconsistent("duration", texts).into());
    }
    Ok(Suspend { facility, target, reason, seconds })
}

/// Parses a request to end a suspension.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_resume(view: &View, input: &v1::ResumeIntakeRequest) -> Result<Resume, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    let target = parse_target(view, &input.name, &input.ward, &input.capability)?;
    // The policy may have dropped a capability that is still suspended.
    let mut current = view.facility(facility).into_iter().flat_map(|it| it.suspensions());
    if let SuspensionTarget::Capability(capability) = target
        && current.all(|it| it.target != target)
    {
        check_known(view, "capability", [capability])?;
    }
    Ok(Resume { facility, target })
}

fn parse_target(
    view: &View,
    facility: &str,
    ward: &str,
    capability: &str,
) -> Result<SuspensionTarget, InputError> {
    match (ward, capability) {
        ("", "") => Ok(SuspensionTarget::AllIntake),
        ("", code) => Ok(SuspensionTarget::Capability(parse_code("capability", code)?)),
        (code, "") => names::service(view, "ward", &format!("{facility}/services/{code}"))
            .map(SuspensionTarget::Ward),
        _ => {
            Err(FieldError::new("ward", Problem::MutuallyExclusive { other: "capability" }).into())
        }
    }
}

/// Converts a suspension to its message.
#[must_use]
pub fn suspension_message(
    view: &View,
    facility: FacilityId,
    suspension: &Suspension,
) -> v1::Suspension {
    v1::Suspension {
        reason: suspension.reason as i32,
        start_time: time::timestamp(suspension.since),
        end_time: time::timestamp(suspension.until),
        closes_building: suspension.closes_building(),
        ..target_message(view, facility, suspension.target)
    }
}

pub(crate) fn target_message(
    view: &View,
    facility: FacilityId,
    target: SuspensionTarget,
) -> v1::Suspension {
    let profile = view.facility(facility).map(|facility| &facility.profile);
    let (ward, capability) = match target {
        SuspensionTarget::AllIntake => (None, String::new()),
        SuspensionTarget::Ward(ward) => (view.service(ward), String::new()),
        SuspensionTarget::Capability(capability) => (None, capability.to_string()),
    };
    v1::Suspension {
        facility: names::facility_name(view, facility),
        facility_display_name: profile.map(|it| it.name.to_string()).unwrap_or_default(),
        time_zone: profile.map(|it| it.zone.to_string()).unwrap_or_default(),
        ward: ward.map(|ward| ward.code.to_string()).unwrap_or_default(),
        ward_kind: ward.map(|ward| service::kind_message(ward.profile.kind)),
        capability,
        ..Default::default()
    }
}
