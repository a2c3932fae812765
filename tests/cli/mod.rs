//! The command line against a running cluster.

mod audit;
mod catalogue;
mod commands;
mod people;
mod referral;
mod refusals;
mod reminders;
mod tables;
