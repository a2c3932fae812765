//! Builds the operations that register a patient at a facility.

use crate::access::{Resource, Viewer};
use crate::errors::ApiError;
use crate::identify::{IdentifierTokens, tokenize};
use crate::services::details::contact_source::ContactSource;
use crate::services::details::encryption::{DetailValues, age_years, differ, encrypt_copy, fill};
use crate::services::details::registration::{facility_copy, is_covered};
use crate::services::details::sources::{put_details, to_sex};
use crate::services::details::write::check_enabled;
use crate::state::GatewayState;
use api::convert::{consent_term, details};
use api::{FieldError, Problem, v1};
use i18n::t;
use identity::{Bilingual, Curp, TemporaryId, TemporaryKind};
use ledger::model::{
    Action, AddedField, Channel, DetailField, Evidence, FacilityId, Feature, InstitutionCode,
    Moment, PersonId, PersonStatus, Purpose, Purposes, Scope,
};
use ledger::operations::{GrantConsent, PutRegistration, RegisterPerson};
use ledger::{HoldTarget, Operation, Rejection, Requester, View};
use notifications::text::normalized_words;

/// The details that a registration holds.
pub(super) const FIELDS: [DetailField; 4] =
    [DetailField::FullName, DetailField::BirthDate, DetailField::Sex, DetailField::Phone];

/// A validated patient. It has no `Debug`, so that it cannot be logged.
#[derive(Clone)]
pub(in crate::services) struct NewPatient {
    pub curp: Option<IdentifierTokens>,
    pub details: v1::PersonDetails,
}

impl NewPatient {
    /// Validates a patient. An empty `curp` means that they have none.
    pub fn parse(
        gateway: &GatewayState,
        curp: &str,
        details: &v1::PersonDetails,
    ) -> Result<Self, ApiError> {
        let now = gateway.clock.now();
        let curp = curp.trim();
        let tokens = if curp.is_empty() { None } else { Some(parse_curp(gateway, curp)?) };
        let mut details = parse_details(Some(details), now)?;
        if details.full_name.is_empty() {
            return Err(FieldError::new("full_name", Problem::Missing).within("details").into());
        }

        check_birth_date(curp, &details.birth_date)?;
        if let Ok(curp) = Curp::parse(curp) {
            let birth_date = curp.birth_date().to_string();
            if details.birth_date.is_empty() && age_years(&birth_date, now).is_some() {
                details.birth_date = birth_date;
            }
            if details.sex() == v1::Sex::Unspecified {
                details.set_sex(to_sex(curp.is_female()));
            }
        }
        Ok(Self { curp: tokens, details })
    }

    /// Returns a text that is equal for two entries of the same person.
    pub fn key(&self) -> String {
        let v1::PersonDetails { full_name, birth_date, phone, .. } = &self.details;
        match &self.curp {
            Some(curp) => audit::to_hex(&curp.current_link.token),
            None if birth_date.is_empty() => format!("{}/{phone}", name_key(full_name)),
            None => format!("{}/{birth_date}", name_key(full_name)),
        }
    }
}

/// Returns a name without its case, accents and word order.
pub(in crate::services) fn name_key(name: &str) -> String {
    let mut words = normalized_words(name);
    words.sort_unstable();
    words.join(" ")
}

/// Rejects a CURP of someone who was born on another day, such as a child's mother.
pub(super) fn check_birth_date(curp: &str, birth_date: &str) -> Result<(), FieldError> {
    if Curp::parse(curp).is_ok_and(|curp| differ(&curp.birth_date().to_string(), birth_date)) {
        return Err(FieldError::inconsistent("curp", t!("details-curp-other-birth-date")));
    }
    Ok(())
}

/// Parses a request's `curp` field.
pub(super) fn parse_curp(gateway: &GatewayState, text: &str) -> Result<IdentifierTokens, ApiError> {
    let curp = Curp::parse(text)
        .map_err(|error| FieldError::new("curp", Problem::InvalidIdentifier(error.texts())))?;
    tokenize(&gateway.settings.identity_keys, &curp.into())
}

