//! Who may read and change a patient's details, and what happens to them over time.

use super::{ANA_CURP_PREFIX, PATIENT_HOSPITAL, Scenario, feed, grant, outcome};
use crate::callers::{Connection, HOSPITAL};
use crate::people::consent::{OPERATOR, policy};
use crate::people::phone::Phone;
use crate::people::registry::{by_curp, curp, keys, register, settings_with_keys};
use crate::tokens::{citizen, token_claims};
use crate::world::{World, request_id, serve};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::consent_service_client::ConsentServiceClient as Consents;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::people_service_client::PeopleServiceClient as People;
use ledger::EventKind;
use ledger::model::{Revision, Role};
use tonic::transport::Channel;

const NAME: &str = "Ana Núñez Ejemplo";
const BETO_CURP_PREFIX: &str = "XEXB400413HOCXXX0";

fn name(full_name: &str) -> v1::PersonDetails {
    v1::PersonDetails { full_name: full_name.into(), ..Default::default() }
}

pub(super) fn phone(phone: &str) -> v1::PersonDetails {
    v1::PersonDetails { phone: phone.into(), ..Default::default() }
}

fn put_request(person: &str, details: v1::PersonDetails) -> v1::PutPersonDetailsRequest {
    let person = by_curp(&curp(person));
    let details = Some(details);
    let request_id = request_id();
    v1::PutPersonDetailsRequest { person, details, request_id, ..Default::default() }
}

/// Changes the details of the test patient Ana, and returns the error reason (empty on success).
pub(super) async fn put_details(caller: &Connection, details: v1::PersonDetails) -> String {
    outcome(
        Details::new(caller.clone())
            .put_person_details(put_request(ANA_CURP_PREFIX, details))
            .await,
    )
}

/// Returns Ana's details, or the error reason.
pub(super) async fn get_details(caller: &Connection) -> Result<v1::PersonDetails, String> {
    let request = v1::GetPersonDetailsRequest {
        person: by_curp(&curp(ANA_CURP_PREFIX)),
        ..Default::default()
    };
    match Details::new(caller.clone()).get_person_details(request).await {
        Ok(response) => Ok(response.into_inner().details.unwrap_or_default()),
        error => Err(outcome(error)),
    }
}

/// Returns the name and the summary that a caller sees for a case.
pub(super) async fn read_case_patient(
    caller: &Connection,
    case: &str,
) -> (Option<String>, Option<v1::CaseSummary>) {
    let request = v1::GetPatientsRequest { names: vec![case.into()], ..Default::default() };
    let response = Details::new(caller.clone()).get_patients(request).await.expect("a valid name");
    let patient = response.into_inner().patients.remove(case).unwrap_or_default();
    (patient.details.map(|details| details.full_name), patient.summary)
}

async fn search(caller: &Connection, query: &str) -> Vec<Vec<String>> {
    let request = v1::SearchPatientsRequest { query: query.into(), ..Default::default() };
    let response = Details::new(caller.clone()).search_patients(request).await.expect("search");
    response.into_inner().matches.into_iter().map(|found| found.names).collect()
}

async fn put_summary(caller: &Connection, case: &str) -> v1::CaseSummary {
    let summary = v1::CaseSummary {
        age_years: Some(70),
        sex: 1,
        reason: "infarto".into(),
        ..Default::default()
    };
    let request = v1::PutCaseSummaryRequest {
        name: case.into(),
        summary: Some(summary.clone()),
        request_id: request_id(),
        ..Default::default()
    };
    assert_eq!(outcome(Details::new(caller.clone()).put_case_summary(request).await), "");
    summary
}

pub(super) async fn set_details_days(world: &World, details_days: u32) {
    let replaces = world.nodes[0].replica.view().policy().map(|(version, _)| version.0);
    let request = v1::PutPolicyRequest {
        policy: Some(v1::Policy {
            details_days,
            unaffiliated_institution_code: "IMB".into(),
            ..policy()
        }),
        policy_version: replaces,
        author: Some(OPERATOR),
        request_id: request_id(),
    };
    world.policies().await.put_policy(request).await.expect("the policy is valid");
}

