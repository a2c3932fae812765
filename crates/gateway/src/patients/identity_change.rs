//! Gives a facility's patient a CURP, replaces a wrong one, or merges two patients.

use super::comparison::has_curp;
use super::enrolment::{registration, statement};
use super::entry::FIELDS;
use super::roster::Roster;
use crate::access::{CallerIdentity, Resource, Viewer};
use crate::admission::CallContext;
use crate::details::copy_encryption::encrypt_copy;
use crate::details::encryption::fill;
use crate::details::registration::{add_numbers, is_covered, known_patient, stored_copy};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{FieldError, v1};
use i18n::t;
use ledger::model::{
    Action, Channel, DetailField, FacilityId, IdentityChange, Moment, PersonId, Purpose, Revision,
};
use ledger::operations::{
    LinkPerson, MergePatients, MergePersons, PutDetails, PutRegistration, ReplaceCurp,
};
use ledger::{Done, Operation, Outcome, Rejection, View};
use std::num::NonZeroU128;
use std::sync::Arc;

/// A change that staff request or confirm.
#[derive(Clone, Copy)]
pub(crate) struct Request {
    pub person: PersonId,
    pub change: IdentityChange,
    /// Whether staff chose two of their patients to merge, instead of entering a CURP.
    pub is_chosen_pair: bool,
    /// How the patient has just agreed to be booked at the caller's institution.
    pub consent: Option<Channel>,
}

/// Applies a change, and returns the patient's ID and a view that shows it. If it needs a second
/// staff member, it is left for them, and fails with `COLLEAGUE_NEEDED`.
pub(crate) async fn apply(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    request: Request,
) -> Result<(PersonId, Arc<View>), ApiError> {
    let viewer = Viewer::new(&call.caller, None, view, gateway.now(view))?;
    let facility = Roster::of(&viewer)?.facility;
    let Request { person, change, is_chosen_pair, .. } = request;
    let holder = match change {
        IdentityChange::MergeInto { into } => Some(view.person(into)?.0),
        IdentityChange::AddCurp { link } => view.find_person(&link),
        IdentityChange::NewCurp { link } => link.and_then(|link| view.find_person(&link)),
    };
    check_access(&viewer, request, holder)?;

    let stays_covered = stays_covered(&viewer, change, holder);
    if !stays_covered && !is_chosen_pair {
        let consent = consent_statement(&viewer, request, holder)?;
        // The call may name the patient as present, whose record is not the holder's yet.
        let call = &call.with_caller(CallerIdentity { person: None, ..call.caller });
        apply_all(gateway, call, &viewer, consent).await?;
    }
    // A merge would pass a death on, which `MergePersons` does only after a confirmation.
    if let Some(holder) = holder
        && (view.person(person)?.1.has_died() || view.person(holder)?.1.has_died())
    {
        return Err(gateway.reject_for_death(call, &[person, holder]));
    }
    if !stays_covered && (is_chosen_pair || is_confirmed(&viewer, request)) {
        let operations = details_to_copy(gateway, &viewer, person, facility)?;
        apply_all(gateway, call, &viewer, operations).await?;
    }

    let operation = operation(request);
    let applied = gateway.apply_idempotent(call, viewer.author, [operation]).await?.pop();
    let applied = applied.ok_or(ErrorReason::OutcomeUnknown)?;
    let survivor = match applied.outcome {
        Outcome::Done(Done::Person(survivor)) => survivor,
        Outcome::Done(_) => return Err(ErrorReason::ColleagueNeeded.into()),
        Outcome::Rejected(rejection) => return Err(rejection.into()),
    };

    let after = gateway.view_at_least(call, applied.revision).await;
    let after = after.ok_or(ErrorReason::OutcomeUnknown)?;
    let combined = combine_copies(gateway, &viewer, &after, [survivor, person], facility)?;
    let revision = apply_all(gateway, call, &viewer, combined).await?.max(applied.revision);
    let after = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    Ok((survivor, after))
}

fn check_access(
    viewer: &Viewer<'_>,
    request: Request,
    holder: Option<PersonId>,
) -> Result<(), ApiError> {
    let person = request.person;
    let (_, record) = viewer.view.person(person)?;

    match request.change {
        IdentityChange::NewCurp { .. } => viewer.decide(&Resource::WrongCurp(person)).map(drop),
        _ if has_curp(record) && request.is_chosen_pair => Err(ErrorReason::DifferentCurps.into()),
        _ if record.link.is_some() => {
            Err(FieldError::inconsistent("curp", t!("details-has-identifier")).into())
        }
        _ => viewer.decide(&Resource::FirstCurp(person, holder)).map(drop),
    }
}

/// Whether the caller's institution covers the patient after the change.
fn stays_covered(viewer: &Viewer<'_>, change: IdentityChange, holder: Option<PersonId>) -> bool {
    match (holder, change) {
        (Some(holder), _) => is_covered(viewer, holder),
        (None, IdentityChange::NewCurp { link: None }) => true,
        (None, _) => {
            viewer.view.policy().is_some_and(|(_, it)| it.unaffiliated == viewer.institution)
        }
    }
}

