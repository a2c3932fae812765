//! The selected case, and who has it.

use super::CONSOLE_PAGE;
use super::night::{Case, scope};
use crate::components::patients::{PatientsByCase, headline, whole_reason};
use crate::components::{datetime, layout};
use crate::referrals::assignment::{assignment, case_url, has_case, is_assigned_to_user};
use crate::referrals::page::PortalParts;
use crate::referrals::{self, coordination};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use crate::transfers;
use crate::ui::{self, Button, Facts, Icon};
use api::convert::acknowledgement::awaited;
use api::names::Name;
use api::v1::regulated_case::Status;
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::{labels, pathways};
use serde::Deserialize;

const ASSIGN_PAGE: &str = "regulation-assign";

/// Names a case by its patient's wristband, or their sex and age, or else by its number.
pub fn title(context: &RequestContext<'_>, case: &Case, patients: &PatientsByCase) -> String {
    let is_known = |it: &&v1::CaseSummary| it.age_years.is_some() || it.sex != 0;
    let wristband = &case.referral.wristband;
    match patients.summary(&case.referral.name).filter(is_known) {
        _ if !wristband.is_empty() => format!("{} {wristband}", t!(context, "incident-wristband")),
        Some(summary) => headline(context, Some(summary)),
        None => t!(context, "web-desk-referral-id", id = case.referral.id),
    }
}

/// Returns the URL that selects a case, and keeps the filter.
pub fn select_url(context: &RequestContext<'_>, case: &Case) -> String {
    list_fields(context).with("id", case.referral.id).to_url(CONSOLE_PAGE)
}

fn list_fields(context: &RequestContext<'_>) -> Fields {
    scope(context).with("show", context.fields.text("show"))
}

fn needs_destination(case: &Case) -> bool {
    use Status::{DestinationInDoubt, NoDestination, Offered};
    matches!(case.details.status(), NoDestination | Offered | DestinationInDoubt)
}

fn redirect_url(id: u64) -> String {
    with("id", id).to_url("regulation-redirect")
}

/// Renders a row's one button. Screen readers add the case's `title` to it.
pub fn next_action(context: &RequestContext<'_>, case: &Case, title: &str) -> Html {
    let label = |text: &str| html! { (text) span.sr { " " (title) } };
    let id = case.referral.id;
    let is_free = assignment(&case.referral)
        .is_none_or(|it| !it.accepted && is_assigned_to_user(context, it));

    if is_free && context.is_regulator() {
        let button = Button::submit(label(t!(context, "web-regulation-take")));
        return assign_form(context, case, button, context.caller.author);
    }
    let (text, url) = match case.details.status() {
        status if status == Status::InTransit || !has_case(context, &case.referral) => {
            (t!(context, "web-regulation-view"), select_url(context, case))
        }
        _ if needs_destination(case) => (t!(context, "web-regulation-search"), redirect_url(id)),
        _ => (t!(context, "web-regulation-call"), coordination::call_url(id)),
    };
    Button::link(label(text), url).to_html()
}

/// Renders the form that gives a case to `regulator`, as long as nobody has changed who has it.
fn assign_form(
    context: &RequestContext<'_>,
    case: &Case,
    button: Button,
    regulator: Option<v1::Author>,
) -> Html {
    let current = assignment(&case.referral).and_then(|it| it.regulator.as_ref()?.login);
    let fields = list_fields(context)
        .with("id", case.referral.id)
        .with_some("regulator", regulator.map(|it| it.principal))
        .with_some("expected", current.map(|it| it.principal));
    button.post(ASSIGN_PAGE, fields)
}

/// Renders the selected case. An operator has no `centre`.
pub async fn drawer(
    context: &RequestContext<'_>,
    case: &Case,
    patients: &PatientsByCase,
    centre: Option<&v1::GetRegulationCentreResponse>,
) -> Html {
    let referral = &case.referral;
    let crew_number = match coordination::crew(referral) {
        Some(_) if has_case(context, referral) => {
            let link = transfers::fetch_crew_link(context, &referral.name).await;
            context.optional(t!("web-transfer-crew"), link).map(|it| it.number)
        }
        _ => None,
    };
    let close = Button::link(t!(context, "web-close"), list_fields(context).to_url(CONSOLE_PAGE));
    let reason = patients.summary(&referral.name).map(|it| &it.reason);
    let label = t!(context, "web-regulation-selected");

    html! { aside.card.drawer aria-label=(label) {
        div.head.row {
            h2.grow { (title(context, case, patients)) } (close.icon(Icon::Close).quiet())
        }
        (facts(context, case))
        div.scroll role="group" tabindex="0" aria-label=(label) {
            p.pad {
                @if let Some(name) = patients.name(&referral.name) { b { bdi { (name) } } br; }
                @if let Some(reason) = reason.filter(|it| !it.is_empty()) {
                    (whole_reason(reason)) br;
                }
                (situation(context, case))
            }
            ul.list { (contacts(context, case, crew_number.as_deref())) }
        }
        @if let Some(centre) = centre {
            div.foot.stack.tight { (actions(context, case, centre)) }
        } @else if let Some(call) = operator_call(context, case) {
            div.foot.stack { (call.main().large()) }
        }
    } }
}

