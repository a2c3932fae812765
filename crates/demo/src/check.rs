//! Checks each node's final state against the outcomes that clients observed.

use super::bootstrap::{LoadedCountry, slot_number};
use super::connections::Connections;
use super::history::{Outcome, Person};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{Commitment, CommitmentStatus, Consistency, ListBookingsRequest};
use i18n::{Texts, t};
use std::collections::{BTreeMap, BTreeSet};
use tonic::Status;

/// Page size when listing bookings.
const PAGE_SIZE: i32 = 1_000;

/// Number of concurrent list requests.
const CONCURRENT_LISTS: usize = 16;

/// Timeout of one list request.
const LIST_REQUEST_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(15);

/// A violated guarantee.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    /// An acknowledged booking is missing.
    Lost {
        /// The booking's ID.
        id: u64,
    },
    /// An acknowledged booking is at a different place than the response said.
    Moved {
        /// The booking's ID.
        id: u64,
    },
    /// One request created more than one booking.
    Duplicated {
        /// The bookings' IDs.
        ids: Vec<u64>,
    },
    /// A rejected request created a booking.
    CreatedDespiteRejection {
        /// The booking's ID.
        id: u64,
    },
    /// A booking is still live although its cancellation was acknowledged.
    CancelledButLive {
        /// The booking's ID.
        id: u64,
    },
    /// The same booking was returned for two requests.
    ReturnedTwice {
        /// The booking's ID.
        id: u64,
    },
    /// A place has more commitments than its capacity.
    Overbooked {
        /// The place: a slot's number, or a service's name.
        place: String,
        /// Number of live holds and bookings at the place.
        live: u64,
        /// The place's capacity.
        capacity: u64,
    },
}

/// A hold or booking as a node reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedCommitment {
    /// The commitment's ID.
    pub id: u64,
    /// The patient's person number.
    pub person: Vec<u8>,
    /// Whether it is a hold rather than a booking.
    pub held: bool,
    /// The held or booked place.
    pub place: Place,
}

/// A place as a node reports it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// A bed of the service with this name.
    Bed(String),
    /// The slot with this number.
    Slot(u64),
}

/// The capacity of each place, as known from loading the country.
#[derive(Clone, Debug, Default)]
pub struct Capacities {
    slots: BTreeMap<u32, u64>,
    beds: BTreeMap<String, u64>,
}

impl Capacities {
    /// Collects the capacities of a loaded country. A ward's capacity is the number of available
    /// beds in its first report, because `--check` simulates no walk-ins and no discharges.
    #[must_use]
    pub fn from_country(country: &LoadedCountry) -> Self {
        let slots = country.agendas.iter().map(|a| (a.number, u64::from(a.shape.capacity)));
        let beds = country.wards.iter();
        Self {
            slots: slots.collect(),
            beds: beds
                .map(|ward| (ward.service.clone(), ward.simulated.last_report().available.into()))
                .collect(),
        }
    }

    fn capacity_of(&self, place: &Place) -> Option<u64> {
        match place {
            Place::Bed(service) => self.beds.get(service).copied(),
            Place::Slot(number) => {
                let agenda = u32::try_from(number >> 17).ok()?;
                self.slots.get(&agenda).copied()
            }
        }
    }
}

/// Lists all holds and bookings at the given facilities, with linearizable reads from one node.
///
/// # Errors
/// Returns the node's error if a request fails.
pub async fn read_commitments(
    connections: &Connections,
    node: usize,
    facilities: &BTreeSet<String>,
) -> Result<Vec<ObservedCommitment>, Status> {
    let mut commitments = Vec::new();
    let names: Vec<&String> = facilities.iter().collect();
    for batch in names.chunks(CONCURRENT_LISTS) {
        let lists = batch.iter().map(|facility| list_commitments(connections, node, facility));
        for list in futures::future::try_join_all(lists).await? {
            commitments.extend(list);
        }
    }
    Ok(commitments)
}

async fn list_commitments(
    connections: &Connections,
    node: usize,
    facility: &str,
) -> Result<Vec<ObservedCommitment>, Status> {
    let mut client = BookingServiceClient::new(connections.channel(node));
    let mut commitments = Vec::new();
    let mut page_token = String::new();
    loop {
        let consistency = Consistency { want: Some(Want::Linearizable(true)) };
        let mut request = tonic::Request::new(ListBookingsRequest {
            outgoing_alerts: false,
            parent: facility.to_owned(),
            page_size: PAGE_SIZE,
            page_token,
            consistency: Some(consistency),
            recently_ended: false,
            ..Default::default()
        });
        request.set_timeout(LIST_REQUEST_TIMEOUT);
        let page = client.list_bookings(request).await?.into_inner();
        commitments.extend(page.commitments.into_iter().map(to_observed));
        page_token = page.next_page_token;
        if page_token.is_empty() {
            return Ok(commitments);
        }
    }
}

