//! Tests token authentication with valid and invalid tokens.

pub(crate) mod entra;
pub(crate) mod provider;

use super::*;
use crate::testing::{ISSUER, Signer, base64url, clerk_claims, header};
use crate::{BuiltInIssuer, Subject, TokenClaims, derive_principal};
use jsonwebtoken::get_current_timestamp as now;
use ledger::model::{Author, Clues, InstitutionCode, PersonId, Role};
use ring::hmac;
use serde_json::{Value, json};
use std::num::NonZeroU128;
use std::time::Duration;
use tempfile::TempDir;

const STAFF_CALLERS_TOML: &str = r#"
trust_loopback = true
[[issuer]]
issuer = "https://login.example/realms/staff"
keys = "KEYS"
institution = "IMS"
[issuer.claims]
role = "realm_access.roles"
facility = "clues"
[issuer.roles]
referencias = "desk"
sistemas = "operator"
"#;

/// Creates an authenticator from this `callers` text, with `KEYS` replaced by a file that holds
/// these keys.
fn authenticator(text: &str, keys: &[Value]) -> (Authenticator, TempDir) {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let published = folder.path().join("keys.json");
    std::fs::write(&published, json!({ "keys": keys }).to_string()).expect("write the key file");
    let file = folder.path().join("callers.toml");
    let text = text.replace("KEYS", &published.display().to_string());
    std::fs::write(&file, text).expect("write the callers file");
    (Authenticator::open(&file, "three").expect("valid files"), folder)
}

fn certificate(thumbprint: [u8; 32]) -> Certificate {
    let subject = Subject::Node { cluster: "three".into(), node: 1 };
    Certificate { subject, thumbprint, expires_at: u64::MAX }
}

#[tokio::test]
async fn valid_token_yields_its_caller() {
    let rsa = Signer::rsa();
    let (authenticator, _folder) = authenticator(STAFF_CALLERS_TOML, &[rsa.public_jwk("1")]);
    let claims = clerk_claims();
    let caller = authenticator.check(&rsa.sign_token(&header("RS256", "1"), &claims), None).await;
    let expected = Caller {
        author: Author { principal: derive_principal(ISSUER, "f3b1c2d4"), role: Role::Desk },
        facility: Clues::parse("OCIMB000011").ok(),
        institution: InstitutionCode::parse("IMS"),
        person: None,
        verified: true,
        vouched_by: None,
        origin: crate::SessionOrigin::Provider,
        session: None,
        is_staff_account: false,
        issued_at: claims["iat"].as_u64().expect("a number"),
        expires_at: claims["exp"].as_u64().expect("a number"),
    };
    assert_eq!(caller, Ok(expected));
    assert!(authenticator.trust_loopback());
}

#[tokio::test]
async fn every_supported_algorithm_is_verified() {
    for (algorithm, signer) in [
        ("RS256", Signer::rsa()),
        ("PS256", Signer::rsa()),
        ("ES256", Signer::p256()),
        ("ES384", Signer::p384()),
        ("EdDSA", Signer::ed25519(1)),
    ] {
        let (authenticator, _folder) = authenticator(STAFF_CALLERS_TOML, &[signer.public_jwk("1")]);
        let token = signer.sign_token(&header(algorithm, "1"), &clerk_claims());
        assert!(authenticator.check(&token, None).await.is_ok(), "{algorithm}");
        let without_key_id =
            signer.sign_token(&json!({ "typ": "at+jwt", "alg": algorithm }), &clerk_claims());
        assert!(
            authenticator.check(&without_key_id, None).await.is_ok(),
            "{algorithm} without a key id"
        );
        // Corrupt a character in the middle of the signature. Changing the last character might
        // have no effect, because its low bits may be base64 padding.
        let (head, tail) = token.split_at(token.len() - 20);
        let changed = if tail.starts_with('A') { "B" } else { "A" };
        let forged = format!("{head}{changed}{}", &tail[1..]);
        assert_eq!(
            authenticator.check(&forged, None).await,
            Err(AuthError::BadSignature),
            "{algorithm}"
        );
    }
}

