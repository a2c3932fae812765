//! Rice coding of the deltas between sorted numbers, a near-optimal encoding for hashes.
//!
//! The deltas of n numbers sampled from 2^64 average 2^64 / n. Each delta is written as its high
//! part in unary (ones, then a zero), followed by a fixed number of low bits, chosen to match the
//! size of the average delta. The number of low bits depends only on n, so each list has exactly
//! one encoding. The decoder's memory use is bounded by the input size.

/// Encodes strictly ascending numbers.
pub(super) fn encode(numbers: &[u64]) -> Vec<u8> {
    let Some(width) = remainder_bits(numbers.len()) else { return Vec::new() };
    let mut bits = BitWriter::default();
    let mut lower_bound = 0;
    for number in numbers {
        let difference = number - lower_bound;
        for _ in 0..difference >> width {
            bits.push(1, 1);
        }
        bits.push(0, 1);
        bits.push(difference & low_bits_mask(width), width);
        lower_bound = number.saturating_add(1);
    }
    bits.finish()
}

/// Decodes exactly `count` numbers. Returns `None` if the bytes are not a valid encoding.
pub(super) fn decode(count: usize, bytes: &[u8]) -> Option<Vec<u64>> {
    let Some(width) = remainder_bits(count) else { return bytes.is_empty().then(Vec::new) };
    let bits_min = (width as usize + 1).checked_mul(count)?;
    if bits_min > bytes.len().checked_mul(8)? {
        return None;
    }
    let mut bits = BitReader { bytes, position: 0 };
    let mut numbers = Vec::with_capacity(count);
    // The smallest value that the next number can have, or `None` once `u64::MAX` has been decoded.
    let mut lower_bound = Some(0_u64);
    for _ in 0..count {
        let mut high = 0_u64;
        while bits.take(1)? == 1 {
            high += 1;
        }
        let high = high.checked_mul(1 << width)?;
        let number = lower_bound?.checked_add(high)?.checked_add(bits.take(width)?)?;
        numbers.push(number);
        lower_bound = number.checked_add(1);
    }
    bits.is_exhausted().then_some(numbers)
}

/// Returns how many low bits of each delta are written in binary: the bit length of the average
/// delta, minus one. Returns `None` if `count` is zero.
fn remainder_bits(count: usize) -> Option<u32> {
    Some(63 - count.checked_ilog2()?)
}

fn low_bits_mask(width: u32) -> u64 {
    (1 << width) - 1
}

#[derive(Default)]
struct BitWriter {
    bytes: Vec<u8>,
    /// Bits that are not written yet because they do not fill a byte. The most recent bit is the
    /// least significant.
    pending: u128,
    pending_bits: u32,
}

impl BitWriter {
    /// Appends the lowest `bits` bits of `number`. `bits` must be at most 64.
    fn push(&mut self, number: u64, bits: u32) {
        self.pending = self.pending << bits | u128::from(number);
        self.pending_bits += bits;
        while self.pending_bits >= 8 {
            self.pending_bits -= 8;
            self.bytes.push((self.pending >> self.pending_bits & 0xff) as u8);
        }
        self.pending &= (1 << self.pending_bits) - 1;
    }

    fn finish(mut self) -> Vec<u8> {
        if self.pending_bits > 0 {
            self.push(0, 8 - self.pending_bits);
        }
        self.bytes
    }
}

struct BitReader<'a> {
    bytes: &'a [u8],
    /// Index of the next bit.
    position: usize,
}

impl BitReader<'_> {
    /// Reads up to 64 bits as a number.
    fn take(&mut self, bits: u32) -> Option<u64> {
        let mut number = 0_u64;
        let mut left = bits as usize;
        while left > 0 {
            let byte = *self.bytes.get(self.position / 8)?;
            let available = 8 - self.position % 8;
            let taken = available.min(left);
            let part = u64::from(byte) >> (available - taken) & ((1 << taken) - 1);
            number = number << taken | part;
            self.position += taken;
            left -= taken;
        }
        Some(number)
    }

    /// Returns whether only the zero padding of the last byte remains.
    fn is_exhausted(&mut self) -> bool {
        let left = self.bytes.len() * 8 - self.position;
        left < 8 && self.take(left as u32) == Some(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    #[test]
    fn encoding_matches_golden_bytes() {
        #[track_caller]
        fn assert_encodes_as(numbers: &[u64], code: &[u8]) {
            assert_eq!(encode(numbers), code, "{numbers:?}");
            assert_eq!(decode(numbers.len(), code).as_deref(), Some(numbers), "{numbers:?}");
        }
        assert_encodes_as(&[], &[]);
        assert_encodes_as(&[0], &[0; 8]);
        assert_encodes_as(
            &[u64::MAX],
            &[0b1011_1111, 255, 255, 255, 255, 255, 255, 255, 0b1000_0000],
        );
        assert_encodes_as(&[0, 1], &[0; 16]);
    }

    #[test]
    fn non_canonical_encodings_are_rejected() {
        assert_eq!(decode(0, &[0]), None);
        assert_eq!(decode(1, &[0; 7]), None);
        assert_eq!(decode(1, &[0; 9]), None);
        assert_eq!(decode(1, &[255; 9]), None);
        assert_eq!(decode(usize::MAX, &[0; 64]), None);
        // Edge case: the last number is `u64::MAX`.
        let last = encode(&[u64::MAX - 1, u64::MAX]);
        assert_eq!(decode(2, &last), Some(vec![u64::MAX - 1, u64::MAX]));
    }

    proptest! {
        #[test]
        fn random_numbers_round_trip(
            numbers in proptest::collection::btree_set(any::<u64>(), 0..300),
        ) {
            let numbers: Vec<u64> = numbers.into_iter().collect();
            prop_assert_eq!(decode(numbers.len(), &encode(&numbers)), Some(numbers));
        }

        #[test]
        fn clustered_numbers_round_trip(
            numbers in proptest::collection::btree_set(0..500_u64, 0..300),
            above: bool,
        ) {
            let from = if above { u64::MAX - 500 } else { 0 };
            let numbers: BTreeSet<u64> = numbers.into_iter().map(|n| from + n).collect();
            let numbers: Vec<u64> = numbers.into_iter().collect();
            prop_assert_eq!(decode(numbers.len(), &encode(&numbers)), Some(numbers));
        }

        #[test]
        fn decoded_bytes_re_encode_identically(count in 0..40_usize, bytes: Vec<u8>) {
            if let Some(numbers) = decode(count, &bytes) {
                prop_assert_eq!(encode(&numbers), bytes);
            }
        }
    }
}
