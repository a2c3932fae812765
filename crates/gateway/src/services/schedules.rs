//! Clinic schedules. Local times are converted to timestamps here, and each change is dry-run
//! before it is proposed.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::AFFECTED_MAX;
use crate::ownership::relation::Touched;
use crate::search::slots::zone_of;
use crate::state::Edge;
use calendar::schedule::{Calendar, Layout, has_slots, overlap, practitioner_overlap};
use calendar::{LocalDate, TZ_DATA_VERSION, Zone, holiday};
use i18n::t;
use ledger::model::{
    Added, Closure, CommitmentId, Day, Feature, Moment, RequestId, Revision, Schedule, ServiceId,
    ServiceKind, Shift, SlotId, Text, Timetable,
};
use ledger::operations::PutSchedule;
use ledger::{Act, Refusal, View};
use replica::Consistency;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use wire::Changing;
use wire::convert::{commitment, request, schedule};
use wire::{FieldError, Problem, names, time, v1};

/// The fields common to all schedule changes.
struct Terms<'a> {
    service: &'a str,
    preview: bool,
    strand: bool,
}

/// The state on which a schedule change is based.
struct Before {
    schedule: Option<Schedule>,
    today: Day,
    zone: Zone,
    /// Whether the shifts of different practitioners may overlap.
    is_staffed: bool,
    /// Whether this request was already applied.
    repeated: bool,
}

/// Replaces a service's regular schedule.
pub(super) async fn publish(
    edge: &Edge,
    call: &Call,
    asked: &v1::PublishScheduleRequest,
) -> Result<v1::ScheduleResponse, Complaint> {
    let terms = Terms { service: &asked.service, preview: asked.preview, strand: asked.strand };
    let edit = |before: Before| {
        let schedule = schedule::published(asked, before.schedule.clone())?;
        if !schedule.shifts.is_empty() && schedule.shifts.iter().all(|one| one.last < before.today)
        {
            let texts = t!("api-all-shifts-over-already").into();
            return Err(FieldError::new("shifts", Problem::Unfit(texts)).into());
        }
        apart("shifts", &schedule.shifts, &before)?;
        Ok(schedule)
    };
    change(edge, call, asked, terms, edit).await
}

/// Adds a closure or an extra session, or removes one.
pub(super) async fn except(
    edge: &Edge,
    call: &Call,
    asked: &v1::ExceptScheduleRequest,
) -> Result<v1::ScheduleResponse, Complaint> {
    let terms = Terms { service: &asked.service, preview: asked.preview, strand: asked.strand };
    let edit = |before: Before| {
        let wrong = |problem| FieldError::new("exception", problem);
        let given = asked.exception.as_ref().ok_or_else(|| wrong(Problem::Missing))?;
        let read = schedule::exception(given, before.today);
        let (when, extra) = read.map_err(|error| error.within("exception"))?;
        let known = before.schedule.clone().ok_or(Refusal::NoSchedule)?;
        let mut hours = known.clone();
        hours.closures.retain(|closure| *closure != when);
        hours.extras.retain(|extra| schedule::when(extra) != when);
        match (asked.remove, extra) {
            (false, Some(extra)) if has_slots(extra, &hours.closures, before.zone) == Ok(false) => {
                let texts = t!("api-lies-closure-no-slots").into();
                return Err(wrong(Problem::Unfit(texts)).into());
            }
            (false, Some(extra)) => hours.extras.push(extra),
            (false, None)
                if !hours.shifts.iter().chain(&hours.extras).any(|one| is_of(&when, one)) =>
            {
                let texts = t!("api-names-somebody-no-shift").into();
                return Err(wrong(Problem::Unfit(texts)).into());
            }
            (false, None) => hours.closures.push(when),
            (true, _) if hours == known && !before.repeated => {
                let texts = t!("api-not-exist").into();
                return Err(wrong(Problem::Unfit(texts)).into());
            }
            (true, _) => {}
        }
        apart("exception", &hours.extras, &before)?;
        Ok(hours)
    };
    change(edge, call, asked, terms, edit).await
}

/// Returns whether a closure applies to a shift's practitioner.
fn is_of(closure: &Closure, shift: &Shift) -> bool {
    closure.practitioner.0.is_none() || closure.practitioner == shift.practitioner
}

/// Recomputes the future slots from the unchanged schedule.
pub(super) async fn recompute(
    edge: &Edge,
    call: &Call,
    asked: &v1::RecomputeScheduleRequest,
) -> Result<v1::ScheduleResponse, Complaint> {
    let terms = Terms { service: &asked.service, preview: asked.preview, strand: asked.strand };
    change(edge, call, asked, terms, |before| Ok(before.schedule.ok_or(Refusal::NoSchedule)?)).await
}

/// Returns the schedules of a facility's services.
pub(super) async fn of_facility(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetSchedulesRequest,
) -> Result<v1::GetSchedulesResponse, Complaint> {
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let facility = view.facility(names::facility(&view, "parent", &asked.parent)?);
    let services = facility.into_iter().flat_map(|facility| &facility.services);
    let schedules = services.filter_map(|(_, id)| message(&view, *id, edge.now(&view))).collect();
    Ok(v1::GetSchedulesResponse { schedules, revision: view.revision().0 })
}

