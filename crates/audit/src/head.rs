//! Signed heads: a node's signed statement of its journal's position and Merkle root.

use crate::chain::Hash;
use crate::jurisdiction::Jurisdiction;
use crate::lines::{Reader, TextError, Writer};
use ed25519_dalek::{Signature, Signer as _, SigningKey, VerifyingKey};

/// The state of a journal at one revision. Except for the node and its jurisdiction, it is the same
/// on every node of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// The cluster's name.
    pub cluster: String,
    /// The cluster's incarnation number, which increases when the cluster is restored after a
    /// disaster.
    pub incarnation: u64,
    /// The ID of the signing node.
    pub node: u64,
    /// The jurisdiction of the signing node.
    pub jurisdiction: Jurisdiction,
    /// The last revision that this head covers, which is the end of a batch.
    pub revision: u64,
    /// The number of batches up to `revision`. Each is one leaf of the Merkle tree.
    pub batches: u64,
    /// The number of events up to `revision`.
    pub events: u64,
    /// The value of the journal's hash chain at `revision`.
    pub chain: Hash,
    /// The root of the Merkle tree.
    pub root: Hash,
    /// The timestamp of the last event, in UTC microseconds, or 0 if there is none.
    pub moment: u64,
}

/// A statement of a journal's state ([`Head`]), signed by the node that issued it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignedHead {
    /// The signed content.
    pub head: Head,
    /// The node's public key (Ed25519).
    pub key: [u8; 32],
    /// The signature over [`Head::text`].
    pub signature: [u8; 64],
}

/// The first line of the signed text, which keeps the signature from being valid for any other kind
/// of text.
const SIGNED_TEXT_TITLE: &str = "cupo head 1";

impl Head {
    /// Returns the text that is signed.
    #[must_use]
    pub fn text(&self) -> String {
        let mut lines = Writer::new(SIGNED_TEXT_TITLE);
        lines.line("cluster", &self.cluster);
        lines.line("incarnation", self.incarnation);
        lines.line("node", self.node);
        lines.line("jurisdiction", self.jurisdiction);
        lines.line("revision", self.revision);
        lines.line("batches", self.batches);
        lines.line("events", self.events);
        lines.line("chain", hex::encode(self.chain));
        lines.line("root", hex::encode(self.root));
        lines.line("moment", self.moment);
        lines.finish()
    }

    fn read(lines: &mut Reader<'_>) -> Result<Self, TextError> {
        Ok(Self {
            cluster: lines.text("cluster")?.to_owned(),
            incarnation: lines.value("incarnation")?,
            node: lines.value("node")?,
            jurisdiction: lines.value("jurisdiction")?,
            revision: lines.value("revision")?,
            batches: lines.value("batches")?,
            events: lines.value("events")?,
            chain: lines.bytes("chain")?,
            root: lines.bytes("root")?,
            moment: lines.value("moment")?,
        })
    }
}

impl SignedHead {
    /// Returns whether the signature is valid for this key and head.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        is_valid_signature(&self.key, self.head.text().as_bytes(), &self.signature)
    }

    /// Returns the head's text, followed by the key and the signature.
    #[must_use]
    pub fn text(&self) -> String {
        let key = hex::encode(self.key);
        let signature = hex::encode(self.signature);
        format!("{}key = {key}\nsignature = {signature}\n", self.head.text())
    }

    /// Parses a signed head, without verifying its signature.
    ///
    /// # Errors
    /// Identifies the line that is missing or invalid.
    pub fn parse(text: &str) -> Result<Self, TextError> {
        let mut lines = Reader::new(text, SIGNED_TEXT_TITLE)?;
        let head = Head::read(&mut lines)?;
        let key = lines.bytes("key")?;
        let signature = lines.bytes("signature")?;
        lines.finish()?;
        Ok(Self { head, key, signature })
    }
}

/// Returns whether `signature` is valid for `key` and `bytes`. Rejects weak keys, for which one
/// signature matches several messages.
pub(crate) fn is_valid_signature(key: &[u8; 32], bytes: &[u8], signature: &[u8; 64]) -> bool {
    let signature = Signature::from_bytes(signature);
    VerifyingKey::from_bytes(key).is_ok_and(|key| key.verify_strict(bytes, &signature).is_ok())
}

/// A node's signing key.
#[derive(Clone)]
pub struct Signer(SigningKey);

impl Signer {
    /// Derives the key from a seed of 32 secret random bytes.
    #[must_use]
    pub fn new(seed: &[u8; 32]) -> Self {
        Self(SigningKey::from_bytes(seed))
    }

    /// Returns the public key.
    #[must_use]
    pub fn public_key(&self) -> [u8; 32] {
        self.0.verifying_key().to_bytes()
    }

    /// Signs a head.
    #[must_use]
    pub fn sign(&self, head: Head) -> SignedHead {
        let signature = self.sign_bytes(head.text().as_bytes());
        SignedHead { head, key: self.public_key(), signature }
    }

    pub(crate) fn sign_bytes(&self, bytes: &[u8]) -> [u8; 64] {
        self.0.sign(bytes).to_bytes()
    }
}

impl std::fmt::Debug for Signer {
    /// Prints only the public key.
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_tuple("Signer").field(&hex::encode(self.public_key())).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn head() -> Head {
        Head {
            cluster: "three".to_owned(),
            incarnation: 1,
            node: 2,
            jurisdiction: Jurisdiction::MEXICO,
            revision: 30,
            batches: 4,
            events: 50,
            chain: [6; 32],
            root: [7; 32],
            moment: 8,
        }
    }

    #[test]
    fn signed_head_round_trips_and_detects_changes() {
        let signed = Signer::new(&[3; 32]).sign(head());
        assert!(signed.is_valid());
        assert_eq!(SignedHead::parse(&signed.text()), Ok(signed.clone()));
        let other = SignedHead { head: Head { revision: 31, ..head() }, ..signed.clone() };
        assert!(!other.is_valid());
        let key = Signer::new(&[4; 32]).public_key();
        assert!(!SignedHead { key, ..signed }.is_valid());
    }

    #[test]
    fn non_canonical_text_is_rejected() {
        let text = Signer::new(&[3; 32]).sign(head()).text();
        let malformed = [
            text.replace("revision = 30", "revision = 030"),
            text.replace("node = 2\n", ""),
            text.replace("MX", "mx"),
            text.to_uppercase(),
            format!("{text}\n"),
        ];
        for text in malformed {
            assert!(SignedHead::parse(&text).is_err(), "{text}");
        }
    }
}
