//! The page of one region (the country, a state or a hospital): its occupancy history, breakdown
//! tables and data exports.

use super::alerts::{self, Alerts};
use super::chart::{self, Period};
use super::figures;
use super::selection::{Region, RegionSelection, area_label, area_url, region_url, status_url};
use crate::components::page::Page;
use crate::components::{layout, places, suspensions};
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::ui::{self, Button, Card, Icon, Table, Tag};
use api::names::{Name, NameField, last_segment};
use api::v1::{self, RegionOccupancy};
use i18n::{Message, t};
use maud::{Html, html};
use output::Rows;
use output::tables::occupancy as tables;

/// Renders a region's page.
pub async fn page(context: &RequestContext<'_>, selection: RegionSelection) -> PageResult {
    let region = selection.load(context).await?;
    let alerts = match selection.region.resource() {
        Some(Name::Facility(_)) => None,
        _ => Some(Alerts::load(context, &region.current, ROWS_MAX).await?),
    };

    Page::new(&region.title(context))
        .wide()
        .live("live")
        .subtitle(breadcrumbs(context, &region.total))
        .actions(selection.area_switch(context))
        .render(context, render(context, &region, alerts))
}

fn render(context: &RequestContext<'_>, region: &Region, alerts: Option<Alerts>) -> Html {
    let Region { total, current, history, .. } = region;
    let is_hospital = total.position.is_some();
    let export = |label: Message, page| {
        let url = context.fields.only(&["state", "hospital", "area"]).to_url(page);
        Button::link(context.translate(label), url).icon(Icon::Save).quiet()
    };

    html! {
        div.row.wrap {
            @if is_hospital {
                (Button::link(t!(context, "diversion-manage"), status_url(&total.name)).main())
            } @else { (export(t!("web-downtime-sheet"), "downtime")) }
            (export(t!("web-operator-export"), "occupancy.csv"))
            (export(t!("web-operator-export-history"), "history.csv"))
        }
        @if is_hospital {
            div.chips id="suspensions" data-live {
                (suspensions::render_all(context, &current.suspensions))
            }
        }
        @if let Some(alerts) = alerts { div.alerts { (alerts.render(context)) } }
        div.tiles id="totals" data-live { (tiles(context, region)) }
        div.tiles {
            (chart::card(context, Period::Weeks, &history.daily))
            @if !is_hospital { (chart::card(context, Period::Day, &history.recent)) }
        }
        div.stack id="beds" data-live { (breakdown_tables(context, current, is_hospital)) }
        (region.health.summary(context))
    }
}

fn breadcrumbs(context: &RequestContext<'_>, total: &RegionOccupancy) -> Html {
    let code = last_segment(&total.name);

    html! { @if let Some(state) = code.get(..2).and_then(geography::find_state) { p.row.wrap {
        a href=(region_url(context, "")) { (t!(context, "web-operator-whole-country")) }
        a href=(region_url(context, state.clues_prefix)) {
            (t!(context, "web-operator-state-now", state = state.name))
        }
        @if total.position.is_some() { (contact(total)) }
    } } }
}

fn contact(hospital: &RegionOccupancy) -> Html {
    let institution = places::institution_label(&hospital.institution);
    ui::meta(&[&institution, &hospital.name.clues(), &ui::telephone(&hospital.telephone)])
}

fn tiles(context: &RequestContext<'_>, region: &Region) -> Html {
    let total = &region.total;

    html! {
        (figures::bed_tiles(context, t!(context, "web-operator-occupancy"), region))
        (ui::key_figure(t!(context, "web-operator-stale"), context.format_count(region.beds.stale),
            "", t!(context, "web-operator-stale-hint")))
        @if let Some(outlook) = total.outlook {
            @let note = match outlook.low_percent {
                Some(_) => t!(context, "web-operator-range-hint"),
                None => t!(context, "web-operator-no-history"),
            };
            (ui::key_figure(t!(context, "web-operator-in-three-days"),
                figures::format_forecast(total), figures::limit_tag(context, total), note))
        }
    }
}

/// Renders the tables of a region's states or hospitals, its institutions and its areas.
fn breakdown_tables(
    context: &RequestContext<'_>,
    found: &v1::GetOccupancyResponse,
    is_hospital: bool,
) -> Html {
    let link = |item: &RegionOccupancy| {
        html! {
            a href=(region_url(context, &item.name)) { (item.display_name) } " "
            @if item.intake_closed { (alerts::closed_tag(context)) }
            @if item.position.is_some() { (contact(item)) }
        }
    };
    let institution = |item: &RegionOccupancy| html! { (places::institution_label(&item.name)) };
    let area = |item: &RegionOccupancy| {
        html! { a href=(area_url(context, item.area)) { (area_label(context, item.area)) } }
    };

    html! {
        (table(context, t!("web-operator-free-beds-state"), &found.states, &link))
        @if !found.states.is_empty() {
            small { (t!(context, "web-operator-fewer-bed-ten-free", duration = "24 h")) }
            @if found.past_warnings > 0 { small {
                (t!(context, "web-operator-track-record",
                    warnings = found.past_warnings, right = found.past_warnings_right))
            } }
        }
        (table(context, t!("web-operator-hospitals-fullest-first"), &found.hospitals, &link))
        @if !is_hospital {
            (table(context, t!("web-operator-institution"), &found.institutions, &institution))
        }
        (table(context, t!("web-operator-by-area"), &found.areas, &area))
    }
}

fn table(
    context: &RequestContext<'_>,
    title: Message,
    regions: &[RegionOccupancy],
    name: &dyn Fn(&RegionOccupancy) -> Html,
) -> Html {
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

    let number = |count, is_alarming: bool| {
        let text = context.format_count(count);
        html! { @if is_alarming { (Tag::warning(text)) } @else { (text) } }
    };
    let rows = html! { @for region in regions { @if let Some(beds) = region.beds { tr {
        @let change = region.day_before.and_then(|it| figures::format_change(beds.free, it.free));
        th scope="row" { (name(region)) }
        td { (figures::meter(region)) }
        td {
            (number(beds.free, u64::from(beds.free) * 10 < u64::from(beds.reporting)))
            " " span.unit { (ui::optional(change)) }
        }
        td { (context.format_count(beds.reporting)) }
        @for count in [beds.stale, region.late_wards, region.overcommitted] {
            td { (number(count, count > 0)) }
        }
        @if has_outlook {
            td { (figures::format_forecast(region)) } td { (figures::limit_tag(context, region)) }
        }
    } } } };

    let title = context.translate(title);
    let card = Card::new(title).part(Table::new(title, &headings, rows));
    html! { @if !regions.is_empty() { (card) } }
}

/// Exports the current figures of the country's states, a state's hospitals or a hospital's areas.
pub async fn export_current(context: &RequestContext<'_>) -> PageResult {
    let selection = RegionSelection::parse(context)?;
    let found = selection.fetch_current(context).await?;
    let parts = if context.fields.has("hospital") {
        found.areas
    } else {
        [found.states, found.hospitals].concat()
    };
    let rows = tables::REGION.with_rows(parts.iter().map(tables::region));
    download(context, "occupancy", &selection.region, &rows)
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
