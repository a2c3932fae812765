//! HTTP responses: resources, bundles and errors.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::parameters::PAGE;
use crate::terminology::relative_url;
use crate::version;
use api::Order as _;
use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header};
use i18n::{Language, Texts};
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
pub fn resource(mut resource: Value) -> Reply {
    let version = set_version(&mut resource);
    let etag = version.and_then(|it| HeaderValue::try_from(format!("W/\"{it}\"")).ok());
    let mut body = Vec::new();
    write_resource(&mut body, resource);
    let mut reply = Reply::new(body.into());
    let kind = HeaderValue::from_static("application/fhir+json; charset=utf-8");
    reply.headers_mut().insert(header::CONTENT_TYPE, kind);
    reply.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    reply.headers_mut().extend(etag.map(|etag| (header::ETAG, etag)));
    reply
}

/// Sets a resource's `meta.versionId`, and returns it.
fn set_version(resource: &mut Value) -> Option<String> {
    let version = version::of(resource)?;
    resource["meta"]["versionId"] = version.as_str().into();
    Some(version)
}

/// Returns a response with a resource and its URL.
pub fn located(context: &Context, status: StatusCode, located: Value) -> Reply {
    let location = HeaderValue::try_from(full_url(context, &located));
    let mut reply = resource(located);
    *reply.status_mut() = status;
    reply.headers_mut().extend(location.map(|location| (header::LOCATION, location)));
    // A resource has no place for warnings, and a header has none for accented letters.
    for warning in context.take_warnings() {
        if let Ok(value) = HeaderValue::try_from(format!("299 cupo {:?}", warning.en)) {
            reply.headers_mut().append(header::WARNING, value);
        }
    }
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
    format!("{}/{}", context.base, relative_url(resource))
}

fn entries(context: &Context, resources: Vec<Value>, mode: &str) -> Vec<Value> {
    let entry = |mut resource: Value| {
        set_version(&mut resource);
        let mut entry =
            json!({ "fullUrl": full_url(context, &resource), "search": { "mode": mode } });
        entry["resource"] = resource;
        entry
    };
    resources.into_iter().map(entry).collect()
}

/// Returns a bundle's entry for warnings, if there are any.
fn warning_entry(context: &Context) -> Option<Value> {
    let details = |text: Texts<String>| json!({ "text": text.get(context.language()) });
    let issue = |it| json!({ "severity": "warning", "code": "value", "details": details(it) });
    let issues: Vec<Value> = context.take_warnings().into_iter().map(issue).collect();
    (!issues.is_empty()).then(|| {
        json!({
            "fullUrl": Uuid::now_v7().urn().to_string(),
            "resource": { "resourceType": "OperationOutcome", "issue": issues },
            "search": { "mode": "outcome" },
        })
    })
}

/// Returns the result of an operation: a bundle of resources, and an outcome with any warnings.
pub fn operation_result(context: &Context, resources: Vec<Value>) -> Reply {
    let total = resources.len();
    let mut entries = entries(context, resources, "match");
    entries.extend(warning_entry(context));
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

    /// Returns the page as a bundle, with the resources that `_include` adds.
    pub fn reply(self, context: &Context, included: Vec<Value>) -> Reply {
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
        let mut all = entries(context, self.resources, "match");
        all.extend(entries(context, included, "include"));
        all.extend(warning_entry(context));
        bundle["entry"] = all.into();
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
    items.order_by_key(&key);
    let next = items.get(size as usize).map(|item| key(item).to_string());
    items.truncate(size as usize);
    Ok((items, next.unwrap_or_default()))
}

/// Marks the page tokens of the second of two lists.
const SECOND_LIST: &str = "second-";

/// Selects the requested page of one list followed by another. Each function takes a page size and
/// its own list's token.
pub async fn chain_pages<A, B>(
    context: &Context,
    first: impl FnOnce(i32, String) -> A,
    second: impl FnOnce(i32, String) -> B,
) -> Result<Page>
where
    A: Future<Output = Result<Page>>,
    B: Future<Output = Result<Page>>,
{
    let (size, token) = context.parameters.page()?;
    let second_token = token.strip_prefix(SECOND_LIST);
    let mut page = match second_token {
        Some(_) => Page::default(),
        None => first(size, token.clone()).await?,
    };
    if !page.next.is_empty() {
        return Ok(page);
    }
    let remaining = size - page.resources.len() as i32;
    if remaining <= 0 {
        return Ok(Page { next: SECOND_LIST.to_owned(), ..page });
    }
    let rest = second(remaining, second_token.unwrap_or_default().to_owned()).await?;
    page.resources.extend(rest.resources);
    if !rest.next.is_empty() {
        page.next = format!("{SECOND_LIST}{}", rest.next);
    }
    Ok(page)
}
