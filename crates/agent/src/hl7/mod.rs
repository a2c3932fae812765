//! HL7 v2: framing, reading ADT and SIU messages, and writing acknowledgements and bookings.

mod ack;
mod adt;
mod batch;
mod booking;
mod fault;
mod file;
mod header;
mod location;
pub mod mllp;
mod reader;
mod siu;
mod text;
mod time;

pub(crate) use ack::{Answer, Outcome, acknowledge, read_answer};
pub(crate) use batch::Batch;
pub(crate) use booking::{control_id, write_notice};
pub(crate) use fault::{Code, Fault};
pub use file::MessageFile;

use crate::event::{Micros, Observation, SECOND, hash};
use crate::limits::{APPOINTMENTS_MAX, CLOCK_SKEW_SECONDS};
use crate::site::{Field, Site};
use crate::state::State;
use encoding_rs::Encoding;
use hl7kit::Message;
use i18n::t;
use mllp::Frame;
use reader::Reader;

/// The prefix of a cupo booking's ID in a message. It tells the ID from the hospital's own numbers
/// in the same field.
const BOOKING_PREFIX: &str = "CUPO-";

/// A received message, and what it says or why it is rejected.
#[derive(Debug)]
pub(crate) struct Received {
    /// The message, or only its header if the rest is malformed; `None` without a header.
    message: Option<Message>,
    charset: &'static Encoding,
    pub result: Result<Observation, Fault>,
    /// Whether the event's time was in the future, and was replaced with the current time.
    pub is_from_future: bool,
    dependency: Dependency,
}

/// The part of a message's meaning that depends on earlier messages.
#[derive(Debug, Default)]
enum Dependency {
    #[default]
    None,
    Board(Vec<adt::Condition>),
    Appointments(Box<siu::Notification>),
}

impl Received {
    /// Reads a message that arrived at `now`. Its result is complete after [`Self::resolve`].
    pub fn read(frame: &Frame, site: &Site, now: Micros) -> Self {
        let (text, charset) = text::decode(&frame.bytes, site.charset);
        let parsed = if frame.is_truncated {
            Err(Fault::too_long(&text))
        } else {
            Message::parse(&*text).map_err(|error| Fault::malformed(&error))
        };
        let (message, result) = match parsed {
            Ok(message) => {
                let result = observe(&Reader::new(&message, site), now);
                (Some(message), result)
            }
            Err(fault) => {
                let header = text.trim_start().split('\r').next().unwrap_or_default();
                (Message::parse(header).ok(), Err(fault))
            }
        };
        let (mut result, dependency) = match result {
            Ok((observation, dependency)) => (Ok(observation), dependency),
            Err(fault) => (Err(fault), Dependency::None),
        };
        // An event from a clock that is ahead would override all later ones.
        let ahead = result.as_mut().ok().filter(|observation| observation.time > now);
        let skew = ahead.map(|observation| std::mem::replace(&mut observation.time, now) - now);
        let is_from_future = skew > Some(CLOCK_SKEW_SECONDS * SECOND);
        Self { message, charset, result, is_from_future, dependency }
    }

    /// Returns whether all earlier messages must be applied before [`Self::resolve`].
    pub fn depends_on_earlier(&self, state: &State) -> bool {
        match &self.dependency {
            Dependency::None => false,
            Dependency::Board(conditions) => {
                conditions.iter().any(|condition| condition.depends_on_earlier(&state.board))
            }
            Dependency::Appointments(_) => true,
        }
    }

    /// Completes the result with what earlier messages said, or rejects a contradiction.
    pub fn resolve(&mut self, state: &State, site: &Site) {
        let Ok(observation) = &mut self.result else { return };
        if state.is_duplicate(observation) {
            return;
        }
        let resolved = match std::mem::take(&mut self.dependency) {
            Dependency::None => Ok(()),
            Dependency::Board(conditions) => {
                conditions.iter().try_for_each(|condition| condition.check(&state.board, site))
            }
            Dependency::Appointments(notification) => {
                let events = notification.events(state, site, observation.time);
                events.map(|events| observation.events = events)
            }
        };
        if let Err(fault) = resolved {
            self.result = Err(fault);
        } else if state.lacks_room_for(observation) {
            let problem = t!("agent-hl7-too-many-appointments", max = APPOINTMENTS_MAX);
            self.result = Err(Fault::at("SCH", 2, Code::Internal, problem));
        }
    }

