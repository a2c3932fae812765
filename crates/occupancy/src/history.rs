//! The history of bed counts: frequent samples for the last 24 hours, and one sample per day for
//! eight weeks.

use crate::limits::{DAY_SECONDS, HISTORY_RETENTION_DAYS, SAMPLE_INTERVAL_SECONDS};
use std::collections::BTreeMap;
use std::ops::AddAssign;

/// The number of seconds by which Mexico City time is behind UTC.
const UTC_OFFSET_SECONDS: u64 = 6 * 3_600;

/// The bed counts of a group of wards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Beds {
    /// The number of beds in wards that have a usable bed report.
    pub reporting: u32,
    /// The number of `reporting` beds that can be booked.
    pub free: u32,
    /// The number of beds in wards without a usable report. They count as neither free nor
    /// occupied.
    pub stale: u32,
}

impl Beds {
    /// Returns the percentage of reporting beds that are not free, or `None` if there are no
    /// reporting beds.
    #[must_use]
    pub fn percent(self) -> Option<f64> {
        let taken = f64::from(self.reporting.saturating_sub(self.free));
        (self.reporting > 0).then(|| taken * 100.0 / f64::from(self.reporting))
    }
}

impl AddAssign for Beds {
    fn add_assign(&mut self, other: Self) {
        self.reporting = self.reporting.saturating_add(other.reporting);
        self.free = self.free.saturating_add(other.free);
        self.stale = self.stale.saturating_add(other.stale);
    }
}

/// A part of the country.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Region {
    /// The whole country.
    Country,
    /// A state, identified by the two letters that start its hospitals' CLUES (official facility
    /// codes).
    State(String),
    /// A hospital, identified by its CLUES (official facility code).
    Hospital(String),
}

/// Identifies a series by its region and the number of its bed area (a kind of ward). Area 0 is the
/// sum of all areas.
pub type SeriesKey = (Region, u8);

/// The bed counts at one point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// Seconds since the Unix epoch.
    pub time: u64,
    /// The bed counts at `time`.
    pub beds: Beds,
}

impl Sample {
    /// Returns the sample's day, counted from the Unix epoch in Mexico City time.
    #[must_use]
    pub const fn day(&self) -> u64 {
        mexico_city_day_of(self.time)
    }
}

const fn mexico_city_day_of(time: u64) -> u64 {
    time.saturating_sub(UTC_OFFSET_SECONDS) / DAY_SECONDS
}

const fn sampling_interval_of(time: u64) -> u64 {
    time / SAMPLE_INTERVAL_SECONDS
}

/// The samples of one region and bed area, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Series {
    /// The samples of the last 24 hours, one per sampling interval. They are kept only for states
    /// and the country, so this is empty in a hospital's series.
    pub recent: Vec<Sample>,
    /// The last sample of each day.
    pub daily: Vec<Sample>,
}

impl Series {
    /// Adds a sample. It replaces the `recent` sample of the same interval, the `daily` sample of
    /// the same day, and any later samples.
    pub fn push(&mut self, region: &Region, sample: Sample) {
        let push = |samples: &mut Vec<Sample>, period: fn(u64) -> u64| {
            while samples.pop_if(|last| period(last.time) >= period(sample.time)).is_some() {}
            samples.push(sample);
        };
        push(&mut self.daily, mexico_city_day_of);
        if !matches!(region, Region::Hospital(_)) {
            push(&mut self.recent, sampling_interval_of);
        }
    }

    /// Drops the samples that are too old at `now`.
    pub fn expire(&mut self, now: u64) {
        self.recent.retain(|old| {
            sampling_interval_of(old.time + DAY_SECONDS) >= sampling_interval_of(now)
        });
        self.daily.retain(|old| old.day() + HISTORY_RETENTION_DAYS >= mexico_city_day_of(now));
    }

    /// Returns the bed counts 24 hours before `now`, or `None` if no sample is within two sampling
    /// intervals of that time.
    #[must_use]
    pub fn beds_a_day_ago(&self, now: u64) -> Option<Beds> {
        let distance = |sample: &&Sample| (sample.time + DAY_SECONDS).abs_diff(now);
        let nearest = self.recent.iter().min_by_key(distance)?;
        (distance(&nearest) <= 2 * SAMPLE_INTERVAL_SECONDS).then_some(nearest.beds)
    }
}

/// The occupancy history: one series of samples for each region and bed area.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History(pub BTreeMap<SeriesKey, Series>);

impl History {
    /// Returns whether a new sample is due, because the sampling interval that contains `now` has
    /// none yet.
    #[must_use]
    pub fn is_due(&self, now: u64) -> bool {
        let last = self.0.get(&(Region::Country, 0)).and_then(|series| series.recent.last());
        last.is_none_or(|last| sampling_interval_of(last.time) != sampling_interval_of(now))
    }

