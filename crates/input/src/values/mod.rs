//! Parsers of typed values in arguments, forms and tables.

pub mod capabilities;
pub mod choices;
pub(crate) mod date;
pub(crate) mod date_column;
pub(crate) mod date_list;
pub(crate) mod error;
pub mod hours;
pub mod need;
pub mod pathways;
mod quiet_hours;
pub(crate) mod shift_hours;
pub mod state;
pub mod time;
pub mod units;
pub(crate) mod weekdays;
pub mod wristband;

use crate::values::choices::match_label;
use api::v1::{Author, BedType, Specialty};
use api_columns::tables::{self, labels};
use audit::Jurisdiction;
use calendar::{LocalDate, Zone};
pub use error::{ValueError, invalid};
use geography::STATES;
use i18n::t;
use identity::{Bilingual, Curp};
use ledger::model::Clues;
pub use quiet_hours::parse_quiet_hours;
use std::time::Duration;
use uuid::Uuid;

/// Parses a duration such as `500ms`, `10s`, `2m` or `1h`, from 1 ms to one day.
pub fn parse_duration(text: &str) -> Result<Duration, ValueError> {
    const INVALID_DURATION: ValueError = invalid(t!("input-invalid-duration"));
    let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let number: u64 = number.parse().map_err(|_| INVALID_DURATION)?;
    let factor: u64 = match unit {
        "ms" => 1,
        "s" | "" => 1_000,
        "m" | "min" => 60_000,
        "h" => 3_600_000,
        _ => return Err(INVALID_DURATION),
    };
    match number.checked_mul(factor) {
        Some(millis @ 1..=86_400_000) => Ok(Duration::from_millis(millis)),
        _ => Err(INVALID_DURATION),
    }
}

/// Parses the length of a suspension, such as `90m`, `48h` or `3d`. The unit is required. The
/// cluster checks the limit, which depends on the reason.
pub fn parse_suspension_duration(text: &str) -> Result<Duration, ValueError> {
    let in_unit = |(suffix, seconds): (&str, u64)| {
        let number: u32 = text.strip_suffix(suffix)?.trim().parse().ok()?;
        Some(Duration::from_secs(u64::from(number) * seconds))
    };
    let units = [("s", 1), ("m", 60), ("min", 60), ("h", 3_600), ("d", 86_400)];
    units.into_iter().find_map(in_unit).ok_or(invalid(t!("diversion-duration-malformed")))
}

/// Parses the time that a study's result takes, such as `48h` or `5d`.
pub fn parse_result_time(text: &str) -> Result<Duration, ValueError> {
    let in_unit = |(suffix, seconds): (char, u32)| {
        text.strip_suffix(suffix)?.parse::<u32>().ok()?.checked_mul(seconds)
    };
    let seconds = [('m', 60), ('h', 3_600), ('d', 86_400)]
        .into_iter()
        .find_map(in_unit)
        .filter(|seconds| *seconds <= ledger::limits::RESULT_SECONDS_MAX);
    seconds.map(|it| Duration::from_secs(it.into())).ok_or(invalid(t!("care-input-result-time")))
}

/// Parses a request ID, which must be a UUIDv7.
pub fn request_id(text: &str) -> Result<Uuid, ValueError> {
    match Uuid::parse_str(text) {
        Ok(id) if id.get_version_num() == 7 => Ok(id),
        _ => Err(invalid(t!("input-invalid-request-id"))),
    }
}

/// Parses a person's ID, a random UUID.
pub fn parse_person_id(text: &str) -> Result<Uuid, ValueError> {
    match Uuid::parse_str(text) {
        Ok(id) if !id.is_nil() => Ok(id),
        _ => Err(invalid(t!("input-invalid-person-id"))),
    }
}

/// Parses a CLUES (facility code), ignoring case.
pub fn parse_clues(text: &str) -> Result<Clues, ValueError> {
    Clues::parse(text).map_err(|_| invalid(t!("input-invalid-clues")))
}

/// Parses a state's name, number, code or abbreviation into its two-letter CLUES prefix. The error
/// for an ambiguous input lists the candidates.
pub fn parse_state(text: &str) -> Result<String, ValueError> {
    let number = state::parse_number(text)?;
    Ok(STATES[usize::from(number) - 1].clues_prefix.to_owned())
}

/// Parses kilometres into metres. The distance must be positive and at most half the Earth's
/// circumference.
pub fn parse_km_as_metres(text: &str) -> Result<u32, ValueError> {
    match text.parse::<f64>() {
        Ok(km) if km > 0.0 && km <= 20_100.0 => {
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bounded")]
            let metres = (km * 1_000.0).round().max(1.0) as u32;
            Ok(metres)
        }
        _ => Err(invalid(t!("input-invalid-distance"))),
    }
}

/// Parses the ID of a hold or booking, with or without its resource name prefix.
pub fn parse_commitment_id(text: &str) -> Result<u64, ValueError> {
    let bare = text.strip_prefix("holds/").or_else(|| text.strip_prefix("bookings/"));
    // 0 is a valid ID, so accept any unsigned number.
    bare.unwrap_or(text).parse().map_err(|_| invalid(t!("input-invalid-booking")))
}

