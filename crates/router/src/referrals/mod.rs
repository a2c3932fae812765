//! Plans the offers of referrals that are searching for a place.

pub(crate) mod competing;
pub(crate) mod dispatch_queue;
pub(crate) mod freed;
pub(crate) mod nearer;
pub(crate) mod overcapacity;
pub(crate) mod plan;
pub(crate) mod preferred;
pub(crate) mod search;
pub(crate) mod search_radius;
