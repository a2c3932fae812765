//! Imports capabilities, and suspends and resumes intake.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::diversion::{check_known, parse_resume, parse_suspend};
use api::{FieldError, v1};
use calendar::Zone;
use ledger::model::{FacilityCapabilities, Moment, ZoneOffset};
use ledger::{Operation, View};
use std::ops::Range;

/// The years 2025 to 2064, in Unix time. The range is fixed, so that a retry is the same command.
const OFFSET_SECONDS: Range<u64> = 1_735_689_600..2_997_993_600;

const WEEK_SECONDS: u64 = 7 * 86_400;

pub(super) async fn suspend(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SuspendIntakeRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |view: &View, input: &v1::SuspendIntakeRequest| {
        parse_suspend(view, input).map(Operation::Suspend)
    };
    gateway.change_without_result(call, input, operation).await
}

pub(super) async fn resume(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ResumeIntakeRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |view: &View, input: &v1::ResumeIntakeRequest| {
        parse_resume(view, input).map(Operation::Resume)
    };
    gateway.change_without_result(call, input, operation).await
}

/// Checks imported capabilities against the policy, and adds the offsets that their hours need.
pub(super) fn prepare_capabilities(
    view: &View,
    capabilities: &mut FacilityCapabilities,
    zone: Zone,
) -> Result<(), FieldError> {
    check_known(view, "capabilities", capabilities.declared.iter().map(|it| it.capability))?;
    if capabilities.declared.iter().any(|declared| !declared.hours.is_empty()) {
        capabilities.offsets = zone_offsets(zone);
    }
    Ok(())
}

fn zone_offsets(zone: Zone) -> Vec<ZoneOffset> {
    let offset_at = |second| zone.to_local(Moment::from_seconds(second)).offset_seconds;
    let mut second = OFFSET_SECONDS.start;
    let mut current = offset_at(second);
    let mut offsets = vec![ZoneOffset { since: Moment::ZERO, seconds: current }];
    while second < OFFSET_SECONDS.end {
        if offset_at(second + WEEK_SECONDS) == current {
            second += WEEK_SECONDS;
            continue;
        }
        while offset_at(second) == current {
            second += 3_600;
        }
        current = offset_at(second);
        offsets.push(ZoneOffset { since: Moment::from_seconds(second), seconds: current });
    }
    offsets
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_follow_daylight_saving_time_at_the_border() {
        let offsets = |name| zone_offsets(Zone::parse(name).unwrap());
        assert_eq!(offsets("America/Mexico_City").len(), 1);
        // 2025-03-09 at 10:00 UTC.
        let since = Moment::from_seconds(1_741_514_400);
        assert_eq!(offsets("America/Tijuana")[1], ZoneOffset { since, seconds: -7 * 3_600 });
    }
}
