//! The audit record of a routing decision: the inputs that explain why a place was offered.
//!
//! The record includes the travel times that the search used, so explaining a decision does not
//! need the table of travel times, and that table need not be replicated.

use super::pathway::Treatment;
use crate::limits::{DECISION_CANDIDATES_MAX, DECISION_EXCLUDED_WARDS_MAX, EXCLUSION_REASONS_MAX};
use crate::model::ids::{PolicyVersion, ServiceId};
use crate::model::moment::{Moment, Revision};
use alloc::vec::Vec;

/// The inputs and results of a ranking, as integers and without patient identity, so that the costs
/// can be recomputed years later. The ledger stores it without verifying the ranking.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Decision {
    /// The ledger revision at which the places were ranked.
    pub revision: Revision,
    /// The time of the ranking.
    pub moment: Moment,
    /// The version of the policy whose weights were used.
    pub policy: Option<PolicyVersion>,
    /// Whether the case was an emergency, in which candidates are ranked without penalties.
    pub emergency: bool,
    /// The candidates, best first.
    pub rows: Vec<RankedCandidate>,
    /// The number of excluded services per reason, sorted by reason code.
    pub excluded: Vec<Excluded>,
    /// The search radius in seconds of road travel; unset for the whole country.
    #[added(Base)]
    pub radius_seconds: Option<u32>,
    /// For a pathway, the treatment that the offered or chosen wards provide.
    #[added(Pathways)]
    pub treatment: Option<Treatment>,
    /// In an emergency, the wards that were nearer than the best candidate; unset for none.
    #[added(Diversion)]
    pub excluded_wards: Option<ExcludedWards>,
}

/// One ranked candidate and the components of its cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RankedCandidate {
    /// The candidate service.
    pub service: ServiceId,
    /// Straight-line distance in metres.
    pub metres: u32,
    /// Travel time in seconds.
    pub travel_seconds: u32,
    /// Wait until the slot begins, or in the hospital's emergency queue, in seconds.
    pub wait_seconds: u32,
    /// The service's occupancy, in thousandths. A ward of isolation beds is ranked as if it were
    /// full when the patient does not need isolation.
    pub load_permille: u16,
    /// Seconds since the service last reported.
    pub report_age_seconds: u32,
    /// The number of offers that the service had declined or ignored despite reporting free
    /// capacity. The count halves for each week without a new incident.
    pub unreliability: u16,
    /// The number of discrepancies in the ward's data: beds reported beyond those registered, beds
    /// committed beyond capacity, and patients whose recorded arrival contradicts the last report.
    pub divergence: u32,
    /// Whether the candidate service belongs to an institution other than the patient's.
    pub crossing: bool,
    /// Whether the patient is already known at the facility.
    pub patient_known: bool,
    /// Total cost, in equivalent seconds of travel.
    pub cost: u32,
    /// Set if the travel time was measured, not estimated.
    #[added(RoadTimes)]
    pub travel_measured: Option<bool>,
    /// The penalty in seconds, if the facility was offline.
    #[added(FacilityPresence)]
    pub offline_seconds: Option<u32>,
}

/// The number of services that a search excluded for one particular reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Excluded {
    /// The router's code for the exclusion reason.
    pub reason: u16,
    /// The number of services.
    pub count: u32,
}

/// The excluded wards that a decision names.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ExcludedWards {
    /// The wards, nearest first.
    pub nearest: Vec<ExcludedWard>,
}

/// A ward that a search excluded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ExcludedWard {
    /// The ward.
    pub service: ServiceId,
    /// The router's code for the exclusion reason.
    pub reason: u16,
}

impl Decision {
    /// Adds a ward that staff chose, if the ranking omits it. The patient's estimated arrival, and
    /// with it the alerts and the hospital's queue, use the travel time in that row.
    pub fn add_chosen(&mut self, chosen: RankedCandidate) {
        if self.rows.iter().all(|row| row.service != chosen.service) {
            self.rows.truncate(DECISION_CANDIDATES_MAX - 1);
            self.rows.push(chosen);
            self.rows.sort_by_key(|row| (row.cost, row.service));
        }
    }

    /// Returns the named excluded wards, nearest first.
    #[must_use]
    pub fn excluded_wards(&self) -> &[ExcludedWard] {
        self.excluded_wards.as_ref().map_or(&[], |wards| &wards.nearest)
    }

    /// Whether the record is within its size limits and lists each exclusion reason once, in order.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        self.rows.len() <= DECISION_CANDIDATES_MAX
            && self.excluded.len() <= EXCLUSION_REASONS_MAX
            && self.excluded_wards().len() <= DECISION_EXCLUDED_WARDS_MAX
            && self.excluded.is_sorted_by(|a, b| a.reason < b.reason)
    }
}
