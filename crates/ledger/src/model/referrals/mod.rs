//! Types for referrals and their offers.

pub(crate) mod acknowledgement;
pub(crate) mod alert;
pub(crate) mod coordination;
pub(crate) mod decision;
pub(crate) mod emergency_queue;
pub(crate) mod incident;
pub(crate) mod journey;
pub(crate) mod note;
pub(crate) mod offer;
pub(crate) mod pathway;
pub(crate) mod queue_priority;
pub(crate) mod referral;
pub(crate) mod routing;
pub(crate) mod search_radius;
pub(crate) mod stage;
pub(crate) mod times;
pub(crate) mod transfer_text;
