//! One request's context, and its in-process calls to the services.

use crate::error::{Error, Result};
use crate::file_cache::FileCache;
use crate::ids;
use crate::parameters::Parameters;
use crate::terminology::{CLUES_SYSTEM, reference_text, token_code};
use api::names::{Name, NameField};
use api::v1::consistency::Want;
use api::{Caller, RawCall, RawReply, v1};
use futures::future::BoxFuture;
use http::{Extensions, HeaderMap, HeaderValue, header};
use i18n::{Language, Texts};
use ledger::model::Moment;
use serde_json::Value;
use std::sync::{Arc, Mutex, PoisonError};
use tonic::Status;
use tonic::metadata::MetadataMap;
use tonic::service::Routes;
use uuid::Uuid;

/// The headers that give the client's address, for its rate limit.
const ADDRESS_HEADERS: [&str; 2] = ["x-forwarded-for", "forwarded"];

/// The other headers that are passed on to the services, besides those that start with `x-cupo-`.
const CALL_HEADERS: [&str; 4] = ["authorization", "dpop", "grpc-timeout", "x-request-id"];

/// A function that returns the request ID for an idempotency key.
pub type KeyResolver =
    Arc<dyn Fn(Vec<u8>) -> BoxFuture<'static, std::result::Result<Uuid, Status>> + Send + Sync>;

/// What the gateway provides for one request.
#[derive(Clone)]
pub struct Backend {
    /// The services, behind admission.
    pub services: Routes,
    /// The caller's language.
    pub language: Language,
    /// Whether the request came over TLS.
    pub is_encrypted: bool,
    /// The extensions for a call as an anonymous caller at the same address.
    pub anonymous: Extensions,
    /// The resolver of the caller's idempotency keys.
    pub request_id: KeyResolver,
    /// The resolver of keys that all logins of the caller's facility share.
    pub shared_request_id: KeyResolver,
    /// The JSON parser, which gives a data error for a repeated key.
    pub parse_json: fn(&[u8]) -> serde_json::Result<Value>,
}

/// Everything that a handler knows about its request.
#[derive(Clone)]
pub struct Context {
    /// The gateway's services.
    pub backend: Backend,
    /// The HTTP headers.
    pub headers: HeaderMap,
    /// The extensions that identify the connection.
    pub extensions: Extensions,
    /// The URL of the interface, without a final slash.
    pub base: String,
    /// The time of the request.
    pub now: Moment,
    /// The published files; `None` if the node publishes none.
    pub files: Option<Arc<FileCache>>,
    /// The route's resource type.
    pub resource_type: &'static str,
    /// The ID in the URL; empty if it has none.
    pub id: String,
    /// The parameters of the search or operation.
    pub parameters: Parameters,
    /// The resource in the body; null if there is none.
    pub body: Value,
    /// The request ID that `If-None-Exist` determines.
    pub conditional_id: Option<Uuid>,
    /// The warnings that the response has yet to report. Clones of the context share them.
    pub warnings: Arc<Mutex<Vec<Texts<String>>>>,
}

impl Caller for Context {
    type Error = Error;

    fn send_raw(&self, call: RawCall) -> RawReply<'_, Error> {
        let (services, request) = self.prepare_call(());
        Box::pin(async move { Ok(call.send(services, request).await?.into_inner()) })
    }

    fn decode_error(&self, status: Status) -> Error {
        Error::from(status)
    }
}

impl Context {
    /// Returns the language of display texts and errors.
    pub const fn language(&self) -> Language {
        self.backend.language
    }

    /// Adds a warning to the response, unless it already has it.
    pub fn warn(&self, text: impl Into<Texts<String>>) {
        let text = text.into();
        let mut warnings = self.warnings.lock().unwrap_or_else(PoisonError::into_inner);
        if !warnings.contains(&text) {
            warnings.push(text);
        }
    }

