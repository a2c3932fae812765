//! The leader's worker that sends messages about appointments.
//!
//! [`plan`] finds what a patient has yet to be told about a [`visit`]. The `worker` commits that
//! message, and the `sender` of each medium then passes it to the [`Transport`] and records the
//! result. All of this is derived from the replicated state, so a new leader continues where the
//! old one stopped.

mod backlog;
pub mod plan;
mod queue;
mod sender;
pub mod series;
pub mod visit;
mod worker;

pub use backlog::Backlog;
pub use sender::report_failure;
pub use worker::run;

use ledger::View;
use ledger::model::{Medium, Moment, PatientMessage, Provider};
use notifications::channels::DeliveryError;
use notifications::timing::Timing;
use std::time::Duration;
use visit::Visit;

/// The name of the worker in logs and status.
pub const TASK_NAME: &str = "messages";

/// How messages reach patients: everything that needs a node's settings, keys or network.
pub trait Transport: Send + Sync + 'static {
    /// A message with its address and text.
    type Message: Send;

    /// Returns when messages may be sent.
    fn timing(&self) -> Timing<'_>;

    /// Returns the timeout of the worker's reads and proposals.
    fn cluster_timeout(&self) -> Duration;

    /// Returns the pause between two sweeps of all bookings.
    fn sweep_pause(&self) -> Duration {
        crate::limits::MESSAGE_SWEEP_PAUSE
    }

    /// Returns the bit set of media that reach a visit's patient or their representative.
    fn media(&self, view: &View, visit: &Visit<'_>, now: Moment) -> u8;

    /// Addresses and writes a queued message; `None` if the medium no longer reaches the patient.
    fn compose(
        &self,
        view: &View,
        visit: &Visit<'_>,
        message: PatientMessage,
        medium: Medium,
        now: Moment,
    ) -> Option<Self::Message>;

    /// Returns the maximum concurrent sends. It also bounds how many messages are sent twice after
    /// a change of leader.
    fn concurrency(&self, _medium: Medium) -> usize {
        crate::limits::MESSAGES_IN_FLIGHT_MAX
    }

    /// Sends a message, and returns the provider that accepted it. `excluded` is a bit mask of the
    /// providers that have already given up on it.
    fn send(
        &self,
        medium: Medium,
        message: Self::Message,
        excluded: u8,
    ) -> impl Future<Output = Result<Provider, DeliveryError>> + Send;

    /// Receives the counts of unsent messages after each sweep.
    fn publish_backlog(&self, _backlog: Backlog) {}
}
