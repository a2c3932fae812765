//! The usual bed occupancy of each state. The north-western states are short of beds.

/// The CLUES codes of Baja California, Sonora and Sinaloa.
pub const SHORTAGE_STATES: [&str; 3] = ["BC", "SR", "SL"];

/// Returns the usual occupancy, in per cent, of the state with this two-letter CLUES code.
#[must_use]
pub fn usual_occupancy(state: &str) -> u32 {
    if SHORTAGE_STATES.contains(&state) {
        return 93;
    }
    // Spread the other states from 52 to 76 per cent.
    52 + state.bytes().fold(0, |sum, letter| sum * 7 + u32::from(letter)) % 25
}
