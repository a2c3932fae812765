//! Tests the issuing and verification of credentials.

use super::*;
use crate::credential::revocation::RevocationList;
use crate::error::{IssueError, PublishedKeysError, VerifyError};
use crate::random_bytes::RandomBytes;
use proptest::prelude::*;

/// A published key file with two keys.
const PUBLISHED_KEYS_TOML: &str = r#"# 34750f98
[[key]]
public = "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c"
from = "2026-01-01"
until = "2027-12-31"
honoured_until = "2034-12-31"

# 6a3803d5
[[key]]
public = "8139770ea87d175f56a35466c34c7ecccb8d8a91b4ee37a25df60f5b8fc9b394"
from = "2026-01-01"
until = "2027-12-31"
honoured_until = "2034-12-31"

"#;

fn day(text: &str) -> Day {
    Day::parse(text).expect("a valid date")
}

fn issuer(seed: u8) -> Issuer {
    Issuer::generate(&RandomBytes::new([seed; 32]))
}

fn credential() -> Credential {
    let person = 0x0011_2233_4455_6677_8899_aabb_ccdd_eeff;
    Credential {
        person: PersonId(NonZeroU128::new(person).expect("the person id is not zero")),
        generation: 1,
        issued: day("2026-04-13"),
        expires: day("2036-04-12"),
    }
}

fn published_key(issuer: &Issuer) -> PublishedKey {
    PublishedKey::from_issuer(issuer, day("2026-01-01"), day("2027-12-31"), day("2034-12-31"))
        .expect("the dates are in order")
}

fn verifier() -> Verifier {
    let keys = vec![published_key(&issuer(1)), published_key(&issuer(2))];
    Verifier::new(PublishedKeys::new(keys).expect("the keys differ"))
}

fn presentation_time(text: &str) -> PresentationTime {
    let day = day(text);
    PresentationTime { day, at_seconds: u64::try_from(day.0).expect("after 1970") * 86_400 }
}

fn signed_credential() -> SignedCredential {
    issuer(1).issue(credential()).expect("the dates are in order")
}

#[test]
fn mexico_expiry_covers_the_last_evening_in_tijuana() {
    let card = Credential { expires: day("2027-01-15"), ..credential() };
    let decoded = claims(&card.to_claims(ExpiryTimeZone::Mexico)).expect("valid claims");
    // The `exp` claim is 2027-01-16T00:00:00-08:00, the midnight that ends the last valid day in
    // Tijuana.
    assert_eq!(integer(&decoded[0].1), Some(1_800_086_400));
    let signed =
        issuer(1).issue_until(card, ExpiryTimeZone::Mexico).expect("the dates are in order");
    let verify_on = |day| {
        verifier().verify(&signed, presentation_time(day)).map(|verified| verified.credential)
    };
    assert_eq!(verify_on("2027-01-15"), Ok(card));
    assert_eq!(verify_on("2027-01-16"), Err(VerifyError::Expired { on: card.expires }));
}

#[test]
fn credential_encoding_is_stable() {
    let signed = signed_credential();
    assert_eq!(
        hex::encode(signed.as_bytes()),
        concat!(
            "d28449a20127044434750f98a05821a3041a7cac2980061a69dc3200075200112233445566778899",
            "aabbccddeeff00015840b3888d914feda03df2dde6ec282f9ddfa6cbbf63f25db5ebd4c7512c32ea",
            "5d8b1e693f9e2423e010cc0b3748c0a9880c393c65b7ca624a8cd3a56df99703b503",
        )
    );
    assert_eq!(
        signed.to_text(),
        concat!(
            "CUPO1:RRQ+D9P60CO0JS6W/18CKGB4FN0BYF4B5WY0AHDKE6T-0H00PE4XS8-.C4CHCQLK+PS9U10027",
            "BFVMG+HV4AQBKSVUV8TR355/J*3LZ8OZSU-:ML+QZBATJ67$B0%3-18QP4UESZZPM:61GO/8HRA7T%CF",
            "QP4J91YQS+D44JY*M",
        )
    );
    assert_eq!(SignedCredential::from_text(&signed.to_text()), Ok(signed));
}

#[test]
fn largest_credential_fits_the_size_limit() {
    let largest = Credential {
        person: PersonId(NonZeroU128::MAX),
        generation: u16::MAX,
        issued: day("9990-01-01"),
        expires: day("9999-12-31"),
    };
    let signed = issuer(1).issue(largest).expect("ten years are allowed");
    assert!(signed.as_bytes().len() <= CREDENTIAL_BYTES_MAX, "{signed:?}");
    assert_eq!(SignedCredential::from_text(&signed.to_text()), Ok(signed));
}

