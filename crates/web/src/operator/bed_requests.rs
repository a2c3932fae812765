//! The numbers of beds that facilities have set, and that await an operator's confirmation.

use crate::components::{layout, places};
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Item, Notice};
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

#[derive(Deserialize)]
struct Form {
    ward: String,
    beds: u32,
}

/// Renders the requests, if there are any.
pub async fn render(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let wards = rpc_list!(
        context,
        Capacities
            .list_capacities(ListCapacitiesRequest {
                parent: "facilities/-".to_owned(),
                only_requested: true,
            })
            .capacities
    );
    let names = wards.iter().take(ROWS_MAX).map(|ward| &ward.name).collect();
    let directory = context.fetch_directory(names).await?;

    let rows = wards.iter().map(|ward| row(context, directory.get(&ward.name), ward));
    let card = Card::new(t!(context, "web-hospital-requests")).counted_list(rows);
    Ok(html! {
        @if context.fields.has("saved") { (Notice::success(t!(context, "web-hospital-saved"))) }
        @if !wards.is_empty() { (card) }
    })
}

fn row(context: &RequestContext<'_>, facility: &v1::Facility, ward: &v1::Capacity) -> Item {
    let button = |label: String, beds: u32| {
        Button::submit(label).post("confirm-beds", with("ward", &ward.name).with("beds", beds))
    };
    let beds = ward.requested_beds();
    let registered = ward.registered;
    let actions = html! { div.chips {
        (button(t!(context, "web-hospital-confirm-beds", beds), beds))
        @if ward.registration() == v1::RegistrationStatus::Confirmed {
            (button(t!(context, "web-hospital-keep-beds", registered), registered))
        }
    } };

    let url = with("clues", facility.name.clues()).to_url("services");
    Item::new(html! { a href=(url) { (facility.display_name) } })
        .meta(&[
            &places::institution_label(&facility.institution),
            &context.service_label(facility, &ward.name),
            &ui::telephone(&facility.telephone),
        ])
        .status(actions)
}

/// Confirms the requested number of beds, or the previous one.
pub async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let Form { ward: name, beds } = context.form()?;

    rpc_write!(context, Catalogue.confirm_capacity(ConfirmCapacityRequest { name, beds }))?;
    layout::redirect(&with("saved", 1).to_url("services"))
}
