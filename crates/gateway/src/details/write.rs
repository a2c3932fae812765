//! Changes to details and summaries that a caller requests.

use super::age::corrected_age_of_person;
use super::contact_source::{ContactSource, ContactTag};
use super::copy_encryption::tag_copies;
use super::encryption::{DetailValues, age_years, decrypt_field, guardian_with, retag, stored_tag};
use super::phone_attestation::attest;
use super::registration::has_numbers;
use super::summary::{EncryptedSummary, encrypt_summary, is_cut_short};
use crate::access::{Resource, Viewer};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{details, request};
use api::{FieldError, MutatingRequest, Problem, names, v1};
use i18n::t;
use identity::Binding;
use ledger::model::{Author, DetailField, InitialSummary, PersonId, Role};
use ledger::operations::{PutDetails, VerifyPhone};
use ledger::{Operation, Rejection, View};
use std::sync::Arc;

pub(crate) async fn put_details(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutPersonDetailsRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let values = DetailValues::parse(input.details.as_ref(), gateway.clock.now())?;
    if let Some(numbers) = input.details.as_ref().filter(|it| has_numbers(it)) {
        let field = details::NUMBER_FIELDS[usize::from(numbers.chart_numbers.is_empty())];
        let error = FieldError::inconsistent(field, t!("details-only-in-registration"));
        return Err(error.within("details").into());
    }
    let clear = details::parse_fields("clear", &input.clear)?;
    if let Some(field) = clear.iter().find(|field| values.get(**field).is_some()) {
        let problem = Problem::MutuallyExclusive { other: "clear" };
        return Err(FieldError::new(details::field_name(*field), problem).within("details").into());
    }
    if values.is_empty() && clear.is_empty() {
        return Err(FieldError::new("details", Problem::Missing).into());
    }
    let view = gateway.view_for_access_check(call, None).await?;
    check_enabled(&view)?;
    if let Some(name) = values.get(DetailField::HomeFacility) {
        names::facility(&view, "details.home_facility", name)?;
    }
    let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
    let (person, _) = view.person(subject.find("person", &view)?)?;
    let mut add_only = match add_only_fields(&viewer, person) {
        Ok(fields) => fields,
        Err(denied) => {
            gateway.record_denial(call, &viewer, person).await;
            return Err(denied);
        }
    };
    let source = match viewer.vouching_institution() {
        Some(code) if !view.may_vouch_for(code, person, viewer.now) => {
            ContactSource { is_trusted: false, tag: Some(ContactTag::Outsider(code)) }
        }
        _ => ContactSource {
            is_trusted: add_only.is_empty(),
            tag: representative_tag(call, &viewer, person),
        },
    };
    // A citizen's session at an outsider's counter may do no more with contacts than its clerk.
    if !source.is_trusted && add_only.is_empty() {
        add_only = DetailField::CONTACTS.to_vec();
    }
    // Only those who may replace a date of birth can change other senders' referrals with it.
    let is_trusted_staff = add_only.is_empty() && viewer.author.role != Role::Citizen;
    let birth_date = values.get(DetailField::BirthDate).filter(|_| is_trusted_staff);
    let age_years = birth_date.and_then(|date| age_years(date, viewer.now));
    let age = corrected_age_of_person(&view, person, age_years);

    let keys = gateway.details_keys()?;
    if matches!(source.tag, Some(ContactTag::Representative(_))) {
        // A representative may correct their own typing.
        add_only.retain(|field| stored_tag(&keys, &view, person, *field) != source.tag);
    }
    let set = values.encrypt(&keys, &view, person, source, viewer.now);
    let operation = Operation::PutDetails(PutDetails { person, set, clear, add_only, age });
    let revision = apply(gateway, call, input, operation).await?;
    Ok(v1::PersonResponse {
        number: request::person_bytes(Some(person)),
        revision,
        ..Default::default()
    })
}

