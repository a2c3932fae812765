//! Serialises a ledger into chunks of records, and restores it.
//!
//! Start at `save`, [`write()`] and [`CheckpointRestorer`]. A checkpoint is written from a clone of
//! the ledger, on any thread, with one chunk in memory at a time. The next chunk is built only
//! after the caller has consumed the previous one.
//!
//! Invariants: each table is divided into regions, which are ranges of record IDs, and each region
//! starts a new chunk. So an unchanged region gives the same bytes in the next checkpoint and is
//! not stored again. A restored ledger is rejected unless it has the same digest as the ledger that
//! was written.
//!
//! Not covered here: files, hashes and manifests (see `store`). State derived from other records is
//! not written.

mod care;
mod changes;
pub mod identity_keys;
mod parallel;
pub(crate) mod patch;
mod people;
mod save;
pub(crate) mod values;

pub use save::move_details_to_disk;
pub(crate) use save::{SaveError, save};
pub use values::catch_lost_details;

use crate::codec::limits::CHUNK_BYTES_TARGET;
use crate::codec::{
    ChunkWriter, DecodeError, Record, StreamReceipt, decode_meta, encode_meta, read_chunk,
};
use ledger::model::StaffMember;
use ledger::model::{
    AccountId, AgendaId, CalendarOwner, Case, CommitmentId, ConsentId, ConsentRequestId,
    DetailsRecord, FacilityId, JustificationId, OrderId, ReferralId, ServiceId,
};
use ledger::{Ledger, Meta, RestoreError, Restorer};

/// Facilities per chunk, about 200 bytes each.
const FACILITIES_PER_CHUNK: u64 = 1_024;
/// Facilities' presences per chunk, at most about 170 bytes each.
const PRESENCES_PER_CHUNK: u64 = 2_048;
/// Services per checkpoint chunk. A service with a ward takes about 80 bytes. Smaller chunks would
/// save no writes: between two checkpoints, bed reports change wards all over the country, so
/// nearly every chunk would still have to be rewritten.
const SERVICES_PER_CHUNK: u64 = 2_048;
/// Agendas per chunk, about 40 bytes each.
const AGENDAS_PER_CHUNK: u64 = 4_096;
/// Commitments (holds and bookings) per checkpoint chunk, about 70 bytes each.
const COMMITMENTS_PER_CHUNK: u64 = 4_096;
/// Ended commitments (holds and bookings) per checkpoint chunk, about 12 bytes each.
const ENDED_COMMITMENTS_PER_CHUNK: u64 = 16_384;
/// The average number of cached responses per checkpoint chunk, for requests identified by a UUID
/// (`RequestId::Unique`). Each takes about 50 bytes.
const UNIQUE_REQUESTS_PER_CHUNK: u128 = 4_096;
/// The average number of bulk streams (sequences of numbered requests) per checkpoint chunk, about
/// 35 bytes each.
const STREAMS_PER_CHUNK: u128 = 4_096;
/// Referrals per chunk, about 500 bytes each with offers and decision.
const REFERRALS_PER_CHUNK: u64 = 512;
/// The maximum number of cached responses of one bulk stream that are stored together in one
/// checkpoint record, called a run. Each response takes about 35 bytes.
const STREAM_OUTCOMES_PER_RUN: u64 = 1_024;
/// The average number of runs per checkpoint chunk. A run is one record that holds up to
/// [`STREAM_OUTCOMES_PER_RUN`] cached responses of a bulk stream.
const OUTCOME_RUNS_PER_CHUNK: u128 = 8;

/// Where a checkpoint has the values of patients' details, and long reasons.
#[derive(Clone, Copy)]
enum Layout {
    ValuesInRecords,
    ValuesApart,
}

/// Passes all of a ledger to `emit_chunk` in chunks, each named after its table and first
/// record. Returns the encoded metadata: the counters that belong to no record. Unlike a node's own
/// checkpoints, these chunks hold the values of details, as those of early releases do.
///
/// # Errors
/// The first error that `emit_chunk` returns.
pub fn write<E>(
    ledger: &Ledger,
    emit_chunk: impl FnMut(&str, &[u8]) -> Result<(), E>,
) -> Result<Vec<u8>, E> {
    write_records(ledger, Layout::ValuesInRecords, emit_chunk)
}

