//! Checks each node's final state against the outcomes that clients observed.

use super::connections::Connections;
use super::founding::{Founded, slot_number};
use super::notebook::{Person, Told};
use i18n::Texts;
use i18n::t;
use std::collections::{BTreeMap, BTreeSet};
use tonic::Status;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{Commitment, CommitmentStatus, Consistency, ListBookingsRequest};

/// Page size when listing bookings.
const PAGE: i32 = 1_000;

/// Number of concurrent list requests.
const AT_ONCE: usize = 16;

/// Timeout of one list request.
const TIMEOUT: std::time::Duration = std::time::Duration::from_secs(15);

/// A violated guarantee.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Broken {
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
    Doubled {
        /// The bookings' IDs.
        ids: Vec<u64>,
    },
    /// A rejected request created a booking.
    Unasked {
        /// The booking's ID.
        id: u64,
    },
    /// A booking is still live although its cancellation was acknowledged.
    Undead {
        /// The booking's ID.
        id: u64,
    },
    /// The same booking was returned for two requests.
    Shared {
        /// The booking's ID.
        id: u64,
    },
    /// A place has more commitments than its capacity.
    Overfull {
        /// The place: a slot's number, or a service's name.
        place: String,
        /// Number of live holds and bookings at the place.
        live: u64,
        /// The place's capacity.
        room: u64,
    },
}

/// A hold or booking as a node reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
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
pub struct Room {
    slots: BTreeMap<u32, u64>,
    beds: BTreeMap<String, u64>,
}

impl Room {
    /// Collects the capacities of a loaded country. A ward's capacity is the number of beds in its
    /// first report, because during a check there are no walk-ins and no discharges.
    #[must_use]
    pub fn of(founded: &Founded) -> Self {
        let slots = founded.agendas.iter().map(|a| (a.number, u64::from(a.shape.capacity)));
        let beds = founded.wards.iter();
        Self {
            slots: slots.collect(),
            beds: beds
                .map(|ward| (ward.service.clone(), ward.simulated.said().available.into()))
                .collect(),
        }
    }

