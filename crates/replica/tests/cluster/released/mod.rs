//! Opens data of every released format at its final timestamp. Checkpoint, log, journal and index
//! must yield exactly the state and journal that the release had. `tests/released/release.sh`
//! creates a data set.

mod contents;

use bytes::Bytes;
use ledger::model::{FeatureLevel, Moment, Revision};
use ledger::{Digest, Ledger};
use replica::history::{DirectoryRoom, IndexRoom, MemoryRoom};
use replica::{
    Clock, Consistency, Instant, Member, Network, NodeId, Pact, Parts, PeerCall, Replica, Settings,
    Threads, Unreachable,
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
const READY_TIMEOUT: Duration = Duration::from_secs(30);

/// A frozen clock, so that nothing expires.
struct Stopped(std::time::Instant, Moment);

impl Clock for Stopped {
    fn now(&self) -> Moment {
        self.1
    }

    fn monotonic(&self) -> Duration {
        self.0.elapsed()
    }
}

/// The network of a single-node data set, which has no peers.
struct Nobody;

#[async_trait::async_trait]
impl Network for Nobody {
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

/// Unpacks a data set of `tests/released/`.
fn unpack(name: &str) -> TempDir {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released");
    let set = folder.join(format!("{name}.tar.gz"));
    let directory = tempfile::tempdir().unwrap();
    let tar = Command::new("tar").arg("-xzf").arg(&set).arg("-C").arg(directory.path()).status();
    assert!(tar.unwrap().success(), "cannot unpack {}", set.display());
    directory
}

/// Opens an unpacked data set, checks it against its file `end`, and returns its ledger.
async fn replay(set: &Path) -> Arc<Ledger> {
    let end = fs::read_to_string(set.join("end")).unwrap();
    let end: BTreeMap<&str, &str> = end.lines().filter_map(|l| l.split_once(' ')).collect();
    let data = set.join("data/node-1");
    let check = async |index: Box<dyn IndexRoom>| {
        let replica = open(&data, index, end["moment"].parse().unwrap()).await;
        let revision = Revision(end["revision"].parse().unwrap());
        // The end of the log is known to be committed once the node is leader.
        let until = Instant::now() + READY_TIMEOUT;
        let ledger = replica.read(Consistency::AtLeast(revision), until).await.unwrap();
        let status = replica.status();
        assert_eq!(status.revision, revision);
        assert_eq!(format!("{:016x}", status.digest.0), end["digest"]);
        assert_eq!(ledger.recomputed_digest(), status.digest);
        assert!(status.log.covered > 0, "the data set has a checkpoint");
        assert!(status.log.applied > status.log.covered, "the log continues after the checkpoint");
        assert_eq!(root(&replica, revision).await, end["root"]);
        let found = replica.look_through();
        assert!(found.is_sound() && found.checkpoint_bytes > 0, "{found:?}");
        replica.stop().await;
        // Stopping has made everything durable.
        assert_eq!(replica.look_through().journal_revision, revision);
        ledger
    };
    // Once with the stored index, and once with an index rebuilt from the journal.
    check(Box::new(DirectoryRoom { path: data.join("index") })).await;
    check(Box::new(MemoryRoom)).await
}

/// Starts a replica on a data directory, with its clock frozen at `micros`.
async fn open(data: &Path, index: Box<dyn IndexRoom>, micros: u64) -> Replica {
    let disk: Arc<dyn Disk> = Arc::new(RealDisk::open(data).unwrap());
    let identity =
        read_identity(disk.as_ref(), "node").unwrap().expect("the directory has an identity");
    let pact = Pact { cluster: identity.cluster, fingerprint: identity.fingerprint };
    let settings = Settings::new(NodeId(identity.node), pact, 1, identity.incarnation);
    let parts = Parts {
        disk,
        index,
        network: Arc::new(Nobody),
        clock: Arc::new(Stopped(std::time::Instant::now(), Moment::from_micros(micros))),
        background: Arc::new(Threads),
        fatal: Arc::new(|reason| panic!("{reason}")),
    };
    Replica::start(settings, parts).await.unwrap()
}

/// Returns the root of the journal's Merkle tree once the index has reached `revision`.
async fn root(replica: &Replica, revision: Revision) -> String {
    let until = Instant::now() + READY_TIMEOUT;
    while replica.status().history < Some(revision) {
        assert!(Instant::now() < until, "{:?}", replica.status());
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let standing = replica.tree(|tree| tree.standing(tree.size())).unwrap().unwrap();
    standing.root.iter().map(|byte| format!("{byte:02x}")).collect()
}
