//! The exchange balance: which institution treated whose patients. Institutions use it to
//! compensate each other.
//!
//! Small counts are suppressed, because a count of two in a state could identify people. Further
//! cells are suppressed so that no small count can be derived from the totals.

use ledger::model::InstitutionCode;
use std::collections::BTreeMap;

/// The smallest non-zero count that is published.
pub const MIN_PUBLISHED_COUNT: u64 = 5;

/// The number of treated patients, keyed by the institution that covers them, the institution that
/// treated them, and the state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TreatmentBalance(BTreeMap<(InstitutionCode, InstitutionCode, u8), u64>);

impl TreatmentBalance {
    /// Counts one patient of `home` who was treated by `treated_by` in a state.
    pub fn add(&mut self, home: InstitutionCode, treated_by: InstitutionCode, state: u8) {
        *self.0.entry((home, treated_by, state)).or_default() += 1;
    }

    /// Returns the total number of treated patients.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.0.values().sum()
    }

    /// Returns the number of patients of `home` treated by `treated_by` in a state.
    fn count(&self, home: InstitutionCode, treated_by: InstitutionCode, state: u8) -> u64 {
        self.0.get(&(home, treated_by, state)).copied().unwrap_or(0)
    }

    /// Returns the publishable tables for each of these states and for their total.
    #[must_use]
    pub fn publishable_tables(
        &self,
        institutions: &[InstitutionCode],
        states: &[u8],
    ) -> PublishedTables {
        let size = [states.len(), institutions.len(), institutions.len()];
        let counts = CountCube::from_counts(size, |[state, home, treated_by]| {
            self.count(institutions[home], institutions[treated_by], states[state])
        });
        PublishedTables::from_counts(&counts)
    }
}

/// A cell of a published table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cell {
    /// The exact count.
    Count(u64),
    /// The count is hidden, either because it is small or because a small count could be derived
    /// from it. The table does not say which reason applies, as that would leak information too.
    Suppressed,
}

/// A cell's index: state, home institution and treating institution. The last position on each axis
/// is the total.
type CellIndex = [usize; 3];

/// Counts with their totals along each of the three axes.
struct CountCube {
    size: CellIndex,
    counts: BTreeMap<CellIndex, u64>,
}

impl CountCube {
    fn from_counts(inner: CellIndex, count: impl Fn(CellIndex) -> u64) -> Self {
        let size = inner.map(|length| length + 1);
        let mut counts: BTreeMap<CellIndex, u64> = BTreeMap::new();
        for at in all_indices(inner) {
            let count = count(at);
            // Add the count to its own cell and to every total that includes it.
            for sums in all_indices([2; 3]) {
                let mut to = at;
                (0..3).filter(|axis| sums[*axis] == 1).for_each(|axis| to[axis] = inner[axis]);
                *counts.entry(to).or_default() += count;
            }
        }
        Self { size, counts }
    }

    /// Returns every line of the cube. A line is a run of cells along one axis, followed by the
    /// cell that holds their total.
    fn lines(&self) -> Vec<Vec<CellIndex>> {
        let along = |axis: usize| {
            let mut across = self.size;
            across[axis] = 1;
            all_indices(across).into_iter().map(move |from| {
                let steps = (0..self.size[axis]).map(move |step| {
                    let mut at = from;
                    at[axis] = step;
                    at
                });
                steps.collect()
            })
        };
        (0..3).flat_map(along).collect()
    }
}

fn all_indices(size: CellIndex) -> Vec<CellIndex> {
    let all = (0..size[0])
        .flat_map(move |a| (0..size[1]).flat_map(move |b| (0..size[2]).map(move |c| [a, b, c])));
    all.collect()
}

/// The publishable tables: one per state and a last one for all states. Each row and column ends
/// with its total.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedTables {
    size: CellIndex,
    cells: BTreeMap<CellIndex, Cell>,
}

