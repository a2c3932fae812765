//! What the agent's tasks share.

use crate::metrics::Metrics;
use crate::site::Site;
use crate::store::{NotSaved, Store};
use api::v1::ErrorReason;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{Consistency, DisputeBookingRequest, StreamCapacityRequest};
use client::{ClientError, Session, call, is_retryable};
use i18n::Language;
use ledger::limits::REASON_BYTES_MAX;
use tonic::Code;
use uuid::Uuid;

pub(crate) const LINEARIZABLE: Option<Consistency> =
    Some(Consistency { want: Some(Want::Linearizable(true)) });

/// Opens a session with the cluster. It is called for each reconnection, so it can pick up a
/// renewed token or certificate.
pub type Connect = Box<dyn Fn() -> Result<Session, String> + Send + Sync>;

pub(crate) struct Context {
    pub site: Site,
    pub store: Store,
    /// Held from reading the state for a message until that message is saved.
    pub resolving: tokio::sync::Mutex<()>,
    pub metrics: Metrics,
    pub connect: Connect,
    /// The language of acknowledgements and of the notes about census files.
    pub language: Language,
}

impl Context {
    /// Logs and counts a change that the cluster rejected.
    pub fn note_rejection(&self, change: &str, subject: &str, reason: &'static str) {
        tracing::warn!(change, subject, reason, "the cluster rejected a change");
        self.metrics.rejections.count(reason);
    }

    /// Disputes a booking, which puts it on the worklist of the facility's staff.
    pub async fn dispute(
        &self,
        session: &Session,
        booking: u64,
        mut reason: String,
    ) -> Result<(), Interruption> {
        reason.truncate(reason.floor_char_boundary(REASON_BYTES_MAX));
        let request = DisputeBookingRequest {
            name: format!("bookings/{booking}"),
            reason,
            author: session.author(),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let result = session.send(call!(BookingServiceClient::dispute_booking, request)).await;
        if let Err(reason) = answer(result)? {
            self.note_rejection("dispute", &request.name, reason);
        }
        Ok(())
    }
}

/// Returns the first message of a site's capacity stream.
pub(crate) fn opening_request(site: &Site, session: &Session) -> StreamCapacityRequest {
    let facility = site.facility_name();
    let stream_id = Uuid::now_v7().to_string();
    StreamCapacityRequest { facility, stream_id, author: session.author(), ..Default::default() }
}

/// Why a task must start over, in words for the log.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Interruption(pub String);

impl Interruption {
    /// Logs the interruption, unless it repeats the last one.
    pub fn log_once(self, last: &mut Option<Self>, what: &str) {
        if last.as_ref() != Some(&self) {
            tracing::warn!(error = %self, "{what}; retrying");
        }
        *last = Some(self);
    }
}

impl From<ClientError> for Interruption {
    fn from(error: ClientError) -> Self {
        Self(error.summary().en)
    }
}

impl From<NotSaved> for Interruption {
    fn from(_: NotSaved) -> Self {
        Self("the journal cannot be written".to_owned())
    }
}

impl From<std::io::Error> for Interruption {
    fn from(error: std::io::Error) -> Self {
        Self(error.to_string())
    }
}

/// Separates the cluster's final rejection of a call, whose reason becomes the inner error, from
/// failures after which the same call should be tried again.
pub(crate) fn answer<T>(
    result: Result<T, ClientError>,
) -> Result<Result<T, &'static str>, Interruption> {
    let error = match result {
        Ok(response) => return Ok(Ok(response)),
        Err(error) => error,
    };
    let temporary = [Code::Unauthenticated, Code::Unavailable, Code::DeadlineExceeded];
    match (&error, error.reason()) {
        (ClientError::Rejected { status, .. }, Some(reason))
            if !is_retryable(reason)
                && reason != ErrorReason::UpgradeUnfinished
                && !temporary.contains(&status.code()) =>
        {
            Ok(Err(api::reason::name(reason)))
        }
        _ => Err(error.into()),
    }
}
