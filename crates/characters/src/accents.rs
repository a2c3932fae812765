//! Removes accents, for comparisons.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Returns the characters without their accents. `ñ` becomes `n`.
pub fn without_accents(text: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    text.nfd().filter(|letter| letter.is_ascii() || !is_combining_mark(*letter))
}

/// Returns a text's words in lower case, without accents or punctuation.
#[must_use]
pub fn folded_words(text: &str) -> Vec<String> {
    let folded: String = without_accents(text.chars()).flat_map(char::to_lowercase).collect();
    folded
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn composed_and_decomposed_accents_fold_alike() {
        for text in ["¿PEÑÓN, Güémez?", "pen\u{303}o\u{301}n  gu\u{308}e\u{301}mez"] {
            assert_eq!(folded_words(text), ["penon", "guemez"]);
        }
    }
}
