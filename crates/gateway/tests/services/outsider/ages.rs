//! A patient's age selects their bed.

use super::details::put_details;
use super::{PATIENT_HOSPITAL, Scenario, need, outcome};
use crate::callers::Connection;
use crate::people::consent::from_now;
use crate::people::registry::{curp, register};
use crate::referrals::field;
use crate::world::{book, hospital, report, request_id, ward};
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::people_service_client::PeopleServiceClient as People;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use api::v1::{self, AgeGroup, BedArea};
use ledger::model::{self, NeedKind, ReferralId, Role};

const CHILDREN: &str = "OCIMS000022";
const ADULTS: &str = "OCIMS000034";

fn birth_year(age_years: i64) -> i64 {
    const YEAR_SECONDS: i64 = 31_556_952;
    1970 + from_now(0).seconds / YEAR_SECONDS - age_years
}

async fn set_age(desk: &Connection, years: i64) {
    let birth_date = format!("{}-01-01", birth_year(years));
    assert_eq!(put_details(desk, v1::PersonDetails { birth_date, ..Default::default() }).await, "");
}

/// Returns a scenario in which Ana is about five, and a desk that may read her details.
async fn child_scenario() -> (Scenario, Connection) {
    let scenario = Scenario::with_name().await;
    let desk = scenario.staff(21, Role::Desk, PATIENT_HOSPITAL);
    set_age(&desk, 5).await;
    (scenario, desk)
}

fn bed_need(group: AgeGroup) -> v1::Need {
    let area = BedArea::General.into();
    let bed = v1::BedNeed { area, age_group: group.into(), ..Default::default() };
    v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..need() }
}

fn referral(scenario: &Scenario, group: AgeGroup) -> v1::CreateReferralRequest {
    v1::CreateReferralRequest {
        person: scenario.patient_id(),
        need: Some(bed_need(group)),
        request_id: request_id(),
        ..Default::default()
    }
}

/// Creates a referral, and returns its number and its stored age group.
async fn refer(
    scenario: &Scenario,
    caller: &Connection,
    request: v1::CreateReferralRequest,
) -> (u64, model::AgeGroup) {
    let created = Referrals::new(caller.clone()).create_referral(request).await;
    let id = created.expect("create a referral").into_inner().id;
    let view = scenario.node.world.nodes[0].replica.view();
    let kind = view.referral(ReferralId(id)).expect("the referral is stored").need.kind;
    let NeedKind::Bed { age, .. } = kind else { panic!("the referral is not for a bed") };
    (id, age)
}

#[tokio::test]
async fn referral_uses_the_stored_age_only_for_its_readers() {
    let (scenario, desk) = child_scenario().await;
    let outsider = scenario.outsider();
    for (caller, group, expected) in [
        (&desk, AgeGroup::Unspecified, model::AgeGroup::Paediatric),
        (&desk, AgeGroup::Adult, model::AgeGroup::Adult),
        (&outsider, AgeGroup::Unspecified, model::AgeGroup::Any),
    ] {
        assert_eq!(refer(&scenario, caller, referral(&scenario, group)).await.1, expected);
    }
}

fn emergency(scenario: &Scenario) -> v1::CreateReferralRequest {
    let triage = v1::Triage::Red.into();
    v1::CreateReferralRequest { triage, ..referral(scenario, AgeGroup::Unspecified) }
}

#[tokio::test]
async fn emergency_uses_a_childs_stored_age_for_any_staff() {
    let (scenario, _) = child_scenario().await;
    let (_, age) = refer(&scenario, &scenario.outsider(), emergency(&scenario)).await;
    assert_eq!(age, model::AgeGroup::Paediatric);
}

#[tokio::test]
async fn outsider_learns_nothing_of_an_adults_details() {
    let (scenario, desk) = child_scenario().await;
    set_age(&desk, 40).await;
    let details = v1::PersonDetails { sex: v1::Sex::Female.into(), ..Default::default() };
    assert_eq!(put_details(&desk, details).await, "");

    let request = emergency(&scenario);
    let created = Referrals::new(scenario.outsider())
        .create_referral(request)
        .await
        .expect("create a referral")
        .into_inner();
    let view = scenario.node.world.nodes[0].replica.view();
    let stored = view.referral(ReferralId(created.id)).expect("the referral is stored");
    assert!(created.adult_assumed);
    assert_eq!(stored.need.sex, model::Sex::Any);
}

