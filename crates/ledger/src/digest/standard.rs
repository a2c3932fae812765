//! [`Digestible`] for the types of the standard library and of `imbl` and `smallvec`.

use super::{Digester, Digestible};
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::{NonZeroU8, NonZeroU16, NonZeroU32, NonZeroU64, NonZeroU128};
use smallvec::SmallVec;
use smol_str::SmolStr;

macro_rules! integers {
    ($($integer:ty as $unsigned:ty),*) => {$(
        impl Digestible for $integer {
            #[inline]
            fn feed(&self, digester: &mut Digester) {
                digester.word(*self as $unsigned as u64);
            }

            fn feed_slice(items: &[Self], digester: &mut Digester) {
                let word = |chunk: &[Self]| {
                    let shifted = chunk.iter().zip((0..).step_by(Self::BITS as usize));
                    let parts = shifted.map(|(item, by)| (*item as $unsigned as u64) << by);
                    parts.fold(0, |word, part| word | part)
                };

                // The compiler turns a chunk of a known length into one load.
                let (whole, rest) = items.as_chunks::<{ 8 / size_of::<$integer>() }>();
                whole.iter().for_each(|chunk| digester.word(word(chunk)));
                if !rest.is_empty() {
                    digester.word(word(rest));
                }
                digester.word(size_of_val(items) as u64);
            }
        }
    )*};
}

integers!(u8 as u8, u16 as u16, u32 as u32, u64 as u64);
integers!(i8 as u8, i16 as u16, i32 as u32, i64 as u64);

impl Digestible for u128 {
    #[inline]
    fn feed(&self, digester: &mut Digester) {
        digester.word(*self as u64);
        digester.word((*self >> 64) as u64);
    }

    fn feed_slice(items: &[Self], digester: &mut Digester) {
        items.iter().for_each(|item| item.feed(digester));
        digester.word(size_of_val(items) as u64);
    }
}

impl Digestible for bool {
    #[inline]
    fn feed(&self, digester: &mut Digester) {
        digester.word(u64::from(*self));
    }
}

macro_rules! non_zero {
    ($($integer:ty),*) => {$(
        impl Digestible for $integer {
            #[inline]
            fn feed(&self, digester: &mut Digester) {
                self.get().feed(digester);
            }
        }
    )*};
}

non_zero!(NonZeroU8, NonZeroU16, NonZeroU32, NonZeroU64, NonZeroU128);

impl Digestible for str {
    fn feed(&self, digester: &mut Digester) {
        u8::feed_slice(self.as_bytes(), digester);
        digester.word(0xff);
    }
}

impl Digestible for SmolStr {
    fn feed(&self, digester: &mut Digester) {
        self.as_str().feed(digester);
    }
}

impl<T: Digestible> Digestible for Option<T> {
    #[inline]
    fn feed(&self, digester: &mut Digester) {
        self.is_some().feed(digester);
        if let Some(value) = self {
            value.feed(digester);
        }
    }
}

impl<T: Digestible> Digestible for [T] {
    fn feed(&self, digester: &mut Digester) {
        digester.word(self.len() as u64);
        T::feed_slice(self, digester);
    }
}

impl<T: Digestible, const N: usize> Digestible for [T; N] {
    fn feed(&self, digester: &mut Digester) {
        self[..].feed(digester);
    }
}

impl<T: Digestible> Digestible for Vec<T> {
    fn feed(&self, digester: &mut Digester) {
        self[..].feed(digester);
    }
}

impl<T: Digestible, const N: usize> Digestible for SmallVec<T, N> {
    fn feed(&self, digester: &mut Digester) {
        self[..].feed(digester);
    }
}

macro_rules! pointers {
    ($($pointer:ty),*) => {$(
        impl<T: Digestible + ?Sized> Digestible for $pointer {
            #[inline]
            fn feed(&self, digester: &mut Digester) {
                T::feed(self, digester);
            }
        }
    )*};
}

pointers!(&T, Box<T>, Arc<T>);

impl<T: Digestible> Digestible for VecDeque<T> {
    fn feed(&self, digester: &mut Digester) {
        digester.word(self.len() as u64);
        self.iter().for_each(|item| item.feed(digester));
    }
}

impl<T: Digestible> Digestible for BTreeSet<T> {
    fn feed(&self, digester: &mut Digester) {
        digester.word(self.len() as u64);
        self.iter().for_each(|item| item.feed(digester));
    }
}

impl<K: Digestible, V: Digestible> Digestible for BTreeMap<K, V> {
    fn feed(&self, digester: &mut Digester) {
        digester.word(self.len() as u64);
        self.iter().for_each(|entry| entry.feed(digester));
    }
}

impl<T: Digestible + Ord> Digestible for imbl::OrdSet<T> {
    fn feed(&self, digester: &mut Digester) {
        self.iter().for_each(|item| item.feed(digester));
    }
}

impl<K: Digestible + Ord, V: Digestible> Digestible for imbl::OrdMap<K, V> {
    fn feed(&self, digester: &mut Digester) {
        self.iter().for_each(|entry| entry.feed(digester));
    }
}

impl Digestible for () {
    fn feed(&self, _: &mut Digester) {}
}

macro_rules! tuples {
    ($(($($index:tt $name:ident),*))*) => {$(
        impl<$($name: Digestible),*> Digestible for ($($name,)*) {
            #[inline]
            fn feed(&self, digester: &mut Digester) {
                $(self.$index.feed(digester);)*
            }
        }
    )*};
}

tuples! {
    (0 A, 1 B)
    (0 A, 1 B, 2 C)
    (0 A, 1 B, 2 C, 3 D)
    (0 A, 1 B, 2 C, 3 D, 4 E)
}
