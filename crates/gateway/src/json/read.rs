//! Parses requests from JSON, paths and queries. The format is proto3 JSON, with person ids as
//! UUIDs. Unknown fields and invalid values are rejected by field name.

use super::is_person_id;
use api::{FieldError, Problem};
use base64::Engine;
use base64::alphabet::{STANDARD, URL_SAFE};
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use i18n::{Message, t};
use prost::bytes::Bytes;
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MapKey, MessageDescriptor, ReflectMessage, Value,
};
use serde_json::Value as Json;
use std::collections::{BTreeSet, HashMap};

/// The description of a valid value (in Spanish and English) that a parse error shows.
type ExpectedForm = Message;

const EXPECTED_OBJECT: ExpectedForm = t!("api-expected-object");
const EXPECTED_LIST: ExpectedForm = t!("api-expected-list");
const EXPECTED_TEXT: ExpectedForm = t!("api-expected-string");
const EXPECTED_BOOLEAN: ExpectedForm = t!("api-expected-boolean");
const EXPECTED_NUMBER: ExpectedForm = t!("api-number");
const EXPECTED_INTEGER: ExpectedForm = t!("api-expected-integer");
const EXPECTED_ENUM_VALUE: ExpectedForm = t!("api-expected-enum-value");
const EXPECTED_UUID: ExpectedForm = t!("api-expected-uuid");
const EXPECTED_BASE64: ExpectedForm = t!("api-expected-base64");
const EXPECTED_TIME: ExpectedForm = t!("api-expected-timestamp");
const EXPECTED_UTC_OFFSET: ExpectedForm = t!("api-expected-time-with-offset");
const EXPECTED_DURATION: ExpectedForm = t!("api-expected-duration");
const EXPECTED_ONEOF: ExpectedForm = t!("api-only-set-group-mutually");
const EXPECTED_KNOWN_FIELD: ExpectedForm = t!("api-expected-known-field");
const EXPECTED_SIMPLE_FIELD: ExpectedForm = t!("api-simple-field");
const EXPECTED_ONCE: ExpectedForm = t!("api-expected-single-value");
const SAME_AS_PATH_OR_HEADER: ExpectedForm = t!("api-same-path-header-omitted");

/// Returns the error for an invalid value. Callers prepend the field name.
fn invalid(form: ExpectedForm) -> FieldError {
    FieldError::new("", Problem::MalformedValue(t!("api-expected-form", form)))
}

/// Prepends a field name or index to an error's path.
fn prefix_field(name: &str, error: FieldError) -> FieldError {
    if error.field.is_empty() || error.field.starts_with('[') {
        return FieldError { field: format!("{name}{}", error.field), ..error };
    }
    error.within(name)
}

/// Parses a message from a JSON object.
pub(super) fn parse_message(
    descriptor: &MessageDescriptor,
    input: &Json,
) -> Result<DynamicMessage, FieldError> {
    let input = input.as_object().ok_or_else(|| invalid(EXPECTED_OBJECT))?;
    let mut message = DynamicMessage::new(descriptor.clone());
    for (name, value) in input.iter().filter(|(_, value)| !value.is_null()) {
        let field = find_field(descriptor, name)?;
        if name != field.name() && input.get(field.name()).is_some_and(|other| other != value) {
            return Err(prefix_field(field.name(), invalid(EXPECTED_ONCE)));
        }
        set_from_json(&mut message, &field, value)
            .map_err(|error| prefix_field(field.name(), error))?;
    }
    Ok(message)
}

/// Sets fields from query parameters. A field with a single value must not contradict an earlier
/// parameter or the body.
pub(super) fn set_from_query(
    message: &mut DynamicMessage,
    body: &Json,
    parameters: impl Iterator<Item = (String, String)>,
) -> Result<(), FieldError> {
    let mut seen = BTreeSet::new();
    for (path, text) in parameters {
        let fields = fields_along(message.descriptor(), &path);
        let in_body = fields.iter().try_fold(body, |json, field| {
            json.get(field.json_name()).or_else(|| json.get(field.name()))
        });
        let numbers: Vec<u32> = fields.iter().map(FieldDescriptor::number).collect();
        let is_repeat = !seen.insert(numbers) || in_body.is_some_and(|value| !value.is_null());
        let is_single = fields.last().is_some_and(|field| !field.is_list());
        let before = (is_repeat && is_single).then(|| value_along(message, &fields));
        set_from_text(message, &path, &text)?;
        if before.is_some_and(|before| before != value_along(message, &fields)) {
            return Err(FieldError { field: path, ..invalid(EXPECTED_ONCE) });
        }
    }
    Ok(())
}

