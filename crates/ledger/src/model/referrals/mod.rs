//! Types for referrals and their offers.

pub(crate) mod decision;
pub(crate) mod offer;
pub(crate) mod reach;
pub(crate) mod referral;
pub(crate) mod routing;
pub(crate) mod stage;
pub(crate) mod times;
pub(crate) mod turn;
