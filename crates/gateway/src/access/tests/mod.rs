//! Tests the access model for every role against own and foreign resources.

mod generated;

use crate::access::methods::AccessRule;
use crate::access::{Authentication, CallerIdentity, CareParties, Resource, decide, operations};
use crate::errors::ApiError;
use auth::Caller;
use ledger::model::{
    AgeGroup, Author, BedArea, BedCount, BedType, CallerContext, Clues, CommitmentId, Coverage,
    Day, FacilityId, FeatureLevel, Institution, InstitutionCode, Level, Moment, Need, NeedKind,
    PersonId, PersonStatus, Place, Position, ReferralId, RequestId, Role, ServiceId, ServiceKind,
    Sex, Text,
};
use ledger::operations::{
    AffiliationLine, Arrive, Cancel, FeedAffiliations, Hold, HoldItem, HoldOrBook, PutFacility,
    PutInstitution, PutService, RaiseLevel, RegisterPerson, Report, RequestReferral,
};
use ledger::{Command, Operation, Outcome, View};
use std::num::NonZeroU128;
use tonic::Request;

const NOW: Moment = Moment::from_seconds(1_790_000_000);
/// The CLUES codes of three facilities, which belong to the institutions IMB, IMS and IMB, in that
/// order.
const FACILITIES: [&str; 3] = ["OCIMB000010", "OCIMS000010", "OCIMB000020"];

fn code(text: &str) -> InstitutionCode {
    InstitutionCode::parse(text).expect("three letters")
}

fn person(number: u128) -> PersonId {
    PersonId(NonZeroU128::new(number).expect("not zero"))
}

const fn author(principal: u64, role: Role) -> Author {
    Author { principal, role }
}

/// Returns a report of five free beds.
fn bed_report(service: u32) -> Report {
    Report {
        service: ServiceId(service),
        sequence: 1,
        incarnation: 1,
        beds: BedCount { free: 5, open: 5, ..BedCount::default() },
        available: 5,
        accounted_through: 0,
        exceptions: Vec::new(),
        counted: None,
        board: None,
    }
}

/// Builds a ledger with three hospitals and three people: Ana (1), covered by IMB; Beto (2),
/// covered by IMS; and Carla (3), who is uninsured. Desks 17 and 18 book Ana and Beto at their own
/// institutions' hospitals, and citizen 9 makes a booking without a patient. Desk 18 refers Beto
/// from his hospital, and Ana requests a referral herself.
fn sample_view() -> View {
    let mut view = View::new(1);
    let mut events = Vec::new();
    let mut apply = |author: Option<Author>, operation: Operation| {
        let request = RequestId::Natural;
        let caller = CallerContext::default();
        let command = Command { request, not_after: NOW, author, caller, policy: None, operation };
        let applied = view.apply(NOW, &[command], &mut events);
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    };
    let newest = RaiseLevel { to: FeatureLevel::NEWEST };
    apply(Some(author(1, Role::Operator)), Operation::RaiseLevel(newest));
    for institution in ["IMB", "IMS"] {
        let name = Text::new(institution).expect("short");
        let code = code(institution);
        let institution = Institution::with_name(name);
        apply(
            None,
            Operation::PutInstitution(PutInstitution { code, institution, expected: None }),
        );
    }
    let ward = BedType { censable: false, ..BedType::standard(BedArea::General) };
    for (clues, number) in FACILITIES.into_iter().zip(0..) {
        let services = vec![PutService::new("ward", ServiceKind::Bed(ward)).with_beds(9)];
        apply(None, Operation::PutFacility(PutFacility::example(clues, services)));
        apply(None, Operation::Report(bed_report(number)));
    }
    for number in 1..=3 {
        let person = person(number);
        let status = PersonStatus::Registered;
        let registration = RegisterPerson { person, status, link: None };
        apply(Some(author(1, Role::Operator)), Operation::RegisterPerson(registration));
    }
    for (institution, number) in [("IMB", 1), ("IMS", 2)] {
        let from = Day::from_moment(NOW);
        let until = Day(u16::MAX);
        let person = person(number);
        let link = None;
        let coverage = Coverage::Active;
        let lines = vec![AffiliationLine { person, link, coverage, from, until }];
        let feed = FeedAffiliations { institution: code(institution), sequence: 1, lines };
        apply(Some(author(1, Role::Operator)), Operation::FeedAffiliations(feed));
    }
    let book = |place: u32, person| {
        let items = [HoldItem::new([Place::Bed(ServiceId(place))])].into();
        let terms = HoldOrBook::Book;
        let triage = None;
        let request_consent = false;
        let overcapacity = None;
        Operation::Hold(Hold {
            items,
            terms,
            arrival_seconds: 0,
            person,
            triage,
            request_consent,
            overcapacity,
            allow_conflict: None,
            agreed: None,
            visit: None,
            summary: None,
        })
    };
    apply(Some(author(17, Role::Desk)), book(0, Some(person(1))));
    apply(Some(author(18, Role::Desk)), book(1, Some(person(2))));
    apply(Some(author(9, Role::Citizen)), book(1, None));
    let refer = |origin: Option<u32>, person| {
        let area = BedArea::General;
        let age = AgeGroup::Any;
        let kind = NeedKind::Bed { area, age, isolation: false, ventilator: false };
        let near = Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 });
        Operation::RequestReferral(RequestReferral {
            origin: origin.map(FacilityId),
            person: Some(person),
            need: Need {
                kind,
                near,
                level: Level::NotApplicable,
                sex: Sex::Any,
                capabilities: None,
                pathway: None,
                onset: None,
                traits: None,
            },
            triage: None,
            suggested: None,
            known_at: None,
            initial_offering: ledger::operations::InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        })
    };
    apply(Some(author(18, Role::Desk)), refer(Some(1), person(2)));
    apply(Some(author(8, Role::Citizen)), refer(None, person(1)));
    view
}

