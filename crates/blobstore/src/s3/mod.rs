//! A destination in an S3-compatible store.
//!
//! The client is `rusty-s3` with `ureq`. The `object_store` crate would add a second HTTP client,
//! and falls back to the instance metadata service when it has no key.

mod credentials;
mod http;
mod retry;

use crate::destination::Destination;
use crate::limits::{LISTING_BYTES_MAX, MESSAGE_BYTES_MAX, SIGNATURE_VALIDITY};
use crate::settings::{S3Settings, Setting, SettingError};
use auth::http_client::HttpClient;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use credentials::{CredentialsCache, TASK_PATH_VARIABLE};
use http::{Response, send};
use i18n::{Texts, t};
use md5::{Digest, Md5};
use retry::{Failure, with_retries};
use rusty_s3::actions::{ListObjectsV2, ListObjectsV2Response};
use rusty_s3::{Bucket, Credentials, S3Action, UrlStyle};
use std::fmt;
use std::time::Instant;
use ureq::Agent;
use ureq::http::{Request, StatusCode};

/// A folder in a bucket. Each request is retried if its failure may be temporary.
pub struct S3Bucket {
    agent: Agent,
    bucket: Bucket,
    credentials: CredentialsCache,
    /// The folder within the bucket. It is either empty or ends with a slash.
    prefix: String,
}

impl S3Bucket {
    /// Checks the settings. Connects to nothing.
    ///
    /// # Errors
    /// If a setting or a file is invalid.
    pub fn new(settings: &S3Settings<'_>) -> Result<Self, SettingError> {
        let invalid = |problem: Texts<String>| Setting::Endpoint.invalid(problem);
        let client = HttpClient::new(settings.authorities, settings.endpoint).map_err(invalid)?;
        let agent = client.agent(settings.endpoint).map_err(invalid)?.clone();
        let url = settings.endpoint.parse().map_err(|error| invalid(Texts::untranslated(error)))?;
        let name = settings.bucket.to_owned();
        let region = settings.region.to_owned();
        let bucket = Bucket::new(url, UrlStyle::Path, name, region)
            .map_err(|error| invalid(Texts::untranslated(error)))?;
        let separator = if settings.prefix.is_empty() { "" } else { "/" };
        let prefix = format!("{}{separator}", settings.prefix);
        let task_path = std::env::var(TASK_PATH_VARIABLE).ok();
        let credentials = CredentialsCache::new(settings, task_path.as_deref())?;
        Ok(Self { agent, bucket, credentials, prefix })
    }

    /// Calls `attempt`, which signs and sends a request, until its response is a success. A 404
    /// with the error code `absent_code` is returned too.
    fn request(
        &self,
        absent_code: Option<&str>,
        attempt: impl Fn(&Credentials) -> Result<Response, Failure>,
    ) -> Result<Response, Texts<String>> {
        let mut has_renewed = false;
        with_retries(|| {
            let credentials = self.credentials.get(Instant::now())?;
            let response = attempt(&credentials)?;
            let is_absent = response.status == StatusCode::NOT_FOUND
                && absent_code == Some(response.error_code());
            if response.status.is_success() || is_absent {
                return Ok(response);
            }
            let failure = response.failure();
            // An expired token gets a 400, and the response to a HEAD has no code to tell it by.
            let may_have_expired = matches!(response.status.as_u16(), 400 | 401 | 403);
            if may_have_expired && failure.retry_after.is_none() && !has_renewed {
                has_renewed = true;
                self.credentials.discard(&credentials);
                return Err(Failure::transient(failure.problem));
            }
            Err(failure)
        })
    }
}

/// Parses a page of a listing in any XML namespace. The parser accepts only Amazon's, and Google
/// Cloud Storage uses another.
fn parse_listing(body: &str) -> Option<ListObjectsV2Response> {
    let (_, root) = body.split_once("<ListBucketResult")?;
    let (_, content) = root.split_once('>')?;
    let root = r#"<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">"#;
    ListObjectsV2::parse_response(&format!("{root}{content}")).ok()
}

