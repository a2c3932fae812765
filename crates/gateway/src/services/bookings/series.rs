//! Booking, cancelling and moving a series of visits.

use super::appointments::patient_or_caller;
use crate::admission::CallContext;
use crate::bookings::visit_problem::RequestedVisits;
use crate::errors::ApiError;
use crate::search::slots::{booker_for_caller, service_zone};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::commitment;
use api::convert::schedule::{YEAR_WEEKS, numbers_to_bits};
use api::validate::check_range;
use api::{FieldError, Problem, names, time, v1};
use ledger::limits::SERIES_VISITS_MAX;
use ledger::model::{CommitmentId, Ending, PersonId, Place, SeriesOptions, Status};
use ledger::operations::{BookSeries, CancelSeries, TransferSeries};
use ledger::{Done, Operation, Rejection, View};
use prost::bytes::Bytes;
use replica::Consistency;

/// Books a series of visits at the same local time.
pub(super) async fn book(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::BookSeriesRequest,
) -> Result<v1::BookSeriesResponse, ApiError> {
    let person = patient_or_caller(call, &input.person)?;
    let count = check_range("count", input.count, 1, SERIES_VISITS_MAX as u16)?;
    let every_weeks = check_range("every_weeks", input.every_weeks.max(1), 1, YEAR_WEEKS)?;
    let weekdays = numbers_to_bits("weekdays", &input.weekdays, 7)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let place = resolve_slot(&view, &input.place)?;
    let (service, service_record) = view.service_of(place).ok_or(Rejection::UnknownSlot)?;
    let zone = service_zone(&view, service_record)?;
    let first_start = view.slot_start_of(place);
    let starts = calendar::schedule::series_start_times(zone, first_start, weekdays, every_weeks)
        .take(count.into())
        .collect();
    let best_effort = input.best_effort;
    let practitioner = view.practitioner(place);
    let options = parse_options(input, person)?;
    let operation = BookSeries { service, person, starts, best_effort, practitioner, options };
    let booker = booker_for_caller(&view, call, call.caller.resolve_author(input.author.as_ref())?);
    let now = gateway.now(&view);
    let series = RequestedVisits {
        view: &view,
        service: service_record,
        zone,
        first_start,
        person,
        booker,
        now,
        moving: &[],
    };

    let changed = gateway
        .change(call, input, |_, _| Ok(Operation::BookSeries(operation.clone())))
        .await
        .map_err(|error| series.explain(error))?;
    let Done::Series { first, booked } = changed.done else {
        return Err(Rejection::Internal.into());
    };
    let mut waiting = None;
    if input.book_later {
        let after = gateway.replica.read(Consistency::AtLeast(changed.revision), call.deadline);
        waiting = after.await?.pending_series().get(first.0).cloned();
    }
    let mut names = (first.0..).map(CommitmentId).map(names::booking_name);
    let visits = operation.starts.iter().enumerate().map(|(index, start)| {
        let is_booked = booked >> index & 1 == 1;
        let pending = waiting.as_ref().is_some_and(|it| it.starts.contains(start));
        v1::Visit {
            pending,
            start_time: time::timestamp(*start),
            booking: is_booked.then(|| names.next()).flatten().unwrap_or_default(),
            problem: if is_booked || pending { 0 } else { series.problem(*start).into() },
        }
    });
    let time_zone = zone.name().to_owned();
    Ok(v1::BookSeriesResponse { visits: visits.collect(), time_zone, revision: changed.revision.0 })
}

fn parse_options(
    input: &v1::BookSeriesRequest,
    person: Option<PersonId>,
) -> Result<Option<SeriesOptions>, FieldError> {
    if input.book_later && person.is_none() {
        return Err(FieldError::new("person", Problem::Missing));
    }

    let options = SeriesOptions {
        book_later: input.book_later,
        silent: input.silent,
        reject_second_visit: input.reject_second_visit,
    };
    Ok(Some(options).filter(|options| *options != SeriesOptions::default()))
}

