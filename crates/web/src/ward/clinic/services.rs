//! The facility's services and their hours, and adding a service or a ward.

use super::period::{Clinic, is_ward};
use super::timetable;
use crate::components::tabs::Tab;
use crate::components::{forms, layout, service_form};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use i18n::t;
use maud::html;
use wire::names::last_segment;

/// Lists the services that offer appointments, followed by their weekly timetable.
pub async fn list(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let schedules = clinic.schedules(context).await?;
    let links = clinic.services().map(|service| {
        let url = with("service", &service.name).to_url("schedule");
        (clinic.service_label(context, &service.name), url)
    });
    let body = html! {
        @if clinic.services().next().is_none() { p { (t!(context, "web-clinic-no-services")) } }
        @else {
            p.hint { (t!(context, "web-clinic-services-hint")) }
            div.services { (forms::link_list(links)) }
        }
        (timetable::render(context, &clinic, &schedules))
        div.actions {
            a.button href="practitioners" { (t!(context, "web-clinic-practitioners")) }
            a.button href="orders" { (t!(context, "web-clinic-orders")) }
            a.button href="absences" { (t!(context, "web-clinic-absences")) }
            a.button href="add-service" { (t!(context, "web-clinic-add-service")) }
            a.button href="import?sheet=hours" { (t!(context, "web-import-title")) }
        }
    };
    context.page(t!(context, "web-ward-consultation-schedule"), body)
}

/// Renders the forms that add a service or a ward.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    render_form(context, None).await
}

/// Adds the service that the submitted form describes.
pub async fn add(context: &RequestContext<'_>) -> PageResult {
    match Box::pin(add_service_from_form(context)).await {
        Err(failure) if !failure.is_retryable() => render_form(context, Some(&failure)).await,
        result => result,
    }
}

async fn add_service_from_form(context: &RequestContext<'_>) -> PageResult {
    let record = service_form::submitted_service(context)?;
    let fields = with("added", &record.code);
    let parent = context.caller.facility.clone();
    let service = Some(record);
    let response = rpc_write!(
        context,
        Catalogue.add_facility_service(AddFacilityServiceRequest { parent, service })
    )?;
    layout::redirect(&fields.with("at", response.revision).to_url("add-service"))
}

async fn render_form(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let facility = Clinic::fetch(context).await?.facility;
    let code = context.fields.text("added");
    let added = facility.services.iter().find(|service| last_segment(&service.name) == code);
    let body = html! {
        @if let Some(failure) = failure {
            @if failure.rejected_field().is_some_and(|field| field.ends_with("code")) {
                (forms::alert(&failure.message_with_label(context, t!(context, "web-clinic-code"))))
            } @else { (forms::alert(&failure.message(context))) }
        }
        @if let Some(service) = added {
            (forms::success(&t!(context, "web-operator-service-added", code)))
            p { @if is_ward(service) {
                @let (_, board) = Tab::Beds.link(context);
                a.button.main href=(board) { (t!(context, "web-clinic-report-beds")) }
            } @else {
                a.button.main href=(with("service", &service.name).to_url("schedule")) {
                    (t!(context, "web-clinic-publish-hours"))
                }
            } }
        }
        (service_form::render(context, "add-service", &Fields::default(), &facility))
    };
    context.page(t!(context, "web-clinic-add-service"), body)
}
