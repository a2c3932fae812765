//! Corrects or removes a patient's registration.

use super::enrolment::{
    FIELDS, check_birth_date, check_identified, check_supported, only_fields, parse_curp,
    parse_details, registration,
};
use super::register::{apply_all, check_holder_name};
use super::roster::Roster;
use crate::access::{Resource, Viewer};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::IdentifierTokens;
use crate::services::details::encryption::{
    details_for_messages, encrypt_copy, fill, rewrap_operations,
};
use crate::services::details::registration::{facility_copy, is_covered, known_patient};
use crate::services::details::write::put_details;
use crate::state::GatewayState;
use api::convert::{details, request};
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use i18n::t;
use ledger::model::{AddedField, DetailField, FacilityId, PersonId, Revision};
use ledger::operations::{LinkPerson, MergePersons, PutRegistration};
use ledger::{Done, Operation, Outcome, Rejection};

/// A validated change to a patient's details.
struct Correction {
    details: v1::PersonDetails,
    clear: Vec<DetailField>,
}

impl Correction {
    /// Returns `None` if the request changes no detail.
    fn parse(
        gateway: &GatewayState,
        input: &v1::UpdatePatientRequest,
    ) -> Result<Option<Self>, FieldError> {
        let details = parse_details(input.details.as_ref(), gateway.clock.now())?;
        let optional = &FIELDS[1..];
        let clear = details::parse_fields("clear", &input.clear)
            .ok()
            .filter(|all| all.iter().all(|field| optional.contains(field)))
            .ok_or_else(|| only_fields("clear", optional))?;
        if let Some(field) = clear.iter().find(|it| !details::text(&details, **it).is_empty()) {
            let problem = Problem::MutuallyExclusive { other: "clear" };
            return Err(FieldError::new(details::field_name(*field), problem).within("details"));
        }

        let is_empty = clear.is_empty() && details == v1::PersonDetails::default();
        match (input.remove, is_empty, input.curp.trim().is_empty()) {
            (false, true, true) => Err(FieldError::new("details", Problem::Missing)),
            (true, false, _) => {
                Err(FieldError::new("remove", Problem::MutuallyExclusive { other: "details" }))
            }
            (true, _, false) => {
                Err(FieldError::new("remove", Problem::MutuallyExclusive { other: "curp" }))
            }
            _ => Ok((!is_empty).then_some(Self { details, clear })),
        }
    }

    /// Returns the new details, with the stored ones that the correction leaves alone.
    fn applied_to(&self, stored: Option<&v1::PersonDetails>) -> v1::PersonDetails {
        let mut details = self.details.clone();
        if let Some(stored) = stored {
            let kept: Vec<_> = FIELDS.into_iter().filter(|it| !self.clear.contains(it)).collect();
            fill(&mut details, stored, &kept);
        }
        details
    }
}

pub(in crate::services::details) async fn update(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UpdatePatientRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    gateway.while_key_is_stable(call, Box::pin(update_patient(gateway, call, input))).await
}

async fn update_patient(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UpdatePatientRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let person = request::parse_person_id("person", &input.person)?
        .ok_or_else(|| FieldError::new("person", Problem::Missing))?;
    let correction = Correction::parse(gateway, input)?;
    let curp = match input.curp.trim() {
        "" => None,
        text => Some(parse_curp(gateway, text)?),
    };

    let view = gateway.view_for_access_check(call, None).await?;
    check_supported(&view)?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let facility = Roster::of(&viewer)?.facility;
    let (person, _) = view.person(person)?;
    let copy = facility_copy(gateway, &view, person, facility);
    if copy.is_none()
        && !input.remove
        && let Err(denied) = viewer.decide(&Resource::MissingDetail(person))
    {
        gateway.record_denial(call, &viewer, person).await;
        return Err(denied);
    }

    let mut known = known_patient(gateway, &viewer, person).map(|(_, details)| details);
    if let Some(correction) = &correction {
        known = Some(correction.applied_to(known.as_ref()));
    }
    if let Some(known) = &known {
        check_birth_date(input.curp.trim(), &known.birth_date)?;
    }
    let identification = match &curp {
        Some(curp) => identification(gateway, call, &viewer, person, curp)?,
        None => None,
    };
    if let Some(Operation::MergePersons(merge)) = &identification {
        check_same_person(gateway, call, &viewer, merge.into, known.as_ref()).await?;
    }

    let mut operations = Vec::new();
    if input.remove {
        let revoke_links = loses_phone(gateway, &viewer, person, copy.as_ref(), "");
        for stored in view.registrations_at(person, facility) {
            let facility = stored.facility;
            let removal =
                PutRegistration { person, facility, copy: None, remove: true, revoke_links };
            operations.push(Operation::PutRegistration(removal));
        }
    } else if let Some(correction) = &correction {
        let change = correct(gateway, call, input, &viewer, person, facility, correction).await?;
        operations.push(Operation::PutRegistration(change));
        // No feed renews the key of a patient without a CURP.
        let outdated = rewrap_operations(&*gateway.details_keys()?, &view, person);
        gateway.apply_idempotent(call, viewer.author, outdated).await?;
    }
    let revision = apply_all(gateway, call, input, operations).await?.revision();

    let Some(applied) = gateway.apply_idempotent(call, viewer.author, identification).await?.pop()
    else {
        return Ok(response(person, revision));
    };
    match applied.outcome {
        Outcome::Done(Done::Person(survivor)) => Ok(response(survivor, applied.revision)),
        Outcome::Done(_) => Err(ErrorReason::ColleagueNeeded.into()),
        Outcome::Rejected(rejection) => Err(rejection.into()),
    }
}

