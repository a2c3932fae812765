//! The file of measured travel times. Each row connects two positions or two municipalities.

use super::error::StartError;
use crate::limits::{TRAVEL_SECONDS_MAX, TRAVEL_TIMES_MAX};
use api::convert::place::position_message;
use i18n::{Texts, t};
use input::table::{self, Column as _, LineErrors, Row, TableError};
use ledger::model::Position;
use router::{MeasuredTravelTimes, RoadTime, RoadTrips};
use std::fmt::Display;
use std::fs::File;
use std::ops::RangeInclusive;
use std::path::Path;
use std::sync::Arc;

/// The heading above the rows of [`format_rows`].
pub const ROAD_HEADING: &str = "from_latitude,from_longitude,to_latitude,to_longitude,seconds";

const UNREACHABLE: &str = "unreachable";
const UNKNOWN: &str = "unknown";

/// The columns of the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    From,
    To,
    FromLatitude,
    FromLongitude,
    ToLatitude,
    ToLongitude,
    Seconds,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::From, &["from_municipality"]),
        (Self::To, &["to_municipality"]),
        (Self::FromLatitude, &["from_latitude"]),
        (Self::FromLongitude, &["from_longitude"]),
        (Self::ToLatitude, &["to_latitude"]),
        (Self::ToLongitude, &["to_longitude"]),
        (Self::Seconds, &["seconds"]),
    ];
    const REQUIRED: &'static [&'static [Self]] =
        &[&[Self::From, Self::FromLatitude], &[Self::To, Self::ToLatitude], &[Self::Seconds]];
}

/// The range of municipality codes of INEGI, Mexico's statistics institute: state × 1,000 +
/// municipality number.
const MUNICIPALITY_CODES: RangeInclusive<u32> = 1_001..=32_999;

/// Loads the measured travel times; empty if no file is configured.
///
/// # Errors
/// If the file cannot be read, or has invalid or duplicate rows.
pub(super) fn read(file: &Path) -> Result<Arc<MeasuredTravelTimes>, StartError> {
    if file.as_os_str().is_empty() {
        return Ok(Arc::default());
    }
    let travel_times = File::open(file).map_err(TableError::from).and_then(table::load);
    let file = file.display().to_string();
    let travel_times = travel_times.and_then(|bytes| parse(&bytes));
    travel_times.map(Arc::new).map_err(|problem| StartError::InvalidTravelTimes { file, problem })
}

/// Parses the contents of a file.
///
/// # Errors
/// If it has invalid or duplicate rows.
pub fn parse(bytes: &[u8]) -> Result<MeasuredTravelTimes, TableError> {
    let mut times = MeasuredTravelTimes::default();
    let mut faults = LineErrors::default();
    let warnings = table::read(bytes, |line, row| {
        let added = row.map_err(|error| error.texts()).and_then(|row| add_row(&mut times, &row));
        if let Err(problem) = added {
            faults.add(line.number, problem);
        }
    })?;
    for warning in warnings.texts() {
        tracing::warn!("measured_ways: {}", warning.en);
    }
    faults.into_result(times)
}

/// Formats a line of CSV for each trip and its time.
#[must_use]
pub fn format_rows(trips: &RoadTrips, times: &[RoadTime]) -> String {
    let from = format_position(trips.from);
    let rows = trips.to.iter().zip(times).map(|(to, time)| {
        let to = format_position(*to);
        match time {
            RoadTime::Seconds(seconds) => format!("{from},{to},{seconds}\n"),
            RoadTime::Unreachable => format!("{from},{to},{UNREACHABLE}\n"),
            RoadTime::Unknown => format!("{from},{to},{UNKNOWN}\n"),
        }
    });
    rows.collect()
}

fn format_position(position: Position) -> String {
    let degrees = position_message(position);
    format!("{},{}", degrees.latitude, degrees.longitude)
}

fn add_row(times: &mut MeasuredTravelTimes, row: &Row<'_, Column>) -> Result<(), Texts<String>> {
    if times.len() >= TRAVEL_TIMES_MAX {
        return Err(t!("node-too-many-travel-times", measured_ways_max = TRAVEL_TIMES_MAX));
    }
    let seconds = || parse_number(row, Column::Seconds, 1..=TRAVEL_SECONDS_MAX);
    if row.has(Column::FromLatitude) && row.get(Column::From).is_empty() {
        let from = parse_position(row, Column::FromLatitude, Column::FromLongitude)?;
        let to = parse_position(row, Column::ToLatitude, Column::ToLongitude)?;
        let time = match row.get(Column::Seconds) {
            text if text.eq_ignore_ascii_case(UNREACHABLE) => RoadTime::Unreachable,
            text if text.eq_ignore_ascii_case(UNKNOWN) => RoadTime::Unknown,
            _ => RoadTime::Seconds(seconds()?),
        };
        if !times.insert_road(from, to, time) {
            let [from, to] = [from, to].map(format_position);
            return Err(t!("node-travel-time-listed-twice", from, to));
        }
    } else {
        let from = parse_municipality(row, Column::From)?;
        let to = parse_municipality(row, Column::To)?;
        if !times.insert_municipalities(from, to, seconds()?) {
            return Err(t!("node-travel-time-listed-twice", from, to));
        }
    }
    Ok(())
}

