//! Opens a stored data set of every released storage format, with the clock frozen at the data
//! set's last timestamp. Its checkpoint, log, journal and index must yield exactly the state and
//! journal that the release which wrote them had. `tests/compatibility/release.sh` creates a data
//! set.

mod contents;

use bytes::Bytes;
use ledger::model::{FeatureLevel, Moment, Revision};
use ledger::{Digest, Ledger};
use replica::history::{DirectoryStorage, IndexStorage, MemoryStorage};
use replica::{
    Clock, ClusterIdentity, Consistency, Dependencies, Instant, Member, Network, NodeId, PeerCall,
    Replica, Settings, ThreadExecutor, Unreachable,
};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;
use store::disk::{Disk, RealDisk};
use store::identity::{FORMAT, read_identity};
use tempfile::TempDir;

/// Time allowed for the index to catch up with the journal.
const READY_TIMEOUT: Duration = Duration::from_secs(90);

/// A frozen clock, so that nothing expires.
struct FrozenClock(std::time::Instant, Moment);

impl Clock for FrozenClock {
    fn now(&self) -> Moment {
        self.1
    }

    fn monotonic(&self) -> Duration {
        self.0.elapsed()
    }
}

/// The network of a single-node data set, which has no peers.
struct NoPeers;

#[async_trait::async_trait]
impl Network for NoPeers {
    async fn call(
        &self,
        _: &Member,
        _: PeerCall,
        _: Bytes,
        _: Instant,
    ) -> Result<Bytes, Unreachable> {
        Err(Unreachable::NotSent { reason: String::from("there are no peers") })
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_released_format_replays_to_its_recorded_state() {
    for format in 1..=FORMAT {
        replay(unpack(&format!("format-{format}")).path()).await;
    }
}

/// The digests were computed by release 01c256d. They must never change: a node rejects a
/// checkpoint whose digest differs from the one that it computes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn level_8_data_set_is_complete_and_keeps_its_digest() {
    let set = unpack("level-8");
    let ledger = replay(set.path()).await;
    assert_eq!(ledger.level(), FeatureLevel(8));
    assert_eq!(contents::missing(&ledger), [""; 0], "the data set lacks these");
    assert_eq!(ledger.digest(), Digest(0x0236_7144_2681_cc48));

    let restored = replay(&set.path().join("restored")).await;
    assert_eq!(restored.meta().restorations.len(), 1);
    assert_eq!(restored.digest(), Digest(0xf901_1bac_7bab_202b));
}

/// The digests were computed by release 4f68d46.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn level_9_data_set_is_complete_and_keeps_its_digest() {
    let set = unpack("level-9");
    let ledger = replay(set.path()).await;
    assert_eq!(ledger.level(), FeatureLevel(9));
    assert_eq!(contents::missing_at_level_9(&ledger), [""; 0], "the data set lacks these");
    assert_eq!(ledger.digest(), Digest(0xa30a_84bf_0702_2265));

    let restored = replay(&set.path().join("restored")).await;
    assert_eq!(restored.meta().restorations.len(), 1);
    assert_eq!(restored.digest(), Digest(0x1831_0bc1_1e1d_a81c));
}

/// The digests were computed by release bfc1199.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn level_10_data_set_is_complete_and_keeps_its_digest() {
    let set = unpack("level-10");
    let ledger = replay(set.path()).await;
    assert_eq!(ledger.level(), FeatureLevel(10));
    assert_eq!(contents::missing_at_level_10(&ledger), [""; 0], "the data set lacks these");
    assert_eq!(ledger.digest(), Digest(0x69de_ee25_bfd6_5f3a));

    let restored = replay(&set.path().join("restored")).await;
    assert_eq!(restored.meta().restorations.len(), 1);
    assert_eq!(restored.digest(), Digest(0x397e_3bdc_d7b6_05ea));
}

/// The digests were computed by release 1.1.0.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn level_11_data_set_is_complete_and_keeps_its_digest() {
    let set = unpack("level-11");
    let ledger = replay(set.path()).await;
    assert_eq!(ledger.level(), FeatureLevel(11));
    assert_eq!(contents::missing_at_level_11(&ledger), [""; 0], "the data set lacks these");
    assert_eq!(ledger.digest(), Digest(0xd343_2d72_2b6e_101a));

    let restored = replay(&set.path().join("restored")).await;
    assert_eq!(restored.meta().restorations.len(), 1);
    assert!(restored.recovery_records().next().is_some(), "the data set lacks a worklist");
    assert_eq!(restored.digest(), Digest(0x12a5_abe1_4ff8_b7f2));
}

