//! An in-process test cluster, served on real sockets.

pub mod clock;

use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::policy_service_client::PolicyServiceClient;
use bytes::Bytes;
use gateway::{Gateway, Settings};
use ledger::model::{Author, BedArea, BedType, FeatureLevel, ServiceKind, Specialty};
use ledger::operations::{PutFacility, PutService, RaiseLevel};
use ledger::{Command, Operation};
use replica::history::MemoryStorage;
use replica::{
    ClusterIdentity, Dependencies, ElectionTiming, Instant, Member, Network, NodeId, PeerCall,
    Replica, Unreachable,
};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::disk::MemoryDisk;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tonic::transport::{Channel, Endpoint};
use tonic::{Request, Status};
use tonic_types::{ErrorDetails, StatusExt};

/// The number of entries that a log keeps after a checkpoint.
pub const RETAINED_ENTRIES: u64 = 100;

/// The in-memory network of reachable nodes.
#[derive(Clone, Default)]
pub struct MemoryNetwork(Arc<Mutex<BTreeMap<u64, Replica>>>);

#[async_trait::async_trait]
impl Network for MemoryNetwork {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        let peer = self.0.lock().expect("the lock is not poisoned").get(&to.id.0).cloned();
        let not_sent = |reason: String| Unreachable::NotSent { reason };
        let peer = peer.ok_or_else(|| not_sent("the peer is down".to_owned()))?;
        match tokio::time::timeout_at(deadline, peer.handle_peer_call(call, body)).await {
            Ok(response) => response.map_err(|error| not_sent(error.to_string())),
            Err(_) => Err(Unreachable::OutcomeUnknown { reason: "timed out".to_owned() }),
        }
    }
}

/// A node with a running gateway.
pub struct Node {
    pub address: SocketAddr,
    pub replica: Replica,
    stop: Option<oneshot::Sender<()>>,
    served: JoinHandle<()>,
}

/// A test cluster.
pub struct World {
    pub nodes: Vec<Node>,
    mesh: MemoryNetwork,
}

impl World {
    /// Starts a cluster of `nodes` nodes with one institution.
    pub async fn new(nodes: u64) -> Self {
        Self::with_settings(nodes, Settings { runs_dispatcher: false, ..Settings::default() }).await
    }

    /// Like `new`, with the given gateway settings.
    pub async fn with_settings(nodes: u64, settings: Settings) -> Self {
        Self::at_level(FeatureLevel::NEWEST, nodes, settings).await
    }

    /// Starts one node in a cluster that has not raised its level since the last release.
    pub async fn before_upgrade(settings: Settings) -> Self {
        Self::at_level(FeatureLevel::OLDEST_SERVED, 1, settings).await
    }

