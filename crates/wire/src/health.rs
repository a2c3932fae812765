//! The health conditions that no node can report, so that a client has to detect them.

/// A node does not respond.
pub const NODE_DOWN: &str = "CupoNodeDown";

/// None of the nodes that respond has a leader.
pub const QUORUM_LOST: &str = "CupoQuorumLost";
