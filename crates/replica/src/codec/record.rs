//! Encodes and decodes the records of a checkpoint.

use super::error::DecodeError;
use super::field::one;
use super::limits::CHUNK_BYTES_MAX;
use super::message::{Message, Oneof, choices, messages, nested};
use super::value::Format;
use super::wire::{Input, next_key, skip_unknown_field};
use ledger::model::{Account, AccountId, CareRecord, DisplayName, SignInCode, StaffMember};
use ledger::model::{
    Agenda, AgendaId, Author, Calendar, CalendarOwner, Case, CaseSummary, Commitment,
    CommitmentExtras, CommitmentId, Consent, ConsentId, ConsentRequest, ConsentRequestId, Day,
    Envelope, EnvelopeKey, EnvelopeKeys, ExcessClaim, Facility, FacilityId, Institution,
    InstitutionCode, Intake, JudicialOrder, Justification, JustificationId, Moment, OneTimeCode,
    OrderId, Person, PersonDetails, PersonId, Policy, PolicyVersion, Referral, ReferralId,
    Restoration, Service, ServiceCode, ServiceId, Unreliability, Ward, WardReport,
};
use ledger::{CachedOutcome, Feed, Journal, Meta};
use std::ops::RangeInclusive;

/// The field numbers of a checkpoint chunk that are reserved for record types (one per ledger
/// table), including future ones.
const TABLE_FIELDS: RangeInclusive<u32> = 2..=255;

/// One record of a checkpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Record {
    Institution { code: InstitutionCode, institution: Institution },
    Facility { number: FacilityId, facility: Facility },
    FacilityPresence { number: FacilityId, presence: ledger::model::PresenceState },
    Service { number: ServiceId, service: Service },
    Agenda { number: AgendaId, agenda: Agenda },
    Commitment { number: CommitmentId, commitment: Commitment },
    Ended { number: u64, commitment: CommitmentId },
    Unique { unique: u128, receipt: CachedOutcome },
    Stream { stream: u128, first: u64, used: Moment },
    StreamReceipts { stream: u128, receipts: Vec<StreamReceipt> },
    Person { number: PersonId, person: Person },
    Details { person: PersonId, details: PersonDetails },
    DetailsApart { person: PersonId, details: PersonDetails, fields: ledger::model::FieldsStub },
    Summary { case: Case, summary: CaseSummary },
    LongReason { stub: ledger::model::ReasonStub, value: ledger::model::Sealed },
    OptOut { phone: ledger::model::Encrypted },
    PatientReply { reply: ledger::model::HandledReply },
    WorklistItem { item: ledger::model::RecoveryItem },
    Feed { institution: InstitutionCode, feed: Feed },
    Voided { until: Day, person: PersonId, generation: u16 },
    Code { person: PersonId, code: OneTimeCode },
    CitizenCode { number: u64, code: SignInCode },
    CitizenDevice { session: ledger::model::DeviceSession },
    Policy { version: PolicyVersion, policy: Policy },
    Consent { number: ConsentId, consent: Consent },
    Order { number: OrderId, order: JudicialOrder },
    ConsentRequest { number: ConsentRequestId, request: ConsentRequest },
    Justification { number: JustificationId, owed: Justification },
    Envelope { number: CommitmentId, envelope: Envelope },
    Referral { number: ReferralId, referral: Referral },
    DisplayName { member: StaffMember, name: DisplayName },
    Account { number: AccountId, account: Account },
    LoginsEnded { author: Author, at: Moment },
    Calendar { owner: CalendarOwner, calendar: Calendar },
    Care { record: CareRecord },
    Changed { record: ledger::model::ChangeRecord },
    EnabledDevice { facility: FacilityId, number: u64, device: ledger::model::OfflineDevice },
    ReceivedEntry { record: ledger::model::OfflineRecord },
}

/// The cached response to one command of a bulk stream, with the command's sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StreamReceipt {
    pub sequence: u64,
    pub receipt: CachedOutcome,
}

