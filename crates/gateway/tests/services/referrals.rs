//! Referrals, from the request for a place to the counter-referral.

use crate::world::{World, book, reason, request_id, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use ledger::model::{
    Clues, Decision, Excluded, Moment, Place, RankedCandidate, ReferralId, RequestId, ServiceCode,
    ServiceId,
};
use ledger::operations::{MakeOffers, OfferMode, Offering};
use ledger::{Applied, Command, Operation, Outcome};
use prost_types::Timestamp;
use std::sync::Arc;
use std::time::Duration;
use tonic::transport::Channel;
use tonic::{Code, Status};
use tonic_types::StatusExt;

const ORIGIN: &str = "OCIMB000010";
const HOSPITAL: &str = "OCIMB000022";
const DESK: v1::Author = v1::Author { principal: 5, role: v1::Role::Desk as i32 };
const FACILITY: v1::Author = v1::Author { principal: 6, role: v1::Role::Facility as i32 };
const ANA: [u8; 16] = [7; 16];

pub(crate) type Client = ReferralServiceClient<Channel>;

/// Sets up a referring hospital and a receiving one, each with three free beds.
pub(crate) async fn set_up() -> (World, Client) {
    let world = World::new(1).await;
    for clues in [ORIGIN, HOSPITAL] {
        world.hospital(clues, 4).await;
        world.report(clues, 1, 3).await;
    }
    let client = ReferralServiceClient::new(world.channel(0).await);
    (world, client)
}

fn facility(clues: &str) -> String {
    format!("facilities/{clues}")
}

fn from_now(seconds: i64) -> Option<Timestamp> {
    let now = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    let now = i64::try_from(now.expect("the clock is after 1970").as_secs())
        .expect("the time fits in i64");
    Some(Timestamp { seconds: now + seconds, nanos: 0 })
}

fn need() -> v1::Need {
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    v1::Need {
        kind: Some(v1::need::Kind::Bed(bed)),
        near: Some(v1::Position { latitude: 17.06, longitude: -96.72 }),
        sex: v1::Sex::Female.into(),
        ..Default::default()
    }
}

pub(crate) fn create() -> v1::CreateReferralRequest {
    v1::CreateReferralRequest {
        origin: facility(ORIGIN),
        person: ANA.to_vec().into(),
        need: Some(need()),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    }
}

pub(crate) fn triage(name: &str) -> v1::TriageReferralRequest {
    v1::TriageReferralRequest {
        name: name.into(),
        triage: v1::Triage::Yellow.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    }
}

fn answer_request(
    name: &str,
    offer: u32,
    decline_reason: v1::OfferRefusal,
) -> v1::AnswerOfferRequest {
    v1::AnswerOfferRequest {
        name: name.into(),
        offer,
        accepted: decline_reason == v1::OfferRefusal::Unspecified,
        refusal: decline_reason.into(),
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    }
}

pub(crate) fn advance(name: &str, stage: v1::ReferralStage) -> v1::AdvanceReferralRequest {
    let admitted = stage == v1::ReferralStage::Admitted;
    v1::AdvanceReferralRequest {
        name: name.into(),
        stage: stage.into(),
        expected_time: if admitted { None } else { from_now(3_600) },
        author: Some(if admitted { FACILITY } else { DESK }),
        request_id: request_id(),
        ..Default::default()
    }
}

fn return_request(name: &str) -> v1::ReturnReferralRequest {
    v1::ReturnReferralRequest {
        name: name.into(),
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    }
}

pub(crate) async fn get(client: &mut Client, name: &str) -> v1::Referral {
    let request = v1::GetReferralRequest { name: name.into(), consistency: None };
    let fetched = client.get_referral(request).await.expect("get the referral").into_inner();
    fetched.referral.expect("the response has the referral")
}

async fn list(client: &mut Client, request: v1::ListReferralsRequest) -> Vec<u64> {
    let page = client.list_referrals(request).await.expect("list the referrals").into_inner();
    page.referrals.iter().map(|referral| referral.id).collect()
}

fn ward_id(world: &World, clues: &str) -> ServiceId {
    let view = world.nodes[0].replica.view();
    let clues = Clues::parse(clues).expect("a valid CLUES code");
    let code = ServiceCode::parse("ward").expect("a valid service code");
    let facility =
        view.resolve_clues(&clues).and_then(|id| view.facility(id)).expect("the facility exists");
    facility.service(&code).expect("the facility has a ward")
}

/// Proposes an offer of a bed at a hospital, as the dispatcher would.
async fn propose_offer(
    world: &World,
    id: u64,
    round: u32,
    mode: OfferMode,
    clues: &str,
) -> Applied {
    let service = ward_id(world, clues);
    let row = RankedCandidate {
        service,
        metres: 1_200,
        travel_seconds: 195,
        travel_measured: None,
        offline_seconds: None,
        wait_seconds: 0,
        load_permille: 250,
        report_age_seconds: 4,
        unreliability: 0,
        divergence: 0,
        crossing: false,
        patient_known: false,
        cost: 346,
    };
    let decision = Decision {
        emergency: false,
        revision: world.nodes[0].replica.view().revision(),
        moment: Moment::from_seconds(1_800_000_000),
        policy: None,
        rows: vec![row],
        excluded: vec![Excluded { reason: 7, count: 37 }],
        radius_seconds: None,
        treatment: None,
        excluded_wards: None,
    };
    let operation = Operation::MakeOffers(MakeOffers {
        referral: ReferralId(id),
        round,
        offering: Offering {
            mode,
            candidates: vec![Place::Bed(service)],
            seconds: 600,
            arrival_seconds: 0,
            widened: false,
            overcapacity: None,
            decision: Arc::new(decision),
            rerank_within: None,
            deadlines: None,
        },
    });
    let request = RequestId::Unique(uuid::Uuid::now_v7().as_u128());
    let command = Command { request, ..Command::without_request_id(operation) };
    let until = tokio::time::Instant::now() + Duration::from_secs(5);
    let applied =
        world.nodes[0].replica.propose(vec![command], until).await.expect("propose the offer");
    let one = applied.into_iter().next().expect("one command has one outcome");
    assert!(matches!(one.outcome, Outcome::Done(_)), "{one:?}");
    one
}

/// Publishes slots from tomorrow on for the referring hospital's consulting room, and returns the
/// name of the first slot.
async fn agenda(world: &World) -> String {
    let service = format!("{}/services/room", facility(ORIGIN));
    let shape = v1::AgendaShape {
        start_time: from_now(86_400),
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 6,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    let request = v1::PublishAgendaRequest {
        service: service.clone(),
        shape: Some(shape),
        request_id: request_id(),
        ..Default::default()
    };
    let mut capacity = world.capacity().await;
    let published =
        capacity.publish_agenda(request).await.expect("publish the agenda").into_inner();
    format!("{}/slots/{}-0", facility(ORIGIN), published.agenda)
}

/// Creates a referral in the `Searching` stage. It is triaged in a second request, because a
/// referral created with a triage level is offered a place immediately.
async fn create_searching_referral(client: &mut Client) -> v1::ReferralChangeResponse {
    let created = client.create_referral(create()).await.expect("create the referral").into_inner();
    let triaged = client
        .triage_referral(triage(&created.name))
        .await
        .expect("triage the referral")
        .into_inner();
    assert_eq!(triaged.stage(), v1::ReferralStage::Searching);
    triaged
}

#[tokio::test]
async fn referral_created_with_triage_gets_a_place_at_once() {
    use v1::{ReferralStage as Stage, Triage};
    let (world, mut client) = set_up().await;
    let request = |triage: Triage| v1::CreateReferralRequest {
        triage: triage.into(),
        person: Vec::new().into(),
        // Without an origin, both hospitals are candidates.
        origin: String::new(),
        ..create()
    };
    let mut stages = Vec::new();
    for (triage, expected) in
        [(Triage::Red, "bookings/"), (Triage::Yellow, ""), (Triage::Green, "holds/")]
    {
        let request = request(triage);
        let created = client
            .create_referral(request.clone())
            .await
            .expect("create the referral")
            .into_inner();
        assert!(
            created.commitment.starts_with(expected)
                && created.commitment.is_empty() == expected.is_empty()
        );
        stages.push(created.stage());
        // Change the hospital's free beds, so that the best place may differ. A retry must still
        // get the original response.
        world.report(HOSPITAL, 2 + u64::from(created.id as u32), 1).await;
        let again = client.create_referral(request).await.expect("retry the request").into_inner();
        assert_eq!(again, created);
    }
    assert_eq!(stages, [Stage::Accepted, Stage::Offered, Stage::Offered]);
}

#[tokio::test]
async fn referral_is_tracked_through_the_counter_referral() {
    use v1::{ReferralOwner as Owner, ReferralStage as Stage};
    let (world, mut client) = set_up().await;
    let created = client.create_referral(create()).await.expect("create the referral").into_inner();
    let name = created.name.clone();
    assert_eq!((created.stage(), created.round), (Stage::Requested, 0));
    let raised = v1::Suggestion {
        triage: v1::Triage::Orange.into(),
        rules_version: 1,
        rules: vec![0, 5, 63],
        ..Default::default()
    };
    let request = v1::TriageReferralRequest { suggestion: Some(raised.clone()), ..triage(&name) };
    client.triage_referral(request).await.expect("triage the referral");
    let fetched = get(&mut client, &name).await;
    assert_eq!((fetched.stage(), fetched.owner()), (Stage::Searching, Owner::Search));
    assert_eq!((fetched.triage(), fetched.urgency()), (v1::Triage::Yellow, v1::Triage::Orange));
    assert_eq!((fetched.suggestion, fetched.queue_position), (Some(raised), Some(0)));
    assert_eq!((fetched.origin, fetched.person), (facility(ORIGIN), ANA.to_vec().into()));
    assert!(fetched.deadline_time.is_some() && fetched.turn_time.is_some());

    propose_offer(&world, created.id, fetched.round, OfferMode::Held, HOSPITAL).await;
    let fetched = get(&mut client, &name).await;
    assert_eq!((fetched.stage(), fetched.owner()), (Stage::Offered, Owner::Asked));
    assert_eq!((fetched.owner_facility, fetched.queue_position), (facility(HOSPITAL), None));
    let decision = fetched.decision.expect("the referral has a decision");
    assert_eq!(
        (decision.rows[0].service.clone(), decision.rows[0].total_seconds),
        (ward(HOSPITAL), 346)
    );
    let full = v1::Exclusion { reason: v1::ExclusionReason::Full.into(), count: 37 };
    assert_eq!(decision.exclusions, [full]);
    let of = |clues: &str| v1::ListOffersRequest { parent: facility(clues), ..Default::default() };
    let open = client.list_offers(of(HOSPITAL)).await.expect("list the offers").into_inner().offers;
    assert_eq!(
        (open.len(), open[0].referral.clone(), open[0].need.clone()),
        (1, name.clone(), Some(need()))
    );
    assert_eq!(open[0].offer.as_ref().map(|offer| offer.kind()), Some(v1::OfferKind::Held));
    assert!(
        client
            .list_offers(of(ORIGIN))
            .await
            .expect("list the offers")
            .into_inner()
            .offers
            .is_empty()
    );

    let yes = answer_request(&name, 1, v1::OfferRefusal::Unspecified);
    let accepted = client.answer_offer(yes.clone()).await.expect("accept the offer").into_inner();
    assert_eq!((accepted.stage(), &accepted.commitment[..9]), (Stage::Accepted, "bookings/"));
    let again =
        client.answer_offer(yes).await.expect("a retry returns the original response").into_inner();
    assert_eq!(again, accepted);
    for stage in [Stage::TransportArranged, Stage::Departed] {
        let moved = client
            .advance_referral(advance(&name, stage))
            .await
            .expect("advance to the next stage");
        assert_eq!(moved.into_inner().stage(), stage);
    }
    let request = v1::ListReferralsRequest { asked: facility(HOSPITAL), ..Default::default() };
    assert_eq!(list(&mut client, request).await, [created.id]);

    let mut desk = world.booking().await;
    let arrival = v1::RecordArrivalRequest {
        name: accepted.commitment.clone(),
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    };
    desk.record_arrival(arrival).await.expect("record the arrival");
    let fetched = get(&mut client, &name).await;
    assert_eq!((fetched.stage(), fetched.owner_facility), (Stage::Arrived, facility(HOSPITAL)));
    client.advance_referral(advance(&name, Stage::Admitted)).await.expect("record the admission");
    let discharge = v1::RecordDischargeRequest {
        name: accepted.commitment,
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    };
    desk.record_discharge(discharge).await.expect("record the discharge");
    check_counter_referral(&world, &mut client, &name).await;
    check_journal(&world, created.id).await;
}

/// Checks that the counter-referral is due, then books it, cancels it, and finally closes it with a
/// reason.
async fn check_counter_referral(world: &World, client: &mut Client, name: &str) {
    use v1::ReferralStage as Stage;
    let owed = |parent: &str, origin: &str| v1::ListReturnsRequest {
        parent: facility(parent),
        origin: facility(origin),
        ..Default::default()
    };
    let due =
        client.list_returns(owed(HOSPITAL, ORIGIN)).await.expect("list the returns").into_inner();
    assert_eq!((due.referrals.len(), due.referrals[0].stage()), (1, Stage::ReturnOwed));
    let none =
        client.list_returns(owed(ORIGIN, ORIGIN)).await.expect("list the returns").into_inner();
    assert!(none.referrals.is_empty(), "the origin owes no counter-referral");
    let place = |name: String| v1::Place { place: Some(v1::place::Place::Name(name)) };
    let elsewhere = v1::ReturnReferralRequest {
        candidates: vec![place(ward(HOSPITAL))],
        ..return_request(name)
    };
    let rejected =
        client.return_referral(elsewhere).await.expect_err("the place is not at the origin");
    assert_eq!(reason(&rejected), "NOT_THE_ORIGIN");
    let slot = agenda(world).await;
    let visit = v1::ReturnReferralRequest { candidates: vec![place(slot)], ..return_request(name) };
    let visit = client.return_referral(visit).await.expect("book the return visit").into_inner();
    assert_eq!(visit.stage(), Stage::Returned);
    assert_eq!(get(client, name).await.owner_facility, facility(ORIGIN));
    let cancel = v1::CancelBookingRequest {
        name: visit.commitment,
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    world.booking().await.cancel_booking(cancel).await.expect("cancel the return visit");
    let stated = v1::ReturnReferralRequest {
        reason: v1::ReturnReason::Declined.into(),
        ..return_request(name)
    };
    let over =
        client.return_referral(stated.clone()).await.expect("the counter-referral is due again");
    assert_eq!(over.into_inner().stage(), Stage::Closed);
    let fetched = get(client, name).await;
    assert_eq!(fetched.close_reason(), v1::CloseReason::Returned);
    assert_eq!((fetched.owner(), fetched.deadline_time), (v1::ReferralOwner::Unspecified, None));
    let late = v1::ReturnReferralRequest { request_id: request_id(), ..stated };
    let rejected = client.return_referral(late).await.expect_err("the referral is closed");
    assert_eq!(reason(&rejected), "REFERRAL_CLOSED");
}

/// Checks that the journal has the referral's whole history under the patient's id.
async fn check_journal(world: &World, id: u64) {
    use v1::referral_change::Kind;
    let request =
        v1::TailEventsRequest { first: 1, person: ANA.to_vec().into(), ..Default::default() };
    let mut auditor = AuditServiceClient::new(world.channel(0).await);
    let expected = [
        Kind::Requested,
        Kind::Triaged,
        Kind::Decided,
        Kind::Offered,
        Kind::Accepted,
        Kind::Advanced,
        Kind::Advanced,
        Kind::Advanced,
        Kind::Advanced,
        Kind::ReturnOwed,
        Kind::Returned,
        Kind::ReturnOwed,
        Kind::Returned,
        Kind::Closed,
    ];
    let mut kinds = Vec::new();
    for _ in 0..100 {
        kinds.clear();
        let mut incoming =
            auditor.tail_events(request.clone()).await.expect("open the stream").into_inner();
        while let Some(message) = incoming.message().await.expect("the stream has no error") {
            for event in message.events {
                if let Some(v1::event::Happening::Referral(change)) = event.happening {
                    assert_eq!((change.id, change.person.to_vec()), (id, ANA.to_vec()));
                    kinds.push(change.kind());
                }
            }
        }
        if kinds.len() >= expected.len() {
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert_eq!(kinds, expected);
}

#[tokio::test]
async fn declining_ward_is_skipped_and_lists_filter_by_stage() {
    let (world, mut client) = set_up().await;
    let created = create_searching_referral(&mut client).await;
    propose_offer(&world, created.id, created.round, OfferMode::Invited, HOSPITAL).await;
    let second = v1::CreateReferralRequest { person: Vec::new().into(), ..create() };
    let second = client
        .create_referral(second)
        .await
        .expect("create a referral without a patient")
        .into_inner()
        .id;

    let by = |stage: v1::ReferralStage| v1::ListReferralsRequest {
        stage: stage.into(),
        origin: facility(ORIGIN),
        ..Default::default()
    };
    assert_eq!(list(&mut client, by(v1::ReferralStage::Offered)).await, [created.id]);
    assert_eq!(list(&mut client, by(v1::ReferralStage::Requested)).await, [second]);
    let all = v1::ListReferralsRequest { page_size: 1, ..Default::default() };
    let page = client.list_referrals(all.clone()).await.expect("list the referrals").into_inner();
    assert_eq!(page.referrals[0].id, created.id);
    let board = v1::ListReferralsRequest { without_people: true, ..all.clone() };
    let board = client.list_referrals(board).await.expect("list the referrals").into_inner();
    assert_eq!([&page, &board].map(|page| page.referrals[0].person.len()), [16, 0]);
    let rest = v1::ListReferralsRequest { page_token: page.next_page_token, ..all };
    assert_eq!(list(&mut client, rest).await, [second]);
    let late = v1::ListReferralsRequest { escalated: true, ..Default::default() };
    assert!(list(&mut client, late).await.is_empty());

    let no = answer_request(&created.name, 1, v1::OfferRefusal::NoStaff);
    let rejected = client.answer_offer(no).await.expect("decline the offer").into_inner();
    assert_eq!(rejected.stage(), v1::ReferralStage::Searching);
    let fetched = get(&mut client, &created.name).await;
    assert_eq!(fetched.passed_services, [ward(HOSPITAL)]);
    assert_eq!(fetched.offers[0].refusal(), v1::OfferRefusal::NoStaff);
    let again = answer_request(&created.name, 1, v1::OfferRefusal::Unspecified);
    assert_eq!(
        reason(&client.answer_offer(again).await.expect_err("the offer has ended")),
        "OFFER_OVER"
    );

    let close = v1::CloseReferralRequest {
        name: created.name.clone(),
        reason: v1::CloseReason::Improved.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    client.close_referral(close).await.expect("close the referral");
    assert_eq!(list(&mut client, v1::ListReferralsRequest::default()).await, [second]);
    assert_eq!(list(&mut client, by(v1::ReferralStage::Closed)).await, [created.id]);
}

#[tokio::test]
async fn merged_facility_keeps_its_outgoing_referrals() {
    let (world, mut client) = set_up().await;
    let created = create_searching_referral(&mut client).await;
    let merged = v1::MergeFacilityRequest {
        name: facility(ORIGIN),
        into: facility(HOSPITAL),
        request_id: request_id(),
        ..Default::default()
    };
    world.catalogue().await.merge_facility(merged).await.expect("merge the facilities");
    for clues in [ORIGIN, HOSPITAL] {
        let sent = v1::ListReferralsRequest { origin: facility(clues), ..Default::default() };
        assert_eq!(list(&mut client, sent).await, [created.id], "{clues}");
    }
}

/// A referral without a referring facility belongs to the Mexican state of the facility nearest to
/// the patient.
#[tokio::test]
async fn referrals_are_filtered_by_state() {
    let (_world, mut client) = set_up().await;
    let sent = client.create_referral(create()).await.expect("create the referral").into_inner().id;
    let alone = v1::CreateReferralRequest { origin: String::new(), ..create() };
    let alone =
        client.create_referral(alone).await.expect("create the self-referral").into_inner().id;
    let of = |state: &str| v1::ListReferralsRequest { state: state.into(), ..Default::default() };
    assert_eq!(list(&mut client, of("oc")).await, [sent, alone]);
    assert!(list(&mut client, of("JC")).await.is_empty());
}

#[tokio::test]
async fn automatic_intake_accepts_offers_without_an_answer() {
    let (world, mut client) = set_up().await;
    let automatic = v1::Intake {
        sex: v1::Sex::Female.into(),
        reserved_beds: 1,
        automatic: true,
        order_required: None,
    };
    let set = v1::SetIntakeRequest {
        name: ward(HOSPITAL),
        intake: Some(automatic),
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    };
    let desk = v1::SetIntakeRequest { author: Some(DESK), request_id: request_id(), ..set.clone() };
    assert_eq!(
        reason(&client.set_intake(desk).await.expect_err("a desk may not set the intake")),
        "ROLE_MISSING"
    );
    client.set_intake(set).await.expect("the facility sets its intake");
    let request = v1::GetFacilityRequest { name: facility(HOSPITAL), ..Default::default() };
    let fetched =
        world.catalogue().await.get_facility(request).await.expect("get the facility").into_inner();
    let services = fetched.facility.expect("the response has the facility").services;
    assert!(services.iter().any(|service| service.intake == Some(automatic)), "{services:?}");

    let created = create_searching_referral(&mut client).await;
    propose_offer(&world, created.id, created.round, OfferMode::Held, HOSPITAL).await;
    let fetched = get(&mut client, &created.name).await;
    assert_eq!(fetched.stage(), v1::ReferralStage::Accepted);
    assert_eq!(fetched.offers[0].answer(), v1::OfferAnswer::Accepted);
}

#[tokio::test]
async fn position_defaults_to_origin_and_home_position_is_rounded() {
    let (_world, mut client) = set_up().await;
    let request = |origin: &str, near| v1::CreateReferralRequest {
        origin: origin.into(),
        need: Some(v1::Need { near, ..need() }),
        request_id: request_id(),
        ..create()
    };
    let origin = facility(ORIGIN);
    let at = |latitude, longitude| Some(v1::Position { latitude, longitude });
    let exact = at(17.063_218, -96.725_871);
    let rows = [
        (request(&origin, None), at(17.06, -96.72)),
        (request(&origin, exact), exact),
        (request("", exact), at(17.06, -96.73)),
    ];
    for (request, expected) in rows {
        let created =
            client.create_referral(request).await.expect("create the referral").into_inner();
        let fetched = get(&mut client, &created.name).await;
        assert_eq!(fetched.need.expect("the referral has a need").near, expected);
    }
    assert_eq!(field(client.create_referral(request("", None)).await), "need.near");
}

/// Returns the field that an error names.
#[track_caller]
pub(crate) fn field<T>(result: Result<T, Status>) -> String {
    let status = result.err().expect("the request is invalid");
    assert_eq!(status.code(), Code::InvalidArgument, "{status}");
    let details = status.get_error_details();
    let violation = details.bad_request().expect("the error has BadRequest details");
    violation.field_violations[0].field.clone()
}

#[tokio::test]
async fn invalid_new_referral_is_rejected_by_field() {
    let (_world, mut client) = set_up().await;
    let mut check = async |change: fn(&mut v1::CreateReferralRequest), expected: &str| {
        let mut request = create();
        change(&mut request);
        assert_eq!(field(client.create_referral(request).await), expected);
    };
    check(|request| request.origin = "x".into(), "origin").await;
    check(|request| request.person = vec![1; 15].into(), "person").await;
    check(|request| request.need = None, "need").await;
    check(|request| request.need = Some(v1::Need { kind: None, ..need() }), "need.kind").await;
    check(|request| request.need = Some(v1::Need { sex: 9, ..need() }), "need.sex").await;
    let farther = |request: &mut v1::CreateReferralRequest| {
        request.need = Some(v1::Need { radius_metres: 5, ..need() });
    };
    check(farther, "need.radius_metres").await;
    let elsewhere = |request: &mut v1::CreateReferralRequest| {
        request.need = Some(v1::Need { institutions: vec!["institutions/IMB".into()], ..need() });
    };
    check(elsewhere, "need.institutions").await;
    check(|request| request.triage = 6, "triage").await;
    let with_suggestion = |request: &mut v1::CreateReferralRequest| {
        request.suggestion = Some(v1::Suggestion::default())
    };
    check(with_suggestion, "suggestion.triage").await;
    let rules = |request: &mut v1::CreateReferralRequest| {
        let rules = vec![64];
        request.suggestion = Some(v1::Suggestion { triage: 1, rules, ..Default::default() });
    };
    check(rules, "suggestion.rules").await;
    check(|request| request.request_id = "7".into(), "request_id").await;
}

#[tokio::test]
async fn invalid_referral_change_is_rejected_by_field() {
    let (_world, mut client) = set_up().await;
    let nothing = v1::TriageReferralRequest { triage: 0, ..triage("referrals/1") };
    assert_eq!(field(client.triage_referral(nothing).await), "triage");
    assert_eq!(field(client.triage_referral(triage("bookings/1")).await), "name");
    let silent = v1::AnswerOfferRequest {
        accepted: false,
        ..answer_request("referrals/1", 1, v1::OfferRefusal::Unspecified)
    };
    assert_eq!(field(client.answer_offer(silent).await), "refusal");
    let both = v1::AnswerOfferRequest {
        accepted: true,
        ..answer_request("referrals/1", 1, v1::OfferRefusal::NoBed)
    };
    assert_eq!(field(client.answer_offer(both).await), "refusal");
    let which = answer_request("referrals/1", 0, v1::OfferRefusal::NoBed);
    assert_eq!(field(client.answer_offer(which).await), "offer");
    let stage = advance("referrals/1", v1::ReferralStage::Arrived);
    assert_eq!(field(client.advance_referral(stage).await), "stage");
    let when = v1::AdvanceReferralRequest {
        expected_time: None,
        ..advance("referrals/1", v1::ReferralStage::Departed)
    };
    assert_eq!(field(client.advance_referral(when).await), "expected_time");
    let reason = v1::CloseReason::Expired.into();
    let name = "referrals/1".to_owned();
    let expired =
        v1::CloseReferralRequest { name, reason, request_id: request_id(), ..Default::default() };
    assert_eq!(field(client.close_referral(expired).await), "reason");
    assert_eq!(field(client.return_referral(return_request("referrals/1")).await), "candidates");
    let died = v1::ReturnReferralRequest { reason: 7, ..return_request("referrals/1") };
    assert_eq!(field(client.return_referral(died).await), "reason");
    let without_intake = v1::SetIntakeRequest {
        name: ward(HOSPITAL),
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(field(client.set_intake(without_intake).await), "intake");
    let stage = v1::ListReferralsRequest { stage: 12, ..Default::default() };
    assert_eq!(field(client.list_referrals(stage).await), "stage");
    assert_eq!(field(client.list_offers(v1::ListOffersRequest::default()).await), "parent");
}

#[tokio::test]
async fn missing_resource_is_distinct_from_invalid_input() {
    let (_world, mut client) = set_up().await;
    let request = v1::GetReferralRequest { name: "referrals/99".into(), consistency: None };
    let missing = client.get_referral(request).await.expect_err("the referral does not exist");
    assert_eq!((missing.code(), reason(&missing).as_str()), (Code::NotFound, "UNKNOWN_REFERRAL"));
    let details = missing.get_error_details();
    let resource = details.resource_info().expect("the error has ResourceInfo");
    assert_eq!(resource.resource_type, "cupo.mx/Referral");
    let missing = client
        .triage_referral(triage("referrals/99"))
        .await
        .expect_err("the referral does not exist");
    assert_eq!(reason(&missing), "UNKNOWN_REFERRAL");
    let nowhere = v1::CreateReferralRequest { origin: facility("OCIMB999990"), ..create() };
    let missing = client.create_referral(nowhere).await.expect_err("the facility does not exist");
    assert_eq!(reason(&missing), "UNKNOWN_FACILITY");
    let created = create_searching_referral(&mut client).await;
    let yes = answer_request(&created.name, 3, v1::OfferRefusal::Unspecified);
    let missing = client.answer_offer(yes).await.expect_err("the offer does not exist");
    assert_eq!(reason(&missing), "UNKNOWN_OFFER");
    let citizen = v1::Author { principal: 9, role: v1::Role::Citizen as i32 };
    let own = v1::CreateReferralRequest { author: Some(citizen), ..create() };
    let rejected =
        client.create_referral(own).await.expect_err("a citizen may not refer from a facility");
    assert_eq!(reason(&rejected), "REFERRAL_NEEDS_STAFF");
}

/// Once a ward has accepted an offer, the offer is no longer in the ward's list of open offers,
/// even if the bed had already been taken by then.
#[tokio::test]
async fn accepted_offer_is_no_longer_listed() {
    let (world, mut client) = set_up().await;
    world.report(HOSPITAL, 2, 1).await;
    let yellow = v1::CreateReferralRequest { triage: v1::Triage::Yellow.into(), ..create() };
    let created = client.create_referral(yellow).await.expect("create the referral").into_inner();
    let open = async || {
        let of = v1::ListOffersRequest { parent: facility(HOSPITAL), ..Default::default() };
        let page = client.clone().list_offers(of).await.expect("list the offers").into_inner();
        page.offers.into_iter().filter_map(|request| request.offer).collect::<Vec<_>>()
    };
    let request = open().await;
    assert_eq!(request.len(), 1);
    let own = v1::BookRequest { author: Some(FACILITY), ..book(&ward(HOSPITAL)) };
    world.booking().await.book(own).await.expect("a hospital may book its own bed");
    let yes = answer_request(&created.name, request[0].number, v1::OfferRefusal::Unspecified);
    let late = client.clone().answer_offer(yes).await.expect_err("the bed is gone");
    assert_eq!(reason(&late), "TAKEN");
    assert!(late.message().contains("cupo is already looking for another place"), "{late}");
    assert_eq!(open().await, []);
}

#[tokio::test]
async fn emergency_referral_reports_a_conflicting_booking() {
    let (world, mut client) = set_up().await;
    let direct = v1::BookRequest { person: ANA.to_vec().into(), ..book(&ward(HOSPITAL)) };
    let booked = world.booking().await.book(direct).await.expect("book a bed").into_inner();
    let red = v1::CreateReferralRequest { triage: v1::Triage::Red.into(), ..create() };
    let answer = client.create_referral(red).await.expect("create the referral").into_inner();
    assert_eq!(answer.stage(), v1::ReferralStage::Accepted);
    assert_eq!(answer.in_the_way, [booked.grants[0].name.clone()]);
    let request = v1::GetReferralRequest { name: answer.name, ..Default::default() };
    let fetched =
        client.get_referral(request).await.expect("get the referral").into_inner().referral;
    assert_eq!(fetched.map(|fetched| fetched.in_the_way), Some(answer.in_the_way));
}
