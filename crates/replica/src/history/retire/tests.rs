//! Tests that pruning removes from the history exactly what the journal drops: a pruned index
//! equals one rebuilt from the pruned journal.

use crate::history::tests::{World, catch_up, open};
use crate::history::tree::tests::expected;
use crate::history::{Follower, HistoryError, IndexRoom, MemoryRoom, Retention, Retired};
use ledger::model::{Moment, Revision};
use std::sync::Arc;
use store::index::{Change, Index, IndexError, Mark, MemoryIndex, Pair};

/// Storage whose index the test can inspect.
#[derive(Clone, Default)]
struct Glass(Arc<MemoryIndex>);

impl IndexRoom for Glass {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        Ok(Box::new(self.clone()))
    }

    fn renew(&self) -> Result<Box<dyn Index>, IndexError> {
        panic!("the index must not be rebuilt")
    }
}

impl Index for Glass {
    fn apply_batch(&self, changes: &[Change], mark: Mark) -> Result<(), IndexError> {
        self.0.apply_batch(changes, mark)
    }

    fn value(&self, key: &[u8]) -> Result<Option<Vec<u8>>, IndexError> {
        self.0.value(key)
    }

    fn range(&self, prefix: &[u8], after: Option<&[u8]>, n: u64) -> Result<Vec<Pair>, IndexError> {
        self.0.range(prefix, after, n)
    }

    fn mark(&self) -> Result<Mark, IndexError> {
        self.0.mark()
    }

    fn flush(&self) -> Result<(), IndexError> {
        self.0.flush()
    }
}

impl Glass {
    /// Returns every row.
    fn rows(&self) -> Vec<Pair> {
        let mut rows: Vec<Pair> = Vec::new();
        loop {
            let after = rows.last().map(|(key, _)| key.clone());
            let some =
                self.range(&[], after.as_deref(), 1_000).expect("the in-memory index cannot fail");
            if some.is_empty() {
                return rows;
            }
            rows.extend(some);
        }
    }
}

const EVERYTHING_OLD: Retention = Retention { from: Moment::MAX, behind: Revision(u64::MAX) };

/// Prunes the oldest segment from the index. Returns `None` if it is retained.
fn retire(follower: &mut Follower, world: &World, kept: &Retention) -> Option<(u64, Vec<u8>)> {
    loop {
        match follower.retire(&world.reader(), kept).expect("the journal is readable") {
            Retired::Nothing => return None,
            Retired::Part(count) => assert!(count > 0),
            Retired::Segment { through, note } => return Some((through.0, note)),
        }
    }
}

#[test]
fn pruned_index_equals_one_rebuilt_from_pruned_journal() {
    let mut world = World::busy();
    for _ in 0..20 {
        world.book(60);
    }
    let glass = Glass::default();
    let (history, mut follower) = open(glass.clone());
    catch_up(&mut follower, &world.reader());
    let all = expected(&world);
    let newest = *all.last().expect("there are batches");
    for _ in 0..2 {
        let last = world.reader().sealed()[0].last;
        let (through, note) =
            retire(&mut follower, &world, &EVERYTHING_OLD).expect("the oldest segment has expired");
        assert_eq!(through, last);
        assert_eq!(
            retire(&mut follower, &world, &EVERYTHING_OLD),
            Some((through, note.clone())),
            "the result repeats until the journal deletes the segment"
        );
        world.lose(through, note);
        catch_up(&mut follower, &world.reader());

        let fresh = Glass::default();
        let (_history, mut anew) = open(fresh.clone());
        catch_up(&mut anew, &world.reader());
        assert!(glass.rows() == fresh.rows(), "both indexes have the same rows");
        assert_eq!(
            glass.mark().expect("the in-memory index cannot fail"),
            fresh.mark().expect("the in-memory index cannot fail")
        );

        let removed = |found: Result<_, HistoryError>| {
            let first = through + 1;
            matches!(found, Err(HistoryError::Removed { first: told }) if told == first)
        };
        let proven = history.tree(|tree| {
            assert_eq!(tree.first().0, through + 1);
            assert_eq!(tree.standing(0)?.map(|at| at.batches), Some(0));
            for at in &all {
                if at.revision.0 < through {
                    assert!(removed(tree.standing(at.batches).map(drop)));
                    assert!(removed(tree.leaf_of(at.revision).map(drop)));
                    assert!(removed(tree.consistency(at.batches, newest.batches).map(drop)));
                    continue;
                }
                assert_eq!(tree.standing(at.batches)?.as_ref(), Some(at));
                let proof = tree.consistency(at.batches, newest.batches)?;
                assert!(proof.expect("the earlier tree is a prefix").holds(&at.root, &newest.root));
                if at.revision.0 == through {
                    continue;
                }
                let leaf = tree.leaf_of(at.revision)?.expect("the tree covers the revision");
                let own = audit::leaf(leaf.first.0, leaf.last.0, &leaf.head);
                let proof = tree.inclusion(leaf.number, newest.batches)?;
                assert_eq!(proof.expect("the leaf is in the tree").root(&own), Some(newest.root));
            }
            Ok(())
        });
        proven.expect("the index is readable");
    }
}

