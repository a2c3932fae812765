//! Consents and consent requests.

use super::evidence::unconfirmed_staff_statement;
use super::legal_basis::AccessRequest;
use crate::model::Model;
use ledger::limits::{
    CONSENT_REQUESTS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, CONSENTS_SWEPT_PER_GRANT,
    SCOPE_INSTITUTIONS_MAX,
};
use ledger::model::{
    Action, Basis, BasisKind, Consent, ConsentId, ConsentRequest, ConsentRequestId, Evidence,
    Moment, PersonId, Purposes, Scope, Status,
};
use ledger::operations::{AnswerConsentRequest, ConsentAnswer, GrantConsent};
use ledger::{Done, Limit, Rejection};
use std::collections::BTreeSet;

impl Model {
    /// Checks that the scope (purposes, institutions and period) of a consent or judicial order is
    /// valid.
    pub(crate) fn validate_scope(&self, scope: &Scope) -> Result<(), Rejection> {
        let limit = if scope.purposes.0 == 0 || scope.purposes.0 >= 64 {
            Limit::Purposes
        } else if scope.institutions.len() > SCOPE_INSTITUTIONS_MAX {
            Limit::ScopeInstitutions
        } else if scope.until <= scope.from || scope.until <= self.moment {
            Limit::ScopeTime
        } else if scope.institutions.iter().any(|code| !self.institutions.contains_key(code)) {
            return Err(Rejection::UnknownInstitution);
        } else {
            return Ok(());
        };
        Err(Rejection::OutOfBounds { bound: limit })
    }

    pub(crate) fn grant_consent(&mut self, operation: &GrantConsent) -> Result<Done, Rejection> {
        self.check_channel(operation.channel, operation.witness)?;
        let person = self.resolve_person(operation.person)?;
        self.check_named_person(Some(person))?;
        self.validate_scope(&operation.scope)?;
        let consent = Consent {
            person,
            scope: operation.scope.clone(),
            channel: operation.channel,
            witness: operation.witness,
            granted: self.moment,
            revoked: Moment::ZERO,
            attestation: self.attestation(operation.evidence),
            dispute: None,
            proxy: self.consent_proxy(),
        };
        let id = self.insert_consent(consent)?;
        self.settle_ended_emergencies(person);
        Ok(Done::Consent(id))
    }

    fn insert_consent(&mut self, consent: Consent) -> Result<ConsentId, Rejection> {
        let own: Vec<_> = self
            .consents
            .iter()
            .filter(|(_, existing)| existing.person == consent.person)
            .map(|(id, _)| *id)
            .collect();
        if own.len() == CONSENTS_PER_PERSON_MAX {
            let mut evictable = own.clone();
            evictable.retain(|id| self.may_evict_consent(*id));
            let statement = |id: &ConsentId| unconfirmed_staff_statement(&self.consents[id]);
            let is_spent = |id: &&ConsentId| {
                let existing = &self.consents[*id];
                let ended = existing.revoked != Moment::ZERO || existing.scope.until <= self.moment;
                ended || statement(id).is_some_and(|statement| statement.used)
            };
            let evicted = evictable
                .iter()
                .find(is_spent)
                .or(evictable.iter().find(|id| statement(id).is_some()))
                .copied()
                .ok_or(Rejection::OutOfBounds { bound: Limit::Consents })?;
            self.consents.remove(&evicted);
        }
        let id = ConsentId(self.next_consent);
        self.next_consent += 1;
        self.consents.insert(id, consent);
        self.sweep_consents();
        Ok(id)
    }

    fn may_evict_consent(&self, id: ConsentId) -> bool {
        self.consents[&id].dispute.is_none_or(|dispute| dispute.closed.is_some())
            && self.commitments_on_basis(BasisKind::Consent, id.0).is_empty()
    }

    fn sweep_consents(&mut self) {
        let all: Option<Vec<u16>> =
            self.retaining_policies().map(|policy| policy.ended_consent_days).collect();
        let Some(days) = all.into_iter().flatten().max() else { return };
        let rest = self.consents.range(ConsentId(self.consent_sweep.unwrap_or(0))..);
        let swept: Vec<_> = rest.map(|(id, _)| *id).take(CONSENTS_SWEPT_PER_GRANT).collect();
        self.consent_sweep = swept.get(CONSENTS_SWEPT_PER_GRANT - 1).map(|id| id.0 + 1);
        for id in swept {
            let consent = &self.consents[&id];
            let mut end = consent.scope.until;
            if consent.revoked != Moment::ZERO {
                end = end.min(consent.revoked);
            }
            let due = end.plus_seconds(u64::from(days) * 86_400);
            if due <= self.moment && self.may_evict_consent(id) {
                self.consents.remove(&id);
            }
        }
    }

