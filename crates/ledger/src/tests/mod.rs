//! Table-driven and property tests of the ledger's public interface.

mod accounts;
mod authorization;
pub(crate) mod beds;
pub(crate) mod bookings;
mod care;
mod catalogue;
mod changes;
pub(crate) mod consent;
mod dependents;
mod facility_edits;
mod levels;
mod national_limits;
pub(crate) mod people;
pub(crate) mod recovery;
pub(crate) mod referrals;
mod requests;
mod reversals;
pub(crate) mod schedules;
mod script;
mod staff;

pub(crate) use script::check;
