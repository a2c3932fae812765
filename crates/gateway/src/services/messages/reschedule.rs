//! Moves an appointment through the link in a message, to another time of the same service.
//!
//! The move is an ordinary transfer, so it gets the usual legal checks.

use crate::admission::CallContext;
use crate::details::zone::patient_zone;
use crate::errors::ApiError;
use crate::limits::{LINKED_DAYS_MAX, PAGE_SIZE_MAX};
use crate::messaging::links;
use crate::messaging::links::LINK_AUTHOR;
use crate::messaging::recipient::Recipient;
use crate::schedules::slot_filter::SlotFilter;
use crate::state::GatewayState;
use api::Order as _;
use api::v1::ErrorReason;
use api::{FieldError, Problem, time, v1};
use calendar::LocalDate;
use ledger::limits::CANDIDATES_MAX;
use ledger::model::{Booker, CommitmentId, Moment, Place, ServiceId, SlotId, Status};
use ledger::operations::Transfer;
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::collections::BTreeSet;
use workers::messages::visit::Visit;

/// Finds the slots to which a patient may move their visit.
struct Alternatives<'a> {
    view: &'a View,
    /// The booking that sets the visit's time. Its other bookings follow.
    commitment: CommitmentId,
    service: ServiceId,
    practitioner: Option<u32>,
    current_start: Moment,
    booker: Booker,
    now: Moment,
}

impl<'a> Alternatives<'a> {
    fn new(view: &'a View, visit: &Visit<'_>, now: Moment) -> Result<Self, Rejection> {
        match visit.booking.status {
            Status::Booked if now < visit.start => {}
            Status::Booked => return Err(Rejection::SlotBegun),
            Status::Held => return Err(Rejection::NotBooked),
            Status::Arrived => return Err(Rejection::AlreadyArrived),
            Status::Ended(_) => return Err(Rejection::AlreadyEnded),
        }
        let commitment = view.specialist_commitment(visit.id).unwrap_or(visit.id);
        let place = view.commitment(commitment).unwrap_or(visit.booking).place;
        let (service, _) = view.service_of(place).ok_or(Rejection::UnknownAgenda)?;
        Ok(Self {
            view,
            commitment,
            service,
            practitioner: view.practitioner(place),
            current_start: visit.start,
            booker: view.booker(Some(LINK_AUTHOR), None),
            now,
        })
    }

    fn free_slots(&self, from: Moment, latest: Moment, limit: usize) -> Vec<(Moment, SlotId)> {
        let filter = SlotFilter {
            hours: None,
            practitioner: None,
            earliest: from.max(self.now),
            latest,
            start_key: [0, 0],
            show_full: false,
            booker: self.booker,
            now: self.now,
        };
        filter.slots(self.view, self.service, limit)
    }

    fn first_free(&self, from: Moment) -> Option<Moment> {
        self.free_slots(from, Moment::MAX, 1).first().map(|(start, _)| *start)
    }

    /// Returns the free slots that suit the whole visit, and that make no study's result late.
    fn suitable_slots(&self, from: Moment, until: Moment) -> Vec<(Moment, SlotId)> {
        let view = self.view;
        let window = view.result_window(self.commitment);
        let mut slots = self.free_slots(from, until, PAGE_SIZE_MAX);
        slots.retain(|&(start, slot)| {
            let end = view.agenda(slot.agenda).map(|agenda| agenda.shape.slot_end(slot.index));
            (start != self.current_start || view.is_stranded(self.commitment))
                && end.is_some_and(|end| window.contains(start, end))
                && view.can_move_to(self.commitment, Place::Slot(slot), self.booker, self.now)
        });
        slots
    }

    /// Returns the starts of the group's other visits, which move with this one.
    fn other_starts(&self) -> BTreeSet<Moment> {
        let view = self.view;
        let own = view.visit_bookings(self.commitment);
        let booking = view.commitment(self.commitment);
        let group = booking.into_iter().flat_map(|it| it.group_ids(self.commitment));
        let others = group.filter(|id| {
            !own.contains(id) && view.commitment(*id).is_some_and(|it| it.status.is_live())
        });

        let firsts = others.filter_map(|id| view.commitment(*view.visit_bookings(id).first()?));
        firsts.map(|first| view.slot_start_of(first.place)).collect()
    }

