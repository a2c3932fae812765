//! Layering of configuration sources, and the origin of each value.

use super::error::ConfigurationError;
use config::{Config, File, FileFormat, Map, Value, ValueKind};
use i18n::Texts;
use serde::Serialize;
use serde::de::{DeserializeOwned, Unexpected};
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

/// The source of a value. Later variants override earlier ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The built-in default.
    Default,
    /// The file at this path.
    File(String),
    /// The environment variable of this name.
    Environment(String),
    /// The flag of this name.
    Flag(String),
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("default"),
            Self::File(path) => f.write_str(path),
            Self::Environment(name) => write!(f, "${name}"),
            Self::Flag(name) => write!(f, "--{name}"),
        }
    }
}

/// A configuration value with its origin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourcedValue {
    /// The dotted key.
    pub key: String,
    /// The value as text.
    pub value: String,
    /// The source of the value.
    pub origin: Origin,
}

/// A value set outside the file.
pub struct Override {
    /// The dotted key.
    pub key: String,
    /// The value as text.
    pub value: String,
    /// The source of the value.
    pub origin: Origin,
}

/// Merges the defaults, the file and the overrides, in increasing precedence.
///
/// # Errors
/// If the file is unreadable or not valid TOML, a key is unknown, or a value has the wrong type.
pub fn merge_layers<T>(
    file: &Path,
    overrides: Vec<Override>,
) -> Result<(T, Vec<SourcedValue>), ConfigurationError>
where
    T: Default + Serialize + DeserializeOwned,
{
    let path_text = file.display().to_string();
    let text = std::fs::read_to_string(file)
        .map_err(|error| ConfigurationError::Unreadable { file: path_text.clone(), error })?;
    let syntax_error = |error: config::ConfigError| ConfigurationError::InvalidSyntax {
        file: path_text.clone(),
        problem: Texts::untranslated(error),
    };
    i18n::from_toml::<toml::Table>(&text, &[]).map_err(|problem| {
        ConfigurationError::InvalidSyntax { file: path_text.clone(), problem }
    })?;
    let from_file = Config::builder()
        .add_source(File::from_str(&text, FileFormat::Toml))
        .build()
        .map_err(syntax_error)?;
    let defaults = toml::to_string(&T::default()).unwrap_or_default();
    let defaults = Config::builder()
        .add_source(File::from_str(&defaults, FileFormat::Toml))
        .build()
        .map_err(syntax_error)?;

    let known = flatten_keys(defaults.cache.clone());
    let in_file = flatten_keys(from_file.cache.clone());
    let mut origins: BTreeMap<String, Origin> =
        known.keys().map(|key| (key.clone(), Origin::Default)).collect();
    for key in in_file.keys() {
        set_origin(&mut origins, key, Origin::File(path_text.clone()))?;
    }
    let mut builder = Config::builder().add_source(defaults).add_source(from_file);
    for Override { key, value, origin } in overrides {
        set_origin(&mut origins, &key, origin)?;
        builder = builder.set_override(&key, value).map_err(syntax_error)?;
    }
    let merged = builder.build().map_err(syntax_error)?;
    let values = flatten_keys(merged.cache.clone());
    let typed = merged
        .try_deserialize()
        .map_err(|error| wrong_type_error(&error, &values, &origins, &path_text))?;
    let sourced = origins.into_iter().map(|(key, origin)| {
        let value = values.get(&key).map(format_value).unwrap_or_default();
        SourcedValue { key, value, origin }
    });
    Ok((typed, sourced.collect()))
}

fn set_origin(
    origins: &mut BTreeMap<String, Origin>,
    key: &str,
    origin: Origin,
) -> Result<(), ConfigurationError> {
    if let Some(current) = origins.get_mut(key) {
        *current = origin;
        return Ok(());
    }
    let nearest = most_similar_name(origins.keys(), key);
    Err(ConfigurationError::UnknownKey { key: key.to_owned(), origin, nearest })
}

