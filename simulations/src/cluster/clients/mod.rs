//! Simulated clients that send requests to the cluster.

pub(crate) mod callers;
pub(crate) mod citizens;
pub(crate) mod clinic;
pub(crate) mod desk;
pub(crate) mod details;
pub(crate) mod forwarded;
pub(crate) mod operator;
pub(crate) mod people;
pub(crate) mod pharmacies;
pub(crate) mod referrals;
pub(crate) mod registry;
pub(crate) mod visitor;
pub(crate) mod ward;
pub(crate) mod watcher;