    async fn at_level(level: FeatureLevel, nodes: u64, settings: Settings) -> Self {
        let world = Self::uninitialized(nodes, settings).await;
        initialize(&world.nodes[0].replica, nodes, level).await;
        world.put_institution("IMB").await;
        // Wait until every node is ready. That requires a quorum to confirm the leader, which takes
        // a few heartbeats.
        while world.nodes.iter().any(|node| node.replica.status().staleness.is_none()) {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        world
    }

    /// Starts nodes that are not yet in a cluster.
    pub async fn uninitialized(nodes: u64, settings: Settings) -> Self {
        let mesh = MemoryNetwork::default();
        let mut served = Vec::new();
        for id in 1..=nodes {
            let replica = start(id, &mesh).await;
            served.push(serve(replica, settings.clone()).await);
        }
        Self { nodes: served, mesh }
    }

    /// Wraps a node that is already serving.
    pub fn from_node(node: Node) -> Self {
        Self { nodes: vec![node], mesh: MemoryNetwork::default() }
    }

    /// Disconnects a node from the network.
    pub fn disconnect(&self, node: u64) {
        self.mesh.0.lock().expect("the lock is not poisoned").remove(&node);
    }

    /// Reconnects a node to the network.
    pub fn reconnect(&self, node: u64) {
        let replica = self.nodes[node as usize - 1].replica.clone();
        self.mesh.0.lock().expect("the lock is not poisoned").insert(node, replica);
    }

    pub async fn channel(&self, node: usize) -> Channel {
        let endpoint = Endpoint::from_shared(format!("http://{}", self.nodes[node].address))
            .expect("a valid URI")
            .tcp_nodelay(true);
        endpoint.connect().await.expect("connect to the node")
    }

    pub async fn booking(&self) -> BookingServiceClient<Channel> {
        BookingServiceClient::new(self.channel(0).await)
    }

    pub async fn capacity(&self) -> CapacityServiceClient<Channel> {
        CapacityServiceClient::new(self.channel(0).await)
    }

    pub async fn catalogue(&self) -> CatalogueServiceClient<Channel> {
        CatalogueServiceClient::new(self.channel(0).await)
    }

    pub async fn people(&self) -> PeopleServiceClient<Channel> {
        PeopleServiceClient::new(self.channel(0).await)
    }

    pub async fn consents(&self) -> ConsentServiceClient<Channel> {
        ConsentServiceClient::new(self.channel(0).await)
    }

    pub async fn policies(&self) -> PolicyServiceClient<Channel> {
        PolicyServiceClient::new(self.channel(0).await)
    }

    pub async fn cluster(&self) -> ClusterServiceClient<Channel> {
        ClusterServiceClient::new(self.channel(0).await)
    }

    pub async fn put_institution(&self, code: &str) {
        let institution = v1::Institution {
            holidays: None,
            name: format!("institutions/{code}"),
            display_name: format!("Institución {code}"),
        };
        let request = v1::PutInstitutionRequest {
            institution: Some(institution),
            request_id: request_id(),
            ..Default::default()
        };
        self.catalogue().await.put_institution(request).await.expect("register the institution");
    }

    /// Registers a hospital with two services: `ward`, which has `beds` confirmed beds, and the
    /// consulting room `room`.
    pub async fn hospital(&self, clues: &str, beds: u32) {
        let outcomes = self.import(vec![hospital(clues, beds)]).await;
        assert_eq!(outcomes[0].reason(), v1::ErrorReason::Unspecified, "{outcomes:?}");
    }

    pub async fn import(&self, facilities: Vec<v1::FacilityRecord>) -> Vec<v1::Outcome> {
        let request = v1::ImportFacilitiesRequest {
            facilities,
            request_id: request_id(),
            ..Default::default()
        };
        let response = self.catalogue().await.import_facilities(request).await;
        response.expect("import the facilities").into_inner().outcomes
    }

    /// Reports `available` free beds in a hospital's ward.
    pub async fn report(&self, clues: &str, sequence: u64, available: u32) -> v1::Outcome {
        self.send_item(report(clues, sequence, available)).await
    }

    /// Sends one item on a new facility stream, and returns its outcome.
    pub async fn send_item(&self, item: v1::CapacityItem) -> v1::Outcome {
        let items = vec![item];
        let message =
            v1::StreamCapacityRequest { stream_id: request_id(), items, ..Default::default() };
        let mut capacity = self.capacity().await;
        let request = tokio_stream::once(message);
        let mut incoming =
            capacity.stream_capacity(request).await.expect("open the stream").into_inner();
        while let Some(message) = incoming.message().await.expect("the stream has no error") {
            if let Some(v1::stream_capacity_response::Message::Outcomes(reported)) = message.message
            {
                return reported.outcomes.into_iter().next().expect("one item has one outcome");
            }
        }
        panic!("the report got no outcome")
    }

    /// Raises the cluster to the newest feature level.
    pub async fn upgrade_to_newest(&self) {
        let author = Some(v1::Author { principal: 1, role: v1::Role::Operator.into() });
        let request = v1::UpgradeRequest { author, ..Default::default() };
        self.cluster().await.upgrade(request).await.expect("raise the feature level");
    }

    /// Stops a node gracefully.
    pub async fn stop(&mut self, node: usize) {
        let node = &mut self.nodes[node];
        if let Some(stop) = node.stop.take() {
            stop.send(()).expect("the node is serving");
        }
        (&mut node.served).await.expect("serving does not panic");
    }
}

/// Bootstraps a cluster of nodes 1 to `nodes` at this level.
pub async fn initialize(replica: &Replica, nodes: u64, to: FeatureLevel) {
    replica.initialize((1..=nodes).map(member).collect()).await.expect("bootstrap the cluster");
    let raise = Command::without_request_id(Operation::RaiseLevel(RaiseLevel { to }));
    let raise = Command { author: Some(Author::CLUSTER), ..raise };
    let deadline = Instant::now() + Duration::from_secs(20);
    replica.propose(vec![raise], deadline).await.expect("raise the feature level");
}

pub fn member(id: u64) -> Member {
    Member { id: NodeId(id), address: format!("node-{id}") }
}

/// Returns replica settings with fast elections.
pub fn settings(id: u64) -> replica::Settings {
    let identity = ClusterIdentity { cluster: 7, fingerprint: [3; 32] };
    let mut settings = replica::Settings::new(NodeId(id), identity, 1, u128::from(id));
    settings.election = ElectionTiming {
        heartbeat: Duration::from_millis(50),
        wait_min: Duration::from_millis(200),
        wait_max: Duration::from_millis(400),
    };
    settings.free_bytes_min = 0;
    settings.checkpoint.retained_entries = RETAINED_ENTRIES;
    settings
}

async fn start(id: u64, mesh: &MemoryNetwork) -> Replica {
    let settings = settings(id);
    let mut parts = Dependencies::new(
        Arc::new(MemoryDisk::new(id)),
        Box::new(MemoryStorage),
        Arc::new(mesh.clone()),
        Arc::new(|fatal| panic!("fatal replica error: {fatal}")),
    );
    parts.clock = clock::current();
    let replica = Replica::start(settings, parts).await.expect("start on an empty disk");
    mesh.0.lock().expect("the lock is not poisoned").insert(id, replica.clone());
    replica
}

/// Serves a node that books even without a policy, so that a test need not register its people.
pub async fn serve(replica: Replica, settings: Settings) -> Node {
    let settings = Settings { requires_policy: false, ..settings };
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("the listener is bound");
    let (stop, stopped) = oneshot::channel::<()>();
    let gateway = Gateway::new(replica.clone(), clock::current(), settings);
    let served = tokio::spawn(async move {
        let stopped = async { drop(stopped.await) };
        gateway.serve(listener, stopped).await.expect("serve on loopback");
    });
    Node { address, replica, stop: Some(stop), served }
}

/// Returns a new UUIDv7 request ID dated by the test's clock, because the ledger compares the ID's
/// timestamp with the cluster's clock.
pub fn request_id() -> String {
    let now = Duration::from_micros(clock::current().now().micros());
    let time = uuid::Timestamp::from_unix(uuid::NoContext, now.as_secs(), now.subsec_nanos());
    uuid::Uuid::new_v7(time).to_string()
}

pub fn hospital(clues: &str, beds: u32) -> v1::FacilityRecord {
    let ward = BedType { censable: false, ..BedType::standard(BedArea::General) };
    let services = vec![
        PutService::new("ward", ServiceKind::Bed(ward)).with_beds(beds),
        PutService::new("room", ServiceKind::Outpatient(Specialty(8))),
    ];
    v1::FacilityRecord {
        clues: clues.to_owned(),
        display_name: format!("Hospital {clues}"),
        position: Some(v1::Position { latitude: 17.06, longitude: -96.72 }),
        ..api::convert::catalogue::facility_record(&PutFacility::example("OCIMB000000", services))
    }
}

pub fn report(clues: &str, sequence: u64, available: u32) -> v1::CapacityItem {
    // A ward without any bed would be out of service rather than full.
    let occupied = u32::from(available == 0);
    let report = v1::Report {
        service: Some(v1::report::Service::ServiceName(ward(clues))),
        sequence,
        incarnation: 1,
        beds: Some(v1::BedCount {
            free: available,
            occupied,
            open: available + occupied,
            ..Default::default()
        }),
        available,
        ..Default::default()
    };
    v1::CapacityItem { sequence, item: Some(v1::capacity_item::Item::Report(report)) }
}

pub fn ward(clues: &str) -> String {
    format!("facilities/{clues}/services/ward")
}

pub fn leg(place: &str) -> v1::Leg {
    let place = Some(v1::place::Place::Name(place.to_owned()));
    v1::Leg { candidates: vec![v1::Place { place }] }
}

pub fn book(place: &str) -> v1::BookRequest {
    v1::BookRequest { legs: vec![leg(place)], request_id: request_id(), ..Default::default() }
}

/// Wraps a message in a request with this timeout.
pub fn with_timeout<T>(seconds: u64, message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.set_timeout(Duration::from_secs(seconds));
    request
}

/// Returns the reason code in an error's `ErrorInfo`, or an empty string if there is none.
pub fn reason(status: &Status) -> String {
    let details: ErrorDetails = status.get_error_details();
    details.error_info().map(|info| info.reason.clone()).unwrap_or_default()
}
