//! Clinic schedules. Local times are converted to timestamps here, and each change is dry-run
//! before it is proposed.

mod absences;
pub(crate) mod slot_filter;

use crate::access::Resource;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::limits::{AFFECTED_APPOINTMENTS_MAX, PREVIEWED_SLOTS_MAX};
use crate::search::slots::service_zone;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{agenda, commitment, request, schedule};
use api::{FieldError, MutatingRequest, Problem, names, time, v1};
use calendar::schedule::{Calendar, SlotLayout, find_practitioner_overlap, has_slots};
use calendar::{LocalDate, TZ_DATA_VERSION, Zone, official_holiday_on};
use i18n::t;
use ledger::model::{
    Closure, CommitmentId, Day, ExpectedRevision, Moment, Place, RequestId, Revision, Schedule,
    ServiceId, ServiceKind, Shift, SlotId, Text, Timetable,
};
use ledger::operations::PutSchedule;
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The fields common to all schedule changes.
struct ChangeOptions<'a> {
    service: &'a str,
    preview: bool,
    allow_stranding: bool,
    /// Whether an edit that leaves the schedule as it is proposes no command.
    skip_if_unchanged: bool,
    /// The precondition of a request that replaces the shifts.
    expected: Option<ExpectedRevision>,
}

/// The state on which a schedule change is based.
struct EditContext {
    schedule: Option<Schedule>,
    today: Day,
    zone: Zone,
    /// Whether this request was already applied.
    is_retry: bool,
}

/// Replaces a service's regular schedule.
pub(crate) async fn publish(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PublishScheduleRequest,
) -> Result<v1::ScheduleResponse, ApiError> {
    let options = ChangeOptions {
        service: &input.service,
        preview: input.preview,
        allow_stranding: input.strand,
        skip_if_unchanged: false,
        expected: input.expected_revision.map(|read| ExpectedRevision { read: Revision(read) }),
    };
    let edit = |before: EditContext| {
        let schedule = schedule::updated_schedule(input, before.schedule.clone())?;
        if !schedule.shifts.is_empty()
            && schedule.shifts.iter().all(|shift| shift.last < before.today)
        {
            let texts = t!("api-shifts-ended");
            return Err(FieldError::inconsistent("shifts", texts).into());
        }
        check_no_overlap("shifts", &schedule.shifts, &before)?;
        Ok(schedule)
    };
    apply_schedule_change(gateway, call, input, options, edit).await
}

/// Adds a closure or an extra session, or removes one.
pub(crate) async fn change_exception(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ExceptScheduleRequest,
) -> Result<v1::ScheduleResponse, ApiError> {
    let options = ChangeOptions {
        service: &input.service,
        preview: input.preview,
        allow_stranding: input.strand,
        skip_if_unchanged: false,
        expected: None,
    };
    let edit = |before: EditContext| {
        let invalid = |problem| FieldError::new("exception", problem);
        let exception_input = input.exception.as_ref().ok_or_else(|| invalid(Problem::Missing))?;
        let read = schedule::parse_exception(exception_input, before.today);
        let (when, extra) = read.map_err(|error| error.within("exception"))?;
        let current = before.schedule.clone().ok_or(Rejection::NoSchedule)?;
        let mut hours = current.clone();
        hours.closures.retain(|closure| *closure != when);
        hours.extras.retain(|extra| schedule::time_span(extra) != when);
        let closures: Vec<_> = hours.all_closures().copied().collect();
        match (input.remove, extra) {
            (false, Some(extra)) if has_slots(extra, &closures, before.zone) == Ok(false) => {
                let texts = t!("api-session-within-closure").into();
                return Err(invalid(Problem::Inconsistent(texts)).into());
            }
            (false, Some(extra)) => hours.extras.push(extra),
            (false, None)
                if !hours
                    .shifts
                    .iter()
                    .chain(&hours.extras)
                    .any(|shift| applies_to(&when, shift)) =>
            {
                let texts = t!("api-practitioner-has-no-shift").into();
                return Err(invalid(Problem::Inconsistent(texts)).into());
            }
            (false, None) => hours.closures.push(when),
            (true, _) if hours == current && !before.is_retry => {
                let is_imported = closures.contains(&when);
                let texts = if is_imported {
                    t!("icalendar-absence-is-imported").into()
                } else {
                    t!("api-no-such-exception").into()
                };
                return Err(invalid(Problem::Inconsistent(texts)).into());
            }
            (true, _) => {}
        }
        check_no_overlap("exception", &hours.extras, &before)?;
        Ok(hours)
    };
    apply_schedule_change(gateway, call, input, options, edit).await
}

