//! Tests the services as clients see them, with real sockets and consensus, and in-memory disks.

mod auditing;
mod authorization;
mod bookings;
mod calendars;
mod caller_limits;
mod callers;
mod dispatch;
mod errors;
mod facility;
mod json;
mod occupancy;
mod outsider;
mod people;
mod preferred_ward;
mod quotas;
mod reads;
mod referrals;
mod retention;
mod schedules;
mod serving;
mod staff;
mod tokens;
mod triage;
mod watching;
mod workers;
mod world;
