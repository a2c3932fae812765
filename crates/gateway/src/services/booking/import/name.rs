//! Compares names as clerks type them. No comparison here decides whose record a booking joins.

use notifications::text::normalized_words;

/// The customary abbreviations. Other short words, such as `Luz` and `Flor`, are names.
const ABBREVIATIONS: [(&str, &str); 10] = [
    ("fco", "francisco"),
    ("fdez", "fernandez"),
    ("glez", "gonzalez"),
    ("gpe", "guadalupe"),
    ("gtz", "gutierrez"),
    ("hdez", "hernandez"),
    ("hdz", "hernandez"),
    ("ma", "maria"),
    ("mtz", "martinez"),
    ("rdz", "rodriguez"),
];

/// Words that do not tell names apart.
const PARTICLES: [&str; 8] = ["de", "del", "la", "las", "los", "y", "sr", "sra"];

/// A name's sorted words, with one spelling for letters that sound alike.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Name(Vec<String>);

impl Name {
    pub fn new(text: &str) -> Self {
        let mut words = normalized_words(text);
        words.retain(|word| !PARTICLES.contains(&word.as_str()));
        for word in &mut words {
            let known = ABBREVIATIONS.iter().find(|(short, _)| *short == word.as_str());
            let full = known.map_or(word.as_str(), |(_, full)| *full);
            *word = full.replace('z', "s").replace('v', "b").replace('y', "i");
        }

        words.sort_unstable();
        Self(words)
    }

    /// Whether one name is the other with words left out or abbreviated. A typo is not tolerated,
    /// because the names of siblings can differ in one letter.
    pub fn fits(&self, other: &Self) -> bool {
        self.shared_words(other) == self.0.len().min(other.0.len())
    }

    /// Counts the words that both names have, in full or as an initial.
    pub fn shared_words(&self, other: &Self) -> usize {
        let mut own: Vec<_> = self.0.iter().collect();
        let mut others: Vec<_> = other.0.iter().collect();
        for allows_initial in [false, true] {
            own.retain(|word| {
                let found = others.iter().position(|it| {
                    it == word || allows_initial && (is_initial(it, word) || is_initial(word, it))
                });
                found.map(|index| others.remove(index)).is_none()
            });
        }
        self.0.len() - own.len()
    }
}

fn is_initial(letter: &str, word: &str) -> bool {
    letter.len() == 1 && word.starts_with(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn abbreviated_name_fits_but_a_siblings_does_not() {
        let stored = Name::new("María de la Luz Hernández Muestra");
        for (typed, expected) in [
            ("MUESTRA HERNANDES, MARIA LUZ", true),
            ("Ma. Luz Hdez. M.", true),
            ("Luz Hernández", true),
            ("Mario Hernández Muestra", false),
            ("Luis Hernández Muestra", false),
        ] {
            assert_eq!(Name::new(typed).fits(&stored), expected, "{typed}");
        }
    }
}
