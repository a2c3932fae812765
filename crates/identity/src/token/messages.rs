//! Signatures of the links in messages to patients, one-time codes and pickup codes.

use super::Keys;
use hmac::{Hmac, Mac};
use ledger::model::{CommitmentId, LineId, PersonId};
use sha2::Sha256;
use subtle::ConstantTimeEq;

/// Domain separator for the signature of a link.
const LINK_DOMAIN: &[u8] = b"cupo message link\0";

/// Domain separator for the digits of a one-time code.
const CODE_DOMAIN: &[u8] = b"cupo one-time code\0";

/// Domain separator for the stored hash of a one-time code.
const CODE_HASH_DOMAIN: &[u8] = b"cupo one-time code hash\0";

/// Domain separator for the digits of a pickup code.
const PICKUP_DOMAIN: &[u8] = b"cupo pickup code\0";

/// The signature of a link in a patient message. 96 bits are too many to guess through requests to
/// the server, yet few enough to keep an SMS short.
pub type LinkSignature = [u8; 12];

impl Keys {
    /// Signs the link to a person's booking.
    #[must_use]
    pub fn sign_link(&self, booking: CommitmentId, person: PersonId) -> LinkSignature {
        link_signature(self.current_key(), booking, person)
    }

    /// Whether `signature` is valid for this booking's link. Every key is tried, so that links
    /// survive a key rotation.
    #[must_use]
    pub fn verify_link(&self, booking: CommitmentId, person: PersonId, signature: &[u8]) -> bool {
        self.keys
            .iter()
            .any(|(_, key)| link_signature(key, booking, person).ct_eq(signature).into())
    }

    /// Derives a six-digit one-time code from the person and the ID of the request that asks for
    /// it.
    #[must_use]
    pub fn one_time_code(&self, person: PersonId, request: u128) -> String {
        let parts: [&[u8]; 2] = [&person.key().to_be_bytes(), &request.to_be_bytes()];
        six_digits(keyed_hash(self.current_key(), CODE_DOMAIN, &parts))
    }

    /// Derives the six digits with which a line's packs are collected.
    #[must_use]
    pub fn pickup_code(&self, line: LineId, person: PersonId) -> String {
        pickup_code(self.current_key(), line, person)
    }

    /// Whether `code` is this line's pickup code. Every key is tried, so that codes survive a key
    /// rotation.
    #[must_use]
    pub fn verify_pickup_code(&self, line: LineId, person: PersonId, code: &str) -> bool {
        let mut codes = self.keys.iter().map(|(_, key)| pickup_code(key, line, person));
        codes.any(|expected| expected.as_bytes().ct_eq(code.as_bytes()).into())
    }

    /// Hashes a one-time code together with the context in which it is valid (`bound_to`). Without
    /// the key, the hash does not reveal the code.
    #[must_use]
    pub fn one_time_code_hash(&self, code: &str, bound_to: &[&[u8]]) -> [u8; 16] {
        keyed_hash(self.current_key(), CODE_HASH_DOMAIN, &[bound_to, &[code.as_bytes()]].concat())
    }
}

fn link_signature(key: &Hmac<Sha256>, booking: CommitmentId, person: PersonId) -> LinkSignature {
    keyed_hash(key, LINK_DOMAIN, &[&booking.0.to_be_bytes(), &person.key().to_be_bytes()])
}

fn pickup_code(key: &Hmac<Sha256>, line: LineId, person: PersonId) -> String {
    let parts: [&[u8]; 2] = [&line.0.to_be_bytes(), &person.key().to_be_bytes()];
    six_digits(keyed_hash(key, PICKUP_DOMAIN, &parts))
}

fn six_digits(hash: [u8; 8]) -> String {
    format!("{:06}", u64::from_be_bytes(hash) % 1_000_000)
}

/// Returns the first `N` bytes of the HMAC of length-prefixed parts.
fn keyed_hash<const N: usize>(key: &Hmac<Sha256>, domain: &[u8], parts: &[&[u8]]) -> [u8; N] {
    let mac = parts.iter().fold(key.clone().chain_update(domain), |mac, part| {
        mac.chain_update((part.len() as u64).to_be_bytes()).chain_update(part)
    });
    let digest = mac.finalize().into_bytes();
    std::array::from_fn(|index| digest[index])
}
