//! Parses requests from JSON, paths and queries. The format is proto3 JSON, with person ids as
//! UUIDs. Unknown fields and invalid values are rejected by field name.

use super::identifies;
use base64::Engine;
use base64::alphabet::{STANDARD, URL_SAFE};
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use i18n::{Message, t};
use prost::bytes::Bytes;
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MapKey, MessageDescriptor, ReflectMessage, Value,
};
use serde_json::Value as Json;
use std::collections::HashMap;
use wire::{FieldError, Problem};

/// The expected form of a value, in Spanish and English.
type Form = Message;

const OBJECT: Form = t!("api-object-braces");
const LIST: Form = t!("api-list-brackets");
const TEXT: Form = t!("api-text-quotes");
const FLAG: Form = t!("api-true-false");
const NUMBER: Form = t!("api-number");
const WHOLE: Form = t!("api-whole-number-within-range");
const CHOICE: Form = t!("api-values-openapi-json-lists");
const UUID: Form = t!("api-uuid-3f2c1a5e-0b7d-4c1e");
const BASE64: Form = t!("api-bytes-base64");
const TIME: Form = t!("api-time-2026-04-13t09");
const OFFSET: Form = t!("api-time-offset-utc-2026");
const LENGTH: Form = t!("api-length-time-seconds-1");
const ALONE: Form = t!("api-only-fields-exclude-each");
const NAMED: Form = t!("api-field-request-openapi-json");
const SIMPLE: Form = t!("api-simple-field");
const SAME: Form = t!("api-path-header-left-out");

/// Returns the error for an invalid value. Callers prepend the field name.
fn wrong(form: Form) -> FieldError {
    FieldError::new("", Problem::Json(t!("api-must-form", form)))
}

/// Prepends a field name or index to an error's path.
fn under(name: &str, error: FieldError) -> FieldError {
    if error.field.is_empty() || error.field.starts_with('[') {
        return FieldError { field: format!("{name}{}", error.field), ..error };
    }
    error.within(name)
}

/// Parses a message from a JSON object.
pub(super) fn message(
    kind: &MessageDescriptor,
    given: &Json,
) -> Result<DynamicMessage, FieldError> {
    let given = given.as_object().ok_or_else(|| wrong(OBJECT))?;
    let mut message = DynamicMessage::new(kind.clone());
    for (name, value) in given.iter().filter(|(_, value)| !value.is_null()) {
        let field = field(kind, name)?;
        put(&mut message, &field, value).map_err(|error| under(field.name(), error))?;
    }
    Ok(message)
}

/// Sets a field from a path variable. If the body also sets it, the values must be equal.
pub(super) fn put_path(
    message: &mut DynamicMessage,
    path: &str,
    text: &str,
) -> Result<(), FieldError> {
    let before = has(message, path).then(|| message.clone());
    put_text(message, path, text)?;
    if before.is_some_and(|before| before != *message) {
        return Err(FieldError { field: path.to_owned(), ..wrong(SAME) });
    }
    Ok(())
}

fn has(message: &DynamicMessage, path: &str) -> bool {
    let Some((name, rest)) = path.split_once('.') else { return message.has_field_by_name(path) };
    let inner = message.get_field_by_name(name);
    inner.is_some_and(|inner| inner.as_message().is_some_and(|inner| has(inner, rest)))
}

/// Sets the field at a dotted path, such as `need.bed.area`, from text.
pub(super) fn put_text(
    message: &mut DynamicMessage,
    path: &str,
    text: &str,
) -> Result<(), FieldError> {
    let (name, rest) = path.split_once('.').map_or((path, None), |(name, rest)| (name, Some(rest)));
    let kind = message.descriptor();
    let field = field(&kind, name)?;
    let put = |message: &mut DynamicMessage| {
        if let Some(rest) = rest {
            if field.is_list() || field.is_map() || !matches!(field.kind(), Kind::Message(_)) {
                return Err(wrong(SIMPLE));
            }
            alone(message, &field)?;
            let inner =
                message.get_field_mut(&field).as_message_mut().ok_or_else(|| wrong(OBJECT))?;
            return put_text(inner, rest, text);
        }
        let value = match (field.kind(), text) {
            (Kind::Bool, "true" | "") => Json::Bool(true),
            (Kind::Bool, "false") => Json::Bool(false),
            _ => Json::String(text.to_owned()),
        };
        if !field.is_list() {
            return put(message, &field, &value);
        }
        let value = one(&field, &value)?;
        message.get_field_mut(&field).as_list_mut().ok_or_else(|| wrong(SIMPLE))?.push(value);
        Ok(())
    };
    put(message).map_err(|error| under(field.name(), error))
}

/// Finds a field by its JSON or proto name.
fn field(kind: &MessageDescriptor, name: &str) -> Result<FieldDescriptor, FieldError> {
    let found = kind.get_field_by_json_name(name).or_else(|| kind.get_field_by_name(name));
    found.ok_or_else(|| {
        let shown = name.chars().filter(|c| !c.is_control()).take(64).collect();
        FieldError { field: shown, ..wrong(NAMED) }
    })
}

fn put(
    message: &mut DynamicMessage,
    field: &FieldDescriptor,
    given: &Json,
) -> Result<(), FieldError> {
    alone(message, field)?;
    let value = if field.is_map() {
        map(field, given)?
    } else if field.is_list() {
        let items = given.as_array().ok_or_else(|| wrong(LIST))?.iter().enumerate();
        let item = |(at, item)| one(field, item).map_err(|error| under(&format!("[{at}]"), error));
        Value::List(items.map(item).collect::<Result<_, _>>()?)
    } else {
        one(field, given)?
    };
    message.set_field(field, value);
    Ok(())
}

