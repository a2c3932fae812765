//! The visits of series that could not be booked when their days opened.

use super::period::Clinic;
use crate::components::booking::series;
use crate::components::page::Page;
use crate::components::{layout, patients};
use crate::limits::ROWS_MAX;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon};
use api::names::{Name, NameField};
use i18n::t;
use maud::{Html, html};
use prost_types::Timestamp;
use uuid::Uuid;

const PAGE: &str = "series-visits";

/// Renders the link to the page, if it has any visits.
pub async fn render_alert(context: &RequestContext<'_>) -> Html {
    let found = series::fetch_pending(context, None).await;
    let all = context.optional(t!("web-series-unavailable"), found);
    let count = all.iter().flatten().flat_map(|it| &it.visits).filter(|it| !it.pending).count();

    html! { div.chips id="unbooked" data-live { @if count > 0 {
        (Button::link(t!(context, "web-series-unbooked-count", count), PAGE).icon(Icon::Warning))
    } } }
}

/// Lists the visits by patient.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let mut cards = Vec::new();
    for pending in series::fetch_pending(context, None).await?.iter().take(ROWS_MAX) {
        let person = Uuid::from_slice(&pending.person).ok().required("person")?;
        let mut rows = Vec::new();
        for visit in pending.visits.iter().filter(|it| !it.pending) {
            let start = visit.start_time.required("start_time")?;
            let find = with("person", person)
                .with("date", clinic.date_of(start))
                .with("service", pending.service.code());
            let remove = with("series", pending.series.id()).with("start", start.seconds);
            let row = series::row(context, visit, &pending.time_zone)?
                .end(Button::submit(t!(context, "web-agenda-other-time")).post("book-again", find))
                .end(Button::submit(t!(context, "web-series-remove")).quiet().post(PAGE, remove));
            rows.push(row);
        }

        let patient = context.fetch_patient(&pending.person).await?;
        let name = patient
            .as_ref()
            .map_or(t!(context, "web-patient-no-name"), |it| patients::name(context, it));
        let phone =
            ui::optional(patient.as_ref().map(|it| ui::telephone(&patients::phone(context, it))));
        let host = clinic.host_label(pending.practitioner, &pending.service);
        cards.push(Card::new(name).aside(ui::meta(&[&phone, &host])).list(rows));
    }

    let body = html! {
        @if cards.is_empty() {
            (ui::panel(ui::empty_state(Icon::Ok, t!(context, "web-series-all-booked"), "")))
        }
        @for card in cards { (card) }
    };
    Page::new(t!(context, "web-series-unbooked"))
        .subtitle(t!(context, "web-series-unbooked-hint"))
        .back("day")
        .render(context, body)
}

/// Gives up the visit in the `start` field or, without it, all of a series' visits without a slot.
pub async fn cancel(context: &RequestContext<'_>) -> PageResult {
    let series = Name::Booking(context.required_field("series")?).to_string();
    let start = context.fields.has("start").then(|| context.required_field("start")).transpose()?;
    let start_time = start.map(|seconds| Timestamp { seconds, nanos: 0 });
    rpc_write!(
        context,
        Clinics.cancel_pending_visits(CancelPendingVisitsRequest { series, start_time })
    )?;

    layout::redirect(&match Case::from_request(context) {
        Some(case) => case.consultation_url().unwrap_or_else(|| case.query().to_url("patient")),
        None => PAGE.to_owned(),
    })
}
