//! The few facilities, wards and slots that a simulation run books. There are so few that clients
//! contend for them.

use super::clients::people::{self, institution};
use super::clock::START_SECONDS;
use ledger::model::{
    AgendaId, AgendaShape, Author, BedArea, BedType, Clues, FacilityId, Institution,
    InstitutionCode, Moment, Place, Role, ServiceId, ServiceKind, SlotId, Specialty, Text,
};
use ledger::operations::{PublishAgenda, PutFacility, PutInstitution, PutService};
use ledger::{Command, Operation};

/// Number of facilities.
pub const FACILITY_COUNT: u32 = 3;
/// Initial number of beds in each facility's ward.
pub const BEDS_PER_WARD: u32 = 3;
/// Number of slots in each facility's agenda.
pub const SLOTS_PER_AGENDA: u16 = 4;
/// Capacity of each slot.
pub const SLOT_CAPACITY: u8 = 2;

/// The last facility's teleconsultation service, whose slots come from its schedule.
pub const TELECONSULTATION_SERVICE: ServiceId = ServiceId(2 * FACILITY_COUNT);

/// Returns the commands that create the initial data.
pub fn bootstrap_commands() -> Vec<Command> {
    let mut operations = Vec::new();
    for (number, name) in (0..).zip(["IMSS-Bienestar", "IMSS"]) {
        let code = institution(number);
        let institution = Institution::with_name(text(name));
        operations.push(Operation::PutInstitution(PutInstitution {
            code,
            institution,
            expected: None,
        }));
    }
    operations.extend((0..FACILITY_COUNT).map(|number| put_facility(number, institution(number))));
    operations.extend((0..FACILITY_COUNT).map(publish_agenda));
    let by_operator =
        |operation| Command { author: Some(operator()), ..Command::without_request_id(operation) };
    operations.into_iter().map(by_operator).chain(people::bootstrap_commands()).collect()
}

/// Returns the operator who creates the initial data and confirms beds.
pub fn operator() -> Author {
    Author { principal: 1, role: Role::Operator }
}

/// Returns all places.
pub fn places() -> Vec<Place> {
    let beds = (0..FACILITY_COUNT).map(|facility| Place::Bed(ward(facility)));
    let slots = (0..FACILITY_COUNT).flat_map(|facility| {
        (0..SLOTS_PER_AGENDA)
            .map(move |index| Place::Slot(SlotId { agenda: AgendaId(facility), index }))
    });
    beds.chain(slots).collect()
}

/// Returns a facility's ward.
pub const fn ward(facility: u32) -> ServiceId {
    ServiceId(2 * facility)
}

/// Returns a facility's index, which is also the ID of its agenda.
pub const fn facility_index(facility: FacilityId) -> u32 {
    facility.0
}

/// Returns the institution that owns a place.
pub fn institution_of(place: Place) -> InstitutionCode {
    institution(match place {
        Place::Bed(service) => service.0 / 2,
        Place::Slot(slot) => slot.agenda.0.min(FACILITY_COUNT - 1),
    })
}

fn put_facility(number: u32, institution: InstitutionCode) -> Operation {
    let beds = ServiceKind::Bed(BedType::standard(BedArea::General));
    let ward = PutService::new("general-adult", beds).with_beds(BEDS_PER_WARD);
    let agenda = PutService::new("family-medicine", ServiceKind::Outpatient(Specialty(1)));
    let mut put = PutFacility::example(clues(number).as_str(), vec![ward, agenda]);
    put.profile.institution = institution;
    if number == FACILITY_COUNT - 1 {
        put.services.push(PutService::new("remote", ServiceKind::Teleconsultation(Specialty(1))));
    }
    Operation::PutFacility(put)
}

/// Returns a facility's CLUES.
pub fn clues(facility: u32) -> Clues {
    Clues::parse(&format!("OCIMB{facility:06}")).expect("five letters, six digits")
}

fn publish_agenda(facility: u32) -> Operation {
    let shape = AgendaShape {
        start: Moment::from_seconds(START_SECONDS + 36_000),
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: SLOTS_PER_AGENDA,
        row_seconds: 86_400,
        rows: 1,
        capacity: SLOT_CAPACITY,
    };
    Operation::PublishAgenda(PublishAgenda { service: ServiceId(2 * facility + 1), shape })
}

fn text<const BYTES: usize>(text: &str) -> Text<BYTES> {
    Text::new(text).expect("a short text")
}
