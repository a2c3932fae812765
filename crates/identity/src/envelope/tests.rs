//! Tests the sealing and opening of envelopes.

use super::*;
use crate::error::FacilityKeyError;
use proptest::prelude::*;
use std::num::NonZeroU128;
use std::sync::LazyLock;

/// A facility's public key file.
const PUBLIC_KEY_TOML: &str = r#"facility = "OCIMB001234"
public = "49e4874e25fe389ed3c9fa2fd09d077907ecc5809c8619e2127128b6a72c7c7a"
fingerprint = "7e24-3af0-80b7-c576"
"#;

fn clues(text: &str) -> Clues {
    Clues::parse(text).expect("five letters and six digits")
}

fn destination() -> Destination {
    Destination {
        subject: Subject::Booking(CommitmentId(42)),
        facility: clues("OCIMB001234"),
        person: PersonId(NonZeroU128::new(7).expect("the person id is not zero")),
    }
}

fn key(seed: u8) -> FacilityKey {
    let seed = std::array::from_fn(|at| seed.wrapping_add(at as u8));
    FacilityKey::generate(destination().facility, &RandomBytes::new(seed))
}

fn random_bytes() -> RandomBytes<64> {
    RandomBytes::new(std::array::from_fn(|at| at as u8))
}

fn sealed_envelope() -> Envelope {
    seal(b"a name", &key(1).public(), &destination(), random_bytes()).expect("a valid key")
}

#[test]
fn envelope_encoding_is_stable() {
    let sealed = sealed_envelope();
    assert_eq!(
        hex::encode(sealed.to_bytes()),
        concat!(
            "8501487e243af080b7c5765820693658254630f73ad8da78fb331bf976cd42f90e0e9c9e83f40c51",
            "072a6f74175830f159b482e1e808040d5b2e53a3dc33902f80adf8d3596c2fb81c9ecaa7c32e380c",
            "49de1f7fb111f3576b1ea183fd8d725679982c50c08380ab6ea2983e26adb4651577790e9f90",
        )
    );
    assert_eq!(
        hex::encode(sealed.hash()),
        "de3c5e189851ccf656110a3699609f74e11f7c568b6278afc7c1440cbd2b7f8b"
    );
    let read = Envelope::from_bytes(&sealed.to_bytes()).expect("parse the envelope");
    assert_eq!(read, sealed);
    let opened = open(&read, &key(1), &destination()).expect("open the envelope");
    assert_eq!(opened.as_slice(), b"a name");
}

#[test]
fn envelope_does_not_open_for_another_destination_or_key() {
    #[track_caller]
    fn assert_open_fails(destination: &Destination, key: &FacilityKey, expected: OpenError) {
        assert_eq!(open(&sealed_envelope(), key, destination).map(drop), Err(expected));
    }
    let correct = destination();
    for subject in [Subject::Booking(CommitmentId(43)), Subject::Document(DocumentRequestId(42))] {
        let other = Destination { subject, ..correct };
        assert_open_fails(&other, &key(1), OpenError::DecryptionFailed);
    }
    let facility = clues("OCIMB001235");
    assert_open_fails(&Destination { facility, ..correct }, &key(1), OpenError::DecryptionFailed);
    let person = PersonId(NonZeroU128::new(8).expect("the person id is not zero"));
    assert_open_fails(&Destination { person, ..correct }, &key(1), OpenError::DecryptionFailed);
    let sealed_to = key(1).public().fingerprint();
    let tried = key(2).public().fingerprint();
    assert_open_fails(&correct, &key(2), OpenError::WrongKey { sealed_to, tried });
}

#[test]
fn sealing_rejects_oversized_input_and_a_foreign_key() {
    let seal = |bytes: usize, destination: &Destination| {
        seal(&vec![7; bytes], &key(1).public(), destination, random_bytes())
    };
    let largest =
        seal(ENVELOPE_PLAINTEXT_BYTES_MAX, &destination()).expect("the maximum size is allowed");
    let bytes = largest.to_bytes();
    assert!(bytes.len() <= ENVELOPE_BYTES_MAX, "{}", bytes.len());
    assert_eq!(Envelope::from_bytes(&bytes).as_ref(), Ok(&largest));
    let bytes = ENVELOPE_PLAINTEXT_BYTES_MAX + 1;
    assert_eq!(seal(bytes, &destination()), Err(SealError::PlaintextTooLarge { bytes }));
    let elsewhere = clues("OCIMB001235");
    let result = seal(1, &Destination { facility: elsewhere, ..destination() });
    let own = destination().facility;
    assert_eq!(result, Err(SealError::WrongFacility { key: own, destination: elsewhere }));
}

