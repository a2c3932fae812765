//! Tests the codec against the published schema, golden bytes from earlier releases, and arbitrary
//! input.

mod generator;
mod goldens;
pub(super) mod mode;
mod released_digests;
mod schema;
mod test_value;

pub(super) use generator::Generator;
pub(super) use schema::{MessageBuilder, Schema};
pub(super) use test_value::{TestFields, TestValue, number};

use super::message::Oneof;
use super::record::{ChunkWriter, Record, decode_meta, encode_meta, read_chunk};
use super::{
    DecodeError, FORMAT, assemble_entry, decode_applied, decode_command, decode_entry,
    decode_events, encode_applied, encode_command, encode_entry, encode_events,
};
use bytes::Bytes;
use goldens::decode_with_schema;
use ledger::model::{
    AgendaId, Author, ByTriage, CallerContext, FeatureLevel, Fingerprint, GroupPosition, Moment,
    PersonId, Place, RequestId, Role, ServiceId, SlotId,
};
use ledger::operations::{Hold, HoldItem, HoldOrBook};
use ledger::{Applied, Command, Event, Meta, Operation};
use proptest::collection::vec;
use proptest::prelude::*;
use prost_reflect::{DescriptorPool, MessageDescriptor, Value};
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::num::NonZeroU128;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// The published schema of stored messages.
static PUBLISHED_SCHEMA: LazyLock<DescriptorPool> = LazyLock::new(|| {
    let set = protox::compile(
        [stored_proto_path()],
        [stored_proto_path().ancestors().nth(4).expect("the file is under proto/")],
    )
    .unwrap_or_else(|error| panic!("{error:?}"));
    DescriptorPool::from_file_descriptor_set(set).expect("the descriptor set was just compiled")
});

fn stored_proto_path() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../proto/cupo/internal/v1/stored.proto")
}

fn descriptor_of(name: &str) -> MessageDescriptor {
    let name = format!("cupo.internal.v1.{name}");
    PUBLISHED_SCHEMA.get_message_by_name(&name).expect("the message is in the schema")
}

/// Returns whether a value has no fields that are unknown to the schema.
fn has_no_unknown_fields(value: &Value) -> bool {
    match value {
        Value::Message(message) => {
            message.unknown_fields().next().is_none()
                && message.fields().all(|(_, value)| has_no_unknown_fields(value))
        }
        Value::List(values) => values.iter().all(has_no_unknown_fields),
        _ => true,
    }
}

/// Returns the field and enum declarations of a schema, each prefixed with its enclosing scopes.
fn declarations(text: &str) -> BTreeSet<String> {
    let mut scopes = Vec::new();
    let mut declarations = BTreeSet::new();
    for line in text.lines().map(str::trim).filter(|line| !line.starts_with("//")) {
        if line.ends_with('{') {
            scopes.push(line);
        } else if line == "}" {
            scopes.pop();
        } else if line.ends_with(';') && !scopes.is_empty() {
            declarations.insert(format!("{} {line}", scopes.join(" ")));
        }
    }
    declarations
}

/// After changing the codec's field tables, regenerate `stored.proto` with `CUPO_GENERATE=1 cargo
/// test -p replica codec`. This test fails if that would remove or change a published declaration.
#[test]
fn stored_proto_matches_the_codec_tables() {
    let mut types = Schema::new();
    test_value::publish(&mut types);
    let text = types.text();
    let on_disk = std::fs::read_to_string(stored_proto_path()).unwrap_or_default();
    let now = declarations(&text);
    let before = declarations(&on_disk);
    let removed: Vec<_> = before.difference(&now).collect();
    assert!(
        removed.is_empty(),
        "these declarations are used on disk and must not change: {removed:#?}"
    );
    if std::env::var_os("CUPO_GENERATE").is_some() {
        std::fs::write(stored_proto_path(), text).expect("proto/ is writable");
    } else {
        assert!(
            text == on_disk,
            "stored.proto is out of date: run CUPO_GENERATE=1 cargo test -p replica codec"
        );
    }
}

fn chunk(records: &[Record]) -> Vec<u8> {
    let mut writer = ChunkWriter::new();
    records.iter().for_each(|record| writer.add(record));
    writer.bytes().to_vec()
}

fn records(chunk: &[u8]) -> Result<Vec<Record>, DecodeError> {
    let mut records = Vec::new();
    let read = read_chunk(chunk, |record| {
        records.push(record);
        Ok::<(), DecodeError>(())
    });
    read.map(|()| records)
}

