//! What came later to something that lies on disks already.

use crate::digest::{Digester, Digestible};

/// Something that was added to a word after the word had been written to disks. Where nothing is
/// said it leaves no trace in a hash: what was there before keeps the stamp it had, and nodes of
/// both versions agree on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Added<T>(pub Option<T>);

impl<T: Clone> Added<T> {
    /// What is said here, or else what was known.
    #[must_use]
    pub fn or(self, known: &Self) -> Self {
        Self(self.0.or_else(|| known.0.clone()))
    }
}

impl<T> Default for Added<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T: Digestible> Digestible for Added<T> {
    fn feed(&self, digester: &mut Digester) {
        if let Some(said) = &self.0 {
            said.feed(digester);
        }
    }
}
