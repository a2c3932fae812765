//! Texts that a spreadsheet would take for a formula.
//!
//! In CSV nothing tells a text from a formula but its first character, so an apostrophe is written
//! before such a text. Reading takes it away again, and every text comes back as it was.

use std::borrow::Cow;

/// A text as a cell of CSV in which no spreadsheet computes.
#[must_use]
pub fn guarded(text: &str) -> Cow<'_, str> {
    if is_formula(text) { Cow::Owned(format!("'{text}")) } else { Cow::Borrowed(text) }
}

/// The text of a cell that [`guarded`] wrote; any other as it is.
#[must_use]
pub fn unguarded(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|text| is_formula(text)).unwrap_or(cell)
}

/// Whether a text would be computed, now or once its apostrophe is gone. A number alone is none,
/// nor is the name of an option, `--data`, which programs look for.
fn is_formula(text: &str) -> bool {
    let bare = text.trim_start_matches('\'');
    let is_number = || bare.parse::<f64>().is_ok_and(f64::is_finite);
    let is_name = |name: &str| name.bytes().all(|one| one.is_ascii_lowercase() || one == b'-');
    let is_option = || bare.strip_prefix("--").is_some_and(is_name);
    let begins = bare.starts_with(['=', '+', '-', '@', '\t', '\r']);
    bare.len() > 1 && begins && !is_number() && !is_option()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_never_computed_and_comes_back() {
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
            assert_eq!(guarded(text), cell);
            assert_eq!(unguarded(cell), text);
        }
    }
}