/// Returns the known name most similar to `name`.
pub fn most_similar_name<'a>(known: impl Iterator<Item = &'a String>, name: &str) -> String {
    known.min_by_key(|known| key_distance(known, name)).cloned().unwrap_or_default()
}

/// Returns all dotted keys of a configuration type, sorted.
pub fn config_keys<T: Default + Serialize>() -> Vec<String> {
    let text = toml::to_string(&T::default()).unwrap_or_default();
    let config = Config::builder().add_source(File::from_str(&text, FileFormat::Toml)).build();
    config.map(|config| flatten_keys(config.cache).into_keys().collect()).unwrap_or_default()
}

/// Returns how different two keys are: the number of bytes of the longer key that are outside their
/// common prefix and suffix. This measure is good enough for "did you mean" suggestions.
fn key_distance(known: &str, key: &str) -> usize {
    let head = known.bytes().zip(key.bytes()).take_while(|(a, b)| a == b).count();
    let tail = known.bytes().rev().zip(key.bytes().rev()).take_while(|(a, b)| a == b).count();
    known.len().max(key.len()).saturating_sub(head + tail)
}

fn wrong_type_error(
    error: &config::ConfigError,
    values: &BTreeMap<String, Value>,
    origins: &BTreeMap<String, Origin>,
    file: &str,
) -> ConfigurationError {
    let config::ConfigError::Type { key: Some(key), unexpected, expected, .. } = error else {
        return ConfigurationError::InvalidSyntax {
            file: file.to_owned(),
            problem: Texts::untranslated(error),
        };
    };
    ConfigurationError::WrongType {
        key: key.clone(),
        origin: origins.get(key).cloned().unwrap_or_else(|| Origin::File(file.to_owned())),
        found: Box::new(Texts {
            en: unexpected.to_string(),
            ..describe_value_type(values.get(key))
        }),
        expected: Box::new(i18n::expected_type(expected)),
    }
}

/// Describes a value by its type, for an error message. Tables are flattened into their entries, so
/// `None` means that the key names a table.
fn describe_value_type(value: Option<&Value>) -> Texts<String> {
    i18n::unexpected_value(match value.map(|value| &value.kind) {
        Some(ValueKind::Boolean(flag)) => Unexpected::Bool(*flag),
        Some(ValueKind::I64(number)) => Unexpected::Signed(*number),
        Some(ValueKind::U64(number)) => Unexpected::Unsigned(*number),
        Some(ValueKind::Float(number)) => Unexpected::Float(*number),
        Some(ValueKind::String(text)) => Unexpected::Str(text),
        Some(ValueKind::Array(_)) => Unexpected::Seq,
        _ => Unexpected::Map,
    })
}

/// Formats a value for display: list items in sequence, table fields sorted.
fn format_value(value: &Value) -> String {
    match &value.kind {
        ValueKind::Array(items) => items.iter().map(format_value).collect::<Vec<_>>().join(", "),
        ValueKind::Table(fields) => {
            let sorted: BTreeMap<_, _> = fields.iter().collect();
            let fields =
                sorted.into_iter().map(|(key, value)| format!("{key} {}", format_value(value)));
            fields.collect::<Vec<_>>().join(" ")
        }
        _ => value.to_string(),
    }
}

fn flatten_keys(value: Value) -> BTreeMap<String, Value> {
    fn walk(prefix: &str, table: Map<String, Value>, into: &mut BTreeMap<String, Value>) {
        let sorted: BTreeMap<String, Value> = table.into_iter().collect();
        for (key, value) in sorted {
            let path = if prefix.is_empty() { key } else { format!("{prefix}.{key}") };
            match value.kind.clone() {
                ValueKind::Table(inner) => walk(&path, inner, into),
                _ => {
                    into.insert(path, value);
                }
            }
        }
    }
    let mut all = BTreeMap::new();
    if let ValueKind::Table(table) = value.kind {
        walk("", table, &mut all);
    }
    all
}
