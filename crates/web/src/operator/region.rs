//! The page of one region (the country, a state or a hospital): its occupancy history, breakdown
//! tables and data exports.

use super::chart::{self, Period};
use super::figures::{self, percent};
use super::selection::{RegionSelection, area_label, area_url, region_url};
use super::{health, overdue};
use crate::components::datetime::{self, DAY_SECONDS};
use crate::components::layout::{self, Layout};
use crate::components::map::percent_text;
use crate::components::{forms, occupancy, places, suspensions};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use i18n::{Message, t};
use maud::{Markup, html};
use output::Rows;
use output::tables::occupancy as tables;
use wire::names::last_segment;
use wire::v1::{self, RegionOccupancy, Suspension};

/// Renders a region's page.
pub async fn page(context: &RequestContext<'_>, selection: &RegionSelection) -> PageResult {
    let found = selection.fetch_current(context).await?;
    let history = selection.fetch_history(context).await?;
    let total = found.total.clone().unwrap_or_default();
    let health = health::render(context).await?;
    let is_hospital = total.position.is_some();
    let overdue = match is_hospital {
        true => None,
        false => Some(overdue::list(context, &selection.region).await?),
    };
    let export = |page| context.fields.only(&["state", "hospital", "area"]).to_url(page);
    let body = html! {
        div.row {
            (breadcrumbs(context, &total))
            a.button.end href=(export("occupancy.csv")) { (t!(context, "web-operator-export")) }
            a.button href=(export("history.csv")) { (t!(context, "web-operator-export-history")) }
            @if is_hospital {
                a.button href=(status_url(&total.name)) { (t!(context, "diversion-manage")) }
            } @else {
                a.button href=(export("downtime")) { (t!(context, "web-downtime-sheet")) }
            }
        }
        div.tiles id="totals" data-live { (tiles(context, &total)) }
        div id="suspensions" data-live { (suspension_list(context, &found.suspensions)) }
        div.charts id="charts" data-live {
            section.card { (chart::render(context, Period::Weeks, &history.daily)) }
            @if !is_hospital {
                section.card { (chart::render(context, Period::Day, &history.recent)) }
            }
        }
        div id="beds" data-live { (breakdown_tables(context, &found, is_hospital)) }
        @if let Some(overdue) = overdue { div id="late" data-live { (overdue) } }
        div.hint id="health" data-live { (health) }
    };
    let name = match total.display_name.as_str() {
        "" => t!(context, "web-operator-whole-country"),
        name => name,
    };
    let title = format!("{name} · {}", area_label(context, selection.area));
    let stream = Some("live");
    let header = selection.tabs(context);
    let layout = Layout { stream, header, class: "region", ..Layout::default() };
    Ok(context.render_layout(&title, &layout, &body))
}

fn breadcrumbs(context: &RequestContext<'_>, total: &RegionOccupancy) -> Markup {
    let clues = total.name.strip_prefix("facilities/");
    html! {
        @if !total.name.is_empty() {
            a href=(region_url(context, "")) { (t!(context, "web-operator-whole-country")) }
        }
        @if let Some(clues) = clues {
            @if let Some(state) = clues.get(..2).and_then(geography::find_state) {
                "›" a href=(region_url(context, state.clues_prefix)) { (state.name) }
            }
            "›" span { (clues) " · " (contact(total)) }
        }
    }
}

fn contact(hospital: &RegionOccupancy) -> Markup {
    html! {
        (places::institution_label(&hospital.institution))
        @if !hospital.telephone.is_empty() { " · " (forms::telephone_link(&hospital.telephone)) }
    }
}

fn tiles(context: &RequestContext<'_>, total: &RegionOccupancy) -> Markup {
    let stale = html! { b { (context.format_count(total.beds.unwrap_or_default().stale)) } };
    html! {
        (figures::bed_tiles(context, t!(context, "web-operator-occupancy"), total))
        (figures::tile(t!(context, "web-operator-stale"), &stale,
            t!(context, "web-operator-stale-hint")))
        @if let Some(outlook) = total.outlook {
            @let range = html! {
                b { (figures::format_forecast(total)) } (figures::limit_badge(context, total))
            };
            @let note = match outlook.low_percent {
                Some(_) => t!(context, "web-operator-range-hint"),
                None => t!(context, "web-operator-no-history"),
            };
            (figures::tile(t!(context, "web-operator-in-three-days"), &range, note))
        }
    }
}

