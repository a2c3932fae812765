//! Finds issuer settings that parse, but with which every token would be rejected.

use crate::Citizens;
use crate::tokens::callers::{Callers, Issuer};
use crate::tokens::issuer::{OF_CITIZENS, OWN};
use crate::tokens::keyring::Source;
use crate::tokens::keys::Keys;
use i18n::{Texts, t};
use jsonwebtoken::Algorithm;

/// Checks everything that needs no network.
pub(crate) fn settings(callers: &Callers) -> Result<(), Texts<String>> {
    for (issuer, keyring) in &callers.issuers {
        own_audience(issuer).map_err(|problem| named(issuer, &problem))?;
        if matches!(keyring.source, Source::File(_)) {
            usable_key(issuer, &keyring.keys()).map_err(|problem| named(issuer, &problem))?;
        }
    }
    callers.citizens.as_ref().map_or(Ok(()), |citizens| citizen_issuer(callers, citizens))
}

/// Fetches and checks the keys that issuers publish at an address.
pub(crate) fn remote_keys(callers: &Callers) -> Result<(), Texts<String>> {
    for (issuer, keyring) in &callers.issuers {
        if !matches!(keyring.source, Source::File(_)) {
            let keys = keyring.source.read().and_then(|text| Keys::parse(&text));
            let usable = keys.and_then(|keys| usable_key(issuer, &keys));
            usable.map_err(|problem| named(issuer, &problem))?;
        }
    }
    Ok(())
}

fn named(issuer: &Issuer, problem: &Texts<String>) -> Texts<String> {
    t!("auth-issuer-name-problem", name = format!("{:?}", issuer.issuer), problem)
}

/// cupo's own issuer always sets `aud` to the cluster in its name.
fn own_audience(issuer: &Issuer) -> Result<(), Texts<String>> {
    let Some(name) = issuer.issuer.strip_prefix(OWN) else { return Ok(()) };
    let (cluster, accepted) = (name.trim_end_matches(OF_CITIZENS), &issuer.audiences);
    if accepted.iter().any(|audience| audience == cluster) {
        return Ok(());
    }
    Err(t!(
        "auth-tokens-audience-but-only",
        cluster = format!("{cluster:?}"),
        accepted = format!("{accepted:?}")
    ))
}

fn usable_key(issuer: &Issuer, keys: &Keys) -> Result<(), Texts<String>> {
    let algorithms = &issuer.algorithms;
    if algorithms.iter().any(|algorithm| keys.suiting(None, *algorithm).next().is_some()) {
        return Ok(());
    }
    Err(t!("auth-none-keys", algorithms = format!("{algorithms:?}")))
}

/// The node must accept the tokens that it gives to citizens.
fn citizen_issuer(callers: &Callers, citizens: &Citizens) -> Result<(), Texts<String>> {
    let (name, key) = (citizens.issuer().name(), citizens.issuer().key_id());
    let Some((issuer, keyring)) = callers.issuers.iter().find(|(one, _)| one.issuer == name) else {
        return Err(t!("auth-citizens-signs", name = format!("{name:?}")));
    };
    let is_missing = matches!(keyring.source, Source::File(_))
        && keyring.keys().suiting(key.as_deref(), Algorithm::EdDSA).next().is_none();
    if is_missing {
        let problem = t!("auth-keys-lack-key-citizens").into();
        return Err(named(issuer, &problem));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tls::files;
    use crate::{Issuer, Logins};

    /// Checks a `callers` file in which `PUBLIC` and `SECRET` are the key files of one issuer, and
    /// `OTHER` is the public key file of another.
    fn check(text: &str) -> Result<(), String> {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let [issuer, other] = ["three"; 2].map(|name| Issuer::generate(name).expect("an issuer"));
        let mut text = text.to_owned();
        for (name, content) in [
            ("PUBLIC", issuer.published()),
            ("SECRET", issuer.to_text().to_string()),
            ("OTHER", other.published()),
        ] {
            let file = folder.path().join(name.to_lowercase());
            files::write(&file, content.as_bytes(), 0o600).expect("a writable directory");
            text = text.replace(&format!("= {name}"), &format!("= {file:?}"));
        }
        let file = folder.path().join("callers.toml");
        std::fs::write(&file, text).expect("a writable directory");
        Logins::open(&file, "three")
            .and_then(|logins| logins.check_issuers())
            .map_err(|error| error.en)
    }

    #[test]
    fn settings_that_reject_every_token_are_reported() {
        let own = "[[issuer]]\nissuer = 'cupo://three'\nkeys = PUBLIC\n";
        let citizens = own.replace("three", "three/citizens") + "[citizens]\nkeys = SECRET\n";
        assert_eq!(check(own), Ok(()));
        assert_eq!(check(&citizens), Ok(()));
        assert_eq!(check(&format!("audience = 'api'\n{own}audience = 'three'")), Ok(()));
        for (text, expected) in [
            (format!("audience = 'api'\n{own}"), "only [\"api\"] is accepted"),
            (own.replace("three", "four"), "the audience \"four\""),
            (format!("{own}algorithms = ['RS256']"), "none of its keys is for [RS256]"),
            (format!("{own}audience = []"), "audience must be a non-empty string"),
            (citizens.replace("/citizens", ""), "add an [[issuer]]"),
            (citizens.replace("PUBLIC", "OTHER"), "lack the key of [citizens]"),
        ] {
            let problem = check(&text).expect_err(expected);
            assert!(problem.contains(expected), "{problem}");
        }
    }
}
