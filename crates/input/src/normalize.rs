//! Text normalisation for comparisons.

/// Normalises text for comparison: converts to upper case, strips accents, and collapses separators
/// to one space. `Núm. de  camas` becomes `NUM DE CAMAS`.
#[must_use]
pub fn normalize(text: &str) -> String {
    let mut normalized = String::with_capacity(text.len());
    for letter in characters::without_accents(text.chars()) {
        if letter.is_ascii_alphanumeric() {
            normalized.push(letter.to_ascii_uppercase());
        } else if !normalized.is_empty() && !normalized.ends_with(' ') {
            normalized.push(' ');
        }
    }
    normalized.truncate(normalized.trim_end().len());
    normalized
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_case_accents_and_separators() {
        for input in [
            "CLAVE DE LA INSTITUCIÓN",
            "clave_de_la_institucion",
            " Clave de la  institución. ",
            "Clave de la institucio\u{301}n",
        ] {
            assert_eq!(normalize(input), "CLAVE DE LA INSTITUCION");
        }
        assert_eq!(normalize("Peñón, Ü."), "PENON U");
        assert_eq!(normalize("“¿?”"), "");
    }
}
