//! Limits on the complexity of an appointment book.

use i18n::{Texts, t};

/// Maximum number of questions about one file, including one for each tab and column.
pub(super) const QUESTIONS_MAX: usize = 500;

/// Maximum number of columns of patients in one file, counted again under each heading. A book with
/// a heading for each day and ten doctors side by side has about 2,500 in a year.
pub(super) const PATIENT_COLUMNS_MAX: usize = 5_000;

/// Maximum number of columns of patients side by side.
pub(super) const PATIENT_COLUMNS_PER_HEADING_MAX: usize = 64;

/// Maximum number of notes that one question quotes.
pub(super) const QUOTED_NOTES_MAX: usize = 30;

/// Returns the error for a file that exceeds one of these limits.
pub(super) fn too_complex() -> Texts<String> {
    t!(
        "import-visit-too-complex",
        questions = QUESTIONS_MAX,
        columns = PATIENT_COLUMNS_PER_HEADING_MAX
    )
}
