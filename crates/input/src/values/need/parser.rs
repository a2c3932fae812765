//! Parses the free text in which a clerk describes a care need.

use super::vocabulary::{self, Meaning};
use super::{ParsedNeed, unknown_words_error};
use crate::normalize::normalize;
use crate::values;
use crate::values::capabilities::parse_capability;
use crate::values::error::{ValueError, invalid};
use crate::values::pathways::{is_refusal, parse_full_name};
use api::AGE_YEARS_MAX;
use api::convert::need::is_outside_age_group;
use api::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use api::v1::{AgeGroup, BedArea, Sex};
use api_columns::tables::labels;
use i18n::{Texts, t};

/// One word of the input.
struct Word<'a> {
    typed: &'a str,
    /// The normalised word, with its spelling corrected.
    key: String,
    meaning: Option<Meaning>,
}

impl Word<'_> {
    const fn is_reason(&self) -> bool {
        matches!(self.meaning, Some(Meaning::Reason | Meaning::NameOrReason))
    }
}

pub(super) fn parse(text: &str) -> Result<ParsedNeed, ValueError> {
    let mut need = ParsedNeed::default();
    let text = take_requirements(text, &mut need)?;
    let (mut words, free_text) = split(&text);
    read_phrases(&mut words, &mut need)?;
    correct_spelling(&mut words, &mut need)?;
    for word in &words {
        apply(word, &mut need)?;
    }
    read_area_or_specialty(&mut words, &mut need)?;
    if is_outside_age_group(need.bed.age_group(), need.summary.age_years) {
        let texts = t!("input-age-outside-group", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
        return Err(ValueError::FormattedMessage(texts));
    }
    let is_newborn = words.iter().any(|word| ["NACIDO", "NACIDA"].contains(&word.key.as_str()));
    match need.bed.area() {
        BedArea::Intensive if is_newborn => need.set_area(BedArea::NeonatalIntensive),
        BedArea::Labour if need.summary.sex() == Sex::Male => {
            return Err(invalid(t!("input-labour-bed-for-male")));
        }
        _ => {}
    }
    let reasons = [reason(&words), free_text.to_owned()];
    need.summary.reason = reasons.join(" ").trim().to_owned();
    Ok(need)
}

/// Splits the text into words, separating numbers from their units (`70a` is two words). Also
/// returns the free text after the keyword `motivo` (reason).
fn split(text: &str) -> (Vec<Word<'_>>, &str) {
    let is_separator =
        |letter: char| letter.is_whitespace() || letter.is_ascii_punctuation() || letter == '·';
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_separator);
    while !rest.is_empty() {
        let end = match rest.starts_with(|letter: char| letter.is_ascii_digit()) {
            true => rest.find(|letter: char| !letter.is_ascii_digit()),
            false => rest.find(is_separator),
        };
        let (typed, after) = rest.split_at(end.unwrap_or(rest.len()));
        let key = normalize(typed);
        rest = after.trim_start_matches(is_separator);
        if ["MOTIVO", "REASON", "DX"].contains(&key.as_str()) {
            break;
        }
        words.push(Word { typed, meaning: vocabulary::meaning(&key), key });
    }
    (words, rest)
}

