//! Optional fields that were added to a type after it was first stored on disk.

use crate::digest::{Digester, Digestible};

/// An optional field added in a later version. When unset it contributes nothing to a digest, so
/// existing records keep their hash and nodes of both versions agree on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AddedField<T>(pub Option<T>);

impl<T: Clone> AddedField<T> {
    /// Returns this value if it is set, otherwise the fallback.
    #[must_use]
    pub fn or(self, fallback: &Self) -> Self {
        Self(self.0.or_else(|| fallback.0.clone()))
    }
}

impl<T> Default for AddedField<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T: Digestible> Digestible for AddedField<T> {
    fn feed(&self, digester: &mut Digester) {
        if let Some(value) = &self.0 {
            value.feed(digester);
        }
    }
}
