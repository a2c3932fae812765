//! The subset of the protobuf wire format that cupo's messages use.

use super::error::DecodeError;
use prost::encoding::{DecodeContext, WireType, decode_key, decode_varint, skip_field};

/// The unread input.
pub(super) type Input<'a> = &'a [u8];

/// Reads the number and wire type of the next field. Returns `None` at the end.
#[inline]
pub(super) fn next_key(input: &mut Input<'_>) -> Result<Option<(u32, WireType)>, DecodeError> {
    if input.is_empty() {
        return Ok(None);
    }
    Ok(Some(decode_key(input)?))
}

/// Skips a field that this version does not know.
pub(super) fn skip_unknown_field(
    number: u32,
    wire: WireType,
    input: &mut Input<'_>,
) -> Result<(), DecodeError> {
    Ok(skip_field(wire, number, input, DecodeContext::default())?)
}

#[inline]
pub(super) fn read_varint(input: &mut Input<'_>) -> Result<u64, DecodeError> {
    if let [byte @ 0..0x80, rest @ ..] = *input {
        *input = rest;
        return Ok(u64::from(*byte));
    }
    Ok(decode_varint(input)?)
}

pub(super) fn read_fixed(input: &mut Input<'_>) -> Result<u64, DecodeError> {
    let (bytes, rest) = input.split_first_chunk().ok_or_else(DecodeError::malformed)?;
    *input = rest;
    Ok(u64::from_le_bytes(*bytes))
}

/// Reads the content of a length-delimited field.
#[inline]
pub(super) fn read_delimited<'a>(input: &mut Input<'a>) -> Result<Input<'a>, DecodeError> {
    let length = usize::try_from(read_varint(input)?).map_err(|_| DecodeError::malformed())?;
    let (content, rest) = input.split_at_checked(length).ok_or_else(DecodeError::malformed)?;
    *input = rest;
    Ok(content)
}

/// Fails if a field has an unexpected wire type.
pub(super) fn check_wire_type(actual: WireType, expected: WireType) -> Result<(), DecodeError> {
    if actual == expected { Ok(()) } else { Err(DecodeError::malformed()) }
}

#[inline]
pub(super) fn write_key(number: u32, wire: WireType, out: &mut Vec<u8>) {
    write_varint(u64::from(number) << 3 | wire as u64, out);
}

/// Writes a varint. Unlike prost's function, this one is inlined, so a constant key is one store.
#[inline]
pub(super) fn write_varint(mut number: u64, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

pub(super) fn write_fixed(number: u64, out: &mut Vec<u8>) {
    out.extend_from_slice(&number.to_le_bytes());
}

pub(super) fn write_bytes(bytes: &[u8], out: &mut Vec<u8>) {
    write_varint(bytes.len() as u64, out);
    out.extend_from_slice(bytes);
}

/// Writes content with a length prefix. One byte is reserved for the length first, which is enough
/// for nearly every message. Longer content is then shifted to make room, which is cheaper than
/// computing every size in advance.
pub(super) fn write_delimited(out: &mut Vec<u8>, content: impl FnOnce(&mut Vec<u8>)) {
    let at = out.len();
    out.push(0);
    content(out);
    write_length(out, at);
}

/// Replaces the byte that was reserved at `at` with the length of what follows it.
fn write_length(out: &mut Vec<u8>, at: usize) {
    let length = out.len() - at - 1;
    if let Ok(short @ 0..128) = u8::try_from(length) {
        out[at] = short;
        return;
    }
    let mut prefix = Vec::with_capacity(10);
    write_varint(length as u64, &mut prefix);
    out.splice(at..=at, prefix);
}
