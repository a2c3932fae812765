//! What needs an operator's attention. No patient is named, so reading it is not audited.

use super::selection::{region_url, status_url};
use crate::components::{datetime, suspensions};
use crate::incidents;
use crate::limits::ROWS_MAX;
use crate::request::calls::{FacilityDirectory, allow_stale};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Button, Card, Facts, Icon, Item};
use api::Order as _;
use api::names::{Name, NameField};
use api::v1::{self, Referral, Suspension};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;
use prost_types::Timestamp;
use std::collections::BTreeSet;

/// The alerts of a state or of the country, each list with its most urgent entry first.
pub struct Alerts {
    /// The incidents whose patients have not all arrived.
    pub incidents: Vec<v1::Incident>,
    calls: Vec<Call>,
    overdue: Vec<Referral>,
    suspensions: Vec<Suspension>,
    directory: FacilityDirectory,
}

/// A hospital that has yet to acknowledge emergency patients.
struct Call {
    hospital: String,
    /// What each patient needs.
    needs: Vec<String>,
    most_urgent: Referral,
    since: Timestamp,
}

impl Alerts {
    /// Loads the alerts of a region, and the facilities in the first `rows` of each list.
    pub async fn load(
        context: &RequestContext<'_>,
        region: &v1::GetOccupancyResponse,
        rows: usize,
    ) -> Result<Self, PageError> {
        let state = &region.total.as_ref().required("total")?.name;
        let overdue = fetch_referrals(context, state, Worklist::Overdue).await?;
        let calls = fetch_calls(context, state).await?;

        let parties = overdue.iter().take(rows).flat_map(|it| [&it.origin, &it.owner_facility]);
        let names = parties.chain(calls.iter().take(rows).map(|it| &it.hospital)).collect();
        let directory = context.fetch_directory(names).await?;

        let mut incidents = incidents::fetch_all(context, allow_stale()).await?;
        incidents.retain(|it| {
            it.pending_count > 0 && (state.is_empty() || incidents::is_in_state(it, state))
        });

        let mut suspensions = region.suspensions.clone();
        suspensions.order_by_key(|it| !is_closure(it));
        Ok(Self { incidents, calls, overdue, suspensions, directory })
    }

    /// Returns a row for each kind of alert, with its count and its first entry.
    pub fn summary(&self, context: &RequestContext<'_>) -> [Item; 4] {
        let row = |id, title, count: usize, first: Option<String>| {
            let url = format!("{}#{id}", region_url(context, ""));
            Item::link(html! { (context.translate(title)) (ui::badge(count, count > 0)) }, url)
                .lead(if count > 0 { Icon::Warning } else { Icon::Success })
                .meta(&[&ui::optional(first)])
        };
        let patient = |row: Item, referral: Option<&Referral>| {
            row.end(ui::optional(referral.map(|it| ui::triage(context, it.urgency))))
        };
        let name = |facility| self.directory.get(facility).display_name.clone();

        let call = self.calls.first();
        let hospital = call.map(|it| name(&it.hospital));
        let calls =
            row("calls", t!("web-operator-unacknowledged"), self.unacknowledged(), hospital);

        let title = self.incidents.first().map(|it| incidents::title(context, it));
        let incidents = row("incidents", t!("incident-active"), self.incidents.len(), title);

        let closed: Vec<_> = self.suspensions.iter().filter(|it| is_closure(it)).collect();
        let hospital = closed.first().map(|it| it.facility_display_name.clone());
        let closed =
            row("suspensions", t!("web-operator-closed-hospitals"), closed.len(), hospital);

        let late = self.overdue.first();
        let origin = late.map(|it| name(&it.origin));
        let overdue = row("late", t!("web-operator-overdue-referrals"), self.overdue.len(), origin);

        [patient(calls, call.map(|it| &it.most_urgent)), incidents, closed, patient(overdue, late)]
    }

    /// Renders a card for each kind of alert.
    pub fn render(&self, context: &RequestContext<'_>) -> Html {
        let count = self.unacknowledged();
        let title =
            html! { (t!(context, "web-operator-unacknowledged")) (ui::badge(count, count > 0)) };
        let calls = self
            .calls
            .iter()
            .take(ROWS_MAX)
            .enumerate()
            .map(|(index, call)| self.call_row(context, call, index == 0));
        let suspensions = self.suspensions.iter().map(|it| {
            Item::link(&it.facility_display_name, status_url(&it.facility))
                .meta(&[&suspensions::describe(context, it)])
                .end(ui::optional(is_closure(it).then(|| closed_tag(context))))
        });

        html! {
            (Card::new(title).live("calls").list(calls))
            (Card::new(t!(context, "incident-active")).live("incidents")
                .counted_list(self.incidents.iter().map(|it| incidents::row(context, it))))
            (Card::new(t!(context, "web-operator-suspensions")).live("suspensions")
                .counted_list(suspensions))
            (Card::new(t!(context, "web-operator-overdue-referrals")).live("late")
                .counted_list(self.overdue.iter().map(|it| self.overdue_row(context, it))))
        }
    }

