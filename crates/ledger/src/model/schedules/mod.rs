//! Types for schedules, agendas, quotas and waiting lists.

pub(crate) mod agenda;
pub(crate) mod attendance;
pub(crate) mod calendar;
pub(crate) mod free_slots;
pub(crate) mod occupancy;
pub(crate) mod opening;
pub(crate) mod quota;
pub(crate) mod schedule;
pub(crate) mod series;
pub(crate) mod staffing;
pub(crate) mod visit;
pub(crate) mod waiting;
