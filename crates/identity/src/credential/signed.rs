//! What a signature is around: COSE_Sign1 with EdDSA (RFC 9052, 9053), in one spelling only.

use crate::key_id::KeyId;
use coset::cbor::value::Value;
use coset::{
    CborSerializable, ContentType, CoseSign1, CoseSign1Builder, HeaderBuilder,
    TaggedCborSerializable, iana,
};
use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};

/// What is signed; it stands in the signed header, so that no list passes for a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Content {
    /// A credential: the shortest, without a word about it.
    Credential,
    /// A revocation list.
    Revocations,
}

/// It is no COSE_Sign1 of this content in the one spelling that is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Unreadable;

/// Something signed, read and taken apart, and not yet verified.
pub(crate) struct Signed {
    message: CoseSign1,
    key: KeyId,
}

impl Content {
    fn name(self) -> Option<&'static str> {
        match self {
            Self::Credential => None,
            Self::Revocations => Some("application/vnd.cupo.revocations"),
        }
    }
}

impl Signed {
    /// The signed bytes of a payload.
    pub(crate) fn sign(content: Content, key: &SigningKey, payload: Vec<u8>) -> Vec<u8> {
        let name = KeyId::of(&key.verifying_key());
        let message = CoseSign1Builder::new()
            .protected(header(content, name))
            .payload(payload)
            .create_signature(&[], |bytes| key.sign(bytes).to_bytes().to_vec())
            .build();
        message.to_tagged_vec().expect("a header without duplicates can be written")
    }

    /// What was signed, still to be verified. Only the bytes that signing writes are taken: there
    /// are many spellings of the same content, and two of them would have two hashes.
    pub(crate) fn read(content: Content, bytes: &[u8]) -> Result<Self, Unreadable> {
        let message = CoseSign1::from_tagged_slice(bytes).map_err(|_| Unreadable)?;
        let id: [u8; 4] =
            message.protected.header.key_id.as_slice().try_into().map_err(|_| Unreadable)?;
        let key = KeyId(id);
        let mut plain = CoseSign1Builder::new()
            .protected(header(content, key))
            .signature(message.signature.clone());
        plain = plain.payload(message.payload.clone().ok_or(Unreadable)?);
        let spelling = plain.build().to_tagged_vec().map_err(|_| Unreadable)?;
        if spelling != bytes {
            return Err(Unreadable);
        }
        Ok(Self { message, key })
    }

    /// The key it says signed it.
    pub(crate) fn key(&self) -> KeyId {
        self.key
    }

    /// What is signed.
    pub(crate) fn payload(&self) -> &[u8] {
        self.message.payload.as_deref().unwrap_or_default()
    }

    /// Whether this key signed it, strictly: no weak key, and one signature for one text.
    pub(crate) fn is_by(&self, key: &VerifyingKey) -> bool {
        let verified = self.message.verify_signature(&[], |signature, bytes| {
            let signature = Signature::from_slice(signature)?;
            key.verify_strict(bytes, &signature)
        });
        verified.is_ok()
    }
}

/// The label and value of every claim, in the order in which they stand.
pub(crate) fn claims(payload: &[u8]) -> Option<Vec<(i64, Value)>> {
    let entries = Value::from_slice(payload).ok()?.into_map().ok()?;
    entries.into_iter().map(|(label, value)| Some((integer(&label)?, value))).collect()
}

/// A value that is a whole number.
pub(crate) fn integer(value: &Value) -> Option<i64> {
    value.as_integer()?.try_into().ok()
}

fn header(content: Content, key: KeyId) -> coset::Header {
    let mut header =
        HeaderBuilder::new().algorithm(iana::Algorithm::EdDSA).key_id(key.0.to_vec()).build();
    header.content_type = content.name().map(|name| ContentType::Text(name.to_string()));
    header
}