fn write_records<E>(
    ledger: &Ledger,
    layout: Layout,
    emit_chunk: impl FnMut(&str, &[u8]) -> Result<(), E>,
) -> Result<Vec<u8>, E> {
    let mut chunker =
        Chunker { chunk: ChunkWriter::new(), name: String::new(), region: ("", 0), emit_chunk };
    write_catalogue(ledger, &mut chunker)?;
    write_commitments(ledger, &mut chunker)?;
    write_requests(ledger, &mut chunker)?;
    people::write(ledger, layout, &mut chunker)?;
    care::write(ledger, &mut chunker)?;
    changes::write(ledger, &mut chunker)?;
    write_referrals(ledger, &mut chunker)?;
    chunker.flush()?;
    Ok(encode_meta(&ledger.meta()))
}

/// Decodes a checkpoint's metadata, which includes its revision.
///
/// # Errors
/// Fails if the bytes are invalid or were written by a newer version.
pub fn read_checkpoint_meta(bytes: &[u8]) -> Result<Meta, DecodeError> {
    decode_meta(bytes)
}

fn write_catalogue<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    for (code, institution) in ledger.institutions() {
        let record = Record::Institution { code, institution: institution.clone() };
        chunker.put(0, &record)?;
    }
    for (number, facility) in ledger.facilities_from(FacilityId(0)) {
        let region = u64::from(number.0) / FACILITIES_PER_CHUNK;
        chunker.put(region.into(), &Record::Facility { number, facility: facility.clone() })?;
    }
    for (number, presence) in ledger.presences() {
        let region = u64::from(number.0) / PRESENCES_PER_CHUNK;
        chunker
            .put(region.into(), &Record::FacilityPresence { number, presence: presence.clone() })?;
    }
    for (number, service) in ledger.services_from(ServiceId(0)) {
        let region = u64::from(number.0) / SERVICES_PER_CHUNK;
        chunker.put(region.into(), &Record::Service { number, service: service.clone() })?;
    }
    for (number, agenda) in ledger.agendas_from(AgendaId(0)) {
        let region = u64::from(number.0) / AGENDAS_PER_CHUNK;
        chunker.put(region.into(), &Record::Agenda { number, agenda: agenda.clone() })?;
    }
    Ok(())
}

fn write_commitments<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    for (number, commitment) in ledger.commitments_from(CommitmentId(0)) {
        let region = number.0 / COMMITMENTS_PER_CHUNK;
        let record = Record::Commitment { number, commitment: commitment.clone() };
        chunker.put(region.into(), &record)?;
    }
    for (number, commitment) in ledger.ended_commitments_from(0) {
        let region = number / ENDED_COMMITMENTS_PER_CHUNK;
        chunker.put(region.into(), &Record::Ended { number, commitment })?;
    }
    Ok(())
}

/// Writes the cached responses to requests, and the bulk streams. Their IDs are random and sparse,
/// so chunks cannot cover fixed ranges of IDs. Instead, a new region, and with it a new chunk,
/// starts at each ID that is a multiple of the desired average number of records per chunk.
fn write_requests<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    let mut region = 0;
    for (unique, receipt) in ledger.unique_requests_from(0) {
        if unique.is_multiple_of(UNIQUE_REQUESTS_PER_CHUNK) {
            region = unique;
        }
        chunker.put(region, &Record::Unique { unique, receipt: receipt.clone() })?;
    }
    region = 0;
    for (stream, content) in ledger.streams() {
        if stream.is_multiple_of(STREAMS_PER_CHUNK) {
            region = stream;
        }
        let first = content.first;
        let used = content.used;
        chunker.put(region, &Record::Stream { stream, first, used })?;
    }
    region = 0;
    for (stream, content) in ledger.streams() {
        let mut receipts = content.outcomes.iter_from(0).peekable();
        while let Some((first, _)) = receipts.peek() {
            let run = first / STREAM_OUTCOMES_PER_RUN;
            // This key decides whether a new chunk starts here. Stream IDs end in random bits, so
            // the key is pseudo-random, yet the same in every checkpoint.
            let boundary_key = stream.wrapping_add(run.into());
            if boundary_key.is_multiple_of(OUTCOME_RUNS_PER_CHUNK) {
                region = boundary_key;
            }
            let mut run_receipts = Vec::new();
            while let Some((sequence, receipt)) =
                receipts.next_if(|(sequence, _)| sequence / STREAM_OUTCOMES_PER_RUN == run)
            {
                run_receipts.push(StreamReceipt { sequence, receipt: receipt.clone() });
            }
            chunker.put(region, &Record::StreamReceipts { stream, receipts: run_receipts })?;
        }
    }
    Ok(())
}

