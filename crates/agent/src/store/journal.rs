//! The journal file: a header, a snapshot of the state, and the records since then.
//!
//! After the header, each line is a CRC-32 in hexadecimal, a space and JSON. Compaction replaces
//! the file atomically.

use crate::error::AgentError;
use crate::limits::{COMPACTION_BYTES_MIN, COMPACTION_INTERVAL};
use crate::state::{Record, State};
use errors::LocalError;
use i18n::t;
use input::files;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fs::{self, DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::Instant;

/// The format that is written. Each format only adds to the one before, so all are read.
const FORMAT: u8 = 2;

#[derive(Debug)]
pub struct Journal {
    path: PathBuf,
    /// The first line, which names the format and the facility.
    header: String,
    file: File,
    snapshot_bytes: u64,
    record_bytes: u64,
    compacted: Instant,
    /// Keeps other agents out of the directory.
    _lock: File,
}

impl Journal {
    /// Opens or creates the journal of a facility, and returns it with its state.
    pub fn open(directory: &Path, facility: &str) -> Result<(Self, State), AgentError> {
        let path = directory.join("journal");
        let failed = |error| unwritable(&path, error);
        DirBuilder::new().recursive(true).mode(0o700).create(directory).map_err(failed)?;
        let lock = File::create(directory.join("lock")).map_err(failed)?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => AgentError::DataInUse(directory.to_owned()),
            TryLockError::Error(error) => failed(error).into(),
        })?;
        let header = header(FORMAT, facility);
        let state = match fs::read(&path) {
            Ok(bytes) => replay(&path, &bytes, facility)?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => State::default(),
            Err(error) => return Err(files::unreadable_error(&path, error).into()),
        };
        // Rewriting the file also removes a record that a crash left incomplete.
        let snapshot = line(&state);
        let file = rewrite(&path, &header, &snapshot).map_err(failed)?;
        let snapshot_bytes = snapshot.len() as u64;
        let compacted = Instant::now();
        let journal =
            Self { path, header, file, snapshot_bytes, record_bytes: 0, compacted, _lock: lock };
        Ok((journal, state))
    }

    /// Writes records, and returns once they are on disk.
    pub fn append<'a>(
        &mut self,
        records: impl Iterator<Item = &'a Record>,
    ) -> Result<(), LocalError> {
        let bytes: Vec<u8> = records.flat_map(line).collect();
        self.record_bytes += bytes.len() as u64;
        let written = self.file.write_all(&bytes).and_then(|()| self.file.sync_data());
        written.map_err(|error| unwritable(&self.path, error))
    }

    pub fn is_compaction_due(&self) -> bool {
        self.record_bytes > self.snapshot_bytes.max(COMPACTION_BYTES_MIN)
            || self.compacted.elapsed() > COMPACTION_INTERVAL
    }

    /// Replaces the file with one that holds only this snapshot, from [`line`].
    pub fn compact(&mut self, snapshot: &[u8]) -> Result<(), LocalError> {
        let file = rewrite(&self.path, &self.header, snapshot);
        self.file = file.map_err(|error| unwritable(&self.path, error))?;
        self.snapshot_bytes = snapshot.len() as u64;
        self.record_bytes = 0;
        self.compacted = Instant::now();
        Ok(())
    }
}

pub fn line(value: &impl Serialize) -> Vec<u8> {
    let json = serde_json::to_vec(value).expect("all keys of the state are strings or numbers");
    [format!("{:08x} ", crc32fast::hash(&json)).as_bytes(), &json, b"\n"].concat()
}

/// Returns a line's JSON if its checksum is right.
fn verified(line: &[u8]) -> Option<&[u8]> {
    let (checksum, json) = line.strip_suffix(b"\n")?.split_at_checked(9)?;
    (checksum == format!("{:08x} ", crc32fast::hash(json)).as_bytes()).then_some(json)
}

fn parse<T: DeserializeOwned>(line: &[u8]) -> Option<T> {
    serde_json::from_slice(verified(line)?).ok()
}

fn header(format: u8, facility: &str) -> String {
    format!("cupo agent journal {format} {facility}\n")
}

fn replay(path: &Path, bytes: &[u8], facility: &str) -> Result<State, LocalError> {
    let file = path.display();
    let corrupt = |line: usize| LocalError::impossible(t!("agent-journal-corrupt", file, line));
    let body = (1..=FORMAT)
        .find_map(|format| bytes.strip_prefix(header(format, facility).as_bytes()))
        .ok_or_else(|| LocalError::impossible(t!("agent-journal-other", file)))?;
    let mut lines = body.split_inclusive(|byte| *byte == b'\n');
    let mut state: State = lines.next().and_then(parse).ok_or_else(|| corrupt(2))?;
    for (number, line) in (3..).zip(lines) {
        match parse(line) {
            Some(record) => state.apply(&record),
            // A write that a crash interrupted was never acknowledged.
            None if !line.ends_with(b"\n") => {}
            None => return Err(corrupt(number)),
        }
    }
    Ok(state)
}

fn rewrite(path: &Path, header: &str, snapshot: &[u8]) -> io::Result<File> {
    files::replace(path, &[header.as_bytes(), snapshot].concat())?;
    File::open(path.parent().unwrap_or(path))?.sync_all()?;
    OpenOptions::new().append(true).open(path)
}

fn unwritable(path: &Path, error: io::Error) -> LocalError {
    LocalError::Unwritable { file: path.display().to_string(), error }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::{NOW, picture, play, site};

    /// Written by release 4f68d46. Its snapshot has visit 1 and appointment 1, and its records
    /// visit 2, appointment 2 and a discharge. All have assigning authorities, which it dropped.
    const FORMAT_1: &str = include_str!("../tests/journal-format-1.txt");

    /// Written by release bfc1199, with the same visits and appointments and their authorities.
    const FORMAT_2: &str = include_str!("../tests/journal-format-2.txt");

    #[test]
    fn format_1_journal_keeps_its_meaning() {
        assert_keeps_its_meaning(FORMAT_1);
    }

    #[test]
    fn format_2_journal_keeps_its_meaning() {
        assert_keeps_its_meaning(FORMAT_2);
    }

    fn assert_keeps_its_meaning(journal: &str) {
        let site = site("");
        let facility = journal.split_whitespace().nth(4).unwrap();
        let directory = tempfile::tempdir().unwrap();
        fs::write(directory.path().join("journal"), journal).unwrap();
        let mut state = Journal::open(directory.path(), facility).unwrap().1;
        assert_eq!(Journal::open(directory.path(), facility).unwrap().1, state);
        assert_eq!(picture(&state, &site, NOW), "OOK 0");
        assert!(state.unsettled.is_empty());
        assert_eq!(state.outbox.known.len(), 2);

        let script = "A03 PID 3=P1 PV1 19=1^^^H; A02 PID 3=P2 PV1 3=PEDIATRIA^2^A 19=2^^^H; \
                      S15 SCH 2=1^H PID 3=P4; S14 SCH 2=2^H";
        assert_eq!(play(&mut state, script, &site), "");
        assert_eq!(picture(&state, &site, NOW), "KKO 0");
        assert_eq!(Vec::from_iter(&state.unsettled), ["1"]);
        assert_eq!(state.appointments.len(), 2);
        assert_eq!(state.appointments["1"].claim.blocked.len(), 1);
    }
}
