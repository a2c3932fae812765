//! Renders a region's occupancy figures, for the national dashboard and the region pages.

use super::selection::Region;
use crate::components::map::percent_text;
use crate::request::context::RequestContext;
use crate::ui::{self, OCCUPANCY_THRESHOLDS, Tag};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Returns a region's occupancy in percent, or `None` if none of its wards is reporting.
pub fn percent(region: &v1::RegionOccupancy) -> Option<u32> {
    region.beds?.percent
}

/// Renders a region's occupancy as a bar, or a dash if it is unknown.
pub fn meter(region: &v1::RegionOccupancy) -> Html {
    percent(region).map_or_else(|| html! { (percent_text(None)) }, ui::occupancy_meter)
}

/// Renders the tiles of a region's occupancy and free beds.
pub fn bed_tiles(context: &RequestContext<'_>, title: &str, region: &Region) -> Html {
    let Region { total, beds, .. } = region;
    let before = total.day_before.and_then(|beds| beds.percent);
    let change = beds.percent.zip(before).and_then(|(now, before)| format_change(now, before));
    let trend = html! { @if let Some(change) = change { span {
        (t!(context, "web-operator-points", change)) small { (t!(context, "web-operator-in-day")) }
    } } };
    let taken = context.format_count(beds.reporting.saturating_sub(beds.free));
    let all = context.format_count(beds.reporting);

    let free = html! { span.own { (context.format_count(beds.free)) } };
    let ventilators = context.format_count(total.free_ventilators);
    let paediatric = context.format_count(total.free_paediatric);
    let kinds = ui::meta(&[
        &t!(context, "web-operator-ventilators", ventilators),
        &t!(context, "web-operator-paediatric-beds", beds = paediatric),
    ]);

    html! {
        (ui::key_figure(title, percent_text(beds.percent), trend,
            t!(context, "web-operator-of-beds", taken, all)))
        (ui::key_figure(t!(context, "web-operator-free-beds"), free, "", kinds))
    }
}

/// Formats a change as `▲ 3` or `▼ 3`, if there is one.
pub fn format_change(now: u32, before: u32) -> Option<String> {
    let arrow = if now < before { '▼' } else { '▲' };
    (now != before).then(|| format!("{arrow}\u{a0}{}", now.abs_diff(before)))
}

/// Formats the range of occupancy that is forecast for a state three days from now.
pub fn format_forecast(state: &v1::RegionOccupancy) -> String {
    match state.outlook.and_then(|it| it.low_percent.zip(it.high_percent)) {
        Some((low, high)) => format!("{low}–{}", percent_text(Some(high))),
        None => percent_text(None),
    }
}

/// Renders a tag if a state is near an occupancy limit or has reached one.
pub fn limit_tag(context: &RequestContext<'_>, state: &v1::RegionOccupancy) -> Html {
    let is_fullest = percent(state) >= OCCUPANCY_THRESHOLDS.last().copied();

    html! {
        @if let Some(limit) = state.outlook.and_then(|it| it.near_limit_percent) {
            (Tag::warning(t!(context, "web-operator-near-limit", limit)))
        } @else if let Some(limit) = state.outlook.and_then(|it| it.reached_limit_percent) {
            @let text = t!(context, "web-operator-reached-limit", limit);
            @if is_fullest { (Tag::warning(text)) } @else { (Tag::plain(text)) }
        }
    }
}
