//! Mexico's real geography: the 32 states, their main towns and their outlines. Start at
//! [`STATES`] and [`outlines`].

mod outlines;
mod postcodes;
mod states;

pub use outlines::{MAP_SIZE, Outline, outlines};
pub use postcodes::state_of_postcode;
pub use states::{STATES, State, Town};

/// Returns the state with this two-letter code, which is the prefix of its facilities' CLUES
/// (national facility codes).
#[must_use]
pub fn find_state(clues_prefix: &str) -> Option<&'static State> {
    STATES.iter().find(|state| state.clues_prefix == clues_prefix)
}
