//! The parameters of a search or an operation, from the URL, a form or a Parameters resource.

use crate::error::{Error, Result};
use crate::ids;
use crate::limits::{PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX, QUOTED_CHARS_MAX, REPEATS_MAX};
use crate::terminology::{CURP_SYSTEM, items, reference_text};
use http::StatusCode;
use i18n::t;
use serde_json::Value;
use std::collections::BTreeSet;

/// The parameter that carries the position of a later page.
pub const PAGE: &str = "_page";

/// A parameter that a route accepts.
#[derive(Clone, Copy, Debug)]
pub struct Parameter {
    /// The name.
    pub name: &'static str,
    /// The FHIR search parameter type.
    pub kind: &'static str,
    /// How often it may occur.
    values_max: usize,
    /// Whether its value is a CURP, and so must not be in a URL.
    pub is_curp: bool,
}

impl Parameter {
    /// Declares a parameter that may occur once.
    pub const fn new(name: &'static str, kind: &'static str) -> Self {
        Self { name, kind, values_max: 1, is_curp: false }
    }

    /// Declares a parameter that may occur several times.
    pub const fn repeated(name: &'static str, kind: &'static str) -> Self {
        Self { values_max: REPEATS_MAX, ..Self::new(name, kind) }
    }

    /// Declares a parameter whose value is a CURP.
    pub const fn curp(name: &'static str) -> Self {
        Self { is_curp: true, ..Self::new(name, "token") }
    }
}

/// The parameters of one request. Every name has been checked against the route's list.
#[derive(Clone)]
pub struct Parameters {
    accepted: Vec<Parameter>,
    /// Each parameter's name, and its value: a string in search syntax, or a resource.
    values: Vec<(&'static str, Value)>,
}

impl Parameters {
    /// Parses a URL's query.
    pub fn from_query(accepted: Vec<Parameter>, query: &str) -> Result<Self> {
        let mut parameters = Self { accepted, values: Vec::new() };
        parameters.add_form(query.as_bytes())?;
        for (name, value) in parameters.texts() {
            let is_curp = |known: &Parameter| known.name == name && known.is_curp;
            if parameters.accepted.iter().any(is_curp) || value.contains(CURP_SYSTEM) {
                return Err(Error::bad_request(name, t!("fhir-curp-in-url", field = name)));
            }
        }
        Ok(parameters)
    }

    /// Adds the fields of a form.
    pub fn add_form(&mut self, form: &[u8]) -> Result<()> {
        for (name, value) in form_urlencoded::parse(form) {
            match &*name {
                "_format" if value.contains("json") => {}
                "_format" => return Err(json_only()),
                "_pretty" => {}
                name => self.add(&name.replace(":identifier", ".identifier"), value.into())?,
            }
        }
        Ok(())
    }

    /// Adds the entries of a Parameters resource.
    pub fn add_resource(&mut self, resource: &Value) -> Result<()> {
        for (index, entry) in items(&resource["parameter"]).iter().enumerate() {
            let missing = |part, expected| {
                Error::required(&format!("Parameters.parameter[{index}].{part}"), expected)
            };
            let name = entry["name"].as_str().ok_or_else(|| missing("name", "string"))?;
            let value = entry_value(entry);
            let expected = "valueString | valueReference | valueCoding | resource";
            // An unknown name is the more useful error, so it is reported first.
            self.add(name, value.clone().unwrap_or_default())?;
            value.ok_or_else(|| missing("value", expected))?;
            let keys = entry.as_object().into_iter().flat_map(|fields| fields.keys());
            let is_value =
                |key: &&String| key.starts_with("value") || *key == "resource" || *key == "part";
            if keys.filter(is_value).count() > 1 {
                return Err(Error::conflicting(name));
            }
        }
        Ok(())
    }

    fn add(&mut self, name: &str, value: Value) -> Result<()> {
        let Some(known) = self.accepted.iter().find(|known| known.name == name) else {
            let name: String = name.chars().take(QUOTED_CHARS_MAX).collect();
            let names = self.accepted.iter().map(|known| known.name).filter(|name| *name != PAGE);
            let supported = names.chain(["_format"]).collect::<Vec<_>>().join(", ");
            let text = t!("fhir-unknown-parameter", name, supported);
            return Err(Error::new(StatusCode::BAD_REQUEST, "not-supported", text).at(&name));
        };
        if self.values.iter().filter(|(other, _)| *other == name).count() == known.values_max {
            return Err(Error::too_many_values(name, known.values_max));
        }
        if (known.kind == "resource") != value.is_object() && !value.is_null() {
            return Err(Error::invalid(name, known.kind));
        }
        self.values.push((known.name, value));
        Ok(())
    }

    /// Replaces a parameter's value.
    pub fn set(&mut self, name: &'static str, value: &str) {
        self.values.retain(|(other, _)| *other != name);
        self.values.push((name, value.into()));
    }

    /// Returns whether a search has one of its resource type's own parameters.
    pub fn has_filter(&self) -> bool {
        self.texts().any(|(name, _)| !name.starts_with('_'))
    }

