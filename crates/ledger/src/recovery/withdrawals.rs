//! Withdrawals: changes such as erasures and revocations that a restore to an earlier time must not
//! undo, because undoing them would grant access again or bring back personal data.

use super::rules::Withdrawal;
use crate::ledger::Ledger;
use crate::limits::POLICIES_MAX;
use crate::model::{
    AccountId, BasisKind, CallerContext, CommitmentId, Credential, CredentialStatus, Day, Link,
    Moment, PersonId, PersonStatus, Representation, Status,
};
use crate::operations::{EndRepresentation, ErasePerson, LinkPerson, MarkDifferent, RecordDeath};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use crate::{DetailsEvent, Event, EventKind, ReadEvent, ScheduleEvent, StaffEvent};
use alloc::vec::Vec;

impl Ledger {
    /// Applies the erasure, revocation or other withdrawal in `event` again, as the next revision
    /// of a ledger that is being restored to an earlier time. `latest` is the newest state known;
    /// it supplies the data that events leave out. Returns the resulting events, which are empty
    /// if nothing changed.
    pub(crate) fn reapply_withdrawal(
        &mut self,
        event: &Event,
        latest: &Self,
        now: Moment,
    ) -> Vec<Event> {
        let moment = self.moment().max(latest.moment().min(now));
        let state = self.state_mut();
        // New events are appended to the journal of `latest`, so advance this ledger's time to
        // match, unless a wrong clock had taken `latest` beyond `now`.
        state.refresh_earliest_openings(moment);
        state.moment = moment;
        let before = state.digest();
        let revision = state.revision.next();
        let mut events = Vec::new();
        let mut context = ApplyContext {
            policy: state.legal_bases.policy_version(),
            state,
            events: &mut events,
            revision,
            moment,
            author: None,
            caller: CallerContext::NONE,
        };
        if Withdrawal::from_event(&event.kind).is_some_and(Withdrawal::is_restriction) {
            context.reapply_restriction(&event.kind, event.facility, latest.state());
        } else {
            context.reapply(event, latest.state());
        }
        if context.state.digest() == before {
            return Vec::new();
        }
        if context.events.is_empty() {
            context.emit(event.facility, event.kind.clone());
        }
        context.state.revision = revision;
        events
    }
}

