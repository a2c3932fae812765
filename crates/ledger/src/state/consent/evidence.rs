//! Decides whether a consent has enough evidence for an action. A consent backed only by one staff
//! member's statement permits a single booking.

use crate::model::{Action, Basis, BasisKind, Consent, ConsentId, Ending, EvidenceRules, Purpose};
use crate::state::{AccessRequest, State};

impl State {
    /// Whether a consent's evidence suffices for an action. Its scope is checked elsewhere.
    pub(crate) fn has_evidence_for(
        &self,
        (id, consent): (ConsentId, &Consent),
        request: &AccessRequest,
        rules: EvidenceRules,
    ) -> bool {
        // An unconfirmed representative only books, whatever the policy allows staff to state.
        if consent.proxy.as_ref().is_some_and(|proxy| proxy.sole_witness.is_some())
            && !matches!(request.purpose, Purpose::Booking | Purpose::Teleconsultation)
        {
            return false;
        }

        let Some(attestation) = &consent.attestation else { return true };
        if !rules.accepts(attestation, request.purpose) {
            return false;
        }
        if !attestation.is_lone_staff_statement() || request.already_relies_on_consent(id) {
            return true;
        }
        let reserves_place = matches!(request.action, Action::Hold | Action::Book);
        !(attestation.used || reserves_place && self.is_consent_in_use(id))
    }

    /// Whether a live commitment granted by an earlier command depends on this consent. Commitments
    /// of the current command are ignored, so that places granted together, such as a series, count
    /// as one booking.
    fn is_consent_in_use(&self, id: ConsentId) -> bool {
        let mut dependents = self
            .legal_bases
            .dependents
            .commitments_of(BasisKind::Consent, id.0)
            .filter_map(|id| self.commitments.get(id.0));
        dependents.any(|commitment| commitment.fencing <= self.revision)
    }

    /// Marks a consent that rests only on one staff member's statement as used, once its visit has
    /// taken place or was missed. A booking that was cancelled or moved can be replaced under the
    /// same consent.
    pub(crate) fn mark_statement_consent_used(&mut self, basis: &Basis, ending: Ending) {
        let consents = &mut self.legal_bases.consents;
        if basis.kind == BasisKind::Consent
            && matches!(ending, Ending::Fulfilled | Ending::NoShow | Ending::Unreported)
            && consents.get(basis.reference).is_some_and(|it| it.is_lone_staff_statement())
        {
            consents.update(basis.reference, |consent| {
                consent.attestation.iter_mut().for_each(|statement| statement.used = true);
            });
        }
    }
}

impl AccessRequest {
    /// Whether the commitment that the action changes or replaces already depends on this consent.
    pub(crate) fn already_relies_on_consent(&self, id: ConsentId) -> bool {
        let current = self.current.filter(|basis| basis.kind == BasisKind::Consent);
        current.is_some_and(|basis| basis.reference == id.0)
    }
}
