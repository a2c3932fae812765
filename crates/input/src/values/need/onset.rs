//! Finds in a reason for care the time from which a pathway's limit runs.

use super::vocabulary::{Role, Vocabulary};
use super::words::{self, Gap, Phrase};
use crate::values::time::{TimeInput, parse_past_time};
use ledger::model::{Moment, PathwayRule};

const MINUTE_SECONDS: u32 = 60;
const HOUR_SECONDS: u32 = 60 * MINUTE_SECONDS;
const DAY_SECONDS: u32 = 24 * HOUR_SECONDS;

/// Words that tie a time to the first symptom.
const SYMPTOM_WORDS: [&str; 9] = [
    "INICIO", "INICIA", "INICIADO", "INICIADA", "COMENZO", "EMPEZO", "SINTOMAS", "VENTANA", "ONSET",
];

/// Words that tie a time to the diagnosis.
const DIAGNOSIS_WORDS: [&str; 5] = ["DX", "DIAGNOSTICO", "DIAGNOSTICADO", "ECG", "EKG"];

/// Words that make a period the time since the first symptom, wherever it stands.
const COURSE_WORDS: [&str; 2] = ["EVOLUCION", "EVOL"];

/// Words that give a day, but no time.
const DAY_WORDS: [&str; 6] = ["AYER", "ANOCHE", "ANTIER", "ANTEAYER", "DESPERTAR", "AMANECIO"];

/// Words that describe a sign further, and so may stand between it and its time.
const DETAIL_WORDS: [&str; 16] = [
    "DERECHO",
    "DERECHA",
    "DER",
    "IZQUIERDO",
    "IZQUIERDA",
    "IZQ",
    "ISQUEMICO",
    "AGUDO",
    "AGUDA",
    "SUBITO",
    "SUBITA",
    "MIOCARDIO",
    "ANTERIOR",
    "INFERIOR",
    "LAS",
    "APROX",
];

/// The time that a reason gives for a pathway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Onset {
    /// This many seconds before the text was typed.
    Ago(u32),
    /// A time of day.
    At(TimeInput),
    /// The reason has a time that may be the onset, so staff must be asked.
    Unclear,
}

impl Onset {
    /// Returns the time, for a text that was typed at `now`.
    #[must_use]
    pub fn time(self, now: Moment) -> Option<TimeInput> {
        match self {
            Self::Ago(seconds) => {
                let start = now.seconds().checked_sub(seconds.into())?;
                Some(TimeInput::Moment(Moment::from_seconds(start)))
            }
            Self::At(time) => Some(time),
            Self::Unclear => None,
        }
    }
}

/// What a time refers to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Event {
    Symptom,
    Diagnosis,
    Unknown,
}

/// Returns the time that a reason gives for the start of a rule's limit.
///
/// A rule that counts from the diagnosis ignores the first symptom, unless that is too long ago for
/// its fallback.
#[must_use]
pub fn read_onset(reason: &str, rule: &PathwayRule) -> Option<Onset> {
    let vocabulary = Vocabulary::current();
    let phrases = words::scan(reason, &vocabulary);
    let times = (0..phrases.len()).filter_map(|index| {
        let (time, end) = time_at(&phrases, index)?;
        Some((time, event_of(&phrases, index, end, rule)))
    });

    let counts_from_symptom = rule.onset_limit_seconds.is_some();
    let relevant = times.filter_map(|(time, event)| {
        let is_too_late = match time {
            Onset::Ago(seconds) => rule.pathway.is_too_late_for_fallback(seconds.into()),
            _ => false,
        };
        match event {
            Event::Diagnosis => (!counts_from_symptom).then_some(time),
            _ if !counts_from_symptom && !is_too_late => None,
            Event::Symptom => Some(time),
            Event::Unknown => Some(Onset::Unclear),
        }
    });

    let has_day = phrases.iter().any(|it| DAY_WORDS.contains(&it.key.as_str()));
    let relevant: Vec<_> = relevant.collect();
    let stated: Vec<_> = relevant.iter().filter(|it| **it != Onset::Unclear).collect();
    match stated[..] {
        [time] if !has_day || matches!(time, Onset::Ago(_)) => Some(*time),
        _ => (has_day && counts_from_symptom || !relevant.is_empty()).then_some(Onset::Unclear),
    }
}

