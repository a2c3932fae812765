//! Encodes and decodes events.

use super::error::DecodeError;
use super::field::{added, maybe, one};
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
    added::put(15, &event.caller_facility, out);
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
        caller_facility: added::finish(office)?,
        policy,
        kind: kind.ok_or_else(|| DecodeError::missing().within("happening"))?,
    })
}

choices! {
    EventKind {
        1 InstitutionPut { 1 one code, 2 one institution },
        2 FacilityPut { 1 one clues },
        3 FacilityClosed { 1 one clues },
        4 FacilityMerged { 1 one clues, 2 one into },
        5 ServiceClosed { 1 one service },
        6 CapacityProposed { 1 one service, 2 one beds },
        7 CapacityConfirmed { 1 one service, 2 one beds },
        8 ClaimHeld { 1 one service, 2 one beds, 3 one registered },
        9 BedsChanged { 1 one service, 2 one available, 3 one overcommitted, 4 one sequence },
        20 AgendaPublished { 1 one service, 2 one agenda, 3 one shape, 4 added weekly },
        21 SlotsBlocked { 1 one agenda, 2 one first, 3 one count, 4 one blocked },
        22 AgendaWithdrawn { 1 one agenda },
        23 IntakeSet { 1 one service, 2 one intake },
        240 PreparationSet { 1 one service, 2 maybe text },
        150 Suspended { 1 one facility, 2 one suspension },
        151 Resumed { 1 one facility, 2 one target },
        24 FacilityReopened { 1 one clues },
        25 ServiceReopened { 1 one service },
        26 EnvelopeKeyPublished { 1 one clues, 2 one fingerprint },
        230 EmergencyRateSet { 1 one clues, 2 one rate },
        27 Schedule(what),
        160 Staff(what),
        30 Granted {
            1 one commitment, 2 one place, 3 one service, 4 one number, 5 one start, 6 one group,
            7 one booked, 8 one deadline, 9 maybe person, 10 maybe basis,
            11 maybe transferred_from, 12 one overcapacity, 13 maybe reason, 20 added sender,
            21 added agreed, 30 added length_seconds, 22 added visit
        },
        31 Booked { 1 one commitment, 2 one deadline, 3 maybe crossing },
        32 Extended { 1 one commitment, 2 one deadline },
        33 Arrived { 1 one commitment, 2 maybe crossing, 10 added lacks_capability, 11 added time },
        34 Overdue { 1 one commitment },
        35 Disputed { 1 one commitment, 2 maybe reason },
        36 Ended {
            1 one commitment, 2 one place, 3 one number, 4 one ending, 5 maybe person, 6 one start,
            10 added provided
        },
        37 Returned { 1 one service, 2 one number },
        38 Corrected {
            1 one commitment, 2 maybe ended, 3 one number, 4 one deadline, 5 one reason
        },
        39 Exchanged {
            1 one commitment, 2 maybe person, 3 one place, 4 one number, 5 one with,
            10 added provided
        },
        50 PersonRegistered { 1 one person, 2 one status },
        51 PersonLinked { 1 one person, 2 one version },
        52 PersonErased { 1 one person },
        53 PersonsMerged { 1 one person, 2 one into },
        235 IdentityChangeProposed { 1 one person },
        78 IdentificationUndone { 1 one person, 2 one from },
        54 AffiliationChanged { 1 one person, 2 one affiliation },
        55 CredentialChanged { 1 one person, 2 one generation, 3 one status, 4 one until },
        56 FeedApplied { 1 one institution, 2 one sequence, 3 one changed, 4 one unknown },
        57 PersonUnlinked { 1 one person, 2 one version },
        58 PersonDied { 1 one person, 2 maybe mistake },
        59 Represented(one),
        77 RepresentationEnded(one),
        140 Details(what),
        170 Care(what),
        60 ConsentGranted {
            1 one consent, 2 one person, 3 one purposes, 4 one institutions, 5 one until,
            6 one channel, 7 added evidence
        },
        130 ConsentReviewed { 1 one consent, 2 one person, 3 one review },
        61 ConsentRevoked { 1 one consent, 2 one person },
        62 ConsentRequested { 1 one request, 2 one person, 3 one deadline },
        63 ConsentAnswered { 1 one request, 2 one person, 3 maybe consent },
        64 ConsentRequestExpired { 1 one request, 2 one person },
        65 OrderEntered { 1 one order, 2 one person },
        66 OrderCountersigned { 1 one order, 2 one person },
        67 OrderEnded { 1 one order, 2 one person },
        68 BasisChanged { 1 one commitment, 2 one person, 3 maybe basis },
        69 Undecided { 1 one commitment, 2 one person, 3 one deadline },
        70 JustificationOwed { 1 one justification, 2 one commitment, 3 one person, 4 one due },
        71 Justified { 1 one justification, 2 one person, 3 one reason },
        72 JustificationOverdue { 1 one justification, 2 one person },
        73 PolicyPut { 1 one version },
        74 Denied { 1 one person, 2 one action, 3 one denial, 4 maybe institution },
        75 LevelRaised { 1 one level },
        76 TokensRevoked { 1 one of },
        80 EnvelopeAttached { 1 one commitment, 2 one person, 3 one hash },
        81 EnvelopeReleased { 1 one commitment, 2 one person, 3 one hash, 4 maybe basis },
        82 EnvelopeShredded { 1 one commitment, 2 one person },
        83 Disclosed { 1 one person, 2 maybe institution, 3 one purpose, 4 maybe basis },
        84 Exported { 1 one kind, 2 one first, 3 one last, 4 one to },
        85 Read(what),
        100 Referral { 1 one referral, 2 maybe person, 3 one event },
    }
}
