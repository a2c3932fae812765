//! Loads an access key from a file or from a service that issues temporary ones, and renews it.

use super::http::{send, xml_element};
use super::retry::Failure;
use crate::limits::{CREDENTIALS_REFRESH_INTERVAL, MESSAGE_BYTES_MAX};
use crate::settings::{S3Settings, Setting, SettingError, read_secret};
use auth::http_client::HttpClient;
use i18n::{Texts, t};
use rusty_s3::Credentials;
use serde::Deserialize;
use std::fs::File;
use std::io::Read;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Instant;
use ureq::http::request::Builder;
use ureq::http::{Request, Uri};
use ureq::{Agent, AsSendBody};
use zeroize::Zeroizing;

/// The variable in which ECS gives a task the path of its credentials.
pub(super) const TASK_PATH_VARIABLE: &str = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";

/// The current access key of a bucket.
pub(super) struct CredentialsCache {
    source: Source,
    /// The key, and the time of the last attempt to load one.
    cached: Mutex<Option<(Credentials, Instant)>>,
}

impl CredentialsCache {
    /// Checks the settings. Connects to nothing.
    pub fn new(settings: &S3Settings<'_>, task_path: Option<&str>) -> Result<Self, SettingError> {
        Ok(Self { source: Source::new(settings, task_path)?, cached: Mutex::default() })
    }

    /// Returns the key to use at `now`. If it cannot be renewed, the old one stays in use until the
    /// store rejects it.
    pub fn get(&self, now: Instant) -> Result<Credentials, Failure> {
        let mut cached = self.cached.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((credentials, loaded)) = &*cached
            && now.duration_since(*loaded) < CREDENTIALS_REFRESH_INTERVAL
        {
            return Ok(credentials.clone());
        }
        let credentials = match (self.source.load(), cached.take()) {
            (Ok(new), _) => new,
            (Err(failure), Some((old, _))) => {
                let error = failure.problem.en;
                tracing::warn!(%error, "object store: failed to renew the credentials");
                old
            }
            (Err(Failure { problem, retry_after }), None) => {
                let problem = t!("backup-credentials-unavailable", problem);
                return Err(Failure { problem, retry_after });
            }
        };
        *cached = Some((credentials.clone(), now));
        Ok(credentials)
    }

    /// Discards a key that the store rejected, unless another thread has already replaced it.
    pub fn discard(&self, rejected: &Credentials) {
        let mut cached = self.cached.lock().unwrap_or_else(PoisonError::into_inner);
        cached.take_if(|(credentials, _)| *credentials == *rejected);
    }
}

enum Source {
    File(PathBuf),
    /// The `AssumeRoleWithWebIdentity` call of a security token service (STS).
    WebIdentity {
        issuer: Issuer,
        token_file: PathBuf,
        role: String,
    },
    /// The credentials endpoint of a container platform.
    Container {
        issuer: Issuer,
        token_file: Option<PathBuf>,
    },
    /// Version 2 of the EC2 instance metadata service.
    Instance(Issuer),
}

impl Source {
    fn new(settings: &S3Settings<'_>, task_path: Option<&str>) -> Result<Self, SettingError> {
        let source = settings.credentials_source;
        let required = |setting: Setting| setting.invalid(t!("backup-credentials-missing", source));
        let file =
            Some(settings.credentials.to_owned()).filter(|file| !file.as_os_str().is_empty());
        let issuer = |allow_link_local: bool| match settings.credentials_url {
            "" => Err(required(Setting::CredentialsUrl)),
            url => Issuer::new(url, settings.authorities, allow_link_local)
                .map_err(|problem| Setting::CredentialsUrl.invalid(problem)),
        };
        match source {
            "file" if !settings.credentials_url.is_empty() => {
                Err(Setting::CredentialsUrl.invalid(t!("backup-source-has-no-url")))
            }
            "file" => {
                let file = file.ok_or_else(|| required(Setting::Credentials))?;
                read_key(&file).map_err(|problem| Setting::Credentials.invalid(problem))?;
                Ok(Self::File(file))
            }
            "web-identity" if settings.role.is_empty() => Err(required(Setting::Role)),
            "web-identity" => Ok(Self::WebIdentity {
                issuer: issuer(false)?,
                token_file: file.ok_or_else(|| required(Setting::Credentials))?,
                role: settings.role.to_owned(),
            }),
            "container" => Ok(Self::Container {
                issuer: issuer(true)?.with_task_path(task_path)?,
                token_file: file,
            }),
            "instance" => Ok(Self::Instance(issuer(true)?)),
            _ => Err(Setting::CredentialsSource.invalid(t!("backup-source-unknown", source))),
        }
    }

