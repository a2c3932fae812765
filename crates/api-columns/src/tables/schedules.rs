//! Tables for schedules, schedule changes, waiting lists and series of visits.

use super::cells::{list, nonzero_cell, optional_label, texts};
use super::labels::enum_labels;
use super::{bookings, slots, times};
use crate::formats::{Cell, Row};
use crate::sheet;
use api::Order as _;
use api::names::last_segment;
use api::v1;
use i18n::{Message, t};
use prost_types::Timestamp;

enum_labels! {
    /// Returns the label of an agenda event.
    agenda_change(v1::agenda_change::Kind) {
        Unspecified: "agenda", t!("word-agenda-change-agenda");
        Published: "agenda_published", t!("word-agenda-change-agenda-published");
        Blocked: "slots_blocked", t!("word-agenda-change-slots-blocked");
        Unblocked: "slots_unblocked", t!("word-agenda-change-slots-unblocked");
        Withdrawn: "agenda_withdrawn", t!("word-agenda-change-agenda-withdrawn");
        SchedulePut: "schedule_put", t!("word-agenda-change-schedule-put");
        ScheduleRolled: "schedule_rolled", t!("word-agenda-change-schedule-rolled");
        WaitingJoined: "waiting_joined", t!("word-agenda-change-waiting-joined");
        WaitingLeft: "waiting_left", t!("word-agenda-change-waiting-left");
        QuotasSet: "quotas_set", t!("word-agenda-change-quotas-set");
        KeptClosed: "kept_closed", t!("word-agenda-change-kept-closed");
        PractitionersSet: "practitioners_set", t!("word-agenda-change-practitioners-set");
        SeriesPending: "series_pending", t!("clinic-event-series-pending");
        SeriesBooked: "series_booked", t!("word-agenda-change-series-booked");
    }

    /// Returns the label of the reason why a visit of a series was skipped.
    visit_problem(v1::VisitProblem) {
        Unspecified: "unspecified", t!("word-visit-problem-unspecified");
        Past: "past", t!("word-visit-problem-past");
        BeyondHorizon: "beyond_horizon", t!("word-visit-problem-beyond-horizon");
        Holiday: "holiday", t!("word-visit-problem-holiday");
        Closed: "closed", t!("word-visit-problem-closed");
        NoSlot: "no_slot", t!("word-visit-problem-no-slot");
        Full: "full", t!("word-visit-problem-full");
        OtherQuota: "other_quota", t!("word-visit-problem-other-quota");
        PractitionerBusy: "practitioner_busy", t!("word-visit-problem-practitioner-busy");
        NotBooked: "not_booked", t!("clinic-problem-not-booked");
        PatientBusy: "patient_busy", t!("word-visit-problem-patient-busy");
        TooManyVisits: "too_many_visits", t!("word-visit-problem-too-many-visits");
    }

    /// Returns the label of a slot's quota: the use that the slot is reserved for, such as
    /// walk-ins.
    quota(v1::Quota) {
        Unspecified: "anybody", t!("word-quota-anybody");
        WalkIn: "walk_in", t!("word-quota-walk-in");
        Desk: "desk", t!("word-quota-desk");
        App: "app", t!("word-quota-app");
        FirstVisit: "first_visit", t!("word-quota-first-visit");
        FollowUp: "follow_up", t!("word-quota-follow-up");
    }

    /// Returns the label of an appointment's type.
    visit_type(v1::VisitType) {
        Unspecified: "unspecified", t!("word-visit-type-unspecified");
        FirstVisit: "first_visit", t!("word-visit-type-first");
        FollowUp: "follow_up", t!("word-visit-type-follow-up");
        Results: "results", t!("word-visit-type-results");
    }

    /// Returns the label of a teleconsultation's modality.
    modality(v1::Modality) {
        Unspecified: "unspecified", t!("word-modality-unspecified");
        Video: "video", t!("word-modality-video");
        Telephone: "telephone", t!("word-modality-telephone");
        InPerson: "in_person", t!("word-modality-in-person");
    }
}