const TEST_TIMESTAMP: Moment = Moment::from_micros(1_790_000_000_123_456);

/// Returns the most common command: a booking of one place for a person.
fn booking() -> Command {
    Command {
        request: RequestId::Unique(0x0198_f00d_cafe_7abc_8123_4567_89ab_cdef),
        not_after: TEST_TIMESTAMP,
        author: Some(Author { principal: 4_711, role: Role::Desk }),
        caller: CallerContext::default(),
        policy: None,
        operation: Operation::Hold(Hold {
            items: [HoldItem::new([Place::Bed(ServiceId(77))])].into(),
            terms: HoldOrBook::Book,
            arrival_seconds: 0,
            person: NonZeroU128::new(0xfeed_0000_0000_0000_0000_0000_0000_beef).map(PersonId),
            overcapacity: None,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            agreed: None,
            visit: None,
            summary: None,
        }),
    }
}

#[test]
fn golden_bytes_round_trip_unchanged() {
    for (snapshot, text) in goldens::round_trip_goldens() {
        insta::assert_snapshot!(snapshot, text);
    }
}

/// Appends a field to an encoded message, as a newer version might.
fn with_field(mut bytes: Vec<u8>, number: u32, content: &[u8]) -> Vec<u8> {
    prost::encoding::bytes::encode(number, &Bytes::copy_from_slice(content), &mut bytes);
    bytes
}

fn wrap_in_entry(command: Vec<u8>) -> Bytes {
    assemble_entry(TEST_TIMESTAMP, &[command.into()])
}

/// Checks the exact bytes of each type that has a hand-written encoding.
#[test]
fn custom_encodings_have_expected_bytes() {
    #[track_caller]
    fn assert_encodes_as<V: super::value::Value + Debug + PartialEq>(value: V, expected: &[u8]) {
        let mut bytes = Vec::new();
        value.write(&mut bytes);
        assert_eq!(bytes, expected);
        assert_eq!(V::read(&mut &*bytes), Ok(value));
    }
    assert_encodes_as(Place::Bed(ServiceId(77)), &[0xb4, 0x02]);
    assert_encodes_as(
        Place::Slot(SlotId { agenda: AgendaId(900), index: 12 }),
        &[0xb1, 0x80, 0xc0, 0x70],
    );
    assert_encodes_as(GroupPosition { index: 1, count: 2 }, &[0x81, 0x02]);
    assert_encodes_as(HoldOrBook::Hold { seconds: 300 }, &[0xac, 0x02]);
    assert_encodes_as(
        ByTriage([1, 2, 3, 4, 5]),
        &[10, 0x08, 1, 0x10, 2, 0x18, 3, 0x20, 4, 0x28, 5],
    );
    assert_encodes_as(Fingerprint([1, 2, 3, 4, 5, 6, 7, 8]), &[8, 7, 6, 5, 4, 3, 2, 1]);
    assert_encodes_as(1_u128, &[16, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1]);
    assert_encodes_as([0_u8, 5, 0, 0, 0, 0, 0, 0], &[2, 0, 5]);
    assert_encodes_as(-2_i32, &[3]);
}

