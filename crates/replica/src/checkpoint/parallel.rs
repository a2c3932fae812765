//! Loads a checkpoint on several threads. They read, verify and decode its chunks, while the
//! caller's thread builds the ledger from them in order.

use super::{CheckpointRestorer, RestorationError};
use crate::codec::{Record, read_chunk};
use crate::limits::{DECODER_THREADS_MAX, READ_AHEAD_CHUNKS_MAX};
use ledger::model::{Consent, ConsentId, DetailsRecord, Person, PersonDetails, PersonId};
use ledger::{IndexJob, Ledger};
use std::sync::mpsc;
use std::thread;

/// The records of one chunk. The most numerous kinds have their own lists, because a [`Record`] is
/// as large as its largest variant.
#[derive(Default)]
struct DecodedChunk {
    people: Vec<(PersonId, Person)>,
    details: Vec<(PersonId, PersonDetails)>,
    details_records: Vec<(PersonId, DetailsRecord)>,
    consents: Vec<(ConsentId, Consent)>,
    others: Vec<Record>,
}

impl DecodedChunk {
    fn decode(bytes: &[u8]) -> Result<Self, RestorationError> {
        let mut chunk = Self::default();
        read_chunk(bytes, |record| {
            match record {
                Record::Person { number, person } => chunk.people.push((number, person)),
                Record::Details { person, details } => chunk.details.push((person, details)),
                Record::DetailsApart { person, details, fields } => {
                    chunk.details_records.push((person, DetailsRecord::new(fields, &details)));
                }
                Record::Consent { number, consent } => chunk.consents.push((number, consent)),
                other => chunk.others.push(other),
            }
            Ok::<(), RestorationError>(())
        })?;
        Ok(chunk)
    }
}

impl CheckpointRestorer {
    /// Adds all chunks and returns the ledger. The threads end before this returns.
    ///
    /// # Errors
    /// Returns the error of the first chunk that cannot be read or added, or that of
    /// [`Self::finish`].
    pub(crate) fn load_in_parallel<C: Sync, E: From<RestorationError> + Send>(
        mut self,
        chunks: &[C],
        read: impl Fn(&C) -> Result<Vec<u8>, E> + Sync,
    ) -> Result<Ledger, E> {
        let threads =
            thread::available_parallelism().map_or(1, usize::from).min(DECODER_THREADS_MAX);
        let decode = |chunk| Ok::<_, E>(DecodedChunk::decode(&read(chunk)?)?);

        thread::scope(|scope| {
            // An early return drops the receivers, which stops the threads.
            let mut receivers = Vec::new();
            for first in 0..threads {
                let (sender, receiver) = mpsc::sync_channel(READ_AHEAD_CHUNKS_MAX);
                let mut share = chunks.iter().skip(first).step_by(threads);
                scope.spawn(move || share.all(|chunk| sender.send(decode(chunk)).is_ok()));
                receivers.push(receiver);
            }

            // The threads take turns, so the first one without a chunk marks the end.
            for chunk in receivers.iter().cycle().map_while(|receiver| receiver.recv().ok()) {
                self.add_decoded(chunk?)?;
            }
            Ok::<(), E>(())
        })?;

        let ledger = Ledger::from_restorer_with(self.restorer, run_in_parallel);
        Ok(ledger.map_err(RestorationError::from)?)
    }

    fn add_decoded(&mut self, chunk: DecodedChunk) -> Result<(), RestorationError> {
        for (id, person) in chunk.people {
            self.restorer.load_person(id, person)?;
        }
        for (person, details) in chunk.details {
            self.restorer.load_details(person, details)?;
        }
        for (person, record) in chunk.details_records {
            self.restorer.load_details_record(person, record)?;
        }
        for (id, consent) in chunk.consents {
            self.restorer.load_consent(id, consent)?;
        }
        chunk.others.into_iter().try_for_each(|record| self.restore_record(record))
    }
}

fn run_in_parallel(jobs: Vec<IndexJob<'_>>) {
    thread::scope(|scope| {
        for job in jobs {
            scope.spawn(job);
        }
    });
}
