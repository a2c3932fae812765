//! What a way and a wait are worth: the weights by which places are ranked. Data, and a part of
//! the policy, so that every decision cites the version it was made with.

use crate::limits::{PERMILLE_MAX, SPEED_KMH_MAX, STATES, WEIGHT_SECONDS_MAX};
use alloc::vec::Vec;

/// The weights of a ranking. A candidate's cost is a number of seconds: those of the way, and what
/// everything else is worth in seconds of way. All arithmetic is on whole numbers, so that it is
/// the same on every machine.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Routing {
    /// How much longer a road is than the straight line, in thousandths.
    pub detour_permille: u16,
    /// The same for facilities of some states, by INEGI's code, 1 to 32, in order: mountains.
    pub detours: Vec<Detour>,
    /// Speed on the first 10 km of road, in km/h.
    pub town_kmh: u16,
    /// Speed on the next 50 km, in km/h.
    pub country_kmh: u16,
    /// Speed beyond, in km/h.
    pub highway_kmh: u16,
    /// How much longer a way takes between eight in the evening and six in the morning by the sun,
    /// in thousandths.
    pub night_permille: u16,
    /// What a second until a slot begins is worth, in thousandths of a second of way.
    pub wait_permille: u16,
    /// What a full ward is worth; one that is half full half of it.
    pub load_seconds: u32,
    /// What a second since the ward was last heard of is worth, in thousandths.
    pub age_permille: u16,
    /// What it is worth that a ward refused, or did not answer, although it had said *free*; each
    /// time, until it is forgotten.
    pub refusal_seconds: u32,
    /// What each bed is worth that a ward claims beyond what is registered, or has promised beyond
    /// what it has, and each patient of whom its last report says other than what was said of their
    /// arrival.
    pub divergence_seconds: u32,
    /// What it is worth that a place is at another institution than the person's.
    pub crossing_seconds: u32,
    /// What it is worth that a place is not where the person is already known.
    pub newcomer_seconds: u32,
}

/// How much longer roads are than the straight line in a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Detour {
    /// INEGI's code of the state, 1 to 32.
    pub state: u8,
    /// How much longer, in thousandths.
    pub permille: u16,
}

impl Routing {
    /// The weights that hold while there is no policy.
    #[must_use]
    pub fn usual() -> Self {
        Self {
            detour_permille: 1_350,
            // Chiapas, Guerrero and Oaxaca: sierra.
            detours: [7, 12, 20].map(|state| Detour { state, permille: 1_700 }).into(),
            town_kmh: 30,
            country_kmh: 60,
            highway_kmh: 80,
            night_permille: 1_100,
            wait_permille: 20,
            load_seconds: 600,
            age_permille: 250,
            refusal_seconds: 300,
            divergence_seconds: 120,
            crossing_seconds: 300,
            newcomer_seconds: 300,
        }
    }

    /// Whether the numbers can be reckoned with: no road is shorter than the straight line, nobody
    /// stands still, drives at night faster than by day, or faster in a town than on a highway, and
    /// nothing outweighs a day.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        let permilles = [self.detour_permille, self.night_permille];
        let roads = permilles.into_iter().chain(self.detours.iter().map(|d| d.permille));
        let weights = [
            self.load_seconds,
            self.refusal_seconds,
            self.divergence_seconds,
            self.crossing_seconds,
            self.newcomer_seconds,
        ];
        let states = self.detours.iter().map(|detour| detour.state);
        self.detours.len() <= STATES
            && states.clone().all(|state| (1..=STATES).contains(&usize::from(state)))
            && states.is_sorted_by(|a, b| a < b)
            && roads.into_iter().all(|permille| (1_000..=PERMILLE_MAX).contains(&permille))
            && (1..=self.country_kmh).contains(&self.town_kmh)
            && (self.country_kmh..=SPEED_KMH_MAX).contains(&self.highway_kmh)
            && self.wait_permille <= PERMILLE_MAX
            && self.age_permille <= PERMILLE_MAX
            && weights.iter().all(|seconds| *seconds <= WEIGHT_SECONDS_MAX)
    }

    /// How much longer a road is than the straight line in this state, in thousandths.
    #[must_use]
    pub fn detour(&self, state: u8) -> u16 {
        let found = self.detours.binary_search_by_key(&state, |detour| detour.state);
        found.map_or(self.detour_permille, |at| self.detours[at].permille)
    }
}