impl PublishedTables {
    /// Suppresses small counts. Then suppresses further cells until a reader who knows this rule
    /// cannot derive the small counts from the published values.
    fn from_counts(cube: &CountCube) -> Self {
        let first = cube.counts.iter().map(|(at, count)| match count {
            1..MIN_PUBLISHED_COUNT => (*at, Cell::Suppressed),
            _ => (*at, Cell::Count(*count)),
        });
        let mut published = Self { size: cube.size, cells: first.collect() };
        let lines = cube.lines();
        while let Some(revealed) = published.revealed_cell(cube, &lines) {
            // Suppress one more cell, preferably in a line (a row or column along any axis) that
            // contains the revealed small count. If those are all suppressed, use a line that
            // contains any suppressed cell, because a cell that was suppressed to hide the small
            // count may itself be derivable from another line.
            let is_revealed = |at: &CellIndex| *at == revealed;
            let is_suppressed = |at: &CellIndex| !matches!(published.cells[at], Cell::Count(_));
            let Some(next) = published
                .next_to_suppress(cube, &lines, is_revealed)
                .or_else(|| published.next_to_suppress(cube, &lines, is_suppressed))
            else {
                break;
            };
            published.cells.insert(next, Cell::Suppressed);
        }
        // Publish again any suppressed cell whose exact value a reader could derive from the
        // others.
        for (at, (low, high)) in published.bounds(&lines) {
            if low == high {
                published.cells.insert(at, Cell::Count(low));
            }
        }
        published
    }

    /// Picks the next cell to suppress: the smallest published count in any line (a row or column
    /// along any axis) that has a cell for which `crosses` is true. Zeros are picked last, because
    /// suppressing them hides less.
    fn next_to_suppress(
        &self,
        cube: &CountCube,
        lines: &[Vec<CellIndex>],
        crosses: impl Fn(&CellIndex) -> bool,
    ) -> Option<CellIndex> {
        let lines = lines.iter().filter(|line| line.iter().any(&crosses)).flatten();
        let published = lines.filter(|at| matches!(self.cells[*at], Cell::Count(_)));
        published.min_by_key(|at| (cube.counts[*at] == 0, cube.counts[*at], **at)).copied()
    }

    /// Returns the index of a small count that the published values reveal or nearly reveal,
    /// meaning that its range of possible values is narrower than [`MIN_PUBLISHED_COUNT`].
    fn revealed_cell(&self, cube: &CountCube, lines: &[Vec<CellIndex>]) -> Option<CellIndex> {
        let small = |at: &CellIndex| (1..MIN_PUBLISHED_COUNT).contains(&cube.counts[at]);
        let bounds = self.bounds(lines);
        let mut small = bounds.into_iter().filter(|(at, _)| small(at));
        small.find(|(_, (low, high))| high - low < MIN_PUBLISHED_COUNT).map(|(at, _)| at)
    }

    /// Returns the lowest and highest value that a reader could deduce for each cell. Applies
    /// `tighten_bounds` to all lines until no range changes.
    fn bounds(&self, lines: &[Vec<CellIndex>]) -> BTreeMap<CellIndex, (u64, u64)> {
        const UNBOUNDED: u64 = u32::MAX as u64;
        let first = self.cells.iter().map(|(at, cell)| match cell {
            Cell::Count(count) => (*at, (*count, *count)),
            Cell::Suppressed => (*at, (0, UNBOUNDED)),
        });
        let mut bounds: BTreeMap<CellIndex, (u64, u64)> = first.collect();
        loop {
            let before = bounds.clone();
            lines.iter().for_each(|line| tighten_bounds(&mut bounds, line));
            if before == bounds {
                return bounds;
            }
        }
    }

    /// Returns the table of the state at this index. The index after the last state gives the
    /// total.
    #[must_use]
    pub fn table(&self, state: usize) -> Vec<Vec<Cell>> {
        let [_, rows, columns] = self.size;
        let row = |row| (0..columns).map(|column| self.cells[&[state, row, column]]).collect();
        (0..rows).map(row).collect()
    }
}

