//! The policy file format and its parse errors.

use super::referral::{self, Referral};
use crate::values;
use crate::values::error::ValueError;
use crate::values::{choices, time};
use api::v1;
use api_columns::tables::pathways;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, t};
use ledger::model::Moment;
use prost_types::{Duration, Timestamp};
use serde::{Deserialize, Serialize};

/// An error in a policy file.
#[derive(Debug, thiserror::Error)]
pub enum PolicyFileError {
    /// The text is not TOML or does not match the schema.
    #[error("{}", .0.en)]
    Malformed(Texts<String>),
    /// A value is invalid.
    #[error("{key} = {input:?}: {problem}")]
    InvalidValue {
        /// The key of the invalid value.
        key: &'static str,
        /// The value as written in the file.
        input: String,
        /// A description of the accepted values.
        problem: String,
    },
}

impl Explain for PolicyFileError {
    fn explain(&self) -> Explanation {
        Explanation::new(
            Exit::Usage,
            "POLICY_WRONG",
            t!("input-invalid-policy"),
            match self {
                Self::Malformed(problem) => problem.clone(),
                Self::InvalidValue { .. } => Texts::untranslated(self),
            },
            t!("input-invalid-policy-remedy"),
        )
    }
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct PolicyFile {
    source: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    unaffiliated_institution: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    person_required: String,
    emergency_triage: String,
    answer_within: String,
    decide_within: String,
    undecided: String,
    justify_within: String,
    order_roles: Vec<String>,
    credential_days: u32,
    #[serde(default)]
    journal_days: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    details_days: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ended_consent_days: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    enforce_jobs: Option<bool>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    capabilities: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    disabled_pathways: Vec<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    overdue_within: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    affiliation_feeders: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    evidence: Option<Evidence>,
    #[serde(default)]
    rules: Vec<Rule>,
    #[serde(default)]
    cohorts: Vec<Cohort>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    routing: Option<Routing>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    referral: Option<Referral>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pathways: Vec<PathwayRule>,
}

/// The `[[pathways]]` tables of a policy file.
#[derive(Serialize)]
struct PathwayTables {
    pathways: Vec<PathwayRule>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct PathwayRule {
    pathway: String,
    capabilities: Vec<String>,
    within: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    within_onset: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    door_to_treatment: Option<String>,
    fallback: Vec<String>,
    #[serde(default)]
    approved: bool,
}

/// The purposes for which a consent needs no proof beyond a staff member's statement. See
/// `EvidenceRules` in the API.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Evidence {
    staff_statement: Vec<String>,
    countersigned: Vec<String>,
}

/// Weights of travel time and waiting time in ranking. See the fields of the same names in
/// `policy_service.proto`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Routing {
    detour_permille: u32,
    town_kmh: u32,
    country_kmh: u32,
    highway_kmh: u32,
    night_permille: u32,
    wait_permille: u32,
    load_seconds: u32,
    age_permille: u32,
    refusal_seconds: u32,
    divergence_seconds: u32,
    crossing_seconds: u32,
    newcomer_seconds: u32,
    #[serde(default)]
    detours: Vec<Detour>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    queues: Option<QueueRule>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct QueueRule {
    #[serde(default = "default_rate")]
    default_emergencies_per_hour: u32,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    approved: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    disabled: bool,
}

fn default_rate() -> u32 {
    ledger::model::QueueRule::DEFAULT.default_rate.into()
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Detour {
    state: u32,
    permille: u32,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Rule {
    basis: String,
    deeds: Vec<String>,
    purposes: Vec<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    from: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    until: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Cohort {
    born_from: u32,
    born_through: u32,
    opens: String,
}

/// Parses a policy from TOML. Semantic limits, such as the number of rules, are checked by the
/// cluster.
///
/// # Errors
/// Fails if the TOML is malformed or contains an invalid keyword, timestamp or duration.
pub fn read(text: &str) -> Result<v1::Policy, PolicyFileError> {
    let file: PolicyFile = i18n::from_toml(text, &[]).map_err(PolicyFileError::Malformed)?;
    let institution = match file.unaffiliated_institution.as_str() {
        "" => String::new(),
        code => parse_value("unaffiliated_institution", code, choices::parse_institution)?,
    };
    Ok(v1::Policy {
        source: file.source,
        rules: file.rules.iter().map(parse_rule).collect::<Result<_, _>>()?,
        unaffiliated_institution_code: institution,
        person_required_time: parse_timestamp("person_required", &file.person_required)?,
        emergency_triage: parse_value("emergency_triage", &file.emergency_triage, choices::triage)?,
        answer_within: parse_duration("answer_within", &file.answer_within)?,
        decide_within: parse_duration("decide_within", &file.decide_within)?,
        undecided: parse_value("undecided", &file.undecided, choices::disposition)?,
        justify_within: parse_duration("justify_within", &file.justify_within)?,
        order_roles: parse_list("order_roles", &file.order_roles, choices::role)?,
        credential_days: file.credential_days,
        journal_days: file.journal_days,
        details_days: file.details_days.unwrap_or(0),
        enforce_jobs: file.enforce_jobs,
        ended_consent_days: file.ended_consent_days.unwrap_or(0),
        capabilities: file.capabilities.clone(),
        pathways: file.pathways.iter().map(parse_pathway_rule).collect::<Result<_, _>>()?,
        disabled_pathways: parse_list(
            "disabled_pathways",
            &file.disabled_pathways,
            values::pathways::parse_pathway,
        )?,
        overdue_within: match file.overdue_within.as_str() {
            "" => None,
            input => parse_duration("overdue_within", input)?,
        },
        affiliation_feeders: parse_list(
            "affiliation_feeders",
            &file.affiliation_feeders,
            values::author,
        )?,
        evidence: file.evidence.as_ref().map(parse_evidence).transpose()?,
        cohorts: file.cohorts.iter().map(parse_cohort).collect::<Result<_, _>>()?,
        routing: file.routing.map(routing_from_file),
        referral: file.referral.as_ref().map(referral::read).transpose()?,
    })
}

fn parse_evidence(file: &Evidence) -> Result<v1::EvidenceRules, PolicyFileError> {
    Ok(v1::EvidenceRules {
        staff_statement: parse_list("staff_statement", &file.staff_statement, choices::purpose)?,
        countersigned: parse_list("countersigned", &file.countersigned, choices::purpose)?,
    })
}

fn routing_from_file(file: Routing) -> v1::Routing {
    let detours = file.detours.into_iter();
    v1::Routing {
        detour_permille: file.detour_permille,
        detours: detours.map(|Detour { state, permille }| v1::Detour { state, permille }).collect(),
        town_kmh: file.town_kmh,
        country_kmh: file.country_kmh,
        highway_kmh: file.highway_kmh,
        night_permille: file.night_permille,
        wait_permille: file.wait_permille,
        load_seconds: file.load_seconds,
        age_permille: file.age_permille,
        refusal_seconds: file.refusal_seconds,
        divergence_seconds: file.divergence_seconds,
        crossing_seconds: file.crossing_seconds,
        newcomer_seconds: file.newcomer_seconds,
        queues: file.queues.map(|rule| v1::QueueRule {
            default_emergencies_per_hour: rule.default_emergencies_per_hour,
            approved: rule.approved,
            disabled: rule.disabled,
        }),
    }
}

fn parse_rule(rule: &Rule) -> Result<v1::Rule, PolicyFileError> {
    Ok(v1::Rule {
        basis: parse_value("basis", &rule.basis, choices::basis)?,
        deeds: parse_list("deeds", &rule.deeds, choices::action)?,
        purposes: parse_list("purposes", &rule.purposes, choices::purpose)?,
        from_time: parse_timestamp("from", &rule.from)?,
        until_time: parse_timestamp("until", &rule.until)?,
    })
}

fn parse_cohort(cohort: &Cohort) -> Result<v1::Cohort, PolicyFileError> {
    let Cohort { born_from, born_through, .. } = *cohort;
    Ok(v1::Cohort { born_from, born_through, open_time: parse_timestamp("opens", &cohort.opens)? })
}

pub(super) fn parse_value<T>(
    key: &'static str,
    input: &str,
    parse: fn(&str) -> Result<T, ValueError>,
) -> Result<T, PolicyFileError> {
    let invalid =
        |problem: String| PolicyFileError::InvalidValue { key, input: input.to_owned(), problem };
    parse(input).map_err(|error| invalid(error.to_string()))
}

fn parse_pathway_rule(rule: &PathwayRule) -> Result<v1::PathwayRule, PolicyFileError> {
    Ok(v1::PathwayRule {
        pathway: parse_value("pathways.pathway", &rule.pathway, values::pathways::parse_pathway)?,
        capabilities: rule.capabilities.clone(),
        within: parse_duration("pathways.within", &rule.within)?,
        within_onset: match &rule.within_onset {
            Some(limit) => parse_duration("pathways.within_onset", limit)?,
            None => None,
        },
        door_to_treatment: match &rule.door_to_treatment {
            Some(time) => parse_duration("pathways.door_to_treatment", time)?,
            None => None,
        },
        fallback: rule.fallback.clone(),
        approved: rule.approved,
    })
}

fn parse_list<T>(
    key: &'static str,
    input: &[String],
    parse: fn(&str) -> Result<T, ValueError>,
) -> Result<Vec<T>, PolicyFileError> {
    input.iter().map(|word| parse_value(key, word, parse)).collect()
}

/// Parses a timestamp. Returns `None` for an empty string.
fn parse_timestamp(key: &'static str, input: &str) -> Result<Option<Timestamp>, PolicyFileError> {
    if input.is_empty() {
        return Ok(None);
    }
    Ok(api::time::timestamp(parse_value(key, input, time::parse_moment)?))
}

/// Parses a duration such as `15m`, `72h` or `30d`.
fn parse_duration(key: &'static str, input: &str) -> Result<Option<Duration>, PolicyFileError> {
    Ok(Some(Duration { seconds: parse_seconds(key, input)?.into(), nanos: 0 }))
}

/// Parses a duration such as `15m`, `72h` or `30d` into seconds.
pub(super) fn parse_seconds(key: &'static str, input: &str) -> Result<u32, PolicyFileError> {
    let invalid = || PolicyFileError::InvalidValue {
        key,
        input: input.to_owned(),
        problem: "90s, 15m, 72h, 30d".to_owned(),
    };
    let units = [("s", 1), ("m", 60), ("h", 3_600), ("d", 86_400)];
    let parsed = units.into_iter().find_map(|(unit, factor)| {
        let number: u32 = input.strip_suffix(unit)?.parse().ok()?;
        number.checked_mul(factor)
    });
    parsed.ok_or_else(invalid)
}

/// Formats a policy as TOML that [`read`] parses back to the same policy.
///
/// # Errors
/// Fails if the policy, received from a newer server, cannot be serialised.
pub fn to_toml(policy: &v1::Policy) -> Result<String, toml::ser::Error> {
    toml::to_string(&PolicyFile {
        source: policy.source.clone(),
        unaffiliated_institution: policy.unaffiliated_institution_code.clone(),
        person_required: format_timestamp(policy.person_required_time.as_ref()),
        emergency_triage: enum_keyword(policy.emergency_triage().as_str_name(), "TRIAGE_"),
        answer_within: format_duration(policy.answer_within.as_ref()),
        decide_within: format_duration(policy.decide_within.as_ref()),
        undecided: enum_keyword(policy.undecided().as_str_name(), "DISPOSAL_"),
        justify_within: format_duration(policy.justify_within.as_ref()),
        order_roles: policy
            .order_roles()
            .map(|role| enum_keyword(role.as_str_name(), "ROLE_"))
            .collect(),
        credential_days: policy.credential_days,
        journal_days: policy.journal_days,
        capabilities: policy.capabilities.clone(),
        pathways: policy.pathways.iter().map(pathway_rule_to_file).collect(),
        disabled_pathways: policy.disabled_pathways.iter().copied().map(pathway_keyword).collect(),
        details_days: Some(policy.details_days).filter(|days| *days > 0),
        enforce_jobs: policy.enforce_jobs,
        ended_consent_days: Some(policy.ended_consent_days).filter(|days| *days > 0),
        overdue_within: policy
            .overdue_within
            .map_or_else(String::new, |duration| format_duration(Some(&duration))),
        affiliation_feeders: policy
            .affiliation_feeders
            .iter()
            .map(api::convert::request::author_text)
            .collect(),
        evidence: policy.evidence.as_ref().map(|rules| Evidence {
            staff_statement: rules.staff_statement().map(purpose_keyword).collect(),
            countersigned: rules.countersigned().map(purpose_keyword).collect(),
        }),
        rules: policy.rules.iter().map(rule_to_file).collect(),
        cohorts: policy.cohorts.iter().map(cohort_to_file).collect(),
        routing: policy.routing.as_ref().map(routing_to_file),
        referral: policy.referral.as_ref().map(referral::to_file),
    })
}

/// Formats rules as the `[[pathways]]` tables of a policy file.
pub(super) fn pathways_to_toml(rules: &[v1::PathwayRule]) -> Result<String, toml::ser::Error> {
    toml::to_string(&PathwayTables { pathways: rules.iter().map(pathway_rule_to_file).collect() })
}

fn pathway_keyword(pathway: i32) -> String {
    pathways::pathway(pathway).to_csv_field()
}

fn pathway_rule_to_file(rule: &v1::PathwayRule) -> PathwayRule {
    PathwayRule {
        pathway: pathway_keyword(rule.pathway),
        capabilities: rule.capabilities.clone(),
        within: format_duration(rule.within.as_ref()),
        within_onset: rule.within_onset.map(|limit| format_duration(Some(&limit))),
        door_to_treatment: rule.door_to_treatment.map(|time| format_duration(Some(&time))),
        fallback: rule.fallback.clone(),
        approved: rule.approved,
    }
}

fn routing_to_file(routing: &v1::Routing) -> Routing {
    let detours = routing.detours.iter();
    Routing {
        detour_permille: routing.detour_permille,
        town_kmh: routing.town_kmh,
        country_kmh: routing.country_kmh,
        highway_kmh: routing.highway_kmh,
        night_permille: routing.night_permille,
        wait_permille: routing.wait_permille,
        load_seconds: routing.load_seconds,
        age_permille: routing.age_permille,
        refusal_seconds: routing.refusal_seconds,
        divergence_seconds: routing.divergence_seconds,
        crossing_seconds: routing.crossing_seconds,
        newcomer_seconds: routing.newcomer_seconds,
        queues: routing.queues.map(|rule| QueueRule {
            default_emergencies_per_hour: rule.default_emergencies_per_hour,
            approved: rule.approved,
            disabled: rule.disabled,
        }),
        detours: detours.map(|d| Detour { state: d.state, permille: d.permille }).collect(),
    }
}

fn rule_to_file(rule: &v1::Rule) -> Rule {
    Rule {
        basis: enum_keyword(rule.basis().as_str_name(), "BASIS_KIND_"),
        deeds: rule.deeds().map(|deed| enum_keyword(deed.as_str_name(), "DEED_")).collect(),
        purposes: rule.purposes().map(purpose_keyword).collect(),
        from: format_timestamp(rule.from_time.as_ref()),
        until: format_timestamp(rule.until_time.as_ref()),
    }
}

fn cohort_to_file(cohort: &v1::Cohort) -> Cohort {
    Cohort {
        born_from: cohort.born_from,
        born_through: cohort.born_through,
        opens: format_timestamp(cohort.open_time.as_ref()),
    }
}

fn purpose_keyword(purpose: v1::Purpose) -> String {
    enum_keyword(purpose.as_str_name(), "PURPOSE_")
}

fn enum_keyword(name: &str, prefix: &str) -> String {
    name.trim_start_matches(prefix).to_ascii_lowercase().replace('_', "-")
}

fn format_timestamp(time: Option<&Timestamp>) -> String {
    let moment: Option<Moment> = time.and_then(|time| api::time::moment("", time).ok());
    moment.map_or_else(String::new, calendar::rfc3339::format)
}

pub(super) fn format_duration(duration: Option<&Duration>) -> String {
    let seconds = duration.map_or(0, |duration| duration.seconds);
    let units = [("d", 86_400), ("h", 3_600), ("m", 60)];
    let largest_exact_unit =
        units.into_iter().find(|(_, factor)| seconds > 0 && seconds % factor == 0);
    largest_exact_unit.map_or_else(
        || format!("{seconds}s"),
        |(unit, factor)| format!("{}{unit}", seconds / factor),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::{DEFAULT_TOML, default_policy};

    #[test]
    fn default_policy_is_valid_and_round_trips() {
        let policy = default_policy();
        let validated =
            api::convert::policy::read(Some(&policy)).expect("the policy passes server validation");
        assert_eq!(api::convert::policy::message(&validated), policy, "the conversion is lossless");
        let again =
            read(&to_toml(&policy).expect("the policy serialises")).expect("the policy parses");
        assert_eq!(again, policy);
    }

    /// An emergency justifies care, never the disclosure of records.
    #[test]
    fn emergency_rule_cannot_permit_disclosure() {
        let mut policy = default_policy();
        let rules = &mut policy.rules;
        let at = rules
            .iter()
            .position(|rule| rule.basis() == v1::BasisKind::Emergency)
            .expect("the policy has an emergency rule");
        rules[at].deeds.push(v1::Deed::Disclose.into());
        let error = api::convert::policy::read(Some(&policy))
            .expect_err("the policy fails server validation");
        assert_eq!(error.field, format!("policy.rules[{at}].deeds"));
    }

    /// A booking that names no patient cannot be checked against the patient's affiliation. The
    /// policy must therefore require a person from the day on which its rules for care at other
    /// institutions take effect.
    #[test]
    fn anonymous_bookings_end_when_service_exchange_starts() {
        let policy = default_policy();
        let begins = policy.rules.iter().filter_map(|rule| rule.from_time.as_ref());
        let exchange = begins.map(|from| from.seconds).min();
        assert_eq!(policy.person_required_time.map(|from| from.seconds), exchange);
        assert!(exchange.is_some());
    }

    #[test]
    fn cohorts_cover_all_birth_years_oldest_first() {
        let cohorts = default_policy().cohorts;
        let opens = |cohort: &v1::Cohort| cohort.open_time.as_ref().expect("a date").seconds;
        assert_eq!(
            calendar::rfc3339::format(Moment::from_seconds(
                u64::try_from(opens(&cohorts[0])).expect("the date is after 1970"),
            )),
            "2026-04-13T06:00:00Z",
            "midnight in central Mexico"
        );
        assert_eq!(cohorts[0].born_through, 1941, "aged 85 or older in 2026");
        for pair in cohorts.windows(2) {
            assert_eq!(pair[0].born_through + 1, pair[1].born_from);
            assert_eq!(opens(&pair[1]) - opens(&pair[0]), 14 * 86_400);
        }
        assert!(cohorts.last().is_some_and(|last| last.born_through >= 2_100));
    }

    #[test]
    fn invalid_value_error_names_key_or_accepted_values() {
        #[track_caller]
        fn assert_edit_rejected(from: &str, to: &str, problem: &str) {
            assert!(DEFAULT_TOML.contains(from), "{from}");
            let error = read(&DEFAULT_TOML.replace(from, to)).expect_err(to);
            assert!(error.to_string().contains(problem), "{error}");
            assert_eq!(error.explain().exit, Exit::Usage);
        }
        assert_edit_rejected("\"15m\"", "\"15\"", "72h");
        assert_edit_rejected("\"orange\"", "\"pink\"", "emergency_triage");
        assert_edit_rejected("\"IMB\"", "\"IMSS\"", "unaffiliated_institution");
        assert_edit_rejected("basis = \"emergency\"", "basis = \"whim\"", "basis");
        assert_edit_rejected("from = \"2028-01-01T00:00:00-06:00\"", "from = \"2028\"", "from");
        assert_edit_rejected(
            "required = \"2027-01-01T00:00:00-06:00\"",
            "required = \"2027\"",
            "person_required",
        );
        assert_edit_rejected("credential_days", "credential_weeks", "credential_weeks");
        assert_edit_rejected("\"2h\", \"3h\"]", "\"2h\"]", "5");
        assert_edit_rejected("triage = \"5m\"", "triage = \"99999d\"", "triage");
    }
}
