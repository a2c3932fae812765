//! Decides where and when a failed call is retried.
//!
//! Nothing here is generic, so it is compiled once instead of at each of hundreds of call sites.

use super::{Attempt, Session, record_failure};
use crate::call_kind::CallKind;
use crate::error::{ClientError, UnresponsiveServer};
use crate::reason::reason_of;
use crate::{limits, status};
use api::v1::ErrorReason;
use futures::future::BoxFuture;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use tonic::metadata::MetadataMap;
use tonic::{Code, Status};

/// The state of one call across its attempts.
pub(super) struct Failover<'a> {
    session: &'a Session,
    purpose: CallKind,
    started: Instant,
    first_server: usize,
    /// The number of attempts before the current one.
    turn: usize,
    /// Whether the current attempt's timeout is the call's deadline.
    lasts_until_deadline: bool,
    unresponsive: Vec<UnresponsiveServer>,
    abandoned_attempt: bool,
    no_quorum: bool,
    /// A node waits for its index before it reports this, so the last retry usually times out.
    history_error: Option<ClientError>,
    /// The leader's last rejection of a membership change.
    membership_error: Option<Status>,
    /// The number of consecutive failures that a retry is unlikely to fix.
    futile_attempts: usize,
}

impl<'a> Failover<'a> {
    pub fn new(session: &'a Session, purpose: CallKind) -> Self {
        Self {
            session,
            purpose,
            started: Instant::now(),
            first_server: session.preferred_server.load(Ordering::Relaxed),
            turn: 0,
            lasts_until_deadline: false,
            unresponsive: Vec::new(),
            abandoned_attempt: false,
            no_quorum: false,
            history_error: None,
            membership_error: None,
            futile_attempts: 0,
        }
    }

    /// Returns the next attempt and its timeout.
    pub fn start_attempt(&mut self) -> (Attempt, Duration) {
        let remaining = self.remaining();
        let timeout = self.session.attempt_timeout(self.purpose, self.turn).min(remaining);
        self.lasts_until_deadline = timeout == remaining;

        // Give the server the call's full remaining deadline, not this attempt's shorter timeout.
        // Otherwise it could reject a slow call as expired while the call still has time.
        (self.session.new_attempt(self.server(), remaining), timeout)
    }

    /// Makes later calls prefer the server that responded, unless it is drained.
    pub fn record_success(&self, response: &MetadataMap) {
        let is_drained = response.contains_key(api::DRAINED_HEADER);
        let preferred = self.server() + usize::from(is_drained);
        self.session.preferred_server.store(preferred, Ordering::Relaxed);
    }

    /// Waits until the next attempt may start, or returns the error that ends the call. `status` is
    /// `None` if the current attempt timed out.
    ///
    /// The future is boxed, because each calling crate would otherwise compile its body.
    pub fn wait_for_retry(
        &mut self,
        status: Option<Status>,
    ) -> BoxFuture<'_, Result<(), ClientError>> {
        Box::pin(async move {
            let mut result = match status {
                Some(status) => self.handle_error(status).await,
                None => self.handle_timeout(),
            };
            self.turn += 1;

            // A server without a leader waits for one until the deadline, so the call can time out
            // before any server reports a lack of quorum. Check for that separately.
            if let Err(ClientError::Timeout { no_quorum: no_quorum @ false, .. }) = &mut result {
                *no_quorum = self.lacks_quorum().await;
            }
            result
        })
    }

    fn handle_timeout(&mut self) -> Result<(), ClientError> {
        if self.lasts_until_deadline {
            return Err(self.timeout_error());
        }

        let address = self.address();
        record_failure(&mut self.unresponsive, address, status::timed_out_text());
        self.abandoned_attempt = true;
        Ok(())
    }

    async fn handle_error(&mut self, status: Status) -> Result<(), ClientError> {
        let failure = status::describe(&status);
        // The node to replace is down, and the new one has not joined. Neither may hide the
        // leader's answer.
        if status::is_membership_rejected(&status) {
            self.membership_error = Some(status.clone());
        }
        let rejection =
            self.membership_error.clone().filter(|_| status::is_out_of_service(&status));
        let status = rejection.unwrap_or(status);

        if let Some(reason) = reason_of(&status) {
            let lacks_history =
                self.purpose == CallKind::Read && reason == ErrorReason::HistoryUnavailable;
            self.history_error = lacks_history.then(|| ClientError::Rejected {
                status: Box::new(status.clone()),
                request: self.session.request,
            });
            self.no_quorum = reason == ErrorReason::NoQuorum;
        }
        self.futile_attempts =
            if is_retry_futile(self.purpose, &status) { self.futile_attempts + 1 } else { 0 };

        let servers = self.session.servers.len();
        let keep_trying = self.futile_attempts < servers
            || self.started.elapsed() < limits::CONNECTION_REFUSED_TIMEOUT;
        let Some(pause) = status::retry_delay(&status, self.turn + 1, servers)
            .filter(|pause| *pause < self.remaining() && keep_trying)
        else {
            return Err(self.final_error(status));
        };

        let address = self.address();
        record_failure(&mut self.unresponsive, address, failure);
        tokio::time::sleep(pause).await;
        Ok(())
    }

    fn final_error(&mut self, status: Status) -> ClientError {
        let is_final = !status::is_transport_error(&status) && status.code() != Code::Unavailable;
        let in_doubt = self.abandoned_attempt && self.purpose != CallKind::Read && !is_final;
        let lost_without_quorum = self.no_quorum && status::is_transport_error(&status);
        if in_doubt || lost_without_quorum || status::is_timeout(&status) {
            return self.timeout_error();
        }

        let unresponsive = std::mem::take(&mut self.unresponsive);
        self.session.status_error(self.purpose, status, unresponsive, self.address())
    }

    fn timeout_error(&mut self) -> ClientError {
        let timeout = self.session.timeout_error(self.purpose, &self.address(), self.no_quorum);
        self.history_error.take().unwrap_or(timeout)
    }

    /// Returns whether some servers respond but none is ready.
    async fn lacks_quorum(&self) -> bool {
        let results = self.session.call_each(limits::ATTEMPT_TIMEOUT_MIN, Attempt::status).await;
        let ready: Vec<_> =
            results.into_iter().filter_map(|(_, result)| Some(result.ok()?.ready)).collect();
        !ready.is_empty() && !ready.contains(&true)
    }

    fn remaining(&self) -> Duration {
        self.session.timeout.saturating_sub(self.started.elapsed())
    }

    /// Returns the index of the current attempt's server.
    fn server(&self) -> usize {
        (self.first_server + self.turn) % self.session.servers.len()
    }

    fn address(&self) -> String {
        self.session.servers[self.server()].address.clone()
    }
}

/// Returns whether a retry is unlikely to help.
fn is_retry_futile(purpose: CallKind, status: &Status) -> bool {
    let rejected = purpose == CallKind::Membership && status::is_membership_rejected(status);
    rejected || status::is_connection_refused(status)
}
