//! The times at which a clinic was closed after a restore point: its closures, absences, holidays
//! and blocked slots.
//!
//! They are matched by time, because the hours may have been published again with other slots. Each
//! keeps the form in which staff made it, so that their usual remedy reverses it.

use crate::ScheduleEvent;
use crate::limits::HOLIDAYS_MAX;
use crate::model::{
    AbsenceImport, AbsenceImports, Agenda, AgendaId, Closure, Day, Holiday, Holidays, Institution,
    InstitutionCode, Moment, Prehashed, Schedule, ServiceId, Shift, Status, Timetable,
};
use crate::operations::schedules::block_slots::consecutive_runs;
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

const DAY_MINUTES: i64 = 24 * 60;

impl Agenda {
    /// Whether staff blocked a slot, even if it was removed from the schedule since.
    fn is_blocked_by_staff(&self, index: u16) -> bool {
        self.blocked.contains(&index)
            && (!self.is_dropped(index) || self.closed_slots().contains(&index))
    }
}

impl State {
    /// Returns the service of an agenda that this state or `other` has.
    pub(super) fn clinic_of(&self, other: &Self, id: AgendaId) -> Option<ServiceId> {
        let agenda = self.agendas.get(id.0.into()).or(other.agendas.get(id.0.into()))?;
        Some(agenda.service)
    }

    pub(crate) fn holidays_of(&self, service: ServiceId) -> &[Holiday] {
        let service = self.services.get(service.0.into());
        let facility = service.and_then(|it| self.facilities.get(it.facility.0.into()));
        let institution = facility.and_then(|it| self.institutions.get(&it.profile.institution));
        institution.map_or(&[], Institution::holidays)
    }

    /// Iterates over the service's slots that overlap a slot of `source`, which may be an agenda of
    /// another state.
    fn slots_during(&self, source: &Agenda, index: u16) -> impl Iterator<Item = (&Agenda, u16)> {
        let (start, end) = (source.shape.slot_start(index), source.shape.slot_end(index));
        let ids = self.services.get(source.service.0.into()).into_iter();
        let ids = ids.flat_map(|it| it.agendas.iter());
        ids.filter_map(move |id| self.agendas.get(id.0.into())).flat_map(move |agenda| {
            let length = u64::from(agenda.shape.length_seconds) * 1_000_000;
            let earliest = Moment::from_micros((start.micros() + 1).saturating_sub(length));
            agenda.slots_between(earliest, end).map(move |slot| (agenda, slot))
        })
    }

    /// Whether staff have blocked the time of a slot of `source`, which may be an agenda of another
    /// state.
    pub(super) fn has_blocked_time(&self, id: AgendaId, source: &Agenda, index: u16) -> bool {
        if let Some(same) = self.agendas.get(id.0.into())
            && same.slot_range().contains(&index)
            && same.shape.planned_slot(index) == source.shape.planned_slot(index)
            && !same.is_dropped(index)
        {
            return same.blocked.contains(&index);
        }

        let own = source.practitioner(index);
        let (mut is_any_blocked, mut is_any_open) = (false, false);
        for (agenda, slot) in self.slots_during(source, index) {
            let is_blocked = agenda.is_blocked_by_staff(slot);
            if is_blocked && own.zip(agenda.practitioner(slot)).is_none_or(|(a, b)| a == b) {
                return true;
            }
            is_any_blocked |= is_blocked;
            is_any_open |= !agenda.blocked.contains(&slot);
        }
        is_any_blocked && !is_any_open
    }
}

