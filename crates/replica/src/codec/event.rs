//! Encodes and decodes events.

use super::error::DecodeError;
use super::field::{maybe, one};
use super::limits::EVENTS_BYTES_MAX;
use super::message::{Oneof, choices};
use super::value::Format;
use super::wire::{
    Input, check_wire_type, next_key, read_delimited, skip_unknown_field, write_delimited,
    write_key,
};
use bytes::Bytes;
use ledger::model::{Moment, Revision};
use ledger::{Event, EventKind};
use prost::encoding::WireType;

/// The typical size of an encoded event.
const EVENT_BYTES_TYPICAL: usize = 80;

/// The revision and timestamp of the first event in a batch. Every event stores its revision and
/// timestamp as offsets from these, because the events of one log entry share a timestamp and have
/// close revisions.
#[derive(Clone, Copy)]
struct EventBaseline {
    revision: u64,
    moment: u64,
}

/// Encodes events in order. Equal events give equal bytes on every node.
#[must_use]
pub fn encode_events(events: &[Event]) -> Bytes {
    let base = EventBaseline {
        revision: events.first().map_or(0, |event| event.revision.0),
        moment: events.first().map_or(0, |event| event.moment.micros()),
    };
    let mut out = Vec::with_capacity(24 + EVENT_BYTES_TYPICAL * events.len());
    one::put(1, &Format, &mut out);
    one::put(2, &base.revision, &mut out);
    one::put(3, &Moment::from_micros(base.moment), &mut out);
    for event in events {
        write_key(4, WireType::LengthDelimited, &mut out);
        write_delimited(&mut out, |out| write_event(event, base, out));
    }
    out.into()
}

/// Decodes events.
///
/// # Errors
/// Fails if the bytes are invalid or were written by a newer version.
pub fn decode_events(bytes: &[u8]) -> Result<Vec<Event>, DecodeError> {
    let mut events = Vec::new();
    let visited = visit_events(bytes, |fields, base| {
        events.push(read_event(fields, base)?);
        Ok(())
    });
    visited.map_err(|error| error.within("events"))?;
    Ok(events)
}

/// Decodes one event of a journal batch: the one at index `ordinal` among those of `revision`. A
/// batch is sorted by revision, so a binary search decodes only a few of its events.
pub(crate) fn decode_event_at(
    bytes: &[u8],
    revision: Revision,
    ordinal: u32,
) -> Result<Option<Event>, DecodeError> {
    let mut encoded = Vec::new();
    visit_events(bytes, |fields, base| {
        encoded.push((fields, base));
        Ok(())
    })?;
    let mut low = 0;
    let mut high = encoded.len();
    while low < high {
        let middle = low + (high - low) / 2;
        let (fields, base) = encoded[middle];
        if read_event(fields, base)?.revision < revision {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    let Some(&(fields, base)) = encoded.get(low + ordinal as usize) else { return Ok(None) };
    let event = read_event(fields, base)?;
    Ok((event.revision == revision).then_some(event))
}

/// Passes the encoded fields of each event to `visit`.
fn visit_events<'a>(
    mut input: Input<'a>,
    mut visit: impl FnMut(Input<'a>, EventBaseline) -> Result<(), DecodeError>,
) -> Result<(), DecodeError> {
    DecodeError::check_size("bytes", input.len(), EVENTS_BYTES_MAX)?;
    let mut format = None::<Format>;
    let mut revision = None;
    let mut moment = None::<Moment>;
    while let Some((number, wire)) = next_key(&mut input)? {
        match number {
            1 => one::merge(&mut format, wire, &mut input).map_err(|e| e.within("format"))?,
            2 => one::merge(&mut revision, wire, &mut input).map_err(|e| e.within("revision"))?,
            3 => one::merge(&mut moment, wire, &mut input).map_err(|e| e.within("moment"))?,
            4 => {
                check_wire_type(wire, WireType::LengthDelimited)?;
                let fields = read_delimited(&mut input)?;
                let base = EventBaseline {
                    revision: revision.unwrap_or_default(),
                    moment: moment.unwrap_or_default().micros(),
                };
                visit(fields, base).map_err(|e| e.within("events"))?;
            }
            _ => skip_unknown_field(number, wire, &mut input)?,
        }
    }
    one::finish(format).map_err(|error| error.within("format"))?;
    Ok(())
}

fn write_event(event: &Event, base: EventBaseline, out: &mut Vec<u8>) {
    event.kind.put(out);
    // Use wrapping subtraction for the offsets, so that events in any order round-trip.
    one::put(10, &event.revision.0.wrapping_sub(base.revision), out);
    one::put(11, &event.moment.micros().wrapping_sub(base.moment), out);
    maybe::put(12, &event.facility, out);
    maybe::put(13, &event.author, out);
    maybe::put(14, &event.policy, out);
    maybe::put(15, &event.caller_facility, out);
}

fn read_event(mut input: Input<'_>, base: EventBaseline) -> Result<Event, DecodeError> {
    let mut kind = None;
    let mut revision = None;
    let mut moment = None;
    let mut facility = None;
    let mut author = None;
    let mut policy = None;
    let mut office = None;
    while let Some((number, wire)) = next_key(&mut input)? {
        let input = &mut input;
        match number {
            10 => one::merge(&mut revision, wire, input).map_err(|e| e.within("revision"))?,
            11 => one::merge(&mut moment, wire, input).map_err(|e| e.within("moment"))?,
            12 => one::merge(&mut facility, wire, input).map_err(|e| e.within("facility"))?,
            13 => one::merge(&mut author, wire, input).map_err(|e| e.within("author"))?,
            14 => one::merge(&mut policy, wire, input).map_err(|e| e.within("policy"))?,
            15 => one::merge(&mut office, wire, input).map_err(|e| e.within("office"))?,
            _ => match EventKind::read(number, wire, input).map_err(|e| e.within("happening"))? {
                Some(decoded) => kind = Some(decoded),
                None if matches!(number, 1..=9 | 20..=255) => {
                    return Err(DecodeError::newer(u64::from(number)).within("happening"));
                }
                None => skip_unknown_field(number, wire, input)?,
            },
        }
    }
    let moment: u64 = moment.unwrap_or_default();
    Ok(Event {
        revision: Revision(base.revision.wrapping_add(revision.unwrap_or_default())),
        moment: Moment::from_micros(base.moment.wrapping_add(moment)),
        facility,
        author,
        caller_facility: maybe::finish(office)?,
        policy,
        kind: kind.ok_or_else(|| DecodeError::missing().within("happening"))?,
    })
}

/// Defines the `EventKind` oneof, taking the numbers from the ledger's own table of events.
macro_rules! event_codec {
    ($(#[$_about:meta])* pub enum EventKind { $([$_topic:ident] $(
        $(#[$_doc:meta])+ $number:literal $name:ident
        $(($value:ident: $_inner:ty))?
        $({ $($(#[$_note:meta])* $inner:literal $mode:ident $field:ident: $_type:ty),* $(,)? })?,
    )*)* }) => {
        choices! {
            EventKind { $($($number $name $(($value))? $({ $($inner $mode $field),* })?,)*)* }
        }
    };
}
ledger::each_event!(event_codec);
