//! Details that arrive with another request: a CURP, a Llave MX sign-in, or an affiliation feed.

use super::contact_source::ContactSource;
use super::encryption::{DetailValues, age_years, decrypt_field, has_lapsed};
use crate::access::{Authentication, Resource, Viewer};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::person::{ParsedPersonReference, parse_reference};
use api::convert::request;
use api::limits::ADULT_YEARS;
use api::{names, v1};
use auth::Profile;
use identity::Curp;
use ledger::model::{Author, Detail, DetailField, InstitutionCode, PersonId, Revision};
use ledger::operations::PutDetails;
use ledger::{Operation, Outcome, Rejection, View};

/// Adds the age and sex of a registered CURP to the response. A minor's are also stored, because a
/// later request that has only the person ID would otherwise get an adult's bed.
pub(crate) async fn apply_curp(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPersonRequest,
    response: &mut v1::PersonResponse,
) {
    let reference = parse_reference("person", input.person.as_ref());
    let Ok(ParsedPersonReference::Curp(text)) = reference else { return };
    let Ok(curp) = Curp::parse(text) else { return };

    let birth_date = curp.birth_date().to_string();
    response.age_years = age_years(&birth_date, gateway.clock.now());
    response.set_sex(to_sex(curp.is_female()));

    if response.age_years.is_some_and(|years| years < ADULT_YEARS) {
        let details = v1::PersonDetails { birth_date, sex: response.sex, ..Default::default() };
        if store_missing(gateway, call, input.author.as_ref(), response, &details).await.is_err() {
            tracing::warn!("failed to store the birth date from a minor's CURP");
        }
    }
}

/// Stores the fields that a registered person's details lack, if the caller may add them.
async fn store_missing(
    gateway: &GatewayState,
    call: &CallContext,
    author: Option<&v1::Author>,
    registered: &v1::PersonResponse,
    details: &v1::PersonDetails,
) -> Result<(), ApiError> {
    let view = gateway
        .view_at_least(call, Revision(registered.revision))
        .await
        .ok_or(v1::ErrorReason::OutcomeUnknown)?;
    let person = request::parse_person_id("person", &registered.number)?;
    let (person, _) = view.person(person.ok_or(Rejection::UnknownPerson)?)?;
    let viewer = Viewer::new(&call.caller, author, &view, gateway.now(&view))?;
    let may_add = call.caller.authentication == Authentication::TrustedLoopback
        || viewer.decide(&Resource::MissingDetail(person)).is_ok();

    let mut values = DetailValues::valid_fields(details, viewer.now);
    values.0.retain(|(field, _)| !view.has_detail(person, *field));
    if !may_add || !view.stores_details() || values.is_empty() {
        return Ok(());
    }

    let set = values.encrypt(
        &*gateway.details_keys()?,
        &view,
        person,
        ContactSource::ADD_ONLY,
        gateway.now(&view),
    );
    let put = put_details(person, set, &DetailField::ALL);
    for applied in gateway.apply_idempotent(call, viewer.author, [put]).await? {
        if let Outcome::Rejected(rejection) = applied.outcome {
            return Err(rejection.into());
        }
        gateway.view_at_least(call, applied.revision).await;
    }
    Ok(())
}

/// Returns the operation that stores these fields, without replacing those in `add_only`.
pub(crate) fn put_details(
    person: PersonId,
    set: Vec<Detail>,
    add_only: &[DetailField],
) -> Operation {
    Operation::PutDetails(PutDetails {
        person,
        set,
        clear: Vec::new(),
        add_only: add_only.to_vec(),
        age: None,
    })
}

pub(crate) const fn to_sex(is_female: Option<bool>) -> v1::Sex {
    match is_female {
        Some(true) => v1::Sex::Female,
        Some(false) => v1::Sex::Male,
        None => v1::Sex::Unspecified,
    }
}

