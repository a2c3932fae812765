//! A replica, its uploader and a folder, driven step by step.

use crate::objects::ObjectName;
use crate::{Archive, ArchiveError, Cipher, JournalScope, Schedule, Uploader, download};
use blobstore::{Destination, Folder};
use bytes::Bytes;
use i18n::Texts;
use ledger::model::{Author, Institution, InstitutionCode, Moment, Role, Text};
use ledger::operations::PutInstitution;
use ledger::{Command, Operation, Outcome};
use replica::history::MemoryStorage;
use replica::restore::{Bootstrap, Recovery, RecoveryError, RecoverySource, recover_at};
use replica::{
    ClusterIdentity, Consistency, Dependencies, Instant, Member, Network, NodeId, PeerCall,
    Replica, Settings, Unreachable,
};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{fmt, fs};
use store::disk::{Disk, MemoryDisk};
use tempfile::TempDir;
use tokio::runtime::Runtime;

pub const HOUR: u64 = 3_600;
pub const DAY: u64 = 24 * HOUR;
const SCHEDULE: Schedule = Schedule { snapshot_seconds: HOUR, retention_seconds: DAY };
const TIMEOUT: Duration = Duration::from_secs(60);
pub const OPERATOR: Author = Author { role: Role::Operator, principal: 1 };

/// How the destination misbehaves, and what was written to it.
#[derive(Default)]
pub struct Faults {
    /// Uploads to paths that start with this fail.
    pub rejected_prefix: Option<&'static str>,
    /// Whether uploads are acknowledged but stored without their last byte.
    pub truncates: bool,
    /// How many of the next downloads fail.
    pub failing_reads: u32,
    pub uploaded: Vec<String>,
    pub downloaded: Vec<String>,
}

struct FaultyFolder(Folder, Arc<Mutex<Faults>>);

impl Destination for FaultyFolder {
    fn put(&self, path: &str, bytes: &[u8]) -> Result<(), Texts<String>> {
        let mut faults = self.1.lock().unwrap();
        if faults.rejected_prefix.is_some_and(|prefix| path.starts_with(prefix)) {
            return Err(Texts::untranslated("the store is down"));
        }
        faults.uploaded.push(path.to_owned());
        self.0.put(path, &bytes[..bytes.len() - usize::from(faults.truncates)])
    }

    fn get(&self, path: &str, bytes_max: usize) -> Result<Option<Vec<u8>>, Texts<String>> {
        let mut faults = self.1.lock().unwrap();
        if faults.failing_reads > 0 {
            faults.failing_reads -= 1;
            return Err(Texts::untranslated("the store is busy"));
        }
        faults.downloaded.push(path.to_owned());
        self.0.get(path, bytes_max)
    }

    fn size(&self, path: &str) -> Result<Option<u64>, Texts<String>> {
        self.0.size(path)
    }

    fn list(&self, folder: &str, after: &str, before: &str) -> Result<Vec<String>, Texts<String>> {
        self.0.list(folder, after, before)
    }

    fn delete(&self, path: &str) -> Result<(), Texts<String>> {
        self.0.delete(path)
    }

    fn delete_unfinished(&self, before_micros: u64) -> Result<(), Texts<String>> {
        self.0.delete_unfinished(before_micros)
    }
}

impl fmt::Display for FaultyFolder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("backups")
    }
}

/// A destination in a temporary folder.
pub struct TestDestination {
    pub folder: TempDir,
    pub faults: Arc<Mutex<Faults>>,
    pub archive: Arc<Archive>,
}

/// The result of restoring from a test destination.
pub struct Restored {
    pub recovery: Result<Recovery, RecoveryError>,
    pub damage: Vec<ArchiveError>,
    _download: TempDir,
}

