//! Values that are more than text.

pub mod choices;
pub(crate) mod date;
pub(crate) mod date_list;
pub(crate) mod error;
pub mod hours;
pub mod need;
pub(crate) mod shift_hours;
pub(crate) mod state;
pub mod time;
pub mod units;
pub(crate) mod weekdays;

use crate::values::choices::shown;
use audit::Jurisdiction;
use calendar::{LocalDate, Zone};
pub use error::{ValueError, wrong};
use geography::STATES;
use i18n::t;
use identity::{Curp, Spanish};
use ledger::model::Clues;
use output::tables::{self, words};
use std::time::Duration;
use uuid::Uuid;
use wire::v1::{Author, BedType, Specialty};

/// A member as it is written: `1=127.0.0.1:7401`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberValue {
    /// Its number.
    pub node: u64,
    /// Its address.
    pub address: String,
}

/// `500ms`, `10s`, `2m`, `1h`; more than nothing and at most a day.
pub fn duration(text: &str) -> Result<Duration, ValueError> {
    const WRONG: ValueError = wrong(t!("input-time-written-500ms-10s"));
    let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let number: u64 = number.parse().map_err(|_| WRONG)?;
    let factor: u64 = match unit {
        "ms" => 1,
        "s" | "" => 1_000,
        "m" | "min" => 60_000,
        "h" => 3_600_000,
        _ => return Err(WRONG),
    };
    match number.checked_mul(factor) {
        Some(millis @ 1..=86_400_000) => Ok(Duration::from_millis(millis)),
        _ => Err(WRONG),
    }
}

/// A UUIDv7.
pub fn request_id(text: &str) -> Result<Uuid, ValueError> {
    match Uuid::parse_str(text) {
        Ok(id) if id.get_version_num() == 7 => Ok(id),
        _ => Err(wrong(t!("input-request-identified-uuidv7"))),
    }
}

/// A person's random number.
pub fn person(text: &str) -> Result<Uuid, ValueError> {
    match Uuid::parse_str(text) {
        Ok(id) if !id.is_nil() => Ok(id),
        _ => Err(wrong(t!("input-person-random-uuid-not"))),
    }
}

/// A CLUES, also in lower case.
pub fn clues(text: &str) -> Result<Clues, ValueError> {
    Clues::parse(text).map_err(|_| wrong(t!("input-clues-five-letters-six")))
}

/// The two letters with which a state's CLUES begin, for its name, number, letters or abbreviation;
/// one that may be several is refused with all of them.
pub fn state(text: &str) -> Result<String, ValueError> {
    let number = state::number(text)?;
    Ok(STATES[usize::from(number) - 1].letters.to_owned())
}

/// `1=127.0.0.1:7401`.
pub fn member(text: &str) -> Result<MemberValue, ValueError> {
    let parsed = text.split_once('=').and_then(|(node, address)| {
        let node: u64 = node.parse().ok().filter(|node| *node > 0)?;
        let address: std::net::SocketAddr = address.parse().ok()?;
        Some(MemberValue { node, address: address.to_string() })
    });
    parsed.ok_or_else(|| wrong(t!("input-member-written-1-127")))
}

/// A number of kilometres as metres: more than nothing, at most half the earth.
pub fn kilometres(text: &str) -> Result<u32, ValueError> {
    match text.parse::<f64>() {
        Ok(km) if km > 0.0 && km <= 20_100.0 => {
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bounded")]
            let metres = (km * 1_000.0).round().max(1.0) as u32;
            Ok(metres)
        }
        _ => Err(wrong(t!("input-distance-kilometres-more-0"))),
    }
}

/// The number of a hold or booking, with or without what stands before it in its name.
pub fn commitment(text: &str) -> Result<u64, ValueError> {
    let bare = text.strip_prefix("holds/").or_else(|| text.strip_prefix("bookings/"));
    // The first one of a cluster has the number 0.
    bare.unwrap_or(text).parse().map_err(|_| wrong(t!("input-hold-booking-named-1234")))
}

