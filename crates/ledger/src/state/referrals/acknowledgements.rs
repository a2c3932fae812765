//! When a ward must acknowledge a patient.
//!
//! Every change to a referral passes through these rules, so no operation can leave one ward's
//! acknowledgement on a patient who now goes to another.
//!
//! An overdue acknowledgement does not escalate its referral. An escalated referral can lose its
//! bed to a later one, and the ward's silence says nothing about the bed.

use crate::events::referral::ReferralEvent;
use crate::model::{Acknowledgement, ByTriage, Feature, Moment, Referral, ReferralId, Triage};
use crate::state::{ApplyContext, State};

/// The policy's rules for acknowledgements, at one time.
pub(super) struct AcknowledgementRules {
    now: Moment,
    /// The least urgent level that needs an acknowledgement.
    emergency: Triage,
    limits: ByTriage,
}

impl AcknowledgementRules {
    /// Returns the rules in force, if the cluster's level has any.
    pub(super) fn current(state: &State) -> Option<Self> {
        state.level.supports(Feature::WardAcknowledgements).then(|| Self {
            now: state.moment,
            emergency: state.emergency_threshold(),
            limits: state.referral_times().answer,
        })
    }

    /// Returns the acknowledgement of a referral that has changed from `before` to `after`.
    pub(super) fn apply(&self, before: &Referral, after: &Referral) -> Option<Acknowledgement> {
        let is_same_bed = Some(after.expected_bed()?) == before.expected_bed();
        let urgency = after.urgency()?;
        let current = if is_same_bed { after.acknowledgement } else { None };
        if is_same_bed && before.urgency() == Some(urgency) {
            return current;
        }
        if urgency > self.emergency {
            return None;
        }
        let due = self.now.plus_seconds(self.limits.seconds_for(urgency));
        let has_improved = before.urgency().is_some_and(|former| former < urgency);
        Some(match current {
            Some(current) if has_improved => current,
            // A patient's deterioration must not give a silent ward more time.
            Some(current) if current.receipt.is_none() => {
                Acknowledgement { due: due.min(current.due), ..current }
            }
            _ => Acknowledgement { requested: self.now, due, overdue: false, receipt: None },
        })
    }
}

impl ApplyContext<'_> {
    /// Marks an acknowledgement as overdue, and notifies the sender.
    pub fn on_acknowledgement_timer(&mut self, id: ReferralId) {
        let booking = self.state.update_referral(id, |referral| {
            referral.acknowledgement.as_mut()?.overdue = true;
            referral.commitment
        });
        let Some(commitment) = booking else { unreachable!("only a booked ward can be overdue") };
        self.emit_referral_event(id, None, ReferralEvent::AcknowledgementOverdue { commitment });
    }
}
