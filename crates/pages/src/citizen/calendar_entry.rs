//! An appointment as a file for a telephone's calendar (RFC 5545). It names no specialty: calendars
//! are shown on locked screens.

use super::appointment;
use crate::booking::Booking;
use crate::failure::{Answer, Failure};
use crate::visit::Visit;
use crate::{frame, when};
use ledger::words::Moment;
use terminal::catalogue;
use wire::v1::CommitmentStatus;

catalogue! {
    Text {
        Summary: "Cita, folio {}" | "Appointment {}";
    }
}

/// Bytes of a line.
const LINE_BYTES_MAX: usize = 75;

/// The entry of the booking `id`.
pub async fn download(visit: &Visit<'_>) -> Answer {
    let Booking { it, at, .. } = Booking::named(visit).await?;
    if it.slot_start_time.is_none() || it.status() != CommitmentStatus::Booked {
        return Err(Failure::NoPage);
    }
    let summary = escaped(&visit.fill(Text::Summary, &[&it.id]));
    let lines = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//cupo//pages//ES",
        "BEGIN:VEVENT",
        &format!("UID:cupo-{}-{}", it.id, when::moment(it.grant_time).micros()),
        &format!("DTSTAMP:{}", stamp(visit.now)),
        &format!("DTSTART:{}", stamp(when::moment(it.slot_start_time))),
        &format!("DTEND:{}", stamp(when::moment(it.slot_end_time))),
        &format!("SUMMARY:{summary}"),
        &format!("LOCATION:{}", escaped(&at.display_name)),
        &format!("DESCRIPTION:{}", escaped(visit.say(appointment::Text::Bring))),
        "CLASS:PRIVATE",
        "BEGIN:VALARM",
        "ACTION:DISPLAY",
        "TRIGGER:-P1D",
        &format!("DESCRIPTION:{summary}"),
        "END:VALARM",
        "END:VEVENT",
        "END:VCALENDAR",
    ];
    let name = format!("cupo-{}.ics", it.id);
    frame::download("text/calendar; charset=utf-8", &name, lines.map(folded).concat())
}

/// `20270105T143000Z`.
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
    fn a_name_stays_text_and_no_letter_is_cut() {
        assert_eq!(escaped("a,b;c\\\r\nEND:VEVENT"), "a\\,b\\;c\\\\  END:VEVENT");
        let line = format!("LOCATION:{}", "ñ".repeat(100));
        assert!(folded(&line).split("\r\n").all(|part| part.len() <= LINE_BYTES_MAX));
        assert_eq!(folded(&line).replace("\r\n ", ""), line + "\r\n");
        assert_eq!(stamp(Moment::from_micros(1_799_159_400_000_123)), "20270105T143000Z");
    }
}
