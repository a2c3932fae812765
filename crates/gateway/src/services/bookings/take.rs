//! Holds and books places.

use super::ward_age::WardChoice;
use super::{created_commitments, grant_response, hold_expiry, ward_age};
use crate::admission::CallContext;
use crate::details::summary::is_summary_omitted;
use crate::details::write::initial_summary;
use crate::errors::ApiError;
use crate::limits::AGREED_DAYS_MAX;
use crate::needs;
use crate::state::GatewayState;
use api::convert::{booking, place, request};
use api::v1::ErrorReason;
use api::{FieldError, InputError, MutatingRequest, time, v1};
use i18n::t;
use ledger::limits::REQUEST_SKEW_SECONDS_MAX;
use ledger::model::{Place, Role, Status};
use ledger::operations::Hold;
use ledger::{Command, Operation, View};
use replica::Consistency;
use uuid::Uuid;

pub(super) async fn hold(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::CreateHoldRequest,
) -> Result<v1::GrantResponse, ApiError> {
    input.person = call.caller.patient(input.person);
    if input.agreed_time.is_some() {
        Box::pin(check_agreed_transfer(gateway, call, &input, booking::parse_hold)).await?;
    }

    check_can_wait(gateway, &input.legs, input.triage)?;
    let summary = initial_summary(gateway, call, &input, input.summary.as_ref())?;
    let operation = |view: &View, input: &v1::CreateHoldRequest| {
        let hold = booking::parse_hold(view, input)?;
        WardChoice::new(gateway, call, view, input)?.check_hold(&hold, input.summary.as_ref())?;
        Ok(Operation::Hold(Hold { summary: summary.clone(), ..hold }))
    };
    let changed = gateway.change(call, &input, operation).await?;

    let view = gateway
        .view_at_least(call, changed.revision)
        .await
        .unwrap_or_else(|| gateway.replica.view());
    let requested_place = |item: usize, choice: usize| input.legs.get(item)?.candidates.get(choice);
    let mut response = grant_response(&view, &changed, Status::Held, requested_place)?;
    response.expire_time = hold_expiry(&view, &changed.done).and_then(time::timestamp);
    response.in_the_way =
        gateway.find_conflicts(call, &changed, created_commitments(&changed)).await;
    response.summary_omitted =
        is_summary_omitted(gateway, input.summary.as_ref(), summary.as_deref());
    response.suggested_pathways = suggested_pathways(gateway, &input.legs, input.summary.as_ref());
    Ok(response)
}

pub(super) async fn book(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::BookRequest,
) -> Result<v1::GrantResponse, ApiError> {
    input.person = call.caller.patient(input.person);
    if input.agreed_time.is_some() {
        Box::pin(check_agreed_transfer(gateway, call, &input, booking::parse_book_request)).await?;
    }

    check_can_wait(gateway, &input.legs, input.triage)?;
    let summary = initial_summary(gateway, call, &input, input.summary.as_ref())?;
    let operation = |view: &View, input: &v1::BookRequest| {
        let hold = booking::parse_book_request(view, input)?;
        WardChoice::new(gateway, call, view, input)?.check_hold(&hold, input.summary.as_ref())?;
        Ok(Operation::Hold(Hold { summary: summary.clone(), ..hold }))
    };
    let changed = match gateway.change(call, &input, operation).await {
        // An unverified account could not answer the request for consent.
        Err(error)
            if error.reason() == ErrorReason::NeedsPermission
                && input.ask_person
                && !call.caller.is_unverified() =>
        {
            return Box::pin(hold(gateway, call, consent_hold(input)?)).await;
        }
        changed => changed?,
    };

    let requested_place = |item: usize, choice: usize| input.legs.get(item)?.candidates.get(choice);
    let mut response = gateway
        .replica
        .with_latest_view(|view| grant_response(view, &changed, Status::Booked, requested_place))?;
    response.in_the_way =
        gateway.find_conflicts(call, &changed, created_commitments(&changed)).await;
    response.summary_omitted =
        is_summary_omitted(gateway, input.summary.as_ref(), summary.as_deref());
    response.suggested_pathways = suggested_pathways(gateway, &input.legs, input.summary.as_ref());
    Ok(response)
}

