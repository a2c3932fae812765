//! Protection against CSV formula injection.
//!
//! Spreadsheets recognise a formula by its first character, so such text is prefixed with an
//! apostrophe. Reading removes the prefix, so every text round-trips.

use std::borrow::Cow;

/// Escapes text so that spreadsheets do not evaluate it as a formula.
#[must_use]
pub fn escape_formula(text: &str) -> Cow<'_, str> {
    if is_formula(text) { Cow::Owned(format!("'{text}")) } else { Cow::Borrowed(text) }
}

/// Reverses [`escape_formula`]. Other text is returned unchanged.
#[must_use]
pub fn unescape_formula(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|text| is_formula(text)).unwrap_or(cell)
}

/// Returns whether a spreadsheet would evaluate the text as a formula, either as it is or after its
/// leading apostrophes are removed. Plain numbers are exempt. So are option names such as `--data`,
/// because programs search the output for them.
fn is_formula(text: &str) -> bool {
    let bare = text.trim_start_matches('\'');
    let is_number = || bare.parse::<f64>().is_ok_and(f64::is_finite);
    let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    let is_option = || bare.strip_prefix("--").is_some_and(is_name);
    let has_formula_prefix = bare.starts_with(['=', '+', '-', '@', '\t', '\r']);
    bare.len() > 1 && has_formula_prefix && !is_number() && !is_option()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_are_escaped_and_round_trip() {
        for (text, cell) in [
            ("=1+1", "'=1+1"),
            ("@SUM(A1)", "'@SUM(A1)"),
            ("-1+1", "'-1+1"),
            ("'=1+1", "''=1+1"),
            ("-99.13", "-99.13"),
            ("+5", "+5"),
            ("-", "-"),
            ("--data", "--data"),
            ("--SUM(A1)", "'--SUM(A1)"),
            ("'20 de Noviembre'", "'20 de Noviembre'"),
            ("", ""),
        ] {
            assert_eq!(escape_formula(text), cell);
            assert_eq!(unescape_formula(cell), text);
        }
    }
}
