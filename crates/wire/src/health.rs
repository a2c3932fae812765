//! The names of the health conditions that clients must detect themselves, because no node can
//! report them.

/// A node does not respond.
pub const NODE_DOWN: &str = "CupoNodeDown";

/// None of the nodes that respond has a leader.
pub const QUORUM_LOST: &str = "CupoQuorumLost";