fn parse_municipality(row: &Row<'_, Column>, column: Column) -> Result<u16, Texts<String>> {
    parse_number(row, column, MUNICIPALITY_CODES).map(|code| u16::try_from(code).unwrap_or(0))
}

fn parse_number(
    row: &Row<'_, Column>,
    column: Column,
    range: RangeInclusive<u32>,
) -> Result<u32, Texts<String>> {
    input::values::units::parse_count(row.get(column))
        .filter(|number| range.contains(number))
        .ok_or_else(|| out_of_range(row, column, &range))
}

fn parse_position(
    row: &Row<'_, Column>,
    latitude: Column,
    longitude: Column,
) -> Result<Position, Texts<String>> {
    let e6 = |column: Column, range: RangeInclusive<f64>| match row.get(column).parse::<f64>() {
        Ok(degrees) if range.contains(&degrees) => Ok((degrees * 1e6).round() as i32),
        _ => Err(out_of_range(row, column, &range)),
    };
    Ok(Position {
        latitude_e6: e6(latitude, -90.0..=90.0)?,
        longitude_e6: e6(longitude, -180.0..=180.0)?,
    })
}

fn out_of_range(
    row: &Row<'_, Column>,
    column: Column,
    range: &RangeInclusive<impl Display>,
) -> Texts<String> {
    let heading = column.heading();
    let text = row.get(column);
    t!("node-number-out-of-range", heading, text, least = range.start(), most = range.end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_parsed_and_errors_name_their_line() {
        #[track_caller]
        fn assert_parse_result(lines: &str, expected: Result<usize, &str>) {
            let text = format!("from_municipality,to_municipality,seconds\n{lines}");
            match (parse(text.as_bytes()), expected) {
                (Ok(travel_times), Ok(count)) => assert_eq!(travel_times.len(), count),
                (Err(problem), Err(part)) => {
                    assert!(problem.to_string().contains(part), "{problem}");
                }
                (result, _) => panic!("{lines:?}: {result:?}"),
            }
        }
        assert_parse_result("", Ok(0));
        assert_parse_result("20067,20003, 3600\n20003,20067,3700\n", Ok(2));
        assert_parse_result(
            "20067,20003,3600\n20067,20003,1\n",
            Err("line 3: the travel time from 20067 to 20003"),
        );
        assert_parse_result("20067,20003,\"3,600\"\n", Ok(1));
        assert_parse_result("1000,20003,3600\n", Err("line 2: from_municipality is `1000`"));
        assert_parse_result("20067,33000,3600\n", Err("line 2: to_municipality is `33000`"));
        assert_parse_result("20067,20003,0\n", Err("line 2: seconds is `0`"));
        assert_parse_result("20067,20003,259201\n", Err("line 2: seconds is `259201`"));
        assert_parse_result("20067,20003\n", Err("line 2: "));
        assert_parse_result("20067,20003,an hour\n", Err("line 2: "));
        assert_parse_result("20067,99999999,60\n", Err("line 2: "));
        let error = parse(b"from,to,seconds\n1,2,3\n").expect_err("the header is wrong");
        assert!(error.to_string().contains("from_municipality"), "{error}");
    }

    #[test]
    fn road_rows_round_trip() {
        let at = |step: i32| Position { latitude_e6: 17_065_401 + step, longitude_e6: -96_700_000 };
        let trips = RoadTrips { from: at(0), to: vec![at(3), at(1), at(2)] };
        let times = [RoadTime::Seconds(590), RoadTime::Unreachable, RoadTime::Unknown];
        let text = format!("{ROAD_HEADING}\n{}", format_rows(&trips, &times));
        let parsed = parse(text.as_bytes()).unwrap();
        assert_eq!([3, 1, 2].map(|step| parsed.road(at(0), at(step))), times.map(Some));
        assert_eq!(parsed.road(at(3), at(0)), None);
    }

    #[test]
    fn invalid_road_row_names_its_line_and_column() {
        for (rows, expected) in [
            ("-96.7,17,17,-96.8,60", "line 2: from_latitude is `-96.7`"),
            ("17,-96.7,17,west,60", "line 2: to_longitude is `west`"),
            ("17,-96.7,17,-96.8,never", "line 2: seconds is `never`"),
            ("17,-96,18,-96,60\n17.0,-96,18,-96,unknown", "line 3: the travel time from 17,-96"),
        ] {
            let error = parse(format!("{ROAD_HEADING}\n{rows}\n").as_bytes()).unwrap_err();
            assert!(error.to_string().contains(expected), "{error}");
        }
    }

    #[test]
    fn missing_file_is_named_in_the_error() {
        assert!(read(Path::new("")).expect("no file is configured").is_empty());
        let missing = read(Path::new("/nowhere/ways.csv")).expect_err("the file does not exist");
        assert!(missing.to_string().starts_with("measured_ways /nowhere/ways.csv: "), "{missing}");
    }
}
