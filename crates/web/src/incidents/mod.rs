//! Incidents and evacuations, in the portals of desks, wards and operators.

mod add;
mod board;
mod departures;
mod hospitals;
mod patient;

use crate::components::live;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Icon, Item, Tag};
use api::names::{Name, NameField};
use api::v1::{self, Triage};
use i18n::t;
use maud::Html;

/// The levels that a coordinator can choose, with the names of their form fields.
const LEVELS: [(Triage, &str); 4] = [
    (Triage::Red, "red"),
    (Triage::Orange, "orange"),
    (Triage::Yellow, "yellow"),
    (Triage::Green, "green"),
];

routes! {
    GET "incidents" => list;
    GET "incident" => board::page;
    GET "incident-live" => stream;
    GET "incident-add" => add::page;
    POST "incident-add" => add::page;
    GET "incident-cancel" => board::confirm_cancel;
    POST "incident-cancel" => board::cancel;
    GET "incident-departures" => departures::page;
    POST "incident-departures" => departures::submit;
    GET "incident-patient" => patient::page;
    POST "incident-patient" => patient::page;
}

/// Whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    matches!(context.portal, Some(Portal::Desk | Portal::Ward | Portal::Operations))
        && context.page.starts_with("incident")
}

/// Returns the URL of a patient's page, given two resource names.
pub fn patient_url(incident: &str, referral: &str) -> String {
    with("id", incident.id()).with("referral", referral.id()).to_url("incident-patient")
}

/// Whether an incident's site or evacuated facility is in a state.
pub fn is_in_state(incident: &v1::Incident, state: &str) -> bool {
    if let Some(Name::Facility(clues)) = incident.evacuated_facility.resource() {
        return clues.starts_with(state);
    }
    let nearest = incident.site.and_then(|it| geography::state_near(it.latitude, it.longitude));
    nearest.is_some_and(|it| it.clues_prefix == state)
}

/// Returns the URL of an incident's board.
pub fn board_url(incident: &v1::Incident) -> String {
    with("id", incident.name.id()).to_url("incident")
}

/// Fetches the incidents that the user takes part in, newest first.
pub async fn fetch_all(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Incident>, PageError> {
    Ok(rpc_list!(context, Incidents.list_incidents(ListIncidentsRequest { consistency }).incidents))
}

/// Fetches an incident with all its patients, or with one and their alternative wards.
async fn fetch(
    context: &RequestContext<'_>,
    id: u64,
    referral: Option<u64>,
) -> Result<v1::IncidentResponse, PageError> {
    let name = Name::Incident(id).to_string();
    let referral = referral.map_or_else(String::new, |id| Name::Referral(id).to_string());
    let consistency = context.read_consistency();
    rpc!(context, Incidents.get_incident(GetIncidentRequest { name, referral, consistency }))
}

/// Returns an incident's description, or names the hospital that it evacuates.
pub fn title(context: &RequestContext<'_>, incident: &v1::Incident) -> String {
    if incident.evacuated_facility.is_empty() {
        return incident.title.clone();
    }
    t!(context, "incident-evacuation-of", name = incident.title)
}

fn progress(context: &RequestContext<'_>, incident: &v1::Incident) -> String {
    match incident.pending_count {
        0 => t!(context, "incident-finished").to_owned(),
        pending => t!(context, "incident-progress", pending, total = incident.patient_count),
    }
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::periodic_stream(context)
}

fn opened(context: &RequestContext<'_>, incident: &v1::Incident) -> Html {
    let text = |age: &str| t!(context, "incident-opened-ago", age);
    ui::optional(incident.open_time.map(|time| context.render_elapsed(text, time)))
}

/// Returns a row that opens an incident's board.
pub fn row(context: &RequestContext<'_>, incident: &v1::Incident) -> Item {
    let tag = if incident.pending_count > 0 { Tag::good } else { Tag::plain };

    Item::link(title(context, incident), board_url(incident))
        .meta(&[&opened(context, incident)])
        .end(tag(progress(context, incident)))
}

async fn list(context: &RequestContext<'_>) -> PageResult {
    let all = fetch_all(context, None).await?;

    let mut card = Card::default().list(all.iter().map(|it| row(context, it)));
    if all.is_empty() {
        card = card.part(ui::empty_state(Icon::Ambulance, t!(context, "incident-none"), ""));
    }
    let open = Button::link(t!(context, "incident-open"), "incident-add").icon(Icon::Plus).main();
    Page::new(t!(context, "incident-all")).actions(open).render(context, card)
}