/// Returns the tag for the contacts of a citizen who acts for another person.
fn representative_tag(
    call: &CallContext,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<ContactTag> {
    let Viewer { view, author, .. } = *viewer;
    if author.role != Role::Citizen {
        return None;
    }

    let (own, _) = view.person(call.caller.representative.or(call.caller.person)?).ok()?;
    (own != person).then_some(ContactTag::Representative(own))
}

/// Tags a person's contacts that are really a parent's or guardian's, so that they end with the
/// representation although staff entered them before recording it.
pub(crate) async fn tag_contacts_of_representatives(
    gateway: &GatewayState,
    call: &CallContext,
    author: Author,
    view: &View,
    person: PersonId,
) -> Result<(), ApiError> {
    let Some(keys) = gateway.settings.identity_keys.get() else { return Ok(()) };
    let mut operations = tag_copies(&keys, view, person);
    for field in DetailField::CONTACTS {
        if stored_tag(&keys, view, person, field).is_none()
            && let Some(text) = decrypt_field(&keys, view, person, field)
        {
            let tag = guardian_with(&keys, view, person, field, &text);
            operations.extend(retag(&keys, view, person, field, tag).map(Operation::RewrapDetail));
        }
    }

    gateway.apply_idempotent(call, author, operations).await.map(drop)
}

/// Returns the fields that the caller may add to a person's details, but not replace, clear or
/// verify. Fails if they may not change the details at all.
fn add_only_fields(viewer: &Viewer<'_>, person: PersonId) -> Result<Vec<DetailField>, ApiError> {
    if viewer.decide(&Resource::Contact(person)).is_ok() {
        return Ok(Vec::new());
    }
    if viewer.decide(&Resource::StoredDetail(person)).is_ok() {
        return Ok(DetailField::CONTACTS.to_vec());
    }
    viewer.decide(&Resource::MissingDetail(person))?;
    Ok(DetailField::ALL.to_vec())
}

/// Marks a person's phone number as verified. Fails if the stored number is no longer `phone`, or
/// if the caller would not be allowed to replace it.
pub(crate) async fn mark_phone_verified(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ConfirmPhoneRequest,
    person: PersonId,
    phone: &str,
) -> Result<v1::PersonResponse, ApiError> {
    let view = gateway.view_for_access_check(call, None).await?;
    check_enabled(&view)?;
    let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
    let (person, _) = view.person(person)?;
    if add_only_fields(&viewer, person)?.contains(&DetailField::Phone) {
        return Err(Rejection::DetailProtected.into());
    }
    let keys = gateway.details_keys()?;
    let current = decrypt_field(&keys, &view, person, DetailField::Phone);
    let stored = view.details(person).and_then(|details| details.get(DetailField::Phone));
    if current.as_deref() != Some(phone) {
        return Err(Rejection::PhoneChanged.into());
    }
    let mut phone = stored.ok_or(Rejection::PhoneChanged)?;
    let attestation = Some(attest(&viewer, &call.caller, person)?);

    // The phone is that of the citizen who verifies it. A session that staff vouched for cannot
    // make it the person's own, because a representative's phone may have opened that session.
    let tag = representative_tag(call, &viewer, person);
    let is_own_account =
        viewer.author.role == Role::Citizen && viewer.vouching_institution().is_none();
    if (tag.is_some() || is_own_account)
        && let Some(change) = retag(&keys, &view, person, DetailField::Phone, tag)
    {
        phone = change.new.clone();
        gateway.apply_idempotent(call, viewer.author, [Operation::RewrapDetail(change)]).await?;
    }

    let operation = Operation::VerifyPhone(VerifyPhone { person, phone, attestation });
    let revision = apply(gateway, call, input, operation).await?;
    Ok(v1::PersonResponse {
        number: request::person_bytes(Some(person)),
        revision,
        ..Default::default()
    })
}

/// Validates and encrypts the summary of a request that creates a case. It is left out if it cannot
/// be stored, and its reason is cut short if that cannot, because the patient needs the place
/// anyway.
pub(crate) fn initial_summary(
    gateway: &GatewayState,
    call: &CallContext,
    input: &dyn MutatingRequest,
    summary: Option<&v1::CaseSummary>,
) -> Result<Option<Arc<InitialSummary>>, ApiError> {
    let Some(summary) = summary else { return Ok(None) };
    let summary = details::validate_summary(summary).map_err(|error| error.within("summary"))?;
    let request = request::parse_uuid("request_id", input.request_id())?;
    let author = call.caller.resolve_author(input.author())?;

    let is_staff = author.is_some_and(|author| author.role != Role::Citizen);
    let is_enabled = gateway.replica.with_latest_view(View::stores_details);
    let Some(keys) = gateway.details_keys().ok().filter(|_| is_staff && is_enabled) else {
        return Ok(None);
    };

    let EncryptedSummary { value, mut whole } =
        encrypt_summary(&keys, Binding::InitialSummary(request), &summary);
    if gateway.replica.with_latest_view(|view| is_cut_short(view, &summary)) {
        whole = None;
    }
    Ok(value.map(|value| Arc::new(InitialSummary { request, value, whole })))
}

/// Fails with the ledger's own rejection if storing patient details is disabled. It
/// runs before the caller's access is checked.
pub(crate) fn check_enabled(view: &View) -> Result<(), Rejection> {
    view.stores_details().then_some(()).ok_or(Rejection::DetailsDisabled)
}

/// Applies an operation, waits until this node's reads show it, and returns its revision.
pub(crate) async fn apply(
    gateway: &GatewayState,
    call: &CallContext,
    input: &(impl MutatingRequest + Sync),
    operation: Operation,
) -> Result<u64, ApiError> {
    let changed = gateway.change(call, input, |_, _| Ok(operation.clone())).await?;
    gateway.view_at_least(call, changed.revision).await;
    Ok(changed.revision.0)
}
