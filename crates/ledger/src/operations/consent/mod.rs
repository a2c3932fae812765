//! Operations on consent, judicial orders and the policy.

pub(crate) mod answer_consent_request;
pub(crate) mod countersign_order;
pub(crate) mod decide_booking;
pub(crate) mod dispute;
pub(crate) mod end_order;
pub(crate) mod enter_order;
pub(crate) mod grant_consent;
pub(crate) mod justify;
pub(crate) mod put_policy;
pub(crate) mod review_booking;
pub(crate) mod review_consent;
pub(crate) mod revoke_consent;
