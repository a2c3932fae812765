//! Conversion of the policy to and from messages.

use crate::convert::{person, referral_times, request};
use crate::input::{FieldError, Problem};
use crate::{time, v1};
use ledger::limits::{COHORTS_MAX, FEEDERS_MAX, RULES_MAX, STATES};
use ledger::model::{
    Added, BasisKind, Cohort, Deed, Deeds, Detour, Disposal, EvidenceRules, Feeders,
    InstitutionCode, JournalDays, Moment, Policy, Purposes, Role, Roles, Routing, Rule, Text,
};
use prost_types::Duration;
use std::sync::Arc;

/// Parses a required policy.
///
/// # Errors
/// Fails if a field is invalid.
pub fn read(given: Option<&v1::Policy>) -> Result<Policy, FieldError> {
    let given = given.ok_or_else(|| FieldError::new("policy", Problem::Missing))?;
    policy(given).map_err(|error| error.within("policy"))
}

fn policy(given: &v1::Policy) -> Result<Policy, FieldError> {
    bounded("rules", given.rules.len(), RULES_MAX)?;
    bounded("cohorts", given.cohorts.len(), COHORTS_MAX)?;
    let rules = given.rules.iter().enumerate();
    let rules = rules.map(|(at, given)| rule(given).map_err(|error| error.item("rules", at)));
    let cohorts = given.cohorts.iter().enumerate();
    let cohorts =
        cohorts.map(|(at, given)| cohort(given).map_err(|error| error.item("cohorts", at)));
    let unaffiliated = &given.unaffiliated_institution_code;
    let required = given.person_required_time.as_ref();
    let emergency = request::triage("emergency_triage", given.emergency_triage)?;
    Ok(Policy {
        source: Text::new(&given.source)
            .map_err(|error| FieldError::new("source", Problem::Text(error)))?,
        rules: rules.collect::<Result<_, _>>()?,
        unaffiliated: if unaffiliated.is_empty() {
            None
        } else {
            Some(person::institution("unaffiliated_institution_code", unaffiliated)?)
        },
        person_required: moment("person_required_time", required, Moment::MAX)?,
        emergency: emergency
            .ok_or_else(|| FieldError::new("emergency_triage", Problem::Missing))?,
        answer_seconds: seconds("answer_within", given.answer_within.as_ref())?,
        decide_seconds: seconds("decide_within", given.decide_within.as_ref())?,
        undecided: person::disposal("undecided", given.undecided)?
            .ok_or_else(|| FieldError::new("undecided", Problem::Missing))?,
        justify_seconds: seconds("justify_within", given.justify_within.as_ref())?,
        order_roles: roles(&given.order_roles)?,
        credential_days: small("credential_days", given.credential_days)?,
        cohorts: cohorts.collect::<Result<_, _>>()?,
        routing: given.routing.as_ref().map_or_else(|| Ok(Routing::usual()), routing)?,
        journal_days: JournalDays(small("journal_days", given.journal_days)?),
        referral: referral_times::read(given.referral.as_ref())?.into(),
        overdue_seconds: Added(match &given.overdue_within {
            Some(given) => Some(seconds("overdue_within", Some(given))?),
            None => None,
        }),
        evidence: Added(given.evidence.as_ref().map(evidence).transpose()?),
        feeders: feeders(&given.affiliation_feeders)?,
    })
}

fn evidence(given: &v1::EvidenceRules) -> Result<EvidenceRules, FieldError> {
    let purposes = |field, given: &[i32]| match given {
        [] => Ok(Purposes::default()),
        given => person::purposes(field, given).map_err(|error| error.within("evidence")),
    };
    Ok(EvidenceRules {
        staff_statement: purposes("staff_statement", &given.staff_statement)?,
        countersigned: purposes("countersigned", &given.countersigned)?,
    })
}

fn feeders(given: &[v1::Author]) -> Result<Added<Arc<Feeders>>, FieldError> {
    bounded("affiliation_feeders", given.len(), FEEDERS_MAX)?;
    let mut all = Vec::new();
    for (at, author) in given.iter().enumerate() {
        let author = request::author(Some(author));
        all.extend(author.map_err(|error| error.item("affiliation_feeders", at))?);
    }
    Ok(Added((!all.is_empty()).then(|| Arc::new(Feeders { all }))))
}

fn routing(given: &v1::Routing) -> Result<Routing, FieldError> {
    let read = || {
        bounded("detours", given.detours.len(), STATES)?;
        let detours = given.detours.iter().enumerate();
        let detours =
            detours.map(|(at, given)| detour(given).map_err(|error| error.item("detours", at)));
        Ok(Routing {
            detour_permille: small("detour_permille", given.detour_permille)?,
            detours: detours.collect::<Result<_, _>>()?,
            town_kmh: small("town_kmh", given.town_kmh)?,
            country_kmh: small("country_kmh", given.country_kmh)?,
            highway_kmh: small("highway_kmh", given.highway_kmh)?,
            night_permille: small("night_permille", given.night_permille)?,
            wait_permille: small("wait_permille", given.wait_permille)?,
            load_seconds: given.load_seconds,
            age_permille: small("age_permille", given.age_permille)?,
            refusal_seconds: given.refusal_seconds,
            divergence_seconds: given.divergence_seconds,
            crossing_seconds: given.crossing_seconds,
            newcomer_seconds: given.newcomer_seconds,
        })
    };
    read().map_err(|error: FieldError| error.within("routing"))
}

