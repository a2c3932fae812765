//! Splits a merged person into the two records that they were.

use crate::events::EventKind;
use crate::model::{Day, DetailField, Link, Merge, PatientRecord, Person, PersonId};
use crate::state::{ApplyContext, BasisRecord, State};
use alloc::vec::Vec;

impl State {
    /// Gives the duplicate its own record back, with its identifiers, affiliations, consents,
    /// orders and details.
    pub fn split_merge(&mut self, duplicate: PersonId, merge: &Merge) {
        let Merge { into, duplicate: former, survivor, .. } = merge;
        let into = *into;

        self.people.update(into, |record| {
            record.extras_mut().merged_from.clone_from(&survivor.merged_from);
            for affiliation in &former.affiliations {
                let institution = affiliation.institution;
                if !survivor.affiliations.iter().any(|it| it.institution == institution) {
                    record.remove_affiliation(institution);
                }
            }
        });
        self.people.update(duplicate, |record| {
            record.status = merge.status;
            let extras = record.extras_mut();
            extras.merged_into = None;
            extras.merged_from.clone_from(&former.merged_from);
            extras.merge = None;
            former.affiliations.iter().for_each(|it| record.put_affiliation(*it));
            record.set_death(None);
        });
        for id in &former.merged_from {
            self.people.update(*id, |record| record.extras_mut().merged_into = Some(duplicate));
        }

        self.move_links(into, duplicate, &former.links);
        self.legal_bases.reassign(into, duplicate, |record| match record {
            BasisRecord::Consent(id) => former.consents.contains(id),
            BasisRecord::Order(id) => former.orders.contains(id),
            BasisRecord::Request(_) => false,
        });
        self.split_details(duplicate, merge);
    }

    /// Moves a record's identifiers and affiliations to another, which has none.
    pub fn move_identity(&mut self, from: PersonId, to: PersonId) {
        let Some(record) = self.people.record(from).cloned() else { return };
        self.move_links(from, to, &record.links().copied().collect::<Vec<_>>());

        for affiliation in record.affiliations() {
            self.people.update(from, |it| it.remove_affiliation(affiliation.institution));
            self.people.update(to, |it| it.put_affiliation(*affiliation));
        }
    }

    /// `links` has the newest token first.
    fn move_links(&mut self, from: PersonId, to: PersonId, links: &[Link]) {
        for link in links.iter().rev() {
            if self.people.remove_link(from, link) {
                self.people.link(to, *link);
            }
        }
    }

    /// Restores both records' details, except what has been removed since. A phone or e-mail
    /// address that has changed may be either patient's, so neither keeps one.
    fn split_details(&mut self, duplicate: PersonId, merge: &Merge) {
        let Some(current) = self.details.take(merge.into) else { return };
        let [own, other] = [&merge.survivor.details, &merge.duplicate.details];
        let value_at_merge = |field| own.iter().chain(other).find_map(|it| it.get(field));
        let is_outdated = |field: &DetailField| match current.get(*field) {
            None => true,
            value => DetailField::CONTACTS.contains(field) && value != value_at_merge(*field),
        };

        for (id, former) in [(merge.into, own), (duplicate, other)] {
            let mut details = former.clone().unwrap_or_default();
            details.last_used = self.moment;
            for field in DetailField::ALL.into_iter().filter(is_outdated) {
                details.set(field, None);
            }

            let is_new =
                |facility| own.iter().chain(other).all(|it| it.registration(facility).is_none());
            let mut registrations = details.registrations().to_vec();
            registrations.retain(|it| current.registration(it.facility).is_some());
            details.set_registrations(&registrations);
            for later in current.registrations() {
                if id == merge.into && is_new(later.facility) {
                    details.register(later.clone());
                }
            }
            self.details.put(id, details);
        }
    }
}

