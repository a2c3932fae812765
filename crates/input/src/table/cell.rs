//! Cleans cell text of the artefacts that spreadsheets and databases add.

use api_columns::unescape_formula;
use identity::limits::CURP_CHARACTERS;
use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;

/// Markers that programs write for a missing value.
const NULL_MARKERS: [&str; 6] = ["NULL", "None", "NaN", "<NA>", "N/A", "\\N"];

/// Maximum number of characters of a cell quoted in a message.
const EXCERPT_CHARACTERS_MAX: usize = 80;

/// Whether a cell holds the result of a failed formula, such as `#REF!`, `#¡VALOR!` or `#N/A`, or
/// the `####` of a column that was too narrow.
pub(super) fn is_formula_error(cell: &str) -> bool {
    let Some(name) = cell.trim().strip_prefix('#') else { return false };
    let is_code = name.ends_with(['!', '?']) && !name.contains(char::is_lowercase);
    is_code || ["N/A", "N/D"].contains(&name) || name.starts_with("##")
}

/// Returns the start of a cell, to quote in a message. A cell with a CURP (national ID) is masked:
/// in a file without headings, an error would quote the first person's row as the heading.
pub(crate) fn excerpt(cell: &str) -> String {
    let text: String = cell.trim().chars().take(EXCERPT_CHARACTERS_MAX).collect();
    let is_curp = |word: &str| {
        word.len() == CURP_CHARACTERS && word.as_bytes()[4..10].iter().all(u8::is_ascii_digit)
    };
    let mut words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
    if words.any(is_curp) { "…".to_owned() } else { text }
}

/// Cleans a cell: trims whitespace, replaces line breaks with spaces, and composes accents (NFC).
/// `7.0` becomes 7, `="07"` becomes 07, and `NULL` becomes empty.
pub(super) fn clean(cell: &str) -> Cow<'_, str> {
    let is_blank = |letter: char| {
        letter.is_whitespace() || matches!(letter, '\0' | '\u{200b}'..='\u{200f}' | '\u{feff}')
    };
    let bare = cell.trim_matches(is_blank);
    // Unwrap `="07"`, a form that exports use to make spreadsheets keep leading zeros.
    let quoted = bare.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    let bare = quoted.unwrap_or_else(|| unescape_formula(bare));
    if NULL_MARKERS.iter().any(|marker| bare.eq_ignore_ascii_case(marker)) {
        return Cow::Borrowed("");
    }
    let is_break = |letter: char| letter != ' ' && letter.is_whitespace();
    if bare.is_ascii() && !bare.contains(is_break) {
        return normalize_number(bare);
    }
    let composed: String = bare.nfc().collect();
    let parts = composed.split(is_break).map(str::trim).filter(|part| !part.is_empty());
    Cow::Owned(parts.collect::<Vec<_>>().join(" "))
}

/// Removes zero decimals from a whole number and expands exponents such as `9.515153181E9`. Other
/// text is unchanged, including an exponent form that has lost digits.
fn normalize_number(text: &str) -> Cow<'_, str> {
    let digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let Some((whole, decimals)) = text.split_once('.') else { return Cow::Borrowed(text) };
    if !digits(whole.strip_prefix('-').unwrap_or(whole)) {
        return Cow::Borrowed(text);
    }
    if digits(decimals) && decimals.bytes().all(|byte| byte == b'0') {
        return Cow::Borrowed(whole);
    }
    let expanded = || {
        let (decimals, exponent) = decimals.split_once(['E', 'e'])?;
        let exponent: i32 = exponent.parse().ok()?;
        let is_whole = digits(decimals) && usize::try_from(exponent).unwrap_or(0) <= decimals.len();
        is_whole.then(|| text.parse().ok().map(format_decimal))?
    };
    expanded().map_or(Cow::Borrowed(text), Cow::Owned)
}

/// Formats a number as spreadsheets do: 15 significant digits and no exponent.
pub(super) fn format_decimal(number: f64) -> String {
    format!("{number:.14e}").parse().unwrap_or(number).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cleaning_removes_export_artefacts() {
        #[track_caller]
        fn assert_cleans_to(cell: &str, expected: &str) {
            assert_eq!(clean(cell), expected, "{cell:?}");
        }
        assert_cleans_to(" \u{feff}HOSPITAL  GENERAL\u{a0}\0", "HOSPITAL  GENERAL");
        assert_cleans_to("HOSPITAL GENERAL \r\nYAJALÓN", "HOSPITAL GENERAL YAJALÓN");
        assert_cleans_to("Clínica\u{a0}Uno", "Clínica Uno");
        assert_cleans_to("Cli\u{301}nica", "Clínica");
        assert_cleans_to("=\"07\"", "07");
        assert_cleans_to("'=1+1", "=1+1");
        assert_cleans_to("'20 de Noviembre'", "'20 de Noviembre'");
        for marker in ["null", "NaN", "n/a", " \t"] {
            assert_cleans_to(marker, "");
        }
    }

    #[test]
    fn formula_errors_are_recognised_in_both_languages() {
        for cell in ["#REF!", "#¡REF!", "#DIV/0!", "#¿NOMBRE?", "#N/A", " #N/D ", "#####"] {
            assert!(is_formula_error(cell), "{cell}");
        }
        for cell in ["", "#", "#12", "Calle 5 #3", "#hola!"] {
            assert!(!is_formula_error(cell), "{cell}");
        }
    }

    #[test]
    fn numbers_are_normalised() {
        #[track_caller]
        fn assert_cleans_to(cell: &str, expected: &str) {
            assert_eq!(clean(cell), expected, "{cell:?}");
        }
        assert_cleans_to("7.0", "7");
        assert_cleans_to("-7.00", "-7");
        assert_cleans_to("9196740224.0", "9196740224");
        assert_cleans_to("9.196740224E+09", "9196740224");
        assert_cleans_to("1.7061234e1", "17.061234");
        // This number has lost its last digits, so it is not expanded.
        assert_cleans_to("9.19674E+09", "9.19674E+09");
        for text in ["07", "1.20", "1.0.0", ".0", "UNIDAD 2.0", "1e5", "-", "."] {
            assert_cleans_to(text, text);
        }
        assert_eq!(format_decimal(-92.1 + 1e-14), "-92.1");
        assert_eq!(format_decimal(9_196_740_224.0), "9196740224");
    }
}
