//! Computes a suggestion from findings, and looks up the rules behind a suggestion.

use crate::early_warning::Score;
use crate::findings::{Findings, Pregnancy};
use crate::rule::{Condition, PatientGroup, Rule};
use crate::rules::{OLDEST_COMPATIBLE_VERSION, RULES, VERSION};
use ledger::model::Suggestion;

/// Returns the most urgent level among the matching rules, and which rules matched. Returns `None`
/// if no rule matches.
#[must_use]
pub fn suggest(findings: &Findings) -> Option<Suggestion> {
    let score = findings.is_adult().then(|| Score::from_findings(findings));
    let matching = (0..).zip(&RULES).filter(|(_, rule)| rule_matches(rule, findings, score));
    matching.fold(None, |so_far: Option<Suggestion>, (number, rule)| {
        let (level, reasons) =
            so_far.map_or((rule.level, 0), |previous| (previous.triage, previous.reasons));
        let reasons = reasons | 1_u64 << number;
        Some(Suggestion { triage: level.min(rule.level), rules: VERSION, reasons })
    })
}

/// Returns the rules that produced a suggestion, with their numbers. Returns no rules if the
/// suggestion comes from a version of the table whose rule numbers may have another meaning.
pub fn reasons(suggestion: Suggestion) -> impl Iterator<Item = (u32, &'static Rule)> {
    let is_compatible = (OLDEST_COMPATIBLE_VERSION..=VERSION).contains(&suggestion.rules);
    let bits = if is_compatible { suggestion.reasons } else { 0 };
    (0..).zip(&RULES).filter(move |(number, _)| bits >> number & 1 == 1)
}

fn rule_matches(rule: &Rule, findings: &Findings, score: Option<Score>) -> bool {
    is_in_group(rule.group, findings) && is_met(rule.condition, findings, score)
}

fn is_in_group(group: PatientGroup, findings: &Findings) -> bool {
    match group {
        PatientGroup::All => true,
        PatientGroup::Adult => findings.is_adult(),
        PatientGroup::Child { from, below } => {
            findings.age_months.is_some_and(|months| (from..below).contains(&months))
        }
        PatientGroup::Obstetric => {
            matches!(findings.pregnancy, Some(Pregnancy::Pregnant | Pregnancy::Postpartum))
        }
    }
}

fn is_met(condition: Condition, findings: &Findings, score: Option<Score>) -> bool {
    match condition {
        Condition::Score { from } => score.is_some_and(|score| score.total >= from),
        Condition::CompleteScore { from, to } => {
            score.is_some_and(|score| score.is_complete() && (from..=to).contains(&score.total))
        }
        Condition::SingleParameterThree => score.is_some_and(|score| score.highest_points == 3),
        Condition::Measured { measure, from, to } => {
            findings.value_of(measure).is_some_and(|value| (from..=to).contains(&value))
        }
        Condition::Outside { measure, from, to } => {
            findings.value_of(measure).is_some_and(|value| !(from..=to).contains(&value))
        }
        Condition::ShockIndex { from, to } => {
            let index = findings.heart_rate.zip(findings.systolic).and_then(|(beats, systolic)| {
                (i32::from(beats) * 10_000).checked_div(i32::from(systolic))
            });
            index.is_some_and(|index| (from..=to).contains(&index))
        }
        Condition::Any(conditions) => {
            conditions.iter().any(|alternative| is_met(*alternative, findings, score))
        }
        Condition::Examined => {
            let age = findings.age_months;
            *findings != Findings { age_months: age, ..Findings::default() }
        }
        Condition::Conscious(levels) => {
            findings.consciousness.is_some_and(|level| levels.contains(&level))
        }
        Condition::HasSign(sign) => findings.signs.contains(&sign),
    }
}

#[cfg(test)]
mod tests;
