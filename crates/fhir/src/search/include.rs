//! `_include` and `_include:iterate`. Each resource is read as if the caller had requested it.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::limits::INCLUDES_MAX;
use crate::routes;
use crate::search_options::{include_values, includes};
use crate::terminology::{relative_url, values_at};
use http::StatusCode;
use i18n::t;
use serde_json::Value;
use std::collections::BTreeSet;

/// One kind of reference to follow.
pub struct Include<'a> {
    source: &'a str,
    path: &'static str,
    /// The only type to include; `None` for any.
    target: Option<&'a str>,
    /// Whether it also applies to included resources.
    iterates: bool,
}

impl<'a> Include<'a> {
    /// Parses `Source:parameter` or `Source:parameter:Target`.
    fn parse(text: &'a str, iterates: bool) -> Option<Self> {
        let mut parts = text.splitn(3, ':');
        let source = parts.next()?;
        let name = parts.next()?;
        let (_, path) = includes(source).iter().find(|(known, _)| *known == name)?;
        let target = match (name, parts.next()) {
            ("patient", None | Some("Patient")) => Some("Patient"),
            ("location", None | Some("Location")) => Some("Location"),
            ("patient" | "location", Some(_)) => return None,
            (_, Some(target)) => Some(routes::reader(target)?.0),
            (_, None) => None,
        };
        Some(Self { source, path, target, iterates })
    }

    /// Returns the relative URLs to follow from these resources.
    fn references(&self, resources: &[Value]) -> Vec<String> {
        let sources = resources.iter().filter(|it| it["resourceType"] == self.source);
        sources
            .flat_map(|resource| values_at(resource, self.path))
            .filter_map(|reference| reference["reference"].as_str())
            .filter(|url| self.target.is_none() || url.split('/').next() == self.target)
            .map(str::to_owned)
            .collect()
    }
}

/// Parses the request's includes.
pub fn parse(context: &Context) -> Result<Vec<Include<'_>>> {
    let mut parsed = Vec::new();
    for (name, iterates) in [("_include", false), ("_include:iterate", true)] {
        for text in context.parameters.all(name) {
            let include = Include::parse(text, iterates)
                .filter(|it| iterates || it.source == context.resource_type);
            let expected = || include_values(context.resource_type).join(" | ");
            parsed.push(include.ok_or_else(|| Error::invalid(name, &expected()))?);
        }
    }
    Ok(parsed)
}

/// Reads the resources that the matches refer to, and warns if the caller may not read some.
pub async fn fetch(
    context: &Context,
    includes: &[Include<'_>],
    matches: &[Value],
) -> Result<Vec<Value>> {
    let mut pending: Vec<String> = includes.iter().flat_map(|it| it.references(matches)).collect();
    let mut seen: BTreeSet<String> = matches.iter().map(relative_url).collect();
    let mut included = Vec::new();
    while !pending.is_empty() {
        pending.retain(|url| seen.insert(url.clone()));
        if seen.len() > matches.len() + INCLUDES_MAX {
            let text = t!("fhir-include-too-large", max = INCLUDES_MAX);
            return Err(Error::new(StatusCode::BAD_REQUEST, "too-costly", text).at("_include"));
        }
        let first_new = included.len();
        for url in &pending {
            let (resource_type, id) = url.split_once('/').unwrap_or_default();
            match super::read(context, resource_type, id).await {
                Err(error) if error.is_denied() => context.warn(t!("fhir-include-forbidden")),
                result => included.extend(result?),
            }
        }
        let iterating = includes.iter().filter(|it| it.iterates);
        pending = iterating.flat_map(|it| it.references(&included[first_new..])).collect();
    }
    Ok(included)
}
