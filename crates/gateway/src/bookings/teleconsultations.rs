//! The participants of a teleconsultation, and their connection details.
//!
//! Joining a video visit is an ordinary arrival, so it gets the usual legal checks.

use crate::access::{CallerIdentity, CareParties, Resource};
use crate::admission::CallContext;
use crate::details::zone::patient_zone;
use crate::errors::ApiError;
use crate::limits::{VIDEO_LINK_GRACE_SECONDS, VIDEO_LINK_LEAD_SECONDS};
use crate::state::GatewayState;
use api::convert::{agenda, commitment, schedule};
use api::validate::parse_enum;
use api::{FieldError, names, time, v1};
use auth::RoomAccess;
use i18n::t;
use ledger::model::{CommitmentId, Contact, Modality, Moment, Place, Role, Status};
use ledger::operations::{Arrive, SetModality};
use ledger::{Operation, View};
use replica::Consistency;
use sha2::{Digest, Sha256};
use std::ops::Range;
use workers::messages::visit::Visit;

/// Sets a teleconsultation's modality.
pub(crate) async fn set_modality(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetModalityRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let modality = parse_enum("modality", input.modality, Modality::from_number)?;
    gateway
        .change_without_result(call, input, |_, _| {
            Ok(Operation::SetModality(SetModality { commitment, modality }))
        })
        .await
}

/// Records that a signed-in patient is entering their video visit.
pub(crate) async fn join(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::JoinVideoVisitRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let id = names::commitment("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let booking = view.commitment(id).ok_or_else(|| view.missing_commitment_error(id))?;
    let parties = CareParties::for_booking(&view, booking);
    gateway.check_access(call, &view, &Resource::CareParties(parties))?;
    let arrival = arrival_from_home(gateway, &view, call, "name", id)?;
    // The checks above replace the usual one, which lets only the facility record an arrival.
    let call = call.with_caller(CallerIdentity { own_resources_only: false, ..call.caller });
    gateway.change_without_result(&call, input, |_, _| Ok(arrival.clone())).await
}

/// Returns the operation that shows a patient as waiting. A patient may record their own arrival
/// only for a video visit from home, while its room is open.
pub(crate) fn arrival_from_home(
    gateway: &GatewayState,
    view: &View,
    call: &CallContext,
    field: &str,
    id: CommitmentId,
) -> Result<Operation, FieldError> {
    match teleconsultation_message(gateway, view, call, id) {
        Some(visit) if visit.sides.len() == 1 && !visit.video_link.is_empty() => {
            Ok(Operation::Arrive(Arrive::now(id)))
        }
        _ => {
            let minutes = VIDEO_LINK_LEAD_SECONDS / 60;
            Err(FieldError::inconsistent(field, t!("message-video-not-open", minutes)))
        }
    }
}

/// Returns when the room is open of the teleconsultation that a commitment is part of.
pub(crate) fn open_period(view: &View, id: CommitmentId) -> Option<Range<Moment>> {
    let parts = view.visit_bookings_in_service(view.specialist_commitment(id)?);
    let first = view.commitment(*parts.first()?)?;
    let last = view.commitment(*parts.last()?)?;
    let Place::Slot(slot) = last.place else { return None };
    let shape = view.agenda(slot.agenda)?.shape;

    let start = view.visit_start(first).seconds();
    let opens = Moment::from_seconds(start.saturating_sub(VIDEO_LINK_LEAD_SECONDS));
    // Counter staff can book a slot that has already ended.
    let ends = view.visit_start(last).plus_seconds(shape.length_seconds.into()).max(last.granted);
    Some(opens..ends.plus_seconds(VIDEO_LINK_GRACE_SECONDS))
}

/// Returns the teleconsultation that a commitment is part of, with the details that the caller may
/// see now.
pub(crate) fn teleconsultation_message(
    gateway: &GatewayState,
    view: &View,
    call: &CallContext,
    id: CommitmentId,
) -> Option<v1::Teleconsultation> {
    let specialist = view.specialist_commitment(id)?;
    let (modality, contact) = commitment::modality_and_contact(view, id)?;
    let booking = view.commitment(specialist)?;
    let period = open_period(view, id)?;
    let is_auditor = call.caller.author.is_some_and(|author| author.role == Role::Auditor);
    let is_open = period.contains(&gateway.now(view))
        && matches!(booking.status, Status::Booked | Status::Arrived)
        && !booking.is_undecided()
        && !view.is_stranded(specialist)
        && !is_auditor;
    let contact = contact.filter(|contact| match modality {
        Modality::Video => true,
        Modality::Telephone => !contact.telephone.is_empty(),
        Modality::InPerson => false,
    });
    let revealed = if is_open { contact } else { None };
    let video = if modality == Modality::Video { revealed } else { None };
    let others = view.participants(id).filter(|(participant, _)| *participant != specialist);
    let all: Vec<_> = [(specialist, booking)].into_iter().chain(others).collect();
    let participant_slots = all.iter().filter_map(|(_, participant)| {
        let Place::Slot(slot) = participant.place else { return None };
        Some(agenda::slot_message(view, slot.agenda, view.agenda(slot.agenda)?, slot.index))
    });
    let link = video.and_then(|contact| video_link(gateway, view, call, contact, specialist));
    let visit = if is_auditor { None } else { Visit::for_commitment(view, id) };
    let zone = visit.map_or("", |visit| patient_zone(gateway, view, &visit).name());
    Some(v1::Teleconsultation {
        sides: participant_slots.collect(),
        bookings: all.iter().map(|(id, _)| names::booking_name(*id)).collect(),
        open_time: time::timestamp(period.start),
        close_time: time::timestamp(period.end),
        video_link: link.unwrap_or_default(),
        telephone: revealed.map(|contact| contact.telephone.to_string()).unwrap_or_default(),
        has_contact: contact.is_some(),
        patient_time_zone: zone.to_owned(),
    })
}

/// Returns the caller's link to the room of a specialist's booking. The room's name is a salted
/// hash, so it reveals nothing about this or any other booking.
fn video_link(
    gateway: &GatewayState,
    view: &View,
    call: &CallContext,
    contact: &Contact,
    specialist: CommitmentId,
) -> Option<String> {
    // All slots of a long visit share the room of the first.
    let first = *view.visit_bookings_in_service(specialist).first()?;
    let hash = Sha256::digest([contact.salt, first.0].map(u64::to_be_bytes).concat());
    let room = hex::encode(&hash[..12]);
    let link = contact.link.replace(schedule::ROOM_PLACEHOLDER, &room);
    let Some(jitsi) = &gateway.settings.jitsi else { return Some(link) };
    let (_, service) = view.service_of(view.commitment(specialist)?.place)?;
    let facility = call.caller.facility.and_then(|code| view.resolve_clues(&code));
    let role = call.caller.author.map(|author| author.role);
    let access = RoomAccess {
        room: &room,
        participant: &format!("{:?}", call.caller.author),
        display_name: match role {
            Some(Role::Citizen) => t!(call.language, "message-video-patient"),
            _ => t!(call.language, "message-video-staff"),
        },
        is_moderator: role == Some(Role::Facility) && facility == Some(service.facility),
        period: open_period(view, specialist)?,
    };
    Some(jitsi.sign_link(&link, &access).unwrap_or(link))
}
