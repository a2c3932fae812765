//! Asks where to search, and finds the facilities of the patient's institution around there.

use super::credential;
use crate::components::forms;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use geography::{STATES, State, Town};
use i18n::t;
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::{self, Position};

fn town_position(town: &Town) -> Position {
    let degrees = |hundredths| f64::from(hundredths) / 100.0;
    Position {
        latitude: degrees(town.north_centidegrees),
        longitude: degrees(-town.west_centidegrees),
    }
}

/// Formats a position for the `near` field, to about a kilometre.
pub fn format_position(position: Position) -> String {
    format!("{:.2},{:.2}", position.latitude, position.longitude)
}

/// Parses the `near` field.
pub fn requested_position(context: &RequestContext<'_>) -> Result<Position, PageError> {
    let position = input::location::parse_position(context.fields.text("near"));
    let position = position.map_err(|error| context.invalid_input(&error))?;
    Ok(Position { latitude: position.latitude, longitude: position.longitude })
}

/// Renders the controls with which the user picks a location. They open `page` with these fields
/// plus `near`. The towns in the state of the patient's postcode are offered as shortcuts.
pub fn location_form(
    context: &RequestContext<'_>,
    page: &str,
    fields: &Fields,
    postcode: &str,
) -> Markup {
    let near = |town| format_position(town_position(town));
    html! {
        p { button.wide type="button" data-locate=(t!(context, "web-citizen-we-could-not-get")) {
            (t!(context, "web-citizen-use-my-location"))
        } }
        @if let Some(state) = geography::state_of_postcode(postcode) {
            h2 { (state.name) }
            div.pairs { @for town in state.towns {
                a.button href=(fields.clone().with("near", near(town)).to_url(page)) { (town.name) }
            } }
        }
        form action=(page) {
            (forms::hidden_inputs(fields))
            label for="near" { (t!(context, "web-citizen-nearest-town")) }
            select id="near" name="near" required {
                option value="" { (t!(context, "web-citizen-choose")) }
                @for state in &STATES {
                    optgroup label=(state.name) { @for town in state.towns {
                        option value=(near(town)) { (town.name) }
                    } }
                }
            }
            p { button.main.wide { (t!(context, "web-citizen-continue")) } }
        }
    }
}

/// Returns an approximate distance for sorting, accurate enough within a state.
fn approximate_distance(from: Position, to: Position) -> u64 {
    let east = (to.longitude - from.longitude) * from.latitude.to_radians().cos();
    (((to.latitude - from.latitude).powi(2) + east.powi(2)).sqrt() * 1e4) as u64
}

/// Returns the Mexican state at a position, and the facilities in that state that belong to the
/// patient's institutions, nearest first. If the patient has no institution, returns all of the
/// state's facilities.
pub async fn own_facilities_near(
    context: &RequestContext<'_>,
    from: Position,
) -> Result<(&'static State, Vec<v1::Facility>), PageError> {
    let distance = |town| approximate_distance(from, town_position(town));
    let state = STATES.iter().min_by_key(|state| state.towns.iter().map(distance).min());
    let state = state.ok_or(PageError::NotFound)?;
    let institutions = credential::fetch_own_person(context).await?.institution_codes;
    let mut all = rpc_list!(
        context,
        Catalogue
            .list_facilities(ListFacilitiesRequest { state: state.clues_prefix.to_owned() })
            .facilities
    );
    all.retain(|facility| {
        institutions.is_empty()
            || institutions.iter().any(|code| code == last_segment(&facility.institution))
    });
    all.sort_by_key(|facility| {
        facility.position.map_or(u64::MAX, |position| approximate_distance(from, position))
    });
    Ok((state, all))
}
