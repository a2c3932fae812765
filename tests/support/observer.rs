//! Records the outcomes that clients observed, and checks them against a node's final state.

use super::client::Client;
use super::country::SyntheticCountry;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{
    Commitment, CommitmentStatus, Consistency, ErrorReason, GetBookingRequest, ListBookingsRequest,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tonic::Status;

/// How long the ledger retains ended commitments.
const RETENTION: Duration = Duration::from_secs(600);

/// How long a linearizable read is retried. It fails during an election.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

/// A person number. Each request uses a new number, so the person of a booking identifies the
/// request that created the booking.
pub type Person = Vec<u8>;

/// The outcome of one request, as the client observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The request was sent, and its outcome is unknown.
    Unknown,
    /// The place was granted and confirmed.
    Booked { id: u64, place: String },
    /// The client has held the place since the time `since` and will never confirm it, so the hold
    /// must expire.
    Abandoned { id: u64, since: Instant },
    /// The hold was released, or the booking was cancelled.
    Ended { id: u64 },
    /// The request was rejected and must have no effect.
    Rejected,
}

/// The shared, thread-safe history of requests.
#[derive(Debug, Default)]
pub struct History(Mutex<HistoryRecords>);

/// The request outcomes, errors and latency that the clients have recorded.
#[derive(Clone, Debug, Default)]
pub struct HistoryRecords {
    /// The outcome of each request.
    pub outcomes: BTreeMap<Person, Outcome>,
    /// The last error of each request that timed out.
    pub timed_out: Vec<String>,
    /// Number of transient errors, by reason.
    pub transient_errors: BTreeMap<String, u32>,
    /// The longest time that a desk took to serve one patient.
    pub max_latency: Duration,
}

impl HistoryRecords {
    /// Asserts that clients only met a stopping node, and never a cluster without a leader.
    pub fn assert_only_restart_errors(&self) {
        // A code without a reason comes from the transport. tonic reports a connection that the
        // server closes in the middle of a call as `Internal`.
        let harmless = ["Stopping", "(Unavailable)", "(Unknown)", "(Cancelled)", "(Internal)"];
        let errors = &self.transient_errors;
        let is_harmless = |reason: &String| harmless.contains(&reason.as_str());
        assert!(errors.keys().all(is_harmless), "unexpected transient errors: {errors:?}");
    }
}

impl History {
    /// Records the outcome of a request.
    pub fn record(&self, person: &[u8], outcome: Outcome) {
        self.records().outcomes.insert(person.to_vec(), outcome);
    }

    /// Records a request that timed out.
    pub fn record_timeout(&self, status: &Status) {
        self.records().timed_out.push(status.to_string());
    }

    /// Records a transient error.
    pub fn record_transient_error(&self, status: &Status) {
        let reason = super::error_reason(status)
            .map_or_else(|| format!("({:?})", status.code()), |reason| format!("{reason:?}"));
        *self.records().transient_errors.entry(reason).or_default() += 1;
    }

    /// Records how long a desk took to serve one patient.
    pub fn record_latency(&self, time: Duration) {
        let mut records = self.records();
        records.max_latency = records.max_latency.max(time);
    }

    /// Adds the outcomes from another history, whose desks booked at the same facilities.
    pub fn merge(&self, others: HistoryRecords) {
        self.records().outcomes.extend(others.outcomes);
    }

    /// Returns the number of places granted, including those later released.
    pub fn granted_count(&self) -> usize {
        let records = self.records();
        records
            .outcomes
            .values()
            .filter(|outcome| !matches!(outcome, Outcome::Unknown | Outcome::Rejected))
            .count()
    }

