//! Record a consent.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{CONSENTS_MAX, CONSENTS_PER_PERSON_MAX, SCOPE_INSTITUTIONS_MAX};
use crate::model::{
    Added, Attestation, BasisKind, Channel, Consent, ConsentId, Evidence, Moment, PersonId, Role,
    Scope,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{Paper, Step};

/// Records a consent that a person gave with their own credential or before a witness.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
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
    pub evidence: Added<Evidence>,
}

impl GrantConsent {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::WitnessMissing`],
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], [`Refusal::OtherPerson`],
    /// [`Refusal::OutOfBounds`], [`Refusal::UnknownInstitution`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.judge_channel(self.channel, self.witness)?;
        let (person, _) = step.state.people.person(self.person)?;
        step.judge_named(Some(person))?;
        step.judge_scope(&self.scope)?;
        step.grant(Consent {
            person,
            scope: self.scope.clone(),
            channel: self.channel,
            witness: self.witness,
            granted: step.moment,
            revoked: Moment::ZERO,
            attestation: step.attest(self.evidence),
            dispute: Added(None),
        })
        .map(Done::Consent)
    }
}

impl Step<'_> {
    /// Checks that the channel is used correctly: by a citizen with their own credential, or with a
    /// named witness.
    pub(crate) fn judge_channel(
        &self,
        channel: Channel,
        witness: Option<u64>,
    ) -> Result<(), Refusal> {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        if !channel.needs_witness() && !citizen {
            return Err(Refusal::RoleMissing);
        }
        if channel.needs_witness() && witness.is_none() {
            return Err(Refusal::WitnessMissing);
        }
        Ok(())
    }

    /// Records the caller and their facility together with a consent's evidence.
    pub(crate) fn attest(&self, evidence: Added<Evidence>) -> Added<Attestation> {
        Added(evidence.0.zip(self.author).map(|(evidence, recorded_by)| Attestation {
            evidence,
            recorded_by,
            facility: self.presence.facility.0,
            countersigned_by: None,
            used: false,
        }))
    }

    /// Validates a scope.
    pub(crate) fn judge_scope(&self, scope: &Scope) -> Result<(), Refusal> {
        let bound = if !scope.purposes.is_sound() {
            Bound::Purposes
        } else if scope.institutions.len() > SCOPE_INSTITUTIONS_MAX {
            Bound::ScopeInstitutions
        } else if scope.from >= scope.until || scope.until <= self.moment {
            Bound::ScopeTime
        } else {
            let known = |code| self.state.institutions.contains_key(code);
            let all = scope.institutions.iter().all(known);
            return if all { Ok(()) } else { Err(Refusal::UnknownInstitution) };
        };
        Err(Refusal::OutOfBounds { bound })
    }

    /// Stores a consent, evicting an old one if the person has too many.
    pub(crate) fn grant(&mut self, consent: Consent) -> Result<ConsentId, Refusal> {
        let person = consent.person;
        if self.state.permissions.consents_of(person).count() >= CONSENTS_PER_PERSON_MAX {
            let oldest = self.evictable(person);
            let oldest = oldest.ok_or(Refusal::OutOfBounds { bound: Bound::Consents })?;
            self.state.permissions.consents.remove(oldest.0);
            self.state.permissions.papers.remove(person, Paper::Consent(oldest));
        }
        if self.state.permissions.consents.len() >= CONSENTS_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Consents });
        }

        let id = ConsentId(self.state.permissions.next_consent);
        let scope = &consent.scope;
        let granted = Happening::ConsentGranted {
            consent: id,
            person,
            purposes: scope.purposes,
            institutions: scope.institutions.len() as u8,
            until: scope.until,
            channel: consent.channel,
            evidence: Added(consent.attestation.0.map(|attestation| attestation.evidence)),
        };
        self.state.permissions.next_consent += 1;
        self.state.permissions.papers.insert(person, Paper::Consent(id));
        self.state.permissions.consents.insert(id.0, consent);
        self.happened(None, granted);
        Ok(id)
    }

    /// The consent to evict when a person has too many: the oldest that has ended, or else the
    /// oldest lone statement, so that staff cannot crowd out the person's own consents. One that a
    /// commitment depends on or whose dispute is open is kept.
    fn evictable(&self, person: PersonId) -> Option<ConsentId> {
        let permissions = &self.state.permissions;
        let oldest = |matches: &dyn Fn(&Consent) -> bool| {
            let mut consents = permissions.consents_of(person);
            let found = consents.find(|(id, consent)| {
                matches(consent)
                    && !consent.has_open_dispute()
                    && permissions.resting.on(BasisKind::Consent, id.0).next().is_none()
            });
            found.map(|(id, _)| id)
        };
        let has_ended = |consent: &Consent| {
            consent.revoked > Moment::ZERO
                || consent.scope.until <= self.moment
                || consent.is_used_up()
        };
        oldest(&has_ended).or_else(|| oldest(&Consent::is_lone_statement))
    }

    /// Marks a consent as revoked.
    pub(crate) fn revoke(&mut self, id: ConsentId) {
        let moment = self.moment;
        let person = self.state.permissions.consents.update(id.0, |consent| {
            consent.revoked = moment;
            consent.person
        });
        if let Some(person) = person {
            self.happened(None, Happening::ConsentRevoked { consent: id, person });
        }
    }
}
