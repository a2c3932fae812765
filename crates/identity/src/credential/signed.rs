//! The signed container: COSE_Sign1 with EdDSA (RFC 9052, 9053), in one canonical encoding.

use crate::key_id::KeyId;
use coset::cbor::value::Value;
use coset::{
    CborSerializable, ContentType, CoseSign1, CoseSign1Builder, HeaderBuilder,
    TaggedCborSerializable, iana,
};
use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};

/// The type of the signed content. It is stored in the protected (signed) header, so that a
/// revocation list cannot pass as a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ContentKind {
    /// A credential (health card). Its header omits the content type, to keep the encoding short.
    Credential,
    /// A revocation list.
    Revocations,
}

/// The bytes are not a canonical COSE_Sign1 of the expected content type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MalformedMessage;

/// A parsed signed message, not yet verified.
pub(crate) struct SignedMessage {
    message: CoseSign1,
    key: KeyId,
}

impl ContentKind {
    fn media_type(self) -> Option<&'static str> {
        match self {
            Self::Credential => None,
            Self::Revocations => Some("application/vnd.cupo.revocations"),
        }
    }
}

impl SignedMessage {
    /// Signs a payload and returns the encoded message.
    pub(crate) fn sign(content: ContentKind, key: &SigningKey, payload: Vec<u8>) -> Vec<u8> {
        let key_id = KeyId::from_key(&key.verifying_key());
        let message = CoseSign1Builder::new()
            .protected(header(content, key_id))
            .payload(payload)
            .create_signature(&[], |bytes| key.sign(bytes).to_bytes().to_vec())
            .build();
        message.to_tagged_vec().expect("a header without duplicates always encodes")
    }

    /// Parses a message without verifying it. Only the canonical encoding is accepted, because
    /// different encodings of the same content would have different hashes.
    pub(crate) fn read(content: ContentKind, bytes: &[u8]) -> Result<Self, MalformedMessage> {
        let message = CoseSign1::from_tagged_slice(bytes).map_err(|_| MalformedMessage)?;
        let id: [u8; 4] =
            message.protected.header.key_id.as_slice().try_into().map_err(|_| MalformedMessage)?;
        let key = KeyId(id);
        let mut plain = CoseSign1Builder::new()
            .protected(header(content, key))
            .signature(message.signature.clone());
        plain = plain.payload(message.payload.clone().ok_or(MalformedMessage)?);
        let canonical = plain.build().to_tagged_vec().map_err(|_| MalformedMessage)?;
        if canonical != bytes {
            return Err(MalformedMessage);
        }
        Ok(Self { message, key })
    }

    /// Returns the id of the key that the message claims to be signed with.
    pub(crate) fn key(&self) -> KeyId {
        self.key
    }

    /// Returns the payload.
    pub(crate) fn payload(&self) -> &[u8] {
        self.message.payload.as_deref().unwrap_or_default()
    }

    /// Returns whether this key signed the message. Verification is strict: it rejects weak keys
    /// and malleable signatures.
    pub(crate) fn is_signed_by(&self, key: &VerifyingKey) -> bool {
        let verified = self.message.verify_signature(&[], |signature, bytes| {
            let signature = Signature::from_slice(signature)?;
            key.verify_strict(bytes, &signature)
        });
        verified.is_ok()
    }
}

/// Returns the label and value of every claim, in encoded order.
pub(crate) fn claims(payload: &[u8]) -> Option<Vec<(i64, Value)>> {
    let entries = Value::from_slice(payload).ok()?.into_map().ok()?;
    entries.into_iter().map(|(label, value)| Some((integer(&label)?, value))).collect()
}

/// Returns a value as an integer, if it is one.
pub(crate) fn integer(value: &Value) -> Option<i64> {
    value.as_integer()?.try_into().ok()
}

fn header(content: ContentKind, key: KeyId) -> coset::Header {
    let mut header =
        HeaderBuilder::new().algorithm(iana::Algorithm::EdDSA).key_id(key.0.to_vec()).build();
    header.content_type = content.media_type().map(|name| ContentType::Text(name.to_string()));
    header
}