    /// Locks and returns the records.
    pub fn records(&self) -> MutexGuard<'_, HistoryRecords> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Lists all live holds and bookings at the country's facilities, with linearizable reads from one
/// node.
pub async fn live_commitments(
    client: &Client,
    index: usize,
    country: &SyntheticCountry,
) -> Vec<Commitment> {
    let client = client.pinned_to(index);
    let mut commitments = Vec::new();
    for facility in &country.facilities {
        let mut page_token = String::new();
        loop {
            let request = ListBookingsRequest {
                parent: facility.clone(),
                page_size: 1_000,
                page_token,
                consistency: Some(Consistency { want: Some(Want::Linearizable(true)) }),
                ..Default::default()
            };
            let list = |channel, request| async move {
                BookingServiceClient::new(channel).list_bookings(request).await
            };
            let page = client
                .call_with_retry(request, READ_TIMEOUT, |_| {}, list)
                .await
                .expect("a ready node lists its bookings");
            commitments.extend(page.commitments);
            page_token = page.next_page_token;
            if page_token.is_empty() {
                break;
            }
        }
    }
    commitments
}

/// Compares the recorded outcomes with a node's state. Returns one message per violation.
pub async fn check_history(
    client: &Client,
    index: usize,
    country: &SyntheticCountry,
    records: &HistoryRecords,
) -> Vec<String> {
    let live_commitments = live_commitments(client, index, country).await;
    let mut violations = check_live_commitments(country, records, &live_commitments);
    let mut by_person: BTreeMap<&[u8], Vec<&Commitment>> = BTreeMap::new();
    for commitment in &live_commitments {
        by_person.entry(&commitment.person).or_default().push(commitment);
    }
    let mut acknowledged = BTreeSet::new();
    for (person, outcome) in &records.outcomes {
        let commitments = by_person.get(person.as_slice()).map_or(&[][..], Vec::as_slice);
        match outcome {
            Outcome::Booked { id, place } => {
                if !acknowledged.insert(*id) {
                    violations.push(format!("{id} was returned for two requests"));
                }
                match commitments {
                    [commitment] if commitment.id == *id && commitment.place == *place => {}
                    [] => violations.push(format!("{id} was acknowledged but is missing")),
                    other => violations.push(format!("{id} at {place} became {other:?}")),
                }
            }
            Outcome::Abandoned { id, since } => {
                if !acknowledged.insert(*id) {
                    violations.push(format!("{id} was returned for two requests"));
                }
                let final_status = commitment_status(client, index, *id).await;
                let expired = match final_status {
                    Ok(status) => status == CommitmentStatus::Expired,
                    Err(reason) => {
                        reason == Some(ErrorReason::Forgotten) && since.elapsed() > RETENTION
                    }
                };
                if !commitments.is_empty() || !expired {
                    violations.push(format!(
                        "hold {id} was never confirmed, but its status is {final_status:?}"
                    ));
                }
            }
            Outcome::Ended { id } if !commitments.is_empty() => {
                violations.push(format!("{id} was ended but is still live: {commitments:?}"));
            }
            Outcome::Rejected if !commitments.is_empty() => {
                violations.push(format!("a rejected request created {commitments:?}"));
            }
            Outcome::Unknown if commitments.len() > 1 => {
                violations
                    .push(format!("one request created several commitments: {commitments:?}"));
            }
            Outcome::Ended { .. } | Outcome::Rejected | Outcome::Unknown => {}
        }
    }
    violations
}

/// Returns a message for each live commitment that was never requested or is still an unexpired
/// hold, and for each place booked beyond its capacity.
fn check_live_commitments(
    country: &SyntheticCountry,
    records: &HistoryRecords,
    live_commitments: &[Commitment],
) -> Vec<String> {
    let mut violations = Vec::new();
    let mut taken: BTreeMap<&str, u32> = BTreeMap::new();
    for commitment in live_commitments {
        *taken.entry(&commitment.place).or_default() += 1;
        if !records.outcomes.contains_key(commitment.person.as_ref()) {
            violations.push(format!("no request was made for {commitment:?}"));
        }
        if commitment.status() == CommitmentStatus::Held {
            violations.push(format!("a hold did not expire: {commitment:?}"));
        }
    }
    for (place, count) in taken {
        let capacity = country.capacities.get(place).copied().unwrap_or(0);
        if count > capacity {
            violations
                .push(format!("{place} has {count} commitments but a capacity of {capacity}"));
        }
    }
    violations
}

/// Returns a commitment's status, or the reason why the lookup failed.
async fn commitment_status(
    client: &Client,
    index: usize,
    id: u64,
) -> Result<CommitmentStatus, Option<ErrorReason>> {
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetBookingRequest { name: format!("holds/{id}"), consistency };
    let get = |channel, request| async move {
        BookingServiceClient::new(channel).get_booking(request).await
    };
    let response = client
        .pinned_to(index)
        .call_with_retry(request, READ_TIMEOUT, |_| {}, get)
        .await
        .map_err(|status| super::error_reason(&status))?;
    Ok(response.commitment.map_or(CommitmentStatus::Unspecified, |commitment| commitment.status()))
}