    fn at(&self, place: &Place) -> Option<u64> {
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
pub async fn read(
    connections: &Connections,
    node: usize,
    facilities: &BTreeSet<String>,
) -> Result<Vec<Found>, Status> {
    let mut found = Vec::new();
    let names: Vec<&String> = facilities.iter().collect();
    for some in names.chunks(AT_ONCE) {
        let lists = some.iter().map(|facility| list(connections, node, facility));
        for list in futures::future::try_join_all(lists).await? {
            found.extend(list);
        }
    }
    Ok(found)
}

async fn list(
    connections: &Connections,
    node: usize,
    facility: &str,
) -> Result<Vec<Found>, Status> {
    let mut client = BookingServiceClient::new(connections.channel(node));
    let mut found = Vec::new();
    let mut page_token = String::new();
    loop {
        let consistency = Consistency { want: Some(Want::Linearizable(true)) };
        let mut request = tonic::Request::new(ListBookingsRequest {
            parent: facility.to_owned(),
            page_size: PAGE,
            page_token,
            consistency: Some(consistency),
        });
        request.set_timeout(TIMEOUT);
        let page = client.list_bookings(request).await?.into_inner();
        found.extend(page.commitments.into_iter().map(as_found));
        page_token = page.next_page_token;
        if page_token.is_empty() {
            return Ok(found);
        }
    }
}

fn as_found(commitment: Commitment) -> Found {
    let held = commitment.status() == CommitmentStatus::Held;
    let slot = commitment.place.split_once("/slots/").and_then(|(_, slot)| {
        let (agenda, index) = slot.split_once('-')?;
        Some(slot_number(agenda.parse().ok()?, index.parse().ok()?))
    });
    let place = slot.map_or_else(|| Place::Bed(commitment.service.clone()), Place::Slot);
    Found { id: commitment.id, person: commitment.person.to_vec(), held, place }
}

/// Compares one node's commitments with the recorded outcomes, and returns the violations.
#[must_use]
pub fn judge(notes: &BTreeMap<Person, Told>, found: &[Found], room: &Room) -> BTreeSet<Broken> {
    let mut broken = BTreeSet::new();
    let mut by_person: BTreeMap<&[u8], Vec<&Found>> = BTreeMap::new();
    let mut by_place: BTreeMap<&Place, u64> = BTreeMap::new();
    for one in found {
        *by_place.entry(&one.place).or_default() += 1;
        if !one.held {
            by_person.entry(&one.person).or_default().push(one);
        }
    }
    let mut acknowledged = BTreeSet::new();
    for (person, told) in notes {
        let live = by_person.get(person.as_slice()).map_or(&[][..], Vec::as_slice);
        if live.len() > 1 {
            broken.insert(Broken::Doubled { ids: live.iter().map(|one| one.id).collect() });
        }
        match told {
            Told::Booked { id, place } => {
                if !acknowledged.insert(*id) {
                    broken.insert(Broken::Shared { id: *id });
                }
                match live.iter().find(|one| one.id == *id) {
                    None => {
                        broken.insert(Broken::Lost { id: *id });
                    }
                    Some(Found { place: Place::Slot(number), .. }) if number != place => {
                        broken.insert(Broken::Moved { id: *id });
                    }
                    Some(_) => {}
                }
            }
            Told::Cancelled { id, surely } => {
                if !acknowledged.insert(*id) {
                    broken.insert(Broken::Shared { id: *id });
                }
                broken.extend(live.iter().filter(|_| *surely).map(|o| Broken::Undead { id: o.id }));
            }
            Told::Refused => {
                broken.extend(live.iter().map(|one| Broken::Unasked { id: one.id }));
            }
            Told::Nothing => {}
        }
    }
    for (place, live) in by_place {
        if let Some(room) = room.at(place).filter(|room| live > *room) {
            let place = match place {
                Place::Bed(service) => service.clone(),
                Place::Slot(number) => number.to_string(),
            };
            broken.insert(Broken::Overfull { place, live, room });
        }
    }
    broken
}

impl Broken {
    /// Returns the violation's description in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Lost { id } => t!("demo-bookings-acknowledged-not", id),
            Self::Moved { id } => t!("demo-bookings-another-place", id),
            Self::Doubled { ids } => t!("demo-request-made-several", ids = format!("{ids:?}")),
            Self::Unasked { id } => t!("demo-bookings-came-request", id),
            Self::Undead { id } => t!("demo-bookings-cancelled-lives", id),
            Self::Shared { id } => t!("demo-bookings-answer-two", id),
            Self::Overfull { place, live, room } => t!("demo-commitments-room", place, live, room),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AGENDA: u32 = 7;

    fn room() -> Room {
        Room {
            slots: BTreeMap::from([(AGENDA, 1)]),
            beds: BTreeMap::from([("ward".to_owned(), 2)]),
        }
    }

    fn at(id: u64, person: u8, index: u16) -> Found {
        let place = Place::Slot(slot_number(AGENDA, index));
        Found { id, person: vec![person; 16], held: false, place }
    }

    fn bed(id: u64, person: u8) -> Found {
        Found { place: Place::Bed("ward".to_owned()), ..at(id, person, 0) }
    }

    const fn booked(id: u64, index: u16) -> Told {
        Told::Booked { id, place: slot_number(AGENDA, index) }
    }

    #[track_caller]
    fn check(notes: &[(u8, Told)], found: &[Found], expected: &[Broken]) {
        let notes = notes.iter().map(|(person, told)| ([*person; 16], told.clone())).collect();
        let judged: Vec<Broken> = judge(&notes, found, &room()).into_iter().collect();
        assert_eq!(judged, expected);
    }

    #[test]
    fn consistent_histories_have_no_violations() {
        check(&[(1, booked(10, 0)), (2, booked(11, 1))], &[at(10, 1, 0), at(11, 2, 1)], &[]);
        // A request without a response may or may not have created a booking.
        check(&[(1, Told::Nothing), (2, Told::Nothing)], &[at(10, 1, 0)], &[]);
        check(&[(1, Told::Cancelled { id: 10, surely: true }), (2, Told::Refused)], &[], &[]);
        check(&[(1, Told::Cancelled { id: 10, surely: false })], &[at(10, 1, 0)], &[]);
        // An unconfirmed hold is not a booking, and other clients' bookings are ignored.
        check(&[(1, Told::Refused)], &[Found { held: true, ..at(10, 1, 0) }], &[]);
        check(&[], &[at(10, 9, 0), bed(11, 8), bed(12, 7)], &[]);
    }

    #[test]
    fn each_kind_of_violation_is_detected() {
        check(&[(1, booked(10, 0))], &[], &[Broken::Lost { id: 10 }]);
        check(&[(1, booked(10, 0))], &[at(10, 2, 0)], &[Broken::Lost { id: 10 }]);
        check(&[(1, booked(10, 0))], &[at(10, 1, 1)], &[Broken::Moved { id: 10 }]);
        let twice = [at(10, 1, 0), at(11, 1, 1)];
        check(&[(1, booked(10, 0))], &twice, &[Broken::Doubled { ids: vec![10, 11] }]);
        check(&[(1, Told::Nothing)], &twice, &[Broken::Doubled { ids: vec![10, 11] }]);
        check(&[(1, Told::Refused)], &[at(10, 1, 0)], &[Broken::Unasked { id: 10 }]);
        let cancelled = Told::Cancelled { id: 10, surely: true };
        check(&[(1, cancelled)], &[at(10, 1, 0)], &[Broken::Undead { id: 10 }]);
        let shared = [Broken::Lost { id: 10 }, Broken::Shared { id: 10 }];
        check(&[(1, booked(10, 0)), (2, booked(10, 0))], &[at(10, 1, 0)], &shared);
        let slot = slot_number(AGENDA, 0).to_string();
        let full = Broken::Overfull { place: slot, live: 2, room: 1 };
        check(&[], &[at(10, 1, 0), Found { held: true, ..at(11, 2, 0) }], &[full]);
        let ward = Broken::Overfull { place: "ward".to_owned(), live: 3, room: 2 };
        check(&[], &[bed(1, 1), bed(2, 2), bed(3, 3)], &[ward]);
    }
}
