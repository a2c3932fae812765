//! The messages of one frame, and the one frame that answers them.

use super::fault::{Code, Fault};
use super::mllp::Frame;
use super::{MessageFile, Received, acknowledge, time};
use crate::event::Micros;
use crate::limits::{CODE_BYTES_MAX, MESSAGE_BYTES_MAX};
use crate::site::Site;
use api::Order as _;
use i18n::{Language, t};

pub struct Batch {
    pub messages: Vec<Received>,
    /// The FHS and BHS segments, if the sender uses the batch protocol.
    headers: Vec<Vec<u8>>,
}

impl Batch {
    /// Reads a frame that arrived at `now`. If it is incomplete, all its messages are rejected.
    pub fn read(frame: &Frame, site: &Site, now: Micros) -> Self {
        let mut file = MessageFile::new(frame.bytes.as_slice());
        let parts: Vec<_> = std::iter::from_fn(|| file.next_message().ok().flatten()).collect();
        let fault = if frame.is_truncated {
            let problem = t!("agent-hl7-batch-too-long", max = MESSAGE_BYTES_MAX);
            Some(Fault::at("", 0, Code::TooLong, problem))
        } else {
            file.batch_fault()
        };
        let is_single = file.headers.is_empty() && parts.len() <= 1 && file.batch_fault().is_none();
        let headers = file.headers;
        if is_single || (parts.is_empty() && fault.is_some()) {
            return Self { messages: vec![Received::read(frame, site, now)], headers };
        }
        let mut messages: Vec<_> =
            parts.iter().map(|part| Received::read(part, site, now)).collect();
        if let Some(fault) = fault {
            messages.iter_mut().for_each(|message| message.result = Err(fault.clone()));
        }
        Self { messages, headers }
    }

    /// Returns the acknowledgements, or `None` if the sender asked for none.
    pub fn acknowledge(&self, site: &Site, language: Language, now: Micros) -> Option<Vec<u8>> {
        let mut messages: Vec<_> = self.messages.iter().collect();
        // A sender that reads only the first acknowledgement must not miss a rejection.
        messages.order_by_key(|message| message.result.is_ok());
        // The time is also the control ID, so each acknowledgement gets another microsecond.
        let acks: Vec<_> = (now..)
            .zip(messages)
            .filter_map(|(now, message)| acknowledge(message, site, language, now))
            .collect();
        if acks.is_empty() && !self.messages.is_empty() {
            return None;
        }
        let mut bytes = acks.concat();
        for (name, trailer, count) in [("BHS", "BTS", acks.len()), ("FHS", "FTS", 1)] {
            let Some(id) = self.control_id(name) else { continue };
            let time = time::format(now, site.zone);
            let header = format!("{name}|^~\\&|CUPO|{}|||{time}||||{now}|{id}\r", site.facility);
            bytes = [header.as_bytes(), &bytes, format!("{trailer}|{count}\r").as_bytes()].concat();
        }
        Some(bytes)
    }

    /// Returns field 11 of the header with this name, if the frame has that header.
    fn control_id(&self, name: &str) -> Option<String> {
        let header = self.headers.iter().find(|header| header.starts_with(name.as_bytes()))?;
        let id = header.split(|byte| Some(byte) == header.get(3)).nth(10).unwrap_or_default();
        let printable = id.iter().filter(|byte| byte.is_ascii_graphic() && **byte != b'|');
        Some(printable.take(CODE_BYTES_MAX).map(|byte| char::from(*byte)).collect())
    }
}
