//! Field modes: required, optional, repeated, or another type's fields inlined into the message.

use super::error::DecodeError;
use super::value::Value;
use super::wire::{Input, expect, read_delimited, write_delimited, write_key};
use prost::encoding::WireType;
use std::collections::BTreeSet;

/// Writes a field, even if its value is zero.
#[inline]
pub(super) fn put_value<V: Value>(number: u32, value: &V, out: &mut Vec<u8>) {
    write_key(number, V::WIRE, out);
    value.write(out);
}

/// Returns the initial decoding state of a field.
#[inline]
pub(super) fn start<F: Default>(_: Input<'_>) -> F {
    F::default()
}

/// A singular field. A zero value is omitted.
pub(super) mod one {
    pub(in crate::codec) use super::start;
    use super::{DecodeError, Input, Value, WireType, expect, put_value};

    #[inline]
    pub(in crate::codec) fn put<V: Value>(number: u32, value: &V, out: &mut Vec<u8>) {
        if !value.is_zero() {
            put_value(number, value, out);
        }
    }

    #[inline]
    pub(in crate::codec) fn merge<V: Value>(
        found: &mut Option<V>,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        expect(wire, V::WIRE)?;
        *found = Some(V::read(input)?);
        Ok(())
    }

    #[inline]
    pub(in crate::codec) fn finish<V: Value>(found: Option<V>) -> Result<V, DecodeError> {
        found.map_or_else(V::absent, Ok)
    }
}

/// An optional field. A zero value is written.
pub(super) mod maybe {
    pub(in crate::codec) use super::one::{merge, start};
    use super::{DecodeError, Value, put_value};

    #[inline]
    pub(in crate::codec) fn put<V: Value>(number: u32, value: &Option<V>, out: &mut Vec<u8>) {
        if let Some(value) = value {
            put_value(number, value, out);
        }
    }

    #[inline]
    pub(in crate::codec) fn finish<V>(found: Option<V>) -> Result<Option<V>, DecodeError> {
        Ok(found)
    }
}

/// A field added in a later version. It is encoded like an optional field.
pub(super) mod added {
    pub(in crate::codec) use super::one::{merge, start};
    use super::{DecodeError, Value, maybe};
    use ledger::model::Added;

    #[inline]
    pub(in crate::codec) fn put<V: Value>(number: u32, value: &Added<V>, out: &mut Vec<u8>) {
        maybe::put(number, &value.0, out);
    }

    #[inline]
    pub(in crate::codec) fn finish<V>(found: Option<V>) -> Result<Added<V>, DecodeError> {
        Ok(Added(found))
    }
}

/// A repeated field. Numbers are packed.
pub(super) mod many {
    pub(in crate::codec) use super::start;
    use super::{
        Collection, DecodeError, Input, Value, WireType, expect, read_delimited, write_delimited,
        write_key,
    };

    #[inline]
    pub(in crate::codec) fn put<C: Collection>(number: u32, values: &C, out: &mut Vec<u8>) {
        if C::Item::WIRE == WireType::LengthDelimited {
            for value in values.items() {
                write_key(number, WireType::LengthDelimited, out);
                value.write(out);
            }
        } else if values.items().next().is_some() {
            write_key(number, WireType::LengthDelimited, out);
            write_delimited(out, |out| values.items().for_each(|value| value.write(out)));
        }
    }

    #[inline]
    pub(in crate::codec) fn merge<C: Collection>(
        found: &mut C,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        if wire == C::Item::WIRE {
            found.add(Value::read(input)?);
            return Ok(());
        }
        expect(wire, WireType::LengthDelimited)?;
        let mut packed = read_delimited(input)?;
        while !packed.is_empty() {
            found.add(Value::read(&mut packed)?);
        }
        Ok(())
    }

    #[inline]
    pub(in crate::codec) fn finish<C>(found: C) -> Result<C, DecodeError> {
        Ok(found)
    }
}

/// A 64-bit number encoded in eight bytes. A zero value is omitted.
pub(super) mod fixed {
    pub(in crate::codec) use super::one::{merge, start};
    use super::{DecodeError, one};
    use crate::codec::value::Fixed;

    #[inline]
    pub(in crate::codec) fn put(number: u32, value: &u64, out: &mut Vec<u8>) {
        one::put(number, &Fixed(*value), out);
    }

    #[inline]
    pub(in crate::codec) fn finish(found: Option<Fixed>) -> Result<u64, DecodeError> {
        one::finish(found).map(|found| found.0)
    }
}

/// A message whose fields are inlined into the enclosing message. Its number is that of its first
/// field.
pub(super) mod inline {
    use super::{DecodeError, Input, WireType};
    use crate::codec::message::Message;
    use crate::codec::wire::skip;

    /// Keeps the whole enclosing message, which is read again for the inlined fields.
    pub(in crate::codec) fn start(whole: Input<'_>) -> Input<'_> {
        whole
    }

    pub(in crate::codec) fn put<M: Message>(_: u32, value: &M, out: &mut Vec<u8>) {
        value.write_fields(out);
    }

    pub(in crate::codec) fn merge(
        _: &mut Input<'_>,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        skip(1, wire, input)
    }

    pub(in crate::codec) fn finish<M: Message>(whole: Input<'_>) -> Result<M, DecodeError> {
        M::read_fields(whole)
    }
}

/// A oneof, whose variants have their own numbers among the message's fields.
pub(super) mod choice {
    pub(in crate::codec) use super::inline::{merge, start};
    use super::{DecodeError, Input};
    use crate::codec::message::Choice;
    use crate::codec::wire::{next_key, skip};

    pub(in crate::codec) fn put<C: Choice>(_: u32, value: &C, out: &mut Vec<u8>) {
        value.put(out);
    }

    pub(in crate::codec) fn finish<C: Choice>(mut whole: Input<'_>) -> Result<C, DecodeError> {
        let (mut chosen, mut missing) = (None, DecodeError::missing());
        while let Some((number, wire)) = next_key(&mut whole)? {
            match C::read(number, wire, &mut whole)? {
                Some(found) => chosen = Some(found),
                None => {
                    missing = DecodeError::newer(u64::from(number));
                    skip(number, wire, &mut whole)?;
                }
            }
        }
        chosen.ok_or(missing)
    }
}

/// A container for a repeated field.
pub(super) trait Collection: Default {
    /// The element type.
    type Item: Value;

    /// Returns the elements in order.
    fn items(&self) -> impl Iterator<Item = &Self::Item>;

    /// Adds an element.
    fn add(&mut self, item: Self::Item);
}

impl<V: Value> Collection for Vec<V> {
    type Item = V;

    fn items(&self) -> impl Iterator<Item = &V> {
        self.iter()
    }

    fn add(&mut self, item: V) {
        self.push(item);
    }
}

impl<V: Value + Ord> Collection for BTreeSet<V> {
    type Item = V;

    fn items(&self) -> impl Iterator<Item = &V> {
        self.iter()
    }

    fn add(&mut self, item: V) {
        self.insert(item);
    }
}
