//! What the gateway writes to this node's journal, and derives from it.

pub(crate) mod index_wait;
pub(crate) mod read_journal;
pub(crate) mod tree_head;
