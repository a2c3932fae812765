//! Corrects or removes a patient's registration.

use super::comparison::has_curp;
use super::enrolment::{check_identified, registration};
use super::entry::{EnteredCurp, FIELDS, holder_name, only_fields, parse_details};
use super::identity_change::Request;
use super::register::{apply_all, parse_consent};
use super::roster::Roster;
use super::{identity_change, required_person};
use crate::access::{Resource, Viewer};
use crate::admission::CallContext;
use crate::details::copy_encryption::encrypt_copy;
use crate::details::encryption::{details_for_messages, fill, rewrap_operations};
use crate::details::registration::{
    facility_copy, has_numbers, is_covered, known_patient, only_numbers, stored_copy,
};
use crate::details::write::{check_enabled, put_details};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{details, request};
use api::{FieldError, Problem, v1};
use i18n::t;
use ledger::model::{DetailField, FacilityId, IdentityChange, PersonId, Revision};
use ledger::operations::PutRegistration;
use ledger::{Operation, View};

/// A validated change to a patient's details.
struct Correction {
    details: v1::PersonDetails,
    clear: Vec<DetailField>,
    clears_chart_numbers: bool,
    clears_nss: bool,
}

impl Correction {
    /// Returns `None` if the request changes no detail.
    fn parse(
        gateway: &GatewayState,
        input: &v1::UpdatePatientRequest,
    ) -> Result<Option<Self>, FieldError> {
        let details = parse_details(input.details.as_ref(), gateway.clock.now())?;
        let mut names = input.clear.clone();
        names.retain(|name| !details::NUMBER_FIELDS.contains(&name.as_str()));
        let optional = &FIELDS[1..];
        let clear = details::parse_fields("clear", &names)
            .ok()
            .filter(|all| all.iter().all(|field| optional.contains(field)))
            .ok_or_else(|| only_fields("clear", optional))?;

        let [charts, nss] = details::NUMBER_FIELDS;
        let is_cleared = |name: &str| input.clear.iter().any(|it| it == name);
        let mut set: Vec<_> = FIELDS
            .into_iter()
            .filter(|field| !details::text(&details, *field).is_empty())
            .map(details::field_name)
            .collect();
        set.extend((!details.chart_numbers.is_empty()).then_some(charts));
        set.extend((!details.nss.is_empty()).then_some(nss));
        if let Some(name) = set.iter().find(|name| is_cleared(name)) {
            let problem = Problem::MutuallyExclusive { other: "clear" };
            return Err(FieldError::new(name, problem).within("details"));
        }

        let is_empty = input.clear.is_empty() && set.is_empty();
        let keeps_curp = input.curp.trim().is_empty() && !input.replace_curp;
        match (input.remove, is_empty, keeps_curp) {
            (false, true, true) => Err(FieldError::new("details", Problem::Missing)),
            (true, false, _) => {
                Err(FieldError::new("remove", Problem::MutuallyExclusive { other: "details" }))
            }
            (true, _, false) => {
                Err(FieldError::new("remove", Problem::MutuallyExclusive { other: "curp" }))
            }
            _ => Ok((!is_empty).then_some(Self {
                details,
                clear,
                clears_chart_numbers: is_cleared(charts),
                clears_nss: is_cleared(nss),
            })),
        }
    }

    /// Returns the new details, with the stored ones that the correction leaves alone.
    fn applied_to(&self, stored: Option<&v1::PersonDetails>) -> v1::PersonDetails {
        let mut details = self.details.clone();
        let Some(stored) = stored else { return details };

        let kept: Vec<_> = FIELDS.into_iter().filter(|it| !self.clear.contains(it)).collect();
        fill(&mut details, stored, &kept);
        if details.chart_numbers.is_empty() && !self.clears_chart_numbers {
            details.chart_numbers.clone_from(&stored.chart_numbers);
        }
        if details.nss.is_empty() && !self.clears_nss {
            details.nss.clone_from(&stored.nss);
        }
        details
    }
}

