//! Background upkeep of a node: checkpoints, indexing and integrity checks.

pub(crate) mod checkpoint_receiver;
pub(crate) mod details_repair;
pub(crate) mod housekeeper;
pub(crate) mod indexer;
pub(crate) mod integrity;
pub(crate) mod scrubber;
