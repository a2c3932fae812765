//! Conversion of the policy to and from messages.

use crate::InputError;
use crate::convert::{diversion, pathway, person, referral_times, request};
use crate::input::{FieldError, Problem};
use crate::validate::{check_max_count, narrow, parse_enum};
use crate::{time, v1};
use ledger::Operation;
use ledger::View;
use ledger::limits::{COHORTS_MAX, FEED_SENDERS_MAX, MEXICAN_STATE_COUNT, POLICY_RULES_MAX};
use ledger::model::PolicyVersion;
use ledger::model::{
    Action, Actions, BasisKind, Cohort, Detour, Disposition, EvidenceRules, Feeders,
    InstitutionCode, JournalDays, Moment, Policy, Purposes, QueueRule, Role, Roles, Routing, Rule,
    Text,
};
use ledger::operations::PutPolicy;
use prost_types::Duration;
use std::sync::Arc;

/// Returns whether a triage level is an emergency under `policy`. Without a policy, red and orange
/// are, as in the ledger.
#[must_use]
pub fn is_emergency(policy: Option<&v1::Policy>, triage: i32) -> bool {
    let threshold = policy.map_or(v1::Triage::Orange as i32, |policy| policy.emergency_triage);
    (v1::Triage::Red as i32..=threshold).contains(&triage)
}

/// Parses a request to replace the policy.
///
/// # Errors
/// Fails if a field is invalid.
pub fn parse_put(view: &View, input: &v1::PutPolicyRequest) -> Result<Operation, InputError> {
    let mut requested = input.policy.clone();
    if let Some(requested) = &mut requested {
        let active = active_message(view);
        keep_omitted_limits(requested, active.as_ref());
    }
    let policy = read(requested.as_ref())?;
    let replaces = input.policy_version.map(PolicyVersion);
    Ok(Operation::PutPolicy(PutPolicy { replaces, policy }))
}

/// Fills in the time limits that `policy` omits from `active`, and removes those that are zero. A
/// client that does not know a limit must not remove it by omitting it.
pub fn keep_omitted_limits(policy: &mut v1::Policy, active: Option<&v1::Policy>) {
    for rule in &mut policy.pathways {
        let mut rules = active.into_iter().flat_map(|it| &it.pathways);
        let kept = rules.find(|it| it.pathway == rule.pathway);
        let keep = |stated: Option<Duration>, kept: Option<Duration>| {
            stated.or(kept).filter(|it| *it != Duration::default())
        };
        rule.within_onset = keep(rule.within_onset, kept.and_then(|it| it.within_onset));
        rule.door_to_treatment =
            keep(rule.door_to_treatment, kept.and_then(|it| it.door_to_treatment));
    }

    if let Some(times) = &mut policy.referral {
        let kept = active.and_then(|it| it.referral.as_ref()?.routine_working_days);
        times.routine_working_days = times.routine_working_days.or(kept).filter(|days| *days > 0);
    }
}

/// Sets the time limits that `policy` omits to zero, so that [`keep_omitted_limits`] removes them.
pub fn zero_omitted_limits(policy: &mut v1::Policy) {
    for rule in &mut policy.pathways {
        rule.within_onset.get_or_insert_default();
        rule.door_to_treatment.get_or_insert_default();
    }

    if let Some(times) = &mut policy.referral {
        times.routine_working_days.get_or_insert(0);
    }
}

/// Parses a required policy.
///
/// # Errors
/// Fails if a field is invalid.
pub fn read(input: Option<&v1::Policy>) -> Result<Policy, FieldError> {
    let input = input.ok_or_else(|| FieldError::new("policy", Problem::Missing))?;
    parse_policy(input).map_err(|error| error.within("policy"))
}