    /// Returns the move to `start`, which prefers the same practitioner.
    fn transfer_to(&self, start: Moment) -> Result<Transfer, Rejection> {
        let slots =
            self.suitable_slots(start, Moment::from_micros(start.micros().saturating_add(1)));
        let mut candidates: Vec<_> = slots.iter().map(|(_, slot)| Place::Slot(*slot)).collect();
        if candidates.is_empty() {
            return Err(Rejection::Taken);
        }
        candidates.order_by_key(|place| self.view.practitioner(*place) != self.practitioner);
        candidates.truncate(CANDIDATES_MAX);
        Ok(Transfer {
            commitment: self.commitment,
            candidates,
            arrival_seconds: 0,
            routes: None,
            options: None,
        })
    }
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetLinkedTimesRequest,
) -> Result<v1::GetLinkedTimesResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let visit = links::resolve(gateway, &view, &input.token)?;
    let alternatives = Alternatives::new(&view, &visit, gateway.now(&view))?;
    let zone = patient_zone(gateway, &view, &visit);
    let from = match input.first_date.as_str() {
        "" => Some(Moment::ZERO),
        date => LocalDate::parse(date).ok().and_then(|date| zone.midnight(date)),
    };
    let from = from.ok_or_else(|| FieldError::new("first_date", Problem::InvalidDate))?;
    let mut next = alternatives.first_free(from);
    let mut starts = Vec::new();
    for _ in 0..LINKED_DAYS_MAX {
        let Some(first) = next else { break };
        let tomorrow = zone.to_local(first).date.plus_days(1);
        let Some(until) = tomorrow.and_then(|date| zone.midnight(date)) else { break };
        starts.extend(alternatives.suitable_slots(first, until).iter().map(|(start, _)| *start));
        next = alternatives.first_free(until);
    }
    starts.dedup();
    Ok(v1::GetLinkedTimesResponse {
        start_times: starts.into_iter().filter_map(time::timestamp).collect(),
        other_start_times: alternatives
            .other_starts()
            .into_iter()
            .filter_map(time::timestamp)
            .collect(),
        next_date: next.map(|start| zone.to_local(start).date.to_string()).unwrap_or_default(),
        revision: view.revision().0,
    })
}

pub(super) async fn move_booking(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::MoveLinkedBookingRequest,
) -> Result<v1::MoveLinkedBookingResponse, ApiError> {
    let input = v1::MoveLinkedBookingRequest { author: None, ..input };
    let start = input.start_time.ok_or_else(|| FieldError::new("start_time", Problem::Missing))?;
    let start = time::moment("start_time", &start)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let visit = links::resolve(gateway, &view, &input.token)?;
    // A retry would find other free slots, so the ledger would not recognise it.
    if let Some(response) = completed_move(gateway, &view, &visit, start) {
        return Ok(response);
    }
    let transfer = Alternatives::new(&view, &visit, gateway.now(&view))?.transfer_to(start)?;
    let call = links::as_patient(call, visit.person);
    let operation = Operation::Transfer(transfer);
    let revision = gateway.change(&call, &input, |_, _| Ok(operation.clone())).await?.revision;
    let view = gateway.view_at_least(&call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    // Verify the link again, so that one that was revoked meanwhile yields no new link.
    let visit = links::resolve(gateway, &view, &input.token)?;
    Ok(completed_move(gateway, &view, &visit, start).ok_or(ErrorReason::OutcomeUnknown)?)
}

/// Returns the response if the visit has been moved to `start`.
fn completed_move(
    gateway: &GatewayState,
    view: &View,
    visit: &Visit<'_>,
    start: Moment,
) -> Option<v1::MoveLinkedBookingResponse> {
    let successor = visit.booking.extras().successor?;
    let moved = Visit::for_commitment(view, successor).filter(|moved| moved.start == start)?;
    let keys = gateway.settings.identity_keys.get()?;
    let now = gateway.now(view);
    let copy = Recipient::in_copy(gateway, view, moved.person, moved.facility, now);
    let token = links::token(&keys, &moved, moved.links_revoked(view, now), copy.as_ref());
    Some(v1::MoveLinkedBookingResponse { token, revision: view.revision().0 })
}
