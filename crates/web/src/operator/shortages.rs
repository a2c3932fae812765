//! The medicines that patients wait for, by state.

use crate::components::forms;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use geography::STATES;
use i18n::t;
use maud::{Markup, html};

/// Renders the dashboard's link, with the number of prescriptions in the largest shortages.
pub async fn link(context: &RequestContext<'_>) -> Markup {
    let found = rpc!(context, Medicines.get_shortages(GetShortagesRequest {}));
    let lines: u32 = found.iter().flat_map(|it| &it.shortages).map(|it| it.lines).sum();
    html! { a id="shortages" data-live href="shortages" {
        (t!(context, "web-care-shortages")) @if lines > 0 { " " span.count { (lines) } }
    } }
}

/// Renders the largest shortages.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let found = rpc!(context, Medicines.get_shortages(GetShortagesRequest {}))?;
    let headings = [
        t!("care-column-medicine"),
        t!("care-column-clave"),
        t!("care-column-state"),
        t!("care-column-lines"),
        t!("care-column-packs"),
    ];
    let rows = html! { @for it in &found.shortages {
        @let medicine = it.medicine.clone().unwrap_or_default();
        @let state = (it.state as usize).checked_sub(1).and_then(|index| STATES.get(index));
        tr {
            th scope="row" { (medicine.description) }
            td { (medicine.clave) } td { (state.map_or("", |it| it.name)) }
            td { (it.lines) } td { (it.packs) }
        }
    } };
    let body = html! {
        div id="shortages" data-live {
            (forms::table(t!(context, "web-care-waiting-prescriptions"),
                &headings.map(|it| context.translate(it)), rows))
        }
        p.hint { (t!(context, "care-shortages-suppressed", min = found.min_lines)) }
    };
    context.live_page(t!(context, "web-care-shortages"), "live", body)
}
