//! What the gateway learns about backups from the node that makes them.

pub(crate) mod listing;
pub(crate) mod progress;
