//! Text normalisation for comparisons.

use unicode_normalization::char::{decompose_canonical, is_combining_mark};

/// Normalises text for comparison: converts to upper case, strips accents, and collapses separators
/// to one space. `Núm. de  camas` becomes `NUM DE CAMAS`.
#[must_use]
pub fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut add = |letter: char| {
        if letter.is_ascii_alphanumeric() {
            plain.push(letter.to_ascii_uppercase());
        } else if !is_combining_mark(letter) && !plain.is_empty() && !plain.ends_with(' ') {
            plain.push(' ');
        }
    };
    for letter in text.chars() {
        match letter.is_ascii() {
            true => add(letter),
            false => decompose_canonical(letter, &mut add),
        }
    }
    plain.truncate(plain.trim_end().len());
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_case_accents_and_separators() {
        for written in [
            "CLAVE DE LA INSTITUCIÓN",
            "clave_de_la_institucion",
            " Clave de la  institución. ",
            "Clave de la institucio\u{301}n",
        ] {
            assert_eq!(plain(written), "CLAVE DE LA INSTITUCION");
        }
        assert_eq!(plain("Peñón, Ü."), "PENON U");
        assert_eq!(plain("“¿?”"), "");
    }
}