    fn load(&self) -> Result<Credentials, Failure> {
        let credentials = match self {
            Self::File(file) => return read_key(file).map_err(Failure::permanent),
            Self::WebIdentity { issuer, token_file, role } => {
                parse_xml(&issuer.assume_role(role, &read_token(token_file)?)?)
            }
            Self::Container { issuer, token_file } => {
                let mut request = Request::get(issuer.url.as_str());
                if let Some(file) = token_file {
                    request = request.header("authorization", read_token(file)?.as_str());
                }
                parse_json(&issuer.call(request, ())?)
            }
            Self::Instance(issuer) => parse_json(&issuer.instance_key()?),
        };
        credentials.ok_or_else(|| Failure::permanent(t!("backup-credentials-not-issued").into()))
    }
}

/// A service that issues temporary keys.
struct Issuer {
    agent: Agent,
    url: String,
}

impl Issuer {
    /// Checks the URL. A platform's own service has no TLS, but its link-local address is never
    /// routed, so it is safe as long as no proxy is used.
    fn new(
        url: &str,
        authorities: Option<&Path>,
        allow_link_local: bool,
    ) -> Result<Self, Texts<String>> {
        let uri = url.parse::<Uri>().map_err(Texts::untranslated)?;
        let address = uri.host().and_then(|host| host.parse::<Ipv4Addr>().ok());
        let is_link_local = address.is_some_and(|address| address.is_link_local());
        let agent = if allow_link_local && is_link_local && uri.scheme_str() == Some("http") {
            let config = Agent::config_builder().proxy(None).max_redirects(0);
            config.http_status_as_error(false).build().new_agent()
        } else {
            HttpClient::new(authorities, url)?.agent(url)?.clone()
        };
        Ok(Self { agent, url: url.to_owned() })
    }

    /// Completes a URL that has no path. An ECS task's path is unknown until the task starts.
    fn with_task_path(mut self, task_path: Option<&str>) -> Result<Self, SettingError> {
        let has_path = self.url.split_once("://").is_some_and(|(_, rest)| rest.contains('/'));
        let Some(path) = task_path.filter(|_| !has_path) else { return Ok(self) };

        // Without its slash, the path would extend the host or the port.
        if !path.starts_with('/') {
            let problem = t!("backup-task-path-invalid", variable = TASK_PATH_VARIABLE);
            return Err(Setting::CredentialsUrl.invalid(problem));
        }
        self.url.push_str(path);
        Ok(self)
    }

    fn call(&self, request: Builder, body: impl AsSendBody) -> Result<Zeroizing<String>, Failure> {
        let response = send(&self.agent, request, body, MESSAGE_BYTES_MAX)?;
        if !response.status.is_success() {
            return Err(response.failure());
        }
        Ok(Zeroizing::new(String::from_utf8(response.body).unwrap_or_default()))
    }

    fn assume_role(&self, role: &str, token: &str) -> Result<Zeroizing<String>, Failure> {
        let form = form_urlencoded::Serializer::new(String::new())
            .append_pair("Action", "AssumeRoleWithWebIdentity")
            .append_pair("Version", "2011-06-15")
            .append_pair("RoleArn", role)
            .append_pair("RoleSessionName", "cupo")
            .append_pair("WebIdentityToken", token)
            .finish();
        let request = Request::post(self.url.as_str());
        self.call(request.header("content-type", "application/x-www-form-urlencoded"), form)
    }

