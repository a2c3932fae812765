//! Audit trails: lists of related events, such as the actions of one staff member, the events at
//! one facility, all revoked consents, or all accesses to personal data.
//!
//! An index built by an older version of cupo lacks the trail entries for the events that it
//! indexed. Those trails are unavailable until that index has been migrated.

use super::pruned_prefix::PrunedPrefix;
use super::{Access, EventPage, History, HistoryError, HistoryToken, key};
use ledger::model::{AgendaId, Author, FacilityId, Revision, Role, ServiceId};
use ledger::{CareChange, CareEvent, Event, EventKind, ScheduleEvent, StaffEvent};
use store::index::Index;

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
    /// Every [`Access`] to personal data.
    Accesses,
    /// Auditors' reviews of audit findings.
    Reviews,
    /// The events that publish, block, unblock or drop an agenda's slots. This trail and
    /// [`AuditTrailKey::Schedule`] may be incomplete during a migration: older versions of cupo
    /// did not index them, because they did not support calendar sequence numbers.
    Agenda(AgendaId),
    /// The publications of a service's schedule.
    Schedule(ServiceId),
}

impl AuditTrailKey {
    /// Returns the audit trails that an event belongs to.
    pub(super) fn for_event(event: &Event) -> impl Iterator<Item = Self> {
        let is_routine = matches!(
            event.kind,
            EventKind::BedsChanged { .. }
                | EventKind::Returned { .. }
                | EventKind::Care(CareEvent { change: CareChange::StockReported, .. })
                | EventKind::AgendaPublished { .. }
                | EventKind::Schedule(ScheduleEvent::Rolled { .. })
        );
        let all = [
            event.author.filter(|author| author.role != Role::Citizen).map(Self::Author),
            event.facility.map(Self::Facility),
            event
                .caller_facility
                .filter(|office| Some(*office) != event.facility)
                .map(Self::Facility),
            matches!(event.kind, EventKind::ConsentRevoked { .. }).then_some(Self::Withdrawals),
            Access::from_event(event).map(|_| Self::Accesses),
            matches!(event.kind, EventKind::Staff(StaffEvent::FindingReviewed { .. }))
                .then_some(Self::Reviews),
        ];
        let calendar = match event.kind {
            EventKind::AgendaPublished { agenda, .. }
            | EventKind::SlotsBlocked { agenda, .. }
            | EventKind::Schedule(
                ScheduleEvent::SlotsDropped { agenda, .. }
                | ScheduleEvent::SlotsSuspended { agenda, .. },
            ) => Some(Self::Agenda(agenda)),
            EventKind::Schedule(ScheduleEvent::Put { service, .. }) => {
                Some(Self::Schedule(service))
            }
            _ => None,
        };
        let audited = if is_routine { None } else { Some(all.into_iter().flatten()) };
        audited.into_iter().flatten().chain(calendar)
    }
}

impl History {
    /// Returns a trail's events up to revision `last`, newest first. `limit` works as in
    /// [`History::person_events`].
    ///
    /// # Errors
    /// Same as [`History::query`], and [`HistoryError::IndexBehind`] while a legacy index lacks
    /// part of the trail.
    pub fn audit_trail_events(
        &self,
        trail: AuditTrailKey,
        last: Revision,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        check_complete(self.index().as_deref().ok_or(HistoryError::NotReady)?, trail, last)?;
        self.read_event_page(
            key::trail_prefix(trail),
            Some(key::trail_scan_start(trail, last)),
            after,
            limit,
        )
    }
}

/// Fails if the trail up to `last` would be read from a legacy index that lacks part of it.
fn check_complete(
    index: &dyn Index,
    trail: AuditTrailKey,
    last: Revision,
) -> Result<(), HistoryError> {
    let legacy = index.maintenance().and_then(|maintenance| maintenance.legacy_revision());
    let Some(legacy) = legacy else { return Ok(()) };
    let key = match trail {
        AuditTrailKey::Accesses => key::access_watermark_key(),
        _ => key::trail_watermark_key(),
    };
    let stored = index.get(&key)?.and_then(|bytes| bytes.try_into().ok());
    let pruned = PrunedPrefix::read(index)?.mark.revision;
    let revision = stored.map_or(0, u64::from_be_bytes).max(pruned);
    let requested = legacy.min(last.0);
    if revision < requested {
        return Err(HistoryError::IndexBehind { revision, requested });
    }
    Ok(())
}
