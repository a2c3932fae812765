//! Tests of sign-in and contexts, against a local mock provider and mock cluster.

use super::{cupo, text};
use auth::{BuiltInIssuer, TokenClaims, UnverifiedClaims};
use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use ledger::model::{Author, Role};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use std::collections::HashMap;
use std::future::IntoFuture;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Output;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::runtime::Runtime;

/// The requests that a mock server recorded: the forms posted to the identity provider, or the
/// token of each call to the cluster.
type Recorded<T> = Arc<Mutex<Vec<T>>>;
type Fields = HashMap<String, String>;

struct Fixture {
    _runtime: Runtime,
    home: TempDir,
    provider: String,
    forms: Recorded<Fields>,
    cluster: String,
    tokens: Recorded<Option<String>>,
}

fn token(seconds: u64) -> String {
    let issuer = BuiltInIssuer::generate("three").expect("the system RNG works");
    let login = TokenClaims {
        author: Author { principal: 17, role: Role::Desk },
        facility: None,
        institution: None,
        person: None,
        verified: true,
        lifetime: Duration::from_secs(seconds),
        bound_to: None,
    };
    issuer.issue(&login).expect("the token is issued")
}

/// A mock identity provider. It approves the device code on the second poll and issues a
/// short-lived token, which a renewal replaces with a long-lived one. It requires PKCE, as Keycloak
/// can be set to do. It rejects the client `blocked` at sign-in and the client `expired` at
/// renewal.
async fn mock_provider(
    State((provider, forms)): State<(String, Recorded<Fields>)>,
    uri: Uri,
    form: String,
) -> (StatusCode, String) {
    let fields = form.split('&').filter_map(|field| field.split_once('='));
    let form: Fields = fields.map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
    let mut forms = forms.lock().expect("the lock is not poisoned");
    let is_first =
        forms.iter().all(|earlier_form| earlier_form.get("device_code") != form.get("device_code"));
    let renews = form.get("grant_type").is_some_and(|kind| kind == "refresh_token");
    let error = rejection(uri.path(), &form, &forms);
    if !form.is_empty() {
        forms.push(form);
    }
    if let Some((error, description)) = error {
        let body = json!({ "error": error, "error_description": description });
        return (StatusCode::BAD_REQUEST, body.to_string());
    }
    let mut status = StatusCode::OK;
    let response = match uri.path() {
        "/device" => json!({
            "device_code": "secret-device-code",
            "user_code": "WDJB-MJHT",
            "verification_uri": format!("{provider}/device"),
            "expires_in": 60,
            "interval": 1,
        }),
        "/token" if renews => json!({ "access_token": token(3_600) }),
        "/token" if is_first => {
            status = StatusCode::BAD_REQUEST;
            json!({ "error": "authorization_pending" })
        }
        "/token" => json!({ "access_token": token(30), "refresh_token": "secret-refresh-token" }),
        _ => json!({
            "issuer": provider,
            "token_endpoint": format!("{provider}/token"),
            "device_authorization_endpoint": format!("{provider}/device"),
            "revocation_endpoint": format!("{provider}/revoke"),
        }),
    };
    (status, response.to_string())
}

/// The `error` and `error_description` with which the provider rejects a form, if it does.
fn rejection(
    path: &str,
    form: &Fields,
    earlier: &[Fields],
) -> Option<(&'static str, &'static str)> {
    let field = |name: &str| form.get(name).map_or("", String::as_str);
    let challenge = earlier.iter().rev().find_map(|form| form.get("code_challenge"));
    let computed = BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(field("code_verifier")));
    if path == "/device" && field("code_challenge_method") != "S256" {
        Some(("invalid_request", "Missing parameter: code_challenge_method"))
    } else if form.contains_key("device_code") && challenge != Some(&computed) {
        Some(("invalid_grant", "PKCE verification failed"))
    } else if path == "/token" && field("client_id") == "blocked" {
        Some(("access_denied", "No role is assigned.\r\nTrace ID: 7"))
    } else if form.contains_key("refresh_token") && field("client_id") == "expired" {
        Some(("invalid_grant", "Session not active"))
    } else {
        None
    }
}