fn parse_policy(input: &v1::Policy) -> Result<Policy, FieldError> {
    check_max_count("rules", input.rules.len(), POLICY_RULES_MAX)?;
    check_max_count("cohorts", input.cohorts.len(), COHORTS_MAX)?;
    let rules =
        input.rules.iter().enumerate().map(|(index, input)| {
            parse_rule(input).map_err(|error| error.within_item("rules", index))
        });
    let cohorts = input.cohorts.iter().enumerate().map(|(index, input)| {
        parse_cohort(input).map_err(|error| error.within_item("cohorts", index))
    });
    let unaffiliated = &input.unaffiliated_institution_code;
    let required = input.person_required_time.as_ref();
    let emergency = request::parse_triage("emergency_triage", input.emergency_triage)?;
    Ok(Policy {
        source: Text::new(&input.source)
            .map_err(|error| FieldError::new("source", Problem::InvalidText(error)))?,
        rules: rules.collect::<Result<_, _>>()?,
        unaffiliated: if unaffiliated.is_empty() {
            None
        } else {
            Some(person::institution("unaffiliated_institution_code", unaffiliated)?)
        },
        person_required: moment("person_required_time", required, Moment::MAX)?,
        emergency: emergency
            .ok_or_else(|| FieldError::new("emergency_triage", Problem::Missing))?,
        answer_seconds: parse_seconds("answer_within", input.answer_within.as_ref())?,
        decide_seconds: parse_seconds("decide_within", input.decide_within.as_ref())?,
        default_disposition: person::parse_disposition("undecided", input.undecided)?
            .ok_or_else(|| FieldError::new("undecided", Problem::Missing))?,
        justify_seconds: parse_seconds("justify_within", input.justify_within.as_ref())?,
        order_roles: parse_roles(&input.order_roles)?,
        credential_days: narrow("credential_days", input.credential_days)?,
        cohorts: cohorts.collect::<Result<_, _>>()?,
        routing: input.routing.as_ref().map_or_else(|| Ok(Routing::standard()), parse_routing)?,
        journal_days: JournalDays(narrow("journal_days", input.journal_days)?),
        referral: referral_times::read(input.referral.as_ref())?.into(),
        overdue_seconds: match &input.overdue_within {
            Some(input) => Some(parse_seconds("overdue_within", Some(input))?),
            None => None,
        },
        evidence: input.evidence.as_ref().map(parse_evidence_rules).transpose()?,
        feeders: parse_feeders(&input.affiliation_feeders)?,
        capabilities: diversion::parse_added(&input.capabilities)?,
        pathways: pathway::parse_table(input)?,
        enforce_jobs: input.enforce_jobs,
        ended_consent_days: Some(narrow::<u16>("ended_consent_days", input.ended_consent_days)?)
            .filter(|days| *days > 0),
        details_days: Some(narrow::<u16>("details_days", input.details_days)?)
            .filter(|days| *days > 0),
    })
}

fn parse_evidence_rules(input: &v1::EvidenceRules) -> Result<EvidenceRules, FieldError> {
    let purposes = |field, input: &[i32]| match input {
        [] => Ok(Purposes::default()),
        input => person::purposes(field, input).map_err(|error| error.within("evidence")),
    };
    Ok(EvidenceRules {
        staff_statement: purposes("staff_statement", &input.staff_statement)?,
        countersigned: purposes("countersigned", &input.countersigned)?,
    })
}

fn parse_feeders(input: &[v1::Author]) -> Result<Option<Arc<Feeders>>, FieldError> {
    check_max_count("affiliation_feeders", input.len(), FEED_SENDERS_MAX)?;
    let mut authors = Vec::new();
    for (index, author) in input.iter().enumerate() {
        let author = request::author(Some(author));
        authors.extend(author.map_err(|error| error.within_item("affiliation_feeders", index))?);
    }
    Ok((!authors.is_empty()).then(|| Arc::new(Feeders { all: authors })))
}

fn parse_routing(input: &v1::Routing) -> Result<Routing, FieldError> {
    let read = || {
        check_max_count("detours", input.detours.len(), MEXICAN_STATE_COUNT)?;
        let detours = input.detours.iter().enumerate().map(|(index, input)| {
            parse_detour(input).map_err(|error| error.within_item("detours", index))
        });
        Ok(Routing {
            detour_permille: narrow("detour_permille", input.detour_permille)?,
            detours: detours.collect::<Result<_, _>>()?,
            town_kmh: narrow("town_kmh", input.town_kmh)?,
            country_kmh: narrow("country_kmh", input.country_kmh)?,
            highway_kmh: narrow("highway_kmh", input.highway_kmh)?,
            night_permille: narrow("night_permille", input.night_permille)?,
            wait_permille: narrow("wait_permille", input.wait_permille)?,
            load_seconds: input.load_seconds,
            age_permille: narrow("age_permille", input.age_permille)?,
            decline_seconds: input.refusal_seconds,
            divergence_seconds: input.divergence_seconds,
            crossing_seconds: input.crossing_seconds,
            newcomer_seconds: input.newcomer_seconds,
            queues: input.queues.map(parse_queue_rule).transpose()?,
        })
    };
    read().map_err(|error: FieldError| error.within("routing"))
}