/// Returns the slot that determines the patient's time zone in a teleconsultation. This is the
/// second slot, at the patient's own facility, if there is one. Otherwise, or if the visit is in
/// person, it is the first slot, which is the specialist's.
#[must_use]
pub fn patient_slot<'a>(
    commitment: &v1::Commitment,
    teleconsultation: &'a v1::Teleconsultation,
) -> Option<&'a v1::Slot> {
    match teleconsultation.sides.as_slice() {
        [_, remote, ..] if commitment.modality() != v1::Modality::InPerson => Some(remote),
        sides => sides.first(),
    }
}

/// Returns when a visit starts for the patient. A teleconsultation starts with the specialist's
/// slot, even if another participant's slot starts earlier.
#[must_use]
pub fn visit_start(
    commitment: &v1::Commitment,
    teleconsultation: &v1::Teleconsultation,
) -> Option<Timestamp> {
    teleconsultation
        .sides
        .first()
        .map_or(commitment.slot_start_time, |specialist| specialist.start_time)
}

/// Returns the booking ID by which the patient knows a teleconsultation: the lowest ID among its
/// participants' bookings.
#[must_use]
pub fn first_booking_id(teleconsultation: &v1::Teleconsultation) -> Option<u64> {
    teleconsultation.bookings.iter().filter_map(|name| last_segment(name).parse().ok()).min()
}

sheet! {
    /// A teleconsultation's connection details and each participant's local start time.
    pub CONNECTION connection(
        commitment: &v1::Commitment,
        teleconsultation: &v1::Teleconsultation
    ) {
        let start = |slot: &v1::Slot| times::time(slot.start_time.as_ref(), &slot.time_zone);
        "modality" t!("column-connection-modality") =>
            optional_label(commitment.modality, modality);
        "services" t!("column-connection-services") =>
            Cell::List(
                teleconsultation.sides.iter().map(|slot| Cell::text(&slot.service)).collect()
            );
        "start_times" t!("column-connection-start-times") =>
            Cell::List(teleconsultation.sides.iter().map(start).collect());
        "open_time" t!("column-connection-open-time") =>
            times::time(teleconsultation.open_time.as_ref(), &commitment.time_zone);
        "close_time" t!("column-connection-close-time") =>
            times::time(teleconsultation.close_time.as_ref(), &commitment.time_zone);
        "video_link" t!("column-connection-video-link") => Cell::text(&teleconsultation.video_link);
        "telephone" t!("column-connection-telephone") => Cell::text(&teleconsultation.telephone);
    }
}

sheet! {
    /// A service's counts of attended visits and no-shows, and the overbooking that results from
    /// them.
    pub ATTENDANCE attendance(schedule: &v1::Schedule) {
        "service" t!("column-attendance-service") => Cell::text(last_segment(&schedule.service));
        "fulfilled" t!("column-attendance-fulfilled") => Cell::Count(schedule.fulfilled.into());
        "no_shows" t!("column-attendance-no-shows") => Cell::Count(schedule.no_shows.into());
        "overbooking_percent" t!("column-attendance-overbooking-percent") =>
            Cell::Count(schedule.overbooking_percent.into());
        "overbooking_max_percent" t!("column-attendance-overbooking-max-percent") =>
            Cell::Count(schedule.overbooking_max_percent.into());
    }
}

