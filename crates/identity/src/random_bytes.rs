//! Caller-supplied randomness, so that tests are deterministic.

use rand_core::{TryCryptoRng, TryRng};
use std::convert::Infallible;
use std::fmt;
use zeroize::Zeroizing;

/// Single-use random bytes, which the caller takes from the system's generator. They are passed by
/// value and cannot be copied, because encrypting two messages with the same bytes would expose
/// both plaintexts.
pub struct RandomBytes<const BYTES: usize>(Zeroizing<[u8; BYTES]>);

impl<const BYTES: usize> RandomBytes<BYTES> {
    /// Wraps bytes freshly taken from a cryptographic generator.
    #[must_use]
    pub fn new(bytes: [u8; BYTES]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    pub(crate) fn as_bytes(&self) -> &[u8; BYTES] {
        &self.0
    }

    /// Splits the bytes in two, for an operation that needs two secrets.
    pub(crate) fn split<const FIRST: usize, const REST: usize>(
        self,
    ) -> (RandomBytes<FIRST>, RandomBytes<REST>) {
        const { assert!(FIRST + REST == BYTES, "the two parts must use every byte exactly once") };
        let mut first = RandomBytes::new([0; FIRST]);
        let mut rest = RandomBytes::new([0; REST]);
        first.0.copy_from_slice(&self.0[..FIRST]);
        rest.0.copy_from_slice(&self.0[FIRST..]);
        (first, rest)
    }
}

impl<const BYTES: usize> fmt::Debug for RandomBytes<BYTES> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RandomBytes(…)")
    }
}

/// An RNG adapter for libraries that require one. It yields the given bytes and no more.
pub(crate) struct FixedRng<const BYTES: usize> {
    bytes: RandomBytes<BYTES>,
    position: usize,
}

impl<const BYTES: usize> FixedRng<BYTES> {
    pub(crate) fn new(bytes: RandomBytes<BYTES>) -> Self {
        Self { bytes, position: 0 }
    }
}

impl<const BYTES: usize> TryRng for FixedRng<BYTES> {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        let mut bytes = [0; 4];
        self.try_fill_bytes(&mut bytes)?;
        Ok(u32::from_le_bytes(bytes))
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        let mut bytes = [0; 8];
        self.try_fill_bytes(&mut bytes)?;
        Ok(u64::from_le_bytes(bytes))
    }

    fn try_fill_bytes(&mut self, destination: &mut [u8]) -> Result<(), Infallible> {
        let end = self.position + destination.len();
        let source = self
            .bytes
            .as_bytes()
            .get(self.position..end)
            .expect("X25519 needs only the 32 bytes of one private key (RFC 9180, 7.1.3)");
        destination.copy_from_slice(source);
        self.position = end;
        Ok(())
    }
}

impl<const BYTES: usize> TryCryptoRng for FixedRng<BYTES> {}
