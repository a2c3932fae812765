//! Cuts power at random points of a random workload, including during recovery from an earlier cut.
//!
//! Every disk change is recorded. The image at a random cut point is rebuilt as a power cut would
//! leave it, opened, and compared with what had been confirmed by then. `CUPO_POWER_CUTS=N` sets
//! the number of cuts per structure. A failure prints the seed that reproduces it.

mod index;
mod journal;

use index::IndexUnderTest;
use journal::JournalUnderTest;
use std::collections::BTreeMap;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::Checkpoints;
use store::disk::{Disk, MemoryDisk, RecordingDisk};
use store::log::{Log, LogOptions, Payload};

/// The default number of power cuts per storage structure under test. Each is followed by another
/// cut during recovery.
const DEFAULT_POWER_CUTS: u64 = 200;

/// The maximum number of operations before a power cut.
const OPERATIONS_MAX: u64 = 40;

fn power_cut_count() -> u64 {
    let configured = std::env::var("CUPO_POWER_CUTS").ok();
    configured.and_then(|text| text.parse().ok()).unwrap_or(DEFAULT_POWER_CUTS)
}

/// The same RNG as the simulated disk's, so that a seed determines the whole run.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (mixed ^ (mixed >> 31)) % bound.max(1)
    }
}

/// A storage structure under test (log, journal or checkpoints): its workload, and the check to run
/// after a power cut.
trait StorageUnderTest {
    /// A description of the data that the structure has confirmed as durable, and that must
    /// therefore survive a power cut.
    type Guarantee: Clone + Default;

    /// Opens the structure on `disk` and performs up to [`OPERATIONS_MAX`] random operations.
    /// Returns the states that were confirmed durable along the way, each with the number of disk
    /// changes recorded by then.
    fn run_workload(
        disk: &RecordingDisk,
        previous: &Self::Guarantee,
        rng: &mut Random,
    ) -> Result<Vec<(usize, Self::Guarantee)>, StoreError>;

    /// Opens the structure on a disk that has crashed, and checks that the data in `guarantee`
    /// survived. The error describes what was lost.
    fn check(disk: Arc<dyn Disk>, guarantee: &Self::Guarantee) -> Result<(), String>;
}

/// Runs rounds of: workload, power cut, recovery interrupted by further cuts, and a check.
fn run<S: StorageUnderTest>(seed: u64, fake_syncs: bool) -> Result<(), String> {
    let mut rng = Random(seed);
    let empty = MemoryDisk::new(seed);
    empty.set_fake_syncs(fake_syncs);
    let mut disk = RecordingDisk::from_memory_disk(&empty);
    let mut guarantee = S::Guarantee::default();
    for round in 0..3 {
        let guarantees = S::run_workload(&disk, &guarantee, &mut rng)
            .map_err(|error| format!("work in round {round}: {error}"))?;
        let cut = rng.below(disk.step_count() as u64 + 1) as usize;
        // Take the last state that was confirmed durable before the power cut. If this round
        // confirmed none by then, the state from the previous round still applies.
        guarantee =
            guarantees.into_iter().rfind(|(step, _)| *step <= cut).map_or(guarantee, |(_, p)| p);
        let image =
            disk.crash_image(cut, rng.below(u64::MAX)).map_err(|error| error.to_string())?;
        // Interrupt the recovery twice before letting it finish.
        let mut image = image;
        for _ in 0..2 {
            let recovery = RecordingDisk::from_memory_disk(&image);
            S::check(Arc::new(recovery.clone()), &guarantee)
                .map_err(|error| format!("recovery in round {round}: {error}"))?;
            let cut = rng.below(recovery.step_count() as u64 + 1) as usize;
            image = crash_after(&recovery, cut, &mut rng)?;
        }
        S::check(Arc::new(image.fork(seed)), &guarantee)
            .map_err(|error| format!("recovery after recovery in round {round}: {error}"))?;
        disk = RecordingDisk::from_memory_disk(&image);
    }
    Ok(())
}

/// Returns the state that the disk would be in after a crash that follows the first `cut` changes.
/// The crash is usually a power cut. One time in four, only the process is killed, which leaves
/// unsynced data exposed to the next power cut.
fn crash_after(disk: &RecordingDisk, cut: usize, rng: &mut Random) -> Result<MemoryDisk, String> {
    let kill = rng.below(4) == 0;
    let seed = rng.below(u64::MAX);
    let image = if kill { disk.image_after_kill(cut, seed) } else { disk.crash_image(cut, seed) };
    image.map_err(|error| error.to_string())
}

fn assert_no_loss<S: StorageUnderTest>() {
    for seed in 0..power_cut_count() {
        if let Err(error) = run::<S>(seed, false) {
            panic!("seed {seed}: {error}");
        }
    }
}

