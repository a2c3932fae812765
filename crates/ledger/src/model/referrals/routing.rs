//! The weights used to rank places. They are part of the policy, so every routing decision cites
//! the version that it used.

use super::emergency_queue::QueueRule;
use crate::limits::{
    MEXICAN_STATE_COUNT, RANKING_PENALTY_SECONDS_MAX, SPEED_KMH_MAX, WEIGHT_PERMILLE_MAX,
};
use alloc::vec::Vec;

/// The ranking weights. A candidate's cost is its travel time plus penalties, all expressed in
/// seconds of travel. Only integer arithmetic is used, so every machine gets the same result.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Routing {
    /// The ratio of road distance to straight-line distance, in thousandths.
    pub detour_permille: u16,
    /// Overrides of `detour_permille` for mountainous states, sorted by the state's INEGI code (1
    /// to 32).
    pub detours: Vec<Detour>,
    /// Speed on the first 10 km of road, in km/h.
    pub town_kmh: u16,
    /// Speed on the next 50 km, in km/h.
    pub country_kmh: u16,
    /// Speed after the first 60 km, in km/h.
    pub highway_kmh: u16,
    /// The travel time multiplier between 20:00 and 06:00 solar time, in thousandths.
    pub night_permille: u16,
    /// The penalty per second of waiting for a slot, in thousandths of a second.
    pub wait_permille: u16,
    /// The ranking penalty for a full ward, in seconds of travel. A partly occupied ward gets a
    /// proportional share of it.
    pub load_seconds: u32,
    /// The penalty per second since the ward last reported, in thousandths of a second.
    pub age_permille: u16,
    /// The penalty for each offer that a ward declined or ignored despite reporting free beds. The
    /// count of such offers decays over time.
    pub decline_seconds: u32,
    /// The penalty per discrepancy: each bed reported beyond those registered or committed beyond
    /// capacity, and each patient whose recorded arrival contradicts the last report.
    pub divergence_seconds: u32,
    /// The penalty for a place at an institution other than the patient's.
    pub crossing_seconds: u32,
    /// The penalty, in seconds of travel, for any facility other than the one where the patient is
    /// already known.
    pub newcomer_seconds: u32,
    /// The policy's own rule for emergency queues. If unset, the default one applies.
    #[added(EmergencyQueues)]
    pub queues: Option<QueueRule>,
}

/// The ratio of road distance to straight-line distance in one state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Detour {
    /// INEGI's code of the state, 1 to 32.
    pub state: u8,
    /// The ratio, in thousandths.
    pub permille: u16,
}

impl Routing {
    /// Returns the default weights, used without a policy.
    #[must_use]
    pub fn standard() -> Self {
        Self {
            detour_permille: 1_350,
            // Chiapas, Guerrero and Oaxaca are mountainous.
            detours: [7, 12, 20].map(|state| Detour { state, permille: 1_700 }).into(),
            town_kmh: 30,
            country_kmh: 60,
            highway_kmh: 80,
            night_permille: 1_100,
            wait_permille: 20,
            load_seconds: 600,
            age_permille: 250,
            decline_seconds: 300,
            divergence_seconds: 120,
            crossing_seconds: 300,
            newcomer_seconds: 300,
            queues: None,
        }
    }

    /// Whether the weights are plausible: roads are no shorter than the straight line, speeds are
    /// positive and do not decrease from town to highway, night travel is no faster, and no penalty
    /// exceeds a day.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let permilles = [self.detour_permille, self.night_permille];
        let roads = permilles.into_iter().chain(self.detours.iter().map(|d| d.permille));
        let weights = [
            self.load_seconds,
            self.decline_seconds,
            self.divergence_seconds,
            self.crossing_seconds,
            self.newcomer_seconds,
        ];
        let states = self.detours.iter().map(|detour| detour.state);
        self.detours.len() <= MEXICAN_STATE_COUNT
            && states.clone().all(|state| (1..=MEXICAN_STATE_COUNT).contains(&usize::from(state)))
            && states.is_sorted_by(|a, b| a < b)
            && roads.into_iter().all(|permille| (1_000..=WEIGHT_PERMILLE_MAX).contains(&permille))
            && (1..=self.country_kmh).contains(&self.town_kmh)
            && (self.country_kmh..=SPEED_KMH_MAX).contains(&self.highway_kmh)
            && self.wait_permille <= WEIGHT_PERMILLE_MAX
            && self.age_permille <= WEIGHT_PERMILLE_MAX
            && weights.iter().all(|seconds| *seconds <= RANKING_PENALTY_SECONDS_MAX)
    }

    /// Returns the ratio of road distance to straight-line distance in this state, in thousandths.
    #[must_use]
    pub fn detour_permille_in(&self, state: u8) -> u16 {
        let position = self.detours.binary_search_by_key(&state, |detour| detour.state);
        position.map_or(self.detour_permille, |at| self.detours[at].permille)
    }
}
