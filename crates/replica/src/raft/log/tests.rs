//! Tests the raft log's durability, and its guards G2 and G3: entries are purged only after a
//! checkpoint, and reads never have gaps.

use crate::raft::config::{Entry, LeaderId, LogId, Proposal, Vote};
use crate::raft::log::LogStore;
use crate::raft::pending::PendingProposals;
use crate::raft::writer::{LogWriter, Request};
use crate::runtime::background::{Completions, Worker, worker_job};
use bytes::Bytes;
use openraft::EntryPayload;
use openraft::storage::{IOFlushed, RaftLogReader, RaftLogStorage, RaftLogStorageExt};
use std::sync::Arc;
use std::time::Duration;
use store::disk::MemoryDisk;
use store::log::{Log, LogOptions};
use tokio::sync::{mpsc, oneshot, watch};

struct Fixture {
    store: LogStore,
    covered: watch::Sender<u64>,
    requests: mpsc::Sender<Request>,
}

/// Opens the log on `disk`, and runs its writer as a task.
fn open(disk: &MemoryDisk) -> Fixture {
    let options = LogOptions { segment_bytes: 4 << 10, ..LogOptions::default() };
    let log = Log::open(Arc::new(disk.clone()), "log", &options).unwrap();
    let reader = log.reader();
    let (requests, mut job) = worker_job(LogWriter::new(log, Arc::new(|_| {})), 64);
    tokio::spawn(async move {
        use crate::runtime::background::Job;
        while job.ready().await {
            job.work().run();
        }
    });
    let covered = watch::Sender::new(0);
    let waiting = Arc::new(PendingProposals::new().0);
    let store = LogStore::new(reader, requests.clone(), waiting, covered.subscribe());
    Fixture { store, covered, requests }
}

fn log_id(index: u64) -> LogId {
    LogId::new(LeaderId { term: 1, node_id: 1 }, index)
}

fn entries(indices: std::ops::RangeInclusive<u64>) -> Vec<Entry> {
    let payload =
        |_| EntryPayload::Normal(Proposal { entry: Bytes::from(vec![7; 300]), ticket: 0, term: 0 });
    indices.map(|index| Entry { log_id: log_id(index), payload: payload(index) }).collect()
}

#[tokio::test]
async fn vote_survives_a_power_cut() {
    for vote in [Vote::new(5, 3), Vote::new_committed(5, 3)] {
        let disk = MemoryDisk::new(1);
        open(&disk).store.save_vote(&vote).await.unwrap();
        disk.power_cut();

        let mut reader = open(&disk).store.get_log_reader().await;
        assert_eq!(reader.read_vote().await.unwrap(), Some(vote));
    }
}

#[tokio::test]
async fn entry_timestamped_in_an_earlier_term_is_rejected() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    for (term, accepted) in [(1, true), (0, false)] {
        let proposal = Proposal { entry: Bytes::from_static(b"x"), ticket: 7, term };
        let entry = Entry { log_id: log_id(1), payload: EntryPayload::Normal(proposal) };
        assert_eq!(fixture.store.blocking_append([entry]).await.is_ok(), accepted, "term {term}");
        assert_eq!(fixture.store.get_log_state().await.unwrap().last_log_id, Some(log_id(1)));
    }
}

#[tokio::test(start_paused = true)]
async fn unsynced_entries_are_replicated_but_not_applied() {
    let disk = MemoryDisk::new(1);
    let log = Log::open(Arc::new(disk), "log", &LogOptions::default()).unwrap();
    let (requests, mut queued) = mpsc::channel(1);
    let pending = Arc::new(PendingProposals::new().0);
    let mut store = LogStore::new(log.reader(), requests, pending, watch::channel(0).1);
    let mut reader = store.get_log_reader().await;

    store.append(entries(1..=3), IOFlushed::noop()).await.unwrap();
    assert_eq!(reader.limited_get_log_entries(2, 3).await.unwrap(), entries(2..=2));
    let to_apply = reader.try_get_log_entries(1..4);
    assert!(tokio::time::timeout(Duration::from_secs(60), to_apply).await.is_err());

    let mut completions = Completions::default();
    let mut writer = LogWriter::new(log, Arc::new(|_| {}));
    writer.work(vec![queued.try_recv().unwrap()], &mut completions);
    completions.run();
    assert_eq!(reader.try_get_log_entries(1..4).await.unwrap(), entries(1..=3));
    assert_eq!(reader.limited_get_log_entries(2, 3).await.unwrap(), entries(2..=2));
}