/// The negative control: the test must detect data loss on a disk whose syncs do nothing.
fn assert_loss_detected<S: StorageUnderTest>() {
    let lost = (0..40).filter(|seed| run::<S>(*seed, true).is_err()).count();
    assert!(lost >= 10, "data loss was detected in only {lost} of 40 runs with fake syncs");
}

struct LogUnderTest;

/// The state that a log has confirmed as durable. Later, unconfirmed changes may or may not survive
/// a power cut, but recovery must never return an older state.
#[derive(Clone, Default)]
struct LogGuarantee {
    entries: BTreeMap<u64, Payload>,
    purged: Option<u64>,
    vote: u64,
    committed: u64,
    /// Every payload ever written, by index.
    written: BTreeMap<u64, Vec<Payload>>,
    /// The index at which the next append must start.
    next: u64,
    /// The lowest index from which later operations truncate the log. Entries from this index on
    /// need not survive.
    floor: Option<u64>,
}

fn open_log(disk: Arc<dyn Disk>) -> Result<Log, StoreError> {
    Log::open(disk, "log", &LogOptions { segment_bytes: 6_000, tail_bytes: 2_000 })
}

fn decode_u64(bytes: Option<Payload>) -> u64 {
    bytes.and_then(|bytes| bytes[..].try_into().ok()).map_or(0, u64::from_le_bytes)
}

/// Returns the log's current content as the state that must survive a power cut.
fn log_state(log: &Log) -> Result<LogGuarantee, StoreError> {
    let reader = log.reader();
    let state = reader.state();
    let first = state.first.unwrap_or(0);
    let entries: BTreeMap<u64, Payload> = reader
        .read(first..u64::MAX, u64::MAX)?
        .into_iter()
        .map(|entry| (entry.index, entry.payload))
        .collect();
    let purged = state.purge.map(|(index, _)| index);
    let next = state.last.or(purged).map_or(0, |last| last + 1);
    let vote = decode_u64(state.vote);
    let committed = decode_u64(state.committed);
    Ok(LogGuarantee { entries, purged, vote, committed, next, ..LogGuarantee::default() })
}

fn log_step(log: &mut Log, state: &mut LogGuarantee, rng: &mut Random) -> Result<(), StoreError> {
    match rng.below(12) {
        0 => {
            state.vote += 1;
            log.save_vote(&state.vote.to_le_bytes())
        }
        1 => {
            state.committed += 1;
            log.save_committed(&state.committed.to_le_bytes())
        }
        2 => {
            let lowest = state.purged.map_or(0, |purged| purged + 1);
            let from = state.next.saturating_sub(rng.below(6)).max(lowest);
            state.entries.retain(|index, _| *index < from);
            state.next = from;
            log.truncate_from(from)
        }
        3 => {
            let to = state.purged.unwrap_or(0) + rng.below(20);
            if state.purged.is_none_or(|purged| to > purged) {
                state.entries.retain(|index, _| *index > to);
                state.purged = Some(to);
                state.next = state.next.max(to + 1);
            }
            log.purge_to(to, &to.to_le_bytes())
        }
        4 => log.reclaim().map(drop),
        _ => {
            let count = 1 + rng.below(5);
            let size = 8 + rng.below(1_500) as usize;
            let payload = |_| {
                let mut bytes = rng.below(u64::MAX).to_le_bytes().to_vec();
                bytes.resize(size, 7);
                Payload::from(bytes)
            };
            let entries: Vec<Payload> = (0..count).map(payload).collect();
            log.append(state.next, &entries)?;
            for (index, entry) in (state.next..).zip(entries) {
                state.written.entry(index).or_default().push(entry.clone());
                state.entries.insert(index, entry);
            }
            state.next += count;
            Ok(())
        }
    }
}

impl StorageUnderTest for LogUnderTest {
    type Guarantee = LogGuarantee;

    fn run_workload(
        disk: &RecordingDisk,
        previous: &LogGuarantee,
        rng: &mut Random,
    ) -> Result<Vec<(usize, LogGuarantee)>, StoreError> {
        let mut log = open_log(Arc::new(disk.clone()))?;
        // Whatever the log contains after recovery counts as confirmed from then on, because raft
        // relies on it too.
        let mut state = log_state(&log)?;
        state.written.clone_from(&previous.written);
        let mut guarantees = vec![(disk.step_count(), state.clone())];
        for _ in 0..rng.below(OPERATIONS_MAX) {
            let previous_next = state.next;
            log_step(&mut log, &mut state, rng)?;
            if state.next < previous_next {
                for (_, guarantee) in &mut guarantees {
                    guarantee.floor =
                        Some(guarantee.floor.map_or(state.next, |f| f.min(state.next)));
                }
            }
            if rng.below(3) == 0 {
                log.sync()?;
                guarantees.push((disk.step_count(), state.clone()));
            }
        }
        // Writes made after a sync may also survive a power cut, so give every guarantee the full
        // list of written payloads.
        let written = state.written;
        guarantees.iter_mut().for_each(|(_, guarantee)| guarantee.written.clone_from(&written));
        Ok(guarantees)
    }

