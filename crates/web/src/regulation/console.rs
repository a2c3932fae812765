//! The list of a state's open cases, beside the selected one.

use super::night::{Case, Night, scope};
use super::{CONSOLE_PAGE, case, notes};
use crate::components::datetime;
use crate::components::patients::{PatientsByCase, reason_start};
use crate::limits::ROWS_MAX;
use crate::referrals::assignment::{assignment, is_assigned_to_user};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Flag;
use crate::ui::{self, Icon, Notice, TabLink, Table, Tag};
use api::v1::regulated_case::Status;
use api::v1::{self, Triage};
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::pathways;
use serde::Deserialize;

#[derive(Deserialize)]
struct Query {
    /// The selected case.
    id: Option<u64>,
    #[serde(default)]
    show: Filter,
    /// Whether a colleague changed who has the case before the user did.
    conflict: Flag,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Filter {
    #[default]
    All,
    Overdue,
    Unattended,
    Mine,
}

impl Filter {
    const fn definition(self) -> (&'static str, Message) {
        match self {
            Self::All => ("", t!("web-regulation-filter-all")),
            Self::Overdue => ("overdue", t!("web-regulation-filter-overdue")),
            Self::Unattended => ("unattended", t!("web-regulation-filter-unattended")),
            Self::Mine => ("mine", t!("web-regulation-filter-mine")),
        }
    }

    fn matches(self, context: &RequestContext<'_>, case: &Case) -> bool {
        match self {
            Self::All => true,
            Self::Overdue => case.is_overdue,
            Self::Unattended => case.is_unattended(),
            Self::Mine => {
                assignment(&case.referral).is_some_and(|it| is_assigned_to_user(context, it))
            }
        }
    }
}

/// Renders the console.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let night = Box::pin(Night::fetch(context)).await?;
    let mut shown: Vec<_> =
        night.cases.iter().filter(|it| query.show.matches(context, it)).collect();
    let hidden_count = shown.len().saturating_sub(ROWS_MAX);
    shown.truncate(ROWS_MAX);
    let selected = night.cases.iter().find(|it| Some(it.referral.id) == query.id);

    let (patients, centre) = if context.is_regulator() {
        let names = shown.iter().copied().chain(selected).map(|it| &it.referral.name).collect();
        (context.fetch_patients(names).await, Some(notes::fetch_centre(context).await?))
    } else {
        (PatientsByCase::default(), None)
    };
    let drawer = match selected {
        Some(selected) => {
            Box::pin(case::drawer(context, selected, &patients, centre.as_ref())).await
        }
        None => html! { @if let Some(id) = query.id {
            (Notice::success(t!(context, "web-regulation-case-ended", id)))
        } },
    };

    let rows = html! { @for case in &shown { (row(context, case, &patients, query.id)) } };
    let body = html! { div.split {
        section.card id="cases" data-live aria-label=(t!(context, "web-regulation-cases")) {
            (heading(context, &night, query.show))
            @if shown.is_empty() {
                (ui::empty_state(Icon::Success, t!(context, "web-regulation-empty"),
                    t!(context, "web-regulation-empty-advice")))
            } @else { (table(context, rows)) }
            @if hidden_count > 0 {
                p.foot { (t!(context, "web-regulation-more-cases", count = hidden_count)) }
            }
        }
        div.column id="selected" data-live {
            @if query.conflict.is_set() {
                (Notice::warning(t!(context, "web-regulation-conflict")))
            }
            (drawer)
            @if let Some(centre) = &centre { (notes::card(context, centre)) }
        }
    } };
    night.render(context, body)
}

fn heading(context: &RequestContext<'_>, night: &Night, current: Filter) -> Html {
    let own = context.is_regulator().then_some(Filter::Mine);
    let filters = [Filter::All, Filter::Overdue, Filter::Unattended].into_iter().chain(own);
    let tabs = filters.map(|filter| {
        let (code, label) = filter.definition();
        let url = scope(context).with("show", code).to_url(CONSOLE_PAGE);
        let tab = TabLink::new(context.translate(label), url, filter == current);
        let count = night.cases.iter().filter(|it| filter.matches(context, it)).count();
        match filter {
            Filter::All => tab,
            _ => tab.count(count, filter == Filter::Overdue && count > 0),
        }
    });

    let total = |level: Triage| {
        let count = night.cases.iter().filter(|it| it.referral.urgency() == level).count();
        let text = match level {
            Triage::Red => t!(context, "web-regulation-total-red", count),
            Triage::Orange => t!(context, "web-regulation-total-orange", count),
            _ => t!(context, "web-regulation-total-yellow", count),
        };
        (count > 0).then(|| ui::triage_chip(level.into(), text))
    };

    html! { div.head.row {
        (ui::tabs(t!(context, "web-regulation-filters"), tabs))
        p.chips.end {
            small { (t!(context, "web-regulation-order")) }
            @for level in [Triage::Red, Triage::Orange, Triage::Yellow] {
                (ui::optional(total(level)))
            }
        }
    } }
}

