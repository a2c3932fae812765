//! Tests ownership checks for every role against own and foreign resources.

use crate::admission::rights::Right;
use crate::admission::{Proof, Who};
use crate::ownership::relation::{Care, Touched};
use crate::ownership::touched;
use auth::Caller;
use ledger::model::{
    Added, AgeGroup, Author, BedArea, BedCount, BedType, Clues, CommitmentId, Coverage, Day,
    FacilityId, FeatureLevel, Institution, InstitutionCode, Level, Moment, Need, NeedKind,
    PersonId, Place, Position, Presence, ReferralId, RequestId, Role, ServiceId, ServiceKind, Sex,
    Standing, Text,
};
use ledger::operations::{
    AffiliationLine, Arrive, Cancel, FeedAffiliations, Hold, Leg, PutFacility, PutInstitution,
    PutService, RaiseLevel, RegisterPerson, Report, RequestReferral, Terms,
};
use ledger::{Act, Command, Outcome, View};
use std::num::NonZeroU128;
use tonic::Request;

const NOW: Moment = Moment::from_seconds(1_790_000_000);
/// Facilities of IMB, IMS and IMB, in that order.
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
fn count(service: u32) -> Report {
    Report {
        service: ServiceId(service),
        sequence: 1,
        incarnation: 1,
        beds: BedCount { free: 5, open: 5, ..BedCount::default() },
        available: 5,
        accounted_through: 0,
        exceptions: Vec::new(),
        counted: Added(None),
    }
}

/// Builds a ledger with three hospitals; Ana (1) of IMB, Beto (2) of IMS and uninsured Carla (3);
/// bookings for Ana and Beto at their own hospitals by desks 17 and 18, and one without a patient
/// by citizen 9; a referral for Beto by desk 18 from his hospital, and one that Ana requested
/// herself.
fn picture() -> View {
    let (mut view, mut events) = (View::new(1), Vec::new());
    let mut carry_out = |author: Option<Author>, act: Act| {
        let (request, presence) = (RequestId::Natural, Presence::default());
        let command = Command { request, not_after: NOW, author, presence, policy: None, act };
        let applied = view.apply(NOW, &[command], &mut events);
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    };
    let newest = RaiseLevel { to: FeatureLevel::NEWEST };
    carry_out(Some(author(1, Role::Operator)), Act::RaiseLevel(newest));
    for institution in ["IMB", "IMS"] {
        let name = Text::new(institution).expect("short");
        let (code, institution) = (code(institution), Institution::named(name));
        carry_out(None, Act::PutInstitution(PutInstitution { code, institution }));
    }
    let ward = BedType { censable: false, ..BedType::usual(BedArea::General) };
    for (clues, number) in FACILITIES.into_iter().zip(0..) {
        let services = vec![PutService::new("ward", ServiceKind::Bed(ward)).with_beds(9)];
        carry_out(None, Act::PutFacility(PutFacility::example(clues, services)));
        carry_out(None, Act::Report(count(number)));
    }
    for number in 1..=3 {
        let (person, standing) = (person(number), Standing::Registered);
        let entered = RegisterPerson { person, standing, link: None };
        carry_out(Some(author(1, Role::Operator)), Act::RegisterPerson(entered));
    }
    for (institution, number) in [("IMB", 1), ("IMS", 2)] {
        let (from, until) = (Day::of(NOW), Day(u16::MAX));
        let (person, link, coverage) = (person(number), None, Coverage::Active);
        let lines = vec![AffiliationLine { person, link, coverage, from, until }];
        let feed = FeedAffiliations { institution: code(institution), sequence: 1, lines };
        carry_out(Some(author(1, Role::Operator)), Act::FeedAffiliations(feed));
    }
    let book = |place: u32, person| {
        let legs = vec![Leg { candidates: vec![Place::Bed(ServiceId(place))] }];
        let (terms, triage, asks, overcapacity) = (Terms::Book, None, false, None);
        Act::Hold(Hold {
            legs,
            terms,
            arrival_seconds: 0,
            person,
            triage,
            asks,
            overcapacity,
            another: Added(None),
        })
    };
    carry_out(Some(author(17, Role::Desk)), book(0, Some(person(1))));
    carry_out(Some(author(18, Role::Desk)), book(1, Some(person(2))));
    carry_out(Some(author(9, Role::Citizen)), book(1, None));
    let refer = |origin: Option<u32>, person| {
        let (area, age) = (BedArea::General, AgeGroup::Any);
        let kind = NeedKind::Bed { area, age, isolation: false, ventilator: false };
        let near = Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 });
        Act::RequestReferral(RequestReferral {
            origin: origin.map(FacilityId),
            person: Some(person),
            need: Need { kind, near, level: Level::NotApplicable, sex: Sex::Any },
            triage: None,
            suggested: None,
            known_at: Added(None),
            advice: ledger::operations::Advice::default(),
        })
    };
    carry_out(Some(author(18, Role::Desk)), refer(Some(1), person(2)));
    carry_out(Some(author(8, Role::Citizen)), refer(None, person(1)));
    view
}

