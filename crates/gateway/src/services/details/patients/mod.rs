//! A facility's own patients: finding, registering, correcting and merging them. The `matching`
//! crate decides who is who.

mod comparison;
mod directory;
pub(super) mod duplicates;
mod enrolment;
mod entry;
mod identity_change;
pub(super) mod identity_requests;
pub(super) mod merges;
mod profile;
mod query;
mod register;
mod roster;
mod scan;
mod search;
mod update;

pub(in crate::services) use comparison::describe;
pub(in crate::services) use directory::Directory;
pub(in crate::services) use enrolment::{Enrolment, has_basis, plan};
pub(in crate::services) use entry::{NewPatient, holder_name};
pub(super) use profile::profile;
pub(super) use register::register;
pub(in crate::services) use register::{
    consent_to_visit, disclose, register_with_seed, resembles_another,
};
pub(in crate::services) use search::patient_of_booking;
pub(super) use search::search;
pub(super) use update::update;
