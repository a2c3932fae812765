//! Background upkeep of a node: checkpoints, indexing and integrity checks.

pub(crate) mod history_driver;
pub(crate) mod incoming;
pub(crate) mod keeper;
pub(crate) mod soundness;
