//! Name-value pairs in query strings, forms and cookies.

use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::str::FromStr;

/// A set of name-value pairs. An empty value is the same as an absent one.
#[derive(Clone, Debug, Default)]
pub struct Fields(BTreeMap<String, String>);

/// A field of a form's struct that counts by its presence, such as a checkbox.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(from = "Option<IgnoredAny>")]
pub struct Flag(bool);

impl Flag {
    pub const fn is_set(self) -> bool {
        self.0
    }
}

impl From<Option<IgnoredAny>> for Flag {
    fn from(value: Option<IgnoredAny>) -> Self {
        Self(value.is_some())
    }
}

/// Creates a set with one field.
pub fn with(name: &str, value: impl Display) -> Fields {
    Fields::default().with(name, value)
}

impl Fields {
    /// Parses `a=1&b=2`. Browsers send a line break as two characters, which become one.
    pub fn read(text: &[u8]) -> Self {
        let pairs = form_urlencoded::parse(text);
        pairs.fold(Self::default(), |fields, (name, value)| {
            fields.with(&name, value.replace("\r\n", "\n"))
        })
    }

    /// Parses the fields into a struct, ignoring those that it lacks. The error is the name of the
    /// first field that is missing or invalid.
    pub fn deserialize<T: DeserializeOwned>(&self) -> Result<T, String> {
        let query = self.to_string();
        let fields = serde_urlencoded::Deserializer::new(form_urlencoded::parse(query.as_bytes()));

        serde_path_to_error::deserialize(fields).map_err(|error| {
            // serde names a missing field only in its message.
            match error.inner().to_string().strip_prefix("missing field ") {
                Some(name) => name.trim_matches('`').to_owned(),
                None => error.path().to_string(),
            }
        })
    }

    /// Returns a field's value, or an empty string if it is absent.
    pub fn text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Returns whether a field is present.
    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Parses a field's value. Returns `None` if it is invalid.
    pub fn parsed<T: FromStr>(&self, name: &str) -> Option<T> {
        self.text(name).trim().parse().ok()
    }

    /// Sets a field, or removes it if the value is empty.
    pub fn with(mut self, name: &str, value: impl Display) -> Self {
        match value.to_string() {
            value if value.is_empty() => self.0.remove(name),
            value => self.0.insert(name.to_owned(), value),
        };
        self
    }

    /// Sets a field if there is a value.
    pub fn with_some(self, name: &str, value: Option<impl Display>) -> Self {
        value.into_iter().fold(self, |fields, value| fields.with(name, value))
    }

    /// Returns a copy with only these fields.
    pub fn only(&self, names: &[&str]) -> Self {
        names.iter().fold(Self::default(), |fields, name| fields.with(name, self.text(name)))
    }

    /// Iterates over the fields in name order.
    pub fn iter(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter()
    }

    /// Returns the URL of a page with these fields as its query.
    pub fn to_url(&self, page: &str) -> String {
        if self.0.is_empty() { page.to_owned() } else { format!("{page}?{self}") }
    }
}

impl Display for Fields {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(
            &form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.0).finish(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Deserialize)]
    struct Form {
        id: u64,
        beds: Option<u8>,
        confirm: Flag,
    }

    fn parse(query: &str) -> Result<Form, String> {
        Fields::read(query.as_bytes()).deserialize()
    }

    #[test]
    fn empty_field_is_absent() {
        let form = parse("id=7&beds=&confirm=&request=x").unwrap();
        assert_eq!((form.id, form.beds, form.confirm.is_set()), (7, None, false));

        let form = parse("id=7&beds=0&confirm=on").unwrap();
        assert_eq!((form.beds, form.confirm.is_set()), (Some(0), true));
    }

    #[test]
    fn error_names_the_missing_or_invalid_field() {
        for (query, field) in [("beds=1", "id"), ("id=x", "id"), ("id=1&beds=256", "beds")] {
            assert_eq!(parse(query).unwrap_err(), field);
        }
    }
}
