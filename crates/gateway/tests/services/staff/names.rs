//! Who may set and read display names.

use super::staff;
use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::tokens::{citizen, settings_trusting, token_claims};
use crate::world::{World, request_id};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::staff_service_client::StaffServiceClient;
use auth::BuiltInIssuer;
use ledger::model::{Role, StaffMember, Text};
use std::time::Duration;
use tonic::{Code, Request, Status};

const DOCTOR: &str = "facilities/OCIMB000010/practitioners/7";

fn request(name: &str, text: &str, room: &str) -> v1::PutDisplayNameRequest {
    let display_name =
        Some(v1::DisplayName { text: text.into(), room: room.into(), practitioner: None });
    let name = name.into();
    let request_id = request_id();
    v1::PutDisplayNameRequest { name, display_name, request_id, ..Default::default() }
}

async fn put_name(by: &Connection, name: &str, text: &str, room: &str) -> Result<(), Status> {
    StaffServiceClient::new(by.clone()).put_display_name(request(name, text, room)).await.map(drop)
}

/// Returns `name=text room` for each name that the caller may read, sorted.
async fn get_names(by: &Connection, names: &[&str]) -> Vec<String> {
    let names = names.iter().map(ToString::to_string).collect();
    let consistency =
        Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });
    let mut client = StaffServiceClient::new(by.clone());
    let found = client
        .get_display_names(v1::GetDisplayNamesRequest { names, consistency })
        .await
        .expect("get the names")
        .into_inner()
        .display_names
        .into_iter();
    let mut all: Vec<_> =
        found.map(|(name, it)| format!("{name}={} {}", it.text, it.room)).collect();
    all.sort();
    all
}

#[tokio::test]
async fn each_role_sets_only_its_own_display_names() {
    let node = AuthenticatedNode::new().await;
    let desk = staff(&node, Role::Desk, 1, HOSPITAL);
    let clinic = staff(&node, Role::Facility, 2, HOSPITAL);
    let neighbour = staff(&node, Role::Facility, 3, "OCIMB000020");
    let operator = staff(&node, Role::Operator, 4, "");
    let auditor = staff(&node, Role::Auditor, 5, "");
    for (by, name) in [
        (&desk, "staff/desk:2"),
        (&clinic, "staff/desk:1"),
        (&auditor, "staff/desk:1"),
        (&desk, DOCTOR),
        (&neighbour, DOCTOR),
        (&auditor, DOCTOR),
    ] {
        let rejected = put_name(by, name, "Intruso Prueba", "").await.expect_err(name);
        assert_eq!(rejected.code(), Code::PermissionDenied, "{name}: {rejected:?}");
    }
    for (name, text, room) in [
        ("staff/citizen:1", "Ana Ejemplo", ""),
        ("staff/desk:1", "Ana Ejemplo", "4"),
        ("staff/desk:1", "Ana \u{202e}Ejemplo", ""),
        ("staff/desk:1", &"a".repeat(121), ""),
        ("desk:1", "Ana Ejemplo", ""),
    ] {
        let rejected = put_name(&operator, name, text, room).await.expect_err(text);
        assert_eq!(rejected.code(), Code::InvalidArgument, "{rejected:?}");
    }
    put_name(&desk, "staff/desk:1", " Elena Muestra ", "").await.expect("a login names itself");
    put_name(&clinic, DOCTOR, "Dra. Prueba", "4").await.expect("a facility names its doctor");
    put_name(&operator, "staff/facility:2", "Luis Ejemplo", "")
        .await
        .expect("an operator names anyone");
    put_name(&clinic, "staff/facility:2", "", "").await.expect("a login removes its name");
    let names = ["staff/desk:1", "staff/facility:2", "facilities/OCIMB000010"];
    let expected = [format!("{DOCTOR}=Dra. Prueba 4"), "staff/desk:1=Elena Muestra ".into()];
    assert_eq!(get_names(&auditor, &names).await, expected);

    let caller = AccessServiceClient::new(desk)
        .get_caller(v1::GetCallerRequest {})
        .await
        .expect("get the caller")
        .into_inner();
    assert_eq!(caller.display_name, "Elena Muestra");
    let of = caller.author.map(v1::search_events_request::Of::Staff);
    let mut audit = AuditServiceClient::new(auditor);
    let found = audit.search_events(v1::SearchEventsRequest { of, ..Default::default() }).await;
    let events = found.expect("search the journal").into_inner().events;
    let Some(v1::event::Happening::Cluster(renamed)) = &events[0].happening else {
        panic!("the rename is not journalled: {events:?}")
    };
    assert_eq!((&*renamed.name, &*renamed.text), ("staff/desk:1", "Elena Muestra"));
}

#[tokio::test]
async fn citizen_reads_practitioners_and_the_staff_in_their_log() {
    let node = AuthenticatedNode::new().await;
    // Operator 1 registers the citizen, and therefore appears in her access log.
    let (number, ana) = citizen(&node, 8, "XEXA400413MOCXXXA").await;
    let operator = staff(&node, Role::Operator, 1, "");
    let names = [DOCTOR, "staff/operator:1", "staff/desk:1"];
    for name in names {
        put_name(&operator, name, "Ejemplo", "").await.expect("set the name");
    }
    let log = v1::WhoSawRequest { person: number.as_bytes().to_vec().into(), ..Default::default() };
    AuditServiceClient::new(ana.clone()).who_saw(log).await.expect("read her log");
    let expected = [format!("{DOCTOR}=Ejemplo "), "staff/operator:1=Ejemplo ".into()];
    assert_eq!(get_names(&ana, &names).await, expected);
}

#[tokio::test]
async fn name_claim_is_stored_and_never_replaces_a_name() {
    let issuer = BuiltInIssuer::generate("three").expect("a valid cluster name");
    let world = World::with_settings(1, settings_trusting(&issuer)).await;
    let claims = token_claims(1, Role::Desk);
    let channel = world.channel(0).await;
    let sign_in = async |name: &str| {
        let token = issuer.issue_with_name(&claims, Text::new(name).ok().as_ref());
        let bearer = format!("Bearer {}", token.expect("issue a token"));
        let mut request = Request::new(v1::GetCallerRequest {});
        request.metadata_mut().insert("authorization", bearer.parse().expect("plain text"));
        let caller = AccessServiceClient::new(channel.clone()).get_caller(request).await;
        caller.expect("get the caller").into_inner().display_name
    };
    let stored = async {
        let member = StaffMember::Login { author: claims.author };
        while world.nodes[0].replica.view().display_name(member).is_none() {
            assert_eq!(sign_in("Elena Muestra").await, "Elena Muestra");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), stored).await.expect("the name is stored");
    assert_eq!(sign_in("Otra Ejemplo").await, "Elena Muestra");
}
