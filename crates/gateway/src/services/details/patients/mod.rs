//! A facility's own patients: finding, registering and correcting them.

mod directory;
mod enrolment;
mod profile;
mod query;
mod register;
mod roster;
mod search;
mod update;

pub(in crate::services) use directory::Directory;
pub(in crate::services) use enrolment::{Enrolment, NewPatient, check_supported, name_key, plan};
pub(super) use profile::profile;
pub(super) use register::register;
pub(in crate::services) use register::{consent_to_visit, disclose, register_with_seed};
pub(in crate::services) use search::patient_of_booking;
pub(super) use search::search;
pub(super) use update::update;
