//! The values of people's fields, and the long reasons of case summaries. Those of the last
//! checkpoint are on disk, and later ones in memory.
//!
//! Where a value is differs between nodes, so it must not affect any result. A read returns the
//! value that the record's stub describes, or does not return at all.

use crate::collections::derived::Derived;
use crate::collections::persistent_map::PersistentMap;
use crate::model::{FieldsStub, PackedDetails, PersonId, ReasonStub, Sealed};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt::Debug;
use imbl::OrdMap;

/// The values in a checkpoint. It keeps that checkpoint on disk for as long as it exists.
pub trait SavedValues: Debug + Send + Sync {
    /// Reads the values of these people, each given with the hash of their [`FieldsStub`]. The
    /// result has `None` for each that cannot be read. The ledger verifies the others.
    fn read(&self, wanted: &[(PersonId, u64)]) -> Vec<Option<PackedDetails>>;

    /// Reports that a person's values are lost, and unwinds the caller.
    fn abort_read(&self, person: PersonId) -> !;

    /// As [`Self::read`], for long reasons.
    fn read_reasons(&self, wanted: &[ReasonStub]) -> Vec<Option<Sealed>>;

    /// As [`Self::abort_read`], for a long reason.
    fn abort_reason_read(&self, stub: ReasonStub) -> !;
}

#[derive(Clone, Debug, Default)]
pub(crate) struct DetailValues {
    saved: Option<Arc<dyn SavedValues>>,
    unsaved: PersistentMap<Derived<PackedDetails>>,
    /// How many summaries have each long reason.
    reason_uses: OrdMap<ReasonStub, u32>,
    unsaved_reasons: OrdMap<ReasonStub, Sealed>,
}

impl DetailValues {
    /// Returns a person's values, or unwinds if they are lost.
    pub fn read(&self, person: PersonId, stub: FieldsStub) -> PackedDetails {
        let found = self.try_read(&[(person, stub)]).pop().flatten();
        found.unwrap_or_else(|| match &self.saved {
            Some(saved) => saved.abort_read(person),
            None => unreachable!("a ledger without a checkpoint has all its values in memory"),
        })
    }

    /// Returns the values of these people, with `None` for those that are lost.
    pub fn try_read(&self, people: &[(PersonId, FieldsStub)]) -> Vec<Option<PackedDetails>> {
        let in_memory = |(person, stub): &(PersonId, FieldsStub)| match stub.present {
            0 => Some(PackedDetails::default()),
            _ => self.unsaved.get(person.key()).map(|fields| fields.0.clone()),
        };
        let mut values: Vec<_> = people.iter().map(in_memory).collect();
        let Some(saved) = &self.saved else { return values };

        let on_disk: Vec<_> = (0..people.len()).filter(|at| values[*at].is_none()).collect();
        let wanted: Vec<_> = on_disk.iter().map(|at| (people[*at].0, people[*at].1.hash)).collect();
        for (at, fields) in on_disk.into_iter().zip(saved.read(&wanted)) {
            let (person, stub) = people[at];
            values[at] = fields.filter(|fields| FieldsStub::new(person, fields) == stub);
        }
        values
    }

    pub fn put(&mut self, person: PersonId, fields: PackedDetails) {
        self.remove(person);
        if !fields.is_empty() {
            self.unsaved.insert(person.key(), Derived(fields));
        }
    }

    pub fn remove(&mut self, person: PersonId) {
        self.unsaved.remove(person.key());
    }

    /// Loads the values of people whose IDs ascend and exceed all loaded ones.
    pub fn load(&mut self, people: impl Iterator<Item = (PersonId, PackedDetails)>) {
        self.unsaved.append(people.map(|(person, fields)| (person.key(), Derived(fields))));
    }

    /// Iterates over the values in memory, with their person's key.
    pub fn unsaved(&self) -> impl Iterator<Item = (u128, &PackedDetails)> {
        self.unsaved.iter_from(0).map(|(key, fields)| (key, &fields.0))
    }

    pub const fn unsaved_count(&self) -> u64 {
        self.unsaved.len()
    }

    /// Returns a long reason, or unwinds if it is lost.
    pub fn read_reason(&self, stub: ReasonStub) -> Sealed {
        self.try_read_reasons(&[stub]).pop().flatten().unwrap_or_else(|| match &self.saved {
            Some(saved) => saved.abort_reason_read(stub),
            None => unreachable!("a ledger without a checkpoint has all its reasons in memory"),
        })
    }

    /// Returns these long reasons, with `None` for those that are lost or destroyed.
    pub fn try_read_reasons(&self, stubs: &[ReasonStub]) -> Vec<Option<Sealed>> {
        let mut values: Vec<_> =
            stubs.iter().map(|it| self.unsaved_reasons.get(it).cloned()).collect();
        let Some(saved) = &self.saved else { return values };

        let is_on_disk = |at: &usize| values[*at].is_none() && self.has_reason(stubs[*at]);
        let on_disk: Vec<_> = (0..stubs.len()).filter(is_on_disk).collect();
        let wanted: Vec<_> = on_disk.iter().map(|at| stubs[*at]).collect();
        for (at, value) in on_disk.into_iter().zip(saved.read_reasons(&wanted)) {
            values[at] = value.filter(|value| stubs[at].matches(value));
        }
        values
    }

    /// Whether a summary has this long reason.
    pub fn has_reason(&self, stub: ReasonStub) -> bool {
        self.reason_uses.contains_key(&stub)
    }

    /// Iterates over the long reasons in order, each with the number of summaries that have it.
    pub fn reason_uses(&self) -> impl Iterator<Item = (ReasonStub, u32)> {
        self.reason_uses.iter().map(|(stub, uses)| (*stub, *uses))
    }

    /// Keeps a long reason in memory until the next checkpoint, if it is one that a summary has.
    pub fn put_reason(&mut self, stub: ReasonStub, value: Sealed) {
        if self.has_reason(stub) && stub.matches(&value) {
            self.unsaved_reasons.insert(stub, value);
        }
    }

    /// Counts one more summary that has a long reason.
    pub fn retain_reason(&mut self, stub: ReasonStub) {
        *self.reason_uses.entry(stub).or_default() += 1;
    }

    /// Counts one summary fewer, and destroys the reason with the last.
    pub fn release_reason(&mut self, stub: ReasonStub) {
        if let Some(uses @ 2..) = self.reason_uses.remove(&stub) {
            self.reason_uses.insert(stub, uses - 1);
        } else {
            self.unsaved_reasons.remove(&stub);
        }
    }

    pub fn unsaved_reason_count(&self) -> usize {
        self.unsaved_reasons.len()
    }

    /// Switches to `saved`, which holds all the values of `written`, a former clone.
    pub fn adopt(&mut self, written: &Self, saved: Arc<dyn SavedValues>) {
        // A ledger from another checkpoint may have replaced the one that was cloned.
        let address = |values: &Self| values.saved.as_ref().map(|it| Arc::as_ptr(it).cast::<()>());
        if address(self) == address(written) {
            self.unsaved = self.unsaved.changed_since(&written.unsaved, |old, new| old.0 == new.0);
            for stub in written.unsaved_reasons.keys() {
                self.unsaved_reasons.remove(stub);
            }
            self.saved = Some(saved);
        }
    }
}
