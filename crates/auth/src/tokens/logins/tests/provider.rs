//! Tests remote issuers that rotate keys, respond slowly or return invalid data. Each is a local
//! mock server.

use crate::limits::{ANSWER_BYTES_MAX, KEYS_PATIENCE};
use crate::testing::{Signer, clerk, header};
use crate::tokens::logins::*;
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
struct Answer {
    keys: String,
    after: Duration,
    asked: usize,
}

/// A local mock issuer, and an authenticator that trusts it.
struct World {
    issuer: String,
    answer: Arc<Mutex<Answer>>,
    logins: Logins,
    folder: TempDir,
}

async fn answer(State((issuer, answer)): State<(String, Arc<Mutex<Answer>>)>, uri: Uri) -> String {
    if uri.path().ends_with("/.well-known/openid-configuration") {
        return json!({ "issuer": issuer, "jwks_uri": format!("{issuer}/keys") }).to_string();
    }
    let now = {
        let mut answer = answer.lock().expect("the lock is not poisoned");
        answer.asked += 1;
        answer.clone()
    };
    tokio::time::sleep(now.after).await;
    now.keys
}

impl World {
    async fn new(signer: &Signer) -> Self {
        let listener =
            tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
        let address = listener.local_addr().expect("the listener is bound");
        let issuer = format!("http://{address}/realms/staff");
        let keys = json!({ "keys": [signer.published("1")] }).to_string();
        let said = Arc::new(Mutex::new(Answer { keys, ..Answer::default() }));
        let router = Router::new().fallback(answer).with_state((issuer.clone(), said.clone()));
        tokio::spawn(axum::serve(listener, router).into_future());
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let file = folder.path().join("callers.toml");
        std::fs::write(&file, callers(&issuer)).expect("write the callers file");
        let logins = Logins::open(&file, "three").expect("a valid file");
        Self { issuer, answer: said, logins, folder }
    }

    fn says(&self, change: impl FnOnce(&mut Answer)) {
        change(&mut self.answer.lock().expect("the lock is not poisoned"));
    }

    async fn check(&self, signer: &Signer, key: &str) -> Result<(), Unproven> {
        let mut claims = clerk();
        claims["iss"] = self.issuer.clone().into();
        let token = signer.token(&header("EdDSA", key), &claims);
        self.logins.check(&token, None).await.map(drop)
    }
}

