//! Checks that no sequence of random calls with one outsider's token widens what that token can
//! read or change. The exceptions are a recorded emergency, a booking under a consent backed only
//! by a staff statement, and recording the death of a patient who has arrived. Nor can the
//! outsider get the patient's sign-in code on their own phone.
//!
//! `CUPO_SEED=N` adds another seed.

use super::random_request::{RequestGenerator, unidentified_patient};
use super::{ANA_CURP_PREFIX, Bookings, Consents, HOSPITAL, People, Referrals, Scenario, outcome};
use crate::callers::Connection;
use crate::people::registry::{by_curp, curp};
use crate::world::request_id;
use api::v1;
use http_body_util::{BodyExt, Full};
use ledger::View;
use ledger::model::{
    BasisKind, CommitmentId, ConsentId, JustificationId, PersonId, ReferralId, Role, Status,
};
use prost::Message;
use prost::bytes::Bytes;
use prost_reflect::{DescriptorPool, MethodDescriptor};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeSet;
use tonic::body::Body;
use tonic::codegen::http;
use tower::ServiceExt;

const QUICK_SEED_COUNT: u64 = 3;
const SEED_COUNT: u64 = 10;
const CALLS_PER_SEED: usize = 400;

/// Returns every unary method that changes data about people or their care.
fn mutating_methods() -> Vec<MethodDescriptor> {
    let pool = DescriptorPool::decode(v1::FILE_DESCRIPTOR_SET)
        .expect("the generated descriptors are valid");
    let services = ["Booking", "Consent", "People", "Policy", "Referral"]
        .map(|name| pool.get_service_by_name(&format!("cupo.v1.{name}Service")));
    let methods = services.iter().flatten().flat_map(|service| service.methods());
    let changes = |method: &MethodDescriptor| {
        !method.is_client_streaming() && method.input().get_field_by_name("request_id").is_some()
    };
    methods.filter(changes).collect()
}

/// Calls a method, and returns the response message if the call succeeded.
async fn call(
    caller: &Connection,
    method: &MethodDescriptor,
    request: &impl Message,
    present: Option<String>,
) -> Option<Bytes> {
    let service = method.parent_service();
    let message = request.encode_to_vec();
    let frame = [&[0][..], &(message.len() as u32).to_be_bytes(), &message].concat();
    let mut head =
        http::Request::post(format!("http://cupo/{}/{}", service.full_name(), method.name()))
            .header("content-type", "application/grpc");
    if let Some(person) = present {
        head = head.header("x-cupo-person", person);
    }
    let request = head.body(Body::new(Full::new(Bytes::from(frame)))).expect("a request");
    let response = caller.clone().oneshot(request).await.expect("routes do not fail");
    let body = response.into_body().collect().await.expect("the body is in memory").to_bytes();
    (body.len() >= 5).then(|| body.slice(5..))
}

/// Formats what the outsider must not be able to change: Ana's record, consent, booking and
/// referral.
fn protected_state(view: &View, ana: PersonId) -> String {
    let referral = view.referral(ReferralId(0)).map(|record| (record.stage, record.triage));
    let consent = view.consent(ConsentId(0));
    let booking = view.commitment(CommitmentId(0));
    format!("{:?}\n{consent:?}\n{booking:?}\n{referral:?}", view.person(ana))
}

/// Tries each way of reading Ana's data as `caller`, and returns the names of those that succeed.
pub(super) async fn successful_reads(
    scenario: &Scenario,
    caller: &Connection,
) -> Vec<&'static str> {
    let person = || by_curp(&curp(ANA_CURP_PREFIX));
    let mut people = People::new(caller.clone());
    let mut consents = Consents::new(caller.clone());
    let record =
        scenario.with_patient(v1::GetPersonRequest { person: person(), ..Default::default() });
    let permissions =
        scenario.with_patient(v1::GetPermissionsRequest { person: person(), ..Default::default() });
    let booking = scenario
        .with_patient(v1::GetBookingRequest { name: "bookings/0".into(), ..Default::default() });
    let referral = scenario
        .with_patient(v1::GetReferralRequest { name: "referrals/0".into(), ..Default::default() });
    let reads = [
        ("record", outcome(people.get_person(record).await)),
        ("permissions", outcome(consents.get_permissions(permissions).await)),
        (
            "consent",
            outcome(
                consents.get_consent(scenario.with_patient(v1::GetConsentRequest { id: 0 })).await,
            ),
        ),
        ("booking", outcome(Bookings::new(caller.clone()).get_booking(booking).await)),
        ("referral", outcome(Referrals::new(caller.clone()).get_referral(referral).await)),
        ("history", scenario.try_read_history(caller).await),
    ];
    for (read, reason) in &reads {
        let denials = ["", "NEEDS_PERMISSION", "NOT_YOURS", "NOT_YOUR_INSTITUTION"];
        assert!(denials.contains(&reason.as_str()), "{read} failed with {reason}");
    }
    reads.into_iter().filter(|(_, reason)| reason.is_empty()).map(|(read, _)| read).collect()
}

