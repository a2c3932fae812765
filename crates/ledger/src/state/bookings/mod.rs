//! Stored state of holds and bookings.

pub(crate) mod commitments;
pub(crate) mod corrections;
pub(crate) mod elsewhere;
pub(crate) mod exchanges;
pub(crate) mod groups;
pub(crate) mod holds;
pub(crate) mod needs;
pub(crate) mod series;
pub(crate) mod sides;
