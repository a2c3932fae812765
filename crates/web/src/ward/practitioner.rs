//! One practitioner's appointments on one day, in all services of the facility.

use super::patients;
use crate::components::{booking, forms, when};
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use i18n::t;
use input::shifts::number;
use maud::{Markup, html};
use output::tables::{schedules, words};
use wire::v1;

/// Renders the selection form and the appointments of `practitioner` on `date`.
pub async fn day(visit: &Visit<'_>) -> Answer {
    let here = visit.facility(&visit.caller.facility).await?;
    let today = when::zone(&here.time_zone).local(visit.now).date.to_string();
    let date = if visit.fields.has("date") { visit.fields.text("date") } else { &today };
    let mut list = html! {};
    if visit.fields.has("practitioner") {
        let found = appointments(visit, &here, date).await;
        list = found.unwrap_or_else(|failure| forms::alarm(&failure.told(visit)));
    }
    let body = html! {
        form.screen action="practitioner" {
            div.numbers {
                label {
                    (t!(visit, "web-booking-practitioner"))
                    input type="number" name="practitioner" min="1" required
                        value=(visit.fields.text("practitioner"));
                }
                label { (t!(visit, "web-ward-day")) input type="date" name="date" value=(date); }
            }
            p { button.main { (t!(visit, "web-ward-show-2")) } }
        }
        (list)
    };
    visit.page(t!(visit, "web-ward-practitioner-day"), body)
}

async fn appointments(
    visit: &Visit<'_>,
    here: &v1::Facility,
    date: &str,
) -> Result<Markup, Failure> {
    let practitioner = number::<1>(visit.fields.text("practitioner"));
    let found = ask!(
        visit,
        Bookings.get_practitioner_day(GetPractitionerDayRequest {
            parent: here.name.clone(),
            practitioner: practitioner.map_err(|error| visit.unread(&error))?,
            date: date.to_owned(),
            consistency: visit.fresh(),
        })
    )?;
    let rows = found.bookings.iter().map(|one| {
        html! { p {
            strong { (when::hour(one.slot_start_time, &one.time_zone)) } " · "
            a href=(booking::address(one.id)) { (patients::named(visit, one, here)) } " · "
            (visit.word(words::commitment_status(one.status)))
            @if one.modality != 0 { " · " (visit.word(schedules::modality(one.modality))) }
            @if one.stranded { " · " span.late { (t!(visit, "web-booking-appointment-moved")) } }
        } }
    });
    Ok(html! {
        (forms::counted(&t!(visit, "web-ward-appointments-date", date = found.date), rows))
        @if found.slots == 0 { p { (t!(visit, "web-ward-practitioner-no-shift-day")) } }
    })
}
