//! Lists a facility's services, and adds, closes or reopens one.

use super::bed_requests;
use crate::components::page::Page;
use crate::components::service_form::{Kind, submitted_service};
use crate::components::{layout, places};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::request::undo::undo_closure;
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Tag};
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use input::catalogue::{self, ServiceConflict};
use input::values;
use maud::{Html, html};
use serde::Deserialize;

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
    let Some(clues) = &form.clues else { return search_page(context, None).await };
    let facility = match fetch_facility(context, clues).await {
        Ok(facility) => facility,
        Err(failure) if failure.is_retryable() || context.is_post() => return Err(failure),
        Err(failure) => return search_page(context, Some(failure.message(context))).await,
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

    let services = render_services(context, &facility);
    Page::new(t!(context, "web-operator-add-service"))
        .subtitle(places::facility_label(&facility))
        .render(context, html! { (ui::optional(notice)) (services) })
}

/// Renders the forms that add a service, and the facility's services.
fn render_services(context: &RequestContext<'_>, facility: &v1::Facility) -> Html {
    let hidden = context.fields.only(&["clues"]);
    let can_close = facility.status() == v1::FacilityStatus::Open;
    let rows = facility.services.iter().map(|it| row(context, it, can_close.then_some(&hidden)));

    html! {
        @for kind in [Kind::Clinic, Kind::Ward] {
            @let is_open = context.fields.text("form") == kind.name();
            @let form = kind.form(context, "services", &hidden);
            (ui::disclosure(&format!("new-{}", kind.name()), kind.title(context), is_open, form))
        }
        (Card::new(t!(context, "web-operator-services")).counted_list(rows))
    }
}

/// Returns a service's row. With `hidden` fields, it has the form that closes or reopens it.
fn row(context: &RequestContext<'_>, service: &v1::Service, hidden: Option<&Fields>) -> Item {
    let code = service.name.code();
    let is_closed = service.status() == v1::ServiceStatus::Closed;

    Item::new(context.kind_label(service.kind)).meta(&[&code]).end(html! {
        @if is_closed { (Tag::warning(t!(context, "web-ward-closed"))) }
        @if let Some(fields) = hidden.map(|it| it.clone().with("service", code)) {
            @if is_closed {
                (Button::submit(t!(context, "web-operator-reopen-service", code))
                    .post("service-status", fields.with("reopen", 1)))
            } @else {
                (ui::action_menu(context, &format!("close-{code}"), html! {
                    p.pad.soft { (t!(context, "change-close-service-hint")) } hr;
                    (Button::submit(t!(context, "web-operator-close-service", code))
                        .post("service-status", fields))
                }))
            }
        }
    })
}

async fn fetch_facility(
    context: &RequestContext<'_>,
    clues: &str,
) -> Result<v1::Facility, PageError> {
    let clues = values::parse_clues(clues.trim()).map_err(|error| context.invalid_input(&error))?;
    let name = Name::Facility(clues.as_str()).to_string();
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
        let name = Name::Service { clues: facility.name.clues(), code }.to_string();
        if form.reopen.is_set() {
            undo_closure(context, &name).await?;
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
        let message = match conflict {
            ServiceConflict::Closed => t!(context, "web-operator-service-is-closed"),
            ServiceConflict::WardExists => t!(context, "web-operator-ward-exists"),
        };
        return Err(PageError::InvalidInput(message.to_owned()));
    }

    let next = next.with("added", &service.code);
    let parent = facility.name.clone();
    let service = Some(service);
    rpc_write!(
        context,
        Catalogue.add_facility_service(AddFacilityServiceRequest { parent, service })
    )?;
    Ok(next)
}

fn describe_change(
    context: &RequestContext<'_>,
    form: &Form,
    facility: &v1::Facility,
) -> Option<String> {
    let code = form.added.as_ref().or(form.service.as_ref())?;
    let service = facility.services.iter().find(|it| it.name.code() == code)?;

    Some(match service.status() {
        _ if form.added.is_some() => t!(context, "web-operator-service-added", code),
        v1::ServiceStatus::Closed => t!(context, "web-operator-service-closed", code),
        _ => t!(context, "web-operator-service-reopened", code),
    })
}

async fn search_page(context: &RequestContext<'_>, error: Option<String>) -> PageResult {
    let requests = Box::pin(bed_requests::render(context)).await?;
    let clues = Field::text("clues", t!(context, "web-operator-facility-clues"))
        .hint(t!(context, "web-operator-five-letters-six-digits"))
        .value(context.fields.text("clues"))
        .error(error)
        .autofocus(true)
        .button(Button::submit(t!(context, "web-operator-open")).main());
    let search = ui::panel(ui::filter_form("services", &Fields::default(), clues));

    Page::new(t!(context, "web-operator-add-service"))
        .actions(Button::link(t!(context, "web-import-title"), "import").icon(Icon::Document))
        .render(context, html! { (search) (requests) })
}
