//! Rate limits: one for each caller by role, one for each institution, and one for the node.
//!
//! Authenticated callers that exceed a limit are slowed down, so that imports and streams finish.
//! Anonymous callers are rejected. Unauthenticated loopback callers have separate limits.

use super::bucket::{Buckets, RetryAfter, limit_with_burst};
use super::origin::Origin;
use crate::access::Authentication;
use crate::errors::ApiError;
use crate::limits::{
    CALLERS_EVICTION_INTERVAL, SIGN_IN_ATTEMPTS_BURST, SIGN_IN_ATTEMPTS_PER_MINUTE,
};
use crate::settings::Settings;
use api::v1::ErrorReason;
use ledger::model::{Author, InstitutionCode, Role};
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// The rate-limit identity of a call: the authenticated caller, or else the client address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RateLimitKey {
    pub(super) identity: CallerKey,
    institution: Option<InstitutionCode>,
    /// Whether the call comes from localhost without credentials, and the node trusts such calls.
    is_loopback: bool,
}

/// The key that distinguishes callers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum CallerKey {
    Caller(Author),
    Address(IpAddr),
}

impl RateLimitKey {
    /// Returns the rate-limit identity of a call.
    pub fn for_call(proof: &Authentication, origin: &Origin) -> Self {
        match proof.caller() {
            Some(caller) => {
                let by_code = || InstitutionCode::parse(caller.facility?.institution());
                let institution = caller.institution.or_else(by_code);
                Self { identity: CallerKey::Caller(caller.author), institution, is_loopback: false }
            }
            None => {
                let identity = CallerKey::Address(origin.rate_limit_address());
                let is_loopback = *proof == Authentication::TrustedLoopback;
                Self { identity, institution: None, is_loopback }
            }
        }
    }
}

impl Default for RateLimitKey {
    fn default() -> Self {
        Self::for_call(&Authentication::Anonymous, &Origin::default())
    }
}

/// The rate limits of a node.
pub(crate) struct RateLimiters {
    loopback: Buckets<CallerKey>,
    loopback_total: Buckets<()>,
    anonymous: Buckets<CallerKey>,
    citizens: Buckets<CallerKey>,
    desks: Buckets<CallerKey>,
    facilities: Buckets<CallerKey>,
    operators: Buckets<CallerKey>,
    institutions: Buckets<InstitutionCode>,
    /// The limit for citizens and anonymous callers together. Anyone can obtain more accounts and
    /// addresses to evade the per-caller limits, so this limit keeps half of the node's total rate
    /// for staff.
    public: Buckets<()>,
    total: Buckets<()>,
    sign_in_attempts: Buckets<CallerKey>,
    last_eviction: Mutex<Instant>,
}

impl RateLimiters {
    /// Creates the rate limiter with full buckets.
    pub fn new(settings: &Settings) -> Self {
        let limits = settings.rate_limits;
        let half = NonZeroU32::new(limits.total.get() / 2).unwrap_or(NonZeroU32::MIN);
        Self {
            loopback: Buckets::rejecting(settings.loopback_limit_per_caller),
            loopback_total: Buckets::rejecting(settings.loopback_limit),
            anonymous: Buckets::rejecting(limit_with_burst(limits.anonymous)),
            citizens: Buckets::delaying(limits.citizen),
            desks: Buckets::delaying(limits.desk),
            facilities: Buckets::delaying(limits.facility),
            operators: Buckets::delaying(limits.operator),
            institutions: Buckets::delaying(limits.institution),
            public: Buckets::delaying(half),
            total: Buckets::delaying(limits.total),
            sign_in_attempts: Buckets::per_minute(
                SIGN_IN_ATTEMPTS_PER_MINUTE,
                SIGN_IN_ATTEMPTS_BURST,
            ),
            last_eviction: Mutex::new(Instant::now()),
        }
    }

    /// Counts one call, and returns how long it should wait.
    pub fn admit(&self, key: RateLimitKey) -> Result<Duration, ApiError> {
        Ok(self.take(key, NonZeroU32::MIN)?)
    }

