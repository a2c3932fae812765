//! Records the departure of several patients who go to the same hospital.

use super::board_url;
use super::patient::{self, Phase};
use crate::components::layout;
use crate::components::page::Page;
use crate::limits::TRAVEL_MINUTES_MAX;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::Order as _;
use api::names::{Name, NameField};
use api::v1::{BedAlert, IncidentPatient, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;
use std::collections::BTreeMap;

pub(super) const PAGE: &str = "incident-departures";

#[derive(Deserialize)]
struct Query {
    id: u64,
    /// The destination's CLUES.
    hospital: Option<String>,
}

/// Whether a patient has a bed to leave for. One whose bed is in doubt departs from their own page.
pub(super) fn is_ready(patient: &IncidentPatient) -> bool {
    Phase::of(patient) == Phase::OnSite
        && !patient.facility.is_empty()
        && matches!(patient.alert(), BedAlert::Unspecified | BedAlert::DestinationChanged)
}

/// Lists the destinations or, for a `hospital`, its patients who are ready to leave.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let Query { id, hospital } = context.form()?;
    let mut board = super::fetch(context, id, None).await?;
    let incident = board.incident.required("incident")?;
    board.patients.order_by_key(|it| it.triage);

    let mut by_hospital = BTreeMap::<&str, Vec<_>>::new();
    for patient in board.patients.iter().filter(|it| is_ready(it)) {
        by_hospital.entry(patient.facility.clues()).or_default().push(patient);
    }

    let page = Page::new(t!(context, "incident-depart-several"));
    if let Some(patients) = hospital.and_then(|clues| by_hospital.get(clues.as_str())) {
        let page = page.subtitle(&patients[0].facility_display_name);
        let body = html! { (ui::optional(error.map(Notice::error))) (form(context, patients)) };
        return page.back(with("id", id).to_url(PAGE)).render(context, body);
    }

    let rows = by_hospital.iter().map(|(clues, patients)| {
        let url = with("id", id).with("hospital", clues).to_url(PAGE);
        let count = t!(context, "incident-patient-count", count = patients.len());
        Item::link(&patients[0].facility_display_name, url).meta(&[&count])
    });
    let card = if by_hospital.is_empty() {
        let text = t!(context, "incident-none-ready");
        Card::default().part(ui::empty_state(Icon::Ambulance, text, ""))
    } else {
        Card::new(t!(context, "incident-depart-where")).list(rows)
    };
    page.back(board_url(&incident)).render(context, card)
}

fn form(context: &RequestContext<'_>, patients: &[&IncidentPatient]) -> Html {
    let mut minutes = Field::input("number", "minutes", t!(context, "incident-minutes"));
    if let Some(longest) = patients.iter().filter_map(|it| patient::travel_minutes(it)).max() {
        minutes = minutes.value(longest);
    }
    let all = t!(context, "incident-depart-all", count = patients.len());
    let checkbox = |patient: &IncidentPatient| {
        let label = html! {
            b { (patient.wristband) } " " (ui::triage(context, patient.triage))
            @if patient.alert != 0 { (ui::Tag::warning(t!(context, "incident-changed-hospital"))) }
        };
        ui::checkbox(&checkbox_name(patient.referral.id()), label, false)
    };

    let content = html! {
        (ui::panel(html! {
            (minutes.min(1).max(TRAVEL_MINUTES_MAX).required())
            fieldset {
                legend { (t!(context, "incident-depart-who")) }
                div.tiles { @for it in patients { (checkbox(it)) } }
            }
        }))
        (ui::action_bar(html! {
            (Button::submit(t!(context, "incident-depart-checked")).main())
            (Button::submit(all).value("all", 1))
        }))
    };
    let shown: Vec<_> = patients.iter().map(|it| it.referral.id()).collect();
    ui::form(PAGE, context.fields.only(&["id", "hospital"]).with("shown", shown.join(".")), content)
}

fn checkbox_name(referral: &str) -> String {
    format!("p{referral}")
}

#[derive(Deserialize)]
struct Form {
    id: u64,
    hospital: String,
    minutes: u16,
    /// The IDs of the referrals that the form showed, separated by dots.
    shown: String,
    all: Flag,
}

/// Records the departures. It skips and reports a patient whose bed has changed since the form was
/// shown, because their ambulance was given the wrong hospital.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let form: Form = context.form()?;
    let is_chosen = |id: &str| form.all.is_set() || context.fields.has(&checkbox_name(id));
    let chosen: Vec<_> = (0..).zip(form.shown.split('.')).filter(|(_, id)| is_chosen(id)).collect();
    if chosen.is_empty() {
        return render(context, Some(t!(context, "incident-depart-none-checked"))).await;
    }

    let name = Name::Incident(form.id).to_string();
    let consistency = linearizable();
    let board = rpc!(context, Incidents.get_incident(GetIncidentRequest { name, consistency }))?;
    let arrival = context.now.plus_seconds(u64::from(form.minutes) * 60);
    let mut revision = board.revision;
    let mut departed = 0;
    let mut skipped = Vec::new();
    for (step, id) in chosen {
        let patient =
            board.patients.iter().find(|it| it.referral.id() == id).required("patients")?;
        let is_same_hospital = patient.facility.clues() == form.hospital;
        if is_same_hospital && is_ready(patient) {
            let changed = rpc!(
                context,
                Referrals.advance_referral(AdvanceReferralRequest {
                    name: patient.referral.clone(),
                    stage: Stage::Departed.into(),
                    expected_time: api::time::timestamp(arrival),
                    request_id: context.request_id(step)?,
                })
            )?;
            revision = changed.revision;
        } else if !is_same_hospital || !has_left(patient) {
            skipped.push(id);
            continue;
        }
        departed += 1;
    }

    let fields = with("id", form.id).with("departed", departed).with("skipped", skipped.join("."));
    layout::redirect(&fields.with("at", revision).to_url("incident"))
}

fn has_left(patient: &IncidentPatient) -> bool {
    matches!(Phase::of(patient), Phase::InTransit | Phase::Received)
}

/// Reports the result of the form on the incident's board.
pub(super) fn render_result(context: &RequestContext<'_>, patients: &[IncidentPatient]) -> Html {
    let ids: Vec<_> = context.fields.text("skipped").split('.').collect();
    let skipped = patients.iter().filter(|it| ids.contains(&it.referral.id()));
    let wristbands = skipped.map(|it| it.wristband.as_str()).collect::<Vec<_>>().join(", ");

    html! {
        @if let Some(count) = context.fields.parsed::<u32>("departed").filter(|count| *count > 0) {
            (Notice::success(t!(context, "incident-departed", count)))
        }
        @if !wristbands.is_empty() {
            (Notice::error(t!(context, "incident-not-departed", wristbands)))
        }
    }
}
