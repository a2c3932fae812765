//! Tracks the subheadings, such as `CANCELADAS`, under which rows may not be appointments.

use super::caption::Caption;
use super::layout::Layout;
use super::marks::{NameKind, name_kind, split_name, withdraws};
use crate::table::TableLine;

/// The doubtful subheading that is in force during the walk over a tab.
#[derive(Default)]
pub(super) struct Section {
    text: Option<String>,
    /// Whether a row has followed it.
    has_rows: bool,
    /// Whether it has days or practitioners under it, so that the next one does not end it.
    is_outer: bool,
}

impl Section {
    /// Returns the section of a whole tab, given its name and titles.
    pub fn of_tab(captions: &[Caption]) -> Self {
        let text = captions.iter().map(Caption::text).find(|text| withdraws(text));
        Self { text, has_rows: false, is_outer: true }
    }

    pub const fn new(text: String) -> Self {
        Self { text: Some(text), has_rows: false, is_outer: false }
    }

    /// Notes a subheading that names a day or a practitioner.
    pub fn add_subheading(&mut self) {
        self.is_outer |= !self.has_rows;
        if !self.is_outer {
            self.text = None;
        }
    }

    /// Notes a row, and returns the subheading that it is under.
    pub fn add_row(&mut self) -> Option<String> {
        self.has_rows = true;
        self.text.clone()
    }
}

/// Whether a line's only text, in this column, announces the rows below it. Otherwise it is a
/// patient without a time, a break, or the rest of a note.
pub(super) fn is_title(line: &TableLine<'_>, column: usize, layout: &Layout) -> bool {
    let text = line.text(column);
    if layout.blocks.iter().all(|block| block.names < column) || Caption::new(&text).is_neutral() {
        return false;
    }

    let is_name = layout.blocks.iter().any(|block| block.names == column);
    match name_kind(&text) {
        NameKind::SlotNote => withdraws(&text),
        NameKind::Person | NameKind::Doubtful if is_name => {
            split_name(&text).0 == text && withdraws(&text)
        }
        NameKind::Person | NameKind::Doubtful => true,
    }
}
