//! Revokes the links and pickup codes that were sent about a patient. The gateway signs them
//! together with the time of the last revocation, so a later revocation invalidates them all.

use crate::model::{Day, DetailField, Feature, Moment, PersonId, PrescriptionLine, Representation};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Returns when a patient's links were last revoked. A representation that expires revokes them
    /// too, although no command records that.
    pub fn links_revoked(&self, patient: PersonId, now: Moment) -> Option<Moment> {
        if !self.level.supports(Feature::LinkRevocation) {
            return None;
        }
        let records = self.ids_of(patient).filter_map(|id| self.people.record(id));
        let times = records.flat_map(|record| {
            let recorded = record.extras.as_ref().and_then(|extras| extras.links_revoked);
            let ends = record.representatives().iter().map(|entry| entry.until.start());
            ends.filter(|end| *end <= now).chain(recorded)
        });
        times.max()
    }

    /// Returns when a line's pickup code was last revoked.
    pub fn pickup_code_revoked(&self, line: &PrescriptionLine, now: Moment) -> Option<Moment> {
        let was_revoked = line.audience.is_some_and(|audience| audience.revoked.is_some());
        self.links_revoked(line.person, now).filter(|at| was_revoked || *at >= line.entered)
    }

    /// Records a revocation, unless a later one is recorded.
    pub fn record_link_revocation(&mut self, patient: PersonId, at: Moment) {
        self.people.update(patient, |record| {
            let revoked = &mut record.extras_mut().links_revoked;
            *revoked = Some(at).max(*revoked);
        });
    }
}

impl ApplyContext<'_> {
    /// Revokes the links about a patient.
    pub fn revoke_links_about(&mut self, patient: PersonId) {
        if self.state.level.supports(Feature::LinkRevocation) {
            self.state.record_link_revocation(patient, self.moment);
        }
    }

    /// Revokes the links about the patients whom a person represents.
    pub fn revoke_links_of_representative(&mut self, representative: PersonId) {
        for patient in self.patients_represented_by(representative) {
            self.revoke_links_about(patient);
        }
    }

    /// Revokes all links that may have gone to a person's phone or e-mail address.
    pub fn revoke_links_sent_to(&mut self, person: PersonId) {
        self.revoke_links_about(person);
        self.revoke_links_of_representative(person);
    }

    /// Before a merge, revokes the links of a phone or address that the merge discards.
    pub fn revoke_links_before_merge(&mut self, duplicate: PersonId, into: PersonId) {
        let has = |id, field| self.state.details.get(id).is_some_and(|it| it.has(field));
        if DetailField::CONTACTS.into_iter().any(|field| has(duplicate, field) && has(into, field))
        {
            self.revoke_links_sent_to(duplicate);
        }
    }

    /// After a restore to an earlier time, repeats the later revocations of the links that may have
    /// gone to a person.
    pub fn copy_link_revocations(&mut self, person: PersonId, latest: &State) {
        for patient in self.patients_represented_by(person).into_iter().chain([person]) {
            if let Some(at) = latest.links_revoked(patient, self.moment) {
                self.state.record_link_revocation(patient, at);
            }
        }
    }

    /// Removes a person's representations, except those in force that match `keep`. The links of an
    /// expired one stay revoked.
    pub fn retain_representations(&mut self, id: PersonId, keep: impl Fn(&Representation) -> bool) {
        let today = Day::from_moment(self.moment);
        for removed in self.state.people.retain_representations(id, today, keep) {
            if removed.until <= today && self.state.level.supports(Feature::LinkRevocation) {
                self.state.record_link_revocation(removed.person, removed.until.start());
            }
        }
    }

    fn patients_represented_by(&self, representative: PersonId) -> Vec<PersonId> {
        let today = Day::from_moment(self.moment);
        let represented = self.state.people.people_represented_by(representative, today);
        represented.map(|entry| entry.person).collect()
    }
}
