//! Test support for each encoded type: its schema declaration, and how to generate a random value.
//! The codec's field tables derive both for nearly all types. This file covers the types with a
//! hand-written encoding.

use super::mode::{maybe, one};
use super::{Generator, MessageBuilder, Schema};
use crate::codec::command::StreamPosition;
use crate::codec::record::{FacilityService, Record};
use crate::codec::referral::Levels;
use crate::codec::value::Format;
use ledger::limits::HOLD_ITEMS_MAX;
use ledger::model::{
    ByTriage, CallerContext, CommitmentExtras, FeatureLevel, GroupPosition, PackedExtras, Place,
    Prehashed, RequestId, ServiceCode, ServiceId, SlotId,
};
use ledger::operations::{HoldOrBook, InitialOffering, Offering};
use ledger::{
    Applied, Command, Digestible, Done, Event, EventKind, Meta, Operation, Outcome, Rejection,
};
use std::sync::Arc;

/// Schema and random-value support for the type of a field.
pub trait TestValue: Sized {
    /// Adds the type to the schema and returns its name there.
    fn publish(types: &mut Schema) -> String;

    /// Generates a random value.
    fn draw(draw: &mut Generator) -> Self;
}

/// Schema and random-value support for the fields of a message.
pub trait TestFields: Sized {
    /// Adds the fields to the schema.
    fn declare_fields(fields: &mut MessageBuilder<'_>);

    /// Generates a message with random fields.
    fn random_fields(draw: &mut Generator) -> Self;
}

/// Returns the name of the protobuf type to declare for an integer field. The type is chosen by
/// testing which numbers `accept` can convert.
pub fn number<T>(name: &str, accept: impl Fn(u64) -> Option<T>) -> String {
    let kind = match name {
        "bool" => "bool",
        "i32" => "sint32",
        _ if accept(1 << 32).is_some() => "uint64",
        _ => "uint32",
    };
    kind.to_owned()
}

/// Implements `TestValue` from a schema type and a generator for each type.
macro_rules! known {
    ($($(@$parameter:ident)? $type:ty: $kind:expr, $draw:expr;)*) => {$(
        impl$(<$parameter: TestValue>)? TestValue for $type {
            fn publish(types: &mut Schema) -> String {
                let kind: fn(&mut Schema) -> String = $kind;
                kind(types)
            }

            fn draw(draw: &mut Generator) -> Self {
                let any: fn(&mut Generator) -> Self = $draw;
                any(draw)
            }
        }
    )*};
}

known! {
    Format: |_| "uint32".to_owned(), |_| Self;
    FeatureLevel: |_| "uint32".to_owned(), |draw| {
        let known = |number: &u16| (1..=Self::NEWEST.0).contains(number);
        draw.number(|number| u16::try_from(number).ok().filter(known).map(Self))
    };
    GroupPosition: |_| "uint32".to_owned(), |draw| {
        let [index, count] = draw.bytes();
        Self { index, count }
    };
    Place: |_| "uint64".to_owned(), |draw| match draw.below(2) {
        0 => Self::Bed(TestValue::draw(draw)),
        _ => Self::Slot(SlotId { agenda: TestValue::draw(draw), index: TestValue::draw(draw) }),
    };
    [u8; HOLD_ITEMS_MAX]: |_| "bytes".to_owned(), Generator::bytes;
    HoldOrBook: |_| "optional uint32".to_owned(), |draw| {
        maybe::draw(draw).map_or(Self::Book, |seconds| Self::Hold { seconds })
    };
    InitialOffering: <Offering as TestValue>::publish, |draw| Self(maybe::draw(draw));
    PackedExtras: CommitmentExtras::publish, |draw| Self::new(CommitmentExtras::draw(draw));
    @T Arc<T>: T::publish, |draw| Self::new(T::draw(draw));
}

impl<T: TestValue + Digestible> TestValue for Prehashed<T> {
    fn publish(schema: &mut Schema) -> String {
        T::publish(schema)
    }

    fn draw(draw: &mut Generator) -> Self {
        Self::new(T::draw(draw))
    }
}

impl TestFields for ByTriage {
    fn declare_fields(fields: &mut MessageBuilder<'_>) {
        Levels::declare_fields(fields);
    }

    fn random_fields(draw: &mut Generator) -> Self {
        Self([(); 5].map(|()| TestValue::draw(draw)))
    }
}

impl TestFields for (ServiceCode, ServiceId) {
    fn declare_fields(fields: &mut MessageBuilder<'_>) {
        FacilityService::declare_fields(fields);
    }

