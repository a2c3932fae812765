//! Admission: authentication, rate limits, concurrency limits and deadlines, applied before a
//! request body is read.
//!
//! It is a layer over all services, so other protocols follow the same rules as gRPC.
//! `authentication` identifies the caller, and `origin` finds the client address. `rate_limiter`,
//! `queue` and `quotas` keep one caller from crowding out others, and `low_priority` keeps searches
//! from delaying bookings.

mod admitted;
mod authentication;
mod bucket;
mod deadline;
mod expiring_certificates;
mod layer;
pub(crate) mod level_guard;
mod low_priority;
mod origin;
pub(crate) mod policy_guard;
mod queue;
mod quotas;
mod rate_limiter;
mod reloadable_limiters;
mod span;

pub(crate) use admitted::{Admitted, InvalidCredentials};
pub(crate) use authentication::{AuthenticationSlot, dpop_proof};
pub(crate) use deadline::{CallContext, parse_grpc_timeout};
pub(crate) use layer::{Admission, AdmissionLayer};
pub(crate) use low_priority::SearchKind;
pub(crate) use quotas::Quotas;
pub(crate) use rate_limiter::RateLimitKey;
pub use reloadable_limiters::ReloadableLimiters;
