//! Stored state of holds and bookings.

pub(crate) mod cancelled_visits;
pub(crate) mod commitments;
pub(crate) mod competing_referrals;
pub(crate) mod corrections;
pub(crate) mod doctors_orders;
pub(crate) mod ended_needs;
mod ended_queue;
pub(crate) mod exchanges;
pub(crate) mod groups;
pub(crate) mod participants;
pub(crate) mod patient_conflicts;
pub(crate) mod pending_series;
pub(crate) mod person_index;
pub(crate) mod provided_care;
pub(crate) mod sender_index;
pub(crate) mod series;
