//! The worklist of a restore. The model is never restored, so its worklist is empty; the cluster
//! simulation's restore checker covers the rest.

use super::Model;
use ledger::model::Role;
use ledger::operations::{ReportLostBooking, SettleRecoveryItem};
use ledger::{Done, Rejection};

impl Model {
    pub(super) fn report_lost_booking(&self, _: &ReportLostBooking) -> Result<Done, Rejection> {
        self.use_empty_worklist(&[Role::Facility, Role::Operator])
    }

    pub(super) fn settle_recovery_item(&self, _: &SettleRecoveryItem) -> Result<Done, Rejection> {
        self.use_empty_worklist(&[Role::Desk, Role::Facility, Role::Operator])
    }

    fn use_empty_worklist(&self, roles: &[Role]) -> Result<Done, Rejection> {
        self.author.filter(|author| roles.contains(&author.role)).ok_or(Rejection::RoleMissing)?;
        Err(Rejection::NotOnWorklist)
    }
}
