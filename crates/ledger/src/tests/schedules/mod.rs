//! Tests of schedules, agendas, quotas and waiting lists.

pub(crate) mod appointments;
mod clinic_day;
mod closures;
pub(crate) mod messages;
mod offline;
mod pending_visits;
pub(crate) mod practitioners;
pub(crate) mod publishing;
pub(crate) mod quotas;
mod reception;
pub(crate) mod slots;
pub(crate) mod waiting_lists;
pub(crate) mod weeks;