impl TestDestination {
    pub fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let faults = Arc::default();
        let destination = FaultyFolder(Folder(folder.path().to_owned()), Arc::clone(&faults));
        let archive = Arc::new(Archive::new(destination, Cipher::new(&[7; 32], "sample")));
        Self { folder, faults, archive }
    }

    /// Opens this destination the way a restore does, with retries for failed reads.
    pub fn retrying_archive(&self) -> Archive {
        let folder = Folder(self.folder.path().to_owned());
        let destination = FaultyFolder(folder, Arc::clone(&self.faults));
        Archive::new(destination, Cipher::new(&[7; 32], "sample")).with_read_retries()
    }

    /// Returns the files of all objects of one kind, in order.
    pub fn files<N: ObjectName + Ord>(&self) -> Vec<PathBuf> {
        let names = self.archive.list::<N>().unwrap();
        names.iter().map(|name| self.folder.path().join(name.path())).collect()
    }

    /// Returns how many objects were uploaded to a folder since the last call.
    pub fn count_uploads(&self, folder: &str) -> usize {
        let uploaded = std::mem::take(&mut self.faults.lock().unwrap().uploaded);
        uploaded.iter().filter(|path| path.starts_with(&format!("{folder}/"))).count()
    }

    /// Returns the paths that were downloaded from a folder since the last call.
    pub fn take_downloads(&self, folder: &str) -> Vec<String> {
        let mut paths = std::mem::take(&mut self.faults.lock().unwrap().downloaded);
        paths.retain(|path| path.starts_with(&format!("{folder}/")));
        paths
    }

    pub fn restore(&self, at: Option<Moment>) -> Restored {
        self.restore_with(at, Vec::new())
    }

    pub fn restore_with(&self, at: Option<Moment>, sources: Vec<RecoverySource>) -> Restored {
        self.recover(at, JournalScope::Whole, sources)
    }

    /// Restores without the old journal.
    pub fn restore_recent(&self, at: Option<Moment>) -> Restored {
        self.recover(at, JournalScope::Recent, Vec::new())
    }

    fn recover(
        &self,
        at: Option<Moment>,
        scope: JournalScope,
        mut sources: Vec<RecoverySource>,
    ) -> Restored {
        let folder = tempfile::tempdir().unwrap();
        let download = download(&self.archive, at, scope, folder.path()).unwrap();
        sources.extend(download.sources);
        let recovery = recover_at(sources, &u128::from, at);
        Restored { recovery, damage: download.damage, _download: folder }
    }

    /// Asserts that the backup is undamaged, and restores exactly the node's state and journal.
    #[track_caller]
    pub fn assert_complete(&self, node: &Node) {
        let restored = self.restore(None);
        assert_eq!(restored.damage, []);
        let recovery = restored.recovery.unwrap();
        let view = node.replica.view();
        assert_eq!(recovery.ledger().meta(), view.meta());
        assert_eq!(recovery.ledger().digest(), view.digest());
        let report = recovery.report();
        assert!(report.has_history && report.problems.is_empty(), "{report:?}");
        assert_eq!((report.journal_revisions, report.unconfirmed_entries), (0, 0));
    }
}

pub fn flip_last_bit(file: &PathBuf) {
    let mut bytes = fs::read(file).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    fs::write(file, bytes).unwrap();
}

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
        Err(Unreachable::NotSent { reason: String::from("the cluster has one node") })
    }
}

/// A cluster of one node, which retains five log entries after a checkpoint.
pub struct Node {
    pub replica: Replica,
    pub runtime: Runtime,
}

impl Node {
    /// Bootstraps a new cluster.
    pub fn new(incarnation: u64) -> Self {
        let node = Self::start(Arc::new(MemoryDisk::new(1)), incarnation);
        let member = Member { id: NodeId(1), address: String::from("node-1") };
        node.runtime.block_on(node.replica.initialize(vec![member])).unwrap();
        node.wait_until_leading()
    }

    /// Starts a cluster from a recovered state.
    pub fn restore(restored: Restored, incarnation: u64) -> Self {
        let disk: Arc<dyn Disk> = Arc::new(MemoryDisk::new(2));
        let node = NodeId(1);
        let address = String::from("node-1");
        let now = replica::Clock::now(&replica::SystemClock::default());
        let bootstrap = Bootstrap { node, address, store_id: 9, incarnation, now };
        restored.recovery.unwrap().bootstrap(&disk, &bootstrap).unwrap();
        Self::start(disk, incarnation).wait_until_leading()
    }

