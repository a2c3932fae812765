//! Persistent collections with cheap clones and incremental digests.

pub(crate) mod derived;
pub(crate) mod hint;
pub(crate) mod persistent_array;
pub(crate) mod persistent_map;
pub(crate) mod thin_slice;
pub(crate) mod visits;