/// A mock cluster that rejects every call and records its bearer token.
async fn mock_cluster(
    State(tokens): State<Recorded<Option<String>>>,
    headers: HeaderMap,
) -> StatusCode {
    let bearer = headers
        .get("authorization")
        .and_then(|value| value.to_str().ok())
        .and_then(|bearer| bearer.strip_prefix("Bearer "))
        .map(str::to_owned);
    tokens.lock().expect("the lock is not poisoned").push(bearer);
    StatusCode::FORBIDDEN
}

impl Fixture {
    fn new() -> Self {
        let runtime = Runtime::new().expect("the runtime starts");
        let forms = Recorded::default();
        let tokens = Recorded::default();
        let bind = || runtime.block_on(TcpListener::bind("127.0.0.1:0")).expect("a port is free");
        let one = bind();
        let other = bind();
        let at = |listener: &TcpListener| {
            listener.local_addr().expect("the listener is bound").to_string()
        };
        let provider = format!("http://{}", at(&one));
        let cluster = at(&other);
        let router = Router::new()
            .fallback(mock_provider)
            .with_state((provider.clone(), Arc::clone(&forms)));
        runtime.spawn(axum::serve(one, router).into_future());
        let router = Router::new().fallback(mock_cluster).with_state(Arc::clone(&tokens));
        runtime.spawn(axum::serve(other, router).into_future());
        let home = tempfile::tempdir().expect("a temporary directory is created");
        Self { _runtime: runtime, home, provider, forms, cluster, tokens }
    }

    fn run(&self, command_line: &str, input: &str) -> Output {
        let mut command = cupo();
        command
            .env("XDG_CONFIG_HOME", self.home.path())
            .args(command_line.split(' '))
            .write_stdin(input);
        command.output().expect("the binary runs")
    }

    #[track_caller]
    fn run_json(&self, command_line: &str, input: &str) -> Value {
        let output = self.run(&format!("{command_line} -o json"), input);
        assert!(output.status.success(), "{command_line}: {}", text(&output.stderr));
        serde_json::from_slice(&output.stdout).unwrap_or_default()
    }

    /// Runs a command and returns the token that it sent to the cluster.
    fn token_sent_by(&self, command_line: &str) -> Option<String> {
        self.tokens.lock().expect("the lock is not poisoned").clear();
        assert!(
            !self.run(command_line, "").status.success(),
            "the mock cluster rejects every call"
        );
        let tokens = self.tokens.lock().expect("the lock is not poisoned");
        tokens
            .first()
            .unwrap_or_else(|| panic!("{command_line}: the cluster was not called"))
            .clone()
    }

    fn contexts(&self) -> std::path::PathBuf {
        self.home.path().join("cupo/contexts.toml")
    }
}

fn mode(file: &Path) -> u32 {
    std::fs::metadata(file).expect("the file exists").permissions().mode() & 0o777
}

#[test]
fn device_code_login_persists_and_is_renewed() {
    let fixture = Fixture::new();
    let command_line = format!(
        "--lang en --context ward --cluster {} --at-facility ocimb000011 login --issuer {}",
        fixture.cluster, fixture.provider
    );
    let output = fixture.run(&command_line, "");
    let printed = text(&output.stdout);
    let stderr = text(&output.stderr);
    assert!(output.status.success(), "{stderr}");
    assert!(stderr.contains(&format!("open {}/device", fixture.provider)), "{stderr}");
    assert!(stderr.contains("WDJB-MJHT"), "{stderr}");
    for secret in ["eyJ", "secret-"] {
        assert!(!format!("{printed}{stderr}").contains(secret), "{printed}{stderr}");
    }
    assert_eq!(mode(&fixture.contexts()), 0o600);
    assert_eq!(mode(fixture.contexts().parent().expect("a folder")), 0o700);

    let saved = fixture.run_json("context show", "");
    assert_eq!(saved["name"], "ward");
    assert_eq!((&saved["author"], &saved["subject"]), (&json!("desk:17"), &json!("desk:17")));
    assert_eq!(saved["facility"], "OCIMB000011");

    // The provider's token expires within a minute, so the next command renews it.
    let token = fixture.token_sent_by("facility list").expect("a token is sent to the cluster");
    let until = UnverifiedClaims::read(&token)
        .and_then(|claims| claims.expires_at())
        .expect("the token has an expiry");
    assert!(until > output::tables::now().seconds() + 3_000);
    let forms = fixture.forms.lock().expect("the lock is not poisoned").clone();
    let last = forms.last().expect("the provider was called");
    assert_eq!(last["refresh_token"], "secret-refresh-token");
    assert!(forms.iter().all(|form| form["client_id"] == "cupo"));
    assert_eq!(fixture.token_sent_by("facility list"), Some(token), "the token is reused");
    assert_eq!(fixture.forms.lock().expect("the lock is not poisoned").len(), forms.len());

    fixture.run_json("logout", "");
    let forms = fixture.forms.lock().expect("the lock is not poisoned").clone();
    let last = forms.last().expect("the provider was called");
    assert_eq!(last["token"], "secret-refresh-token", "the token is revoked at the provider");
    assert_eq!(fixture.token_sent_by("facility list"), None);
}

