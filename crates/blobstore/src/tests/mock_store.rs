//! An in-memory S3-compatible store with one bucket. Its listings return two names per page, and it
//! requires checksums, as a bucket with Object Lock does.

use super::mock_server::{self, Request, error, response};
use crate::{S3Bucket, S3Settings};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest, Md5};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use tempfile::NamedTempFile;

#[derive(Default)]
pub struct State {
    objects: BTreeMap<String, String>,
    /// The session token that requests must have.
    pub token: Option<String>,
    /// The responses to the next requests; `None` serves one normally.
    pub script: VecDeque<Option<String>>,
    /// The attributes of a listing's root element.
    pub root_attributes: &'static str,
    pub requests: u32,
}

/// A store with the bucket `sample` and the access key `id`, and a file with that key.
pub struct MockStore {
    url: String,
    state: Arc<Mutex<State>>,
    file: NamedTempFile,
}

impl MockStore {
    pub fn start() -> Self {
        let state = Arc::new(Mutex::new(State::default()));
        let shared = Arc::clone(&state);
        let url = mock_server::start(move |request| shared.lock().unwrap().respond(request));
        let store = Self { url, state, file: NamedTempFile::new().unwrap() };
        store.write_credentials("id:secret\n");
        store
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    pub fn write_credentials(&self, text: &str) {
        std::fs::write(self.file.path(), text).unwrap();
    }

    pub fn settings(&self) -> S3Settings<'_> {
        S3Settings {
            endpoint: &self.url,
            region: "mx",
            bucket: "sample",
            prefix: "cupo/pilot",
            credentials_source: "file",
            credentials: self.file.path(),
            credentials_url: "",
            role: "",
            authorities: None,
        }
    }

    pub fn bucket(&self) -> S3Bucket {
        S3Bucket::new(&self.settings()).unwrap()
    }
}

impl State {
    fn respond(&mut self, request: Request) -> String {
        let Request { method, path, query, headers, body } = request;
        self.requests += 1;
        if let Some(scripted) = self.script.pop_front().flatten() {
            return scripted;
        }
        if !query["X-Amz-Credential"].starts_with("id/") {
            return error(403, "InvalidAccessKeyId");
        }
        if query.get("X-Amz-Security-Token") != self.token.as_ref() {
            return error(400, "ExpiredToken");
        }
        let Some(key) = path.strip_prefix("/sample/") else { return error(404, "NoSuchBucket") };
        let has_checksum = query["X-Amz-SignedHeaders"] == "content-md5;host"
            && headers["content-md5"] == STANDARD.encode(Md5::digest(&body));
        match method.as_str() {
            "GET" if key.is_empty() => response(200, &self.list(&query)),
            "GET" | "HEAD" => match self.objects.get(key) {
                Some(object) => response(200, object),
                None => error(404, "NoSuchKey"),
            },
            "PUT" if !has_checksum => error(400, "InvalidRequest"),
            "PUT" => {
                self.objects.insert(key.to_owned(), body);
                response(200, "")
            }
            _ => {
                self.objects.remove(key);
                response(204, "")
            }
        }
    }

    fn list(&self, query: &BTreeMap<String, String>) -> String {
        let after = query.get("continuation-token").or(query.get("start-after"));
        let keys: Vec<&String> = self
            .objects
            .keys()
            .filter(|key| key.starts_with(&query["prefix"]) && Some(*key) > after)
            .take(3)
            .collect();
        let entry =
            |key| format!("<Contents><Key>{key}</Key><Generation>1</Generation></Contents>");
        let contents = String::from_iter(keys.iter().take(2).map(entry));
        let more = match keys[..] {
            [_, last, _] => format!("<NextContinuationToken>{last}</NextContinuationToken>"),
            _ => String::new(),
        };
        let root = format!("<?xml version='1.0'?><ListBucketResult{}>", self.root_attributes);
        format!("{root}{contents}{more}</ListBucketResult>")
    }
}