#[test]
fn credential_is_valid_from_first_through_last_day() {
    #[track_caller]
    fn assert_verdict_on(when: &str, expected: Result<(), VerifyError>) {
        let result = verifier().verify(&signed_credential(), presentation_time(when));
        let expected = expected.map(|()| VerifiedCredential {
            credential: credential(),
            key: issuer(1).key_id(),
            revocations: RevocationStatus::NoList,
        });
        assert_eq!(result, expected, "{when}");
    }
    let id = issuer(1).key_id();
    assert_verdict_on("2026-04-12", Err(VerifyError::NotYetValid { from: day("2026-04-13") }));
    assert_verdict_on("2026-04-13", Ok(()));
    assert_verdict_on("2034-12-31", Ok(()));
    assert_verdict_on("2035-01-01", Err(VerifyError::KeyRetired { id, since: day("2034-12-31") }));

    let short = Credential { expires: day("2026-04-14"), ..credential() };
    let short = issuer(1).issue(short).expect("the dates are in order");
    assert!(verifier().verify(&short, presentation_time("2026-04-14")).is_ok());
    let expired = verifier().verify(&short, presentation_time("2026-04-15"));
    assert_eq!(expired, Err(VerifyError::Expired { on: day("2026-04-14") }));
}

#[test]
fn each_verification_failure_has_its_own_error() {
    let on = presentation_time("2026-05-01");
    let id = issuer(1).key_id();
    let verify = |signed: &SignedCredential| verifier().verify(signed, on).map(drop);

    let foreign = issuer(9).issue(credential()).expect("the dates are in order");
    let unknown = VerifyError::UnknownKey { id: issuer(9).key_id() };
    assert_eq!(verify(&foreign), Err(unknown));

    // Replace the credential's signature (its last 64 bytes) with one made by a different published
    // key.
    let mut spliced = signed_credential().as_bytes().to_vec();
    let other = issuer(2).issue(credential()).expect("the dates are in order");
    let from = spliced.len() - 64;
    spliced[from..].copy_from_slice(&other.as_bytes()[from..]);
    assert_eq!(verify(&spliced.into()), Err(VerifyError::InvalidSignature { id }));

    let early = Credential { issued: day("2025-12-31"), ..credential() };
    let early = Credential { expires: day("2030-01-01"), ..early };
    let early = issuer(1).issue(early).expect("the dates are in order");
    let issued = day("2025-12-31");
    let from = day("2026-01-01");
    let until = day("2027-12-31");
    assert_eq!(verify(&early), Err(VerifyError::KeyNotInUse { id, issued, from, until }));

    let long = SignedCredential::from(vec![0; 131]);
    assert_eq!(verify(&long), Err(VerifyError::Malformed { bytes: 131 }));
    let none = SignedCredential::from(Vec::new());
    assert_eq!(verify(&none), Err(VerifyError::Malformed { bytes: 0 }));

    // A correctly signed payload that is not a credential is rejected.
    let payload = Value::Map(vec![(Value::from(4), Value::from(1))]).to_vec().expect("a map");
    let odd = SignedCredential::from(issuer(1).sign(ContentKind::Credential, payload));
    let bytes = odd.as_bytes().len();
    assert_eq!(verify(&odd), Err(VerifyError::Malformed { bytes }));
}

#[test]
fn revocation_list_and_credential_are_not_interchangeable() {
    let list =
        RevocationList::new(1_776_000_000, 1_776_086_400, []).expect("the times are in order");
    let list = SignedCredential::from(list.sign(&issuer(1)));
    let bytes = list.as_bytes().len();
    let result = verifier().verify(&list, presentation_time("2026-05-01"));
    assert_eq!(result, Err(VerifyError::Malformed { bytes }));
    assert!(verifier().set_revocation_list(signed_credential().as_bytes()).is_err());
}

