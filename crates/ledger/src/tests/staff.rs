//! Tests of display names and of services added by staff: their limits, and their replay after a
//! restore.

use crate::limits::PRACTITIONER_NAMES_PER_FACILITY_MAX;
use crate::model::{
    Author, DisplayName, FacilityId, FeatureLevel, Role, ServiceKind, Specialty, StaffMember, Text,
};
use crate::operations::{AddService, PutDisplayName, PutService, RaiseLevel};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{Command, Done, Limit, Operation, Outcome, Rejection};

const OPERATOR: Author = Author { principal: 1, role: Role::Operator };

fn apply(script: &mut Script, operation: Operation) -> Outcome {
    let command = Command { author: Some(OPERATOR), ..Command::without_request_id(operation) };
    script.ledger.apply(script.ledger.moment(), &[command], &mut script.events).remove(0).outcome
}

fn script_with_all_features() -> Script {
    let mut script = check("");
    apply(&mut script, Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
    script
}

fn put_name(facility: u32, number: usize, text: Option<&str>) -> Operation {
    let member =
        StaffMember::Practitioner { facility: FacilityId(facility), number: number as u32 };
    let name = text.map(|text| DisplayName {
        text: Text::new(text).unwrap(),
        room: Text::default(),
        practitioner: Default::default(),
    });
    Operation::PutDisplayName(PutDisplayName { member, name, keep_existing: false })
}

fn add_service(code: &str) -> Operation {
    let service = PutService::new(code, ServiceKind::Outpatient(Specialty(3)));
    Operation::AddService(AddService { facility: FacilityId(2), service })
}

#[test]
fn display_name_limit_allows_rename_and_remove_but_not_add() {
    let mut script = script_with_all_features();
    let max = PRACTITIONER_NAMES_PER_FACILITY_MAX;
    let done = Outcome::Done(Done::Empty);
    let full = Rejection::CatalogueFull { bound: Limit::DisplayNames };
    for number in 0..max {
        assert_eq!(apply(&mut script, put_name(0, number, Some("Ejemplo"))), done);
    }
    assert_eq!(apply(&mut script, put_name(0, max, Some("Muestra"))), full.into());
    assert_eq!(apply(&mut script, put_name(1, max, Some("Muestra"))), done);
    assert_eq!(apply(&mut script, put_name(0, 1, Some("Prueba"))), done);
    assert_eq!(apply(&mut script, put_name(0, 0, None)), done);
    assert_eq!(apply(&mut script, put_name(0, max, Some("Muestra"))), done);
    assert_eq!(script.ledger.digest(), script.ledger.recomputed_digest());
}

#[test]
fn replay_recovers_names_and_services_that_keep_their_id() {
    let mut script = script_with_all_features();
    let mut copy = script.ledger.clone();
    let base = script.events.len();
    for operation in [
        put_name(0, 1, Some("Ejemplo")),
        put_name(0, 2, Some("Muestra")),
        put_name(0, 1, None),
        add_service("eyes"),
    ] {
        apply(&mut script, operation);
    }
    assert_eq!(script.line("1 o1 facility OCIMS000099 icu:beds"), "facility 3");
    apply(&mut script, add_service("skin"));

    let skipped = copy.replay(&script.events[base..], script.ledger.revision());
    assert_eq!(skipped.len(), 2, "the import, and the service whose ID it displaced");
    assert!(copy.display_names().eq(script.ledger.display_names()));
    assert_eq!(copy.display_names().count(), 1);
    let added = script.service("OCIMB000023/eyes");
    assert_eq!(copy.service(added), script.ledger.service(added));
    assert_eq!(copy.find_violation(), None);
}
