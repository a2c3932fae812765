//! Derives independent random streams from one seed.

use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use sha2::{Digest, Sha256};
use tokio::runtime::{Builder, RngSeed, Runtime};

/// The seed of all randomness in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seed(pub u64);

impl Seed {
    /// Creates a single-threaded runtime with simulated time, whose scheduling this seed decides.
    pub fn runtime(self) -> Runtime {
        Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .rng_seed(RngSeed::from_bytes(&self.stream_seed("runtime").to_be_bytes()))
            .build()
            .expect("a runtime without I/O can always be built")
    }

    /// Derives the seed of a named random stream. Streams are independent, so drawing more values
    /// from one (such as the network's) does not change another (such as a desk's).
    pub fn stream_seed(self, stream: &str) -> u64 {
        let hash = Sha256::new().chain_update(self.0.to_be_bytes()).chain_update(stream).finalize();
        let mut first = [0; 8];
        first.copy_from_slice(&hash[..8]);
        u64::from_be_bytes(first)
    }

    /// Returns the RNG of a named stream.
    pub fn stream(self, stream: &str) -> ChaCha8Rng {
        ChaCha8Rng::seed_from_u64(self.stream_seed(stream))
    }
}
