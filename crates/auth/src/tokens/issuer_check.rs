//! Finds issuer settings that parse, but with which every token would be rejected.

use crate::CitizenSignIn;
use crate::tokens::callers::{CallersConfig, TrustedIssuer};
use crate::tokens::issuer::{ACCOUNTS_SUFFIX, BUILT_IN_PREFIX, CITIZENS_SUFFIX};
use crate::tokens::keyring::KeySource;
use crate::tokens::keys::Keys;
use i18n::{Texts, t};
use jsonwebtoken::Algorithm;

/// Runs all checks of the issuer settings that need no network access.
pub(crate) fn check_settings(callers: &CallersConfig) -> Result<(), Texts<String>> {
    for (issuer, keyring) in &callers.issuers {
        check_built_in_audience(issuer).map_err(|problem| with_issuer_name(issuer, &problem))?;
        if matches!(keyring.source, KeySource::File(_)) {
            check_usable_key(issuer, &keyring.keys())
                .map_err(|problem| with_issuer_name(issuer, &problem))?;
        }
    }
    callers.citizens.as_ref().map_or(Ok(()), |citizens| check_citizen_issuer(callers, citizens))
}

/// Fetches and checks the keys that issuers publish at an address.
pub(crate) fn check_remote_keys(callers: &CallersConfig) -> Result<(), Texts<String>> {
    for (issuer, keyring) in &callers.issuers {
        if !matches!(keyring.source, KeySource::File(_)) {
            let keys = keyring.source.read().and_then(|text| Keys::parse(&text));
            let usable = keys.and_then(|keys| check_usable_key(issuer, &keys));
            usable.map_err(|problem| with_issuer_name(issuer, &problem))?;
        }
    }
    Ok(())
}

fn with_issuer_name(issuer: &TrustedIssuer, problem: &Texts<String>) -> Texts<String> {
    t!("auth-issuer-name-problem", name = format!("{:?}", issuer.issuer), problem)
}

/// Checks that a built-in issuer's tokens have an accepted audience. Such an issuer always sets
/// `aud` to the cluster name that is part of its own name.
fn check_built_in_audience(issuer: &TrustedIssuer) -> Result<(), Texts<String>> {
    let Some(name) = issuer.issuer.strip_prefix(BUILT_IN_PREFIX) else { return Ok(()) };
    let cluster = name.trim_end_matches(CITIZENS_SUFFIX).trim_end_matches(ACCOUNTS_SUFFIX);
    let accepted = &issuer.audiences;
    if accepted.iter().any(|audience| audience == cluster) {
        return Ok(());
    }
    Err(t!(
        "auth-audience-mismatch",
        cluster = format!("{cluster:?}"),
        accepted = format!("{accepted:?}")
    ))
}

fn check_usable_key(issuer: &TrustedIssuer, keys: &Keys) -> Result<(), Texts<String>> {
    let algorithms = &issuer.algorithms;
    if algorithms.iter().any(|algorithm| keys.matching(None, *algorithm).next().is_some()) {
        return Ok(());
    }
    Err(t!("auth-no-key-for-algorithms", algorithms = format!("{algorithms:?}")))
}

/// Checks that the node trusts the tokens that it issues to citizens.
fn check_citizen_issuer(
    callers: &CallersConfig,
    citizens: &CitizenSignIn,
) -> Result<(), Texts<String>> {
    let name = citizens.issuer().name();
    let key = citizens.issuer().key_id();
    let Some((issuer, keyring)) = callers.issuers.iter().find(|(issuer, _)| issuer.issuer == name)
    else {
        return Err(t!("auth-citizens-signs", name = format!("{name:?}")));
    };
    let is_missing = matches!(keyring.source, KeySource::File(_))
        && keyring.keys().matching(key.as_deref(), Algorithm::EdDSA).next().is_none();
    if is_missing {
        let problem = t!("auth-citizens-key-unpublished").into();
        return Err(with_issuer_name(issuer, &problem));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tls::files;
    use crate::{Authenticator, BuiltInIssuer};

    /// Checks a `callers` file in which `PUBLIC` and `SECRET` are the key files of one issuer, and
    /// `OTHER` is the public key file of another.
    fn check_callers_file(text: &str) -> Result<(), String> {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let issuer = BuiltInIssuer::generate("three").expect("an issuer");
        let other = BuiltInIssuer::generate("three").expect("an issuer");
        let mut text = text.to_owned();
        for (name, content) in [
            ("PUBLIC", issuer.public_keys()),
            ("SECRET", issuer.to_text().to_string()),
            ("OTHER", other.public_keys()),
        ] {
            let file = folder.path().join(name.to_lowercase());
            files::write(&file, content.as_bytes(), 0o600).expect("a writable directory");
            text = text.replace(&format!("= {name}"), &format!("= {file:?}"));
        }
        let file = folder.path().join("callers.toml");
        std::fs::write(&file, text).expect("a writable directory");
        Authenticator::open(&file, "three")
            .and_then(|logins| logins.check_issuers())
            .map_err(|error| error.en)
    }

    #[test]
    fn settings_that_reject_every_token_are_reported() {
        let built_in = "[[issuer]]\nissuer = 'cupo://three'\nkeys = PUBLIC\n";
        let citizens = built_in.replace("three", "three/citizens") + "[citizens]\nkeys = SECRET\n";
        assert_eq!(check_callers_file(built_in), Ok(()));
        assert_eq!(check_callers_file(&citizens), Ok(()));
        assert_eq!(
            check_callers_file(&format!("audience = 'api'\n{built_in}audience = 'three'")),
            Ok(())
        );
        for (text, expected) in [
            (format!("audience = 'api'\n{built_in}"), "only [\"api\"] is accepted"),
            (built_in.replace("three", "four"), "the audience \"four\""),
            (format!("{built_in}algorithms = ['RS256']"), "none of its keys is for [RS256]"),
            (format!("{built_in}audience = []"), "audience must be a non-empty string"),
            (citizens.replace("/citizens", ""), "add an [[issuer]]"),
            (citizens.replace("PUBLIC", "OTHER"), "lack the key of [citizens]"),
        ] {
            let problem = check_callers_file(&text).expect_err(expected);
            assert!(problem.contains(expected), "{problem}");
        }
    }
}
