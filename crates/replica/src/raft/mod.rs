//! The integration with openraft. None of its types leaves this crate.

pub(crate) mod appends;
pub(crate) mod checkpoint_worker;
pub(crate) mod config;
pub(crate) mod early_send;
pub(crate) mod level_check;
pub(crate) mod log;
pub(crate) mod machine;
pub(crate) mod members;
pub(crate) mod network;
pub(crate) mod snapshot;
pub(crate) mod submission;
pub(crate) mod waiting;
pub(crate) mod words;
pub(crate) mod writer;