/// Replaces a practitioner's imported absences, or undoes the last import.
pub(crate) async fn import_absences(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ImportAbsencesRequest,
) -> Result<v1::ScheduleResponse, ApiError> {
    let options = ChangeOptions {
        service: &input.service,
        preview: input.preview,
        allow_stranding: input.strand,
        skip_if_unchanged: true,
        expected: None,
    };
    let edit = |before: EditContext| {
        let absences = schedule::parse_absences(input)?;
        let mut schedule = before.schedule.ok_or(Rejection::NoSchedule)?;
        if !input.undo {
            absences::replace(
                &mut schedule,
                input.practitioner,
                absences,
                day_before(before.today),
            )?;
        } else if !before.is_retry {
            absences::undo(&mut schedule, input.practitioner)?;
        }
        Ok(schedule)
    };
    apply_schedule_change(gateway, call, input, options, edit).await
}

/// Returns whether a closure applies to a shift's practitioner.
fn applies_to(closure: &Closure, shift: &Shift) -> bool {
    closure.practitioner.is_none() || closure.practitioner == shift.practitioner
}

/// Recomputes the future slots from the unchanged schedule.
pub(crate) async fn recompute(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RecomputeScheduleRequest,
) -> Result<v1::ScheduleResponse, ApiError> {
    let options = ChangeOptions {
        service: &input.service,
        preview: input.preview,
        allow_stranding: input.strand,
        skip_if_unchanged: false,
        expected: None,
    };
    apply_schedule_change(gateway, call, input, options, |before| {
        Ok(before.schedule.ok_or(Rejection::NoSchedule)?)
    })
    .await
}

/// Returns the schedules of a facility's services.
pub(crate) async fn facility_schedules(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetSchedulesRequest,
) -> Result<v1::GetSchedulesResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    let services = view.facility(facility).into_iter().flat_map(|facility| &facility.services);
    let mut schedules: Vec<_> =
        services.filter_map(|(_, id)| schedule_message(&view, *id, gateway.now(&view))).collect();
    // A calendar also shows when its owner is away outside working hours, which is not public.
    if !call.caller.sees_staff_data(&view, facility) {
        for schedule in &mut schedules {
            schedule.exceptions.retain(|exception| !exception.imported);
            schedule.undoable_imports.clear();
        }
    }
    Ok(v1::GetSchedulesResponse { schedules, revision: view.revision().0 })
}

/// Rejects a video link or telephone number on an outpatient service, where it would never be
/// shown.
fn check_contact(schedule: &Schedule, kind: ServiceKind) -> Result<(), FieldError> {
    let (Some(contact), ServiceKind::Outpatient(_)) = (&schedule.contact, kind) else {
        return Ok(());
    };
    let field = if contact.link.is_empty() { "telephone" } else { "video_link" };
    Err(FieldError::inconsistent(field, t!("api-only-teleconsultation")))
}

/// Rejects overlapping shifts.
fn check_no_overlap(field: &str, shifts: &[Shift], before: &EditContext) -> Result<(), FieldError> {
    let Some((both, date)) = find_practitioner_overlap(shifts, before.today) else { return Ok(()) };
    let [first, second] = both
        .map(|at| shifts[at].from_minute)
        .map(|minute| format!("{}:{:02}", minute / 60, minute % 60));
    let texts = t!("api-shifts-overlap", one = first, other = second, date);
    Err(FieldError::inconsistent(field, texts))
}

