//! Serializes responses as proto3 JSON, with person ids as UUIDs. Numbers, booleans and lists are
//! always present; other fields only if set.

use super::is_person_id;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, MapKey, ReflectMessage, Value};
use serde::ser::{Error, Serialize, SerializeMap, Serializer};
use std::collections::BTreeMap;

/// A message serialized as JSON.
pub(super) struct JsonMessage<'a>(pub &'a DynamicMessage);

/// A field's whole value, which may be a list or map.
struct Field<'a>(&'a FieldDescriptor, &'a Value);

/// A singular value or one list item.
struct SingleValue<'a>(&'a FieldDescriptor, &'a Value);

impl Serialize for JsonMessage<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(message) = self;
        let kind = message.descriptor();
        match kind.full_name() {
            "google.protobuf.Timestamp" => {
                let time = message.transcode_to::<prost_types::Timestamp>();
                return serializer.collect_str(&time.map_err(Error::custom)?);
            }
            "google.protobuf.Duration" => {
                let length = message.transcode_to::<prost_types::Duration>();
                return serializer.collect_str(&length.map_err(Error::custom)?);
            }
            _ => {}
        }
        let mut object = serializer.serialize_map(None)?;
        for field in kind.fields() {
            if message.has_field(&field) || is_always_written(&field) {
                let value = message.get_field(&field);
                object.serialize_entry(field.json_name(), &Field(&field, &value))?;
            }
        }
        object.end()
    }
}

/// Returns whether a field is written even if it has its default value.
fn is_always_written(field: &FieldDescriptor) -> bool {
    let omits_default =
        matches!(field.kind(), Kind::String | Kind::Bytes | Kind::Enum(_) | Kind::Message(_));
    !field.supports_presence() && !field.is_map() && (field.is_list() || !omits_default)
}

impl Serialize for Field<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(field, value) = self;
        match value {
            Value::List(items) => {
                serializer.collect_seq(items.iter().map(|item| SingleValue(field, item)))
            }
            Value::Map(entries) => {
                let Kind::Message(entry) = field.kind() else { return serializer.serialize_unit() };
                let kind = entry.map_entry_value_field();
                let keyed =
                    entries.iter().map(|(key, value)| (key_text(key), SingleValue(&kind, value)));
                serializer.collect_map(keyed.collect::<BTreeMap<_, _>>())
            }
            value => SingleValue(field, value).serialize(serializer),
        }
    }
}

fn key_text(key: &MapKey) -> String {
    match key {
        MapKey::Bool(key) => key.to_string(),
        MapKey::I32(key) => key.to_string(),
        MapKey::I64(key) => key.to_string(),
        MapKey::U32(key) => key.to_string(),
        MapKey::U64(key) => key.to_string(),
        MapKey::String(key) => key.clone(),
    }
}

impl Serialize for SingleValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(field, value) = self;
        match value {
            Value::Bool(flag) => serializer.serialize_bool(*flag),
            Value::I32(number) => serializer.serialize_i32(*number),
            Value::U32(number) => serializer.serialize_u32(*number),
            // Write 64-bit integers as strings, because JavaScript numbers cannot represent them
            // exactly.
            Value::I64(number) => serializer.collect_str(number),
            Value::U64(number) => serializer.collect_str(number),
            Value::F32(number) => serializer.serialize_f32(*number),
            Value::F64(number) => serializer.serialize_f64(*number),
            Value::String(text) => serializer.serialize_str(text),
            Value::Bytes(bytes) => match <[u8; 16]>::try_from(bytes.as_ref()) {
                Ok(person) if is_person_id(field) => {
                    serializer.collect_str(&uuid::Uuid::from_bytes(person))
                }
                _ => serializer.serialize_str(&STANDARD.encode(bytes)),
            },
            Value::EnumNumber(number) => {
                let kind = field.kind();
                match kind.as_enum().and_then(|kind| kind.get_value(*number)) {
                    Some(value) => serializer.serialize_str(value.name()),
                    None => serializer.serialize_i32(*number),
                }
            }
            Value::Message(message) => JsonMessage(message).serialize(serializer),
            Value::List(_) | Value::Map(_) => Field(field, value).serialize(serializer),
        }
    }
}