/// Returns the fields that a dotted path names, up to the first unknown one.
fn fields_along(root: MessageDescriptor, path: &str) -> Vec<FieldDescriptor> {
    let fields = path.split('.').scan(Some(root), |parent, name| {
        let field = find_field(parent.as_ref()?, name).ok()?;
        *parent = field.kind().as_message().cloned();
        Some(field)
    });
    fields.collect()
}

/// Returns the value of the last of these nested fields.
fn value_along(message: &DynamicMessage, fields: &[FieldDescriptor]) -> Option<Value> {
    match fields {
        [] => None,
        [field] => Some(message.get_field(field).into_owned()),
        [field, rest @ ..] => value_along(message.get_field(field).as_message()?, rest),
    }
}

/// Sets a field from a path variable. If the body also sets it, the values must be equal.
pub(super) fn set_from_path(
    message: &mut DynamicMessage,
    path: &str,
    text: &str,
) -> Result<(), FieldError> {
    let before = has_field_at_path(message, path).then(|| message.clone());
    set_from_text(message, path, text)?;
    if before.is_some_and(|before| before != *message) {
        return Err(FieldError { field: path.to_owned(), ..invalid(SAME_AS_PATH_OR_HEADER) });
    }
    Ok(())
}

fn has_field_at_path(message: &DynamicMessage, path: &str) -> bool {
    let Some((name, rest)) = path.split_once('.') else { return message.has_field_by_name(path) };
    let inner = message.get_field_by_name(name);
    inner
        .is_some_and(|inner| inner.as_message().is_some_and(|inner| has_field_at_path(inner, rest)))
}

/// Sets the field at a dotted path, such as `need.bed.area`, from text.
pub(super) fn set_from_text(
    message: &mut DynamicMessage,
    path: &str,
    text: &str,
) -> Result<(), FieldError> {
    let (name, rest) = path.split_once('.').map_or((path, None), |(name, rest)| (name, Some(rest)));
    let descriptor = message.descriptor();
    let field = find_field(&descriptor, name)?;
    let set = |message: &mut DynamicMessage| {
        if let Some(rest) = rest {
            if field.is_list() || field.is_map() || !matches!(field.kind(), Kind::Message(_)) {
                return Err(invalid(EXPECTED_SIMPLE_FIELD));
            }
            check_oneof(message, &field)?;
            let inner = message
                .get_field_mut(&field)
                .as_message_mut()
                .ok_or_else(|| invalid(EXPECTED_OBJECT))?;
            return set_from_text(inner, rest, text);
        }
        let value = match (field.kind(), text) {
            (Kind::Bool, "true" | "") => Json::Bool(true),
            (Kind::Bool, "false") => Json::Bool(false),
            _ => Json::String(text.to_owned()),
        };
        if !field.is_list() {
            return set_from_json(message, &field, &value);
        }
        let value = parse_single_value(&field, &value)?;
        message
            .get_field_mut(&field)
            .as_list_mut()
            .ok_or_else(|| invalid(EXPECTED_SIMPLE_FIELD))?
            .push(value);
        Ok(())
    };
    set(message).map_err(|error| prefix_field(field.name(), error))
}

/// Finds a field by its JSON or proto name.
fn find_field(descriptor: &MessageDescriptor, name: &str) -> Result<FieldDescriptor, FieldError> {
    let matched =
        descriptor.get_field_by_json_name(name).or_else(|| descriptor.get_field_by_name(name));
    matched.ok_or_else(|| {
        let truncated = name.chars().filter(|c| !c.is_control()).take(64).collect();
        FieldError { field: truncated, ..invalid(EXPECTED_KNOWN_FIELD) }
    })
}

fn set_from_json(
    message: &mut DynamicMessage,
    field: &FieldDescriptor,
    input: &Json,
) -> Result<(), FieldError> {
    check_oneof(message, field)?;
    let value = if field.is_map() {
        parse_map(field, input)?
    } else if field.is_list() {
        let items = input.as_array().ok_or_else(|| invalid(EXPECTED_LIST))?.iter().enumerate();
        let item = |(index, item)| {
            parse_single_value(field, item)
                .map_err(|error| prefix_field(&format!("[{index}]"), error))
        };
        Value::List(items.map(item).collect::<Result<_, _>>()?)
    } else {
        parse_single_value(field, input)?
    };
    message.set_field(field, value);
    Ok(())
}

/// Rejects `field` if another field of the same protobuf `oneof` is already set.
fn check_oneof(message: &DynamicMessage, field: &FieldDescriptor) -> Result<(), FieldError> {
    let siblings = field.containing_oneof();
    let mut siblings = siblings.iter().flat_map(|oneof| oneof.fields());
    if siblings.any(|sibling| sibling != *field && message.has_field(&sibling)) {
        return Err(invalid(EXPECTED_ONEOF));
    }
    Ok(())
}

