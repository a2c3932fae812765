//! `cupo study`, `cupo medicine` and `cupo document`.

mod attachment;
pub(super) mod document;
mod document_sync;
mod file_contents;
mod inbox;
pub(super) mod line;
mod open_files;
mod outbox;
pub(super) mod stock;
pub(super) mod study;

use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::access_service_client::AccessServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{self, PersonReference};
use clap::Args;
use client::LATEST;
use errors::LocalError;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;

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

    /// Fetches the named facility, or else the caller's own.
    async fn fetch(self, context: &Context) -> Result<v1::Facility, CommandError> {
        let mut clues = self.facility;
        if clues.is_none() {
            let request = v1::GetCallerRequest {};
            let caller = request!(context, read, AccessServiceClient::get_caller, request)?;
            clues = Clues::parse(caller.facility.clues()).ok();
        }
        let missing = || LocalError::impossible(t!("care-cli-facility-missing"));
        let name = facility_name(clues.ok_or_else(missing)?);
        let request = v1::GetFacilityRequest { name, consistency: LATEST };
        let found = request!(context, read, CatalogueServiceClient::get_facility, request)?;
        Ok(found.facility.unwrap_or_default())
    }
}

fn facility_name(clues: Clues) -> String {
    Name::Facility(clues.as_str()).to_string()
}

/// Converts the arguments to a person reference, if they name a person.
fn optional_person(args: &PersonArgs) -> Result<Option<PersonReference>, LocalError> {
    Ok(Some(person_reference(args)?).filter(|reference| reference.person.is_some()))
}