#[tokio::test]
async fn referral_uses_the_age_in_its_findings() {
    let scenario = Scenario::new().await;
    let findings = Some(v1::Findings { age_months: Some(215), ..Default::default() });
    let request =
        v1::CreateReferralRequest { findings, ..referral(&scenario, AgeGroup::Unspecified) };
    let (_, group) = refer(&scenario, &scenario.outsider(), request).await;
    assert_eq!(group, model::AgeGroup::Paediatric);
}

#[tokio::test]
async fn retry_returns_the_referral_after_the_age_changes() {
    let (scenario, desk) = child_scenario().await;
    for (corrected, group) in [(50, model::AgeGroup::Adult), (5, model::AgeGroup::Paediatric)] {
        let request = referral(&scenario, AgeGroup::Unspecified);
        let first = refer(&scenario, &desk, request.clone()).await;
        set_age(&desk, corrected).await;
        assert_eq!(refer(&scenario, &desk, request.clone()).await, (first.0, group));
        let changed = v1::CreateReferralRequest { triage: v1::Triage::Green.into(), ..request };
        let response = Referrals::new(desk.clone()).create_referral(changed).await;
        assert_eq!(outcome(response), "REQUEST_REUSED");
    }
}

/// Adds a hospital whose only ward admits this age group.
async fn add_ward(scenario: &Scenario, clues: &str, group: AgeGroup) {
    let age_group = group.into();
    let bed = v1::BedType { area: BedArea::General.into(), age_group, ..Default::default() };
    let mut record = v1::FacilityRecord { institution_code: "IMS".into(), ..hospital(clues, 4) };
    record.services[0].kind =
        Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) });
    scenario.node.world.import(vec![record]).await;
    scenario.node.world.report(clues, 1, 4).await;
}

fn booking(scenario: &Scenario, clues: &str) -> v1::BookRequest {
    v1::BookRequest { person: scenario.patient_id(), another: true, ..book(&ward(clues)) }
}

#[tokio::test]
async fn named_ward_must_admit_the_age_unless_it_agreed() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    add_ward(&scenario, ADULTS, AgeGroup::Adult).await;
    let outsider = scenario.outsider();
    let adult_ward = scenario.staff(30, Role::Facility, ADULTS);
    let request = |clues| booking(&scenario, clues);
    let summary = Some(v1::CaseSummary { age_years: Some(40), ..Default::default() });

    for (caller, request) in [
        (&desk, request(ADULTS)),
        (&outsider, v1::BookRequest { triage: v1::Triage::Red.into(), ..request(ADULTS) }),
        (&desk, v1::BookRequest { summary, ..request(CHILDREN) }),
    ] {
        let response = Bookings::new(caller.clone()).book(request).await;
        assert_eq!(field(response), "legs[0].candidates[0]");
    }

    let first = request(CHILDREN);
    for (caller, request) in [
        (&desk, first.clone()),
        (&desk, v1::BookRequest { agreed_time: Some(from_now(-60)), ..request(ADULTS) }),
        (&adult_ward, request(ADULTS)),
    ] {
        assert_eq!(outcome(Bookings::new(caller.clone()).book(request).await), "");
    }

    set_age(&desk, 40).await;
    assert_eq!(outcome(Bookings::new(desk).book(first).await), "", "a retry keeps its outcome");
}

#[tokio::test]
async fn transfer_to_a_ward_for_another_age_is_rejected() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    add_ward(&scenario, ADULTS, AgeGroup::Adult).await;
    let mut bookings = Bookings::new(desk);
    let booked = bookings.book(booking(&scenario, CHILDREN)).await.expect("book a child's bed");

    let request = v1::TransferBookingRequest {
        name: format!("bookings/{}", booked.into_inner().grants[0].id),
        candidates: booking(&scenario, ADULTS).legs.remove(0).candidates,
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(field(bookings.transfer_booking(request).await), "candidates[0]");
}

#[tokio::test]
async fn direct_bed_for_another_age_is_on_its_senders_worklist() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    let mut bookings = Bookings::new(desk.clone());
    bookings.book(booking(&scenario, CHILDREN)).await.expect("book a child's bed");

    for (years, expected) in [(40, vec![v1::BedAlert::Unsuitable]), (5, vec![])] {
        set_age(&desk, years).await;
        let request = v1::ListBookingsRequest {
            parent: format!("facilities/{PATIENT_HOSPITAL}"),
            outgoing_alerts: true,
            ..Default::default()
        };
        let listed = bookings.list_bookings(request).await.expect("list the alerts").into_inner();
        let alerts: Vec<_> = listed.commitments.iter().map(v1::Commitment::alert).collect();
        assert_eq!(alerts, expected);
    }
}

