//! Compares names as clerks type them. No comparison here decides whose record a booking joins.

use notifications::text::normalized_words;

/// The longest abbreviation of a name, such as `Hdez`.
const ABBREVIATION_LETTERS_MAX: usize = 4;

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
            *word = word.replace('z', "s").replace('v', "b").replace('y', "i");
        }

        words.sort_unstable();
        Self(words)
    }

    /// Whether one name is the other with words left out or abbreviated. A typo is not tolerated,
    /// because the names of siblings can differ in one letter.
    pub fn fits(&self, other: &Self) -> bool {
        self.shared_words(other) == self.0.len().min(other.0.len())
    }

    /// Counts the words that both names have, in full or abbreviated.
    pub fn shared_words(&self, other: &Self) -> usize {
        let mut own: Vec<_> = self.0.iter().collect();
        let mut others: Vec<_> = other.0.iter().collect();
        for allows_abbreviation in [false, true] {
            own.retain(|word| {
                let found = others.iter().position(|it| {
                    it == word
                        || allows_abbreviation && (abbreviates(it, word) || abbreviates(word, it))
                });
                found.map(|index| others.remove(index)).is_none()
            });
        }
        self.0.len() - own.len()
    }
}

/// Whether a short word has some of a longer one's letters. A word with two vowels is a name.
fn abbreviates(short: &str, long: &str) -> bool {
    let mut letters = long.chars();
    short.len() <= ABBREVIATION_LETTERS_MAX
        && short.matches(['a', 'e', 'i', 'o', 'u']).count() < 2
        && short.chars().next() == long.chars().next()
        && short.chars().all(|letter| letters.any(|it| it == letter))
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
            ("Mara Hernández Muestra", false),
        ] {
            assert_eq!(Name::new(typed).fits(&stored), expected, "{typed}");
        }
    }
}