/// Stores the profile of a verified Llave MX account as the person's details. A phone number or
/// e-mail address that is already stored is not replaced. The sign-in succeeds even if this fails.
pub(crate) async fn store_from_account(
    gateway: &GatewayState,
    call: &CallContext,
    person: PersonId,
    profile: &Profile,
) {
    let view = gateway.replica.view();
    let (Ok(keys), Some(author)) = (&gateway.details_keys(), call.caller.author) else { return };
    if !view.stores_details() || !gateway.accepts_requests() {
        return;
    }
    let message = v1::PersonDetails {
        full_name: profile.full_name.to_string(),
        birth_date: profile.birth_date.to_string(),
        sex: to_sex(profile.is_female).into(),
        phone: profile.phone.to_string(),
        email: profile.email.to_string(),
        ..Default::default()
    };
    let mut values = DetailValues::valid_fields(&message, gateway.now(&view));
    let is_stored = |field| view.has_detail(person, field);
    let mut add_only = DetailField::CONTACTS.to_vec();
    add_only.retain(|field| !has_lapsed(keys, &view, person, *field, gateway.now(&view)));
    values.0.retain(|(field, _)| !(add_only.contains(field) && is_stored(*field)));
    if values.is_empty() {
        return;
    }
    let set = values.encrypt(keys, &view, person, ContactSource::ADD_ONLY, gateway.now(&view));
    let put = put_details(person, set, &add_only);
    match gateway.apply_idempotent(call, author, [put]).await.as_deref() {
        Ok([applied]) if matches!(applied.outcome, Outcome::Done(_)) => {
            gateway.view_at_least(call, applied.revision).await;
        }
        _ => tracing::warn!("failed to store the details of a Llave MX account"),
    }
}

/// Stores the personal details from an affiliation feed (an institution's list of the people it
/// covers) that `view` already reflects. A line is skipped unless the institution covers the person
/// and the ledger has or needs their details. Returns the counts of stored and skipped lines.
pub(crate) async fn store_from_feed(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    (author, institution): (Author, InstitutionCode),
    lines: Vec<(Option<PersonId>, &DetailValues)>,
) -> Result<(u32, u32), ApiError> {
    let now = gateway.now(view);
    let is_wanted = |person: &PersonId| {
        let covering = view.covering_institutions(*person, now).unwrap_or_default();
        view.stores_details()
            && covering.iter().any(|(code, _)| *code == institution)
            && (view.details_record(*person).is_some() || view.needs_details(*person, now))
    };
    let mut stored = 0;
    let mut skipped = 0;
    let mut operations = Vec::new();
    for (person, values) in lines {
        let Some(person) =
            person.and_then(|id| view.person(id).ok()).map(|(id, _)| id).filter(is_wanted)
        else {
            skipped += 1;
            continue;
        };
        stored += 1;
        let current = view.details(person).unwrap_or_default();
        let keys = gateway.details_keys()?;
        let mut values = values.clone();
        values.0.retain(|(field, text)| match field {
            // A feed that still lists a former representative's contact must not revive it.
            DetailField::Phone | DetailField::Email
                if has_lapsed(&keys, view, person, *field, now) =>
            {
                decrypt_field(&keys, view, person, *field).as_ref() != Some(text)
            }
            DetailField::Phone => !current.phone_verified,
            DetailField::HomeFacility => names::facility(view, "home_facility", text).is_ok(),
            _ => true,
        });
        // Write only the values that changed, because a write restarts the retention period and a
        // daily feed would otherwise keep the details forever.
        let mut set = values.encrypt(&keys, view, person, ContactSource::TRUSTED, now);
        set.retain(|detail| current.get(detail.field).as_ref() != Some(&detail.value));
        if !set.is_empty() {
            operations.push(put_details(person, set, &[]));
        }
    }
    for applied in gateway.apply_idempotent(call, author, operations).await? {
        if matches!(applied.outcome, Outcome::Rejected(_)) {
            stored -= 1;
            skipped += 1;
        }
    }
    Ok((stored, skipped))
}
