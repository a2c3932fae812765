//! The signed links in messages to patients. A link ends in `{booking}-{signature}`, and is valid
//! until the visit starts, or for a visit from home until its room closes, unless it is revoked.

use super::recipient::Recipient;
use crate::access::CallerIdentity;
use crate::admission::CallContext;
use crate::bookings::teleconsultations::{
    arrival_from_home, open_period, teleconsultation_message,
};
use crate::details::zone::patient_zone;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::commitment;
use api::v1::ErrorReason;
use api::v1::answer_link_request::Answer;
use api::{FieldError, Problem, names, time, v1};
use identity::Keys;
use ledger::model::{Author, CommitmentId, Moment, PersonId, Role};
use ledger::operations::AnswerLink;
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use workers::messages::visit::{Visit, is_stranded};

/// The author recorded for actions that a patient takes through a link, without signing in.
pub(crate) const LINK_AUTHOR: Author = Author { principal: 0, role: Role::Citizen };

/// Returns the token `{booking}-{signature}`, which is the last path segment of a visit's link.
pub(crate) fn token(
    keys: &Keys,
    visit: &Visit<'_>,
    revoked: Option<Moment>,
    recipient: Option<&Recipient>,
) -> String {
    let phone = recipient.and_then(Recipient::link_phone);
    let signature = keys.sign_link(visit.id, visit.person, revoked, phone);
    format!("{}-{}", visit.id.0, hex::encode(signature))
}

/// Verifies a link's token and returns its visit. Every failure gives the same error, so that a
/// guessed token reveals nothing about a booking.
pub(crate) fn resolve<'a>(
    gateway: &GatewayState,
    view: &'a View,
    token: &str,
) -> Result<Visit<'a>, ApiError> {
    let verified = || {
        let (number, signature) = token.split_once('-')?;
        let signature = u128::from_str_radix(signature, 16).ok()?.to_be_bytes();
        let signature = signature.strip_prefix(&[0; 4])?;
        let visit = Visit::for_commitment(view, CommitmentId(number.parse().ok()?))?;
        let keys = gateway.settings.identity_keys.get()?;
        let now = gateway.now(view);
        let revoked = visit.links_revoked(view, now);
        let room = if visit.mode.is_from_home() { open_period(view, visit.id) } else { None };
        let is_signed = |phone| keys.verify_link(visit.id, visit.person, revoked, phone, signature);
        let copy = Recipient::in_copy(gateway, view, visit.person, visit.facility, now);
        let is_valid = (is_signed(None)
            || is_signed(copy.as_ref().and_then(Recipient::link_phone)))
            && now < room.map_or(visit.start, |period| period.end)
            && visit.has_patient(view);
        is_valid.then_some(visit)
    };
    verified().ok_or_else(|| ErrorReason::UnknownLink.into())
}

/// Returns only what the patient needs to attend. The link may have gone to a mistyped number, so
/// the response names neither the patient nor the service.
pub(crate) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetLinkedBookingRequest,
) -> Result<v1::GetLinkedBookingResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let visit = resolve(gateway, &view, &input.token)?;
    let full = commitment::message(gateway, &view, visit.id, visit.booking);
    let commitment = v1::Commitment {
        name: full.name,
        id: full.id,
        status: full.status,
        place: names::facility_name(&view, visit.facility),
        slot_start_time: time::timestamp(visit.start),
        time_zone: patient_zone(gateway, &view, &visit).name().to_owned(),
        deadline_time: full.deadline_time,
        attending_time: full.attending_time,
        stranded: is_stranded(&view, visit.id),
        modality: full.modality,
        patient_waiting: full.patient_waiting,
        replaces: full.replaces,
        ..Default::default()
    };
    let from_home = visit.mode.is_from_home();
    let call = as_patient(call, visit.person);
    let teleconsultation = match teleconsultation_message(gateway, &view, &call, visit.id) {
        Some(full) if from_home => {
            Some(v1::Teleconsultation { sides: Vec::new(), bookings: Vec::new(), ..full })
        }
        _ => None,
    };
    Ok(v1::GetLinkedBookingResponse {
        commitment: Some(commitment),
        revision: view.revision().0,
        from_home,
        preparation: view.preparation(visit.id).to_owned(),
        teleconsultation,
    })
}

pub(crate) async fn answer(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::AnswerLinkRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let confirms = match input.answer() {
        Answer::Unspecified => return Err(FieldError::new("answer", Problem::Missing).into()),
        answer => answer == Answer::Confirm,
    };
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let Visit { id: commitment, person, start, .. } = resolve(gateway, &view, &input.token)?;
    let call = as_patient(call, person);
    let operation = if input.answer() == Answer::Join {
        arrival_from_home(gateway, &view, &call, "answer", commitment)?
    } else if gateway.now(&view) < start {
        Operation::AnswerLink(AnswerLink { commitment, confirms, reply: None })
    } else {
        return Err(Rejection::SlotBegun.into());
    };
    let input = v1::AnswerLinkRequest { author: None, ..input };
    gateway.change_without_result(&call, &input, |_, _| Ok(operation.clone())).await
}

/// Returns the call as the patient's. The link alone authorises it, so the caller's own login is
/// ignored.
pub(crate) fn as_patient(call: &CallContext, person: PersonId) -> CallContext {
    let author = Some(LINK_AUTHOR);
    call.with_caller(CallerIdentity {
        author,
        person: Some(person),
        is_link: true,
        ..Default::default()
    })
}
