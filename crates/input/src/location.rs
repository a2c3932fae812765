//! Parses a location in Mexico, given as a postcode, a municipality or `LAT,LON`.

use crate::import::position::{correct_coordinates, parse_micro_degrees};
use crate::values::Location;
use crate::values::error::{ValueError, invalid};
use geography::{LocationMatches, NamedLocation};
use i18n::t;

/// Why a text identifies no location.
#[derive(Debug)]
pub struct UnresolvedLocation {
    /// The problem and its remedy.
    pub error: ValueError,
    /// The locations that the user may mean.
    pub suggestions: Vec<NamedLocation>,
}

/// Resolves a postcode, a municipality or `LAT,LON` to a position and its full name.
pub fn resolve(text: &str) -> Result<(Location, String), UnresolvedLocation> {
    let text = text.trim();
    let position_error = match parse_position(text) {
        Ok(position) => return Ok((position, text.to_owned())),
        Err(error) => error,
    };
    let suggestions = match geography::search_locations(text) {
        LocationMatches::Exact(found) => {
            let position = Location { latitude: found.latitude, longitude: found.longitude };
            return Ok((position, found.to_string()));
        }
        LocationMatches::Suggestions(suggestions) => suggestions,
    };
    let error = if !suggestions.is_empty() {
        invalid(t!("input-location-inexact"))
    } else if text.chars().any(char::is_alphabetic) || text.chars().all(char::is_numeric) {
        invalid(t!("input-location-unknown"))
    } else {
        position_error
    };
    Err(UnresolvedLocation { error, suggestions })
}

/// Parses a postcode, a municipality or `LAT,LON`. The error lists what the user may mean.
pub fn parse_location(text: &str) -> Result<Location, ValueError> {
    match resolve(text) {
        Ok((position, _)) => Ok(position),
        Err(unresolved) if unresolved.suggestions.is_empty() => Err(unresolved.error),
        Err(unresolved) => {
            let names = unresolved
                .suggestions
                .iter()
                .map(|it| format!("'{it}'"))
                .collect::<Vec<_>>()
                .join("; ");
            Err(ValueError::FormattedMessage(t!("input-ambiguous-location", names)))
        }
    }
}

/// Parses a position in Mexico as `LAT,LON` in degrees. A decimal comma is accepted if another
/// separator divides the two. The error for a position outside Mexico suggests a likely correction.
pub fn parse_position(text: &str) -> Result<Location, ValueError> {
    const INVALID_POSITION: ValueError = invalid(t!("input-invalid-position"));
    let is_separator = |part: char| part.is_whitespace() || matches!(part, ';' | '/');
    let mut parts: Vec<&str> = text.split(is_separator).filter(|part| !part.is_empty()).collect();
    if let [only] = parts[..] {
        parts = only.split(',').collect();
    }
    let [north, east] = parts[..] else { return Err(INVALID_POSITION) };
    let degrees =
        |part: &str| parse_micro_degrees(part.trim_end_matches(',')).ok_or(INVALID_POSITION);
    let (position, correction) = correct_coordinates(degrees(north)?, degrees(east)?)
        .ok_or_else(|| invalid(t!("input-outside-mexico")))?;
    let latitude = f64::from(position.latitude_e6) / 1e6;
    let longitude = f64::from(position.longitude_e6) / 1e6;
    if correction.is_none() {
        return Ok(Location { latitude, longitude });
    }
    let probably = format!("{latitude},{longitude}");
    Err(ValueError::FormattedMessage(t!("input-outside-mexico-suggestion", probably)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn postcode_and_coordinates_give_the_same_position() {
        let oaxaca = Location { latitude: 17.07, longitude: -96.72 };
        for text in ["68000", "17.07,-96.72"] {
            assert_eq!(parse_location(text).ok(), Some(oaxaca), "{text}");
        }
    }

    #[test]
    fn error_shows_what_to_write_instead() {
        for (text, remedy) in [
            ("Benito Juárez", "'Benito Juárez, Quintana Roo'"),
            ("6700", "06700"),
            ("19.43,99.13", "19.43,-99.13"),
        ] {
            let error = parse_location(text).expect_err(text).to_string();
            assert!(error.contains(remedy), "{error}");
        }
    }
}