/// Renders the tables of a region's states or hospitals, its institutions and its areas.
fn breakdown_tables(
    context: &RequestContext<'_>,
    found: &v1::GetOccupancyResponse,
    is_leaf: bool,
) -> Markup {
    let link = |item: &RegionOccupancy| {
        html! {
            a href=(region_url(context, &item.name)) { (item.display_name) }
            @if !item.institution.is_empty() { " " small { (contact(item)) } }
        }
    };
    let institution = |item: &RegionOccupancy| html! { (places::institution_label(&item.name)) };
    let area = |item: &RegionOccupancy| {
        html! { a href=(area_url(context, item.area)) { (area_label(context, item.area)) } }
    };
    let duration = datetime::format_duration((DAY_SECONDS / 60) as u32);
    html! {
        (table(context, t!("web-operator-free-beds-state"), &found.states, &link))
        @if !found.states.is_empty() {
            p.hint { (t!(context, "web-operator-fewer-bed-ten-free", duration)) }
            @if found.past_warnings > 0 {
                p.hint {
                    (t!(context, "web-operator-track-record",
                        warnings = found.past_warnings, right = found.past_warnings_right))
                }
            }
        }
        (table(context, t!("web-operator-hospitals-fullest-first"), &found.hospitals, &link))
        @if !is_leaf {
            (table(context, t!("web-operator-institution"), &found.institutions, &institution))
        }
        (table(context, t!("web-operator-by-area"), &found.areas, &area))
    }
}

fn table(
    context: &RequestContext<'_>,
    title: Message,
    regions: &[RegionOccupancy],
    name: &dyn Fn(&RegionOccupancy) -> Markup,
) -> Markup {
    let has_outlook = regions.iter().any(|region| region.outlook.is_some());
    let mut headings = vec![
        t!(context, "web-operator-name-2"),
        t!(context, "web-operator-occupancy"),
        t!(context, "web-operator-free"),
        t!(context, "web-operator-beds"),
        t!(context, "web-operator-stale"),
        t!(context, "web-operator-late-reports"),
        t!(context, "web-operator-bookings-without-bed"),
    ];
    if has_outlook {
        headings.push(t!(context, "web-operator-in-three-days"));
        headings.push(t!(context, "web-operator-warning"));
    }
    let number = |number| context.format_count(number);
    let rows = html! { @for region in regions { tr {
        @let beds = region.beds.unwrap_or_default();
        th scope="row" { (name(region)) }
        td { div.gauge {
            (occupancy::bar(percent(region).unwrap_or_default())) b { (percent_text(beds.percent)) }
        } }
        td {
            span.late[u64::from(beds.free) * 10 < beds.reporting.into()] { (number(beds.free)) }
            @if let Some(before) = region.day_before {
                " " small.change { (figures::format_change(beds.free, before.free)) }
            }
        }
        td { (number(beds.reporting)) }
        @for value in [beds.stale, region.late_wards, region.overcommitted] {
            td { span.late[value > 0] { (number(value)) } }
        }
        @if has_outlook {
            td { (figures::format_forecast(region)) } td { (figures::limit_badge(context, region)) }
        }
    } } };
    html! { @if !regions.is_empty() { (forms::table(context.translate(title), &headings, rows)) } }
}

/// Exports the current figures of the country's states, a state's hospitals or a hospital's areas.
pub async fn export_current(context: &RequestContext<'_>) -> PageResult {
    let selection = RegionSelection::parse(context)?;
    let found = selection.fetch_current(context).await?;
    let parts = match context.fields.has("hospital") {
        true => found.areas,
        false => [found.states, found.hospitals].concat(),
    };
    let rows = tables::REGION.with_rows(parts.iter().map(tables::region));
    download(context, "occupancy", found.total.unwrap_or_default().name.as_str(), &rows)
}

/// Exports a region's daily history.
pub async fn export_history(context: &RequestContext<'_>) -> PageResult {
    let selection = RegionSelection::parse(context)?;
    let daily = selection.fetch_history(context).await?.daily;
    let rows = tables::SAMPLE.with_rows(daily.iter().map(tables::sample));
    download(context, "occupancy-history", &selection.region, &rows)
}

fn download(context: &RequestContext<'_>, kind: &str, region: &str, rows: &Rows) -> PageResult {
    let region = if region.is_empty() { "MX" } else { last_segment(region) };
    layout::download_csv(context, &format!("{kind}-{region}.csv"), rows)
}

fn status_url(facility: &str) -> String {
    with("hospital", last_segment(facility)).to_url("status")
}

fn suspension_list(context: &RequestContext<'_>, all: &[Suspension]) -> Markup {
    html! { @if !all.is_empty() { section.card {
        h2 { (t!(context, "diversion-count", count = all.len())) }
        @for suspension in all { p {
            a href=(status_url(&suspension.facility)) { (suspension.facility_display_name) }
            " · " (suspensions::describe(context, suspension))
        } }
    } } }
}