impl ApplyContext<'_> {
    /// Adds the holidays that an institution has in `latest`. Its slots follow with each clinic's
    /// own event, as they did when staff recomputed them.
    pub(super) fn keep_holidays(&mut self, code: InstitutionCode, latest: &State) {
        let both = self.state.institutions.get(&code).zip(latest.institutions.get(&code));
        let Some((own, newest)) = both else { return };
        let is_in = |all: &[Holiday], day| all.iter().any(|it| it.day == day);
        if newest.holidays().iter().all(|it| is_in(own.holidays(), it.day)) {
            return;
        }

        let mut days = newest.holidays().to_vec();
        days.extend(own.holidays().iter().filter(|it| !is_in(newest.holidays(), it.day)).cloned());
        days.sort_by_key(|it| it.day);
        let today = Day::from_moment(self.moment);
        let past = days.partition_point(|it| it.day < today);
        days.drain(..past.min(days.len().saturating_sub(HOLIDAYS_MAX)));

        if days.len() <= HOLIDAYS_MAX {
            let holidays = Some(Arc::new(Holidays { days }));
            let institution = Institution { holidays, ..own.clone() };
            self.write_institution(code, institution);
        }
    }

    /// Adds the closures and absences that a clinic has in `latest` to its restored hours, and
    /// removes the slots that they or a holiday cover. The bookings in those slots are stranded.
    pub(super) fn keep_schedule_closures(&mut self, service: ServiceId, latest: &State) {
        let both = self.state.timetable_of(service).zip(latest.timetable_of(service));
        let Some((own, newest)) =
            both.filter(|_| self.state.service_in_both(latest, service).is_some())
        else {
            return;
        };
        // A night's closure, or one in another time zone, can outlast its last day.
        let since = Day(Day::from_moment(self.moment).0.saturating_sub(2));
        let schedule = with_later_closures(&own.schedule, &newest.schedule, since);
        let is_extended = (newest.schedule.all_closures())
            .any(|later| later.last >= since && own.schedule.all_closures().all(|it| it != later));

        let mut timetable = Arc::new(own.clone());
        if is_extended && schedule.is_within_limits() {
            timetable = Arc::new(Timetable { schedule, version: self.revision, ..own.clone() });
            let timetable = Arc::clone(&timetable);
            self.apply_schedule_event(ScheduleEvent::Put { service, timetable });
        }

        for id in self.agenda_ids(service) {
            let Some(agenda) = self.state.agendas.get(id.0.into()) else { continue };
            let is_closed = |index: &u16| {
                let slot = LocalSlot::new(&timetable, agenda, *index);
                // A new holiday removes no slot until staff recompute the clinic.
                let is_offered = || {
                    latest.slots_during(agenda, *index).any(|(it, slot)| {
                        !it.is_dropped(slot)
                            && (it.practitioner(slot).zip(agenda.practitioner(*index)))
                                .is_none_or(|(a, b)| a == b)
                    })
                };
                timetable.schedule.all_closures().any(|it| slot.is_covered_by(it))
                    || (slot.is_on_holiday(self.state.holidays_of(service)) && !is_offered())
            };
            let future = agenda.slots_between(self.moment.plus_seconds(1), Moment::MAX);
            let slots: Vec<u16> =
                future.filter(|index| !agenda.is_dropped(*index)).filter(is_closed).collect();
            self.remove_from_schedule(id, &slots);
        }
        self.keep_blocked_times(service, latest);
    }

    /// Blocks the times that staff have blocked in `latest`. Booked slots are left out, because
    /// they follow the choice about later bookings.
    pub(super) fn keep_blocked_times(&mut self, service: ServiceId, latest: &State) {
        if self.state.service_in_both(latest, service).is_none() {
            return;
        }

        for id in self.agenda_ids(service) {
            let Some(agenda) = self.state.agendas.get(id.0.into()) else { continue };
            let is_booked = |index: u16| {
                agenda.taken.live().iter().any(|(booking, slot)| {
                    let booking = self.state.commitments.get(booking.0);
                    *slot == index && booking.is_some_and(|it| it.status == Status::Booked)
                })
            };
            let (dropped, mut open): (Vec<u16>, Vec<u16>) = agenda
                .slot_range()
                .filter(|index| agenda.shape.slot_end(*index) > self.moment)
                .filter(|index| !agenda.is_blocked_by_staff(*index))
                .filter(|index| latest.has_blocked_time(id, agenda, *index))
                .partition(|index| agenda.is_dropped(*index));
            open.retain(|index| !is_booked(*index));

            if !open.is_empty() {
                self.withdraw_offers(service, |it| it.agenda == id && open.contains(&it.index));
                self.set_slots_blocked(id, &open, true);
            }
            self.remember_blocks(id, dropped);
        }
    }

    /// Removes slots as a change of the schedule does, so that the next one can bring them back.
    pub(super) fn remove_from_schedule(&mut self, id: AgendaId, slots: &[u16]) {
        let agenda = self.state.agendas.get(id.0.into());
        let Some(agenda) = agenda.filter(|_| !slots.is_empty()) else { return };
        let service = agenda.service;
        let blocked = slots.iter().copied().filter(|it| agenda.blocked.contains(it)).collect();

        self.withdraw_offers(service, |it| it.agenda == id && slots.contains(&it.index));
        self.remember_blocks(id, blocked);
        for (first, count) in consecutive_runs(slots) {
            let event = ScheduleEvent::SlotsDropped { agenda: id, first, count, dropped: true };
            self.apply_schedule_event(event);
        }
    }

    /// Records that these removed slots stay blocked if they return to the schedule.
    fn remember_blocks(&mut self, id: AgendaId, mut slots: Vec<u16>) {
        let agenda = self.state.agendas.get(id.0.into());
        let Some(agenda) = agenda.filter(|_| !slots.is_empty()) else { return };
        slots.extend(agenda.closed_slots());
        slots.sort_unstable();
        slots.dedup();
        self.apply_schedule_event(ScheduleEvent::KeptClosed { agenda: id, slots });
    }

    fn agenda_ids(&self, service: ServiceId) -> Vec<AgendaId> {
        let service = self.state.services.get(service.0.into());
        service.into_iter().flat_map(|it| it.agendas.iter().copied()).collect()
    }
}