/// Returns the context of an authenticated caller on a method that reads records.
fn login(
    principal: u64,
    role: Role,
    facility: Option<&str>,
    institution: Option<&str>,
    own: Option<u128>,
) -> Who {
    let caller = Caller {
        author: author(principal, role),
        facility: facility.map(|clues| Clues::parse(clues).expect("a CLUES")),
        institution: institution.map(code),
        person: own.map(person),
        verified: true,
        issued: 0,
        until: u64::MAX,
    };
    let mut request = Request::new(());
    let right =
        Right::of("/cupo.v1.BookingService/GetBooking").expect("the method has an access rule");
    request.extensions_mut().insert(right);
    request.extensions_mut().insert(Proof::Token(caller));
    Who::read(request.metadata(), request.extensions())
        .expect("a call without identity headers is accepted")
}

fn callers() -> [(&'static str, Who); 9] {
    [
        ("desk 17", login(17, Role::Desk, None, None, None)),
        ("clerk of the first", login(21, Role::Desk, Some(FACILITIES[0]), None, None)),
        ("desk of IMB", login(22, Role::Desk, None, Some("IMB"), None)),
        ("the first", login(31, Role::Facility, Some(FACILITIES[0]), None, None)),
        ("system of IMB", login(32, Role::Facility, None, Some("IMB"), None)),
        ("Ana", login(8, Role::Citizen, None, None, Some(1))),
        ("citizen 9", login(9, Role::Citizen, None, None, None)),
        ("operator", login(1, Role::Operator, None, None, None)),
        ("auditor of IMS", login(2, Role::Auditor, None, Some("IMS"), None)),
    ]
}

/// Returns one character per caller, in the order above: `.` allowed, `f` other facility, `i` other
/// institution, `p` other person, `y` not the owner, `r` wrong role, `n` feeder not listed in the
/// policy.
fn told(view: &View, touched: &[Touched]) -> String {
    let one = |who: &Who| {
        let refused = touched.iter().find_map(|touched| who.judge(view, touched).err());
        match refused.map(|complaint| complaint.reason().as_str_name()) {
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
    callers().iter().map(|(_, who)| one(who)).collect()
}

#[test]
fn each_role_can_access_only_its_own_resources() {
    let view = picture();
    let booking = |id| {
        let known = view.commitment(CommitmentId(id)).expect("the booking exists");
        Touched::Care(Care::booking(&view, known))
    };
    let referral = |id| {
        let known = view.referral(ReferralId(id)).expect("the referral exists");
        Touched::Care(Care::referral(&view, known))
    };
    let [first, second, third] = [0, 1, 2].map(FacilityId);
    // The callers: desk 17, clerk of the first facility, desk of IMB; the first facility, system of
    // IMB; Ana, citizen 9; operator, auditor of IMS.
    for (expected, touched) in [
        ("f....pp..", Touched::Facility(first)),
        ("fffffpp..", Touched::Facility(second)),
        ("ff.f.pp..", Touched::Facility(third)),
        (".........", Touched::Place(first)),
        ("...ff....", Touched::Place(second)),
        ("......p..", Touched::Patient(person(1))),
        (".....pp..", Touched::Patient(person(2))),
        ("i.....p..", Touched::Record(person(1))),
        ("iiiiipp..", Touched::Record(person(2))),
        (".....pp..", Touched::Record(person(3))),
        ("innnnpp.i", Touched::Feed(code("IMB"))),
        ("iiiiipp..", Touched::Feed(code("IMS"))),
        ("......p..", booking(0)),
        ("yyyyypp..", booking(1)),
        ("yyyyyp...", booking(2)),
        ("yyyyypp..", referral(0)),
        ("y..yy.p..", referral(1)),
        ("rrrrrpp..", Touched::Everybody),
    ] {
        assert_eq!(told(&view, std::slice::from_ref(&touched)), expected, "{touched:?}");
    }
}

#[test]
fn operations_are_checked_against_their_resources() {
    let view = picture();
    let check = |act: Act, expected: &str| {
        let touched = touched::by(&view, &act).expect("the resource exists");
        assert_eq!(told(&view, &touched), expected, "{act:?}");
    };
    let commitment = CommitmentId(0);
    check(Act::Cancel(Cancel { commitment }), "......p..");
    // The desk that booked may not record the arrival.
    check(Act::Arrive(Arrive { commitment }), "f....pp..");
    check(Act::Report(count(1)), "fffffpp..");
    let gone = Act::Cancel(Cancel { commitment: CommitmentId(99) });
    assert_eq!(touched::by(&view, &gone), Err(ledger::Refusal::UnknownCommitment));
}

#[test]
fn identity_headers_must_agree_with_credentials() {
    let view = picture();
    let read = |proof: Caller, said: &[(&'static str, &'static str)]| {
        let mut request = Request::new(());
        let right =
            Right::of("/cupo.v1.PeopleService/GetPerson").expect("the method has an access rule");
        request.extensions_mut().insert(right);
        request.extensions_mut().insert(Proof::Token(proof));
        for (key, value) in said {
            request.metadata_mut().insert(*key, value.parse().expect("plain text"));
        }
        Who::read(request.metadata(), request.extensions())
    };
    let of = |who: Who| *who.proof.caller().expect("the caller is authenticated");
    let [_, (_, clerk), .., (_, ana), _, (_, operator), _] = callers();
    let beto = ("x-cupo-person", "00000000-0000-0000-0000-000000000002");
    let with_beto = read(of(clerk), &[beto]).expect("staff may specify the patient");
    assert_eq!(with_beto.person, Some(person(2)));
    let refused = |who, said: &[_]| {
        read(who, said).expect_err("the header contradicts the credentials").reason()
    };
    use wire::v1::ErrorReason as Why;
    let for_beto = read(Caller { until: 1, ..of(ana) }, &[beto])
        .expect("a citizen may claim to be a representative");
    let held = for_beto.holds(&view, Moment::ZERO).expect_err("she is not his representative");
    assert_eq!(held.reason(), Why::NotYourself);
    assert_eq!(refused(of(clerk), &[("x-cupo-author", "desk:17")]), Why::OtherAuthor);
    assert_eq!(refused(of(clerk), &[("x-cupo-facility", FACILITIES[1])]), Why::NotYourFacility);
    read(of(clerk), &[("x-cupo-author", "desk:21")]).expect("the header matches the credentials");
    read(of(operator), &[("x-cupo-facility", FACILITIES[1])])
        .expect("an operator may act for a facility");
    let own = clerk.on_behalf_of(&view, None);
    assert_eq!(own, Ok(Some(code("IMB"))), "the institution defaults to the caller's");
    assert!(clerk.on_behalf_of(&view, Some(code("IMS"))).is_err());
    assert_eq!(ana.on_behalf_of(&view, None), Ok(None));
}

#[test]
fn naming_a_person_of_another_institution_gives_no_access() {
    let view = picture();
    let [_, (_, clerk), ..] = callers();
    let with_beto = Who { person: Some(person(2)), ..clerk };
    let booking =
        Care::booking(&view, view.commitment(CommitmentId(1)).expect("Beto's booking exists"));
    for touched in [Touched::Record, Touched::Identity, Touched::Death] {
        assert!(with_beto.judge(&view, &touched(person(2))).is_err());
        assert_eq!(clerk.judge(&view, &touched(person(1))), Ok(()));
    }
    assert!(with_beto.judge(&view, &Touched::Care(booking.clone())).is_err());
    let with_credential = Who { credential_presented: true, ..with_beto };
    assert_eq!(with_credential.judge(&view, &Touched::Care(booking)), Ok(()));
}

#[test]
fn token_cannot_claim_a_facility_of_another_institution() {
    let holds =
        |of| login(5, Role::Desk, Some(FACILITIES[1]), Some(of), None).holds(&picture(), NOW);
    assert_eq!(holds("IMS"), Ok(()));
    assert!(holds("IMB").is_err());
}

#[test]
fn unverified_account_accesses_only_its_own_bookings() {
    let view = picture();
    let ana = login(8, Role::Citizen, None, None, Some(1));
    let caller = Caller { verified: false, ..*ana.proof.caller().expect("Ana is authenticated") };
    let unverified = Who { proof: Proof::Token(caller), ..ana };
    let by_desk =
        Care::booking(&view, view.commitment(CommitmentId(0)).expect("Ana's booking exists"));
    let own = Care::referral(&view, view.referral(ReferralId(1)).expect("Ana's referral exists"));
    assert!(unverified.judge(&view, &Touched::Care(by_desk)).is_err());
    assert_eq!(unverified.judge(&view, &Touched::Care(own)), Ok(()));
}