/// Returns the button that calls a case's destination or, without one, its sender.
fn operator_call(context: &RequestContext<'_>, case: &Case) -> Option<Button> {
    let (label, facility) = match &case.details.destination {
        Some(destination) => (t!(context, "web-transfer-destination"), destination),
        None => (t!(context, "web-transfer-origin"), case.details.origin.as_ref()?),
    };
    Button::call_named(label, &facility.telephone)
}

fn facts(context: &RequestContext<'_>, case: &Case) -> Facts {
    let referral = &case.referral;
    let hour = |time| datetime::format_hour(time, &referral.time_zone);
    let facts = Facts::default()
        .with(t!(context, "web-regulation-column-triage"), ui::triage(context, referral.urgency))
        .with(t!(context, "web-regulation-referral"), referral.id)
        .with_some(t!(context, "web-regulation-arrives"), referral.announced_time.map(hour));

    match referral.need.as_ref().filter(|need| need.pathway != 0) {
        Some(need) => {
            let mut name = context.cell_text(pathways::pathway(need.pathway));
            if need.pathway_assumed {
                name = t!(context, "pathway-name-assumed", name);
            }
            match case.details.treatment_limit_time.map(hour) {
                Some(time) => facts.with(name, t!(context, "web-regulation-limit", time)),
                None => facts.with(t!(context, "web-transfer-pathway"), name),
            }
        }
        None => facts,
    }
}

/// Says what the case is waiting for.
fn situation(context: &RequestContext<'_>, case: &Case) -> Html {
    let referral = &case.referral;
    let asked = awaited(referral).and_then(|it| it.request_time);
    let text = match (case.details.status(), asked) {
        (Status::Unacknowledged | Status::AtDoor, Some(time)) if case.is_overdue => {
            let time = context.format_short_time(time, &referral.time_zone);
            Some(t!(context, "web-regulation-silent-since", time))
        }
        (Status::DestinationInDoubt, _) if referral.alert != 0 => {
            Some(context.cell_title(labels::bed_alert(referral.alert)) + ".")
        }
        (Status::DestinationInDoubt, _) => {
            coordination::refusal(referral).map(|(text, _)| context.translate(text).to_owned())
        }
        (Status::CrewUnconfirmed, _) => {
            Some(t!(context, "web-transfer-alert-unconfirmed").to_owned())
        }
        (Status::Unacknowledged, _) => Some(t!(context, "web-regulation-awaiting-ward").to_owned()),
        _ => None,
    };

    html! {
        @if let Some(text) = text { b { (text) } " " }
        (t!(context, "web-regulation-needs", need = context.need_label(referral.need.as_ref())))
        @if let Some(kind) = case.details.ward_kind {
            " " (t!(context, "web-regulation-booked-ward", ward = context.kind_label(Some(kind))))
        }
        @if case.details.over_capacity { " " (t!(context, "web-regulation-over-capacity")) }
        @if coordination::lacks_on_call_text(referral) {
            " " (t!(context, "web-transfer-no-on-call-text"))
        }
    }
}

fn contacts(context: &RequestContext<'_>, case: &Case, crew_number: Option<&str>) -> Html {
    let referral = &case.referral;
    let entry = |label: &str, end: Html, text: &dyn ToHtml| {
        html! { li { p.row.between { small { (label) } " " b { (end) } } " " (text) } }
    };
    let facility = |label, contact: &v1::FacilityContact| {
        entry(label, ui::telephone(&contact.telephone), &contact.display_name)
    };
    let log = referral.coordination.as_ref();
    let zone = &referral.time_zone;
    let texts = log.map(|log| coordination::describe_texts(context, log, zone));

    html! {
        @if let Some(it) = &case.details.destination {
            (facility(t!(context, "web-transfer-destination"), it))
        }
        @if let Some(crew) = coordination::crew(referral) {
            @let number = ui::optional(crew_number.map(ui::telephone));
            @let status = coordination::crew_status(context, crew, zone);
            (entry(&coordination::crew_name(context, crew), number, &status))
        }
        @if let Some(it) = &case.details.origin {
            @if referral.incident.is_empty() { (facility(t!(context, "web-transfer-origin"), it)) }
            @else { (facility(t!(context, "web-transfer-coordinator"), it)) }
        }
        @if let Some(call) = log.and_then(|it| it.calls.last()) {
            (entry(t!(context, "web-regulation-last-call"), html! {},
                &coordination::describe_call(context, call, zone)))
        }
        @if let Some(texts) = texts.filter(|texts| !texts.is_empty()) {
            li { @for text in texts { p { (text) } } }
        }
    }
}