    fn start(disk: Arc<dyn Disk>, incarnation: u64) -> Self {
        let mut runtime = tokio::runtime::Builder::new_multi_thread();
        let runtime = runtime.worker_threads(1).enable_all().build().unwrap();
        let identity = ClusterIdentity { cluster: incarnation.into(), fingerprint: [3; 32] };
        let mut settings = Settings::new(NodeId(1), identity, incarnation, 9);
        settings.checkpoint.retained_entries = 5;
        settings.free_bytes_min = 0;
        let on_fatal = Arc::new(|fatal| panic!("{fatal:?}"));
        let parts = Dependencies::new(disk, Box::new(MemoryStorage), Arc::new(NoPeers), on_fatal);
        Self { replica: runtime.block_on(Replica::start(settings, parts)).unwrap(), runtime }
    }

    fn wait_until_leading(self) -> Self {
        wait_until(|| {
            let read = self.replica.read(Consistency::Linearizable, Instant::now() + TIMEOUT);
            self.runtime.block_on(read).is_ok()
        });
        self
    }

    /// Returns the time `seconds` from now.
    pub fn time_from_now(&self, seconds: u64) -> Moment {
        self.replica.clock().now().plus_seconds(seconds)
    }

    pub fn uploader(&self, store: &TestDestination) -> Uploader {
        self.uploader_with(Arc::clone(&store.archive), |_| {})
    }

    pub fn uploader_with(
        &self,
        archive: Arc<Archive>,
        publish: impl Fn(crate::Progress) + Send + Sync + 'static,
    ) -> Uploader {
        Uploader::new(
            archive,
            self.replica.clone(),
            self.runtime.handle().clone(),
            SCHEDULE,
            publish,
        )
    }

    /// Uploads the log and any snapshot that is due, with the clock set `seconds` ahead.
    pub fn upload(&self, uploader: &Uploader, seconds: u64) -> Result<(), ArchiveError> {
        uploader.upload_log(self.time_from_now(seconds))?;
        uploader.maintain_snapshots(self.time_from_now(seconds))
    }

    #[track_caller]
    pub fn apply(&self, operation: Operation) {
        let command = Command { author: Some(OPERATOR), ..Command::without_request_id(operation) };
        let applied = self.replica.propose(vec![command], Instant::now() + TIMEOUT);
        let outcome = self.runtime.block_on(applied).unwrap().remove(0).outcome;
        assert!(!matches!(outcome, Outcome::Rejected(_)), "{outcome:?}");
    }

    /// Commits `count` log entries that each change the state.
    pub fn write(&self, count: u64) {
        for _ in 0..count {
            let name = Text::new(&format!("Sample {}", self.replica.view().revision())).unwrap();
            let code = InstitutionCode::parse("IMS").unwrap();
            let institution = Institution::with_name(name);
            self.apply(Operation::PutInstitution(PutInstitution {
                code,
                institution,
                expected: None,
            }));
        }
    }

    /// Takes a checkpoint, and waits until the log before it is purged.
    pub fn purge_log(&self) {
        self.runtime.block_on(self.replica.checkpoint_now()).unwrap();
        wait_until(|| {
            let log = self.replica.status().log;
            log.purged + 5 >= log.checkpointed
                && self.replica.applied_entries(log.purged, 1).unwrap().is_empty()
        });
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.runtime.block_on(self.replica.stop());
    }
}

#[track_caller]
pub fn wait_until(mut condition: impl FnMut() -> bool) {
    let deadline = Instant::now() + TIMEOUT;
    while !condition() {
        assert!(Instant::now() < deadline, "the condition never held");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// Returns a cluster that has uploaded a snapshot and two log objects in each of three hours.
pub fn backed_up_cluster() -> (Node, TestDestination, Uploader) {
    let node = Node::new(1);
    let store = TestDestination::new();
    let uploader = node.uploader(&store);
    for hour in 0..3 {
        for _ in 0..3 {
            node.write(2);
            node.upload(&uploader, hour * HOUR).unwrap();
        }
    }
    (node, store, uploader)
}
