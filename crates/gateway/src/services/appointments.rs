//! Appointment management: attendance confirmation, exchanges and waiting lists.

use super::booking::taken;
use crate::admission::Call;
use crate::errors::Complaint;
use crate::ownership::relation::Touched;
use crate::ownership::touched;
use crate::search::slots::zone_of;
use crate::state::Edge;
use calendar::{DAY_MINUTES, Zone};
use ledger::limits::WAITER_OFFERS_MAX;
use ledger::model::{CommitmentId, Moment, PersonId, ServiceId, Waiter};
use ledger::operations::{Attend, Cancel, Exchange, JoinWaiting, LeaveWaiting};
use ledger::{Act, Refusal, View};
use prost::bytes::Bytes;
use wire::convert::{commitment, request};
use wire::{FieldError, InputError, Problem, names, time, v1};

/// Records that a patient will attend, or cancels the booking.
pub(super) async fn attend(
    edge: &Edge,
    call: &Call,
    asked: &v1::ConfirmAttendanceRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let commitment = names::commitment("name", &asked.name)?;
    let act = match asked.attending {
        Some(true) => Act::Attend(Attend { commitment }),
        Some(false) => Act::Cancel(Cancel { commitment }),
        None => return Err(FieldError::new("attending", Problem::Missing).into()),
    };
    edge.plain(call, asked, |_, _| Ok(act.clone())).await
}

/// Swaps two patients' places. For appointments, returns the new bookings.
pub(super) async fn exchange(
    edge: &Edge,
    call: &Call,
    asked: &v1::ExchangeBookingsRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let one = names::commitment("name", &asked.name)?;
    let other = names::commitment("other", &asked.other)?;
    let changed =
        edge.change(call, asked, |_, _| Ok(Act::Exchange(Exchange { one, other }))).await?;
    let view = edge.at_least(call, changed.revision).await.unwrap_or_else(|| edge.replica.view());
    let told = |id: CommitmentId| match view.commitment(id) {
        Some(known) => {
            v1::Commitment { person: Bytes::new(), ..commitment::message(&view, id, known) }
        }
        None => v1::Commitment { name: names::booking_name(id), id: id.0, ..Default::default() },
    };
    Ok(v1::ChangeResponse {
        revision: changed.revision.0,
        exchanged: taken(&changed).map(told).collect(),
        in_the_way: edge.in_the_way(call, &changed, taken(&changed)).await,
        ..Default::default()
    })
}

/// Adds a patient to a waiting list.
pub(super) async fn join(
    edge: &Edge,
    call: &Call,
    asked: &v1::JoinWaitingListRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let person = somebody(call, &asked.person)?;
    let act = |view: &View, asked: &v1::JoinWaitingListRequest| {
        let (service, zone) = clinic(view, &asked.service)?;
        let moment = |field, date: &str, minute, unsaid| match date {
            "" => Ok(unsaid),
            date => calendar::schedule::at(zone, time::day(field, date)?, minute)
                .map_err(|_| FieldError::new(field, Problem::Date)),
        };
        let earliest = moment("first_date", &asked.first_date, 0, Moment::ZERO)?;
        let latest = moment("last_date", &asked.last_date, DAY_MINUTES, Moment::MAX)?;
        Ok(Act::JoinWaiting(JoinWaiting { service, person, earliest, latest }))
    };
    edge.plain(call, asked, act).await
}

/// Removes a patient from a waiting list.
pub(super) async fn leave(
    edge: &Edge,
    call: &Call,
    asked: &v1::LeaveWaitingListRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let person = somebody(call, &asked.person)?;
    let act = |view: &View, asked: &v1::LeaveWaitingListRequest| {
        let service = names::service(view, "service", &asked.service)?;
        Ok(Act::LeaveWaiting(LeaveWaiting { service, person }))
    };
    edge.plain(call, asked, act).await
}

/// Returns a waiting list, or one patient's entry.
pub(super) async fn waiting(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetWaitingListRequest,
) -> Result<v1::GetWaitingListResponse, Complaint> {
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let (id, zone) = clinic(&view, &asked.service)?;
    let service = view.service(id).ok_or(Refusal::UnknownService)?;
    let mut found: Vec<_> = (1..).zip(service.waiters()).collect();
    if let Some(person) = patient(call, &asked.person)? {
        edge.own(call, &view, &touched::waiting(&view, id, person)?)?;
        let theirs = view.waiter(service, person);
        found.retain(|(_, waiter)| Some(*waiter) == theirs);
    } else {
        edge.own(call, &view, &Touched::Facility(service.facility))?;
    }
    edge.listed(call, found.iter().map(|(_, waiter)| waiter.person));
    let (now, date) = (edge.now(&view), |moment| zone.local(moment).date.to_string());
    let offer = |hold| Some(commitment::message(&view, hold, view.commitment(hold)?));
    let told = |(position, waiter): (u32, &Waiter)| v1::Waiter {
        position,
        person: request::person_bytes(Some(waiter.person)),
        join_time: time::timestamp(waiter.since),
        first_date: date(waiter.earliest.max(waiter.since)),
        last_date: date(Moment::from_micros(
            view.wanted_until(id, waiter).micros().saturating_sub(1),
        )),
        offer: view.held_for(waiter, now).and_then(offer),
        offers_left: WAITER_OFFERS_MAX.saturating_sub(waiter.offered.len()) as u32,
        time_zone: zone.name().to_owned(),
    };
    let waiters = found.into_iter().map(told).collect();
    Ok(v1::GetWaitingListResponse { waiters, revision: view.revision().0 })
}

fn clinic(view: &View, name: &str) -> Result<(ServiceId, Zone), InputError> {
    let id = names::service(view, "service", name)?;
    let unknown = || InputError::unknown("service", name, Refusal::UnknownService);
    Ok((id, zone_of(view, view.service(id).ok_or_else(unknown)?)?))
}

/// Returns the specified patient, or else the calling citizen.
pub(super) fn patient(call: &Call, named: &Bytes) -> Result<Option<PersonId>, FieldError> {
    request::person("person", &call.who.patient(named.clone()))
}

fn somebody(call: &Call, named: &Bytes) -> Result<PersonId, FieldError> {
    patient(call, named)?.ok_or_else(|| FieldError::new("person", Problem::Missing))
}
