//! Rejects the HTTP headers whose meaning a route cannot apply.

use crate::error::{Error, Result};
use crate::parameters::json_only;
use crate::routes::{BOOK, Interaction};
use http::{HeaderMap, Method, StatusCode, header};
use i18n::t;

/// Checks the headers of any request.
pub fn check(headers: &HeaderMap, method: &Method, interaction: Interaction) -> Result<()> {
    check_accept(headers)?;
    let conditions = [
        ("If-Match", [Interaction::Update, BOOK].contains(&interaction)),
        ("If-None-Exist", interaction == Interaction::Create),
        // A full response is always a valid answer to a cache's revalidation.
        ("If-None-Match", method == Method::GET),
        ("If-Unmodified-Since", false),
        ("X-HTTP-Method-Override", false),
    ];
    for (field, is_supported) in conditions {
        if !is_supported && headers.contains_key(field) {
            return Err(Error::bad_request(field, t!("fhir-unsupported-header", field)));
        }
    }
    for field in ["If-None-Exist", "Idempotency-Key"] {
        if headers.get_all(field).iter().count() > 1 {
            return Err(Error::too_many_values(field, 1));
        }
    }
    Ok(())
}

fn check_accept(headers: &HeaderMap) -> Result<()> {
    let lists = headers.get_all(header::ACCEPT).iter().filter_map(|it| it.to_str().ok());
    let mut accepted = lists.flat_map(|list| list.split(',')).filter(|it| allows_r4(it));
    let allows_json = |it: &str| it.is_empty() || it.contains("json") || it.contains("/*");
    if !headers.contains_key(header::ACCEPT) || accepted.any(allows_json) {
        return Ok(());
    }
    Err(json_only())
}

/// Rejects a body that has none of these media types, or is of another FHIR release.
pub fn check_content_type(headers: &HeaderMap, expected: &[&str]) -> Result<()> {
    let header =
        headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let media_type = header.split(';').next().unwrap_or_default().trim();
    if allows_r4(header) && expected.iter().any(|it| it.eq_ignore_ascii_case(media_type)) {
        return Ok(());
    }
    let text = t!("fhir-content-type", expected = expected[0]);
    Err(Error::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, "not-supported", text))
}

fn allows_r4(media_type: &str) -> bool {
    media_type.split(';').filter_map(|parameter| parameter.split_once('=')).all(|(name, value)| {
        !name.trim().eq_ignore_ascii_case("fhirVersion")
            || value.trim_matches('"').starts_with("4.0")
    })
}
