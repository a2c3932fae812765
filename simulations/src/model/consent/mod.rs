//! The reference model of consent, judicial orders and the policy.

pub(crate) mod consents;
pub(crate) mod evidence;
pub(crate) mod legal_basis;
pub(crate) mod orders;
pub(crate) mod policies;
pub(crate) mod withdrawals;
