//! Slot filters, and the next days on which a service has free slots.

use crate::admission::CallContext;
use crate::limits::PAGE_SIZE_MAX;
use api::{FieldError, Problem, names, time, v1};
use calendar::limits::PATTERN_DAYS_MAX;
use calendar::{DAY_MINUTES, Hours, Weekday, Weekdays, Zone};
use ledger::View;
use ledger::model::{Agenda, AgendaId, Author, Booker, Moment, Place, Service, ServiceId, SlotId};
use router::TimePreference;
use router::limits::SLOTS_SCANNED_MAX;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

/// Returns the time zone of a service's facility.
///
/// # Errors
/// If it is not in this binary's time zone data.
pub(crate) fn service_zone(view: &View, service: &Service) -> Result<Zone, FieldError> {
    let zone = view.facility(service.facility).and_then(|at| Zone::parse(&at.profile.zone).ok());
    zone.ok_or_else(|| FieldError::new("facility.time_zone", Problem::InvalidTimeZone))
}

/// Returns the `Booker` for a caller acting as `author`. It is used to check whether the caller may
/// book slots that a quota reserves for certain bookers.
pub(crate) fn booker_for_caller(view: &View, call: &CallContext, author: Option<Author>) -> Booker {
    view.booker(author, call.caller.facility.and_then(|code| view.resolve_clues(&code)))
}

/// Returns the time from which to list a service's slots for `booker`. This is `now`, except that
/// staff at the facility's own counter can still book a slot that has already started, in which
/// case it is that slot's start.
pub(crate) fn earliest_bookable_time(
    view: &View,
    id: ServiceId,
    booker: Booker,
    now: Moment,
) -> Moment {
    let own = view.service(id).filter(|service| booker.counter == Some(service.facility));
    let begun = own.into_iter().flat_map(|service| service.agendas.iter()).filter_map(|id| {
        let agenda = view.agenda(*id)?;
        agenda
            .available_slots(Moment::ZERO, now)
            .find(|(index, ..)| agenda.booking_closes_at(*index, booker) > now)
    });
    begun.map(|(_, start, _)| start).min().unwrap_or(now)
}

/// Parses the acceptable days and hours; `None` means all.
///
/// # Errors
/// If a weekday is invalid, or the time range is empty or out of bounds.
pub(crate) fn parse_hours(input: Option<&v1::Hours>) -> Result<Option<Hours>, FieldError> {
    let Some(input) = input else { return Ok(None) };
    let read = || {
        let mut days = Weekdays::NONE;
        for number in &input.weekdays {
            let day =
                usize::try_from(i64::from(*number) - 1).ok().and_then(|at| Weekday::ALL.get(at));
            let invalid =
                || FieldError::new("weekdays", Problem::UndefinedEnumValue { actual: *number });
            days = days.with(*day.ok_or_else(invalid)?);
        }
        let last = u32::from(DAY_MINUTES);
        let from = check_range("from_minute", input.from_minute, 0, last - 1)?;
        let until = if input.until_minute == 0 { last } else { input.until_minute };
        let until = check_range("until_minute", until, u32::from(from) + 1, last)?;
        let days = if days.is_empty() { Weekdays::ALL } else { days };
        Ok(Some(Hours { days, from_minute: from, until_minute: until }))
    };
    read().map_err(|error: FieldError| error.within("hours"))
}

fn check_range(field: &str, input: u32, min: u32, max: u32) -> Result<u16, FieldError> {
    let problem = Problem::OutOfRange { actual: input.into(), min: min.into(), max: max.into() };
    let fits = (min..=max).contains(&input).then_some(input);
    let minute = fits.and_then(|minute| u16::try_from(minute).ok());
    minute.ok_or_else(|| FieldError::new(field, problem))
}

/// A cache entry: a zone, a window, and the acceptable intervals in it.
type CacheEntry = (String, [Moment; 2], Arc<[(Moment, Moment)]>);

/// A filter for the acceptable days and hours of an appointment. It caches the matching time
/// intervals for each time zone that a search encounters.
#[derive(Debug)]
pub(crate) struct HoursFilter {
    hours: Hours,
    cache: Mutex<Vec<CacheEntry>>,
}

