//! Test support for each encoded type: its schema declaration, and how to generate a random value.
//! The tables derive this for nearly all types. This file covers those with a hand-written
//! encoding.

use super::mode::{added, maybe, one};
use super::{Draw, Published, Types};
use crate::codec::command::StreamPosition;
use crate::codec::record::{FacilityService, Record};
use crate::codec::referral::Levels;
use crate::codec::value::Format;
use ledger::limits::LEGS_MAX;
use ledger::model::{
    ByTriage, FeatureLevel, Joint, Place, Presence, RequestId, ServiceCode, ServiceId, SlotId,
};
use ledger::operations::{Advice, Offering, Terms};
use ledger::{Act, Applied, Command, Done, Event, Happening, Meta, Outcome, Refusal};
use std::sync::Arc;

/// Schema and random-value support for the type of a field.
pub trait Known: Sized {
    /// Adds the type to the schema and returns its name there.
    fn publish(types: &mut Types) -> String;

    /// Generates a random value.
    fn draw(draw: &mut Draw) -> Self;
}

/// Schema and random-value support for the fields of a message.
pub trait Fields: Sized {
    /// Adds the fields to the schema.
    fn publish_fields(fields: &mut Published<'_>);

    /// Generates a message with random fields.
    fn draw_fields(draw: &mut Draw) -> Self;
}

/// Returns the protobuf type of an integer, based on the range that `take` accepts.
pub fn number<T>(name: &str, take: impl Fn(u64) -> Option<T>) -> String {
    let kind = match name {
        "bool" => "bool",
        "i32" => "sint32",
        _ if take(1 << 32).is_some() => "uint64",
        _ => "uint32",
    };
    kind.to_owned()
}

/// Implements `Known` from a schema type and a generator for each type.
macro_rules! known {
    ($($(@$parameter:ident)? $type:ty: $kind:expr, $draw:expr;)*) => {$(
        impl$(<$parameter: Known>)? Known for $type {
            fn publish(types: &mut Types) -> String {
                let kind: fn(&mut Types) -> String = $kind;
                kind(types)
            }

            fn draw(draw: &mut Draw) -> Self {
                let any: fn(&mut Draw) -> Self = $draw;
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
    Joint: |_| "uint32".to_owned(), |draw| {
        let [index, count] = draw.bytes();
        Self { index, count }
    };
    Place: |_| "uint64".to_owned(), |draw| match draw.below(2) {
        0 => Self::Bed(Known::draw(draw)),
        _ => Self::Slot(SlotId { agenda: Known::draw(draw), index: Known::draw(draw) }),
    };
    [u8; LEGS_MAX]: |_| "bytes".to_owned(), Draw::bytes;
    Terms: |_| "optional uint32".to_owned(), |draw| {
        maybe::draw(draw).map_or(Self::Book, |seconds| Self::Hold { seconds })
    };
    Advice: <Offering as Known>::publish, |draw| Self(maybe::draw(draw));
    @T Arc<T>: T::publish, |draw| Self::new(T::draw(draw));
}

impl Fields for ByTriage {
    fn publish_fields(fields: &mut Published<'_>) {
        Levels::publish_fields(fields);
    }

    fn draw_fields(draw: &mut Draw) -> Self {
        Self([(); 5].map(|()| Known::draw(draw)))
    }
}

impl Fields for (ServiceCode, ServiceId) {
    fn publish_fields(fields: &mut Published<'_>) {
        FacilityService::publish_fields(fields);
    }

    fn draw_fields(draw: &mut Draw) -> Self {
        (Known::draw(draw), Known::draw(draw))
    }
}

impl Fields for Command {
    fn publish_fields(fields: &mut Published<'_>) {
        Act::publish_fields(fields);
        fields.said(2, "format", "uint32", "The format that a reader must support. Omitted for 1.");
        let natural = "neither is set for a command without an idempotency key.";
        fields.said(
            3,
            "unique",
            "optional bytes",
            &format!("A UUIDv7. Either this or `stream` identifies the request; {natural}"),
        );
        let stream = StreamPosition::publish(fields.types);
        fields.said(4, "stream", &stream, "The command's position in a bulk stream.");
        one::publish(fields, 6, "Command.not_after", |of: &Self| Some(&of.not_after));
        maybe::publish(fields, 7, "Command.author", |of: &Self| Some(&of.author));
        maybe::publish(fields, 8, "Command.policy", |of: &Self| Some(&of.policy));
        let presence = format!("optional {}", Presence::publish(fields.types));
        fields.said(
            9,
            "presence",
            &presence,
            "The caller's workplace, and the person on whose behalf they act.",
        );
    }

    fn draw_fields(draw: &mut Draw) -> Self {
        let request = match draw.below(3) {
            0 => RequestId::Natural,
            1 => RequestId::Unique(Known::draw(draw)),
            _ => RequestId::Stream { stream: Known::draw(draw), sequence: Known::draw(draw) },
        };
        Self {
            request,
            not_after: Known::draw(draw),
            author: maybe::draw(draw),
            presence: Known::draw(draw),
            policy: maybe::draw(draw),
            act: Act::draw_fields(draw),
        }
    }
}

impl Fields for Outcome {
    fn publish_fields(fields: &mut Published<'_>) {
        Done::publish_fields(fields);
        let refusal = Refusal::publish(fields.types);
        fields.said(
            15,
            "refused",
            &refusal,
            "The command was rejected and changed nothing. No other outcome is set.",
        );
    }

    fn draw_fields(draw: &mut Draw) -> Self {
        match draw.below(2) {
            0 => Self::Done(Done::draw_fields(draw)),
            _ => Self::Refused(Refusal::draw_fields(draw)),
        }
    }
}

impl Fields for Event {
    fn publish_fields(fields: &mut Published<'_>) {
        Happening::publish_fields(fields);
        fields.said(
            10,
            "revision",
            "uint64",
            "The event's revision, as an offset from the first event's.",
        );
        fields.said(
            11,
            "moment",
            "uint64",
            "The event's timestamp, as an offset from the first event's.",
        );
        maybe::publish(fields, 12, "Event.facility", |of: &Self| Some(&of.facility));
        maybe::publish(fields, 13, "Event.author", |of: &Self| Some(&of.author));
        maybe::publish(fields, 14, "Event.policy", |of: &Self| Some(&of.policy));
        added::publish(fields, 15, "Event.office", |of: &Self| Some(&of.office));
    }

    fn draw_fields(draw: &mut Draw) -> Self {
        Self {
            revision: Known::draw(draw),
            moment: Known::draw(draw),
            facility: maybe::draw(draw),
            author: maybe::draw(draw),
            office: added::draw(draw),
            policy: maybe::draw(draw),
            happening: Happening::draw_fields(draw),
        }
    }
}

/// Builds the whole schema, starting from the top-level messages that are stored on disk or sent
/// between nodes.
pub fn publish(types: &mut Types) {
    const FORMAT: &str = "The format version of this message: 1.";
    types.message("Entry", |fields| {
        fields.said(1, "format", "uint32", FORMAT);
        fields.said(2, "moment", "fixed64", "The timestamp assigned by the leader.");
        let command = Command::publish(fields.types);
        fields.said(
            3,
            "commands",
            &format!("repeated {command}"),
            "The commands, in order. There is at least one.",
        );
    });
    types.message("Events", |fields| {
        fields.said(1, "format", "uint32", FORMAT);
        fields.said(2, "revision", "uint64", "The first event's revision.");
        fields.said(3, "moment", "fixed64", "The first event's timestamp.");
        let event = fields.types.message("Event", Event::publish_fields);
        fields.said(4, "events", &format!("repeated {event}"), "The events, in order.");
    });
    types.message("Answers", |fields| {
        fields.said(1, "format", "uint32", FORMAT);
        let applied = Applied::publish(fields.types);
        fields.said(2, "applied", &format!("repeated {applied}"), "One result for each command.");
    });
    types.message("Chunk", |fields| {
        fields.said(1, "format", "uint32", FORMAT);
        Record::publish_fields(fields);
    });
    types.message("Meta", Meta::publish_fields);
}