fn parse_queue_rule(input: v1::QueueRule) -> Result<QueueRule, FieldError> {
    let rate = narrow::<u8>("default_emergencies_per_hour", input.default_emergencies_per_hour);
    Ok(QueueRule {
        default_rate: rate.map_err(|error| error.within("queues"))?,
        approved: input.approved.then_some(true),
        disabled: input.disabled.then_some(true),
    })
}

fn parse_detour(input: &v1::Detour) -> Result<Detour, FieldError> {
    let state = u8::try_from(input.state).map_err(|_| {
        let max = MEXICAN_STATE_COUNT as i64;
        FieldError::new("state", Problem::OutOfRange { actual: input.state.into(), min: 1, max })
    });
    Ok(Detour { state: state?, permille: narrow("permille", input.permille)? })
}

fn parse_rule(input: &v1::Rule) -> Result<Rule, FieldError> {
    let actions = input.deeds.iter().try_fold(Actions::default(), |set, number| {
        parse_enum("deeds", *number, Action::from_number)
            .map(|action| Actions(set.0 | action as u8))
    });
    let basis = person::basis_kind("basis", input.basis)?;
    let actions = actions?;
    // The ledger never discloses data on an emergency basis, whatever the rules say, so reject a
    // rule that claims to allow it.
    if basis == BasisKind::Emergency && actions.has(Action::Disclose) {
        return Err(FieldError::new("deeds", Problem::EmergencyDisclosure));
    }
    Ok(Rule {
        basis,
        actions,
        purposes: person::purposes("purposes", &input.purposes)?,
        from: moment("from_time", input.from_time.as_ref(), Moment::ZERO)?,
        until: moment("until_time", input.until_time.as_ref(), Moment::MAX)?,
    })
}

fn parse_cohort(input: &v1::Cohort) -> Result<Cohort, FieldError> {
    let opens = input.open_time.as_ref();
    Ok(Cohort {
        born_from: narrow("born_from", input.born_from)?,
        born_through: narrow("born_through", input.born_through)?,
        opens: moment("open_time", opens, Moment::ZERO)?,
    })
}

fn parse_roles(input: &[i32]) -> Result<Roles, FieldError> {
    input.iter().try_fold(Roles::default(), |set, number| {
        let role = parse_enum("order_roles", *number, Role::from_number)?;
        Ok(Roles(set.0 | 1 << role as u8))
    })
}

fn parse_seconds(field: &str, input: Option<&Duration>) -> Result<u32, FieldError> {
    let input = input.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    let length = time::duration(field, input)?.as_secs();
    u32::try_from(length).map_err(|_| FieldError::new(field, Problem::InvalidDuration))
}

fn moment(
    field: &str,
    input: Option<&prost_types::Timestamp>,
    default: Moment,
) -> Result<Moment, FieldError> {
    input.map_or(Ok(default), |input| time::moment(field, input))
}

/// Converts the policy in force to a message, with the default rules that apply to it.
#[must_use]
pub fn active_message(view: &View) -> Option<v1::Policy> {
    let (_, policy) = view.policy()?;
    let queues = view.queue_rule().or(policy.routing.queues);
    Some(v1::Policy {
        pathways: view.pathway_rules().map(pathway::rule_message).collect(),
        routing: Some(routing_message(&Routing { queues, ..policy.routing.clone() })),
        ..message(policy)
    })
}

