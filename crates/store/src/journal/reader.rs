//! Reads a journal concurrently with its writer: by revision, or as whole segments for a joining
//! node.

use super::batch::{Batch, decode_batch};
use super::{Beginning, Head, JournalEnd};
use crate::disk::Disk;
use crate::error::StoreError;
use crate::segments::{HEADER_BYTES, Scanned, Scanner, Stream};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};

/// State shared by the writer and the readers.
pub(super) struct Shared {
    pub(super) disk: Arc<dyn Disk>,
    pub(super) stream: Stream,
    view: RwLock<Arc<View>>,
    /// The positions where recent reads ended, so that a reader can continue without rescanning the
    /// segment.
    marks: Mutex<VecDeque<ReadMark>>,
}

/// A position between two batches of a segment.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ReadMark {
    segment: u64,
    /// The last revision before this position.
    revision: u64,
    offset: u64,
}

/// The number of cached read positions: about the number of concurrent readers.
const MARKS_MAX: usize = 32;

/// A snapshot of the journal's durable state.
pub(super) struct View {
    /// The start of the journal.
    pub(super) beginning: Arc<Beginning>,
    /// All segments, oldest first. The last is the active one.
    pub(super) places: Arc<[Place]>,
    /// The durable length of the active segment, in bytes.
    pub(super) active_end: u64,
    /// The last durable batch.
    pub(super) end: JournalEnd,
}

/// Metadata of a journal segment.
pub(super) struct Place {
    pub(super) number: u64,
    /// The revision and chain head before the segment's first batch.
    pub(super) base: JournalEnd,
    /// SHA-256 of the whole preceding segment.
    pub(super) former_digest: [u8; 32],
}

impl Shared {
    pub(super) fn new(disk: Arc<dyn Disk>, stream: Stream) -> Self {
        let end = JournalEnd { revision: 0, head: super::GENESIS };
        let beginning = Arc::new(Beginning::genesis());
        let nothing = View { beginning, places: Arc::from([]), active_end: 0, end };
        Self { disk, stream, view: RwLock::new(Arc::new(nothing)), marks: Mutex::default() }
    }

    /// Clears the cached read positions, because the data they point to was discarded.
    pub(super) fn forget_marks(&self) {
        self.marks().clear();
    }

    fn remember(&self, mark: ReadMark) {
        let mut marks = self.marks();
        marks.retain(|known| *known != mark);
        if marks.len() >= MARKS_MAX {
            marks.pop_front();
        }
        marks.push_back(mark);
    }

    /// Returns the offset in a segment from which to scan for the batch that contains `revision`.
    fn begin(&self, segment: u64, revision: u64) -> u64 {
        let marks = self.marks();
        let before = marks.iter().filter(|m| m.segment == segment && m.revision < revision);
        before.map(|mark| mark.offset).max().unwrap_or(HEADER_BYTES as u64)
    }

    fn marks(&self) -> MutexGuard<'_, VecDeque<ReadMark>> {
        self.marks.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Turns a missing-file error into `Removed` if segments in `view` have since been pruned.
    /// Other errors are unchanged.
    pub(super) fn if_removed(&self, error: StoreError, view: &View) -> StoreError {
        let now = self.view().beginning.clone();
        match error {
            StoreError::Missing { .. } if now.segment > view.beginning.segment => {
                StoreError::Removed { first: now.base.revision + 1 }
            }
            other => other,
        }
    }

    pub(super) fn publish(&self, view: View) {
        *self.view.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(view);
    }

    pub(super) fn view(&self) -> Arc<View> {
        self.view.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

/// A sealed segment, identified by its content hash.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealedSegment {
    /// The segment's number in the journal, counting from 1.
    pub number: u64,
    /// The segment's first revision.
    pub first: u64,
    /// The segment's last revision.
    pub last: u64,
    /// The chain head after this segment.
    pub head: Head,
    /// SHA-256 of the whole file.
    pub sha256: [u8; 32],
}

/// A handle for reading from any thread; clones are cheap. It sees only durable batches.
#[derive(Clone)]
pub struct JournalReader {
    pub(super) shared: Arc<Shared>,
}

impl JournalReader {
    pub(super) fn new(shared: Arc<Shared>) -> Self {
        Self { shared }
    }