fn table(context: &RequestContext<'_>, rows: Html) -> Table {
    let headings = [
        t!(context, "web-regulation-column-triage"),
        t!(context, "web-regulation-column-patient"),
        t!(context, "web-regulation-column-trip"),
        t!(context, "web-regulation-column-status"),
        t!(context, "web-regulation-column-deadline"),
        t!(context, "web-regulation-column-regulator"),
        t!(context, "web-regulation-column-next"),
    ];
    Table::new(t!(context, "web-regulation-order"), &headings, rows).stacked()
}

fn row(
    context: &RequestContext<'_>,
    case: &Case,
    patients: &PatientsByCase,
    selected: Option<u64>,
) -> Html {
    let referral = &case.referral;
    let is_selected = selected == Some(referral.id);
    let pathway = referral.need.as_ref().map(|it| it.pathway).filter(|it| *it != 0);
    let reason = patients.summary(&referral.name).map(|it| &it.reason).filter(|it| !it.is_empty());
    let subject = match (pathway, reason) {
        (Some(pathway), _) => context.cell_text(pathways::pathway(pathway)),
        (None, Some(reason)) => reason_start(reason),
        (None, None) => context.need_label(referral.need.as_ref()),
    };
    let place = |facility: &Option<v1::FacilityContact>, otherwise| match facility {
        Some(facility) => facility.display_name.clone(),
        None => context.translate(otherwise).to_owned(),
    };
    let mut origin = place(&case.details.origin, t!("web-regulation-no-origin"));
    if !referral.incident.is_empty() && case.details.origin.is_some() {
        origin = t!(context, "web-regulation-incident-origin", name = origin);
    }
    let (status, mut deadline) = describe(case.details.status());
    if case.details.status() == Status::InTransit && referral.announced_time.is_none() {
        deadline = t!("web-regulation-due-estimate");
    }
    let is_on_course =
        matches!(case.details.status(), Status::InTransit | Status::AwaitingDeparture);

    html! { tr.sel[is_selected] aria-current=[is_selected.then_some("true")] {
        td { (ui::triage(context, referral.urgency)) }
        th scope="row" {
            a href=(case::select_url(context, case)) { (case::title(context, case, patients)) }
            " " small { (subject) }
        }
        td { dl.trip {
            dt { (t!(context, "web-regulation-from")) } " "
            dd { (origin) } " "
            dt { (t!(context, "web-regulation-to")) } " "
            dd { (place(&case.details.destination, t!("web-regulation-no-destination"))) }
        } }
        td.soft[is_on_course].b[!is_on_course] { (context.translate(status)) }
        td {
            (time_left(context, case))
            small {
                (context.translate(deadline)) " "
                (datetime::format_hour(case.due, &referral.time_zone))
            }
        }
        td data-label=(t!(context, "web-regulation-column-regulator")) { (holder(context, case)) }
        td { (case::next_action(context, case, &case::title(context, case, patients))) }
    } }
}

/// Returns the label of a status, and the name of its deadline.
const fn describe(status: Status) -> (Message, Message) {
    let answer = t!("web-regulation-due-answer");
    let destination = t!("web-regulation-due-destination");
    let arrival = t!("web-regulation-due-arrival");
    match status {
        Status::Unspecified => (t!("regulation-unspecified"), answer),
        Status::Untriaged => (t!("web-not-triaged"), t!("web-regulation-due-triage")),
        Status::NoDestination => (t!("web-regulation-status-no-destination"), destination),
        Status::Offered => (t!("web-regulation-status-offered"), answer),
        Status::DestinationInDoubt => (t!("web-regulation-status-in-doubt"), destination),
        Status::CrewUnconfirmed => (t!("web-regulation-status-crew-unconfirmed"), answer),
        Status::Unacknowledged => (t!("web-regulation-status-unacknowledged"), answer),
        Status::AwaitingDeparture => {
            (t!("web-regulation-status-awaiting-departure"), t!("web-regulation-due-departure"))
        }
        Status::InTransit => (t!("web-regulation-status-in-transit"), arrival),
        Status::Delayed => (t!("web-regulation-status-delayed"), arrival),
        Status::AtDoor => (t!("web-regulation-status-at-door"), t!("web-regulation-due-handover")),
    }
}

fn time_left(context: &RequestContext<'_>, case: &Case) -> Html {
    html! { @if case.is_overdue {
        @let text = |age: &str| t!(context, "web-regulation-late", age);
        (Tag::warning(context.render_elapsed(text, case.due)))
    } @else {
        b { (t!(context, "web-regulation-in")) " " (context.render_countdown(case.due)) } " "
    } }
}

fn holder(context: &RequestContext<'_>, case: &Case) -> Html {
    let Some(assignment) = assignment(&case.referral) else {
        return html! { b { (t!(context, "web-regulation-nobody")) } };
    };

    html! {
        @if is_assigned_to_user(context, assignment) { (t!(context, "web-regulation-you")) }
        @else { span.soft { (context.staff_label(assignment.regulator.as_ref())) } }
        @if !assignment.accepted {
            " " small { b { (t!(context, "web-regulation-not-accepted")) } }
        }
    }
}