sheet! {
    /// A shift, with the same columns as the input file from which shifts are published.
    pub SHIFT shift(schedule: &v1::Schedule, shift: &v1::Shift) {
        let reserved = shift.quotas.unwrap_or_default();
        "service" t!("column-shift-service") => Cell::text(last_segment(&schedule.service));
        "days" t!("column-shift-days") =>
            Cell::List(shift.weekdays.iter().copied().map(slots::weekday).collect());
        "from" t!("column-shift-from") => time_of_day_cell(shift.from_minute);
        "to" t!("column-shift-to") => end_time_cell(shift.until_minute);
        "minutes" t!("column-shift-minutes") => non_default_cell(0, shift.slot_minutes);
        "buffer" t!("column-shift-buffer") => non_default_cell(0, shift.buffer_minutes);
        "capacity" t!("column-shift-capacity") => non_default_cell(0, shift.capacity);
        "every_weeks" t!("column-shift-every-weeks") => non_default_cell(1, shift.every_weeks);
        "month_weeks" t!("column-shift-month-weeks") => weeks_cell(&shift.month_weeks);
        "first_date" t!("column-shift-first-date") => Cell::text(&shift.first_date);
        "last_date" t!("column-shift-last-date") => Cell::text(&shift.last_date);
        "on_holidays" t!("column-shift-on-holidays") => Cell::Flag(shift.on_holidays);
        "open_date" t!("column-shift-open-date") => Cell::text(&schedule.open_date);
        "time_zone" t!("column-shift-time-zone") => Cell::text(&schedule.time_zone);
        "zone_data" t!("column-shift-zone-data") => Cell::text(&schedule.zone_data);
        "outdated" t!("column-shift-outdated") => Cell::Flag(schedule.outdated);
        "walk_in" t!("column-shift-walk-in") => non_default_cell(0, reserved.walk_in);
        "desk" t!("column-shift-desk") => non_default_cell(0, reserved.desk);
        "app" t!("column-shift-app") => non_default_cell(0, reserved.app);
        "first_visit" t!("column-shift-first-visit") => non_default_cell(0, reserved.first_visit);
        "follow_up" t!("column-shift-follow-up") => non_default_cell(0, reserved.follow_up);
        "practitioner" t!("column-shift-practitioner") => practitioner(shift.practitioner);
    }
}

/// The value of the `source` column for times that were closed manually.
pub const MANUAL_BLOCK_SOURCE: &str = "cupo schedule close";

/// The value of the `source` column for absences that were imported from a calendar.
pub const IMPORT_SOURCE: &str = "cupo schedule absences";

sheet! {
    /// A closure, an extra session or a public holiday.
    pub EXCEPTION exception(schedule: &v1::Schedule, entry: &v1::ScheduleException, source: &str) {
        "service" t!("column-exception-service") => Cell::text(last_segment(&schedule.service));
        "kind" t!("column-exception-kind") => match (source, entry.slot_minutes) {
            ("" | IMPORT_SOURCE, 0) if entry.practitioner > 0 =>
                label("absent", t!("word-schedule-absent")),
            ("" | MANUAL_BLOCK_SOURCE, 0) => label("closed", t!("word-schedule-closed")),
            ("", _) => label("extra", t!("word-schedule-extra")),
            _ => label("holiday", t!("word-schedule-holiday")),
        };
        "first_date" t!("column-exception-first-date") => Cell::text(&entry.first_date);
        "last_date" t!("column-exception-last-date") => Cell::text(&entry.last_date);
        "from" t!("column-exception-from") => time_of_day_cell(entry.from_minute);
        "to" t!("column-exception-to") => end_time_cell(entry.until_minute);
        "minutes" t!("column-exception-minutes") => non_default_cell(0, entry.slot_minutes);
        "capacity" t!("column-exception-capacity") => non_default_cell(0, entry.capacity);
        "source" t!("column-exception-source") => Cell::text(source);
        "practitioner" t!("column-exception-practitioner") => practitioner(entry.practitioner);
    }
}

sheet! {
    /// An institution's holiday, with the same columns as the input file from which holidays are
    /// published.
    pub HOLIDAY holiday(entry: &v1::Holiday) {
        "date" t!("column-holiday-date") => Cell::text(&entry.date);
        "name" t!("column-holiday-name") => Cell::text(&entry.display_name);
        "source" t!("column-holiday-source") => Cell::text(&entry.source);
    }
}

sheet! {
    /// The effect of a schedule change.
    pub CHANGE change(response: &v1::ScheduleResponse) {
        let schedule = response.schedule.clone().unwrap_or_default();
        let affected = response.affected.iter().filter_map(|entry| entry.booking.as_ref());
        let affected = affected.map(|booking| booking.name.clone()).collect::<Vec<_>>();
        "service" t!("column-change-service") => Cell::text(&schedule.service);
        "opened" t!("column-change-opened") => Cell::Count(response.opened.into());
        "removed" t!("column-change-removed") => Cell::Count(response.removed.into());
        "open_date" t!("column-change-open-date") => Cell::text(&schedule.open_date);
        "release_time" t!("column-change-release-time") =>
            times::time(schedule.release_time.as_ref(), &schedule.time_zone);
        "affected_total" t!("column-change-affected-total") =>
            Cell::Count(response.affected_total.into());
        "affected" t!("column-change-affected") => texts(&affected);
    }
}

