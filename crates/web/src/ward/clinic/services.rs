//! The facility's services: their hours, which require a doctor's order, and adding one.

use super::period::{Clinic, is_ward};
use super::timetable;
use crate::components::page::Page;
use crate::components::tabs::Tab;
use crate::components::{layout, service_form};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use i18n::t;
use maud::html;
use serde::Deserialize;
use wire::names::last_segment;

/// Lists the services that offer appointments, each as a link to its `page`.
pub fn links(clinic: &Clinic<'_>, page: &str) -> Card {
    let none = ui::empty_state(Icon::Time, t!(clinic.context, "web-clinic-no-services"), "");
    let link = |name| Item::link(clinic.service_label(name), with("service", name).to_url(page));
    match clinic.services().next() {
        Some(_) => Card::default().list(clinic.services().map(|service| link(&service.name))),
        None => Card::default().part(none),
    }
}

/// Renders the services beside their weekly timetable.
pub async fn list(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let timetable = ui::optional(timetable::card(&clinic, &clinic.schedules().await?));

    let add = Button::link(t!(context, "web-clinic-add-service"), "add-service").icon(Icon::Plus);
    let more = html! {
        (Button::link(t!(context, "web-clinic-practitioners"), "practitioners"))
        (Button::link(t!(context, "web-clinic-orders"), "orders"))
        (Button::link(t!(context, "web-clinic-absences"), "absences"))
        (Button::link(t!(context, "web-import-title"), "import?sheet=hours"))
    };
    Page::new(t!(context, "web-ward-consultation-schedule"))
        .layout("timetable")
        .subtitle(t!(context, "web-clinic-services-hint"))
        .actions(html! { (add) (ui::action_menu(context, "services-menu", more)) })
        .render(context, html! { div.split { (links(&clinic, "schedule")) (timetable) } })
}

/// Renders the forms that add a service or a ward, and handles them.
pub async fn add(context: &RequestContext<'_>) -> PageResult {
    let mut failure = None;
    if context.is_post() {
        match Box::pin(add_submitted(context)).await {
            Err(rejection) if !rejection.is_retryable() => failure = Some(rejection),
            result => return result,
        }
    }

    let facility = Clinic::fetch(context).await?.facility;
    let code = context.fields.text("added");
    let added = facility.services.iter().find(|service| last_segment(&service.name) == code);
    let body = html! {
        @if let Some(service) = added {
            @let schedule = with("service", &service.name).to_url("schedule");
            @let (_, board) = Tab::Beds.link(context);
            @let next = match is_ward(service) {
                true => Button::link(t!(context, "web-clinic-report-beds"), board),
                false => Button::link(t!(context, "web-clinic-publish-hours"), schedule),
            };
            (Notice::success(t!(context, "web-operator-service-added", code)).action(next.main()))
        }
        @if let Some(failure) = failure {
            (Notice::error(failure.message_with_label(context, t!(context, "web-clinic-code"))))
        }
        (service_form::render(context, "add-service", &Fields::default(), &facility))
    };
    context.page(t!(context, "web-clinic-add-service"), body)
}

async fn add_submitted(context: &RequestContext<'_>) -> PageResult {
    let record = service_form::submitted_service(context)?;
    let fields = with("added", &record.code);
    let parent = context.caller.facility.clone();
    let response = rpc_write!(
        context,
        Catalogue.add_facility_service(AddFacilityServiceRequest { parent, service: Some(record) })
    )?;
    layout::redirect(&fields.with("at", response.revision).to_url("add-service"))
}

/// Lists the services, each with the button that changes whether it requires an order.
pub async fn orders(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;

    let rows = clinic.services().map(|service| {
        let is_required = service.intake.is_some_and(|intake| intake.order_required());
        let tag = is_required.then(|| Tag::good(t!(context, "web-clinic-order-required")));
        let button = match is_required {
            true => Button::submit(t!(context, "web-clinic-order-lift")),
            false => Button::submit(t!(context, "web-clinic-order-require")).value("required", 1),
        };
        let form = button.post("orders", with("service", &service.name));
        Item::new(clinic.service_label(&service.name)).end(ui::optional(tag)).end(form)
    });
    let page = Page::new(t!(context, "web-clinic-orders"));
    page.subtitle(t!(context, "web-clinic-orders-hint")).render(context, Card::default().list(rows))
}

#[derive(Deserialize)]
struct OrderForm {
    service: String,
    required: Flag,
}

/// Sets whether a service requires an order, and keeps its other admission rules.
pub async fn require_order(context: &RequestContext<'_>) -> PageResult {
    let OrderForm { service, required } = context.form()?;
    let name = context.caller.facility.clone();
    let consistency = linearizable();
    let response = rpc!(context, Catalogue.get_facility(GetFacilityRequest { name, consistency }))?;
    let expected_revision = Some(response.revision);
    let all = response.facility.required("facility")?.services;

    let mut intake = all.iter().find(|it| it.name == service).ok_or(PageError::NotFound)?.intake;
    intake.get_or_insert_default().order_required = Some(required.is_set());
    let response = rpc_write!(
        context,
        Referrals.set_intake(SetIntakeRequest { name: service, intake, expected_revision })
    )?;
    layout::redirect(&with("at", response.revision).to_url("orders"))
}
