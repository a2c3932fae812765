//! The forms that add a ward, or a service with appointments, to a facility.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Field, Item, Tag};
use i18n::{Message, t};
use input::catalogue;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use output::Cell;
use output::tables::labels;
use serde::Deserialize;
use wire::v1;

#[derive(Deserialize)]
struct ClinicForm {
    specialty: i32,
    remote: Flag,
}

#[derive(Deserialize)]
struct WardForm {
    beds: String,
    area: i32,
    age: i32,
    isolation: Flag,
    ventilator: Flag,
}

/// Returns the service code in the submitted form.
pub fn submitted_code<'a>(context: &'a RequestContext<'_>) -> &'a str {
    context.fields.text("code").trim()
}

/// Parses the submitted form, which its field `form` names.
pub fn submitted_service(context: &RequestContext<'_>) -> Result<v1::ServiceRecord, PageError> {
    if context.fields.text("form") == "clinic" {
        let ClinicForm { specialty, remote } = context.form()?;
        return Ok(catalogue::clinic_record(submitted_code(context), specialty, remote.is_set()));
    }

    let form: WardForm = context.form()?;
    let Ok(beds @ 1..=BEDS_PER_SERVICE_MAX) = form.beds.trim().parse() else {
        let beds_per_service_max = BEDS_PER_SERVICE_MAX;
        let message = t!(context, "web-operator-number-beds-enter", beds_per_service_max);
        return Err(PageError::InvalidInput(message));
    };
    let bed = v1::BedType {
        area: form.area,
        age_group: form.age,
        isolation: form.isolation.is_set(),
        ventilator: form.ventilator.is_set(),
        ..Default::default()
    };
    Ok(catalogue::ward_record(submitted_code(context), bed, beds))
}

/// Renders both forms, which post the `hidden` fields to `action`, and the facility's services.
pub fn render(
    context: &RequestContext<'_>,
    action: &str,
    hidden: &Fields,
    facility: &v1::Facility,
) -> Markup {
    let is_operator = context.portal == Some(Portal::Operations);
    let form = |name: &str, title: Message, inputs: Markup| {
        let is_submitted = context.fields.text("form") == name;
        let code = Field::text("code", t!(context, "web-operator-code-lower-case"))
            .id(format!("{name}-code"))
            .value(if is_submitted { submitted_code(context) } else { "" });
        let content = html! { (code.required()) (inputs) };
        let form = ui::form(action, hidden.clone().with("form", name), content);
        ui::disclosure(&format!("new-{name}"), context.translate(title), is_submitted, form)
    };
    let can_close = is_operator && facility.status() == v1::FacilityStatus::Open;
    let rows = facility.services.iter().map(|it| row(context, it, can_close.then_some(hidden)));

    html! {
        (form("clinic", t!("web-operator-new-service-appointments"), clinic_inputs(context)))
        (form("ward", t!("web-operator-new-ward"), ward_inputs(context, is_operator)))
        (Card::new(t!(context, "web-operator-services")).counted_list(rows))
        @if !is_operator { p.soft { (t!(context, "web-clinic-operator-closes")) } }
    }
}

/// Returns a service's row. With `hidden` fields, it has the form that closes or reopens it.
fn row(context: &RequestContext<'_>, service: &v1::Service, hidden: Option<&Fields>) -> Item {
    let code = wire::names::last_segment(&service.name);
    let is_closed = service.status() == v1::ServiceStatus::Closed;

    Item::new(context.kind_label(service.kind)).meta(&[&code]).end(html! {
        @if is_closed { (Tag::warning(t!(context, "web-ward-closed"))) }
        @if let Some(fields) = hidden.map(|it| it.clone().with("service", code)) {
            @if is_closed {
                (Button::submit(t!(context, "web-operator-reopen-service", code))
                    .post("service-status", fields.with("reopen", 1)))
            } @else {
                (ui::action_menu(context, &format!("close-{code}"), html! {
                    p.pad.soft { (t!(context, "web-operator-close-service-hint")) } hr;
                    (Button::submit(t!(context, "web-operator-close-service", code))
                        .post("service-status", fields))
                }))
            }
        }
    })
}

fn ward_inputs(context: &RequestContext<'_>, is_operator: bool) -> Markup {
    let form = &context.fields;
    let areas = (1..).take_while(|area| v1::BedArea::try_from(*area).is_ok());
    let areas = areas.map(|area| (area, context.cell_title(labels::area(area))));
    let ages = (0..).take_while(|age| v1::AgeGroup::try_from(*age).is_ok()).map(|age_group| {
        match labels::attributes(&v1::BedType { age_group, ..Default::default() }) {
            none if none.is_empty() => (age_group, t!(context, "web-operator-all").to_owned()),
            attributes => (age_group, context.cell_title(Cell::List(attributes))),
        }
    });

    html! {
        (Field::input("number", "beds", t!(context, "web-operator-number-beds"))
            .min(1).max(BEDS_PER_SERVICE_MAX).required().value(form.text("beds")))
        (Field::select("area", t!(context, "web-operator-area"), areas).value(form.text("area")))
        (Field::select("age", t!(context, "web-operator-age-group"), ages).value(form.text("age")))
        (ui::checkbox("isolation", t!(context, "web-operator-isolation"), form.has("isolation")))
        (ui::checkbox("ventilator", t!(context, "web-operator-ventilator"), form.has("ventilator")))
        @if is_operator { p.soft { (t!(context, "web-operator-beds-offered-once-ward")) } }
        @else { p.soft { (t!(context, "web-clinic-operator-confirms")) } }
        (ui::action_bar(Button::submit(t!(context, "web-operator-add-ward")).main()))
    }
}

fn clinic_inputs(context: &RequestContext<'_>) -> Markup {
    let all = (1..).take_while(|number| v1::Specialty::try_from(*number).is_ok());
    let specialties = all.map(|number| (number, context.cell_title(labels::specialty(number))));

    html! {
        (Field::select("specialty", t!(context, "web-operator-specialty"), specialties)
            .value(context.fields.text("specialty")))
        (ui::checkbox("remote", t!(context, "web-operator-remote"), context.fields.has("remote")))
        p.soft { (t!(context, "web-operator-appointments-once-facility")) }
        (ui::action_bar(Button::submit(t!(context, "web-operator-add-service-2")).main()))
    }
}