/// Each case changes one part of a valid token.
#[tokio::test]
async fn invalid_token_is_rejected_with_its_reason() {
    use AuthError::*;
    let rsa = Signer::rsa();
    let foreign = Signer::ed25519(2);
    let keys = [rsa.public_jwk("1"), Signer::ed25519(1).public_jwk("2")];
    let (authenticator, _folder) = authenticator(STAFF_CALLERS_TOML, &keys);
    let valid = header("RS256", "1");
    let hour = 3_600;
    let day = 24 * 3_600;
    let claim = |changes: Value| {
        let mut claims = clerk_claims();
        let all = claims.as_object_mut().expect("claims are an object");
        for (name, value) in changes.as_object().expect("changes are an object") {
            match value {
                Value::Null => drop(all.remove(name)),
                value => drop(all.insert(name.clone(), value.clone())),
            }
        }
        claims
    };
    for (reason, changes) in [
        (Expired, json!({ "iat": now() - hour, "exp": now() - 61 })),
        (NotYetValid, json!({ "nbf": now() + 90 })),
        (NotYetValid, json!({ "iat": now() + 90 })),
        (WrongAudience, json!({ "aud": "four" })),
        (WrongAudience, json!({ "aud": null })),
        (UnknownIssuer, json!({ "iss": "https://login.example/realms/staff/" })),
        (Malformed, json!({ "iss": [ISSUER] })),
        (Malformed, json!({ "exp": null })),
        (Malformed, json!({ "iat": null })),
        (Malformed, json!({ "sub": null })),
        (Malformed, json!({ "exp": now() + day + 60 })),
        (Malformed, json!({ "name": "x".repeat(8 << 10) })),
        (NoRole, json!({ "realm_access": { "roles": ["desk", "offline_access"] } })),
        (NoRole, json!({ "realm_access": null })),
        (BadClaim, json!({ "clues": "OC" })),
        (BadClaim, json!({ "clues": ["OCIMB000011", "OCIMB000023"] })),
        (BadClaim, json!({ "person": "0" })),
        (CertificateMismatch, json!({ "cnf": { "x5t#S256": base64url([7; 32]) } })),
        (WrongTokenType, json!({ "cnf": { "kid": "1" } })),
        (KeyMismatch, json!({ "cnf": { "jkt": base64url([7; 32]) } })),
    ] {
        let token = rsa.sign_token(&valid, &claim(changes.clone()));
        assert_eq!(authenticator.check(&token, None).await, Err(reason), "{changes}");
    }
    for (reason, signer, header) in [
        (BadSignature, &foreign, header("EdDSA", "2")),
        (UnknownKey, &foreign, header("EdDSA", "3")),
        (UnknownKey, &rsa, header("RS256", "2")),
        (DisallowedAlgorithm, &rsa, header("none", "1")),
        (DisallowedAlgorithm, &rsa, header("RS512", "1")),
        (WrongTokenType, &rsa, json!({ "typ": "JWT", "alg": "RS256", "kid": "1" })),
        (WrongTokenType, &rsa, json!({ "alg": "RS256", "kid": "1" })),
        (
            WrongTokenType,
            &rsa,
            json!({ "typ": "at+jwt", "alg": "RS256", "kid": "1", "crit": ["b64"] }),
        ),
    ] {
        let token = signer.sign_token(&header, &clerk_claims());
        assert_eq!(authenticator.check(&token, None).await, Err(reason), "{header}");
    }
    let token = rsa.sign_token(&valid, &clerk_claims());
    let unsigned =
        format!("{}.", token.rsplit_once('.').expect("the token has a signature part").0);
    for (reason, token) in
        [(BadSignature, &*unsigned), (Malformed, ""), (Malformed, "a.b"), (Malformed, "a.b.c")]
    {
        assert_eq!(authenticator.check(token, None).await, Err(reason), "{token}");
    }
}

#[tokio::test]
async fn hmac_token_keyed_with_the_public_key_is_rejected() {
    let rsa = Signer::rsa();
    let published = rsa.public_jwk("1");
    let (authenticator, _folder) =
        authenticator(STAFF_CALLERS_TOML, std::slice::from_ref(&published));
    let head = base64url(header("HS256", "1").to_string());
    let message = format!("{head}.{}", base64url(clerk_claims().to_string()));
    let key = hmac::Key::new(hmac::HMAC_SHA256, published["n"].as_str().expect("text").as_bytes());
    let token = format!("{message}.{}", base64url(hmac::sign(&key, message.as_bytes())));
    assert_eq!(authenticator.check(&token, None).await, Err(AuthError::DisallowedAlgorithm));
}

