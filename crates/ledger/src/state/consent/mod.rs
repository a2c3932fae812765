//! Stored state of consent, judicial orders and the policy.

pub(crate) mod evidence;
pub(crate) mod papers;
pub(crate) mod permissions;
pub(crate) mod permit;
pub(crate) mod resting;
