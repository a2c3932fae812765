//! One appointment as an iCalendar file.

use crate::components::booking::Booking;
use crate::components::{frame, icalendar};
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use i18n::t;
use wire::v1::CommitmentStatus;

/// Downloads the calendar entry of the booking in the `id` field.
pub async fn download(visit: &Visit<'_>) -> Answer {
    let booking = Booking::named(visit).await?;
    let it = &booking.it;
    if it.slot_start_time.is_none() || it.status() != CommitmentStatus::Booked {
        return Err(Failure::NoPage);
    }
    let name = it.name.clone();
    let found = ask!(visit, Access.get_calendar_entry(GetCalendarEntryRequest { name }))?;
    let entry = found.entry.ok_or(Failure::NoPage)?;
    let mut properties = vec![("CLASS", "PRIVATE")];
    if !booking.is_from_home() {
        properties.push(("LOCATION", &booking.there().display_name));
        properties.push(("DESCRIPTION", t!(visit, "web-citizen-bring-credential-curp")));
    }
    let text = icalendar::whole(&[], &icalendar::event(visit, &entry, &properties, true));
    frame::download(icalendar::KIND, &format!("cupo-{}.ics", it.id), text)
}