/// The digests were computed by release 1.2.0.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn level_12_data_set_is_complete_and_keeps_its_digest() {
    let set = unpack("level-12");
    let ledger = replay(set.path()).await;
    assert_eq!(ledger.level(), FeatureLevel(12));
    assert_eq!(contents::missing_at_level_12(&ledger), [""; 0], "the data set lacks these");
    assert_eq!(ledger.digest(), Digest(0x549c_a0fc_afa3_30e0));

    let restored = replay(&set.path().join("restored")).await;
    assert_eq!(restored.meta().restorations.len(), 1);
    assert_eq!(restored.digest(), Digest(0x66dc_a688_39c5_8e4f));
}

/// Unpacks a data set of `tests/compatibility/`.
fn unpack(name: &str) -> TempDir {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility");
    let set = folder.join(format!("{name}.tar.gz"));
    let directory = tempfile::tempdir().unwrap();
    let tar = Command::new("tar").arg("-xzf").arg(&set).arg("-C").arg(directory.path()).status();
    assert!(tar.unwrap().success(), "cannot unpack {}", set.display());
    directory
}

/// Opens an unpacked data set, checks it against the expected values in its file named `end`, and
/// returns its ledger.
async fn replay(set: &Path) -> Arc<Ledger> {
    let end = fs::read_to_string(set.join("end")).unwrap();
    let end: BTreeMap<&str, &str> = end.lines().filter_map(|l| l.split_once(' ')).collect();
    let data = set.join("data/node-1");
    let check = async |index: Box<dyn IndexStorage>| {
        let replica = open(&data, index, end["moment"].parse().unwrap()).await;
        let revision = Revision(end["revision"].parse().unwrap());
        // Wait for the final revision: the node learns that its last log entries are committed only
        // once it has become leader.
        let deadline = Instant::now() + READY_TIMEOUT;
        let ledger = replica.read(Consistency::AtLeast(revision), deadline).await.unwrap();
        let status = replica.status();
        assert_eq!(status.revision, revision);
        assert_eq!(format!("{:016x}", status.digest.0), end["digest"]);
        assert_eq!(ledger.recomputed_digest(), status.digest);
        assert!(status.log.checkpointed > 0, "the data set has a checkpoint");
        assert!(
            status.log.applied > status.log.checkpointed,
            "the log continues after the checkpoint"
        );
        assert_eq!(merkle_root(&replica, revision).await, end["root"]);
        while data.join("index/db").exists() {
            assert!(Instant::now() < deadline, "the stored index is not migrated");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        assert_eq!(merkle_root(&replica, revision).await, end["root"]);
        let report = replica.check_integrity();
        assert!(report.is_intact() && report.checkpoint_bytes > 0, "{report:?}");
        replica.stop().await;
        // Stopping the replica synced the journal, so the integrity check sees all of it.
        assert_eq!(replica.check_integrity().journal_revision, revision);
        ledger
    };
    // Run the check once with the stored history index, and once with an index rebuilt from the
    // journal.
    check(Box::new(DirectoryStorage { path: data.join("index") })).await;
    check(Box::new(MemoryStorage)).await
}

/// Starts a replica on a data directory, with its clock frozen at `micros`.
async fn open(data: &Path, index: Box<dyn IndexStorage>, micros: u64) -> Replica {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(data).unwrap());
    let identity =
        read_identity(disk.as_ref(), "node").unwrap().expect("the directory has an identity");
    let cluster_identity =
        ClusterIdentity { cluster: identity.cluster, fingerprint: identity.fingerprint };
    let settings = Settings::new(NodeId(identity.node), cluster_identity, 1, identity.incarnation);
    let parts = Dependencies {
        disk,
        index,
        network: Arc::new(NoPeers),
        clock: Arc::new(FrozenClock(std::time::Instant::now(), Moment::from_micros(micros))),
        background: Arc::new(ThreadExecutor),
        on_fatal: Arc::new(|reason| panic!("{reason}")),
    };
    Replica::start(settings, parts).await.unwrap()
}

/// Returns the root of the journal's Merkle tree once the index has reached `revision`.
async fn merkle_root(replica: &Replica, revision: Revision) -> String {
    let deadline = Instant::now() + READY_TIMEOUT;
    while replica.status().indexed_revision < Some(revision) {
        assert!(Instant::now() < deadline, "{:?}", replica.status());
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let head = replica.with_merkle_tree(|tree| tree.head_at(tree.size())).unwrap().unwrap();
    hex::encode(head.root)
}
