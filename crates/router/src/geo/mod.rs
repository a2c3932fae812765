//! Spatial search and travel times.

pub(crate) mod atlas;
pub(crate) mod ground;
pub(crate) mod sphere;
pub(crate) mod way;
