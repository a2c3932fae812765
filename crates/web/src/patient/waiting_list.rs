//! The form with which staff put a patient on a waiting list, or change their entry.

use super::require_case;
use crate::components::booking::waiting;
use crate::components::page::Page;
use crate::components::{layout, patients, places};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::ui::{self, Button, Field, Notice};
use i18n::t;
use maud::html;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case = require_case(context)?;
    let person = case.person();
    let back = case.query().to_url("patient");
    let service = context.fields.text("service");

    let mut values = context.fields.clone();
    let mut failure = None;
    if context.is_post() {
        match waiting::submit(context, person.clone()).await {
            Ok(()) => return layout::redirect(&back),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => failure = Some(Notice::error(error.message(context))),
        }
    } else if !service.is_empty() {
        values =
            waiting::initial_values(waiting::fetch_entry(context, service, &person).await?, None);
    }

    let is_waiting = values.has("first_date");
    let facility =
        context.facility(if is_waiting { service } else { &context.caller.facility }).await?;
    let patient = context.fetch_patient(&person).await?;

    let services = places::clinics(&facility).filter(|it| !is_waiting || it.name == service);
    let services = services.map(|it| (&it.name, context.service_label(&facility, &it.name)));
    let content = ui::panel(html! {
        (ui::optional(failure))
        (Field::select("service", t!(context, "web-patient-service"), services).value(service))
        (waiting::inputs(context, &values))
        (ui::action_bar(html! {
            (Button::submit(t!(context, "web-ward-save")).value("join", 1).main())
            @if is_waiting { (Button::submit(t!(context, "web-patient-wait-leave"))) }
        }))
    });
    Page::new(t!(context, "web-patient-wait-list"))
        .subtitle(patients::banner(context, &case, patient.as_ref()).name)
        .back(back)
        .render(context, ui::form("waiting-list", case.query(), content))
}