impl HoursFilter {
    /// Creates a filter for these hours.
    pub const fn new(hours: Hours) -> Self {
        Self { hours, cache: Mutex::new(Vec::new()) }
    }
}

impl TimePreference for HoursFilter {
    fn intervals(&self, zone: &str, earliest: Moment, latest: Moment) -> Arc<[(Moment, Moment)]> {
        let window = [earliest, latest];
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((.., result)) = cache.iter().find(|entry| entry.0 == zone && entry.1 == window)
        {
            return Arc::clone(result);
        }
        // The iterator has no size hint, so collecting it would reallocate several times.
        let mut result = Vec::with_capacity(PATTERN_DAYS_MAX.into());
        if let Ok(zone) = Zone::parse(zone) {
            let days = self.hours.intervals(zone, earliest, latest);
            days.for_each(|day| result.push((day.from, day.until)));
        }
        let result: Arc<[_]> = result.into();
        cache.push((zone.to_owned(), window, Arc::clone(&result)));
        result
    }
}

/// Returns an agenda's slots that start in `from..until`, in order.
pub(crate) fn listed_slots_between(
    id: AgendaId,
    agenda: &Agenda,
    from: Moment,
    until: Moment,
) -> impl Iterator<Item = (Moment, SlotId)> + '_ {
    let listed = agenda.slots_between(from, until).filter(|index| !agenda.is_hidden(*index));
    listed.map(move |index| (agenda.shape.slot_start(index), SlotId { agenda: id, index }))
}

/// Returns a service's upcoming manually blocked times, with adjacent slots merged.
pub(crate) fn blocked_times(
    view: &View,
    service: &Service,
    zone: Zone,
    now: Moment,
) -> Vec<v1::ScheduleException> {
    // For each blocked slot, collect its start, its end, and the start of the next slot, which is
    // used to merge adjacent slots.
    let mut spans = Vec::new();
    for agenda in service.agendas.iter().filter_map(|id| view.agenda(*id)) {
        let blocked = agenda.blocked.iter().filter(|index| !agenda.is_dropped(**index));
        for slot in
            blocked.chain(agenda.closed_slots()).map(|index| agenda.shape.planned_slot(*index))
        {
            let next = slot.start.plus_seconds(agenda.shape.step_seconds.into());
            spans.extend((slot.end > now).then_some((slot.start, slot.end, next)));
        }
    }
    spans.sort_unstable();
    spans.dedup_by(|later, span| {
        let joins = later.0 <= span.2 && zone.to_local(later.0).date == zone.to_local(span.0).date;
        if joins {
            span.1 = span.1.max(later.1);
            span.2 = span.2.max(later.2);
        }
        joins
    });
    let minute = |moment| zone.to_local(moment).time.second_of_day() / 60;
    let times = spans.into_iter().take(PAGE_SIZE_MAX).map(|(start, end, _)| {
        let date = zone.to_local(start).date.to_string();
        v1::ScheduleException {
            first_date: date.clone(),
            last_date: date,
            from_minute: minute(start),
            until_minute: minute(end),
            ..Default::default()
        }
    });
    times.collect()
}

/// Returns the practitioners of a service with an upcoming slot that `booker` can take.
pub(crate) fn bookable_practitioners(
    view: &View,
    id: ServiceId,
    booker: Booker,
    now: Moment,
) -> Vec<u32> {
    let Some(service) = view.service(id) else { return Vec::new() };
    let mut found = BTreeSet::<u32>::new();
    for agenda in service.agendas.iter().filter_map(|id| view.agenda(*id)) {
        let mut missing: BTreeSet<u32> =
            agenda.practitioners().filter(|number| !found.contains(number)).collect();
        let mut slots = agenda.bookable_slots(now, Moment::MAX, booker, now);
        while !missing.is_empty()
            && let Some((index, ..)) = slots.next()
        {
            found.extend(agenda.practitioner(index).and_then(|number| missing.take(&number)));
        }
    }
    found.into_iter().collect()
}