#[tokio::test]
async fn untyped_access_token_is_recognized_by_its_claims() {
    let rsa = Signer::rsa();
    let untyped = STAFF_CALLERS_TOML.replace("institution", "untyped = true\ninstitution");
    let (authenticator, _folder) = authenticator(&untyped, &[rsa.public_jwk("1")]);
    let kind = json!({ "typ": "JWT", "alg": "RS256", "kid": "1" });
    for (fields, is_accepted) in [
        (json!({ "scope": "book" }), true),
        (json!({ "scp": ["book"] }), true),
        (json!({ "typ": "Bearer" }), true),
        (json!({ "typ": "ID" }), false),
        (json!({ "typ": "Refresh", "scope": "book" }), false),
        (json!({ "scope": "book", "nonce": "1" }), false),
        (json!({ "scope": "book", "at_hash": "1" }), false),
        (json!({}), false),
    ] {
        let mut claims = clerk_claims();
        let all = claims.as_object_mut().expect("claims are an object");
        all.extend(fields.as_object().expect("an object").clone());
        let checked = authenticator.check(&rsa.sign_token(&kind, &claims), None).await;
        let expected = if is_accepted { Ok(()) } else { Err(AuthError::WrongTokenType) };
        assert_eq!(checked.map(drop), expected, "{fields}");
    }
    let logout = json!({ "typ": "logout+jwt", "alg": "RS256", "kid": "1" });
    let checked = authenticator.check(&rsa.sign_token(&logout, &clerk_claims()), None).await;
    assert_eq!(checked, Err(AuthError::WrongTokenType));
}

#[tokio::test]
async fn certificate_bound_token_always_needs_its_certificate() {
    let rsa = Signer::rsa();
    let (authenticator, _folder) = authenticator(STAFF_CALLERS_TOML, &[rsa.public_jwk("1")]);
    let mut claims = clerk_claims();
    claims["cnf"] = json!({ "x5t#S256": base64url([7; 32]) });
    let token = rsa.sign_token(&header("RS256", "1"), &claims);
    for (presented, is_accepted) in [(Some([7; 32]), true), (None, false), (Some([8; 32]), false)] {
        let certificate = presented.map(certificate);
        let checked = authenticator.check(&token, certificate.as_ref()).await.map(drop);
        let expected = if is_accepted { Ok(()) } else { Err(AuthError::CertificateMismatch) };
        assert_eq!(checked, expected, "{presented:?}");
    }
}

#[tokio::test]
async fn built_in_tokens_round_trip_and_survive_key_rotation() {
    let issuer = BuiltInIssuer::generate("three").expect("generate an issuer");
    let config = "[[issuer]]\nissuer = 'cupo://three'\nkeys = 'KEYS'\n";
    let published: Value = serde_json::from_str(&issuer.public_keys()).expect("valid JSON");
    let keys = published["keys"].as_array().expect("a list").clone();
    let (authenticator, folder) = authenticator(config, &keys);
    let claims = TokenClaims {
        author: Author { principal: 17, role: Role::Desk },
        facility: Clues::parse("OCIMB000011").ok(),
        institution: InstitutionCode::parse("IMB"),
        person: NonZeroU128::new(5).map(PersonId),
        verified: true,
        lifetime: Duration::from_secs(3_600),
        bound_to: Some(Binding::Certificate([7; 32])),
    };
    let token = issuer.issue(&claims).expect("issue a token");
    let caller =
        authenticator.check(&token, Some(&certificate([7; 32]))).await.expect("the token is valid");
    assert_eq!(caller.author, claims.author);
    assert_eq!(caller.facility, claims.facility);
    assert_eq!(caller.institution, claims.institution);
    assert_eq!(caller.person, claims.person);
    assert_eq!(caller.expires_at, caller.issued_at + 3_600);

    let issuer = BuiltInIssuer::parse(&issuer.to_text())
        .and_then(BuiltInIssuer::rotated)
        .expect("reload and rotate the issuer");
    let newer = issuer.issue(&TokenClaims { bound_to: None, ..claims }).expect("issue a token");
    assert_eq!(authenticator.check(&newer, None).await, Err(AuthError::UnknownKey));
    std::fs::write(folder.path().join("keys.json"), issuer.public_keys())
        .expect("write the key file");
    tokio::time::sleep(FILE_RELOAD_INTERVAL / 5).await;
    assert!(authenticator.check(&newer, None).await.is_ok(), "an unknown key triggers a reload");
    assert!(
        authenticator.check(&token, Some(&certificate([7; 32]))).await.is_ok(),
        "the older key is still accepted"
    );
}

