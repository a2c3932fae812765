//! The standard lifetimes of a consent.

use crate::input::{FieldError, Problem};
use crate::time;
use crate::v1::{ConsentTerm, ConsentTermKind};
use i18n::t;
use ledger::model::{Day, Moment};

/// The days that a consent to find and book a place lasts: the default window of a slot search.
pub const BOOKING_DAYS: u64 = 30;

/// The days that a consent for studies, medicines or documents lasts: the longest prescription.
pub const CARE_DAYS: u64 = 90;

/// The days that a consent outlasts its visit, since the visit may be moved or a stay extended.
const DAYS_AFTER_VISIT: u64 = 30;

const DAY_SECONDS: u64 = 86_400;

/// Returns the end of a consent for a visit or series that ends at `visit_end`.
#[must_use]
pub const fn after_visit(visit_end: Moment) -> Moment {
    visit_end.plus_seconds(DAYS_AFTER_VISIT * DAY_SECONDS)
}

/// Shortens a term so that it does not outlast the representation under which it is given.
#[must_use]
pub fn within_representation(end: Moment, representation_end: Option<Day>) -> Moment {
    representation_end.map_or(end, |day| day.start().min(end))
}

/// Returns the end of a term that is requested at `now`.
///
/// # Errors
/// Fails if a field is missing or invalid.
pub fn parse_end(term: &ConsentTerm, now: Moment) -> Result<Moment, FieldError> {
    let base = term.base_time.as_ref().map(|it| time::moment("term.base_time", it)).transpose()?;
    let day_start = Day::from_moment(now).start();
    let after_days = |days: u64| day_start.plus_seconds((days + 1) * DAY_SECONDS);
    match term.kind() {
        ConsentTermKind::Booking | ConsentTermKind::Care if base.is_some() => {
            let problem = Problem::Inconsistent(t!("field-only-for-visit-term").into());
            Err(FieldError::new("term.base_time", problem))
        }
        ConsentTermKind::Booking => Ok(after_days(BOOKING_DAYS)),
        ConsentTermKind::Care => Ok(after_days(CARE_DAYS)),
        ConsentTermKind::Visit => {
            base.map(after_visit).ok_or_else(|| FieldError::new("term.base_time", Problem::Missing))
        }
        ConsentTermKind::Unspecified => {
            Err(FieldError::new("term.kind", Problem::UndefinedEnumValue { actual: term.kind }))
        }
    }
}