    /// Returns the end of the last durable batch.
    pub fn end(&self) -> JournalEnd {
        self.shared.view().end
    }

    /// Returns the start of the journal. Earlier batches have been pruned.
    pub fn beginning(&self) -> Arc<Beginning> {
        self.shared.view().beginning.clone()
    }

    /// Iterates over the durable batches, from the one that contains `revision` to the current end.
    /// Yields nothing if the journal ends before `revision`, and starts at the first retained batch
    /// if that one was pruned. Holds one block of the file in memory at a time.
    pub fn read_from(&self, revision: u64) -> Batches {
        let view = self.shared.view();
        let holding = view.places.partition_point(|place| place.base.revision < revision);
        let next_place = holding.saturating_sub(1);
        Batches {
            shared: self.shared.clone(),
            view,
            next_place,
            scanner: None,
            from: revision,
            read_to: None,
        }
    }

    /// Returns the sealed segments, oldest first.
    pub fn sealed(&self) -> Vec<SealedSegment> {
        let view = self.shared.view();
        let pairs = view.places.windows(2);
        let describe = |pair: &[Place]| SealedSegment {
            number: pair[0].number,
            first: pair[0].base.revision + 1,
            last: pair[1].base.revision,
            head: pair[1].base.head,
            sha256: pair[1].former_digest,
        };
        pairs.map(describe).collect()
    }
}

/// An iterator over batches, from one revision to the end of the journal when it was created.
pub struct Batches {
    shared: Arc<Shared>,
    view: Arc<View>,
    next_place: usize,
    scanner: Option<(Scanner, String)>,
    from: u64,
    /// The position after the last batch returned.
    read_to: Option<ReadMark>,
}

impl Drop for Batches {
    fn drop(&mut self) {
        if let Some(mark) = self.read_to {
            self.shared.remember(mark);
        }
    }
}

impl Batches {
    /// Returns the next batch that ends at or after `from`.
    fn advance(&mut self) -> Result<Option<Batch>, StoreError> {
        loop {
            let Some((scanner, file)) = &mut self.scanner else {
                let Some(place) = self.view.places.get(self.next_place) else {
                    return Ok(None);
                };
                self.next_place += 1;
                let file = self.shared.stream.file(place.number);
                let is_active = self.next_place == self.view.places.len();
                let end =
                    if is_active { self.view.active_end } else { self.shared.disk.size(&file)? };
                let disk = self.shared.disk.clone();
                let start = self.shared.begin(place.number, self.from).min(end);
                let scanner = Scanner::new(disk, file.clone(), place.number, start, end);
                self.scanner = Some((scanner, file));
                continue;
            };
            match scanner.advance()? {
                Scanned::End => self.scanner = None,
                Scanned::Bad { offset, reason } => {
                    return Err(StoreError::damaged(file, offset, reason));
                }
                Scanned::Record(record) => {
                    let batch = decode_batch(record.kind, record.payload)
                        .map_err(|reason| StoreError::damaged(file, record.offset, reason))?;
                    if batch.last >= self.from {
                        let batch = batch.to_batch();
                        self.read_to = Some(ReadMark {
                            segment: self.view.places[self.next_place - 1].number,
                            revision: batch.last,
                            offset: scanner.offset(),
                        });
                        return Ok(Some(batch));
                    }
                }
            }
        }
    }
}

impl Iterator for Batches {
    type Item = Result<Batch, StoreError>;

    fn next(&mut self) -> Option<Self::Item> {
        let next = self.advance().map_err(|error| self.shared.if_removed(error, &self.view));
        if next.is_err() {
            // Data after an error is not trusted, so the iteration ends here.
            self.scanner = None;
            self.next_place = self.view.places.len();
        }
        next.transpose()
    }
}
