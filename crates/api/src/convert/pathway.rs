//! Converts emergency pathways and their treatments.

use crate::convert::diversion::{check_known, parse_set};
use crate::input::{FieldError, Problem};
use crate::limits::{ONSET_DAYS_MAX, PATHWAY_SECONDS};
use crate::validate::parse_enum;
use crate::{time, v1};
use i18n::{Texts, t};
use ledger::View;
use ledger::limits::REQUEST_SKEW_SECONDS_MAX;
use ledger::model::{
    CapabilitySet, DisabledPathways, Moment, Need, Pathway, PathwayRule, PathwayTable, Treatment,
    TreatmentTier,
};
use prost_types::Duration;
use std::sync::Arc;

pub(crate) fn parse_chosen(need: &v1::Need) -> Result<Option<Pathway>, FieldError> {
    if need.pathway == 0 {
        return Ok(None);
    }
    if !matches!(need.kind, Some(v1::need::Kind::Bed(_))) {
        return Err(FieldError::inconsistent("pathway", t!("pathway-beds-only")));
    }
    parse_optional(need.pathway)
}

/// Parses the field `pathway`, which may be unspecified.
///
/// # Errors
/// Fails if the number is unknown.
pub fn parse_optional(number: i32) -> Result<Option<Pathway>, FieldError> {
    (number != 0).then(|| parse_enum("pathway", number, Pathway::from_number)).transpose()
}

pub(crate) fn parse_onset(need: &v1::Need, now: Moment) -> Result<Option<Moment>, FieldError> {
    let field = "onset_time";
    let Some(input) = &need.onset_time else { return Ok(None) };
    if need.pathway == 0 {
        return Err(FieldError::inconsistent(field, t!("pathway-onset-needs-pathway")));
    }

    let onset = time::moment(field, input)?;
    check_onset(onset, now).map_err(|texts| FieldError::inconsistent(field, texts))?;
    Ok(Some(onset))
}

/// Checks the time from which a pathway's limit runs.
///
/// # Errors
/// Fails if it is in the future or implausibly old.
pub fn check_onset(onset: Moment, now: Moment) -> Result<(), Texts<String>> {
    let is_future = onset > now.plus_seconds(REQUEST_SKEW_SECONDS_MAX);
    if is_future || now.seconds_since(onset) > ONSET_DAYS_MAX * 86_400 {
        return Err(t!("pathway-onset-invalid", days = ONSET_DAYS_MAX));
    }
    Ok(())
}

/// Parses the worst treatment that a caller expects of a ward. Unspecified accepts any.
///
/// # Errors
/// Fails if the number is not a tier.
pub fn parse_expected_tier(tier: i32) -> Result<TreatmentTier, FieldError> {
    if tier == 0 {
        return Ok(TreatmentTier::Stabilisation);
    }
    parse_enum("expected_tier", tier, TreatmentTier::from_number)
}

/// Checks a need's pathway against the current policy.
///
/// # Errors
/// Fails if the policy lacks it, or if the two together require too many added capabilities.
pub fn check_defined(view: &View, need: &Need) -> Result<(), FieldError> {
    if need.pathway.is_none() {
        return Ok(());
    }
    let Some(rule) = view.pathway_rule(need) else {
        return Err(FieldError::inconsistent("need.pathway", t!("pathway-undefined")));
    };
    let fits =
        |set: CapabilitySet| set.iter().try_fold(need.required(), CapabilitySet::with).is_some();
    check_known(view, "need.preferred_capabilities", need.traits().preferred.iter())?;
    if !fits(rule.primary) || !fits(rule.fallback) {
        return Err(FieldError::inconsistent("need.capabilities", t!("diversion-too-many-added")));
    }
    Ok(())
}

pub(crate) fn parse_table(policy: &v1::Policy) -> Result<Option<Arc<PathwayTable>>, FieldError> {
    let mut rules: Vec<PathwayRule> = Vec::new();
    for (index, input) in policy.pathways.iter().enumerate() {
        let rule = parse_rule(input, &policy.capabilities)
            .map_err(|error| error.within_item("pathways", index))?;
        if rules.iter().any(|other| other.pathway == rule.pathway) {
            let error = FieldError::inconsistent("pathway", t!("pathway-repeated"));
            return Err(error.within_item("pathways", index));
        }
        rules.push(rule);
    }

    let field = "disabled_pathways";
    let mut pathways = Vec::new();
    for number in &policy.disabled_pathways {
        let pathway = parse_enum(field, *number, Pathway::from_number)?;
        if rules.iter().any(|rule| rule.pathway == pathway) {
            return Err(FieldError::inconsistent(field, t!("pathway-disabled-with-rule")));
        }
        if !pathways.contains(&pathway) {
            pathways.push(pathway);
        }
    }

    let disabled = (!pathways.is_empty()).then_some(DisabledPathways { pathways });
    let table = PathwayTable { rules, disabled };
    Ok((table != PathwayTable::default()).then(|| Arc::new(table)))
}

