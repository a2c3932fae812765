//! Queries about merges that can be undone, and changes of identity that await confirmation.

use crate::ledger::Ledger;
use crate::model::{
    Author, FacilityId, IdentityChange, IdentityProposal, Merge, Moment, PatientRecord, Person,
    PersonId,
};
use crate::rejection::Rejection;
use alloc::collections::BTreeSet;
use alloc::vec::{IntoIter, Vec};

impl Ledger {
    /// Returns the merge of the duplicate with this ID, if it is remembered.
    #[must_use]
    pub fn merge_of(&self, duplicate: PersonId) -> Option<&Merge> {
        self.state().people.record(duplicate)?.merge()
    }

    /// Returns a duplicate's merge, with the later records that undoing it must assign.
    ///
    /// # Errors
    /// Why the merge cannot be undone now.
    pub fn undoable_merge(
        &self,
        duplicate: PersonId,
        now: Moment,
    ) -> Result<(&Merge, Vec<PatientRecord>), Rejection> {
        let merge = self.state().undoable_merge(duplicate, now)?;
        Ok((merge, self.state().records_since(merge)))
    }

    /// Iterates over the duplicates that a facility has merged and that are not final, newest
    /// first.
    pub fn recent_merges(
        &self,
        facility: FacilityId,
        now: Moment,
    ) -> impl Iterator<Item = PersonId> {
        let ids = self.facility_and_duplicates(facility).into_iter();
        newest_first(ids.flat_map(|id| self.state().people.merges.open_at(id, now)))
    }

    /// Iterates over the open proposals of these facilities, newest first.
    pub fn identity_proposals(
        &self,
        now: Moment,
        facilities: impl Iterator<Item = FacilityId>,
    ) -> impl Iterator<Item = (PersonId, &IdentityProposal)> {
        let people = &self.state().people;
        let ids = facilities.flat_map(|id| self.facility_and_duplicates(id));
        newest_first(ids.flat_map(|id| people.proposals.open_at(id, now)))
            .filter_map(|id| Some((id, people.record(id).and_then(Person::proposal)?)))
    }

    /// Whether staff have said that two similar patients are two people.
    #[must_use]
    pub fn are_marked_different(&self, one: PersonId, other: PersonId) -> bool {
        self.state().are_marked_different(one, other)
    }

    /// Whether a staff member who is independent of `author` has proposed this change, so that
    /// their request would confirm it.
    #[must_use]
    pub fn confirms_identity_change(
        &self,
        person: PersonId,
        change: IdentityChange,
        author: Author,
        now: Moment,
    ) -> bool {
        self.state().confirms_identity_change(person, change, author, now)
    }
}

fn newest_first(entries: impl Iterator<Item = (Moment, PersonId)>) -> IntoIter<PersonId> {
    let sorted: BTreeSet<_> = entries.collect();
    sorted.into_iter().rev().map(|(_, person)| person).collect::<Vec<_>>().into_iter()
}
