//! Citizen sign-in with a code, across nodes and a failover.

use super::consent::{OPERATOR, policy};
use super::phone::{Phone, enter_code, put_phone, request_code};
use super::registry::{by_curp, curp, keys, register};
use crate::callers::{Connection, write_citizen_config};
use crate::messages::clinic::{NEW_PHONE, PHONE};
use crate::world::{World, request_id};
use api::v1;
use api::v1::people_service_client::PeopleServiceClient;
use auth::Authenticator;
use gateway::Settings;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tonic::body::Body;
use tonic::codegen::http;
use tower::ServiceExt;

const ANA: &str = "XEXA400413MOCXXXA";
const BETO: &str = "XEXB400413HOCXXXA";
const UNREGISTERED: &str = "XEXC400413HOCXXXA";

/// Starts a cluster in which Ana and Beto share a verified phone.
async fn start(nodes: u64, codes_per_day: Option<u32>) -> (World, Phone) {
    let mut phone = Phone::start().await;
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let citizens = write_citizen_config(folder.path(), "", codes_per_day);
    let callers = folder.path().join("callers.toml");
    let text = format!("trust_loopback = true\n{citizens}");
    std::fs::write(&callers, text).expect("write the callers file");
    let authenticator = Authenticator::open(&callers, "three").expect("a valid callers file");
    let settings = Settings {
        authenticator: Some(Arc::new(authenticator)),
        messenger: watch::channel(Some(Arc::clone(&phone.messenger))).1,
        runs_dispatcher: false,
        ..keys(1)
    };
    let world = World::with_settings(nodes, settings).await;
    let put = v1::PutPolicyRequest {
        policy: Some(v1::Policy { details_days: 90, ..policy() }),
        author: Some(OPERATOR),
        request_id: request_id(),
        policy_version: None,
    };
    world.policies().await.put_policy(put).await.expect("the policy is valid");
    for person in [ANA, BETO] {
        world.people().await.register_person(register(&curp(person))).await.expect("register");
        assert_eq!(phone.enrol(&operator(&world).await, person).await, Ok(()));
    }
    (world, phone)
}

async fn connect(world: &World, node: usize) -> Connection {
    let channel = world.channel(node).await;
    Connection::new(tower::service_fn(move |request: http::Request<Body>| {
        let response = channel.clone().oneshot(request);
        async move { Ok::<_, Infallible>(response.await.expect("the node responds")) }
    }))
}

async fn operator(world: &World) -> Connection {
    Connection::new(connect(world, 0).await.map_request(|mut request: http::Request<Body>| {
        request.headers_mut().insert("x-cupo-author", http::HeaderValue::from_static("operator:1"));
        request
    }))
}

fn issued_codes(world: &World) -> usize {
    world.nodes[0].replica.view().sign_in_codes().count()
}

async fn assert_wrong(caller: &Connection, person: &str, code: &str) {
    assert_eq!(enter_code(caller, person, code).await, Err("CODE_WRONG".into()));
}

/// Waits until one of these nodes leads, and returns it.
async fn leader_among(world: &World, nodes: &[usize]) -> usize {
    for _ in 0..3_000 {
        let leads =
            |node: &usize| world.nodes[*node].replica.status().role == replica::Role::Leader;
        if let Some(leader) = nodes.iter().copied().find(leads) {
            return leader;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("no leader was elected")
}

#[tokio::test]
async fn codes_guesses_and_budget_survive_the_leader() {
    let (world, mut phone) = start(3, Some(2)).await;
    let leader = leader_among(&world, &[0, 1, 2]).await;
    let first = connect(&world, leader).await;
    let hers = phone.sign_in_code(&first, ANA).await;
    let his = phone.sign_in_code(&first, BETO).await;
    for _ in 0..4 {
        assert_wrong(&first, BETO, &hers).await;
    }

    world.disconnect(leader as u64 + 1);
    world.nodes[leader].replica.stop().await;
    let survivors = [(leader + 1) % 3, (leader + 2) % 3];
    leader_among(&world, &survivors).await;
    let second = connect(&world, survivors[0]).await;
    let third = connect(&world, survivors[1]).await;
    enter_code(&second, ANA, &hers).await.expect("her code works on another node");
    assert_wrong(&third, ANA, &hers).await;
    assert_wrong(&second, BETO, &hers).await;
    assert_wrong(&third, BETO, &his).await;
    for person in [ANA, UNREGISTERED] {
        assert_eq!(request_code(&third, person).await, Err("SIGN_IN_CODES_SPENT".into()));
    }
    let failures = world.nodes[survivors[1]].replica.failures().recent();
    assert!(failures.iter().any(|failure| failure.item == "citizens.codes_per_day"));
}

#[tokio::test]
async fn responses_do_not_reveal_who_can_sign_in() {
    let (world, mut phone) = start(1, Some(100)).await;
    assert_eq!(put_phone(&operator(&world).await, BETO, NEW_PHONE).await, Ok(()));
    let caller = connect(&world, 0).await;
    let code = phone.sign_in_code(&caller, ANA).await;
    let wrong = if code == "00000000" { "11111111" } else { "00000000" };
    for person in [ANA, BETO, UNREGISTERED] {
        assert_eq!(request_code(&caller, person).await, Ok(()));
        assert_wrong(&caller, person, wrong).await;
        assert_eq!(enter_code(&caller, person, "123456").await, Err("INVALID_ARGUMENT".into()));
    }
    assert_eq!(issued_codes(&world), 1);
    enter_code(&caller, ANA, &code).await.expect("the repeated request left her code valid");
}

#[tokio::test]
async fn new_phone_death_and_erasure_end_a_code() {
    let (world, mut phone) = start(1, Some(100)).await;
    let caller = connect(&world, 0).await;
    let operator = operator(&world).await;
    let hers = phone.sign_in_code(&caller, ANA).await;
    for number in [NEW_PHONE, PHONE] {
        assert_eq!(put_phone(&operator, ANA, number).await, Ok(()));
        assert_wrong(&caller, ANA, &hers).await;
    }

    let his = phone.sign_in_code(&caller, BETO).await;
    let mut people = PeopleServiceClient::new(operator);
    let person = by_curp(&curp(BETO));
    let death = v1::RecordDeathRequest {
        person,
        death_confirmed: Some(true),
        request_id: request_id(),
        ..Default::default()
    };
    people.record_death(death).await.expect("record the death");
    assert_wrong(&caller, BETO, &his).await;

    let person = by_curp(&curp(ANA));
    let erase = v1::ErasePersonRequest { person, request_id: request_id(), ..Default::default() };
    people.erase_person(erase).await.expect("erase her record");
    assert_wrong(&caller, ANA, &hers).await;
    assert_eq!(issued_codes(&world), 1);
}

#[tokio::test]
async fn codes_are_off_until_a_budget_is_set() {
    let (world, _) = start(1, None).await;
    let caller = connect(&world, 0).await;
    assert_eq!(request_code(&caller, ANA).await, Err("SIGN_IN_NOT_OFFERED".into()));
    assert_eq!(enter_code(&caller, ANA, "12345678").await, Err("SIGN_IN_NOT_OFFERED".into()));
}
