//! The ways in which a protobuf field can be encoded, one module each: singular, optional,
//! repeated, or with another type's fields inlined into the enclosing message.

use super::error::DecodeError;
use super::value::Value;
use super::wire::{Input, check_wire_type, read_delimited, write_delimited, write_key};
use ledger::ThinSlice;
use ledger::model::{Detail, PackedDetails};
use prost::encoding::WireType;
use smallvec::SmallVec;
use std::collections::BTreeSet;

/// Writes a field, even if its value is zero.
#[inline]
pub(super) fn put_value<V: Value>(number: u32, value: &V, out: &mut Vec<u8>) {
    write_key(number, V::WIRE, out);
    value.write(out);
}

/// Returns the value that a field starts with while its message is being decoded: the default of
/// its type.
#[inline]
pub(super) fn start<F: Default>(_: Input<'_>) -> F {
    F::default()
}

/// A singular field. A zero value is omitted.
pub(super) mod one {
    pub(in crate::codec) use super::start;
    use super::{DecodeError, Input, Value, WireType, check_wire_type, put_value};

    #[inline]
    pub(in crate::codec) fn put<V: Value>(number: u32, value: &V, out: &mut Vec<u8>) {
        if !value.is_zero() {
            put_value(number, value, out);
        }
    }

    #[inline]
    pub(in crate::codec) fn merge<V: Value>(
        decoded: &mut Option<V>,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        check_wire_type(wire, V::WIRE)?;
        *decoded = Some(V::read(input)?);
        Ok(())
    }

    #[inline]
    pub(in crate::codec) fn finish<V: Value>(decoded: Option<V>) -> Result<V, DecodeError> {
        decoded.map_or_else(V::absent, Ok)
    }
}

/// An optional field. `None` is omitted, but `Some` is written even if its value is zero.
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
    pub(in crate::codec) fn finish<V>(decoded: Option<V>) -> Result<Option<V>, DecodeError> {
        Ok(decoded)
    }
}

/// A repeated field. Numbers are packed.
pub(super) mod many {
    pub(in crate::codec) use super::start;
    use super::{
        Collection, DecodeError, Input, Value, WireType, check_wire_type, read_delimited,
        write_delimited, write_key,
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
        decoded: &mut C,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        if wire == C::Item::WIRE {
            decoded.add(Value::read(input)?);
            return Ok(());
        }
        check_wire_type(wire, WireType::LengthDelimited)?;
        let mut packed = read_delimited(input)?;
        while !packed.is_empty() {
            decoded.add(Value::read(&mut packed)?);
        }
        Ok(())
    }

    #[inline]
    pub(in crate::codec) fn finish<C>(decoded: C) -> Result<C, DecodeError> {
        Ok(decoded)
    }
}

/// A repeated field of messages in an [`ImmutableList`]. It is encoded like [`many`].
pub(super) mod list {
    pub(in crate::codec) use super::many::{merge, start};
    use super::{DecodeError, ImmutableList, SmallVec, put_value};

    pub(in crate::codec) fn put<L: ImmutableList>(number: u32, list: &L, out: &mut Vec<u8>) {
        list.items().for_each(|item| put_value(number, &item, out));
    }

    pub(in crate::codec) fn finish<L: ImmutableList>(
        decoded: SmallVec<L::Item, 8>,
    ) -> Result<L, DecodeError> {
        Ok(L::from_items(&decoded))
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
    pub(in crate::codec) fn finish(decoded: Option<Fixed>) -> Result<u64, DecodeError> {
        one::finish(decoded).map(|decoded| decoded.0)
    }
}

/// A message whose fields are inlined into the enclosing message. In a field table, it is listed
/// under the number of its first field.
pub(super) mod inline {
    use super::{DecodeError, Input, WireType};
    use crate::codec::message::Message;
    use crate::codec::wire::skip_unknown_field;

    /// Returns the bytes of the whole enclosing message as the decoding state, so that `finish` can
    /// read them again for the inlined fields.
    pub(in crate::codec) fn start(message_bytes: Input<'_>) -> Input<'_> {
        message_bytes
    }

    pub(in crate::codec) fn put<M: Message>(_: u32, value: &M, out: &mut Vec<u8>) {
        value.write_fields(out);
    }

    pub(in crate::codec) fn merge(
        _: &mut Input<'_>,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<(), DecodeError> {
        skip_unknown_field(1, wire, input)
    }

    pub(in crate::codec) fn finish<M: Message>(message_bytes: Input<'_>) -> Result<M, DecodeError> {
        M::read_fields(message_bytes)
    }
}

/// A oneof, whose variants have their own numbers among the message's fields.
pub(super) mod choice {
    pub(in crate::codec) use super::inline::{merge, start};
    use super::{DecodeError, Input};
    use crate::codec::message::Oneof;
    use crate::codec::wire::{next_key, skip_unknown_field};

    pub(in crate::codec) fn put<C: Oneof>(_: u32, value: &C, out: &mut Vec<u8>) {
        value.put(out);
    }

    pub(in crate::codec) fn finish<C: Oneof>(
        mut message_bytes: Input<'_>,
    ) -> Result<C, DecodeError> {
        let mut chosen = None;
        let mut missing = DecodeError::missing();
        while let Some((number, wire)) = next_key(&mut message_bytes)? {
            match C::read(number, wire, &mut message_bytes)? {
                Some(decoded) => chosen = Some(decoded),
                None => {
                    missing = DecodeError::newer(u64::from(number));
                    skip_unknown_field(number, wire, &mut message_bytes)?;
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

impl<T: Value, const N: usize> Collection for SmallVec<T, N> {
    type Item = T;

    fn items(&self) -> impl Iterator<Item = &T> {
        self.iter()
    }

    fn add(&mut self, item: T) {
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

/// A container that is built from all of its elements at once.
pub(super) trait ImmutableList {
    /// The element type.
    type Item: Value;

    /// Returns copies of the elements in order.
    fn items(&self) -> impl Iterator<Item = Self::Item>;

    /// Builds the container.
    fn from_items(items: &[Self::Item]) -> Self;
}

impl<V: Value + Clone> ImmutableList for ThinSlice<V> {
    type Item = V;

    fn items(&self) -> impl Iterator<Item = V> {
        self.iter().cloned()
    }

    fn from_items(items: &[V]) -> Self {
        Self::new(items)
    }
}

impl ImmutableList for PackedDetails {
    type Item = Detail;

    fn items(&self) -> impl Iterator<Item = Detail> {
        self.iter()
    }

    fn from_items(items: &[Detail]) -> Self {
        Self::new(items)
    }
}
