//! Blocks slots, and lists stranded bookings (those whose place is no longer available) with
//! alternative places for them.

use super::live::live_commitments;
use crate::access::operations::accessed_resources;
use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::{
    ALTERNATIVE_SLOTS_MAX, ALTERNATIVES_MAX, PAGE_SIZE_MAX, STRANDED_BOOKINGS_MAX,
};
use crate::schedules::slot_filter::SlotFilter;
use crate::search::slots::service_zone;
use crate::state::GatewayState;
use api::convert::{agenda, commitment, place, request};
use api::v1::ErrorReason;
use api::{FieldError, InputError, Problem, names, time, v1};
use calendar::{LocalDate, Zone};
use ledger::model::{
    Booker, Commitment, CommitmentId, Day, Moment, Place, Quota, RequestId, ServiceId, ServiceKind,
    SlotId, Status,
};
use ledger::operations::BlockSlots;
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Blocks or unblocks slots, and returns the bookings in the blocked ones.
pub(crate) async fn block_slots(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::BlockSlotsRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    // Read linearizably, because blocking a time range must cover every slot that exists now, and a
    // stale view could miss some.
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let selected_blocks = selected_blocks(&view, input)?;
    if selected_blocks.is_empty() {
        return Err(Rejection::UnknownSlot.into());
    }
    for block in &selected_blocks {
        let resource = accessed_resources(&view, &Operation::BlockSlots(block.clone()))?;
        resource.iter().try_for_each(|resource| gateway.check_access(call, &view, resource))?;
    }
    if input.preview {
        return Ok(v1::ChangeResponse {
            revision: view.revision().0,
            stranded: commitments_in_blocks(gateway, call, &view, &selected_blocks),
            ..Default::default()
        });
    }
    let id = RequestId::Unique(request::parse_uuid("request_id", &input.request_id)?);
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let caller = gateway.caller_context(call)?;
    let policy = request::expected_policy_version(input.policy_version);
    // Each agenda gets its own command. Blocking is idempotent, so only the first command carries
    // the request ID.
    let ids = std::iter::once(id).chain(std::iter::repeat(RequestId::Natural));
    let commands = selected_blocks.iter().zip(ids).map(|(block, request)| {
        let operation = Operation::BlockSlots(block.clone());
        Command { request, not_after: call.not_after, author, caller, policy, operation }
    });
    let applied = gateway.propose(&call.caller, commands.collect(), call.deadline).await?;
    let mut revision = None;
    for item in applied {
        let item = item?;
        match item.outcome {
            Outcome::Done(_) => revision = revision.max(Some(item.revision)),
            Outcome::Rejected(rejection) => return Err(rejection.into()),
        }
    }
    let revision = revision.ok_or(ErrorReason::OutcomeUnknown)?;
    let view = gateway.view_at_least(call, revision).await.unwrap_or(view);
    let closed: Vec<BlockSlots> =
        selected_blocks.into_iter().filter(|block| block.blocked).collect();
    let stranded = commitments_in_blocks(gateway, call, &view, &closed);
    Ok(v1::ChangeResponse { revision: revision.0, stranded, ..Default::default() })
}

/// Returns the slots that a request selects, grouped by agenda.
fn selected_blocks(
    view: &View,
    input: &v1::BlockSlotsRequest,
) -> Result<Vec<BlockSlots>, InputError> {
    let Some(window) = &input.window else {
        return Ok(vec![agenda::parse_slot_block("block", input.block.as_ref())?]);
    };
    if input.block.is_some() {
        return Err(FieldError::new("window", Problem::TooManyItems { actual: 2, max: 1 }).into());
    }
    let id = names::service(view, "window.service", &window.service)?;
    let moment = |field: &str, value: &Option<prost_types::Timestamp>| {
        let value = value.as_ref().ok_or_else(|| FieldError::new(field, Problem::Missing))?;
        time::moment(field, value)
    };
    let start = moment("window.start_time", &window.start_time)?;
    let end = moment("window.end_time", &window.end_time)?;
    let agendas = view.service(id).into_iter().flat_map(|service| service.agendas.iter());
    let selected_blocks = agendas.filter_map(|agenda| {
        let slots = view.agenda(*agenda)?.slots_between(start, end);
        let count = slots.end.checked_sub(slots.start).filter(|n| *n > 0)?;
        Some(BlockSlots { agenda: *agenda, first: slots.start, count, blocked: window.blocked })
    });
    Ok(selected_blocks.collect())
}

