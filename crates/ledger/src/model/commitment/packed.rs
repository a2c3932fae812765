//! The form in which a commitment holds its extras. Most appointments have a message and a legal
//! basis but nothing else, which takes less than a third of the memory of all the extras.
//!
//! The packed form has the same digest and stored bytes as the plain type, so its layout can
//! change without a feature level.

use super::CommitmentExtras;
use crate::digest::{Digester, Digestible};
use crate::model::consent::basis::Basis;
use crate::model::messages::Delivery;
use crate::model::schedules::visit::VisitFlags;
use alloc::borrow::Cow;
use alloc::sync::Arc;
use core::ops::{Deref, DerefMut};
use triomphe::{ArcUnion, ArcUnionBorrow};

/// Shared, immutable [`CommitmentExtras`], with the same digest.
#[derive(Clone, Debug)]
pub struct PackedExtras(ArcUnion<CommonExtras, CommitmentExtras>);

#[derive(Debug)]
struct CommonExtras {
    basis: Option<Basis>,
    delivery: Option<Delivery>,
    visit: Option<Arc<VisitFlags>>,
}

impl CommonExtras {
    #[inline]
    fn expand(&self) -> CommitmentExtras {
        CommitmentExtras {
            basis: self.basis,
            delivery: self.delivery,
            visit: self.visit.clone(),
            ..CommitmentExtras::default()
        }
    }
}

impl PackedExtras {
    /// Packs the extras, in the short form if that loses nothing.
    #[must_use]
    pub fn new(extras: CommitmentExtras) -> Self {
        let visit = extras.visit.clone();
        let common = CommonExtras { basis: extras.basis, delivery: extras.delivery, visit };

        if common.expand() == extras {
            Self(ArcUnion::from_first(triomphe::Arc::new(common)))
        } else {
            Self(ArcUnion::from_second(triomphe::Arc::new(extras)))
        }
    }

    /// Returns the extras.
    #[inline]
    #[must_use]
    pub fn unpack(&self) -> Cow<'_, CommitmentExtras> {
        match self.0.borrow() {
            ArcUnionBorrow::First(common) => Cow::Owned(common.expand()),
            ArcUnionBorrow::Second(all) => Cow::Borrowed(all.get()),
        }
    }

    /// Returns the extras, unless only the fields of the short form are set.
    pub(super) fn rare(&self) -> Option<&CommitmentExtras> {
        self.0.as_second().map(|all| all.get())
    }

    pub(super) fn basis(&self) -> Option<&Basis> {
        match self.0.borrow() {
            ArcUnionBorrow::First(common) => common.get().basis.as_ref(),
            ArcUnionBorrow::Second(all) => all.get().basis.as_ref(),
        }
    }
}

impl PartialEq for PackedExtras {
    fn eq(&self, other: &Self) -> bool {
        self.unpack() == other.unpack()
    }
}

impl Eq for PackedExtras {}

impl Digestible for PackedExtras {
    fn feed(&self, digester: &mut Digester) {
        self.unpack().feed(digester);
    }
}

/// Extras that are being modified. Dropping the guard packs them into their commitment.
pub(super) struct ExtrasGuard<'a> {
    pub extras: CommitmentExtras,
    pub packed: &'a mut Option<PackedExtras>,
}

impl Deref for ExtrasGuard<'_> {
    type Target = CommitmentExtras;

    fn deref(&self) -> &CommitmentExtras {
        &self.extras
    }
}

impl DerefMut for ExtrasGuard<'_> {
    fn deref_mut(&mut self) -> &mut CommitmentExtras {
        &mut self.extras
    }
}

impl Drop for ExtrasGuard<'_> {
    fn drop(&mut self) {
        *self.packed = Some(PackedExtras::new(core::mem::take(&mut self.extras)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::record_hash;
    use crate::model::{BasisKind, Moment};

    #[test]
    fn only_a_rare_field_needs_the_long_form() {
        let basis = Some(Basis { kind: BasisKind::Consent, reference: 7, policy: None });
        let common = CommitmentExtras { basis, ..CommitmentExtras::default() };
        let called = CommitmentExtras { called: Some(Moment::ZERO), ..common.clone() };

        for (extras, is_long) in [(common, false), (called, true)] {
            let packed = PackedExtras::new(extras.clone());

            assert_eq!(packed.rare().is_some(), is_long);
            assert_eq!(*packed.unpack(), extras);
            assert_eq!(packed.basis().copied(), basis);
            assert_eq!(record_hash(0, &packed), record_hash(0, &extras));
        }
    }
}
