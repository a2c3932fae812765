//! Name-value pairs in query strings, forms and cookies.

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::str::FromStr;

/// A set of name-value pairs. An empty value is the same as an absent one.
#[derive(Clone, Debug, Default)]
pub struct Fields(BTreeMap<String, String>);

/// Creates a set with one field.
pub fn with(name: &str, value: impl Display) -> Fields {
    Fields::default().with(name, value)
}

impl Fields {
    /// Parses `a=1&b=2`.
    pub fn read(text: &[u8]) -> Self {
        let pairs = form_urlencoded::parse(text);
        pairs.fold(Self::default(), |fields, (name, value)| fields.with(&name, value))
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
