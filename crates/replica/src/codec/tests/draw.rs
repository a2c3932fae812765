//! Random values of everything that is written, edges included.

use std::vec::IntoIter;

/// What values are drawn from: bytes, and zeros when they are used up, so that fewer bytes make
/// smaller values.
pub struct Draw(IntoIter<u8>);

impl Draw {
    pub fn new(bytes: Vec<u8>) -> Self {
        Self(bytes.into_iter())
    }

    /// One of a long row of draws, small ones and large ones, each the same for ever.
    pub fn nth(number: u64) -> Self {
        let mut state = number;
        // splitmix64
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

    /// A number from 0 to one less than this.
    pub fn below(&mut self, end: usize) -> usize {
        usize::from(u16::from_le_bytes(self.bytes())) % end
    }

    pub fn one_of<'a, T>(&mut self, choices: &'a [T]) -> &'a T {
        &choices[self.below(choices.len())]
    }

    /// A number that this takes: zero, a small one, any, or the greatest.
    pub fn number<T>(&mut self, take: impl Fn(u64) -> Option<T>) -> T {
        let number = match self.below(4) {
            0 => 0,
            1 => self.bytes::<1>()[0].into(),
            2 => u64::from_le_bytes(self.bytes()),
            _ => u64::MAX,
        };
        let sizes = [u64::MAX, u32::MAX.into(), u16::MAX.into(), u8::MAX.into(), 1];
        let taken = sizes.into_iter().find_map(|size| take(number & size));
        taken.or_else(|| take(1)).expect("a small number is taken")
    }

    /// As many bytes as this takes.
    pub fn raw<T>(&mut self, take: impl Fn(&[u8]) -> Option<T>) -> T {
        let mut bytes = self.bytes::<32>();
        // Some are a number that is not zero.
        bytes[15] |= 1;
        let taken = [16, 32].into_iter().find_map(|length| take(&bytes[..length]));
        taken.expect("16 or 32 bytes are taken")
    }

    /// Text that this takes: any characters, or a code.
    pub fn text<T>(&mut self, take: impl Fn(&str) -> Option<T>) -> T {
        let length = self.below(16);
        let any: String =
            (0..length).map(|_| *self.one_of(&['a', ' ', '7', 'ñ', '€', '𝄞'])).collect();
        let code = self.bytes::<11>();
        let letters = code.map(|byte| char::from(b'a' + byte % 26));
        let lower: String = letters.iter().take(1 + length).collect();
        let digits = code[5..].iter().map(|byte| char::from(b'0' + byte % 10));
        let clues: String = letters[..5].iter().copied().chain(digits).collect();
        let forms: [&str; 5] = [&any, &lower, &lower[..1], &clues[..3], &clues];
        forms.into_iter().find_map(take).expect("one of them is taken")
    }
}
