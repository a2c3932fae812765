//! The facilities that a user's sheets cover. The services enforce the same limits; checking them
//! here rejects a sheet before any of it is applied.

use super::with_subject;
use crate::limits::IMPORT_FACILITIES_MAX;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::portal::Portal;
use api::names::NameField;
use api::v1;
use i18n::t;
use ledger::model::Clues;

/// Returns the user's facility, unless they are an operator or their login covers an institution,
/// in which case a cookie holds today's facility.
pub(super) fn only_facility(context: &RequestContext<'_>) -> Option<Clues> {
    let has_one = context.portal == Some(Portal::Ward) && context.cookie("facility").is_empty();
    Clues::parse(context.caller.facility.clues()).ok().filter(|_| has_one)
}

pub(super) fn includes_institution(context: &RequestContext<'_>, name: &str) -> bool {
    context.portal == Some(Portal::Operations) || name.code() == context.caller.institution_code
}

/// Fetches the facilities that a template lists.
pub(super) async fn fetch_all(
    context: &RequestContext<'_>,
) -> Result<Vec<v1::Facility>, PageError> {
    if only_facility(context).is_some() {
        return Ok(vec![context.facility_at(&context.caller.facility, linearizable()).await?]);
    }
    let all = rpc_list!(
        context,
        Catalogue
            .list_facilities(ListFacilitiesRequest {
                state: context.required_field("state")?,
                institution_code: context.required_field("institution")?,
                consistency: linearizable(),
            })
            .facilities
    );
    if all.is_empty() {
        return Err(context.input_error(t!("web-import-no-facilities")));
    }
    check_count(context, all.len())?;
    Ok(all)
}

/// Rejects a sheet with too many facilities.
pub(super) fn check_count(context: &RequestContext<'_>, count: usize) -> Result<(), PageError> {
    let max = IMPORT_FACILITIES_MAX;
    if count > max {
        let message = t!(context, "web-import-too-many-facilities", count, max);
        return Err(PageError::InvalidInput(message));
    }
    Ok(())
}

/// Fetches a facility that a sheet names. It must be open, the user's, and named by its current
/// code, so that two codes cannot give it conflicting rows.
pub(super) async fn fetch(
    context: &RequestContext<'_>,
    name: &str,
) -> Result<v1::Facility, PageError> {
    let clues = name.clues();
    let facility = context
        .facility_at(name, linearizable())
        .await
        .map_err(|failure| with_subject(context, clues, failure))?;
    let is_own = match only_facility(context) {
        Some(_) => context.own_facility().await?.name == facility.name,
        None => includes_institution(context, &facility.institution),
    };
    let message = if !is_own {
        t!(context, "web-import-other-facility", clues)
    } else if facility.status() != v1::FacilityStatus::Open {
        t!(context, "web-import-closed-facility", clues)
    } else if facility.name != name {
        t!(context, "web-import-former-code", clues, current = facility.name.clues())
    } else {
        return Ok(facility);
    };
    Err(PageError::InvalidInput(message))
}