/// Rejects a video link or telephone number on an outpatient service, where it would never be
/// shown.
fn judge_contact(schedule: &Schedule, kind: ServiceKind) -> Result<(), FieldError> {
    let (Some(contact), ServiceKind::Outpatient(_)) = (&schedule.contact.0, kind) else {
        return Ok(());
    };
    let field = if contact.link.is_empty() { "telephone" } else { "video_link" };
    let texts = t!("api-only-services").into();
    Err(FieldError::new(field, Problem::Unfit(texts)))
}

/// Rejects overlapping shifts.
fn apart(field: &str, shifts: &[Shift], before: &Before) -> Result<(), FieldError> {
    let overlap = if before.is_staffed { practitioner_overlap } else { overlap };
    let Some((both, date)) = overlap(shifts, before.today) else { return Ok(()) };
    let [one, other] = both
        .map(|at| shifts[at].from_minute)
        .map(|minute| format!("{}:{:02}", minute / 60, minute % 60));
    let texts = t!("api-shifts-overlap", one, other, date);
    Err(FieldError::new(field, Problem::Unfit(texts)))
}

async fn change(
    edge: &Edge,
    call: &Call,
    asked: &(impl Changing + Sync),
    terms: Terms<'_>,
    edit: impl FnOnce(Before) -> Result<Schedule, Complaint>,
) -> Result<v1::ScheduleResponse, Complaint> {
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let id = names::service(&view, "service", terms.service)?;
    let service = view.service(id).ok_or(Refusal::UnknownService)?;
    edge.own(call, &view, &Touched::Facility(service.facility))?;
    let (zone, now) = (zone_of(&view, service)?, edge.now(&view));
    let today = zone.local(now).date.day();
    let request = request::uuid("request_id", asked.request_id()).map(RequestId::Unique);
    let repeated = request.is_ok_and(|request| view.receipt(&request).is_some());
    let known = service.timetable.0.as_ref();
    let is_staffed = view.level().supports(Feature::PractitionerResources);
    let schedule = known.map(|known| known.schedule.clone());
    let mut schedule = edit(Before { schedule, today, zone, is_staffed, repeated })?;
    judge_contact(&schedule, service.profile.kind)?;
    // Keep yesterday's, which may extend past midnight.
    let yesterday = Day(today.0.saturating_sub(1));
    schedule.closures.retain(|closure| closure.last >= yesterday);
    schedule.extras.retain(|extra| extra.last >= yesterday);

    let (seen, strands) = (Arc::clone(&view), terms.strand);
    let tried = tokio::task::spawn_blocking(move || {
        let act = act(&seen, id, schedule, zone, now).ok_or(Refusal::Internal)?;
        let trial = seen.after(Act::PutSchedule(act.clone()), now)?;
        Ok::<_, Refusal>((PutSchedule { strands, ..act }, Arc::new(trial)))
    });
    let (act, mut after) = tried.await.map_err(|_| Refusal::Internal)??;
    let mut revision = view.revision();
    if !terms.preview {
        // The ledger has no time zones, so it detects only bookings that lose their slot.
        act.judge_stranded(moved(&view, &view, id, zone, now).into_keys().collect())?;
        revision =
            edge.change(call, asked, |_, _| Ok(Act::PutSchedule(act.clone()))).await?.revision;
        after = edge.at_least(call, revision).await.unwrap_or(after);
    }
    let [was, is] = [&view, &after].map(|view| in_use(view, id, now));
    let (affected, total) = affected(edge, call, &after, id, &moved(&view, &after, id, zone, now));
    let counted = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Ok(v1::ScheduleResponse {
        schedule: message(&after, id, now),
        opened: counted(is.difference(&was).count()),
        removed: counted(was.difference(&is).count()),
        affected,
        affected_total: counted(total),
        revision: revision.0,
    })
}

/// Builds the operation that applies a schedule, even if it strands bookings.
fn act(
    view: &View,
    id: ServiceId,
    schedule: Schedule,
    zone: Zone,
    now: Moment,
) -> Option<PutSchedule> {
    let service = view.service(id)?;
    let known = service.timetable.0.as_ref();
    let calendar = Calendar { zone, holidays: view.holidays_at(service.facility) };
    let open = known.map_or(Moment::ZERO, |known| known.horizon.until);
    let version = known.map_or(Revision::ZERO, |known| known.version);
    let is_staffed = view.level().supports(Feature::PractitionerResources);
    let layout = Layout::new(&schedule, calendar, now, open, is_staffed).ok()?;
    let sessions = Added(layout.sessions(&schedule, calendar, now).ok()?);
    let Layout { horizon, shapes, practitioners } = layout;
    let (staffed, practitioners) =
        (Added(practitioners.as_ref().map(|_| true)), Added(practitioners));
    let (zone, zone_data) = (Text::new(zone.name()).ok()?, Text::new(TZ_DATA_VERSION).ok()?);
    let timetable = Arc::new(Timetable { schedule, zone, zone_data, horizon, version, staffed });
    Some(PutSchedule { service: id, timetable, shapes, sessions, practitioners, strands: true })
}