async fn apply_schedule_change(
    gateway: &GatewayState,
    call: &CallContext,
    input: &(impl MutatingRequest + Sync),
    options: ChangeOptions<'_>,
    edit: impl FnOnce(EditContext) -> Result<Schedule, ApiError>,
) -> Result<v1::ScheduleResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let id = names::service(&view, "service", options.service)?;
    let service = view.service(id).ok_or(Rejection::UnknownService)?;
    gateway.check_access(call, &view, &Resource::Facility(service.facility))?;
    let zone = service_zone(&view, service)?;
    let now = gateway.now(&view);
    let today = zone.to_local(now).date.day_number();
    let request = request::parse_uuid("request_id", input.request_id()).map(RequestId::Unique);
    let is_retry = request.is_ok_and(|request| view.cached_outcome(&request).is_some());
    let existing = service.timetable.as_ref();
    // The operation carries this version, so the ledger rejects any later change.
    let version = existing.map(|existing| existing.version);
    if !is_retry && options.expected.is_some_and(|it| it.conflicts(version, view.revision())) {
        return Err(Rejection::EditConflict.into());
    }
    let schedule = existing.map(|existing| existing.schedule.clone());
    let mut schedule = edit(EditContext { schedule, today, zone, is_retry })?;
    check_contact(&schedule, service.profile.kind)?;
    if options.skip_if_unchanged && existing.is_some_and(|existing| existing.schedule == schedule) {
        let schedule = schedule_message(&view, id, now);
        let revision = view.revision().0;
        return Ok(v1::ScheduleResponse { schedule, revision, ..Default::default() });
    }
    drop_past_exceptions(&mut schedule, today);

    let snapshot = Arc::clone(&view);
    let allow_stranding = options.allow_stranding;
    let tried = spawn_blocking(move || {
        let operation =
            put_schedule(&snapshot, id, schedule, zone, now).ok_or(Rejection::Internal)?;
        let dry_run = snapshot.dry_run(Operation::PutSchedule(operation.clone()), now)?;
        Ok::<_, Rejection>((PutSchedule { allow_stranding, ..operation }, Arc::new(dry_run)))
    });
    let (operation, mut after) = tried.await.map_err(|_| Rejection::Internal)??;
    let mut revision = view.revision();
    if !options.preview {
        // The ledger knows no time zones, so it detects only bookings that lose their slot. Check
        // here for bookings whose local time would change.
        operation.check_may_remove_booked_slots(
            shifted_appointments(&view, &view, id, zone, now).into_keys().collect(),
        )?;
        revision = gateway
            .change(call, input, |_, _| Ok(Operation::PutSchedule(operation.clone())))
            .await?
            .revision;
        after = gateway.view_at_least(call, revision).await.unwrap_or(after);
    }
    let slots_before = unblocked_future_slots(&view, id, now);
    let slots_after = unblocked_future_slots(&after, id, now);
    let shifted = shifted_appointments(&view, &after, id, zone, now);
    let (affected, total) = affected_bookings(gateway, call, &after, id, &shifted);
    let removed = || slots_before.difference(&slots_after);
    let counted = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Ok(v1::ScheduleResponse {
        schedule: schedule_message(&after, id, now),
        opened: counted(slots_after.difference(&slots_before).count()),
        removed: counted(removed().count()),
        removed_slots: if options.preview { slot_messages(&view, removed()) } else { Vec::new() },
        affected,
        affected_total: counted(total),
        revision: revision.0,
    })
}

const fn day_before(day: Day) -> Day {
    Day(day.0.saturating_sub(1))
}

/// Drops past closures, absences and extra sessions, but keeps yesterday's, which may extend past
/// midnight.
fn drop_past_exceptions(schedule: &mut Schedule, today: Day) {
    let yesterday = day_before(today);
    schedule.closures.retain(|closure| closure.last >= yesterday);
    schedule.extras.retain(|extra| extra.last >= yesterday);
    absences::drop_before(schedule, yesterday);
}

