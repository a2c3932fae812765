//! Classification of failed attempts into server rejections and connection failures.

use super::reason::reason_of;
use crate::limits;
use api::v1::ErrorReason;
use auth::TlsError;
use i18n::{Texts, t};
use std::error::Error;
use std::io;
use std::time::Duration;
use tonic::{Code, Status, TimeoutExpired};
use tonic_types::StatusExt;

/// Describes a failure: the server's own message, or the connection error.
pub(super) fn describe(status: &Status) -> Texts<String> {
    if let Some(percent) = loaded_percent(status) {
        return t!("output-loading", percent);
    }
    if let Some(localized) = status.get_details_localized_message() {
        return Texts { es: localized.message.clone(), en: localized.message };
    }
    if let Some(unsecured) = TlsError::find_in(status) {
        return unsecured.texts();
    }
    if is_connection_refused(status) {
        return t!("client-connection-refused").into();
    }
    if has_io_error(status, io::ErrorKind::TimedOut) {
        return timed_out_text();
    }
    let message = status.message();
    t!("client-connection-lost", message)
}

/// Returns how much of its checkpoint a node has loaded, if it is still starting.
pub(super) fn loaded_percent(status: &Status) -> Option<u64> {
    status.get_details_error_info()?.metadata.get(api::health::LOADED_PERCENT_KEY)?.parse().ok()
}

/// Returns the description of a server that timed out.
pub(super) fn timed_out_text() -> Texts<String> {
    t!("client-response-timed-out").into()
}

/// Returns whether the deadline passed without a response.
pub(super) fn is_timeout(status: &Status) -> bool {
    causes(status).any(|error| error.is::<TimeoutExpired>())
        || (status.code() == Code::DeadlineExceeded && status.get_details_error_info().is_none())
}

/// Returns whether the failure is a transport error. A server's own rejections always carry a
/// reason.
pub(super) fn is_transport_error(status: &Status) -> bool {
    let lost = matches!(status.code(), Code::Unavailable | Code::Unknown | Code::Cancelled);
    lost && status.get_details_error_info().is_none()
}

/// Returns whether the connection was refused.
pub(super) fn is_connection_refused(status: &Status) -> bool {
    has_io_error(status, io::ErrorKind::ConnectionRefused)
}

/// Returns whether a membership change was rejected, which needs an operator's intervention.
pub(super) fn is_membership_rejected(status: &Status) -> bool {
    reason_of(status) == Some(ErrorReason::MembershipRefused)
}

/// Returns whether a server could not pass a call on: it is down, or knows no leader.
pub(super) fn is_out_of_service(status: &Status) -> bool {
    is_connection_refused(status)
        || matches!(reason_of(status), Some(ErrorReason::NoQuorum | ErrorReason::NotReady))
}

/// Returns the delay before the next attempt, or `None` if a retry would not help. The delay is
/// zero until every server has been tried in this round, since the next server may respond.
pub(super) fn retry_delay(status: &Status, attempts: usize, servers: usize) -> Option<Duration> {
    if status.code() == Code::Unimplemented || TlsError::find_in(status).is_some() {
        // Try each of the other servers once: during an upgrade, one of them may already have the
        // newer version or the newer certificates.
        return (attempts < servers).then_some(Duration::ZERO);
    }
    let transient = is_transport_error(status) || status.code() == Code::Unavailable;
    if !transient || is_timeout(status) {
        return None;
    }
    if !attempts.is_multiple_of(servers) {
        return Some(Duration::ZERO);
    }
    let advised = status.get_details_retry_info().and_then(|info| info.retry_delay);
    Some(advised.unwrap_or(limits::RETRY_PAUSE).clamp(limits::RETRY_PAUSE, limits::RETRY_PAUSE_MAX))
}

/// Iterates over the local causes of a failure, nearest first.
fn causes(status: &Status) -> impl Iterator<Item = &(dyn Error + 'static)> {
    std::iter::successors(Error::source(status), |&error| error.source())
}

fn has_io_error(status: &Status, kind: io::ErrorKind) -> bool {
    causes(status).filter_map(io_error_kind).any(|actual| actual == kind)
}

fn io_error_kind(error: &(dyn Error + 'static)) -> Option<io::ErrorKind> {
    if error.is::<TimeoutExpired>() {
        return Some(io::ErrorKind::TimedOut);
    }
    error.downcast_ref::<io::Error>().map(io::Error::kind)
}
