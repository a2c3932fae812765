//! Computes a suggestion from findings, and looks up the rules behind a suggestion.

use crate::early_warning::Score;
use crate::findings::{Findings, Pregnancy};
use crate::rule::{Rule, When, Who};
use crate::rules::{NUMBERED_SINCE, RULES, VERSION};
use ledger::model::Suggestion;

/// Returns the most urgent level among the matching rules, and which rules matched. Returns `None`
/// if no rule matches.
#[must_use]
pub fn suggest(findings: &Findings) -> Option<Suggestion> {
    let score = findings.is_adult().then(|| Score::of(findings));
    let spoken = (0..).zip(&RULES).filter(|(_, rule)| speaks(rule, findings, score));
    spoken.fold(None, |so_far: Option<Suggestion>, (number, rule)| {
        let (level, reasons) = so_far.map_or((rule.level, 0), |one| (one.triage, one.reasons));
        let reasons = reasons | 1_u64 << number;
        Some(Suggestion { triage: level.min(rule.level), rules: VERSION, reasons })
    })
}

/// Returns the rules behind a suggestion, with their numbers. Returns none if it comes from a
/// version whose numbers may have another meaning.
pub fn reasons(suggestion: Suggestion) -> impl Iterator<Item = (u32, &'static Rule)> {
    let is_known = (NUMBERED_SINCE..=VERSION).contains(&suggestion.rules);
    let known = if is_known { suggestion.reasons } else { 0 };
    (0..).zip(&RULES).filter(move |(number, _)| known >> number & 1 == 1)
}

fn speaks(rule: &Rule, findings: &Findings, score: Option<Score>) -> bool {
    concerns(rule.who, findings) && holds(rule.when, findings, score)
}

fn concerns(who: Who, findings: &Findings) -> bool {
    match who {
        Who::Anybody => true,
        Who::Adult => findings.is_adult(),
        Who::Child { from, below } => {
            findings.age_months.is_some_and(|months| (from..below).contains(&months))
        }
        Who::Obstetric => {
            matches!(findings.pregnancy, Some(Pregnancy::Pregnant | Pregnancy::Postpartum))
        }
    }
}

fn holds(when: When, findings: &Findings, score: Option<Score>) -> bool {
    match when {
        When::Score { from } => score.is_some_and(|score| score.total >= from),
        When::WholeScore { from, to } => {
            score.is_some_and(|score| score.is_whole() && (from..=to).contains(&score.total))
        }
        When::Three => score.is_some_and(|score| score.highest == 3),
        When::Measured { measure, from, to } => {
            findings.measured(measure).is_some_and(|value| (from..=to).contains(&value))
        }
        When::Outside { measure, from, to } => {
            findings.measured(measure).is_some_and(|value| !(from..=to).contains(&value))
        }
        When::ShockIndex { from, to } => {
            let index = findings.heart_rate.zip(findings.systolic).and_then(|(beats, systolic)| {
                (i32::from(beats) * 10_000).checked_div(i32::from(systolic))
            });
            index.is_some_and(|index| (from..=to).contains(&index))
        }
        When::Any(conditions) => conditions.iter().any(|one| holds(*one, findings, score)),
        When::Examined => {
            let age = findings.age_months;
            *findings != Findings { age_months: age, ..Findings::default() }
        }
        When::Conscious(levels) => {
            findings.consciousness.is_some_and(|found| levels.contains(&found))
        }
        When::Found(sign) => findings.signs.contains(&sign),
    }
}

#[cfg(test)]
mod tests;
