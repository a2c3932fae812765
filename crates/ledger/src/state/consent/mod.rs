//! Stored state of consent, judicial orders and the policy.

pub(crate) mod basis_index;
pub(crate) mod dependents;
pub(crate) mod evidence;
pub(crate) mod legal_check;
mod lowered_emergencies;
pub(crate) mod permissions;
pub(crate) mod retention;
mod table;
