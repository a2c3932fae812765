//! Queries about merges that can be undone, and changes of identity that await confirmation.

use crate::ledger::Ledger;
use crate::model::{
    Author, FacilityId, IdentityChange, IdentityProposal, Merge, Moment, PatientRecord, Person,
    PersonId,
};
use crate::rejection::Rejection;
use alloc::vec::Vec;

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
        let newest = self.state().people.merges.iter().rev();
        newest
            .take_while(move |(deadline, ..)| now < *deadline)
            .filter(move |(.., at)| at.is_some_and(|at| self.surviving_facility(at) == facility))
            .map(|(_, duplicate, _)| *duplicate)
    }

    /// Iterates over the open proposals of the facilities that match, newest first.
    pub fn identity_proposals(
        &self,
        now: Moment,
        matches: impl Fn(FacilityId) -> bool,
    ) -> impl Iterator<Item = (PersonId, &IdentityProposal)> {
        let people = &self.state().people;
        let newest = people.proposals.iter().rev();
        newest
            .take_while(move |(expires, ..)| now < *expires)
            .filter(move |(.., at)| at.is_some_and(|at| matches(self.surviving_facility(at))))
            .filter_map(|(_, id, _)| Some((*id, people.record(*id).and_then(Person::proposal)?)))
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