sheet! {
    /// An appointment whose patient must be notified.
    pub AFFECTED affected(entry: &v1::AffectedBooking) {
        let booking = entry.booking.clone().unwrap_or_default();
        "name" t!("column-affected-name") => Cell::text(&booking.name);
        "service" t!("column-affected-service") => Cell::text(&booking.service);
        "same_clock_time" t!("column-affected-same-clock-time") =>
            times::time(entry.same_clock_time.as_ref(), &booking.time_zone);
        "slot_start_time" t!("column-affected-slot-start-time") =>
            times::time(booking.slot_start_time.as_ref(), &booking.time_zone);
        "stranded" t!("column-affected-stranded") => Cell::Flag(booking.stranded);
        "person" t!("column-affected-person") => bookings::person(&booking.person);
    }
}

sheet! {
    /// A waiting-list entry and the place held for it.
    pub WAITING_ENTRY waiting_entry(entry: &v1::Waiter) {
        let offer = entry.offer.clone().unwrap_or_default();
        let hours = entry.hours.as_ref();
        "position" t!("column-waiter-position") => Cell::Count(entry.position.into());
        "person" t!("column-waiter-person") => bookings::person(&entry.person);
        "offer" t!("column-waiter-offer") => Cell::text(&offer.name);
        "fencing" t!("column-waiter-fencing") =>
            entry.offer.as_ref().map_or(Cell::Empty, |offer| Cell::Number(offer.fencing));
        "slot_start_time" t!("column-waiter-slot-start-time") =>
            times::time(offer.slot_start_time.as_ref(), &entry.time_zone);
        "expire_time" t!("column-waiter-expire-time") =>
            times::time(offer.deadline_time.as_ref(), &entry.time_zone);
        "first_date" t!("column-waiter-first-date") => Cell::text(&entry.first_date);
        "last_date" t!("column-waiter-last-date") => Cell::text(&entry.last_date);
        "offers_left" t!("column-waiter-offers-left") => Cell::Count(entry.offers_left.into());
        "replaces" t!("column-waiter-replaces") => Cell::text(&offer.replaces);
        "days" t!("column-shift-days") => hours.map_or(Cell::Empty, |it| {
            Cell::List(it.weekdays.iter().copied().map(slots::weekday).collect())
        });
        "from" t!("column-shift-from") =>
            hours.map_or(Cell::Empty, |it| time_of_day_cell(it.from_minute));
        "to" t!("column-shift-to") =>
            hours.map_or(Cell::Empty, |it| end_time_cell(it.until_minute));
    }
}

sheet! {
    /// A visit of a series.
    pub VISIT visit(entry: &v1::Visit, zone: &str) {
        "start_time" t!("column-visit-start-time") => times::time(entry.start_time.as_ref(), zone);
        "booked" t!("column-visit-booked") => Cell::Flag(!entry.booking.is_empty());
        "name" t!("column-visit-name") => Cell::text(&entry.booking);
        "problem" t!("column-visit-problem") => optional_label(entry.problem, visit_problem);
        "pending" t!("clinic-column-pending") => Cell::Flag(entry.pending);
    }
}

sheet! {
    /// A visit of a series that has no slot.
    pub PENDING_VISIT pending_visit(series: &v1::PendingSeries, entry: &v1::Visit) {
        "series" t!("clinic-column-series") => Cell::text(&series.series);
        "start_time" t!("column-visit-start-time") =>
            times::time(entry.start_time.as_ref(), &series.time_zone);
        "pending" t!("clinic-column-pending") => Cell::Flag(entry.pending);
        "problem" t!("column-visit-problem") => optional_label(entry.problem, visit_problem);
        "service" t!("clinic-column-service") => Cell::text(&series.service);
        "person" t!("care-column-person") => bookings::person(&series.person);
    }
}