/// Returns the statement that the holder of a CURP agreed to be the institution's patient, unless
/// it has a legal basis. The holder can dispute it, so it precedes anything that the caller may
/// learn about them.
fn consent_statement(
    viewer: &Viewer<'_>,
    request: Request,
    holder: Option<PersonId>,
) -> Result<Option<Operation>, ApiError> {
    let Viewer { view, now, .. } = *viewer;
    let institution = viewer.institution.ok_or(Rejection::RoleMissing)?;
    let purpose = Purpose::Booking;
    let earlier = view.consents_of(request.person).map(|(_, consent)| consent).find(|consent| {
        consent.revoked == Moment::ZERO
            && now < consent.scope.until
            && consent.scope.covers(institution, purpose)
    });
    let has_basis = match holder {
        Some(id) => view.legal_basis(id, institution, Action::Disclose, purpose, now).is_ok(),
        None => earlier.is_some(),
    };
    if has_basis {
        return Ok(None);
    }

    // A consent that the holder has withdrawn is not stated again by confirming the request.
    let is_repeated = view
        .person(request.person)?
        .1
        .proposal()
        .is_some_and(|it| it.change == request.change && now < it.expires);
    let stated = earlier.map(|it| it.channel).filter(|it| it.needs_witness() && !is_repeated);
    let channel =
        request.consent.or(stated).ok_or(Rejection::NeedsPermission { institution, purpose })?;
    Ok(Some(statement(viewer, holder.unwrap_or(request.person), institution, channel, None)?))
}

fn is_confirmed(viewer: &Viewer<'_>, request: Request) -> bool {
    viewer.view.confirms_identity_change(request.person, request.change, viewer.author, viewer.now)
}

/// Moves what the facility entered about a patient whom it covers into its own copy. Otherwise its
/// phone would become that of a person whom it does not cover.
fn details_to_copy(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    facility: FacilityId,
) -> Result<Vec<Operation>, ApiError> {
    let view = viewer.view;
    let has_own = view.details_record(person).is_some_and(|it| it.has_fields());
    let known = known_patient(gateway, viewer, person);
    let Some((_, known)) = known.filter(|_| has_own && is_covered(viewer, person)) else {
        return Ok(Vec::new());
    };

    let mut details = v1::PersonDetails::default();
    fill(&mut details, &known, &FIELDS);
    add_numbers(&mut details, &known);
    let copy = Some(encrypt_copy(&*gateway.details_keys()?, view, person, facility, &details));
    let put = PutRegistration { copy, ..registration(view, person, facility) };
    let clear = PutDetails {
        person,
        set: Vec::new(),
        clear: DetailField::ALL.to_vec(),
        add_only: Vec::new(),
        age: None,
    };
    Ok(vec![Operation::PutRegistration(put), Operation::PutDetails(clear)])
}

fn operation(request: Request) -> Operation {
    let person = request.person;
    match request.change {
        IdentityChange::MergeInto { into } if request.is_chosen_pair => {
            Operation::MergePatients(MergePatients { duplicate: person, into })
        }
        IdentityChange::MergeInto { into } => {
            Operation::MergePersons(MergePersons { duplicate: person, into })
        }
        IdentityChange::AddCurp { link } => {
            let grants_sign_in = Some(true);
            Operation::LinkPerson(LinkPerson { person, link, grants_sign_in })
        }
        IdentityChange::NewCurp { link } => {
            // Person IDs are grouped by their first bits, so the random ones go first.
            let random = NonZeroU128::new(uuid::Uuid::now_v7().as_u128().reverse_bits());
            let holder = PersonId(random.expect("a UUID has version bits"));
            Operation::ReplaceCurp(ReplaceCurp { person, link, holder })
        }
    }
}

/// Gives the surviving record what the facility knew under either, such as both chart numbers.
/// `before` is the caller before the merge.
fn combine_copies(
    gateway: &GatewayState,
    before: &Viewer<'_>,
    after: &View,
    [survivor, duplicate]: [PersonId; 2],
    facility: FacilityId,
) -> Result<Option<Operation>, ApiError> {
    let current = stored_copy(gateway, after, survivor, facility);
    let former = stored_copy(gateway, before.view, duplicate, facility);
    let Some(current) = current else {
        return Ok(None);
    };

    let mut details = current.clone();
    if let Some(former) = &former {
        fill(&mut details, former, &FIELDS);
        add_numbers(&mut details, former);
    }
    if !is_covered(before, survivor)
        && let Some((_, known)) = known_patient(gateway, before, duplicate)
    {
        fill(&mut details, &known, &FIELDS);
    }
    if details == current {
        return Ok(None);
    }

    let copy = Some(encrypt_copy(&*gateway.details_keys()?, after, survivor, facility, &details));
    let put = PutRegistration { copy, ..registration(after, survivor, facility) };
    Ok(Some(Operation::PutRegistration(put)))
}

/// Applies operations whose access has been checked, and returns the last revision.
pub(crate) async fn apply_all(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    operations: impl IntoIterator<Item = Operation>,
) -> Result<Revision, ApiError> {
    let mut revision = viewer.view.revision();
    for applied in gateway.apply_idempotent(call, viewer.author, operations).await? {
        if let Outcome::Rejected(rejection) = applied.outcome {
            return Err(rejection.into());
        }
        revision = applied.revision;
    }
    Ok(revision)
}
