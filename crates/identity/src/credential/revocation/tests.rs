//! Tests of signing, verification and size of revocation lists.

use super::*;
use crate::credential::{PublishedKey, Verifier};
use crate::random_bytes::RandomBytes;
use proptest::prelude::*;
use std::num::NonZeroU128;

/// The issue time of the test lists: midnight UTC on 1 May 2026, in Unix seconds.
const ISSUED_AT: u64 = 20_574 * DAY_SECONDS;
const NEXT_UPDATE_AT: u64 = ISSUED_AT + DAY_SECONDS;

fn person(number: u128) -> PersonId {
    PersonId(NonZeroU128::new(number).expect("person IDs start at 1"))
}

fn issuer(seed: u8) -> Issuer {
    Issuer::generate(&RandomBytes::new([seed; 32]))
}

fn keys() -> PublishedKeys {
    let day = |text| Day::parse(text).expect("valid test date");
    let from = day("2026-01-01");
    let until = day("2027-12-31");
    let key =
        PublishedKey::from_issuer(&issuer(1), from, until, until).expect("dates are in order");
    PublishedKeys::new(vec![key]).expect("a single key is valid")
}

fn list(count: u128) -> RevocationList {
    RevocationList::new(ISSUED_AT, NEXT_UPDATE_AT, (1..=count).map(|n| (person(n), 1)))
        .expect("times are in order")
}

#[test]
fn signed_list_matches_golden_bytes() {
    let signed = list(3).sign(&issuer(1));
    assert_eq!(
        hex::encode(&signed),
        concat!(
            "d284582ca301270378206170706c69636174696f6e2f766e642e6375706f2e7265766f636174696f",
            "6e73044434750f98a05832a4041a69f53e80061a69f3ed003a00011170033a000111715818ab3280",
            "1778e7a9db627f4b72209b5a12f5153b31c77c6cc85840d624b7da7aed5917f3733c9f5f6967e379",
            "459c820020e900f4e29994f2d1d7242a40658710a4c824376755e776bd495801c0799e5abecb2871",
            "1dc1e6947f920b",
        )
    );
    assert_eq!(RevocationList::read(&signed, &keys()), Ok(list(3)));
}

#[test]
fn list_contains_only_revoked_generations() {
    let list = list(1_000);
    assert_eq!(list.count(), 1_000);
    for number in 1..=1_000 {
        assert!(list.contains(person(number), 1));
        assert!(!list.contains(person(number), 2));
        assert!(!list.contains(person(number + 1_000), 1));
    }
    let twice = [(person(1), 1), (person(1), 1)];
    assert_eq!(
        RevocationList::new(ISSUED_AT, NEXT_UPDATE_AT, twice).map(|list| list.count()),
        Ok(1)
    );
}

#[test]
fn list_size_is_near_the_theoretical_minimum() {
    #[track_caller]
    fn assert_signed_size(count: u128, bytes_max: usize) {
        let signed = list(count).sign(&issuer(1));
        let actual = RevocationList::read(&signed, &keys());
        assert_eq!(actual.map(|actual| actual.count() as u128), Ok(count));
        assert!(signed.len() <= bytes_max, "{} bytes for {count}", signed.len());
    }
    // About 150 bytes of overhead, plus 65.5 - log2(count) bits per entry.
    assert_signed_size(0, 150);
    assert_signed_size(1, 160);
    assert_signed_size(1_000, 150 + 7_000);
    assert_signed_size(20_000, 150 + 20_000 * 52 / 8);
}

#[test]
fn new_rejects_bad_times_and_too_many_entries() {
    let check_times = |issued_at_seconds, next_update_seconds| {
        let actual = RevocationList::new(issued_at_seconds, next_update_seconds, []);
        let expected =
            RevocationListError::TimesOutOfOrder { issued_at_seconds, next_update_seconds };
        assert_eq!(actual, Err(expected));
    };
    check_times(ISSUED_AT, ISSUED_AT);
    check_times(NEXT_UPDATE_AT, ISSUED_AT);
    check_times(ISSUED_AT, u64::MAX);
    let bounded = |limit| {
        let thousand = (1..=1_000).map(|number| (person(number), 1));
        RevocationList::with_limit(ISSUED_AT, NEXT_UPDATE_AT, thousand, limit)
    };
    assert_eq!(bounded(999), Err(RevocationListError::TooManyEntries { at_least: 1_000 }));
    assert_eq!(bounded(1_000), Ok(list(1_000)));
}

#[test]
fn invalid_lists_fail_with_specific_errors() {
    #[track_caller]
    fn assert_list_rejected(bytes: &[u8], expected: RevocationListError) {
        assert_eq!(RevocationList::read(bytes, &keys()), Err(expected));
    }
    assert_list_rejected(&[], RevocationListError::Malformed { bytes: 0 });
    assert_list_rejected(
        &list(3).sign(&issuer(2)),
        RevocationListError::UnknownKey { id: issuer(2).key_id() },
    );
    let mut forged = list(3).sign(&issuer(1));
    let id = issuer(1).key_id();
    *forged.last_mut().expect("the list is not empty") ^= 1;
    assert_list_rejected(&forged, RevocationListError::InvalidSignature { id });
    let early = RevocationList::new(0, 1, []).expect("times are in order").sign(&issuer(1));
    assert_list_rejected(&early, RevocationListError::KeyNotInUse { id, issued: Day(0) });
    let payload = Value::Map(Vec::new()).to_vec().expect("a map serializes");
    let malformed = issuer(1).sign(ContentKind::Revocations, payload);
    assert_list_rejected(&malformed, RevocationListError::Malformed { bytes: malformed.len() });
    let long = vec![0; REVOCATION_LIST_BYTES_MAX + 1];
    assert_list_rejected(&long, RevocationListError::Malformed { bytes: long.len() });
}

#[test]
fn an_older_list_does_not_replace_a_newer() {
    let mut verifier = Verifier::new(keys());
    let newer = RevocationList::new(ISSUED_AT + 1, NEXT_UPDATE_AT, [(person(1), 1)])
        .expect("times are in order");
    verifier.set_revocation_list(&newer.sign(&issuer(1))).expect("signed by a published key");
    let older = list(0).sign(&issuer(1));
    let issued_at_seconds = ISSUED_AT;
    let current_issued_seconds = ISSUED_AT + 1;
    let expected =
        RevocationListError::OlderThanCurrent { issued_at_seconds, current_issued_seconds };
    assert_eq!(verifier.set_revocation_list(&older).map(drop), Err(expected));
    assert_eq!(verifier.revocation_list(), Some(&newer));
}

#[track_caller]
fn assert_bit_flip_rejected(bit: usize) {
    let mut bytes = list(5).sign(&issuer(1));
    let bit = bit % (bytes.len() * 8);
    bytes[bit / 8] ^= 1 << (bit % 8);
    assert!(RevocationList::read(&bytes, &keys()).is_err(), "bit {bit}");
}

#[test]
fn bit_flip_in_each_byte_is_rejected() {
    for byte in 0..list(5).sign(&issuer(1)).len() {
        assert_bit_flip_rejected(byte * 8 + byte % 8);
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_are_rejected_without_panic(bytes: Vec<u8>) {
        prop_assert!(RevocationList::read(&bytes, &keys()).is_err());
        prop_assert_eq!(RevocationList::from_claims(&bytes), None);
    }
}

proptest! {
    // Run only 64 cases, because each one signs a list, which takes milliseconds in debug builds.
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn random_bit_flip_is_rejected(bit in 0..1_000_000_usize) {
        assert_bit_flip_rejected(bit);
    }
}
