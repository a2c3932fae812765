//! Second witnesses, and the authorities that end with their source.

use crate::model::Model;
use ledger::limits::IDENTITY_PROPOSAL_SECONDS;
use ledger::model::{
    BasisKind, CalendarOwner, Consent, ConsentProxy, DetailField, Disposition, IdentityChange,
    IdentityProposal, Moment, PersonId, PersonStatus, Representation, RepresentationKind, Role,
    Witnesses,
};
use std::sync::Arc;

impl Model {
    /// Records a proposal and returns true, unless the change has enough witnesses.
    pub(super) fn awaits_colleague(&mut self, person: PersonId, change: IdentityChange) -> bool {
        let clerk = self.author.filter(|it| self.level.0 >= 11 && it.role != Role::Operator);
        let Some(author) = clerk else { return false };
        let open = self.people[&person].proposal.filter(|it| self.moment < it.expires);
        if open.is_some_and(|it| it.change == change && !self.may_be_same_person(it.author, author))
        {
            return false;
        }

        let expires = self.moment.plus_seconds(IDENTITY_PROPOSAL_SECONDS);
        let facility = self.caller.facility.filter(|_| self.level.0 >= 12);
        let proposal = IdentityProposal { change, author, expires, facility };
        self.change_person(person, |record| record.proposal = Some(proposal));
        true
    }

    pub(super) fn with_witnesses(&self, mut new: Representation) -> Representation {
        let Some(author) = self.author.filter(|_| self.level.0 >= 11) else { return new };
        let operator = Some(author).filter(|it| it.role == Role::Operator);
        new.witnesses = Some(Witnesses { recorded_by: author, confirmed_by: operator });

        let Some(old) = self
            .representation(new.person, new.representative)
            .filter(|old| old.kind == new.kind && operator.is_none())
        else {
            return new;
        };
        if let Some(Witnesses { recorded_by, confirmed_by: None }) = old.witnesses {
            if !self.may_be_same_person(recorded_by, author) {
                new.witnesses = Some(Witnesses { recorded_by, confirmed_by: Some(author) });
                new.until = new.until.min(old.until);
            }
        } else if new.until <= old.until {
            new.witnesses = old.witnesses;
        }
        new
    }

    pub(crate) fn consent_proxy(&self) -> Option<Arc<ConsentProxy>> {
        let pair = self.caller.person.zip(self.caller.representative);
        let item = pair.and_then(|(person, agent)| self.representation(person, agent));
        item.filter(|_| self.level.0 >= 11).map(|item| {
            let sole_witness = item.sole_witness();
            Arc::new(ConsentProxy { representative: item.representative, sole_witness })
        })
    }

    pub(super) fn proxy_of(&self, consent: &Consent) -> Option<PersonId> {
        self.resolve_person(consent.proxy.as_ref()?.representative).ok()
    }

    /// Fits a representative's consents to the representation that was just recorded.
    pub(super) fn adjust_consents(&mut self, new: Representation) {
        let is_helper = new.kind == RepresentationKind::Helper;
        let representative = new.representative;
        let end = if is_helper { self.moment } else { new.until.start() };
        self.end_consents_by([new.person, representative], end);

        for (id, mut consent) in self.consents.clone() {
            let is_active = consent.person == new.person && consent.revoked == Moment::ZERO;
            if is_active && new.is_confirmed() && self.proxy_of(&consent) == Some(representative) {
                let proxy = ConsentProxy { representative, sole_witness: None };
                consent.proxy = Some(Arc::new(proxy));
                self.consents.insert(id, consent);
            }
        }
    }

    pub(super) fn end_consents_by(&mut self, [person, agent]: [PersonId; 2], end: Moment) {
        self.end_consents(person, |proxy, until| proxy == Some(agent) && until > end);
    }

    fn end_consents(&mut self, person: PersonId, ends: impl Fn(Option<PersonId>, Moment) -> bool) {
        for (id, mut consent) in self.consents.clone() {
            let is_active = consent.person == person && consent.revoked == Moment::ZERO;
            if is_active && ends(self.proxy_of(&consent), consent.scope.until) {
                consent.revoked = self.moment;
                self.consents.insert(id, consent);
                self.on_basis_ended(BasisKind::Consent, id.0, Some(Disposition::Keep));
            }
        }
    }

    /// Ends the authorities over a provisional record, and returns whether it is one.
    pub(super) fn end_provisional_authority(&mut self, person: PersonId) -> bool {
        let status = self.people[&person].status;
        let is_newborn = status == PersonStatus::Newborn;
        if self.level.0 < 11 || !is_newborn && status != PersonStatus::Unidentified {
            return false;
        }

        let all = self.valid_representations();
        let stays = |it: &Representation| {
            is_newborn && it.person == person && it.kind == RepresentationKind::Parent
        };
        self.end_consents(person, |proxy, _| {
            !all.iter().any(|it| stays(it) && Some(it.representative) == proxy)
        });
        self.remove_details(person, &DetailField::CONTACTS);
        self.calendars.remove(&CalendarOwner::OfPerson { person });

        for item in all {
            let pair = [item.person, item.representative];
            if pair.contains(&person) && !stays(&item) {
                self.dismiss(pair);
            }
        }
        self.remove_representation([person; 2], &[person]);
        true
    }
}
