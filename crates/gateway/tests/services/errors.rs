//! Errors as clients receive them: code, reason, field, language and retry delay.

use crate::world::{World, book, leg, reason, request_id, ward, with_timeout};
use api::v1;
use gateway::{RateLimit, Settings};
use std::num::NonZeroU32;
use std::time::Duration;
use tonic::{Code, Request};
use tonic_types::StatusExt;

const HOSPITAL: &str = "OCIMB000010";

/// Returns the reason and the field with which a request is rejected.
async fn rejection_details(world: &World, request: v1::BookRequest) -> (String, String) {
    let status = world.booking().await.book(request).await.expect_err("the request is invalid");
    let details = status.get_error_details();
    let violations = details.bad_request().map(|bad| bad.field_violations.as_slice());
    let field = violations.unwrap_or_default().first().map(|violation| violation.field.clone());
    (reason(&status), field.unwrap_or_default())
}

#[tokio::test]
async fn invalid_request_error_names_the_field() {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 1).await;
    let check = async |request: v1::BookRequest, expected: &str, field: &str| {
        let actual = rejection_details(&world, request).await;
        assert_eq!(actual, (expected.to_owned(), field.to_owned()));
    };
    let good = || book(&ward(HOSPITAL));
    let invalid = "INVALID_ARGUMENT";
    let with = |legs| v1::BookRequest { legs, ..good() };
    check(v1::BookRequest { request_id: String::new(), ..good() }, invalid, "request_id").await;
    check(v1::BookRequest { request_id: "x".into(), ..good() }, invalid, "request_id").await;
    let v4 = "6f1c9a8e-0d4b-4c55-9a51-5d0f0b0e7a11";
    check(v1::BookRequest { request_id: v4.into(), ..good() }, "REQUEST_MALFORMED", "").await;
    check(with(Vec::new()), invalid, "legs").await;
    check(with(vec![leg(&ward(HOSPITAL)); 9]), invalid, "legs").await;
    check(with(vec![v1::Leg::default()]), invalid, "legs[0].candidates").await;
    check(with(vec![leg("beds/1")]), invalid, "legs[0].candidates[0].name").await;
    check(with(vec![leg("facilities/X/services/ward")]), invalid, "legs[0].candidates[0].name")
        .await;
    let nowhere = leg("facilities/OCIMB999990/services/ward");
    check(with(vec![nowhere]), "UNKNOWN_FACILITY", "").await;
    check(with(vec![leg(&format!("facilities/{HOSPITAL}/services/x"))]), "UNKNOWN_SERVICE", "")
        .await;
    let person = |bytes: Vec<u8>| v1::BookRequest { person: bytes.into(), ..good() };
    check(person(vec![1; 15]), invalid, "person").await;
    check(person(vec![0; 16]), invalid, "person").await;
    let author = Some(v1::Author { principal: 1, role: 99 });
    check(v1::BookRequest { author, ..good() }, invalid, "author.role").await;
    check(v1::BookRequest { triage: 6, ..good() }, invalid, "triage").await;
    let overcapacity_reason = "x".repeat(201);
    check(v1::BookRequest { overcapacity_reason, ..good() }, invalid, "overcapacity_reason").await;
    check(v1::BookRequest { arrival_seconds: 604_801, ..good() }, "OUT_OF_BOUNDS", "").await;
    check(good(), "NEVER_REPORTED", "").await;
}

#[tokio::test]
async fn error_has_a_localized_message_and_a_reason() {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 1).await;
    let mut desk = world.booking().await;
    let mut check = async |language: Option<&'static str>, locale: &str, text: &str| {
        let mut request = Request::new(book("facilities/OCIMB999990/services/ward"));
        if let Some(language) = language {
            request.metadata_mut().insert("accept-language", language.parse().expect("ascii"));
        }
        let status = desk.book(request).await.expect_err("the facility does not exist");
        let details = status.get_error_details();
        let actual = details.localized_message().expect("the error has a localized message");
        assert_eq!(
            (actual.locale.as_str(), actual.message.contains(text)),
            (locale, true),
            "{actual:?}"
        );
        assert_eq!(status.code(), Code::NotFound);
        let resource = details.resource_info().expect("the error has ResourceInfo");
        assert_eq!(resource.resource_type, "cupo.mx/Facility");
        assert_eq!(details.error_info().expect("the error has ErrorInfo").domain, "cupo.mx");
    };
    check(None, "es-MX", "No existe").await;
    check(Some("en-US"), "en", "There is no").await;
    check(Some("fr"), "es-MX", "No existe").await;
}

