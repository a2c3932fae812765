//! Records the outcomes that clients observed, and checks them against a node's final state.

use super::client::{Client, within};
use super::nation::Nation;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tonic::Status;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{
    Commitment, CommitmentStatus, Consistency, ErrorReason, GetBookingRequest, ListBookingsRequest,
};

/// How long the ledger retains ended commitments.
const REMEMBERED: Duration = Duration::from_secs(600);

/// A person number. Each request uses a new one, so a booking identifies the request that made it.
pub type Person = Vec<u8>;

/// The outcome of one request, as the client observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    /// The request was sent, and its outcome is unknown.
    Nothing,
    /// The place was granted and confirmed.
    Booked { id: u64, place: String },
    /// The place has been held since `since` and will never be confirmed.
    Abandoned { id: u64, since: Instant },
    /// The hold was released, or the booking was cancelled.
    Ended { id: u64 },
    /// The request was rejected and must have no effect.
    Refused,
}

/// The shared, thread-safe history of requests.
#[derive(Debug, Default)]
pub struct Notes(Mutex<Pages>);

/// The contents of the history.
#[derive(Clone, Debug, Default)]
pub struct Pages {
    /// The outcome of each request.
    pub told: BTreeMap<Person, Told>,
    /// The last error of each request that timed out.
    pub unanswered: Vec<String>,
    /// Number of transient errors, by reason.
    pub passing: BTreeMap<String, u32>,
    /// The longest time that a workflow took.
    pub longest: Duration,
}

impl Notes {
    /// Records the outcome of a request.
    pub fn tell(&self, person: &[u8], told: Told) {
        self.pages().told.insert(person.to_vec(), told);
    }

    /// Records a request that timed out.
    pub fn unanswered(&self, status: &Status) {
        self.pages().unanswered.push(status.to_string());
    }

    /// Records a transient error.
    pub fn passing(&self, status: &Status) {
        let reason = super::reason_of(status)
            .map_or_else(|| format!("({:?})", status.code()), |reason| format!("{reason:?}"));
        *self.pages().passing.entry(reason).or_default() += 1;
    }

    /// Records how long a workflow took.
    pub fn waited(&self, time: Duration) {
        let mut pages = self.pages();
        pages.longest = pages.longest.max(time);
    }

    /// Merges the outcomes recorded by another observer of the same country.
    pub fn take_over(&self, others: Pages) {
        self.pages().told.extend(others.told);
    }

    /// Returns the number of places granted, including those later released.
    pub fn given(&self) -> usize {
        let pages = self.pages();
        pages.told.values().filter(|told| !matches!(told, Told::Nothing | Told::Refused)).count()
    }

    /// Locks and returns the records.
    pub fn pages(&self) -> MutexGuard<'_, Pages> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Lists all live holds and bookings at the country's facilities, with linearizable reads from one
/// node.
pub async fn live(client: &Client, at: usize, nation: &Nation) -> Vec<Commitment> {
    let mut bookings = BookingServiceClient::new(client.channel(at));
    let mut found = Vec::new();
    for facility in &nation.facilities {
        let mut page_token = String::new();
        loop {
            let request = ListBookingsRequest {
                parent: facility.clone(),
                page_size: 1_000,
                page_token,
                consistency: Some(Consistency { want: Some(Want::Linearizable(true)) }),
            };
            let page = bookings.list_bookings(within(Duration::from_secs(10), request)).await;
            let page = page.expect("a ready node lists its bookings").into_inner();
            found.extend(page.commitments);
            page_token = page.next_page_token;
            if page_token.is_empty() {
                break;
            }
        }
    }
    found
}

/// Compares the recorded outcomes with a node's state. Returns one message per violation.
pub async fn judge(client: &Client, at: usize, nation: &Nation, pages: &Pages) -> Vec<String> {
    let live = live(client, at, nation).await;
    let mut broken = misplaced(nation, pages, &live);
    let mut by_person: BTreeMap<&[u8], Vec<&Commitment>> = BTreeMap::new();
    for one in &live {
        by_person.entry(&one.person).or_default().push(one);
    }
    let mut answered = BTreeSet::new();
    for (person, told) in &pages.told {
        let found = by_person.get(person.as_slice()).map_or(&[][..], Vec::as_slice);
        match told {
            Told::Booked { id, place } => {
                if !answered.insert(*id) {
                    broken.push(format!("{id} was returned for two requests"));
                }
                match found {
                    [one] if one.id == *id && one.place == *place => {}
                    [] => broken.push(format!("{id} was acknowledged but is missing")),
                    other => broken.push(format!("{id} at {place} became {other:?}")),
                }
            }
            Told::Abandoned { id, since } => {
                if !answered.insert(*id) {
                    broken.push(format!("{id} was returned for two requests"));
                }
                let ending = ending(client, at, *id).await;
                let expired = match ending {
                    Ok(status) => status == CommitmentStatus::Expired,
                    Err(reason) => {
                        reason == Some(ErrorReason::Forgotten) && since.elapsed() > REMEMBERED
                    }
                };
                if !found.is_empty() || !expired {
                    broken.push(format!(
                        "hold {id} was never confirmed, but its status is {ending:?}"
                    ));
                }
            }
            Told::Ended { id } if !found.is_empty() => {
                broken.push(format!("{id} was ended but is still live: {found:?}"));
            }
            Told::Refused if !found.is_empty() => {
                broken.push(format!("a rejected request created {found:?}"));
            }
            Told::Nothing if found.len() > 1 => {
                broken.push(format!("one request created several commitments: {found:?}"));
            }
            Told::Ended { .. } | Told::Refused | Told::Nothing => {}
        }
    }
    broken
}

/// Returns the violations among live commitments: never requested, still held, or over capacity.
fn misplaced(nation: &Nation, pages: &Pages, live: &[Commitment]) -> Vec<String> {
    let mut broken = Vec::new();
    let mut taken: BTreeMap<&str, u32> = BTreeMap::new();
    for one in live {
        *taken.entry(&one.place).or_default() += 1;
        if !pages.told.contains_key(one.person.as_ref()) {
            broken.push(format!("no request was made for {one:?}"));
        }
        if one.status() == CommitmentStatus::Held {
            broken.push(format!("a hold did not expire: {one:?}"));
        }
    }
    for (place, count) in taken {
        let room = nation.room.get(place).copied().unwrap_or(0);
        if count > room {
            broken.push(format!("{place} has {count} commitments but a capacity of {room}"));
        }
    }
    broken
}

/// Returns a commitment's status, or the reason why the lookup failed.
async fn ending(
    client: &Client,
    at: usize,
    id: u64,
) -> Result<CommitmentStatus, Option<ErrorReason>> {
    let mut bookings = BookingServiceClient::new(client.channel(at));
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetBookingRequest { name: format!("holds/{id}"), consistency };
    let found = bookings.get_booking(within(Duration::from_secs(10), request)).await;
    let found = found.map_err(|status| super::reason_of(&status))?.into_inner();
    Ok(found.commitment.map_or(CommitmentStatus::Unspecified, |one| one.status()))
}