pub(crate) async fn update(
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
    let person = required_person("person", &input.person)?;
    let correction = Correction::parse(gateway, input)?;
    let curp = EnteredCurp::parse(gateway, &input.curp)?;
    let consent = parse_consent(input.consent)?;

    let view = gateway.view_for_access_check(call, None).await?;
    check_enabled(&view)?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let facility = Roster::of(&viewer)?.facility;
    let (person, _) = view.person(person)?;
    if facility_copy(gateway, &view, person, facility).is_none()
        && !input.remove
        && let Err(denied) = viewer.decide(&Resource::MissingDetail(person))
    {
        gateway.record_denial(call, &viewer, person).await;
        return Err(denied);
    }

    let change = identity_change_of(&view, person, curp.as_ref(), input.replace_curp)?;
    if let Some(curp) = curp.as_ref().filter(|_| change.is_some()) {
        let known = known_patient(gateway, &viewer, person).map(|(_, details)| details);
        let known = correction.as_ref().map(|it| it.applied_to(known.as_ref())).or(known);
        let known = known.ok_or_else(|| FieldError::new("details", Problem::Missing))?;
        curp.check(gateway, call, &viewer, &known, input.confirm_curp).await?;
        check_birth_date_is_known(gateway, &viewer, curp, &known)?;
    }

    let mut operations = Vec::new();
    if input.remove {
        let revoke_links = loses_phone(gateway, &viewer, person, facility, "");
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
    let view = apply_all(gateway, call, input, operations).await?;

    let Some(change) = change else { return Ok(person_response(person, view.revision())) };
    let request = Request { person, change, is_chosen_pair: false, consent };
    let (survivor, view) = identity_change::apply(gateway, call, &view, request).await?;
    Ok(person_response(survivor, view.revision()))
}

/// Returns what gives a patient this CURP, or takes theirs; `None` if nothing changes.
fn identity_change_of(
    view: &View,
    person: PersonId,
    curp: Option<&EnteredCurp>,
    is_replacement: bool,
) -> Result<Option<IdentityChange>, ApiError> {
    let (_, record) = view.person(person)?;
    let holder = curp.and_then(|it| it.tokens.find(view));
    let link = curp.map(|it| it.tokens.token_to_link(view));

    Ok(match (holder, link) {
        _ if holder == Some(person) => None,
        _ if is_replacement && has_curp(record) => Some(IdentityChange::NewCurp { link }),
        (_, Some(_)) if record.link.is_some() => {
            return Err(FieldError::inconsistent("curp", t!("details-has-identifier")).into());
        }
        (Some(into), _) => Some(IdentityChange::MergeInto { into }),
        (None, link) => link.map(|link| IdentityChange::AddCurp { link }),
    })
}

/// A parent and a child may share a name, so joining a known patient needs a date of birth too.
fn check_birth_date_is_known(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    curp: &EnteredCurp,
    patient: &v1::PersonDetails,
) -> Result<(), FieldError> {
    let is_known =
        |holder| is_covered(viewer, holder) || holder_name(gateway, viewer, holder).is_some();
    if patient.birth_date.is_empty() && curp.tokens.find(viewer.view).is_some_and(is_known) {
        return Err(FieldError::inconsistent("curp", t!("details-curp-needs-birth-date")));
    }
    Ok(())
}

pub(crate) fn person_response(person: PersonId, revision: Revision) -> v1::PersonResponse {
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
    let view = viewer.view;
    let keys = gateway.details_keys()?;
    let copy = correction.applied_to(stored_copy(gateway, view, person, facility).as_ref());
    let mut change = registration(view, person, facility);
    change.revoke_links = loses_phone(gateway, viewer, person, facility, &copy.phone);

    if !is_covered(viewer, person) {
        check_identified(view, person)?;
        change.copy = Some(encrypt_copy(&keys, view, person, facility, &copy));
        return Ok(change);
    }
    if has_numbers(&copy) {
        check_identified(view, person)?;
        change.copy = Some(encrypt_copy(&keys, view, person, facility, &only_numbers(&copy)));
    }

    let known = facility_copy(gateway, view, person, facility)
        .and_then(|_| known_patient(gateway, viewer, person));
    let corrected = correction.applied_to(known.as_ref().map(|(_, details)| details));
    let mut details = v1::PersonDetails::default();
    fill(&mut details, &corrected, &FIELDS);
    if details == v1::PersonDetails::default() && correction.clear.is_empty() {
        return Ok(change);
    }

    let number = v1::person_reference::Person::Number(input.person.clone());
    let request = v1::PutPersonDetailsRequest {
        person: Some(v1::PersonReference { person: Some(number), ..Default::default() }),
        details: Some(details),
        clear: correction.clear.iter().map(|it| details::field_name(*it).to_owned()).collect(),
        policy_version: input.policy_version,
        author: input.author,
        request_id: input.request_id.clone(),
    };
    put_details(gateway, call, &request).await?;
    Ok(change)
}

/// Whether a copy's phone is replaced while it may have the link of a visit at that facility. The
/// revocation also sends the visit's link to the new phone.
fn loses_phone(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    facility: FacilityId,
    new_phone: &str,
) -> bool {
    let view = viewer.view;
    let mut bookings = view.live_commitments_of_person(person).filter_map(|id| view.commitment(id));
    let copy = facility_copy(gateway, view, person, facility);

    copy.is_some_and(|copy| !copy.phone.is_empty() && copy.phone != new_phone)
        && bookings
            .any(|it| view.service_of(it.place).is_some_and(|(_, at)| at.facility == facility))
        && details_for_messages(gateway, view, person, viewer.now)
            .is_none_or(|own| own.phone.is_empty())
}