sheet! {
    /// A table row for an appointment that was swapped with another or moved to a new slot.
    pub EXCHANGED exchanged(entry: &v1::Commitment) {
        "transferred_from" t!("column-exchanged-transferred-from") =>
            Cell::text(&entry.transferred_from);
        "name" t!("column-exchanged-name") => Cell::text(&entry.name);
        "slot_start_time" t!("column-exchanged-slot-start-time") =>
            times::time(entry.slot_start_time.as_ref(), &entry.time_zone);
        "place" t!("column-exchanged-place") => Cell::text(&entry.place);
    }
}

sheet! {
    /// A table row for one appointment in a practitioner's list for the day.
    pub PRACTITIONER_VISIT practitioner_visit(entry: &v1::Commitment) {
        let time = |time: &Option<Timestamp>| times::time(time.as_ref(), &entry.time_zone);
        "slot_start_time" t!("column-practitioner-visit-slot-start-time") =>
            time(&entry.slot_start_time);
        "slot_end_time" t!("column-practitioner-visit-slot-end-time") => time(&entry.slot_end_time);
        "service" t!("column-practitioner-visit-service") =>
            Cell::text(last_segment(&entry.service));
        "name" t!("column-practitioner-visit-name") => Cell::text(&entry.name);
        "status" t!("column-practitioner-visit-status") =>
            super::labels::commitment_status(entry.status);
        "person" t!("column-practitioner-visit-person") => bookings::person(&entry.person);
        "modality" t!("column-practitioner-visit-modality") =>
            optional_label(entry.modality, modality);
        "stranded" t!("column-practitioner-visit-stranded") => Cell::Flag(entry.stranded);
    }
}

/// Returns rows for a service's schedule exceptions, blocked times and observed holidays, sorted by
/// first date.
#[must_use]
pub fn exceptions(schedule: &v1::Schedule) -> Vec<Row<EXCEPTION>> {
    let observes_holidays = schedule.shifts.iter().any(|shift| !shift.on_holidays);
    let observed = if observes_holidays { schedule.holidays.as_slice() } else { &[] };
    let holidays = observed.iter().map(|day| {
        let first_date = day.date.clone();
        let last_date = day.date.clone();
        let whole_day = v1::ScheduleException { first_date, last_date, ..Default::default() };
        (whole_day, format!("{} ({})", day.display_name, day.source))
    });
    let own = schedule
        .exceptions
        .iter()
        .map(|entry| (entry.clone(), if entry.imported { IMPORT_SOURCE } else { "" }.to_owned()));
    let blocked =
        schedule.blocked_times.iter().map(|entry| (entry.clone(), MANUAL_BLOCK_SOURCE.to_owned()));
    let mut all: Vec<_> = own.chain(blocked).chain(holidays).collect();
    all.order_by(|(entry, _), (other, _)| entry.first_date.cmp(&other.first_date));
    all.iter().map(|(entry, source)| exception(schedule, entry, source)).collect()
}

pub(super) fn practitioner(number: u32) -> Cell {
    nonzero_cell(number.into())
}

pub(super) fn time_of_day_cell(minute: u32) -> Cell {
    Cell::Text(format!("{:02}:{:02}", minute / 60, minute % 60))
}

pub(super) fn end_time_cell(minute: u32) -> Cell {
    time_of_day_cell(if minute == 0 { calendar::DAY_MINUTES.into() } else { minute })
}

/// Returns a cell with `number`, or an empty cell if `number` equals `default`.
fn non_default_cell(default: u32, number: u32) -> Cell {
    if number == default { Cell::Empty } else { Cell::Count(number.into()) }
}

fn weeks_cell(weeks: &[u32]) -> Cell {
    let week = |week: &u32| {
        if *week == 5 {
            label("last", t!("word-schedule-last"))
        } else {
            non_default_cell(0, *week)
        }
    };
    list(weeks.iter().map(week).collect())
}

const fn label(code: &'static str, names: Message) -> Cell {
    Cell::Label { code, names }
}
