//! The exchange balance: which institution treated whose patients. Institutions use it to
//! compensate each other.
//!
//! Small counts are suppressed, because a count of two in a state could identify people. Further
//! cells are suppressed so that no small count can be derived from the totals.

use ledger::model::InstitutionCode;
use std::collections::BTreeMap;

/// The smallest non-zero count that is published.
pub const SMALLEST: u64 = 5;

/// Patient counts by home institution, treating institution and state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Balance(BTreeMap<(InstitutionCode, InstitutionCode, u8), u64>);

impl Balance {
    /// Counts one patient of `home` who was treated by `by` in a state.
    pub fn add(&mut self, home: InstitutionCode, by: InstitutionCode, state: u8) {
        *self.0.entry((home, by, state)).or_default() += 1;
    }

    /// Returns the total number of treated patients.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.0.values().sum()
    }

    /// Returns the number of patients of `home` treated by `by` in a state.
    fn count(&self, home: InstitutionCode, by: InstitutionCode, state: u8) -> u64 {
        self.0.get(&(home, by, state)).copied().unwrap_or(0)
    }

    /// Returns the publishable tables for each of these states and for their total.
    #[must_use]
    pub fn published(&self, institutions: &[InstitutionCode], states: &[u8]) -> Published {
        let size = [states.len(), institutions.len(), institutions.len()];
        let counts = Counted::of(size, |[state, home, by]| {
            self.count(institutions[home], institutions[by], states[state])
        });
        Published::of(&counts)
    }
}

/// A cell of a published table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shown {
    /// The exact count.
    Count(u64),
    /// Hidden, either because it is small or because it would reveal a small count. Which of the
    /// two is not shown, as that would leak information too.
    Suppressed,
}

/// A cell's index: state, home institution and treating institution. The last position on each axis
/// is the total.
type At = [usize; 3];

/// Counts with their totals along each of the three axes.
struct Counted {
    size: At,
    counts: BTreeMap<At, u64>,
}

impl Counted {
    fn of(inner: At, count: impl Fn(At) -> u64) -> Self {
        let size = inner.map(|length| length + 1);
        let mut counts: BTreeMap<At, u64> = BTreeMap::new();
        for at in every(inner) {
            let count = count(at);
            // Add the count to its own cell and to every total that includes it.
            for sums in every([2; 3]) {
                let mut to = at;
                (0..3).filter(|axis| sums[*axis] == 1).for_each(|axis| to[axis] = inner[axis]);
                *counts.entry(to).or_default() += count;
            }
        }
        Self { size, counts }
    }

