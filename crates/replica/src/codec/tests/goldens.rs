//! Golden bytes that released versions have written to disk, and that must always decode and
//! re-encode identically. They are stored in snapshots. `INSTA_UPDATE=always` adds bytes for fields
//! that are not covered yet, and never changes existing ones.

use super::{
    Generator, TestFields, TestValue, chunk, descriptor_of, has_no_unknown_fields, records,
};
use crate::codec::message::Message;
use crate::codec::record::{Record, decode_meta, encode_meta};
use crate::codec::{
    DecodeError, decode_applied, decode_command, decode_entry, decode_events, encode_applied,
    encode_command, encode_entry, encode_events,
};
use ledger::{Applied, Command, Event, Meta, Rejection};
use prost_reflect::{DynamicMessage, Kind, MessageDescriptor, Value};
use std::collections::BTreeSet;
use std::path::Path;

/// The snapshot files, each with the message types that it covers.
const SNAPSHOT_FILES: [(&str, &[&str]); 5] = [
    ("refusals", &["Refusal"]),
    ("outcomes", &["Answers"]),
    ("acts", &["Command"]),
    ("events", &["Events"]),
    ("records", &["Chunk", "CheckpointMeta"]),
];

/// Returns the message type of the golden example called `name`.
fn message(messages: &[&'static str], name: &str) -> &'static str {
    match name {
        "entry" => "Entry",
        "meta" => "CheckpointMeta",
        _ => messages.iter().find(|message| name.starts_with(**message)).unwrap_or(&messages[0]),
    }
}

/// The schema fields that no version of cupo writes yet, and that therefore have no golden example.
const UNUSED_FIELDS: [&str; 1] = ["Command.format"];

/// Decodes bytes and encodes the result again.
fn reencode(message: &str, bytes: &[u8]) -> Result<Vec<u8>, DecodeError> {
    Ok(match message {
        "Refusal" => fields(&Rejection::read_fields(bytes)?),
        "Answers" => encode_applied(&decode_applied(bytes)?).into(),
        "Command" => encode_command(&decode_command(bytes)?).into(),
        "Entry" => {
            let (moment, commands) = decode_entry(bytes)?;
            encode_entry(moment, &commands).into()
        }
        "Events" => encode_events(&decode_events(bytes)?).into(),
        "Chunk" => chunk(&records(bytes)?),
        "CheckpointMeta" => encode_meta(&decode_meta(bytes)?),
        _ => unreachable!("{message} has no goldens"),
    })
}

/// Encodes a random message of this type.
fn encode_random(message: &str, generator: &mut Generator) -> Vec<u8> {
    match message {
        "Refusal" => fields(&Rejection::random_fields(generator)),
        "Answers" => encode_applied(&[Applied::draw(generator)]).into(),
        "Command" => encode_command(&Command::draw(generator)).into(),
        "Events" => encode_events(&[(); 2].map(|()| Event::random_fields(generator))).into(),
        "Chunk" => chunk(&[Record::random_fields(generator)]),
        "CheckpointMeta" => encode_meta(&Meta::draw(generator)),
        _ => unreachable!("{message} has no goldens"),
    }
}

fn fields(of: &impl Message) -> Vec<u8> {
    let mut out = Vec::new();
    of.write_fields(&mut out);
    out
}

/// Returns the name and bytes of each golden example in a snapshot file. Each example has three
/// lines: its name, its bytes in hexadecimal, and its fields as text.
pub fn load_goldens(snapshot: &str) -> Vec<(String, Vec<u8>)> {
    let name = format!("src/codec/tests/snapshots/replica__codec__tests__{snapshot}.snap");
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    let text = std::fs::read_to_string(path).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    // Skip the snapshot's header.
    let goldens = lines.iter().skip(1).position(|line| *line == "---").map_or(0, |at| at + 2);
    let golden = |three: &[&str]| {
        (three[0].to_owned(), hex::decode(three[1].trim()).expect("valid hexadecimal"))
    };
    lines[goldens..].chunks(3).map(golden).collect()
}

/// Collects every field that a message type can have, recursively.
fn all_fields(message: &MessageDescriptor, into: &mut BTreeSet<String>) {
    for field in message.fields() {
        let is_new = into.insert(strip_package(field.full_name()));
        if let (true, Kind::Message(inner)) = (is_new, field.kind()) {
            all_fields(&inner, into);
        }
    }
}

/// Collects the fields that are set in a value, recursively.
fn collect_set_fields(value: &Value, into: &mut BTreeSet<String>) {
    match value {
        Value::Message(message) => message.fields().for_each(|(field, value)| {
            into.insert(strip_package(field.full_name()));
            collect_set_fields(value, into);
        }),
        Value::List(values) => values.iter().for_each(|value| collect_set_fields(value, into)),
        _ => {}
    }
}

fn strip_package(full: &str) -> String {
    full.trim_start_matches("cupo.internal.v1.").to_owned()
}

/// Decodes bytes with the published protobuf schema, and asserts that every byte belongs to a field
/// that the schema declares.
#[track_caller]
pub fn decode_with_schema(name: &str, bytes: &[u8]) -> DynamicMessage {
    let message = DynamicMessage::decode(descriptor_of(name), bytes)
        .expect("the published schema decodes the codec's output");
    // Print the bytes, because the message's `Debug` output repeats its whole descriptor.
    assert!(
        has_no_unknown_fields(&Value::Message(message.clone())),
        "{name}: {}",
        hex::encode(bytes)
    );
    assert_eq!(
        prost::Message::encoded_len(&message),
        bytes.len(),
        "{name}: {}",
        hex::encode(bytes)
    );
    message
}

/// Checks that every golden example (bytes stored in a snapshot file) decodes and re-encodes
/// identically. Returns the expected contents of the snapshot files: the existing examples, plus
/// new ones for the fields that no example sets yet.
pub fn round_trip_goldens() -> Vec<(&'static str, String)> {
    let mut seen = BTreeSet::from(UNUSED_FIELDS.map(ToOwned::to_owned));
    let mut goldens =
        SNAPSHOT_FILES.map(|(snapshot, messages)| (snapshot, messages, load_goldens(snapshot)));
    for (_, messages, entries) in &goldens {
        for (name, bytes) in entries {
            let message = message(messages, name);
            let reencoded = reencode(message, bytes).map(|bytes| hex::encode(&bytes));
            assert_eq!(reencoded, Ok(hex::encode(bytes)), "{message} {name}");
            collect_set_fields(&Value::Message(decode_with_schema(message, bytes)), &mut seen);
        }
    }
    for (_, messages, entries) in &mut goldens {
        messages.iter().for_each(|message| add_goldens(message, &mut seen, entries));
    }
    let text = goldens.into_iter().map(|(snapshot, messages, entries)| {
        let lines = entries.iter().map(|(name, bytes)| {
            let text_format = decode_with_schema(message(messages, name), bytes).to_text_format();
            format!("{name}\n  {}\n  {text_format}\n", hex::encode(bytes))
        });
        (snapshot, lines.collect())
    });
    text.collect()
}

/// Adds random golden examples of a message type to `entries` until each of its fields is set in at
/// least one example.
fn add_goldens(message: &str, seen: &mut BTreeSet<String>, entries: &mut Vec<(String, Vec<u8>)>) {
    let mut all = BTreeSet::new();
    all_fields(&descriptor_of(message), &mut all);
    for number in 0..20_000 {
        if all.is_subset(seen) {
            return;
        }
        let bytes = encode_random(message, &mut Generator::nth(number));
        let mut covered = BTreeSet::new();
        collect_set_fields(&Value::Message(decode_with_schema(message, &bytes)), &mut covered);
        if let Some(first) = covered.difference(seen).next() {
            entries.push((format!("{message} with {first}"), bytes));
            seen.extend(covered);
        }
    }
    let unseen: Vec<_> = all.difference(seen).collect();
    panic!("no generated message has {unseen:?}");
}
