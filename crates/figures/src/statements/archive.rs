//! Stores lines by the hour in which their care ended. An hour stays in memory while it can be
//! corrected, and then becomes an immutable file: an index, followed by blocks of lines. Totals
//! read only the indexes, and a page only its own blocks.
//!
//! A stored line is therefore final, and no statement needs a line that reverses an earlier one.

use super::line::{CareTotal, HOUR_SECONDS, Line, LineKey, Parties};
use crate::storage::{Storage, corrupt};
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use ledger::model::{Day, Moment};
use prost::Message;
use std::collections::BTreeMap;
use std::io;
use std::ops::{Range, RangeInclusive};

/// The time after which a line is final: the ledger's window for corrections, and a margin because
/// the ledger closes that window a batch at a time.
pub const STATEMENT_DELAY_SECONDS: u64 = CORRECTION_WINDOW_SECONDS + HOUR_SECONDS;

/// The most lines in a block, which bounds what a page reads in vain.
const BLOCK_LINES_MAX: usize = 1_000;

#[derive(Clone, PartialEq, Message)]
struct Block {
    #[prost(message, repeated, tag = "1")]
    lines: Vec<Line>,
}

/// Describes a block, whose lines all have the same parties.
#[derive(Message)]
struct BlockSummary {
    #[prost(message, required, tag = "1")]
    last: Line,
    #[prost(message, required, tag = "2")]
    total: CareTotal,
}

#[derive(Message)]
struct Index {
    #[prost(message, repeated, tag = "1")]
    blocks: Vec<BlockSummary>,
}

/// All retained lines. Hours count from 1970.
#[derive(Message)]
pub struct Archive {
    /// The hours that can still change, with their lines in the journal's order.
    #[prost(btree_map = "uint64, message", tag = "1")]
    open: BTreeMap<u64, Block>,
    /// The hours that have a file, in order.
    #[prost(uint64, repeated, tag = "2")]
    stored: Vec<u64>,
}

impl Archive {
    pub fn add(&mut self, line: Line) {
        self.open.entry(line.end / HOUR_SECONDS).or_default().lines.push(line);
    }

    /// Removes a booking's latest line.
    pub fn remove(&mut self, booking: u64) {
        for block in self.open.values_mut().rev() {
            if let Some(index) = block.lines.iter().rposition(|line| line.booking == booking) {
                block.lines.remove(index);
                return;
            }
        }
    }

    /// Writes the hours that can no longer change.
    pub fn flush(&mut self, storage: &mut Storage, now: Moment) -> io::Result<()> {
        while let Some(mut entry) = self.open.first_entry()
            && (entry.key() + 1) * HOUR_SECONDS + STATEMENT_DELAY_SECONDS <= now.seconds()
        {
            let hour = *entry.key();
            storage.write(&file_name(hour), &encode(&mut entry.get_mut().lines))?;
            entry.remove();
            self.stored.push(hour);
        }
        Ok(())
    }

    /// Forgets the hours before a day, and returns the names of the remaining files.
    pub fn prune(&mut self, first: Day) -> Vec<String> {
        self.stored.retain(|hour| *hour >= first_hour(first));
        self.stored.iter().copied().map(file_name).collect()
    }

    /// Adds up the care that ended on some days.
    pub fn totals(
        &self,
        storage: &Storage,
        days: &RangeInclusive<Day>,
    ) -> io::Result<BTreeMap<Parties, CareTotal>> {
        let mut totals = BTreeMap::<u64, CareTotal>::new();
        for hour in hours_of(days) {
            for block in self.read_index(storage, hour)? {
                totals.entry(block.last.parties).or_default().add_total(&block.total);
            }
            for line in self.open_lines(hour) {
                totals.entry(line.parties).or_default().add_line(line);
            }
        }

        Ok(totals.into_iter().map(|(parties, total)| (Parties::unpack(parties), total)).collect())
    }

    /// Returns up to `limit` lines of the wanted parties, starting at the key `from`.
    pub fn lines(
        &self,
        storage: &Storage,
        days: &RangeInclusive<Day>,
        is_wanted: impl Fn(Parties) -> bool,
        from: LineKey,
        limit: usize,
    ) -> io::Result<Vec<Line>> {
        let is_listed = |line: &Line| line.key() >= from && is_wanted(line.parties());
        let mut lines = Vec::new();
        for hour in hours_of(days).filter(|hour| *hour >= from[0]) {
            for (section, summary) in (1..).zip(self.read_index(storage, hour)?) {
                if lines.len() < limit && is_listed(&summary.last) {
                    let block: Block = read(storage, hour, section)?;
                    lines.extend(block.lines.into_iter().filter(|line| line.key() >= from));
                }
            }
            lines.extend(self.open_lines(hour).iter().copied().filter(is_listed));
            if lines.len() >= limit {
                break;
            }
        }

        lines.sort_unstable_by_key(Line::key);
        lines.truncate(limit);
        Ok(lines)
    }

    fn open_lines(&self, hour: u64) -> &[Line] {
        self.open.get(&hour).map_or(&[], |block| &block.lines)
    }

    fn read_index(&self, storage: &Storage, hour: u64) -> io::Result<Vec<BlockSummary>> {
        if self.stored.binary_search(&hour).is_err() {
            return Ok(Vec::new());
        }
        Ok(read::<Index>(storage, hour, 0)?.blocks)
    }
}

fn file_name(hour: u64) -> String {
    format!("{hour}.care")
}

fn first_hour(day: Day) -> u64 {
    day.start().seconds() / HOUR_SECONDS
}

fn hours_of(days: &RangeInclusive<Day>) -> Range<u64> {
    first_hour(*days.start())..first_hour(*days.end()) + 24
}

fn encode(lines: &mut [Line]) -> Vec<Vec<u8>> {
    lines.sort_unstable_by_key(Line::key);
    let groups = lines.chunk_by(|a, b| a.parties == b.parties);

    let mut index = Index::default();
    let mut sections = Vec::new();
    for lines in groups.flat_map(|group| group.chunks(BLOCK_LINES_MAX)) {
        let mut total = CareTotal::default();
        for line in lines {
            total.add_line(line);
        }
        index.blocks.push(BlockSummary { last: lines[lines.len() - 1], total });
        sections.push(Block { lines: lines.to_vec() }.encode_to_vec());
    }

    sections.insert(0, index.encode_to_vec());
    sections
}

fn read<T: Message + Default>(storage: &Storage, hour: u64, section: usize) -> io::Result<T> {
    let name = file_name(hour);
    let bytes = storage.read(&name, section)?;
    bytes.and_then(|bytes| T::decode(bytes.as_slice()).ok()).ok_or_else(|| corrupt(&name))
}
