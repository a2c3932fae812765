//! Lists and ranges of weekdays, as people type them.

use crate::normalize::normalize;
use crate::values::error::{ValueError, invalid};
use api_columns::{Cell, tables};
use i18n::t;

/// Weekdays by number, where 1 is Monday.
pub type Days = Vec<i32>;

const INVALID_DAYS: ValueError = invalid(t!("input-invalid-weekdays"));

const HOLIDAYS_NOT_ALLOWED: ValueError = invalid(t!("input-holidays-among-weekdays"));

/// Phrases that stand for a range.
const RANGE_PHRASES: [(&str, &str); 13] = [
    ("todos los dias habiles", "lun a vie"),
    ("todos los dias", "lun a dom"),
    ("toda la semana", "lun a dom"),
    ("every day", "lun a dom"),
    ("dias habiles", "lun a vie"),
    ("entre semana", "lun a vie"),
    ("weekdays", "lun a vie"),
    ("fines de semana", "sab a dom"),
    ("fin de semana", "sab a dom"),
    ("weekends", "sab a dom"),
    ("weekend", "sab a dom"),
    ("lmmjv", "lun a vie"),
    ("lmxjv", "lun a vie"),
];

const FILLER_WORDS: [&str; 11] =
    ["de", "del", "desde", "el", "los", "todos", "y", "and", "from", "every", "solo"];
const RANGE_WORDS: [&str; 6] = ["a", "al", "hasta", "to", "thru", "through"];
const EXCEPTION_WORDS: [&str; 4] = ["excepto", "menos", "salvo", "except"];

/// Parses weekdays in Spanish or English: a list, ranges, or both, with optional exceptions.
///
/// # Errors
/// Fails if a word is not a weekday or is ambiguous.
pub fn parse_days(text: &str) -> Result<Days, ValueError> {
    let mut text = normalize(&text.replace(['-', '–', '—'], " a ")).to_ascii_lowercase();
    if ["festivo", "feriado", "holiday"].iter().any(|word| text.contains(word)) {
        return Err(HOLIDAYS_NOT_ALLOWED);
    }
    for (phrase, range) in RANGE_PHRASES {
        text = text.replace(phrase, range);
    }
    let words: Vec<_> = text.split(' ').filter(|word| !FILLER_WORDS.contains(word)).collect();
    let mut parts = words.splitn(2, |word| EXCEPTION_WORDS.contains(word));
    let mut days = parse_list(parts.next().unwrap_or_default()).ok_or(INVALID_DAYS)?;
    if let Some(words) = parts.next() {
        let excepted = parse_list(words).ok_or(INVALID_DAYS)?;
        days.retain(|day| !excepted.contains(day));
    }
    days.sort_unstable();
    days.dedup();
    if days.is_empty() { Err(INVALID_DAYS) } else { Ok(days) }
}

/// Parses a list of weekdays whose items may be ranges.
fn parse_list(words: &[&str]) -> Option<Days> {
    let is_range = |word: &str| RANGE_WORDS.contains(&word);
    let mut days = Days::new();
    let mut rest = words;
    // Each chain is a single day, or several days joined by range words such as "a" or "to".
    for chain in words.chunk_by(|one, next| is_range(one) != is_range(next)) {
        let first = days.len();
        for (at, word) in chain.iter().enumerate().step_by(2) {
            let next = rest[at + 1..].iter().find(|word| !is_range(word));
            days.push(weekday_in_context(word, days.last().copied(), next.copied())?);
        }
        rest = &rest[chain.len()..];
        match chain.len() {
            length if length % 2 == 0 => return None,
            3 => {
                let mut day = days[first];
                let last = days.pop()?;
                while day != last {
                    day = day % 7 + 1;
                    days.push(day);
                }
            }
            // A single day needs no expansion. Neither do three or more chained days, such as
            // `lun-mie-vie`, which are a list rather than a range.
            _ => {}
        }
    }
    (!days.is_empty()).then_some(days)
}

/// Parses one day of a list, using its neighbours to resolve `M` (martes or miércoles): it is
/// Tuesday before a Wednesday, Wednesday after a Tuesday, and otherwise ambiguous.
fn weekday_in_context(word: &str, previous: Option<i32>, next: Option<&str>) -> Option<i32> {
    match word {
        "m" if previous == Some(2) => Some(3),
        "m" if next.is_some_and(|next| next == "m" || weekday_by_prefix(next) == Some(3)) => {
            Some(2)
        }
        word => weekday_by_prefix(word),
    }
}

/// Returns the number of the weekday whose Spanish or English name starts with `word`, or `None`
/// unless exactly one does. `X` is Wednesday and `S` Saturday, as in Spanish calendars.
pub(crate) fn weekday_by_prefix(word: &str) -> Option<i32> {
    let word = word.to_ascii_uppercase();
    let fits = |name| format!("{}S", normalize(name)).starts_with(&word);
    let named = |number: &i32| match tables::weekday(*number) {
        Cell::Label { names, .. } => fits(names.texts().es) || fits(names.texts().en),
        _ => false,
    };
    match (word.as_str(), &(1..=7).filter(named).collect::<Vec<_>>()[..]) {
        ("X", _) => Some(3),
        ("S", _) => Some(6),
        (_, [day]) => Some(*day),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn assert_weekdays(texts: &[&str], expected: &[i32]) {
        for text in texts {
            assert_eq!(parse_days(text).as_deref(), Ok(expected), "{text}");
        }
    }

    #[test]
    fn lists_ranges_and_phrases_are_read() {
        let working = [1, 2, 3, 4, 5];
        assert_weekdays(
            &["lun-vie", "L-V", "De lunes a viernes", "Mon – Fri", "lu, ma, mié-vie"],
            &working,
        );
        assert_weekdays(
            &["del lunes al viernes", "Lun. a Vier.", "entre semana", "días hábiles"],
            &working,
        );
        assert_weekdays(
            &["L M M J V", "L-M-X-J-V", "L,M,Mi,J,V", "LMMJV", "Monday through Friday"],
            &working,
        );
        assert_weekdays(&["Lun-Mié-Vie", "lunes/miércoles/viernes", "L, X y V"], &[1, 3, 5]);
        assert_weekdays(&["sábados y domingos", "S y D", "Fines de semana"], &[6, 7]);
        assert_weekdays(&["L-S", "todos los días excepto domingo"], &[1, 2, 3, 4, 5, 6]);
        assert_weekdays(&["lunes a viernes (menos miércoles)"], &[1, 2, 4, 5]);
        assert_weekdays(&["sat to mon"], &[1, 6, 7]);
        assert_weekdays(&["todos los martes"], &[2]);
    }

    #[test]
    fn ambiguous_or_incomplete_days_are_rejected() {
        for text in ["", "M", "L-M-V", "M y J", "lun-", "-vie", "lun a a vie", "hoy", "diario"] {
            assert_eq!(parse_days(text), Err(INVALID_DAYS), "{text}");
        }
        assert_eq!(parse_days("lunes excepto"), Err(INVALID_DAYS));
        assert_eq!(parse_days("lunes excepto lunes"), Err(INVALID_DAYS));
        assert_eq!(parse_days("sábados, domingos y días festivos"), Err(HOLIDAYS_NOT_ALLOWED));
    }
}