choices! {
    Record {
        2 Institution { 1 one code, 2 one institution },
        3 Facility { 1 one number, 2 one facility },
        130 FacilityPresence { 1 one number, 2 one presence },
        4 Service { 1 one number, 2 one service },
        5 Agenda { 1 one number, 2 one agenda },
        6 Commitment { 1 one number, 2 one commitment },
        7 Ended { 1 one number, 2 one commitment },
        8 Unique { 1 one unique, 2 one receipt },
        9 Stream { 1 one stream, 2 one first, 3 one used },
        10 StreamReceipts { 1 one stream, 2 many receipts },
        11 Person { 1 one number, 2 one person },
        12 Feed { 1 one institution, 2 one feed },
        13 Voided { 1 one until, 2 one person, 3 one generation },
        14 Policy { 1 one version, 2 one policy },
        15 Consent { 1 one number, 2 one consent },
        16 Order { 1 one number, 2 one order },
        17 ConsentRequest { 1 one number, 2 one request },
        18 Justification { 1 one number, 2 one owed },
        19 Envelope { 1 one number, 2 one envelope },
        20 Referral { 1 one number, 2 one referral },
        60 DisplayName { 1 one member, 2 one name },
        61 Account { 1 one number, 2 one account },
        21 LoginsEnded { 1 one author, 2 one at },
        40 Calendar { 1 one owner, 2 one calendar },
        50 Details { 1 one person, 2 one details },
        51 Summary { 1 one case, 2 one summary },
        52 DetailsApart { 1 one person, 2 one details, 3 one fields },
        53 LongReason { 1 one stub, 2 one value },
        55 Code { 1 one person, 2 one code },
        56 CitizenCode { 1 one number, 2 one code },
        57 CitizenDevice { 1 one session },
        70 Care { 1 one record },
        110 Changed { 1 one record },
        73 EnabledDevice { 1 one facility, 2 one number, 3 one device },
        74 ReceivedEntry { 1 one record },
        90 OptOut { 1 one phone },
        91 PatientReply { 1 one reply },
        100 WorklistItem { 1 one item },
    }
}

/// Encodes records into the bytes of one checkpoint chunk.
pub(crate) struct ChunkWriter(Vec<u8>);

impl ChunkWriter {
    /// Creates an empty chunk.
    pub(crate) fn new() -> Self {
        let mut out = Vec::new();
        one::put(1, &Format, &mut out);
        Self(out)
    }

    /// Appends a record.
    pub(crate) fn add(&mut self, record: &Record) {
        record.put(&mut self.0);
    }

    /// Returns the bytes written so far.
    pub(crate) fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// Starts the next chunk, reusing the buffer.
    pub(crate) fn restart(&mut self) {
        self.0.clear();
        one::put(1, &Format, &mut self.0);
    }
}

/// Decodes a chunk, passing each record to `on_record`.
///
/// # Errors
/// Fails if the bytes are invalid or were written by a newer version, or if `on_record` fails.
pub(crate) fn read_chunk<E: From<DecodeError>>(
    bytes: &[u8],
    mut on_record: impl FnMut(Record) -> Result<(), E>,
) -> Result<(), E> {
    DecodeError::check_size("chunk", bytes.len(), CHUNK_BYTES_MAX)?;
    let mut input = bytes;
    let mut format = None::<Format>;
    while let Some(record) =
        next_record(&mut format, &mut input).map_err(|error| error.within("chunk"))?
    {
        on_record(record)?;
    }
    one::finish(format).map_err(|error| error.within("format").within("chunk"))?;
    Ok(())
}

/// Splits a chunk into the bytes of its records, without decoding them.
///
/// # Errors
/// Fails if the bytes are not a protobuf message.
pub(crate) fn split_chunk(mut input: &[u8]) -> Result<Vec<&[u8]>, DecodeError> {
    let mut records = Vec::new();
    loop {
        let unread = input;
        let Some((number, wire)) = next_key(&mut input)? else { return Ok(records) };
        skip_unknown_field(number, wire, &mut input)?;
        records.push(&unread[..unread.len() - input.len()]);
    }
}

fn next_record(
    format: &mut Option<Format>,
    input: &mut Input<'_>,
) -> Result<Option<Record>, DecodeError> {
    while let Some((number, wire)) = next_key(input)? {
        if number == 1 {
            one::merge(format, wire, input).map_err(|error| error.within("format"))?;
        } else if let Some(record) = Record::read(number, wire, input)? {
            return Ok(Some(record));
        } else if TABLE_FIELDS.contains(&number) {
            return Err(DecodeError::newer(u64::from(number)).within("table"));
        } else {
            skip_unknown_field(number, wire, input)?;
        }
    }
    Ok(None)
}

/// Encodes a checkpoint's metadata.
pub(crate) fn encode_meta(meta: &Meta) -> Vec<u8> {
    let mut out = Vec::with_capacity(128);
    meta.write_fields(&mut out);
    out
}

