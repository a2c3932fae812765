//! Operations on the worklist of a restore.

pub(crate) mod report_lost_booking;
pub(crate) mod settle_item;