    /// Counts a call that requests or enters a sign-in code.
    pub fn admit_sign_in_attempt(&self, key: RateLimitKey) -> Result<(), ApiError> {
        if !key.is_loopback {
            self.sign_in_attempts.take(key.identity, NonZeroU32::MIN)?;
        }
        Ok(())
    }

    /// Waits until the rate limits allow the commands of one stream message, however long that
    /// takes. Unauthenticated callers do not wait for capacity: their message is rejected if it
    /// exceeds a limit.
    pub async fn throttle(&self, key: RateLimitKey, commands: usize) -> Result<(), ApiError> {
        let mut remaining = u32::try_from(commands).unwrap_or(u32::MAX);
        let waits = matches!(key.identity, CallerKey::Caller(_));
        // Take one second's worth of commands at a time. That amount fits in every bucket, and lets
        // other callers proceed between the steps.
        let lowest =
            self.caller_buckets(key).rate.min(self.institutions.rate).min(self.public.rate);
        let step = if waits { lowest.get() } else { remaining };
        while let Some(part) = NonZeroU32::new(remaining.min(step)) {
            let delay = match self.take(key, part) {
                Ok(delay) => {
                    remaining -= part.get();
                    delay
                }
                Err(RetryAfter(delay)) if waits => delay,
                Err(rejected) => return Err(rejected.into()),
            };
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
        }
        Ok(())
    }

    /// Counts commands against every limit that applies, and returns the longest delay. The
    /// caller's own limit is checked first, so that commands rejected by it do not use up the
    /// limits shared with other callers.
    fn take(&self, key: RateLimitKey, commands: NonZeroU32) -> Result<Duration, RetryAfter> {
        self.evict_idle();
        let mut delay = self.caller_buckets(key).take(key.identity, commands)?;
        if key.is_loopback {
            return self.loopback_total.take((), commands);
        }
        if !matches!(key.identity, CallerKey::Caller(author) if author.role != Role::Citizen) {
            delay = delay.max(self.public.take((), commands)?);
        } else if let Some(institution) = key.institution {
            delay = delay.max(self.institutions.take(institution, commands)?);
        }
        Ok(delay.max(self.total.take((), commands)?))
    }

    const fn caller_buckets(&self, key: RateLimitKey) -> &Buckets<CallerKey> {
        match key.identity {
            CallerKey::Address(_) if key.is_loopback => &self.loopback,
            CallerKey::Address(_) => &self.anonymous,
            CallerKey::Caller(author) => match author.role {
                Role::Citizen => &self.citizens,
                Role::Desk => &self.desks,
                Role::Facility => &self.facilities,
                Role::Operator | Role::Auditor => &self.operators,
            },
        }
    }

    /// Periodically evicts callers whose buckets have refilled, to bound the tables.
    fn evict_idle(&self) {
        let Ok(mut last_eviction) = self.last_eviction.try_lock() else {
            return;
        };
        if last_eviction.elapsed() >= CALLERS_EVICTION_INTERVAL {
            *last_eviction = Instant::now();
            let Self { loopback, anonymous, citizens, desks, facilities, operators, .. } = self;
            for callers in [loopback, anonymous, citizens, desks, facilities, operators] {
                callers.evict_idle();
            }
            self.institutions.evict_idle();
            self.sign_in_attempts.evict_idle();
        }
    }
}

