//! What identifies a patient, sealed for one facility. The ledger cannot open it.

use crate::limits::ENVELOPE_BYTES_MAX;
use crate::model::catalogue::clues::Clues;
use crate::model::moment::Moment;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// Sealed bytes: ciphertext and wrapped key, of which only the facility can make sense.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Sealed(Arc<[u8]>);

impl Sealed {
    /// Sealed bytes; `None` when there are none or more than [`ENVELOPE_BYTES_MAX`].
    #[must_use]
    pub fn new(bytes: &[u8]) -> Option<Self> {
        (1..=ENVELOPE_BYTES_MAX).contains(&bytes.len()).then(|| Self(bytes.into()))
    }

    /// The bytes.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}

/// An envelope attached to a booking. It lives as long as its booking is remembered, outside the
/// journal, which keeps its hash alone: so it can be shredded.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Envelope {
    /// SHA-256 of the sealed bytes.
    pub hash: [u8; 32],
    /// The bytes.
    pub sealed: Sealed,
    /// When it was attached.
    pub attached: Moment,
    /// How often it was released.
    pub releases: u32,
}

/// A public key's short name, to be read out over the telephone: the first eight bytes of SHA-256
/// of facility and key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Fingerprint(pub [u8; 8]);

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [a, b, c, d, e, g, h, i] = self.0;
        write!(f, "{a:02x}{b:02x}-{c:02x}{d:02x}-{e:02x}{g:02x}-{h:02x}{i:02x}")
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A key to which envelopes for a facility are sealed, as the facility published it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct EnvelopeKey {
    /// The code that the key names, which is bound into what is sealed to it. The facility may have
    /// another one by now.
    pub clues: Clues,
    /// The public key (X25519).
    pub public: [u8; 32],
    /// Its short name.
    pub fingerprint: Fingerprint,
    /// Since when it is the one to seal to.
    pub since: Moment,
}

/// The keys that a facility published, the newest last: what is new is sealed to that one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct EnvelopeKeys {
    /// At most [`ENVELOPE_KEYS_PER_FACILITY_MAX`](crate::limits::ENVELOPE_KEYS_PER_FACILITY_MAX).
    pub keys: Vec<EnvelopeKey>,
}
