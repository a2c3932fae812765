//! Encryption of patient details, case summaries and free text with the identity keys.
//!
//! Each value is encrypted with ChaCha20-Poly1305, under a key that is derived from an identity key
//! and from the value's [`Binding`], so it cannot be moved to another person, field or case. The
//! nonce is an HMAC of the plaintext (a synthetic IV). A retried request therefore produces the
//! same command on any node. Equal values have equal ciphertexts only if their binding is the same.

use crate::token::Keys;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chacha20poly1305::aead::{Aead, KeyInit};
use chacha20poly1305::{ChaCha20Poly1305, Nonce};
use hmac::{Hmac, Mac};
use ledger::model::{Author, Case, DetailField, Encrypted, PersonId, ReferralId, Sealed, Text};
use sha2::Sha256;
use std::num::NonZeroU128;
use zeroize::Zeroizing;

/// Domain separator for deriving the key of a value.
const KEY_DOMAIN: &[u8] = b"cupo details key\0";
/// Domain separator for deriving the nonce of a value.
const NONCE_DOMAIN: &[u8] = b"cupo details nonce\0";
const NONCE_BYTES: usize = 12;
/// Plaintexts are padded to a multiple of this size, which hides most of their length.
const PADDING_BLOCK: usize = 16;
/// The first byte of the padding; the others are zero (ISO/IEC 7816-4).
const PADDING_START: u8 = 0x80;

/// What an encrypted value belongs to: one field of a person's details, or the summary of one case.
/// Decryption fails if it is given a different binding.
#[derive(Clone, Copy, Debug)]
pub enum Binding {
    /// A field of a person's details.
    Detail(PersonId, DetailField),
    /// A facility's own copy of a person's details.
    Registration(PersonId),
    /// A clinical note of a referral.
    Note(ReferralId),
    /// The summary of a case.
    Summary(Case),
    /// The summary in the request with this ID, which creates its case.
    InitialSummary(u128),
    /// Free text, and the person whose erasure hides it.
    FreeText(Option<PersonId>),
    /// The list of phone numbers that have opted out of messages.
    OptOut,
    /// The key of the stored file with this ID.
    FileKey([u8; 16]),
    /// The progress of a caller's upload.
    Upload(Author),
    /// The progress of a caller's download.
    Download(Author),
}

impl Binding {
    /// Returns the HMAC of a domain separator and this binding, ready for further input.
    fn mac(self, key: &Hmac<Sha256>, domain: &[u8]) -> Hmac<Sha256> {
        let (kind, id) = match self {
            Self::Detail(person, field) => ([1, field as u8], person.key()),
            Self::Registration(person) => ([1, 0], person.key()),
            Self::Note(referral) => ([9, 0], referral.0.into()),
            Self::Summary(Case::OfCommitment { commitment }) => ([2, 0], commitment.0.into()),
            Self::Summary(Case::OfReferral { referral }) => ([3, 0], referral.0.into()),
            Self::InitialSummary(request) => ([2, 1], request),
            Self::FreeText(person) => ([10, 0], person.map_or(0, PersonId::key)),
            Self::OptOut => ([4, 0], 0),
            Self::FileKey(id) => ([20, 0], u128::from_be_bytes(id)),
            Self::Upload(author) => ([21, author.role as u8], author.principal.into()),
            Self::Download(author) => ([22, author.role as u8], author.principal.into()),
        };
        key.clone().chain_update(domain).chain_update(kind).chain_update(id.to_be_bytes())
    }

    fn cipher(self, key: &Hmac<Sha256>) -> ChaCha20Poly1305 {
        let secret: Zeroizing<[u8; 32]> =
            Zeroizing::new(self.mac(key, KEY_DOMAIN).finalize().into_bytes().into());
        ChaCha20Poly1305::new((&*secret).into())
    }
}

impl Keys {
    /// Encrypts a value with the current key. Returns `None` if it is too long to be stored.
    #[must_use]
    pub fn encrypt(&self, binding: Binding, plaintext: &[u8]) -> Option<Encrypted> {
        self.encrypt_with(self.current_version(), binding, plaintext)
    }

    /// Encrypts a value with each key, to look it up among stored values.
    #[must_use]
    pub fn all_ciphertexts(&self, binding: Binding, plaintext: &[u8]) -> Vec<Encrypted> {
        let versions = self.versions().into_iter();
        versions.filter_map(|version| self.encrypt_with(version, binding, plaintext)).collect()
    }

    fn encrypt_with(&self, version: u8, binding: Binding, plaintext: &[u8]) -> Option<Encrypted> {
        Encrypted::new(&self.encrypt_bytes(version, binding, plaintext)?)
    }

    /// Like [`Keys::encrypt`], for a referral's note or a reason for care, which may be longer.
    #[must_use]
    pub fn encrypt_long(&self, binding: Binding, plaintext: &[u8]) -> Option<Sealed> {
        Sealed::new(&self.encrypt_bytes(self.current_version(), binding, plaintext)?)
    }

    /// Encrypts free text with the key `version`. The result carries `person`, because the ledger
    /// copies texts to events that name nobody, and to other patients' bookings. Returns `None` if
    /// the key is missing or the text is too long.
    #[must_use]
    pub fn encrypt_text<const MAX: usize>(
        &self,
        version: u8,
        person: Option<PersonId>,
        text: &Text<MAX>,
    ) -> Option<Text<MAX>> {
        let mut bytes = person.map_or(0, PersonId::key).to_be_bytes().to_vec();
        bytes.extend(self.encrypt_bytes(version, Binding::FreeText(person), text.as_bytes())?);
        Text::encrypted(&STANDARD.encode(bytes))
    }