fn actions(
    context: &RequestContext<'_>,
    case: &Case,
    centre: &v1::GetRegulationCentreResponse,
) -> Html {
    let referral = &case.referral;
    let user = context.caller.author;
    if !has_case(context, referral) {
        let other = assignment(referral).filter(|it| !is_assigned_to_user(context, it));
        let Some(other) = other else {
            let button = Button::submit(t!(context, "web-regulation-take-case")).icon(Icon::User);
            return assign_form(context, case, button.main().large(), user);
        };

        let name = context.staff_label(other.regulator.as_ref());
        let button = Button::submit(t!(context, "web-regulation-take-over"));
        return html! {
            p { b {
                @if other.accepted { (t!(context, "web-regulation-held-by", name)) }
                @else { (t!(context, "web-regulation-handed-to", name)) }
            } }
            (assign_form(context, case, button, user))
        };
    }

    let menu = html! {
        (Button::link(t!(context, "web-regulation-open-file"), referrals::url(referral.id)))
        @if case.details.destination.is_some() {
            @let url = coordination::crew_url(referral.id);
            (Button::link(t!(context, "web-transfer-crew-link"), url))
        }
        hr;
        @for colleague in centre.colleagues.iter().filter(|it| it.login != user) {
            @let name = context.staff_label(Some(colleague));
            @let button = Button::submit(t!(context, "web-regulation-hand-to", name));
            (assign_form(context, case, button, colleague.login))
        }
        (assign_form(context, case, Button::submit(t!(context, "web-regulation-release")), None))
    };
    let call = call_button(context, referral);
    let redirect = redirect_button(context, referral);
    let (first, second) = if needs_destination(case) { (redirect, call) } else { (call, redirect) };

    html! {
        (first.main().large())
        div.row.tight { (second) (ui::action_menu(context, "case-more", menu)) }
    }
}

fn call_button(context: &RequestContext<'_>, referral: &v1::Referral) -> Button {
    Button::link(t!(context, "web-transfer-record-call"), coordination::call_url(referral.id))
        .icon(Icon::Phone)
}

fn redirect_button(context: &RequestContext<'_>, referral: &v1::Referral) -> Button {
    Button::link(t!(context, "web-regulation-redirect"), redirect_url(referral.id)).icon(Icon::Swap)
}

/// Returns what a referral's page offers to the regulator who has its case.
pub fn referral_parts(context: &RequestContext<'_>, referral: &v1::Referral) -> PortalParts {
    let back = Button::link(t!(context, "web-regulation-back"), case_url(referral.id));
    PortalParts {
        alerts: html! { @if referral.alert != 0 {
            (ui::Notice::error(context.cell_title(labels::bed_alert(referral.alert))))
        } },
        exit: back.to_html(),
        menu: redirect_button(context, referral).to_html(),
        ..PortalParts::default()
    }
}

#[derive(Deserialize)]
struct Assignment {
    id: u64,
    /// The desk login that gets the case; none to release it.
    regulator: Option<u64>,
    /// The one that had it when the page was rendered.
    expected: Option<u64>,
}

/// Takes a case, hands it over or releases it.
pub async fn assign(context: &RequestContext<'_>) -> PageResult {
    let Assignment { id, regulator, expected } = context.form()?;
    let desk = |principal| v1::Author { principal, role: v1::Role::Desk.into() };
    let result = rpc_write!(
        context,
        Regulation.assign_case(AssignCaseRequest {
            name: Name::Referral(id).to_string(),
            regulator: regulator.map(desk),
            expected_regulator: expected.map(desk)
        })
    );

    let fields = list_fields(context).with("id", id);
    match result {
        Ok(_) => layout::redirect(&fields.to_url(CONSOLE_PAGE)),
        Err(error) if error.reason() == Some(ErrorReason::CaseTaken) => {
            layout::redirect(&fields.with("conflict", 1).to_url(CONSOLE_PAGE))
        }
        Err(error) => Err(error),
    }
}
