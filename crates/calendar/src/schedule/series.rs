//! The start times of a series of visits.

use crate::Zone;
use ledger::model::Moment;

/// Returns the start times of a series of visits, all at the same local time as `first`. They fall
/// on the days in the bit mask `weekdays` (or on the first visit's weekday if it is 0), every
/// `every_weeks` weeks.
pub fn series_start_times(
    zone: Zone,
    first: Moment,
    weekdays: u8,
    every_weeks: u16,
) -> impl Iterator<Item = Moment> {
    let local = zone.to_local(first);
    let weekdays = if weekdays == 0 { 1 << local.date.weekday() as u8 } else { weekdays };
    let days = (1..u16::MAX).filter(move |days| (days / 7).is_multiple_of(every_weeks.max(1)));
    let dates = days
        .filter_map(move |days| local.date.plus_days(days))
        .filter(move |date| weekdays & 1 << date.weekday() as u8 != 0);
    let later = dates.filter_map(move |date| zone.to_moment_lenient(date, local.time).ok());
    std::iter::once(first).chain(later)
}