/// Tightens the minimum and maximum in `bounds` of each cell in `line` (a row or column along any
/// axis), using the fact that the line's last cell is the sum of the others.
fn tighten_bounds(bounds: &mut BTreeMap<CellIndex, (u64, u64)>, line: &[CellIndex]) {
    let Some((sum, parts)) = line.split_last() else { return };
    let low: u64 = parts.iter().map(|at| bounds[at].0).sum();
    let high: u64 = parts.iter().map(|at| bounds[at].1).sum();
    let (least, most) = bounds[sum];
    let least = least.max(low);
    let most = most.min(high);
    bounds.insert(*sum, (least, most));
    for at in parts {
        let (l, h) = bounds[at];
        // A cell equals the total minus the other cells. Use the ranges that the other cells had
        // before this loop.
        let narrowed = (l.max(least.saturating_sub(high - h)), h.min(most.saturating_sub(low - l)));
        bounds.insert(*at, narrowed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use synthetic::SeededRng;

    fn institution_code(letters: &str) -> InstitutionCode {
        InstitutionCode::parse(letters).expect("three letters")
    }

    #[test]
    fn totals_match_the_added_counts() {
        let mut balance = TreatmentBalance::default();
        let all = [institution_code("IMS"), institution_code("IST")];
        for (home, treated_by, state, times) in
            [(0, 0, 9, 40), (0, 1, 9, 12), (1, 0, 9, 30), (1, 1, 1, 7)]
        {
            (0..times).for_each(|_| balance.add(all[home], all[treated_by], state));
        }
        assert_eq!(balance.total(), 89);
        let published = balance.publishable_tables(&all, &[1, 9]);
        let counts = |rows: [[u64; 3]; 3]| rows.map(|row| row.map(Cell::Count).to_vec()).to_vec();
        assert_eq!(published.table(2), counts([[40, 12, 52], [30, 7, 37], [70, 19, 89]]));
        assert_eq!(published.table(0), counts([[0, 0, 0], [0, 7, 7], [0, 7, 7]]));
        assert_eq!(published.table(1), counts([[40, 12, 52], [30, 0, 30], [70, 12, 82]]));
    }

    /// For each of 40 random 2×2 tables, enumerates every table that would be published with the
    /// same visible values. Each suppressed small count must have at least five possible values,
    /// and at least one of them must not be small.
    #[test]
    fn small_counts_cannot_be_derived() {
        let mut rng = SeededRng::new(1, 1);
        let mut hidden = 0;
        let mut cell = 0;
        let mut samples = Vec::new();
        for _ in 0..40 {
            let numbers = [0; 4].map(|_| u64::from(rng.below(10)));
            let cube = table(numbers);
            let possible: BTreeMap<CellIndex, BTreeSet<u64>> = BTreeMap::new();
            samples.push((numbers, PublishedTables::from_counts(&cube), cube, possible));
        }
        for [a, b, c] in all_indices([16, 16, 16]) {
            for d in 0..16 {
                let tried = table([a, b, c, d].map(|number| number as u64));
                for (_, published, _, possible) in &mut samples {
                    if tried
                        .counts
                        .iter()
                        .all(|(at, count)| cell_allows_count(published.cells[at], *count))
                    {
                        for (at, count) in &tried.counts {
                            possible.entry(*at).or_default().insert(*count);
                        }
                    }
                }
            }
        }
        for (samples, published, cube, possible) in samples {
            for (at, count) in &cube.counts {
                assert!(possible[at].contains(count));
                let small = (1..MIN_PUBLISHED_COUNT).contains(count);
                assert!(!small || possible[at].len() >= 5, "{samples:?} reveals {at:?}");
                assert!(
                    !small || possible[at].iter().any(|may| *may >= MIN_PUBLISHED_COUNT),
                    "{samples:?} {at:?}"
                );
                hidden += u32::from(small);
                cell += u32::from(matches!(published.cells[at], Cell::Count(1..)));
            }
        }
        assert!(hidden > 40 && cell > 40, "{hidden} {cell}");
    }

    fn table(numbers: [u64; 4]) -> CountCube {
        CountCube::from_counts([1, 2, 2], |[_, row, column]| numbers[2 * row + column])
    }

    fn cell_allows_count(cell: Cell, count: u64) -> bool {
        cell == Cell::Count(count) || cell == Cell::Suppressed
    }

    /// Suppression also works, and is fast enough, for nationwide tables.
    #[test]
    fn nationwide_tables_are_suppressed() {
        let mut rng = SeededRng::new(2, 2);
        let samples: BTreeMap<CellIndex, u64> =
            all_indices([32, 3, 3]).into_iter().map(|at| (at, rng.below(60).into())).collect();
        let cube = CountCube::from_counts([32, 3, 3], |at| samples[&at]);
        let published = PublishedTables::from_counts(&cube);
        assert_eq!(published.revealed_cell(&cube, &cube.lines()), None);
        let cell = published.cells.values().filter(|cell| matches!(cell, Cell::Count(_)));
        assert!(cell.count() > 300, "most cells are published");
    }
}
