//! Uploads committed log entries. They are the same on every node, so the objects of two leaders
//! may overlap.
//!
//! A backup needs the log, because the journal's events omit personal data and cannot rebuild the
//! state.

use super::{Uploader, is_within};
use crate::archive::none_if_damaged;
use crate::error::ArchiveError;
use crate::limits::{OBJECT_BYTES_TARGET, OBJECT_ENTRIES_MAX, PRESENCE_CHECK_INTERVAL};
use crate::objects::{ChainPosition, LogName, LogObject, ObjectName};
use ledger::model::Moment;
use prost::Message;
use std::ops::Range;
use store::journal::JournalEnd;

impl Uploader {
    /// Uploads the entries that were applied before `now` and that the destination lacks.
    pub(crate) fn upload_log(&self, now: Moment) -> Result<(), ArchiveError> {
        // A leader that is cut off from its peers may not know the latest commits, so count the
        // backup as complete only up to the time when the replica was last known to be current.
        let staleness = self.replica.staleness().map(|staleness| staleness.as_micros() as u64);
        let confirmed = staleness.map(|age| Moment::from_micros(now.micros().saturating_sub(age)));
        let applied = self.replica.applied_index();
        self.check_uploads_exist(now, applied)?;
        let mut uploaded = match self.state().log {
            Some(uploaded) => uploaded,
            None => self.find_uploaded_log()?,
        };
        loop {
            self.update(|state| state.log = Some(uploaded.clone()));
            if uploaded.end > applied {
                break;
            }
            match self.upload_entries(uploaded.end)? {
                0 => {
                    tracing::warn!(
                        index = uploaded.end,
                        "backup: log entries were purged before their upload; taking a snapshot"
                    );
                    uploaded = self.empty_log_range();
                }
                count => uploaded.end += count,
            }
        }
        self.update(|state| {
            if state.restorable_snapshot().is_some() {
                let earlier = state.complete_until.filter(|until| *until <= now);
                state.complete_until = earlier.max(confirmed);
            }
        });
        Ok(())
    }

    /// Uploads the entries through `index` that the log thread has not reached, unless they were
    /// purged.
    pub(super) fn upload_log_through(&self, index: u64) -> Result<(), ArchiveError> {
        let Some(uploaded) = self.state().log else { return Ok(()) };
        let mut next = uploaded.end;
        while next <= index {
            match self.upload_entries(next)? {
                0 => break,
                count => next += count,
            }
        }
        Ok(())
    }

    /// Checks that the newest snapshot and log object still exist, and resets the upload state if
    /// not. They can disappear when a network folder is unmounted or remounted. The check runs
    /// before every upload, because a newer object would hide the loss.
    fn check_uploads_exist(&self, now: Moment, applied: u64) -> Result<(), ArchiveError> {
        let state = self.state();
        let is_recent = is_within(state.found_present, now, PRESENCE_CHECK_INTERVAL);
        if is_recent && state.log.as_ref().is_some_and(|log| log.end > applied) {
            return Ok(());
        }
        // Skip a log object that the snapshot already covers, because it may have been deleted as
        // expired.
        let covered = state.snapshot.map_or(0, |name| name.log_index);
        let log = state.log_object.filter(|name| name.last > covered).map(|name| name.path());
        for path in state.snapshot.map(|name| name.path()).into_iter().chain(log) {
            if !self.archive.contains(&path)? {
                self.update(|state| {
                    state.record_loss(path);
                    state.log = None;
                });
                return Ok(());
            }
        }
        self.update(|state| state.found_present = Some(now));
        Ok(())
    }

    /// Returns the empty range after the last applied entry.
    fn empty_log_range(&self) -> Range<u64> {
        let next = self.replica.applied_index() + 1;
        next..next
    }

    /// Returns the entries that earlier leaders uploaded after the newest snapshot, up to the first
    /// gap.
    fn find_uploaded_log(&self) -> Result<Range<u64>, ArchiveError> {
        let newest = self.newest_snapshot()?.map(|(name, _)| name);
        let Some(snapshot) = newest.filter(|name| name.timeline() == self.timeline()) else {
            return Ok(self.empty_log_range());
        };
        let first = snapshot.log_index + 1;
        let mut names: Vec<LogName> =
            self.archive.list_range(&snapshot.log_prefix(first), &snapshot.log_prefix(u64::MAX))?;
        while let Some(last) = names.last() {
            let object: Option<LogObject> = none_if_damaged(self.archive.get(last))?;
            if let Some(LogObject { revision, journal_head: head, .. }) = object {
                self.check_same_chain(ChainPosition { revision, head }, last)?;
                break;
            }
            names.pop();
        }
        let extend = |next, name: &LogName| if name.first <= next { name.last + 1 } else { next };
        let end = names.iter().fold(first, extend);
        let object = names.iter().copied().find(|name| name.last + 1 == end);
        self.update(|state| (state.snapshot, state.log_object) = (Some(snapshot), object));
        Ok(first..end)
    }

    /// Uploads one object of entries from index `first` on. Returns their number, which is 0 if the
    /// first one was purged.
    fn upload_entries(&self, first: u64) -> Result<u64, ArchiveError> {
        let entries: Vec<_> = self
            .replica
            .applied_entries(first, OBJECT_BYTES_TARGET as u64)?
            .iter()
            .take(OBJECT_ENTRIES_MAX)
            .map(|entry| entry.to_vec())
            .collect();
        let count = entries.len() as u64;
        if count > 0 {
            let ChainPosition { revision, head } = self.replica.with_latest_view(|view| {
                JournalEnd { revision: view.revision().0, head: view.journal().head }.into()
            });
            let [incarnation, first_number] = self.timeline();
            let name = LogName { incarnation, first_number, last: first + count - 1, first };
            let object = LogObject { entries, revision, journal_head: head };
            self.archive.put(&name, object.encode_to_vec())?;
            self.update(|state| state.log_object = Some(name));
        }
        Ok(count)
    }
}