#[tokio::test]
async fn streamed_booking_must_admit_the_age() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    add_ward(&scenario, ADULTS, AgeGroup::Adult).await;
    let view = scenario.node.world.nodes[0].replica.view();
    let operations = [ADULTS, CHILDREN].map(|clues| {
        let service = api::names::service(&view, "", &ward(clues)).expect("the ward exists");
        let take = v1::BulkTake {
            candidates: vec![api::convert::place::number(model::Place::Bed(service))],
            person: scenario.patient_id(),
            another: true,
            ..Default::default()
        };
        v1::Operation { operation: Some(v1::operation::Operation::Book(take)) }
    });
    let message = v1::StreamBookingsRequest {
        stream_id: request_id(),
        first_sequence: 1,
        operations: operations.into(),
        ..Default::default()
    };
    let send = async || {
        let messages = tokio_stream::iter([message.clone()]);
        let stream = Bookings::new(desk.clone()).stream_bookings(messages).await;
        let response = stream.expect("open the stream").into_inner().message().await;
        response.expect("no error").expect("a response").outcomes
    };

    let first = send().await;
    assert_eq!(first[0].reason(), v1::ErrorReason::InvalidArgument);
    assert!(first[1].commitment.is_some(), "{first:?}");

    set_age(&desk, 40).await;
    assert_eq!(send().await[1].commitment, first[1].commitment, "a retry keeps its outcome");
}

#[tokio::test]
async fn search_for_a_child_finds_paediatric_beds() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    for (group, expected) in [(AgeGroup::Unspecified, true), (AgeGroup::Adult, false)] {
        let want = Some(v1::consistency::Want::Linearizable(true));
        let request = v1::SearchPlacesRequest {
            need: Some(bed_need(group)),
            person: scenario.patient_id(),
            consistency: Some(v1::Consistency { want }),
            ..Default::default()
        };
        let response = Bookings::new(desk.clone()).search_places(request).await;
        let candidates = response.expect("search for a bed").into_inner().candidates;
        assert_eq!(candidates.iter().any(|it| it.service == ward(CHILDREN)), expected, "{group:?}");
    }
}

#[tokio::test]
async fn curp_gives_its_age_and_is_stored_only_for_a_covered_minor() {
    for (years, is_covered, expected) in [
        (4, true, (AgeGroup::Paediatric, v1::Sex::Female)),
        (4, false, (AgeGroup::Unspecified, v1::Sex::Unspecified)),
        (20, true, (AgeGroup::Unspecified, v1::Sex::Unspecified)),
    ] {
        let scenario = Scenario::with_name().await;
        let curp = curp(&format!("XEXC{:02}0101MOCXXXA", birth_year(years) % 100));
        let feed = v1::FeedAffiliationsRequest { sequence: 2, ..super::feed("IMS", &curp) };
        let operator = scenario.node.connect_with_claims(&super::token_claims(1, Role::Operator));
        People::new(operator).feed_affiliations(feed).await.expect("cover the patient");
        let desk = scenario.staff(21, Role::Desk, PATIENT_HOSPITAL);

        let registrar = if is_covered { desk.clone() } else { scenario.outsider() };
        let request = v1::RegisterPersonRequest { author: None, ..register(&curp) };
        let registered = People::new(registrar)
            .register_person(request)
            .await
            .expect("register the CURP")
            .into_inner();
        assert!(i64::from(registered.age_years.expect("an age")).abs_diff(years) <= 1);
        assert_eq!(registered.sex(), v1::Sex::Female);

        let person = registered.number;
        let request =
            v1::CreateReferralRequest { person, ..referral(&scenario, AgeGroup::Unspecified) };
        let created = Referrals::new(desk)
            .create_referral(request)
            .await
            .expect("create a referral")
            .into_inner();
        let view = scenario.node.world.nodes[0].replica.view();
        let stored = view.referral(ReferralId(created.id)).expect("the referral is stored");
        let stored = api::convert::need::message(&stored.need);
        assert_eq!((stored.kind, stored.sex()), (bed_need(expected.0).kind, expected.1));
        assert_eq!(created.adult_assumed, expected.0 == AgeGroup::Unspecified);
    }
}

