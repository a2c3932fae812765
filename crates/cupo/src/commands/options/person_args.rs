//! Arguments that identify a person, and their conversion to the API message.

use super::shell::quote;
use api::v1::person_reference::Person;
use api::v1::{PersonReference, Standing, TemporaryIdentifier};
use bytes::Bytes;
use clap::Args;
use errors::LocalError;
use i18n::{localize, t};
use input::values::{ValueError, invalid};
use input::{files, values};
use std::path::{Path, PathBuf};
use uuid::Uuid;

/// Identifies a person in one of three ways. A CURP is never passed as an argument, because
/// arguments appear in the process list and the shell history.
#[derive(Clone, Debug, Args)]
#[group(id = "named", required = true, multiple = false)]
pub struct PersonArgs {
    #[arg(long = "person", alias = "number",
        value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-named-number")))]
    pub number: Option<Uuid>,
    #[arg(long, value_name = "FILE|-",
        help = localize(t!("help-named-curp")))]
    pub curp: Option<PathBuf>,
    #[arg(long, value_parser = parse_temporary_id, value_name = "KIND:CLUES:LABEL",
        help = localize(t!("help-named-temporary")))]
    pub temporary: Option<TemporaryIdentifier>,
}

impl PersonArgs {
    /// Returns the option that identifies the same person in a suggested command.
    pub(crate) fn to_option(&self) -> Option<String> {
        if let Some(number) = self.number {
            return Some(format!("--person {number}"));
        }
        if let Some(file) = &self.curp {
            return Some(format!("--curp {}", quote(&file.to_string_lossy())));
        }
        let id = self.temporary.as_ref()?;
        let kind = id.kind().as_str_name().trim_start_matches("STANDING_").to_ascii_lowercase();
        let text = format!("{kind}:{}:{}", id.clues, id.label);
        Some(format!("--temporary {}", quote(&text)))
    }
}

/// Parses a temporary identifier such as `newborn:OCIMB000123:W-17`.
fn parse_temporary_id(text: &str) -> Result<TemporaryIdentifier, ValueError> {
    let parsed = || {
        let (kind, rest) = text.split_once(':')?;
        let (clues, label) = rest.split_once(':')?;
        let kind = match kind {
            "newborn" => Standing::Newborn,
            "foreigner" => Standing::Foreigner,
            "unidentified" => Standing::Unidentified,
            _ => return None,
        };
        let clues = ledger::model::Clues::parse(clues).ok()?.to_string();
        let fits = (1..=identity::limits::TEMPORARY_CHARACTERS_MAX).contains(&label.len());
        fits.then(|| TemporaryIdentifier { kind: kind.into(), clues, label: label.to_owned() })
    };
    parsed().ok_or_else(|| invalid(t!("cli-temporary-identifier-format")))
}

/// Maximum size of a CURP file, in bytes: one line plus whitespace.
const CURP_FILE_BYTES_MAX: usize = 256;

/// Converts the arguments to a person reference. A CURP is validated locally, so that a mistyped
/// one is never sent.
pub(crate) fn person_reference(args: &PersonArgs) -> Result<PersonReference, LocalError> {
    let person = match (&args.number, &args.curp, &args.temporary) {
        (Some(number), _, _) => return Ok(reference_by_id(*number)),
        (_, Some(file), _) => Some(Person::Curp(read_curp(file)?)),
        (_, _, Some(temporary)) => Some(Person::Temporary(temporary.clone())),
        (None, None, None) => None,
    };
    Ok(PersonReference { person, ..Default::default() })
}

/// Returns a reference to a person by ID.
pub(crate) fn reference_by_id(number: Uuid) -> PersonReference {
    let person = Some(Person::Number(Bytes::copy_from_slice(number.as_bytes())));
    PersonReference { person, ..Default::default() }
}

/// Reads and validates the CURP in a file.
pub(crate) fn read_curp(file: &Path) -> Result<String, LocalError> {
    let text = files::read_file_or_line(file, CURP_FILE_BYTES_MAX)?;
    values::parse_curp(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
}