    fn random_fields(draw: &mut Generator) -> Self {
        (TestValue::draw(draw), TestValue::draw(draw))
    }
}

impl TestFields for Command {
    fn declare_fields(fields: &mut MessageBuilder<'_>) {
        Operation::declare_fields(fields);
        fields.field_with_comment(
            2,
            "format",
            "uint32",
            "The format that a reader must support. Omitted for 1.",
        );
        let without_key = "neither is set for a command without an idempotency key.";
        fields.field_with_comment(
            3,
            "unique",
            "optional bytes",
            &format!("A UUIDv7. Either this or `stream` identifies the request; {without_key}"),
        );
        let stream = StreamPosition::publish(fields.types);
        fields.field_with_comment(4, "stream", &stream, "The command's position in a bulk stream.");
        one::publish(fields, 6, "Command.not_after", |of: &Self| Some(&of.not_after));
        maybe::publish(fields, 7, "Command.author", |of: &Self| Some(&of.author));
        maybe::publish(fields, 8, "Command.policy", |of: &Self| Some(&of.policy));
        let presence = format!("optional {}", CallerContext::publish(fields.types));
        fields.field_with_comment(
            9,
            "presence",
            &presence,
            "The caller's workplace, and the person on whose behalf they act.",
        );
    }

    fn random_fields(draw: &mut Generator) -> Self {
        let request = match draw.below(3) {
            0 => RequestId::Natural,
            1 => RequestId::Unique(TestValue::draw(draw)),
            _ => {
                RequestId::Stream { stream: TestValue::draw(draw), sequence: TestValue::draw(draw) }
            }
        };
        Self {
            request,
            not_after: TestValue::draw(draw),
            author: maybe::draw(draw),
            caller: TestValue::draw(draw),
            policy: maybe::draw(draw),
            operation: Operation::random_fields(draw),
        }
    }
}

impl TestFields for Outcome {
    fn declare_fields(fields: &mut MessageBuilder<'_>) {
        Done::declare_fields(fields);
        let rejection = Rejection::publish(fields.types);
        fields.field_with_comment(
            15,
            "refused",
            &rejection,
            "The command was rejected and changed nothing. No other outcome is set.",
        );
    }

    fn random_fields(draw: &mut Generator) -> Self {
        match draw.below(2) {
            0 => Self::Done(Done::random_fields(draw)),
            _ => Self::Rejected(Rejection::random_fields(draw)),
        }
    }
}

impl TestFields for Event {
    fn declare_fields(fields: &mut MessageBuilder<'_>) {
        EventKind::declare_fields(fields);
        fields.field_with_comment(
            10,
            "revision",
            "uint64",
            "The event's revision, as an offset from the first event's.",
        );
        fields.field_with_comment(
            11,
            "moment",
            "uint64",
            "The event's timestamp, as an offset from the first event's.",
        );
        maybe::publish(fields, 12, "Event.facility", |of: &Self| Some(&of.facility));
        maybe::publish(fields, 13, "Event.author", |of: &Self| Some(&of.author));
        maybe::publish(fields, 14, "Event.policy", |of: &Self| Some(&of.policy));
        maybe::publish(fields, 15, "Event.caller_facility", |of: &Self| Some(&of.caller_facility));
    }

    fn random_fields(draw: &mut Generator) -> Self {
        Self {
            revision: TestValue::draw(draw),
            moment: TestValue::draw(draw),
            facility: maybe::draw(draw),
            author: maybe::draw(draw),
            caller_facility: maybe::draw(draw),
            policy: maybe::draw(draw),
            kind: EventKind::random_fields(draw),
        }
    }
}

/// Builds the whole schema, starting from the top-level messages that are stored on disk or sent
/// between nodes.
pub fn publish(types: &mut Schema) {
    const FORMAT: &str = "The format version of this message: 1.";
    types.message("Entry", |fields| {
        fields.field_with_comment(1, "format", "uint32", FORMAT);
        fields.field_with_comment(2, "moment", "fixed64", "The timestamp assigned by the leader.");
        let command = Command::publish(fields.types);
        fields.field_with_comment(
            3,
            "commands",
            &format!("repeated {command}"),
            "The commands, in order. There is at least one.",
        );
    });
    types.message("Events", |fields| {
        fields.field_with_comment(1, "format", "uint32", FORMAT);
        fields.field_with_comment(2, "revision", "uint64", "The first event's revision.");
        fields.field_with_comment(3, "moment", "fixed64", "The first event's timestamp.");
        let event = fields.types.message("Event", Event::declare_fields);
        fields.field_with_comment(
            4,
            "events",
            &format!("repeated {event}"),
            "The events, in order.",
        );
    });
    types.message("Answers", |fields| {
        fields.field_with_comment(1, "format", "uint32", FORMAT);
        let applied = Applied::publish(fields.types);
        fields.field_with_comment(
            2,
            "applied",
            &format!("repeated {applied}"),
            "One result for each command.",
        );
    });
    types.message("Chunk", |fields| {
        fields.field_with_comment(1, "format", "uint32", FORMAT);
        Record::declare_fields(fields);
    });
    types.message("Meta", Meta::declare_fields);
}
