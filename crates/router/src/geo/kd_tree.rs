//! Nearest-neighbour search on the globe.
//!
//! This is a k-d tree stored in an array: the items are repeatedly halved along their longest axis,
//! down to small contiguous buckets. A node's position follows from its index, so there are no
//! pointers. Existing k-d tree libraries sort every item by distance; here a search filters a whole
//! bucket at once and sorts only the few items that may be available.

use crate::geo::sphere::{Point, chord_squared};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Maximum items per bucket (a leaf of the tree). Scanning this many items costs no more than
/// descending one more level would.
const BUCKET_SIZE: usize = 16;

/// Initial capacity of a search's priority queue.
const QUEUE_CAPACITY: usize = 128;

/// An item with a position.
pub trait Positioned {
    /// Returns the item's position.
    fn point(&self) -> &Point;
}

/// A k-d tree of items by position.
#[derive(Debug)]
pub struct KdTree<T> {
    items: Vec<T>,
    /// The bounding box of each node, in breadth-first order.
    nodes: Vec<Bounds>,
}

impl<T> Default for KdTree<T> {
    fn default() -> Self {
        Self { items: Vec::new(), nodes: Vec::new() }
    }
}

impl<T: Positioned> From<Vec<T>> for KdTree<T> {
    fn from(mut items: Vec<T>) -> Self {
        let buckets = items.len().div_ceil(BUCKET_SIZE).next_power_of_two();
        let mut nodes = Vec::new();
        for node in 0..if items.is_empty() { 0 } else { 2 * buckets - 1 } {
            let (first, end) = node_item_range(node, items.len());
            let bounds = Bounds::enclosing(&items[first..end]);
            if node + 1 < buckets {
                let axis = bounds.longest_axis();
                let middle = node_item_range(2 * node + 1, items.len()).1 - first;
                items[first..end].select_nth_unstable_by(middle, |a, b| {
                    a.point()[axis].total_cmp(&b.point()[axis])
                });
            }
            nodes.push(bounds);
        }
        Self { items, nodes }
    }
}

impl<T: Positioned> KdTree<T> {
    /// Returns the number of items.
    pub const fn len(&self) -> usize {
        self.items.len()
    }

    /// Calls `visit` on items and yields the values that it returns, nearest first, as `(squared
    /// distance, Some(value))`. In between, the iterator yields `(bound, None)`, where `bound` is a
    /// lower bound for all remaining squared distances, so that the caller can stop early.
    ///
    /// `visit` is called once for each item in the buckets that the search reaches, in no
    /// particular order.
    pub fn nearest<'a, F: Copy>(
        &'a self,
        from: Point,
        mut visit: impl FnMut(&'a T, f64) -> Option<F>,
    ) -> impl Iterator<Item = (f64, Option<F>)> {
        let mut queue: BinaryHeap<QueueEntry> = BinaryHeap::with_capacity(QUEUE_CAPACITY);
        let mut results: Vec<F> = Vec::with_capacity(QUEUE_CAPACITY);
        queue.extend((!self.nodes.is_empty()).then_some(Reverse((0, 0))));
        // The tree node whose distance bound was yielded last. It stays at the top of the queue,
        // and the next call replaces it with its children or items.
        let mut entered = None;
        std::iter::from_fn(move || {
            match entered.take().map(|node| self.contents(node)) {
                None => {}
                Some(NodeContents::Children(halves)) => {
                    let [one, other] = halves.map(|half| {
                        Reverse((self.nodes[half].chord_squared(&from).to_bits(), half))
                    });
                    // The nearer child is usually visited next, so it overwrites its parent at the
                    // top of the heap, which saves a pop and a push.
                    if let Some(mut node) = queue.peek_mut() {
                        *node = one.max(other);
                    }
                    queue.push(one.min(other));
                }
                Some(NodeContents::Items(items)) => {
                    queue.pop();
                    for item in items {
                        let squared = chord_squared(item.point(), &from);
                        if let Some(one) = visit(item, squared) {
                            let number = self.nodes.len() + results.len();
                            queue.push(Reverse((squared.to_bits(), number)));
                            results.push(one);
                        }
                    }
                }
            }
            let Reverse((squared, number)) = *queue.peek()?;
            let one = number.checked_sub(self.nodes.len()).map(|at| results[at]);
            match one {
                None => entered = Some(number),
                Some(_) => drop(queue.pop()),
            }
            Some((f64::from_bits(squared), one))
        })
    }

    fn contents(&self, node: usize) -> NodeContents<'_, T> {
        let first_half = 2 * node + 1;
        if first_half < self.nodes.len() {
            return NodeContents::Children([first_half, first_half + 1]);
        }
        let (first, end) = node_item_range(node, self.items.len());
        NodeContents::Items(&self.items[first..end])
    }
}

/// The contents of a node.
enum NodeContents<'a, T> {
    /// The indexes of its two children.
    Children([usize; 2]),
    /// The items of a bucket.
    Items(&'a [T]),
}

/// An entry of the search's priority queue: a squared distance (as `f64` bits) and the index of a
/// tree node or of a result. Result indexes start after the last node index. Distances are
/// non-negative, so their bit patterns sort in numeric order.
type QueueEntry = Reverse<(u64, usize)>;

/// Returns the range of items that a node covers, given the total number of items.
const fn node_item_range(node: usize, items: usize) -> (usize, usize) {
    let halvings = (node + 1).ilog2();
    let place = node + 1 - (1 << halvings);
    ((items * place) >> halvings, (items * (place + 1)) >> halvings)
}

/// An axis-aligned bounding box.
#[derive(Clone, Copy, Debug)]
struct Bounds {
    min: Point,
    max: Point,
}

impl Bounds {
    fn enclosing<T: Positioned>(items: &[T]) -> Self {
        let empty = Self { min: [f64::INFINITY; 3], max: [f64::NEG_INFINITY; 3] };
        items.iter().map(Positioned::point).fold(empty, |around, point| Self {
            min: [0, 1, 2].map(|axis| around.min[axis].min(point[axis])),
            max: [0, 1, 2].map(|axis| around.max[axis].max(point[axis])),
        })
    }

    fn longest_axis(&self) -> usize {
        let length = |axis: &usize| self.max[*axis] - self.min[*axis];
        (0..3).max_by(|a, b| length(a).total_cmp(&length(b))).unwrap_or_default()
    }

    /// Returns the squared distance from `from` to the nearest point of the box. It uses the same
    /// formula as for an item, so rounding never makes an item appear nearer than the box that
    /// contains it.
    fn chord_squared(&self, from: &Point) -> f64 {
        let nearest = [0, 1, 2].map(|axis| from[axis].max(self.min[axis]).min(self.max[axis]));
        chord_squared(&nearest, from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geo::sphere;
    use ledger::model::Position;
    use proptest::prelude::*;

    impl Positioned for Point {
        fn point(&self) -> &Point {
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
            items in proptest::collection::vec(point(), 0..200),
            from in point(),
        ) {
            let mut expected: Vec<f64> =
                items.iter().map(|item| chord_squared(item, &from)).collect();
            expected.sort_by(f64::total_cmp);
            let tree = KdTree::from(items);
            prop_assert_eq!(tree.len(), expected.len());
            let steps: Vec<_> = tree.nearest(from, |_, squared| Some(squared)).collect();
            prop_assert!(steps.is_sorted_by(|(one, _), (next, _)| one <= next));
            let results: Vec<f64> = steps.into_iter().filter_map(|(_, results)| results).collect();
            prop_assert_eq!(results, expected);
        }
    }
}
