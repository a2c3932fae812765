//! The national dashboard, which shows the whole country on one screen.

use super::chart::{self, Period};
use super::figures::{self, percent};
use super::selection::{RegionSelection, area_label, region_url};
use super::{health, overdue, shortages};
use crate::components::layout::Layout;
use crate::components::map::{self, percent_text};
use crate::components::{datetime, occupancy, places};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use i18n::t;
use maud::{Markup, html};
use wire::v1;

/// The number of states in the dashboard's list of those with the highest occupancy.
const FULLEST_STATES_SHOWN: usize = 5;

/// The number of institutions that fit beside the map.
const INSTITUTIONS_SHOWN: usize = 3;

/// Renders the national occupancy dashboard.
pub async fn page(context: &RequestContext<'_>, selection: &RegionSelection) -> PageResult {
    let country = selection.fetch_current(context).await?;
    let history = selection.fetch_history(context).await?;
    let health = health::render(context).await?;
    let overdue = overdue::summary(context).await?;
    let total = country.total.clone().unwrap_or_default();
    let area = selection.area;
    let stale = total.beds.unwrap_or_default().stale;
    let travelling = html! { b { (context.format_count(country.travelling_referrals)) } };
    let searching = context.format_count(country.searching_referrals);
    let body = html! { div.panels {
        div.tiles id="totals" data-live {
            (figures::bed_tiles(context, t!(context, "web-operator-national"), &total))
            (figures::tile(t!(context, "web-operator-travelling"), &travelling,
                &t!(context, "web-operator-searching", searching)))
        }
        section.card id="curve" data-live { (chart::render(context, Period::Day, &history.recent)) }
        section.card id="fullest" data-live { (fullest_states(context, &country.states)) }
        section.card id="shortages" data-live { (shortages::summary(context).await) }
        section.card id="late" data-live { (overdue) }
        div.row id="status" {
            div id="health" data-live { (health) }
            p id="unreported" data-live {
                span.late[stale > 0] {
                    (t!(context, "web-operator-stale-count", stale = context.format_count(stale)))
                }
            }
            p id="suspended" data-live { @if !country.suspensions.is_empty() {
                a.late href={ (region_url(context, "")) "#suspensions" } {
                    (t!(context, "diversion-count", count = country.suspensions.len()))
                }
            } }
            a.end href="holidays" { (t!(context, "web-operator-holidays")) }
            a href="incidents" { (t!(context, "incident-all")) }
            a href="report" { (t!(context, "web-report-tab")) }
            a href="services" { (t!(context, "web-operator-add-service")) }
            @if context.caller.manages_accounts {
                a href="accounts" { (t!(context, "web-account-tab")) }
            }
        }
        section.card id="beds" data-live {
            h2 { (area_label(context, area)) }
            (map::render(context, &country.states, |code| Some(region_url(context, code))))
            (render_institutions(&country.institutions))
            (map::legend(context))
        }
    } };
    let now = wire::time::timestamp(context.now);
    let header = html! {
        (selection.tabs(context))
        b.clock id="clock" data-live title=(context.zone_label("")) {
            (datetime::format_hour(now, ""))
        }
    };
    let layout = Layout { stream: Some("live"), class: "wall dark", header, hides_title: true };
    let title =
        format!("{} · {}", t!(context, "web-operator-whole-country"), area_label(context, area));
    Ok(context.render_layout(&title, &layout, &body))
}

fn fullest_states(context: &RequestContext<'_>, states: &[v1::RegionOccupancy]) -> Markup {
    let outlooks = states.iter().filter_map(|state| state.outlook);
    let near = outlooks.filter(|outlook| outlook.near_limit_percent.is_some()).count();
    let headings = [
        t!("web-operator-state"),
        t!("web-operator-occupancy"),
        t!("web-operator-free"),
        t!("web-operator-in-three-days"),
        t!("web-operator-warning"),
    ];
    html! {
        div.row {
            h2 { (t!(context, "web-operator-fullest-states")) }
            a.end href=(region_url(context, "")) {
                (t!(context, "web-operator-all-states", near))
            }
        }
        table {
            thead { tr { @for text in headings { th scope="col" { (context.translate(text)) } } } }
            tbody { @for state in states.iter().take(FULLEST_STATES_SHOWN) { tr {
                th scope="row" {
                    a href=(region_url(context, &state.name)) { (state.display_name) }
                }
                td { b { (percent_text(percent(state))) } }
                td { (context.format_count(state.beds.unwrap_or_default().free)) }
                td { (figures::format_forecast(state)) }
                td { (figures::limit_badge(context, state)) }
            } } }
        }
    }
}

fn render_institutions(all: &[v1::RegionOccupancy]) -> Markup {
    html! {
        ul.institutions { @for institution in all.iter().take(INSTITUTIONS_SHOWN) { li {
            span { (places::institution_label(&institution.name)) }
            (occupancy::bar(percent(institution).unwrap_or_default()))
            b { (percent_text(percent(institution))) }
        } } }
    }
}