/// Returns the holds and bookings in the selected slot ranges, sorted by time.
fn commitments_in_blocks(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    selected_blocks: &[BlockSlots],
) -> Vec<v1::Commitment> {
    let mut matches_found = Vec::new();
    for block in selected_blocks {
        let slots = block.first..block.first.saturating_add(block.count);
        let live = view.agenda(block.agenda).into_iter().flat_map(|agenda| agenda.taken.live());
        matches_found.extend(live.filter(|(_, slot)| slots.contains(slot)).filter_map(
            |(id, _)| {
                let booking_record = view.commitment(*id)?;
                let is_pending = matches!(booking_record.status, Status::Held | Status::Booked);
                is_pending.then_some((view.slot_start_of(booking_record.place), *id))
            },
        ));
    }
    matches_found.sort_unstable();
    matches_found.truncate(PAGE_SIZE_MAX);
    let booking_record =
        || matches_found.iter().filter_map(|(_, id)| Some((*id, view.commitment(*id)?)));
    gateway.record_listed_people(
        call,
        booking_record().filter_map(|(_, booking_record)| booking_record.person),
    );
    booking_record()
        .map(|(id, booking_record)| commitment::message(gateway, view, id, booking_record))
        .collect()
}

/// Lists the stranded bookings, each with the best alternative places.
pub(crate) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetStrandedBookingsRequest,
) -> Result<v1::GetStrandedBookingsResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let mut matches_found = selected_bookings(gateway, call, &view, &input.parent)?;
    matches_found.sort_unstable();
    let total = u32::try_from(matches_found.len()).unwrap_or(u32::MAX);
    let mut bookings = Vec::new();
    let mut suggested = Vec::new();
    let mut people = Vec::new();
    let caller = crate::search::slots::booker_for_caller(&view, call, call.caller.author);
    for (start, id) in matches_found.into_iter().take(STRANDED_BOOKINGS_MAX) {
        let Some(booking_record) = view.commitment(id) else { continue };
        let rescheduling = Rescheduling {
            view: &view,
            id,
            booking_record,
            caller,
            now: gateway.now(&view),
            suggested: &suggested,
        };
        // Moving one open slot does not repair a study, which needs a pair from its own search.
        let is_movable = view.is_stranded(id) || input.parent.starts_with("bookings/");
        let places = if is_movable {
            alternatives(gateway, &view, &rescheduling, start).await
        } else {
            Vec::new()
        };
        suggested.extend(places.first().map(|slot| (*slot, id)));
        let slot = |slot: &SlotId| {
            let agenda = view.agenda(slot.agenda)?;
            Some(agenda::slot_message(&view, slot.agenda, agenda, slot.index))
        };
        people.extend(booking_record.person);
        bookings.push(v1::StrandedBooking {
            booking: Some(commitment::message(gateway, &view, id, booking_record)),
            places: places.iter().filter_map(slot).collect(),
        });
    }
    gateway.record_listed_people(call, people);
    Ok(v1::GetStrandedBookingsResponse { bookings, total, revision: view.revision().0 })
}

/// Returns the best slots of the booking's own service, then those of the nearest others.
async fn alternatives(
    gateway: &GatewayState,
    view: &Arc<View>,
    rescheduling: &Rescheduling<'_>,
    start: Moment,
) -> Vec<SlotId> {
    let Rescheduling { booking_record, caller, .. } = *rescheduling;
    let own = view.service_of(booking_record.place).map(|(service, _)| service);
    let mut places: Vec<_> =
        own.into_iter().flat_map(|own| rescheduling.suitable_slots(own)).collect();
    if places.len() < ALTERNATIVES_MAX {
        let others = other_services(gateway, view, booking_record, caller, start).await.into_iter();
        let firsts =
            others.filter_map(|other| rescheduling.suitable_slots(other).into_iter().next());
        places.extend(firsts.take(ALTERNATIVES_MAX - places.len()));
    }
    places
}

