//! Slow consumers: clients that open streams and never read from them.

use crate::support::client::request_id;
use crate::support::country::{BEDS_PER_HOSPITAL, WARD_SERVICE};
use crate::support::{
    Client, Cluster, Desk, Load, SyntheticCountry, error_reason, http2, wait_until,
};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::stream_capacity_response::Message;
use api::v1::{
    BedCount, CapacityItem, ErrorReason, Operation, Report, StreamBookingsRequest,
    StreamCapacityRequest, WatchRequest, WatchResponse, operation, report,
};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio_stream::StreamExt;
use tonic::transport::Endpoint;
use tonic::{Code, Status, Streaming};
use tonic_types::StatusExt;

/// The number of reports per message.
const REPORTS_PER_MESSAGE: u64 = 8_000;

/// The number of report messages. Their events must exceed the 262,144 that a node buffers for
/// lagging watchers, plus those that an unread watch takes first: enough to fill its send buffer,
/// and the rest of that log entry.
const REPORT_MESSAGE_COUNT: u64 = 38;

/// The transient reasons for which a report can be rejected.
const TRANSIENT_REASONS: [ErrorReason; 4] = [
    ErrorReason::NotReady,
    ErrorReason::NoQuorum,
    ErrorReason::Overloaded,
    ErrorReason::OutcomeUnknown,
];

/// The number of watch streams that the test opens and never reads.
const UNREAD_WATCH_COUNT: usize = 32;

/// The number of operations per message of a bulk stream.
const OPERATIONS_PER_MESSAGE: usize = 4_000;

/// The memory limit for all slow consumers together, in bytes.
const CONSUMER_MEMORY_BYTES_MAX: u64 = 160 << 20;

/// How long to wait for a node to close a connection that sends nothing: the node's idle timeout
/// plus a margin.
const IDLE_TIMEOUT: Duration = Duration::from_secs(13);

/// How long to wait for a node to close a connection that does not answer keep-alive pings: the
/// node's timeout plus a margin.
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(45);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: slow-consumers"]
async fn slow_consumer_blocks_only_itself_and_is_dropped() {
    let mut cluster = Cluster::configure_alone().await;
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    // The flood of reports saturates a debug build, so the deadline only detects a hang.
    let desk = Desk::new(cluster.client(), country, api::DEADLINE_MAX);
    let node_index = (cluster.leader().await + 1) % 3;
    let address = cluster.nodes[node_index].address.clone();
    let mut idle = TcpStream::connect(&address).await.expect("the node accepts connections");
    let began = Instant::now();
    let ward = format!("{}/services/{WARD_SERVICE}", desk.country.facilities[6]);

    // First send enough reports to fill the buffer in which the node keeps events for lagging
    // watchers, so that the memory baseline includes that buffer.
    let mut reports =
        ReportingWard { client: cluster.client(), ward, sequence: 1, outdated: 0, revision: 0 };
    reports.send(REPORT_MESSAGE_COUNT).await;
    reports.wait_until_applied(node_index).await;
    let before = cluster.nodes[node_index].resident_bytes();
    let mut watches = Vec::new();
    for _ in 0..UNREAD_WATCH_COUNT {
        watches.push(watch(&address).await);
    }
    let (bulk, accepted) = send_bulk_without_reading(&address).await;
    let dead = open_unresponsive_watch(&address).await;
    let hung = Instant::now();
    let load = Load::start(&desk, 4, 13);
    let sent = Instant::now();
    reports.send(REPORT_MESSAGE_COUNT).await;
    let sent = sent.elapsed();
    let granted = desk.history.granted_count();
    reports.wait_until_applied(node_index).await;
    let grown = cluster.nodes[node_index].resident_bytes().saturating_sub(before);
    // The watches have overflowed by now, so wait for one more booking.
    wait_until("a booking succeeds while the slow consumers are connected", async || {
        desk.history.granted_count() > granted
    })
    .await;
    // By now the flow-control windows, sockets and queues of the unread bulk stream are full, so
    // its count of accepted messages must stop growing.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let full = accepted.load(Ordering::Relaxed);
    tokio::time::sleep(Duration::from_secs(1)).await;
    let accepted = accepted.load(Ordering::Relaxed);
    eprintln!(
        "{} reports in {sent:?}, {granted} booked concurrently; {UNREAD_WATCH_COUNT} unread watches and \
         an unread bulk stream cost {} KiB; the bulk stream accepted {accepted} messages",
        REPORTS_PER_MESSAGE * REPORT_MESSAGE_COUNT,
        grown >> 10
    );
    assert!(grown < CONSUMER_MEMORY_BYTES_MAX, "slow consumers cost {grown} bytes");
    assert_eq!(accepted, full, "an unread stream keeps accepting input");

    for watch in watches {
        assert_dropped(watch).await;
    }
    drop(bulk);
    assert_closed_before(&mut idle, began + IDLE_TIMEOUT).await;
    if std::env::var_os("CUPO_DEAF").is_some() {
        tokio::time::sleep_until((hung + KEEP_ALIVE_TIMEOUT).into()).await;
        let ended = tokio::time::timeout(Duration::from_secs(3), dead).await;
        assert!(ended.is_ok(), "an unresponsive connection was not closed");
    }
    load.stop().await;
    assert_eq!(desk.history.records().timed_out, [""; 0]);
    cluster.wait_until_converged().await;
}

