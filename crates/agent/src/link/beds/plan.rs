//! Compares the bed board with cupo's bookings: which patients have arrived or left, and which
//! bookings a ward's count includes.
//!
//! If the agent cannot tell that a booking's patient is in one of the occupied beds, it reports
//! the booking as not included. The ledger may then subtract that bed twice, once as occupied and
//! once as booked, which is safer than offering a bed that is taken.

use crate::event::{BedStatus, Location, Micros, Movement, SECOND};
use crate::limits::CLOCK_SKEW_SECONDS;
use crate::link::mirror::{Mirror, micros, timestamp};
use crate::site::Site;
use crate::state::{Board, Stamp, Visit, WardView};
use api::Order as _;
use api::names::last_segment;
use api::v1::report::Service;
use api::v1::{Bed, BedState, Commitment, CommitmentStatus, Report};
use ledger::limits::REPORT_EXCEPTIONS_MAX;
use std::collections::{BTreeMap, BTreeSet};

/// The changes to send to the cluster.
#[derive(Debug, Default)]
pub struct Plan {
    pub corrections: Vec<Correction>,
    /// The IDs of the bookings whose patient has come.
    pub arrivals: Vec<u64>,
    /// The IDs of the bookings whose patient has left.
    pub discharges: Vec<u64>,
    /// The service code and the unnumbered report of each ward for which there is any data.
    pub reports: Vec<(String, Report)>,
}

/// A booking's status that the hospital has cancelled.
#[derive(Debug)]
pub struct Correction {
    pub booking: u64,
    pub recorded: CommitmentStatus,
    pub visit: u64,
    pub stamp: Stamp,
}

/// The newest visit that names each booking, with its key.
type Links<'a> = BTreeMap<u64, (u64, &'a Visit)>;

impl Plan {
    pub fn new(board: &Board, mirror: &Mirror, site: &Site, now: Micros) -> Self {
        let mut links = Links::new();
        for (key, visit) in &board.visits {
            let Some(booking) = visit.booking.get() else { continue };
            let newest = links.entry(*booking).or_insert((*key, visit));
            if visit.movement().stamp() > newest.1.movement().stamp() {
                *newest = (*key, visit);
            }
        }
        let mut by_service: BTreeMap<&str, Vec<&Commitment>> = BTreeMap::new();
        for commitment in mirror.live.values().filter(|commitment| commitment.number > 0) {
            by_service.entry(last_segment(&commitment.service)).or_default().push(commitment);
        }
        let mut plan = Self::default();
        for (booking, link) in links.iter().filter(|(id, _)| !mirror.live.contains_key(id)) {
            if link.1.is_present() {
                plan.correct(*booking, *link, CommitmentStatus::Fulfilled);
            }
        }
        for view in WardView::all(board, site, now).iter().filter(|view| view.time > 0) {
            let service = &view.ward.service;
            let mut live = by_service.remove(service.as_str()).unwrap_or_default();
            live.order_by_key(|commitment| commitment.number);
            let mut included = plan.follow_patients(view, &live, &links, site);
            // If every free bed was seen after a patient arrived, they are in none of those.
            for booking in live.iter().filter(|booking| !links.contains_key(&booking.id)) {
                if mirror.arrival_times.get(&booking.id).is_some_and(|at| *at < view.free_since) {
                    included.entry(booking.number).or_insert(None);
                }
            }
            let last_number = mirror.wards.get(service).map_or(0, |ward| ward.last_number);
            let report = Report {
                service: Some(Service::ServiceName(site.service_name(service))),
                incarnation: mirror.incarnation,
                ..report(view, &live, &included, last_number)
            };
            plan.reports.push((service.clone(), report));
        }
        plan
    }

