//! An index of the records that have a merge or a proposed change of identity.

use crate::model::{FacilityId, Moment, PersonId};
use core::num::NonZeroU128;
use imbl::OrdSet;

/// A record's merge or proposal: its deadline, the record, and the facility that made it.
pub(super) type Pending = (Moment, PersonId, Option<FacilityId>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PendingIndex {
    by_deadline: OrdSet<Pending>,
    by_facility: OrdSet<(FacilityId, Moment, PersonId)>,
}

impl PendingIndex {
    /// Returns the entry with the earliest deadline.
    pub fn oldest(&self) -> Option<&Pending> {
        self.by_deadline.get_min()
    }

    /// Iterates over a facility's entries whose deadline is after `now`.
    pub fn open_at(
        &self,
        facility: FacilityId,
        now: Moment,
    ) -> impl Iterator<Item = (Moment, PersonId)> {
        self.by_facility
            .range((facility, now, PersonId(NonZeroU128::MIN))..)
            .take_while(move |(other, ..)| *other == facility)
            .map(|(_, deadline, person)| (*deadline, *person))
            .filter(move |(deadline, _)| now < *deadline)
    }

    pub(super) fn remove(&mut self, entry @ (deadline, person, facility): Pending) {
        self.by_deadline.remove(&entry);
        if let Some(facility) = facility {
            self.by_facility.remove(&(facility, deadline, person));
        }
    }
}

impl Extend<Pending> for PendingIndex {
    fn extend<I: IntoIterator<Item = Pending>>(&mut self, entries: I) {
        for entry @ (deadline, person, facility) in entries {
            self.by_deadline.insert(entry);
            self.by_facility.extend(facility.map(|facility| (facility, deadline, person)));
        }
    }
}