#[test]
fn invalid_callers_file_error_names_the_problem() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let file = folder.path().join("callers.toml");
    for (text, expected) in [
        ("audiense = 'three'", "audiense"),
        ("[[issuer]]\nissuer = 'cupo://three'", "keys"),
        ("[[issuer]]\nissuer = 'a'\nkeys = 'absent.json'", "absent.json"),
        ("[[issuer]]\nissuer = 'a'\nkeys = 'b'\nalgorithms = ['HS256']", "HS256"),
        ("[[issuer]]\nissuer = 'a'\nkeys = 'b'\ninstitution = 'IMSS'", "three letters"),
        ("[[issuer]]\nissuer = 'a'\nkeys = 'b'\nroles = { a = 'king' }", "desk, facility"),
    ] {
        std::fs::write(&file, text).expect("write the callers file");
        let error = Authenticator::open(&file, "three").expect_err(text).en;
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[tokio::test]
async fn key_bound_token_needs_a_fresh_dpop_proof_per_request() {
    use AuthError::{BadProof, KeyMismatch, Replayed, RequestMismatch, StaleProof};
    let rsa = Signer::rsa();
    let app = Signer::p256();
    let other = Signer::p256();
    let (authenticator, _folder) = authenticator(STAFF_CALLERS_TOML, &[rsa.public_jwk("1")]);
    let Some(Binding::Key(key)) =
        crate::binding_from_certificate_or_jwk(app.public_jwk("").to_string().as_bytes())
    else {
        panic!("the JWK yields a key binding")
    };
    let mut claims = clerk_claims();
    claims["cnf"] = json!({ "jkt": base64url(key) });
    let token = rsa.sign_token(&header("RS256", "1"), &claims);
    let target = RequestTarget {
        method: http::Method::GET,
        host: "cupo.example".into(),
        path: "/a:b".into(),
    };
    // A DPoP proof's header and claims have no field names in common, so this one JSON object is
    // used as both.
    let valid = json!({
        "typ": "dpop+jwt", "alg": "ES256", "jwk": app.public_jwk(""), "jti": "1", "iat": now(),
        "htm": "GET", "htu": "https://Cupo.example:443/a%3Ab",
        "ath": base64url(Sha256::digest(&token)),
    });
    for (signer, name, value, expected) in [
        (&app, "jti", json!("1"), Ok(())),
        (&app, "jti", json!("1"), Err(Replayed)),
        (&app, "jti", json!("2"), Ok(())),
        (&app, "jti", Value::Null, Err(BadProof)),
        (&app, "ath", Value::Null, Err(BadProof)),
        (&app, "typ", json!("JWT"), Err(BadProof)),
        (&app, "alg", json!("none"), Err(BadProof)),
        (&app, "alg", json!("HS256"), Err(BadProof)),
        (&app, "jwk", json!({ "kty": "none" }), Err(BadProof)),
        (&other, "jti", json!("3"), Err(BadProof)),
        (&other, "jwk", other.public_jwk(""), Err(KeyMismatch)),
        (&app, "htm", json!("POST"), Err(RequestMismatch)),
        (&app, "htu", json!("https://other.example/a:b"), Err(RequestMismatch)),
        (&app, "htu", json!("https://cupo.example/a"), Err(RequestMismatch)),
        (&app, "ath", json!(base64url([7; 32])), Err(RequestMismatch)),
        (&app, "iat", json!(now() - 120), Err(StaleProof { now: 0 })),
        (&app, "iat", json!(now() + 120), Err(StaleProof { now: 0 })),
    ] {
        let mut fields = valid.clone();
        fields[name] = value;
        let checked =
            authenticator.check_dpop(&token, &signer.sign_token(&fields, &fields), &target).await;
        let [actual, expected] =
            [checked.map(drop), expected].map(|result| result.map_err(AuthError::as_str));
        assert_eq!(actual, expected, "{name}: {}", fields[name]);
    }
}
