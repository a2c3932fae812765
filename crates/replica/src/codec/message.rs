//! Macros that define messages as tables of numbered fields, and oneofs as tables of numbered
//! variants.

use super::error::DecodeError;
use super::wire::Input;
use prost::encoding::WireType;

/// A protobuf message: a set of numbered fields.
pub(super) trait Message: Sized {
    /// Writes the fields in the order of their numbers.
    fn write_fields(&self, out: &mut Vec<u8>);

    /// Reads fields in any order, skipping unknown ones.
    fn read_fields(input: Input<'_>) -> Result<Self, DecodeError>;
}

/// A protobuf oneof: each variant is a field with its own number.
pub(super) trait Oneof: Sized {
    /// Writes the variant as a field.
    fn put(&self, out: &mut Vec<u8>);

    /// Reads the variant with this number. Returns `None`, without consuming input, if the number
    /// is unknown.
    fn read(
        number: u32,
        wire: WireType,
        input: &mut Input<'_>,
    ) -> Result<Option<Self>, DecodeError>;
}

/// Decodes a struct or enum variant from protobuf bytes, given the number, mode and name of each of
/// its fields.
macro_rules! read_fields {
    ($input:expr, $make:path { $($number:literal $mode:ident $field:ident),* }
        derived { $($derived:ident),* }) => {{
        let whole: crate::codec::wire::Input<'_> = $input;
        let mut input = whole;
        $(let mut $field = crate::codec::field::$mode::start(whole);)*
        while let Some((number, wire)) = crate::codec::wire::next_key(&mut input)? {
            match number {
                $($number => crate::codec::error::within(
                    stringify!($field),
                    crate::codec::field::$mode::merge(&mut $field, wire, &mut input),
                )?,)*
                _ => crate::codec::wire::skip_unknown_field(number, wire, &mut input)?,
            }
        }
        $make {
            $($field: crate::codec::error::within(
                stringify!($field),
                crate::codec::field::$mode::finish($field),
            )?,)*
            $($derived: Default::default(),)*
        }
    }};
}
pub(super) use read_fields;

/// Implements [`Message`] from tables of the form `Type { number mode field, …; derived fields }`.
/// `mode` is a module of `field.rs`, such as `one`, `maybe` or `many`. Derived fields are not
/// stored and are decoded as their defaults.
macro_rules! messages {
    ($($type:path {
        $($number:literal $mode:ident $field:ident),* $(; $($derived:ident),*)?
    })*) => {$(
        impl crate::codec::message::Message for $type {
            fn write_fields(&self, out: &mut Vec<u8>) {
                $(crate::codec::field::$mode::put($number, &self.$field, out);)*
            }

            fn read_fields(
                input: crate::codec::wire::Input<'_>,
            ) -> Result<Self, crate::codec::error::DecodeError> {
                Ok(crate::codec::message::read_fields!(
                    input,
                    Self { $($number $mode $field),* } derived { $($($derived),*)? }
                ))
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestFields for $type {
            fn declare_fields(fields: &mut crate::codec::tests::MessageBuilder<'_>) {
                $(crate::codec::tests::mode::$mode::publish(
                    fields,
                    $number,
                    concat!(stringify!($type), ".", stringify!($field)),
                    |of: &Self| Some(&of.$field),
                );)*
            }

            fn random_fields(draw: &mut crate::codec::tests::Generator) -> Self {
                Self {
                    $($field: crate::codec::tests::mode::$mode::draw(draw),)*
                    $($($derived: Default::default(),)*)?
                }
            }
        }
        crate::codec::message::nested!($type);
    )*};
}
pub(super) use messages;

/// Implements `Value` for a message type, so that the message can be nested as a field of another
/// message.
macro_rules! nested {
    ($type:ty) => {
        impl crate::codec::value::Value for $type {
            const WIRE: prost::encoding::WireType = prost::encoding::WireType::LengthDelimited;

            fn is_zero(&self) -> bool {
                false
            }

            fn write(&self, out: &mut Vec<u8>) {
                crate::codec::wire::write_delimited(out, |out| {
                    crate::codec::message::Message::write_fields(self, out);
                });
            }

            fn read(
                input: &mut crate::codec::wire::Input<'_>,
            ) -> Result<Self, crate::codec::error::DecodeError> {
                let fields = crate::codec::wire::read_delimited(input)?;
                crate::codec::message::Message::read_fields(fields)
            }

            fn absent() -> Result<Self, crate::codec::error::DecodeError> {
                Err(crate::codec::error::DecodeError::missing())
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestValue for $type {
            fn publish(types: &mut crate::codec::tests::Schema) -> String {
                let publish = <Self as crate::codec::tests::TestFields>::declare_fields;
                types.message(stringify!($type), publish)
            }

            fn draw(draw: &mut crate::codec::tests::Generator) -> Self {
                crate::codec::tests::TestFields::random_fields(draw)
            }
        }
    };
}
pub(super) use nested;

/// Defines oneofs: `Type { number Variant(value), number Variant { number mode field, … }, … }`.
macro_rules! choices {
    ($($type:path { $($number:literal $variant:ident
        $(($value:ident))?
        $({ $($inner:literal $mode:ident $field:ident),* })?
    ),* $(,)? })*) => {$(
        impl crate::codec::message::Oneof for $type {
            fn put(&self, out: &mut Vec<u8>) {
                match self {
                    $(Self::$variant $(($value))? $({ $($field),* })? => {
                        $(crate::codec::field::put_value($number, $value, out);)?
                        $(
                            crate::codec::wire::write_key(
                                $number, prost::encoding::WireType::LengthDelimited, out,
                            );
                            crate::codec::wire::write_delimited(out, |_out| {
                                $(crate::codec::field::$mode::put($inner, $field, _out);)*
                            });
                        )?
                    })*
                }
            }

            fn read(
                number: u32,
                wire: prost::encoding::WireType,
                input: &mut crate::codec::wire::Input<'_>,
            ) -> Result<Option<Self>, crate::codec::error::DecodeError> {
                match number {
                    $($number => crate::codec::error::within(stringify!($variant), (|| {
                        $(
                            let mut $value = None;
                            crate::codec::field::one::merge(&mut $value, wire, input)?;
                            Ok($value.map(Self::$variant))
                        )?
                        $(
                            crate::codec::wire::check_wire_type(
                                wire, prost::encoding::WireType::LengthDelimited,
                            )?;
                            let fields = crate::codec::wire::read_delimited(input)?;
                            Ok(Some(crate::codec::message::read_fields!(
                                fields,
                                Self::$variant { $($inner $mode $field),* } derived {}
                            )))
                        )?
                    })()),)*
                    _ => Ok(None),
                }
            }
        }

        #[cfg(test)]
        impl crate::codec::tests::TestFields for $type {
            fn declare_fields(fields: &mut crate::codec::tests::MessageBuilder<'_>) {
                fields.choice(stringify!($type), |choice| {$(
                    $(crate::codec::tests::mode::one::publish(
                        choice,
                        $number,
                        concat!(stringify!($type), ".", stringify!($variant)),
                        |of: &Self| match of {
                            Self::$variant($value) => Some($value),
                            _ => None,
                        },
                    );)?
                    $(choice.variant(
                        $number,
                        concat!(stringify!($type), ".", stringify!($variant)),
                        |_fields| {
                            $(crate::codec::tests::mode::$mode::publish(
                                _fields,
                                $inner,
                                concat!(
                                    stringify!($type), ".",
                                    stringify!($variant), ".",
                                    stringify!($field)
                                ),
                                |of: &Self| match of {
                                    Self::$variant { $field, .. } => Some($field),
                                    _ => None,
                                },
                            );)*
                        },
                    );)?
                )*});
            }

            fn random_fields(draw: &mut crate::codec::tests::Generator) -> Self {
                let variants: &[fn(&mut crate::codec::tests::Generator) -> Self] = &[$(
                    |_draw| Self::$variant
                        $(({
                            let $value = crate::codec::tests::TestValue::draw(_draw);
                            $value
                        }))?
                        $({ $($field: crate::codec::tests::mode::$mode::draw(_draw)),* })?
                ),*];
                draw.one_of(variants)(draw)
            }
        }
    )*};
}
pub(super) use choices;

/// Defines messages that consist of a single oneof.
macro_rules! choice_messages {
    ($($type:path),*) => {$(
        impl crate::codec::message::Message for $type {
            fn write_fields(&self, out: &mut Vec<u8>) {
                crate::codec::message::Oneof::put(self, out);
            }

            fn read_fields(
                mut input: crate::codec::wire::Input<'_>,
            ) -> Result<Self, crate::codec::error::DecodeError> {
                let mut chosen = None;
                while let Some((number, wire)) = crate::codec::wire::next_key(&mut input)? {
                    chosen = <Self as crate::codec::message::Oneof>::read(
                        number, wire, &mut input,
                    )?;
                    if chosen.is_none() {
                        let number = u64::from(number);
                        return Err(crate::codec::error::DecodeError::newer(number));
                    }
                }
                chosen.ok_or_else(crate::codec::error::DecodeError::missing)
            }
        }
        crate::codec::message::nested!($type);
    )*};
}
pub(super) use choice_messages;
