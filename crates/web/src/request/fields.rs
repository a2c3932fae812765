//! Names with values, as addresses, forms and cookies carry them.

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::str::FromStr;

/// Names with values. An empty value is the same as none.
#[derive(Clone, Debug, Default)]
pub struct Fields(BTreeMap<String, String>);

/// Fields of one name.
pub fn with(name: &str, value: impl Display) -> Fields {
    Fields::default().with(name, value)
}

impl Fields {
    /// Reads `a=1&b=2`.
    pub fn read(text: &[u8]) -> Self {
        let pairs = form_urlencoded::parse(text);
        pairs.fold(Self::default(), |fields, (name, value)| fields.with(&name, value))
    }

    /// The value of a name; empty for none.
    pub fn text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Whether a name has a value.
    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The value of a name, if it is a `T`.
    pub fn parsed<T: FromStr>(&self, name: &str) -> Option<T> {
        self.text(name).trim().parse().ok()
    }

    /// The same with another value for a name.
    pub fn with(mut self, name: &str, value: impl Display) -> Self {
        match value.to_string() {
            value if value.is_empty() => self.0.remove(name),
            value => self.0.insert(name.to_owned(), value),
        };
        self
    }

    /// Those of these names.
    pub fn only(&self, names: &[&str]) -> Self {
        names.iter().fold(Self::default(), |fields, name| fields.with(name, self.text(name)))
    }

    /// All, by name.
    pub fn iter(&self) -> impl Iterator<Item = (&String, &String)> {
        self.0.iter()
    }

    /// The address of a page with these.
    pub fn to(&self, page: &str) -> String {
        if self.0.is_empty() { page.to_owned() } else { format!("{page}?{self}") }
    }
}

impl Display for Fields {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(
            &form_urlencoded::Serializer::new(String::new()).extend_pairs(&self.0).finish(),
        )
    }
}
