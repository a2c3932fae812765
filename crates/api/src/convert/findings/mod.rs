//! Conversions for triage findings and the suggestions derived from them.

use crate::input::{FieldError, Problem};
use crate::v1;
use crate::validate::{check_max_count, parse_enum};
use ledger::model::Suggestion;
use triage::limits::SIGNS_MAX;
use triage::{Consciousness, Findings, Measure, Pregnancy, Sign, bounds};

/// Parses findings into the input of the triage rules.
///
/// # Errors
/// Fails if a number is out of range or an enum value is undefined.
pub fn read(input: &v1::Findings) -> Result<Findings, FieldError> {
    check_max_count("signs", input.signs.len(), SIGNS_MAX)?;
    let signs = input.signs.iter().map(|sign| parse_enum("signs", *sign, Sign::from_number));
    Ok(Findings {
        age_months: parse_measure("age_months", Measure::AgeMonths, input.age_months)?,
        respiratory_rate: parse_measure(
            "respiratory_rate",
            Measure::RespiratoryRate,
            input.respiratory_rate,
        )?,
        oxygen_saturation: parse_measure(
            "oxygen_saturation",
            Measure::OxygenSaturation,
            input.oxygen_saturation,
        )?,
        supplemental_oxygen: input.supplemental_oxygen,
        hypercapnia: input.hypercapnia,
        systolic: parse_measure("systolic", Measure::Systolic, input.systolic)?,
        diastolic: parse_measure("diastolic", Measure::Diastolic, input.diastolic)?,
        heart_rate: parse_measure("heart_rate", Measure::HeartRate, input.heart_rate)?,
        consciousness: parse_consciousness(input.consciousness)?,
        temperature_tenths: parse_measure(
            "temperature_tenths",
            Measure::TemperatureTenths,
            input.temperature_tenths,
        )?,
        pain: parse_measure("pain", Measure::Pain, input.pain)?,
        pregnancy: parse_pregnancy(input.pregnancy)?,
        signs: signs.collect::<Result<_, _>>()?,
    })
}

/// Returns the suggested triage level, if findings are present and a rule matches.
///
/// # Errors
/// Fails if the findings are invalid.
pub fn suggest(input: Option<&v1::Findings>) -> Result<Option<Suggestion>, FieldError> {
    let read = input.map(read).transpose().map_err(|error| error.within("findings"))?;
    Ok(read.and_then(|findings| triage::suggest(&findings)))
}

/// Converts a suggestion to a message. The texts of the matching rules are included only if the
/// suggestion was made with this build's rule set.
#[must_use]
pub fn detailed_message(input: Suggestion) -> v1::Suggestion {
    let rule = |(number, rule): (u32, &triage::Rule)| v1::TriageRule {
        number,
        triage: rule.level as i32,
        spanish: rule.description.texts().es.into(),
        english: rule.description.texts().en.into(),
        source: rule.source.citation().into(),
        reference: rule.is_reference,
    };
    v1::Suggestion { reasons: triage::reasons(input).map(rule).collect(), ..brief_message(input) }
}

/// Converts a suggestion to a message with rule numbers only.
pub(crate) fn brief_message(input: Suggestion) -> v1::Suggestion {
    v1::Suggestion {
        triage: input.triage as i32,
        rules_version: input.rules,
        rules: (0..u64::BITS).filter(|rule| input.reasons >> rule & 1 == 1).collect(),
        reasons: Vec::new(),
    }
}

/// Returns the description of the rule that a danger sign triggers on its own.
#[must_use]
pub fn sign_description(sign: i32) -> Option<i18n::Message> {
    let findings = read(&v1::Findings { signs: vec![sign], ..Default::default() }).ok()?;
    triage::reasons(triage::suggest(&findings)?).next().map(|(_, rule)| rule.description)
}

/// Returns the version of the triage rules in this build.
#[must_use]
pub const fn rules_version() -> u32 {
    triage::VERSION
}

fn parse_measure(
    field: &str,
    measure: Measure,
    input: Option<u32>,
) -> Result<Option<i16>, FieldError> {
    let (min, max) = bounds(measure);
    let read = |input: u32| {
        let in_range = i16::try_from(input).ok().filter(|value| (min..=max).contains(value));
        let actual = input.into();
        let min = min.into();
        let max = max.into();
        in_range.ok_or_else(|| FieldError::new(field, Problem::OutOfRange { actual, min, max }))
    };
    input.map(read).transpose()
}

fn parse_consciousness(actual: i32) -> Result<Option<Consciousness>, FieldError> {
    Ok(Some(match v1::Consciousness::try_from(actual) {
        Ok(v1::Consciousness::Unspecified) => return Ok(None),
        Ok(v1::Consciousness::Alert) => Consciousness::Alert,
        Ok(v1::Consciousness::Confused) => Consciousness::Confused,
        Ok(v1::Consciousness::Voice) => Consciousness::Voice,
        Ok(v1::Consciousness::Pain) => Consciousness::Pain,
        Ok(v1::Consciousness::Unresponsive) => Consciousness::Unresponsive,
        Err(_) => {
            return Err(FieldError::new("consciousness", Problem::UndefinedEnumValue { actual }));
        }
    }))
}

fn parse_pregnancy(actual: i32) -> Result<Option<Pregnancy>, FieldError> {
    Ok(Some(match v1::Pregnancy::try_from(actual) {
        Ok(v1::Pregnancy::Unspecified) => return Ok(None),
        Ok(v1::Pregnancy::No) => Pregnancy::No,
        Ok(v1::Pregnancy::Pregnant) => Pregnancy::Pregnant,
        Ok(v1::Pregnancy::Postpartum) => Pregnancy::Postpartum,
        Err(_) => return Err(FieldError::new("pregnancy", Problem::UndefinedEnumValue { actual })),
    }))
}

#[cfg(test)]
mod tests;