/// The number of a referral, with or without what stands before it in its name.
pub fn referral(text: &str) -> Result<u64, ValueError> {
    text.strip_prefix("referrals/")
        .unwrap_or(text)
        .parse()
        .map_err(|_| wrong(t!("input-referral-named-1234")))
}

/// A day of the calendar; one that can be read in two ways is refused with both.
pub fn day(text: &str) -> Result<LocalDate, ValueError> {
    date::Order::default().day(text)
}

/// A day of the calendar, also as people say it from today: `hoy`, `mañana`, `jueves` for the next
/// one, today included. Today is Mexico City's.
pub fn near_day(text: &str) -> Result<LocalDate, ValueError> {
    let today = Zone::CAPITAL.local(tables::now()).date;
    date::said_from(text, today).map_or_else(|| day(text), Ok)
}

/// A CURP, with or without spaces and hyphens between its characters.
pub fn curp(text: &str) -> Result<String, ValueError> {
    let letters = text.chars().filter(|letter| letter.is_alphanumeric());
    let curp: String = letters.flat_map(char::to_uppercase).collect();
    match Curp::parse(&curp) {
        Ok(_) => Ok(curp),
        Err(error) => Err(ValueError::Formatted(error.texts())),
    }
}

/// A public key, as 64 hexadecimal digits.
pub fn public_key(text: &str) -> Result<[u8; 32], ValueError> {
    audit::from_hexadecimal(&text.to_ascii_lowercase())
        .ok_or_else(|| wrong(t!("input-public-key-64-hexadecimal")))
}

/// A jurisdiction, as `MX`.
pub fn jurisdiction(text: &str) -> Result<Jurisdiction, ValueError> {
    text.parse().map_err(|_| wrong(t!("input-jurisdiction-two-capital")))
}

/// A bed's area, as `neonatal-intensive` or as cupo shows it.
pub fn area(text: &str) -> Result<i32, ValueError> {
    let wrong = wrong(t!("input-area-general-intensive"));
    shown(text, &[words::area], wrong)
}

/// Whom a bed is for.
pub fn age_group(text: &str) -> Result<i32, ValueError> {
    if ["NINO", "NINA", "CHILD"].contains(&crate::plain::plain(text).as_str()) {
        return Ok(wire::v1::AgeGroup::Paediatric.into());
    }
    let name = |age_group| {
        let bed = BedType { age_group, ..BedType::default() };
        tables::attributes(&bed).pop().unwrap_or_default()
    };
    shown(text, &[name], wrong(t!("input-age-adult-paediatric")))
}

/// A specialty, as `internal-medicine`, by its published number or as cupo shows it, with or
/// without accents; one that may be several is refused with all of them.
pub fn specialty(text: &str) -> Result<i32, ValueError> {
    let numbered = text.parse().ok().and_then(|number: i32| Specialty::try_from(number).ok());
    if let Some(specialty) = numbered.filter(|named| *named != Specialty::Unspecified) {
        return Ok(specialty.into());
    }
    let wrong = wrong(t!("input-specialty-name-cardiology"));
    shown(text, &[words::specialty], wrong)
}

/// Who asks: `desk:17`.
pub fn author(text: &str) -> Result<Author, ValueError> {
    let parsed = ledger::model::Author::parse(&text.to_ascii_lowercase())
        .map(wire::convert::request::author_message);
    parsed.ok_or_else(|| wrong(t!("input-asks-desk-17")))
}

/// The name of a value in the public messages.
pub(super) fn published(list: &str, text: &str) -> String {
    format!("{list}_{}", text.to_ascii_uppercase().replace('-', "_"))
}

/// A place in Mexico, in degrees.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Near {
    /// Degrees north.
    pub latitude: f64,
    /// Degrees east.
    pub longitude: f64,
}