    fn check(disk: Arc<dyn Disk>, guarantee: &LogGuarantee) -> Result<(), String> {
        let log = open_log(disk).map_err(|error| format!("failed to open: {error}"))?;
        let recovered = log_state(&log).map_err(|error| format!("failed to read: {error}"))?;
        if recovered.vote < guarantee.vote || recovered.committed < guarantee.committed {
            return Err(format!("vote {} went back to {}", guarantee.vote, recovered.vote));
        }
        if recovered.purged < guarantee.purged {
            return Err(format!("purge mark {:?} was lost", guarantee.purged));
        }
        if let Some((index, _)) = recovered.entries.first_key_value()
            && recovered.purged.is_some_and(|purged| *index != purged + 1)
        {
            return Err(format!(
                "first entry {index} does not follow purge mark {:?}",
                recovered.purged
            ));
        }
        let purged = |index: &u64| recovered.purged.is_some_and(|purged| *index <= purged);
        let floor = guarantee.floor.unwrap_or(u64::MAX);
        for (index, entry) in guarantee.entries.range(..floor) {
            if recovered.entries.get(index) != Some(entry) && !purged(index) {
                return Err(format!("confirmed entry {index} was lost"));
            }
        }
        for (index, entry) in &recovered.entries {
            let was_written = guarantee.written.get(index).is_some_and(|all| all.contains(entry));
            if !was_written && guarantee.entries.get(index) != Some(entry) {
                return Err(format!("entry {index} was never written"));
            }
        }
        Ok(())
    }
}

/// An append-only log, in which every confirmed entry must survive.
struct AppendLogUnderTest;

impl StorageUnderTest for AppendLogUnderTest {
    type Guarantee = u64;

    fn run_workload(
        disk: &RecordingDisk,
        _: &u64,
        rng: &mut Random,
    ) -> Result<Vec<(usize, u64)>, StoreError> {
        let mut log = open_log(Arc::new(disk.clone()))?;
        let mut next = log.reader().state().last.map_or(0, |last| last + 1);
        let mut guarantees = vec![(disk.step_count(), next)];
        for _ in 0..rng.below(OPERATIONS_MAX) {
            let mut bytes = next.to_le_bytes().to_vec();
            bytes.resize(8 + rng.below(3_000) as usize, 7);
            log.append(next, &[bytes.into()])?;
            next += 1;
            if rng.below(3) == 0 {
                log.sync()?;
                guarantees.push((disk.step_count(), next));
            }
        }
        Ok(guarantees)
    }

    fn check(disk: Arc<dyn Disk>, guarantee: &u64) -> Result<(), String> {
        let log = open_log(disk).map_err(|error| format!("failed to open: {error}"))?;
        let recovered = log_state(&log).map_err(|error| format!("failed to read: {error}"))?;
        if recovered.next < *guarantee {
            return Err(format!(
                "{guarantee} entries were confirmed, but {} were recovered",
                recovered.next
            ));
        }
        let numbered = |(index, entry): (&u64, &Payload)| entry[..8] == index.to_le_bytes();
        if !recovered.entries.iter().all(numbered)
            || recovered.entries.len() as u64 != recovered.next
        {
            return Err("an entry is at the wrong index".to_owned());
        }
        Ok(())
    }
}

struct CheckpointsUnderTest;

/// What must survive a power cut: the newest checkpoint that was confirmed durable, identified by
/// the number that the test stores in its metadata.
#[derive(Clone, Default)]
struct CheckpointGuarantee {
    newest: u64,
}

fn open_checkpoints(disk: Arc<dyn Disk>) -> Result<Checkpoints, StoreError> {
    Checkpoints::open(disk, "checkpoint")
}

fn newest_number(checkpoints: &Checkpoints) -> u64 {
    decode_u64(checkpoints.reader().latest().map(|latest| latest.meta.clone()))
}

/// Returns the bytes of chunk `slot` in checkpoint `newest`. Some chunks change often, others
/// rarely.
fn chunk(newest: u64, slot: u64) -> Vec<u8> {
    let version = newest / (slot + 1);
    let mut bytes = (version * 100 + slot).to_le_bytes().to_vec();
    bytes.resize(8 + (slot * 170) as usize, slot as u8);
    bytes
}

impl StorageUnderTest for CheckpointsUnderTest {
    type Guarantee = CheckpointGuarantee;