fn detour(given: &v1::Detour) -> Result<Detour, FieldError> {
    let state = u8::try_from(given.state).map_err(|_| {
        let max = STATES as i64;
        FieldError::new("state", Problem::Range { given: given.state.into(), min: 1, max })
    });
    Ok(Detour { state: state?, permille: small("permille", given.permille)? })
}

fn bounded(field: &str, given: usize, max: usize) -> Result<(), FieldError> {
    if given > max { Err(FieldError::new(field, Problem::Count { given, max })) } else { Ok(()) }
}

fn rule(given: &v1::Rule) -> Result<Rule, FieldError> {
    let deeds = given.deeds.iter().try_fold(Deeds::default(), |sum, number| {
        let deed = u8::try_from(*number).ok().and_then(Deed::from_number);
        let wrong = || FieldError::new("deeds", Problem::Choice { given: *number });
        deed.map(|deed| Deeds(sum.0 | deed as u8)).ok_or_else(wrong)
    });
    let (basis, deeds) = (person::basis_kind("basis", given.basis)?, deeds?);
    // The ledger never discloses data on an emergency basis, whatever the rules say, so reject a
    // rule that claims to allow it.
    if basis == BasisKind::Emergency && deeds.has(Deed::Disclose) {
        return Err(FieldError::new("deeds", Problem::Emergency));
    }
    Ok(Rule {
        basis,
        deeds,
        purposes: person::purposes("purposes", &given.purposes)?,
        from: moment("from_time", given.from_time.as_ref(), Moment::ZERO)?,
        until: moment("until_time", given.until_time.as_ref(), Moment::MAX)?,
    })
}

fn cohort(given: &v1::Cohort) -> Result<Cohort, FieldError> {
    let opens = given.open_time.as_ref();
    Ok(Cohort {
        born_from: small("born_from", given.born_from)?,
        born_through: small("born_through", given.born_through)?,
        opens: moment("open_time", opens, Moment::ZERO)?,
    })
}

fn roles(given: &[i32]) -> Result<Roles, FieldError> {
    given.iter().try_fold(Roles::default(), |sum, number| {
        let role = u8::try_from(*number).ok().and_then(Role::from_number);
        let wrong = || FieldError::new("order_roles", Problem::Choice { given: *number });
        role.map(|role| Roles(sum.0 | 1 << role as u8)).ok_or_else(wrong)
    })
}

fn small(field: &str, given: u32) -> Result<u16, FieldError> {
    let wrong = || {
        let max = u16::MAX.into();
        FieldError::new(field, Problem::Range { given: given.into(), min: 0, max })
    };
    u16::try_from(given).map_err(|_| wrong())
}

fn seconds(field: &str, given: Option<&Duration>) -> Result<u32, FieldError> {
    let given = given.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    let length = time::length(field, given)?.as_secs();
    u32::try_from(length).map_err(|_| FieldError::new(field, Problem::Length))
}

fn moment(
    field: &str,
    given: Option<&prost_types::Timestamp>,
    absent: Moment,
) -> Result<Moment, FieldError> {
    given.map_or(Ok(absent), |given| time::moment(field, given))
}

/// Converts a policy to a message.
#[must_use]
pub fn message(policy: &Policy) -> v1::Policy {
    let length = |seconds: u32| Some(Duration { seconds: seconds.into(), nanos: 0 });
    let roles = [Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor];
    let roles = roles.into_iter().filter(|role| policy.order_roles.has(*role));
    let unaffiliated = policy.unaffiliated.as_ref();
    v1::Policy {
        source: policy.source.to_string(),
        rules: policy.rules.iter().map(rule_message).collect(),
        unaffiliated_institution_code: unaffiliated
            .map_or_else(String::new, InstitutionCode::to_string),
        person_required_time: time::timestamp(policy.person_required),
        emergency_triage: policy.emergency as i32,
        answer_within: length(policy.answer_seconds),
        decide_within: length(policy.decide_seconds),
        undecided: match policy.undecided {
            Disposal::Keep => v1::Disposal::Keep,
            Disposal::Release => v1::Disposal::Release,
        }
        .into(),
        justify_within: length(policy.justify_seconds),
        order_roles: roles.map(|role| role as i32).collect(),
        credential_days: policy.credential_days.into(),
        cohorts: policy.cohorts.iter().map(cohort_message).collect(),
        journal_days: policy.journal_days.0.into(),
        routing: Some(routing_message(&policy.routing)),
        referral: Some(referral_times::message(&policy.referral)),
        overdue_within: policy.overdue_seconds.0.and_then(length),
        evidence: policy.evidence.0.map(|rules| v1::EvidenceRules {
            staff_statement: person::purposes_message(rules.staff_statement),
            countersigned: person::purposes_message(rules.countersigned),
        }),
        affiliation_feeders: policy
            .feeders()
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
        refusal_seconds: routing.refusal_seconds,
        divergence_seconds: routing.divergence_seconds,
        crossing_seconds: routing.crossing_seconds,
        newcomer_seconds: routing.newcomer_seconds,
    }
}

fn rule_message(rule: &Rule) -> v1::Rule {
    let deeds = [Deed::Hold, Deed::Book, Deed::Receive, Deed::Disclose];
    let deeds = deeds.into_iter().filter(|deed| rule.deeds.has(*deed));
    v1::Rule {
        basis: rule.basis as i32,
        deeds: deeds.map(|deed| deed as i32).collect(),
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
