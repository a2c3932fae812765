//! Who may grant authority over a person's record, and what ends with the source of that authority.

use crate::limits::IDENTITY_PROPOSAL_SECONDS;
use crate::model::{
    Author, BasisKind, CalendarOwner, Consent, ConsentId, ConsentProxy, Day, DetailField,
    Disposition, Feature, IdentityChange, IdentityProposal, Moment, Person, PersonId, PersonStatus,
    Representation, RepresentationKind, Role,
};
use crate::state::{ApplyContext, State};
use crate::{EventKind, ReadEvent};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Whether this representative gave a consent.
    pub fn was_given_by(&self, consent: &Consent, representative: PersonId) -> bool {
        let proxy = consent.proxy.as_ref();
        proxy.is_some_and(|proxy| self.is_same_person(proxy.representative, representative))
    }

    /// Whether a staff member who is independent of `author` has proposed this change.
    pub fn confirms_identity_change(
        &self,
        person: PersonId,
        change: IdentityChange,
        author: Author,
        now: Moment,
    ) -> bool {
        self.people.record(person).and_then(Person::proposal).is_some_and(|first| {
            first.change == change
                && now < first.expires
                && !self.may_be_same_person(first.author, author)
        })
    }

    pub(super) fn unrevoked_consents(
        &self,
        person: PersonId,
        matches: impl Fn(&Consent) -> bool,
    ) -> Vec<ConsentId> {
        let all = self.legal_bases.consents_of(person);
        let found = all.filter(|(_, consent)| consent.revoked == Moment::ZERO && matches(consent));
        found.map(|(id, _)| id).collect()
    }
}

impl ApplyContext<'_> {
    /// Returns whether a change of identity may proceed: an operator requests it, or an independent
    /// staff member has proposed it. Otherwise it becomes the caller's proposal.
    pub fn confirm_or_propose(&mut self, person: PersonId, change: IdentityChange) -> bool {
        let Some(author) = self.author.filter(|it| it.role != Role::Operator) else { return true };
        if self.state.confirms_identity_change(person, change, author, self.moment)
            || !self.state.level.supports(Feature::WitnessedAuthority)
        {
            return true;
        }

        let expires = self.moment.plus_seconds(IDENTITY_PROPOSAL_SECONDS);
        let is_listed = self.state.level.supports(Feature::RecordRepair);
        let facility = self.caller.facility.filter(|_| is_listed);
        let proposal = Arc::new(IdentityProposal { change, author, expires, facility });
        self.state.people.update(person, |record| record.extras_mut().proposal = Some(proposal));
        self.emit(None, EventKind::IdentityChangeProposed { person });
        false
    }

    /// Returns the representation under which the caller acts for another person.
    pub fn caller_representation(&self) -> Option<Representation> {
        let representative = self.caller.representative?;
        let today = Day::from_moment(self.moment);
        self.state.people.representation(self.caller.person?, representative, today)
    }

    /// Describes the caller for a consent that they give as a representative.
    pub fn consent_proxy(&self) -> Option<Arc<ConsentProxy>> {
        if !self.state.level.supports(Feature::WitnessedAuthority) {
            return None;
        }

        self.caller_representation().map(|entry| {
            let sole_witness = entry.sole_witness();
            Arc::new(ConsentProxy { representative: entry.representative, sole_witness })
        })
    }

    /// Gives their whole scope to the consents of a representative who is now confirmed.
    pub fn confirm_consents_of(&mut self, entry: &Representation) {
        let representative = entry.representative;
        let is_theirs = |consent: &Consent| self.state.was_given_by(consent, representative);
        for id in self.state.unrevoked_consents(entry.person, is_theirs) {
            let proxy = Arc::new(ConsentProxy { representative, sole_witness: None });
            self.state.legal_bases.consents.update(id.0, |consent| consent.proxy = Some(proxy));
        }
    }

    /// Revokes the consents that a representative gave and that would last beyond `end`.
    pub fn revoke_consents_beyond(&mut self, entry: &Representation, end: Moment) {
        let consents = self.state.unrevoked_consents(entry.person, |consent| {
            consent.scope.until > end && self.state.was_given_by(consent, entry.representative)
        });
        self.revoke_and_keep_bookings(consents);
    }

    /// Revokes consents that lost their source. The patient did not object, so their bookings stay.
    pub(super) fn revoke_and_keep_bookings(&mut self, consents: Vec<ConsentId>) {
        for id in consents {
            self.revoke_consent(id);
            self.on_basis_lost(BasisKind::Consent, id.0, Some(Disposition::Keep));
        }
    }

    /// Ends a representation, with the representative's consents, links and sessions.
    pub fn end_representation(&mut self, ended: Representation) {
        self.revoke_consents_beyond(&ended, self.moment);
        self.retain_representations(ended.person, |other| {
            other.person != ended.person || other.representative != ended.representative
        });
        self.revoke_links_about(ended.person);
        self.state.device_sessions.remove_matching(ended.person, |session| {
            session.grant.phone.is_some_and(|phone| phone.owner == Some(ended.representative))
        });
        self.emit(None, EventKind::RepresentationEnded(ended));
    }

    /// Whether the authorities over a record end when it is merged or gets a CURP.
    pub fn has_provisional_authority(&self, person: PersonId) -> bool {
        self.state.level.supports(Feature::WitnessedAuthority)
            && self.state.people.record(person).is_some_and(|it| it.status.is_provisional())
    }

    /// Ends a provisional record's consents, representations, contacts and calendar, because they
    /// were recorded without knowing whose records they would open. A newborn's parents stay, with
    /// the consents that they gave.
    pub fn end_provisional_authority(&mut self, patient: PersonId) {
        let state = &*self.state;
        let today = Day::from_moment(self.moment);
        let status = state.people.record(patient).map(|record| record.status);
        let (parents, mut others): (Vec<_>, Vec<_>) =
            state.people.representatives(patient, today).partition(|entry| {
                status == Some(PersonStatus::Newborn) && entry.kind == RepresentationKind::Parent
            });
        others.extend(state.people.people_represented_by(patient, today));
        let consents = state.unrevoked_consents(patient, |consent| {
            !parents.iter().any(|parent| state.was_given_by(consent, parent.representative))
        });

        self.revoke_and_keep_bookings(consents);
        self.remove_details(patient, &DetailField::CONTACTS);
        for entry in others {
            self.end_representation(entry);
        }

        self.end_calendar_of(patient);
    }

    /// Revokes a person's calendar address, if they have one.
    pub fn end_calendar_of(&mut self, person: PersonId) {
        let owner = CalendarOwner::OfPerson { person };
        if self.state.calendars.contains(owner) {
            self.state.calendars.put(owner, None);
            self.emit(None, EventKind::Read(ReadEvent::CalendarPut { owner, calendar: None }));
        }
    }

    /// Ends what has no event of its own when a provisional record is identified: its sessions, and
    /// the representations that undoing a death would revive.
    pub fn mark_identified(&mut self, patient: PersonId) {
        let now = self.moment;
        self.retain_representations(patient, |_| true);
        self.state.device_sessions.remove_of_person(patient);
        self.state.people.update(patient, |record| record.extras_mut().identified = Some(now));
    }
}