    fn run_workload(
        disk: &RecordingDisk,
        _: &CheckpointGuarantee,
        rng: &mut Random,
    ) -> Result<Vec<(usize, CheckpointGuarantee)>, StoreError> {
        let mut checkpoints = open_checkpoints(Arc::new(disk.clone()))?;
        let mut newest = newest_number(&checkpoints);
        let mut guarantees = vec![(disk.step_count(), CheckpointGuarantee { newest })];
        for _ in 0..rng.below(OPERATIONS_MAX / 4) {
            if rng.below(3) == 0 {
                match newest % 2 {
                    0 => checkpoints.collect_garbage()?,
                    _ => checkpoints.collect_all_garbage()?,
                };
                continue;
            }
            newest += 1;
            let mut writer = checkpoints.begin_checkpoint()?;
            for slot in 0..12 {
                writer.add(&format!("slot/{slot}"), &chunk(newest, slot))?;
            }
            writer.finish(&newest.to_le_bytes())?;
            guarantees.push((disk.step_count(), CheckpointGuarantee { newest }));
        }
        Ok(guarantees)
    }

    fn check(disk: Arc<dyn Disk>, guarantee: &CheckpointGuarantee) -> Result<(), String> {
        let checkpoints =
            open_checkpoints(disk).map_err(|error| format!("failed to open: {error}"))?;
        let recovered = newest_number(&checkpoints);
        if recovered < guarantee.newest {
            return Err(format!(
                "checkpoint {} was confirmed, but {recovered} was recovered",
                guarantee.newest
            ));
        }
        let reader = checkpoints.reader();
        reader.verify().map_err(|error| error.to_string())?;
        let latest = reader.latest();
        for (slot, listed) in (0..).zip(latest.iter().flat_map(|latest| &latest.chunks)) {
            if reader.chunk(&listed.hash).map_err(|error| error.to_string())?
                != chunk(recovered, slot)
            {
                return Err(format!("chunk {slot} belongs to another checkpoint"));
            }
        }
        Ok(())
    }
}

#[test]
fn append_only_log_loses_no_synced_entry() {
    assert_no_loss::<AppendLogUnderTest>();
}

#[test]
fn log_keeps_synced_state_under_all_operations() {
    assert_no_loss::<LogUnderTest>();
}

#[test]
fn journal_loses_no_synced_batch() {
    assert_no_loss::<JournalUnderTest>();
}

#[test]
fn checkpoints_lose_no_finished_checkpoint() {
    assert_no_loss::<CheckpointsUnderTest>();
}

#[test]
fn index_is_complete_after_power_cuts() {
    assert_no_loss::<IndexUnderTest>();
}

#[test]
fn data_loss_is_detected_when_syncs_are_fake() {
    assert_loss_detected::<AppendLogUnderTest>();
    assert_loss_detected::<LogUnderTest>();
    assert_loss_detected::<JournalUnderTest>();
    assert_loss_detected::<IndexUnderTest>();
    assert_loss_detected::<CheckpointsUnderTest>();
}

/// A control experiment on the simulated disk alone, without a log, journal or checkpoints: appends
/// to a plain file, syncs it, and counts the runs that lose synced bytes.
#[test]
fn plain_appends_are_lost_only_when_syncs_are_fake() {
    let lost = |fake_syncs: bool| {
        let cut = |seed: u64| {
            let mut rng = Random(seed);
            let disk = MemoryDisk::new(seed);
            disk.set_fake_syncs(fake_syncs);
            let recorder = RecordingDisk::from_memory_disk(&disk);
            let mut file = recorder.create("plain").expect("the write succeeds");
            recorder.sync_directory("").expect("no fault is injected");
            let mut confirmed = vec![(0, 0)];
            for round in 1..=20_u64 {
                file.append(&[round as u8; 700]).expect("the write succeeds");
                file.sync().expect("no fault is injected");
                confirmed.push((recorder.step_count(), round));
            }
            let at = rng.below(recorder.step_count() as u64 + 1) as usize;
            let image =
                recorder.crash_image(at, rng.below(u64::MAX)).expect("the recording replays");
            let synced = confirmed.iter().rfind(|(step, _)| *step <= at).map_or(0, |(_, r)| *r);
            let mut bytes = vec![0; 700 * synced as usize];
            let read = image.read_at("plain", 0, &mut bytes).unwrap_or(0);
            let intact = (1..=synced).all(|round| {
                let start = 700 * (round as usize - 1);
                bytes[start..start + 700].iter().all(|byte| u64::from(*byte) == round)
            });
            synced > 0 && (read < bytes.len() || !intact)
        };
        (0..power_cut_count()).filter(|seed| cut(*seed)).count() as u64
    };
    assert_eq!(lost(false), 0);
    assert!(lost(true) > power_cut_count() / 2);
}
