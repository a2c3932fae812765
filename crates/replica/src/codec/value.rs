//! The wire encoding of single values: numbers, timestamps, IDs and text.

use super::FORMAT;
use super::error::DecodeError;
use super::wire::{
    Input, read_delimited, read_fixed, read_varint, write_bytes, write_fixed, write_varint,
};
use ledger::model::{
    AccountId, Actions, AgendaId, AttachmentId, Capability, Clave, Clues, CommitmentExtras,
    CommitmentId, ConsentId, ConsentRequestId, Day, DocumentId, DocumentRequestId, Encrypted,
    FacilityId, FeatureLevel, Fingerprint, IncidentId, InstitutionCode, JournalDays,
    JustificationId, LineId, MedicineId, Moment, OrderId, PackedExtras, Permissions, PersonId,
    PolicyVersion, Prehashed, Purposes, ReferralId, Revision, Roles, Sealed, ServiceCode,
    ServiceId, SessionId, Specialty, StudyId, Text,
};
use ledger::{Digest, Digestible};
use prost::encoding::WireType;
use std::num::{NonZeroU8, NonZeroU128};
use std::ops::Deref;
use std::sync::Arc;

/// A type that can be the value of a field.
pub(super) trait Value: Sized {
    /// The protobuf wire type.
    const WIRE: WireType;

    /// Returns whether the value is zero, in which case a singular field omits it.
    fn is_zero(&self) -> bool;

    /// Writes the value, with its length prefix if it has one, but without the field key.
    fn write(&self, out: &mut Vec<u8>);

    /// Reads a value written by [`Value::write`].
    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError>;

    /// Returns the value to use when a singular field of this type is missing from a message, or an
    /// error if such a field is required.
    fn absent() -> Result<Self, DecodeError>;
}

