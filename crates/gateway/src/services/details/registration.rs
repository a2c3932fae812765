//! What a facility knows about its patient: the person's details if it may read them, and its own
//! copy of what it entered while another institution covered them.

use super::encryption::{decrypt_copy, details_for_viewer, fill};
use crate::access::{Grant, Resource, Viewer};
use crate::state::GatewayState;
use api::v1;
use ledger::View;
use ledger::model::{DetailField, FacilityId, PersonId};

/// Decrypts a facility's copy. The caller must check access and audit the read.
pub(in crate::services) fn facility_copy(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    facility: FacilityId,
) -> Option<v1::PersonDetails> {
    let value = view.registrations_at(person, facility).find_map(|it| it.copy.as_ref())?;
    decrypt_copy(&*gateway.details_keys().ok()?, view, person, value)
}

/// Returns the copy of the caller's facility, with the read to journal.
pub(super) fn own_copy(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<(Grant, v1::PersonDetails)> {
    let copy = facility_copy(gateway, viewer.view, person, viewer.facility()?)?;
    Some((viewer.decide(&Resource::Registration(person)).ok()?, copy))
}

/// Returns all details of a person that the caller may see, with the read to journal.
pub(in crate::services) fn known_patient(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<(Grant, v1::PersonDetails)> {
    let (person, _) = viewer.view.person(person).ok()?;
    let access = viewer.decide(&Resource::Details(person)).ok();
    let shared = access.and_then(|_| details_for_viewer(gateway, viewer, person));

    match own_copy(gateway, viewer, person) {
        Some((own_access, copy)) => {
            Some((access.unwrap_or(own_access), with_own_copy(viewer, person, shared, copy)))
        }
        None => access.zip(shared),
    }
}

/// Combines a person's details with a facility's copy. The one that the caller can correct wins.
pub(super) fn with_own_copy(
    viewer: &Viewer<'_>,
    person: PersonId,
    shared: Option<v1::PersonDetails>,
    mut copy: v1::PersonDetails,
) -> v1::PersonDetails {
    let Some(mut shared) = shared else { return copy };
    if is_covered(viewer, person) {
        fill(&mut shared, &copy, &DetailField::ALL);
        return shared;
    }

    fill(&mut copy, &shared, &DetailField::ALL);
    copy.phone_verified = shared.phone_verified && copy.phone == shared.phone;
    copy.sign_in_limited = shared.sign_in_limited && copy.phone_verified;
    copy
}

/// Whether the caller's institution covers a person, and so keeps their details itself.
pub(super) fn is_covered(viewer: &Viewer<'_>, person: PersonId) -> bool {
    viewer.decide(&Resource::Contact(person)).is_ok()
}
