//! The medicines that patients wait for, by state.

use crate::components::page::Page;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::ui::{self, Card, Icon, Item, Table};
use api::v1;
use i18n::t;
use maud::{Html, html};

fn state_name(shortage: &v1::Shortage) -> Html {
    let index = (shortage.state as usize).checked_sub(1);
    ui::optional(index.and_then(|index| geography::STATES.get(index)).map(|state| state.name))
}

/// Returns the wall's row with the country's largest shortage.
pub async fn summary(context: &RequestContext<'_>) -> Item {
    let limit = 1;
    let consistency = allow_stale();
    let found = rpc!(context, Medicines.get_shortages(GetShortagesRequest { limit, consistency }));

    let row = Item::link(t!(context, "web-care-shortages"), "shortages").lead(Icon::Pill);
    // A busy node rejects searches first, and the dashboard must then still show the beds.
    let Some(found) = context.optional(t!("web-unavailable-shortages"), found) else { return row };
    let Some(largest) = found.shortages.first() else {
        return row.meta(&[&t!(context, "web-care-no-shortages", min = found.min_lines)]);
    };

    let medicine = ui::optional(largest.medicine.as_ref().map(|it| &it.description));
    let count = t!(context, "web-operator-prescription-count", count = largest.lines);
    row.meta(&[&medicine, &state_name(largest)]).end(count)
}

/// Renders the largest shortages.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let found = rpc!(context, Medicines.get_shortages(GetShortagesRequest {}))?;

    let title = t!(context, "web-care-waiting-prescriptions");
    let headings = [
        t!(context, "care-column-medicine"),
        t!(context, "care-column-state"),
        t!(context, "care-column-lines"),
        t!(context, "care-column-packs"),
    ];
    let rows = html! { @for it in &found.shortages { tr {
        @let medicine = it.medicine.as_ref().required("medicine")?;
        th scope="row" { (medicine.description) (ui::meta(&[&medicine.clave])) }
        td { (state_name(it)) } td { (it.lines) } td { (it.packs) }
    } } };
    let card = Card::new(title).live("shortages").part(Table::new(title, &headings, rows));

    Page::new(t!(context, "web-care-shortages"))
        .subtitle(t!(context, "care-shortages-suppressed", min = found.min_lines))
        .live("live")
        .render(context, card)
}