#[test]
fn content_is_unreadable_without_its_wrapped_key() {
    // The content cannot be opened with another envelope's wrapped key, even if both envelopes are
    // for the same booking.
    let other = std::array::from_fn(|at| at as u8 + 1);
    let other = seal(b"a name", &key(1).public(), &destination(), RandomBytes::new(other));
    let mixed = Envelope { key: other.expect("a valid key").key, ..sealed_envelope() };
    assert_eq!(open(&mixed, &key(1), &destination()).map(drop), Err(OpenError::DecryptionFailed));
}

#[test]
fn plaintext_and_secrets_are_not_exposed() {
    let bytes = sealed_envelope().to_bytes();
    assert!(!bytes.windows(6).any(|window| window == b"a name"));
    let output = format!("{:?} {:?} {:?}", sealed_envelope(), key(1), random_bytes());
    assert!(!output.contains(&hex::encode(key(1).as_bytes())[..8]), "{output}");
}

#[test]
fn facility_keys_are_parsed_and_validated() {
    let key = key(1);
    let reloaded = FacilityKey::parse(&key.to_text()).expect("parse the key file");
    assert_eq!(reloaded.public(), key.public());
    let public = key.public().to_text();
    assert_eq!(public, PUBLIC_KEY_TOML);
    assert_eq!(FacilityPublicKey::parse(&public), Ok(key.public()));

    #[track_caller]
    fn assert_key_rejected(text: &str, expected: FacilityKeyError) {
        assert_eq!(FacilityPublicKey::parse(text), Err(expected), "{text}");
    }
    assert_key_rejected("", FacilityKeyError::Malformed { line: 1 });
    let facility = clues("OCIMB001235");
    let seed = std::array::from_fn(|at| 1 + at as u8);
    let moved = FacilityKey::generate(facility, &RandomBytes::new(seed)).public();
    assert_key_rejected(
        &public.replace("001234", "001235"),
        FacilityKeyError::FingerprintMismatch { computed: moved.fingerprint() },
    );
    assert_key_rejected(
        &public.replace("public = \"", "public = \"0"),
        FacilityKeyError::InvalidKey,
    );
    let error = ledger::model::CluesError::Length { bytes: 10 };
    assert_key_rejected(
        &public.replace("001234", "00123"),
        FacilityKeyError::InvalidFacilityCode(error),
    );
    let secret = key.to_text().replace("secret = \"", "secret = \"0");
    assert_eq!(FacilityKey::parse(&secret).map(drop), Err(FacilityKeyError::InvalidKey));
}

/// An envelope and its key, created once because that takes milliseconds in unoptimised builds.
static ENVELOPE_AND_KEY: LazyLock<(Vec<u8>, FacilityKey)> =
    LazyLock::new(|| (sealed_envelope().to_bytes(), key(1)));

#[track_caller]
fn assert_bit_flip_rejected(bit: usize) {
    let (bytes, key) = &*ENVELOPE_AND_KEY;
    let mut bytes = bytes.clone();
    let bit = bit % (bytes.len() * 8);
    bytes[bit / 8] ^= 1 << (bit % 8);
    let result = Envelope::from_bytes(&bytes);
    let opened = result.and_then(|envelope| open(&envelope, key, &destination()));
    assert!(opened.is_err(), "bit {bit}");
}

#[test]
fn flipped_bit_in_each_byte_is_rejected() {
    for byte in 0..ENVELOPE_AND_KEY.0.len() {
        assert_bit_flip_rejected(byte * 8 + byte % 8);
    }
}

/// Inputs that break careless CBOR parsers: deep nesting and huge declared lengths.
#[test]
fn malicious_cbor_is_rejected() {
    for prefix in [0x81, 0x9f, 0xa1, 0xbf, 0xc1, 0x5f, 0x5b] {
        for length in [1, 2, 10, ENVELOPE_BYTES_MAX, ENVELOPE_BYTES_MAX + 1] {
            let bytes = vec![prefix; length];
            let result = Envelope::from_bytes(&bytes);
            assert_eq!(result, Err(OpenError::Malformed { bytes: length }), "{prefix:#x}");
        }
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_and_text_are_rejected_without_panic(bytes: Vec<u8>, text: String) {
        prop_assert!(Envelope::from_bytes(&bytes).is_err());
        prop_assert!(FacilityKey::parse(&text).is_err());
        prop_assert!(FacilityPublicKey::parse(&text).is_err());
    }
}

proptest! {
    // Run few cases, because a key exchange takes milliseconds in unoptimised builds.
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn any_flipped_bit_is_rejected(bit in 0..1_000_000_usize) {
        assert_bit_flip_rejected(bit);
    }
}
