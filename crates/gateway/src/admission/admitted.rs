//! What admission passes on to the service that handles a call.

use super::rate_limiter::RateLimitKey;
use crate::access::Authentication;
use crate::access::methods::AccessRule;
use crate::errors::ApiError;
use replica::Instant;
use std::time::Duration;
use tonic::Extensions;

/// The results of a call's admission. They are one request extension, because each extension costs
/// an allocation.
#[derive(Clone, Copy, Default)]
pub(crate) struct Admitted {
    /// The method's access rule; `None` for an unknown method.
    pub rule: Option<AccessRule>,
    /// The caller's credentials.
    pub authentication: Authentication,
    /// Whose rate limits the call counts against.
    pub rate_limit_key: RateLimitKey,
    /// The time that admission took.
    pub delay: AdmissionDelay,
}

impl Admitted {
    /// Reads the results from a request. A call that bypassed admission has no access rule.
    pub fn from_extensions(extensions: &Extensions) -> Self {
        extensions.get().copied().unwrap_or_default()
    }
}

/// A request extension with the reason why authentication failed, for a method that was admitted
/// all the same. The call fails with it unless its service ignores the credentials.
#[derive(Clone)]
pub(crate) struct InvalidCredentials(pub ApiError);

/// How much of a call's deadline has passed before its service runs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct AdmissionDelay {
    /// The time that the call spent in admission, which counts against the default deadline.
    pub queued: Duration,
    /// When the call arrived. A deadline set by the caller is measured from this instant, so it
    /// includes the time spent reading the body and resolving an idempotency key.
    pub arrival: Option<Instant>,
}
