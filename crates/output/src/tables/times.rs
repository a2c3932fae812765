//! Times as the clocks of the facility show them that they belong to.
//!
//! There is no way to show people UTC: a column says whose clocks, or that there is [`NO_PLACE`].

use crate::formats::Cell;
use calendar::{LocalDate, Zone, rfc3339};
use i18n::Texts;
use i18n::t;
use ledger::model::Moment;
use prost_types::Timestamp;

/// The zone of what belongs to no facility: people read Mexico City's clocks.
pub const NO_PLACE: &str = "";

/// A time at a facility in this zone. Programs get it with the zone's distance from UTC.
#[must_use]
pub fn time(time: Option<&Timestamp>, zone: &str) -> Cell {
    match moment(time, zone) {
        Cell::Time { local, zone: there, .. } if Zone::parse(zone).is_ok() => {
            Cell::Time { stamp: local.clone(), local, zone: there }
        }
        cell => cell,
    }
}

/// A time in this zone, beside those of other places. Programs get it in UTC, and can compare it.
#[must_use]
pub fn moment(time: Option<&Timestamp>, zone: &str) -> Cell {
    let Some(moment) = read(time) else { return Cell::Nothing };
    let zone = Zone::parse(zone).unwrap_or(Zone::CAPITAL);
    let (stamp, local) = (rfc3339::format(moment), rfc3339::format_local(moment, zone));
    Cell::Time { stamp, local, zone: zone.name() }
}

fn read(time: Option<&Timestamp>) -> Option<Moment> {
    wire::time::moment("", time?).ok()
}

/// How long ago a moment was, seen from another.
#[must_use]
pub fn age(time: Option<&Timestamp>, now: Moment) -> Cell {
    read(time).map_or(Cell::Nothing, |moment| Cell::Age { seconds: now.seconds_since(moment) })
}

/// The number of the weekday of a day written `YYYY-MM-DD`, from 1 for Monday; 0 for no day.
#[must_use]
pub fn weekday(day: &str) -> i32 {
    LocalDate::parse(day).map_or(0, |day| day.weekday() as i32 + 1)
}

/// The present, by this machine's clock.
#[must_use]
pub fn now() -> Moment {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    let micros = since.map(|since| since.as_micros()).unwrap_or_default();
    Moment::from_micros(u64::try_from(micros).unwrap_or(u64::MAX))
}

/// Whose clocks a zone has: `hora de Tijuana`.
#[must_use]
pub fn clocks(zone: &str) -> Texts<String> {
    let accents = [
        ("ncun", "ncún"),
        ("Meri", "Méri"),
        ("tlan", "tlán"),
        ("Jua", "Juá"),
        ("Bahia", "Bahía de"),
    ];
    let texts = match Zone::parse(zone).unwrap_or(Zone::CAPITAL) {
        Zone::CAPITAL => t!("output-mexico-city").into(),
        zone => {
            let city = wire::names::code(zone.name()).replace('_', " ");
            let city = accents.iter().fold(city, |city, (bare, right)| city.replace(bare, right));
            Texts::same(city)
        }
    };
    t!("output-detail-time", city = texts)
}
