//! Builds the operations that register a patient at a facility.

use super::entry::{FIELDS, NewPatient};
use crate::access::{Resource, Viewer};
use crate::details::contact_source::ContactSource;
use crate::details::copy_encryption::encrypt_copy;
use crate::details::encryption::{DetailValues, fill};
use crate::details::registration::{is_covered, is_description, stored_copy};
use crate::details::sources::put_details;
use crate::details::write::check_enabled;
use crate::errors::ApiError;
use crate::identify::tokenize;
use crate::state::GatewayState;
use api::convert::consent_term;
use api::{FieldError, v1};
use identity::{TemporaryId, TemporaryKind};
use ledger::model::{
    Action, Channel, Evidence, FacilityId, InstitutionCode, Moment, PersonId, PersonStatus,
    Purpose, Purposes, Scope,
};
use ledger::operations::{GrantConsent, PutRegistration, RegisterOwnPatient, RegisterPerson};
use ledger::{HoldTarget, Operation, Rejection, Requester, View};

/// A request to register a patient.
pub(crate) struct Enrolment<'a> {
    pub patient: &'a NewPatient,
    /// The person, if the caller has already matched them.
    pub known: Option<PersonId>,
    pub facility: FacilityId,
    /// How the patient consented before the caller, if they did.
    pub consent: Option<Channel>,
    /// The start of a visit that is booked next, which a consent must cover.
    pub visit: Option<Moment>,
    /// The request ID, from which a new person's ID is derived.
    pub request: u128,
}

impl Enrolment<'_> {
    /// Returns the patient's ID, or the one that this request and its retries give them.
    pub(super) fn person(&self, gateway: &GatewayState, view: &View) -> Result<PersonId, ApiError> {
        let id = match (self.known, self.patient.tokens()) {
            (Some(person), _) => person,
            (None, Some(curp)) => curp.person_id(view, self.request),
            (None, None) => {
                // This identifier is never linked. It only keeps callers from choosing an ID.
                let clues = view.facility(self.facility).ok_or(Rejection::UnknownFacility)?.clues;
                let label =
                    format!("P-{:x}", ledger::record_hash(0, self.patient.key().as_bytes()));
                let seed = TemporaryId::new(TemporaryKind::Unidentified, clues, &label)
                    .map_err(|_| Rejection::Internal)?;
                tokenize(&gateway.settings.identity_keys, &seed.into())?.new_person_id(self.request)
            }
        };
        match view.person(id) {
            Err(Rejection::UnknownPerson) => Ok(id),
            found => Ok(found?.0),
        }
    }
}

