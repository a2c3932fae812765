//! Generates random values of every encoded type, including edge cases.

use std::vec::IntoIter;

/// A source of random test values, drawn from a list of bytes. It yields zeros once the bytes run
/// out, so a shorter list gives smaller values.
pub struct Generator(IntoIter<u8>);

impl Generator {
    pub fn new(bytes: Vec<u8>) -> Self {
        Self(bytes.into_iter())
    }

    /// Returns a generator that is determined by `number` alone. The length of its random input
    /// also varies with `number`, from empty to long.
    pub fn nth(number: u64) -> Self {
        let mut state = number;
        // Generate the bytes with the SplitMix64 algorithm.
        let words = (0..number % 128).flat_map(|_| {
            state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mixed = (state ^ state >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
            (mixed ^ mixed >> 31).to_le_bytes()
        });
        Self::new(words.collect())
    }

    pub fn bytes<const COUNT: usize>(&mut self) -> [u8; COUNT] {
        [(); COUNT].map(|()| self.0.next().unwrap_or(0))
    }

    /// Returns a number in `0..end`.
    pub fn below(&mut self, end: usize) -> usize {
        usize::from(u16::from_le_bytes(self.bytes())) % end
    }

    pub fn one_of<'a, T>(&mut self, choices: &'a [T]) -> &'a T {
        &choices[self.below(choices.len())]
    }

    /// Generates a number (zero, a small one, a random one or the maximum), and truncates it until
    /// `accept` converts it to a value.
    pub fn number<T>(&mut self, accept: impl Fn(u64) -> Option<T>) -> T {
        let number = match self.below(4) {
            0 => 0,
            1 => self.bytes::<1>()[0].into(),
            2 => u64::from_le_bytes(self.bytes()),
            _ => u64::MAX,
        };
        let sizes = [u64::MAX, u32::MAX.into(), u16::MAX.into(), u8::MAX.into(), 1];
        let accepted = sizes.into_iter().find_map(|size| accept(number & size));
        accepted.or_else(|| accept(1)).expect("a small number is accepted")
    }

    /// Generates 16 or 32 random bytes, whichever length `accept` takes, and returns the converted
    /// value.
    pub fn raw<T>(&mut self, accept: impl Fn(&[u8]) -> Option<T>) -> T {
        let mut bytes = self.bytes::<32>();
        // Set one bit, because some of the target types reject a value of all zeros.
        bytes[15] |= 1;
        let accepted = [16, 32].into_iter().find_map(|length| accept(&bytes[..length]));
        accepted.expect("16 or 32 bytes are accepted")
    }

    /// Generates texts of several forms (arbitrary characters, or a code such as a CLUES), and
    /// returns the first that `accept` converts to a value.
    pub fn text<T>(&mut self, accept: impl Fn(&str) -> Option<T>) -> T {
        let length = self.below(16);
        let any: String =
            (0..length).map(|_| *self.one_of(&['a', ' ', '7', 'ñ', '€', '𝄞'])).collect();
        let code = self.bytes::<11>();
        let letters = code.map(|byte| char::from(b'a' + byte % 26));
        let lower: String = letters.iter().take(1 + length).collect();
        let digits = code[5..].iter().map(|byte| char::from(b'0' + byte % 10));
        let clues: String = letters[..5].iter().copied().chain(digits).collect();
        let forms: [&str; 5] = [&any, &lower, &lower[..1], &clues[..3], &clues];
        forms.into_iter().find_map(accept).expect("one of the forms is accepted")
    }
}
