//! Parses what a receptionist types in a search.

use super::scan::{Probe, Rank};
use api::v1;
use characters::folded_words;
use identity::Day;
use matching::{Closeness, Name, NameQuery, normalize_chart_number};

/// The digits of a phone without its area code.
pub(super) const PHONE_DIGITS_MIN: usize = 7;
/// The digits of a phone without its country code.
const PHONE_DIGITS_MAX: usize = 10;

/// The terms of a search. It has no `Debug`, so that it cannot be logged.
#[derive(Clone, Default)]
pub(super) struct Query {
    name: NameQuery,
    /// A date as YYYY-MM-DD, or as YY-MM-DD.
    birth_date: Option<String>,
    /// The last digits of a phone.
    phone: Option<String>,
    /// The whole text as a chart number or an NSS, which matches without the other terms.
    number: Option<String>,
}

impl Query {
    pub fn parse(text: &str) -> Self {
        let terms = || text.split([' ', ',']);
        let birth_date = terms().find_map(parse_date);
        let mut others: Vec<_> = terms().filter(|term| parse_date(term).is_none()).collect();

        let digits: String = others.iter().flat_map(|it| it.matches(char::is_numeric)).collect();
        let mut phone = None;
        if digits.len() >= PHONE_DIGITS_MIN {
            phone = Some(suffix(&digits, PHONE_DIGITS_MAX).to_owned());
            others.retain(|term| term.contains(char::is_alphabetic));
        }

        let name = NameQuery::new(&others.join(" "));
        Self { name, birth_date, phone, number: parse_number(text) }
    }

    /// Returns what a scan looks for: the most selective term, and the number.
    pub fn probes(&self) -> Vec<Probe> {
        let term = match (&self.birth_date, &self.phone) {
            (Some(date), _) => Some(Probe::BirthDate(date.clone())),
            (_, Some(phone)) => Some(Probe::Phone(phone.clone())),
            _ => (!self.name.is_empty()).then(|| Probe::Name(self.name.clone())),
        };
        term.into_iter().chain(self.number.clone().map(Probe::Number)).collect()
    }

    /// Returns how far details are from the query; `None` if they do not match.
    pub fn rank(&self, details: &v1::PersonDetails) -> Option<Rank> {
        let name = Name::new(&details.full_name);
        if self.number.as_ref().is_some_and(|number| numbers(details).contains(number)) {
            return Some(((Closeness::Close, 0), name.sort_key()));
        }

        let ends = |text: &str, term: &Option<String>| term.iter().all(|it| text.ends_with(it));
        if !ends(&details.birth_date, &self.birth_date) || !ends(&details.phone, &self.phone) {
            return None;
        }
        Some((self.name.distance(&name)?, name.sort_key()))
    }
}

/// Returns a patient's chart numbers and NSS as a search has them.
pub(super) fn numbers(details: &v1::PersonDetails) -> Vec<String> {
    let all = details.chart_numbers.iter().chain([&details.nss]);
    all.map(|text| normalize_chart_number(text)).filter(|number| !number.is_empty()).collect()
}

/// Parses "19-0441", "Exp. 19-0441" or "NSS 1234 56 7890 3".
fn parse_number(text: &str) -> Option<String> {
    let mut words = folded_words(text);
    if words.first().is_some_and(|it| ["exp", "expediente", "chart", "nss"].contains(&it.as_str()))
    {
        words.remove(0);
    }
    text.contains(char::is_numeric).then(|| normalize_chart_number(&words.concat()))
}

/// Parses "2423", "#2423" or "Folio 2423".
pub(super) fn parse_folio(text: &str) -> Option<u64> {
    match &folded_words(text)[..] {
        [number] => number.parse().ok(),
        [label, number] if label == "folio" => number.parse().ok(),
        _ => None,
    }
}

/// Parses a date with the day or the year first. A year of two digits stays so.
fn parse_date(term: &str) -> Option<String> {
    let mut parts: Vec<&str> = term.split(['/', '-', '.']).collect();
    if parts.first()?.len() == 4 {
        parts.reverse();
    }

    let [day, month, year] = parts[..] else { return None };
    let date = format!("{year}-{month:0>2}-{day:0>2}");
    let century = if year.len() == 2 { "20" } else { "" };
    Day::parse(&format!("{century}{date}")).map(|_| date)
}

pub(super) fn suffix(text: &str, bytes: usize) -> &str {
    text.get(text.len().saturating_sub(bytes)..).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_term_must_match_unless_the_text_is_a_number() {
        let stored = v1::PersonDetails {
            full_name: "María-José Núñez Ejemplo".into(),
            birth_date: "1985-03-07".into(),
            phone: "+529511234567".into(),
            chart_numbers: vec!["019-0441".into(), "B/77".into()],
            nss: "01234567897".into(),
            ..Default::default()
        };
        let cases = [
            ("nunez MARIA", true),
            ("7/3/85", true),
            ("nunez, 07-03-1985", true),
            ("1985-03-07", true),
            ("+52 1 (951) 123-4567", true),
            ("maria 123 4567", true),
            ("Exp. 19 0441", true),
            ("b77", true),
            ("0123-45-6789-7", true),
            ("maria 3/7/1985", false),
            ("prueba 123 4567", false),
            ("4567", false),
            ("0441", false),
        ];
        for (text, expected) in cases {
            assert_eq!(Query::parse(text).rank(&stored).is_some(), expected, "{text}");
        }
    }
}
