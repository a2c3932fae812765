//! Audit trails: the events of a staff member, of a facility, or of revoked consents.
//!
//! An index built by an older version of cupo lacks the trail entries for the events that it
//! indexed. Such an index stays in use while the missing entries are added from the journal
//! (backfilled).

use super::follower::{encode_index_value, with_ordinals};
use super::pruned_prefix::PrunedPrefix;
use super::{EventPage, History, HistoryError, HistoryToken, key};
use crate::codec::decode_events;
use ledger::model::{AgendaId, Author, FacilityId, Revision, Role, ServiceId};
use ledger::{Event, EventKind, ScheduleEvent};
use store::index::{Change, Index};
use store::journal::JournalReader;

/// An audit trail: a sequence of related events that auditors or calendars read. The trails for
/// auditors omit bed reports and the release of new slots, which make up most of the journal and
/// concern no person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AuditTrailKey {
    /// The actions and reads of a staff member. Citizens' actions are indexed under the person.
    Author(Author),
    /// The events at a facility, and the actions and reads of its staff.
    Facility(FacilityId),
    /// Revoked consents.
    Withdrawals,
    /// The events that publish, block, unblock or drop an agenda's slots. This trail and
    /// [`AuditTrailKey::Schedule`] may be incomplete: they lack the events that were indexed by
    /// older versions of cupo, which did not support calendar sequence numbers.
    Agenda(AgendaId),
    /// The publications of a service's schedule.
    Schedule(ServiceId),
}

impl AuditTrailKey {
    /// Returns the trails that an event belongs to.
    pub(super) fn of(event: &Event) -> impl Iterator<Item = Self> {
        let is_routine = matches!(
            event.kind,
            EventKind::BedsChanged { .. }
                | EventKind::Returned { .. }
                | EventKind::AgendaPublished { .. }
                | EventKind::Schedule(ScheduleEvent::Rolled { .. })
        );
        let all = [
            event.author.filter(|author| author.role != Role::Citizen).map(Self::Author),
            event.facility.map(Self::Facility),
            event
                .caller_facility
                .0
                .filter(|office| Some(*office) != event.facility)
                .map(Self::Facility),
            matches!(event.kind, EventKind::ConsentRevoked { .. }).then_some(Self::Withdrawals),
        ];
        let calendar = match event.kind {
            EventKind::AgendaPublished { agenda, .. }
            | EventKind::SlotsBlocked { agenda, .. }
            | EventKind::Schedule(ScheduleEvent::SlotsDropped { agenda, .. }) => {
                Some(Self::Agenda(agenda))
            }
            EventKind::Schedule(ScheduleEvent::Put { service, .. }) => {
                Some(Self::Schedule(service))
            }
            _ => None,
        };
        all.into_iter().flatten().filter(move |_| !is_routine).chain(calendar)
    }
}

impl History {
    /// Returns a trail's events up to revision `last`, newest first. `limit` works as in
    /// [`History::person_events`].
    ///
    /// # Errors
    /// Same as [`History::query`], and [`HistoryError::IndexBehind`] until trails are backfilled up
    /// to `last`.
    pub fn audit_trail_events(
        &self,
        trail: AuditTrailKey,
        last: Revision,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let requested = self.revision()?.min(last).0;
        let revision = complete_through(self.index().as_deref().ok_or(HistoryError::NotReady)?)?;
        if revision < requested {
            return Err(HistoryError::IndexBehind { revision, requested });
        }
        self.read_event_page(
            key::trail_prefix(trail),
            Some(key::trail_scan_start(trail, last)),
            &[],
            after,
            limit,
        )
    }
}

/// Returns the revision up to which an index's trails are complete.
pub(super) fn complete_through(index: &dyn Index) -> Result<u64, HistoryError> {
    let stored = index.get(&key::trail_watermark_key())?.and_then(|bytes| bytes.try_into().ok());
    Ok(stored.map_or(0, u64::from_be_bytes).max(PrunedPrefix::read(index)?.mark.revision))
}

/// Returns the change that marks trails as complete up to `revision`.
pub(super) fn put_watermark(revision: u64) -> Change {
    Change::Put { key: key::trail_watermark_key(), value: revision.to_be_bytes().to_vec() }
}

/// Adds the missing trail keys for about `max_events` events that are already indexed. Returns the
/// amount of work done: the number of events plus batches read.
pub(super) fn backfill(
    index: &dyn Index,
    journal: &JournalReader,
    max_events: usize,
) -> Result<usize, HistoryError> {
    let (mark, mut through) = (index.mark()?, complete_through(index)?);
    if through >= mark.revision.min(journal.end().revision) {
        return Ok(0);
    }
    let (mut changes, mut count) = (Vec::new(), 0);
    for batch in journal.read_from(through + 1) {
        let batch = batch?;
        let events = decode_events(&batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision: batch.first, source })?;
        for (event, ordinal) in with_ordinals(&events) {
            let keys = AuditTrailKey::of(event)
                .map(|trail| key::trail_event_key(trail, event.revision, ordinal));
            changes.extend(keys.map(|key| Change::Put { key, value: encode_index_value(event) }));
        }
        (through, count) = (batch.last, count + events.len() + 1);
        if through >= mark.revision || count >= max_events {
            break;
        }
    }
    changes.push(put_watermark(through));
    index.apply_batch(&changes, mark)?;
    Ok(count)
}
