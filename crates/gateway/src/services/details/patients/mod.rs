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
pub(super) use search::search;
pub(super) use update::update;
