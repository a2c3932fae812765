//! Tests of the changes that staff make to their facility and to its numbers of beds.

use crate::model::Registered::{self, Confirmed, Proposed};
use crate::model::{
    Author, BedArea, BedType, ExpectedRevision, FacilityEdit, FacilityId, FeatureLevel, Level,
    Revision, Role, ServiceId, ServiceKind, Text,
};
use crate::operations::{
    AddService, CloseService, ConfirmCapacity, EditFacility, PutFacility, PutService, RaiseLevel,
    ReopenService, SetBeds,
};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{Command, Done, Operation, Outcome, Rejection};
use alloc::{format, vec};

const CLUES: &str = "OCIMB000099";
const FACILITY: FacilityId = FacilityId(3);
const DONE: Outcome = Outcome::Done(Done::Empty);

/// A ward's registered and requested beds.
type Beds = (Registered, Option<u32>);

fn ward(code: &str, beds: u32) -> PutService {
    PutService::new(code, ServiceKind::Bed(BedType::standard(BedArea::General))).with_beds(beds)
}

/// Returns a hospital with 200 beds, to which staff may add 40.
fn catalogue_row() -> PutFacility {
    let mut row = PutFacility::example(CLUES, vec![ward("small", 6), ward("large", 194)]);
    row.profile.telephone = Text::new("imported").ok();
    row
}

fn telephone(text: &str) -> FacilityEdit {
    FacilityEdit { telephone: Text::new(text).ok(), ..FacilityEdit::default() }
}

struct Hospital(Script);

impl Hospital {
    fn new() -> Self {
        Self::at_level(FeatureLevel::NEWEST, catalogue_row())
    }

    fn at_level(to: FeatureLevel, row: PutFacility) -> Self {
        let mut hospital = Self(check(""));
        hospital.apply(Role::Operator, Operation::RaiseLevel(RaiseLevel { to }));
        hospital.import(row);
        hospital
    }

    fn apply(&mut self, role: Role, operation: Operation) -> Outcome {
        let author = Some(Author { principal: 1, role });
        let command = Command { author, ..Command::without_request_id(operation) };
        let now = self.0.ledger.moment();
        let outcome = self.0.ledger.apply(now, &[command], &mut self.0.events).remove(0).outcome;
        assert_eq!(self.0.ledger.find_violation(), None);
        outcome
    }

    fn import(&mut self, row: PutFacility) {
        let outcome = self.apply(Role::Operator, Operation::PutFacility(row));
        assert_eq!(outcome, Outcome::Done(Done::Facility(FACILITY)));
    }

    fn id(&self, code: &str) -> ServiceId {
        self.0.service(&format!("{CLUES}/{code}"))
    }

    fn beds(&self, code: &str) -> Beds {
        let ward = self.0.ledger.service(self.id(code)).unwrap().ward.as_ref().unwrap();
        (ward.registered, ward.requested_beds())
    }

    fn set(&mut self, code: &str, beds: u32) -> Beds {
        let set = SetBeds { service: self.id(code), beds, expected: None };
        assert_eq!(self.apply(Role::Facility, Operation::SetBeds(set)), DONE);
        self.beds(code)
    }

    fn add(&mut self, code: &str, beds: u32) -> Beds {
        let add = AddService { facility: FACILITY, service: ward(code, beds) };
        assert_eq!(self.apply(Role::Facility, Operation::AddService(add)), DONE);
        self.beds(code)
    }

    fn edit(&mut self, edit: FacilityEdit, read: Option<Revision>) -> Outcome {
        let expected = read.map(|read| ExpectedRevision { read });
        let edit = EditFacility { facility: FACILITY, edit, expected };
        self.apply(Role::Facility, Operation::EditFacility(edit))
    }

    fn contact(&self) -> [Option<&str>; 2] {
        let profile = &self.0.ledger.facility(FACILITY).unwrap().profile;
        [profile.telephone.as_deref(), profile.address.as_deref()]
    }
}

#[test]
fn small_increases_add_up_until_an_operator_confirms() {
    let mut hospital = Hospital::new();
    for beds in [7, 8, 1, 10] {
        assert_eq!(hospital.set("small", beds), (Confirmed(beds), None));
    }
    assert_eq!(hospital.set("small", 11), (Confirmed(10), Some(11)));
    assert_eq!(hospital.set("small", 10), (Confirmed(10), None), "the request is withdrawn");

    hospital.set("small", 20);
    let confirm = ConfirmCapacity { service: hospital.id("small"), beds: 20 };
    hospital.apply(Role::Operator, Operation::ConfirmCapacity(confirm));
    assert_eq!(hospital.set("small", 31), (Confirmed(20), Some(31)));
    assert_eq!(hospital.set("small", 30), (Confirmed(30), None));
}

