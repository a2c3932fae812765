//! Health, reflection, the listener and the cluster service.

mod levels;

use crate::world::{RETAINED_ENTRIES, World, book, reason, request_id, ward};
use api::v1;
use gateway::{Gateway, ServeError, Settings};
use replica::SystemClock;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tonic::Code;
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_client::HealthClient;
use tonic_reflection::pb::v1 as reflection;

#[tokio::test]
async fn health_follows_readiness() {
    let world = World::uninitialized(1, Settings::default()).await;
    let mut health = HealthClient::new(world.channel(0).await);
    let mut status = async |service: &str| {
        let request = HealthCheckRequest { service: service.to_owned() };
        health.check(request).await.expect("check health").into_inner().status()
    };
    tokio::time::sleep(Duration::from_millis(300)).await;
    assert_eq!(status("").await, ServingStatus::NotServing);
    assert_eq!(status("cupo.v1.BookingService").await, ServingStatus::NotServing);
    let member = v1::Member { id: 1, address: "node-1".into(), voter: true, ..Default::default() };
    let mut cluster = world.cluster().await;
    let request = v1::InitializeRequest { members: vec![member] };
    let initialized =
        cluster.initialize(request.clone()).await.expect("bootstrap the cluster").into_inner();
    assert_eq!(initialized.members.len(), 1);
    let again = cluster.initialize(request).await.expect_err("the cluster is already initialized");
    assert_eq!(reason(&again), "MEMBERSHIP_REFUSED");
    let started = std::time::Instant::now();
    while status("cupo.v1.BookingService").await != ServingStatus::Serving {
        assert!(started.elapsed() < Duration::from_secs(60), "the node never became ready");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert_eq!(status("").await, ServingStatus::Serving);
}

#[tokio::test]
async fn reflection_lists_only_public_services() {
    use reflection::server_reflection_request::MessageRequest;
    use reflection::server_reflection_response::MessageResponse;
    let world = World::uninitialized(1, Settings::default()).await;
    let channel = world.channel(0).await;
    let mut client = reflection::server_reflection_client::ServerReflectionClient::new(channel);
    let request = reflection::ServerReflectionRequest {
        host: String::new(),
        message_request: Some(MessageRequest::ListServices(String::new())),
    };
    let incoming =
        client.server_reflection_info(tokio_stream::once(request)).await.expect("call reflection");
    let response = incoming
        .into_inner()
        .message()
        .await
        .expect("the stream has no error")
        .expect("there is a response");
    let Some(MessageResponse::ListServicesResponse(list)) = response.message_response else {
        panic!("expected a list of services")
    };
    let names: Vec<_> = list.service.into_iter().map(|service| service.name).collect();
    for name in ["Booking", "Capacity", "Catalogue", "Cluster"] {
        assert!(names.contains(&format!("cupo.v1.{name}Service")), "{names:?}");
    }
    assert!(names.contains(&"grpc.health.v1.Health".to_owned()), "{names:?}");
    assert!(!names.iter().any(|name| name.contains("internal")), "{names:?}");
}

#[tokio::test]
async fn non_loopback_listener_without_tls_is_rejected() {
    let world = World::uninitialized(1, Settings::default()).await;
    let replica = world.nodes[0].replica.clone();
    let gateway = Gateway::new(replica, Arc::new(SystemClock::default()), Settings::default());
    let listener = TcpListener::bind("0.0.0.0:0").await.expect("a free port");
    let error = gateway.serve(listener, std::future::pending()).await;
    assert!(matches!(error, Err(ServeError::NotLoopback { .. })));
}

#[tokio::test]
async fn cluster_reports_status_and_verifies_its_data() {
    let world = World::new(1).await;
    world.hospital("OCIMB000010", 2).await;
    world.report("OCIMB000010", 1, 2).await;
    world.booking().await.book(book(&ward("OCIMB000010"))).await.expect("book a bed");
    let mut cluster = world.cluster().await;
    let status =
        cluster.get_status(v1::GetStatusRequest {}).await.expect("get the status").into_inner();
    assert_eq!((status.node_id, status.role()), (1, v1::NodeRole::Leader));
    assert_eq!((status.facility_count, status.live_commitment_count), (1, 1));
    assert!(status.ready);
    let members = cluster.list_members(v1::ListMembersRequest::default()).await;
    assert_eq!(members.expect("list the members").into_inner().members.len(), 1);
    let verified = cluster
        .verify_snapshot(v1::VerifySnapshotRequest {})
        .await
        .expect("verify the snapshot")
        .into_inner();
    assert!(verified.equal && verified.digest == verified.recomputed_digest);
    let saved = cluster
        .save_snapshot(v1::SaveSnapshotRequest {})
        .await
        .expect("save a snapshot")
        .into_inner()
        .revision;
    assert!(saved >= status.revision);
    let verified = cluster
        .verify_snapshot(v1::VerifySnapshotRequest {})
        .await
        .expect("verify the snapshot")
        .into_inner();
    assert_eq!(verified.damage, "");
    assert_eq!(verified.journal_revision, saved);
    assert_eq!(verified.checkpoint_bytes > 0, saved > 0);
}

#[tokio::test]
async fn snapshot_backup_is_complete() {
    use v1::copy_snapshot_response::Part;
    let world = World::with_settings(1, crate::auditing::signing_settings()).await;
    let mut cluster = world.cluster().await;
    let to = |jurisdiction: &str| v1::CopySnapshotRequest { jurisdiction: jurisdiction.to_owned() };
    for (jurisdiction, code) in [("US", Code::FailedPrecondition), ("", Code::InvalidArgument)] {
        let error = cluster
            .copy_snapshot(to(jurisdiction))
            .await
            .expect_err("the jurisdiction is not allowed");
        assert_eq!(error.code(), code);
    }
    let none = cluster.copy_snapshot(to("MX")).await;
    assert_eq!(reason(&none.expect_err("there is no checkpoint yet")), "SNAPSHOT_FAILED");
    world.hospital("OCIMB000010", 2).await;
    let saved = cluster
        .save_snapshot(v1::SaveSnapshotRequest {})
        .await
        .expect("save a snapshot")
        .into_inner();
    let mut parts =
        cluster.copy_snapshot(to("MX")).await.expect("open the backup stream").into_inner();
    let mut bytes = 0;
    let mut remaining = None;
    let mut end = None;
    while let Some(part) = parts.message().await.expect("the stream has no error") {
        assert_eq!(end, None, "no part follows the end marker");
        match part.part.expect("a part") {
            Part::Chunk(chunk) => {
                bytes += chunk.content.len() as u64;
                remaining = Some(chunk.remaining_count);
            }
            Part::End(marker) => end = Some(marker),
        }
    }
    let end = end.expect("the stream has an end marker");
    assert_eq!((end.revision, end.digest), (saved.revision, saved.digest));
    assert_eq!(remaining, Some(0));
    let verified = cluster.verify_snapshot(v1::VerifySnapshotRequest {}).await;
    assert_eq!(bytes, verified.expect("verify the snapshot").into_inner().checkpoint_bytes);
}

#[tokio::test]
async fn any_node_accepts_and_deduplicates_a_request() {
    let world = World::new(3).await;
    world.hospital("OCIMB000010", 3).await;
    world.report("OCIMB000010", 1, 3).await;
    let request = book(&ward("OCIMB000010"));
    let mut responses = Vec::new();
    for node in 0..3 {
        let channel = world.channel(node).await;
        let mut desk = v1::booking_service_client::BookingServiceClient::new(channel);
        responses
            .push(desk.book(request.clone()).await.expect("book through any node").into_inner());
        let own = v1::GetBookingRequest {
            name: responses[0].grants[0].name.clone(),
            consistency: Some(v1::Consistency {
                want: Some(v1::consistency::Want::MinRevision(responses[0].revision)),
            }),
        };
        desk.get_booking(own).await.expect("a writer reads its own write");
    }
    assert!(responses.iter().all(|response| response.revision == responses[0].revision));
    let reused = v1::BookRequest { arrival_seconds: 60, ..request };
    let status =
        world.booking().await.book(reused).await.expect_err("the request id is already used");
    assert_eq!(reason(&status), "REQUEST_REUSED");
    assert_ne!(request_id(), request_id());
}

#[tokio::test]
async fn node_that_loads_a_checkpoint_serves_only_its_status() {
    let world = World::new(3).await;
    let leader = &world.nodes.iter().find(|it| it.replica.is_leader()).expect("a leader").replica;
    let index = world.nodes.iter().position(|it| !it.replica.is_leader()).expect("a follower");
    let follower = &world.nodes[index].replica;
    let channel = world.channel(index).await;
    let mut desk = v1::booking_service_client::BookingServiceClient::new(channel.clone());
    let mut cluster = v1::cluster_service_client::ClusterServiceClient::new(channel);
    let mut stream =
        desk.stream_bookings(tokio_stream::pending()).await.expect("open the stream").into_inner();

    // An entry that the follower applied after reconnecting would replace the view held below.
    let deadline = replica::Instant::now() + Duration::from_secs(120);
    follower.read(replica::Consistency::Linearizable, deadline).await.expect("catch up");
    world.disconnect(index as u64 + 1);
    while leader.status().log.purged <= follower.status().log.last {
        for _ in 0..RETAINED_ENTRIES {
            let tick = ledger::Command::without_request_id(ledger::Operation::Tick);
            leader.propose(vec![tick], deadline).await.expect("there is a quorum");
        }
        leader.checkpoint_now().await.expect("write a checkpoint");
    }

    // The load waits for this view to be dropped.
    let old_ledger = follower.view();
    world.reconnect(index as u64 + 1);
    let ended = tokio::time::timeout_at(deadline, stream.message()).await.expect("an install");
    assert_eq!(reason(&ended.expect_err("the stream ends")), "NOT_READY");

    let rejected = desk.stream_bookings(tokio_stream::pending()).await;
    assert_eq!(reason(&rejected.expect_err("the node is loading")), "NOT_READY");
    let status = cluster.get_status(v1::GetStatusRequest::default()).await;
    assert!(!status.expect("the status is served").into_inner().ready);

    drop(old_ledger);
    follower.read(replica::Consistency::Linearizable, deadline).await.expect("the load ends");
    desk.stream_bookings(tokio_stream::pending()).await.expect("the node serves again");
}
