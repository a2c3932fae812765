//! Read-only queries on a view of the ledger.

mod accounts;
mod care;
mod changes;
pub(crate) mod codes;
mod coordination;
pub(crate) mod details;
mod emergency_queues;
mod incidents;
mod merges;
mod messages;
mod notes;
mod offline;
pub(crate) mod people;
pub(crate) mod places;
mod presence;
mod reads;
mod recovery;
pub(crate) mod referrals;
mod sessions;
pub(crate) mod staff;
mod urgency;