impl Destination for S3Bucket {
    fn put(&self, path: &str, bytes: &[u8]) -> Result<(), Texts<String>> {
        let key = format!("{}{path}", self.prefix);
        // Object Lock requires a checksum, and MD5 is the one that stores support most widely.
        let checksum = STANDARD.encode(Md5::digest(bytes));
        let response = self.request(None, |credentials| {
            let mut action = self.bucket.put_object(Some(credentials), &key);
            action.headers_mut().insert("content-md5", checksum.as_str());
            let url = action.sign(SIGNATURE_VALIDITY);
            let request = Request::put(url.as_str()).header("content-md5", checksum.as_str());
            send(&self.agent, request, bytes, bytes.len())
        });
        response.map(drop)
    }

    fn get(&self, path: &str, bytes_max: usize) -> Result<Option<Vec<u8>>, Texts<String>> {
        let key = format!("{}{path}", self.prefix);
        let response = self.request(Some("NoSuchKey"), |credentials| {
            let url = self.bucket.get_object(Some(credentials), &key).sign(SIGNATURE_VALIDITY);
            send(&self.agent, Request::get(url.as_str()), (), bytes_max)
        })?;
        Ok(response.status.is_success().then_some(response.body))
    }

    fn size(&self, path: &str) -> Result<Option<u64>, Texts<String>> {
        let key = format!("{}{path}", self.prefix);
        let response = self.request(Some(""), |credentials| {
            let url = self.bucket.head_object(Some(credentials), &key).sign(SIGNATURE_VALIDITY);
            send(&self.agent, Request::head(url.as_str()), (), MESSAGE_BYTES_MAX)
        })?;
        if !response.status.is_success() {
            return Ok(None);
        }
        let size = response.numeric_header("content-length");
        size.map(Some).ok_or_else(|| t!("backup-size-missing").into())
    }

    fn list(&self, folder: &str, after: &str, before: &str) -> Result<Vec<String>, Texts<String>> {
        let prefix = format!("{}{folder}/", self.prefix);
        let mut names = Vec::new();
        let mut token = None::<String>;
        loop {
            let response = self.request(None, |credentials| {
                let mut action = self.bucket.list_objects_v2(Some(credentials));
                action.with_prefix(prefix.as_str());
                match &token {
                    Some(token) => action.with_continuation_token(token.as_str()),
                    None if after.is_empty() => {}
                    None => action.with_start_after(format!("{prefix}{after}")),
                }
                let url = action.sign(SIGNATURE_VALIDITY);
                send(&self.agent, Request::get(url.as_str()), (), LISTING_BYTES_MAX)
            })?;
            let Some(page) = parse_listing(&String::from_utf8_lossy(&response.body)) else {
                return Err(t!("backup-listing-invalid").into());
            };
            for name in page.contents.iter().filter_map(|object| object.key.strip_prefix(&prefix)) {
                if name >= before {
                    return Ok(names);
                }
                // Callers delete what is listed, so do not rely on the store's `start-after`.
                if name > after {
                    names.push(name.to_owned());
                }
            }
            token = page.next_continuation_token;
            if token.is_none() {
                return Ok(names);
            }
        }
    }

    fn delete(&self, path: &str) -> Result<(), Texts<String>> {
        let key = format!("{}{path}", self.prefix);
        let response = self.request(Some("NoSuchKey"), |credentials| {
            let url = self.bucket.delete_object(Some(credentials), &key).sign(SIGNATURE_VALIDITY);
            send(&self.agent, Request::delete(url.as_str()), (), MESSAGE_BYTES_MAX)
        });
        response.map(drop)
    }

    /// An upload is a single request, which leaves nothing behind if it is interrupted.
    fn delete_unfinished(&self, _: u64) -> Result<(), Texts<String>> {
        Ok(())
    }
}

impl fmt::Display for S3Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "s3://{}/{}", self.bucket.name(), self.prefix.trim_end_matches('/'))
    }
}