#[test]
fn segments_are_not_pruned_before_they_expire() {
    let mut world = World::busy();
    for _ in 0..20 {
        world.book(60);
    }
    let first = world.reader().sealed()[0].clone();
    let in_first = world.events.iter().filter(|event| event.revision.0 <= first.last);
    let newest = in_first.map(|event| event.moment).max().expect("there are events");
    let later = Moment::from_micros(newest.micros() + 1);
    let rows = [
        ("its last event is within the retention period", newest, u64::MAX, false),
        ("a restart would need the segment", later, first.last - 1, false),
        ("the segment is no longer needed", later, first.last, true),
    ];
    for (name, from, behind, leaves) in rows {
        let (history, mut follower) = open(MemoryRoom);
        let kept = Retention { from, behind: Revision(behind) };
        let early = follower.retire(&world.reader(), &kept);
        assert!(matches!(early, Err(HistoryError::NotReady)), "{name}: the index is not open");
        follower.step(&world.reader()).expect("the journal is readable");
        let behind_it = history.revision().expect("the index is open").0 < first.last;
        assert!(behind_it, "one step indexes less than a segment");
        assert_eq!(follower.retire(&world.reader(), &kept).expect("sound"), Retired::Nothing);
        catch_up(&mut follower, &world.reader());
        assert_eq!(retire(&mut follower, &world, &kept).is_some(), leaves, "{name}");
    }
}

/// An index that was discarded, or still holds pruned segments, restarts at the journal's start. If
/// the journal's note is missing, an up-to-date index is left as it is.
#[test]
fn stale_or_empty_index_restarts_at_the_journal_start() {
    let mut world = World::busy();
    for _ in 0..20 {
        world.book(60);
    }
    let (history, mut follower) = open(MemoryRoom);
    let (aged, mut ignorant) = open(MemoryRoom);
    catch_up(&mut follower, &world.reader());
    catch_up(&mut ignorant, &world.reader());
    let newest = |history: &crate::history::History| {
        history.tree(|tree| tree.standing(tree.size())).expect("the index is readable")
    };
    let before = newest(&history);
    let (through, note) =
        retire(&mut follower, &world, &EVERYTHING_OLD).expect("the oldest segment has expired");
    world.lose(through, note);
    for (history, follower) in [(&history, &mut follower), (&aged, &mut ignorant)] {
        catch_up(follower, &world.reader());
        assert_eq!(newest(history), before);
        let first = history.tree(|tree| Ok(tree.first().0)).expect("the index is readable");
        assert_eq!(first, through + 1);
    }
    let (through, _) =
        retire(&mut follower, &world, &EVERYTHING_OLD).expect("the oldest segment has expired");
    world.lose(through, Vec::new());
    catch_up(&mut follower, &world.reader());
    assert_eq!(newest(&history), before);
    follower.rebuild(&world.reader()).expect("the in-memory index cannot fail");
    let found = follower.step(&world.reader());
    assert!(matches!(found, Err(HistoryError::JournalBegins { .. })), "{found:?}");
}
