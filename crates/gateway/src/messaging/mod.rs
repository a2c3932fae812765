//! Sends messages to patients and staff, and receives their answers.
//!
//! [`workers::messages`] decides which messages about appointments are due, and `transport` sends
//! them to the `recipient`. `notices` sends those about medicines (`pickups`) and `results`.
//! `transfers` texts on-call staff and crews. `callbacks` receives the providers' receipts, the
//! patients' `replies` and staff's `acknowledgements`.

pub(crate) mod acknowledgements;
pub(crate) mod callbacks;
pub(crate) mod codes;
pub(crate) mod links;
mod notices;
mod opt_outs;
pub(crate) mod pickups;
pub(crate) mod recipient;
mod replies;
pub(crate) mod results;
pub(crate) mod sign_in_codes;
pub(crate) mod transfer_links;
mod transfers;
pub(crate) mod transport;

use crate::state::GatewayState;
use std::sync::Arc;

/// The name of the worker in logs and status.
pub(crate) const TASK_NAME: &str = workers::messages::TASK_NAME;

/// Sends messages whenever this node is the leader.
pub(crate) async fn run_worker(gateway: Arc<GatewayState>) {
    tokio::join!(opt_outs::rewrap(&gateway), transport::run(Arc::clone(&gateway)));
}
