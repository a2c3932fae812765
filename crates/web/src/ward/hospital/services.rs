//! The facility's clinics, and adding, closing and reopening a clinic or a ward.

use super::{Hospital, describe_failure, fetch_facility, redirect_saved};
use crate::components::{layout, service_form};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag, with};
use crate::request::undo::undo_closure;
use crate::ui::{self, Button, Card, Icon, Notice, Table};
use crate::ward::clinic::practitioners;
use crate::ward::is_ward;
use api::Order as _;
use api::names::{Name, NameField};
use api::v1;
use calendar::DAY_MINUTES;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

pub(super) const ADD_WARD_URL: &str = "add-service?form=ward";

pub(super) fn schedule_url(service: &str) -> String {
    with("service", service).to_url("schedule")
}

pub(super) fn status_url(service: &str) -> String {
    with("service", service).to_url("service-status")
}

pub(super) fn card(hospital: &Hospital<'_>) -> Card {
    let context = hospital.clinic.context;
    let title = t!(context, "web-hospital-clinics");
    let add = Button::link(t!(context, "web-hospital-add-clinic"), "add-service").quiet();
    let card = Card::new(title).id("clinics").aside(add);
    let closed = closed_links(hospital, false);
    if hospital.clinic.services().next().is_none() {
        let empty = ui::empty_state(Icon::Time, t!(context, "web-clinic-no-services"), "");
        return card.part(empty).part(closed);
    }

    let headings = [
        t!(context, "web-operator-specialty"),
        t!(context, "web-hospital-doctors"),
        t!(context, "web-hospital-weekly-visits"),
    ];
    let mut all: Vec<_> = hospital.clinic.services().collect();
    all.order_by_key(|service| hospital.clinic.service_label(&service.name));
    let rows = html! { @for service in all { (row(hospital, service)) } };
    let doctors = Button::link(t!(context, "web-clinic-practitioners"), "practitioners");
    let table = Table::new(t!(context, "web-ward-consultation-schedule"), &headings, rows);
    card.part(table).foot(doctors.quiet()).part(closed)
}

fn row(hospital: &Hospital<'_>, service: &v1::Service) -> Html {
    let clinic = &hospital.clinic;
    let context = clinic.context;
    let today = clinic.today.to_string();
    let schedule = hospital.schedules.iter().find(|it| it.service == service.name);
    let shifts = schedule.into_iter().flat_map(|schedule| &schedule.shifts);
    let unfinished = shifts.filter(|shift| shift.last_date.is_empty() || shift.last_date >= today);
    // A schedule that has yet to start is counted as of its first day.
    let day = unfinished.clone().map(|shift| (&shift.first_date).max(&today)).min();
    let current = unfinished.filter(|shift| Some(&shift.first_date) <= day);
    let visits: u32 = current.map(weekly_visits).sum();

    html! { tr {
        th scope="row" {
            a href=(schedule_url(&service.name)) { (clinic.service_label(&service.name)) }
        }
        @if let Some(schedule) = schedule {
            @let doctors = practitioners::scheduled(std::slice::from_ref(schedule)).len();
            td { @if doctors > 0 { (doctors) } @else { "–" } }
            td { (context.format_count(visits)) }
        } @else {
            td.soft colspan="2" { (t!(context, "web-hospital-no-schedule")) }
        }
    } }
}

/// Returns the appointments that a shift offers in an average week.
fn weekly_visits(shift: &v1::Shift) -> u32 {
    let overnight = if shift.until_minute > shift.from_minute { 0 } else { DAY_MINUTES };
    let minutes = shift.until_minute + u32::from(overnight) - shift.from_minute;
    let slots =
        (minutes + shift.buffer_minutes) / (shift.slot_minutes + shift.buffer_minutes).max(1);
    let visits = slots * shift.capacity.max(1) * shift.weekdays.len() as u32;

    let weeks_per_year = match shift.month_weeks.len() as u32 {
        0 => 52,
        per_month => (12 * per_month).min(52),
    };
    (visits * weeks_per_year).div_ceil(52 * shift.every_weeks.max(1))
}

/// Renders the links that reopen the closed wards, or the closed clinics.
pub(super) fn closed_links(hospital: &Hospital<'_>, of_wards: bool) -> Html {
    let context = hospital.clinic.context;
    let is_listed =
        |it: &&v1::Service| it.status() == v1::ServiceStatus::Closed && is_ward(it) == of_wards;
    let closed: Vec<_> = hospital.clinic.facility.services.iter().filter(is_listed).collect();

    html! { @if !closed.is_empty() { div.foot.chips { @for service in closed {
        @let code = hospital.clinic.service_label(&service.name);
        @let label = t!(context, "web-operator-reopen-service", code);
        (Button::link(label, status_url(&service.name)).quiet())
    } } } }
}

