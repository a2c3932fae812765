//! The hospitals that are nearer than the recommended one, each with the reason against it.

use crate::components::datetime::format_duration;
use crate::components::pathway::capability_names;
use crate::request::context::RequestContext;
use crate::ui::{Card, Icon, Tag};
use api::v1::{self, ExclusionReason as Reason};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

/// Renders the hospitals, if there are any. Times are in `zone`.
pub fn render(
    context: &RequestContext<'_>,
    hospitals: &[v1::PassedOverHospital],
    zone: &str,
) -> Html {
    let rows = hospitals.iter().map(|hospital| {
        html! { li.item {
            div.grow {
                (hospital.facility_display_name) " " p { (reason_tag(context, hospital, zone)) }
            }
            p.soft { (format_duration(hospital.travel_seconds.div_ceil(60))) }
        } }
    });

    let card = Card::new(t!(context, "web-decision-passed-over")).id("passed-over");
    html! { @if !hospitals.is_empty() { (card.list(rows)) } }
}

fn reason_tag(context: &RequestContext<'_>, hospital: &v1::PassedOverHospital, zone: &str) -> Tag {
    let capabilities = capability_names(context, &hospital.capabilities);
    let general = context.cell_title(labels::exclusion_reason(hospital.reason));
    let text = match hospital.reason() {
        _ if capabilities.is_empty() => general,
        Reason::LacksCapability => t!(context, "web-decision-lacks", capabilities),
        Reason::Suspended => t!(context, "web-decision-suspended", capabilities),
        Reason::OutsideHours => t!(context, "web-decision-outside-hours", capabilities),
        Reason::CapabilityUnknown => t!(context, "web-decision-undeclared", capabilities),
        _ => general,
    };

    match hospital.until_time.map(|time| context.format_short_time(time, zone)) {
        Some(time) => Tag::warning(t!(context, "web-decision-until", text, time)).icon(Icon::Pause),
        None => Tag::plain(text).icon(Icon::Close),
    }
}