#[test]
fn new_and_reopened_wards_share_the_limit_of_their_facility() {
    let mut hospital = Hospital::new();
    assert_eq!(hospital.set("large", 204), (Confirmed(204), None));
    assert_eq!(hospital.add("first", 30), (Confirmed(30), None));
    assert_eq!(hospital.add("second", 1), (Proposed(1), Some(1)));

    let service = hospital.id("first");
    let close = Operation::CloseService(CloseService { service });
    let reopen = Operation::ReopenService(ReopenService { service });
    hospital.apply(Role::Facility, close.clone());
    hospital.apply(Role::Facility, reopen.clone());
    assert_eq!(hospital.beds("first"), (Confirmed(30), None));

    hospital.apply(Role::Facility, close);
    assert_eq!(hospital.set("second", 1), (Confirmed(1), None));
    hospital.apply(Role::Facility, reopen);
    assert_eq!(hospital.beds("first"), (Proposed(30), Some(30)));
}

#[test]
fn limit_of_an_empty_facility_depends_on_its_level_of_care() {
    for (level, most) in [(Level::First, 10), (Level::Second, 30)] {
        let mut row = PutFacility::example(CLUES, vec![]);
        row.profile.level = level;
        let mut hospital = Hospital::at_level(FeatureLevel::NEWEST, row);
        assert_eq!(hospital.add("new", most + 1), (Proposed(most + 1), Some(most + 1)));
        assert_eq!(hospital.set("new", most), (Confirmed(most), None));
    }
}

#[test]
fn ward_added_by_staff_is_only_proposed_at_level_10() {
    let mut hospital = Hospital::at_level(FeatureLevel(10), catalogue_row());
    assert_eq!(hospital.add("new", 1), (Proposed(1), None));
}

#[test]
fn import_keeps_edits_until_the_facility_follows_the_catalogue() {
    let mut hospital = Hospital::new();
    let mut row = catalogue_row();
    row.profile.address = Text::new("street").ok();
    hospital.set("small", 8);
    for (text, kept) in [("edited", Some("edited")), ("", None)] {
        hospital.edit(telephone(text), None);
        hospital.import(row.clone());
        assert_eq!(hospital.contact(), [kept, Some("street")]);
    }
    assert_eq!(hospital.beds("small"), (Confirmed(8), None));

    hospital.edit(FacilityEdit { follow_catalogue: true, ..FacilityEdit::default() }, None);
    hospital.import(row);
    assert_eq!(hospital.contact(), [Some("imported"), Some("street")]);
}

#[test]
fn concurrent_edits_conflict_only_if_they_disagree() {
    let mut hospital = Hospital::new();
    let read = Some(hospital.0.ledger.revision());
    let address = FacilityEdit { address: Text::new("street").ok(), ..FacilityEdit::default() };
    for edit in [telephone("first"), telephone("first"), address] {
        assert_eq!(hospital.edit(edit, read), DONE);
    }
    assert_eq!(hospital.edit(telephone("second"), read), Rejection::EditConflict.into());
    assert_eq!(hospital.contact(), [Some("first"), Some("street")]);

    for (beds, outcome) in [(7, DONE), (7, DONE), (8, Rejection::EditConflict.into())] {
        let set = SetBeds { service: hospital.id("small"), beds, expected: Some(6) };
        assert_eq!(hospital.apply(Role::Facility, Operation::SetBeds(set)), outcome);
    }
}

#[test]
fn replay_recovers_edits_without_approving_beds() {
    let mut hospital = Hospital::new();
    let mut copy = hospital.0.ledger.clone();
    let base = hospital.0.events.len();
    hospital.edit(telephone("edited"), None);
    hospital.set("small", 8);
    hospital.set("small", 80);
    hospital.add("new", 5);

    let ledger = &hospital.0.ledger;
    assert_eq!(copy.replay(&hospital.0.events[base..], ledger.revision()).len(), 0);
    assert_eq!(copy.facility(FACILITY), ledger.facility(FACILITY));
    for id in [hospital.id("small"), hospital.id("new")] {
        assert_eq!(copy.service(id), ledger.service(id));
    }
}
