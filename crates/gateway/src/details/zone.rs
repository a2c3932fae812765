//! The time zone in which a patient attends a visit.

use super::encryption::stored_details;
use crate::state::GatewayState;
use api::{names, v1};
use calendar::{Zone, zone_of_municipality};
use ledger::View;
use notifications::timing::parse_zone_or_default;
use workers::messages::visit::Visit;

/// Returns the zone of the patient's home if they attend from there and it is known, and otherwise
/// that of their facility.
pub(crate) fn patient_zone(gateway: &GatewayState, view: &View, visit: &Visit<'_>) -> Zone {
    // A patient with a room at their own unit lives near it, even if they end up telephoning.
    if visit.mode.is_from_home()
        && view.participants(visit.id).count() == 1
        && let Ok((person, _)) = view.person(visit.person)
        && let Some(details) = stored_details(gateway, view, person)
        && let Some(zone) = home_zone(view, &details)
    {
        return zone;
    }
    parse_zone_or_default(&visit.profile.zone)
}

/// Returns the zone of a person's postcode, or else that of their usual clinic.
pub(super) fn home_zone(view: &View, details: &v1::PersonDetails) -> Option<Zone> {
    let municipality = geography::municipality_of_postcode(&details.postcode);
    municipality.and_then(zone_of_municipality).or_else(|| {
        let clinic = names::facility(view, "home_facility", &details.home_facility).ok()?;
        Zone::parse(&view.facility(clinic)?.profile.zone).ok()
    })
}
