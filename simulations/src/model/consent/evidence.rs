//! Models the evidence that a patient gave a consent. Covers the limits on a consent whose only
//! evidence is a staff member's statement, and how such a consent is countersigned or disputed.

use super::legal_basis::AccessRequest;
use crate::model::Model;
use ledger::model::{
    Action, Attestation, Basis, BasisKind, CitizenSession, Consent, ConsentDispute, ConsentId,
    Ending, Evidence, Moment, Purpose, Role,
};
use ledger::operations::{CloseConsentDispute, CountersignConsent, DisputeConsent};
use ledger::{Done, Rejection};

/// Returns the consent's attestation (the record of its evidence) if the only evidence is one staff
/// member's statement that the patient consented, which no second person has countersigned.
pub(crate) fn unconfirmed_staff_statement(consent: &Consent) -> Option<Attestation> {
    let statement = consent.attestation.filter(|item| item.evidence == Evidence::StaffStatement);
    statement.filter(|statement| statement.countersigned_by.is_none())
}

/// Returns whether the action is for a commitment that already depends on this consent.
pub(crate) fn already_relies_on_consent(access: &AccessRequest, id: ConsentId) -> bool {
    access.current_basis.map(|basis| (basis.kind, basis.reference))
        == Some((BasisKind::Consent, id.0))
}

impl Model {
    pub(crate) fn attestation(&self, evidence: Option<Evidence>) -> Option<Attestation> {
        let (Some(evidence), Some(recorded_by)) = (evidence, self.author) else {
            return None;
        };
        let (recorded_by, facility) = match self.caller.session {
            Some(CitizenSession::AtCounter { clerk, facility }) => (clerk, facility),
            _ => (recorded_by, self.caller.facility),
        };
        let countersigned_by = None;
        Some(Attestation { evidence, recorded_by, facility, countersigned_by, used: false })
    }

    pub(crate) fn has_sufficient_evidence(&self, id: ConsentId, access: &AccessRequest) -> bool {
        let consent = &self.consents[&id];
        let books = matches!(access.purpose, Purpose::Booking | Purpose::Teleconsultation);
        if !books && consent.proxy.as_ref().is_some_and(|it| it.sole_witness.is_some()) {
            return false;
        }
        if consent.attestation.is_none_or(|item| item.evidence != Evidence::StaffStatement) {
            return true;
        }
        let rules = self.policies.last().and_then(|policy| policy.evidence);
        let alone = rules.map_or(books, |rules| rules.staff_statement.has(access.purpose));
        let Some(statement) = unconfirmed_staff_statement(consent) else {
            return alone || rules.is_none_or(|rules| rules.countersigned.has(access.purpose));
        };
        let dependents = self.commitments_on_basis(BasisKind::Consent, id.0);
        let has_booking =
            dependents.iter().any(|id| self.commitments[id].fencing <= self.completed_revision);
        let is_second =
            has_booking && (access.action == Action::Hold || access.action == Action::Book);
        alone && (already_relies_on_consent(access, id) || !statement.used && !is_second)
    }

    /// Marks a consent as used once a visit that relied on it is over. Applies only to a consent
    /// whose sole evidence is a staff statement without a countersignature, which covers just one
    /// booking.
    pub(crate) fn mark_statement_used(&mut self, basis: Option<Basis>, ending: Ending) {
        let is_over = [Ending::Fulfilled, Ending::NoShow, Ending::Unreported].contains(&ending);
        let basis = basis.filter(|basis| is_over && basis.kind == BasisKind::Consent);
        let consent = basis.and_then(|basis| self.consents.get_mut(&ConsentId(basis.reference)));
        if let Some(consent) = consent
            && let Some(statement) = unconfirmed_staff_statement(consent)
        {
            consent.attestation = Some(Attestation { used: true, ..statement });
        }
    }

    pub(crate) fn countersign_consent(
        &mut self,
        operation: &CountersignConsent,
    ) -> Result<Done, Rejection> {
        let signer = self
            .author
            .filter(|item| !matches!(item.role, Role::Citizen | Role::Auditor))
            .ok_or(Rejection::RoleMissing)?;
        let consent = self.consents.get(&operation.consent).ok_or(Rejection::UnknownConsent)?;
        if consent.revoked != Moment::ZERO || self.moment >= consent.scope.until {
            return Err(Rejection::ConsentOver);
        }
        if let Some(statement) = unconfirmed_staff_statement(consent) {
            if self.may_be_same_person(statement.recorded_by, signer) {
                return Err(Rejection::SameOfficer);
            }
            let signed = Attestation { countersigned_by: Some(signer), ..statement };
            self.consents.entry(operation.consent).and_modify(|it| it.attestation = Some(signed));
        }
        Ok(Done::Empty)
    }

    pub(crate) fn dispute_consent(
        &mut self,
        operation: &DisputeConsent,
    ) -> Result<Done, Rejection> {
        self.author.filter(|author| author.role != Role::Auditor).ok_or(Rejection::RoleMissing)?;
        let mut consent =
            self.consents.get(&operation.consent).ok_or(Rejection::UnknownConsent)?.clone();
        self.check_acts_for(Some(consent.person), &[])?;

        let was_revoked = consent.revoked != Moment::ZERO;
        consent.dispute.get_or_insert(ConsentDispute { opened: self.moment, closed: None });
        consent.revoked = if was_revoked { consent.revoked } else { self.moment };
        self.consents.insert(operation.consent, consent);
        Ok(if was_revoked {
            Done::Withdrawn { kept: 0, released: 0, undecided: 0 }
        } else {
            self.withdraw_registrations(operation.consent);
            self.on_basis_ended(BasisKind::Consent, operation.consent.0, operation.bookings)
        })
    }

    pub(crate) fn close_dispute(
        &mut self,
        operation: &CloseConsentDispute,
    ) -> Result<Done, Rejection> {
        self.author.filter(|author| author.role == Role::Auditor).ok_or(Rejection::RoleMissing)?;
        let consent = self.consents.get_mut(&operation.consent);
        let dispute = consent.and_then(|consent| consent.dispute.as_mut());
        dispute.ok_or(Rejection::UnknownConsent)?.closed.get_or_insert(self.moment);
        Ok(Done::Empty)
    }
}