#[test]
fn provider_errors_are_shown_at_sign_in_and_renewal() {
    let fixture = Fixture::new();
    let login =
        format!("--cluster {} login --issuer {} --client", fixture.cluster, fixture.provider);
    let output = fixture.run(&format!("{login} blocked"), "");
    let printed = text(&output.stderr);
    assert!(!output.status.success(), "{printed}");
    assert!(printed.contains("access_denied: No role is assigned. Trace ID: 7"), "{printed}");

    fixture.run_json(&format!("{login} expired"), "");
    let printed = text(&fixture.run("facility list", "").stderr);
    assert!(printed.contains("invalid_grant: Session not active"), "{printed}");
}

#[test]
fn config_check_loads_every_file_and_contacts_providers() {
    let fixture = Fixture::new();
    let write = |name: &str, text: &str| {
        let file = fixture.home.path().join(name);
        std::fs::write(&file, text).expect("a writable directory");
        file.display().to_string()
    };
    write("cluster.toml", "name = 'three'");
    let check = |setting: &str, content: &str, flags: &str| {
        let node = format!("node = 1\ndata = 'unused'\n{setting} = {:?}", write("named", content));
        let command_line =
            format!("--lang en config check{flags} --config {}", write("node.toml", &node));
        let output = fixture.run(&command_line, "");
        (output.status.code(), text(&output.stderr))
    };
    let issuer = format!("[[issuer]]\nissuer = '{}'", fixture.provider);
    let provider =
        format!("[[provider]]\nname = 'A'\nclient = 'a'\nissuer = '{}'", fixture.provider);
    for (setting, content, expected, offline) in [
        ("callers", &*issuer, "jwks_uri", 0),
        ("pages", &provider, "authorization_endpoint", 0),
        ("identity_keys", "nothing", "IDENTITY_KEYS", 2),
        ("signing_key", "nothing", "SIGNING_KEY", 2),
        ("measured_ways", "nothing", "MEASURED_WAYS", 2),
    ] {
        let (code, printed) = check(setting, content, "");
        assert!(code == Some(2) && printed.contains(expected), "{setting}: {printed}");
        assert_eq!(check(setting, content, " --offline").0, Some(offline), "{setting}");
    }
}

#[test]
fn token_is_sent_only_to_its_own_cluster() {
    let fixture = Fixture::new();
    let other = Fixture::new();
    let issued = token(3_600);
    let saved =
        fixture.run_json(&format!("--cluster {} login --token -", fixture.cluster), &issued);
    assert_eq!((&saved["name"], &saved["issuer"]), (&json!("default"), &json!("cupo://three")));
    assert_eq!(fixture.token_sent_by("facility list"), Some(issued.clone()));
    let elsewhere = format!("--cluster {} facility list", other.cluster);
    fixture.run(&elsewhere, "");
    assert_eq!(
        *other
            .tokens
            .lock()
            .expect("the lock is not poisoned")
            .first()
            .expect("the cluster was called"),
        None
    );

    fixture.run_json("logout", "");
    assert_eq!(fixture.token_sent_by("facility list"), None);
    assert_eq!(
        fixture.run_json("context show", "")["cluster"],
        json!(fixture.cluster),
        "the other options are kept"
    );
    for invalid in ["", "eyJ", "a.b.c"] {
        let output = fixture.run("login --token -", invalid);
        assert_eq!(output.status.code(), Some(2), "{invalid}");
    }
}

