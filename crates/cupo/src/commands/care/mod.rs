//! `cupo study`, `cupo medicine` and `cupo document`.

pub(super) mod document;
mod document_sync;
pub(super) mod line;
pub(super) mod stock;
pub(super) mod study;

use super::options::person_args::{PersonArgs, person_reference};
use clap::Args;
use errors::LocalError;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use wire::v1::{self, PersonReference};

/// The consistency of a read that follows a change, which another node may have made.
const LATEST: Option<v1::Consistency> =
    Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });

/// The facility for which a command acts.
#[derive(Clone, Copy, Debug, Args)]
pub struct OwnFacility {
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("care-help-facility")))]
    facility: Option<Clues>,
}

impl OwnFacility {
    /// Returns the facility's resource name, or an empty string for the caller's own.
    fn name(self) -> String {
        self.facility.map(facility_name).unwrap_or_default()
    }
}

fn facility_name(clues: Clues) -> String {
    format!("facilities/{clues}")
}

/// Converts the arguments to a person reference, if they name a person.
fn optional_person(args: &PersonArgs) -> Result<Option<PersonReference>, LocalError> {
    Ok(Some(person_reference(args)?).filter(|reference| reference.person.is_some()))
}