    /// Removes and returns the warnings.
    pub fn take_warnings(&self) -> Vec<Texts<String>> {
        std::mem::take(&mut self.warnings.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns the services and a request with the client's credentials and connection.
    pub fn prepare_call<T>(&self, message: T) -> (Routes, tonic::Request<T>) {
        let mut headers = self.headers_where(|name| {
            ADDRESS_HEADERS.contains(&name)
                || CALL_HEADERS.contains(&name)
                || name.starts_with("x-cupo-")
        });
        headers.insert(header::ACCEPT_LANGUAGE, HeaderValue::from_static(self.language().tag()));
        let metadata = MetadataMap::from_headers(headers);
        let request = tonic::Request::from_parts(metadata, self.extensions.clone(), message);
        (self.backend.services.clone(), request)
    }

    fn headers_where(&self, is_kept: impl Fn(&str) -> bool) -> HeaderMap {
        let kept = self.headers.iter().filter(|(name, _)| is_kept(name.as_str()));
        kept.map(|(name, value)| (name.clone(), value.clone())).collect()
    }

    /// Returns a context whose calls are anonymous, for a response that all clients share.
    pub fn anonymous(&self) -> Self {
        let headers = self.headers_where(|name| ADDRESS_HEADERS.contains(&name));
        Self { headers, extensions: self.backend.anonymous.clone(), ..self.clone() }
    }

    /// Authenticates and rate-limits the caller, without doing anything else.
    pub async fn admit(&self) -> Result<v1::GetCallerResponse> {
        rpc!(self, Access.get_caller(GetCallerRequest {}))
    }

    /// Returns the request ID of the request's main change: the same for every retry with one
    /// `If-None-Exist` or `Idempotency-Key`.
    pub async fn request_id(&self) -> Result<String> {
        if let Some(id) = self.conditional_id {
            return Ok(id.to_string());
        }
        let Some(key) = self.headers.get("idempotency-key") else { return Ok(new_request_id()) };
        Ok((self.backend.request_id)(key.as_bytes().to_vec()).await?.to_string())
    }

    /// Returns the ID in a reference to a resource of this type on this server.
    pub fn referenced_id<'a>(&self, resource_type: &str, text: &'a str) -> Option<&'a str> {
        let relative = text.strip_prefix(&self.base).and_then(|rest| rest.strip_prefix('/'));
        match relative.unwrap_or(text).split_once('/') {
            Some((named, id)) => (named == resource_type).then_some(id),
            None => Some(text),
        }
    }

    /// Returns the facility that a Location or Organization reference, or a CLUES token, names.
    fn referenced_facility(&self, field: &str, kind: &str, text: &str) -> Result<String> {
        let id = token_code(text, CLUES_SYSTEM).and_then(|text| self.referenced_id(kind, text));
        id.and_then(ids::facility_name)
            .ok_or_else(|| Error::invalid(field, &format!("{kind}/CLUES")))
    }

    /// Returns the name of the facility in a reference to an Organization.
    pub fn referenced_organization(&self, field: &str, reference: &Value) -> Result<String> {
        let text = reference_text(reference).unwrap_or_default();
        self.referenced_facility(field, "Organization", &text)
    }

    /// Returns the facility that a parameter names; empty if the parameter is absent.
    pub fn facility_parameter(&self, name: &str, kind: &str) -> Result<String> {
        let parse = |text| self.referenced_facility(name, kind, text);
        self.parameters.get(name).map_or(Ok(String::new()), parse)
    }

    /// Returns the code of the institution that a parameter names; empty if it is absent.
    pub fn institution_parameter(&self, name: &str) -> Result<String> {
        let Some(text) = self.parameters.get(name) else { return Ok(String::new()) };
        let code = self.referenced_id("Organization", text).and_then(ids::institution_code);
        code.ok_or_else(|| Error::invalid(name, "Organization/IMB"))
    }

    /// Returns the state code in a parameter; empty if the parameter is absent.
    pub fn state_parameter(&self, name: &str) -> Result<String> {
        let Some(text) = self.parameters.get(name) else { return Ok(String::new()) };
        let state = geography::find_state(text).map(|state| state.clues_prefix.to_owned());
        let codes = || geography::STATES.each_ref().map(|it| it.clues_prefix).join(" | ");
        state.ok_or_else(|| Error::invalid(name, &codes()))
    }

    /// Rejects a body in which one of these fields has another value.
    pub fn require_values(&self, values: &[(&str, &str)]) -> Result<()> {
        let wrong = values.iter().copied().find(|(key, expected)| self.body[key] != *expected);
        wrong.map_or(Ok(()), |(key, expected)| {
            Err(Error::invalid(&format!("{}.{key}", self.resource_type), expected))
        })
    }

    /// Parses the ID in the URL. One that is malformed names no resource.
    pub fn parse_id<T>(&self, parse: impl Fn(&str) -> Option<T>) -> Result<T> {
        parse(&self.id).ok_or_else(|| Error::not_found(self.resource_type))
    }

    /// Fetches the facility that the name of a facility, service or slot belongs to.
    pub async fn facility(&self, name: &str) -> Result<v1::Facility> {
        let name = Name::Facility(name.clues()).to_string();
        let response = rpc!(self, Catalogue.get_facility(GetFacilityRequest { name }))?;
        Ok(response.facility.unwrap_or_default())
    }
}

/// Returns a request ID for a change that is harmless to repeat.
pub fn new_request_id() -> String {
    Uuid::now_v7().to_string()
}

/// Requests a read at this revision or later.
pub const fn min_revision(revision: u64) -> Option<v1::Consistency> {
    Some(v1::Consistency { want: Some(Want::MinRevision(revision)) })
}

/// Requests a read that includes every acknowledged change.
pub const fn linearizable() -> Option<v1::Consistency> {
    Some(v1::Consistency { want: Some(Want::Linearizable(true)) })
}
