//! Operations on bed counts and ward reports.

pub(crate) mod acknowledge;
pub(crate) mod confirm_capacity;
pub(crate) mod count_beds;
pub(crate) mod heartbeat;
pub(crate) mod record_presence;
pub(crate) mod report;
pub(crate) mod set_beds;
