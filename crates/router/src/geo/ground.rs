//! Nearest-neighbour search on the globe.
//!
//! This is a k-d tree stored in an array: the items are repeatedly halved along their longest axis,
//! down to small contiguous buckets. A node's position follows from its index, so there are no
//! pointers. Tree libraries sort every item by distance; here a search filters a whole bucket at
//! once and sorts only the few items that may be available.

use crate::geo::sphere::{Point, chord_squared};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Maximum items per bucket. Scanning this many costs no more than another split.
const PLOT: usize = 16;

/// Initial capacity of a search's priority queue.
const AHEAD: usize = 64;

/// An item with a position.
pub trait Standing {
    /// Returns its position.
    fn at(&self) -> &Point;
}

/// A k-d tree of items by position.
#[derive(Debug)]
pub struct Ground<T> {
    things: Vec<T>,
    /// The bounding box of each node, in breadth-first order.
    parts: Vec<Bounds>,
}

impl<T> Default for Ground<T> {
    fn default() -> Self {
        Self { things: Vec::new(), parts: Vec::new() }
    }
}

impl<T: Standing> From<Vec<T>> for Ground<T> {
    fn from(mut things: Vec<T>) -> Self {
        let plots = things.len().div_ceil(PLOT).next_power_of_two();
        let mut parts = Vec::new();
        for part in 0..if things.is_empty() { 0 } else { 2 * plots - 1 } {
            let (first, end) = range(part, things.len());
            let bounds = Bounds::around(&things[first..end]);
            if part + 1 < plots {
                let axis = bounds.longest();
                let middle = range(2 * part + 1, things.len()).1 - first;
                things[first..end]
                    .select_nth_unstable_by(middle, |a, b| a.at()[axis].total_cmp(&b.at()[axis]));
            }
            parts.push(bounds);
        }
        Self { things, parts }
    }
}

impl<T: Standing> Ground<T> {
    /// Returns the number of items.
    pub const fn len(&self) -> usize {
        self.things.len()
    }

    /// Calls `look` on items and yields its results nearest first, with the squared distance. In
    /// between, it yields lower bounds for the remaining distances, so that the caller can stop
    /// early.
    ///
    /// `look` is called once for each item in the buckets that the search reaches, in no particular
    /// order.
    pub fn nearest<'a, F: Copy>(
        &'a self,
        from: Point,
        mut look: impl FnMut(&'a T, f64) -> Option<F>,
    ) -> impl Iterator<Item = (f64, Option<F>)> {
        let mut ahead: BinaryHeap<Ahead> = BinaryHeap::with_capacity(AHEAD);
        let mut found: Vec<F> = Vec::with_capacity(AHEAD);
        ahead.extend((!self.parts.is_empty()).then_some(Reverse((0, 0))));
        // A yielded node stays in the queue and is expanded on the next call.
        let mut entered = None;
        std::iter::from_fn(move || {
            match entered.take().map(|part| self.within(part)) {
                None => {}
                Some(Within::Halves(halves)) => {
                    let [one, other] = halves.map(|half| {
                        Reverse((self.parts[half].chord_squared(&from).to_bits(), half))
                    });
                    // The nearer half is usually visited next, so it replaces the top of the heap
                    // in place.
                    if let Some(mut part) = ahead.peek_mut() {
                        *part = one.max(other);
                    }
                    ahead.push(one.min(other));
                }
                Some(Within::Things(things)) => {
                    ahead.pop();
                    for thing in things {
                        let squared = chord_squared(thing.at(), &from);
                        if let Some(one) = look(thing, squared) {
                            let number = self.parts.len() + found.len();
                            ahead.push(Reverse((squared.to_bits(), number)));
                            found.push(one);
                        }
                    }
                }
            }
            let Reverse((squared, number)) = *ahead.peek()?;
            let one = number.checked_sub(self.parts.len()).map(|at| found[at]);
            match one {
                None => entered = Some(number),
                Some(_) => drop(ahead.pop()),
            }
            Some((f64::from_bits(squared), one))
        })
    }

    fn within(&self, part: usize) -> Within<'_, T> {
        let first_half = 2 * part + 1;
        if first_half < self.parts.len() {
            return Within::Halves([first_half, first_half + 1]);
        }
        let (first, end) = range(part, self.things.len());
        Within::Things(&self.things[first..end])
    }
}

/// The contents of a node.
enum Within<'a, T> {
    /// The indexes of its two children.
    Halves([usize; 2]),
    /// The items of a bucket.
    Things(&'a [T]),
}

/// A queue entry: the squared distance and index of a node or result. Results are numbered after
/// the nodes. Distances are non-negative, so their bit patterns sort correctly.
type Ahead = Reverse<(u64, usize)>;

/// Returns the range of items that a node covers, given the total number of items.
const fn range(part: usize, things: usize) -> (usize, usize) {
    let halvings = (part + 1).ilog2();
    let place = part + 1 - (1 << halvings);
    ((things * place) >> halvings, (things * (place + 1)) >> halvings)
}

/// An axis-aligned bounding box.
#[derive(Clone, Copy, Debug)]
struct Bounds {
    least: Point,
    most: Point,
}

impl Bounds {
    fn around<T: Standing>(things: &[T]) -> Self {
        let nothing = Self { least: [f64::INFINITY; 3], most: [f64::NEG_INFINITY; 3] };
        things.iter().map(Standing::at).fold(nothing, |around, point| Self {
            least: [0, 1, 2].map(|axis| around.least[axis].min(point[axis])),
            most: [0, 1, 2].map(|axis| around.most[axis].max(point[axis])),
        })
    }

    fn longest(&self) -> usize {
        let length = |axis: &usize| self.most[*axis] - self.least[*axis];
        (0..3).max_by(|a, b| length(a).total_cmp(&length(b))).unwrap_or_default()
    }

    /// Returns the squared distance to the nearest point of the box. It uses the same formula as
    /// for an item, so rounding never puts an item before its box.
    fn chord_squared(&self, from: &Point) -> f64 {
        let nearest = [0, 1, 2].map(|axis| from[axis].max(self.least[axis]).min(self.most[axis]));
        chord_squared(&nearest, from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geo::sphere;
    use ledger::model::Position;
    use proptest::prelude::*;

    impl Standing for Point {
        fn at(&self) -> &Point {
            self
        }
    }

    fn point() -> impl Strategy<Value = Point> {
        // Use few distinct positions, so that many items coincide.
        let position = (-9_i32..=9, -18_i32..=18).prop_map(|(latitude, longitude)| Position {
            latitude_e6: latitude * 10_000_000,
            longitude_e6: longitude * 10_000_000,
        });
        position.prop_map(sphere::point)
    }

    proptest! {
        #[test]
        fn every_item_is_found_once_nearest_first(
            things in proptest::collection::vec(point(), 0..200),
            from in point(),
        ) {
            let mut expected: Vec<f64> =
                things.iter().map(|thing| chord_squared(thing, &from)).collect();
            expected.sort_by(f64::total_cmp);
            let ground = Ground::from(things);
            prop_assert_eq!(ground.len(), expected.len());
            let steps: Vec<_> = ground.nearest(from, |_, squared| Some(squared)).collect();
            prop_assert!(steps.is_sorted_by(|(one, _), (next, _)| one <= next));
            let found: Vec<f64> = steps.into_iter().filter_map(|(_, found)| found).collect();
            prop_assert_eq!(found, expected);
        }
    }
}
