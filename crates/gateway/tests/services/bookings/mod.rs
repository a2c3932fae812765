//! Holds, bookings and appointments through the services.

pub(crate) mod ages;
pub(crate) mod appointments;
pub(crate) mod bulk;
pub(crate) mod consistency;
pub(crate) mod history;
pub(crate) mod holds;
pub(crate) mod lists;
mod mine;
mod needs;
mod routine_referrals;
pub(crate) mod same_day;
pub(crate) mod stranded;
pub(crate) mod studies;
