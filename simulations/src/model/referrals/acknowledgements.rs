//! A ward's acknowledgement of an emergency patient.

use super::STAFF_ROLES;
use crate::model::Model;
use ledger::model::{Acknowledgement, OfferAnswer, Referral, Role, WardReceipt};
use ledger::operations::AcknowledgeReferral;
use ledger::{Done, Rejection};

/// Returns a referral's acknowledgement while its time limit is running.
pub(super) fn running(referral: &Referral) -> Option<Acknowledgement> {
    referral.acknowledgement.filter(|it| !it.overdue && it.receipt.is_none())
}

impl Model {
    /// Returns a referral's acknowledgement after any change to it.
    pub(super) fn next_acknowledgement(
        &self,
        old: &Referral,
        new: &Referral,
    ) -> Option<Acknowledgement> {
        if self.level.0 < 10 || !new.awaits_bed() || new.pending_booking().is_none() {
            return None;
        }
        let ward = |referral: &Referral| {
            let accepted = referral.offers.iter().find(|it| it.answer == OfferAnswer::Accepted);
            accepted.map(|offer| offer.service)
        };
        let has_moved = old.pending_booking() != new.pending_booking() || ward(old) != ward(new);
        if !has_moved && self.urgency(old) == self.urgency(new) {
            return new.acknowledgement;
        }
        let level = self.urgency(new).filter(|level| *level <= self.emergency_threshold())?;
        let seconds = self.referral_times().answer.0[level as usize - 1];
        let due = self.moment.plus_seconds(seconds.into());
        let fresh = Acknowledgement { requested: self.moment, due, overdue: false, receipt: None };
        let mut kept = new.acknowledgement.unwrap_or(fresh);
        let is_worse = Some(level) < self.urgency(old);
        if has_moved || is_worse && kept.receipt.is_some() {
            return Some(fresh);
        }
        if is_worse {
            kept.due = kept.due.min(due);
        }
        Some(kept)
    }

    pub(crate) fn acknowledge_referral(
        &mut self,
        operation: &AcknowledgeReferral,
    ) -> Result<Done, Rejection> {
        let AcknowledgeReferral { referral: id, ward, urgency, by_telephone } = *operation;
        let author = self.require_role(&STAFF_ROLES)?;
        if !by_telephone {
            self.require_role(&[Role::Facility, Role::Operator])?;
        }
        let referral = self.require_open_referral(id)?;
        self.check_referral_access(&referral)?;
        let Some(booked) = self.booked_ward(&referral) else {
            return Err(Rejection::WrongStage { stage: referral.stage });
        };
        if booked != ward || urgency > self.urgency(&referral) {
            return Err(Rejection::ReferralMoved { round: referral.round });
        }
        if let Some(mut owed) = referral.acknowledgement.filter(|it| it.receipt.is_none()) {
            owed.receipt = Some(WardReceipt { author, recorded: self.moment, by_telephone });
            self.change_referral(id, |referral| referral.acknowledgement = Some(owed));
        }
        Ok(self.referral_result(id))
    }
}