impl Scenario {
    /// Returns the setup with details enabled and Ana's name stored.
    pub(super) async fn with_name() -> Self {
        let scenario = Self::new().await;
        assert_eq!(put_details(&scenario.own, name(NAME)).await, "DETAILS_DISABLED");
        set_details_days(&scenario.node.world, 90).await;
        assert_eq!(put_details(&scenario.own, name(NAME)).await, "");
        scenario
    }

    /// Records the consent of the test patient Ana to care at the institution that does not cover
    /// her. Returns the consent's ID.
    pub(super) async fn consent(&self) -> u64 {
        let in_app = Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None });
        let granted = Consents::new(self.own.clone()).grant_consent(grant("IMB", in_app)).await;
        granted.expect("she grants her own consent").into_inner().id
    }

    fn revision(&self) -> Revision {
        self.node.world.nodes[0].replica.view().revision()
    }
}

#[tokio::test]
async fn updates_change_only_their_fields_and_can_be_retried() {
    let scenario = Scenario::with_name().await;
    let desk = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let postcode = v1::PersonDetails { postcode: "68000".into(), ..Default::default() };
    let both = tokio::join!(
        put_details(&desk, phone("951 123 4567")),
        put_details(&scenario.own, postcode.clone())
    );
    assert_eq!(both, (String::new(), String::new()));
    let all =
        v1::PersonDetails { full_name: NAME.into(), phone: "+529511234567".into(), ..postcode };
    assert_eq!(get_details(&scenario.own).await, Ok(all.clone()));
    assert_eq!(put_details(&desk, phone("123")).await, "INVALID_ARGUMENT");

    let clear = vec!["phone".to_owned()];
    let request =
        v1::PutPersonDetailsRequest { clear, ..put_request(ANA_CURP_PREFIX, name("Ana Muestra")) };
    let mut details = Details::new(desk.clone());
    let first = details.put_person_details(request.clone()).await.expect("clear the phone");
    let again = details.put_person_details(request).await.expect("retry");
    assert_eq!(first.into_inner(), again.into_inner());
    let changed =
        v1::PersonDetails { full_name: "Ana Muestra".into(), phone: String::new(), ..all };
    assert_eq!(get_details(&desk).await, Ok(changed));
}

#[tokio::test]
async fn only_the_person_their_representative_and_their_staff_read() {
    let scenario = Scenario::with_name().await;
    let (_, beto) = citizen(&scenario.node, 9, BETO_CURP_PREFIX).await;
    let operator = scenario.node.connect_with_claims(&token_claims(1, Role::Operator));
    assert_eq!(get_details(&beto).await, Err("NOT_YOURSELF".into()));
    assert_eq!(put_details(&beto, name("Otra Prueba")).await, "NOT_YOURSELF");
    assert_eq!(get_details(&operator).await, Err("OTHER_ROLE".into()));
    assert_eq!(get_details(&scenario.outsider()).await, Err("NEEDS_PERMISSION".into()));
    assert_eq!(put_details(&scenario.outsider(), phone("9511234567")).await, "NEEDS_PERMISSION");
    assert_eq!(read_case_patient(&scenario.outsider(), "bookings/0").await, (None, None));
    let ward = scenario.staff(31, Role::Facility, PATIENT_HOSPITAL);
    assert_eq!(read_case_patient(&ward, "bookings/0").await.0.as_deref(), Some(NAME));
    assert_eq!(search(&ward, "NUNEZ an").await, [["bookings/0"]]);
    assert!(search(&ward, "prueba").await.is_empty());
    assert!(search(&scenario.outsider(), "nunez").await.is_empty());

    let until =
        ledger::model::Day::from_moment(scenario.node.world.nodes[0].replica.view().moment());
    let represent = v1::AddRepresentativeRequest {
        person: by_curp(&curp(ANA_CURP_PREFIX)),
        representative: by_curp(&curp(BETO_CURP_PREFIX)),
        kind: v1::RepresentationKind::Helper.into(),
        until_date: api::time::day_text(ledger::model::Day(until.0 + 30)),
        request_id: request_id(),
        ..Default::default()
    };
    People::new(operator).add_representative(represent).await.expect("add a helper");
    assert_eq!(get_details(&beto).await, Ok(name(NAME)));
    assert_eq!(put_details(&beto, phone("9511234560")).await, "");
    assert_eq!(put_details(&beto, phone("9511234561")).await, "", "he corrects his own typing");
    assert_eq!(put_details(&scenario.own, phone("9511234567")).await, "");
    assert_eq!(put_details(&beto, phone("9517654321")).await, "DETAIL_PROTECTED");
}