impl From<RetryAfter> for ApiError {
    fn from(RetryAfter(after): RetryAfter) -> Self {
        Self::with_retry_after(ErrorReason::RateLimited, after)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::{BATCH_MAX, RATE_BURST_SECONDS, RATE_QUEUE_SECONDS};
    use crate::settings::{RateLimit, RateLimits};

    const ONE_PER_SECOND: NonZeroU32 = NonZeroU32::MIN;
    /// The capacity of an idle bucket at one command per second.
    const IDLE_BUCKET_CAPACITY: u32 = RATE_BURST_SECONDS + RATE_QUEUE_SECONDS;

    fn count(commands: u32) -> NonZeroU32 {
        NonZeroU32::new(commands).expect("not zero")
    }

    fn rate_limiters(rate_limits: RateLimits) -> RateLimiters {
        RateLimiters::new(&Settings { rate_limits, ..Settings::default() })
    }

    fn caller_key(principal: u64, role: Role, institution: &str) -> RateLimitKey {
        let identity = CallerKey::Caller(Author { principal, role });
        RateLimitKey {
            identity,
            institution: InstitutionCode::parse(institution),
            is_loopback: false,
        }
    }

    fn address_key(last: u8, is_loopback: bool) -> RateLimitKey {
        RateLimitKey {
            identity: CallerKey::Address([127, 0, 0, last].into()),
            institution: None,
            is_loopback,
        }
    }

    #[tokio::test]
    async fn loopback_callers_are_rejected_by_their_own_limits_only() {
        let small = |commands| RateLimit { per_second: ONE_PER_SECOND, burst: count(commands) };
        let limiters = RateLimiters::new(&Settings {
            loopback_limit: small(1_000),
            loopback_limit_per_caller: small(400),
            rate_limits: RateLimits {
                total: ONE_PER_SECOND,
                anonymous: ONE_PER_SECOND,
                ..RateLimits::default()
            },
            ..Settings::default()
        });
        let throttle = async |last, commands| {
            limiters
                .throttle(address_key(last, true), commands)
                .await
                .map_err(|error| error.reason())
        };
        assert_eq!(throttle(1, 400).await, Ok(()));
        for _ in 0..20 {
            assert_eq!(throttle(1, 400).await, Err(ErrorReason::RateLimited));
        }
        assert_eq!(throttle(2, 400).await, Ok(()));
        assert_eq!(throttle(3, 400).await, Err(ErrorReason::RateLimited), "the total is used up");
        assert_eq!(throttle(1, 0).await, Ok(()));
        let minimum = RateLimit::per_second(ONE_PER_SECOND);
        let limiters = RateLimiters::new(&Settings {
            loopback_limit_per_caller: minimum,
            ..Settings::default()
        });
        assert_eq!(
            limiters.throttle(address_key(1, true), BATCH_MAX).await,
            Ok(()),
            "one message fits"
        );
    }

    #[test]
    fn authenticated_caller_is_delayed_then_rejected() {
        let limiters = rate_limiters(RateLimits { desk: ONE_PER_SECOND, ..RateLimits::default() });
        let take = |principal, role, commands| {
            limiters.take(caller_key(principal, role, "IMS"), count(commands)).ok()
        };
        assert_eq!(take(1, Role::Desk, RATE_BURST_SECONDS), Some(Duration::ZERO));
        assert_eq!(take(2, Role::Desk, IDLE_BUCKET_CAPACITY), Some(Duration::from_secs(5)));
        assert_eq!(take(2, Role::Desk, IDLE_BUCKET_CAPACITY), None);
        assert_eq!(take(2, Role::Operator, 1_000), Some(Duration::ZERO), "another role's limit");
    }

    #[test]
    fn callers_of_an_institution_share_one_limit() {
        let limiters =
            rate_limiters(RateLimits { institution: ONE_PER_SECOND, ..RateLimits::default() });
        let fits = |key| limiters.take(key, count(IDLE_BUCKET_CAPACITY)).is_ok();
        assert!(fits(caller_key(1, Role::Desk, "IMS")));
        assert!(!fits(caller_key(2, Role::Facility, "IMS")));
        assert!(fits(caller_key(3, Role::Desk, "IST")));
    }

    #[test]
    fn public_callers_cannot_exhaust_the_staff_limit() {
        let limiters = rate_limiters(RateLimits { total: count(2), ..RateLimits::default() });
        let fits = |key| limiters.take(key, count(IDLE_BUCKET_CAPACITY)).is_ok();
        assert!(fits(address_key(1, false)));
        assert!(!fits(address_key(2, false)) && !fits(caller_key(1, Role::Citizen, "")));
        assert!(fits(caller_key(1, Role::Desk, "IMS")));
        assert!(!fits(caller_key(2, Role::Desk, "IST")), "the node's limit is used up");
    }
}
