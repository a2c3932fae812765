//! A person's fields as one string of bytes, which is also their format in a checkpoint.

use super::{Detail, DetailField, Encrypted};
use crate::digest::{Digester, Digestible};
use crate::limits::ENCRYPTED_BYTES_MAX;
use alloc::vec::Vec;
use triomphe::ThinArc;

/// Each value follows a header of two bytes: its field's index in these low bits, then its length.
const FIELD_BITS: u32 = 4;

const _: () = assert!(DetailField::ALL.len() <= 1 << FIELD_BITS);
const _: () = assert!(ENCRYPTED_BYTES_MAX < 1 << (u16::BITS - FIELD_BITS));

/// An immutable list of [`Detail`]s. It has the digest of a `Vec<Detail>`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PackedDetails(Option<ThinArc<(), u8>>);

impl PackedDetails {
    /// Packs the details, in their order.
    #[must_use]
    pub fn new(details: &[Detail]) -> Self {
        if details.is_empty() {
            return Self(None);
        }

        let sizes = details.iter().map(|detail| size_of::<u16>() + detail.value.bytes().len());
        let mut bytes = Vec::with_capacity(sizes.sum());
        for Detail { field, value } in details {
            let header = (value.bytes().len() as u16) << FIELD_BITS | (*field as u16 - 1);
            bytes.extend_from_slice(&header.to_le_bytes());
            bytes.extend_from_slice(value.bytes());
        }
        Self(Some(ThinArc::from_header_and_slice((), &bytes)))
    }

    /// The most bytes that a person's details take.
    pub const BYTES_MAX: usize = DetailField::ALL.len() * (size_of::<u16>() + ENCRYPTED_BYTES_MAX);

    /// Copies the result of [`Self::bytes`]. Returns `None` if the bytes are malformed.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let mut unread = bytes;
        while !unread.is_empty() {
            next_entry(&mut unread)?;
        }
        Some(Self((!bytes.is_empty()).then(|| ThinArc::from_header_and_slice((), bytes))))
    }

    /// Returns the values with their headers.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        self.0.as_ref().map_or(&[], |packed| &packed.slice)
    }

    /// Whether the list has no details.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Iterates over copies of the details.
    pub fn iter(&self) -> impl Iterator<Item = Detail> {
        self.entries().map(|(field, bytes)| Detail { field, value: Encrypted(bytes.into()) })
    }

    /// Iterates over the fields and the bytes of their values.
    pub(super) fn entries(&self) -> impl Iterator<Item = (DetailField, &[u8])> {
        let mut unread = self.bytes();
        core::iter::from_fn(move || next_entry(&mut unread))
    }
}

/// Splits the first field and its value off the bytes, if they are well formed.
fn next_entry<'a>(unread: &mut &'a [u8]) -> Option<(DetailField, &'a [u8])> {
    let (header, rest) = unread.split_first_chunk()?;
    let header = usize::from(u16::from_le_bytes(*header));
    let field = DetailField::ALL.get(header % (1 << FIELD_BITS)).copied()?;
    let (value, rest) = rest.split_at_checked(header >> FIELD_BITS)?;

    *unread = rest;
    (1..=ENCRYPTED_BYTES_MAX).contains(&value.len()).then_some((field, value))
}

impl Digestible for PackedDetails {
    fn feed(&self, digester: &mut Digester) {
        digester.word(self.entries().count() as u64);
        self.entries().for_each(|entry| entry.feed(digester));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::record_hash;
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;

    fn detail() -> impl Strategy<Value = Detail> {
        let longest = Just(alloc::vec![0xff; ENCRYPTED_BYTES_MAX]);
        let bytes = prop_oneof![vec(any::<u8>(), 1..80), longest];
        (select(DetailField::ALL.to_vec()), bytes)
            .prop_map(|(field, bytes)| Detail { field, value: Encrypted::new(&bytes).unwrap() })
    }

    proptest! {
        #[test]
        fn packing_keeps_the_details_and_their_digest(details in vec(detail(), 0..9)) {
            let packed = PackedDetails::new(&details);

            prop_assert_eq!(record_hash(0, &packed), record_hash(0, &details));
            prop_assert_eq!(packed.is_empty(), details.is_empty());
            prop_assert_eq!(Vec::from_iter(packed.iter()), details);
            prop_assert_eq!(PackedDetails::from_bytes(packed.bytes()), Some(packed));
        }

        #[test]
        fn arbitrary_bytes_are_rejected_or_pack_to_themselves(bytes in vec(0..40_u8, 0..12)) {
            if let Some(packed) = PackedDetails::from_bytes(&bytes) {
                let repacked = PackedDetails::new(&Vec::from_iter(packed.iter()));
                prop_assert_eq!(repacked.bytes(), bytes);
            }
        }
    }
}