fn parse_map(field: &FieldDescriptor, input: &Json) -> Result<Value, FieldError> {
    let Kind::Message(entry) = field.kind() else { return Err(invalid(EXPECTED_OBJECT)) };
    let descriptor = entry.map_entry_value_field();
    let input = input.as_object();
    let mut entries = HashMap::new();
    for (key, value) in input.ok_or_else(|| invalid(EXPECTED_OBJECT))? {
        entries.insert(MapKey::String(key.clone()), parse_single_value(&descriptor, value)?);
    }
    Ok(Value::Map(entries))
}

/// Parses a singular value or one list item.
fn parse_single_value(field: &FieldDescriptor, input: &Json) -> Result<Value, FieldError> {
    match field.kind() {
        Kind::Message(descriptor) => {
            return parse_nested_message(&descriptor, input).map(Value::Message);
        }
        Kind::Bool => input.as_bool().map(Value::Bool).ok_or(EXPECTED_BOOLEAN),
        Kind::String => {
            input.as_str().map(|text| Value::String(text.to_owned())).ok_or(EXPECTED_TEXT)
        }
        Kind::Bytes => return parse_bytes(field, input).map(Value::Bytes),
        Kind::Double => parse_number(input).map(Value::F64).ok_or(EXPECTED_NUMBER),
        #[allow(clippy::cast_possible_truncation, reason = "the field is a 32-bit float")]
        Kind::Float => {
            parse_number(input).map(|number| Value::F32(number as f32)).ok_or(EXPECTED_NUMBER)
        }
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => {
            parse_integer(input).map(Value::I32).ok_or(EXPECTED_INTEGER)
        }
        Kind::Uint32 | Kind::Fixed32 => {
            parse_integer(input).map(Value::U32).ok_or(EXPECTED_INTEGER)
        }
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => {
            parse_integer(input).map(Value::I64).ok_or(EXPECTED_INTEGER)
        }
        Kind::Uint64 | Kind::Fixed64 => {
            parse_integer(input).map(Value::U64).ok_or(EXPECTED_INTEGER)
        }
        Kind::Enum(descriptor) => {
            let named = input.as_str().and_then(|name| descriptor.get_value_by_name(name));
            let number = named.map(|value| value.number()).or_else(|| parse_integer(input));
            number.map(Value::EnumNumber).ok_or(EXPECTED_ENUM_VALUE)
        }
    }
    .map_err(invalid)
}

/// Parses an integer. Strings (used for 64-bit values) and forms such as 1e3 are accepted.
fn parse_integer<T: TryFrom<i128>>(input: &Json) -> Option<T> {
    let number = match input {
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

fn parse_number(input: &Json) -> Option<f64> {
    let number = input.as_f64().or_else(|| input.as_str()?.parse().ok());
    number.filter(|number: &f64| number.is_finite())
}

fn parse_bytes(field: &FieldDescriptor, input: &Json) -> Result<Bytes, FieldError> {
    let is_person = is_person_id(field);
    let form = if is_person { EXPECTED_UUID } else { EXPECTED_BASE64 };
    let text = input.as_str().ok_or_else(|| invalid(form))?;
    if is_person && let Ok(uuid) = uuid::Uuid::try_parse(text) {
        return Ok(Bytes::copy_from_slice(uuid.as_bytes()));
    }
    let lenient =
        GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent);
    let alphabet = if text.contains(['-', '_']) { &URL_SAFE } else { &STANDARD };
    let read = GeneralPurpose::new(alphabet, lenient).decode(text);
    read.map(Bytes::from).map_err(|_| invalid(form))
}

/// Parses a nested message. Timestamps and durations are strings.
fn parse_nested_message(
    descriptor: &MessageDescriptor,
    input: &Json,
) -> Result<DynamicMessage, FieldError> {
    let mut read = DynamicMessage::new(descriptor.clone());
    let text = input.as_str().unwrap_or_default();
    let (form, transcoded) = match descriptor.full_name() {
        "google.protobuf.Timestamp" => {
            let time = text.parse::<prost_types::Timestamp>();
            if time.is_ok() && !has_utc_offset(text) {
                return Err(invalid(EXPECTED_UTC_OFFSET));
            }
            (EXPECTED_TIME, time.ok().and_then(|time| read.transcode_from(&time).ok()))
        }
        "google.protobuf.Duration" => {
            let length = text.parse::<prost_types::Duration>();
            (EXPECTED_DURATION, length.ok().and_then(|length| read.transcode_from(&length).ok()))
        }
        _ => return parse_message(descriptor, input),
    };
    transcoded.map(|()| read).ok_or_else(|| invalid(form))
}

/// Whether a valid timestamp states its offset. The parser would assume UTC, but a caller who
/// omits it usually means local time.
fn has_utc_offset(timestamp: &str) -> bool {
    let time = timestamp.split_once(['T', 't', ' ']).map(|(_date, time)| time);
    time.is_some_and(|time| time.contains(['Z', 'z', '+', '-']))
}