/// A ward that reports as often as it can.
struct ReportingWard {
    client: Client,
    ward: String,
    sequence: u64,
    /// The number of reports that were ignored, because a newer one was applied first.
    outdated: u64,
    /// The revision of the last report.
    revision: u64,
}

impl ReportingWard {
    /// Sends ward reports that alternate between two bed counts, until the cluster has accepted
    /// `messages * REPORTS_PER_MESSAGE` of them. Sends extra reports to replace rejected ones,
    /// because the leader may change on a slow machine.
    async fn send(&mut self, messages: u64) {
        let mut left = messages;
        for _ in 0..20 {
            left = self.send_once(left).await.div_ceil(REPORTS_PER_MESSAGE);
            if left == 0 {
                return;
            }
        }
        panic!("{left} report messages were not accepted");
    }

    /// Waits until a node has applied every report. A majority can acknowledge them without it.
    async fn wait_until_applied(&self, node_index: usize) {
        let started = Instant::now();
        wait_until("the node has applied the reports", async || {
            let status = self.client.status(node_index).await;
            status.is_ok_and(|status| status.revision >= self.revision)
        })
        .await;
        eprintln!(
            "{} reports were outdated; the node lagged {:?}",
            self.outdated,
            started.elapsed()
        );
    }

    /// Sends this many messages and waits for their outcomes. Returns the number of reports not
    /// accepted.
    async fn send_once(&mut self, messages: u64) -> u64 {
        let facility = self.ward.split("/services/").next().expect("a ward has a facility");
        let stream_id = request_id();
        let request = |first: u64| StreamCapacityRequest {
            facility: facility.to_owned(),
            stream_id: stream_id.clone(),
            items: (first..first + REPORTS_PER_MESSAGE)
                .map(|sequence| self.report(sequence))
                .collect(),
            ..Default::default()
        };
        let first = self.sequence + 1;
        let requests: Vec<_> =
            (0..messages).map(|nth| request(first + nth * REPORTS_PER_MESSAGE)).collect();
        self.sequence += messages * REPORTS_PER_MESSAGE;
        let outbound = tokio_stream::iter(requests).chain(tokio_stream::pending());
        let mut service = CapacityServiceClient::new(self.client.channel(0));
        let mut left = messages * REPORTS_PER_MESSAGE;
        // If keep-alive pings time out, the connection closes, even before the stream opens. Count
        // the outstanding reports as not accepted, so that the caller sends them again.
        let mut responses = match service.stream_capacity(outbound).await {
            Err(status) if status.code() == Code::Unavailable => return left,
            opened => opened.expect("a stream opens").into_inner(),
        };
        let mut lost = 0;
        while left > 0 {
            let Some(Ok(response)) = responses.next().await else { return lost + left };
            if let Some(Message::Outcomes(batch)) = response.message {
                for outcome in batch.outcomes {
                    assert!(
                        outcome.reason == 0 || TRANSIENT_REASONS.contains(&outcome.reason()),
                        "{outcome:?}"
                    );
                    // A change of leader can reorder messages, and an outdated report has no event.
                    let is_outdated = outcome.newest_sequence.is_some();
                    self.outdated += u64::from(is_outdated);
                    self.revision = self.revision.max(outcome.revision);
                    lost += u64::from(outcome.reason != 0 || is_outdated);
                    left -= 1;
                }
            }
        }
        lost
    }

