//! The search for postcodes and municipalities. It reads no cluster state.

use crate::errors::ApiError;
use api::{FieldError, Problem, v1};
use geography::{LocationMatches, NamedLocation};

/// Returns the locations that a query may mean.
pub(super) fn search(query: &str) -> Result<v1::SearchLocationsResponse, ApiError> {
    if query.trim().is_empty() {
        return Err(FieldError::new("query", Problem::Missing).into());
    }
    let (found, exact) = match geography::search_locations(query) {
        LocationMatches::Exact(location) => (vec![location], true),
        LocationMatches::Suggestions(found) => (found, false),
    };
    Ok(v1::SearchLocationsResponse { locations: found.iter().map(message).collect(), exact })
}

fn message(location: &NamedLocation) -> v1::NamedLocation {
    v1::NamedLocation {
        display_name: location.to_string(),
        position: Some(v1::Position { latitude: location.latitude, longitude: location.longitude }),
        municipality: location.municipality_code.into(),
        state: location.state.clues_prefix.to_owned(),
        estimated: location.is_estimated,
    }
}
