//! Parses a location in Mexico, given as `LAT,LON`.

use crate::import::position::{meant, micro_degrees};
use crate::values::Near;
use crate::values::error::{ValueError, wrong};
use i18n::t;

/// Parses a position in Mexico as `LAT,LON` in degrees. A decimal comma is accepted if another
/// separator divides the two. The error for a position outside Mexico suggests a likely correction.
pub fn near(text: &str) -> Result<Near, ValueError> {
    const WRONG: ValueError = wrong(t!("input-position-written-19-4326"));
    let apart = |part: char| part.is_whitespace() || matches!(part, ';' | '/');
    let mut parts: Vec<&str> = text.split(apart).filter(|part| !part.is_empty()).collect();
    if let [one] = parts[..] {
        parts = one.split(',').collect();
    }
    let [north, east] = parts[..] else { return Err(WRONG) };
    let degrees = |part: &str| micro_degrees(part.trim_end_matches(',')).ok_or(WRONG);
    let (found, slip) =
        meant(degrees(north)?, degrees(east)?).ok_or_else(|| wrong(t!("input-not-mexico")))?;
    let [latitude, longitude] =
        [found.latitude_e6, found.longitude_e6].map(|micros| f64::from(micros) / 1e6);
    if slip.is_none() {
        return Ok(Near { latitude, longitude });
    }
    let probably = format!("{latitude},{longitude}");
    Err(ValueError::Formatted(t!("input-not-mexico-maybe", probably)))
}