#[test]
fn data_from_a_newer_version_is_reported() {
    #[track_caller]
    fn assert_decode_result<T: Debug>(result: Result<T, DecodeError>, expected: &str) {
        let text = match result {
            Ok(value) => format!("{value:?}"),
            Err(error) => error.to_string(),
        };
        assert_eq!(text, expected);
    }
    let newer = "was written by a newer version of cupo than this one; upgrade this node";
    let booking = encode_command(&booking()).to_vec();

    assert_decode_result(
        decode_entry(&wrap_in_entry(with_field(vec![], 59, b""))),
        &format!("entry.commands.act 59 {newer}"),
    );
    let mut format = booking.clone();
    format.extend([0x10, 2]);
    assert_decode_result(
        decode_entry(&wrap_in_entry(format)),
        &format!("entry.commands.format 2 {newer}"),
    );
    assert_decode_result(decode_entry(&[0x08, 9]), &format!("entry.format 9 {newer}"));
    assert_decode_result(decode_applied(&[0x08, 9]), &format!("answers.format 9 {newer}"));
    assert_decode_result(decode_events(&[0x08, 9]), &format!("events.format 9 {newer}"));
    assert_decode_result(decode_meta(&[0x08, 127]), &format!("checkpoint.level 127 {newer}"));
    assert_decode_result(records(&[0x08, 9]), &format!("chunk.format 9 {newer}"));
    assert_decode_result(records(&[0x08, 1, 0xc2, 0x0c, 0]), &format!("chunk.table 200 {newer}"));

    let level = with_field(vec![], 81, &[0x08, 0xff, 0x01]);
    assert_decode_result(decode_command(&level), &format!("command.act.RaiseLevel.to 255 {newer}"));
    let place = with_field(vec![], 40, &with_field(vec![], 1, &with_field(vec![], 1, &[3])));
    assert_decode_result(
        decode_command(&place),
        &format!("command.act.Hold.items.candidates 3 {newer}"),
    );
    let role = with_field(booking, 7, &[0x10, 6]);
    assert_decode_result(decode_command(&role), &format!("command.author.role 6 {newer}"));
    let outcome = with_field(vec![0x08, 1], 2, &with_field(vec![], 2, &[0x9a, 0x01, 0]));
    assert_decode_result(decode_applied(&outcome), &format!("answers.applied.outcome 19 {newer}"));
    let event = with_field(vec![0x08, 1], 4, &[0x8a, 0x03, 0]);
    assert_decode_result(decode_events(&event), &format!("events.events.happening 49 {newer}"));
}

#[test]
fn decode_errors_name_the_corrupt_field() {
    #[track_caller]
    fn assert_entry_error(bytes: &[u8], expected: &str) {
        let error = decode_entry(bytes).expect_err("the bytes are corrupt");
        assert_eq!(error.to_string(), expected);
    }
    assert_entry_error(
        &[],
        "entry.format is missing; the data is corrupt or is another message type",
    );
    assert_entry_error(
        &[0x08, 1],
        "entry.commands is missing; the data is corrupt or is another message type",
    );
    assert_entry_error(
        &wrap_in_entry(vec![]),
        "entry.commands.act is missing; the data is corrupt or is another message type",
    );
    assert_entry_error(
        &[0x08],
        "entry.format is truncated or has the wrong type; the data is corrupt",
    );
    assert_entry_error(
        &wrap_in_entry(with_field(vec![], 40, &[0x22, 2, 0, 0])),
        "entry.commands.act.Hold.person has a value out of range; the data is corrupt",
    );
    assert_entry_error(
        &wrap_in_entry(with_field(vec![], 1, b"").into_iter().chain([0x18, 0]).collect()),
        "entry.commands.unique is truncated or has the wrong type; the data is corrupt",
    );
    let both = encode_command(&booking()).to_vec();
    assert_entry_error(
        &wrap_in_entry(with_field(both, 4, &with_field(vec![], 1, &[0; 16]))),
        "entry.commands.request has a value out of range; the data is corrupt",
    );
    let many = [0x1a, 2, 0x0a, 0].repeat(ledger::limits::COMMANDS_PER_ENTRY_MAX + 1);
    assert_entry_error(
        &[vec![0x08, 1], many].concat(),
        "entry.commands has 16385; at most 16384 are allowed",
    );
}

#[test]
fn unknown_fields_are_skipped_but_kept_in_the_log() {
    let command = booking();
    let newer = with_field(encode_command(&command).to_vec(), 300, b"later");
    let entry = wrap_in_entry(newer.clone());
    assert_eq!(decode_entry(&entry), Ok((TEST_TIMESTAMP, vec![command])));
    assert!(entry.windows(newer.len()).any(|window| window == newer));
}

/// The operation numbers that existed in the first release. Every operation added since must
/// declare its feature level.
const V1_OPERATIONS: [RangeInclusive<u32>; 9] =
    [1..=1, 10..=22, 30..=32, 40..=50, 60..=66, 70..=78, 80..=80, 90..=93, 100..=106];

#[test]
fn later_operations_declare_a_feature_level() {
    for nth in 0..4_000 {
        let operation = Operation::random_fields(&mut Generator::nth(nth));
        let mut out = Vec::new();
        operation.put(&mut out);
        let (number, _) =
            prost::encoding::decode_key(&mut &*out).expect("the bytes start with a field key");
        let first = V1_OPERATIONS.iter().any(|range| range.contains(&number));
        let named = operation.level() > FeatureLevel::FIRST
            || matches!(operation, Operation::RaiseLevel(_));
        assert!(first || named, "{operation:?}: see `Act::level`");
    }
}

