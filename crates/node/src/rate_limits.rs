//! Converts the configured rate limits into the gateway's settings.

use configuration::Admission;
use gateway::{RateLimit, RateLimits, Settings};
use std::num::NonZeroU32;

/// The gateway's default settings with these rate limits.
pub(super) fn settings(admission: &Admission) -> Settings {
    let rate_limits = RateLimits {
        total: nonzero_rate(admission.commands_per_second),
        institution: nonzero_rate(admission.institution_commands_per_second),
        anonymous: nonzero_rate(admission.anonymous_commands_per_second),
        citizen: nonzero_rate(admission.citizen_commands_per_second),
        desk: nonzero_rate(admission.caller_commands_per_second),
        facility: nonzero_rate(admission.facility_commands_per_second),
        operator: nonzero_rate(admission.operator_commands_per_second),
    };
    Settings {
        loopback_limit: RateLimit::per_second(nonzero_rate(admission.loopback.total)),
        loopback_limit_per_caller: RateLimit::per_second(nonzero_rate(admission.loopback.caller)),
        rate_limits,
        ..Settings::default()
    }
}

fn nonzero_rate(per_second: u64) -> NonZeroU32 {
    NonZeroU32::new(u32::try_from(per_second).unwrap_or(u32::MAX)).unwrap_or(NonZeroU32::MIN)
}