    /// Like [`Keys::decrypt`], for a [`Text::ciphertext`]. Also returns the text's person.
    #[must_use]
    pub fn decrypt_text(&self, ciphertext: &str) -> Option<(Option<PersonId>, String)> {
        let bytes = STANDARD.decode(ciphertext).ok()?;
        let (person, value) = bytes.split_first_chunk()?;
        let person = NonZeroU128::new(u128::from_be_bytes(*person)).map(PersonId);

        let plaintext = self.decrypt_bytes(Binding::FreeText(person), value)?;
        Some((person, String::from_utf8(plaintext).ok()?))
    }

    fn encrypt_bytes(&self, version: u8, binding: Binding, plaintext: &[u8]) -> Option<Vec<u8>> {
        let key = self.key(version)?;
        let mut padded =
            Zeroizing::new(vec![0; (plaintext.len() + 1).next_multiple_of(PADDING_BLOCK)]);
        padded[..plaintext.len()].copy_from_slice(plaintext);
        padded[plaintext.len()] = PADDING_START;
        let digest = binding.mac(key, NONCE_DOMAIN).chain_update(plaintext).finalize().into_bytes();
        let nonce = *digest.first_chunk::<NONCE_BYTES>()?;
        let ciphertext = binding.cipher(key).encrypt(&Nonce::from(nonce), &padded[..]).ok()?;
        Some([&[version][..], &nonce, &ciphertext].concat())
    }

    /// Decrypts a value. Returns `None` if the key that encrypted it is missing, if it was
    /// encrypted for a different `binding`, or if it was altered.
    #[must_use]
    pub fn decrypt(&self, binding: Binding, value: &Encrypted) -> Option<Vec<u8>> {
        self.decrypt_bytes(binding, value.bytes())
    }

    /// Like [`Keys::decrypt`], for the result of [`Keys::encrypt_long`].
    #[must_use]
    pub fn decrypt_long(&self, binding: Binding, value: &Sealed) -> Option<Vec<u8>> {
        self.decrypt_bytes(binding, value.bytes())
    }

    fn decrypt_bytes(&self, binding: Binding, bytes: &[u8]) -> Option<Vec<u8>> {
        let (version, rest) = bytes.split_first()?;
        let cipher = binding.cipher(self.key(*version)?);
        let (nonce, ciphertext) = rest.split_first_chunk::<NONCE_BYTES>()?;
        let mut padded = cipher.decrypt(&Nonce::from(*nonce), ciphertext).ok()?;
        padded.truncate(padded.iter().rposition(|byte| *byte == PADDING_START)?);
        Some(padded)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::CommitmentId;

    const NAME_BINDING: Binding =
        Binding::Detail(PersonId(NonZeroU128::MIN), DetailField::FullName);

    fn keys(current: u8, versions: &[u8]) -> Keys {
        let key = |version: &u8| {
            let secret: String = (0..32_u8).map(|at| format!("{:02x}", at * 7 + version)).collect();
            format!("[[key]]\nversion = {version}\nsecret = \"{secret}\"\n")
        };
        let keys: String = versions.iter().map(key).collect();
        Keys::parse(&format!("current = {current}\n{keys}")).unwrap()
    }

    #[test]
    fn values_of_every_length_round_trip() {
        let keys = keys(1, &[1]);
        for length in 0..=254 {
            let plaintext = vec![PADDING_START; length];
            let value = keys.encrypt(NAME_BINDING, &plaintext).unwrap();
            assert_eq!(keys.decrypt(NAME_BINDING, &value), Some(plaintext));
        }
        assert_eq!(keys.encrypt(NAME_BINDING, &[1; 400]), None);
    }

    #[test]
    fn value_is_bound_to_its_person_field_and_case() {
        let keys = keys(1, &[1]);
        let bindings = [
            Binding::OptOut,
            Binding::FreeText(None),
            Binding::FreeText(Some(PersonId(NonZeroU128::MIN))),
            NAME_BINDING,
            Binding::Detail(PersonId(NonZeroU128::MAX), DetailField::FullName),
            Binding::Detail(PersonId(NonZeroU128::MIN), DetailField::Phone),
            Binding::Summary(Case::OfCommitment { commitment: CommitmentId(1) }),
            Binding::Summary(Case::OfReferral { referral: ReferralId(1) }),
        ];
        for (index, binding) in bindings.into_iter().enumerate() {
            let value = keys.encrypt(binding, b"Ana Ejemplo").unwrap();
            let opens = bindings.map(|other| keys.decrypt(other, &value).is_some());
            assert_eq!(opens, std::array::from_fn(|other| other == index));
        }
    }

    #[test]
    fn altered_or_truncated_value_is_rejected() {
        let keys = keys(1, &[1]);
        let bytes = keys.encrypt(NAME_BINDING, b"Ana Ejemplo").unwrap().bytes().to_vec();
        for at in 0..bytes.len() {
            let mut altered = bytes.clone();
            altered[at] ^= 1;
            for value in [&altered[..], &bytes[..at]].into_iter().filter_map(Encrypted::new) {
                assert_eq!(keys.decrypt(NAME_BINDING, &value), None);
            }
        }
    }

    #[test]
    fn older_key_decrypts_until_it_is_removed() {
        let old = keys(1, &[1]).encrypt(NAME_BINDING, b"Ana").unwrap();
        assert_eq!(
            keys(1, &[1, 2]).encrypt(NAME_BINDING, b"Ana").as_ref(),
            Some(&old),
            "deterministic"
        );
        assert_eq!(keys(2, &[1, 2]).decrypt(NAME_BINDING, &old).as_deref(), Some(&b"Ana"[..]));
        assert_eq!(keys(2, &[1, 2]).encrypt(NAME_BINDING, b"Ana").unwrap().key_version(), 2);
        assert_eq!(keys(2, &[2]).decrypt(NAME_BINDING, &old), None);
    }
}
