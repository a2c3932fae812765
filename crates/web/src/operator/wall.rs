//! The national dashboard, which shows the whole country on one screen.

use super::alerts::Alerts;
use super::chart::{self, Period};
use super::selection::{Region, RegionSelection, region_url};
use super::{figures, shortages};
use crate::components::page::Page;
use crate::components::{map, places};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::ui::{self, Card, Item, Table};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// The number of states in the dashboard's list of those with the highest occupancy.
const FULLEST_STATES_SHOWN: usize = 5;

/// The number of institutions that fit beside the map.
const INSTITUTIONS_SHOWN: usize = 3;

/// Renders the national occupancy dashboard.
pub async fn page(context: &RequestContext<'_>, selection: RegionSelection) -> PageResult {
    let country = selection.load(context).await?;
    let mut alerts = Vec::from(Alerts::load(context, &country.current, 1).await?.summary(context));
    alerts.push(shortages::summary(context).await);

    Page::new(&country.title(context))
        .layout("room wall dark")
        .live("live")
        .actions(html! { (selection.area_switch(context)) (context.clock("")) })
        .render(context, render(context, &country, alerts))
}

fn render(context: &RequestContext<'_>, country: &Region, alerts: Vec<Item>) -> Html {
    let current = &country.current;
    let searching = context.format_count(current.searching_referrals);
    let stale = context.format_count(country.beds.stale);

    html! {
        div.panels.nation {
            div.tiles id="totals" data-live {
                (figures::bed_tiles(context, t!(context, "web-operator-national"), country))
                (ui::key_figure(t!(context, "web-operator-travelling"),
                    context.format_count(current.travelling_referrals), "",
                    t!(context, "web-operator-searching", searching)))
            }
            (Card::default().live("alerts").list(alerts))
            div.card.over id="beds" data-live {
                (map::render(context, &current.states, |code| Some(region_url(context, code))))
                dl.gauges { @for it in current.institutions.iter().take(INSTITUTIONS_SHOWN) {
                    dt { (places::institution_label(&it.name)) } dd { (figures::meter(it)) }
                } }
                (map::legend(context))
            }
            (chart::card(context, Period::Day, &country.history.recent))
            (fullest_states(context, &current.states))
        }
        div.row.wrap.between id="status" {
            (country.health.summary(context))
            p.row.soft id="unavailable" data-live {
                (t!(context, "web-operator-stale-count", stale))
                a href={ (region_url(context, "")) "#suspensions" } {
                    (t!(context, "diversion-count", count = current.suspensions.len()))
                }
            }
        }
    }
}

fn fullest_states(context: &RequestContext<'_>, states: &[v1::RegionOccupancy]) -> Card {
    let near = states.iter().filter_map(|state| state.outlook?.near_limit_percent).count();
    let title = t!(context, "web-operator-fullest-states");
    let headings = [
        t!(context, "web-operator-state"),
        t!(context, "web-operator-occupancy"),
        t!(context, "web-operator-free"),
        t!(context, "web-operator-in-three-days"),
        t!(context, "web-operator-warning"),
    ];
    let rows = html! { @for state in states.iter().take(FULLEST_STATES_SHOWN) { tr {
        th scope="row" { a href=(region_url(context, &state.name)) { (state.display_name) } }
        td.big { (map::percent_text(figures::percent(state))) }
        td.soft { (ui::optional(state.beds.map(|beds| context.format_count(beds.free)))) }
        td.soft { (figures::format_forecast(state)) }
        td { (figures::limit_tag(context, state)) }
    } } };

    let all = t!(context, "web-operator-all-states", near);
    Card::new(title)
        .live("fullest")
        .aside(html! { a href={ (region_url(context, "")) "#beds" } { (all) } })
        .part(Table::new(title, &headings, rows))
}
