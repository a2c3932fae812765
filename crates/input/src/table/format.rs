//! What a workbook records about a cell besides its text.

use calamine::Style;

/// The format of one cell.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CellFormat {
    /// Whether it continues a merged cell from a row above.
    pub is_merged: bool,
    /// Whether all its text is struck through. Only `.xlsx` workbooks report this.
    pub is_struck: bool,
    /// Whether the spreadsheet stored it as a date or time, and not as text.
    pub is_date: bool,
    /// Whether the spreadsheet shows its time with a.m. or p.m.
    pub is_twelve_hour: bool,
}

impl CellFormat {
    pub const PLAIN: Self =
        Self { is_merged: false, is_struck: false, is_date: false, is_twelve_hour: false };

    pub(super) fn from_style(style: &Style) -> Self {
        let code = style.number_format.as_ref().map(|it| it.format_code.to_ascii_uppercase());
        Self {
            is_struck: style.font.as_ref().is_some_and(|font| font.strikethrough),
            is_twelve_hour: code.is_some_and(|it| it.contains("AM/PM") || it.contains("A/P")),
            ..Self::PLAIN
        }
    }
}