fn parse_rule(input: &v1::PathwayRule, added: &[String]) -> Result<PathwayRule, FieldError> {
    if input.capabilities.is_empty() {
        return Err(FieldError::new("capabilities", Problem::Missing));
    }
    let limit_seconds = parse_limit("within", input.within)?;
    let onset_limit =
        input.within_onset.map(|limit| parse_limit("within_onset", Some(limit))).transpose()?;

    let door = input
        .door_to_treatment
        .map(|time| parse_limit("door_to_treatment", Some(time)))
        .transpose()?;
    if door.is_some_and(|door| door >= limit_seconds.min(onset_limit.unwrap_or(u32::MAX))) {
        return Err(FieldError::inconsistent("door_to_treatment", t!("field-door-time-too-long")));
    }

    Ok(PathwayRule {
        pathway: parse_enum("pathway", input.pathway, Pathway::from_number)?,
        primary: parse_known("capabilities", &input.capabilities, added)?,
        limit_seconds,
        fallback: parse_known("fallback", &input.fallback, added)?,
        is_approved: input.approved,
        onset_limit_seconds: onset_limit,
        door_seconds: door,
    })
}

fn parse_limit(field: &str, input: Option<Duration>) -> Result<u32, FieldError> {
    let seconds = input.and_then(|limit| u32::try_from(limit.seconds).ok());
    seconds.filter(|seconds| PATHWAY_SECONDS.contains(seconds)).ok_or_else(|| {
        let min = PATHWAY_SECONDS.start() / 60;
        let max = PATHWAY_SECONDS.end() / 60;
        FieldError::inconsistent(field, t!("pathway-limit-invalid", min, max))
    })
}

fn parse_known(
    field: &str,
    input: &[String],
    added: &[String],
) -> Result<CapabilitySet, FieldError> {
    let set = parse_set(field, input)?;
    let mut others = set.iter().filter(|it| !it.is_standard()).map(|it| it.to_string());
    match others.find(|code| !added.contains(code)) {
        Some(code) => Err(FieldError::inconsistent(field, t!("pathway-capability-unknown", code))),
        None => Ok(set),
    }
}

/// Returns the rule of a need's pathway, with the preferred treatment that its patient needs.
/// Returns `None` if `rules` has no valid rule for it.
#[must_use]
pub fn adapted_rule(rules: &[v1::PathwayRule], need: &v1::Need) -> Option<v1::PathwayRule> {
    let rule = rules.iter().find(|rule| rule.pathway == need.pathway)?;
    let pathway = parse_optional(need.pathway).ok()??;
    let primary = parse_set("capabilities", &rule.capabilities).ok()?;
    let preferred = parse_set("preferred_capabilities", &need.preferred_capabilities).ok()?;

    let capabilities = codes(pathway.adapt_primary(primary, preferred));
    Some(v1::PathwayRule { capabilities, ..rule.clone() })
}

/// Returns the codes of a set of capabilities.
#[must_use]
pub fn codes(set: CapabilitySet) -> Vec<String> {
    set.iter().map(|it| it.to_string()).collect()
}

/// Converts a pathway's rule to a message.
#[must_use]
pub fn rule_message(rule: PathwayRule) -> v1::PathwayRule {
    let duration = |seconds: u32| Duration { seconds: seconds.into(), nanos: 0 };
    v1::PathwayRule {
        pathway: rule.pathway as i32,
        capabilities: codes(rule.primary),
        within: Some(duration(rule.limit_seconds)),
        within_onset: rule.onset_limit_seconds.map(duration),
        door_to_treatment: rule.door_seconds.map(duration),
        fallback: codes(rule.fallback),
        approved: rule.is_approved,
    }
}

/// Converts a treatment to a message.
#[must_use]
pub fn treatment_message(treatment: Treatment) -> v1::Treatment {
    v1::Treatment {
        tier: treatment.tier as i32,
        capabilities: codes(treatment.capabilities),
        limit_seconds: treatment.limit_seconds,
        door_seconds: treatment.door_seconds.unwrap_or(0),
    }
}
