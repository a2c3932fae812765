//! Tests of restoring and journal replay.

pub(crate) mod bookings;
pub(crate) mod changes;
mod clinics;
mod incarnation;
pub(crate) mod replay;
pub(crate) mod restoring;
pub(crate) mod withdrawals;
