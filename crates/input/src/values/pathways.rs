//! Parses the names of emergency pathways, and checks the time from which their limits run.

use super::error::{ValueError, invalid};
use super::time::TimeInput;
use crate::normalize::normalize;
use api::v1::Pathway;
use i18n::t;
use ledger::model::Moment;

/// How long ago a time of day without a date can be, in hours. An older one may come from a clock
/// that is fast, or lack its `p.m.`
const UNDATED_ONSET_HOURS_MAX: u64 = 12;

/// Each pathway and its names.
const NAMES: [(Pathway, &[&str]); 4] = [
    (Pathway::HeartAttack, &["INFARTO", "HEART ATTACK", "STEMI"]),
    (Pathway::Stroke, &["CEREBRO", "STROKE"]),
    (Pathway::Obstetric, &["MATER", "OBSTETRIC"]),
    (Pathway::Trauma, &["TRAUMA"]),
];

/// Parses a pathway's name in either language, with or without `código`.
///
/// # Errors
/// Fails on any other text.
pub fn parse_pathway(text: &str) -> Result<i32, ValueError> {
    let found = parse_full_name(text).or_else(|| find_name(&normalize(text)));
    found.ok_or(invalid(t!("pathway-invalid")))
}

/// Checks that `typed`, which was resolved to `onset`, leaves no doubt about its day.
///
/// # Errors
/// Fails if it has no date and is not recent.
pub fn check_onset_day(typed: TimeInput, onset: Moment, now: Moment) -> Result<Moment, ValueError> {
    let hours = UNDATED_ONSET_HOURS_MAX;
    if matches!(typed, TimeInput::Last(_)) && now.seconds_since(onset) > hours * 3_600 {
        return Err(ValueError::FormattedMessage(t!("pathway-onset-needs-date", hours)));
    }
    Ok(onset)
}

/// Parses a name that starts with `código` or `code`.
pub(super) fn parse_full_name(text: &str) -> Option<i32> {
    match normalize(text).split_once(' ')? {
        ("CODIGO" | "CODE", name) => find_name(name),
        _ => None,
    }
}

/// Returns whether the text is the answer that no pathway applies.
pub(super) fn is_refusal(text: &str) -> bool {
    ["SIN CODIGO", "NO PATHWAY"].contains(&normalize(text).as_str())
}

fn find_name(key: &str) -> Option<i32> {
    NAMES.into_iter().find(|(_, names)| names.contains(&key)).map(|(it, ..)| it.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::need::ParsedNeed;
    use i18n::Texts;

    #[test]
    fn typed_words_never_choose_a_pathway() {
        for text in ["UCI rojo infarto", "UCI rojo código mater"] {
            assert_eq!(ParsedNeed::parse(text).unwrap().pathway, 0, "{text}");
        }
    }

    #[test]
    fn refusal_round_trips_and_excludes_a_choice() {
        let need = ParsedNeed::parse("UCI infarto rojo +sin-código").unwrap();
        let texts = Texts::from_fn(|language| need.to_text(language));
        for text in [texts.es, texts.en] {
            assert!(ParsedNeed::parse(&text).unwrap().to_need().unwrap().no_pathway, "{text}");
        }
        assert!(ParsedNeed::parse("UCI +sin-código +código-trauma").is_err());
    }

    #[test]
    fn onset_that_is_not_recent_needs_its_date() {
        let onset = Moment::from_seconds(1_800_000_000);
        for (text, hours, expected) in
            [("3:46", 2, true), ("3:46", 23, false), ("2027-01-15 3:46", 23, true)]
        {
            let typed = crate::values::time::parse_past_time(text).unwrap();
            let now = onset.plus_seconds(hours * 3_600);
            assert_eq!(check_onset_day(typed, onset, now).is_ok(), expected, "{text} {hours}");
        }
    }

    #[test]
    fn chosen_pathway_round_trips_and_is_personal_data() {
        for (pathway, ..) in NAMES {
            let mut need = ParsedNeed::parse("UCI rojo").unwrap();
            need.pathway = pathway.into();
            let texts = Texts::from_fn(|language| need.to_text(language));
            for text in [texts.es, texts.en] {
                assert_eq!(ParsedNeed::parse(&text).unwrap().to_need().unwrap().pathway(), pathway);
            }
            assert_eq!(need.without_personal_data().pathway, 0);
        }
        assert!(ParsedNeed::parse("UCI +código-mater +código-trauma").is_err());
    }
}
