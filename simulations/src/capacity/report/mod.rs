//! A report of what was compared: a headline, tables, plots, and the numbers as data.
//!
//! Enter at [`write()`]: `report.md` says it, `places.csv`, `days.csv` and `balance.csv` have every
//! number, the plots are SVG. Equal results give equal files, byte by byte.

mod data;
mod headline;
mod markdown;
mod plots;

pub use headline::headline;

use super::Lived;
use super::scenario::Scenario;
use std::fs;
use std::path::Path;

/// Writes the report into a directory, which is made if it is not there.
///
/// # Errors
/// Which file could not be written, and why.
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

/// What a state is called.
fn state_name(state: u8) -> &'static str {
    let index = usize::from(state).checked_sub(1);
    index.and_then(|index| geography::STATES.get(index)).map_or("?", |state| state.name)
}
