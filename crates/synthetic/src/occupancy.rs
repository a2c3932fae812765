//! The usual bed occupancy of each state. The north-western states are short of beds.

/// The states that are simulated as short of beds: Baja California, Sonora and Sinaloa, by their
/// two-letter prefixes in facility codes (CLUES).
pub const SHORTAGE_STATES: [&str; 3] = ["BC", "SR", "SL"];

/// Returns the usual occupancy, in per cent, of the state with this two-letter CLUES code.
#[must_use]
pub fn usual_occupancy(state: &str) -> u32 {
    if SHORTAGE_STATES.contains(&state) {
        return 93;
    }
    // Give each other state a fixed occupancy from 52 to 76 per cent, derived from its code.
    52 + state.bytes().fold(0, |sum, letter| sum * 7 + u32::from(letter)) % 25
}
