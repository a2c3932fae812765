//! Separates a patient from the person as whom they were wrongly identified.

use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::model::{
    Action, Attachment, AttachmentParent, BasisKind, Case, CaseSummary, CommitmentId, DeathEffects,
    DetailField, EndedBooking, Identification, PersonId, PersonStatus, Status,
};
use crate::state::{ApplyContext, BasisRecord, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Gives a patient their own record back. Returns the person and the identification. If the
    /// person is recorded as dead, both are afterwards.
    pub fn split_record(&mut self, patient: PersonId) -> Option<(PersonId, Identification)> {
        let identification = self.people.record(patient)?.identification()?.clone();
        let (person, record) = self.people.person(patient).ok()?;
        let died = record.death_time();

        self.people.update(person, |it| it.extras_mut().merged_from.retain(|id| *id != patient));
        self.people.update(patient, |record| {
            record.status = PersonStatus::Unidentified;
            record.extras_mut().merged_into = None;
            record.extras_mut().identification = None;
            record.set_death(died);
        });
        for link in &identification.links {
            if self.people.remove_link(person, link) {
                self.people.link(patient, *link);
            }
        }
        self.legal_bases.reassign(person, patient, |record| match record {
            BasisRecord::Consent(id) => identification.consents.contains(id),
            BasisRecord::Order(id) => identification.orders.contains(id),
            BasisRecord::Request(_) => false,
        });

        self.return_referrals(person, patient, &identification);
        self.split_death_effects(person, patient, &identification);
        Some((person, identification))
    }

    /// Returns a patient's referrals to them, with their files and the summaries of their cases.
    fn return_referrals(&mut self, person: PersonId, patient: PersonId, note: &Identification) {
        for &referral in &note.referrals {
            if let Some(age) = note.stated_age {
                self.replace_casualty_age(referral, age);
            }
            if self.referrals.find(referral).is_ok() {
                self.update_referral(referral, |record| record.person = Some(patient));
            }
            for (id, file) in self.attachments_to(person, AttachmentParent::ToReferral { referral })
            {
                self.care_mut().attachments.put(id, Some(Attachment { person: patient, ..file }));
            }
        }

        let cases: Vec<Case> =
            self.ids_of(person).flat_map(|id| self.details.cases_of(id)).collect();
        for case in cases {
            if self.patient_of_case(case) == Ok(Some(patient)) {
                let summary = self
                    .details
                    .summary(case)
                    .cloned()
                    .map(|it| CaseSummary { person: Some(patient), ..it });
                self.details.put_summary(case, summary);
            }
        }
    }

    /// Moves the patient's share of what the person's death ended to the patient's record.
    fn split_death_effects(&mut self, person: PersonId, patient: PersonId, note: &Identification) {
        for id in self.ids_of(person).collect::<Vec<_>>() {
            let Some(mut rest) = self.death_effects(id).cloned() else { continue };
            let mut own = self.death_effects(patient).cloned().unwrap_or_default();

            own.referrals
                .extend(rest.referrals.extract_if(.., |it| note.referrals.contains(&it.id)));
            let is_own = |ended: &mut EndedBooking| {
                own.referrals.iter().any(|it| it.commitment == Some(ended.group))
                    || self.find_commitment(ended.group).is_ok_and(|it| it.person == Some(patient))
            };
            own.bookings.extend(rest.bookings.extract_if(.., is_own));
            own.waiting.extend(rest.waiting.extract_if(.., |it| it.entry.person == patient));
            own.lines.extend(rest.lines.extract_if(.., |ended| {
                self.care.lines.get(ended.id).is_some_and(|line| line.person == patient)
            }));

            for (id, effects) in [(id, rest), (patient, own)] {
                let effects = (effects != DeathEffects::default()).then(|| Arc::new(effects));
                self.people.update(id, |record| record.extras_mut().death_effects = effects);
            }
        }
    }
}

impl ApplyContext<'_> {
    /// Undoes a patient's identification, if they have one. It undoes no death.
    pub fn separate_patient(&mut self, patient: PersonId) {
        let Some((person, identification)) = self.state.split_record(patient) else { return };
        self.emit(None, EventKind::IdentificationUndone { person: patient, from: person });

        // The details may have been encrypted for the person since, so they cannot move back.
        self.remove_details(person, &identification.fields);
        // Messages about either of them may have gone to the other's contacts.
        self.revoke_links_about(patient);
        self.revoke_links_about(person);

        self.review_bases(self.state.live_commitments_of_person(patient).collect());
        // The patient loses the person's coverage, and the person loses the patient's consents.
        self.recheck_reservations_of(patient, |_| true);
        self.recheck_reservations_of(person, |reservation| reservation.basis.is_some());
        for id in identification.consents {
            self.on_basis_lost(BasisKind::Consent, id.0, None);
        }
        for id in identification.orders {
            self.on_basis_lost(BasisKind::JudicialOrder, id.0, None);
        }
        self.resolve_duplicate_referrals(patient);
        self.resolve_duplicate_referrals(person);
    }

    /// As [`Self::review_bases`], but a booking that awaits its patient's decision still does.
    pub fn review_settled_bases(&mut self, mut ids: Vec<CommitmentId>) {
        ids.retain(|id| self.state.live_commitment(*id).is_some_and(|it| !it.is_undecided()));
        self.review_bases(ids);
    }

    /// Reviews a patient's bookings after a change of identity has changed who covers them.
    pub fn review_bases_of_patient(&mut self, patient: PersonId) {
        self.review_settled_bases(self.state.live_commitments_of_person(patient).collect());
    }

    /// Keeps the bookings that relied on another person's coverage or consent, and releases such
    /// holds.
    fn review_bases(&mut self, mut ids: Vec<CommitmentId>) {
        ids.sort_unstable();
        for id in ids {
            let Some(commitment) = self.state.live_commitment(id) else { continue };
            let is_held = commitment.status == Status::Held;
            let kept = self.basis_for_kept_booking(commitment.basis());
            match self.legal_basis_for(id, if is_held { Action::Book } else { Action::Receive }) {
                Ok(basis) => self.set_basis(id, basis),
                Err(_) if is_held => {
                    self.withdraw_group(id);
                }
                Err(_) => self.set_basis(id, Some(kept)),
            }
        }
    }

    /// Destroys those of these details that a person has.
    pub fn remove_details(&mut self, person: PersonId, fields: &[DetailField]) {
        let Some(details) = self.state.details.get(person) else { return };
        let fields: Vec<_> = fields.iter().copied().filter(|it| details.has(*it)).collect();
        if fields.is_empty() {
            return;
        }

        self.clear_details(person, &fields);
        self.state.details.touch(Some(person), self.moment);
        self.emit(None, EventKind::Details(DetailsEvent::DetailsChanged { person, fields }));
    }
}