fn key_at<'a>(phrases: &'a [Phrase<'_>], index: usize) -> &'a str {
    phrases.get(index).map_or("", |phrase| &phrase.key)
}

/// Reads the time of day or period that starts at `index`, and returns the index after it.
fn time_at(phrases: &[Phrase<'_>], index: usize) -> Option<(Onset, usize)> {
    let previous = index.checked_sub(1).map_or("", |before| key_at(phrases, before));
    let phrase = &phrases[index];

    if phrase.is_numeric() && (phrase.typed.contains(':') || previous == "LAS") {
        let suffix = Some(key_at(phrases, index + 1)).filter(|it| ["AM", "PM"].contains(it));
        let has_unit = phrases.get(index + 1).is_some_and(|it| it.is(Role::Hours));
        let end = index + 1 + usize::from(suffix.is_some() || has_unit);

        // `hace 1:30` is a period.
        if previous == "HACE" || is_course(phrases, end) {
            return Some((Onset::Unclear, end));
        }
        let minutes = if phrase.typed.contains(':') { "" } else { ":00" };
        let text = format!("{}{minutes} {}", phrase.typed, suffix.unwrap_or(""));
        return Some((parse_past_time(&text).map_or(Onset::Unclear, Onset::At), end));
    }

    // In `2 horas 30 minutos`, the minutes belong to the hours.
    let is_continuation = (2..=3).any(|back| {
        let start = index.checked_sub(back).and_then(|start| period_at(phrases, start));
        start.is_some_and(|(_, end)| end > index)
    });
    let (seconds, end) = period_at(phrases, index).filter(|_| !is_continuation)?;
    let is_age =
        phrases[end..].iter().find(|it| !it.is(Role::Link)).is_some_and(|it| it.is(Role::Life));
    (!is_age).then_some((Onset::Ago(seconds), end))
}

/// Reads a period such as `6 horas`, `1.5 h`, `media hora` or `2 horas y media`.
fn period_at(phrases: &[Phrase<'_>], index: usize) -> Option<(u32, usize)> {
    let (number, unit) = (phrases.get(index)?, phrases.get(index + 1)?);
    let unit_seconds = match unit.term.role {
        Role::Days => DAY_SECONDS,
        Role::Hours => HOUR_SECONDS,
        _ if ["MIN", "MINS", "MINUTOS", "MINUTES"].contains(&unit.key.as_str()) => MINUTE_SECONDS,
        _ => return None,
    };
    let tenths = match number.typed.split_once('.') {
        _ if number.key == "MEDIA" => 5,
        Some((_, decimals)) => {
            number.number()?.saturating_mul(10).saturating_add(decimals.get(..1)?.parse().ok()?)
        }
        None => number.number()?.saturating_mul(10),
    };
    let seconds = tenths.saturating_mul(unit_seconds / 10);

    let end = index + 2;
    let next = end + usize::from(["Y", "CON"].contains(&key_at(phrases, end)));
    if next > end && ["MEDIA", "MEDIO"].contains(&key_at(phrases, next)) {
        return Some((seconds.saturating_add(unit_seconds / 2), next + 1));
    }
    let minutes = (unit_seconds == HOUR_SECONDS).then(|| period_at(phrases, next)).flatten();
    match minutes.filter(|(more, _)| *more < HOUR_SECONDS && phrases[end].gap != Gap::Pause) {
        Some((more, end)) => Some((seconds.saturating_add(more), end)),
        None => Some((seconds, end)),
    }
}

fn is_course(phrases: &[Phrase<'_>], end: usize) -> bool {
    let next = phrases[end..].iter().find(|it| !it.is(Role::Link));
    next.is_some_and(|it| COURSE_WORDS.contains(&it.key.as_str()))
}

/// Returns what the time in the phrases `start..end` refers to.
fn event_of(phrases: &[Phrase<'_>], start: usize, end: usize, rule: &PathwayRule) -> Event {
    let is_in = |words: &[&str], phrase: &Phrase<'_>| words.contains(&phrase.key.as_str());
    let is_symptom = |it: &Phrase<'_>| {
        is_in(&SYMPTOM_WORDS, it)
            || is_in(&COURSE_WORDS, it)
            || it.is_affirmed()
                && it.term.pathway.is_some_and(|it| it as i32 == rule.pathway as i32)
    };
    let is_content = |it: &&Phrase<'_>| {
        is_in(&DIAGNOSIS_WORDS, it)
            || !(it.is(Role::Link) || it.is(Role::Since) || is_in(&DETAIL_WORDS, it))
    };

    let Some(subject) = phrases[..start].iter().rfind(is_content) else {
        let next = phrases[end..].iter().find(is_content);
        return if next.is_some_and(is_symptom) { Event::Symptom } else { Event::Unknown };
    };

    if is_in(&DIAGNOSIS_WORDS, subject) {
        Event::Diagnosis
    } else if is_symptom(subject) || phrases[start].gap == Gap::Pause && is_course(phrases, end) {
        Event::Symptom
    } else {
        Event::Unknown
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::need::{Hints, ParsedNeed};
    use ledger::model::{CapabilitySet, Pathway};

    /// Reads the onset for the suggested pathway. Only a stroke counts from the first symptom.
    fn read(text: &str) -> Option<Onset> {
        let reason = ParsedNeed::parse(text).expect(text).summary.reason;
        let suggested = Hints::read(&reason).pathways_for(&api::v1::Need::default());
        let pathway = Pathway::from_number(suggested[0] as u8).unwrap();
        let rule = PathwayRule {
            pathway,
            primary: CapabilitySet::default(),
            limit_seconds: 7_200,
            fallback: CapabilitySet::default(),
            is_approved: false,
            onset_limit_seconds: (pathway == Pathway::Stroke).then_some(16_200),
            door_seconds: None,
        };
        read_onset(&reason, &rule)
    }

    fn minutes(count: u32) -> Onset {
        Onset::Ago(count * 60)
    }

    fn at(text: &str) -> Onset {
        Onset::At(parse_past_time(text).unwrap())
    }

    #[test]
    fn stroke_counts_from_the_first_symptom() {
        for (text, expected) in [
            ("EVC hace 6 horas mujer 70 años rojo", minutes(360)),
            ("fem 72a EVC hemiparesia derecha desde hace una hora rojo", minutes(60)),
            ("EVC isquémico 68 años 5 hrs de evolución naranja", minutes(300)),
            ("EVC NIHSS 14, 2 horas y media de evolución, rojo", minutes(150)),
            ("hace media hora inicia con afasia 60 años rojo", minutes(30)),
            ("EVC rojo inicio hace 2 h 30 min", minutes(150)),
            ("EVC de 1.5 h de evolución, TAC hace 20 min, rojo", minutes(90)),
            ("EVC rojo inicio 21:00", at("21:00")),
            ("afasia desde las 9 pm rojo", at("21:00")),
            ("EVC rojo, fiebre de 3 días de evolución", Onset::Unclear),
            ("EVC rojo operado hace 2 días", Onset::Unclear),
            ("EVC rojo desde anoche", Onset::Unclear),
            ("EVC rojo inicio ayer a las 21:00", Onset::Unclear),
            ("hemiparesia hace 6 horas, afasia hace 1 hora, rojo", Onset::Unclear),
        ] {
            assert_eq!(read(text), Some(expected), "{text}");
        }
        assert_eq!(read("EVC 70 años TA 180/100 rojo"), None);
    }

    #[test]
    fn heart_attack_counts_from_the_diagnosis_unless_it_is_too_old_for_thrombolysis() {
        for (text, expected) in [
            ("IAMCEST rojo dx 02:30", Some(at("2:30"))),
            ("IAM 3 horas de evolución rojo", None),
            ("IAM 20 horas de evolución rojo", Some(minutes(1_200))),
            ("IAM rojo, neumonía de 3 días", Some(Onset::Unclear)),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
    }
}
