//! Writes the comparison report: a headline, tables, plots and CSV data.
//!
//! Start at [`write()`]. `report.md` is the report; `places.csv`, `days.csv` and `balance.csv` have
//! all the numbers; the plots are SVG. Equal results give identical files.

mod data;
mod headline;
mod markdown;
mod plots;

pub use headline::headline;

use super::ModeResult;
use super::scenario::Scenario;
use std::fs;
use std::path::Path;

/// Writes the report into a directory, which is created if needed.
///
/// # Errors
/// Fails if a file cannot be generated or written.
pub fn write(directory: &Path, scenario: &Scenario, results: &[ModeResult]) -> Result<(), String> {
    fs::create_dir_all(directory).map_err(|error| format!("{}: {error}", directory.display()))?;
    let files = [
        ("report.md", markdown::report(scenario, results)),
        ("places.csv", data::outcomes_csv(results)?),
        ("days.csv", data::daily_csv(scenario, results)?),
        ("balance.csv", data::balance_csv(scenario, results)?),
        ("days.svg", plots::plot_days(scenario, results)?),
        ("states.svg", plots::plot_states(results)?),
        ("kilometres.svg", plots::plot_distances(results)?),
    ];
    for (name, text) in files {
        let path = directory.join(name);
        fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(())
}

/// Returns the name of a state.
fn state_name(state: u8) -> &'static str {
    let index = usize::from(state).checked_sub(1);
    index.and_then(|index| geography::STATES.get(index)).map_or("?", |state| state.name)
}
