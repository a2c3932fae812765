//! State that is derived from other state.

use crate::digest::{Digester, Digestible};
use core::ops::{Deref, DerefMut};

/// A value that can be recomputed from other records. It is excluded from digests and comparisons;
/// `invariants` checks it by recomputing it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Derived<T>(pub T);

impl<T> PartialEq for Derived<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Derived<T> {}

impl<T> Digestible for Derived<T> {
    fn feed(&self, _: &mut Digester) {}
}

impl<T> Deref for Derived<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Derived<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}
