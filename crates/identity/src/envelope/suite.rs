//! The cipher suite for envelopes: HPKE in base mode wraps the content key, and ChaCha20-Poly1305
//! encrypts the content.

use crate::limits::KEY_BYTES;
use crate::random_bytes::{FixedRng, RandomBytes};
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use chacha20poly1305::{ChaCha20Poly1305, Nonce};
use hpke::aead::ChaCha20Poly1305 as HpkeAead;
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256;
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use zeroize::Zeroizing;

type PublicKey = <X25519HkdfSha256 as Kem>::PublicKey;
type PrivateKey = <X25519HkdfSha256 as Kem>::PrivateKey;
type EncapsulatedKey = <X25519HkdfSha256 as Kem>::EncappedKey;

/// Derives a private and public key from random bytes (RFC 9180, 7.1.3).
pub(super) fn derive_key_pair(
    fresh: &RandomBytes<KEY_BYTES>,
) -> (Zeroizing<[u8; KEY_BYTES]>, [u8; KEY_BYTES]) {
    let (private, public) = X25519HkdfSha256::derive_keypair(fresh.as_bytes());
    let mut bytes = Zeroizing::new([0; KEY_BYTES]);
    private.write_exact(&mut bytes[..]);
    (bytes, public.to_bytes().into())
}

/// Returns the public key of a private key.
pub(super) fn derive_public_key(private: &[u8; KEY_BYTES]) -> Option<[u8; KEY_BYTES]> {
    let private = PrivateKey::from_bytes(private).ok()?;
    Some(X25519HkdfSha256::sk_to_pk(&private).to_bytes().into())
}

/// Seals a short plaintext to a public key, and returns the encapsulated key and the tagged
/// ciphertext. `None` for a small-order key, which would yield a constant shared secret.
pub(super) fn wrap(
    public: &[u8; KEY_BYTES],
    info: &[u8],
    aad: &[u8],
    plaintext: &[u8],
    fresh: RandomBytes<KEY_BYTES>,
) -> Option<([u8; 32], Vec<u8>)> {
    let public = PublicKey::from_bytes(public).ok()?;
    let (encapsulated, sealed) =
        hpke::single_shot_seal_with_rng::<HpkeAead, HkdfSha256, X25519HkdfSha256>(
            &OpModeS::Base,
            &public,
            info,
            plaintext,
            aad,
            &mut FixedRng::new(fresh),
        )
        .ok()?;
    Some((encapsulated.to_bytes().into(), sealed))
}

/// Returns whether a public key is usable, by sealing an empty message to it.
pub(super) fn can_seal_to(public: &[u8; KEY_BYTES]) -> bool {
    wrap(public, &[], &[], &[], RandomBytes::new([1; KEY_BYTES])).is_some()
}

/// Decrypts a ciphertext that [`wrap`] produced, using the recipient's private key.
pub(super) fn unwrap(
    private: &[u8; KEY_BYTES],
    encapsulated: &[u8; 32],
    info: &[u8],
    aad: &[u8],
    sealed: &[u8],
) -> Option<Zeroizing<Vec<u8>>> {
    let private = PrivateKey::from_bytes(private).ok()?;
    let encapsulated = EncapsulatedKey::from_bytes(encapsulated).ok()?;
    hpke::single_shot_open::<HpkeAead, HkdfSha256, X25519HkdfSha256>(
        &OpModeR::Base,
        &private,
        &encapsulated,
        info,
        sealed,
        aad,
    )
    .ok()
    .map(Zeroizing::new)
}

/// Encrypts an envelope's content with ChaCha20-Poly1305. The nonce is zero, which is safe because
/// each key is used only once.
pub(super) fn encrypt(key: &[u8; KEY_BYTES], aad: &[u8], plaintext: &[u8]) -> Vec<u8> {
    let payload = Payload { msg: plaintext, aad };
    ChaCha20Poly1305::new(key.into())
        .encrypt(&Nonce::default(), payload)
        .expect("an envelope's content is far below the cipher's 256 GiB")
}

/// Decrypts the output of [`encrypt`].
pub(super) fn decrypt(
    key: &[u8; KEY_BYTES],
    aad: &[u8],
    content: &[u8],
) -> Option<Zeroizing<Vec<u8>>> {
    let payload = Payload { msg: content, aad };
    let opened = ChaCha20Poly1305::new(key.into()).decrypt(&Nonce::default(), payload);
    opened.ok().map(Zeroizing::new)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::key_text::decode_key;

    /// Checks against the test vector in RFC 9180, appendix A.2.1: the base-mode setup and its
    /// first encryption.
    #[test]
    fn rfc_9180_test_vector_matches() {
        let key = |text| *decode_key(text).expect("32 bytes");
        let receiver_seed = "1ac01f181fdf9f352797655161c58b75c656a6cc2716dcb66372da835542e1df";
        let public = "4310ee97d88cc1f088a5576c77ab0cf5c3ac797f3d95139c6c84b5429c59662a";
        let seed = "909a9b35d3dc4713a5e72a4da274b55d3d3821a37e5d099e74a647db583a904b";
        let encapsulated = "1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a";
        let sealed = "1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b60b4db21993c62ce\
                      81883d2dd1b51a28";
        let info = b"Ode on a Grecian Urn";
        let plaintext = b"Beauty is truth, truth beauty";

        let (private, actual) = derive_key_pair(&RandomBytes::new(key(receiver_seed)));
        assert_eq!(hex::encode(actual), public);
        let wrapped = wrap(&actual, info, b"Count-0", plaintext, RandomBytes::new(key(seed)));
        let (actual, content) = wrapped.expect("a valid key");
        assert_eq!(
            (hex::encode(actual), hex::encode(&content)),
            (encapsulated.into(), sealed.into())
        );
        let opened = unwrap(&private, &actual, info, b"Count-0", &content);
        assert_eq!(opened.as_deref().map(Vec::as_slice), Some(&plaintext[..]));
        assert_eq!(unwrap(&private, &actual, info, b"Count-1", &content), None);
        assert_eq!(unwrap(&private, &actual, b"Ode", b"Count-0", &content), None);
    }

    #[test]
    fn sealing_to_a_small_order_key_fails() {
        assert_eq!(wrap(&[0; 32], b"", b"", b"secret", RandomBytes::new([7; 32])), None);
    }
}