#[tokio::test]
async fn deadline_has_a_default_and_a_maximum() {
    let world = World::new(1).await;
    let mut cluster = world.cluster().await;
    let response = cluster.get_status(v1::GetStatusRequest {}).await.expect("get the status");
    let actual = response
        .metadata()
        .get("x-cupo-deadline-default")
        .expect("the default deadline is reported");
    assert_eq!(actual.to_str().expect("a number"), "10");
    let response =
        cluster.get_status(with_timeout(5, v1::GetStatusRequest {})).await.expect("get the status");
    assert!(response.metadata().get("x-cupo-deadline-default").is_none());
    let long = cluster.get_status(with_timeout(121, v1::GetStatusRequest {})).await;
    assert_eq!(reason(&long.expect_err("too long")), "DEADLINE_TOO_LONG");
}

#[tokio::test]
async fn rate_limit_error_has_a_retry_delay() {
    let few = NonZeroU32::new(3).expect("not zero");
    let loopback_limit_per_caller = RateLimit { per_second: few, burst: few };
    let settings = Settings { loopback_limit_per_caller, ..Settings::default() };
    let world = World::uninitialized(1, settings).await;
    let mut cluster = world.cluster().await;
    let mut rejection = None;
    for _ in 0..10 {
        if let Err(status) = cluster.get_status(v1::GetStatusRequest {}).await {
            rejection = Some(status);
        }
    }
    let status = rejection.expect("ten calls exceed a limit of three");
    assert_eq!(
        (status.code(), reason(&status).as_str()),
        (Code::ResourceExhausted, "RATE_LIMITED")
    );
    let retry = status.get_details_retry_info().expect("the error has RetryInfo");
    assert!(retry.retry_delay.is_some_and(|after| after <= Duration::from_secs(1)));
}

#[tokio::test]
async fn write_without_a_quorum_is_unavailable() {
    let world = World::uninitialized(1, Settings::default()).await;
    let mut desk = world.booking().await;
    let cancel = || v1::CancelBookingRequest {
        name: "bookings/1".into(),
        request_id: request_id(),
        ..Default::default()
    };
    let status = desk
        .cancel_booking(with_timeout(2, cancel()))
        .await
        .expect_err("the node is not in a cluster");
    assert_eq!((status.code(), reason(&status).as_str()), (Code::Unavailable, "NOT_READY"));

    let world = World::new(3).await;
    world.hospital(HOSPITAL, 1).await;
    for node in 1..=3 {
        world.disconnect(node);
    }
    let mut desk = world.booking().await;
    let status =
        desk.cancel_booking(with_timeout(2, cancel())).await.expect_err("there is no quorum");
    let actual = reason(&status);
    assert!(actual == "NO_QUORUM" || actual == "OUTCOME_UNKNOWN", "{actual}");
    assert_eq!(status.code(), Code::Unavailable);
}

#[tokio::test]
async fn calls_and_streams_are_limited_but_health_is_not() {
    let settings = Settings { calls_max: 0, ..Settings::default() };
    let world = World::uninitialized(1, settings).await;
    let full = world
        .cluster()
        .await
        .get_status(v1::GetStatusRequest {})
        .await
        .expect_err("the call limit is zero");
    assert_eq!((full.code(), reason(&full).as_str()), (Code::Unavailable, "OVERLOADED"));
    assert!(full.get_details_retry_info().is_some());
    let mut health = tonic_health::pb::health_client::HealthClient::new(world.channel(0).await);
    let request = tonic_health::pb::HealthCheckRequest { service: String::new() };
    health.check(request).await.expect("health checks bypass admission");

    let settings = Settings { streams_max: 0, ..Settings::default() };
    let world = World::with_settings(1, settings).await;
    let full = world.cluster().await.watch(v1::WatchRequest::default()).await;
    assert_eq!(reason(&full.expect_err("the stream limit is zero")), "TOO_MANY_OPEN_STREAMS");
}

#[tokio::test]
async fn over_limit_connection_gets_an_error_until_one_closes() {
    let world =
        World::uninitialized(1, Settings { connections_max: 1, ..Settings::default() }).await;
    let get_status = async |channel| {
        let mut cluster = v1::cluster_service_client::ClusterServiceClient::new(channel);
        cluster.get_status(v1::GetStatusRequest {}).await
    };
    let first = world.channel(0).await;
    get_status(first.clone()).await.expect("the first connection is within the limit");
    let error = get_status(world.channel(0).await).await.expect_err("the connection limit is one");
    assert_eq!(reason(&error), "TOO_MANY_CONNECTIONS");
    assert_eq!(error.code(), Code::Unavailable);
    assert!(error.get_details_retry_info().is_some());
    get_status(first.clone()).await.expect("the first connection still works");
    drop(first);
    let started = std::time::Instant::now();
    while let Err(status) = get_status(world.channel(0).await).await {
        assert!(started.elapsed() < Duration::from_secs(60), "{status:?}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}
