//! Converts options to request fields. An omitted option becomes an empty field.

use api::names::Name;
use api::v1::Position;
use bytes::Bytes;
use calendar::LocalDate;
use input::values::Location;
use ledger::model::Clues;
use uuid::Uuid;

pub(crate) fn person_bytes(person: Option<Uuid>) -> Bytes {
    person.map(|id| Bytes::copy_from_slice(id.as_bytes())).unwrap_or_default()
}

pub(crate) fn facility_name_or_empty(clues: Option<Clues>) -> String {
    clues.map(|clues| Name::Facility(clues.as_str()).to_string()).unwrap_or_default()
}

pub(crate) fn date_text(day: Option<LocalDate>) -> String {
    day.map(|day| day.to_string()).unwrap_or_default()
}

pub(crate) fn position(location: Location) -> Position {
    Position { latitude: location.latitude, longitude: location.longitude }
}
