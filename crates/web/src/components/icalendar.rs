//! Appointments in iCalendar format (RFC 5545). Entries omit the specialty, because calendars show
//! on lock screens.

use crate::components::datetime;
use crate::request::context::RequestContext;
use api::v1::{CalendarEntry, Modality};
use i18n::t;
use ledger::model::Moment;

/// The iCalendar media type.
pub const MEDIA_TYPE: &str = "text/calendar; charset=utf-8";

/// Maximum length of a line, in bytes.
const LINE_BYTES_MAX: usize = 75;

/// Wraps events in a calendar with these extra properties.
pub fn format_calendar(properties: &[(&str, &str)], events: &str) -> String {
    let head = [("BEGIN", "VCALENDAR"), ("VERSION", "2.0"), ("PRODID", "-//cupo//pages//ES")];
    format_properties(&head) + &format_properties(properties) + events + "END:VCALENDAR\r\n"
}

/// Formats an appointment as an event with these extra properties. If `personal` is set, the event
/// is for the patient's own calendar and gets an alarm one day before.
pub fn format_event(
    context: &RequestContext<'_>,
    entry: &CalendarEntry,
    properties: &[(&str, &str)],
    personal: bool,
) -> String {
    let summary = match entry.modality() {
        _ if entry.stranded => t!(context, "web-appointment-must", id = entry.id),
        Modality::Unspecified => t!(context, "web-appointment-id", id = entry.id),
        Modality::Video if personal && !entry.from_home => {
            t!(context, "web-appointment-video-call-clinic", id = entry.id)
        }
        Modality::Video => t!(context, "web-appointment-video-call", id = entry.id),
        Modality::Telephone => t!(context, "web-appointment-telephone", id = entry.id),
        Modality::InPerson => t!(context, "web-appointment-person", id = entry.id),
    };
    let mut head = format_properties(&[
        ("BEGIN", "VEVENT"),
        ("UID", &entry.uid),
        ("SEQUENCE", &entry.sequence.to_string()),
        ("DTSTAMP", &format_time(context.now)),
        ("SUMMARY", &summary),
    ]);
    for (name, time) in [("DTSTART", entry.start_time), ("DTEND", entry.end_time)] {
        let time = time.map(datetime::moment).map(format_time);
        head.extend(time.map(|time| format_properties(&[(name, &time)])));
    }

    let alarm = [
        ("BEGIN", "VALARM"),
        ("ACTION", "DISPLAY"),
        ("TRIGGER", "-P1D"),
        ("DESCRIPTION", &summary),
        ("END", "VALARM"),
    ];
    head + &format_properties(properties)
        + &format_properties(if personal { &alarm } else { &[] })
        + "END:VEVENT\r\n"
}

fn format_properties(properties: &[(&str, &str)]) -> String {
    properties
        .iter()
        .map(|(name, value)| fold_line(&format!("{name}:{}", escape_text(value))))
        .collect()
}

/// Formats a time as `20270105T143000Z`.
fn format_time(moment: Moment) -> String {
    calendar::rfc3339::format(Moment::from_seconds(moment.seconds())).replace(['-', ':'], "")
}

fn escape_text(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,");
    text.replace(char::is_control, " ")
}

fn fold_line(mut line: &str) -> String {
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
        assert_eq!(escape_text("a,b;c\\\r\nEND:VEVENT"), "a\\,b\\;c\\\\  END:VEVENT");
        let line = format!("LOCATION:{}", "ñ".repeat(100));
        assert!(fold_line(&line).split("\r\n").all(|part| part.len() <= LINE_BYTES_MAX));
        assert_eq!(fold_line(&line).replace("\r\n ", ""), line + "\r\n");
        assert_eq!(format_time(Moment::from_micros(1_799_159_400_000_123)), "20270105T143000Z");
    }
}
