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

pub use answer_consent_request::{AnswerConsentRequest, ConsentAnswer};
pub use countersign_order::CountersignOrder;
pub use decide_booking::DecideBooking;
pub use dispute::Dispute;
pub use end_order::EndOrder;
pub use enter_order::EnterOrder;
pub use grant_consent::GrantConsent;
pub use justify::Justify;
pub use put_policy::PutPolicy;
pub use review_booking::ReviewBooking;
pub use review_consent::{CloseConsentDispute, CountersignConsent, DisputeConsent};
pub use revoke_consent::RevokeConsent;
