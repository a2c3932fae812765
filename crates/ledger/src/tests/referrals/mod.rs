//! Tests of referrals and their offers.

mod acknowledgements;
mod ages;
mod alerts;
mod coordination;
mod duplicates;
mod identification;
mod incidents;
pub(crate) mod initial_offering;
mod journeys;
pub(crate) mod lifecycle;
mod night;
mod notes;
pub(crate) mod offers;
mod paging;
mod paging_level_12;
pub(crate) mod queue;
pub(crate) mod referral_property;
mod reopening;
mod replacement;
mod routine;
mod suspensions;
pub(crate) mod urgency;
mod watch;
