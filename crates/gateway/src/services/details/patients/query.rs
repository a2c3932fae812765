//! Matches what a receptionist types against a patient's details.

use crate::services::details::encryption::differ;
use crate::signatures::Signature;
use api::Order as _;
use api::v1;
use identity::Day;
use ledger::model::DetailField;
use notifications::text::normalized_words;

/// A shorter word is one typo away from too many names.
const TYPO_LETTERS_MIN: usize = 4;
/// The digits of a phone without its area code.
const PHONE_DIGITS_MIN: usize = 7;
/// The digits of a phone without its country code.
const PHONE_DIGITS_MAX: usize = 10;

/// The terms of a search, all of which must match. It has no `Debug`, so that it cannot be logged.
#[derive(Clone, Default)]
pub(super) struct Query {
    words: Vec<Word>,
    /// How many of the words a name may lack.
    spare_words: usize,
    /// A date as YYYY-MM-DD, or as YY-MM-DD.
    birth_date: Option<String>,
    /// The last digits of a phone.
    phone: Option<String>,
    /// The signature of the date, or else of the phone.
    value: Option<Signature>,
}

#[derive(Clone)]
struct Word {
    text: String,
    letters: usize,
    signature: Signature,
}

impl Query {
    pub fn parse(text: &str) -> Self {
        let terms = || text.split([' ', ',']);
        let birth_date = terms().find_map(parse_date);
        let others = terms().filter(|term| parse_date(term).is_none());
        let mut words: Vec<String> = others.flat_map(normalized_words).collect();

        let digits: String = words.iter().filter(|it| is_number(it)).map(String::as_str).collect();
        let mut phone = None;
        if digits.len() >= PHONE_DIGITS_MIN {
            phone = Some(suffix(&digits, PHONE_DIGITS_MAX).to_owned());
            words.retain(|word| !is_number(word));
        }

        let value = birth_date
            .as_ref()
            .or(phone.as_ref())
            .map(|text| with_value(Signature::default(), text));
        let words = words.into_iter().map(Word::new).collect();
        Self { words, spare_words: 0, birth_date, phone, value }
    }

    /// Returns the query for every word of a name.
    fn for_name(name: &str) -> Self {
        Self {
            words: normalized_words(name).into_iter().map(Word::new).collect(),
            ..Self::default()
        }
    }

    /// Returns the query for the names that may be this one, with a given name or surname left out.
    pub fn resembling(name: &str) -> Self {
        let query = Self::for_name(name);
        Self { spare_words: usize::from(query.words.len() > 2), ..query }
    }

    pub const fn is_empty(&self) -> bool {
        self.words.is_empty() && self.value.is_none()
    }

    /// Returns the most selective field, which a scan reads.
    pub const fn scanned_field(&self) -> DetailField {
        if self.birth_date.is_some() {
            DetailField::BirthDate
        } else if self.phone.is_some() {
            DetailField::Phone
        } else {
            DetailField::FullName
        }
    }

    /// Whether a value of the scanned field that has this signature may match.
    pub fn may_match(&self, stored: Signature) -> bool {
        match self.value {
            Some(value) => value.missing_from(stored) == 0,
            None => {
                self.words.iter().filter(|it| !it.may_match(stored)).count() <= self.spare_words
            }
        }
    }

    /// Returns how far a field is from its terms; `None` if it does not match.
    pub fn field_distance(&self, field: DetailField, text: &str) -> Option<u32> {
        let term = match field {
            DetailField::BirthDate => &self.birth_date,
            DetailField::Phone => &self.phone,
            _ => return self.name_distance(text),
        };
        term.as_ref().is_none_or(|term| text.ends_with(term.as_str())).then_some(0)
    }

    /// Returns how far details are from the query; `None` if they do not match.
    pub fn distance(&self, details: &v1::PersonDetails) -> Option<u32> {
        self.field_distance(DetailField::BirthDate, &details.birth_date)?;
        self.field_distance(DetailField::Phone, &details.phone)?;
        self.name_distance(&details.full_name)
    }

    /// Each word of the name matches once, so that "López López" does not find every López.
    fn name_distance(&self, name: &str) -> Option<u32> {
        let mut unused = normalized_words(name);
        let mut missing: Vec<&Word> = self.words.iter().collect();
        missing.order_by_key(|word| std::cmp::Reverse(word.letters));

        let mut distance = 0;
        for likeness in [Likeness::Equal, Likeness::Prefix, Likeness::Typo] {
            missing.retain(|word| {
                let found = unused.iter().position(|other| word.matches(other, likeness));
                let Some(index) = found else { return true };
                unused.swap_remove(index);
                distance += likeness as u32;
                false
            });
        }
        (missing.len() <= self.spare_words).then_some(distance)
    }
}

