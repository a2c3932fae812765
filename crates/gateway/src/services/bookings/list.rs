//! Reads of holds and bookings.

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::bookings::live::live_commitments;
use crate::bookings::recent;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::{PageCapacity, encode_page_token};
use crate::state::GatewayState;
use api::convert::commitment;
use api::{FieldError, Problem, names, time, v1};
use calendar::schedule::moment_at_minute;
use calendar::{DAY_MINUTES, Zone};
use ledger::View;
use ledger::model::{Commitment, CommitmentId, FacilityId, Moment, Place, Revision};
use std::ops::Range;

/// Returns a booking that the caller has just changed, and those that were granted with it, as far
/// as the caller may read them. The change's own event journals the access. Returns none if this
/// node has not applied `revision`.
pub(super) fn changed_group(
    gateway: &GatewayState,
    call: &CallContext,
    revision: Revision,
    id: CommitmentId,
) -> Vec<v1::Commitment> {
    gateway.replica.with_latest_view(|view| {
        let readable = |id| {
            let booking = view.commitment(id)?;
            let parties = Resource::CareParties(CareParties::for_booking(view, booking));
            gateway.check_access(call, view, &parties).ok()?;
            Some(commitment::message(gateway, view, id, booking))
        };

        let changed = view.commitment(id).filter(|_| view.revision() >= revision);
        changed.into_iter().flat_map(|it| it.group_ids(id)).filter_map(readable).collect()
    })
}

/// Lists a facility's live or recently ended holds and bookings, by service and id.
pub(super) async fn list_at_facility(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ListBookingsRequest,
) -> Result<v1::ListBookingsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    if input.outgoing_alerts && input.recently_ended {
        let problem = Problem::MutuallyExclusive { other: "recently_ended" };
        return Err(FieldError::new("outgoing_alerts", problem).into());
    }
    if input.called_off && (input.recently_ended || input.outgoing_alerts) {
        let other = if input.recently_ended { "recently_ended" } else { "outgoing_alerts" };
        return Err(FieldError::new("called_off", Problem::MutuallyExclusive { other }).into());
    }
    let period = parse_period(&input)?;
    let consistency = input.consistency;
    let filter_request = v1::ListBookingsRequest {
        parent: input.parent.clone(),
        recently_ended: input.recently_ended,
        outgoing_alerts: input.outgoing_alerts,
        called_off: input.called_off,
        earliest_time: input.earliest_time,
        latest_time: input.latest_time,
        include_unresolved: input.include_unresolved,
        ..Default::default()
    };
    let filter = pagination::filter_fingerprint(&filter_request);
    let page =
        gateway.page_view_and_start::<[u64; 2]>(call, &input.page_token, filter, consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;
    let ids = if input.recently_ended {
        recent::ended_at(gateway, &view, facility).await?
    } else if input.outgoing_alerts {
        outgoing_alerts(gateway, call, &view, facility)
    } else if input.called_off {
        view.called_off_beds(facility)
    } else {
        live_commitments(&view, facility)
    };

    let now = gateway.now(&view);
    let is_selected = |id, booking: &Commitment| {
        let Some(period) = &period else { return true };
        matches!(booking.place, Place::Slot(_))
            && (period.contains(&view.slot_start_of(booking.place))
                || (input.include_unresolved && is_unresolved(&view, id, booking, now)))
    };
    let mut keys: Vec<_> = ids
        .into_iter()
        .filter_map(|id| {
            let booking = view.commitment(id).filter(|booking| is_selected(id, booking))?;
            let (service, _) = view.service_of(booking.place)?;
            Some([service.0.into(), id.0]).filter(|key| *key >= from)
        })
        .collect();
    keys.sort_unstable();
    let mut commitments = Vec::new();
    let mut people = Vec::new();
    let mut next = None;
    let mut capacity = PageCapacity::new(size);
    for key in keys {
        let id = CommitmentId(key[1]);
        let Some(booking) = view.commitment(id) else { continue };
        let mut message = commitment::message(gateway, &view, id, booking);
        if input.called_off
            && let Some(referral) = view.referral_of_called_off_bed(id)
        {
            message.referral = names::referral_name(referral);
        }
        if !capacity.try_add(&message) {
            next = Some(key);
            break;
        }
        people.extend(booking.person);
        commitments.push(message);
    }
    if input.outgoing_alerts {
        gateway.record_listed_people(call, people);
    } else {
        gateway.record_facility_listing(call, facility, people);
    }
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListBookingsResponse { commitments, next_page_token, revision: view.revision().0 })
}

