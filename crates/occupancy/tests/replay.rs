//! Tests the early warning against the official daily occupancy of general beds by state, which Red
//! IRAG (Mexico's hospital network for severe respiratory infections) published in 2020 and 2021.
//! Only days from 1 September 2020 on are evaluated.

use occupancy::limits::{DAY_SECONDS, FORECAST_DAYS};
use occupancy::outlook::{ForecastSpread, OccupancyByDay, Thresholds};
use occupancy::{Beds, History};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;

const GENERAL_BED_AREA: u8 = 1;
const LIMIT_PERCENT: u32 = 70;

/// Returns the number of days since 31 December 2019, for a date in 2020 or 2021.
fn day_number(date: &str) -> u64 {
    const DAYS_PER_MONTH: [u64; 12] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
    let parts: Vec<u64> = date.split('-').map(|part| part.parse().expect("a date")).collect();
    let leap_day = u64::from(date >= "2020-03");
    let months: u64 = DAYS_PER_MONTH[..parts[1] as usize - 1].iter().sum();
    (parts[0] - 2020) * 365 + months + parts[2] + leap_day
}

fn read_states() -> Vec<OccupancyByDay> {
    let folder = std::env::var_os("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set");
    let file = PathBuf::from(folder).join("red_irag_occupancy_by_state.csv.gz");
    let text = Command::new("zcat").arg(file).output().expect("zcat runs").stdout;
    let text = String::from_utf8(text).expect("the file is UTF-8");
    let mut states = BTreeMap::<&str, OccupancyByDay>::new();
    for line in text.lines().skip(1) {
        let cells: Vec<_> = line.split(',').collect();
        if let Ok(percent) = cells[2].parse::<f64>() {
            let days = states.entry(cells[1]).or_default();
            days.insert(day_number(cells[0]), percent.clamp(0.0, 100.0));
        }
    }
    states.into_values().filter(|days| days.len() >= 30).collect()
}

#[test]
#[ignore = "suite: published-data"]
fn forecast_range_covers_80_percent_of_outcomes() {
    let states = read_states();
    let codes: Vec<_> = (0..states.len()).map(|index| format!("{index:02}IMB000011")).collect();
    let mut history = History::default();
    let mut held = 0;
    let mut ranges = 0;
    for day in 1..=day_number("2021-12-31") {
        let noon = day * DAY_SECONDS + 18 * 3_600;
        let wards = states.iter().zip(&codes).filter_map(|(days, code)| {
            let free = (10_000.0 - days.get(&day)? * 100.0).round() as u32;
            Some((code.as_str(), GENERAL_BED_AREA, Beds { reporting: 10_000, free, stale: 0 }))
        });
        history.record(noon, wards);
        let spread =
            ForecastSpread::from_history(&history.daily_percent_by_state(GENERAL_BED_AREA, noon));
        if day >= day_number("2020-09-01") {
            for days in states.iter() {
                if let (Some(today), Some(later)) =
                    (days.get(&day), days.get(&(day + FORECAST_DAYS)))
                {
                    let [low, high] = spread.expect("there are past errors").range(*today);
                    ranges += 1;
                    held += u32::from((low..=high).contains(later));
                }
            }
        }
    }
    println!("the range held {held} of {ranges} times");
    assert!(ranges > 4_000 && (75 * ranges..=85 * ranges).contains(&(100 * held)));
}

/// Most onsets must be preceded by a warning. An onset is a day on which a state's occupancy
/// reaches the limit after a week below it.
#[test]
#[ignore = "suite: published-data"]
fn most_limit_crossings_are_preceded_by_a_warning() {
    let thresholds = Thresholds { limits: [LIMIT_PERCENT; 2], ..Thresholds::default() };
    let first = day_number("2020-09-01");
    let mut states = read_states();
    let mut warned = 0;
    let mut onsets = 0;
    for days in &states {
        for (day, percent) in days.range(first + FORECAST_DAYS..) {
            let before = |count| days.range(day - count..*day).map(|(_, percent)| *percent);
            let was_calm =
                before(7).reduce(f64::max).is_some_and(|peak| peak < LIMIT_PERCENT.into());
            if was_calm && thresholds.reached_threshold(*percent).is_some() {
                onsets += 1;
                warned += u32::from(
                    before(FORECAST_DAYS).any(|p| thresholds.approaching_threshold(p).is_some()),
                );
            }
        }
    }
    states.iter_mut().for_each(|days| days.retain(|day, _| *day >= first));
    let record = thresholds.warning_accuracy(&states);
    println!("{warned} of {onsets} onsets were warned of; {record:?}");
    assert!(onsets == 16 && warned >= 14);
    assert!(record.right * 100 >= record.warnings * 35);
}