/// Rejects a second field of the same oneof.
fn alone(message: &DynamicMessage, field: &FieldDescriptor) -> Result<(), FieldError> {
    let rivals = field.containing_oneof();
    let mut rivals = rivals.iter().flat_map(|oneof| oneof.fields());
    if rivals.any(|rival| rival != *field && message.has_field(&rival)) {
        return Err(wrong(ALONE));
    }
    Ok(())
}

fn map(field: &FieldDescriptor, given: &Json) -> Result<Value, FieldError> {
    let Kind::Message(entry) = field.kind() else { return Err(wrong(OBJECT)) };
    let (kind, given) = (entry.map_entry_value_field(), given.as_object());
    let mut entries = HashMap::new();
    for (key, value) in given.ok_or_else(|| wrong(OBJECT))? {
        entries.insert(MapKey::String(key.clone()), one(&kind, value)?);
    }
    Ok(Value::Map(entries))
}

/// Parses a singular value or one list item.
fn one(field: &FieldDescriptor, given: &Json) -> Result<Value, FieldError> {
    match field.kind() {
        Kind::Message(kind) => return nested(&kind, given).map(Value::Message),
        Kind::Bool => given.as_bool().map(Value::Bool).ok_or(FLAG),
        Kind::String => given.as_str().map(|text| Value::String(text.to_owned())).ok_or(TEXT),
        Kind::Bytes => return bytes(field, given).map(Value::Bytes),
        Kind::Double => number(given).map(Value::F64).ok_or(NUMBER),
        #[allow(clippy::cast_possible_truncation, reason = "the field is a 32-bit float")]
        Kind::Float => number(given).map(|number| Value::F32(number as f32)).ok_or(NUMBER),
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => whole(given).map(Value::I32).ok_or(WHOLE),
        Kind::Uint32 | Kind::Fixed32 => whole(given).map(Value::U32).ok_or(WHOLE),
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => whole(given).map(Value::I64).ok_or(WHOLE),
        Kind::Uint64 | Kind::Fixed64 => whole(given).map(Value::U64).ok_or(WHOLE),
        Kind::Enum(kind) => {
            let named = given.as_str().and_then(|name| kind.get_value_by_name(name));
            let number = named.map(|value| value.number()).or_else(|| whole(given));
            number.map(Value::EnumNumber).ok_or(CHOICE)
        }
    }
    .map_err(wrong)
}

/// Parses an integer. Strings (used for 64-bit values) and forms such as 1e3 are accepted.
fn whole<T: TryFrom<i128>>(given: &Json) -> Option<T> {
    let number = match given {
        Json::String(text) => text.parse().ok()?,
        Json::Number(number) => match (number.as_i64(), number.as_u64(), number.as_f64()) {
            (Some(number), ..) => number.into(),
            (_, Some(number), _) => number.into(),
            #[allow(clippy::cast_possible_truncation, reason = "the guard checks the range")]
            (.., Some(number)) if number.fract() == 0.0 && number.abs() < 1e18 => number as i128,
            _ => return None,
        },
        _ => return None,
    };
    T::try_from(number).ok()
}

fn number(given: &Json) -> Option<f64> {
    let number = given.as_f64().or_else(|| given.as_str()?.parse().ok());
    number.filter(|number: &f64| number.is_finite())
}

fn bytes(field: &FieldDescriptor, given: &Json) -> Result<Bytes, FieldError> {
    let is_person = identifies(field);
    let form = if is_person { UUID } else { BASE64 };
    let text = given.as_str().ok_or_else(|| wrong(form))?;
    if is_person && let Ok(uuid) = uuid::Uuid::try_parse(text) {
        return Ok(Bytes::copy_from_slice(uuid.as_bytes()));
    }
    let lenient =
        GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent);
    let alphabet = if text.contains(['-', '_']) { &URL_SAFE } else { &STANDARD };
    let read = GeneralPurpose::new(alphabet, lenient).decode(text);
    read.map(Bytes::from).map_err(|_| wrong(form))
}

/// Parses a nested message. Timestamps and durations are strings.
fn nested(kind: &MessageDescriptor, given: &Json) -> Result<DynamicMessage, FieldError> {
    let mut read = DynamicMessage::new(kind.clone());
    let text = given.as_str().unwrap_or_default();
    let (form, transcoded) = match kind.full_name() {
        "google.protobuf.Timestamp" => {
            let time = text.parse::<prost_types::Timestamp>();
            if time.is_ok() && !has_offset(text) {
                return Err(wrong(OFFSET));
            }
            (TIME, time.ok().and_then(|time| read.transcode_from(&time).ok()))
        }
        "google.protobuf.Duration" => {
            let length = text.parse::<prost_types::Duration>();
            (LENGTH, length.ok().and_then(|length| read.transcode_from(&length).ok()))
        }
        _ => return message(kind, given),
    };
    transcoded.map(|()| read).ok_or_else(|| wrong(form))
}

/// Whether a valid timestamp states its offset. The parser would assume UTC, but a caller who
/// omits it usually means local time.
fn has_offset(timestamp: &str) -> bool {
    let time = timestamp.split_once(['T', 't', ' ']).map(|(_date, time)| time);
    time.is_some_and(|time| time.contains(['Z', 'z', '+', '-']))
}
