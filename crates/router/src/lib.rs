//! Ranks places for a patient over a read-only view, and explains the ranking.
//!
//! Start at [`rank()`], which makes every choice of a place. The [`ServiceIndex`] that it searches
//! is rebuilt when the catalogue changes. Places are ranked by [`Cost`], and wards also by their
//! [`Assessment`], whose rules are in `beds/judge.rs`. `geo/travel_time.rs` estimates travel times,
//! `ranking/evaluate.rs` determines why a service is excluded, [`find_passed_over`] explains the
//! nearer hospitals, and [`find_alternatives`] suggests changes to the query that would find a
//! better place. In `referrals/`, [`plan()`] turns a ranking into offers, `search_radius/` decides
//! how far to search, `plan_nearer_bed` whether a patient who got worse should go somewhere nearer,
//! and [`DispatchQueue`] and `competing/` which referral is served next. [`find_pharmacies`] finds
//! the stock of a medicine. [`Preview`] plans many patients in turn, and books nothing.
//!
//! Invariants: the same index, view, query and time give the same ranking on every machine; the
//! first candidate is the best in the country; ranking only reads, so it can be stale but
//! never grants a place twice, because the ledger checks again when a place is taken.
//!
//! This crate must not use clocks, tokio, replication or API messages.

mod geo;
pub mod limits;
mod paediatric;
mod pharmacies;
mod ranking;
mod referrals;

pub use geo::measured::{MeasuredTravelTimes, RoadTime};
pub use geo::road_survey::{RoadTrips, plan_road_survey};
pub use geo::service_index::ServiceIndex;
pub use geo::sphere::distance_metres;
pub use paediatric::offered_kind;
pub use pharmacies::{PharmacyCandidate, PharmacyQuery, find_pharmacies};
pub use ranking::beds::assessment::Assessment;
pub use ranking::beds::caveats::Caveats;
pub use ranking::beds::overrides::{
    OwnWard, compare_own_ward, find_overrides, find_stabilising_ward,
};
pub use ranking::beds::passed_over::{PassedOver, find_passed_over};
pub use ranking::beds::treatment::treatment_at;
pub use ranking::beds::treatment_plan::{TreatmentPlan, plan_treatment};
pub use ranking::candidate::Candidate;
pub use ranking::cost::{Cost, CostInputs};
pub use ranking::exclusion::{Exclusion, ExclusionCounts};
pub use ranking::nearest::order_by_travel_time;
pub use ranking::query::{Goal, Query, TimePreference};
pub use ranking::remedy::{Alternatives, find_alternatives};
pub use ranking::{Ranking, rank};
pub use referrals::dispatch_queue::{DispatchQueue, PlannedOffers};
pub use referrals::incident::{find_other_destinations, plan_incident};
pub use referrals::nearer::plan_nearer_bed;
pub use referrals::plan::{
    RecomputedCandidate, is_sorted_by_cost, plan, plan_initial_offers, recompute_costs,
};
pub use referrals::preferred::{
    WardChoice, find_destination_fit, find_new_destination, find_own_ward, find_redirect_options,
    find_referral_stabilising_ward, plan_preferred_ward, plan_redirect, plan_referral_treatment,
    plan_transfer,
};
pub use referrals::preview::Preview;
pub use referrals::search::other_visits;
