//! Conversions for triage findings and the suggestions derived from them.

use crate::input::{FieldError, Problem};
use crate::v1;
use ledger::model::Suggestion;
use triage::bounds;
use triage::limits::SIGNS_MAX;
use triage::{Consciousness, Findings, Measure, Pregnancy, Sign};

/// Parses findings into the input of the triage rules.
///
/// # Errors
/// Fails if a number is out of range or an enum value is undefined.
pub fn read(given: &v1::Findings) -> Result<Findings, FieldError> {
    if given.signs.len() > SIGNS_MAX {
        let problem = Problem::Count { given: given.signs.len(), max: SIGNS_MAX };
        return Err(FieldError::new("signs", problem));
    }
    let signs = given.signs.iter().map(|sign| {
        let known = u8::try_from(*sign).ok().and_then(Sign::from_number);
        known.ok_or_else(|| FieldError::new("signs", Problem::Choice { given: *sign }))
    });
    Ok(Findings {
        age_months: number("age_months", Measure::AgeMonths, given.age_months)?,
        respiratory_rate: number(
            "respiratory_rate",
            Measure::RespiratoryRate,
            given.respiratory_rate,
        )?,
        oxygen_saturation: number(
            "oxygen_saturation",
            Measure::OxygenSaturation,
            given.oxygen_saturation,
        )?,
        supplemental_oxygen: given.supplemental_oxygen,
        hypercapnia: given.hypercapnia,
        systolic: number("systolic", Measure::Systolic, given.systolic)?,
        diastolic: number("diastolic", Measure::Diastolic, given.diastolic)?,
        heart_rate: number("heart_rate", Measure::HeartRate, given.heart_rate)?,
        consciousness: consciousness(given.consciousness)?,
        temperature_tenths: number(
            "temperature_tenths",
            Measure::TemperatureTenths,
            given.temperature_tenths,
        )?,
        pain: number("pain", Measure::Pain, given.pain)?,
        pregnancy: pregnancy(given.pregnancy)?,
        signs: signs.collect::<Result<_, _>>()?,
    })
}

/// Returns the suggested triage level, if findings are present and a rule matches.
///
/// # Errors
/// Fails if the findings are invalid.
pub fn suggest(given: Option<&v1::Findings>) -> Result<Option<Suggestion>, FieldError> {
    let read = given.map(read).transpose().map_err(|error| error.within("findings"))?;
    Ok(read.and_then(|found| triage::suggest(&found)))
}

/// Converts a suggestion to a message, with the rule texts if it was made with the current rule
/// set.
#[must_use]
pub fn explained(given: Suggestion) -> v1::Suggestion {
    let rule = |(number, rule): (u32, &triage::Rule)| v1::TriageRule {
        number,
        triage: rule.level as i32,
        spanish: rule.words.texts().es.into(),
        english: rule.words.texts().en.into(),
        source: rule.source.citation().into(),
        reference: rule.is_reference,
    };
    v1::Suggestion { reasons: triage::reasons(given).map(rule).collect(), ..brief(given) }
}

/// Converts a suggestion to a message with rule numbers only.
pub(crate) fn brief(given: Suggestion) -> v1::Suggestion {
    v1::Suggestion {
        triage: given.triage as i32,
        rules_version: given.rules,
        rules: (0..u64::BITS).filter(|rule| given.reasons >> rule & 1 == 1).collect(),
        reasons: Vec::new(),
    }
}

/// Returns the version of the triage rules in this build.
#[must_use]
pub const fn rules_version() -> u32 {
    triage::VERSION
}

fn number(field: &str, measure: Measure, given: Option<u32>) -> Result<Option<i16>, FieldError> {
    let (min, max) = bounds(measure);
    let read = |given: u32| {
        let inside = i16::try_from(given).ok().filter(|value| (min..=max).contains(value));
        let (given, min, max) = (given.into(), min.into(), max.into());
        inside.ok_or_else(|| FieldError::new(field, Problem::Range { given, min, max }))
    };
    given.map(read).transpose()
}

fn consciousness(given: i32) -> Result<Option<Consciousness>, FieldError> {
    Ok(Some(match v1::Consciousness::try_from(given) {
        Ok(v1::Consciousness::Unspecified) => return Ok(None),
        Ok(v1::Consciousness::Alert) => Consciousness::Alert,
        Ok(v1::Consciousness::Confused) => Consciousness::Confused,
        Ok(v1::Consciousness::Voice) => Consciousness::Voice,
        Ok(v1::Consciousness::Pain) => Consciousness::Pain,
        Ok(v1::Consciousness::Unresponsive) => Consciousness::Unresponsive,
        Err(_) => return Err(FieldError::new("consciousness", Problem::Choice { given })),
    }))
}

fn pregnancy(given: i32) -> Result<Option<Pregnancy>, FieldError> {
    Ok(Some(match v1::Pregnancy::try_from(given) {
        Ok(v1::Pregnancy::Unspecified) => return Ok(None),
        Ok(v1::Pregnancy::No) => Pregnancy::No,
        Ok(v1::Pregnancy::Pregnant) => Pregnancy::Pregnant,
        Ok(v1::Pregnancy::Postpartum) => Pregnancy::Postpartum,
        Err(_) => return Err(FieldError::new("pregnancy", Problem::Choice { given })),
    }))
}

#[cfg(test)]
mod tests;