fn write_referrals<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    for (number, referral) in ledger.referrals_from(ReferralId(0)) {
        let region = number.0 / REFERRALS_PER_CHUNK;
        chunker.put(region.into(), &Record::Referral { number, referral: referral.clone() })?;
    }
    Ok(())
}

/// Collects records into chunks.
struct Chunker<F> {
    chunk: ChunkWriter,
    /// The name of the current chunk. Empty until it has a record.
    name: String,
    /// The table and the region (range of IDs) of the last record. A record from another table or
    /// region starts a new chunk.
    region: (&'static str, u128),
    emit_chunk: F,
}

impl<F> Chunker<F> {
    fn put<E>(&mut self, region: u128, record: &Record) -> Result<(), E>
    where
        F: FnMut(&str, &[u8]) -> Result<(), E>,
    {
        let current = (table_name(record), region);
        if self.region != current {
            self.flush()?;
            self.region = current;
        }
        if self.name.is_empty() {
            self.name = chunk_name_of(record);
        }
        self.chunk.add(record);
        if self.chunk.bytes().len() >= CHUNK_BYTES_TARGET {
            self.flush()?;
        }
        Ok(())
    }

    fn flush<E>(&mut self) -> Result<(), E>
    where
        F: FnMut(&str, &[u8]) -> Result<(), E>,
    {
        if !self.name.is_empty() {
            (self.emit_chunk)(&self.name, self.chunk.bytes())?;
            self.name.clear();
            self.chunk.restart();
        }
        Ok(())
    }
}

const fn table_name(record: &Record) -> &'static str {
    match record {
        Record::Institution { .. } => "institutions",
        Record::Facility { .. } => "facilities",
        Record::FacilityPresence { .. } => "presence",
        Record::Service { .. } => "services",
        Record::Agenda { .. } => "agendas",
        Record::Commitment { .. } => "commitments",
        Record::Ended { .. } => "ended",
        Record::Unique { .. } => "uniques",
        Record::Stream { .. } => "streams",
        Record::StreamReceipts { .. } => "receipts",
        Record::Person { .. } => "people",
        Record::Details { .. } | Record::DetailsApart { .. } => "details",
        Record::Summary { .. } => "summaries",
        Record::LongReason { .. } => "long-reasons",
        Record::Feed { .. } => "feeds",
        Record::Voided { .. } => "voided",
        Record::Code { .. } => "codes",
        Record::CitizenCode { .. } => "signins",
        Record::CitizenDevice { .. } => "sessions",
        Record::Policy { .. } => "policies",
        Record::Consent { .. } => "consents",
        Record::Order { .. } => "orders",
        Record::OptOut { .. } => "opt-outs",
        Record::PatientReply { .. } => "replies",
        Record::EnabledDevice { .. } => "devices",
        Record::ReceivedEntry { .. } => "offline",
        Record::WorklistItem { .. } => "worklist",
        Record::ConsentRequest { .. } => "requests",
        Record::Justification { .. } => "justifications",
        Record::Envelope { .. } => "envelopes",
        Record::Referral { .. } => "referrals",
        Record::DisplayName { .. } => "names",
        Record::Account { .. } => "accounts",
        Record::LoginsEnded { .. } => "logins",
        Record::Calendar { .. } => "calendars",
        Record::Care { record } => care::table_name(record),
        Record::Changed { .. } => "changes",
    }
}

