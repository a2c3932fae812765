//! Booking a series from a slot's panel.

use super::{Agenda, Panel};
use crate::components::booking::series;
use crate::patient::PatientPicker;
use crate::request::cases::Case;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Button, Card, Facts, Icon, Notice};
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Whether the form asks to repeat the visit.
pub(super) fn is_requested(agenda: &Agenda<'_>) -> bool {
    series::FIELDS.iter().any(|name| agenda.context.fields.has(name))
}

/// Renders the fields under a fold.
pub(super) fn fold(agenda: &Agenda<'_>) -> Html {
    let context = agenda.context;
    let content =
        html! { (series::inputs(context, false)) small { (t!(context, "web-series-hint")) } };
    ui::disclosure("repeat", t!(context, "web-series-repeat"), is_requested(agenda), content)
}

/// Books the series that starts in `slot`, and lists its visits. Its first visit gets `summary`.
pub(super) async fn book(
    agenda: &Agenda<'_>,
    slot: &v1::Slot,
    summary: Option<v1::CaseSummary>,
    options: v1::VisitOptions,
) -> Result<Panel, PageError> {
    let context = agenda.context;
    if !context.fields.has("count") {
        return Err(context.input_error(t!("web-series-needs-count")));
    }
    let person = PatientPicker::chosen(context)?;
    let booked = series::book(context, slot.name.clone(), person, options).await?;
    let first = booked.visits.iter().find(|it| !it.booking.is_empty()).required("visits")?;

    // The series stands even if its note is rejected.
    let mut note_error = None;
    if summary.is_some() {
        let name = first.booking.clone();
        let request_id = context.request_id(2)?;
        let stored = rpc!(
            context,
            Details.put_case_summary(PutCaseSummaryRequest { name, summary, request_id })
        );
        note_error =
            stored.err().map(|it| it.message_with_label(context, t!(context, "web-agenda-note")));
    }

    let rows = booked.visits.iter().map(|it| series::row(context, it, &booked.time_zone));
    let patients = context.fetch_patients(vec![&first.booking]).await;
    let undo = agenda.fields().with("id", first.booking.id()).with("step", "cancel-series");
    let back = Case::from_request(context).and_then(|case| case.consultation_url());
    let content = html! {
        (ui::undo(context, series::title(context, &booked.visits), "visit", undo))
        (ui::optional(note_error.map(Notice::warning)))
        (Card::default().list(rows.collect::<Result<Vec<_>, _>>()?))
        @if let Some(url) = back {
            @let link = Button::link(t!(context, "web-consulting-return"), url);
            (ui::action_bar(link.icon(Icon::Back).main()))
        }
    };

    let host = agenda.clinic.host_label(slot.practitioner, &slot.service);
    let facts = Facts::default().with(t!(context, "web-agenda-with"), host);
    Ok(Panel::Form(agenda.drawer(context.patient_name(&patients, &first.booking), facts, content)))
}