/// Looks nothing up, so that it also recognises a slot that this node does not know yet.
fn has_slot(legs: &[v1::Leg]) -> bool {
    legs.iter().flat_map(|leg| &leg.candidates).any(|candidate| match &candidate.place {
        Some(v1::place::Place::Name(name)) => name.contains("/slots/"),
        Some(v1::place::Place::Number(number)) => {
            matches!(place::from_number("number", *number), Ok(Place::Slot(_)))
        }
        None => false,
    })
}

/// Rejects a slot for a patient who needs a bed.
fn check_can_wait(gateway: &GatewayState, legs: &[v1::Leg], triage: i32) -> Result<(), ApiError> {
    let triage = request::parse_triage("triage", triage)?;
    if triage.is_none() || !has_slot(legs) {
        return Ok(());
    }
    gateway.replica.with_latest_view(|view| needs::check_can_wait(view, triage))
}

/// Applies the rules of [`hold`] and [`book`] to a bulk operation.
pub(super) fn check_streamed(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    command: &Command,
) -> Result<(), FieldError> {
    if let Operation::Hold(hold) = &command.operation
        && needs::check_can_wait(view, hold.triage).is_err()
        && names_slot(hold)
    {
        return Err(FieldError::inconsistent("triage", t!("reason-needs-bed")));
    }
    ward_age::check_streamed(gateway, call, view, command)
}

fn names_slot(hold: &Hold) -> bool {
    let mut places = hold.items.iter().flat_map(|item| &item.candidates);
    places.any(|place| matches!(place, Place::Slot(_)))
}

fn suggested_pathways(
    gateway: &GatewayState,
    legs: &[v1::Leg],
    summary: Option<&v1::CaseSummary>,
) -> Vec<i32> {
    match summary {
        Some(summary) if !summary.reason.is_empty() && !has_slot(legs) => {
            needs::suggested_for_chosen_ward(&gateway.replica.view(), summary)
        }
        _ => Vec::new(),
    }
}

/// Returns the request ID of the hold that replaces a booking. It is far from the booking's own,
/// because a client may number its requests consecutively.
pub(super) const fn consent_hold_id(booking: u128) -> u128 {
    request::row_uuid(booking, u32::MAX)
}

/// Converts a booking that lacks consent to the hold that asks for it.
fn consent_hold(input: v1::BookRequest) -> Result<v1::CreateHoldRequest, FieldError> {
    let id = consent_hold_id(request::parse_uuid("request_id", &input.request_id)?);
    Ok(v1::CreateHoldRequest {
        legs: input.legs,
        hold_seconds: 0,
        arrival_seconds: input.arrival_seconds,
        person: input.person,
        triage: input.triage,
        ask_person: true,
        overcapacity_reason: input.overcapacity_reason,
        another: input.another,
        agreed_time: input.agreed_time,
        summary: input.summary,
        visit: input.visit,
        policy_version: input.policy_version,
        author: input.author,
        request_id: Uuid::from_u128(id).to_string(),
    })
}

async fn check_agreed_transfer<T: MutatingRequest + Sync>(
    gateway: &GatewayState,
    call: &CallContext,
    input: &T,
    parse: fn(&View, &T) -> Result<Hold, InputError>,
) -> Result<(), ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let hold = parse(&view, input)?;
    let Some(agreed) = hold.agreed else { return Ok(()) };

    let author = call.caller.resolve_author(input.author())?;
    if names_slot(&hold) || author.is_some_and(|author| author.role == Role::Citizen) {
        return Err(FieldError::inconsistent("agreed_time", t!("api-agreed-time-needs-bed")).into());
    }
    let now = gateway.now(&view);
    if agreed > now.plus_seconds(REQUEST_SKEW_SECONDS_MAX)
        || now.seconds_since(agreed) > AGREED_DAYS_MAX * 86_400
    {
        let texts = t!("api-agreed-time-range", days = AGREED_DAYS_MAX);
        return Err(FieldError::inconsistent("agreed_time", texts).into());
    }
    Ok(())
}
