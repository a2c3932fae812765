//! Mexico's real geography: the 32 states and their main towns. The data are in [`STATES`].

mod postcodes;
mod states;

pub use postcodes::state_of_postcode;
pub use states::{STATES, State, Town};