#[tokio::test]
async fn consent_opens_details_until_it_is_withdrawn() {
    let scenario = Scenario::with_name().await;
    let desk = scenario.outsider();
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    let id = scenario.consent().await;
    Bookings::new(desk.clone())
        .book(scenario.bed_request(v1::Triage::Green))
        .await
        .expect("book a bed");
    let summary = put_summary(&desk, "bookings/1").await;
    assert_eq!(read_case_patient(&ward, "bookings/1").await, (Some(NAME.into()), Some(summary)));
    assert_eq!(get_details(&desk).await, Ok(name(NAME)));
    assert_eq!(put_details(&desk, phone("9511234567")).await, "");
    assert_eq!(
        put_details(&desk, phone("951 123 4567")).await,
        "",
        "the same phone is not a change"
    );
    assert_eq!(put_details(&desk, phone("9517654321")).await, "DETAIL_PROTECTED");

    let given = Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None });
    let bookings = v1::Disposal::Keep.into();
    let request_id = request_id();
    let revoke = v1::RevokeConsentRequest { id, bookings, given, request_id, ..Default::default() };
    Consents::new(scenario.own.clone()).revoke_consent(revoke).await.expect("withdraw");
    assert_eq!(read_case_patient(&ward, "bookings/1").await, (None, None));
    assert_eq!(get_details(&desk).await, Err("NEEDS_PERMISSION".into()));
    assert!(search(&ward, "ana").await.is_empty());
}

