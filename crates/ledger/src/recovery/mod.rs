//! Disaster recovery: journal replay, the withdrawals that no restore undoes, and the start of a
//! new incarnation.

pub(crate) mod incarnation;
pub(crate) mod replay;
mod replay_staff;
pub(crate) mod withdrawals;
