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
use client::records::{self, words};
pub use error::{ValueError, wrong};
use geography::STATES;
use identity::{Curp, Spanish};
use ledger::model::Clues;
use std::borrow::Cow;
use std::time::Duration;
use terminal::language::Texts;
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
    const WRONG: ValueError = wrong(
        "un plazo se escribe 500ms, 10s, 2m o 1h, de 1ms a 24h",
        "a time is written 500ms, 10s, 2m or 1h, from 1ms to 24h",
    );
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
        _ => Err(wrong(
            "una solicitud se identifica con un UUIDv7",
            "a request is identified by a UUIDv7",
        )),
    }
}

/// A person's random number.
pub fn person(text: &str) -> Result<Uuid, ValueError> {
    match Uuid::parse_str(text) {
        Ok(id) if !id.is_nil() => Ok(id),
        _ => Err(wrong(
            "una persona es un UUID al azar distinto de cero; aquí no va su CURP",
            "a person is a random UUID that is not zero; their CURP does not belong here",
        )),
    }
}

/// A CLUES, also in lower case.
pub fn clues(text: &str) -> Result<Clues, ValueError> {
    Clues::parse(text).map_err(|_| {
        wrong(
            "una CLUES son cinco letras y seis dígitos, como OCIMB000123",
            "a CLUES is five letters and six digits, like OCIMB000123",
        )
    })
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
    parsed.ok_or_else(|| {
        wrong("un miembro se escribe 1=127.0.0.1:7401", "a member is written 1=127.0.0.1:7401")
    })
}

/// A number of kilometres as metres: more than nothing, at most half the earth.
pub fn kilometres(text: &str) -> Result<u32, ValueError> {
    match text.parse::<f64>() {
        Ok(km) if km > 0.0 && km <= 20_100.0 => {
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bounded")]
            let metres = (km * 1_000.0).round().max(1.0) as u32;
            Ok(metres)
        }
        _ => Err(wrong(
            "una distancia son kilómetros, más de 0 y hasta 20100",
            "a distance is in kilometres, more than 0 and up to 20100",
        )),
    }
}

/// The number of a hold or booking, with or without what stands before it in its name.
pub fn commitment(text: &str) -> Result<u64, ValueError> {
    let bare = text.strip_prefix("holds/").or_else(|| text.strip_prefix("bookings/"));
    // The first one of a cluster has the number 0.
    bare.unwrap_or(text).parse().map_err(|_| {
        wrong(
            "un apartado o reserva se nombra 1234, holds/1234 o bookings/1234",
            "a hold or booking is named 1234, holds/1234 or bookings/1234",
        )
    })
}

/// The number of a referral, with or without what stands before it in its name.
pub fn referral(text: &str) -> Result<u64, ValueError> {
    text.strip_prefix("referrals/").unwrap_or(text).parse().map_err(|_| {
        wrong(
            "una referencia se nombra 1234 o referrals/1234",
            "a referral is named 1234 or referrals/1234",
        )
    })
}

/// A day of the calendar; one that can be read in two ways is refused with both.
pub fn day(text: &str) -> Result<LocalDate, ValueError> {
    date::Order::default().day(text)
}

/// A day of the calendar, also as people say it from today: `hoy`, `mañana`, `jueves` for the next
/// one, today included. Today is Mexico City's.
pub fn near_day(text: &str) -> Result<LocalDate, ValueError> {
    let today = Zone::CAPITAL.local(records::now()).date;
    date::said_from(text, today).map_or_else(|| day(text), Ok)
}

/// A CURP, with or without spaces and hyphens between its characters.
pub fn curp(text: &str) -> Result<String, ValueError> {
    let letters = text.chars().filter(|letter| letter.is_alphanumeric());
    let curp: String = letters.flat_map(char::to_uppercase).collect();
    match Curp::parse(&curp) {
        Ok(_) => Ok(curp),
        Err(error) => Err(ValueError(Texts {
            es: Cow::Owned(error.in_spanish()),
            en: Cow::Owned(error.to_string()),
        })),
    }
}

/// A public key, as 64 hexadecimal digits.
pub fn public_key(text: &str) -> Result<[u8; 32], ValueError> {
    audit::from_hexadecimal(&text.to_ascii_lowercase()).ok_or_else(|| {
        wrong(
            "una llave pública son 64 dígitos hexadecimales, como en cupo audit head",
            "a public key is 64 hexadecimal digits, as in cupo audit head",
        )
    })
}

/// A jurisdiction, as `MX`.
pub fn jurisdiction(text: &str) -> Result<Jurisdiction, ValueError> {
    text.parse().map_err(|_| {
        wrong(
            "una jurisdicción son dos letras mayúsculas de ISO 3166-1, como MX",
            "a jurisdiction is two capital letters of ISO 3166-1, like MX",
        )
    })
}

/// A bed's area, as `neonatal-intensive` or as cupo shows it.
pub fn area(text: &str) -> Result<i32, ValueError> {
    let wrong = wrong(
        "un área es general, intensive, intermediate, emergency, labour, recovery, newborn, \
         neonatal-intensive, burns o psychiatric",
        "an area is general, intensive, intermediate, emergency, labour, recovery, newborn, \
         neonatal-intensive, burns or psychiatric",
    );
    shown(text, &[words::area], wrong)
}

/// Whom a bed is for.
pub fn age_group(text: &str) -> Result<i32, ValueError> {
    if ["NINO", "NINA", "CHILD"].contains(&crate::plain::plain(text).as_str()) {
        return Ok(wire::v1::AgeGroup::Paediatric.into());
    }
    let name = |age_group| {
        let bed = BedType { age_group, ..BedType::default() };
        records::attributes(&bed).pop().unwrap_or_default()
    };
    shown(text, &[name], wrong("una edad es adult o paediatric", "an age is adult or paediatric"))
}

/// A specialty, as `internal-medicine`, by its published number or as cupo shows it, with or
/// without accents; one that may be several is refused with all of them.
pub fn specialty(text: &str) -> Result<i32, ValueError> {
    let numbered = text.parse().ok().and_then(|number: i32| Specialty::try_from(number).ok());
    if let Some(specialty) = numbered.filter(|named| *named != Specialty::Unspecified) {
        return Ok(specialty.into());
    }
    let wrong = wrong(
        "una especialidad es su nombre (cardiología) o su número (8); ver cupo facility get",
        "a specialty is its name (cardiology) or its number (8); see cupo facility get",
    );
    shown(text, &[words::specialty], wrong)
}

/// Who asks: `desk:17`.
pub fn author(text: &str) -> Result<Author, ValueError> {
    let parsed = ledger::model::Author::parse(&text.to_ascii_lowercase())
        .map(wire::convert::request::author_message);
    parsed.ok_or_else(|| {
        wrong(
            "quien pide es desk:17; el papel: desk, facility, citizen, operator o auditor",
            "who asks is desk:17; the role: desk, facility, citizen, operator or auditor",
        )
    })
}

/// The name of a value in the public messages.
pub(super) fn published(list: &str, text: &str) -> String {
    format!("{list}_{}", text.to_ascii_uppercase().replace('-', "_"))
}