/// Returns up to `limit` upcoming days on which a service has free slots within `hours`. If the
/// scan stopped early, it also returns the time from which to continue.
pub(crate) fn free_days(
    view: &View,
    id: ServiceId,
    hours: &Hours,
    practitioner: Option<u32>,
    [earliest, latest]: [Moment; 2],
    limit: usize,
    (booker, now): (Booker, Moment),
) -> (Vec<v1::FreeDay>, Option<Moment>) {
    let Some(service) = view.service(id) else { return Default::default() };
    let facility = view.facility(service.facility);
    let zone = facility.and_then(|result| Zone::parse(&result.profile.zone).ok());
    let Some(zone) = zone else { return Default::default() };
    // The openings say nothing about slots that have already started.
    let latest_opening = if earliest >= now { Moment::MAX } else { Moment::ZERO };
    let mut openings = view
        .agenda_openings(id, booker)
        .map(|(opens, id)| (opens.min(latest_opening), id))
        .peekable();
    let earliest = openings.peek().map_or(latest, |(opens, _)| earliest.max(*opens));
    let mut days = Vec::new();
    let mut agendas = Vec::new();
    let mut scanned = 0;
    for stretch in hours.intervals(zone, earliest, latest) {
        if days.len() >= limit || scanned >= SLOTS_SCANNED_MAX {
            return (days, Some(stretch.from));
        }
        // Read an agenda only once the scan reaches its first free slot.
        while let Some((opens, id)) = openings.next_if(|(opens, _)| *opens < stretch.until) {
            agendas.extend(view.agenda(id).map(|agenda| (opens, id, agenda)));
        }
        let mut free = 0;
        let mut first = None::<(Moment, SlotId)>;
        for (next, id, agenda) in agendas.iter_mut().filter(|(next, ..)| *next < stretch.until) {
            let from = stretch.from.max(*next);
            scanned += agenda.shape.slot_count_between(from, stretch.until);
            // An agenda usually holds one day of the week, so skip it until its next slot.
            let later = agenda.slots_between(stretch.until, Moment::MAX).next();
            *next = later.map_or(Moment::MAX, |index| agenda.shape.slot_start(index));
            let counted = if practitioner.is_none() {
                agenda.count_bookable(from, stretch.until, booker, now)
            } else {
                let all = agenda.bookable_slots(from, stretch.until, booker, now);
                let own = all.filter(|(index, ..)| agenda.practitioner(*index) == practitioner);
                own.map(|slot| (slot, u32::from(slot.2)))
                    .reduce(|(first, total), (_, places)| (first, total + places))
            };
            if let Some(((index, start, _), places)) = counted {
                free += places;
                let slot = (start, SlotId { agenda: *id, index });
                first = Some(first.map_or(slot, |first| first.min(slot)));
            }
        }
        days.extend(first.map(|(start, slot)| v1::FreeDay {
            date: stretch.date.to_string(),
            free,
            place: names::place_name(view, Place::Slot(slot)),
            start_time: time::timestamp(start),
            time_zone: zone.name().to_owned(),
        }));
    }
    (days, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_hours_are_rejected_by_field_name() {
        let input = |weekdays: &[i32], from_minute, until_minute| {
            let weekdays = weekdays.to_vec();
            parse_hours(Some(&v1::Hours { weekdays, from_minute, until_minute }))
        };
        assert_eq!(parse_hours(None), Ok(None));
        assert_eq!(input(&[], 0, 0), Ok(Some(Hours::ALL)));
        let days = Weekdays::NONE.with(Weekday::Thursday).with(Weekday::Sunday);
        let evening = Hours { days, from_minute: 18 * 60, until_minute: DAY_MINUTES };
        assert_eq!(input(&[4, 7], 18 * 60, 0), Ok(Some(evening)));
        for (days, from, until, field) in [
            (&[0][..], 0, 0, "hours.weekdays"),
            (&[8], 0, 0, "hours.weekdays"),
            (&[i32::MIN], 0, 0, "hours.weekdays"),
            (&[], 1_440, 0, "hours.from_minute"),
            (&[], 600, 600, "hours.until_minute"),
            (&[], 0, 1_441, "hours.until_minute"),
        ] {
            let error = input(days, from, until).expect_err("the hours are invalid");
            assert_eq!(error.field, field, "{days:?} {from} {until}");
        }
    }
}