/// Interprets two-word phrases, such as ages (`70 años`), durations and negations.
fn read_phrases(words: &mut [Word<'_>], need: &mut ParsedNeed) -> Result<(), ValueError> {
    for second in 1..words.len() {
        let (before, [one, other, ..]) = words.split_at_mut(second - 1) else { continue };
        let previous = before.iter().rfind(|word| word.meaning != Some(Meaning::Filler));
        let previous = previous.filter(|word| word.is_reason()).map(|word| word.key.as_str());
        let meaning = match (one.key.as_str(), other.key.as_str()) {
            ("FIEBRE", "AMARILLA") | ("YELLOW", "FEVER") => Meaning::Reason,
            ("RECIEN", "NACIDO" | "NACIDA") => {
                set_age(need, 0)?;
                if other.key == "NACIDA" {
                    set_once(&mut need.summary.sex, Sex::Female.into())?;
                }
                Meaning::Reason
            }
            ("CODIGO" | "CODE", name) if values::pathways::parse_pathway(name).is_ok() => {
                Meaning::Reason
            }
            ("COVID", "19") | ("TIPO" | "GRADO", "1" | "2" | "3" | "4") => Meaning::Reason,
            _ if one.meaning == Some(Meaning::Negation) => match other.meaning {
                Some(Meaning::Ventilator | Meaning::Isolation) => Meaning::Filler,
                _ if other.is_reason() => Meaning::Reason,
                _ => continue,
            },
            (count, unit) if one.meaning.is_none() => {
                let Ok(count) = count.parse() else { continue };
                let Some((meaning, years)) = read_age_or_duration(count, unit, previous) else {
                    continue;
                };
                years.map_or(Ok(()), |years| set_age(need, years))?;
                meaning
            }
            _ => continue,
        };
        one.meaning = Some(meaning);
        other.meaning = Some(meaning);
    }
    Ok(())
}

/// Interprets `count` and `unit` as an age or a duration. Returns the phrase's meaning and, for an
/// age, the whole years.
///
/// `reason` is the preceding word, if that word is part of the reason for the referral. A short
/// period after such a word is a duration, as in `fiebre 3 días` (fever for 3 days). An infant's
/// exact age is added to the reason, because a case summary stores only whole years.
fn read_age_or_duration(
    count: u32,
    unit: &str,
    reason: Option<&str>,
) -> Option<(Meaning, Option<u32>)> {
    let is_pregnancy = reason.is_some_and(|word| word.starts_with("EMBARAZ") || word == "PREGNANT");
    let years = match unit {
        "A" | "ANO" | "ANOS" | "ANIOS" | "YO" | "YEAR" | "YEARS" => {
            return Some((Meaning::Filler, Some(count)));
        }
        "MES" | "MESES" | "MONTH" | "MONTHS" => (!is_pregnancy).then_some(count / 12),
        "DIA" | "DIAS" | "DAY" | "DAYS" => reason.is_none().then_some(count / 365),
        "SEMANA" | "SEMANAS" | "SDG" | "WEEK" | "WEEKS" | "HORA" | "HORAS" | "HOURS" => None,
        _ => return None,
    };
    Some((Meaning::Reason, years))
}

fn set_age(need: &mut ParsedNeed, years: u32) -> Result<(), ValueError> {
    if years > AGE_YEARS_MAX {
        return Err(ValueError::FormattedMessage(t!("input-age-too-high", max = AGE_YEARS_MAX)));
    }
    match need.summary.age_years.replace(years) {
        Some(before) if before != years => Err(contradiction_error()),
        _ => Ok(()),
    }
}

/// Corrects the spelling of unknown words, except those that resemble a triage level. Words of the
/// reason for the referral keep their typed spelling.
fn correct_spelling(words: &mut [Word<'_>], need: &mut ParsedNeed) -> Result<(), ValueError> {
    let mut unknown = Vec::new();
    for word in words.iter_mut().filter(|word| word.meaning.is_none()) {
        let Some(spelling) = vocabulary::closest_known_word(&word.key) else {
            unknown.push(word.typed);
            continue;
        };
        word.key = normalize(spelling);
        word.meaning = vocabulary::meaning(&word.key);
        match word.meaning {
            Some(Meaning::Triage(level)) => {
                let level =
                    Texts::from_fn(|language| labels::triage(level).to_display_text(language));
                let texts = t!("input-triage-misspelt", word = word.typed, level);
                need.unclear_triage = Some(ValueError::FormattedMessage(texts));
                word.meaning = Some(Meaning::Filler);
            }
            Some(Meaning::Reason) => {}
            _ => need.corrections.push((word.typed.to_owned(), spelling.to_owned())),
        }
    }
    if unknown.is_empty() { Ok(()) } else { Err(unknown_words_error(&unknown.join(" "))) }
}

fn apply(word: &Word<'_>, need: &mut ParsedNeed) -> Result<(), ValueError> {
    match word.meaning {
        Some(Meaning::Negation) => return Err(unknown_words_error(word.typed)),
        Some(Meaning::Urgent) => {
            need.unclear_triage = Some(invalid(t!("input-specify-urgency-triage")));
        }
        Some(Meaning::Remote) => need.is_remote = true,
        Some(Meaning::Ventilator) => need.bed.ventilator = true,
        Some(Meaning::Isolation) => need.bed.isolation = true,
        Some(Meaning::Sex(sex)) => set_once(&mut need.summary.sex, sex.into())?,
        Some(Meaning::Girl) => {
            set_once(&mut need.summary.sex, Sex::Female.into())?;
            set_once(&mut need.bed.age_group, AgeGroup::Paediatric.into())?;
        }
        Some(Meaning::AgeGroup(group)) => set_once(&mut need.bed.age_group, group.into())?,
        Some(Meaning::Triage(level)) => set_once(&mut need.triage, level)?,
        _ => {}
    }
    Ok(())
}

/// Sets the bed area or specialty. A word such as `trauma` can name a specialty or be part of the
/// reason for the referral. It is first tried as a specialty, unless the other words only describe
/// the reason, as in `dolor abdominal` (abdominal pain).
fn read_area_or_specialty(words: &mut [Word<'_>], need: &mut ParsedNeed) -> Result<(), ValueError> {
    let has = |meaning| words.iter().any(|word| word.meaning == Some(meaning));
    let is_name =
        (has(Meaning::Name) || !has(Meaning::Reason)) && set_area_or_specialty(words, need).is_ok();
    for word in words.iter_mut().filter(|word| word.meaning == Some(Meaning::NameOrReason)) {
        word.meaning = Some(if is_name { Meaning::Name } else { Meaning::Reason });
    }
    if is_name { Ok(()) } else { set_area_or_specialty(words, need) }
}

fn set_area_or_specialty(words: &[Word<'_>], need: &mut ParsedNeed) -> Result<(), ValueError> {
    let has = |meaning| words.iter().any(|word| word.meaning == Some(meaning));
    let is_bed = has(Meaning::Bed) || need.bed.ventilator || need.bed.isolation;
    let is_name =
        |word: &&Word<'_>| matches!(word.meaning, Some(Meaning::Name | Meaning::NameOrReason));
    let keys = words.iter().filter(is_name).map(|word| match word.key.as_str() {
        "ICU" => "UCI",
        "PARTO" => "LABOR",
        "TRAUMA" => "TRAUMATOLOGIA",
        "NEONATO" | "NEONATALES" => "NEONATAL",
        key => key,
    });
    let name = keys.collect::<Vec<_>>().join(" ");
    let area = match name.as_str() {
        "" if is_bed => Some(BedArea::General.into()),
        "" => return Ok(()),
        "PEDIATRIA" if is_bed => {
            set_once(&mut need.bed.age_group, AgeGroup::Paediatric.into())?;
            Some(BedArea::General.into())
        }
        "UCI NEONATAL" | "NEONATAL UCI" | "NICU" => Some(BedArea::NeonatalIntensive.into()),
        name => values::parse_bed_area(name).ok(),
    };
    let unknown = || {
        let typed: Vec<_> = words.iter().filter(is_name).map(|word| word.typed).collect();
        unknown_words_error(&typed.join(" "))
    };
    match area {
        Some(area) if !has(Meaning::Visit) && !need.is_remote => need.bed.area = area,
        _ if is_bed => return Err(unknown()),
        _ => {
            let is_child = need.bed.age_group() == AgeGroup::Paediatric;
            let for_children = [format!("{name} PEDIATRICA"), format!("PAEDIATRIC {name}")];
            let found = if is_child {
                for_children.iter().find_map(|name| values::specialty(name).ok())
            } else {
                None
            };
            // For an ambiguous name, the error is a `FormattedMessage` that lists the matching
            // specialties.
            need.specialty = match found.map_or_else(|| values::specialty(&name), Ok) {
                Err(ValueError::FixedMessage(_)) => return Err(unknown()),
                found => found?,
            };
        }
    }
    Ok(())
}

/// Joins the words of the reason for the referral, including connecting words such as `de` in
/// `dolor de pecho`.
fn reason(words: &[Word<'_>]) -> String {
    let is_link = |word: &Word<'_>| {
        word.meaning == Some(Meaning::Filler)
            && vocabulary::meaning(&word.key) == Some(Meaning::Filler)
    };
    let runs = words.split(|word| !word.is_reason() && !is_link(word)).filter_map(|run| {
        run.get(run.iter().position(Word::is_reason)?..=run.iter().rposition(Word::is_reason)?)
    });
    runs.flatten().map(|word| word.typed).collect::<Vec<_>>().join(" ")
}

fn set_once(field: &mut i32, value: i32) -> Result<(), ValueError> {
    match std::mem::replace(field, value) {
        before if before == 0 || before == value => Ok(()),
        _ => Err(contradiction_error()),
    }
}

fn contradiction_error() -> ValueError {
    invalid(t!("input-specify-only-triage-colour"))
}

/// Applies words such as `+tomografía` and `+código-infarto`, and returns the other text. Without
/// the sign, `diálisis` is only a reason for the referral.
fn take_requirements(text: &str, need: &mut ParsedNeed) -> Result<String, ValueError> {
    let (_, free_text) = split(text);
    let mut rest = String::new();
    for word in text[..text.len() - free_text.len()].split_inclusive(char::is_whitespace) {
        if word.strip_prefix('+').is_some_and(is_refusal) {
            need.declines_pathway = true;
            continue;
        }
        if let Some(pathway) = word.strip_prefix('+').and_then(parse_full_name) {
            set_once(&mut need.pathway, pathway).map_err(|_| invalid(t!("pathway-only-one")))?;
            continue;
        }
        match word.strip_prefix('+').and_then(|name| parse_capability(name).ok()) {
            Some(it) if it.is_standard() || vocabulary::meaning(&normalize(word)).is_none() => {
                need.capabilities.push(it.to_string());
            }
            _ => rest.push_str(word),
        }
    }
    if need.declines_pathway && need.pathway != 0 {
        return Err(invalid(t!("pathway-only-one")));
    }
    Ok(rest + free_text)
}
