//! Tests of referrals and their offers.

mod acknowledgements;
mod ages;
mod alerts;
mod coordination;
mod duplicates;
mod identification;
mod incidents;
pub(crate) mod initial_offering;
pub(crate) mod lifecycle;
mod notes;
pub(crate) mod offers;
pub(crate) mod queue;
pub(crate) mod referral_property;
mod reopening;
mod replacement;
mod routine;
mod suspensions;
pub(crate) mod urgency;
mod watch;
