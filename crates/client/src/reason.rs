//! Classification of error reasons for retries.

use api::v1::ErrorReason;
use tonic::Status;
use tonic_types::StatusExt;

/// Returns the reason in a status, or `None` if it has no known one.
#[must_use]
pub fn reason_of(status: &Status) -> Option<ErrorReason> {
    api::reason::from_name(&status.get_details_error_info()?.reason)
}

/// Returns whether the error is transient, so that the same item should be sent again.
#[must_use]
pub fn is_retryable(reason: ErrorReason) -> bool {
    api::reason::catalogue_entry(reason).retry_after.is_some()
}

/// Returns whether the error is final, so that the same request would fail again.
#[must_use]
pub fn is_final(reason: ErrorReason) -> bool {
    api::reason::catalogue_entry(reason).is_final()
}