#[tokio::test]
async fn retry_returns_the_referral_after_the_sex_changes() {
    let (scenario, desk) = child_scenario().await;
    for sex in [v1::Sex::Male, v1::Sex::Female] {
        let request = referral(&scenario, AgeGroup::Unspecified);
        let first = refer(&scenario, &desk, request.clone()).await;
        let details = v1::PersonDetails { sex: sex.into(), ..Default::default() };
        assert_eq!(put_details(&desk, details).await, "");
        assert_eq!(refer(&scenario, &desk, request).await, first);
    }
}

#[tokio::test]
async fn referral_follows_a_corrected_age() {
    let (scenario, desk) = child_scenario().await;
    add_ward(&scenario, CHILDREN, AgeGroup::Paediatric).await;
    add_ward(&scenario, ADULTS, AgeGroup::Adult).await;
    let request = v1::CreateReferralRequest {
        origin: format!("facilities/{PATIENT_HOSPITAL}"),
        triage: v1::Triage::Red.into(),
        preferred_ward: ward(ADULTS),
        ..referral(&scenario, AgeGroup::Adult)
    };
    let name = format!("referrals/{}", refer(&scenario, &desk, request).await.0);
    let get = async || {
        let request = v1::GetReferralRequest { name: name.clone(), consistency: None };
        let found = Referrals::new(desk.clone()).get_referral(request).await.expect("read it");
        found.into_inner().referral.expect("the referral")
    };

    for (years, is_unsuitable) in [(40, false), (14, false), (4, true)] {
        let request = v1::PutCaseSummaryRequest {
            name: name.clone(),
            summary: Some(v1::CaseSummary { age_years: Some(years), ..Default::default() }),
            request_id: request_id(),
            ..Default::default()
        };
        Details::new(desk.clone()).put_case_summary(request).await.expect("correct the age");

        let found = get().await;
        assert_eq!(found.alert() == v1::BedAlert::Unsuitable, is_unsuitable, "{years}");
        assert_eq!(found.alternative.is_some(), is_unsuitable, "{years}");
    }

    set_age(&desk, 40).await;
    assert_eq!(get().await.alert(), v1::BedAlert::Unspecified);
}

#[tokio::test]
async fn corrected_age_suggests_another_ward_of_the_sender() {
    let (scenario, desk) = child_scenario().await;
    let mut record =
        v1::FacilityRecord { institution_code: "IMS".into(), ..hospital(PATIENT_HOSPITAL, 4) };
    let area = BedArea::General.into();
    let bed = v1::BedType { area, age_group: AgeGroup::Adult.into(), ..Default::default() };
    let kind = Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) });
    let adults = v1::ServiceRecord { code: "adults".into(), kind, ..record.services[0].clone() };
    record.services.push(adults);
    scenario.node.world.import(vec![record]).await;
    let origin = format!("facilities/{PATIENT_HOSPITAL}");
    let preferred_ward = format!("{origin}/services/adults");
    let mut item = report(PATIENT_HOSPITAL, 1, 4);
    let Some(v1::capacity_item::Item::Report(count)) = &mut item.item else { panic!("no report") };
    count.service = Some(v1::report::Service::ServiceName(preferred_ward.clone()));
    scenario.node.world.send_item(item).await;

    let triage = v1::Triage::Red.into();
    let request = v1::CreateReferralRequest {
        origin,
        triage,
        preferred_ward,
        ..referral(&scenario, AgeGroup::Adult)
    };
    let name = format!("referrals/{}", refer(&scenario, &desk, request).await.0);

    for (years, expected) in [(40, String::new()), (4, ward(PATIENT_HOSPITAL))] {
        set_age(&desk, years).await;
        let request = v1::GetReferralRequest { name: name.clone(), consistency: None };
        let found = Referrals::new(desk.clone()).get_referral(request).await.expect("read it");
        assert_eq!(found.into_inner().referral.expect("the referral").own_ward, expected);
    }
}

#[tokio::test]
async fn outsiders_birth_date_changes_no_referral() {
    let scenario = Scenario::with_name().await;
    let desk = scenario.staff(21, Role::Desk, PATIENT_HOSPITAL);
    let (id, _) = refer(&scenario, &desk, referral(&scenario, AgeGroup::Adult)).await;
    let outsider = scenario.outsider();
    let booked = Bookings::new(outsider.clone()).book(scenario.bed_request(v1::Triage::Red)).await;
    booked.expect("declare an emergency");

    set_age(&outsider, 5).await;

    let view = scenario.node.world.nodes[0].replica.view();
    let stored = view.referral(ReferralId(id)).expect("the referral is stored");
    assert_eq!(api::convert::need::message(&stored.need).kind, bed_need(AgeGroup::Adult).kind);
}
