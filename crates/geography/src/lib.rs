//! Mexico's real geography: the 32 states and their main towns. The data are in [`STATES`].

mod states;

pub use states::{STATES, State, Town};
