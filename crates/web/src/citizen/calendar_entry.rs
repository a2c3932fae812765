//! One appointment as an iCalendar file.

use crate::components::booking::BookingView;
use crate::components::{icalendar, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use api::v1::CommitmentStatus;
use i18n::t;

/// Downloads the calendar entry of the booking in the `id` field.
pub async fn download(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let commitment = &booking.commitment;
    if commitment.slot_start_time.is_none() || commitment.status() != CommitmentStatus::Booked {
        return Err(PageError::NotFound);
    }
    let name = commitment.name.clone();
    let response = rpc!(context, Access.get_calendar_entry(GetCalendarEntryRequest { name }))?;
    let entry = response.entry.ok_or(PageError::NotFound)?;
    let mut properties = vec![("CLASS", "PRIVATE")];
    if !booking.is_from_home() {
        properties.push(("LOCATION", &booking.destination().display_name));
        properties.push(("DESCRIPTION", t!(context, "web-citizen-bring-credential-curp")));
    }
    let text = icalendar::format_calendar(
        &[],
        &icalendar::format_event(context, &entry, &properties, true),
    );
    layout::download(icalendar::MEDIA_TYPE, &format!("cupo-{}.ics", commitment.id), text)
}