#[test]
fn revoked_generation_is_rejected_and_the_next_is_valid() {
    let mut verifier = verifier();
    let at_seconds = presentation_time("2026-05-01").at_seconds;
    let revoked = [(credential().person, 1)];
    let list = RevocationList::new(at_seconds, at_seconds + 86_400, revoked)
        .expect("the times are in order");
    verifier
        .set_revocation_list(&list.sign(&issuer(2)))
        .expect("the list is signed by a published key");

    let result = verifier.verify(&signed_credential(), presentation_time("2026-05-02"));
    let revoked = VerifyError::Revoked { as_of_seconds: at_seconds };
    assert!(revoked.to_string().contains("the list of 2026-05-01 "), "{revoked}");
    assert_eq!(result, Err(revoked));

    let next = Credential { generation: 2, ..credential() };
    let next = issuer(1).issue(next).expect("the dates are in order");
    #[track_caller]
    fn assert_list_age(
        result: Result<VerifiedCredential, VerifyError>,
        age_seconds: u64,
        overdue: bool,
    ) {
        let expected = RevocationStatus::List { age_seconds, overdue };
        assert_eq!(result.map(|verified| verified.revocations), Ok(expected));
    }
    assert_list_age(verifier.verify(&next, presentation_time("2026-05-01")), 0, false);
    assert_list_age(verifier.verify(&next, presentation_time("2026-05-02")), 86_400, true);
    assert_list_age(verifier.verify(&next, presentation_time("2026-04-30")), 0, false);
}

#[test]
fn issuing_rejects_invalid_dates() {
    #[track_caller]
    fn assert_issuable(issued: &str, expires: &str, is_accepted: bool) {
        let issued = day(issued);
        let expires = day(expires);
        let result = issuer(1).issue(Credential { issued, expires, ..credential() });
        let expected =
            if is_accepted { Ok(()) } else { Err(IssueError::InvalidDates { issued, expires }) };
        assert_eq!(result.map(drop), expected);
    }
    assert_issuable("2026-04-13", "2026-04-13", true);
    assert_issuable("2026-04-13", "2026-04-12", false);
    assert_issuable("2026-04-13", "2036-04-13", true);
    assert_issuable("2026-04-13", "2036-04-14", false);
    assert_issuable("1969-12-31", "1970-01-01", false);
    assert_issuable("1970-01-01", "1970-01-01", true);
}

#[test]
fn signing_key_round_trips_and_is_redacted() {
    let issuer = issuer(7);
    assert!(Issuer::parse(&issuer.to_text()).is_err(), "a key of one repeated byte is rejected");
    let random = Issuer::generate(&RandomBytes::new(std::array::from_fn(|at| at as u8)));
    let text = random.to_text();
    let reloaded = Issuer::parse(&text).expect("parse the key file");
    assert_eq!(reloaded.key_id(), random.key_id());
    assert!(!format!("{random:?}").contains("000102"));
    assert!(Issuer::parse("secret = 1").is_err());
    assert!(Issuer::parse("secret = \"00\"").is_err());
}

#[test]
fn published_keys_are_parsed_and_validated() {
    let keys = verifier().keys().clone();
    let text = keys.to_text();
    assert_eq!(text, PUBLISHED_KEYS_TOML);
    assert_eq!(PublishedKeys::parse(&text), Ok(keys));
    assert_eq!(PublishedKeys::parse("").map(|keys| keys.iter().count()), Ok(0));

    #[track_caller]
    fn assert_keys_rejected(text: &str, expected: PublishedKeysError) {
        assert_eq!(PublishedKeys::parse(text), Err(expected), "{text}");
    }
    let id = verifier().keys().iter().map(PublishedKey::id).next().expect("there are two keys");
    assert_keys_rejected(
        &text.replacen("public = \"", "public = \"0", 1),
        PublishedKeysError::InvalidKey { position: 1 },
    );
    assert_keys_rejected(
        &text.replace("2027-12-31", "2027-12-32"),
        PublishedKeysError::InvalidDate { position: 1 },
    );
    assert_keys_rejected(
        &text.replace("2027-12-31", "2025-12-31"),
        PublishedKeysError::DatesOutOfOrder { id },
    );
    assert_keys_rejected(
        &text.replace("2027-12-31", "2035-12-31"),
        PublishedKeysError::DatesOutOfOrder { id },
    );
    assert_keys_rejected(&(text.clone() + &text), PublishedKeysError::DuplicateKeyId { id });
    assert_keys_rejected(
        &text.replace("until", "untill"),
        PublishedKeysError::Malformed { line: 6 },
    );
    // A weak public key must be rejected. This one is a small-order curve point, for which one
    // signature is valid for every message.
    let weak = format!("01{}", "00".repeat(31));
    let line = text
        .lines()
        .find(|line| line.starts_with("public"))
        .expect("the file has a public key line");
    let weak = text.replace(line, &format!("public = \"{weak}\""));
    assert_keys_rejected(&weak, PublishedKeysError::InvalidKey { position: 1 });
}

