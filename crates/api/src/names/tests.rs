//! Tests that resource names round-trip, and that errors state the expected pattern.

use crate::convert::place;
use crate::input::{FieldError, InputError, Problem};
use crate::names;
use ledger::model::{
    AgendaId, AgendaShape, BedArea, BedType, CluesError, CommitmentId, Institution,
    InstitutionCode, Moment, Place, ServiceId, ServiceKind, SlotId, Specialty, Text,
};
use ledger::operations::{PublishAgenda, PutFacility, PutInstitution, PutService};
use ledger::{Command, Ledger, Operation, Outcome, Rejection};
use proptest::prelude::*;

/// Builds a ledger with two facilities. Facility 0 has a ward (service 0) and a consulting room
/// (service 1) with ten slots (agenda 0). Facility 1 is empty.
pub(crate) fn ledger() -> Ledger {
    let mut ledger = Ledger::new(1);
    let code = InstitutionCode::parse("IMB").expect("valid institution code");
    let institution = Institution::with_name(Text::new("IMSS-Bienestar").expect("short"));
    let services = vec![
        PutService::new("ward", ServiceKind::Bed(BedType::standard(BedArea::General))),
        PutService::new("room", ServiceKind::Outpatient(Specialty(8))),
    ];
    let shape = AgendaShape {
        start: Moment::from_seconds(2_000),
        step_seconds: 600,
        length_seconds: 600,
        columns: 10,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    let operations = [
        Operation::PutInstitution(PutInstitution { code, institution, expected: None }),
        Operation::PutFacility(PutFacility::example("OCIMB000010", services)),
        Operation::PutFacility(PutFacility::example("OCIMB000022", Vec::new())),
        Operation::PublishAgenda(PublishAgenda { service: ServiceId(1), shape }),
    ];
    let commands = operations.map(Command::without_request_id);
    let outcomes = ledger.apply(Moment::from_seconds(1_000), &commands, &mut Vec::new());
    assert!(
        outcomes.iter().all(|applied| matches!(applied.outcome, Outcome::Done(_))),
        "{outcomes:?}"
    );
    ledger
}

fn slot(index: u16) -> Place {
    Place::Slot(SlotId { agenda: AgendaId(0), index })
}

#[test]
fn place_names_round_trip() {
    let view = ledger();
    for place in [Place::Bed(ServiceId(0)), Place::Bed(ServiceId(1)), slot(0), slot(9)] {
        let name = names::place_name(&view, place);
        assert_eq!(names::place(&view, "name", &name), Ok(place), "{name}");
    }
    assert_eq!(names::place_name(&view, slot(9)), "facilities/OCIMB000010/slots/0-9");
    let lower = names::place(&view, "name", "facilities/ocimb000010/services/ward");
    assert_eq!(lower, Ok(Place::Bed(ServiceId(0))));
}

#[test]
fn invalid_place_names_give_specific_errors() {
    let view = ledger();
    let unknown = |name: &str, rejection| InputError::unknown("name", name, rejection);
    let check = |name: &str, expected: InputError| {
        assert_eq!(names::place(&view, "name", name), Err(expected), "{name}");
    };
    let field = |problem| InputError::Field(FieldError::new("name", problem));
    let pattern = |pattern| field(Problem::MalformedName { pattern });
    let place = "facilities/{clues}/services/{code} or facilities/{clues}/slots/{agenda}-{index}";
    check("", pattern(place));
    check("facilities/OCIMB000010", pattern(place));
    check("beds/1/services/ward", pattern("facilities/{clues}"));
    check("facilities/OCIMB000010/x/services/ward", pattern("facilities/{clues}"));
    check(
        "facilities/OCIMB/services/ward",
        field(Problem::InvalidClues(CluesError::Length { bytes: 5 })),
    );
    check("facilities/OCIMB000010/services/Ward", field(Problem::InvalidServiceCode));
    check("facilities/OCIMB000010/services/", field(Problem::InvalidServiceCode));
    let slots = "facilities/{clues}/slots/{agenda}-{index}";
    for numbers in ["", "1", "-", "1-", "-1", "1--1", "+1-1", "1-70000", "5000000000-1", "a-b"] {
        check(&format!("facilities/OCIMB000010/slots/{numbers}"), pattern(slots));
    }
    let name = "facilities/OCIMB000034/services/ward";
    check(name, unknown("facilities/OCIMB000034", Rejection::UnknownFacility));
    let name = "facilities/OCIMB000022/services/ward";
    check(name, unknown(name, Rejection::UnknownService));
    // A slot name is accepted even if its agenda is missing from the view, because the ledger
    // checks the slot later.
    let new = Place::Slot(SlotId { agenda: AgendaId(7), index: 0 });
    assert_eq!(names::place(&view, "name", "facilities/OCIMB000010/slots/7-0"), Ok(new));
    let name = "facilities/OCIMB000022/slots/0-0";
    check(name, unknown(name, Rejection::UnknownAgenda));
}

#[test]
fn commitment_parses_hold_and_booking_names() {
    let check = |name: &str, expected: Option<u64>| {
        assert_eq!(names::commitment("name", name).ok(), expected.map(CommitmentId), "{name}");
    };
    check("holds/0", Some(0));
    check("bookings/18446744073709551615", Some(u64::MAX));
    check("bookings/18446744073709551616", None);
    check("bookings/", None);
    check("bookings/-1", None);
    check("booking/1", None);
    check("bookings/1/x", None);
}

#[test]
fn echoed_name_is_truncated_and_sanitized() {
    let long = format!("facilities/{}\n\u{1b}[31m", "é".repeat(100));
    let InputError::UnknownResource { name, .. } =
        InputError::unknown("name", &long, Rejection::UnknownFacility)
    else {
        panic!("expected an unknown-name error")
    };
    assert!(name.len() <= 80 && !name.chars().any(char::is_control));
}

proptest! {
    #[test]
    fn arbitrary_names_never_panic(text in ".{0,60}", prefix in 0_usize..5) {
        let view = ledger();
        let prefixes = ["", "facilities/", "facilities/OCIMB000010/services/",
            "facilities/OCIMB000010/slots/", "holds/"];
        let name = format!("{}{text}", prefixes[prefix]);
        let place = names::place(&view, "name", &name);
        if let Ok(place) = place {
            prop_assert!(view.service_of(place).is_some() || matches!(place, Place::Slot(_)));
        }
        drop(names::commitment("name", &name));
        drop(names::institution("name", &name));
    }

    #[test]
    fn place_numbers_round_trip(number: u64) {
        match place::from_number("number", number) {
            Ok(place) => prop_assert_eq!(place::number(place), number),
            Err(_) => prop_assert!(number > u64::from(u32::MAX) << 1),
        }
    }

    #[test]
    fn places_round_trip_through_numbers(service: u32, agenda: u32, index: u16) {
        let slot = Place::Slot(SlotId { agenda: AgendaId(agenda), index });
        for place in [Place::Bed(ServiceId(service)), slot] {
            prop_assert_eq!(place::from_number("number", place::number(place)), Ok(place));
        }
    }
}
