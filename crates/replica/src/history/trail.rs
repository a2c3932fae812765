//! What an auditor follows: a member of staff, a facility, or permissions that were withdrawn.
//!
//! An index that an older program wrote to has no trails for that time. It stays in use, and they
//! are filled in beside the other work.

use super::follower::{placed, value_of};
use super::stump::Stump;
use super::{EventPage, History, HistoryError, HistoryToken, key};
use crate::codec::decode_events;
use ledger::model::{AgendaId, Author, FacilityId, Revision, Role, ServiceId};
use ledger::{Event, Happening, Scheduled};
use store::index::{Change, Index};
use store::journal::JournalReader;

/// A sequence of events that auditors or calendars follow. The auditors' trails omit reports of
/// beds and slots that open: those are most of the journal, and concern no person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trail {
    /// What a member of staff did or saw. What citizens do is found under the person.
    Author(Author),
    /// What happened at a facility, and what its staff did or saw.
    Facility(FacilityId),
    /// Permissions that were withdrawn.
    Withdrawals,
    /// An agenda's shapes, closures and reopenings. An index has this trail and the next only for
    /// the events that a program with calendar sequence numbers added to it.
    Agenda(AgendaId),
    /// The publications of a service's schedule.
    Schedule(ServiceId),
}

impl Trail {
    /// Those that an event is in.
    pub(super) fn of(event: &Event) -> impl Iterator<Item = Self> {
        let is_routine = matches!(
            event.happening,
            Happening::BedsChanged { .. }
                | Happening::Returned { .. }
                | Happening::AgendaPublished { .. }
                | Happening::Scheduled(Scheduled::Rolled { .. })
        );
        let all = [
            event.author.filter(|author| author.role != Role::Citizen).map(Self::Author),
            event.facility.map(Self::Facility),
            event.office.0.filter(|office| Some(*office) != event.facility).map(Self::Facility),
            matches!(event.happening, Happening::ConsentRevoked { .. })
                .then_some(Self::Withdrawals),
        ];
        let calendar = match event.happening {
            Happening::AgendaPublished { agenda, .. }
            | Happening::SlotsBlocked { agenda, .. }
            | Happening::Scheduled(Scheduled::SlotsDropped { agenda, .. }) => {
                Some(Self::Agenda(agenda))
            }
            Happening::Scheduled(Scheduled::Put { service, .. }) => Some(Self::Schedule(service)),
            _ => None,
        };
        all.into_iter().flatten().filter(move |_| !is_routine).chain(calendar)
    }
}

impl History {
    /// The events of a trail up to revision `last`, newest first. Bounds as in [`History::seen`].
    ///
    /// # Errors
    /// As [`History::query`]; [`HistoryError::Behind`] while trails are filled in up to `last`.
    pub fn trail(
        &self,
        trail: Trail,
        last: Revision,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        let wanted = self.revision()?.min(last).0;
        let revision = complete(self.index().as_deref().ok_or(HistoryError::NotReady)?)?;
        if revision < wanted {
            return Err(HistoryError::Behind { revision, wanted });
        }
        self.events(key::of_trail(trail), Some(key::trail_through(trail, last)), &[], after, limit)
    }
}

/// The revision up to which the trails of an index are complete.
pub(super) fn complete(index: &dyn Index) -> Result<u64, HistoryError> {
    let noted = index.value(&key::trailed())?.and_then(|bytes| bytes.try_into().ok());
    Ok(noted.map_or(0, u64::from_be_bytes).max(Stump::read(index)?.mark.revision))
}

/// Notes that they are complete up to this revision.
pub(super) fn note(revision: u64) -> Change {
    Change::Put { key: key::trailed(), value: revision.to_be_bytes().to_vec() }
}

/// Fills in about so many events that the index has without their trails; says how many it did.
pub(super) fn fill_in(
    index: &dyn Index,
    journal: &JournalReader,
    most: usize,
) -> Result<usize, HistoryError> {
    let (mark, mut through) = (index.mark()?, complete(index)?);
    if through >= mark.revision.min(journal.end().revision) {
        return Ok(0);
    }
    let (mut changes, mut count) = (Vec::new(), 0);
    for batch in journal.read_from(through + 1) {
        let batch = batch?;
        let events = decode_events(&batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision: batch.first, source })?;
        for (event, place) in placed(&events) {
            let keys = Trail::of(event).map(|trail| key::trail(trail, event.revision, place));
            changes.extend(keys.map(|key| Change::Put { key, value: value_of(event) }));
        }
        (through, count) = (batch.last, count + events.len() + 1);
        if through >= mark.revision || count >= most {
            break;
        }
    }
    changes.push(note(through));
    index.apply_batch(&changes, mark)?;
    Ok(count)
}