/// Decodes a checkpoint's metadata.
///
/// # Errors
/// Fails if the bytes are invalid or were written by a newer version.
pub(crate) fn decode_meta(bytes: &[u8]) -> Result<Meta, DecodeError> {
    Meta::read_fields(bytes).map_err(|error| error.within("checkpoint"))
}

messages! {
    // The feature level comes first, so that a binary that does not support that level stops
    // reading at once and reports that it needs an upgrade.
    Meta {
        1 one level, 2 one moment, 3 one revision, 4 one incarnation, 5 inline journal,
        7 one catalogue_revision, 8 one next_agenda, 9 one next_commitment, 10 one next_ended,
        11 one request_floor_millis, 12 one stream_floor_millis, 13 one digest,
        14 one next_consent, 15 one next_order, 16 one next_consent_request,
        17 one next_justification, 18 one next_referral, 19 many restorations,
        20 maybe consent_sweep
    }
    Restoration { 1 one incarnation, 2 one last, 3 one first, 4 one commitment, 5 one referral }
    Journal { 5 one events, 6 one head }
    CachedOutcome { 1 fixed fingerprint, 2 one revision, 3 one outcome }
    StreamReceipt { 1 one sequence, 2 one receipt }
    Facility {
        1 one clues, 2 one profile, 3 one status, 4 many aliases, 5 many services,
        6 maybe envelope_keys, 10 maybe suspensions, 30 maybe emergency_rate, 31 maybe edited,
        40 maybe on_call, 41 maybe regulation
    }
    FacilityService { 1 one code, 2 one service }
    EnvelopeKeys { 1 many keys }
    EnvelopeKey { 1 one clues, 2 one public, 3 one fingerprint, 4 one since }
    Service {
        1 one facility, 2 one code, 3 one profile, 4 one status, 5 maybe ward, 6 one intake,
        7 one unreliability, 8 maybe timetable, 9 maybe waiting, 10 maybe attendance,
        20 maybe intake_changed; agendas
    }
    Intake { 1 one sex, 2 one reserved, 3 one accepts, 10 maybe order_required }
    Unreliability { 1 one count, 2 one since }
    Ward {
        1 one registered, 2 maybe report, 3 maybe claim, 4 one last_heard, 5 one returned,
        6 many awaiting_return, 7 one last_number, 10 maybe placed_through,
        11 maybe contradicted, 12 maybe counted, 13 maybe board, 14 maybe stated,
        15 maybe dated_ahead; live, unaccounted
    }
    WardReport {
        1 one sequence, 2 one beds, 3 one available, 4 one accounted_through, 5 many exceptions,
        6 maybe reported_through
    }
    ExcessClaim { 1 one beds, 2 one sequence, 3 one at }
    Agenda {
        1 one service, 2 one facility, 3 one shape, 4 many blocked, 5 maybe dropped,
        6 maybe closed, 7 maybe sessions, 8 maybe served, 9 maybe evicted_weeks, 10 maybe staffing;
        taken, suspended
    }
    Commitment {
        1 one place, 2 one number, 3 one status, 4 one group, 5 one overdue, 6 one fencing,
        7 one deadline, 8 one granted, 9 one arrival_seconds, 10 maybe person, 11 maybe author,
        12 maybe extras
    }
    CommitmentExtras {
        1 maybe basis, 2 maybe overcapacity, 3 maybe dispute, 4 maybe transferred_from,
        5 maybe decision_deadline, 6 maybe referral, 7 maybe referrals_closed_at, 10 maybe arrived,
        60 maybe insurer,
        11 maybe attendance_confirmed_at,
        12 maybe modality, 13 maybe series, 14 maybe successor, 150 maybe delivery,
        151 maybe called, 152 maybe cancelled_visit, 20 maybe sender, 21 maybe agreed,
        153 maybe restored, 22 maybe corrected_age, 23 maybe visit, 24 maybe consultation
    }
}

/// A service's code and ID, in its facility's record.
pub(super) struct FacilityService {
    code: ServiceCode,
    service: ServiceId,
}

impl Message for (ServiceCode, ServiceId) {
    fn write_fields(&self, out: &mut Vec<u8>) {
        one::put(1, &self.0, out);
        one::put(2, &self.1, out);
    }

    fn read_fields(input: Input<'_>) -> Result<Self, DecodeError> {
        FacilityService::read_fields(input).map(|named| (named.code, named.service))
    }
}

nested!((ServiceCode, ServiceId));
