//! An incremental checksum of the state. Replicas at the same revision have the same digest.

mod standard;

/// The sum of record hashes modulo 2^64. It detects diverged replicas, but not forged records (the
/// journal's hash chain does that).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Digest(pub u64);

impl Digest {
    /// Adds a record hash.
    #[must_use]
    pub const fn plus(self, hash: u64) -> Self {
        Self(self.0.wrapping_add(hash))
    }

    /// Adds the digest of a table, unless the table is empty. It is used for tables that were
    /// introduced in a later release, so that older states keep their digest.
    #[must_use]
    pub fn plus_if_nonempty(self, table: Self) -> Self {
        if table == Self::default() { self } else { self.plus(record_hash(1 << 17, &table)) }
    }

    /// Subtracts a record hash.
    #[must_use]
    pub const fn minus(self, hash: u64) -> Self {
        Self(self.0.wrapping_sub(hash))
    }
}

/// Returns the hash of a record together with its key.
#[must_use]
pub fn record_hash<T: Digestible + ?Sized>(number: u64, record: &T) -> u64 {
    let mut digester = Digester::new(number);
    record.feed(&mut digester);
    digester.word(0xe703_7ed1_a0b4_28db);
    digester.0
}

/// A value that is part of the state's digest, as a sequence of 64-bit words.
///
/// Checkpoints store the digest and fail to load if it differs, so these sequences are part of the
/// storage format. That is why the ledger does not use `Hash`, which may change between compilers.
///
/// | value | words |
/// |---|---|
/// | integer, `bool` | its bits, zero-extended; `u128` is two words, low first |
/// | struct, tuple | its fields, in declaration order |
/// | enum, `Option` | its discriminant, unless it has a single variant; then its fields |
/// | slice, array, `Vec`, `SmallVec` | its length, then its items |
/// | items that are integers | packed little-endian, then their size in bytes |
/// | `str` | its bytes, packed like integer items, then `0xff` |
/// | other `alloc` collections | their length, then each entry |
/// | `imbl` collections | each entry |
///
/// Do not reorder fields or variants. Make a new field an `Option`, and mark it `#[added]`: it
/// then has no words while it is unset, and no discriminant when it is set.
pub trait Digestible {
    /// Feeds this value's words to the digester.
    fn feed(&self, digester: &mut Digester);

    /// Feeds the items of a slice, without its length.
    fn feed_slice(items: &[Self], digester: &mut Digester)
    where
        Self: Sized,
    {
        items.iter().for_each(|item| item.feed(digester));
    }
}

/// A hasher that computes a record's hash. It mixes in each 64-bit word with a 128-bit
/// multiplication, and XORs the two halves of the product.
#[derive(Debug)]
pub struct Digester(u64);

impl Digester {
    const fn new(number: u64) -> Self {
        Self(number ^ 0x9e37_79b9_7f4a_7c15)
    }

    /// Returns the state of `record_hash(0, …)` after the first parts of a record.
    pub(crate) fn state_after(parts: &impl Digestible) -> u64 {
        let mut digester = Self::new(0);
        parts.feed(&mut digester);
        digester.0
    }

    /// Continues from the result of [`Self::state_after`], instead of feeding those parts again.
    pub(crate) const fn resume(&mut self, state: u64) {
        self.0 = state;
    }

    /// Feeds a field that was added to a released type. An unset one feeds nothing, so that
    /// existing records keep their hash.
    #[inline]
    pub(crate) fn added<T: Digestible>(&mut self, field: &Option<T>) {
        if let Some(value) = field {
            value.feed(self);
        }
    }

    /// Mixes one 64-bit word into the hash.
    #[inline]
    pub const fn word(&mut self, word: u64) {
        let product = (self.0 ^ word) as u128 * 0xa076_1d64_78bd_642f_u128;
        self.0 = (product as u64) ^ ((product >> 64) as u64) ^ self.0.rotate_left(29);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn record_hashes_are_stable() {
        // Changing this value changes every digest, and therefore the storage format.
        assert_eq!(record_hash(1, &(7_u64, 3_u8)), 0xb9ea_ac22_932f_de6e);
        assert_ne!(record_hash(1, &7_u64), record_hash(2, &7_u64));
        assert_ne!(record_hash(1, &[1_u64, 2]), record_hash(1, &[2_u64, 1]));
        assert_ne!(record_hash(1, "a"), record_hash(1, "b"));
    }

    /// Returns the hash of exactly these words.
    fn hash_of_words(words: &[u64]) -> u64 {
        struct Words<'a>(&'a [u64]);
        impl Digestible for Words<'_> {
            fn feed(&self, digester: &mut Digester) {
                self.0.iter().for_each(|word| digester.word(*word));
            }
        }
        record_hash(0, &Words(words))
    }

    #[test]
    fn standard_types_feed_the_specified_words() {
        assert_eq!(
            record_hash(0, &(-1_i16, true, 1_u128 << 64)),
            hash_of_words(&[0xffff, 1, 0, 1])
        );
        assert_eq!(record_hash(0, &(None::<u8>, Some(7_u8))), hash_of_words(&[0, 1, 7]));
        assert_eq!(record_hash(0, &[1_u32, 2, 3]), hash_of_words(&[3, 2 << 32 | 1, 3, 12]));
        assert_eq!(record_hash(0, &[true, false]), hash_of_words(&[2, 1, 0]));
        assert_eq!(record_hash(0, "ab"), hash_of_words(&[0x6261, 2, 0xff]));
        assert_eq!(record_hash(0, &imbl::OrdSet::unit(5_u8)), hash_of_words(&[5]));
    }

    #[test]
    fn derived_types_feed_discriminant_then_fields() {
        #[derive(Digestible)]
        #[repr(u8)]
        enum MultiVariant {
            First,
            Numbered(u8) = 7,
            Next { left: u8, right: u8 },
        }
        #[derive(Digestible)]
        enum SingleVariant {
            Only(u8),
        }
        let several = (
            MultiVariant::First,
            MultiVariant::Numbered(1),
            MultiVariant::Next { left: 2, right: 3 },
        );
        assert_eq!(record_hash(0, &several), hash_of_words(&[0, 7, 1, 8, 2, 3]));
        assert_eq!(record_hash(0, &SingleVariant::Only(4)), hash_of_words(&[4]));
    }

    #[test]
    fn one_bit_change_flips_many_hash_bits() {
        for bit in 0..64 {
            let difference = record_hash(0, &0_u64) ^ record_hash(0, &(1_u64 << bit));
            assert!((12..=52).contains(&difference.count_ones()), "bit {bit}: {difference:x}");
        }
    }
}