/// Renders the form that adds a clinic or a ward, and handles it.
pub async fn add(context: &RequestContext<'_>) -> PageResult {
    let mut error = None;
    if context.is_post() {
        match Box::pin(add_submitted(context)).await {
            Err(failure) if !failure.is_retryable() => {
                error = Some(describe_failure(context, &failure, t!(context, "web-clinic-code")));
            }
            result => return result,
        }
    }

    let kind = match context.fields.text("form") {
        "ward" => service_form::Kind::Ward,
        _ => service_form::Kind::Clinic,
    };
    let content = html! {
        (ui::optional(error.map(Notice::error)))
        (kind.form(context, "add-service", &Fields::default()))
    };
    Box::pin(Hospital::fetch(context)).await?.render_with_form(kind.title(context), content)
}

/// Adds the service. A clinic's next step is its first shift.
async fn add_submitted(context: &RequestContext<'_>) -> PageResult {
    let record = service_form::submitted_service(context)?;
    let parent = context.caller.facility.clone();
    let schedule =
        schedule_url(&Name::Service { clues: parent.clues(), code: &record.code }.to_string());
    let has_beds = record.beds.is_some();

    rpc_write!(
        context,
        Catalogue.add_facility_service(AddFacilityServiceRequest { parent, service: Some(record) })
    )?;
    if has_beds { redirect_saved() } else { layout::redirect(&schedule) }
}

#[derive(Deserialize)]
struct StatusForm {
    service: String,
    reopen: Flag,
}

/// Asks whether to close or reopen a service, and does so.
pub async fn status(context: &RequestContext<'_>) -> PageResult {
    let form: StatusForm = context.form()?;
    let mut error = None;
    if context.is_post() {
        match Box::pin(set_status(context, &form)).await {
            Ok(_) => return redirect_saved(),
            Err(failure) if failure.is_retryable() => return Err(failure),
            Err(failure) => error = Some(Notice::error(failure.message(context))),
        }
    }

    let hospital = Box::pin(Hospital::fetch(context)).await?;
    let service = hospital
        .clinic
        .facility
        .services
        .iter()
        .find(|it| it.name == form.service)
        .ok_or(PageError::NotFound)?;
    let code = hospital.clinic.service_label(&service.name);
    let content = html! {
        (ui::optional(error))
        @if service.status() == v1::ServiceStatus::Closed {
            @let reopen = Button::submit(t!(context, "web-operator-reopen-service", code));
            p { (t!(context, "change-reopen-hint")) }
            (ui::action_bar(reopen.value("reopen", 1).main()))
        } @else {
            @if is_ward(service) {
                p { (t!(context, "web-hospital-close-ward-hint")) }
                a href="status" { (t!(context, "web-hospital-suspend-instead")) }
            } @else {
                p { (t!(context, "change-close-service-hint")) }
            }
            (ui::action_bar(Button::submit(t!(context, "web-hospital-close")).danger()))
        }
    };
    hospital.render_with_form(
        &code,
        ui::form("service-status", with("service", &service.name), content),
    )
}

async fn set_status(
    context: &RequestContext<'_>,
    form: &StatusForm,
) -> Result<v1::ChangeResponse, PageError> {
    let name = form.service.clone();
    if form.reopen.is_set() {
        undo_closure(context, &name).await?;
        rpc_write!(
            context,
            Catalogue.reopen_facility_service(ReopenFacilityServiceRequest { name })
        )
    } else {
        rpc_write!(context, Catalogue.close_facility_service(CloseFacilityServiceRequest { name }))
    }
}

#[derive(Deserialize)]
struct OrderForm {
    service: String,
    required: Flag,
}

/// Sets whether a service requires an order, and keeps its other admission rules.
pub async fn require_order(context: &RequestContext<'_>) -> PageResult {
    let OrderForm { service: name, required } = context.form()?;
    let (facility, revision) = fetch_facility(context, linearizable()).await?;
    let service = facility.services.iter().find(|it| it.name == name).ok_or(PageError::NotFound)?;

    let mut intake = service.intake;
    intake.get_or_insert_default().order_required = Some(required.is_set());
    let expected_revision = Some(revision);
    rpc_write!(
        context,
        Referrals.set_intake(SetIntakeRequest { name, intake, expected_revision })
    )?;
    layout::redirect(&schedule_url(&service.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weekly_visits_follow_breaks_nights_and_skipped_weeks() {
        let mornings = || v1::Shift {
            weekdays: vec![1, 2],
            from_minute: 480,
            until_minute: 600,
            slot_minutes: 30,
            ..Default::default()
        };
        for (shift, visits) in [
            (mornings(), 8),
            (v1::Shift { buffer_minutes: 15, capacity: 2, ..mornings() }, 12),
            (v1::Shift { from_minute: 1_380, until_minute: 60, ..mornings() }, 8),
            (v1::Shift { every_weeks: 2, ..mornings() }, 4),
            (v1::Shift { month_weeks: vec![1], ..mornings() }, 2),
        ] {
            assert_eq!(weekly_visits(&shift), visits, "{shift:?}");
        }
    }
}
