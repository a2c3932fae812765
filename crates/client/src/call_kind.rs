//! The kinds of call to the cluster: reads, changes and membership changes.

/// The kind of a call, which determines its timeout per server and what a missing response means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallKind {
    /// A read.
    Read,
    /// A change with a request ID, which makes retries safe.
    Change,
    /// A change that takes long, so that trying another server meanwhile would only repeat it.
    SlowChange,
    /// A membership change, which may take long and has no request ID.
    Membership,
}
