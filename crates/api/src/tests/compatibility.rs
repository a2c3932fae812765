//! Everything in the last release's API must keep its number, name and type, as with `buf breaking`
//! under FILE and WIRE_JSON, unless the changelog permits the break.
//!
//! Run `CUPO_RELEASE=1 cargo test -p api released_api` to record the current messages as released.

use crate::v1::FILE_DESCRIPTOR_SET;
use prost::Message;
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{
    DescriptorProto, EnumDescriptorProto, EnumValueDescriptorProto, FieldDescriptorProto,
    FileDescriptorProto, FileDescriptorSet, MethodDescriptorProto,
};
use std::collections::BTreeMap;

const PACKAGE: &str = "cupo.v1";

/// The newest release's descriptors, without comments.
const RELEASED_DESCRIPTORS: &[u8] = include_bytes!("released.bin");

#[test]
fn released_api_is_unchanged() {
    let current = decode_set(FILE_DESCRIPTOR_SET);
    if std::env::var_os("CUPO_RELEASE").is_some() {
        return write_released(current);
    }
    let mut breaking_changes = breaking_changes(&decode_set(RELEASED_DESCRIPTORS), &current);
    breaking_changes.retain(|change| !super::permitted::is_permitted(change));
    assert!(
        breaking_changes.is_empty(),
        "breaking changes to the released API:\n{}",
        breaking_changes.join("\n")
    );
}

fn decode_set(bytes: &[u8]) -> FileDescriptorSet {
    FileDescriptorSet::decode(bytes).expect("the descriptor set is valid")
}

fn write_released(mut current: FileDescriptorSet) {
    current.file.iter_mut().for_each(|file| file.source_code_info = None);
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/tests/released.bin");
    std::fs::write(path, current.encode_to_vec()).expect("failed to write released.bin");
}

/// Returns one line for each released item that was removed or changed.
fn breaking_changes(before: &FileDescriptorSet, now: &FileDescriptorSet) -> Vec<String> {
    let now = api_items(now);
    let differs = |(name, was): (String, String)| match now.get(&name) {
        None => Some(format!("{name} is gone: {was}")),
        Some(is) if *is != was => Some(format!("{name} was {was}, is {is}")),
        Some(_) => None,
    };
    api_items(before).into_iter().filter_map(differs).collect()
}

/// Returns every item that clients may rely on, keyed by its stable identity.
fn api_items(set: &FileDescriptorSet) -> BTreeMap<String, String> {
    let mut items = BTreeMap::new();
    for file in set.file.iter().filter(|file| file.package() == PACKAGE) {
        for message in &file.message_type {
            add_message(&mut items, PACKAGE, file.name(), message);
        }
        for enum_type in &file.enum_type {
            add_enum(&mut items, PACKAGE, file.name(), enum_type);
        }
        for service in &file.service {
            let name = format!("{PACKAGE}.{}", service.name());
            for method in &service.method {
                items.insert(format!("{name}/{}", method.name()), signature(method));
            }
            items.insert(name, format!("a service in {}", file.name()));
        }
    }
    items
}

fn add_message(
    items: &mut BTreeMap<String, String>,
    parent: &str,
    file: &str,
    message: &DescriptorProto,
) {
    let name = format!("{parent}.{}", message.name());
    for field in &message.field {
        items.insert(format!("{name} = {}", field.number()), describe_field(message, field));
    }
    for reserved in &message.reserved_range {
        let range = format!("{name} reserves {}..{}", reserved.start(), reserved.end());
        items.insert(range, "for nothing".to_owned());
    }
    for nested in &message.nested_type {
        add_message(items, &name, file, nested);
    }
    for enum_type in &message.enum_type {
        add_enum(items, &name, file, enum_type);
    }
    items.insert(name, format!("a message in {file}"));
}

fn add_enum(
    items: &mut BTreeMap<String, String>,
    parent: &str,
    file: &str,
    enum_type: &EnumDescriptorProto,
) {
    let name = format!("{parent}.{}", enum_type.name());
    for value in &enum_type.value {
        items.insert(format!("{name} = {}", value.number()), value.name().to_owned());
    }
    for reserved in &enum_type.reserved_range {
        let range = format!("{name} reserves {}..={}", reserved.start(), reserved.end());
        items.insert(range, "for nothing".to_owned());
    }
    items.insert(name, format!("an enum in {file}"));
}

