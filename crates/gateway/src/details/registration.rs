//! What a facility knows about its patient: the person's details if it may read them, its own copy
//! of what it entered while another institution covered them, and its numbers for them.
//!
//! A copy is one facility's word. Others see it only in a case that this facility sends them.
//!
//! If the facility shared the person's own record instead, a clerk could read or replace a
//! stranger's details by registering their CURP.

use super::copy_encryption::decrypt_copy;
use super::encryption::{decrypt_value, details_for_viewer, differ, fill};
use crate::access::{Grant, Resource, Viewer};
use crate::state::GatewayState;
use api::convert::details;
use api::limits::CHART_NUMBERS_MAX;
use api::v1;
use ledger::View;
use ledger::model::{Case, DetailField, FacilityId, FormerRecord, PersonId};
use matching::normalize_chart_number;

/// What tells a receiver who the patient is.
const IDENTITY: [DetailField; 3] =
    [DetailField::FullName, DetailField::BirthDate, DetailField::Sex];

/// Decrypts what a facility's registration holds, which may be only a chart number or an NSS. The
/// caller must check access and audit the read.
pub(crate) fn stored_copy(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    facility: FacilityId,
) -> Option<v1::PersonDetails> {
    let value = view.registrations_at(person, facility).find_map(|it| it.copy)?;
    decrypt_copy(&*gateway.details_keys().ok()?, view, person, &value)
}

/// As [`stored_copy`], if it describes the patient.
pub(crate) fn facility_copy(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    facility: FacilityId,
) -> Option<v1::PersonDetails> {
    stored_copy(gateway, view, person, facility).filter(is_description)
}

pub(crate) fn is_description(copy: &v1::PersonDetails) -> bool {
    IDENTITY.iter().any(|field| !details::text(copy, *field).is_empty()) || !copy.phone.is_empty()
}

/// Returns the registration of the caller's facility, with the read to journal.
pub(super) fn own_copy(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<(Grant, v1::PersonDetails)> {
    let copy = stored_copy(gateway, viewer.view, person, viewer.facility()?)?;
    Some((viewer.decide(&Resource::Registration(person)).ok()?, copy))
}

/// Returns all details of a person that the caller may see, with the read to journal.
pub(crate) fn known_patient(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<(Grant, v1::PersonDetails)> {
    let (person, _) = viewer.view.person(person).ok()?;
    let access = viewer.decide(&Resource::Details(person)).ok();
    let shared = access.and_then(|_| details_for_viewer(gateway, viewer, person));

    let (access, mut details) = match own_copy(gateway, viewer, person) {
        Some((own_access, copy)) if shared.is_some() || is_description(&copy) => {
            (access.unwrap_or(own_access), with_own_copy(viewer, person, shared, copy))
        }
        _ => access.zip(shared)?,
    };
    fill_from_senders(gateway, viewer, person, &mut details);
    Some((access, details))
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
        add_numbers(&mut shared, &copy);
        return shared;
    }

    fill(&mut copy, &shared, &DetailField::ALL);
    copy.phone_verified = shared.phone_verified && copy.phone == shared.phone;
    copy.sign_in_limited = shared.sign_in_limited && copy.phone_verified;
    copy
}

pub(crate) const fn has_numbers(details: &v1::PersonDetails) -> bool {
    !details.chart_numbers.is_empty() || !details.nss.is_empty()
}

/// Returns only the chart numbers and the NSS.
pub(crate) fn only_numbers(details: &v1::PersonDetails) -> v1::PersonDetails {
    let mut numbers = v1::PersonDetails::default();
    add_numbers(&mut numbers, details);
    numbers
}

/// Adds the chart numbers and the NSS that `target` lacks, as far as they fit.
pub(crate) fn add_numbers(target: &mut v1::PersonDetails, source: &v1::PersonDetails) {
    for number in &source.chart_numbers {
        let is_same = |own: &String| normalize_chart_number(own) == normalize_chart_number(number);
        if target.chart_numbers.len() < CHART_NUMBERS_MAX
            && !target.chart_numbers.iter().any(is_same)
        {
            target.chart_numbers.push(number.clone());
        }
    }
    if target.nss.is_empty() {
        target.nss.clone_from(&source.nss);
    }
}

/// Names a patient who has no name of their own as their sender does, for staff who treat them.
pub(super) fn fill_from_senders(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    details: &mut v1::PersonDetails,
) {
    if details.full_name.is_empty() {
        let cases = viewer.active_cases(person).filter(|case| viewer.treats_patient_of(*case));
        let senders = cases.filter_map(|case| sender_of(viewer.view, person, case));
        fill_from_copy(gateway, viewer.view, person, senders, details);
    }
}

/// Takes a missing name, date of birth or sex from the first of these facilities that has a copy. A
/// copy with another date of birth describes someone else.
pub(super) fn fill_from_copy(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    facilities: impl IntoIterator<Item = FacilityId>,
    details: &mut v1::PersonDetails,
) {
    if IDENTITY.iter().all(|field| !details::text(details, *field).is_empty()) {
        return;
    }

    let facilities = facilities.into_iter().map(|id| view.surviving_facility(id));
    let copy = facilities
        .filter_map(|facility| facility_copy(gateway, view, person, facility))
        .find(|copy| !differ(&copy.birth_date, &details.birth_date));
    if let Some(copy) = copy {
        fill(details, &copy, &IDENTITY);
    }
}

/// Returns the facility whose staff referred or booked the patient of a case.
pub(super) fn sender_of(view: &View, person: PersonId, case: Case) -> Option<FacilityId> {
    let (booking, referral) = match case {
        Case::OfReferral { referral } => (None, view.referral(referral)),
        Case::OfCommitment { commitment } => {
            let booking = view.commitment(commitment)?;
            (Some(booking), booking.referral().and_then(|id| view.referral(id)))
        }
    };
    if let Some(facility) = referral.and_then(|it| it.origin).or_else(|| booking?.sender()) {
        return Some(facility);
    }

    // A booking does not record its author's facility, but their account and their statements do.
    let author = referral.map(|it| it.author).or_else(|| booking?.author)?;
    view.account_by_login(author).map(|account| account.profile.facility).or_else(|| {
        let mut statements = view.consents_of(person).filter_map(|(_, it)| it.attestation);
        statements.find(|it| it.recorded_by == author)?.facility
    })
}

/// Returns how the caller's facility knew one of two records before they were merged into `person`.
pub(crate) fn former_details(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    former: &FormerRecord,
) -> Option<v1::PersonDetails> {
    let view = viewer.view;
    let keys = gateway.details_keys().ok()?;
    let stored = former.details.as_ref()?;
    let own = stored.registrations().iter().filter(|it| viewer.works_at(it.facility));
    let copy =
        own.filter_map(|it| it.copy.as_ref()).find_map(|it| decrypt_copy(&keys, view, person, it));

    let mut shared = v1::PersonDetails::default();
    if viewer.decide(&Resource::Details(person)).is_ok() {
        for field in IDENTITY {
            let value =
                stored.get(field).and_then(|it| decrypt_value(&keys, view, person, field, &it));
            details::set_text(&mut shared, field, value.unwrap_or_default());
        }
    }
    Some(match copy {
        Some(copy) => with_own_copy(viewer, person, Some(shared), copy),
        None => shared,
    })
}

/// Whether the caller's institution covers a person, and so keeps their details itself.
pub(crate) fn is_covered(viewer: &Viewer<'_>, person: PersonId) -> bool {
    viewer.decide(&Resource::Contact(person)).is_ok()
}
