//! An immutable shared slice behind a one-word pointer.

use crate::digest::{Digester, Digestible};
use core::fmt;
use core::ops::Deref;
use triomphe::ThinArc;

/// Like `Arc<[T]>`, but half as large, for records of which there are millions.
#[derive(Clone, PartialEq, Eq)]
pub struct ThinSlice<T>(ThinArc<(), T>);

impl<T: Clone> ThinSlice<T> {
    /// Copies the items.
    #[must_use]
    pub fn new(items: &[T]) -> Self {
        Self(ThinArc::from_header_and_iter((), items.iter().cloned()))
    }
}

impl<T> Deref for ThinSlice<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.0.slice
    }
}

impl<T: fmt::Debug> fmt::Debug for ThinSlice<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self[..].fmt(f)
    }
}

impl<T: Digestible> Digestible for ThinSlice<T> {
    fn feed(&self, digester: &mut Digester) {
        self[..].feed(digester);
    }
}