    /// Opens one request for the patient's consent that covers all of `accesses`. Returns its ID
    /// and the deadline for the answer.
    pub(crate) fn request_consent(
        &mut self,
        person: PersonId,
        accesses: &[AccessRequest],
    ) -> Result<(ConsentRequestId, Moment), Rejection> {
        let waiting: Vec<_> = self
            .consent_requests
            .iter()
            .filter(|(_, request)| request.person == person)
            .map(|(id, _)| *id)
            .collect();
        if waiting.len() >= CONSENT_REQUESTS_PER_PERSON_MAX {
            // The person is at the limit of open consent requests, so make room by evicting one
            // that no hold depends on any more.
            let idle = |id: &&ConsentRequestId| {
                self.commitments_on_basis(BasisKind::ConsentRequest, id.0).is_empty()
            };
            let evicted = waiting
                .iter()
                .find(idle)
                .copied()
                .ok_or(Rejection::OutOfBounds { bound: Limit::ConsentRequests })?;
            self.consent_requests.remove(&evicted);
        }
        let seconds = self.policies.last().map_or(0, |policy| policy.answer_seconds);
        let deadline = self.moment.plus_seconds(u64::from(seconds));
        let institutions: BTreeSet<_> = accesses.iter().map(|access| access.institution).collect();
        // For a bed, ask for consent that lasts two hours longer. The hold may be confirmed up to
        // two hours from now, and the time allowed for the patient's arrival starts only then.
        let longest = accesses.iter().map(|access| {
            if access.valid_beyond == access.starts_at {
                access.valid_beyond
            } else {
                access.valid_beyond.plus_seconds(2 * 3_600)
            }
        });
        let request = ConsentRequest {
            person,
            purposes: Purposes(accesses.iter().fold(0, |all, access| all | access.purpose as u8)),
            institutions: institutions.into_iter().collect(),
            through: longest.max().unwrap_or(self.moment),
            deadline,
        };
        let id = ConsentRequestId(self.next_consent_request);
        self.next_consent_request += 1;
        self.consent_requests.insert(id, request);
        Ok((id, deadline))
    }

    pub(crate) fn answer_consent_request(
        &mut self,
        operation: &AnswerConsentRequest,
    ) -> Result<Done, Rejection> {
        self.check_channel(operation.channel, operation.witness)?;
        let pending = self
            .consent_requests
            .get(&operation.request)
            .cloned()
            .filter(|pending| pending.deadline > self.moment)
            .ok_or(Rejection::UnknownConsentRequest)?;
        let dependants = self.commitments_on_basis(BasisKind::ConsentRequest, operation.request.0);
        self.check_acts_for(Some(pending.person), &dependants)?;
        let until = match operation.answer {
            ConsentAnswer::Yes { until } => until,
            ConsentAnswer::No => {
                self.consent_requests.remove(&operation.request);
                let released = dependants.into_iter().map(|id| self.withdraw_group(id)).sum();
                return Ok(Done::Withdrawn { kept: 0, released, undecided: 0 });
            }
        };
        if pending.through >= until {
            return Err(Rejection::OutOfBounds { bound: Limit::ScopeTime });
        }
        let purposes = pending.purposes;
        let institutions = pending.institutions;
        let consent = self.insert_consent(Consent {
            person: pending.person,
            scope: Scope { purposes, institutions, from: self.moment, until },
            channel: operation.channel,
            witness: operation.witness,
            granted: self.moment,
            revoked: Moment::ZERO,
            attestation: self.attestation(operation.evidence),
            dispute: None,
            proxy: self.consent_proxy(),
        })?;

        self.consent_requests.remove(&operation.request);
        for id in dependants {
            // Skip a hold that an earlier iteration already withdrew together with the rest of its
            // group.
            if self.commitments[&id].status != Status::Held {
                continue;
            }
            let answer = Basis { kind: BasisKind::Consent, reference: consent.0, policy: None };
            let lawful = match operation.evidence {
                Some(Evidence::StaffStatement) => {
                    self.recheck_basis_from(id, Action::Hold, Some(answer))
                }
                _ => self.recheck_basis(id, Action::Hold),
            };
            match lawful {
                Ok(basis) => {
                    self.set_basis(id, basis);
                    self.on_consent_granted(id);
                }
                Err(_) => drop(self.withdraw_group(id)),
            }
        }
        Ok(Done::Consent(consent))
    }
}