/// Whether an appointment awaits a new slot, the end of a dispute, or its outcome.
fn is_unresolved(view: &View, id: CommitmentId, booking: &Commitment, now: Moment) -> bool {
    booking.extras().dispute.as_ref().is_some_and(|reason| !reason.is_empty())
        || view.slot_start_of(booking.place) <= now
        || view.is_stranded(id)
        || view.study_of(id).is_some_and(|(_, needs_rebooking)| needs_rebooking)
}

/// Returns the period in which the listed slots must start, if the request limits it.
fn parse_period(input: &v1::ListBookingsRequest) -> Result<Option<Range<Moment>>, FieldError> {
    let earliest = input.earliest_time.map(|it| time::moment("earliest_time", &it)).transpose()?;
    let latest = input.latest_time.map(|it| time::moment("latest_time", &it)).transpose()?;

    let period = earliest.unwrap_or(Moment::ZERO)..latest.unwrap_or(Moment::MAX);
    Ok((earliest.is_some() || latest.is_some()).then_some(period))
}

/// Returns the beds with an alert that the caller or a colleague reserved without a referral.
fn outgoing_alerts(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    facility: FacilityId,
) -> Vec<CommitmentId> {
    let is_visible = |id: &CommitmentId| {
        let Some(bed) = view.commitment(*id) else { return false };
        let parties = Resource::CareParties(CareParties::for_booking(view, bed));
        gateway.check_access(call, view, &parties).is_ok()
    };
    view.alerted_beds_sent_by(call.caller.author, facility).into_iter().filter(is_visible).collect()
}

/// Lists one practitioner's live holds and bookings on one day, by time.
pub(super) async fn list_practitioner_day(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPractitionerDayRequest,
) -> Result<v1::GetPractitionerDayResponse, ApiError> {
    if input.practitioner == 0 {
        return Err(FieldError::new("practitioner", Problem::Missing).into());
    }
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let id = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(id))?;
    let facility = view.facility(id).ok_or(ledger::Rejection::UnknownFacility)?;
    let zone = Zone::parse(&facility.profile.zone)
        .map_err(|_| FieldError::new("facility.time_zone", Problem::InvalidTimeZone))?;
    let day = match input.date.as_str() {
        "" => zone.to_local(gateway.now(&view)).date.day_number(),
        date => time::parse_day("date", date)?,
    };
    let moment = |minute| {
        moment_at_minute(zone, day, minute)
            .map_err(|_| FieldError::new("date", Problem::InvalidDate))
    };
    let from = moment(0)?;
    let until = moment(DAY_MINUTES)?;

    let services = facility.services.iter().filter_map(|(_, id)| view.service(*id));
    let agendas =
        services.flat_map(|service| service.agendas.iter()).filter_map(|id| view.agenda(*id));
    let mut entries = Vec::new();
    let mut slots = 0;
    for agenda in agendas {
        let today = agenda.slots_between(from, until);
        let is_practitioners =
            |index: &u16| agenda.practitioner(*index) == Some(input.practitioner);
        slots +=
            today.clone().filter(is_practitioners).filter(|at| !agenda.is_dropped(*at)).count();
        let live =
            agenda.taken.live().iter().filter(|(_, at)| today.contains(at) && is_practitioners(at));
        entries.extend(live.map(|(id, at)| (agenda.shape.slot_start(*at), *id)));
    }
    entries.sort_unstable();
    entries.truncate(PAGE_SIZE_MAX);
    let booking_records =
        || entries.iter().filter_map(|(_, id)| Some((*id, view.commitment(*id)?)));
    gateway.record_facility_listing(
        call,
        id,
        booking_records().filter_map(|(_, booking)| booking.person),
    );
    Ok(v1::GetPractitionerDayResponse {
        bookings: booking_records()
            .map(|(id, booking)| commitment::message(gateway, &view, id, booking))
            .collect(),
        date: time::day_text(day),
        revision: view.revision().0,
        slots: u32::try_from(slots).unwrap_or(u32::MAX),
    })
}
