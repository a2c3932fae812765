//! Plans many patients in turn on a private copy of the ledger, so that each sees the beds and
//! queues that the earlier ones leave. The copy shares all unchanged records with the view.

use crate::geo::service_index::ServiceIndex;
use crate::referrals::plan::plan;
use ledger::model::{Moment, ReferralId};
use ledger::operations::{MakeOffers, Offering};
use ledger::{Command, Ledger, Operation, Outcome, View};
use std::sync::Arc;

/// A view with tentative changes. Nothing is booked until the caller proposes the planned
/// operations, in the same order.
pub struct Preview<'a> {
    index: &'a ServiceIndex,
    base: &'a View,
    /// The view with the tentative changes, once there are any.
    changed: Option<Ledger>,
    now: Moment,
}

impl<'a> Preview<'a> {
    /// Starts without changes.
    #[must_use]
    pub const fn new(index: &'a ServiceIndex, view: &'a View, now: Moment) -> Self {
        Self { index, base: view, changed: None, now }
    }

    /// Returns the view with the tentative changes.
    #[must_use]
    pub fn view(&self) -> &View {
        self.changed.as_ref().unwrap_or(self.base)
    }

    /// Applies a command tentatively, under all the ledger's rules.
    pub(super) fn apply(&mut self, command: Command) -> Outcome {
        // Take the copy, so that a panic cannot leave it half changed.
        let mut ledger = self.changed.take().unwrap_or_else(|| self.base.clone());
        let moment = self.now.max(ledger.moment());
        let applied = ledger.apply(moment, &[command], &mut Vec::new()).remove(0);
        self.changed = Some(ledger);
        applied.outcome
    }

    /// Like [`plan`], but applies the offers tentatively if they lengthen an emergency queue, or
    /// if their patient must leave a bed to emergencies.
    pub fn plan(&mut self, id: ReferralId) -> Option<MakeOffers> {
        let mut offers = plan(self.index, self.view(), id, self.now)?;
        let yields = self.base.referral(id).is_some_and(|it| self.base.yields_to_emergencies(it));
        let has_place = !offers.offering.candidates.is_empty();
        if offers.offering.rerank_within.is_some() || yields && has_place {
            self.apply(Command::without_request_id(Operation::MakeOffers(offers.clone())));
        }
        self.cite_base_revision(&mut offers.offering);
        Some(offers)
    }

    /// Searches for a referral's place, and applies the result tentatively.
    pub(super) fn place(&mut self, id: ReferralId) -> Option<Offering> {
        let mut offers = plan(self.index, self.view(), id, self.now)?;
        self.apply(Command::without_request_id(Operation::MakeOffers(offers.clone())));
        self.cite_base_revision(&mut offers.offering);
        Some(offers.offering)
    }

    /// The copy's revisions are not those of the log, so a proposal must not cite one. Call this
    /// after the tentative change, or the search would seem older than a tentative suspension.
    fn cite_base_revision(&self, offering: &mut Offering) {
        Arc::make_mut(&mut offering.decision).revision = self.base.revision();
    }
}
