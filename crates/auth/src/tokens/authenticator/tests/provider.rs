//! Tests remote issuers that rotate keys, respond slowly or return invalid data. Each is a local
//! mock server.

use crate::limits::{KEY_REFRESH_TIMEOUT, RESPONSE_BYTES_MAX};
use crate::testing::{Signer, clerk_claims, header};
use crate::tokens::authenticator::*;
use axum::Router;
use axum::extract::State;
use axum::http::Uri;
use serde_json::json;
use std::future::IntoFuture;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The mock's key set, its response delay and its request count.
#[derive(Clone, Debug, Default)]
struct MockResponse {
    keys: String,
    delay: Duration,
    request_count: usize,
}

/// A local mock issuer, and an authenticator that trusts it.
struct ProviderFixture {
    issuer: String,
    mock: Arc<Mutex<MockResponse>>,
    authenticator: Authenticator,
    folder: TempDir,
}

async fn answer(
    State((issuer, answer)): State<(String, Arc<Mutex<MockResponse>>)>,
    uri: Uri,
) -> String {
    if uri.path().ends_with("/.well-known/openid-configuration") {
        return json!({ "issuer": issuer, "jwks_uri": format!("{issuer}/keys") }).to_string();
    }
    let now = {
        let mut answer = answer.lock().expect("the lock is not poisoned");
        answer.request_count += 1;
        answer.clone()
    };
    tokio::time::sleep(now.delay).await;
    now.keys
}

async fn wait_until(condition: impl AsyncFn() -> bool) {
    let poll = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), poll).await.expect("the file is reloaded");
}

impl ProviderFixture {
    async fn new(signer: &Signer) -> Self {
        let listener =
            tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
        let address = listener.local_addr().expect("the listener is bound");
        let issuer = format!("http://{address}/realms/staff");
        let keys = json!({ "keys": [signer.public_jwk("1")] }).to_string();
        let mock = Arc::new(Mutex::new(MockResponse { keys, ..MockResponse::default() }));
        let router = Router::new().fallback(answer).with_state((issuer.clone(), mock.clone()));
        tokio::spawn(axum::serve(listener, router).into_future());
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let file = folder.path().join("callers.toml");
        std::fs::write(&file, callers_toml(&issuer)).expect("write the callers file");
        let authenticator = Authenticator::open(&file, "three").expect("a valid file");
        Self { issuer, mock, authenticator, folder }
    }

    fn configure(&self, change: impl FnOnce(&mut MockResponse)) {
        change(&mut self.mock.lock().expect("the lock is not poisoned"));
    }

    async fn check(&self, signer: &Signer, key: &str) -> Result<(), AuthError> {
        let mut claims = clerk_claims();
        claims["iss"] = self.issuer.clone().into();
        let token = signer.sign_token(&header("EdDSA", key), &claims);
        self.authenticator.check(&token, None).await.map(drop)
    }
}

