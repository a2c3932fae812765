//! What a node reports about itself: its status, health and metrics.

pub(crate) mod cluster;
pub(crate) mod health;
pub(crate) mod metrics;
pub(crate) mod store_probes;
