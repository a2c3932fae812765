//! The services as clients see them: real sockets, real agreement, disks in memory.

mod appointments;
mod auditing;
mod booking;
mod bulk;
mod callers;
mod citizens;
mod dispatch;
mod envelopes;
mod facility;
mod history;
mod json;
mod lists;
mod people;
mod permission;
mod referrals;
mod refusals;
mod retention;
mod review;
mod rights;
mod schedules;
mod serving;
mod stranded;
mod tokens;
mod triage;
mod watching;
mod world;
