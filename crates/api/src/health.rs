//! The names of the health conditions that clients must detect themselves, because no node can
//! report them.

/// A node does not respond.
pub const NODE_DOWN: &str = "CupoNodeDown";

/// None of the nodes that respond has a leader.
pub const QUORUM_LOST: &str = "CupoQuorumLost";

/// A node is loading a checkpoint. One that is still starting cannot report it.
pub const NODE_LOADING: &str = "CupoNodeLoading";

/// The metadata of `NOT_READY` with the percentage of its checkpoint that a starting node has
/// loaded.
pub const LOADED_PERCENT_KEY: &str = "loadedPercent";

/// The status figure with the cluster's current time, in microseconds since 1970.
pub const TIME_FIGURE: &str = "time.micros";

/// The status figure with the time before which request IDs are rejected, in the same unit.
pub const REQUEST_FLOOR_FIGURE: &str = "requests.floor.micros";

/// The status figure with the percentage of the leader's checkpoint that a node has loaded. It is
/// absent unless the node is loading one.
pub const LOADING_FIGURE: &str = "checkpoint.loading.percent";
