//! HTTP responses: resources, bundles and errors.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::parameters::PAGE;
use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header};
use i18n::Language;
use serde_json::{Value, json};
use uuid::Uuid;

/// A complete response.
pub type Reply = Response<Bytes>;

/// Appends a resource as JSON. FHIR forbids nulls and empty values, so they are left out.
pub fn write_resource(to: &mut Vec<u8>, mut resource: Value) {
    prune(&mut resource);
    to.extend_from_slice(resource.to_string().as_bytes());
}

/// Removes the empty parts of a value, and returns whether anything is left.
fn prune(value: &mut Value) -> bool {
    match value {
        Value::Null => false,
        Value::String(text) => !text.trim().is_empty(),
        Value::Array(items) => {
            items.retain_mut(prune);
            !items.is_empty()
        }
        Value::Object(fields) => {
            fields.retain(|_, field| prune(field));
            !fields.is_empty()
        }
        Value::Bool(_) | Value::Number(_) => true,
    }
}

/// Returns a response with one resource. It may hold personal data, so it must not be cached.
pub fn resource(resource: Value) -> Reply {
    let mut body = Vec::new();
    write_resource(&mut body, resource);
    let mut reply = Reply::new(body.into());
    let kind = HeaderValue::from_static("application/fhir+json; charset=utf-8");
    reply.headers_mut().insert(header::CONTENT_TYPE, kind);
    reply.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    reply
}

/// Returns the response to a `create` interaction.
pub fn created(context: &Context, created: Value) -> Reply {
    let location = HeaderValue::try_from(full_url(context, &created));
    let mut reply = resource(created);
    *reply.status_mut() = StatusCode::CREATED;
    reply.headers_mut().extend(location.map(|location| (header::LOCATION, location)));
    reply
}

/// Returns the response for an error.
pub fn error(error: &Error, language: Language) -> Reply {
    let mut reply = resource(error.outcome(language));
    *reply.status_mut() = error.status;
    if let Some(delay) = error.retry_after {
        let seconds = delay.as_secs() + u64::from(delay.subsec_nanos() > 0);
        reply.headers_mut().insert(header::RETRY_AFTER, seconds.into());
    }
    if error.status == StatusCode::UNAUTHORIZED {
        let schemes = HeaderValue::from_static("Bearer, DPoP");
        reply.headers_mut().insert(header::WWW_AUTHENTICATE, schemes);
    }
    reply
}

fn full_url(context: &Context, resource: &Value) -> String {
    let [kind, id] = ["resourceType", "id"].map(|key| resource[key].as_str().unwrap_or_default());
    format!("{}/{kind}/{id}", context.base)
}

fn entries(context: &Context, resources: Vec<Value>) -> Vec<Value> {
    let entry = |resource: Value| {
        let mut entry =
            json!({ "fullUrl": full_url(context, &resource), "search": { "mode": "match" } });
        entry["resource"] = resource;
        entry
    };
    resources.into_iter().map(entry).collect()
}

/// Returns a bundle's entry for warnings, if there are any.
fn warning_entry(warnings: &[String]) -> Option<Value> {
    let details = |text| json!({ "text": text });
    let issue = |it| json!({ "severity": "warning", "code": "value", "details": details(it) });
    let issues: Vec<Value> = warnings.iter().map(issue).collect();
    (!issues.is_empty()).then(|| {
        json!({
            "fullUrl": Uuid::now_v7().urn().to_string(),
            "resource": { "resourceType": "OperationOutcome", "issue": issues },
            "search": { "mode": "outcome" },
        })
    })
}

/// Returns the result of an operation: a bundle of resources, and an outcome with any warnings.
pub fn operation_result(context: &Context, resources: Vec<Value>, warnings: &[String]) -> Reply {
    let (total, mut entries) = (resources.len(), entries(context, resources));
    entries.extend(warning_entry(warnings));
    resource(
        json!({ "resourceType": "Bundle", "type": "searchset", "total": total, "entry": entries }),
    )
}

/// One page of a search.
#[derive(Default)]
pub struct Page {
    /// The matching resources.
    pub resources: Vec<Value>,
    /// The token of the next page; empty on the last.
    pub next: String,
    /// The parameter that names the patient by ID in links, in place of a CURP.
    pub patient: Option<(&'static str, Uuid)>,
    /// Why the matches may be incomplete.
    pub warning: Option<String>,
}

impl Page {
    /// Creates a page.
    pub fn new(resources: impl IntoIterator<Item = Value>, next: String) -> Self {
        Self { resources: resources.into_iter().collect(), next, ..Self::default() }
    }

    /// Names the patient whom the search is about.
    pub fn about(self, person: Uuid) -> Self {
        Self { patient: Some(("patient", person)), ..self }
    }

    /// Returns the page as a bundle.
    pub fn reply(self, context: &Context) -> Reply {
        let current = context.parameters.get(PAGE).unwrap_or_default();
        let link =
            |relation, token| json!({ "relation": relation, "url": self.url(context, token) });
        let links = [
            Some(link("self", current)),
            (!self.next.is_empty()).then(|| link("next", &self.next)),
        ];
        let total = (current.is_empty() && self.next.is_empty()).then_some(self.resources.len());
        let mut bundle =
            json!({ "resourceType": "Bundle", "type": "searchset", "total": total, "link": links });
        let mut entries = entries(context, self.resources);
        entries.extend(warning_entry(self.warning.as_slice()));
        bundle["entry"] = entries.into();
        resource(bundle)
    }

    fn url(&self, context: &Context, token: &str) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        let is_repeated = |name: &str| name != PAGE && !context.parameters.names_patient(name);
        query.extend_pairs(context.parameters.texts().filter(|(name, _)| is_repeated(name)));
        query.extend_pairs(self.patient.map(|(name, person)| (name, person.to_string())));
        query.extend_pairs((!token.is_empty()).then_some((PAGE, token)));
        let url = format!("{}/{}?{}", context.base, context.resource_type, query.finish());
        url.trim_end_matches('?').to_owned()
    }
}

/// Selects the requested page of a list that a service returns whole. The token is the key at which
/// the page starts, so an item that stays in the list appears exactly once.
pub fn select_page<T>(
    context: &Context,
    mut items: Vec<T>,
    key: impl Fn(&T) -> u64,
) -> Result<(Vec<T>, String)> {
    let (size, token) = context.parameters.page()?;
    let first = if token.is_empty() { Some(0) } else { crate::ids::number(&token) };
    let first = first.ok_or_else(|| Error::invalid(PAGE, "Bundle.link"))?;
    items.retain(|item| key(item) >= first);
    items.sort_by_key(&key);
    let next = items.get(size as usize).map(|item| key(item).to_string());
    items.truncate(size as usize);
    Ok((items, next.unwrap_or_default()))
}