impl ApplyContext<'_> {
    /// Undoes a merge. `returned` lists those of the later records that are the duplicate's.
    pub fn undo_merge(&mut self, duplicate: PersonId, merge: &Merge, returned: &[PatientRecord]) {
        let into = merge.into;
        let bookings: Vec<_> = self.state.live_commitments_of_person(into).collect();
        let mut own = Vec::new();
        for record in merge.duplicate.records.iter().chain(returned) {
            own.push(*record);
            own.extend(self.state.dependents_of(*record, merge));
        }
        let mut records = self.state.records_of(into);
        records.extend(returned.iter().filter(|it| !records.contains(it)).collect::<Vec<_>>());

        self.end_later_authority(merge);
        for wait in &merge.duplicate.shared_waits {
            self.leave_waiting_list(into, wait.service);
        }
        let waits = self.state.waiting_entries_of(into);
        self.state.split_merge(duplicate, merge);

        for record in records {
            let is_own = own.contains(&record) && !merge.survivor.records.contains(&record);
            self.assign_record(record, into, if is_own { duplicate } else { into }, &waits);
        }
        for wait in merge.duplicate.shared_waits.iter().chain(&merge.survivor.shared_waits) {
            self.restore_waiting_entry(wait);
        }
        self.emit(None, EventKind::IdentificationUndone { person: duplicate, from: into });

        for person in [duplicate, into] {
            self.end_sessions_and_links(person);
            self.recheck_reservations_of(person, |_| true);
            self.resolve_duplicate_referrals(person);
        }
        self.review_settled_bases(bookings);
    }

    /// After a restore to an earlier time, undoes a merge as `latest` did.
    pub fn repeat_undone_merge(&mut self, duplicate: PersonId, latest: &State) {
        let Some(merge) = self.state.people.record(duplicate).and_then(Person::merge).cloned()
        else {
            return;
        };
        if self.state.people.person(duplicate).is_ok_and(|(id, _)| id == merge.into) {
            let mut own = Vec::new();
            if let Ok((id, person)) = latest.people.person(duplicate) {
                own = latest.records_of(id);
                own.extend(person.link.map(|_| PatientRecord::OwnCurp));
            }

            let mut returned = self.state.records_since(&merge);
            returned.retain(|record| own.contains(record));
            self.undo_merge(duplicate, &merge, &returned);
        }
    }

    /// Ends the consents, representations and credential that came after a merge, because either
    /// patient may have given or received them.
    fn end_later_authority(&mut self, merge: &Merge) {
        let Merge { into, duplicate, survivor, .. } = merge;
        let into = *into;

        let later = self
            .state
            .unrevoked_consents(into, |_| true)
            .into_iter()
            .filter(|id| !duplicate.consents.contains(id) && !survivor.consents.contains(id));
        self.revoke_and_keep_bookings(later.collect());
        let requests = self.state.legal_bases.consent_requests_of(into).map(|(id, _)| id);
        for id in requests.collect::<Vec<_>>() {
            self.refuse_consent_request(id);
        }

        let today = Day::from_moment(self.moment);
        for stored in self.state.people.stored_representations(into) {
            if !duplicate.representations.contains(&stored)
                && !survivor.representations.contains(&stored)
                && let Some(entry) = self.state.people.active_representation(&stored, today)
            {
                self.end_representation(entry);
            }
        }

        let credential = self.state.people.record(into).and_then(|it| it.credential);
        if credential.map(|it| it.generation) != survivor.credential.map(|it| it.generation) {
            self.revoke_credential(into);
        }
    }

    /// Ends the sessions, codes, links and calendar with which one patient may reach another's
    /// record.
    pub fn end_sessions_and_links(&mut self, person: PersonId) {
        let now = self.moment;
        for id in self.state.ids_of(person).collect::<Vec<_>>() {
            self.state.people.update(id, |record| record.extras_mut().identified = Some(now));
            self.state.sign_in_codes.erase(id);
            self.state.device_sessions.remove_of_person(id);
            self.state.codes.remove(id);
        }

        self.revoke_links_sent_to(person);
        self.end_calendar_of(person);
    }
}