/// Returns the earliest of these slots, at most [`PREVIEWED_SLOTS_MAX`].
fn slot_messages<'a>(view: &View, slots: impl Iterator<Item = &'a SlotId>) -> Vec<v1::Slot> {
    let mut slots: Vec<_> = slots.copied().collect();
    slots.order_by_key(|slot| view.slot_start_of(Place::Slot(*slot)));
    let message = |slot: &SlotId| {
        Some(agenda::slot_message(view, slot.agenda, view.agenda(slot.agenda)?, slot.index))
    };
    slots.iter().take(PREVIEWED_SLOTS_MAX).filter_map(message).collect()
}

/// Builds the slots with which an undo restores a schedule. Returns `None` if appointments would
/// lose their local time and the caller has not accepted that.
pub(crate) fn slots_for_undo(
    view: &View,
    id: ServiceId,
    schedule: Schedule,
    allow_stranding: bool,
    now: Moment,
) -> Result<Option<PutSchedule>, ApiError> {
    let zone = service_zone(view, view.service(id).ok_or(Rejection::UnknownService)?)?;
    let operation = put_schedule(view, id, schedule, zone, now).ok_or(Rejection::Internal)?;
    let is_allowed = allow_stranding || shifted_appointments(view, view, id, zone, now).is_empty();
    Ok(is_allowed.then_some(PutSchedule { allow_stranding, ..operation }))
}

/// Builds the `PutSchedule` operation for a schedule, with `allow_stranding` set, so that it
/// applies even if existing bookings lose their slots.
fn put_schedule(
    view: &View,
    id: ServiceId,
    schedule: Schedule,
    zone: Zone,
    now: Moment,
) -> Option<PutSchedule> {
    let service = view.service(id)?;
    let existing = service.timetable.as_ref();
    let calendar = Calendar { zone, holidays: view.holidays_at(service.facility) };
    let open = existing.map_or(Moment::ZERO, |existing| existing.horizon.until);
    let version = existing.map_or(Revision::ZERO, |existing| existing.version);
    let layout = SlotLayout::new(&schedule, calendar, now, open).ok()?;
    let sessions = layout.sessions(&schedule, calendar, now).ok()?;
    let SlotLayout { horizon, shapes, practitioners } = layout;
    let staffed = practitioners.as_ref().map(|_| true);
    let zone = Text::new(zone.name()).ok()?;
    let zone_data = Text::new(TZ_DATA_VERSION).ok()?;
    let timetable = Arc::new(Timetable { schedule, zone, zone_data, horizon, version, staffed });
    Some(PutSchedule {
        service: id,
        timetable,
        shapes,
        sessions,
        practitioners,
        allow_stranding: true,
    })
}

/// Returns a service's future slots that are not blocked.
pub(crate) fn unblocked_future_slots(view: &View, id: ServiceId, now: Moment) -> BTreeSet<SlotId> {
    let mut items = BTreeSet::new();
    for id in view.service(id).into_iter().flat_map(|service| service.agendas.iter()) {
        let Some(agenda) = view.agenda(*id) else { continue };
        let ahead = crate::search::slots::listed_slots_between(*id, agenda, now, Moment::MAX)
            .map(|(_, slot)| slot);
        items.extend(ahead.filter(|slot| !agenda.blocked.contains(&slot.index)));
    }
    items
}

/// Returns the future appointments whose local time has changed, because `zone` now has a different
/// UTC offset than the schedule in `before` assumed. Each appointment is mapped to the timestamp at
/// which it would have its original local time.
pub(crate) fn shifted_appointments(
    before: &View,
    view: &View,
    id: ServiceId,
    zone: Zone,
    now: Moment,
) -> BTreeMap<CommitmentId, Moment> {
    let existing = before.service(id).and_then(|service| service.timetable.as_ref());
    let live = view.service(id).into_iter().flat_map(|service| view.live_commitments_of(service));
    let shifted_appointments = live.filter_map(|id| {
        let start = view.slot_start_of(view.commitment(id)?.place);
        let offset = existing?.horizon.offset_at(start)?;
        if start <= now || offset == zone.to_local(start).offset_seconds {
            return None;
        }
        let original_local = Zone::UTC
            .to_local(Moment::from_seconds(start.seconds().checked_add_signed(offset.into())?));
        Some((id, zone.to_moment_lenient(original_local.date, original_local.time).ok()?))
    });
    shifted_appointments.collect()
}

