//! One service's part of the bed board, and its counts.

use super::board::{Board, Patient};
use crate::event::{BedStatus, Location, Micros};
use crate::site::{Site, Ward};
use api::v1::BedCount;
use std::collections::BTreeSet;

#[derive(Debug)]
pub struct WardView<'a> {
    pub ward: &'a Ward,
    /// The state of each bed, in the order of `ward.beds`; `None` if unknown.
    pub beds: Vec<Option<BedStatus>>,
    pub patients: Vec<Patient<'a>>,
    /// The number of patients whose bed the site file does not list.
    pub unplaced: u32,
    /// The time up to which the view is known to be true, or 0.
    pub time: Micros,
    /// The oldest of the times at which its free beds were last seen.
    pub free_since: Micros,
}

impl<'a> WardView<'a> {
    /// Returns the view of each of the site's wards.
    pub fn all(board: &'a Board, site: &'a Site, now: Micros) -> Vec<Self> {
        let by_code = board.patients();
        let view = |ward: &'a Ward| {
            let is_listed = |patient: &Patient<'_>| site.wards.is_listed(patient.location);
            // No status ever arrives for a bed that does not exist, so only a count can show that
            // its patient has left.
            let is_current = |patient: &Patient<'_>| {
                is_listed(patient) || board.count_time(&patient.location.ward) <= patient.time
            };
            let mut patients: Vec<_> = ward
                .codes
                .iter()
                .filter_map(|code| by_code.get(code.as_str()))
                .flatten()
                .copied()
                .filter(is_current)
                .collect();
            patients.retain(|patient| site.wards.includes(ward, patient.location));
            let occupied: BTreeSet<_> = patients.iter().map(|patient| patient.location).collect();
            let state = |(location, _): &(Location, String)| {
                if occupied.contains(location) {
                    Some(BedStatus::Occupied)
                } else {
                    board.empty_bed(location, site.cleaning_time, now)
                }
            };
            let counted = ward.codes.iter().map(|code| board.count_time(code)).min();
            let beds: Vec<_> = ward.beds.iter().map(state).collect();
            let free =
                ward.beds.iter().zip(&beds).filter(|(_, bed)| **bed == Some(BedStatus::Free));
            let free_since = free.map(|((location, _), _)| board.bed_time(location)).min();
            Self {
                ward,
                beds,
                free_since: free_since.unwrap_or(Micros::MAX),
                unplaced: patients.iter().filter(|patient| !is_listed(patient)).count() as u32,
                time: board.feed_time.max(counted.unwrap_or(0)),
                patients,
            }
        };
        site.wards.iter().map(view).collect()
    }

    /// Returns the number of beds in this state.
    pub fn count(&self, state: Option<BedStatus>) -> u32 {
        self.beds.iter().filter(|bed| **bed == state).count() as u32
    }

    /// Returns the number of beds that can take a patient. A patient without a listed bed is
    /// assumed to be in a free one.
    pub fn available(&self) -> u32 {
        self.count(Some(BedStatus::Free)).saturating_sub(self.unplaced)
    }

    pub fn counts(&self) -> BedCount {
        let count = |status| self.count(Some(status));
        let blocked = count(BedStatus::Blocked);
        let closed = count(BedStatus::Closed);
        let available = self.available();
        let unknown = self.count(None);
        BedCount {
            free: available + blocked + closed,
            occupied: count(BedStatus::Occupied) + count(BedStatus::Free) - available,
            dirty: count(BedStatus::Dirty),
            cleaning: count(BedStatus::Cleaning),
            out_of_order: unknown,
            open: self.beds.len() as u32 - blocked - closed - unknown,
            blocked: blocked + unknown,
            surge: 0,
            closed,
        }
    }
}
