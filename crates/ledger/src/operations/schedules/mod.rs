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

pub use block_slots::BlockSlots;
pub use join_waiting::JoinWaiting;
pub use leave_waiting::LeaveWaiting;
pub use offer_place::OfferPlace;
pub use publish_agenda::PublishAgenda;
pub use put_calendar::PutCalendar;
pub use put_schedule::PutSchedule;
pub use roll_schedule::RollSchedule;
pub use withdraw_agenda::WithdrawAgenda;
