//! Appointments in iCalendar format (RFC 5545). Entries omit the specialty, because calendars show
//! on lock screens.

use crate::components::when;
use crate::request::visit::Visit;
use i18n::t;
use ledger::model::Moment;
use wire::v1::{CalendarEntry, Modality};

/// The iCalendar media type.
pub const KIND: &str = "text/calendar; charset=utf-8";

/// Maximum length of a line, in bytes.
const LINE_BYTES_MAX: usize = 75;

/// Wraps events in a calendar with these extra properties.
pub fn whole(properties: &[(&str, &str)], events: &str) -> String {
    let head = [("BEGIN", "VCALENDAR"), ("VERSION", "2.0"), ("PRODID", "-//cupo//pages//ES")];
    lines(&head) + &lines(properties) + events + "END:VCALENDAR\r\n"
}

/// Formats an appointment with these extra properties. A patient's own gets an alarm one day
/// before.
pub fn event(
    visit: &Visit<'_>,
    it: &CalendarEntry,
    properties: &[(&str, &str)],
    personal: bool,
) -> String {
    let summary = match it.modality() {
        _ if it.stranded => t!(visit, "web-appointment-moved", id = it.id),
        Modality::Unspecified => t!(visit, "web-appointment-id", id = it.id),
        Modality::Video if personal && !it.from_home => {
            t!(visit, "web-appointment-video-call-clinic", id = it.id)
        }
        Modality::Video => t!(visit, "web-appointment-video-call", id = it.id),
        Modality::Telephone => t!(visit, "web-appointment-telephone", id = it.id),
        Modality::InPerson => t!(visit, "web-appointment-person", id = it.id),
    };
    let head = lines(&[
        ("BEGIN", "VEVENT"),
        ("UID", &it.uid),
        ("SEQUENCE", &it.sequence.to_string()),
        ("DTSTAMP", &stamp(visit.now)),
        ("DTSTART", &stamp(when::moment(it.start_time))),
        ("SUMMARY", &summary),
    ]);
    let end = it.end_time.map(|_| lines(&[("DTEND", &stamp(when::moment(it.end_time)))]));
    let head = head + &end.unwrap_or_default();
    let alarm = [
        ("BEGIN", "VALARM"),
        ("ACTION", "DISPLAY"),
        ("TRIGGER", "-P1D"),
        ("DESCRIPTION", &summary),
        ("END", "VALARM"),
    ];
    head + &lines(properties) + &lines(if personal { &alarm } else { &[] }) + "END:VEVENT\r\n"
}

fn lines(properties: &[(&str, &str)]) -> String {
    properties.iter().map(|(name, value)| folded(&format!("{name}:{}", escaped(value)))).collect()
}

/// Formats a time as `20270105T143000Z`.
fn stamp(moment: Moment) -> String {
    calendar::rfc3339::format(Moment::from_seconds(moment.seconds())).replace(['-', ':'], "")
}

fn escaped(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,");
    text.replace(char::is_control, " ")
}

fn folded(mut line: &str) -> String {
    let mut parts = Vec::new();
    while !line.is_empty() {
        let (part, rest) = line.split_at(line.floor_char_boundary(LINE_BYTES_MAX - 1));
        parts.push(part);
        line = rest;
    }
    parts.join("\r\n ") + "\r\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_escaped_and_folded_on_char_boundaries() {
        assert_eq!(escaped("a,b;c\\\r\nEND:VEVENT"), "a\\,b\\;c\\\\  END:VEVENT");
        let line = format!("LOCATION:{}", "ñ".repeat(100));
        assert!(folded(&line).split("\r\n").all(|part| part.len() <= LINE_BYTES_MAX));
        assert_eq!(folded(&line).replace("\r\n ", ""), line + "\r\n");
        assert_eq!(stamp(Moment::from_micros(1_799_159_400_000_123)), "20270105T143000Z");
    }
}
