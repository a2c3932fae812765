//! Size limits of tables.

/// Bytes of a table. The whole national catalogue is about 60 MB, ten million affiliations 600.
pub const TABLE_BYTES_MAX: usize = 1 << 30;

/// Bytes of a line: 68 cells as long as a spreadsheet lets them be would be twice as many, and the
/// longest line of the catalogue has two thousand.
pub const LINE_BYTES_MAX: usize = 1 << 20;

/// Bytes of a decompressed workbook. The national catalogue needs less than a third.
pub(super) const WORKBOOK_BYTES_MAX: usize = 512 << 20;

/// Cells of an `.ods` or `.xls` workbook, including the empty ones between its values. These
/// formats are loaded whole. The national catalogue has about four million cells.
pub(super) const LOADED_CELLS_MAX: usize = 8_000_000;

/// The largest accepted compression ratio. Real tables shrink by a factor of 5 to 30.
pub(super) const EXPANSION_MAX: usize = 100;

/// Bytes to which any compressed file may expand, whatever its ratio.
const EXPANSION_BYTES_MIN: usize = 32 << 20;

/// The bytes to which a compressed file of this size may expand, up to `bytes_max`.
pub(super) fn expanded_bytes_max(compressed: usize, bytes_max: usize) -> usize {
    compressed.saturating_mul(EXPANSION_MAX).max(EXPANSION_BYTES_MIN).min(bytes_max)
}
