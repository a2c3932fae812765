//! Asks where to search, and finds the facilities of the patient's institution around there.

use super::credential;
use crate::components::near;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::ui::{Button, Card, Item, Picker};
use api::names::NameField;
use api::v1::{self, Position};
use geography::{LocationMatches, State};
use i18n::t;
use maud::{Html, html};

/// Formats a position for the `near` field, to about a kilometre.
pub fn format_position(position: Position) -> String {
    format!("{:.2},{:.2}", position.latitude, position.longitude)
}

/// Renders the controls that open this page again with these fields plus `near`. The patient's
/// clinic, their postcode and the main towns of its state are offered as shortcuts.
pub fn form(
    context: &RequestContext<'_>,
    fields: &Fields,
    details: Option<&v1::PersonDetails>,
    clinic: Option<Position>,
) -> Html {
    let url = |at| fields.clone().with("near", format_position(at)).to_url(&context.page);
    let clinic = clinic.map(|at| Item::link(t!(context, "web-citizen-near-usual-clinic"), url(at)));
    let postcode = details.map(|details| details.postcode.as_str());
    let home = postcode.and_then(|postcode| {
        let LocationMatches::Exact(at) = geography::search_locations(postcode) else { return None };
        let url = url(Position { latitude: at.latitude, longitude: at.longitude });
        Some(Item::link(t!(context, "web-citizen-near-postcode", postcode), url))
    });
    let town_link = |town: &geography::Town| {
        let latitude = f64::from(town.north_centidegrees) / 100.0;
        let longitude = -f64::from(town.west_centidegrees) / 100.0;
        Button::link(town.name, url(Position { latitude, longitude }))
    };

    html! {
        (Card::default().list(clinic.into_iter().chain(home)))
        (near::locate_button(context))
        (near::form(context, &context.page, fields, t!(context, "web-citizen-continue")))
        @if let Some(state) = postcode.and_then(geography::state_of_postcode) {
            h2 { (t!(context, "web-citizen-nearest-town")) }
            (Picker::Names.render(state.towns.iter().map(town_link)))
        }
    }
}

/// Returns the Mexican state at `near`, and the facilities in that state that belong to the
/// patient's institutions, by travel time. If the patient has no institution, returns all of the
/// state's facilities.
pub async fn own_facilities_near(
    context: &RequestContext<'_>,
) -> Result<(&'static State, Vec<v1::Facility>), PageError> {
    let from = near::position(context)?;
    let state = match geography::search_locations(context.fields.text("near")) {
        LocationMatches::Exact(location) => location.state,
        LocationMatches::Suggestions(_) => {
            geography::state_near(from.latitude, from.longitude).ok_or(PageError::NotFound)?
        }
    };
    let institutions = credential::fetch_own_person(context).await?.institution_codes;

    let prefix = state.clues_prefix.to_owned();
    let near = Some(from);
    let mut all = rpc_list!(
        context,
        Catalogue.list_facilities(ListFacilitiesRequest { state: prefix.clone(), near }).facilities
    );
    all.retain(|facility| {
        institutions.is_empty()
            || institutions.iter().any(|code| code == facility.institution.code())
    });
    Ok((state, all))
}