    /// Returns whether a search filters or sorts by a parameter.
    pub fn uses(&self, name: &str) -> bool {
        let mut keys = self.get("_sort").unwrap_or_default().split(',');
        self.get(name).is_some() || keys.any(|key| key.trim_start_matches('-') == name)
    }

    /// Returns the comma-separated IDs of `_id`.
    pub fn ids(&self) -> Result<Option<BTreeSet<&str>>> {
        let field = "_id";
        let Some(text) = self.get(field) else { return Ok(None) };
        let values: BTreeSet<&str> = text.split(',').collect();
        if values.len() > REPEATS_MAX {
            return Err(Error::too_many_values(field, REPEATS_MAX));
        }
        if !values.iter().all(|id| ids::is_id(id)) {
            return Err(Error::invalid(field, "ID | ID,ID"));
        }
        Ok(Some(values))
    }

    /// Returns the names and values, except those of resources.
    pub fn texts(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.values.iter().filter_map(|(name, value)| Some((*name, value.as_str()?)))
    }

    /// Returns whether a search parameter names a patient, by CURP or by ID.
    pub fn names_patient(&self, name: &str) -> bool {
        name == "patient" || self.accepted.iter().any(|known| known.name == name && known.is_curp)
    }

    /// Returns a parameter's values.
    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.texts().filter(move |(other, _)| *other == name).map(|(_, value)| value)
    }

    /// Returns a parameter's value.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.texts().find(|(other, _)| *other == name).map(|(_, value)| value)
    }

    /// Returns the resource that a parameter carries, and checks its type.
    pub fn resource(&self, name: &str, resource_type: &str) -> Result<Option<&Value>> {
        match self.values.iter().find(|(other, _)| *other == name) {
            Some((_, value)) if value["resourceType"] == resource_type => Ok(Some(value)),
            Some(_) => Err(Error::invalid(name, resource_type)),
            None => Ok(None),
        }
    }

    /// Returns the only one of these parameters that is present.
    pub fn exactly_one(&self, names: &[&'static str]) -> Result<&'static str> {
        let mut present = self.values.iter().filter(|(name, _)| names.contains(name));
        match (present.next(), present.next()) {
            (Some((name, _)), None) => Ok(name),
            _ => {
                let text = t!("fhir-exactly-one", fields = names.join(", "));
                Err(Error::bad_request(names[0], text))
            }
        }
    }

    /// Rejects the request if it has any of `others` together with `field`.
    pub fn exclude(&self, field: &str, others: &[&str]) -> Result<()> {
        match others.iter().find(|other| self.get(other).is_some()) {
            Some(other) => Err(Error::bad_request(field, t!("fhir-not-combined", field, other))),
            None => Ok(()),
        }
    }

    /// Returns a Boolean parameter, which is false by default.
    pub fn flag(&self, name: &str) -> Result<bool> {
        self.get(name).unwrap_or("false").parse().map_err(|_| Error::invalid(name, "true | false"))
    }

    /// Returns the comma-separated codes of `status`; all of `known` if it is absent.
    pub fn statuses<'a>(&'a self, known: &[&'a str]) -> Result<Vec<&'a str>> {
        let Some(text) = self.get("status") else { return Ok(known.to_vec()) };
        let check = |code| {
            if known.contains(&code) {
                Ok(code)
            } else {
                Err(Error::invalid("status", &known.join(" | ")))
            }
        };
        text.split(',').map(check).collect()
    }

    /// Returns `_count`. As FHIR specifies, a value above `max` is lowered, not rejected.
    pub fn count(&self, default: i32, max: i32) -> Result<i32> {
        let Some(text) = self.get("_count") else { return Ok(default) };
        let count = ids::number(text)
            .filter(|count| *count > 0)
            .ok_or_else(|| Error::invalid("_count", &format!("1…{max}")))?;
        Ok(i32::try_from(count).unwrap_or(max).min(max))
    }

    /// Returns a search's page size and page token.
    pub fn page(&self) -> Result<(i32, String)> {
        let token = self.get(PAGE).unwrap_or_default().to_owned();
        Ok((self.count(PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX)?, token))
    }
}

/// Returns the error for a client that does not accept JSON.
pub fn json_only() -> Error {
    Error::new(StatusCode::NOT_ACCEPTABLE, "not-supported", t!("fhir-json-only"))
}

/// Returns the resource of a Parameters entry, or its value in search syntax.
fn entry_value(entry: &Value) -> Option<Value> {
    if entry["resource"].is_object() {
        return Some(entry["resource"].clone());
    }
    let (key, value) = entry.as_object()?.iter().find(|(key, _)| key.starts_with("value"))?;
    let token = |coding: &Value| match (coding["system"].as_str(), coding["code"].as_str()?) {
        (Some(system), code) => Some(format!("{system}|{code}")),
        (None, code) => Some(code.to_owned()),
    };
    let text = match (key.as_str(), value) {
        ("valueReference", _) => reference_text(value),
        ("valueCoding", _) => token(value),
        ("valueCodeableConcept", _) => token(&value["coding"][0]),
        (_, Value::String(text)) => Some(text.clone()),
        (_, Value::Bool(_) | Value::Number(_)) => Some(value.to_string()),
        _ => None,
    };
    text.map(Value::String)
}
