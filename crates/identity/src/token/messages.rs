//! Signatures of the links in messages to patients, one-time codes and pickup codes.
//!
//! A link or pickup code also covers `revoked`, the time at which the earlier ones were revoked.
//!
//! A pickup code is computed from its prescription line and patient, so it need not be stored.

use super::Keys;
use hmac::{Hmac, Mac};
use ledger::model::{CommitmentId, LineId, Moment, PersonId, ReferralId, Revision};
use sha2::Sha256;
use subtle::ConstantTimeEq;

/// Domain separator for the signature of a link.
const LINK_DOMAIN: &[u8] = b"cupo message link\0";

/// Domain separator for a link that is valid only while one phone gets its messages.
const PHONE_LINK_DOMAIN: &[u8] = b"cupo message link for a phone\0";

/// Domain separator for the signature of an on-call text's link or a crew's link.
const TRANSFER_LINK_DOMAIN: &[u8] = b"cupo transfer link\0";

/// Domain separator for the digits of a one-time code.
const CODE_DOMAIN: &[u8] = b"cupo one-time code\0";

/// Domain separator for the stored hash of a one-time code.
const CODE_HASH_DOMAIN: &[u8] = b"cupo one-time code hash\0";

/// Domain separator for the hash by which the sign-in codes of one phone are counted.
const SIGN_IN_PHONE_DOMAIN: &[u8] = b"cupo sign-in phone\0";

/// Domain separator for the hash by which the replies of one phone are ordered.
const REPLY_PHONE_DOMAIN: &[u8] = b"cupo reply phone\0";

/// Domain separator for the digits of a pickup code.
const PICKUP_DOMAIN: &[u8] = b"cupo pickup code\0";

/// The signature of a link in a patient message. 96 bits are too many to guess through requests to
/// the server, yet few enough to keep an SMS short.
pub type LinkSignature = [u8; 12];

/// What a link about a transfer lets its holder do.
#[derive(Clone, Copy, Debug)]
pub enum TransferLink {
    /// Acknowledge the patient that the referral's text with this number announced.
    Alert(u32),
    /// Follow the transfer as the crew whose link this revision issued.
    Crew(Revision),
}

impl Keys {
    /// Signs the link to a person's booking.
    #[must_use]
    pub fn sign_link(
        &self,
        booking: CommitmentId,
        person: PersonId,
        revoked: Option<Moment>,
        phone: Option<&str>,
    ) -> LinkSignature {
        link_signature(self.current_key(), booking, person, revoked, phone)
    }

    /// Whether `signature` is valid for this booking's link. Every key is tried, so that links
    /// survive a key rotation.
    #[must_use]
    pub fn verify_link(
        &self,
        booking: CommitmentId,
        person: PersonId,
        revoked: Option<Moment>,
        phone: Option<&str>,
        signature: &[u8],
    ) -> bool {
        self.keys.iter().any(|(_, key)| {
            link_signature(key, booking, person, revoked, phone).ct_eq(signature).into()
        })
    }

    /// Signs a link about a referral's transfer.
    #[must_use]
    pub fn sign_transfer_link(&self, referral: ReferralId, link: TransferLink) -> LinkSignature {
        transfer_signature(self.current_key(), referral, link)
    }

    /// Whether `signature` is valid for such a link, under any key.
    #[must_use]
    pub fn verify_transfer_link(
        &self,
        referral: ReferralId,
        link: TransferLink,
        signature: &[u8],
    ) -> bool {
        let mut expected = self.keys.iter().map(|(_, key)| transfer_signature(key, referral, link));
        expected.any(|it| it.ct_eq(signature).into())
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
    pub fn pickup_code(&self, line: LineId, person: PersonId, revoked: Option<Moment>) -> String {
        pickup_code(self.current_key(), line, person, revoked)
    }

    /// Whether `code` is this line's pickup code. Every key is tried, so that codes survive a key
    /// rotation.
    #[must_use]
    pub fn verify_pickup_code(
        &self,
        line: LineId,
        person: PersonId,
        revoked: Option<Moment>,
        code: &str,
    ) -> bool {
        let mut codes = self.keys.iter().map(|(_, key)| pickup_code(key, line, person, revoked));
        codes.any(|expected| expected.as_bytes().ct_eq(code.as_bytes()).into())
    }

    /// Hashes a phone number, so that the ledger can count its sign-in codes without knowing it.
    #[must_use]
    pub fn sign_in_phone_hash(&self, phone: &str) -> [u8; 16] {
        keyed_hash(self.current_key(), SIGN_IN_PHONE_DOMAIN, &[phone.as_bytes()])
    }

    /// Hashes a phone number, so that the ledger can order its replies without knowing it.
    #[must_use]
    pub fn reply_phone_hash(&self, phone: &str) -> u64 {
        u64::from_be_bytes(keyed_hash(self.current_key(), REPLY_PHONE_DOMAIN, &[phone.as_bytes()]))
    }

    /// Hashes a one-time code together with the context in which it is valid (`bound_to`). Without
    /// the key, the hash does not reveal the code.
    #[must_use]
    pub fn one_time_code_hash(&self, code: &str, bound_to: &[&[u8]]) -> [u8; 16] {
        keyed_hash(self.current_key(), CODE_HASH_DOMAIN, &[bound_to, &[code.as_bytes()]].concat())
    }
}

fn link_signature(
    key: &Hmac<Sha256>,
    booking: CommitmentId,
    person: PersonId,
    revoked: Option<Moment>,
    phone: Option<&str>,
) -> LinkSignature {
    let signature: LinkSignature = sign_record(key, LINK_DOMAIN, booking.0, person, revoked);
    phone.map_or(signature, |it| keyed_hash(key, PHONE_LINK_DOMAIN, &[&signature, it.as_bytes()]))
}

fn transfer_signature(key: &Hmac<Sha256>, id: ReferralId, link: TransferLink) -> LinkSignature {
    let (kind, number) = match link {
        TransferLink::Alert(text) => (1, text.into()),
        TransferLink::Crew(issued) => (2, issued.0),
    };
    keyed_hash(key, TRANSFER_LINK_DOMAIN, &[&id.0.to_be_bytes(), &[kind], &number.to_be_bytes()])
}

fn pickup_code(
    key: &Hmac<Sha256>,
    line: LineId,
    person: PersonId,
    revoked: Option<Moment>,
) -> String {
    six_digits(sign_record(key, PICKUP_DOMAIN, line.0, person, revoked))
}

fn sign_record<const N: usize>(
    key: &Hmac<Sha256>,
    domain: &[u8],
    id: u64,
    person: PersonId,
    revoked: Option<Moment>,
) -> [u8; N] {
    let id = id.to_be_bytes();
    let person = person.key().to_be_bytes();
    match revoked {
        Some(at) => keyed_hash(key, domain, &[&id, &person, &at.micros().to_be_bytes()]),
        None => keyed_hash(key, domain, &[&id, &person]),
    }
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

#[cfg(test)]
mod tests {
    use super::*;
    use hmac::KeyInit;

    #[test]
    fn unrevoked_links_and_codes_keep_their_released_values() {
        let key = Hmac::new_from_slice(b"sample").unwrap();
        let person = PersonId(std::num::NonZeroU128::MIN);
        let signature = link_signature(&key, CommitmentId(7), person, None, None);
        assert_eq!(signature, [40, 18, 193, 16, 32, 103, 244, 112, 207, 86, 176, 148]);
        assert_eq!(pickup_code(&key, LineId(7), person, None), "553047");
    }
}