/// Returns the patient's ID, and the operations to apply in order. They replace no stored value,
/// and there are none if nothing is new.
pub(crate) fn plan(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    enrolment: &Enrolment<'_>,
) -> Result<(PersonId, Vec<Operation>), ApiError> {
    let view = viewer.view;
    check_enabled(view)?;
    viewer.decide(&Resource::Facility(enrolment.facility))?;
    let institution = viewer.institution.ok_or(Rejection::RoleMissing)?;
    let person = enrolment.person(gateway, view)?;

    let facility = enrolment.facility;
    let entered = &enrolment.patient.details;

    let mut operations = Vec::new();
    let covered = if view.person(person).is_ok() {
        is_covered(viewer, person)
    } else if enrolment.patient.curp.is_none() {
        operations.push(Operation::RegisterOwnPatient(RegisterOwnPatient { person, facility }));
        // A CURP that is added later may show that the consent was needed.
        if let (Some(channel), None) = (enrolment.consent, enrolment.visit) {
            operations.push(statement(viewer, person, institution, channel, None)?);
        }
        true
    } else {
        let link = enrolment.patient.tokens().map(|curp| curp.token_to_link(view));
        let status = PersonStatus::Registered;
        operations.push(Operation::RegisterPerson(RegisterPerson { person, status, link }));
        view.policy().is_some_and(|(_, policy)| policy.unaffiliated == Some(institution))
    };

    let keys = gateway.details_keys()?;
    let stored = stored_copy(gateway, view, person, facility);
    let mut copy = stored.clone().unwrap_or_default();
    // A row with another chart number may be a relative's, so it adds none.
    if copy.chart_numbers.is_empty() {
        copy.chart_numbers.clone_from(&entered.chart_numbers);
    }
    if copy.nss.is_empty() {
        copy.nss.clone_from(&entered.nss);
    }
    let mut details = copy.clone();
    fill(&mut details, entered, &FIELDS);

    if covered {
        let mut values = DetailValues::valid_fields(&details, viewer.now);
        values.0.retain(|(field, _)| !view.has_detail(person, *field));
        if !values.is_empty() {
            let set = values.encrypt(&keys, view, person, ContactSource::TRUSTED, viewer.now);
            operations.push(put_details(person, set, &FIELDS));
        }
    } else {
        let has_copy = stored.as_ref().is_some_and(is_description);
        match enrolment.consent {
            _ if has_basis(viewer, person, enrolment.visit) => {}
            Some(channel) => {
                operations.push(statement(viewer, person, institution, channel, enrolment.visit)?);
            }
            None if has_copy => {}
            None => {
                return Err(
                    Rejection::NeedsPermission { institution, purpose: Purpose::Booking }.into()
                );
            }
        }
        copy = details;
    }

    let registration = registration(view, person, facility);
    if copy != stored.unwrap_or_default() {
        check_identified(view, person)?;
        let copy = Some(encrypt_copy(&keys, view, person, facility, &copy));
        operations.push(Operation::PutRegistration(PutRegistration { copy, ..registration }));
    } else if view.registrations_at(person, facility).next().is_none() {
        operations.push(Operation::PutRegistration(registration));
    }
    Ok((person, operations))
}

/// Whether the caller's institution may register a person or, if there is a visit, book it.
pub(crate) fn has_basis(viewer: &Viewer<'_>, person: PersonId, visit: Option<Moment>) -> bool {
    let Viewer { view, now, institution: Some(institution), .. } = *viewer else { return false };
    let purpose = Purpose::Booking;
    let Some(start) = visit else {
        return view.legal_basis(person, institution, Action::Disclose, purpose, now).is_ok();
    };

    let requester = Requester { person: Some(person), ..Requester::default() };
    let target = HoldTarget { institution, purpose, starts_at: start, valid_beyond: start, now };
    view.basis_for_hold(&requester, &target).is_ok()
}

/// Rejects a copy for an unidentified patient, because it would pass to the person they match.
pub(super) fn check_identified(view: &View, person: PersonId) -> Result<(), Rejection> {
    match view.person(person) {
        Ok((_, record)) if record.status == PersonStatus::Unidentified => {
            Err(Rejection::DetailProtected)
        }
        _ => Ok(()),
    }
}

/// Returns a registration without a copy. It replaces the copy of a facility that was merged too.
pub(super) fn registration(view: &View, person: PersonId, facility: FacilityId) -> PutRegistration {
    let stored = view.registrations_at(person, facility).find(|it| it.copy.is_some());
    let facility = stored.map_or(facility, |it| it.facility);
    PutRegistration { person, facility, copy: None, remove: false, revoke_links: false }
}

/// Returns the caller's statement that a person agreed to be booked at their institution.
pub(super) fn statement(
    viewer: &Viewer<'_>,
    person: PersonId,
    institution: InstitutionCode,
    channel: Channel,
    visit: Option<Moment>,
) -> Result<Operation, FieldError> {
    let term = v1::ConsentTerm { kind: v1::ConsentTermKind::Booking.into(), base_time: None };
    let usual_end = consent_term::parse_end(&term, viewer.now)?;
    let scope = Scope {
        purposes: Purposes(Purpose::Booking as u8 | Purpose::Teleconsultation as u8),
        institutions: vec![institution],
        from: Moment::ZERO,
        until: visit.map_or(usual_end, consent_term::after_visit),
    };
    let witness = Some(viewer.author.principal);
    let evidence = Some(Evidence::StaffStatement);
    Ok(Operation::GrantConsent(GrantConsent { person, scope, channel, witness, evidence }))
}
