//! A clinic's schedule in local time, and how far ahead it has been expanded into slots.
//!
//! The ledger stores local times but never converts them. Commands carry the converted timestamps,
//! so nodes agree even if their time zone data differs. A [`Day`] here is a date in the clinic's
//! local time.

use crate::limits::{
    EXCEPTIONS_PER_SCHEDULE_MAX, IMPORTED_ABSENCES_MAX, SHIFTS_MAX, ZONE_BYTES_MAX,
};
use crate::model::{Contact, Day, Moment, Prehashed, Quotas, Revision, Text};
use alloc::vec::Vec;

/// A recurring block of working hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Shift {
    /// The weekdays on which it starts, as a bit mask with Monday as the lowest bit.
    pub weekdays: u8,
    /// The minute of the day at which its first slot begins.
    pub from_minute: u16,
    /// The minute of the day at which the shift ends. If it is not after `from_minute`, the shift
    /// ends on the next day.
    pub until_minute: u16,
    /// Duration of a slot in minutes.
    pub slot_minutes: u16,
    /// Minutes between two slots.
    pub buffer_minutes: u16,
    /// Number of patients per slot.
    pub capacity: u8,
    /// The number of weeks between occurrences of the shift (1 for every week), counted from the
    /// day `first`.
    pub every_weeks: u8,
    /// Which occurrences of the weekday within a month have this shift, as a bit mask: bits 0 to 3
    /// for the first to the fourth, and bit 4 for the last. 0 means all.
    pub month_weeks: u8,
    /// Its first day.
    pub first: Day,
    /// Its last day.
    pub last: Day,
    /// Whether the shift also takes place on official holidays.
    pub on_holidays: bool,
    /// Its slot quotas.
    #[added(Quotas)]
    pub quotas: Option<Quotas>,
    /// The staff number of the practitioner who works this shift.
    #[added(ShiftPractitioners)]
    pub practitioner: Option<u32>,
}

/// A range of days on which a clinic is closed, either all day or for the same hours of each day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Closure {
    /// The first day.
    pub first: Day,
    /// The last day.
    pub last: Day,
    /// The minute of each day at which the closure starts.
    pub from_minute: u16,
    /// The minute of the day at which the closure ends. If it is not after `from_minute`, the
    /// closure ends on the next day.
    pub until_minute: u16,
    /// The staff number of an absent practitioner. If set, the closure removes only that
    /// practitioner's slots.
    #[added(ShiftPractitioners)]
    pub practitioner: Option<u32>,
}

/// The absences that were imported from practitioners' calendars. They are kept apart from the
/// closures that staff enter, so that a newer calendar replaces exactly what an older one added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AbsenceImports {
    /// One entry per practitioner.
    pub list: Vec<AbsenceImport>,
}

/// The imported absences of one practitioner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AbsenceImport {
    /// The practitioner's staff number.
    pub practitioner: u32,
    /// The absences in force.
    pub absences: Vec<Closure>,
    /// Whether the last import can be undone.
    pub can_undo: bool,
    /// The absences that the last import replaced, if it can be undone.
    pub replaced: Vec<Closure>,
}

impl AbsenceImports {
    /// Returns the number of stored absences. An entry without any counts as one.
    #[must_use]
    pub fn size(&self) -> usize {
        self.list.iter().map(|import| (import.absences.len() + import.replaced.len()).max(1)).sum()
    }
}

/// A service's schedule, as specified by the clinic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Schedule {
    /// The regular shifts.
    pub shifts: Vec<Shift>,
    /// Extra sessions outside the regular shifts. Their slots replace any regular slots at the same
    /// time.
    pub extras: Vec<Shift>,
    /// The closures, which apply to both regular shifts and extra sessions.
    pub closures: Vec<Closure>,
    /// How many days ahead slots can be booked.
    pub horizon_days: u16,
    /// The minute of the day at which one more day opens for booking.
    pub release_minute: u16,
    /// The maximum overbooking percentage that the clinic accepts to offset no-shows.
    #[added(Quotas)]
    pub overbooking: Option<u8>,
    /// The contact details for its teleconsultations.
    #[added(Quotas)]
    pub contact: Option<Contact>,
    /// The practitioners' imported absences, which apply like closures.
    #[added(ImportedAbsences)]
    pub imports: Option<Prehashed<AbsenceImports>>,
}

impl Schedule {
    /// Whether it is within the size limits.
    #[must_use]
    pub fn is_within_limits(&self) -> bool {
        self.shifts.len() <= SHIFTS_MAX
            && self.extras.len() + self.closures.len() <= EXCEPTIONS_PER_SCHEDULE_MAX
            && self.imports.as_ref().is_none_or(|all| all.size() <= IMPORTED_ABSENCES_MAX)
    }

    /// Returns the schedule without its extra sessions, closures and absences.
    #[must_use]
    pub fn hours(&self) -> Self {
        Self { extras: Vec::new(), closures: Vec::new(), imports: None, ..self.clone() }
    }

    /// Returns the imports of all practitioners.
    #[must_use]
    pub fn absence_imports(&self) -> &[AbsenceImport] {
        self.imports.as_ref().map_or(&[], |imports| &imports.list)
    }

    /// Returns the closures that staff entered, followed by the imported absences.
    pub fn all_closures(&self) -> impl Iterator<Item = &Closure> {
        let imported = self.absence_imports().iter().flat_map(|import| &import.absences);
        self.closures.iter().chain(imported)
    }
}

/// A UTC offset that was used to generate slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Offset {
    /// The time from which it applies.
    pub from: Moment,
    /// Seconds ahead of UTC.
    pub seconds: i32,
}

/// How far ahead a schedule has been expanded into slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Horizon {
    /// Slots that start before this time are open for booking.
    pub until: Moment,
    /// The next time at which `until` moves forward, opening more slots for booking.
    pub next: Moment,
    /// The UTC offsets used, sorted by time.
    pub offsets: Vec<Offset>,
}

impl Horizon {
    /// Returns the UTC offset at `at`, in seconds ahead of UTC. Outside the period that `offsets`
    /// covers, the nearest known offset is used.
    pub(crate) fn nearest_offset(&self, at: Moment) -> i32 {
        let latest = self.offsets.iter().rfind(|offset| offset.from <= at);
        latest.or(self.offsets.first()).map_or(0, |offset| offset.seconds)
    }

    /// Returns the UTC offset in seconds that was used to generate a slot starting at this time.
    #[must_use]
    pub fn offset_at(&self, start: Moment) -> Option<i32> {
        let latest = self.offsets.iter().rfind(|offset| offset.from <= start);
        if start >= self.until {
            return None;
        }
        latest.map(|offset| offset.seconds)
    }
}

/// A service's stored schedule and the state of its slot generation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Timetable {
    /// The schedule, as specified by the clinic.
    pub schedule: Schedule,
    /// The time zone in which all its slots were last computed.
    pub zone: Text<ZONE_BYTES_MAX>,
    /// The version of the time zone database that was used.
    pub zone_data: Text<ZONE_BYTES_MAX>,
    /// How far ahead slots are open for booking.
    pub horizon: Horizon,
    /// The ledger revision at which the timetable last changed.
    pub version: Revision,
    /// Set if every slot generated from this schedule was assigned to the practitioner of its
    /// shift.
    #[added(PractitionerResources)]
    pub staffed: Option<bool>,
}