/// Implements `Value` for numbers of up to 64 bits, encoded as varints.
macro_rules! numbers {
    ($($type:ty: $number:ident => $to:expr, $from:expr;)*) => {$(
        impl Value for $type {
            const WIRE: WireType = WireType::Varint;

            fn is_zero(&self) -> bool {
                let $number = *self;
                $to == 0
            }

            fn write(&self, out: &mut Vec<u8>) {
                let $number = *self;
                write_varint($to, out);
            }

            fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
                let $number = read_varint(input)?;
                $from.ok_or_else(DecodeError::out_of_bounds)
            }

            fn absent() -> Result<Self, DecodeError> {
                let $number = 0_u64;
                $from.ok_or_else(DecodeError::missing)
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestValue for $type {
            fn publish(_: &mut crate::codec::tests::Schema) -> String {
                crate::codec::tests::number(stringify!($type), |$number: u64| $from)
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                draw.number(|$number: u64| $from)
            }
        }
    )*};
}

numbers! {
    u64: n => n, Some(n);
    u32: n => u64::from(n), u32::try_from(n).ok();
    u16: n => u64::from(n), u16::try_from(n).ok();
    u8: n => u64::from(n), u8::try_from(n).ok();
    bool: n => u64::from(n), (n <= 1).then_some(n == 1);
    // Zigzag encoding keeps small negative numbers short.
    i32: n => u64::from(((n << 1) ^ (n >> 31)).cast_unsigned()),
        u32::try_from(n).ok().map(|n| (n >> 1).cast_signed() ^ -(n & 1).cast_signed());
    FacilityId: n => u64::from(n.0), u32::try_from(n).ok().map(FacilityId);
    ServiceId: n => u64::from(n.0), u32::try_from(n).ok().map(ServiceId);
    AgendaId: n => u64::from(n.0), u32::try_from(n).ok().map(AgendaId);
    CommitmentId: n => n.0, Some(CommitmentId(n));
    PolicyVersion: n => u64::from(n.0), u32::try_from(n).ok().map(PolicyVersion);
    Revision: n => n.0, Some(Revision(n));
    JournalDays: n => u64::from(n.0), u16::try_from(n).ok().map(JournalDays);
    Day: n => u64::from(n.0), u16::try_from(n).ok().map(Day);
    Actions: n => u64::from(n.0), u8::try_from(n).ok().map(Actions);
    Purposes: n => u64::from(n.0), u8::try_from(n).ok().map(Purposes);
    Permissions: n => u64::from(n.0), u8::try_from(n).ok().map(Permissions);
    Roles: n => u64::from(n.0), u8::try_from(n).ok().map(Roles);
    NonZeroU8: n => u64::from(n.get()), u8::try_from(n).ok().and_then(NonZeroU8::new);
    ConsentId: n => n.0, Some(ConsentId(n));
    OrderId: n => n.0, Some(OrderId(n));
    ConsentRequestId: n => n.0, Some(ConsentRequestId(n));
    JustificationId: n => n.0, Some(JustificationId(n));
    AccountId: n => n.0, Some(AccountId(n));
    ReferralId: n => n.0, Some(ReferralId(n));
    StudyId: n => n.0, Some(StudyId(n));
    IncidentId: n => n.0, Some(IncidentId(n));
    SessionId: n => n.0, Some(SessionId(n));
    LineId: n => n.0, Some(LineId(n));
    DocumentId: n => n.0, Some(DocumentId(n));
    DocumentRequestId: n => n.0, Some(DocumentRequestId(n));
    AttachmentId: n => n.0, Some(AttachmentId(n));
    Capability: n => n.0, Some(Capability(n));
    Clave: n => n.0, Some(Clave(n));
    MedicineId: n => u64::from(n.0), u16::try_from(n).ok().map(MedicineId);
    Specialty: n => u64::from(n.0), u16::try_from(n).ok().map(Specialty);
}

/// Implements `Value` for enums, encoded as numbers. An unknown number means that a newer version
/// wrote it.
macro_rules! listed {
    ($($type:ty: $word:ident => $to:expr, $number:ident => $from:expr;)*) => {$(
        impl crate::codec::value::Value for $type {
            const WIRE: prost::encoding::WireType = prost::encoding::WireType::Varint;

            fn is_zero(&self) -> bool {
                let $word = *self;
                u64::from($to) == 0
            }

            fn write(&self, out: &mut Vec<u8>) {
                let $word = *self;
                crate::codec::wire::write_varint(u64::from($to), out);
            }

            fn read(
                input: &mut crate::codec::wire::Input<'_>,
            ) -> Result<Self, crate::codec::error::DecodeError> {
                let whole = crate::codec::wire::read_varint(input)?;
                let newer = || crate::codec::error::DecodeError::newer(whole);
                let $number = u8::try_from(whole).map_err(|_| newer())?;
                $from.ok_or_else(newer)
            }

            fn absent() -> Result<Self, crate::codec::error::DecodeError> {
                let $number = 0_u8;
                $from.ok_or_else(crate::codec::error::DecodeError::missing)
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestValue for $type {
            fn publish(types: &mut crate::codec::tests::Schema) -> String {
                types.list(stringify!($type), |$number: u8| -> Option<Self> { $from })
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                let known = (0..=u8::MAX).filter_map(|$number: u8| -> Option<Self> { $from });
                *draw.one_of(&known.collect::<Vec<_>>())
            }
        }
    )*};
}
pub(super) use listed;

/// Implements `Value` for ledger enums, using their own discriminants.
macro_rules! enum_values {
    ($($type:ty),* $(,)?) => {
        crate::codec::value::listed! {
            $($type: word => word as u8, number => Self::from_number(number);)*
        }
    };
}
pub(super) use enum_values;

/// Implements `Value` for numbers that use all 64 bits, encoded in eight bytes.
macro_rules! fixed {
    ($($type:ty: $to:expr, $from:expr;)*) => {$(
        impl Value for $type {
            const WIRE: WireType = WireType::SixtyFourBit;

            fn is_zero(&self) -> bool {
                $to(*self) == 0
            }

            fn write(&self, out: &mut Vec<u8>) {
                write_fixed($to(*self), out);
            }

            fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
                read_fixed(input).map($from)
            }

            fn absent() -> Result<Self, DecodeError> {
                Ok($from(0))
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestValue for $type {
            fn publish(_: &mut crate::codec::tests::Schema) -> String {
                "fixed64".to_owned()
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                $from(draw.number(Some))
            }
        }
    )*};
}

/// A plain number encoded in eight bytes.
#[derive(Clone, Copy)]
pub(super) struct Fixed(pub u64);

fixed! {
    Moment: Moment::micros, Moment::from_micros;
    Digest: |digest: Digest| digest.0, Digest;
    Fixed: |fixed: Fixed| fixed.0, Fixed;
    Fingerprint: |key: Fingerprint| u64::from_be_bytes(key.0),
        |bits: u64| Fingerprint(bits.to_be_bytes());
}

/// The format version of a top-level message. It is the message's first field, and an unknown
/// version is rejected immediately, so that nothing after it is misread.
#[derive(Clone, Copy)]
pub(super) struct Format;

impl Value for Format {
    const WIRE: WireType = WireType::Varint;

    fn is_zero(&self) -> bool {
        false
    }

    fn write(&self, out: &mut Vec<u8>) {
        write_varint(u64::from(FORMAT), out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        match read_varint(input)? {
            0 => Err(DecodeError::out_of_bounds()),
            number if number > u64::from(FORMAT) => Err(DecodeError::newer(number)),
            _ => Ok(Self),
        }
    }

    fn absent() -> Result<Self, DecodeError> {
        Err(DecodeError::missing())
    }
}

/// Encodes a feature level. Decoding rejects an unknown level immediately, because this version
/// would misread data written at that level.
impl Value for FeatureLevel {
    const WIRE: WireType = WireType::Varint;

    fn is_zero(&self) -> bool {
        false
    }

    fn write(&self, out: &mut Vec<u8>) {
        write_varint(u64::from(self.0), out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        let number = read_varint(input)?;
        match u16::try_from(number).map(Self) {
            Ok(Self(0)) => Err(DecodeError::out_of_bounds()),
            Ok(level) if level <= Self::NEWEST => Ok(level),
            _ => Err(DecodeError::newer(number)),
        }
    }

    fn absent() -> Result<Self, DecodeError> {
        Err(DecodeError::missing())
    }
}

/// Implements `Value` for types that are encoded as byte strings. Decoding fails if such a field is
/// missing.
macro_rules! bytes {
    ($($type:ty: $word:ident => $to:expr, $bytes:ident => $from:expr;)*) => {$(
        impl Value for $type {
            const WIRE: WireType = WireType::LengthDelimited;

            fn is_zero(&self) -> bool {
                false
            }

            fn write(&self, out: &mut Vec<u8>) {
                let $word = self;
                write_bytes($to, out);
            }

            fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
                let $bytes = read_delimited(input)?;
                $from.ok_or_else(DecodeError::out_of_bounds)
            }

            fn absent() -> Result<Self, DecodeError> {
                Err(DecodeError::missing())
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestValue for $type {
            fn publish(_: &mut crate::codec::tests::Schema) -> String {
                "bytes".to_owned()
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                draw.raw(|$bytes: &[u8]| $from)
            }
        }
    )*};
}

bytes! {
    // Big-endian, as UUIDs are printed.
    u128: word => &word.to_be_bytes(), bytes => bytes.try_into().ok().map(Self::from_be_bytes);
    PersonId: person => &person.0.get().to_be_bytes(),
        bytes => bytes.try_into().ok().map(u128::from_be_bytes)
            .and_then(NonZeroU128::new).map(Self);
    [u8; 32]: hash => hash, bytes => bytes.try_into().ok();
    [u8; 16]: token => token, bytes => bytes.try_into().ok();
    Sealed: sealed => sealed.bytes(), bytes => Self::new(bytes);
    Encrypted: value => value.bytes(), bytes => Self::new(bytes);
}

/// An `Arc<V>` is encoded exactly like the `V` inside it.
impl<V: Value> Value for Arc<V> {
    const WIRE: WireType = V::WIRE;

    fn is_zero(&self) -> bool {
        (**self).is_zero()
    }

    fn write(&self, out: &mut Vec<u8>) {
        (**self).write(out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        V::read(input).map(Self::new)
    }

    fn absent() -> Result<Self, DecodeError> {
        V::absent().map(Self::new)
    }
}

impl Value for PackedExtras {
    const WIRE: WireType = CommitmentExtras::WIRE;

    fn is_zero(&self) -> bool {
        false
    }

    fn write(&self, out: &mut Vec<u8>) {
        self.unpack().write(out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        CommitmentExtras::read(input).map(Self::new)
    }

    fn absent() -> Result<Self, DecodeError> {
        CommitmentExtras::absent().map(Self::new)
    }
}

/// A `Prehashed<V>` is encoded exactly like the `V` inside it. Decoding computes the hash again.
impl<V: Value + Digestible> Value for Prehashed<V> {
    const WIRE: WireType = V::WIRE;

    fn is_zero(&self) -> bool {
        (**self).is_zero()
    }

    fn write(&self, out: &mut Vec<u8>) {
        (**self).write(out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        V::read(input).map(Self::new)
    }

    fn absent() -> Result<Self, DecodeError> {
        V::absent().map(Self::new)
    }
}

/// Implements `Value` for text types.
macro_rules! texts {
    ($($(@$constant:ident)? $type:ty: $as:expr, $from:expr;)*) => {$(
        impl$(<const $constant: usize>)? Value for $type {
            const WIRE: WireType = WireType::LengthDelimited;

            fn is_zero(&self) -> bool {
                $as(self).is_empty()
            }

            fn write(&self, out: &mut Vec<u8>) {
                write_bytes($as(self).as_bytes(), out);
            }

            fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
                let text = std::str::from_utf8(read_delimited(input)?);
                $from(text.map_err(|_| DecodeError::malformed())?)
                    .ok_or_else(DecodeError::out_of_bounds)
            }

            fn absent() -> Result<Self, DecodeError> {
                $from("").ok_or_else(DecodeError::missing)
            }
        }

        #[cfg(test)]
        impl$(<const $constant: usize>)? crate::codec::tests::TestValue for $type {
            fn publish(_: &mut crate::codec::tests::Schema) -> String {
                "string".to_owned()
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                draw.text($from)
            }
        }
    )*};
}

texts! {
    @MAX Text<MAX>: Deref::deref, Self::from_stored;
    ServiceCode: ServiceCode::as_str, ServiceCode::parse;
    InstitutionCode: InstitutionCode::as_str, InstitutionCode::parse;
    Clues: Clues::as_str, |text| Clues::parse(text).ok();
}