/// Returns a service's future slots that are not blocked.
fn in_use(view: &View, id: ServiceId, now: Moment) -> BTreeSet<SlotId> {
    let mut found = BTreeSet::new();
    for id in view.service(id).into_iter().flat_map(|service| service.agendas.iter()) {
        let Some(agenda) = view.agenda(*id) else { continue };
        let ahead =
            crate::search::slots::between(*id, agenda, now, Moment::MAX).map(|(_, slot)| slot);
        found.extend(ahead.filter(|slot| !agenda.blocked.contains(&slot.index)));
    }
    found
}

/// Returns the future appointments whose local time differs from that in `before`, each with the
/// timestamp that has its original local time.
fn moved(
    before: &View,
    view: &View,
    id: ServiceId,
    zone: Zone,
    now: Moment,
) -> BTreeMap<CommitmentId, Moment> {
    let known = before.service(id).and_then(|service| service.timetable.0.as_ref());
    let live = view.service(id).into_iter().flat_map(|service| view.live_of(service));
    let moved = live.filter_map(|id| {
        let start = view.start_of(view.commitment(id)?.place);
        let offset = known?.horizon.offset_at(start)?;
        if start <= now || offset == zone.local(start).offset_seconds {
            return None;
        }
        let told = Zone::UTC
            .local(Moment::from_seconds(start.seconds().checked_add_signed(offset.into())?));
        Some((id, zone.moment_or_next(told.date, told.time).ok()?))
    });
    moved.collect()
}

/// Returns the bookings whose patients must be notified, sorted by time, and their total number.
fn affected(
    edge: &Edge,
    call: &Call,
    view: &View,
    id: ServiceId,
    moved: &BTreeMap<CommitmentId, Moment>,
) -> (Vec<v1::AffectedBooking>, usize) {
    let live = view.service(id).into_iter().flat_map(|service| view.live_of(service));
    let mut found: Vec<_> = live.filter_map(|id| Some((id, view.commitment(id)?))).collect();
    found.retain(|(id, _)| moved.contains_key(id) || view.is_stranded(*id));
    found.sort_by_key(|(id, known)| (view.start_of(known.place), *id));
    let total = found.len();
    found.truncate(AFFECTED_MAX);
    edge.listed(call, found.iter().filter_map(|(_, known)| known.person));
    let told = found.iter().map(|(id, known)| v1::AffectedBooking {
        booking: Some(commitment::message(view, *id, known)),
        same_clock_time: moved.get(id).copied().and_then(time::timestamp),
    });
    (told.collect(), total)
}

/// Whether a schedule names practitioners that its slots, made at an older level, do not have.
fn lacks_practitioners(view: &View, known: &Timetable) -> bool {
    let mut shifts = known.schedule.shifts.iter().chain(&known.schedule.extras);
    view.level().supports(Feature::PractitionerResources)
        && known.staffed.0.is_none()
        && shifts.any(|shift| shift.practitioner.0.is_some())
}

fn message(view: &View, id: ServiceId, now: Moment) -> Option<v1::Schedule> {
    let service = view.service(id)?;
    let (known, zone) = (service.timetable.0.as_ref()?, zone_of(view, service).ok()?);
    // The horizon is a midnight, or near one after a change of zone: noon is surely the day before.
    let noon = Moment::from_seconds(known.horizon.until.seconds().saturating_sub(12 * 3_600));
    let [today, last] = [now, noon].map(|moment| zone.local(moment).date);
    let holidays = (today.day().0..=last.day().0).filter_map(|day| {
        let date = LocalDate::of(Day(day));
        let Some(found) = holiday(date) else {
            let own = view.holidays_at(service.facility).iter().find(|one| one.day.0 == day);
            return own.map(schedule::holiday_message);
        };
        Some(v1::Holiday {
            date: date.to_string(),
            display_name: found.name.to_owned(),
            source: found.source(),
        })
    });
    let (came, most) = (service.attendance.0.unwrap_or_default(), known.schedule.overbooking.0);
    Some(v1::Schedule {
        service: names::service_name(view, id),
        open_date: last.to_string(),
        release_time: time::timestamp(known.horizon.next),
        time_zone: known.zone.to_string(),
        zone_data: known.zone_data.to_string(),
        outdated: (&*known.zone, &*known.zone_data) != (zone.name(), TZ_DATA_VERSION)
            || lacks_practitioners(view, known),
        blocked_times: crate::search::slots::blocked_times(view, service, zone, now),
        holidays: holidays.collect(),
        overbooking_percent: came.overbooking(most.unwrap_or(0)).into(),
        fulfilled: came.fulfilled.into(),
        no_shows: came.no_shows.into(),
        ..schedule::message(&known.schedule)
    })
}