/// Returns the context of an authenticated caller on a method that reads records.
fn caller_identity(
    principal: u64,
    role: Role,
    facility: Option<&str>,
    institution: Option<&str>,
    own_person: Option<u128>,
) -> CallerIdentity {
    let caller = Caller {
        author: author(principal, role),
        facility: facility.map(|clues| Clues::parse(clues).expect("a CLUES")),
        institution: institution.map(code),
        person: own_person.map(person),
        verified: true,
        vouched_by: None,
        origin: auth::SessionOrigin::Provider,
        session: None,
        is_staff_account: false,
        issued_at: 0,
        expires_at: u64::MAX,
    };
    let rule = AccessRule::for_path("/cupo.v1.BookingService/GetBooking");
    let authentication = Authentication::Token(caller);
    CallerIdentity::read(Request::new(()).metadata(), authentication, rule)
        .expect("a call without identity headers is accepted")
}

fn check_access(caller: &CallerIdentity, view: &View, resource: &Resource) -> Result<(), ApiError> {
    // As in the table of methods, only a feed restricts operators and auditors.
    let caller = if matches!(resource, Resource::Feed(_)) { caller.restricted() } else { *caller };
    decide(&caller, view, NOW, resource).map(drop)
}

fn callers() -> [(&'static str, CallerIdentity); 9] {
    [
        ("desk 17", caller_identity(17, Role::Desk, None, None, None)),
        ("clerk of the first", caller_identity(21, Role::Desk, Some(FACILITIES[0]), None, None)),
        ("desk of IMB", caller_identity(22, Role::Desk, None, Some("IMB"), None)),
        ("the first", caller_identity(31, Role::Facility, Some(FACILITIES[0]), None, None)),
        ("system of IMB", caller_identity(32, Role::Facility, None, Some("IMB"), None)),
        ("Ana", caller_identity(8, Role::Citizen, None, None, Some(1))),
        ("citizen 9", caller_identity(9, Role::Citizen, None, None, None)),
        ("operator", caller_identity(1, Role::Operator, None, None, None)),
        ("auditor of IMS", caller_identity(2, Role::Auditor, None, Some("IMS"), None)),
    ]
}

/// Returns one character per caller, in the order of `callers`. `.` means allowed, and a letter
/// gives the reason for a rejection: `f` other facility, `i` other institution, `p` other person,
/// `y` not the owner, `r` wrong role, `n` feeder not listed in the policy.
fn verdict_per_caller(view: &View, resource: &[Resource]) -> String {
    let verdict = |caller_context: &CallerIdentity| {
        let rejection =
            resource.iter().find_map(|resource| check_access(caller_context, view, resource).err());
        match rejection.map(|error| error.reason().as_str_name()) {
            None => '.',
            Some("ERROR_REASON_NOT_YOUR_FACILITY") => 'f',
            Some("ERROR_REASON_NOT_YOUR_INSTITUTION") => 'i',
            Some("ERROR_REASON_NOT_YOURSELF") => 'p',
            Some("ERROR_REASON_NOT_YOURS") => 'y',
            Some("ERROR_REASON_ROLE_MISSING") => 'r',
            Some("ERROR_REASON_FEED_NOT_PERMITTED") => 'n',
            Some(other) => panic!("{other}"),
        }
    };
    callers().iter().map(|(_, caller_context)| verdict(caller_context)).collect()
}

#[test]
fn each_role_can_access_only_its_own_resources() {
    let view = sample_view();
    let booking = |id| {
        let record = view.commitment(CommitmentId(id)).expect("the booking exists");
        Resource::CareParties(CareParties::for_booking(&view, record))
    };
    let referral = |id| {
        let record = view.referral(ReferralId(id)).expect("the referral exists");
        Resource::CareParties(CareParties::for_referral(&view, record))
    };
    let [first, second, third] = [0, 1, 2].map(FacilityId);
    // Each character of `expected` is the verdict for one caller, in this order: desk 17, clerk of
    // the first facility, desk of IMB, the first facility, system of IMB, Ana, citizen 9, operator,
    // auditor of IMS.
    for (expected, resource) in [
        ("f....pp..", Resource::Facility(first)),
        ("fffffpp..", Resource::Facility(second)),
        ("ff.f.pp..", Resource::Facility(third)),
        (".........", Resource::Place(first)),
        ("...ff....", Resource::Place(second)),
        ("......p..", Resource::Patient(person(1))),
        (".....pp..", Resource::Patient(person(2))),
        ("i.....p..", Resource::Record(person(1))),
        ("iiiiipp..", Resource::Record(person(2))),
        (".....pp..", Resource::Record(person(3))),
        ("innnnpp.i", Resource::Feed(code("IMB"))),
        ("iiiiipp.n", Resource::Feed(code("IMS"))),
        ("......p..", booking(0)),
        ("yyyyypp..", booking(1)),
        ("yyyyyp...", booking(2)),
        ("yyyyypp..", referral(0)),
        ("y..yy.p..", referral(1)),
        ("rrrrrpp..", Resource::AllPeople),
    ] {
        assert_eq!(
            verdict_per_caller(&view, std::slice::from_ref(&resource)),
            expected,
            "{resource:?}"
        );
    }
}

#[test]
fn operations_are_checked_against_their_resources() {
    let view = sample_view();
    let check = |operation: Operation, expected: &str| {
        let resource =
            operations::accessed_resources(&view, &operation).expect("the resource exists");
        assert_eq!(verdict_per_caller(&view, &resource), expected, "{operation:?}");
    };
    let commitment = CommitmentId(0);
    check(Operation::Cancel(Cancel { commitment }), "......p..");
    // Only the facility may record an arrival, so desk 17 is rejected even though it made the
    // booking.
    check(Operation::Arrive(Arrive::now(commitment)), "f....pp..");
    check(Operation::Report(bed_report(1)), "fffffpp..");
    let unknown = Operation::Cancel(Cancel { commitment: CommitmentId(99) });
    assert_eq!(
        operations::accessed_resources(&view, &unknown),
        Err(ledger::Rejection::UnknownCommitment)
    );
}

#[test]
fn identity_headers_must_agree_with_credentials() {
    let view = sample_view();
    let read = |credentials: Caller, headers: &[(&'static str, &'static str)]| {
        let mut request = Request::new(());
        let rule = AccessRule::for_path("/cupo.v1.PeopleService/GetPerson");
        let authentication = Authentication::Token(credentials);
        for (key, value) in headers {
            request.metadata_mut().insert(*key, value.parse().expect("plain text"));
        }
        CallerIdentity::read(request.metadata(), authentication, rule)
    };
    let of = |caller_context: CallerIdentity| {
        *caller_context.authentication.caller().expect("the caller is authenticated")
    };
    let [_, (_, clerk), .., (_, ana), _, (_, operator), _] = callers();
    let beto = ("x-cupo-person", "00000000-0000-0000-0000-000000000002");
    let with_beto = read(of(clerk), &[beto]).expect("staff may specify the patient");
    assert_eq!(with_beto.person, Some(person(2)));
    let rejection = |caller_context, headers: &[_]| {
        read(caller_context, headers).expect_err("the header contradicts the credentials").reason()
    };
    use api::v1::ErrorReason as Why;
    let for_beto = read(Caller { expires_at: 1, ..of(ana) }, &[beto])
        .expect("a citizen may claim to be a representative");
    let validity =
        for_beto.check_credentials(&view, Moment::ZERO).expect_err("she is not his representative");
    assert_eq!(validity.reason(), Why::NotYourself);
    assert_eq!(rejection(of(clerk), &[("x-cupo-author", "desk:17")]), Why::OtherAuthor);
    assert_eq!(rejection(of(clerk), &[("x-cupo-facility", FACILITIES[1])]), Why::NotYourFacility);
    read(of(clerk), &[("x-cupo-author", "desk:21")]).expect("the header matches the credentials");
    read(of(operator), &[("x-cupo-facility", FACILITIES[1])])
        .expect("an operator may act for a facility");
    let own_person = clerk.acting_institution(&view, None);
    assert_eq!(own_person, Ok(Some(code("IMB"))), "the institution defaults to the caller's");
    assert!(clerk.acting_institution(&view, Some(code("IMS"))).is_err());
    assert_eq!(ana.acting_institution(&view, None), Ok(None));
}

#[test]
fn naming_a_person_of_another_institution_gives_no_access() {
    let view = sample_view();
    let [_, (_, clerk), ..] = callers();
    let with_beto = CallerIdentity { person: Some(person(2)), ..clerk };
    let booking = CareParties::for_booking(
        &view,
        view.commitment(CommitmentId(1)).expect("Beto's booking exists"),
    );
    for resource in [Resource::Record, Resource::Identity, Resource::Death] {
        assert!(check_access(&with_beto, &view, &resource(person(2))).is_err());
        assert_eq!(check_access(&clerk, &view, &resource(person(1))), Ok(()));
    }
    assert!(check_access(&with_beto, &view, &Resource::CareParties(booking.clone())).is_err());
    let with_credential = CallerIdentity { credential_presented: true, ..with_beto };
    assert_eq!(check_access(&with_credential, &view, &Resource::CareParties(booking)), Ok(()));
}

#[test]
fn token_cannot_claim_a_facility_of_another_institution() {
    let holds = |of| {
        caller_identity(5, Role::Desk, Some(FACILITIES[1]), Some(of), None)
            .check_credentials(&sample_view(), NOW)
    };
    assert_eq!(holds("IMS"), Ok(()));
    assert!(holds("IMB").is_err());
}

#[test]
fn unverified_account_accesses_only_its_own_bookings() {
    let view = sample_view();
    let ana = caller_identity(8, Role::Citizen, None, None, Some(1));
    let caller =
        Caller { verified: false, ..*ana.authentication.caller().expect("Ana is authenticated") };
    let unverified = CallerIdentity { authentication: Authentication::Token(caller), ..ana };
    let by_desk = CareParties::for_booking(
        &view,
        view.commitment(CommitmentId(0)).expect("Ana's booking exists"),
    );
    let own_person = CareParties::for_referral(
        &view,
        view.referral(ReferralId(1)).expect("Ana's referral exists"),
    );
    assert!(check_access(&unverified, &view, &Resource::CareParties(by_desk)).is_err());
    assert_eq!(check_access(&unverified, &view, &Resource::CareParties(own_person)), Ok(()));
}
