//! Publishes the applied state and its events to readers and watchers.

pub(crate) mod catch_up;
pub(crate) mod guard;
pub(crate) mod published;
pub(crate) mod ring;
pub(crate) mod watch;