/// Cancels a visit and the later ones in its series.
pub(super) async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelSeriesRequest,
) -> Result<v1::SeriesResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let operation = Operation::CancelSeries(CancelSeries { commitment });
    let changed = gateway.change(call, input, |_, _| Ok(operation.clone())).await?;
    let view = gateway
        .view_at_least(call, changed.revision)
        .await
        .unwrap_or_else(|| gateway.replica.view());
    let ended_at = |id| view.commitment(id).map(|visit| visit.deadline);
    let mut cancelled = cancelled_visits_from(&view, commitment);
    cancelled.retain(|id| ended_at(*id) == ended_at(commitment));
    let bookings = visit_messages(gateway, &view, cancelled);
    Ok(v1::SeriesResponse { bookings, revision: changed.revision.0, in_the_way: Vec::new() })
}

/// Moves a visit and the later ones in its series.
pub(super) async fn transfer(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::TransferSeriesRequest,
) -> Result<v1::SeriesResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let place = resolve_slot(&view, &input.place)?;
    let (_, service) = view.service_of(place).ok_or(Rejection::UnknownSlot)?;
    let series = RequestedVisits {
        view: &view,
        service,
        zone: service_zone(&view, service)?,
        first_start: view.slot_start_of(place),
        person: view.commitment(commitment).and_then(|visit| visit.person),
        booker: booker_for_caller(&view, call, call.caller.resolve_author(input.author.as_ref())?),
        now: gateway.now(&view),
        moving: &view.this_and_later_visits(commitment),
    };

    let operation = Operation::TransferSeries(TransferSeries { commitment, place });
    let changed = gateway
        .change(call, input, |_, _| Ok(operation.clone()))
        .await
        .map_err(|error| series.explain(error))?;
    let Done::Series { first, booked } = changed.done else {
        return Err(Rejection::Internal.into());
    };
    let moved = (first.0..first.0 + u64::from(booked.count_ones())).map(CommitmentId);
    let after = gateway
        .view_at_least(call, changed.revision)
        .await
        .unwrap_or_else(|| gateway.replica.view());
    Ok(v1::SeriesResponse {
        bookings: visit_messages(gateway, &after, moved.clone().collect()),
        revision: changed.revision.0,
        in_the_way: gateway.find_conflicts(call, &changed, moved).await,
    })
}

/// Returns the recently cancelled visits of a booking's series, from that booking's time on.
pub(super) fn cancelled_visits_from(view: &View, id: CommitmentId) -> Vec<CommitmentId> {
    let Some(booking) = view.commitment(id) else { return Vec::new() };
    let visits = booking.series().into_iter().flat_map(|series| view.series_visits(series));
    let cancelled = visits.filter(|(_, visit)| {
        visit.status == Status::Ended(Ending::Cancelled)
            && view.slot_start_of(visit.place) >= view.slot_start_of(booking.place)
    });
    cancelled.map(|(id, _)| id).collect()
}

fn resolve_slot(view: &View, name: &str) -> Result<Place, ApiError> {
    let place = names::place(view, "place", name)?;
    if let Place::Bed(_) = place {
        let pattern = "facilities/{clues}/slots/{agenda}-{index}";
        return Err(FieldError::new("place", Problem::MalformedName { pattern }).into());
    }
    Ok(place)
}

/// Converts visits to messages, sorted by time. The patient id is omitted, because returning it
/// would need an audit record.
fn visit_messages(
    gateway: &GatewayState,
    view: &View,
    mut ids: Vec<CommitmentId>,
) -> Vec<v1::Commitment> {
    ids.order_by_key(|id| view.commitment(*id).map(|visit| view.slot_start_of(visit.place)));
    let message = |id: CommitmentId| match view.commitment(id) {
        Some(visit) => {
            v1::Commitment { person: Bytes::new(), ..commitment::message(gateway, view, id, visit) }
        }
        None => v1::Commitment { name: names::booking_name(id), id: id.0, ..Default::default() },
    };
    ids.into_iter().map(message).collect()
}
