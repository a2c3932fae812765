//! One practitioner's appointments on one day, in all services of the facility.

use super::patients;
use crate::components::{booking, datetime, forms};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use i18n::t;
use input::shifts::parse_number;
use maud::{Markup, html};
use output::tables::{labels, schedules};
use wire::v1;

/// Renders the selection form and the appointments of `practitioner` on `date`.
pub async fn day(context: &RequestContext<'_>) -> PageResult {
    let facility = context.facility(&context.caller.facility).await?;
    let today = datetime::zone(&facility.time_zone).to_local(context.now).date.to_string();
    let date = if context.fields.has("date") { context.fields.text("date") } else { &today };
    let mut list = html! {};
    if context.fields.has("practitioner") {
        let result = appointments(context, &facility, date).await;
        list = result.unwrap_or_else(|failure| forms::alert(&failure.message(context)));
    }
    let body = html! {
        form.screen action="practitioner" {
            div.numbers {
                label {
                    (t!(context, "web-booking-practitioner"))
                    input type="number" name="practitioner" min="1" required
                        value=(context.fields.text("practitioner"));
                }
                label { (t!(context, "web-ward-day")) input type="date" name="date" value=(date); }
            }
            p { button.main { (t!(context, "web-ward-show-2")) } }
        }
        (list)
    };
    context.page(t!(context, "web-ward-appointments-practitioner"), body)
}

async fn appointments(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    date: &str,
) -> Result<Markup, PageError> {
    let practitioner = parse_number::<1>(context.fields.text("practitioner"));
    let result = rpc!(
        context,
        Bookings.get_practitioner_day(GetPractitionerDayRequest {
            parent: facility.name.clone(),
            practitioner: practitioner.map_err(|error| context.invalid_input(&error))?,
            date: date.to_owned(),
            consistency: context.read_consistency(),
        })
    )?;
    let rows = result.bookings.iter().map(|commitment| {
        html! { p {
            strong { (datetime::format_hour(commitment.slot_start_time, &commitment.time_zone)) }
            " · "
            a href=(booking::url(commitment.id)) {
                (patients::booking_label(context, commitment, facility))
            } " · "
            (context.cell_text(labels::commitment_status(commitment.status)))
            @if commitment.modality != 0 {
                " · " (context.cell_text(schedules::modality(commitment.modality)))
            }
            @if commitment.stranded {
                " · " span.late { (t!(context, "web-booking-appointment-rescheduled")) }
            }
        } }
    });
    Ok(html! {
        (forms::counted_list(&t!(context, "web-ward-appointments-date", date = result.date), rows))
        @if result.slots == 0 { p { (t!(context, "web-ward-practitioner-no-shift-day")) } }
    })
}
