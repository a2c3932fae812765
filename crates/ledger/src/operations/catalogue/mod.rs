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
