//! SHA-256 from `ring`, which is faster than `sha2` on a CPU without SHA instructions. A restart
//! hashes the whole checkpoint, and every event is hashed three times.

use ring::digest::{Context, SHA256};

/// A running hash.
#[derive(Clone)]
pub(crate) struct Sha256(Context);

impl Sha256 {
    pub fn new() -> Self {
        Self(Context::new(&SHA256))
    }

    pub fn new_with_prefix(bytes: &[u8]) -> Self {
        let mut hasher = Self::new();
        hasher.update(bytes);
        hasher
    }

    pub fn digest(bytes: &[u8]) -> [u8; 32] {
        Self::new_with_prefix(bytes).finalize()
    }

    pub fn update(&mut self, bytes: impl AsRef<[u8]>) {
        self.0.update(bytes.as_ref());
    }

    pub fn finalize(self) -> [u8; 32] {
        let mut hash = [0; 32];
        hash.copy_from_slice(self.0.finish().as_ref());
        hash
    }
}
