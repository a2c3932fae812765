//! Checks a ward that the caller names against the patient's age, which the ledger cannot read.

use crate::admission::CallContext;
use crate::services::details::stored_age_and_sex;
use crate::state::GatewayState;
use i18n::t;
use ledger::View;
use ledger::model::{AgeGroup, Place, RequestId, Role, ServiceKind};
use ledger::operations::Hold;
use wire::convert::need::is_outside_age_group;
use wire::convert::request;
use wire::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use wire::{FieldError, MutatingRequest, v1};

/// Rejects a hold or booking that lists a ward for another age. A ward may still take such a
/// patient, by agreeing to the transfer or by booking its own bed.
pub(super) fn check(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &dyn MutatingRequest,
    hold: &Hold,
    summary: Option<&v1::CaseSummary>,
) -> Result<(), FieldError> {
    let mut wards = restricted_wards(call, view, input, hold).peekable();
    if hold.agreed.0.is_some() || wards.peek().is_none() {
        return Ok(());
    }

    let age_years = summary.and_then(|it| it.age_years).or_else(|| {
        let person = request::person_bytes(hold.person);
        stored_age_and_sex(gateway, call, view, input.author(), &person)?.0
    });
    let Some((field, _)) = wards.find(|(_, group)| is_outside_age_group(*group, age_years)) else {
        return Ok(());
    };

    // A retry gets its first outcome, even if the age has been corrected since.
    let id = RequestId::Unique(request::parse_uuid("request_id", input.request_id())?);
    if view.cached_outcome(&id).is_some() {
        return Ok(());
    }

    let (leg, candidate) = field;
    let texts = t!("api-ward-excludes-age", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
    Err(FieldError::inconsistent(&format!("legs[{leg}].candidates[{candidate}]"), texts))
}

/// Returns the position and age group of each listed ward that admits only adults or only children,
/// except the caller's own.
fn restricted_wards(
    call: &CallContext,
    view: &View,
    input: &dyn MutatingRequest,
    hold: &Hold,
) -> impl Iterator<Item = ((usize, usize), v1::AgeGroup)> {
    let author = call.caller.resolve_author(input.author()).ok().flatten();
    let is_facility = author.is_some_and(|author| author.role == Role::Facility);
    let age_group = move |place: Place| {
        let Place::Bed(id) = place else { return None };
        let ward = view.service(id)?;
        let ServiceKind::Bed(bed) = ward.profile.kind else { return None };
        let is_own = is_facility && call.caller.works_at(view, ward.facility);
        match bed.age {
            _ if is_own || !bed.area.admits_by_age() => None,
            AgeGroup::Any => None,
            AgeGroup::Adult => Some(v1::AgeGroup::Adult),
            AgeGroup::Paediatric => Some(v1::AgeGroup::Paediatric),
        }
    };

    hold.items.iter().enumerate().flat_map(move |(leg, item)| {
        let places = item.candidates.iter().enumerate();
        places.filter_map(move |(index, place)| Some(((leg, index), age_group(*place)?)))
    })
}