/// How a typed word matches a word of a name. The value is its distance.
#[derive(Clone, Copy)]
enum Likeness {
    Equal = 0,
    Prefix = 1,
    Typo = 10,
}

impl Word {
    fn new(text: String) -> Self {
        let signature = Signature::default().with_word(&text);
        Self { letters: text.chars().count(), signature, text }
    }

    const fn may_match(&self, stored: Signature) -> bool {
        let allowed = if self.letters >= TYPO_LETTERS_MIN { Signature::PAIRS_PER_TYPO } else { 0 };
        self.signature.missing_from(stored) <= allowed
    }

    fn matches(&self, other: &str, likeness: Likeness) -> bool {
        match likeness {
            Likeness::Equal => other == self.text,
            Likeness::Prefix => other.starts_with(&self.text),
            Likeness::Typo => {
                self.letters >= TYPO_LETTERS_MIN
                    && self.letters.abs_diff(other.chars().count()) <= 1
                    && strsim::osa_distance(&self.text, other) <= 1
            }
        }
    }
}

/// Returns the signature of a field's value.
pub(super) fn signature(field: DetailField, text: &str) -> Signature {
    let empty = Signature::default();
    match field {
        DetailField::BirthDate | DetailField::Phone => with_value(empty, text),
        _ => normalized_words(text).iter().fold(empty, |all, word| all.with_word(word)),
    }
}

/// Adds the end of a date or phone, which every way of typing it has.
fn with_value(signature: Signature, text: &str) -> Signature {
    signature.with_value(suffix(text, PHONE_DIGITS_MIN))
}

/// Whether two patients are probably one: their names agree, and they share a phone or their dates
/// of birth do not differ.
pub(super) fn are_alike(one: &v1::PersonDetails, other: &v1::PersonDetails) -> bool {
    let shares_phone = !one.phone.is_empty() && one.phone == other.phone;
    (shares_phone || !differ(&one.birth_date, &other.birth_date))
        && names_agree(&one.full_name, &other.full_name)
}

/// Whether one name contains the other, despite abbreviations and typos.
pub(super) fn names_agree(one: &str, other: &str) -> bool {
    let contains = |name: &str, part: &str| Query::for_name(part).name_distance(name).is_some();
    contains(one, other) || contains(other, one)
}

/// Parses "2423", "#2423" or "Folio 2423".
pub(super) fn parse_folio(text: &str) -> Option<u64> {
    match &normalized_words(text)[..] {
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

fn is_number(word: &str) -> bool {
    word.bytes().all(|byte| byte.is_ascii_digit())
}

fn suffix(text: &str, bytes: usize) -> &str {
    text.get(text.len().saturating_sub(bytes)..).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::convert::details;

    fn patient(name: &str, birth_date: &str) -> v1::PersonDetails {
        v1::PersonDetails {
            full_name: name.into(),
            birth_date: birth_date.into(),
            ..Default::default()
        }
    }

    #[test]
    fn query_tolerates_accents_order_and_one_typo() {
        let mut stored = patient("María-José Núñez Ejemplo", "1985-03-07");
        stored.phone = "+529511234567".into();
        let cases = [
            ("nunez MARIA", Some(0)),
            ("jos ejem", Some(2)),
            ("NÚÑ", Some(1)),
            ("nunes", Some(10)),
            ("ejmeplo", Some(10)),
            ("jemplo marria", Some(20)),
            ("7/3/85", Some(0)),
            ("nunez, 07-03-1985", Some(0)),
            ("1985-03-07", Some(0)),
            ("+52 1 (951) 123-4567", Some(0)),
            ("maria 123 4567", Some(0)),
            ("ez", None),
            ("nones", None),
            ("nunez nunez", None),
            ("maria prueba", None),
            ("maria 3/7/1985", None),
            ("4567", None),
        ];
        for (text, expected) in cases {
            let query = Query::parse(text);
            assert_eq!(query.distance(&stored), expected, "{text}");

            let field = query.scanned_field();
            let passes = query.may_match(signature(field, details::text(&stored, field)));
            assert!(passes || expected.is_none(), "the signature rejects {text}");
        }
    }

    #[test]
    fn namesakes_are_alike_unless_born_on_different_days() {
        let stored = patient("Ana Núñez Ejemplo", "1985-03-07");
        let cases = [
            ("NUNES EJEMPLO ANA", "1985-03-07", true),
            ("Ana Núñez", "", true),
            ("Ana Luz Núñez Ejemplo", "1985-03-07", true),
            ("Ana Núñez Ejemplo", "2010-03-07", false),
            ("Eva Núñez Ejemplo", "1985-03-07", false),
        ];
        for (name, birth_date, expected) in cases {
            assert_eq!(are_alike(&patient(name, birth_date), &stored), expected, "{name}");
        }
    }
}