    /// Returns every line along each axis: its cells, followed by their total.
    fn lines(&self) -> Vec<Vec<At>> {
        let along = |axis: usize| {
            let mut across = self.size;
            across[axis] = 1;
            every(across).into_iter().map(move |from| {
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

fn every(size: At) -> Vec<At> {
    let all = (0..size[0])
        .flat_map(move |a| (0..size[1]).flat_map(move |b| (0..size[2]).map(move |c| [a, b, c])));
    all.collect()
}

/// The publishable tables: one per state and a last one for all states. Each row and column ends
/// with its total.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Published {
    size: At,
    shown: BTreeMap<At, Shown>,
}

impl Published {
    /// Suppresses small counts, and then enough other cells that they cannot be derived from this
    /// rule and the published values.
    fn of(counted: &Counted) -> Self {
        let first = counted.counts.iter().map(|(at, count)| match count {
            1..SMALLEST => (*at, Shown::Suppressed),
            _ => (*at, Shown::Count(*count)),
        });
        let mut published = Self { size: counted.size, shown: first.collect() };
        let lines = counted.lines();
        while let Some(told) = published.told(counted, &lines) {
            // A cell that was suppressed to hide it may itself be derivable from another line.
            let beside = |at: &At| *at == told;
            let around = |at: &At| !matches!(published.shown[at], Shown::Count(_));
            let next = published.next(counted, &lines, beside);
            let Some(next) = next.or_else(|| published.next(counted, &lines, around)) else {
                break;
            };
            published.shown.insert(next, Shown::Suppressed);
        }
        // Publish cells that can be derived anyway.
        for (at, (low, high)) in published.bounds(&lines) {
            if low == high {
                published.shown.insert(at, Shown::Count(low));
            }
        }
        published
    }

    /// Picks the next cell to suppress, in a line that contains a cell matching `crosses`: the
    /// smallest non-zero count. Zeros come last, because they hide less.
    fn next(
        &self,
        counted: &Counted,
        lines: &[Vec<At>],
        crosses: impl Fn(&At) -> bool,
    ) -> Option<At> {
        let lines = lines.iter().filter(|line| line.iter().any(&crosses)).flatten();
        let left = lines.filter(|at| matches!(self.shown[*at], Shown::Count(_)));
        left.min_by_key(|at| (counted.counts[*at] == 0, counted.counts[*at], **at)).copied()
    }

    /// Returns a small count that the published values reveal or nearly reveal: its possible range
    /// is narrower than [`SMALLEST`].
    fn told(&self, counted: &Counted, lines: &[Vec<At>]) -> Option<At> {
        let small = |at: &At| (1..SMALLEST).contains(&counted.counts[at]);
        let bounds = self.bounds(lines);
        let mut small = bounds.into_iter().filter(|(at, _)| small(at));
        small.find(|(_, (low, high))| high - low < SMALLEST).map(|(at, _)| at)
    }

    /// Returns the possible range of every cell, by narrowing until nothing changes.
    fn bounds(&self, lines: &[Vec<At>]) -> BTreeMap<At, (u64, u64)> {
        const MOST: u64 = u32::MAX as u64;
        let first = self.shown.iter().map(|(at, shown)| match shown {
            Shown::Count(count) => (*at, (*count, *count)),
            Shown::Suppressed => (*at, (0, MOST)),
        });
        let mut bounds: BTreeMap<At, (u64, u64)> = first.collect();
        loop {
            let before = bounds.clone();
            lines.iter().for_each(|line| narrow(&mut bounds, line));
            if before == bounds {
                return bounds;
            }
        }
    }

    /// Returns the table of the state at this index. The index after the last state gives the
    /// total.
    #[must_use]
    pub fn table(&self, state: usize) -> Vec<Vec<Shown>> {
        let [_, rows, columns] = self.size;
        let row = |row| (0..columns).map(|column| self.shown[&[state, row, column]]).collect();
        (0..rows).map(row).collect()
    }
}

/// Narrows the ranges of a line, whose last cell is the sum of the others.
fn narrow(bounds: &mut BTreeMap<At, (u64, u64)>, line: &[At]) {
    let Some((sum, parts)) = line.split_last() else { return };
    let low: u64 = parts.iter().map(|at| bounds[at].0).sum();
    let high: u64 = parts.iter().map(|at| bounds[at].1).sum();
    let (least, most) = bounds[sum];
    let (least, most) = (least.max(low), most.min(high));
    bounds.insert(*sum, (least, most));
    for at in parts {
        let (l, h) = bounds[at];
        // Subtract the other cells' ranges, as they were at the start of this line.
        let narrowed = (l.max(least.saturating_sub(high - h)), h.min(most.saturating_sub(low - l)));
        bounds.insert(*at, narrowed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use synthetic::Chance;

    fn code(letters: &str) -> InstitutionCode {
        InstitutionCode::parse(letters).expect("three letters")
    }

    #[test]
    fn totals_match_the_added_counts() {
        let (mut balance, all) = (Balance::default(), [code("IMS"), code("IST")]);
        for (home, by, state, times) in [(0, 0, 9, 40), (0, 1, 9, 12), (1, 0, 9, 30), (1, 1, 1, 7)]
        {
            (0..times).for_each(|_| balance.add(all[home], all[by], state));
        }
        assert_eq!(balance.total(), 89);
        let published = balance.published(&all, &[1, 9]);
        let counts = |rows: [[u64; 3]; 3]| rows.map(|row| row.map(Shown::Count).to_vec()).to_vec();
        assert_eq!(published.table(2), counts([[40, 12, 52], [30, 7, 37], [70, 19, 89]]));
        assert_eq!(published.table(0), counts([[0, 0, 0], [0, 7, 7], [0, 7, 7]]));
        assert_eq!(published.table(1), counts([[40, 12, 52], [30, 0, 30], [70, 12, 82]]));
    }

    /// Enumerates all small tables that match the published values. Each small count must have
    /// several possible values, not all of them small.
    #[test]
    fn small_counts_cannot_be_derived() {
        let mut chance = Chance::new(1, 1);
        let (mut hidden, mut shown) = (0, 0);
        let mut drawn = Vec::new();
        for _ in 0..40 {
            let numbers = [0; 4].map(|_| u64::from(chance.below(10)));
            let counted = table(numbers);
            let seen: BTreeMap<At, BTreeSet<u64>> = BTreeMap::new();
            drawn.push((numbers, Published::of(&counted), counted, seen));
        }
        for [a, b, c] in every([16, 16, 16]) {
            for d in 0..16 {
                let tried = table([a, b, c, d].map(|number| number as u64));
                for (_, published, _, seen) in &mut drawn {
                    if tried.counts.iter().all(|(at, count)| agrees(published.shown[at], *count)) {
                        for (at, count) in &tried.counts {
                            seen.entry(*at).or_default().insert(*count);
                        }
                    }
                }
            }
        }
        for (drawn, published, counted, seen) in drawn {
            for (at, count) in &counted.counts {
                assert!(seen[at].contains(count));
                let small = (1..SMALLEST).contains(count);
                assert!(!small || seen[at].len() >= 5, "{drawn:?} reveals {at:?}");
                assert!(!small || seen[at].iter().any(|may| *may >= SMALLEST), "{drawn:?} {at:?}");
                hidden += u32::from(small);
                shown += u32::from(matches!(published.shown[at], Shown::Count(1..)));
            }
        }
        assert!(hidden > 40 && shown > 40, "{hidden} {shown}");
    }

    fn table(numbers: [u64; 4]) -> Counted {
        Counted::of([1, 2, 2], |[_, row, column]| numbers[2 * row + column])
    }

    fn agrees(shown: Shown, count: u64) -> bool {
        shown == Shown::Count(count) || shown == Shown::Suppressed
    }

    /// Suppression also works, and is fast enough, for nationwide tables.
    #[test]
    fn nationwide_tables_are_suppressed() {
        let mut chance = Chance::new(2, 2);
        let drawn: BTreeMap<At, u64> =
            every([32, 3, 3]).into_iter().map(|at| (at, chance.below(60).into())).collect();
        let counted = Counted::of([32, 3, 3], |at| drawn[&at]);
        let published = Published::of(&counted);
        assert_eq!(published.told(&counted, &counted.lines()), None);
        let shown = published.shown.values().filter(|cell| matches!(cell, Shown::Count(_)));
        assert!(shown.count() > 300, "most cells are published");
    }
}