fn to_observed(commitment: Commitment) -> ObservedCommitment {
    let held = commitment.status() == CommitmentStatus::Held;
    let slot = commitment.place.split_once("/slots/").and_then(|(_, slot)| {
        let (agenda, index) = slot.split_once('-')?;
        Some(slot_number(agenda.parse().ok()?, index.parse().ok()?))
    });
    let place = slot.map_or_else(|| Place::Bed(commitment.service.clone()), Place::Slot);
    ObservedCommitment { id: commitment.id, person: commitment.person.to_vec(), held, place }
}

/// Compares one node's commitments with the recorded outcomes, and returns the violations.
#[must_use]
pub fn find_violations(
    history: &BTreeMap<Person, Outcome>,
    commitments: &[ObservedCommitment],
    capacity: &Capacities,
) -> BTreeSet<Violation> {
    let mut violations = BTreeSet::new();
    let mut by_person: BTreeMap<&[u8], Vec<&ObservedCommitment>> = BTreeMap::new();
    let mut by_place: BTreeMap<&Place, u64> = BTreeMap::new();
    for commitment in commitments {
        *by_place.entry(&commitment.place).or_default() += 1;
        if !commitment.held {
            by_person.entry(&commitment.person).or_default().push(commitment);
        }
    }
    let mut acknowledged = BTreeSet::new();
    for (person, outcome) in history {
        let live = by_person.get(person.as_slice()).map_or(&[][..], Vec::as_slice);
        if live.len() > 1 {
            violations.insert(Violation::Duplicated {
                ids: live.iter().map(|commitment| commitment.id).collect(),
            });
        }
        match outcome {
            Outcome::Booked { id, place } => {
                if !acknowledged.insert(*id) {
                    violations.insert(Violation::ReturnedTwice { id: *id });
                }
                match live.iter().find(|commitment| commitment.id == *id) {
                    None => {
                        violations.insert(Violation::Lost { id: *id });
                    }
                    Some(ObservedCommitment { place: Place::Slot(number), .. })
                        if number != place =>
                    {
                        violations.insert(Violation::Moved { id: *id });
                    }
                    Some(_) => {}
                }
            }
            Outcome::Cancelled { id, confirmed } => {
                if !acknowledged.insert(*id) {
                    violations.insert(Violation::ReturnedTwice { id: *id });
                }
                if *confirmed {
                    violations
                        .extend(live.iter().map(|o| Violation::CancelledButLive { id: o.id }));
                }
            }
            Outcome::Rejected => {
                violations
                    .extend(live.iter().map(|commitment| Violation::CreatedDespiteRejection {
                        id: commitment.id,
                    }));
            }
            Outcome::Unknown => {}
        }
    }
    for (place, live) in by_place {
        if let Some(capacity) = capacity.capacity_of(place).filter(|capacity| live > *capacity) {
            let place = match place {
                Place::Bed(service) => service.clone(),
                Place::Slot(number) => number.to_string(),
            };
            violations.insert(Violation::Overbooked { place, live, capacity });
        }
    }
    violations
}

