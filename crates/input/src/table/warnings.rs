//! Warnings about what a parser skipped or assumed in a file that it accepted.

use super::cell::excerpt;
use i18n::{Texts, t};

/// Maximum number of warnings shown for one file. The rest are only counted.
const SHOWN_WARNINGS_MAX: usize = 50;

/// Maximum number of names listed in one warning. The rest are only counted.
const LISTED_NAMES_MAX: usize = 16;

/// The warnings about one file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[must_use = "the user must see what was not read"]
pub struct Warnings {
    shown: Vec<Texts<String>>,
    omitted: usize,
}

impl Warnings {
    /// Adds a warning, unless it is already there.
    pub fn add(&mut self, warning: impl Into<Texts<String>>) {
        let warning = warning.into();
        if self.shown.contains(&warning) {
            return;
        }
        if self.shown.len() < SHOWN_WARNINGS_MAX {
            self.shown.push(warning)
        } else {
            self.omitted += 1
        }
    }

    /// Adds a warning about one line.
    pub fn add_at(&mut self, line: u64, texts: Texts<String>) {
        self.add(t!("import-line-detail", line, detail = texts));
    }

    /// Inserts the warnings in `first`, which concern the whole table, before the existing warnings
    /// about single lines.
    pub fn prepend(&mut self, first: Self) {
        self.shown.splice(..0, first.shown);
        self.omitted += first.omitted;
    }

    /// Warns of the columns that are not read, if there are any.
    pub fn add_unread_columns(&mut self, headings: &[String]) {
        if let Some(texts) = quoted_list(headings) {
            self.add(t!("import-columns-not-read", columns = texts));
        }
    }

    /// Warns of the sheets that have the same columns as the one that was read, if there are any.
    pub(super) fn add_skipped_sheets(&mut self, chosen: &str, skipped: &[String]) {
        if let Some(texts) = quoted_list(skipped) {
            let chosen = excerpt(chosen);
            self.add(t!("import-sheets-skipped", chosen = format!("{chosen:?}"), others = texts));
        }
    }

    /// Returns the text of each warning, followed by the number of omitted warnings, if any.
    #[must_use]
    pub fn texts(&self) -> Vec<Texts<String>> {
        let omitted = self.omitted;
        let more = t!("import-omitted-more", omitted);
        self.shown.iter().cloned().chain((omitted > 0).then_some(more)).collect()
    }

    /// The English warnings, one on each line.
    #[cfg(test)]
    pub(crate) fn to_english_text(&self) -> String {
        self.texts().into_iter().map(|text| text.en).collect::<Vec<_>>().join("\n")
    }
}

/// Formats `names` as a quoted list, with control characters escaped. Returns `None` if there are
/// no names.
fn quoted_list(names: &[String]) -> Option<Texts<String>> {
    let quoted = names.iter().take(LISTED_NAMES_MAX).map(|name| format!("{:?}", excerpt(name)));
    let shown = Vec::from_iter(quoted).join(", ");

    match names.len().saturating_sub(LISTED_NAMES_MAX) {
        _ if names.is_empty() => None,
        0 => Some(Texts::from_fn(|_| shown.clone())),
        more => Some(t!("import-shown-more", shown, more)),
    }
}