/// Parses the ID of a referral, with or without its resource name prefix.
pub fn parse_referral_id(text: &str) -> Result<u64, ValueError> {
    text.strip_prefix("referrals/")
        .unwrap_or(text)
        .parse()
        .map_err(|_| invalid(t!("input-invalid-referral")))
}

/// Parses the number of a study, line, document or document request, with or without its prefix,
/// and returns its resource name.
pub fn parse_numbered<Id: api::names::Numbered>(text: &str) -> Result<String, ValueError> {
    let number = text
        .strip_prefix(Id::prefix())
        .unwrap_or(text)
        .parse::<u64>()
        .map_err(|_| invalid(t!("care-input-number")))?;
    Ok(api::names::numbered_name(Id::from(number)))
}

/// Parses a date. The error for an ambiguous date lists both interpretations.
pub fn parse_day(text: &str) -> Result<LocalDate, ValueError> {
    date::DateOrder::default().parse_date(text)
}

/// Parses a date, or a day relative to today in Mexico City: `hoy`, `mañana`, or a weekday such as
/// `jueves` for its next occurrence, including today.
pub fn parse_relative_day(text: &str) -> Result<LocalDate, ValueError> {
    let today = Zone::MEXICO_CITY.to_local(tables::now()).date;
    date::parse_relative(text, today).map_or_else(|| parse_day(text), Ok)
}

/// Parses a CURP, ignoring spaces and hyphens.
pub fn parse_curp(text: &str) -> Result<String, ValueError> {
    let letters = text.chars().filter(|letter| letter.is_alphanumeric());
    let curp: String = letters.flat_map(char::to_uppercase).collect();
    match Curp::parse(&curp) {
        Ok(_) => Ok(curp),
        Err(error) => Err(ValueError::FormattedMessage(error.texts())),
    }
}

/// Parses a public key of 64 hexadecimal digits.
pub fn parse_public_key(text: &str) -> Result<[u8; 32], ValueError> {
    hex::FromHex::from_hex(text).map_err(|_| invalid(t!("input-invalid-public-key")))
}

/// Parses a jurisdiction such as `MX`.
pub fn parse_jurisdiction(text: &str) -> Result<Jurisdiction, ValueError> {
    text.parse().map_err(|_| invalid(t!("input-invalid-jurisdiction")))
}

/// Parses a bed area, such as `neonatal-intensive`, or its display name.
pub fn parse_bed_area(text: &str) -> Result<i32, ValueError> {
    let error = invalid(t!("input-invalid-area"));
    match_label(text, &[labels::area], error)
}

/// Parses the age group of a bed.
pub fn age_group(text: &str) -> Result<i32, ValueError> {
    if ["NINO", "NINA", "CHILD"].contains(&crate::normalize::normalize(text).as_str()) {
        return Ok(api::v1::AgeGroup::Paediatric.into());
    }
    let name = |age_group| {
        let bed = BedType { age_group, ..BedType::default() };
        tables::attributes(&bed).pop().unwrap_or_default()
    };
    match_label(text, &[name], invalid(t!("input-invalid-age-group")))
}

/// Parses a specialty: its keyword (`internal-medicine`), its API number, or its display name with
/// or without accents. The error for an ambiguous name lists the candidates.
pub fn specialty(text: &str) -> Result<i32, ValueError> {
    let numbered = text.parse().ok().and_then(|number: i32| Specialty::try_from(number).ok());
    if let Some(specialty) = numbered.filter(|named| *named != Specialty::Unspecified) {
        return Ok(specialty.into());
    }
    let error = invalid(t!("input-invalid-specialty"));
    match_label(text, &[labels::specialty], error)
}

/// Parses an author (the caller's role and ID): `desk:17`.
pub fn author(text: &str) -> Result<Author, ValueError> {
    let parsed = ledger::model::Author::parse(&text.to_ascii_lowercase())
        .map(api::convert::request::author_message);
    parsed.ok_or_else(|| invalid(t!("input-invalid-author")))
}

/// Returns the protobuf enum value name for a keyword.
pub(super) fn enum_value_name(prefix: &str, text: &str) -> String {
    format!("{prefix}_{}", text.to_ascii_uppercase().replace('-', "_"))
}

/// A geographic position in Mexico, in degrees.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Location {
    /// Degrees north.
    pub latitude: f64,
    /// Degrees east.
    pub longitude: f64,
}

#[cfg(test)]
mod tests {
    #[test]
    fn suspension_duration_needs_a_unit() {
        let seconds = |text| super::parse_suspension_duration(text).ok().map(|it| it.as_secs());
        assert_eq!(["90min", "48h", "3d"].map(seconds), [5_400, 172_800, 259_200].map(Some));
        assert_eq!(["2", "h", "-1h", "1.5h", "5ms"].map(seconds), [None; 5]);
    }
}