#[track_caller]
fn assert_bit_flip_rejected(bit: usize) {
    let mut bytes = signed_credential().as_bytes().to_vec();
    bytes[bit / 8] ^= 1 << (bit % 8);
    assert!(
        verifier().verify(&bytes.into(), presentation_time("2026-05-01")).is_err(),
        "bit {bit}"
    );
}

#[test]
fn flipped_bit_in_each_byte_is_rejected() {
    for byte in 0..signed_credential().as_bytes().len() {
        assert_bit_flip_rejected(byte * 8 + byte % 8);
    }
}

/// Inputs that break careless CBOR parsers: deep nesting, huge declared lengths, unterminated items
/// and duplicate keys.
#[test]
fn malicious_cbor_is_rejected() {
    let nested = [[0x81; 130], [0xd2; 130], [0x9f; 130], [0xbf; 130], [0xa1; 130], [0x5f; 130]];
    let huge_lengths: [&[u8]; 5] = [
        &[0x9b, 255, 255, 255, 255, 255, 255, 255, 255],
        &[0xbb, 127, 255, 255, 255, 255, 255, 255, 255],
        &[0x5b, 127, 255, 255, 255, 255, 255, 255, 255],
        &[0xd2, 0x84, 0x5b, 0, 0, 1, 0, 0, 0, 0, 0],
        &[0xd2, 0x84, 0x45, 0xa2, 0x01, 0x27, 0x01, 0x27, 0xa0, 0x40, 0x40],
    ];
    let malicious = nested.iter().map(|bytes| &bytes[..]).chain(huge_lengths);
    for bytes in malicious {
        let result = verifier().verify(&bytes.to_vec().into(), presentation_time("2026-05-01"));
        assert_eq!(result, Err(VerifyError::Malformed { bytes: bytes.len() }), "{bytes:?}");
        let deep = bytes.repeat(5_000);
        assert!(verifier().set_revocation_list(&deep).is_err());
        assert_eq!(Credential::from_claims(&deep), None);
    }
}

#[test]
fn non_canonical_encodings_are_rejected() {
    let verifier = verifier();
    let on = presentation_time("2026-05-01");
    let bytes = signed_credential().as_bytes().to_vec();
    // Try three non-canonical variants of a valid credential: without the CBOR tag, with trailing
    // data, and with an entry in the unprotected header.
    let untagged = bytes[1..].to_vec();
    let longer = [&bytes[..], &[0]].concat();
    let header = bytes.iter().position(|b| *b == 0xa0).expect("an empty unprotected header");
    let with_header = [&bytes[..header], &[0xa1, 0x03, 0x00], &bytes[header + 1..]].concat();
    for (other, name) in [(untagged, "tag"), (longer, "longer"), (with_header, "header")] {
        let length = other.len();
        let result = verifier.verify(&other.into(), on);
        assert_eq!(result, Err(VerifyError::Malformed { bytes: length }), "{name}");
    }
}

proptest! {
    #[test]
    fn arbitrary_text_and_bytes_are_rejected_without_panic(
        text: String,
        base in "CUPO1:[0-9A-Z $%*+./:-]{0,180}",
        bytes: Vec<u8>,
    ) {
        let verifier = verifier();
        for text in [text, base] {
            if let Ok(signed) = SignedCredential::from_text(&text) {
                prop_assert!(verifier.verify(&signed, presentation_time("2026-05-01")).is_err());
            }
            let _ = PublishedKeys::parse(&text);
            let _ = Issuer::parse(&text);
        }
        prop_assert!(verifier.verify(&bytes.into(), presentation_time("2026-05-01")).is_err());
    }

    #[test]
    fn claims_round_trip(
        person in 1..u128::MAX,
        generation: u16,
        from in 0..2_900_000_i32,
        days in 0..=3_653_i32,
    ) {
        let person = PersonId(NonZeroU128::new(person).expect("the person id is not zero"));
        let issued = Day(from);
        let expires = Day(from + days);
        let credential = Credential { person, generation, issued, expires };
        for ends in [ExpiryTimeZone::Utc, ExpiryTimeZone::Mexico] {
            prop_assert_eq!(Credential::from_claims(&credential.to_claims(ends)), Some(credential));
        }
    }

    #[test]
    fn arbitrary_payload_is_rejected_without_panic(payload: Vec<u8>) {
        prop_assert_eq!(Credential::from_claims(&payload), None);
    }
}

proptest! {
    // Run few cases, because a signature takes milliseconds in unoptimised builds.
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn any_flipped_bit_is_rejected(bit in 0..114 * 8_usize) {
        assert_bit_flip_rejected(bit);
    }
}