    /// Returns the message's type, as in `ADT^A01`.
    pub fn kind(&self) -> String {
        format!("{}^{}", self.header("MSH-9.1"), self.header("MSH-9.2"))
    }

    /// Returns the sender's ID of the message.
    pub fn control_id(&self) -> String {
        self.header("MSH-10")
    }

    /// Returns a value of the header, shortened and without control characters.
    fn header(&self, path: &str) -> String {
        let value =
            self.message.as_ref().and_then(|message| message.get_decoded(path)).unwrap_or_default();
        let printable = value.chars().filter(|letter| !letter.is_control());
        printable.take(crate::limits::CODE_BYTES_MAX).collect()
    }
}

fn observe(reader: &Reader<'_>, now: Micros) -> Result<(Observation, Dependency), Fault> {
    check_header(reader)?;
    let header = |path| reader.message.get(path).unwrap_or_default();
    // EVN-1 repeats the trigger event, but real senders get it wrong.
    let trigger = header("MSH-9.2").trim().to_uppercase();
    let stated = reader.time(Field::EventTime)?.ok_or_else(|| reader.missing(Field::EventTime))?;
    // Within a day or an hour, the time of sending gives the order, or else that of arrival.
    let mut time = stated.instant().unwrap_or_else(|| {
        let sent = time::parse(header("MSH-7.1"), reader.site.zone).and_then(|sent| sent.instant());
        sent.unwrap_or(now).min(stated.end).max(stated.start)
    });
    let mut events = Vec::new();
    let mut dependency = Dependency::None;
    if header("MSH-9.1").trim() == "ADT" {
        let meaning = adt::read(reader, &trigger, time)?;
        events = meaning.events;
        time = meaning.time;
        dependency = Dependency::Board(meaning.conditions);
    } else if let Some(notification) = siu::read(reader, &trigger)? {
        dependency = Dependency::Appointments(Box::new(notification));
    }
    // The control ID alone is not enough: some senders count from 1 again after a restart.
    let body: Vec<_> = reader.message.segments().skip(1).map(|segment| segment.text()).collect();
    let identity = (["MSH-3", "MSH-4", "MSH-9", "MSH-10"].map(header), stated.start, body, &events);
    let id = hash(serde_json::to_vec(&identity).unwrap_or_default());
    Ok((Observation { id, time, events }, dependency))
}

/// Checks that this is one whole, current ADT or SIU message.
fn check_header(reader: &Reader<'_>) -> Result<(), Fault> {
    let message = reader.message;
    let header = |path| message.get(path).unwrap_or_default().trim();
    if header("MSH-10").is_empty() {
        return Err(Fault::at("MSH", 10, Code::Missing, t!("agent-hl7-missing")));
    }
    if ["T", "D"].contains(&header("MSH-11.1")) && !reader.site.accept_test_messages {
        return Err(Fault::at("MSH", 11, Code::ProcessingId, t!("agent-hl7-test-message")));
    }
    if ["A", "R"].contains(&header("MSH-11.2")) {
        return Err(Fault::at("MSH", 11, Code::ProcessingId, t!("agent-hl7-archive")));
    }
    if let Some(name) = ["ADD", "DSC"].into_iter().find(|name| message.segment(name).is_some()) {
        return Err(Fault::at(name, 0, Code::Segment, t!("agent-hl7-fragment")));
    }
    if !header("MSH-14").is_empty() {
        return Err(Fault::at("MSH", 14, Code::Segment, t!("agent-hl7-fragment")));
    }
    let opening = format!("MSH{}{}", header("MSH-1"), header("MSH-2"));
    if message.raw().matches(&opening).count() > 1 {
        return Err(Fault::at("MSH", 0, Code::Segment, t!("agent-hl7-joined")));
    }
    match (header("MSH-9.1"), header("MSH-9.2")) {
        ("", _) => Err(Fault::at("MSH", 9, Code::Missing, t!("agent-hl7-missing"))),
        ("ADT" | "SIU", "") => Err(Fault::at("MSH", 9, Code::Missing, t!("agent-hl7-no-trigger"))),
        ("ADT" | "SIU", _) => Ok(()),
        _ => Err(Fault::at("MSH", 9, Code::MessageType, t!("agent-hl7-other-type"))),
    }
}
