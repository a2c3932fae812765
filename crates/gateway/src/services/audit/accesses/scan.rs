//! Bounded scans of an audit trail (the indexed access events of a login, a facility or the whole
//! cluster), newest event first.

use super::filter::Filter;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::wait_for_index;
use crate::limits::ACCESSES_SCANNED_MAX;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{time, v1};
use ledger::Event;
use ledger::model::{ExportKind, Moment, Revision, Text};
use ledger::operations::RecordExport;
use replica::history::{
    AuditTrailKey, EventPage, HistoryError, HistoryToken, PAGE_ENTRIES_MAX, Tree,
};

/// Builds a report from events.
pub(super) trait Collector: Send + 'static {
    /// Adds an event to the report. Events arrive newest first.
    fn add(&mut self, event: &Event);

    /// Whether the scan can stop.
    fn is_full(&self) -> bool {
        false
    }
}

/// The part of the journal that a report reads.
#[derive(Clone, Copy, Debug)]
pub(super) struct JournalRange {
    /// The time of the oldest event to read.
    pub start: Moment,
    /// The newest revision to read.
    pub last: Revision,
    /// The time up to which events may be missing, because they were deleted or are not yet
    /// indexed.
    pub missing_until: Option<Moment>,
}

/// How far a scan got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ScanProgress {
    /// The revision up to which the index was complete.
    pub revision: Revision,
    /// The revision and time of the first event that was not read, if the scan stopped early.
    pub stopped_at: Option<(Revision, Moment)>,
}

impl JournalRange {
    /// Returns the days that a report covers, and the time up to which it may lack events.
    /// `truncated_at` is the time of the first unread event, if the scan stopped early.
    pub fn coverage(&self, filter: &Filter, truncated_at: Option<Moment>) -> v1::AccessCoverage {
        v1::AccessCoverage {
            first_day: time::day_text(filter.first_day),
            last_day: time::day_text(filter.last_day),
            incomplete_until_time: truncated_at.max(self.missing_until).and_then(time::timestamp),
        }
    }
}

impl ScanProgress {
    /// Returns the time of the newest unread event, or `None` if the scan did not stop early.
    pub fn truncated_at(&self) -> Option<Moment> {
        self.stopped_at.map(|(_, moment)| moment)
    }
}

/// Returns the part of the journal to read for a filter's period, after waiting briefly for the
/// history index to catch up.
pub(super) async fn journal_range(
    gateway: &GatewayState,
    filter: &Filter,
) -> Result<JournalRange, ApiError> {
    let (newest, now) = gateway.replica.with_latest_view(|view| (view.revision(), view.moment()));
    wait_for_index(gateway, newest).await;
    let indexed = gateway.replica.history_revision().unwrap_or(Revision::ZERO);
    let start = filter.first_day.start();
    let end = filter.end();
    let mut range = gateway.read_tree(move |tree| find_range(tree, start, end, newest)).await?;
    if indexed < range.last {
        range.missing_until = Some(now.min(end));
    }
    Ok(range)
}

fn find_range(
    tree: &Tree<'_>,
    start: Moment,
    end: Moment,
    newest: Revision,
) -> Result<JournalRange, HistoryError> {
    let oldest =
        tree.leaf_containing(tree.first_retained())?.map_or(tree.size(), |leaf| leaf.number);
    let missing_until = tree.head_at(oldest)?.map(|head| head.moment).filter(|at| *at >= start);
    let mut low = oldest;
    let mut high = tree.size();
    while low < high {
        let middle = low + (high - low) / 2;
        match tree.leaf(middle)? {
            Some(leaf) if leaf.moment < end => low = middle + 1,
            _ => high = middle,
        }
    }
    let last = tree.leaf(low)?.map_or(newest, |leaf| leaf.last.min(newest));
    Ok(JournalRange { start, last, missing_until })
}

/// Records in the journal that the caller viewed or exported a report.
pub(super) async fn record_report_read(
    gateway: &GatewayState,
    call: &CallContext,
    author: Option<&v1::Author>,
    range: &JournalRange,
    is_export: bool,
) -> Result<(), ApiError> {
    let kind = if is_export { ExportKind::Report } else { ExportKind::Events };
    let export =
        RecordExport { kind, first: Revision::ZERO, last: range.last, to: Text::default() };
    gateway.record_export(call, author, export).await
}

/// Passes the events of an audit trail that lie in `range` to a collector, on a blocking thread.
pub(super) async fn scan<C: Collector>(
    gateway: &GatewayState,
    trail: AuditTrailKey,
    range: JournalRange,
    mut collector: C,
) -> Result<(C, ScanProgress), ApiError> {
    let replica = gateway.replica.clone();
    let run = move || {
        let mut page = |after: Option<&HistoryToken>| {
            replica.audit_trail_events(trail, range.last, after, PAGE_ENTRIES_MAX)
        };
        let scanned = read_pages(&mut page, range.start, ACCESSES_SCANNED_MAX, &mut collector);
        scanned.map(|scanned| (collector, scanned))
    };
    Ok(spawn_blocking(run).await.map_err(|_| ErrorReason::Stopping)??)
}

/// Passes events to `collector`, newest first, back to the time `start`. Stops early if the
/// collector is full or `budget` events were read, but only between revisions, so that a later scan
/// can resume there.
fn read_pages(
    read_page: &mut dyn FnMut(Option<&HistoryToken>) -> Result<EventPage, HistoryError>,
    start: Moment,
    mut budget: usize,
    collector: &mut dyn Collector,
) -> Result<ScanProgress, HistoryError> {
    let mut after = None;
    let mut previous = None;
    loop {
        let EventPage { events, next, revision, .. } = read_page(after.as_ref())?;
        for event in &events {
            if event.moment < start {
                return Ok(ScanProgress { revision, stopped_at: None });
            }
            if previous != Some(event.revision) && (budget == 0 || collector.is_full()) {
                return Ok(ScanProgress {
                    revision,
                    stopped_at: Some((event.revision, event.moment)),
                });
            }
            collector.add(event);
            previous = Some(event.revision);
            budget = budget.saturating_sub(1);
        }
        if next.is_none() {
            return Ok(ScanProgress { revision, stopped_at: None });
        }
        after = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::EventKind;
    use ledger::model::FeatureLevel;

    impl Collector for Vec<u64> {
        fn add(&mut self, event: &Event) {
            self.push(event.revision.0);
        }
    }

    #[test]
    fn scan_stops_between_revisions_and_reports_its_position() {
        let event = |revision| Event {
            revision: Revision(revision),
            moment: Moment::from_seconds(revision),
            facility: None,
            author: None,
            caller_facility: None,
            policy: None,
            kind: EventKind::LevelRaised { level: FeatureLevel::FIRST },
        };
        let mut page = |after: Option<&HistoryToken>| {
            let (revisions, next) = match after {
                None => ([9, 8], HistoryToken::from_bytes(&[0; 8])),
                Some(_) => ([8, 5], None),
            };
            let events = revisions.map(event).into();
            let first_retained = Revision(1);
            Ok(EventPage { events, next, revision: Revision(9), first_retained })
        };
        for (start, budget, expected, stop) in
            [(0, 2, &[9, 8, 8][..], Some(5)), (0, 4, &[9, 8, 8, 5], None), (6, 3, &[9, 8, 8], None)]
        {
            let mut read = Vec::new();
            let scanned = read_pages(&mut page, Moment::from_seconds(start), budget, &mut read);
            let truncated_at = scanned.expect("the pages are readable").truncated_at();
            assert_eq!((&read[..], truncated_at), (expected, stop.map(Moment::from_seconds)));
        }
    }
}
