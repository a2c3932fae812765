//! Disaster recovery: replaying the journal, starting a new incarnation of the cluster, and
//! repeating the later withdrawals and bookings.

pub(crate) mod bookings;
pub(crate) mod incarnation;
mod later;
pub(crate) mod replay;
mod replay_care;
mod replay_catalogue;
mod replay_staff;
pub(crate) mod withdrawals;
