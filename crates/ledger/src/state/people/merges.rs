//! Remembers each merge for a while, and says what undoing it involves.

use crate::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::model::{
    CommitmentId, EndedWait, FacilityId, Feature, FormerRecord, Merge, Moment, PatientRecord,
    Person, PersonId,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns a duplicate's merge, if it can be undone now.
    ///
    /// # Errors
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::MergeFinal`],
    /// [`Rejection::LaterMerge`], [`Rejection::PersonDied`].
    pub fn undoable_merge(&self, duplicate: PersonId, now: Moment) -> Result<&Merge, Rejection> {
        let (current, person) = self.people.person(duplicate)?;
        let merge = self.people.record(duplicate).and_then(Person::merge);
        let merge = merge.filter(|it| now < it.deadline()).ok_or(Rejection::MergeFinal)?;

        let merged = merge.duplicate.merged_from.len() + merge.survivor.merged_from.len() + 1;
        if current != merge.into || person.merged_from().len() != merged {
            return Err(Rejection::LaterMerge);
        }
        // After a key rotation, nothing says which new token is the duplicate's identifier.
        let [own, others] = [&merge.duplicate.links, &merge.survivor.links];
        if !own.is_empty() && !person.links().all(|it| own.contains(it) || others.contains(it)) {
            return Err(Rejection::MergeFinal);
        }
        // Nothing says which of the two has died.
        if person.has_died() {
            return Err(Rejection::PersonDied);
        }
        Ok(merge)
    }

    /// Returns what came after a merge, and must be assigned to one of its records. It leaves out
    /// what follows another record, such as a referral's booking.
    pub fn records_since(&self, merge: &Merge) -> Vec<PatientRecord> {
        let all = self.records_of(merge.into);
        let dependents: Vec<_> = all.iter().flat_map(|it| self.dependents_of(*it, merge)).collect();
        let is_earlier = |record: &PatientRecord| {
            merge.duplicate.records.contains(record) || merge.survivor.records.contains(record)
        };

        let mut later: Vec<_> =
            all.into_iter().filter(|it| !is_earlier(it) && !dependents.contains(it)).collect();
        let had_none = merge.duplicate.links.is_empty() && merge.survivor.links.is_empty();
        if had_none && self.people.record(merge.into).is_some_and(|it| it.link.is_some()) {
            later.push(PatientRecord::OwnCurp);
        }
        later
    }

    /// Returns the bookings and requests that belong to the same patient as `record`.
    pub(super) fn dependents_of(&self, record: PatientRecord, merge: &Merge) -> Vec<PatientRecord> {
        let group = |id: CommitmentId| {
            self.commitments.get(id.0).into_iter().flat_map(move |it| it.group_ids(id))
        };
        let mut request = None;
        let bookings: Vec<CommitmentId> = match record {
            PatientRecord::OwnBooking { commitment } => {
                group(commitment).filter(|id| *id > commitment).collect()
            }
            PatientRecord::OwnReferral { referral } => {
                let live = self.live_commitments_of_person(merge.into);
                let referral_of = |id: &CommitmentId| self.commitments.get(id.0)?.referral();
                live.filter(|id| referral_of(id) == Some(referral)).collect()
            }
            PatientRecord::OwnWait { service } => {
                let entries = self.waiting_entries_of(merge.into).into_iter();
                entries.filter(|(id, _)| *id == service).filter_map(|(_, it)| it.hold).collect()
            }
            PatientRecord::OwnStudy { study } => {
                let study = self.care.studies.get(study);
                request = study.and_then(|it| it.result);
                study.into_iter().flat_map(|it| [it.booking, it.visit]).flat_map(group).collect()
            }
            _ => Vec::new(),
        };

        let bookings = bookings.into_iter().filter(|id| *id >= merge.next_commitment);
        bookings
            .map(|commitment| PatientRecord::OwnBooking { commitment })
            .chain(request.map(|request| PatientRecord::OwnRequest { request }))
            .collect()
    }

    /// Returns all current care of a person, in a fixed order.
    pub(super) fn records_of(&self, person: PersonId) -> Vec<PatientRecord> {
        use PatientRecord::{
            OwnBooking, OwnDocument, OwnLine, OwnReferral, OwnRequest, OwnStudy, OwnWait,
        };

        let ids = || self.ids_of(person);
        let bookings = self.live_commitments_of_person(person);
        let referrals = self.referrals.open_referrals_of(person);
        let waits = self.waiting_entries_of(person).into_iter();
        let studies = self.care.studies.of_person(ids()).into_iter();
        let lines = self.care.lines.of_person(ids()).into_iter();
        let documents = self.care.documents.of_person(ids()).into_iter();
        let requests = self.care.requests.of_person(ids()).into_iter();

        let mut all: Vec<_> = bookings.map(|commitment| OwnBooking { commitment }).collect();
        all.extend(referrals.map(|(referral, _)| OwnReferral { referral }));
        all.extend(waits.map(|(service, _)| OwnWait { service }));
        all.extend(studies.map(|(study, _)| OwnStudy { study }));
        all.extend(lines.map(|(line, _)| OwnLine { line }));
        all.extend(documents.map(|(document, _)| OwnDocument { document }));
        all.extend(requests.map(|(request, _)| OwnRequest { request }));
        all.sort_unstable();
        all
    }

    /// Removes a facility's copy from what a person's merges remember.
    pub(super) fn forget_merged_copies(&mut self, person: PersonId, facility: FacilityId) {
        let has_merge = |id: &PersonId| self.people.record(*id).and_then(Person::merge).is_some();
        for id in self.ids_of(person).filter(has_merge).collect::<Vec<_>>() {
            self.people.update(id, |record| {
                let Some(merge) = &mut record.extras_mut().merge else { return };
                let Merge { duplicate, survivor, .. } = Arc::make_mut(merge);
                for details in duplicate.details.iter_mut().chain(&mut survivor.details) {
                    details.unregister(facility);
                }
            });
        }
    }

    /// Forgets the merges that have become final.
    pub fn evict_final_merges(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let oldest = self.people.merges.oldest();
            let Some(&(_, id, _)) = oldest.filter(|(deadline, ..)| *deadline <= self.moment) else {
                return;
            };
            self.people.update(id, |record| record.extras_mut().merge = None);
        }
    }

    fn former_record(&self, id: PersonId, other: PersonId) -> Option<FormerRecord> {
        let record = self.people.record(id)?;
        let others = self.waiting_entries_of(other);
        let shared = self
            .waiting_entries_of(id)
            .into_iter()
            .filter(|(service, _)| others.iter().any(|(other, _)| other == service));
        Some(FormerRecord {
            merged_from: record.merged_from().to_vec(),
            links: record.links().copied().collect(),
            affiliations: record.affiliations().copied().collect(),
            credential: record.credential,
            details: self.details.read(id),
            consents: self.legal_bases.consents_of(id).map(|(id, _)| id).collect(),
            orders: self.legal_bases.orders_of(id).map(|(id, _)| id).collect(),
            representations: self.people.stored_representations(id),
            records: self.records_of(id),
            shared_waits: shared.map(|(service, entry)| EndedWait { service, entry }).collect(),
        })
    }
}

impl ApplyContext<'_> {
    /// Describes a merge that is about to happen, if the cluster can undo it.
    pub fn describe_merge(&self, duplicate: PersonId, into: PersonId) -> Option<Merge> {
        let state = &*self.state;
        if !state.level.supports(Feature::RecordRepair) {
            return None;
        }

        Some(Merge {
            into,
            time: self.moment,
            facility: self.caller.facility,
            status: state.people.record(duplicate)?.status,
            duplicate: state.former_record(duplicate, into)?,
            survivor: state.former_record(into, duplicate)?,
            next_commitment: CommitmentId(state.next_commitment),
        })
    }
}
