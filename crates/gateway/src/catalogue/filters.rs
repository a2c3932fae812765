//! Parses the filters that select facilities.

use crate::errors::ApiError;
use api::{FieldError, Problem, names};
use i18n::t;
use ledger::model::{FacilityId, InstitutionCode};
use ledger::{Rejection, View};
use occupancy::Region;

/// Parses an institution code filter; `None` if it is empty.
pub(crate) fn read_institution(code: &str) -> Result<Option<InstitutionCode>, FieldError> {
    if code.is_empty() {
        return Ok(None);
    }
    let invalid = || FieldError::new("institution_code", Problem::InvalidInstitution);
    InstitutionCode::parse(code).map(Some).ok_or_else(invalid)
}

/// Resolves a request's `region`, and returns its facility if it names one.
pub(crate) fn parse_region(
    view: &View,
    region: &str,
) -> Result<(Region, Option<FacilityId>), ApiError> {
    Ok(if region.is_empty() {
        (Region::Country, None)
    } else if region.starts_with("facilities/") {
        let id = names::facility(view, "region", region)?;
        let facility = view.facility(id).ok_or(Rejection::UnknownFacility)?;
        (Region::Hospital(facility.clues.to_string()), Some(id))
    } else {
        let problem = || Problem::MalformedValue(t!("occupancy-region-unknown").into());
        let state = geography::find_state(&region.to_ascii_uppercase())
            .ok_or_else(|| FieldError::new("region", problem()))?;
        (Region::State(state.clues_prefix.to_owned()), None)
    })
}