    fn unacknowledged(&self) -> usize {
        self.calls.iter().map(|call| call.needs.len()).sum()
    }

    fn call_row(&self, context: &RequestContext<'_>, call: &Call, is_first: bool) -> Item {
        let hospital = self.directory.get(&call.hospital);
        let patient = &call.most_urgent;
        let count = t!(context, "incident-patient-count", count = call.needs.len());
        let needs: BTreeSet<_> = call.needs.iter().map(String::as_str).collect();
        let arrival = patient.announced_time.map(|time| context.render_countdown(time));
        let waited = context.render_elapsed(str::to_owned, call.since);
        let times = Facts::default()
            .with(t!(context, "incident-no-answer"), waited)
            .with_some(t!(context, "web-operator-arrives-in"), arrival);

        Item::new(&hospital.display_name)
            .lead(ui::triage(context, patient.urgency))
            .meta(&[&count, &Vec::from_iter(needs).join("; ")])
            .end(times)
            .end(ui::optional(Button::call(&hospital.telephone).map(|it| it.main_if(is_first))))
    }

    fn overdue_row(&self, context: &RequestContext<'_>, referral: &Referral) -> Item {
        let contact = |role: &str, name| {
            let facility = self.directory.get(name);
            ui::meta(&[&role, &facility.display_name, &ui::telephone(&facility.telephone)])
        };
        let owner = context.cell_text(labels::referral_owner(referral.owner));
        let contacts = html! {
            @if referral.owner != 0 {
                (contact(&t!(context, "web-operator-next-step", owner), &referral.owner_facility))
            }
            @if !referral.origin.is_empty() && referral.origin != referral.owner_facility {
                (contact(t!(context, "web-operator-referred"), &referral.origin))
            }
        };
        let stage = context.cell_title(labels::referral_stage(referral.stage));
        let age = referral.request_time.map(|time| context.render_age(time));

        Item::new(context.need_label(referral.need.as_ref()))
            .lead(ui::triage(context, referral.urgency))
            .meta(&[&t!(context, "web-operator-referral", id = referral.id), &stage])
            .detail(contacts)
            .end(html! { b { (ui::optional(age)) } })
    }
}

/// Marks a hospital that receives no patients.
pub fn closed_tag(context: &RequestContext<'_>) -> Html {
    ui::Tag::warning(t!(context, "web-operator-hospital-closed")).to_html()
}

/// Whether a suspension stops all intake. One for saturation gives way in an emergency.
fn is_closure(suspension: &Suspension) -> bool {
    suspension.ward.is_empty()
        && suspension.capability.is_empty()
        && suspension.reason() != v1::SuspensionReason::Saturation
}

#[derive(PartialEq)]
enum Worklist {
    Overdue,
    Unacknowledged,
}

async fn fetch_referrals(
    context: &RequestContext<'_>,
    state: &str,
    list: Worklist,
) -> Result<Vec<Referral>, PageError> {
    Ok(rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                state: state.to_owned(),
                escalated: list == Worklist::Overdue,
                unacknowledged: list == Worklist::Unacknowledged,
                without_people: true,
                consistency: allow_stale(),
            })
            .referrals
    ))
}

/// Fetches the unacknowledged patients that a state sends or receives, grouped by hospital.
async fn fetch_calls(context: &RequestContext<'_>, state: &str) -> Result<Vec<Call>, PageError> {
    let mut referrals = fetch_referrals(context, "", Worklist::Unacknowledged).await?;
    if !state.is_empty() {
        let sent = fetch_referrals(context, state, Worklist::Unacknowledged).await?;
        let prefix = Name::Facility(state).to_string();
        referrals.retain(|referral| {
            referral.acknowledgement.as_ref().is_some_and(|it| it.ward.starts_with(&prefix))
                || sent.iter().any(|it| it.id == referral.id)
        });
    }

    let asked = |it: &Referral| it.acknowledgement.as_ref()?.request_time.map(datetime::moment);
    referrals.order_by_key(|it| (it.urgency, asked(it)));

    let mut calls: Vec<Call> = Vec::new();
    for referral in referrals {
        let awaited = referral.acknowledgement.as_ref().required("acknowledgement")?;
        let hospital = awaited.ward.facility_name().to_owned();
        let since = awaited.request_time.required("request_time")?;
        let need = context.need_label(referral.need.as_ref());
        match calls.iter_mut().find(|call| call.hospital == hospital) {
            Some(call) => call.needs.push(need),
            None => calls.push(Call { hospital, needs: vec![need], most_urgent: referral, since }),
        }
    }
    Ok(calls)
}
