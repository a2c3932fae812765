//! A single value, with human-readable and machine-readable forms.

use super::column::record_fields;
use super::sheet::Rows;
use i18n::{Language, Message, t};
use serde_json::{Number, Value, json};

/// One value of a record.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Cell {
    /// An unknown or absent value.
    #[default]
    Empty,
    /// Plain text.
    Text(String),
    /// A count, shown with thousands separators.
    Count(u64),
    /// An identifier, such as a revision, shown without separators so that it can be pasted back.
    Number(u64),
    /// A decimal number, such as degrees, kilometres or milliseconds.
    Decimal {
        /// The number.
        value: f64,
        /// The decimal places shown in tables.
        decimals: usize,
    },
    /// An enum value, with a code for programs and a label for people.
    Label {
        /// The machine-readable code.
        code: &'static str,
        /// The label in each language.
        names: Message,
    },
    /// Yes or no.
    Flag(bool),
    /// A time with its time zone. The key of a column that holds such cells must be `time` or
    /// `moment`, or end in `_time`. Machine-readable formats add a field with the local time, named
    /// by appending `_local` to the column's key.
    Time {
        /// The timestamp in RFC 3339, for programs.
        timestamp: String,
        /// The local time in RFC 3339, with its UTC offset.
        local: String,
        /// The time zone's name.
        zone: &'static str,
    },
    /// The time elapsed since an event.
    Age {
        /// The age in seconds.
        seconds: u64,
    },
    /// A distance.
    Distance {
        /// The distance in metres.
        metres: u64,
    },
    /// A list of values.
    List(Vec<Self>),
    /// Nested records, which JSON output includes with their keys.
    Records(Rows),
}

impl Cell {
    /// Creates a text cell, or an empty cell if the text is empty.
    pub fn text(text: impl Into<String>) -> Self {
        let text = text.into();
        if text.is_empty() { Self::Empty } else { Self::Text(text) }
    }

    /// Returns the value as JSON.
    #[must_use]
    pub fn json(&self) -> Value {
        match self {
            Self::Empty => Value::Null,
            Self::Text(text) => json!(text),
            Self::Count(number) | Self::Number(number) => json!(number),
            Self::Decimal { value, .. } => {
                Number::from_f64(*value).map_or(Value::Null, Value::Number)
            }
            Self::Label { code, .. } => json!(code),
            Self::Flag(flag) => json!(flag),
            Self::Time { timestamp, .. } => json!(timestamp),
            Self::Age { seconds } => json!(seconds),
            Self::Distance { metres } => json!(metres),
            Self::List(cells) => cells.iter().map(Self::json).collect(),
            Self::Records(rows) => {
                let value = |row| -> Value { record_fields(rows.columns(), row).collect() };
                rows.iter().map(value).collect()
            }
        }
    }

    /// Returns the value as a CSV field.
    #[must_use]
    pub fn to_csv_field(&self) -> String {
        match self {
            Self::List(cells) => cells.iter().map(Self::to_csv_field).collect::<Vec<_>>().join(" "),
            _ => match self.json() {
                Value::Null => String::new(),
                Value::String(text) => text,
                other => other.to_string(),
            },
        }
    }

    /// Returns the value in human-readable form.
    #[must_use]
    pub fn to_display_text(&self, language: Language) -> String {
        match self {
            Self::Empty => "–".to_owned(),
            Self::Text(text) => text.clone(),
            Self::Count(number) => format_thousands(*number),
            Self::Number(number) => number.to_string(),
            Self::Decimal { value, decimals } => format!("{value:.decimals$}"),
            Self::Label { names, .. } => names.into_language(language).to_owned(),
            Self::Flag(flag) => {
                let word = if *flag { t!("output-yes") } else { t!("output-no") };
                word.into_language(language).to_owned()
            }
            Self::Time { local, zone, .. } => format_local_time(local, zone),
            Self::Age { seconds } => format_age(*seconds),
            Self::Distance { metres: metres @ ..1_000 } => format!("{metres} m"),
            Self::Distance { metres } => format!("{}.{} km", metres / 1_000, metres % 1_000 / 100),
            Self::List(cells) => cells
                .iter()
                .map(|cell| cell.to_display_text(language))
                .collect::<Vec<_>>()
                .join(", "),
            Self::Records(rows) => format_thousands(rows.len() as u64),
        }
    }

    /// Returns whether the value is numeric, and so right-aligned in tables.
    #[must_use]
    pub const fn is_number(&self) -> bool {
        matches!(
            self,
            Self::Count(_)
                | Self::Number(_)
                | Self::Decimal { .. }
                | Self::Age { .. }
                | Self::Distance { .. }
        )
    }
}

/// Formats a number with commas as thousands separators, as is usual in Mexico.
fn format_thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats `2026-11-22T08:30:00-06:00` as `2026-11-22 08:30:00 America/Mexico_City`.
fn format_local_time(local: &str, zone: &str) -> String {
    let clock = local.get(..19).unwrap_or(local).replacen('T', " ", 1);
    format!("{clock} {zone}")
}

fn format_age(seconds: u64) -> String {
    match seconds {
        ..60 => format!("{seconds} s"),
        60..7_200 => format!("{} min", seconds / 60),
        7_200..172_800 => format!("{} h", seconds / 3_600),
        _ => format!("{} d", seconds / 86_400),
    }
}