/// Returns `own` with the closures and absences of `later`, and those of its own that last until
/// `since` or longer.
fn with_later_closures(own: &Schedule, later: &Schedule, since: Day) -> Schedule {
    let missing = |own: &[Closure], later: &[Closure]| -> Vec<Closure> {
        own.iter().filter(|it| it.last >= since && !later.contains(it)).copied().collect()
    };
    let mut closures = later.closures.clone();
    closures.extend(missing(&own.closures, &later.closures));

    let mut list: Vec<AbsenceImport> = later.absence_imports().to_vec();
    for import in own.absence_imports() {
        match list.iter_mut().find(|it| it.practitioner == import.practitioner) {
            Some(newer) => {
                let lifted = missing(&import.absences, &newer.absences);
                newer.absences.extend(lifted);
            }
            None => list.push(import.clone()),
        }
    }
    let imports = (!list.is_empty()).then(|| Prehashed::new(AbsenceImports { list }));
    Schedule { closures, imports, ..own.clone() }
}

/// A slot in its clinic's local time, by the UTC offsets from which it was generated.
struct LocalSlot {
    /// Its start and end, in minutes since the start of `Day(0)`.
    minutes: Range<i64>,
    /// The day on which its shift starts.
    day: i64,
    practitioner: Option<u32>,
    /// Whether its shift also takes place on holidays.
    on_holidays: bool,
}

impl LocalSlot {
    fn new(timetable: &Timetable, agenda: &Agenda, index: u16) -> Self {
        /// The weekday of `Day(0)`, counted from Monday.
        const SATURDAY: i64 = 5;
        let origin = Day(0).start().seconds().cast_signed() / 86_400 * DAY_MINUTES;
        let at = agenda.shape.slot_start(index);
        let offset = i64::from(timetable.horizon.nearest_offset(at));
        let start = (at.seconds().cast_signed() + offset) / 60 - origin;
        let minutes = start..start + i64::from(agenda.shape.length_seconds.div_ceil(60));

        let today = start.div_euclid(DAY_MINUTES);
        let own = agenda.practitioner(index);
        let find = |shifts: &[Shift]| {
            [today, today - 1].into_iter().find_map(|day| {
                let shift = shifts.iter().find(|it| {
                    own.is_none_or(|own| it.practitioner == Some(own))
                        && (i64::from(it.first.0)..=i64::from(it.last.0)).contains(&day)
                        && it.weekdays & (1 << (day + SATURDAY).rem_euclid(7)) != 0
                        && span(day, it.from_minute, it.until_minute).contains(&start)
                });
                shift.map(|it| (day, *it))
            })
        };
        let extra = find(&timetable.schedule.extras);
        let shift = extra.or_else(|| find(&timetable.schedule.shifts));

        Self {
            minutes,
            day: shift.map_or(today, |(day, _)| day),
            practitioner: own.or(shift.and_then(|(_, it)| it.practitioner)),
            on_holidays: extra.is_some() || shift.is_some_and(|(_, it)| it.on_holidays),
        }
    }

    /// Whether a closure removes the slot. As in the `calendar` crate, a whole day's absence
    /// removes the shifts that start on that day.
    fn is_covered_by(&self, closure: &Closure) -> bool {
        let days = i64::from(closure.first.0)..=i64::from(closure.last.0);
        match closure.practitioner {
            Some(absent) if Some(absent) != self.practitioner => false,
            Some(_) if (closure.from_minute, closure.until_minute) == (0, 0) => {
                days.contains(&self.day)
            }
            _ => (self.day - 1..=self.day + 1).filter(|day| days.contains(day)).any(|day| {
                let closed = span(day, closure.from_minute, closure.until_minute);
                closed.start < self.minutes.end && self.minutes.start < closed.end
            }),
        }
    }

    fn is_on_holiday(&self, holidays: &[Holiday]) -> bool {
        !self.on_holidays && holidays.iter().any(|it| i64::from(it.day.0) == self.day)
    }
}

/// Returns the minutes of a period that starts on `day`. It ends on the next day, unless `until` is
/// after `from`.
fn span(day: i64, from: u16, until: u16) -> Range<i64> {
    let midnight = day * DAY_MINUTES;
    let overnight = if until <= from { DAY_MINUTES } else { 0 };
    midnight + i64::from(from)..midnight + i64::from(until) + overnight
}
