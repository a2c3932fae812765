//! Failures of background workers, as status and `/readyz` show them.

use crate::world::World;
use api::v1;
use api::v1::cluster_service_client::ClusterServiceClient;
use gateway::{Gateway, Settings};
use ledger::model::Moment;
use replica::{Clock, Role, SystemClock};
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

/// Injects a panic into every worker that reads the time while `panics` is set.
#[derive(Default)]
struct FaultyClock {
    panics: AtomicBool,
    clock: SystemClock,
}

impl Clock for FaultyClock {
    fn now(&self) -> Moment {
        assert!(!self.panics.load(Ordering::Relaxed), "injected");
        self.clock.now()
    }

    fn monotonic(&self) -> Duration {
        self.clock.monotonic()
    }
}

async fn get(address: SocketAddr, path: &str) -> String {
    let mut stream = TcpStream::connect(address).await.expect("the node listens");
    let request = format!("GET {path} HTTP/1.1\r\nhost: {address}\r\nconnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await.expect("the request is sent");
    let mut response = String::new();
    stream.read_to_string(&mut response).await.expect("the response is text");
    response
}

async fn eventually(condition: impl AsyncFn() -> bool) {
    let poll = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), poll).await.expect("the condition is met");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stalled_worker_shows_in_status_and_fails_readiness() {
    let world = World::new(1).await;
    let replica = &world.nodes[0].replica;
    let clock = Arc::new(FaultyClock::default());
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    let gateway = Gateway::new(replica.clone(), clock.clone(), Settings::default());
    tokio::spawn(gateway.serve(listener, std::future::pending()));
    eventually(async || get(address, "/readyz").await.starts_with("HTTP/1.1 200")).await;
    assert_eq!(replica.failures().total(), 0);

    clock.panics.store(true, Ordering::Relaxed);
    let stalled =
        || replica.failures().recent().into_iter().filter(|failure_entry| failure_entry.stalled);
    eventually(async || stalled().count() == 2).await;
    clock.panics.store(false, Ordering::Relaxed);

    assert!(stalled().map(|failure_entry| failure_entry.task).eq(["clinics", "review"]));
    assert!(get(address, "/readyz").await.starts_with("HTTP/1.1 503"));
    assert!(get(address, "/livez").await.starts_with("HTTP/1.1 200"));
    let json = get(address, "/v1/cluster").await;
    assert!(json.contains("taskFailures") && json.contains("\"clinics\""), "{json}");
    // The node still accepts commands.
    world.put_institution("IMS").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn skipped_item_is_reported_everywhere_and_nodes_stay_ready() {
    let world = World::new(3).await;
    let leader = world.nodes.iter().position(|node| node.replica.status().role == Role::Leader);
    let failing = leader.unwrap_or_default();
    let failures = world.nodes[failing].replica.failures();
    let result =
        failures.catch_panic::<()>("review", || "bookings/7".into(), || panic!("injected"));
    assert_eq!(result, None);

    for node in 0..3 {
        let client = ClusterServiceClient::new(world.channel(node).await);
        let status = async || {
            let response = client.clone().get_status(v1::GetStatusRequest {}).await;
            response.expect("the node responds").into_inner()
        };
        eventually(async || {
            let status = status().await;
            status.ready && !status.task_failures.is_empty()
        })
        .await;
        let status = status().await;
        let [failure] = &status.task_failures[..] else { panic!("{status:?}") };
        assert_eq!(failure.node_id, failing as u64 + 1);
        assert_eq!((&*failure.task, &*failure.item), ("review", "bookings/7"));
        assert_eq!((failure.count, failure.stalled), (1, false));
        assert!(failure.last_time.is_some());
        assert_eq!(status.figures["tasks.failures"], u8::from(node == failing).to_string());
    }
}
