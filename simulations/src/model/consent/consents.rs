//! Consents and consent requests.

use super::evidence::lone_statement;
use super::law::Wish;
use crate::model::Model;
use ledger::limits::{
    CONSENT_REQUESTS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, SCOPE_INSTITUTIONS_MAX,
};
use ledger::model::{
    Added, Basis, BasisKind, Consent, ConsentId, ConsentRequest, ConsentRequestId, Deed, Evidence,
    Moment, PersonId, Purposes, Scope, Status,
};
use ledger::operations::{Answer, AnswerConsentRequest, GrantConsent};
use ledger::{Bound, Done, Refusal};
use std::collections::BTreeSet;

impl Model {
    /// Validates a scope.
    pub(crate) fn sensible(&self, scope: &Scope) -> Result<(), Refusal> {
        let bound = if scope.purposes.0 == 0 || scope.purposes.0 >= 32 {
            Bound::Purposes
        } else if scope.institutions.len() > SCOPE_INSTITUTIONS_MAX {
            Bound::ScopeInstitutions
        } else if scope.until <= scope.from || scope.until <= self.moment {
            Bound::ScopeTime
        } else if scope.institutions.iter().any(|code| !self.institutions.contains_key(code)) {
            return Err(Refusal::UnknownInstitution);
        } else {
            return Ok(());
        };
        Err(Refusal::OutOfBounds { bound })
    }

    pub(crate) fn grant_consent(&mut self, act: &GrantConsent) -> Result<Done, Refusal> {
        self.heard(act.channel, act.witness)?;
        let person = self.who(act.person)?;
        self.judge_named(Some(person))?;
        self.sensible(&act.scope)?;
        let consent = Consent {
            person,
            scope: act.scope.clone(),
            channel: act.channel,
            witness: act.witness,
            granted: self.moment,
            revoked: Moment::ZERO,
            attestation: self.attestation(act.evidence),
            dispute: Added(None),
        };
        self.grant(consent).map(Done::Consent)
    }

    fn grant(&mut self, consent: Consent) -> Result<ConsentId, Refusal> {
        let theirs = self.consents.iter().filter(|(_, known)| known.person == consent.person);
        let theirs: Vec<_> = theirs.map(|(id, _)| *id).collect();
        if theirs.len() == CONSENTS_PER_PERSON_MAX {
            let mut spare = theirs.clone();
            spare.retain(|id| {
                let dispute = self.consents[id].dispute.0;
                dispute.is_none_or(|dispute| dispute.closed.is_some())
                    && self.resting_on(BasisKind::Consent, id.0).is_empty()
            });
            let statement = |id: &ConsentId| lone_statement(&self.consents[id]);
            let useless = |id: &&ConsentId| {
                let known = &self.consents[*id];
                let over = known.revoked != Moment::ZERO || known.scope.until <= self.moment;
                over || statement(id).is_some_and(|statement| statement.used)
            };
            let gone = spare.iter().find(useless);
            let gone = gone.or(spare.iter().find(|id| statement(id).is_some())).copied();
            let gone = gone.ok_or(Refusal::OutOfBounds { bound: Bound::Consents })?;
            self.consents.remove(&gone);
        }
        let id = ConsentId(self.next_consent);
        self.next_consent += 1;
        self.consents.insert(id, consent);
        Ok(id)
    }

    /// Creates one consent request that covers all these access requests.
    pub(crate) fn ask_person(
        &mut self,
        person: PersonId,
        wishes: &[Wish],
    ) -> Result<(ConsentRequestId, Moment), Refusal> {
        let waiting = self.asked.iter().filter(|(_, request)| request.person == person);
        let waiting: Vec<_> = waiting.map(|(id, _)| *id).collect();
        if waiting.len() >= CONSENT_REQUESTS_PER_PERSON_MAX {
            // Evict a request that no hold depends on any more.
            let idle = |id: &&ConsentRequestId| {
                self.resting_on(BasisKind::ConsentRequest, id.0).is_empty()
            };
            let gone = waiting.iter().find(idle).copied();
            let gone = gone.ok_or(Refusal::OutOfBounds { bound: Bound::ConsentRequests })?;
            self.asked.remove(&gone);
        }
        let seconds = self.policies.last().map_or(0, |policy| policy.answer_seconds);
        let deadline = self.moment.plus_seconds(u64::from(seconds));
        let institutions: BTreeSet<_> = wishes.iter().map(|wish| wish.institution).collect();
        // A held bed may be confirmed up to two hours from now, and its arrival window starts only
        // then.
        let longest = wishes.iter().map(|wish| match wish.through == wish.begins {
            true => wish.through,
            false => wish.through.plus_seconds(2 * 3_600),
        });
        let request = ConsentRequest {
            person,
            purposes: Purposes(wishes.iter().fold(0, |all, wish| all | wish.purpose as u8)),
            institutions: institutions.into_iter().collect(),
            through: longest.max().unwrap_or(self.moment),
            deadline,
        };
        let id = ConsentRequestId(self.next_consent_request);
        self.next_consent_request += 1;
        self.asked.insert(id, request);
        Ok((id, deadline))
    }

    pub(crate) fn answer_request(&mut self, act: &AnswerConsentRequest) -> Result<Done, Refusal> {
        self.heard(act.channel, act.witness)?;
        let asked = self.asked.get(&act.request).cloned();
        let asked = asked.filter(|asked| asked.deadline > self.moment);
        let asked = asked.ok_or(Refusal::UnknownConsentRequest)?;
        let resting = self.resting_on(BasisKind::ConsentRequest, act.request.0);
        self.word_of(Some(asked.person), &resting)?;
        let until = match act.answer {
            Answer::Yes { until } => until,
            Answer::No => {
                self.asked.remove(&act.request);
                let released = resting.into_iter().map(|id| self.give_up(id)).sum();
                return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
            }
        };
        if asked.through >= until {
            return Err(Refusal::OutOfBounds { bound: Bound::ScopeTime });
        }
        let (purposes, institutions) = (asked.purposes, asked.institutions);
        let consent = self.grant(Consent {
            person: asked.person,
            scope: Scope { purposes, institutions, from: self.moment, until },
            channel: act.channel,
            witness: act.witness,
            granted: self.moment,
            revoked: Moment::ZERO,
            attestation: self.attestation(act.evidence),
            dispute: Added(None),
        })?;

        self.asked.remove(&act.request);
        for id in resting {
            // The hold may have just been released together with its group.
            if self.commitments[&id].status != Status::Held {
                continue;
            }
            let answer = Basis { kind: BasisKind::Consent, reference: consent.0, policy: None };
            let lawful = match act.evidence.0 {
                Some(Evidence::StaffStatement) => self.goes_on_from(id, Deed::Hold, Some(answer)),
                _ => self.goes_on(id, Deed::Hold),
            };
            match lawful {
                Ok(basis) => {
                    self.rest(id, basis);
                    self.permission_came(id);
                }
                Err(_) => drop(self.give_up(id)),
            }
        }
        Ok(Done::Consent(consent))
    }
}