    /// Adds up the wards' beds by region and bed area, and records the sums as samples. Each ward
    /// is given as its hospital's CLUES (official facility code), its bed area and its bed counts.
    /// Then drops expired samples and empty series.
    pub fn record<'a>(&mut self, time: u64, wards: impl IntoIterator<Item = (&'a str, u8, Beds)>) {
        let mut sums = BTreeMap::<SeriesKey, Beds>::new();
        for (clues, area, beds) in wards {
            let state = Region::State(clues.chars().take(2).collect());
            for region in [Region::Country, state, Region::Hospital(clues.to_owned())] {
                *sums.entry((region.clone(), 0)).or_default() += beds;
                *sums.entry((region, area)).or_default() += beds;
            }
        }
        for (key, beds) in sums {
            self.0.entry(key.clone()).or_default().push(&key.0, Sample { time, beds });
        }
        self.0.retain(|_, series| {
            series.expire(time);
            !series.daily.is_empty()
        });
    }

    /// Returns one map per state, from day number to the occupancy of `area` in percent. Covers the
    /// last [`HISTORY_RETENTION_DAYS`] days, excluding the day of `now`.
    #[must_use]
    pub fn daily_percent_by_state(&self, area: u8, now: u64) -> Vec<BTreeMap<u64, f64>> {
        let kept =
            mexico_city_day_of(now).saturating_sub(HISTORY_RETENTION_DAYS)..mexico_city_day_of(now);
        let days = |series: &Series| {
            let finished = series.daily.iter().filter(|sample| kept.contains(&sample.day()));
            finished.filter_map(|sample| Some((sample.day(), sample.beds.percent()?))).collect()
        };
        let states = (Region::State(String::new()), 0)..(Region::Hospital(String::new()), 0);
        let in_area = self.0.range(states).filter(|((_, number), _)| *number == area);
        in_area.map(|(_, series)| days(series)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The Unix time at which the tests start: a midnight in Mexico City.
    const START_UNIX_SECONDS: u64 = 20_000 * DAY_SECONDS + UTC_OFFSET_SECONDS;

    const fn beds(free: u32) -> Beds {
        Beds { reporting: 10, free, stale: 0 }
    }

    #[test]
    fn wards_are_summed_by_hospital_state_country_and_area() {
        let silent = Beds { stale: 30, ..Beds::default() };
        let mut history = History::default();
        history.record(
            START_UNIX_SECONDS,
            [("OCIMB000011", 1, beds(3)), ("OCIMB000011", 2, silent), ("DFIMS000013", 2, beds(1))],
        );
        let last = |region, area| history.0[&(region, area)].daily[0].beds;
        assert_eq!(last(Region::Country, 0), Beds { reporting: 20, free: 4, stale: 30 });
        assert_eq!(last(Region::Country, 2).percent(), Some(90.0));
        assert_eq!(last(Region::State("OC".into()), 2).percent(), None);
        assert_eq!(last(Region::Hospital("OCIMB000011".into()), 1), beds(3));
    }

    #[test]
    fn history_is_bounded_and_forgets_closed_hospitals() {
        let mut history = History::default();
        history.record(START_UNIX_SECONDS, [("DFIMS000013", 2, beds(1))]);
        let end = START_UNIX_SECONDS + 60 * DAY_SECONDS;
        for time in (START_UNIX_SECONDS..=end).step_by(SAMPLE_INTERVAL_SECONDS as usize) {
            history.record(time, [("OCIMB000011", 2, beds(3))]);
        }
        let lengths = history.0.values().map(|series| (series.recent.len(), series.daily.len()));
        let expected = [(97, 57), (97, 57), (97, 57), (97, 57), (0, 57), (0, 57)];
        assert_eq!(lengths.collect::<Vec<_>>(), expected);
        assert!(
            !history.is_due(end + SAMPLE_INTERVAL_SECONDS - 1)
                && history.is_due(end + SAMPLE_INTERVAL_SECONDS)
        );
    }

    #[test]
    fn daily_history_uses_each_days_last_sample_and_excludes_today() {
        let mut history = History::default();
        for (seconds, free) in [(0, 9), (DAY_SECONDS - 1, 5), (DAY_SECONDS, 1)] {
            history.record(START_UNIX_SECONDS + seconds, [("OCIMB000011", 2, beds(free))]);
        }
        let now = START_UNIX_SECONDS + DAY_SECONDS;
        assert_eq!(history.daily_percent_by_state(2, now), [BTreeMap::from([(20_000, 50.0)])]);
        let country = &history.0[&(Region::Country, 2)];
        assert_eq!(country.beds_a_day_ago(now), Some(beds(9)));
        assert_eq!(country.beds_a_day_ago(now + 3_600), None);
    }
}
