//! An incident's live board.

use super::hospitals::Distribution;
use super::patient::{self, Phase};
use super::{add, board_url, departures, patient_url, progress, title};
use crate::components::layout;
use crate::components::page::Page;
use crate::limits::INCIDENT_ROWS_MAX;
use crate::referrals::typed::CaseNumber;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Confirmation, Field, Icon, Item, Notice, Table};
use api::Order as _;
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Query {
    id: u64,
    /// The wristband to search for, or its end.
    wristband: Option<String>,
    /// The zero-based page of the list of patients.
    #[serde(default)]
    page: usize,
    /// The first and the last wristband that have just been added.
    first: Option<String>,
    last: Option<String>,
}

/// Returns the fields that keep the board on the same patients.
pub(super) fn list_fields(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["id", "wristband", "page"])
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let board = Distribution::load(context, super::fetch(context, query.id, None).await?).await?;
    render(context, &query, &board)
}

fn render(context: &RequestContext<'_>, query: &Query, board: &Distribution) -> PageResult {
    let incident = &board.incident;
    let id = with("id", query.id);
    let can_add = incident.complete && incident.accepts_patients;
    let add = Button::link(t!(context, "incident-add"), id.to_url("incident-add"));
    let depart = Button::link(t!(context, "incident-depart-several"), id.to_url(departures::PAGE));
    let cancel = Button::link(t!(context, "incident-cancel"), id.to_url("incident-cancel"));
    let actions = html! {
        @if can_add { span.handheld { (add.icon(Icon::Plus).main()) } }
        @if incident.complete && incident.pending_count > 1 { (depart.icon(Icon::Ambulance)) }
        (ui::action_menu(context, "more", html! {
            (Button::link(t!(context, "incident-all"), "incidents"))
            @if incident.complete && incident.pending_count > 0 { hr; (cancel) }
        }))
        (context.clock(&incident.time_zone))
    };

    let search = Field::input("search", "wristband", t!(context, "incident-wristband"))
        .hide_label()
        .value(context.fields.text("wristband"))
        .button(Button::submit(t!(context, "incident-find")).icon(Icon::Find));
    let body = html! { div.panels.incident {
        div.column {
            (ui::optional(describe_added(context, query, board).map(Notice::success)))
            (departures::render_result(context, &board.patients))
            (Card::new(t!(context, "incident-by-wristband"))
                .aside(ui::filter_form("incident", &id, search))
                .part(render_patients(context, query, board)))
        }
        (totals(context, &board.patients))
        div id="map" data-live { (board.map(context)) }
        (board.hospitals(context))
        @if can_add { (add::card(context, &board.patients)) }
    } };

    let partial = (!incident.complete).then(|| t!(context, "incident-partial"));
    let opened = super::opened(context, incident);
    Page::new(&title(context, incident))
        .subtitle(ui::meta(&[&progress(context, incident), &opened, &ui::optional(partial)]))
        .layout("room dark")
        .live("incident-live")
        .actions(actions)
        .render(context, body)
}

fn describe_added(
    context: &RequestContext<'_>,
    query: &Query,
    board: &Distribution,
) -> Option<String> {
    let exists = |label: &&String| board.patients.iter().any(|it| it.wristband == **label);
    let first = query.first.as_ref().filter(exists)?;
    let last = query.last.as_ref().filter(exists)?;

    Some(if first == last {
        t!(context, "incident-added-one", first)
    } else {
        t!(context, "incident-added", first, last)
    })
}

/// Asks before the patients who are still on site are withdrawn.
pub async fn confirm_cancel(context: &RequestContext<'_>) -> PageResult {
    let Query { id, .. } = context.form()?;
    let incident = super::fetch(context, id, None).await?.incident.required("incident")?;

    let is_evacuation = !incident.evacuated_facility.is_empty();
    let closure = ui::optional(is_evacuation.then(|| t!(context, "incident-stays-closed")));
    let question = Confirmation {
        question: &t!(context, "incident-cancel-question", title = title(context, &incident)),
        consequences: &[&t!(context, "incident-cancel-effects"), &closure],
        confirm: Button::submit(t!(context, "incident-cancel-confirm")),
        keep: Button::link(t!(context, "incident-back"), board_url(&incident)),
    };
    let form = ui::form("incident-cancel", with("id", id), question.render());
    Page::new(t!(context, "incident-cancel")).own_heading().render(context, form)
}

/// Withdraws the patients who are still on site.
pub async fn cancel(context: &RequestContext<'_>) -> PageResult {
    let Query { id, .. } = context.form()?;
    let name = Name::Incident(id).to_string();
    let board = rpc_write!(context, Incidents.cancel_incident(CancelIncidentRequest { name }))?;
    layout::redirect(&with("id", id).with("at", board.revision).to_url("incident"))
}