/// Returns a request's `details` in their canonical form.
pub(super) fn parse_details(
    input: Option<&v1::PersonDetails>,
    now: Moment,
) -> Result<v1::PersonDetails, FieldError> {
    let mut parsed = v1::PersonDetails::default();
    for (field, text) in DetailValues::parse(input, now)?.0 {
        if !FIELDS.contains(&field) {
            return Err(only_fields("details", &FIELDS));
        }
        details::set_text(&mut parsed, field, text);
    }
    Ok(parsed)
}

pub(super) fn only_fields(name: &str, allowed: &[DetailField]) -> FieldError {
    let fields =
        allowed.iter().map(|field| details::field_name(*field)).collect::<Vec<_>>().join(", ");
    FieldError::new(name, Problem::MalformedValue(t!("details-unknown-field", fields)))
}

/// Fails unless the cluster can store registrations.
pub(in crate::services) fn check_supported(view: &View) -> Result<(), Rejection> {
    if !view.level().supports(Feature::FacilityPatients) {
        return Err(Rejection::UpgradeUnfinished { level: Feature::FacilityPatients.level() });
    }
    check_enabled(view)
}

/// A request to register a patient.
pub(in crate::services) struct Enrolment<'a> {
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
        let id = match (self.known, &self.patient.curp) {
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
pub(in crate::services) fn plan(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    enrolment: &Enrolment<'_>,
) -> Result<(PersonId, Vec<Operation>), ApiError> {
    let view = viewer.view;
    check_supported(view)?;
    viewer.decide(&Resource::Facility(enrolment.facility))?;
    let institution = viewer.institution.ok_or(Rejection::RoleMissing)?;
    let person = enrolment.person(gateway, view)?;

    let mut operations = Vec::new();
    let covered = if view.person(person).is_ok() {
        is_covered(viewer, person)
    } else {
        let link = enrolment.patient.curp.as_ref().map(|curp| curp.token_to_link(view));
        let status = PersonStatus::Registered;
        operations.push(Operation::RegisterPerson(RegisterPerson { person, status, link }));
        view.policy().is_some_and(|(_, policy)| policy.unaffiliated == Some(institution))
    };

    let keys = gateway.details_keys()?;
    let facility = enrolment.facility;
    let stored_copy = facility_copy(gateway, view, person, facility);
    let mut details = stored_copy.clone().unwrap_or_else(|| enrolment.patient.details.clone());
    fill(&mut details, &enrolment.patient.details, &FIELDS);
    let registration = registration(view, person, facility);

    if covered {
        let mut values = DetailValues::valid_fields(&details, viewer.now);
        values
            .0
            .retain(|(field, _)| view.details(person).is_none_or(|it| it.get(*field).is_none()));
        if !values.is_empty() {
            let set = values.encrypt(&keys, view, person, ContactSource::TRUSTED, viewer.now);
            operations.push(put_details(person, set, &FIELDS));
        }
        if view.registrations_at(person, facility).next().is_none() {
            operations.push(Operation::PutRegistration(registration));
        }
        return Ok((person, operations));
    }

    let purpose = Purpose::Booking;
    if !has_basis(viewer, person, institution, enrolment.visit) {
        match enrolment.consent {
            Some(channel) => {
                operations.push(statement(viewer, person, institution, channel, enrolment.visit)?)
            }
            None if stored_copy.is_some() => {}
            None => return Err(Rejection::NeedsPermission { institution, purpose }.into()),
        }
    }
    if stored_copy.as_ref() != Some(&details) {
        check_identified(view, person)?;
        let copy = Some(encrypt_copy(&keys, person, &details));
        operations.push(Operation::PutRegistration(PutRegistration { copy, ..registration }));
    }
    Ok((person, operations))
}

/// Whether an institution may register a person or, if there is a visit, book it.
fn has_basis(
    viewer: &Viewer<'_>,
    person: PersonId,
    institution: InstitutionCode,
    visit: Option<Moment>,
) -> bool {
    let Viewer { view, now, .. } = *viewer;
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
fn statement(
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
    let evidence = AddedField(Some(Evidence::StaffStatement));
    Ok(Operation::GrantConsent(GrantConsent { person, scope, channel, witness, evidence }))
}
