//! Tests of key file parsing, and of tokens against independently computed values.

use super::*;
use crate::curp::Curp;
use crate::nss::Nss;
use crate::temporary::{TemporaryId, TemporaryKind};
use ledger::model::Clues;
use proptest::prelude::*;
use std::collections::BTreeSet;

const SECRET_ONE: &str = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const SECRET_TWO: &str = "ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8=";

fn file(current: u8, keys: &[(u8, &str)]) -> String {
    let mut text = format!("current = {current}\n");
    for (version, secret) in keys {
        text += &format!("[[key]]\nversion = {version}\nsecret = \"{secret}\"\n");
    }
    text
}

fn identifiers() -> Vec<Identifier> {
    let facility = |code| Clues::parse(code).expect("valid CLUES");
    let temporary = |kind, code, label| {
        TemporaryId::new(kind, facility(code), label).expect("valid label").into()
    };
    vec![
        Curp::parse("AAAA991231HASBBB94").expect("valid check digit").into(),
        Nss::parse("12345678903").expect("valid check digit").into(),
        temporary(TemporaryKind::Newborn, "OCIMB001234", "RN-7"),
        temporary(TemporaryKind::Foreigner, "OCIMB001234", "RN-7"),
        temporary(TemporaryKind::Unidentified, "OCIMB001234", "RN-7"),
        temporary(TemporaryKind::Newborn, "OCIMB001235", "RN-7"),
        temporary(TemporaryKind::Newborn, "OCIMB001234", "RN-8"),
    ]
}

#[test]
fn parse_validates_key_files() {
    #[track_caller]
    fn assert_key_versions(text: &str, expected: Result<&[u8], KeysError>) {
        let result = Keys::parse(text);
        let versions = result.map(|keys| keys.versions());
        assert_eq!(versions.as_deref(), expected.as_ref().map(|v| *v), "{text}");
    }
    assert_key_versions(&file(2, &[(1, SECRET_ONE), (2, SECRET_TWO)]), Ok(&[2, 1]));
    assert_key_versions(&file(1, &[(1, SECRET_ONE), (2, SECRET_TWO)]), Ok(&[2, 1]));
    assert_key_versions(&file(1, &[(1, &SECRET_ONE.to_uppercase())]), Ok(&[1]));
    assert_key_versions(
        &file(3, &[(1, SECRET_ONE), (2, SECRET_TWO)]),
        Err(KeysError::NoCurrentKey { version: 3 }),
    );
    assert_key_versions(
        &file(1, &[(1, SECRET_ONE), (1, SECRET_TWO)]),
        Err(KeysError::DuplicateVersion { version: 1 }),
    );
    assert_key_versions(
        &file(1, &[(1, SECRET_ONE), (2, SECRET_ONE)]),
        Err(KeysError::DuplicateSecret { one: 1, other: 2 }),
    );
    assert_key_versions(&file(0, &[(0, SECRET_ONE)]), Err(KeysError::ZeroVersion));
    assert_key_versions(
        &file(1, &[(1, &SECRET_ONE[2..])]),
        Err(KeysError::InvalidSecret { version: 1 }),
    );
    assert_key_versions(
        &file(1, &[(1, &"00".repeat(32))]),
        Err(KeysError::InvalidSecret { version: 1 }),
    );
    assert_key_versions(
        &file(1, &[(1, &SECRET_TWO[4..])]),
        Err(KeysError::InvalidSecret { version: 1 }),
    );
    assert_key_versions(
        &file(1, &[(1, &"-".repeat(64))]),
        Err(KeysError::InvalidSecret { version: 1 }),
    );
    assert_key_versions("current = 1\nkey = []\n", Err(KeysError::InvalidKeyCount { count: 0 }));
    assert_key_versions(
        "current = 1\n[[key]]\nversion = 300\n",
        Err(KeysError::Malformed { line: 3 }),
    );
    assert_key_versions("current = 1\n\nkey = \"x\"", Err(KeysError::Malformed { line: 3 }));
    assert_key_versions(
        &file(1, &[(1, SECRET_ONE)]).replace("secret", "sekret"),
        Err(KeysError::Malformed { line: 4 }),
    );
    assert_key_versions(&"#".repeat(70_000), Err(KeysError::TooLarge { bytes: 70_000 }));
    let many: Vec<String> =
        (1..10).map(|n| format!("{n:02x}").repeat(16) + &SECRET_ONE[..32]).collect();
    let many: Vec<(u8, &str)> =
        many.iter().map(String::as_str).zip(1..).map(|(s, v)| (v, s)).collect();
    assert_key_versions(&file(1, &many), Err(KeysError::InvalidKeyCount { count: 9 }));
}

#[test]
fn errors_do_not_leak_secrets() {
    let invalid_files = [
        file(1, &[(1, SECRET_ONE)]).replace("secret = ", "secret "),
        file(1, &[(1, SECRET_ONE), (2, SECRET_ONE)]),
        file(1, &[(1, &format!("{SECRET_ONE}00"))]),
        file(1, &[(1, SECRET_ONE)]).replace("version = 1", &format!("version = \"{SECRET_ONE}\"")),
    ];
    for text in invalid_files {
        let refusal = Keys::parse(&text).expect_err("the file is invalid");
        let shown = format!("{refusal} {refusal:?}");
        assert!(!shown.contains(&SECRET_ONE[..8]), "{shown}");
    }
    let keys = Keys::parse(&file(1, &[(1, SECRET_ONE)])).expect("valid key file");
    assert_eq!(format!("{keys:?}"), "Keys(current 1, of [1], …)");
}

#[test]
fn tokens_match_reference_vectors() {
    let keys = Keys::parse(&file(1, &[(1, SECRET_ONE), (2, SECRET_TWO)])).expect("valid key file");
    let expected = [
        ("7b5c15bcf4d3462e14360a69e518fe37", "58d921fb03a35a16835326e53b681623"),
        ("53b1d04e816874cff21960dc2e3ce0b0", "c561b5a360c2e4703c72c8c0b25eb385"),
        ("c4f66b445418ecc6639b1c359d421596", "fe733d2863a8f88369a1335f6ab69523"),
        ("409ef3f29aa08e2e53200419cd8a74e9", "69261c0de2532a869fff6d57cd86e3b1"),
        ("c30f8887238cad8d53af1ba57c0f0bcf", "804a79728476f6521601369b674b709c"),
        ("04fd940772d2d903036e355fff94cb93", "6475cc5b82cef55ad6bc6a6494ad26e3"),
        ("869addcd976de1fba78b736b6af4ae2d", "77229b55c843c361083bcb054eb584dd"),
    ];
    for (identifier, (one, two)) in identifiers().iter().zip(expected) {
        let all = keys.all_tokens(identifier);
        let shown: Vec<_> = all.iter().map(|t| (t.version, hex::encode(t.bytes))).collect();
        assert_eq!(shown, [(2, two.to_string()), (1, one.to_string())], "{identifier:?}");
        assert_eq!(keys.current_token(identifier), all[1]);
    }
}

#[test]
fn tokens_differ_across_identifiers_and_keys() {
    let keys = Keys::parse(&file(1, &[(1, SECRET_ONE), (2, SECRET_TWO)])).expect("valid key file");
    let identifiers = identifiers();
    let tokens: BTreeSet<_> =
        identifiers.iter().flat_map(|i| keys.all_tokens(i)).map(|token| token.bytes).collect();
    assert_eq!(tokens.len(), 2 * identifiers.len());
}

proptest! {
    #[test]
    fn parse_never_panics(text: String) {
        let _ = Keys::parse(&text);
    }
}
