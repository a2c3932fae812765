//! Tests of the accounts' settings, passwords, codes, keys and tokens.

use super::*;
use crate::tls::files;
use crate::{AuthError, Authenticator};
use ledger::model::Role;

const ACCOUNT: AccountId = AccountId(ACCOUNT_PRINCIPAL_MIN + 7);

/// Opens a `callers` file that has only an `[accounts]` section, with these keys and settings.
fn open_callers_file(keys: &BuiltInIssuer, settings: &str) -> Result<Authenticator, String> {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let [key_file, callers] = ["accounts.toml", "callers.toml"].map(|it| folder.path().join(it));
    files::write(&key_file, keys.to_text().as_bytes(), 0o600).expect("a writable directory");
    std::fs::write(&callers, format!("[accounts]\nkeys = {key_file:?}\n{settings}"))
        .expect("a writable directory");
    Authenticator::open(&callers, "three").map_err(|problem| problem.en)
}

fn accounts(keys: &BuiltInIssuer, iterations: u32) -> Arc<StaffAccounts> {
    let opened = open_callers_file(keys, &format!("password_iterations = {iterations}"));
    opened.expect("valid settings").staff_accounts().expect("accounts are configured")
}

fn new_keys() -> BuiltInIssuer {
    BuiltInIssuer::generate("three").expect("a valid cluster name")
}

#[test]
fn invalid_settings_are_named() {
    for (settings, expected) in [
        ("hours = 25", "hours"),
        ("password_iterations = 9999", "from 10000 to 5000000"),
        ("url = 'http://cupo.example.mx'", "url must"),
        ("url = 'https://cupo.example.mx/web'", "url must"),
    ] {
        let problem = open_callers_file(&new_keys(), settings).expect_err(settings);
        assert!(problem.starts_with("[accounts]") && problem.contains(expected), "{problem}");
    }
    let opened =
        open_callers_file(&new_keys(), "url = 'https://cupo.example.mx/'").expect("valid settings");
    let link = opened.staff_accounts().expect("accounts").invitation_link(ACCOUNT, Revision(1));
    assert!(link.starts_with("https://cupo.example.mx/web/invitation?secret="), "{link}");
}

#[test]
fn short_and_guessable_passwords_are_rejected() {
    let is_accepted = |text: &str| Password::new(text).check_strength("elena.muestra").is_ok();
    for good in ["tres nopales bailan", "k8#Vq2!xZr0w", "el hospital tiene un jardín azul"] {
        assert!(is_accepted(good), "{good}");
    }
    let long = "tres nopales bailan".repeat(7);
    let common = ["Hospital2026!", "123456789012", "qwertyuiopasdf", "aaaaaaaaaaaab"];
    for bad in ["k8#Vq2!xZr0", "ElenaMuestra.1980", &long].into_iter().chain(common) {
        assert!(!is_accepted(bad), "{bad}");
    }
}

#[test]
fn codes_match_rfc_6238_within_one_step() {
    let key = AuthenticatorKey::parse("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ").expect("the RFC's key");
    assert_eq!(key.code_at(1_111_111_109), "081804");
    let step = 1_111_111_109 / 30;
    let checked = [-2_i64, -1, 0, 1, 2]
        .map(|steps| key.check("081 804", 1_111_111_109_u64.saturating_add_signed(steps * 30)));
    assert_eq!(checked, [None, Some(step), Some(step), Some(step), None]);
    for malformed in ["", "81804", "0818040", "ñññ"] {
        assert_eq!(key.check(malformed, 1_111_111_109), None, "{malformed}");
    }
    assert!(AuthenticatorKey::parse("GEZDGNBVGY3TQOJQ").is_none(), "a short key is rejected");
}

#[tokio::test]
async fn credentials_and_links_survive_a_key_rotation() {
    let keys = new_keys();
    let old = accounts(&keys, 10_000);
    let password = old.hash(Password::new("mañana hay nopales")).await.expect("a hash");
    let authenticator = AuthenticatorKey::generate().expect("a key");
    let plain = Credentials { authenticator, password };
    let secrets = old.encrypt(ACCOUNT, &plain).expect("encrypted credentials");
    let link = old.invitation_link(ACCOUNT, Revision(9));
    let secret = link
        .split_once('=')
        .and_then(|(_, secret)| InvitationSecret::parse(secret))
        .expect("the link has a secret");
    assert!(!old.needs_upgrade(&secrets, &plain));
    assert!(accounts(&keys, 20_000).needs_upgrade(&secrets, &plain));

    let new = accounts(&keys.rotated().expect("a second key"), 10_000);
    let decrypted = new.decrypt(ACCOUNT, &secrets).expect("the old key is still in the file");
    assert!(new.needs_upgrade(&secrets, &decrypted));
    assert_eq!(decrypted.authenticator.to_text(), plain.authenticator.to_text());
    for (typed, expected) in [("man\u{303}ana hay nopales", true), ("manana hay nopales", false)] {
        let verified = new.verify(Password::new(typed), Some(decrypted.password.clone())).await;
        assert_eq!(verified, Ok(expected), "{typed}");
    }
    assert!(
        new.verify_invitation(&secret, Revision(9))
            && !new.verify_invitation(&secret, Revision(10))
    );

    assert!(new.decrypt(AccountId(ACCOUNT.0 + 1), &secrets).is_none(), "bound to the account");
    let unrelated = accounts(&new_keys(), 10_000);
    assert!(unrelated.decrypt(ACCOUNT, &secrets).is_none());
    assert!(!unrelated.verify_invitation(&secret, Revision(9)));
}

#[tokio::test]
async fn account_keys_authenticate_only_staff_accounts() {
    let authenticator = open_callers_file(&new_keys(), "").expect("valid settings");
    let accounts = authenticator.staff_accounts().expect("accounts are configured");
    let clues = Clues::parse("OCIMB000010").expect("a CLUES");
    let workplace = (clues, InstitutionCode::parse("IMB").expect("an institution"));
    for (role, principal, expected) in [
        (Role::Desk, ACCOUNT.0, Ok(Some(clues))),
        (Role::Operator, ACCOUNT.0, Err(AuthError::NoRole)),
        (Role::Desk, 17, Err(AuthError::NoRole)),
    ] {
        let issued = accounts.issue_token(Author { principal, role }, workplace, None);
        let caller = authenticator.check(&issued.expect("a token").0, None).await;
        assert_eq!(caller.map(|caller| caller.facility), expected, "{role:?}:{principal}");
    }
}
