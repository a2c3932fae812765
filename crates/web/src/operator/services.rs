//! Lists a facility's services, and adds, closes or reopens one.

use crate::components::page::Page;
use crate::components::service_form::{self, submitted_code, submitted_service};
use crate::components::{layout, places};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Field, Icon, Notice};
use i18n::t;
use input::{catalogue, values};
use maud::html;
use serde::Deserialize;
use wire::names::last_segment;
use wire::v1;

#[derive(Deserialize)]
struct Form {
    clues: Option<String>,
    /// The code of the service that is closed or reopened.
    service: Option<String>,
    reopen: Flag,
    /// The code of the service that has just been added.
    added: Option<String>,
}

/// Renders a facility's services, or asks for the facility. A POST changes one of them.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: Form = context.form()?;
    let Some(clues) = &form.clues else { return search_page(context, None) };
    let facility = match fetch_facility(context, clues).await {
        Ok(facility) => facility,
        Err(failure) if failure.is_retryable() || context.is_post() => return Err(failure),
        Err(failure) => return search_page(context, Some(failure.message(context))),
    };

    let notice = if context.is_post() {
        match apply(context, &form, &facility).await {
            Ok(next) => return layout::redirect(&next.to_url("services")),
            Err(failure) if failure.is_retryable() => return Err(failure),
            Err(failure) => Some(Notice::error(failure.message(context))),
        }
    } else {
        describe_change(context, &form, &facility).map(Notice::success)
    };

    let services =
        service_form::render(context, "services", &context.fields.only(&["clues"]), &facility);
    Page::new(t!(context, "web-operator-add-service"))
        .subtitle(places::facility_label(&facility))
        .render(context, html! { (ui::optional(notice)) (services) })
}

async fn fetch_facility(
    context: &RequestContext<'_>,
    clues: &str,
) -> Result<v1::Facility, PageError> {
    let clues = values::parse_clues(clues.trim()).map_err(|error| context.invalid_input(&error))?;
    let name = format!("facilities/{clues}");
    let consistency = linearizable();

    let found = rpc!(context, Catalogue.get_facility(GetFacilityRequest { name, consistency }))?;
    found.facility.required("facility")
}

/// Applies the submitted form, and returns the fields of the next page.
async fn apply(
    context: &RequestContext<'_>,
    form: &Form,
    facility: &v1::Facility,
) -> Result<Fields, PageError> {
    let next = context.fields.only(&["clues", "service"]);
    if let Some(code) = &form.service {
        let name = format!("{}/services/{code}", facility.name);
        if form.reopen.is_set() {
            rpc_write!(
                context,
                Catalogue.reopen_facility_service(ReopenFacilityServiceRequest { name })
            )?;
        } else {
            rpc_write!(
                context,
                Catalogue.close_facility_service(CloseFacilityServiceRequest { name })
            )?;
        }
        return Ok(next);
    }

    let service = submitted_service(context)?;
    let is_ward = service.beds.is_some();
    if let Some(conflict) = catalogue::service_conflict(facility, &service.code, is_ward) {
        return Err(PageError::InvalidInput(conflict.into_language(context.language)));
    }

    let parent = facility.name.clone();
    let service = Some(service);
    rpc_write!(
        context,
        Catalogue.add_facility_service(AddFacilityServiceRequest { parent, service })
    )?;
    Ok(next.with("added", submitted_code(context)))
}

fn describe_change(
    context: &RequestContext<'_>,
    form: &Form,
    facility: &v1::Facility,
) -> Option<String> {
    let code = form.added.as_ref().or(form.service.as_ref())?;
    let service = facility.services.iter().find(|it| last_segment(&it.name) == code)?;

    Some(match service.status() {
        _ if form.added.is_some() => t!(context, "web-operator-service-added", code),
        v1::ServiceStatus::Closed => t!(context, "web-operator-service-closed", code),
        _ => t!(context, "web-operator-service-reopened", code),
    })
}

fn search_page(context: &RequestContext<'_>, error: Option<String>) -> PageResult {
    let clues = Field::text("clues", t!(context, "web-operator-facility-clues"))
        .hint(t!(context, "web-operator-five-letters-six-digits"))
        .value(context.fields.text("clues"))
        .error(error)
        .autofocus(true)
        .button(Button::submit(t!(context, "web-operator-open")).main());

    Page::new(t!(context, "web-operator-add-service"))
        .actions(Button::link(t!(context, "web-import-title"), "import").icon(Icon::Document))
        .render(context, ui::panel(ui::filter_form("services", &Fields::default(), clues)))
}
