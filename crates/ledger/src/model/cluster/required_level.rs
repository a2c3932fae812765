//! The feature level that each part of a command requires.

use crate::model::{Encrypted, Feature, FeatureLevel, Prehashed, Purpose, Purposes, Sealed, Text};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::{NonZeroU8, NonZeroU128};
use smallvec::SmallVec;

/// A value that a command can carry.
#[diagnostic::on_unimplemented(
    message = "a command carries `{Self}`, which declares no feature level",
    note = "derive `RequiredLevel` for the type"
)]
pub(crate) trait RequiredLevel {
    /// Returns the lowest level at which every node decodes the whole value.
    fn required_level(&self) -> FeatureLevel;
}

/// Returns the level that an added field requires, given the feature that introduced it.
pub(crate) fn level_if_set<T: RequiredLevel>(field: &Option<T>, feature: Feature) -> FeatureLevel {
    match field {
        Some(value) => feature.level().max(value.required_level()),
        None => FeatureLevel::FIRST,
    }
}

impl RequiredLevel for FeatureLevel {
    fn required_level(&self) -> FeatureLevel {
        *self
    }
}

impl RequiredLevel for Purposes {
    fn required_level(&self) -> FeatureLevel {
        highest_level(Purpose::ALL.iter().filter(|purpose| self.has(**purpose)))
    }
}

impl<const MAX: usize> RequiredLevel for Text<MAX> {
    fn required_level(&self) -> FeatureLevel {
        self.ciphertext().map_or(FeatureLevel::FIRST, |_| Feature::EncryptedText.level())
    }
}

fn highest_level<'a, T: RequiredLevel + 'a>(items: impl Iterator<Item = &'a T>) -> FeatureLevel {
    items.map(T::required_level).fold(FeatureLevel::FIRST, Ord::max)
}

/// Implements the trait with one body for several types, each after its generic parameters.
macro_rules! implement {
    ($([$($generics:tt)*] $type:ty),* => |$value:pat_param| $level:expr) => {$(
        impl<$($generics)*> RequiredLevel for $type {
            #[inline]
            fn required_level(&self) -> FeatureLevel {
                let $value = self;
                $level
            }
        }
    )*};
}

implement! {
    [] bool, [] u8, [] u16, [] u32, [] u64, [] u128, [] i32, [] NonZeroU8, [] NonZeroU128,
    [] Encrypted, [] Sealed,
    [const N: usize] [u8; N], [const N: usize] [u32; N]
        => |_| FeatureLevel::FIRST
}

implement! {
    [T: RequiredLevel] Option<T>, [T: RequiredLevel] Vec<T>,
    [T: RequiredLevel, const N: usize] SmallVec<T, N>
        => |items| highest_level(items.iter())
}

implement! {
    [T: RequiredLevel] Arc<T>, [T: RequiredLevel] Prehashed<T> => |value| T::required_level(value)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[derive(RequiredLevel)]
    struct Sample {
        #[added(BedCounts)]
        purposes: Option<Vec<Purpose>>,
        #[added(Quotas)]
        quota: Option<u8>,
    }

    #[test]
    fn value_requires_the_highest_level_of_its_set_fields() {
        let cases = [
            (None, None, 1),
            (Some(vec![]), None, 3),
            (Some(vec![Purpose::Booking]), Some(0), 6),
            (Some(vec![Purpose::Booking, Purpose::Records]), Some(0), 9),
        ];
        for (purposes, quota, level) in cases {
            let sample = Sample { purposes, quota };
            assert_eq!(Arc::new(sample).required_level(), FeatureLevel(level));
        }
    }
}