#[tokio::test]
async fn append_reports_a_failed_sync() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    disk.fail_sync_after(0);
    assert!(fixture.store.blocking_append(entries(1..=1)).await.is_err());
}

#[tokio::test]
async fn commit_index_is_synced_with_the_next_entries() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    fixture.store.blocking_append(entries(1..=3)).await.unwrap();
    fixture.store.save_committed(Some(log_id(2))).await.unwrap();
    fixture.store.blocking_append(entries(4..=4)).await.unwrap();
    disk.power_cut();
    assert_eq!(open(&disk).store.read_committed().await.unwrap(), Some(log_id(2)));
}

#[tokio::test(start_paused = true)]
async fn purge_waits_for_a_checkpoint_and_is_durable() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    fixture.store.blocking_append(entries(1..=40)).await.unwrap();
    fixture.covered.send_replace(19);
    let early =
        tokio::time::timeout(Duration::from_secs(60), fixture.store.purge(log_id(20))).await;
    assert!(early.is_err(), "entry 20 was purged although the checkpoint covers only 19");
    let mut reader = fixture.store.get_log_reader().await;
    assert_eq!(reader.try_get_log_entries(1..2).await.unwrap().len(), 1);
    fixture.covered.send_replace(20);
    fixture.store.purge(log_id(20)).await.unwrap();
    disk.power_cut();
    let state = open(&disk).store.get_log_state().await.unwrap();
    assert_eq!((state.last_purged_log_id, state.last_log_id), (Some(log_id(20)), Some(log_id(40))));
}

#[tokio::test]
async fn range_with_purged_start_reads_as_empty() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    fixture.store.blocking_append(entries(1..=40)).await.unwrap();
    let mut reader = fixture.store.get_log_reader().await;
    fixture.covered.send_replace(40);
    fixture.store.purge(log_id(20)).await.unwrap();
    // Each row is (start index, end index, expected number of entries).
    let rows = [(5, 30, 0), (20, 30, 0), (21, 30, 9), (41, 50, 0), (39, 50, 2), (7, 7, 0)];
    for (start, end, expected) in rows {
        let read = reader.limited_get_log_entries(start, end).await.unwrap();
        assert_eq!(read.len(), expected, "{start}..{end}");
        assert!(read.first().is_none_or(|first| first.log_id.index == start));
    }
}

#[tokio::test]
async fn entries_and_truncations_survive_a_restart() {
    let disk = MemoryDisk::new(1);
    let mut fixture = open(&disk);
    fixture.store.blocking_append(entries(1..=9)).await.unwrap();
    fixture.store.truncate_after(Some(log_id(5))).await.unwrap();
    let (done, synced) = oneshot::channel();
    fixture.requests.send(Request::Finish(done)).await.unwrap();
    synced.await.unwrap().unwrap();
    disk.power_cut();
    let mut store = open(&disk).store;
    let mut reader = store.get_log_reader().await;
    assert_eq!(reader.try_get_log_entries(1..6).await.unwrap(), entries(1..=5));
    assert_eq!(store.get_log_state().await.unwrap().last_log_id, Some(log_id(5)));
}

#[tokio::test]
async fn failed_sync_rejects_all_later_requests() {
    let disk = MemoryDisk::new(1);
    let log = Log::open(Arc::new(disk.clone()), "log", &LogOptions::default()).unwrap();
    let fatal_calls = Arc::new(std::sync::Mutex::new(0));
    let count = fatal_calls.clone();
    let mut writer = LogWriter::new(log, Arc::new(move |_| *count.lock().unwrap() += 1));
    disk.fail_sync_after(0);
    for _ in 0..2 {
        let (done, response) = oneshot::channel();
        let mut completions = Completions::default();
        let vote = store::log::Payload::from(&b"vote"[..]);
        writer.work(vec![Request::Vote(vote, done)], &mut completions);
        completions.run();
        assert!(response.await.unwrap().is_err());
    }
    assert_eq!(*fatal_calls.lock().unwrap(), 1);
}