/// Returns the bookings that `parent` selects, with their start times: the named booking, or all
/// bookings of the named facility that are stranded or whose study needs new slots.
fn selected_bookings(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    parent: &str,
) -> Result<Vec<(Moment, CommitmentId)>, ApiError> {
    if parent.starts_with("bookings/") {
        let id = names::commitment("parent", parent)?;
        let unknown = || InputError::unknown("parent", parent, view.missing_commitment_error(id));
        let booking_record = view.commitment(id).ok_or_else(unknown)?;
        gateway.check_access(
            call,
            view,
            &Resource::CareParties(CareParties::for_booking(view, booking_record)),
        )?;
        return Ok(vec![(view.slot_start_of(booking_record.place), id)]);
    }
    let facility = names::facility(view, "parent", parent)?;
    gateway.check_access(call, view, &Resource::Facility(facility))?;
    let live = live_commitments(view, facility);
    let stranded = live.into_iter().filter_map(|id| {
        let booking_record = view.commitment(id)?;
        // Only the answer to a referral's offer can move its hold.
        if booking_record.status == Status::Held && booking_record.referral().is_some() {
            return None;
        }

        let is_flagged = booking_record.status == Status::Booked
            && view.study_of(id).is_some_and(|(_, needs_rebooking)| needs_rebooking);
        (is_flagged || view.is_stranded(id)).then(|| (view.slot_start_of(booking_record.place), id))
    });
    Ok(stranded.collect())
}

/// An appointment for which alternative slots are sought.
struct Rescheduling<'a> {
    view: &'a View,
    id: CommitmentId,
    booking_record: &'a Commitment,
    caller: Booker,
    now: Moment,
    /// The slots already suggested for other appointments.
    suggested: &'a [(SlotId, CommitmentId)],
}

impl Rescheduling<'_> {
    /// Returns the next suitable slots of a service.
    fn suitable_slots(&self, service: ServiceId) -> Vec<SlotId> {
        let Self { view, id, booking_record, caller, now, suggested } = *self;
        let Place::Slot(own) = booking_record.place else { return Vec::new() };
        let Some(agenda) = view.agenda(own.agenda) else { return Vec::new() };
        let hours = None;
        let show_full = false;
        // When a facility moves a follow-up visit within the same service, the visit may again use
        // slots reserved for follow-ups. Slots reserved for booking at the facility's counter are
        // never suggested.
        let is_follow_up = service == agenda.service
            && caller.counter == Some(agenda.facility)
            && agenda.quota(own.index) == Some(Quota::FollowUp);
        let booker = Booker { counter: None, is_follow_up, ..caller };
        let in_time = view.result_window(id);
        let free = self
            .allowed_periods(service)
            .into_iter()
            .flat_map(|(earliest, latest)| {
                let earliest = earliest.max(in_time.earliest_start.unwrap_or(earliest)).min(latest);
                let window = SlotFilter {
                    hours,
                    practitioner: None,
                    earliest,
                    latest,
                    start_key: [0; 2],
                    show_full,
                    booker,
                    now,
                };
                window.slots(view, service, ALTERNATIVE_SLOTS_MAX + suggested.len())
            })
            .map(|(_, slot)| slot)
            .filter(|slot| *slot != own)
            .filter(|slot| {
                let shape = view.agenda(slot.agenda).map(|agenda| agenda.shape);
                shape.is_some_and(|it| {
                    in_time.contains(it.slot_start(slot.index), it.slot_end(slot.index))
                })
            });
        let open = free.filter(|slot| has_capacity(view, *slot, suggested));
        open.filter(|slot| view.can_move_to(id, Place::Slot(*slot), caller, now))
            .take(ALTERNATIVES_MAX)
            .collect()
    }

    /// Returns the periods to which the appointment may be moved at a service. They begin no
    /// earlier than the appointment's current start, and exclude the days on which the patient has,
    /// or was just suggested, another visit of the same kind.
    ///
    /// A visit in a series must also stay apart from the series' other visits: at least the series'
    /// usual gap after the previous visit, and two thirds of that gap before the next.
    fn allowed_periods(&self, service: ServiceId) -> Vec<(Moment, Moment)> {
        let Self { view, id, booking_record, now, suggested, .. } = *self;
        let Some(target) = view.service(service) else { return Vec::new() };
        let zone = service_zone(view, target).unwrap_or(Zone::MEXICO_CITY);
        let owned = booking_record
            .person
            .into_iter()
            .flat_map(|person| view.live_commitments_of_person(person));
        let others = owned
            .filter(|other| booking_record.group_ids(id).all(|participant| participant != *other));
        let places = others.filter_map(|other| {
            let sent = suggested.iter().find(|(_, sent)| *sent == other);
            let stays = if view.is_stranded(other) { None } else { view.commitment(other) };
            let place = sent.map(|(slot, _)| Place::Slot(*slot)).or(stays.map(|item| item.place))?;
            Some((place, view.commitment(other)?.series()))
        });
        let alike = places.filter(|(place, _)| {
            view.service_of(*place)
                .is_some_and(|(_, item)| item.profile.kind == target.profile.kind)
        });
        let day_of = |place| zone.to_local(view.slot_start_of(place)).date.day_number().0;
        let gap =
            booking_record.series().map_or(1, |series| min_series_gap_days(view, series, day_of));
        let kept_clear = alike.map(|(place, series)| {
            let day = day_of(place);
            let gap = if series == booking_record.series() { gap } else { 1 };
            (day.saturating_sub(gap - gap / 3 - 1), day.saturating_add(gap))
        });
        let begins = |day| zone.midnight(LocalDate::from_day(Day(day)));
        let mut free = Vec::new();
        let mut from = view.slot_start_of(booking_record.place).max(now);
        for (first, next) in kept_clear.collect::<BTreeSet<_>>() {
            let (Some(start), Some(end)) = (begins(first), begins(next)) else { continue };
            free.extend((from < start).then_some((from, start)));
            from = from.max(end);
        }
        free.push((from, Moment::MAX));
        free
    }
}

