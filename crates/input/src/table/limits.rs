//! Size limits of tables.

/// Maximum size of a table, in bytes. The national facility catalogue is about 60 MB, and ten
/// million affiliations are about 600 MB.
pub const TABLE_BYTES_MAX: usize = 1 << 30;

/// Maximum length of a line, in bytes. The national facility catalogue's longest line has about
/// 2,000 bytes, so this leaves ample room. Even 68 cells of the maximum length that a spreadsheet
/// allows would be only twice this limit.
pub const LINE_BYTES_MAX: usize = 1 << 20;

/// Maximum size of a decompressed workbook, in bytes. The national catalogue needs less than a
/// third of this.
pub(super) const WORKBOOK_BYTES_MAX: usize = 512 << 20;

/// Maximum number of cells of an `.ods` or `.xls` workbook, including the empty ones between its
/// values. These formats are loaded whole. The national catalogue has about four million cells.
pub(super) const LOADED_CELLS_MAX: usize = 8_000_000;

/// Maximum number of lines of a file that is loaded whole: a year of a clinic with six doctors.
pub(super) const GRID_LINES_MAX: usize = 50_000;

/// Maximum memory for the lines of such a file, in bytes.
pub(super) const GRID_BYTES_MAX: usize = 32 << 20;

/// The largest accepted compression ratio. Real tables shrink by a factor of 5 to 30.
pub(super) const EXPANSION_RATIO_MAX: usize = 100;

/// Any compressed file may expand to this many bytes, even if that exceeds [`EXPANSION_RATIO_MAX`].
const EXPANSION_BYTES_MIN: usize = 32 << 20;

/// Returns the size in bytes to which a file of `compressed` bytes may expand, capped at
/// `bytes_max`.
pub(super) fn expanded_bytes_max(compressed: usize, bytes_max: usize) -> usize {
    compressed.saturating_mul(EXPANSION_RATIO_MAX).max(EXPANSION_BYTES_MIN).min(bytes_max)
}
