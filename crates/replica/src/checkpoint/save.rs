//! Writes a ledger into the checkpoint store, and reuses what it can of the previous checkpoint.

use super::patch::{self, StoredChunk};
use super::values::{self, CheckpointValues};
use super::{Layout, write_records};
use ledger::Ledger;
use ledger::model::Moment;
use std::collections::BTreeMap;
use store::StoreError;
use store::checkpoint::{CheckpointReader, CheckpointWriter, Checkpoints};

/// The reason why a ledger could not be saved.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SaveError {
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("some details cannot be read from the previous checkpoint")]
    LostValues,
}

impl From<SaveError> for StoreError {
    fn from(error: SaveError) -> Self {
        match error {
            SaveError::Store(error) => error,
            SaveError::LostValues => Self::Corrupt {
                file: String::from("checkpoints"),
                offset: 0,
                reason: "some patients' details do not match their hashes",
            },
        }
    }
}

/// Adds all of a ledger's chunks to a checkpoint, and returns the ledger's encoded metadata.
pub(crate) fn save(
    ledger: &Ledger,
    writer: &mut CheckpointWriter<'_>,
) -> Result<Vec<u8>, SaveError> {
    let previous = writer.previous();
    let mut earlier = BTreeMap::new();
    if let Some((checkpoint, reader)) = &previous {
        let chunks = patch::pair(&checkpoint.chunks);
        earlier.extend(chunks.map(|chunk| (chunk.base.name.as_str(), (chunk, reader))));
    }

    let meta = write_records(ledger, Layout::ValuesApart, |name, bytes| match earlier.get(name) {
        Some((chunk, reader)) => update(writer, reader, *chunk, bytes, ledger.moment()),
        None => writer.add(name, bytes).map(drop),
    })?;
    values::write(ledger, writer)?;
    Ok(meta)
}

/// Adds the new version of a chunk: as the previous base, as that base with a patch, or whole.
fn update(
    writer: &mut CheckpointWriter<'_>,
    reader: &CheckpointReader,
    previous: StoredChunk<'_>,
    bytes: &[u8],
    now: Moment,
) -> Result<(), StoreError> {
    let base = previous.base;
    if base.matches(bytes) {
        return writer.reuse(&base.name, base);
    }

    // A base that cannot be read is replaced.
    let patch = patch::next_name(previous, now)
        .and_then(|name| Some((name, patch::create(&reader.chunk(&base.hash).ok()?, bytes)?)));
    match patch {
        Some((name, patch)) => {
            writer.reuse(&base.name, base)?;
            writer.add(&name, &patch).map(drop)
        }
        None => writer.add(&base.name, bytes).map(drop),
    }
}

/// Frees the memory of a generated ledger's details, by moving their values into a scratch store.
/// The ledger reads them from there for as long as it exists.
///
/// # Errors
/// Fails on a disk error.
pub fn move_details_to_disk(ledger: &mut Ledger, to: &mut Checkpoints) -> Result<(), StoreError> {
    let mut writer = to.begin_checkpoint()?;
    values::write(ledger, &mut writer)?;
    let checkpoint = writer.finish(&[])?;

    CheckpointValues::attach(ledger, &to.reader(), checkpoint)
}
