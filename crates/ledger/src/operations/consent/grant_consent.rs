//! Record a consent.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{CONSENTS_MAX, CONSENTS_PER_PERSON_MAX, SCOPE_INSTITUTIONS_MAX};
use crate::model::{
    Attestation, Channel, Consent, ConsentId, Evidence, Moment, PersonId, Role, Scope,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, BasisRecord};

/// Records a consent that a person gave either by signing in themselves or in front of a witness.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct GrantConsent {
    /// The person who consents.
    pub person: PersonId,
    /// The purposes, institutions and period that it covers.
    pub scope: Scope,
    /// The channel through which it was given.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
    /// The evidence that the person agreed; unset for an unauthenticated caller.
    #[added(ConsentEvidence)]
    pub evidence: Option<Evidence>,
}

impl GrantConsent {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::WitnessMissing`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::OtherPerson`],
    /// [`Rejection::OutOfBounds`], [`Rejection::UnknownInstitution`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_channel(self.channel, self.witness)?;
        let (person, _) = context.state.people.person(self.person)?;
        context.check_on_behalf_matches(Some(person))?;
        context.validate_scope(&self.scope)?;
        let consent = context.grant_consent(Consent {
            person,
            scope: self.scope.clone(),
            channel: self.channel,
            witness: self.witness,
            granted: context.moment,
            revoked: Moment::ZERO,
            attestation: context.build_attestation(self.evidence),
            dispute: None,
            proxy: context.consent_proxy(),
        })?;
        context.settle_ended_emergencies(person);
        Ok(Done::Consent(consent))
    }
}

impl ApplyContext<'_> {
    /// Checks that the caller may use this channel: the app and the kiosk need a citizen who signed
    /// in themselves, and the other channels need a named witness.
    pub(crate) fn check_channel(
        &self,
        channel: Channel,
        witness: Option<u64>,
    ) -> Result<(), Rejection> {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        if !channel.needs_witness() && !citizen {
            return Err(Rejection::RoleMissing);
        }
        if channel.needs_witness() && witness.is_none() {
            return Err(Rejection::WitnessMissing);
        }
        Ok(())
    }

    /// Builds a consent's attestation from its evidence, the caller and the caller's facility. It
    /// is unset if there is no evidence or the caller is anonymous.
    pub(crate) fn build_attestation(&self, evidence: Option<Evidence>) -> Option<Attestation> {
        let (author, facility) = self.accountable_caller();
        evidence.zip(author).map(|(evidence, recorded_by)| Attestation {
            evidence,
            recorded_by,
            facility,
            countersigned_by: None,
            used: false,
        })
    }

    /// Checks a consent's or order's purposes, institutions and validity period.
    pub(crate) fn validate_scope(&self, scope: &Scope) -> Result<(), Rejection> {
        let bound = if !scope.purposes.is_valid() {
            Limit::Purposes
        } else if scope.institutions.len() > SCOPE_INSTITUTIONS_MAX {
            Limit::ScopeInstitutions
        } else if scope.from >= scope.until || scope.until <= self.moment {
            Limit::ScopeTime
        } else {
            let exists = |code| self.state.institutions.contains_key(code);
            let all_exist = scope.institutions.iter().all(exists);
            return if all_exist { Ok(()) } else { Err(Rejection::UnknownInstitution) };
        };
        Err(Rejection::OutOfBounds { bound })
    }

    /// Stores a consent, evicting an old one if the person has too many.
    pub(crate) fn grant_consent(&mut self, consent: Consent) -> Result<ConsentId, Rejection> {
        let person = consent.person;
        if self.state.legal_bases.consents_of(person).count() >= CONSENTS_PER_PERSON_MAX {
            let oldest = self
                .consent_to_evict(person)
                .ok_or(Rejection::OutOfBounds { bound: Limit::Consents })?;
            self.state.legal_bases.evict_consent(oldest);
        }
        if self.state.legal_bases.consents.len() >= CONSENTS_MAX.at(self.state.level) {
            return Err(Rejection::CatalogueFull { bound: Limit::Consents });
        }

        let id = ConsentId(self.state.legal_bases.next_consent);
        let scope = &consent.scope;
        let granted = EventKind::ConsentGranted {
            consent: id,
            person,
            purposes: scope.purposes,
            institutions: scope.institutions.len() as u8,
            until: scope.until,
            channel: consent.channel,
            evidence: consent.attestation.map(|attestation| attestation.evidence),
        };
        self.state.legal_bases.next_consent += 1;
        self.state.legal_bases.by_person.insert(person, BasisRecord::Consent(id));
        self.state.legal_bases.consents.insert(id.0, consent);
        self.state.sweep_consents(self.moment);
        self.emit(None, granted);
        Ok(id)
    }

    /// Returns the consent to evict when a person has too many: the oldest that has ended, or else
    /// the oldest that rests only on one staff member's statement, so that staff cannot crowd out
    /// the person's own consents. A consent is never evicted while a commitment depends on it or
    /// its dispute is open.
    fn consent_to_evict(&self, person: PersonId) -> Option<ConsentId> {
        let permissions = &self.state.legal_bases;
        let oldest = |matches: &dyn Fn(&Consent) -> bool| {
            let mut consents = permissions.consents_of(person);
            let candidate = consents.find(|(id, consent)| {
                matches(consent) && permissions.is_consent_evictable(*id, consent)
            });
            candidate.map(|(id, _)| id)
        };
        let has_ended = |consent: &Consent| {
            consent.revoked > Moment::ZERO
                || consent.scope.until <= self.moment
                || consent.is_used_up()
        };
        oldest(&has_ended).or_else(|| oldest(&Consent::is_lone_staff_statement))
    }

    /// Marks a consent as revoked.
    pub(crate) fn revoke_consent(&mut self, id: ConsentId) {
        let moment = self.moment;
        let person = self.state.legal_bases.consents.update(id.0, |consent| {
            consent.revoked = moment;
            consent.person
        });
        if let Some(person) = person {
            self.emit(None, EventKind::ConsentRevoked { consent: id, person });
        }
    }
}