/// Returns a service's bookings that are stranded or whose local time has shifted, so that their
/// patients can be notified. The list is sorted by time and capped at `AFFECTED_APPOINTMENTS_MAX`;
/// the second value is the uncapped count.
fn affected_bookings(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    id: ServiceId,
    shifted_appointments: &BTreeMap<CommitmentId, Moment>,
) -> (Vec<v1::AffectedBooking>, usize) {
    let live = view.service(id).into_iter().flat_map(|service| view.live_commitments_of(service));
    let mut items: Vec<_> = live.filter_map(|id| Some((id, view.commitment(id)?))).collect();
    items.retain(|(id, _)| shifted_appointments.contains_key(id) || view.is_stranded(*id));
    items.order_by_key(|(id, existing)| (view.slot_start_of(existing.place), *id));
    let total = items.len();
    items.truncate(AFFECTED_APPOINTMENTS_MAX);
    gateway.record_listed_people(call, items.iter().filter_map(|(_, existing)| existing.person));
    let messages = items.iter().map(|(id, existing)| v1::AffectedBooking {
        booking: Some(commitment::message(gateway, view, *id, existing)),
        same_clock_time: shifted_appointments.get(id).copied().and_then(time::timestamp),
    });
    (messages.collect(), total)
}

/// Returns whether a schedule assigns practitioners but its slots do not record them, because the
/// slots were generated at an older feature level.
fn lacks_practitioners(existing: &Timetable) -> bool {
    let mut shifts = existing.schedule.shifts.iter().chain(&existing.schedule.extras);
    existing.staffed.is_none() && shifts.any(|shift| shift.practitioner.is_some())
}

fn schedule_message(view: &View, id: ServiceId, now: Moment) -> Option<v1::Schedule> {
    let service = view.service(id)?;
    let existing = service.timetable.as_ref()?;
    let zone = service_zone(view, service).ok()?;
    // Find the last day that is open for booking. The booking horizon ends at the midnight after
    // that day, or near it if the time zone has changed, so twelve hours earlier is certain to fall
    // on that day.
    let noon = Moment::from_seconds(existing.horizon.until.seconds().saturating_sub(12 * 3_600));
    let today = zone.to_local(now).date;
    let last = zone.to_local(noon).date;
    let holidays = (today.day_number().0..=last.day_number().0).filter_map(|day| {
        let date = LocalDate::from_day(Day(day));
        let Some(items) = official_holiday_on(date) else {
            let own = view
                .holidays_at(service.facility)
                .iter()
                .find(|holiday_entry| holiday_entry.day.0 == day);
            return own.map(schedule::holiday_message);
        };
        Some(v1::Holiday {
            date: date.to_string(),
            display_name: items.name.to_owned(),
            source: items.legal_citation(),
        })
    });
    let attendance = service.attendance.unwrap_or_default();
    let overbooking_max = existing.schedule.overbooking;
    Some(v1::Schedule {
        service: names::service_name(view, id),
        open_date: last.to_string(),
        release_time: time::timestamp(existing.horizon.next),
        time_zone: existing.zone.to_string(),
        zone_data: existing.zone_data.to_string(),
        outdated: (&*existing.zone, &*existing.zone_data) != (zone.name(), TZ_DATA_VERSION)
            || lacks_practitioners(existing),
        blocked_times: crate::search::slots::blocked_times(view, service, zone, now),
        holidays: holidays.collect(),
        overbooking_percent: attendance.overbooking_percent(overbooking_max.unwrap_or(0)).into(),
        fulfilled: attendance.fulfilled.into(),
        no_shows: attendance.no_shows.into(),
        ..schedule::message(&existing.schedule)
    })
}
