//! Disaster recovery: replaying the journal, reapplying erasures and revocations after a restore to
//! an earlier time, and starting a new incarnation of the cluster.

pub(crate) mod incarnation;
pub(crate) mod replay;
mod replay_care;
mod replay_staff;
pub(crate) mod withdrawals;