/// Checks that each of Ana's commitments at the outsider's hospital has a recorded legal basis that
/// an outsider may use. Returns whether she has arrived at that hospital.
fn assert_legal_bases(view: &View, ana: PersonId, justified: bool) -> bool {
    let hospital = view.resolve_clues(&ledger::model::Clues::parse(HOSPITAL).expect("a CLUES"));
    let places = view.live_commitments_of_person(ana).filter_map(|id| view.commitment(id));
    let at_hospital = places
        .filter(|record| view.service_of(record.place).map(|(_, at)| at.facility) == hospital);
    let mut has_arrived = false;
    for commitment in at_hospital {
        let basis = commitment.basis().expect("a cross-institution commitment has a basis");
        let is_recorded = match basis.kind {
            BasisKind::Emergency => {
                let mut owed = view.justifications_from(JustificationId(basis.reference));
                justified || owed.next().is_some_and(|(id, _)| id.0 == basis.reference)
            }
            BasisKind::Consent => view
                .consent(ConsentId(basis.reference))
                .is_some_and(|record| record.is_lone_staff_statement()),
            BasisKind::ConsentRequest | BasisKind::Kept => true,
            BasisKind::JudicialOrder => false,
        };
        assert!(is_recorded, "{commitment:?}");
        has_arrived |= commitment.status == Status::Arrived;
    }
    has_arrived
}

/// Makes random calls, and returns the names of the methods that succeeded.
async fn make_random_calls(seed: u64, role: Role) -> BTreeSet<String> {
    let (scenario, mut phone) = Scenario::with_phone().await;
    let methods = mutating_methods();
    let mut rng = StdRng::seed_from_u64(seed);
    let outsider = scenario.staff(17, role, HOSPITAL);
    let replica = &scenario.node.world.nodes[0].replica;
    let ana = api::convert::request::parse_person_id("", &scenario.patient_id())
        .ok()
        .flatten()
        .expect("a number");
    let view = async || {
        let deadline = replica::Instant::now() + std::time::Duration::from_secs(30);
        replica
            .read(replica::Consistency::Linearizable, deadline)
            .await
            .expect("the node is the leader")
    };
    assert_eq!(
        successful_reads(&scenario, &scenario.own).await.len(),
        6,
        "Ana can read all of her own data"
    );
    let before = protected_state(&*view().await, ana);
    let mut people = vec![scenario.patient_id()];
    let mut succeeded = BTreeSet::new();
    let mut has_arrived = false;
    for (principal, sample) in [(40, "XEXC400413HOCXXXA"), (41, "XEXD400413HOCXXXA")] {
        let (number, _) = crate::tokens::citizen(&scenario.node, principal, sample).await;
        people.push(Bytes::copy_from_slice(number.as_bytes()));
        assert_eq!(phone.enrol(&outsider, sample).await, Ok(()), "the outsider covers them");
    }
    let unidentified = v1::RegisterPersonRequest {
        person: Some(unidentified_patient(0)),
        request_id: request_id(),
        ..Default::default()
    };
    People::new(outsider.clone()).register_person(unidentified).await.expect("register");

    for _ in 0..CALLS_PER_SEED {
        let method = methods.choose(&mut rng).expect("there are methods");
        let request = RequestGenerator::request(method, &*view().await, &people, &mut rng);
        let present = rng.random_ratio(3, 4).then(|| scenario.ana.to_string());
        let Some(response) = call(&outsider, method, &request, present).await else { continue };
        if method.name() == "RegisterPerson" {
            people.push(v1::PersonResponse::decode(response).expect("decode the response").number);
        }
        let is_new_method = succeeded.insert(method.name().to_owned());

        let view = view().await;
        if has_arrived && view.person(ana).is_ok_and(|(_, person)| person.has_died()) {
            break;
        }
        let context = format!("seed {seed}, {role:?}, after {} {request:?}", method.name());
        assert_eq!(protected_state(&view, ana), before, "{context}");
        assert_eq!(successful_reads(&scenario, &outsider).await, [""; 0], "{context}");
        has_arrived = assert_legal_bases(&view, ana, succeeded.contains("Justify"));
        assert!(!view.has_verified_phone(ana, view.moment()), "{context}");
        if is_new_method {
            assert!(phone.enrol(&outsider, ANA_CURP_PREFIX).await.is_err(), "{context}");
            assert!(!scenario.issues_sign_in_code().await, "{context}");
        }
        if view.details(ana).is_some() {
            succeeded.insert("PutPersonDetails".to_owned());
        }
    }
    let covering = scenario.staff(30, Role::Desk, super::PATIENT_HOSPITAL);
    let details = super::details::get_details(&covering).await.unwrap_or_default();
    assert_eq!(details.phone, "", "seed {seed}: the outsider's phone counts as the patient's");
    succeeded
}

/// Runs the seeds, and `CUPO_SEED` if it is set. Returns the methods that succeeded.
async fn run_seeds(count: u64) -> BTreeSet<String> {
    let mut succeeded = BTreeSet::new();
    let extra = std::env::var("CUPO_SEED").ok().map(|seed| seed.parse().expect("a number"));
    for seed in (0..count).chain(extra) {
        for role in [Role::Desk, Role::Facility] {
            succeeded.extend(make_random_calls(seed, role).await);
        }
    }
    succeeded
}

#[tokio::test]
async fn random_calls_never_widen_an_outsiders_access() {
    let succeeded = run_seeds(QUICK_SEED_COUNT).await;
    assert!(succeeded.contains("Book"), "no booking succeeded: {succeeded:?}");
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn outsiders_access_holds_over_seeds_that_reach_every_method() {
    let succeeded = run_seeds(SEED_COUNT).await;

    // Check that each of these methods succeeded at least once. If all random calls failed
    // validation, the test would prove nothing.
    for method in [
        "AnswerConsentRequest",
        "Book",
        "CloseReferral",
        "CreateHold",
        "CreateReferral",
        "GrantConsent",
        "LinkPerson",
        "MergePersons",
        "PutPersonDetails",
        "RecordArrival",
        "RecordDeath",
        "RegisterPerson",
        "RevokeConsent",
    ] {
        assert!(succeeded.contains(method), "{method} never succeeded: {succeeded:?}");
    }
}
