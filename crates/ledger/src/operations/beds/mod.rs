//! Operations on bed counts and ward reports.

pub(crate) mod acknowledge;
pub(crate) mod confirm_capacity;
pub(crate) mod count_beds;
mod count_order;
pub(crate) mod heartbeat;
pub(crate) mod record_presence;
pub(crate) mod report;
pub(crate) mod set_beds;

pub use acknowledge::Acknowledge;
pub use confirm_capacity::ConfirmCapacity;
pub use count_beds::CountBeds;
pub use heartbeat::Heartbeat;
pub use record_presence::RecordPresence;
pub use report::Report;
pub use set_beds::SetBeds;
