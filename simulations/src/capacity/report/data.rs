//! The results as CSV.

use super::state_name;
use crate::capacity::{Lane, Lived, Scenario, Shown, Spread};

type Row = Vec<String>;

fn written(header: &[&str], rows: impl Iterator<Item = Row>) -> Result<String, String> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let failed = |error: csv::Error| error.to_string();
    writer.write_record(header).map_err(failed)?;
    for row in rows {
        writer.write_record(row).map_err(failed)?;
    }
    let bytes = writer.into_inner().map_err(|error| error.to_string())?;
    String::from_utf8(bytes).map_err(|error| error.to_string())
}

/// Returns the outcomes by exchange mode, category, institution and state.
pub fn places(lived: &[Lived]) -> Result<String, String> {
    let header = [
        "exchange",
        "lane",
        "institution",
        "state",
        "asked",
        "near",
        "far",
        "late",
        "none",
        "crossed",
        "minutes_p50",
        "minutes_p90",
        "hours_p50",
        "hours_p90",
        "km_mean",
        "km_p50",
        "km_p90",
    ];
    let rows = lived.iter().flat_map(|one| {
        one.tally.groups().iter().map(|(group, counts)| {
            let at = |spread: &Spread, permille| {
                spread.quantile(permille).map_or_else(String::new, |number| number.to_string())
            };
            let mean = counts.kilometres.mean().map_or_else(String::new, |mean| mean.to_string());
            let numbers =
                [counts.asked, counts.near, counts.far, counts.late, counts.none, counts.crossed];
            let names = [
                one.exchange.code().into(),
                group.lane.code().into(),
                group.home.to_string(),
                state_name(group.state).into(),
            ];
            let spreads = [
                at(&counts.minutes, 500),
                at(&counts.minutes, 900),
                at(&counts.hours, 500),
                at(&counts.hours, 900),
                mean,
                at(&counts.kilometres, 500),
                at(&counts.kilometres, 900),
            ];
            names.into_iter().chain(numbers.map(|number| number.to_string())).chain(spreads)
        })
    });
    written(&header, rows.map(Iterator::collect))
}

/// Returns, by exchange mode, category and day, the number of requests and of those without a
/// timely, nearby place.
pub fn days(scenario: &Scenario, lived: &[Lived]) -> Result<String, String> {
    let rows = lived.iter().flat_map(|one| {
        Lane::ALL.into_iter().flat_map(move |lane| {
            (scenario.warm_up..scenario.days).map(move |day| {
                let [asked, wanting] = one.tally.day(lane, day);
                let shown = day - scenario.warm_up + 1;
                let names = [one.exchange.code().into(), lane.code().into()];
                let numbers = [shown.into(), asked, wanting].map(|number: u64| number.to_string());
                names.into_iter().chain(numbers).collect()
            })
        })
    });
    written(&["exchange", "lane", "day", "asked", "wanting"], rows)
}

/// Returns the publishable exchange balance by mode and state, with totals. Suppressed cells are
/// empty.
pub fn balance(scenario: &Scenario, lived: &[Lived]) -> Result<String, String> {
    let (codes, states) = (scenario.codes(), scenario.states());
    let sum = [String::from("all")];
    let names: Vec<String> = codes.iter().map(ToString::to_string).chain(sum).collect();
    let mut rows: Vec<Row> = Vec::new();
    for one in lived {
        let published = one.tally.balance().published(&codes, &states);
        for index in 0..=states.len() {
            let state = states.get(index).map_or("all", |state| state_name(*state));
            for (home, cells) in names.iter().zip(published.table(index)) {
                rows.extend(cells.into_iter().zip(&names).map(|(shown, by)| {
                    let count = match shown {
                        Shown::Count(count) => count.to_string(),
                        Shown::Suppressed => String::new(),
                    };
                    let exchange = one.exchange.code().to_owned();
                    vec![exchange, state.into(), home.clone(), by.clone(), count]
                }));
            }
        }
    }
    written(&["exchange", "state", "patients_of", "treated_by", "count"], rows.into_iter())
}
