//! Types for consent, judicial orders and the policy.

pub(crate) mod basis;
pub(crate) mod evidence;
pub(crate) mod policy;
pub(crate) mod policy_defaults;
pub(crate) mod policy_settings;
pub(crate) mod records;
