//! The clinic's pages in the ward portal: a day's agenda, the week, the call list,
//! and the facility's services and their hours.

pub mod absences;
pub mod agenda;
pub mod appointments;
pub mod calls;
pub mod close_day;
pub mod consulting;
pub mod contacts;
pub mod details;
mod load;
pub mod messages;
pub mod period;
pub mod practitioners;
pub mod schedule;
pub mod schedule_form;
pub mod schedule_undo;
pub mod stranded;
pub mod timetable;
pub mod unbooked;
pub mod week;