    fn report(&self, sequence: u64) -> CapacityItem {
        let free = BEDS_PER_HOSPITAL - u32::from(sequence.is_multiple_of(2));
        let report = Report {
            service: Some(report::Service::ServiceName(self.ward.clone())),
            sequence,
            incarnation: 1,
            beds: Some(BedCount { free, open: free, ..Default::default() }),
            available: free,
            ..Default::default()
        };
        CapacityItem { sequence, item: Some(Item::Report(report)) }
    }
}

/// Returns an endpoint with small flow-control windows.
fn small_window_endpoint(address: &str) -> Endpoint {
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("an address");
    endpoint.initial_stream_window_size(1 << 16).initial_connection_window_size(1 << 16)
}

/// Opens a watch that is never read, on a connection that still answers pings.
async fn watch(address: &str) -> Streaming<WatchResponse> {
    let channel =
        small_window_endpoint(address).connect().await.expect("the node accepts connections");
    let watching = ClusterServiceClient::new(channel).watch(WatchRequest::default()).await;
    watching.expect("the watch is accepted").into_inner()
}

/// Drains a watch and checks that it ends with a slow-reader error and a revision to resume from.
async fn assert_dropped(mut watch: Streaming<WatchResponse>) {
    let end: Status = loop {
        match tokio::time::timeout(Duration::from_secs(5), watch.next()).await {
            Ok(Some(Ok(_))) => {}
            Ok(Some(Err(status))) => break status,
            other => panic!("an unread watch is still open: {other:?}"),
        }
    };
    assert_eq!((end.code(), error_reason(&end)), (Code::Aborted, Some(ErrorReason::SlowReader)));
    let details = end.get_details_error_info().expect("the status has error details");
    let resume = details.metadata.get("resumeRevision").and_then(|text| text.parse::<u64>().ok());
    assert!(resume.is_some_and(|revision| revision > 0), "{details:?}");
}

/// Sends operations endlessly without reading responses, and counts the messages accepted.
async fn send_bulk_without_reading(
    address: &str,
) -> (Streaming<api::v1::StreamBookingsResponse>, Arc<AtomicUsize>) {
    let accepted = Arc::new(AtomicUsize::new(0));
    let stream_id = request_id();
    let counted = Arc::clone(&accepted);
    let outbound = tokio_stream::iter(0_u64..).map(move |nth| {
        counted.fetch_add(1, Ordering::Relaxed);
        // This booking does not exist, so each operation is rejected and changes nothing.
        let cancel = Operation { operation: Some(operation::Operation::Cancel(1 << 40)) };
        StreamBookingsRequest {
            stream_id: stream_id.clone(),
            first_sequence: 1 + nth * OPERATIONS_PER_MESSAGE as u64,
            operations: vec![cancel; OPERATIONS_PER_MESSAGE],
            ..Default::default()
        }
    });
    let channel =
        small_window_endpoint(address).connect().await.expect("the node accepts connections");
    let responses = BookingServiceClient::new(channel).stream_bookings(outbound).await;
    (responses.expect("a stream opens").into_inner(), accepted)
}

/// Opens a watch on a connection that then stops responding, like a hung machine. Awaiting the
/// returned future resumes polling, and it completes when the connection closes.
async fn open_unresponsive_watch(address: &str) -> impl Future<Output = ()> {
    let stream = TcpStream::connect(address).await.expect("the node accepts connections");
    let (sender, mut connection) =
        h2::client::handshake(stream).await.expect("the handshake succeeds");
    let call = async move {
        let mut sender = sender.ready().await.expect("a call can be made");
        let request = http2::grpc_request(address, "/cupo.v1.ClusterService/Watch");
        let (response, mut outbound) = sender.send_request(request, false).expect("a call is sent");
        // An empty gRPC message: the five-byte frame header with length 0.
        outbound.send_data(bytes::Bytes::from_static(&[0; 5]), true).expect("the message is sent");
        (response.await.expect("the watch is accepted"), sender)
    };
    let response = tokio::select! {
        response = call => response,
        ended = &mut connection => panic!("the connection ended: {ended:?}"),
    };
    async move {
        drop(connection.await);
        drop(response);
    }
}

/// Waits until the server closes a connection that sent nothing. The server may send data first.
async fn assert_closed_before(idle: &mut TcpStream, until: Instant) {
    let mut received = Vec::new();
    let read = tokio::time::timeout_at(until.into(), idle.read_to_end(&mut received)).await;
    assert!(read.is_ok(), "an idle connection was not closed");
}