    fn instance_key(&self) -> Result<Zeroizing<String>, Failure> {
        let base = self.url.trim_end_matches('/');
        let request = Request::put(format!("{base}/latest/api/token"));
        let session =
            self.call(request.header("x-aws-ec2-metadata-token-ttl-seconds", "60"), "")?;
        let get = |role: &str| {
            let url = format!("{base}/latest/meta-data/iam/security-credentials/{role}");
            self.call(Request::get(url).header("x-aws-ec2-metadata-token", session.trim()), ())
        };
        let role = get("")?;
        get(role.trim())
    }
}

/// Reads a token. Its permissions are not checked, because the platform that rotates it sets them.
fn read_token(file: &Path) -> Result<Zeroizing<String>, Failure> {
    let mut text = Zeroizing::new(String::new());
    let read = File::open(file)
        .and_then(|handle| handle.take(MESSAGE_BYTES_MAX as u64).read_to_string(&mut text));
    read.map_err(|error| {
        Failure::permanent(i18n::io_error(&error).map(|text| format!("{}: {text}", file.display())))
    })?;
    Ok(Zeroizing::new(text.trim().to_owned()))
}

fn read_key(file: &Path) -> Result<Credentials, Texts<String>> {
    let text = read_secret(file)?;
    let credentials = if text.starts_with('{') {
        parse_json(&text)
    } else {
        text.split_once(':').and_then(|(id, secret)| validate(id, secret, None))
    };
    credentials.ok_or_else(|| t!("backup-credentials-invalid", file = file.display()))
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct JsonKey {
    access_key_id: String,
    secret_access_key: String,
    #[serde(alias = "Token")]
    session_token: Option<String>,
}

fn parse_json(text: &str) -> Option<Credentials> {
    let key: JsonKey = serde_json::from_str(text).ok()?;
    let secret = Zeroizing::new(key.secret_access_key);
    validate(&key.access_key_id, &secret, key.session_token.as_deref())
}

fn parse_xml(text: &str) -> Option<Credentials> {
    let token = xml_element(text, "SessionToken")?;
    validate(xml_element(text, "AccessKeyId")?, xml_element(text, "SecretAccessKey")?, Some(token))
}

fn validate(id: &str, secret: &str, token: Option<&str>) -> Option<Credentials> {
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|b| b.is_ascii_graphic());
    (is_word(id) && is_word(secret)).then(|| match token {
        Some(token) => Credentials::new_with_token(id, secret, token),
        None => Credentials::new(id, secret),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::mock_server::{self, response};
    use crate::tests::mock_store::MockStore;

    #[test]
    fn task_path_completes_only_a_url_without_a_path() {
        let store = MockStore::start();
        let origin = mock_server::start(|request| {
            let path = request.path;
            response(200, &format!(r#"{{"AccessKeyId": "{path}", "SecretAccessKey": "s"}}"#))
        });

        for (path, task_path, expected) in [
            ("", Some("/v2/credentials/7"), Ok("/v2/credentials/7")),
            ("/own", Some("/v2/credentials/7"), Ok("/own")),
            ("", None, Ok("/")),
            ("", Some("?task=7"), Err(Setting::CredentialsUrl)),
        ] {
            let settings = S3Settings {
                credentials_source: "container",
                credentials_url: &format!("{origin}{path}"),
                credentials: Path::new(""),
                ..store.settings()
            };
            let source = Source::new(&settings, task_path).map_err(|error| error.setting);
            let requested = source.map(|source| source.load().ok().unwrap().key().to_owned());
            assert_eq!(requested, expected.map(str::to_owned));
        }
    }

    #[test]
    fn key_is_renewed_on_time_and_outlives_a_failed_renewal() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let source = Source::File(file.path().to_owned());
        let cache = CredentialsCache { source, cached: Mutex::default() };
        let start = Instant::now();
        for (intervals, text, expected) in
            [(0, "a:s", "a"), (0, "b:s", "a"), (1, "b:s", "b"), (2, "", "b"), (3, "c:s", "c")]
        {
            std::fs::write(file.path(), text).unwrap();
            let credentials = cache.get(start + CREDENTIALS_REFRESH_INTERVAL * intervals).ok();
            assert_eq!(credentials.as_ref().map(Credentials::key), Some(expected));
        }
    }
}