/// Describes a field: name, JSON name, type, cardinality and oneof.
fn describe_field(message: &DescriptorProto, field: &FieldDescriptorProto) -> String {
    let label = match field.label() {
        Label::Repeated => "repeated ",
        _ if field.proto3_optional() => "optional ",
        _ => "",
    };
    let kind = match field.type_name() {
        "" => format!("{:?}", field.r#type()),
        named => named.to_owned(),
    };
    let oneof = match field.oneof_index {
        Some(at) if !field.proto3_optional() => {
            format!(" in oneof {}", message.oneof_decl[at as usize].name())
        }
        _ => String::new(),
    };
    format!("{label}{kind} {} ({}){oneof}", field.name(), field.json_name())
}

fn signature(method: &MethodDescriptorProto) -> String {
    let stream = |is_streaming: bool| if is_streaming { "stream " } else { "" };
    format!(
        "({}{}) {}{}",
        stream(method.client_streaming()),
        method.input_type(),
        stream(method.server_streaming()),
        method.output_type()
    )
}

/// Tests the checker itself: each of these breaking changes must be reported.
#[test]
fn every_breaking_change_is_detected() {
    type Change = fn(&mut FileDescriptorSet);
    let changes: [(Change, &str); 16] = [
        (|set| set.file.retain(|file| !file.name().ends_with("/place.proto")), "Place is gone"),
        (|set| sample_message(set).name = Some("Spot".to_owned()), "cupo.v1.Place is gone"),
        (|set| drop(sample_message(set).field.remove(0)), "cupo.v1.Place = 1 is gone"),
        (|set| sample_message(set).field[0].number = Some(7), "cupo.v1.Place = 1 is gone"),
        (
            |set| sample_message(set).field[0].name = Some("title".to_owned()),
            "was String name (name)",
        ),
        (|set| sample_message(set).field[0].json_name = Some("n".to_owned()), "is String name (n)"),
        (|set| sample_message(set).field[0].set_type(Type::Bytes), "is Bytes name"),
        (|set| sample_message(set).field[0].set_label(Label::Repeated), "is repeated String name"),
        (
            |set| sample_message(set).field[0].oneof_index = None,
            "in oneof place, is String name (name)",
        ),
        (|set| sample_message(set).oneof_decl[0].name = Some("one".to_owned()), "is String name"),
        (|set| drop(status_values(set).pop()), "is gone: "),
        (|set| status_values(set)[1].number = Some(99), "cupo.v1.CommitmentStatus = 1 is gone"),
        (|set| status_values(set)[1].name = Some("KEPT".to_owned()), "is KEPT"),
        (|set| drop(booking_methods(set).remove(0)), "cupo.v1.BookingService/SearchPlaces is gone"),
        (
            |set| booking_methods(set)[0].server_streaming = Some(true),
            "is (.cupo.v1.SearchPlacesRequest) s",
        ),
        (
            |set| booking_methods(set)[0].input_type = Some(".cupo.v1.Place".to_owned()),
            "is (.cupo.v1.Pl",
        ),
    ];
    let before = decode_set(RELEASED_DESCRIPTORS);
    for (at, (change, named)) in changes.into_iter().enumerate() {
        let mut changed = before.clone();
        change(&mut changed);
        let found = breaking_changes(&before, &changed).join("\n");
        assert!(found.contains(named), "change {at} should be reported as {named:?}: {found:?}");
    }
}

#[test]
fn additions_are_not_breaking() {
    let before = decode_set(RELEASED_DESCRIPTORS);
    let mut extended = before.clone();
    let added =
        FieldDescriptorProto { number: Some(99), ..sample_message(&mut extended).field[0].clone() };
    sample_message(&mut extended).field.push(added);
    let mut added = status_values(&mut extended)[0].clone();
    added.name = Some("COMMITMENT_STATUS_NEW".to_owned());
    added.number = Some(99);
    status_values(&mut extended).push(added);
    let added = MethodDescriptorProto {
        name: Some("More".to_owned()),
        ..booking_methods(&mut extended)[0].clone()
    };
    booking_methods(&mut extended).insert(0, added);
    assert_eq!(breaking_changes(&before, &extended), [""; 0]);
    assert_eq!(
        breaking_changes(&extended, &before).len(),
        3,
        "removing each addition is a breaking change"
    );
}

fn file<'a>(set: &'a mut FileDescriptorSet, name: &str) -> &'a mut FileDescriptorProto {
    set.file.iter_mut().find(|file| file.name() == name).expect("the file is in the release")
}

fn sample_message(set: &mut FileDescriptorSet) -> &mut DescriptorProto {
    let messages = &mut file(set, "cupo/v1/place.proto").message_type;
    messages
        .iter_mut()
        .find(|message| message.name() == "Place")
        .expect("the message is in the release")
}

fn status_values(set: &mut FileDescriptorSet) -> &mut Vec<EnumValueDescriptorProto> {
    let enums = &mut file(set, "cupo/v1/commitment.proto").enum_type;
    let status = enums.iter_mut().find(|enum_type| enum_type.name() == "CommitmentStatus");
    &mut status.expect("the enum is in the release").value
}

fn booking_methods(set: &mut FileDescriptorSet) -> &mut Vec<MethodDescriptorProto> {
    &mut file(set, "cupo/v1/booking_service.proto").service[0].method
}
