//! Clusters of three replicas in one process, on real disks.

use bytes::Bytes;
use replica::history::MemoryStorage;
use replica::{
    ClusterIdentity, Dependencies, Instant, Member, Network, NodeId, PeerCall, Replica, Role,
    Settings, Unreachable,
};
use std::collections::BTreeMap;
use std::future::Future;
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::disk::RealDisk;

/// Starts `CLUSTERS` clusters in a temporary directory (under `CUPO_BENCH_DIR` if set), passes
/// their replicas to `measure` with each leader first, and then stops them.
pub fn run<const CLUSTERS: usize, F: Future<Output = ()>>(
    measure: impl FnOnce([Vec<Replica>; CLUSTERS]) -> F,
) {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .expect("build the runtime");
    let parent = std::env::var_os("CUPO_BENCH_DIR");
    let directory = match parent {
        Some(parent) => tempfile::tempdir_in(parent),
        None => tempfile::tempdir(),
    };
    let directory = directory.expect("create a temporary directory");
    runtime.block_on(async {
        let mut clusters = [const { Vec::new() }; CLUSTERS];
        for (number, replicas) in clusters.iter_mut().enumerate() {
            *replicas = cluster(&directory.path().join(format!("{number}"))).await;
            move_leader_first(replicas).await;
        }
        measure(clusters.clone()).await;
        for replica in clusters.into_iter().flatten() {
            replica.stop().await;
        }
    });
}

/// Waits for a leader and moves it to the front.
async fn move_leader_first(replicas: &mut [Replica]) {
    loop {
        if let Some(index) = replicas.iter().position(|r| r.status().role == Role::Leader) {
            return replicas.swap(0, index);
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

async fn cluster(directory: &Path) -> Vec<Replica> {
    let mesh = Mesh::default();
    let member = |id| Member { id: NodeId(id), address: format!("{id}") };
    let mut replicas = Vec::new();
    for id in 1..=3 {
        let disk = RealDisk::open(&directory.join(format!("{id}"))).expect("open the disk");
        let settings = Settings::new(
            NodeId(id),
            ClusterIdentity { cluster: 1, fingerprint: [0; 32] },
            1,
            u128::from(id),
        );
        let parts = Dependencies::new(
            Arc::new(disk),
            Box::new(MemoryStorage),
            Arc::new(mesh.clone()),
            Arc::new(|fatal| panic!("{fatal}")),
        );
        let replica = Replica::start(settings, parts).await.expect("start the replica");
        mesh.0.lock().expect("the lock is not poisoned").insert(id, replica.clone());
        replicas.push(replica);
    }
    replicas[0].initialize((1..=3).map(member).collect()).await.expect("bootstrap the cluster");
    replicas
}

#[derive(Clone, Default)]
struct Mesh(Arc<Mutex<BTreeMap<u64, Replica>>>);

#[async_trait::async_trait]
impl Network for Mesh {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        until: Instant,
    ) -> Result<Bytes, Unreachable> {
        let peer = self
            .0
            .lock()
            .expect("the lock is not poisoned")
            .get(&to.id.0)
            .cloned()
            .ok_or_else(|| Unreachable::NotSent { reason: String::from("down") })?;
        let response = tokio::time::timeout_at(until, peer.handle_peer_call(call, body))
            .await
            .map_err(|_| Unreachable::OutcomeUnknown { reason: String::from("late") })?;
        response.map_err(|error| Unreachable::NotSent { reason: error.to_string() })
    }
}
