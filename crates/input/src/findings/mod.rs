//! Parses a file of triage findings.
//!
//! Start at [`read`]; [`SAMPLE`] is an example with every field.

use api::v1;
use errors::file_problem_message;
use i18n::Texts;
use serde::Deserialize;

/// An example file with every field.
pub const SAMPLE: &str = include_str!("sample.toml");

/// Maximum size of a findings file in bytes, many times that of the commented sample.
pub const BYTES_MAX: usize = 16 * 1_024;

/// Maximum characters of an invalid line to show in an error.
const ERROR_LINE_CHARS_MAX: usize = 80;

/// An error in a findings file.
#[derive(Debug, thiserror::Error)]
pub enum FindingsError {
    /// The file is not valid TOML with the expected keys.
    #[error("line {line}, {text:?}: {message}; cupo referral findings-sample prints an example")]
    Malformed {
        /// One-based line number.
        line: usize,
        /// The text of the line.
        text: String,
        /// The TOML parser's message.
        message: String,
    },
    /// A value is not one of those allowed.
    #[error("{key} = {given:?} is not an allowed value; cupo referral findings-sample lists them")]
    UnknownValue {
        /// The key with the invalid value.
        key: &'static str,
        /// The invalid value.
        given: String,
    },
}

impl FindingsError {
    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { line, text, message } => {
                let line = line.to_string();
                file_problem_message(
                    "findings.line",
                    &[("line", &line), ("text", text), ("said", message)],
                )
            }
            Self::UnknownValue { key, given } => {
                file_problem_message("findings.word", &[("key", key), ("given", given)])
            }
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FindingsFile {
    age_months: Option<u32>,
    respiratory_rate: Option<u32>,
    oxygen_saturation: Option<u32>,
    supplemental_oxygen: Option<bool>,
    #[serde(default)]
    hypercapnia: bool,
    systolic: Option<u32>,
    diastolic: Option<u32>,
    heart_rate: Option<u32>,
    consciousness: Option<String>,
    temperature_tenths: Option<u32>,
    pain: Option<u32>,
    pregnancy: Option<String>,
    #[serde(default)]
    signs: Vec<String>,
}

/// Parses a findings file. The cluster checks that the numbers are in range.
///
/// # Errors
/// Fails if the file is malformed or has an unknown value.
pub fn read(text: &str) -> Result<v1::Findings, FindingsError> {
    let file: FindingsFile = toml::from_str(text).map_err(|error| {
        let from = error.span().map_or(0, |span| span.start);
        let before = text.bytes().take(from).filter(|byte| *byte == b'\n').count();
        let line_text = text
            .lines()
            .nth(before)
            .unwrap_or_default()
            .trim()
            .chars()
            .take(ERROR_LINE_CHARS_MAX)
            .collect();
        let message = error.message().to_owned();
        FindingsError::Malformed { line: before + 1, text: line_text, message }
    })?;
    let consciousness = file.consciousness.map(|given| {
        let value = v1::Consciousness::from_str_name(&proto_name("CONSCIOUSNESS", &given));
        enum_number("consciousness", given, value.map(i32::from))
    });
    let pregnancy = file.pregnancy.map(|given| {
        let value = v1::Pregnancy::from_str_name(&proto_name("PREGNANCY", &given));
        enum_number("pregnancy", given, value.map(i32::from))
    });
    let signs = file.signs.into_iter().map(|given| {
        let value = v1::Sign::from_str_name(&proto_name("SIGN", &given));
        enum_number("signs", given, value.map(i32::from))
    });
    Ok(v1::Findings {
        age_months: file.age_months,
        respiratory_rate: file.respiratory_rate,
        oxygen_saturation: file.oxygen_saturation,
        supplemental_oxygen: file.supplemental_oxygen,
        hypercapnia: file.hypercapnia,
        systolic: file.systolic,
        diastolic: file.diastolic,
        heart_rate: file.heart_rate,
        consciousness: consciousness.transpose()?.unwrap_or_default(),
        temperature_tenths: file.temperature_tenths,
        pain: file.pain,
        pregnancy: pregnancy.transpose()?.unwrap_or_default(),
        signs: signs.collect::<Result<_, _>>()?,
    })
}

/// Returns a value's protobuf name: `chest-pain` becomes `SIGN_CHEST_PAIN`.
fn proto_name(list: &str, value_name: &str) -> String {
    format!("{list}_{}", value_name.to_uppercase().replace('-', "_"))
}

/// Returns the enum number in `value`. Fails if there is none, or if it is the unspecified value
/// (0), since a file should omit the key instead.
fn enum_number(key: &'static str, given: String, value: Option<i32>) -> Result<i32, FindingsError> {
    value.filter(|number| *number != 0).ok_or(FindingsError::UnknownValue { key, given })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sample_has_every_field_and_lists_every_sign() {
        let findings = read(SAMPLE).expect("the sample is valid");
        assert_eq!(findings.signs, [v1::Sign::ChestPain as i32]);
        assert_eq!((findings.age_months, findings.temperature_tenths), (Some(480), Some(384)));
        assert_eq!(findings.consciousness(), v1::Consciousness::Alert);
        assert_eq!(findings.pregnancy(), v1::Pregnancy::No);
        for number in 1..=255 {
            let Ok(sign) = v1::Sign::try_from(number) else { continue };
            let name =
                sign.as_str_name().trim_start_matches("SIGN_").to_lowercase().replace('_', "-");
            let line = format!("\n#   {name} ");
            assert!(SAMPLE.contains(&line), "the sample does not list {name}");
            let only = read(&format!("signs = [{name:?}]")).expect("valid sign");
            assert_eq!(only.signs, [number]);
        }
    }

    #[test]
    fn invalid_finding_names_its_key() {
        let check = |text: &str, expected: &str| {
            let error = read(text).expect_err("the file is invalid").to_string();
            assert!(error.contains(expected), "{error}");
        };
        check("signs = [\"bad-luck\"]", "signs = \"bad-luck\"");
        check("consciousness = \"unspecified\"", "consciousness = \"unspecified\"");
        check("pregnancy = \"perhaps\"", "pregnancy = \"perhaps\"");
        check("age_months = -1", "age_months");
        check("diagnosis = \"x\"", "diagnosis");
        assert_eq!(read("").expect("an empty file is valid"), v1::Findings::default());
    }
}