/// Returns a record's table and ID, as text that sorts in ID order.
fn chunk_name_of(record: &Record) -> String {
    let table = table_name(record);
    let dense = |number: u64| format!("{table}-{number:020}");
    match record {
        Record::Institution { code, .. } | Record::Feed { institution: code, .. } => {
            format!("{table}-{code}")
        }
        Record::Person { number, .. }
        | Record::Details { person: number, .. }
        | Record::DetailsApart { person: number, .. } => {
            format!("{table}-{:032x}", number.key())
        }
        Record::Summary { case, .. } => match case {
            Case::OfCommitment { commitment } => dense(commitment.0),
            Case::OfReferral { referral } => format!("{table}-r{:020}", referral.0),
        },
        Record::LongReason { stub, .. } => format!("{table}-{:032x}", stub.key()),
        Record::Voided { until, person, generation } => {
            format!("{table}-{:05}-{:032x}-{generation:05}", until.0, person.key())
        }
        Record::DisplayName { member, .. } => match member {
            StaffMember::Login { author } => {
                format!("{table}-{}-{:020}", author.role as u8, author.principal)
            }
            StaffMember::Practitioner { facility, number } => {
                format!("{table}-p{:010}-{number:010}", facility.0)
            }
        },
        Record::Code { person, .. } => format!("{table}-{:032x}", person.key()),
        Record::Care { record } => dense(care::key(record)),
        Record::Changed { record } => format!("{table}-{}", changes::key(record)),
        Record::EnabledDevice { facility, number, .. } => {
            format!("{table}-{:010}-{number:020}", facility.0)
        }
        Record::CitizenDevice { session } => dense(session.id.0),
        Record::ReceivedEntry { record } => dense(record.entry.id),
        Record::WorklistItem { item } => dense(item.subject.key()),
        Record::PatientReply { reply } => {
            format!("{table}-{:020}-{:020}", reply.key.subject, reply.key.id)
        }
        Record::OptOut { phone } => format!("{table}-{}", hex::encode(phone.bytes())),
        Record::LoginsEnded { author, .. } => {
            format!("{table}-{}-{:020}", author.role as u8, author.principal)
        }
        Record::Calendar { owner, .. } => match owner {
            CalendarOwner::AtService { service } => dense(service.0.into()),
            CalendarOwner::OfPerson { person } => format!("{table}-p{:032x}", person.key()),
        },
        Record::Policy { version, .. } => dense(u64::from(version.0)),
        Record::Account { number: AccountId(number), .. }
        | Record::Consent { number: ConsentId(number), .. }
        | Record::CitizenCode { number, .. }
        | Record::Order { number: OrderId(number), .. }
        | Record::ConsentRequest { number: ConsentRequestId(number), .. }
        | Record::Justification { number: JustificationId(number), .. }
        | Record::Envelope { number: CommitmentId(number), .. }
        | Record::Referral { number: ReferralId(number), .. } => dense(*number),
        Record::Facility { number: FacilityId(number), .. }
        | Record::FacilityPresence { number: FacilityId(number), .. }
        | Record::Service { number: ServiceId(number), .. }
        | Record::Agenda { number: AgendaId(number), .. } => dense(u64::from(*number)),
        Record::Commitment { number: CommitmentId(number), .. } | Record::Ended { number, .. } => {
            dense(*number)
        }
        Record::Unique { unique: id, .. } | Record::Stream { stream: id, .. } => {
            format!("{table}-{id:032x}")
        }
        Record::StreamReceipts { stream, receipts } => {
            let first = receipts.first().map_or(0, |receipt| receipt.sequence);
            format!("{table}-{stream:032x}-{first:020}")
        }
    }
}