/// Returns the smallest number of days between two consecutive visits of a series, as it was
/// originally booked; 1 if that cannot be determined.
fn min_series_gap_days(view: &View, series: CommitmentId, day_of: impl Fn(Place) -> u16) -> u16 {
    let is_original = |visit: &Commitment| {
        view.service_of(visit.place).is_some() && visit.extras().transferred_from.is_none()
    };
    let days_of = |only_original: bool| -> BTreeSet<u16> {
        let visits = view
            .series_visits(series)
            .map(|(_, visit)| visit)
            .filter(|item| if only_original { is_original(item) } else { item.status.is_live() });
        visits.map(|visit| day_of(visit.place)).collect()
    };
    let smallest =
        |days: BTreeSet<u16>| days.iter().zip(days.iter().skip(1)).map(|(a, b)| b - a).min();
    // A series that was moved as a whole has no original visits left, so fall back to its live
    // visits.
    smallest(days_of(true)).or_else(|| smallest(days_of(false))).unwrap_or(1)
}

/// Returns whether a slot still has room after counting the other appointments for which it was
/// already suggested.
fn has_capacity(view: &View, slot: SlotId, suggested: &[(SlotId, CommitmentId)]) -> bool {
    let sent = suggested.iter().filter(|(other, _)| *other == slot).count();
    view.agenda(slot.agenda)
        .is_some_and(|agenda| usize::from(agenda.free_places(slot.index)) > sent)
}

/// Returns the nearest other services of the same kind that have capacity and that the patient may
/// use.
async fn other_services(
    gateway: &GatewayState,
    view: &Arc<View>,
    booking_record: &Commitment,
    caller: Booker,
    from: Moment,
) -> Vec<ServiceId> {
    let Some((own, service_record)) = view.service_of(booking_record.place) else {
        return Vec::new();
    };
    let need = |specialty: i32| v1::SlotNeed {
        specialty,
        earliest_time: time::timestamp(from.max(gateway.now(view))),
        latest_time: None,
    };
    let kind = match service_record.profile.kind {
        ServiceKind::Bed(_) => return Vec::new(),
        ServiceKind::Outpatient(item) => v1::need::Kind::Outpatient(need(item.0.into())),
        ServiceKind::Teleconsultation(item) => {
            v1::need::Kind::Teleconsultation(need(item.0.into()))
        }
    };
    let near = view
        .facility(service_record.facility)
        .map(|here| place::position_message(here.profile.position));
    let input = v1::SearchPlacesRequest {
        need: Some(v1::Need { kind: Some(kind), near, ..Default::default() }),
        person: request::person_bytes(booking_record.person),
        known_at: names::facility_name(view, service_record.facility),
        ..Default::default()
    };
    let has_order = service_record.intake.requires_order();
    let booker = Booker { counter: None, has_order, ..caller };
    // If the search fails, return no alternatives, so that the stranded booking is still listed.
    let Ok(response) = gateway.search(view, &input, booker).await else { return Vec::new() };
    let matches_found = response.candidates.into_iter();
    let services =
        matches_found.filter_map(|item| names::service(view, "service", &item.service).ok());
    services.filter(|service| *service != own).collect()
}