#[test]
fn contexts_can_be_created_switched_and_removed() {
    let fixture = Fixture::new();
    fixture
        .run_json(&format!("--cluster {} --author desk:17 context use desk", fixture.cluster), "");
    fixture.run_json("--on-behalf-of ims --author operator:1 context use office", "");
    let all = fixture.run_json("context list", "");
    let names: Vec<&Value> =
        all.as_array().expect("a list").iter().map(|one| &one["name"]).collect();
    assert_eq!(names, ["desk", "office"]);
    assert_eq!(all[1]["current"], true);
    assert_eq!(all[1]["on_behalf_of"], "IMS");
    assert_eq!(fixture.run_json("context use desk", "")["author"], "desk:17");
    assert_eq!(fixture.run_json("--context office context show", "")["author"], "operator:1");
    for missing in ["context use nobody", "--context nobody facility list", "context remove nobody"]
    {
        let output = fixture.run(missing, "");
        assert_eq!(output.status.code(), Some(3), "{missing}");
        assert!(text(&output.stderr).contains("desk, office"), "{missing}");
    }
    fixture.run_json("context remove desk", "");
    assert_eq!(fixture.run_json("context list", "").as_array().map(Vec::len), Some(1));

    let open = std::fs::Permissions::from_mode(0o644);
    std::fs::set_permissions(fixture.contexts(), open).expect("the permissions can be set");
    let output = fixture.run("--lang en context list", "");
    assert!(text(&output.stderr).contains("chmod 600"), "{}", text(&output.stderr));
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn built_in_issuer_issues_tokens() {
    let fixture = Fixture::new();
    let at = |name: &str| fixture.home.path().join(name).display().to_string();
    let keys = at("keys");
    let key_text = || std::fs::read_to_string(at("keys")).expect("the key file exists");
    let run = |command_line: &str, input: &str| {
        let output = fixture.run(command_line, input);
        assert!(output.status.success(), "{command_line}: {}", text(&output.stderr));
        text(&output.stdout)
    };
    assert_eq!(run(&format!("token keys new three --to {keys}"), ""), "cupo://three\n");
    assert_eq!(mode(Path::new(&keys)), 0o600);
    let count = |published: String| {
        assert!(!published.contains("secret") && !published.contains("\"d\""), "{published}");
        let published: Value = serde_json::from_str(&published).expect("it is JSON");
        published["keys"].as_array().map(Vec::len)
    };
    assert_eq!(count(run(&format!("token keys publish {keys}"), "")), Some(1));
    run(&format!("token keys rotate {keys}"), "");
    assert_eq!(count(run(&format!("token keys publish {keys}"), "")), Some(2));
    assert_eq!(key_text().matches("secret").count(), 2);

    let issue = format!("token issue --keys {keys} --for desk:17 --facility OCIMB000011");
    let token = run(&issue, "");
    let printed: Value =
        serde_json::from_str(&run("token show - -o json", &token)).expect("it is JSON");
    let claim_value = |claim: &str| {
        let all = printed.as_array().expect("a list").iter();
        all.filter(|row| row["claim"] == claim).map(|row| row["value"].clone()).next()
    };
    assert_eq!(claim_value("sub"), Some(json!("desk:17")));
    assert_eq!(claim_value("facility"), Some(json!("OCIMB000011")));
    assert!(
        claim_value("exp")
            .is_some_and(|until| until.as_str().is_some_and(|text| text.contains('T')))
    );
    let signature = token.trim().rsplit('.').next().expect("the token has a signature");
    assert!(!printed.to_string().contains(signature));

    let certificates = at("certificates");
    run(&format!("certificate authority three --in {certificates}"), "");
    run(&format!("certificate facility OCIMB000011 --in {certificates}"), "");
    let bound = format!("{issue} --bound-to {certificates}/facility-OCIMB000011.pem");
    let claims = UnverifiedClaims::read(run(&bound, "").trim()).expect("it is a token");
    let thumbprint = claims.claims["cnf"]["x5t#S256"].as_str().map(str::len);
    assert_eq!(thumbprint, Some(43), "the base64 of 32 bytes");

    let output = fixture.run(&format!("{issue} --bound-to {keys}"), "");
    let stderr = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{stderr}");
    let secrets = key_text();
    let mut secrets = secrets.lines().filter_map(|line| line.strip_prefix("secret = "));
    assert!(output.stdout.is_empty() && secrets.all(|secret| !stderr.contains(secret)), "{stderr}");
}