fn callers(issuer: &str) -> String {
    format!(
        "[[issuer]]\nissuer = {issuer:?}\nclaims.role = 'realm_access.roles'\n\
         roles = {{ referencias = 'desk' }}\n"
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn rotated_keys_are_fetched_and_refreshes_are_throttled() {
    let (old, new) = (Signer::ed25519(1), Signer::ed25519(2));
    let world = World::new(&old).await;
    assert_eq!(world.check(&old, "1").await, Ok(()), "the first check waits for the keys");
    let both = json!({ "keys": [old.published("1"), new.published("2")] }).to_string();
    world.says(|answer| answer.keys = both);
    assert_eq!(world.check(&new, "2").await, Ok(()), "an unknown key triggers a refresh");
    assert_eq!(world.check(&old, "1").await, Ok(()));
    let (asked, began) =
        (world.answer.lock().expect("the lock is not poisoned").asked, Instant::now());
    for key in 3..30 {
        assert_eq!(world.check(&new, &key.to_string()).await, Err(Unproven::UnknownKey));
    }
    assert!(began.elapsed() < KEYS_PATIENCE, "no check waits for a refresh: {:?}", began.elapsed());
    assert_eq!(world.answer.lock().expect("the lock is not poisoned").asked, asked);
}

#[tokio::test(flavor = "multi_thread")]
async fn slow_issuer_does_not_delay_tokens_with_cached_keys() {
    let (known, other) = (Signer::ed25519(1), Signer::ed25519(2));
    let world = World::new(&known).await;
    assert_eq!(world.check(&known, "1").await, Ok(()));
    world.says(|answer| answer.after = Duration::from_secs(60));
    let began = Instant::now();
    let (stranger, clerk) = tokio::join!(world.check(&other, "2"), async {
        let checked = world.check(&known, "1").await;
        (checked, began.elapsed())
    });
    assert_eq!((stranger, clerk.0), (Err(Unproven::UnknownKey), Ok(())));
    assert!(clerk.1 < KEYS_PATIENCE / 2, "{:?}", clerk.1);
    assert!(began.elapsed() < 2 * KEYS_PATIENCE, "{:?}", began.elapsed());
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_key_response_keeps_the_cached_keys() {
    let (known, other) = (Signer::ed25519(1), Signer::ed25519(2));
    let long = json!({ "keys": [other.published("2")], "x": "x".repeat(ANSWER_BYTES_MAX) });
    for nonsense in
        ["<html>", "{}", r#"{"keys":[]}"#, r#"{"keys":[{"kty":"oct"}]}"#, &long.to_string()]
    {
        let world = World::new(&known).await;
        assert_eq!(world.check(&known, "1").await, Ok(()));
        world.says(|answer| answer.keys = nonsense.to_owned());
        let shown = &nonsense[..nonsense.len().min(40)];
        assert_eq!(world.check(&other, "2").await, Err(Unproven::UnknownKey), "{shown}");
        assert_eq!(world.check(&known, "1").await, Ok(()), "{shown}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn callers_file_is_reloaded_unless_invalid() {
    let signer = Signer::ed25519(1);
    let world = World::new(&signer).await;
    assert_eq!(world.check(&signer, "1").await, Ok(()));
    let write = |text: String| {
        std::fs::write(world.folder.path().join("callers.toml"), text)
            .expect("write the callers file");
        tokio::time::sleep(FILE_INTERVAL * 3 / 2)
    };
    // Cached keys survive a reload, because the issuer may be down.
    world.says(|answer| answer.after = Duration::from_secs(60));
    write("trust_loopback = 7".to_owned()).await;
    assert!(!world.logins.trust_loopback());
    assert_eq!(world.check(&signer, "1").await, Ok(()), "the previous version stays in use");
    write(format!("trust_loopback = true\n{}", callers(&world.issuer))).await;
    assert!(world.logins.trust_loopback());
    assert_eq!(world.check(&signer, "1").await, Ok(()), "the keys are still cached");
    write(format!("audience = 'four'\n{}", callers(&world.issuer))).await;
    assert_eq!(world.check(&signer, "1").await, Err(Unproven::OtherAudience));
}

#[tokio::test]
async fn removing_a_key_invalidates_its_tokens() {
    let (old, new) = (Signer::ed25519(1), Signer::ed25519(2));
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let (file, keys) = (folder.path().join("callers.toml"), folder.path().join("keys.json"));
    let write = |signer: &Signer, id| {
        let text = json!({ "keys": [signer.published(id)] }).to_string();
        std::fs::write(&keys, text).expect("write the key file");
    };
    write(&old, "1");
    let text = format!("[[issuer]]\nissuer = 'cupo://three'\nkeys = {:?}", keys.display());
    std::fs::write(&file, text).expect("write the callers file");
    let logins = Logins::open(&file, "three").expect("valid files");
    let mut claims = clerk();
    claims["iss"] = "cupo://three".into();
    claims["sub"] = "desk:17".into();
    let token = old.token(&header("EdDSA", "1"), &claims);
    assert!(logins.check(&token, None).await.is_ok());
    write(&new, "2");
    tokio::time::sleep(FILE_INTERVAL * 3 / 2).await;
    assert_eq!(logins.check(&token, None).await, Err(Unproven::UnknownKey));
}

#[tokio::test(flavor = "multi_thread")]
async fn remote_key_check_reports_unusable_issuers() {
    let world = World::new(&Signer::ed25519(1)).await;
    let check = |text: String| {
        let file = world.folder.path().join("checked.toml");
        std::fs::write(&file, text).expect("a writable directory");
        let logins = Logins::open(&file, "three").expect("a node would start");
        tokio::task::block_in_place(|| logins.check_remote_keys())
    };
    let fails = |text, expected: &str| {
        let problem = check(text).expect_err(expected);
        assert!(problem.en.contains(expected), "{problem:?}");
    };
    assert_eq!(check(callers(&world.issuer)), Ok(()));
    fails(callers(&format!("{}/", world.issuer)), "reports a different issuer name");
    fails(callers(&world.issuer) + "algorithms = ['RS256']", "none of its keys");
    world.says(|answer| answer.keys = "<html>".to_owned());
    fails(callers(&world.issuer), "not a JWK set");
}
