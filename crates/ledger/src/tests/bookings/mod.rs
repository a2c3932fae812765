//! Tests of holds and bookings.

pub(crate) mod corrections;
pub(crate) mod elsewhere;
pub(crate) mod exchanges;
pub(crate) mod holds;
pub(crate) mod lifecycle;
pub(crate) mod needs;
pub(crate) mod series;
pub(crate) mod sides;
pub(crate) mod undo;
