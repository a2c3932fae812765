//! Operations on schedules, agendas, quotas and waiting lists.

pub(crate) mod block_slots;
pub(crate) mod join_waiting;
pub(crate) mod lanes;
pub(crate) mod leave_waiting;
pub(crate) mod offer_place;
pub(crate) mod publish_agenda;
pub(crate) mod put_calendar;
pub(crate) mod put_schedule;
pub(crate) mod reconcile;
pub(crate) mod roll_schedule;
pub(crate) mod weekly;
pub(crate) mod withdraw_agenda;