#[tokio::test]
async fn booking_elsewhere_is_found_through_its_cancellation_and_undo() {
    let scenario = Scenario::with_name().await;
    scenario.consent().await;
    let desk = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    let recently_ended = async |clues: &str| -> Vec<u64> {
        let parent = format!("facilities/{clues}");
        let request =
            v1::ListBookingsRequest { parent, recently_ended: true, ..Default::default() };
        let colleague = scenario.staff(21, Role::Facility, clues);
        let list = Bookings::new(colleague).list_bookings(request).await.expect("a list");
        list.into_inner().commitments.iter().map(|booking| booking.id).collect()
    };
    let booking = scenario.bed_request(v1::Triage::Green);
    let person = booking.person.clone();
    Bookings::new(desk.clone()).book(booking).await.expect("book a bed");
    assert_eq!(search(&desk, "nunez").await, [["bookings/0", "bookings/1"]]);

    let cancel = v1::CancelBookingRequest {
        name: "bookings/1".into(),
        request_id: request_id(),
        ..Default::default()
    };
    Bookings::new(desk.clone()).cancel_booking(cancel).await.expect("cancel");
    assert_eq!(search(&desk, "nunez").await, [["bookings/0"]]);
    assert_eq!(recently_ended(HOSPITAL).await, [1]);
    assert!(recently_ended(PATIENT_HOSPITAL).await.is_empty());

    let undo = v1::CorrectBookingRequest {
        name: "bookings/1".into(),
        recorded: v1::CommitmentStatus::Cancelled.into(),
        reason: "otro paciente".into(),
        request_id: request_id(),
        ..Default::default()
    };
    Bookings::new(ward).correct_booking(undo).await.expect("undo");
    assert!(recently_ended(HOSPITAL).await.is_empty());

    let mut audit = v1::audit_service_client::AuditServiceClient::new(scenario.own.clone());
    let mut request = v1::WhoSawRequest { person, page_size: 1, ..Default::default() };
    let mut undone = Vec::new();
    loop {
        let page = audit.who_saw(request.clone()).await.expect("her own log").into_inner();
        if let [v1::Event { happening: Some(v1::event::Happening::Commitment(change)), .. }] =
            &page.events[..]
            && change.kind() == v1::commitment_change::Kind::Corrected
        {
            undone.push(change.undone_status());
        }
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    assert_eq!(undone, [v1::CommitmentStatus::Cancelled]);
}

#[tokio::test]
async fn ward_with_a_hold_sees_only_the_summary() {
    let scenario = Scenario::with_name().await;
    scenario.consent().await;
    let desk = scenario.staff(30, Role::Desk, PATIENT_HOSPITAL);
    let v1::BookRequest { legs, person, request_id, another, .. } =
        scenario.bed_request(v1::Triage::Green);
    let hold = v1::CreateHoldRequest { legs, person, request_id, another, ..Default::default() };
    Bookings::new(desk.clone()).create_hold(hold).await.expect("hold a bed");
    let summary = put_summary(&desk, "holds/1").await;
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    assert_eq!(read_case_patient(&ward, "holds/1").await, (None, Some(summary.clone())));
    assert_eq!(read_case_patient(&desk, "holds/1").await, (Some(NAME.into()), Some(summary)));
    assert!(search(&ward, "ana").await.is_empty());
    let neighbour = scenario.staff(21, Role::Facility, "OCIMB000020");
    assert_eq!(read_case_patient(&neighbour, "holds/1").await, (None, None));
}

#[tokio::test]
async fn self_declared_basis_reveals_details_only_to_the_ward() {
    for triage in [v1::Triage::Green, v1::Triage::Red] {
        let scenario = Scenario::with_name().await;
        let desk = scenario.outsider();
        let ward = scenario.staff(20, Role::Facility, HOSPITAL);
        if triage == v1::Triage::Green {
            scenario.record_statement().await;
        }
        assert_eq!(get_details(&ward).await, Err("NEEDS_PERMISSION".into()), "no booking yet");
        Bookings::new(desk.clone()).book(scenario.bed_request(triage)).await.expect("book a bed");
        let summary = put_summary(&desk, "bookings/1").await;
        assert_eq!(read_case_patient(&desk, "bookings/1").await, (None, Some(summary)));
        assert_eq!(get_details(&desk).await, Err("NEEDS_PERMISSION".into()));
        assert_eq!(put_details(&desk, name("Otra Prueba")).await, "DETAIL_PROTECTED");
        assert_eq!(get_details(&ward).await, Ok(name(NAME)));

        // The first booking is another institution's, and the last does not exist.
        for (caller, expected) in [(desk, vec!["bookings/1"]), (ward, Vec::new())] {
            let names = (0..3).map(|id| format!("bookings/{id}")).collect();
            let request = v1::GetPatientsRequest { names, ..Default::default() };
            let response = Details::new(caller).get_patients(request).await.expect("valid names");
            assert_eq!(response.into_inner().withheld, expected);
        }
    }
}

#[tokio::test]
async fn cancelled_emergency_closes_details_to_the_ward() {
    let scenario = Scenario::with_name().await;
    let desk = scenario.outsider();
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    Bookings::new(desk.clone())
        .book(scenario.bed_request(v1::Triage::Red))
        .await
        .expect("book a bed");
    assert_eq!(read_case_patient(&ward, "bookings/1").await.0.as_deref(), Some(NAME));
    let name = "bookings/1".to_owned();
    let request_id = request_id();
    let cancel = v1::CancelBookingRequest { name, request_id, ..Default::default() };
    Bookings::new(desk).cancel_booking(cancel).await.expect("cancel");
    assert_eq!(read_case_patient(&ward, "bookings/1").await, (None, None));
}

#[tokio::test]
async fn emergency_opens_no_details_to_the_sending_facility() {
    let scenario = Scenario::with_name().await;
    let sender = "OCIMB000022";
    scenario.node.world.hospital(sender, 1).await;
    let name = "bookings/0".to_owned();
    let request_id = request_id();
    let cancel = v1::CancelBookingRequest { name, request_id, ..Default::default() };
    Bookings::new(scenario.own.clone()).cancel_booking(cancel).await.expect("free her own bed");
    let request = v1::CreateReferralRequest {
        origin: format!("facilities/{sender}"),
        person: scenario.patient_id(),
        triage: v1::Triage::Red.into(),
        preferred_ward: crate::world::ward(HOSPITAL),
        author: None,
        ..crate::referrals::create()
    };
    let clerk = scenario.staff(18, Role::Desk, sender);
    let created = super::Referrals::new(clerk).create_referral(request).await;
    let case = created.expect("any patient may be referred").into_inner().name;
    let ward = scenario.staff(20, Role::Facility, HOSPITAL);
    assert_eq!(read_case_patient(&ward, &case).await.0.as_deref(), Some(NAME));
    let colleague = scenario.staff(19, Role::Desk, sender);
    assert_eq!(read_case_patient(&colleague, &case).await.0, None);
    assert_eq!(get_details(&colleague).await, Err("NEEDS_PERMISSION".into()));
}

#[tokio::test]
async fn urgent_referral_without_a_booking_opens_no_details() {
    let scenario = Scenario::with_name().await;
    let unavailable = v1::BedNeed { area: v1::BedArea::Burns.into(), ..Default::default() };
    let request = v1::CreateReferralRequest {
        origin: format!("facilities/{HOSPITAL}"),
        person: scenario.patient_id(),
        need: Some(v1::Need { kind: Some(v1::need::Kind::Bed(unavailable)), ..super::need() }),
        triage: v1::Triage::Red.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let created = super::Referrals::new(scenario.outsider()).create_referral(request).await;
    let case = created.expect("any patient may be referred").into_inner().name;
    let summary = put_summary(&scenario.outsider(), &case).await;
    let colleague = scenario.staff(19, Role::Desk, HOSPITAL);
    assert_eq!(read_case_patient(&colleague, &case).await, (None, Some(summary)));
    assert_eq!(get_details(&colleague).await, Err("NEEDS_PERMISSION".into()));
}

#[tokio::test]
async fn repeated_reads_are_journalled_once_and_not_sent_to_facilities() {
    let scenario = Scenario::with_name().await;
    let ward = scenario.staff(31, Role::Facility, PATIENT_HOSPITAL);
    let before = scenario.revision();
    let mut watch = scenario.node.world.nodes[0].replica.watch(before).expect("watch");
    for _ in 0..3 {
        assert!(read_case_patient(&ward, "bookings/0").await.0.is_some());
    }
    assert_eq!(put_details(&scenario.own, phone("9511234567")).await, "");
    let mut events = Vec::new();
    while !events.iter().any(|event: &ledger::Event| matches!(event.kind, EventKind::Details(_))) {
        events.extend(watch.next().await.expect("the next batch").events.iter().cloned());
    }
    events.retain(|event| event.author.is_some_and(|author| author.principal == 31));
    let [event] = &events[..] else { panic!("{events:?}") };
    assert!(matches!(event.kind, EventKind::Disclosed { institution: Some(_), .. }), "{event:?}");
    assert_eq!(event.facility, None);
}

#[tokio::test]
async fn feed_stores_details_only_for_people_who_need_them() {
    let scenario = Scenario::new().await;
    set_details_days(&scenario.node.world, 90).await;
    let mut request =
        v1::FeedAffiliationsRequest { sequence: 2, ..feed("IMS", &curp(ANA_CURP_PREFIX)) };
    request.lines.extend(feed("IMS", &curp(BETO_CURP_PREFIX)).lines);
    request.lines.iter_mut().for_each(|line| line.details = Some(name(NAME)));
    let mut people =
        People::new(scenario.node.connect_with_claims(&token_claims(1, Role::Operator)));
    let response = people.feed_affiliations(request).await.expect("apply the feed").into_inner();
    assert_eq!((response.details_stored, response.details_skipped), (1, 1));
    assert_eq!(get_details(&scenario.own).await, Ok(name(NAME)));
    assert_eq!(scenario.node.world.nodes[0].replica.view().details_count(), 1);
}

#[tokio::test]
async fn details_follow_a_merge_and_a_key_rotation() {
    let old = World::with_settings(1, keys(1)).await;
    old.hospital(HOSPITAL, 1).await;
    set_details_days(&old, 90).await;
    let gateway =
        async |settings| World::from_node(serve(old.nodes[0].replica.clone(), settings).await);
    let both = gateway(keys(2)).await;
    let new = gateway(settings_with_keys(2, 2)).await;
    let mut ids = Vec::new();
    for (person, details) in [
        (ANA_CURP_PREFIX, name(NAME)),
        (BETO_CURP_PREFIX, v1::PersonDetails { full_name: "Otra".into(), ..phone("9511234567") }),
    ] {
        let registered = old.people().await.register_person(register(&curp(person))).await;
        ids.push(registered.expect("register").into_inner().number);
        let request =
            v1::PutPersonDetailsRequest { author: Some(OPERATOR), ..put_request(person, details) };
        Details::new(old.channel(0).await).put_person_details(request).await.expect("put details");
    }
    let duplicate = by_curp(&curp(BETO_CURP_PREFIX));
    let into = by_curp(&curp(ANA_CURP_PREFIX));
    let author = Some(OPERATOR);
    let request_id = request_id();
    let merge =
        v1::MergePersonsRequest { duplicate, into, author, request_id, ..Default::default() };
    old.people().await.merge_persons(merge).await.expect("merge");

    let read = async |channel: Channel| {
        let person = Some(v1::person_reference::Person::Number(ids[0].clone()));
        let person = Some(v1::PersonReference { person, ..Default::default() });
        let mut request =
            tonic::Request::new(v1::GetPersonDetailsRequest { person, ..Default::default() });
        for (header, value) in [("x-cupo-author", "desk:7"), ("x-cupo-facility", HOSPITAL)] {
            request.metadata_mut().insert(header, value.parse().expect("plain text"));
        }
        match Details::new(channel).get_person_details(request).await {
            Ok(response) => Ok(response.into_inner().details),
            error => Err(outcome(error)),
        }
    };
    let merged = Some(v1::PersonDetails { full_name: NAME.into(), ..phone("+529511234567") });
    assert_eq!(read(both.channel(0).await).await, Ok(merged.clone()));
    assert_eq!(read(new.channel(0).await).await, Err("DETAILS_KEY_MISSING".into()));
    both.people().await.register_person(register(&curp(ANA_CURP_PREFIX))).await.expect("migrate");
    assert_eq!(read(new.channel(0).await).await, Ok(merged));
}

#[tokio::test]
async fn caller_learns_whether_details_and_codes_are_enabled() {
    let scenario = Scenario::new().await;
    let enabled = async || {
        let mut client = v1::access_service_client::AccessServiceClient::new(scenario.own.clone());
        let caller = client
            .get_caller(v1::GetCallerRequest {})
            .await
            .expect("the token is valid")
            .into_inner();
        (caller.details_enabled, caller.codes_enabled)
    };
    assert_eq!(enabled().await, (false, false));
    set_details_days(&scenario.node.world, 90).await;
    assert_eq!(put_details(&scenario.own, name(NAME)).await, "");
    assert_eq!(enabled().await, (true, false));
    let phone = Phone::start().await;
    scenario.node.messenger.send_replace(Some(phone.messenger));
    assert_eq!(enabled().await, (true, true));
}