/// The reason why a ledger could not be restored from a checkpoint.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestorationError {
    /// The bytes cannot be decoded.
    #[error("the checkpoint cannot be read: {0}")]
    Unreadable(#[from] DecodeError),
    /// The records do not reproduce the ledger that was written.
    #[error("the checkpoint's records are inconsistent: {0}; use an older checkpoint or a peer's")]
    Inconsistent(#[from] RestoreError),
    /// A patch does not fit the chunk before it.
    #[error("the checkpoint cannot be read: a patch does not fit its chunk")]
    InvalidPatch,
}

/// Restores a ledger from chunks, which must be added in the order in which they were written.
#[derive(Debug)]
pub struct CheckpointRestorer {
    restorer: Restorer,
}

impl CheckpointRestorer {
    /// Starts a restoration from a checkpoint's metadata.
    ///
    /// # Errors
    /// Fails if the bytes are invalid or were written by a newer version.
    pub fn begin(meta: &[u8]) -> Result<Self, RestorationError> {
        Ok(Self { restorer: Restorer::new(&decode_meta(meta)?) })
    }

    /// Adds the next chunk.
    ///
    /// # Errors
    /// Fails if the chunk is invalid, or its records are out of place.
    pub fn add_chunk(&mut self, chunk: &[u8]) -> Result<(), RestorationError> {
        read_chunk(chunk, |record| self.restore_record(record))
    }

    /// Returns the restored ledger.
    ///
    /// # Errors
    /// Fails if the restored ledger differs from the one that the checkpoint was written from.
    pub fn finish(self) -> Result<Ledger, RestorationError> {
        Ok(Ledger::from_restorer(self.restorer)?)
    }

    fn restore_record(&mut self, record: Record) -> Result<(), RestorationError> {
        let restorer = &mut self.restorer;
        match record {
            Record::Institution { code, institution } => {
                restorer.load_institution(code, institution)
            }
            Record::Facility { number, facility } => restorer.load_facility(number, facility)?,
            Record::FacilityPresence { number, presence } => {
                restorer.load_presence(number, presence)?
            }
            Record::Service { number, service } => restorer.load_service(number, service)?,
            Record::Agenda { number, agenda } => restorer.load_agenda(number, agenda)?,
            Record::Commitment { number, commitment } => {
                restorer.load_commitment(number, commitment)?
            }
            Record::Ended { number, commitment } => {
                restorer.load_ended_commitment(number, commitment)?
            }
            Record::Unique { unique, receipt } => restorer.load_unique_outcome(unique, receipt)?,
            Record::Stream { stream, first, used } => restorer.load_stream(stream, first, used)?,
            Record::StreamReceipts { stream, receipts } => {
                for StreamReceipt { sequence, receipt } in receipts {
                    restorer.load_stream_outcome(stream, sequence, receipt)?;
                }
            }
            Record::Person { number, person } => restorer.load_person(number, person)?,
            Record::Details { person, details } => restorer.load_details(person, details)?,
            Record::DetailsApart { person, details, fields } => {
                restorer.load_details_record(person, DetailsRecord::new(fields, &details))?;
            }
            Record::Summary { case, summary } => restorer.load_summary(case, summary),
            Record::LongReason { stub, value } => restorer.load_long_reason(stub, value),
            Record::Feed { institution, feed } => restorer.load_feed(institution, feed),
            Record::Voided { until, person, generation } => {
                restorer.load_revoked_credential(until, person, generation);
            }
            Record::Code { person, code } => restorer.load_code(person, code),
            Record::CitizenCode { number, code } => restorer.load_sign_in_code(number, code),
            Record::CitizenDevice { session } => restorer.load_device_session(session),
            Record::Care { record } => restorer.load_care_record(record),
            Record::Changed { record } => restorer.load_change_record(record),
            Record::OptOut { phone } => restorer.load_opt_out(phone),
            Record::EnabledDevice { facility, number, device } => {
                restorer.load_offline_device(facility, number, device);
            }
            Record::ReceivedEntry { record } => restorer.load_offline_record(record),
            Record::PatientReply { reply } => restorer.load_reply(reply),
            Record::WorklistItem { item } => restorer.load_recovery_item(item),
            Record::Policy { version, policy } => restorer.load_policy(version, policy)?,
            Record::Consent { number, consent } => restorer.load_consent(number, consent)?,
            Record::Order { number, order } => restorer.load_order(number, order)?,
            Record::ConsentRequest { number, request } => {
                restorer.load_consent_request(number, request)?;
            }
            Record::Justification { number, owed: justification } => {
                restorer.load_justification(number, justification)?
            }
            Record::Envelope { number, envelope } => restorer.load_envelope(number, envelope)?,
            Record::Referral { number, referral } => restorer.load_referral(number, referral)?,
            Record::DisplayName { member, name } => restorer.load_display_name(member, name),
            Record::Account { number, account } => restorer.load_account(number, account),
            Record::LoginsEnded { author, at } => restorer.load_revocation(author, at),
            Record::Calendar { owner, calendar } => restorer.load_calendar(owner, calendar),
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
