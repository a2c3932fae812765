//! Disaster recovery: replaying the journal, starting a new incarnation of the cluster, and
//! repeating the later withdrawals and bookings. [`rules`] says what becomes of each later event.

pub(crate) mod bookings;
mod clinics;
mod dropped;
mod edits;
pub(crate) mod incarnation;
mod later;
pub(crate) mod repeat;
pub(crate) mod replay;
mod replay_care;
mod replay_catalogue;
mod replay_staff;
mod restrictions;
pub(crate) mod rules;
mod withdrawals;
