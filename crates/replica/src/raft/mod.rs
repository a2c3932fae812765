//! The integration with openraft. None of its types leaves this crate.

pub(crate) mod appends;
pub(crate) mod checkpoint_worker;
pub(crate) mod config;
pub(crate) mod level_check;
pub(crate) mod load_progress;
pub(crate) mod log;
pub(crate) mod members;
pub(crate) mod messages;
pub(crate) mod network;
pub(crate) mod pending;
pub(crate) mod snapshot;
pub(crate) mod state_machine;
pub(crate) mod submission;
pub(crate) mod writer;