impl Violation {
    /// Returns the violation's description in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Lost { id } => t!("demo-booking-lost", id),
            Self::Moved { id } => t!("demo-booking-at-other-place", id),
            Self::Duplicated { ids } => {
                t!("demo-request-booked-twice", ids = format!("{ids:?}"))
            }
            Self::CreatedDespiteRejection { id } => t!("demo-rejected-request-booked", id),
            Self::CancelledButLive { id } => t!("demo-cancelled-booking-active", id),
            Self::ReturnedTwice { id } => t!("demo-booking-granted-twice", id),
            Self::Overbooked { place, live, capacity } => {
                t!("demo-place-overbooked", place, live, room = capacity)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AGENDA: u32 = 7;

    fn capacity() -> Capacities {
        Capacities {
            slots: BTreeMap::from([(AGENDA, 1)]),
            beds: BTreeMap::from([("ward".to_owned(), 2)]),
        }
    }

    fn slot_booking(id: u64, person: u8, index: u16) -> ObservedCommitment {
        let place = Place::Slot(slot_number(AGENDA, index));
        ObservedCommitment { id, person: vec![person; 16], held: false, place }
    }

    fn bed_booking(id: u64, person: u8) -> ObservedCommitment {
        ObservedCommitment { place: Place::Bed("ward".to_owned()), ..slot_booking(id, person, 0) }
    }

    const fn booked_outcome(id: u64, index: u16) -> Outcome {
        Outcome::Booked { id, place: slot_number(AGENDA, index) }
    }

    #[track_caller]
    fn assert_violations(
        history: &[(u8, Outcome)],
        commitments: &[ObservedCommitment],
        expected: &[Violation],
    ) {
        let history =
            history.iter().map(|(person, outcome)| ([*person; 16], outcome.clone())).collect();
        let violations: Vec<Violation> =
            find_violations(&history, commitments, &capacity()).into_iter().collect();
        assert_eq!(violations, expected);
    }

    #[test]
    fn consistent_histories_have_no_violations() {
        assert_violations(
            &[(1, booked_outcome(10, 0)), (2, booked_outcome(11, 1))],
            &[slot_booking(10, 1, 0), slot_booking(11, 2, 1)],
            &[],
        );
        // A request without a response may or may not have created a booking.
        assert_violations(
            &[(1, Outcome::Unknown), (2, Outcome::Unknown)],
            &[slot_booking(10, 1, 0)],
            &[],
        );
        assert_violations(
            &[(1, Outcome::Cancelled { id: 10, confirmed: true }), (2, Outcome::Rejected)],
            &[],
            &[],
        );
        assert_violations(
            &[(1, Outcome::Cancelled { id: 10, confirmed: false })],
            &[slot_booking(10, 1, 0)],
            &[],
        );
        // An unconfirmed hold is not a booking, and other clients' bookings are ignored.
        assert_violations(
            &[(1, Outcome::Rejected)],
            &[ObservedCommitment { held: true, ..slot_booking(10, 1, 0) }],
            &[],
        );
        assert_violations(
            &[],
            &[slot_booking(10, 9, 0), bed_booking(11, 8), bed_booking(12, 7)],
            &[],
        );
    }

    #[test]
    fn each_kind_of_violation_is_detected() {
        assert_violations(&[(1, booked_outcome(10, 0))], &[], &[Violation::Lost { id: 10 }]);
        assert_violations(
            &[(1, booked_outcome(10, 0))],
            &[slot_booking(10, 2, 0)],
            &[Violation::Lost { id: 10 }],
        );
        assert_violations(
            &[(1, booked_outcome(10, 0))],
            &[slot_booking(10, 1, 1)],
            &[Violation::Moved { id: 10 }],
        );
        let twice = [slot_booking(10, 1, 0), slot_booking(11, 1, 1)];
        assert_violations(
            &[(1, booked_outcome(10, 0))],
            &twice,
            &[Violation::Duplicated { ids: vec![10, 11] }],
        );
        assert_violations(
            &[(1, Outcome::Unknown)],
            &twice,
            &[Violation::Duplicated { ids: vec![10, 11] }],
        );
        assert_violations(
            &[(1, Outcome::Rejected)],
            &[slot_booking(10, 1, 0)],
            &[Violation::CreatedDespiteRejection { id: 10 }],
        );
        let cancelled = Outcome::Cancelled { id: 10, confirmed: true };
        assert_violations(
            &[(1, cancelled)],
            &[slot_booking(10, 1, 0)],
            &[Violation::CancelledButLive { id: 10 }],
        );
        let shared = [Violation::Lost { id: 10 }, Violation::ReturnedTwice { id: 10 }];
        assert_violations(
            &[(1, booked_outcome(10, 0)), (2, booked_outcome(10, 0))],
            &[slot_booking(10, 1, 0)],
            &shared,
        );
        let slot = slot_number(AGENDA, 0).to_string();
        let full = Violation::Overbooked { place: slot, live: 2, capacity: 1 };
        assert_violations(
            &[],
            &[slot_booking(10, 1, 0), ObservedCommitment { held: true, ..slot_booking(11, 2, 0) }],
            &[full],
        );
        let ward = Violation::Overbooked { place: "ward".to_owned(), live: 3, capacity: 2 };
        assert_violations(&[], &[bed_booking(1, 1), bed_booking(2, 2), bed_booking(3, 3)], &[ward]);
    }
}
