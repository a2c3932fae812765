//! Optional fields that were added to a type after it was first stored on disk.

use crate::digest::{Digester, Digestible};

/// An optional field added in a later version. When unset it contributes nothing to a digest, so
/// existing records keep their hash and nodes of both versions agree on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Added<T>(pub Option<T>);

impl<T: Clone> Added<T> {
    /// Returns this value if it is set, otherwise the fallback.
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
