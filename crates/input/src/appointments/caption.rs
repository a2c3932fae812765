//! Finds the day and the practitioner in a tab's name, a title or a subheading.

use super::clinic::{Clinic, TITLES, only, words};
use crate::normalize::normalize;
use crate::values::date::MONTHS;
use crate::values::weekdays::weekday_by_prefix;

/// Words that say nothing about whose appointments follow.
#[rustfmt::skip]
const NEUTRAL_WORDS: [&str; 36] = [
    "AGENDA", "AGENDAS", "CITA", "CITAS", "CONSULTA", "CONSULTAS", "EXTERNA", "HOJA", "SHEET",
    "DATOS", "DATA", "LISTA", "LIBRO", "PACIENTES", "APPOINTMENTS", "SEMANA", "SEM", "MES", "DIA",
    "FECHA", "AL", "EL", "TURNO", "MAT", "MATUTINO", "VESP", "VESPERTINO", "MANANA", "TARDE",
    "COPIA", "MEDICO", "MEDICA", "TABLA", "DE", "DEL", "LA",
];

/// The words before the number of a room, which is not a day.
const ROOM_WORDS: [&str; 4] = ["CONSULTORIO", "CONS", "SALA", "HOJA"];

/// A short text above or about some rows.
pub(super) struct Caption {
    words: Vec<String>,
}

/// Whose appointments a caption announces.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Owner {
    Unstated,
    Practitioner(u32),
    /// The resource name of a service.
    Service(String),
    /// A name that fits nobody, or several.
    Unknown(String),
}

impl Caption {
    pub fn new(text: &str) -> Self {
        Self { words: normalize(text).split_whitespace().map(str::to_owned).collect() }
    }

    /// Returns the year, if it has exactly one.
    pub fn year(&self) -> Option<i32> {
        let mut years = Vec::from_iter(self.words.iter().filter(|word| is_year(word)));
        years.dedup();
        only(years.into_iter())?.parse().ok()
    }

    /// Returns the words of the day that it names. They may be no valid date, as in `LUNES 11` or
    /// `4 AL 8 ENERO`, but then the rows below do not belong to an earlier caption's day either.
    pub fn date(&self) -> Option<String> {
        let mut found = Vec::new();
        let mut previous = "";
        for word in &self.words {
            let is_name = TITLES.contains(&previous) || ROOM_WORDS.contains(&previous);
            if !is_name && (is_date_word(word) || word == "AL") {
                found.push(word.as_str());
            }
            previous = word;
        }

        let days = found.iter().filter(|word| is_day_number(word)).count();
        let has_month = found.iter().any(|word| is_month(word));
        let has_weekday = found.iter().any(|word| is_weekday(word));
        (has_weekday || days >= 2 || days == 1 && has_month).then(|| found.join(" "))
    }

    /// Whether it says nothing but a date or neutral words.
    pub fn is_neutral(&self) -> bool {
        self.words.iter().all(|word| is_neutral(word))
    }

    /// Returns its normalised words.
    pub fn text(&self) -> String {
        self.words.join(" ")
    }

    /// Whether it has only a date and neutral words, or starts with a practitioner's title.
    pub fn is_subheading(&self) -> bool {
        let first = self.words.iter().find(|word| !is_neutral(word));
        first.map_or_else(|| self.date().is_some(), |word| TITLES.contains(&word.as_str()))
    }

    /// Returns the practitioner who follows a title such as `Dra.` Other words may be the clinic's
    /// name, which is often a person's.
    pub fn titled_owner(&self, clinic: &Clinic) -> Owner {
        let title = self.words.iter().rposition(|word| TITLES.contains(&word.as_str()));
        let Some(title) = title.filter(|_| !self.is_facility_name()) else {
            return Owner::Unstated;
        };

        let is_kept = |word: &&String| !is_neutral(word) || clinic.is_practitioners_word(word);
        let name = Vec::from_iter(self.words[title + 1..].iter().filter(is_kept).cloned());
        match practitioner(&name, clinic) {
            _ if name.is_empty() => Owner::Unstated,
            Some(number) => Owner::Practitioner(number),
            None => Owner::Unknown(self.words[title..].join(" ")),
        }
    }

    /// Returns the owner of a tab or column, whose whole name says who that is.
    pub fn owner(&self, clinic: &Clinic) -> Owner {
        let titled = self.titled_owner(clinic);
        if titled != Owner::Unstated {
            return titled;
        }

        let text = self.words.join(" ");
        let name = Vec::from_iter(self.words.iter().filter(|word| !is_neutral(word)).cloned());
        if let Some(number) = practitioner(&name, clinic) {
            return Owner::Practitioner(number);
        }
        if let Some(service) = clinic.service(&text).or_else(|| clinic.service(&name.join(" "))) {
            return Owner::Service(service.to_owned());
        }

        // `JULIO` may be a month or a doctor.
        let may_be_name = |word: &String| is_month(word) && clinic.is_practitioners_word(word);
        if name.is_empty() && !self.words.iter().any(may_be_name) {
            Owner::Unstated
        } else {
            Owner::Unknown(text)
        }
    }

    /// Whether its last title is part of a name such as `Hospital Dr. Aurelio Valdivieso`.
    fn is_facility_name(&self) -> bool {
        let before_title = self.words.iter().rev().skip_while(|it| !TITLES.contains(&it.as_str()));
        let mut phrase = before_title.skip(1).take_while(|word| {
            !["AGENDA", "CITAS", "MEDICO"].contains(&word.as_str())
                && !TITLES.contains(&word.as_str())
        });
        phrase.any(|word| ["HOSPITAL", "CLINICA", "CENTRO", "UNIDAD"].contains(&word.as_str()))
    }
}

/// Returns the practitioner whom these words name, perhaps beside their service.
fn practitioner(name: &[String], clinic: &Clinic) -> Option<u32> {
    let (own, others): (Vec<_>, Vec<_>) =
        name.iter().cloned().partition(|it| it.len() == 1 || clinic.is_practitioners_word(it));
    let others = others.join(" ");
    let is_explained = words(&others).is_empty()
        || ROOM_WORDS.contains(&others.as_str())
        || clinic.service(&others).is_some();

    let has_word = own.iter().any(|word| word.len() > 1);
    clinic.practitioner(&own.join(" ")).filter(|_| has_word && is_explained)
}

fn is_neutral(word: &str) -> bool {
    let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
    letters.is_empty() || NEUTRAL_WORDS.contains(&letters) || is_date_word(letters)
}

fn is_date_word(word: &str) -> bool {
    is_day_number(word) || is_year(word) || is_month(word) || is_weekday(word)
}

fn is_day_number(word: &str) -> bool {
    word.len() <= 2 && word.parse::<u8>().is_ok()
}

fn is_year(word: &str) -> bool {
    word.len() == 4 && word.starts_with("20") && word.parse::<u16>().is_ok()
}

fn is_month(word: &str) -> bool {
    let is_match = |name: &&str| *name == word || name[..3] == *word;
    word == "SEPT" || MONTHS.iter().any(|names| names.iter().any(is_match))
}

fn is_weekday(word: &str) -> bool {
    word.len() >= 3 && weekday_by_prefix(word).is_some()
}