fn totals(context: &RequestContext<'_>, patients: &[v1::IncidentPatient]) -> Card {
    let mut by_level = BTreeMap::new();
    let mut totals = [0; 4];
    for patient in patients {
        let column = Phase::of(patient) as usize;
        let has_died = patient::has_died(patient);
        let key = (has_died, if has_died { 0 } else { patient.triage });
        by_level.entry(key).or_insert((patient, [0; 4])).1[column] += 1;
        totals[column] += 1;
    }

    let cells = |counts: [u32; 4]| {
        html! { @for count in counts { td { (count) } } td.b { (counts.iter().sum::<u32>()) } }
    };
    let total = t!(context, "incident-total");
    let headings = [
        t!(context, "incident-triage"),
        t!(context, "incident-on-site"),
        t!(context, "incident-in-transit"),
        t!(context, "incident-received"),
        t!(context, "incident-ended"),
        total,
    ];
    let rows = html! {
        @for (first, counts) in by_level.into_values() {
            tr { th scope="row" { (patient::render_level(context, first)) } (cells(counts)) }
        }
        tr.b { th scope="row" { (total) } (cells(totals)) }
    };
    let table = Table::new(t!(context, "incident-patients"), &headings, rows);
    Card::default().live("triage-totals").part(table)
}

/// Renders one page of the patients: those who have yet to arrive, the most urgent first, and then
/// the others. A departure does not move its row, so a second tap cannot hit another patient.
fn render_patients(context: &RequestContext<'_>, query: &Query, board: &Distribution) -> Html {
    let mut patients: Vec<_> = board.patients.iter().collect();
    if let Some(typed) = query.wristband.as_deref().map(str::trim) {
        let number = CaseNumber::read(typed);
        patients.retain(|it| match &number {
            Some(CaseNumber::Wristband(wristband)) => it.wristband == wristband.label,
            Some(CaseNumber::Referral(id)) => it.referral.number() == Some(*id),
            _ => it.wristband.ends_with(typed) || it.referral.id() == typed,
        });
    }
    patients
        .order_by_key(|it| (Phase::of(it).max(Phase::InTransit), patient::has_died(it), it.triage));

    let total = patients.len();
    let page = query.page.min(total.saturating_sub(1) / INCIDENT_ROWS_MAX);
    let start = page * INCIDENT_ROWS_MAX;
    let last = total.min(start + INCIDENT_ROWS_MAX);
    let page_link = |label: &str, page: usize| {
        Button::link(label, list_fields(context).with("page", page).to_url("incident"))
    };

    html! {
        ul.list.pane id="wristbands" data-live {
            @for patient in &patients[start..last] { (row(context, &board.incident, patient)) }
        }
        div.foot.chips id="pages" data-live {
            p.grow.soft {
                @if total == 0 { (t!(context, "incident-no-match")) }
                @else { (t!(context, "incident-rows-shown", first = start + 1, last, total)) }
            }
            @if query.wristband.is_some() {
                (Button::link(t!(context, "incident-show-all"), board_url(&board.incident)))
            }
            @if page > 0 { (page_link(t!(context, "incident-previous-rows"), page - 1)) }
            @if last < total { (page_link(t!(context, "incident-next-rows"), page + 1)) }
        }
    }
}

fn row(
    context: &RequestContext<'_>,
    incident: &v1::Incident,
    patient: &v1::IncidentPatient,
) -> Item {
    let url = patient_url(&incident.name, &patient.referral);
    let referral = patient.referral.id();
    let lead = html! {
        a.b id={ "patient-" (referral) } href=(url) { (patient.wristband) }
        (patient::render_level(context, patient))
    };
    let bed = (!patient::has_died(patient)).then(|| match patient.ward_kind {
        Some(kind) => context.kind_label(Some(kind)),
        None => context.need_label(patient.need.as_ref()),
    });
    let row = Item::new(&patient.facility_display_name)
        .lead(lead)
        .meta(&[&ui::optional(bed), &patient::render_tags(context, patient)]);
    if !incident.complete || Phase::of(patient) != Phase::OnSite || patient.facility.is_empty() {
        return row.end(patient::render_stage(context, patient, &incident.time_zone));
    }

    if patient.alert != 0 {
        return row.end(Button::link(t!(context, "web-desk-check-destination"), url));
    }

    let label = html! { (t!(context, "incident-depart")) span.sr { " " (patient.wristband) } };
    // Without an estimate, the patient's page asks for the travel time.
    let Some(minutes) = patient::travel_minutes(patient) else {
        return row.end(Button::link(label, url));
    };
    let fields = list_fields(context).with("referral", referral).with("minutes", minutes);
    row.end(Button::submit(label).post(patient::PAGE, fields))
}
