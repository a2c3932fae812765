//! Disaster recovery: journal replay and the start of a new incarnation.

pub(crate) mod incarnation;
pub(crate) mod replay;
mod replay_staff;
