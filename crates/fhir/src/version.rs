//! The versions of resources that can be updated. The services keep no version counter, so a
//! version is a hash of the resource, which is the same on every node and in every language.

use crate::error::{Error, Result};
use http::{HeaderMap, StatusCode, header};
use i18n::t;
use serde_json::Value;
use sha2::{Digest, Sha256};

/// The resource types that have versions.
const VERSIONED: [&str; 5] =
    ["Appointment", "ServiceRequest", "Task", "MedicationRequest", "DocumentReference"];

/// The elements that depend on the request.
const UNHASHED: [&str; 3] = ["meta", "display", "text"];

/// Returns a resource's version; `None` if its type has no versions.
pub fn of(resource: &Value) -> Option<String> {
    VERSIONED.contains(&resource["resourceType"].as_str()?).then(|| {
        let mut hash = Sha256::new();
        feed(&mut hash, "", resource);
        hex::encode(&hash.finalize()[..8])
    })
}

fn feed(hash: &mut Sha256, name: &str, value: &Value) {
    match value {
        _ if UNHASHED.contains(&name) => {}
        Value::Null => {}
        Value::Object(fields) => fields.iter().for_each(|(name, field)| feed(hash, name, field)),
        Value::Array(items) => items.iter().for_each(|item| feed(hash, name, item)),
        _ => hash.update(format!("{name}={value};")),
    }
}

/// Rejects the request if it has `If-Match`, and none of its tags is the resource's version.
pub fn check_if_match(headers: &HeaderMap, current: &Value) -> Result<()> {
    if !headers.contains_key(header::IF_MATCH) {
        return Ok(());
    }
    let version = of(current);
    let lists = headers.get_all(header::IF_MATCH).iter().filter_map(|list| list.to_str().ok());
    let mut tags = lists.flat_map(|list| list.split(',')).map(str::trim);
    let is_current =
        |tag: &str| version.as_deref() == Some(tag.trim_start_matches("W/").trim_matches('"'));
    if tags.any(|tag| tag == "*" || is_current(tag)) {
        return Ok(());
    }
    let text = t!("fhir-version-changed");
    Err(Error::new(StatusCode::PRECONDITION_FAILED, "conflict", text).at("If-Match"))
}