fn callers_toml(issuer: &str) -> String {
    format!(
        "[[issuer]]\nissuer = {issuer:?}\nclaims.role = 'realm_access.roles'\n\
         roles = {{ referencias = 'desk' }}\n"
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn rotated_keys_are_fetched_and_refreshes_are_throttled() {
    let old = Signer::ed25519(1);
    let new = Signer::ed25519(2);
    let world = ProviderFixture::new(&old).await;
    assert_eq!(world.check(&old, "1").await, Ok(()), "the first check waits for the keys");
    let both = json!({ "keys": [old.public_jwk("1"), new.public_jwk("2")] }).to_string();
    world.configure(|answer| answer.keys = both);
    assert_eq!(world.check(&new, "2").await, Ok(()), "an unknown key triggers a refresh");
    assert_eq!(world.check(&old, "1").await, Ok(()));
    let request_count = world.mock.lock().expect("the lock is not poisoned").request_count;
    let started = Instant::now();
    for key in 3..30 {
        assert_eq!(world.check(&new, &key.to_string()).await, Err(AuthError::UnknownKey));
    }
    assert!(
        started.elapsed() < KEY_REFRESH_TIMEOUT,
        "no check waits for a refresh: {:?}",
        started.elapsed()
    );
    assert_eq!(world.mock.lock().expect("the lock is not poisoned").request_count, request_count);
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_issuer_does_not_delay_tokens_with_cached_keys() {
    let known = Signer::ed25519(1);
    let other = Signer::ed25519(2);
    let world = ProviderFixture::new(&known).await;
    assert_eq!(world.check(&known, "1").await, Ok(()));
    world.configure(|answer| answer.delay = Duration::from_secs(60));
    let started = Instant::now();
    let (unknown, clerk) = tokio::join!(world.check(&other, "2"), async {
        let checked = world.check(&known, "1").await;
        (checked, started.elapsed())
    });
    assert_eq!((unknown, clerk.0), (Err(AuthError::UnknownKey), Ok(())));
    assert!(clerk.1 < KEY_REFRESH_TIMEOUT / 2, "{:?}", clerk.1);
    assert!(started.elapsed() < 2 * KEY_REFRESH_TIMEOUT, "{:?}", started.elapsed());
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_key_response_keeps_the_cached_keys() {
    let known = Signer::ed25519(1);
    let other = Signer::ed25519(2);
    let long = json!({ "keys": [other.public_jwk("2")], "x": "x".repeat(RESPONSE_BYTES_MAX) });
    for invalid_body in
        ["<html>", "{}", r#"{"keys":[]}"#, r#"{"keys":[{"kty":"oct"}]}"#, &long.to_string()]
    {
        let world = ProviderFixture::new(&known).await;
        assert_eq!(world.check(&known, "1").await, Ok(()));
        world.configure(|answer| answer.keys = invalid_body.to_owned());
        let excerpt = &invalid_body[..invalid_body.len().min(40)];
        assert_eq!(world.check(&other, "2").await, Err(AuthError::UnknownKey), "{excerpt}");
        assert_eq!(world.check(&known, "1").await, Ok(()), "{excerpt}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn callers_file_is_reloaded_unless_invalid() {
    let signer = Signer::ed25519(1);
    let world = ProviderFixture::new(&signer).await;
    assert_eq!(world.check(&signer, "1").await, Ok(()));
    let write = |text: String| {
        std::fs::write(world.folder.path().join("callers.toml"), text)
            .expect("write the callers file");
    };
    // Make the issuer unresponsive, to check that its cached keys survive a reload of the `callers`
    // file.
    world.configure(|answer| answer.delay = Duration::from_secs(60));
    write("trust_loopback = 7".to_owned());
    // A rejected file changes nothing that the test could wait for.
    tokio::time::sleep(FILE_RELOAD_INTERVAL * 3 / 2).await;
    assert!(!world.authenticator.trust_loopback());
    assert_eq!(world.check(&signer, "1").await, Ok(()), "the previous version stays in use");
    write(format!("trust_loopback = true\n{}", callers_toml(&world.issuer)));
    wait_until(async || world.authenticator.trust_loopback()).await;
    assert_eq!(world.check(&signer, "1").await, Ok(()), "the keys are still cached");
    write(format!("audience = 'four'\n{}", callers_toml(&world.issuer)));
    wait_until(async || world.check(&signer, "1").await.is_err()).await;
    assert_eq!(world.check(&signer, "1").await, Err(AuthError::WrongAudience));
}

#[tokio::test]
async fn removing_a_key_invalidates_its_tokens() {
    let old = Signer::ed25519(1);
    let new = Signer::ed25519(2);
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let file = folder.path().join("callers.toml");
    let keys = folder.path().join("keys.json");
    let write = |signer: &Signer, id| {
        let text = json!({ "keys": [signer.public_jwk(id)] }).to_string();
        std::fs::write(&keys, text).expect("write the key file");
    };
    write(&old, "1");
    let text = format!("[[issuer]]\nissuer = 'cupo://three'\nkeys = {:?}", keys.display());
    std::fs::write(&file, text).expect("write the callers file");
    let authenticator = Authenticator::open(&file, "three").expect("valid files");
    let mut claims = clerk_claims();
    claims["iss"] = "cupo://three".into();
    claims["sub"] = "desk:17".into();
    let token = old.sign_token(&header("EdDSA", "1"), &claims);
    assert!(authenticator.check(&token, None).await.is_ok());
    write(&new, "2");
    wait_until(async || authenticator.check(&token, None).await.is_err()).await;
    assert_eq!(authenticator.check(&token, None).await, Err(AuthError::UnknownKey));
}

#[tokio::test(flavor = "multi_thread")]
async fn remote_key_check_reports_unusable_issuers() {
    let world = ProviderFixture::new(&Signer::ed25519(1)).await;
    let check = |text: String| {
        let file = world.folder.path().join("checked.toml");
        std::fs::write(&file, text).expect("a writable directory");
        let authenticator = Authenticator::open(&file, "three").expect("a node would start");
        tokio::task::block_in_place(|| authenticator.check_remote_keys())
    };
    let fails = |text, expected: &str| {
        let problem = check(text).expect_err(expected);
        assert!(problem.en.contains(expected), "{problem:?}");
    };
    assert_eq!(check(callers_toml(&world.issuer)), Ok(()));
    fails(callers_toml(&format!("{}/", world.issuer)), "reports a different issuer name");
    fails(callers_toml(&world.issuer) + "algorithms = ['RS256']", "none of its keys");
    world.configure(|answer| answer.keys = "<html>".to_owned());
    fails(callers_toml(&world.issuer), "not a JWK set");
}
