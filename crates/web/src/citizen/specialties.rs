//! Finds a specialty by its name, or by an everyday word such as "corazón".

use api::Order as _;
use api::convert::service::is_study;
use api::v1::Specialty;
use i18n::{Localize, t};
use input::normalize::normalize;
use output::Cell;
use output::tables::labels;
use std::cmp::Reverse;

/// The most common specialties, listed first.
pub const COMMON: [Specialty; 5] = [
    Specialty::FamilyMedicine,
    Specialty::GeneralPractice,
    Specialty::Paediatrics,
    Specialty::GynaecologyObstetrics,
    Specialty::Dentistry,
];

/// Returns every specialty that has consultations.
pub fn all() -> impl Iterator<Item = Specialty> {
    let numbers = (1..=i32::from(u8::MAX)).filter(|number| !is_study(*number));
    numbers.filter_map(|number| Specialty::try_from(number).ok())
}

/// Returns the everyday words for what a specialty treats.
pub fn everyday_words(language: &impl Localize, specialty: Specialty) -> Option<&'static str> {
    let code = specialty.as_str_name().strip_prefix("SPECIALTY_")?;
    let mut entries = t!(language, "web-citizen-specialty-words").split(';');
    entries.find_map(|entry| entry.trim().strip_prefix(code)?.strip_prefix(": "))
}

/// Returns the specialties that match any word of `text`, those that match the most first.
pub fn search(language: &impl Localize, text: &str) -> Vec<Specialty> {
    let text = normalize(text);
    let ignored = normalize(t!(language, "web-citizen-specialty-ignored-words"));
    let is_meaningful = |word: &&str| word.len() > 2 && ignored.split(' ').all(|it| it != *word);
    let stems: Vec<_> = text.split(' ').filter(is_meaningful).map(stem).collect();

    let score = |specialty: Specialty| {
        let Cell::Label { names, .. } = labels::specialty(specialty.into()) else { return 0 };
        let texts = [Some(language.localize(names)), everyday_words(language, specialty)];
        let known = Vec::from_iter(texts.into_iter().flatten().map(normalize)).join(" ");
        stems.iter().filter(|stem| known.split(' ').any(|word| word.starts_with(**stem))).count()
    };
    let mut found: Vec<_> = all().filter(|specialty| score(*specialty) > 0).collect();
    found.order_by_key(|specialty| Reverse(score(*specialty)));
    found
}

/// Drops the ending that marks number and gender, so that "cardióloga" finds "cardiología".
fn stem(word: &str) -> &str {
    &word[..word.trim_end_matches(['S', 'A', 'E', 'O']).len().max(3)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Language::{En, Es};

    #[test]
    fn everyday_words_find_the_specialty() {
        for (text, expected) in [
            ("CARDIOLOGA", Specialty::Cardiology),
            ("para mi niña", Specialty::Paediatrics),
            ("corazon de niños", Specialty::PaediatricCardiology),
        ] {
            assert_eq!(search(&Es, text)[0], expected, "{text}");
        }
        assert_eq!(search(&Es, "¿de la? 心"), []);
        assert!(all().all(|it| everyday_words(&Es, it).and(everyday_words(&En, it)).is_some()));
    }
}
