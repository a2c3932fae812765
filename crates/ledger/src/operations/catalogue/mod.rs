//! Operations on institutions, facilities and services.

pub(crate) mod add_service;
pub(crate) mod close_facility;
pub(crate) mod close_service;
pub(crate) mod edit_facility;
mod edits;
mod import_steps;
pub(crate) mod merge_facility;
pub(crate) mod put_facility;
pub(crate) mod put_institution;
pub(crate) mod reopen_facility;
pub(crate) mod reopen_service;
pub(crate) mod set_emergency_rate;
pub(crate) mod set_intake;
pub(crate) mod set_preparation;
pub(crate) mod suspend;

pub use add_service::AddService;
pub use close_facility::CloseFacility;
pub use close_service::CloseService;
pub use edit_facility::EditFacility;
pub use merge_facility::MergeFacility;
pub use put_facility::{PutFacility, PutService};
pub use put_institution::PutInstitution;
pub use reopen_facility::ReopenFacility;
pub use reopen_service::ReopenService;
pub use set_emergency_rate::SetEmergencyRate;
pub use set_intake::SetIntake;
pub use set_preparation::SetPreparation;
pub use suspend::{Resume, Suspend};
