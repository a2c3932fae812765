//! Writes the comparison report: a headline, tables, plots and CSV data.
//!
//! Start at [`write()`]. `report.md` is the report; `places.csv`, `days.csv` and `balance.csv` have
//! all the numbers; the plots are SVG. Equal results give identical files.

mod data;
mod headline;
mod markdown;
mod plots;

pub use headline::headline;

use super::Lived;
use super::scenario::Scenario;
use std::fs;
use std::path::Path;

/// Writes the report into a directory, which is created if needed.
///
/// # Errors
/// Fails if a file cannot be generated or written.
pub fn write(to: &Path, scenario: &Scenario, lived: &[Lived]) -> Result<(), String> {
    fs::create_dir_all(to).map_err(|error| format!("{}: {error}", to.display()))?;
    let files = [
        ("report.md", markdown::report(scenario, lived)),
        ("places.csv", data::places(lived)?),
        ("days.csv", data::days(scenario, lived)?),
        ("balance.csv", data::balance(scenario, lived)?),
        ("days.svg", plots::days(scenario, lived)?),
        ("states.svg", plots::states(lived)?),
        ("kilometres.svg", plots::kilometres(lived)?),
    ];
    for (name, text) in files {
        let path = to.join(name);
        fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(())
}

/// Returns the name of a state.
fn state_name(state: u8) -> &'static str {
    let index = usize::from(state).checked_sub(1);
    index.and_then(|index| geography::STATES.get(index)).map_or("?", |state| state.name)
}