impl ApplyContext<'_> {
    /// Lengthens each retention of the restored policy that is shorter than in `latest`.
    fn keep_longer_retention(&mut self, latest: &State) {
        let both = self.state.legal_bases.policy().zip(latest.legal_bases.policy());
        let Some(((_, own), (_, newest))) = both else { return };
        let [details, consents, journal] =
            core::array::from_fn(|index| own.retention()[index] < newest.retention()[index]);
        // Starting to store details saves none, unless some await their destruction.
        let has_details = own.details_days.is_some()
            || self.state.changes.grace_periods(Moment::ZERO).next().is_some();

        let mut policy = own.clone();
        if details && has_details {
            policy.details_days = newest.details_days;
        }
        if consents {
            policy.ended_consent_days = newest.ended_consent_days;
        }
        if journal {
            policy.journal_days = newest.journal_days;
        }
        if policy != *own && self.state.legal_bases.policies.len() < POLICIES_MAX {
            self.install_policy(policy);
        }
    }

    /// Applies the erasure, revocation or other withdrawal in `event` again. Rejections are
    /// ignored: they mean that the affected record does not exist in the restored state.
    fn reapply(&mut self, event: &Event, latest: &State) {
        match &event.kind {
            EventKind::PolicyPut { .. } => self.keep_longer_retention(latest),
            EventKind::PersonErased { person } => {
                // Duplicates that were merged into this person after the restore point are separate
                // records in the restored state, so erase each of them.
                for person in latest.people.ids_of(*person) {
                    self.author = event.author;
                    self.erase_despite_commitments(person, latest);
                }
            }
            EventKind::ConsentRevoked { consent, .. } => {
                let consents = &mut self.state.legal_bases.consents;
                if consents.get(consent.0).is_some_and(|found| found.revoked == Moment::ZERO) {
                    consents.update(consent.0, |found| found.revoked = event.moment);
                    self.emit(None, event.kind.clone());
                    self.on_basis_lost(BasisKind::Consent, consent.0, None);
                }
            }
            EventKind::ConsentReviewed { consent, review, .. } => {
                self.record_consent_review(*consent, *review);
            }
            EventKind::ConsentAnswered { request, consent: None, .. } => {
                self.refuse_consent_request(*request);
            }
            EventKind::OrderEnded { order, person } => {
                let is_erased = self.state.people.person(*person) == Err(Rejection::PersonErased);
                self.state.legal_bases.orders.update(order.0, |found| {
                    found.ended = event.moment;
                    if is_erased {
                        found.redact();
                    }
                });
                self.emit(None, event.kind.clone());
                self.on_basis_lost(BasisKind::JudicialOrder, order.0, None);
            }
            EventKind::TokensRevoked { of } => {
                if self.state.revocations.revoked_at(*of) < Some(event.moment) {
                    drop(self.state.revocations.revoke(*of, event.moment));
                }
            }
            EventKind::Staff(StaffEvent::AccountChanged { account, .. }) => {
                self.copy_account(*account, latest);
            }
            EventKind::Staff(
                StaffEvent::PermissionsSet { login, .. }
                | StaffEvent::PermissionEnded { login, .. },
            ) => self.copy_account(AccountId(login.principal), latest),
            EventKind::RepresentationEnded(ended) => {
                self.end_representation_of(ended);
                self.copy_link_revocations(ended.person, latest);
            }
            EventKind::Represented(new) => {
                let today = Day::from_moment(self.moment);
                let old = self.state.people.representation(new.person, new.representative, today);
                if old.is_some_and(|old| old.kind != new.kind || old.until > new.until) {
                    self.end_representation_of(new);
                }
            }
            EventKind::Care(change) => drop(self.replay_care(change, event.facility)),
            EventKind::Schedule(stopped @ ScheduleEvent::MessagesSet { commitment, .. }) => {
                if self.state.commitments.get(commitment.0).is_some() {
                    self.apply_schedule_event(stopped.clone());
                }
            }
            &EventKind::MarkedDifferent { person, other, different } => {
                self.author = event.author;
                drop(MarkDifferent { person, other, different }.apply(self));
            }
            EventKind::EnvelopeKeyPublished { .. } => self.copy_envelope_keys(event, latest),
            other => self.reapply_data_withdrawal(other, latest),
        }
    }

    fn reapply_data_withdrawal(&mut self, event: &EventKind, latest: &State) {
        match event {
            EventKind::Read(ReadEvent::CalendarPut { owner, calendar }) => {
                // Replace the calendar feed only if the restored state has one. Do not create a
                // feed, because its owner may not exist at the restore point.
                let before = self.state.digest();
                self.state.calendars.put(*owner, None);
                if self.state.digest() != before {
                    self.state.calendars.put(*owner, *calendar);
                }
            }
            EventKind::CredentialChanged { person, generation, status, until } => {
                let generation = *generation;
                let status = *status;
                let until = *until;
                self.replace_credential(*person, Credential { generation, until, status });
            }
            EventKind::PersonUnlinked { person, .. } => self.copy_identifiers(*person, latest),
            EventKind::IdentificationUndone { person, .. } => {
                self.separate_patient(*person);
                self.repeat_undone_merge(*person, latest);
            }
            EventKind::PersonDied { person, mistake: None } => {
                drop(RecordDeath { person: *person, mistake: None }.apply(self));
            }
            EventKind::PersonDied { person, mistake: Some(reason) } => {
                if let Ok((person, record)) = self.state.people.person(*person)
                    && record.has_died()
                {
                    self.undo_death(person, reason);
                }
            }
            EventKind::EnvelopeShredded { commitment, .. } => {
                self.destroy_envelope(*commitment);
            }
            EventKind::Staff(StaffEvent::OfflineDevicePut { facility, device, name: None }) => {
                self.state.offline.put_device(*facility, *device, None);
            }
            EventKind::Staff(
                change @ (StaffEvent::RegulationCentreSet { enabled: false, .. }
                | StaffEvent::OnCallPut { .. }),
            ) => _ = self.replay_staff_event(change),
            EventKind::Staff(StaffEvent::NamePut { member, name: None }) => {
                self.state.display_names.put(*member, None);
            }
            EventKind::Details(DetailsEvent::DetailsChanged { person, fields }) => {
                self.copy_link_revocations(*person, latest);
                let newest = latest.details.read(*person);
                self.state.details.update(*person, |details| {
                    for field in fields {
                        details.set(*field, newest.as_ref().and_then(|newest| newest.get(*field)));
                    }
                });
            }
            EventKind::Details(DetailsEvent::RegistrationChanged { person, facility, .. }) => {
                self.copy_registration(*person, *facility, latest);
            }
            EventKind::Details(DetailsEvent::OptOutChanged { .. }) => {
                self.state.opt_outs = latest.opt_outs.clone();
            }
            EventKind::Details(DetailsEvent::SummaryChanged { case })
                if latest.details.summary(*case).is_none() =>
            {
                self.state.details.put_summary(*case, None);
            }
            _ => {}
        }
    }

    fn copy_envelope_keys(&mut self, event: &Event, latest: &State) {
        let Some(id) = event.facility else { return };
        let Some((restored, newest)) = self.state.facility_in_both(latest, id) else { return };

        if restored.envelope_keys != newest.envelope_keys {
            let keys = newest.envelope_keys.clone();
            self.state.facilities.update(id.0.into(), |facility| facility.envelope_keys = keys);
            self.state.catalogue_revision = self.revision;
        }
    }

    /// Erases a person, even if live commitments depend on their consents or orders. Each such
    /// booking is kept if it is still live in `latest` or its patient has arrived. Other bookings,
    /// and all such holds, are released.
    fn erase_despite_commitments(&mut self, person: PersonId, latest: &State) {
        while let Err(Rejection::HasCommitments { named, .. }) =
            (ErasePerson { person }).erase(self)
        {
            for id in named {
                self.detach_basis_or_withdraw(id, latest);
            }
        }
    }

    fn detach_basis_or_withdraw(&mut self, id: CommitmentId, latest: &State) {
        let Some(commitment) =
            self.state.commitments.get(id.0).filter(|found| found.status.is_live())
        else {
            return;
        };
        let status = commitment.status;
        let basis = self.basis_for_kept_booking(commitment.basis());
        self.set_basis(id, Some(basis));
        let was_kept = latest.commitments.get(id.0).is_some_and(|found| found.status.is_live());
        if status == Status::Held || (status == Status::Booked && !was_kept) {
            self.withdraw_group(id);
        }
    }

    /// Replaces a staff account with its version in `latest`, so that no earlier invitation link,
    /// password or session works again.
    fn copy_account(&mut self, id: AccountId, latest: &State) {
        match (self.state.accounts.get(id), latest.accounts.get(id)) {
            (Some(_), Some(newest)) => self.state.accounts.insert(id, newest.clone()),
            (Some(account), None) if !account.revoked => {
                self.revoke_account(id);
            }
            _ => {}
        }
    }

    fn end_representation_of(&mut self, pair: &Representation) {
        let person = pair.person;
        let representative = pair.representative;
        drop(EndRepresentation { person, representative }.apply(self));
    }

    /// Replaces a person's credential with a later one, and updates the revocation list.
    fn replace_credential(&mut self, person: PersonId, next: Credential) {
        let Ok((id, record)) = self.state.people.person(person) else { return };
        let current = record.credential;
        let is_later = current.is_none_or(|current| current.generation <= next.generation);
        if id != person || record.status != PersonStatus::Registered || !is_later {
            return;
        }
        let today = Day::from_moment(self.moment);
        for card in current.into_iter().chain([next]).filter(|card| today < card.until) {
            if card.generation == next.generation && next.status == CredentialStatus::Active {
                self.state.people.remove_revocation(id, card.generation, card.until);
            } else {
                self.state.people.add_revocation(id, card.generation, card.until);
            }
        }
        self.put_credential(id, next);
    }

    /// Makes a person's identifier tokens match those in `latest`. It removes the unlinked tokens
    /// and also adds the new ones, because after a key rotation the person would otherwise have no
    /// token.
    fn copy_identifiers(&mut self, person: PersonId, latest: &State) {
        let (Ok((id, record)), Ok((newest_id, newest))) =
            (self.state.people.person(person), latest.people.person(person))
        else {
            return;
        };
        // If a merge happened after the restore point, do not add the new tokens: some of them
        // belong to the other merged record.
        let was_merged = id != newest_id || record.merged_from() != newest.merged_from();
        let is_removed = |link: &&Link| !newest.links().any(|kept| kept == *link);
        let removed: Vec<Link> = record.links().filter(is_removed).copied().collect();
        for link in removed {
            self.state.people.remove_link(id, &link);
            self.emit(None, EventKind::PersonUnlinked { person: id, version: link.version.get() });
        }
        if !was_merged {
            for link in newest.links() {
                if self.state.people.find(link).is_none() {
                    drop(LinkPerson::new(id, *link).apply(self));
                }
            }
        }
    }
}