/// Returns a proptest strategy that produces values by calling `generate` with random input.
fn strategy_from<T: Debug>(generate: fn(&mut Generator) -> T) -> impl Strategy<Value = T> {
    vec(any::<u8>(), 0..1_000).prop_map(move |bytes| generate(&mut Generator::new(bytes)))
}

proptest! {
    #[test]
    fn entries_round_trip_and_match_the_schema(
        moment in strategy_from(Moment::draw),
        commands in vec(strategy_from(Command::draw), 1..4),
    ) {
        let entry = encode_entry(moment, &commands);
        decode_with_schema("Entry", &entry);
        let parts: Vec<Bytes> = commands.iter().map(encode_command).collect();
        prop_assert_eq!(&assemble_entry(moment, &parts), &entry);
        prop_assert_eq!(decode_command(&parts[0]), Ok(commands[0].clone()));
        prop_assert_eq!(decode_entry(&entry), Ok((moment, commands)));
    }

    #[test]
    fn responses_round_trip_and_match_the_schema(
        applied in vec(strategy_from(Applied::draw), 0..4),
    ) {
        let bytes = encode_applied(&applied);
        decode_with_schema("Answers", &bytes);
        prop_assert_eq!(decode_applied(&bytes), Ok(applied));
    }

    #[test]
    fn events_round_trip_and_match_the_schema(
        events in vec(strategy_from(Event::random_fields), 0..4),
    ) {
        let bytes = encode_events(&events);
        decode_with_schema("Events", &bytes);
        prop_assert_eq!(decode_events(&bytes), Ok(events));
    }

    #[test]
    fn records_round_trip_and_match_the_schema(
        record in strategy_from(Record::random_fields),
        meta in strategy_from(Meta::draw),
    ) {
        let bytes = chunk(&[record.clone(), record.clone()]);
        decode_with_schema("Chunk", &bytes);
        prop_assert_eq!(records(&bytes), Ok(vec![record.clone(), record]));
        let bytes = encode_meta(&meta);
        decode_with_schema("CheckpointMeta", &bytes);
        prop_assert_eq!(decode_meta(&bytes), Ok(meta));
    }

    #[test]
    fn arbitrary_bytes_never_panic(bytes in vec(any::<u8>(), 0..200)) {
        let _ = decode_entry(&bytes);
        let _ = decode_applied(&bytes);
        let _ = decode_events(&bytes);
        let _ = decode_meta(&bytes);
        let _ = records(&bytes);
    }

    /// Changes one byte of a valid encoding, because nearly valid bytes reach deeper into the
    /// decoder than random ones. Any value that decodes must also round-trip.
    #[test]
    fn mutated_bytes_round_trip_or_are_rejected(
        command in strategy_from(Command::draw),
        event in strategy_from(Event::random_fields),
        record in strategy_from(Record::random_fields),
        place in any::<proptest::sample::Index>(),
        byte in any::<u8>(),
    ) {
        let change = |bytes: &[u8]| {
            let mut bytes = bytes.to_vec();
            let place = place.index(bytes.len());
            bytes[place] = byte;
            bytes
        };
        let entry = change(&encode_entry(Moment::MAX, &[command]));
        if let Ok((moment, commands)) = decode_entry(&entry) {
            prop_assert_eq!(
                decode_entry(&encode_entry(moment, &commands)),
                Ok((moment, commands))
            );
        }
        if let Ok(events) = decode_events(&change(&encode_events(&[event]))) {
            let events: Vec<Event> = events;
            prop_assert_eq!(decode_events(&encode_events(&events)), Ok(events));
        }
        if let Ok(read) = records(&change(&chunk(&[record]))) {
            prop_assert_eq!(records(&chunk(&read)), Ok(read));
        }
    }
}

#[test]
fn format_version_is_the_first_field() {
    assert_eq!(FORMAT, 1);
    for bytes in [
        encode_entry(Moment::ZERO, &[Command::without_request_id(Operation::Tick)]).to_vec(),
        encode_applied(&[]).to_vec(),
        encode_events(&[]).to_vec(),
        encode_meta(&Meta::draw(&mut Generator::new(vec![]))),
        chunk(&[]),
    ] {
        assert_eq!(bytes[..2], [0x08, 1]);
    }
}
