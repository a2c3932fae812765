//! The clinic's pages in the ward portal: the week, a day's appointments, check-in, the call list,
//! and the facility's services and their hours.

pub mod absences;
pub mod appointments;
pub mod calls;
pub mod check_in;
mod contacts;
pub mod day;
pub mod details;
mod load;
pub mod period;
pub mod practitioners;
pub mod schedule;
pub mod schedule_form;
pub mod services;
pub mod stranded;
pub mod timetable;
pub mod visits;
pub mod week;
