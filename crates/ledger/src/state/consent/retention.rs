//! Evicts ended consents. New consents drive a sweep over the table, so eviction keeps pace with
//! growth, needs no index, and adds no work to a booking.

use super::basis_index::BasisRecord;
use super::permissions::LegalBases;
use crate::limits::CONSENTS_SWEPT_PER_GRANT;
use crate::model::{BasisKind, Consent, ConsentId, Moment};
use crate::state::State;

impl LegalBases {
    /// Returns whether no live commitment depends on a consent, and it has no open dispute.
    pub fn is_consent_evictable(&self, id: ConsentId, consent: &Consent) -> bool {
        !consent.has_open_dispute()
            && self.dependents.commitments_of(BasisKind::Consent, id.0).next().is_none()
    }

    /// Removes a consent that is evictable.
    pub fn evict_consent(&mut self, id: ConsentId) {
        if let Some(consent) = self.consents.remove(id.0) {
            self.by_person.remove(consent.person, BasisRecord::Consent(id));
        }
    }

    /// Examines the next few consents, and evicts those that ended this many days ago.
    fn sweep_consents(&mut self, days: u16, now: Moment) {
        let is_old = |end: Moment| end.plus_seconds(u64::from(days) * 86_400) <= now;
        for _ in 0..CONSENTS_SWEPT_PER_GRANT {
            let from = self.consent_sweep.take().unwrap_or(0);
            let Some((number, consent)) = self.consents.iter_from(from).next() else { return };
            let id = ConsentId(number);
            let is_due = is_old(consent.scope.until)
                || (consent.revoked > Moment::ZERO && is_old(consent.revoked));
            if is_due && self.is_consent_evictable(id, &consent) {
                self.evict_consent(id);
            }
            self.consent_sweep = Some(number + 1);
        }
    }
}

impl State {
    /// Evicts a few of the consents that no policy retains any longer.
    pub fn sweep_consents(&mut self, now: Moment) {
        let all = self.retaining_policies(now).map(|policy| policy.ended_consent_days);
        if let Some(days) = all.reduce(|one, other| Some(one?.max(other?))).flatten() {
            self.legal_bases.sweep_consents(days, now);
        }
    }
}