/// A merge cannot be undone, so it needs the holder's name and a date of birth, which the CURP has
/// confirmed. A parent and a child may share a name.
async fn check_same_person(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    holder: PersonId,
    patient: Option<&v1::PersonDetails>,
) -> Result<(), ApiError> {
    if let Some(patient) = patient {
        check_holder_name(gateway, call, viewer, holder, &patient.full_name).await?;
    }
    if patient.is_none_or(|it| it.birth_date.is_empty()) {
        return Err(FieldError::inconsistent("curp", t!("details-curp-needs-birth-date")).into());
    }
    Ok(())
}

fn response(person: PersonId, revision: Revision) -> v1::PersonResponse {
    let number = request::person_bytes(Some(person));
    v1::PersonResponse { number, revision: revision.0, ..Default::default() }
}

/// Returns the corrected registration. If the caller covers the person, it first changes their own
/// details, which absorb any copy from before the coverage.
async fn correct(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UpdatePatientRequest,
    viewer: &Viewer<'_>,
    person: PersonId,
    facility: FacilityId,
    correction: &Correction,
) -> Result<PutRegistration, ApiError> {
    let copy = facility_copy(gateway, viewer.view, person, facility);
    let mut details = correction.applied_to(copy.as_ref());
    let mut change = registration(viewer.view, person, facility);
    change.revoke_links = loses_phone(gateway, viewer, person, copy.as_ref(), &details.phone);

    if !is_covered(viewer, person) {
        check_identified(viewer.view, person)?;
        change.copy = Some(encrypt_copy(&*gateway.details_keys()?, person, &details));
        return Ok(change);
    }

    if copy.is_some()
        && let Some((_, known)) = known_patient(gateway, viewer, person)
    {
        details = correction.applied_to(Some(&known));
    }
    let number = v1::person_reference::Person::Number(input.person.clone());
    let request = v1::PutPersonDetailsRequest {
        person: Some(v1::PersonReference { person: Some(number), ..Default::default() }),
        details: Some(details),
        clear: input.clear.clone(),
        policy_version: input.policy_version,
        author: input.author,
        request_id: input.request_id.clone(),
    };
    put_details(gateway, call, &request).await?;
    Ok(change)
}

/// Whether a copy's phone is replaced while it may be the one that gets the patient's links.
fn loses_phone(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    copy: Option<&v1::PersonDetails>,
    new_phone: &str,
) -> bool {
    copy.is_some_and(|copy| !copy.phone.is_empty() && copy.phone != new_phone)
        && details_for_messages(gateway, viewer.view, person, viewer.now)
            .is_none_or(|own| own.phone.is_empty())
}

/// Returns the operation that gives a patient their CURP; `None` if they have it.
fn identification(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    person: PersonId,
    curp: &IdentifierTokens,
) -> Result<Option<Operation>, ApiError> {
    let view = viewer.view;
    let holder = curp.find(view);
    let (_, record) = view.person(person)?;
    if holder == Some(person) {
        return Ok(None);
    }
    if record.link.is_some() {
        return Err(FieldError::inconsistent("curp", t!("details-has-identifier")).into());
    }
    viewer.decide(&Resource::FirstCurp(person, holder))?;

    let Some(into) = holder else {
        let link = curp.token_to_link(view);
        let grants_sign_in = AddedField(Some(true));
        return Ok(Some(Operation::LinkPerson(LinkPerson { person, link, grants_sign_in })));
    };
    // A merge would pass a death on, which MergePersons does only after a confirmation.
    if record.has_died() || view.person(into)?.1.has_died() {
        gateway.record_revealed_death(&call.caller, holder, call.deadline);
        return Err(Rejection::PersonDied.into());
    }
    Ok(Some(Operation::MergePersons(MergePersons { duplicate: person, into })))
}
