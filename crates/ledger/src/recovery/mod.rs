//! Disaster recovery: journal replay, withdrawals that outlast a restore, and new incarnations.

pub(crate) mod incarnation;
pub(crate) mod replay;
mod replay_staff;
pub(crate) mod withdrawals;
