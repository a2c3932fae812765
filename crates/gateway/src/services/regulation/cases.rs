//! The list of a state's cases, each with its one status and its one deadline.

use super::limits::{CREW_CONFIRMATION_SECONDS, DEPARTURE_SECONDS, HANDOVER_SECONDS};
use super::parse_state;
use crate::access::{Viewer, is_in_state};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::Page;
use crate::state::GatewayState;
use api::convert::{coordination, referral_message, service};
use api::v1::regulated_case::Status;
use api::{names, time, v1};
use ledger::model::{
    BedAlert, CallParty, Commitment, Moment, Purpose, Referral, ReferralId, Role, Stage,
    TreatmentTier,
};
use ledger::{Rejection, View};
use replica::Instant;

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListCasesRequest,
) -> Result<v1::ListCasesResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let desk = call.caller.author.filter(|author| author.role == Role::Desk);
    let viewer =
        desk.map(|_| Viewer::new(&call.caller, None, &view, gateway.now(&view))).transpose()?;
    let state = match &viewer {
        Some(viewer) => own_state(viewer, &input.state)?,
        None => parse_state(&input.state)?,
    };

    let all = view.regulated_referrals().filter(|(_, it)| is_in_state(&view, it, state));
    let keyed = all.map(|(id, referral)| {
        let (status, due) = assess(&view, id, referral);
        let key = [referral.escalation_priority() as u64, due.micros(), id.0];
        (key, (id, referral, status, due))
    });
    let page = Page::cut(keyed.collect(), &input.page_token, 0, size, view.revision())?;

    // The console reloads all night, so a patient's log gets one entry for each interval.
    if let Some(Viewer { author, institution, .. }) = viewer {
        let people = page.entries.iter().filter_map(|(_, referral, ..)| referral.person);
        let new =
            people.filter(|it| gateway.read_audit.insert_if_new((author, it), Instant::now()));
        gateway.record_disclosure_async(call, new, institution, Purpose::Booking);
    }

    let cases = page.entries.into_iter().map(|(id, referral, status, due)| v1::RegulatedCase {
        status: status.into(),
        due_time: time::timestamp(due),
        ..message(&view, id, referral)
    });
    Ok(v1::ListCasesResponse {
        cases: cases.collect(),
        next_page_token: page.next_token,
        revision: view.revision().0,
    })
}

/// Returns a regulator's state, unless they ask for another.
fn own_state<'a>(viewer: &Viewer<'a>, requested: &str) -> Result<&'a str, ApiError> {
    let (_, centre) = viewer.regulation_centre().ok_or(Rejection::NotRegulator)?;
    let own = centre.clues.state();
    if requested.is_empty() || parse_state(requested)? == own {
        Ok(own)
    } else {
        Err(Rejection::NotRegulator.into())
    }
}

/// Returns the most pressing fact about a case, and the deadline that goes with it.
fn assess(view: &View, id: ReferralId, referral: &Referral) -> (Status, Moment) {
    let stage_due = referral.escalated.unwrap_or(referral.deadline);
    match referral.stage {
        Stage::Requested => return (Status::Untriaged, stage_due),
        Stage::Searching => return (Status::NoDestination, stage_due),
        Stage::Offered => return (Status::Offered, stage_due),
        _ => {}
    }

    let is_unconfirmed = referral.awaits_crew_confirmation();
    let alert = view.referral_alert(id);
    let alert = alert.filter(|it| *it != BedAlert::DestinationChanged || !is_unconfirmed);
    let doubted = alert
        .map(|_| referral.escalated.unwrap_or(referral.since))
        .or_else(|| referral.refusal_time(CallParty::Destination))
        .or_else(|| referral.refusal_time(CallParty::Crew));
    if let Some(since) = doubted {
        return (Status::DestinationInDoubt, since);
    }
    if is_unconfirmed {
        return (Status::CrewUnconfirmed, referral.since.plus_seconds(CREW_CONFIRMATION_SECONDS));
    }

    let crew = referral.crew();
    let awaited = referral.acknowledgement.filter(|it| it.receipt.is_none());
    match (referral.journey().at_door_since(), awaited) {
        (Some(since), Some(awaited)) => return (Status::AtDoor, since.min(awaited.due)),
        (Some(since), None) => return (Status::AtDoor, since.plus_seconds(HANDOVER_SECONDS)),
        (None, Some(awaited)) => return (Status::Unacknowledged, awaited.due),
        (None, None) => {}
    }
    if !referral.has_left() {
        let seconds = DEPARTURE_SECONDS.seconds_for(referral.escalation_priority());
        return (Status::AwaitingDeparture, referral.since.plus_seconds(seconds));
    }

    let status =
        if crew.is_some_and(|crew| crew.delayed) { Status::Delayed } else { Status::InTransit };
    let estimated =
        referral.recorded_travel_seconds().map(|it| referral.since.plus_seconds(it.into()));
    let announced = Some(referral.announced_arrival).filter(|time| *time != Moment::ZERO);
    (status, announced.or(estimated).unwrap_or(referral.expected_arrival))
}

fn message(view: &View, id: ReferralId, referral: &Referral) -> v1::RegulatedCase {
    let mut summary = referral_message::summary_message(view, id, referral);
    summary.person.clear();

    let bed = referral.expected_bed();
    let booking = bed.and_then(|bed| view.commitment(bed.booking));
    let limit = referral.treatment().filter(|it| it.tier == TreatmentTier::Primary).map(|it| {
        referral.need.onset.unwrap_or(referral.requested).plus_seconds(it.limit_seconds.into())
    });
    v1::RegulatedCase {
        referral: Some(summary),
        origin: referral
            .managing_facility()
            .and_then(|id| coordination::facility_contact(view, id)),
        destination: bed.and_then(|bed| coordination::hospital_contact(view, bed.ward)),
        ward: bed.map_or_else(String::new, |bed| names::service_name(view, bed.ward)),
        ward_kind: bed
            .and_then(|bed| view.service(bed.ward))
            .map(|it| service::kind_message(it.profile.kind)),
        over_capacity: booking.is_some_and(Commitment::is_overcapacity),
        treatment_limit_time: limit.and_then(time::timestamp),
        ..Default::default()
    }
}
