//! Tests of holds and bookings.

pub(crate) mod competing_referrals;
pub(crate) mod corrections;
pub(crate) mod doctors_orders;
pub(crate) mod exchanges;
pub(crate) mod holds;
pub(crate) mod lifecycle;
pub(crate) mod needs;
pub(crate) mod participants;
pub(crate) mod provided_care;
pub(crate) mod second_beds;
pub(crate) mod series;
pub(crate) mod undo;