/// Converts a policy to a message, as it is stored.
#[must_use]
pub fn message(policy: &Policy) -> v1::Policy {
    let length = |seconds: u32| Some(Duration { seconds: seconds.into(), nanos: 0 });
    let roles = [Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor]
        .into_iter()
        .filter(|role| policy.order_roles.has(*role));
    let unaffiliated = policy.unaffiliated.as_ref();
    let table = policy.pathways.as_deref().cloned().unwrap_or_default();
    v1::Policy {
        source: policy.source.to_string(),
        rules: policy.rules.iter().map(rule_message).collect(),
        unaffiliated_institution_code: unaffiliated
            .map_or_else(String::new, InstitutionCode::to_string),
        person_required_time: time::timestamp(policy.person_required),
        emergency_triage: policy.emergency as i32,
        answer_within: length(policy.answer_seconds),
        decide_within: length(policy.decide_seconds),
        undecided: match policy.default_disposition {
            Disposition::Keep => v1::Disposal::Keep,
            Disposition::Release => v1::Disposal::Release,
        }
        .into(),
        justify_within: length(policy.justify_seconds),
        order_roles: roles.map(|role| role as i32).collect(),
        credential_days: policy.credential_days.into(),
        cohorts: policy.cohorts.iter().map(cohort_message).collect(),
        journal_days: policy.journal_days.0.into(),
        details_days: policy.details_days.map_or(0, u32::from),
        capabilities: policy
            .capabilities
            .iter()
            .flat_map(|added| &added.codes)
            .map(ToString::to_string)
            .collect(),
        disabled_pathways: table.disabled().iter().map(|it| *it as i32).collect(),
        pathways: table.rules.into_iter().map(pathway::rule_message).collect(),
        enforce_jobs: policy.enforce_jobs,
        ended_consent_days: policy.ended_consent_days.map_or(0, u32::from),
        routing: Some(routing_message(&policy.routing)),
        referral: Some(referral_times::message(&policy.referral)),
        overdue_within: policy.overdue_seconds.and_then(length),
        evidence: policy.evidence.map(|rules| v1::EvidenceRules {
            staff_statement: person::purposes_message(rules.staff_statement),
            countersigned: person::purposes_message(rules.countersigned),
        }),
        affiliation_feeders: policy
            .feed_senders()
            .iter()
            .copied()
            .map(request::author_message)
            .collect(),
    }
}

fn routing_message(routing: &Routing) -> v1::Routing {
    let detours = routing.detours.iter();
    v1::Routing {
        detour_permille: routing.detour_permille.into(),
        detours: detours
            .map(|d| v1::Detour { state: d.state.into(), permille: d.permille.into() })
            .collect(),
        town_kmh: routing.town_kmh.into(),
        country_kmh: routing.country_kmh.into(),
        highway_kmh: routing.highway_kmh.into(),
        night_permille: routing.night_permille.into(),
        wait_permille: routing.wait_permille.into(),
        load_seconds: routing.load_seconds,
        age_permille: routing.age_permille.into(),
        refusal_seconds: routing.decline_seconds,
        divergence_seconds: routing.divergence_seconds,
        crossing_seconds: routing.crossing_seconds,
        newcomer_seconds: routing.newcomer_seconds,
        queues: routing.queues.map(queue_rule_message),
    }
}

/// Converts a rule for emergency queues to a message.
#[must_use]
pub fn queue_rule_message(rule: QueueRule) -> v1::QueueRule {
    v1::QueueRule {
        default_emergencies_per_hour: rule.default_rate.into(),
        approved: rule.is_approved(),
        disabled: rule.is_disabled(),
    }
}

fn rule_message(rule: &Rule) -> v1::Rule {
    let actions = [Action::Hold, Action::Book, Action::Receive, Action::Disclose]
        .into_iter()
        .filter(|action| rule.actions.has(*action));
    v1::Rule {
        basis: rule.basis as i32,
        deeds: actions.map(|action| action as i32).collect(),
        purposes: person::purposes_message(rule.purposes),
        from_time: time::timestamp(rule.from),
        until_time: time::timestamp(rule.until),
    }
}

fn cohort_message(cohort: &Cohort) -> v1::Cohort {
    v1::Cohort {
        born_from: cohort.born_from.into(),
        born_through: cohort.born_through.into(),
        open_time: time::timestamp(cohort.opens),
    }
}

#[cfg(test)]
mod tests {
    use super::is_emergency;
    use crate::v1::Policy;
    use crate::v1::Triage::{Blue, Green, Orange, Red, Unspecified, Yellow};

    #[test]
    fn emergency_follows_the_policy_and_defaults_to_orange() {
        for (threshold, expected) in [
            (None, vec![Red, Orange]),
            (Some(Red), vec![Red]),
            (Some(Yellow), vec![Red, Orange, Yellow]),
        ] {
            let policy = threshold
                .map(|level| Policy { emergency_triage: level as i32, ..Policy::default() });
            let mut levels = vec![Unspecified, Red, Orange, Yellow, Green, Blue];
            levels.retain(|level| is_emergency(policy.as_ref(), *level as i32));
            assert_eq!(levels, expected, "{threshold:?}");
        }
    }
}
