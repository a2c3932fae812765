//! Reads of holds and bookings, and the rules of visits.

pub(crate) mod live;
pub(crate) mod past_appointments;
pub(crate) mod read;
pub(crate) mod recent;
pub(crate) mod stranded;
pub(crate) mod teleconsultations;
pub(crate) mod visit_problem;