    /// Plans the arrivals and discharges of a ward. Returns the numbers of the bookings whose
    /// patient is in it, each with their bed if a message says which patient it is.
    fn follow_patients<'a>(
        &mut self,
        view: &WardView<'a>,
        live: &[&Commitment],
        links: &Links<'_>,
        site: &Site,
    ) -> BTreeMap<u64, Option<&'a Location>> {
        let mut included = BTreeMap::new();
        let mut others: BTreeSet<_> = view
            .patients
            .iter()
            .map(|patient| (patient.visit.movement().stamp(), patient.key))
            .collect();
        let mut unlinked = Vec::new();
        for booking in live {
            let has_arrived = booking.status() == CommitmentStatus::Arrived;
            let granted = micros(booking.grant_time).saturating_sub(CLOCK_SKEW_SECONDS * SECOND);
            // An update can name the booking before its patient comes. At a site without visit
            // numbers, the patient's visit is then still that of their last stay.
            let link = links.get(&booking.id).filter(|(_, visit)| {
                visit.is_present() || visit.movement().stamp().time >= granted
            });
            let Some(&(key, visit)) = link else {
                unlinked.extend(has_arrived.then_some((granted, booking.number)));
                continue;
            };
            let is_booked = booking.status() == CommitmentStatus::Booked;
            if let Some(patient) = view.patients.iter().find(|patient| patient.key == key) {
                others.remove(&(visit.movement().stamp(), key));
                included.insert(booking.number, Some(patient.location));
                self.arrivals.extend(is_booked.then_some(booking.id));
            } else if has_arrived && self.correct(booking.id, (key, visit), booking.status()) {
                // The admission was a mistake, so the bed is reserved again.
            } else if visit.stays_since(granted).any(|at| site.wards.includes(view.ward, at))
                || (has_arrived && visit.movement().get() == Some(&Movement::Discharge))
            {
                self.arrivals.extend(is_booked.then_some(booking.id));
                self.discharges.extend((is_booked || has_arrived).then_some(booking.id));
            }
        }
        // Staff recorded these arrivals in cupo, and no message names the booking. Each is taken to
        // be one of the other patients who have come since it was granted.
        unlinked.sort_unstable();
        for (granted, number) in unlinked {
            let since = (Stamp { time: granted, arrival: 0 }, 0);
            if let Some(patient) = others.range(since..).next().copied() {
                others.remove(&patient);
                included.insert(number, None);
            }
        }
        included
    }

    /// Plans a correction if the visit's last event is a cancellation that was not yet passed on.
    fn correct(&mut self, booking: u64, link: (u64, &Visit), recorded: CommitmentStatus) -> bool {
        let (key, visit) = link;
        let stamp = visit.movement().stamp();
        let is_cancellation = visit.movement().get().is_some_and(|last| last.is_cancellation());
        let is_due = is_cancellation && visit.corrected < stamp;
        self.corrections.extend(is_due.then_some(Correction {
            booking,
            recorded,
            visit: key,
            stamp,
        }));
        is_due
    }
}

fn report(
    view: &WardView<'_>,
    live: &[&Commitment],
    included: &BTreeMap<u64, Option<&Location>>,
    last_number: u64,
) -> Report {
    let numbers = live.iter().map(|commitment| commitment.number);
    let mut exceptions: Vec<_> = numbers.filter(|number| !included.contains_key(number)).collect();
    // With too many exceptions, all later bookings count as not included, which offers fewer beds.
    let accounted_through = exceptions.get(REPORT_EXCEPTIONS_MAX).map_or(last_number, |n| n - 1);
    exceptions.truncate(REPORT_EXCEPTIONS_MAX);
    let numbers: BTreeMap<_, _> =
        included.iter().filter_map(|(number, location)| Some(((*location)?, *number))).collect();
    let bed = |((location, label), status): (&(Location, String), &Option<BedStatus>)| Bed {
        label: label.clone(),
        state: bed_state(*status).into(),
        number: numbers.get(location).copied().unwrap_or(0),
    };
    Report {
        beds: Some(view.counts()),
        available: view.available(),
        accounted_through,
        exceptions,
        counted_time: timestamp(view.time),
        board: view.ward.beds.iter().zip(&view.beds).map(bed).collect(),
        ..Report::default()
    }
}

const fn bed_state(status: Option<BedStatus>) -> BedState {
    match status {
        Some(BedStatus::Free) => BedState::Free,
        Some(BedStatus::Occupied) => BedState::Occupied,
        Some(BedStatus::Dirty) => BedState::Dirty,
        Some(BedStatus::Cleaning) => BedState::Cleaning,
        Some(BedStatus::Blocked) => BedState::Blocked,
        Some(BedStatus::Closed) => BedState::Closed,
        None => BedState::Unknown,
    }
}
