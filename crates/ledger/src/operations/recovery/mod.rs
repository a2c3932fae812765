//! Operations on the worklist of a restore.

pub(crate) mod report_lost_booking;
pub(crate) mod settle_item;

pub use report_lost_booking::ReportLostBooking;
pub use settle_item::SettleRecoveryItem;
