//! `simulations drill`: a capacity simulation of the synthetic country under every exchange mode.

use super::{compare_and_report, parse_seed};
use crate::capacity::Surge;
use crate::capacity::model::{Options, scenario, state_number_from_code};
use std::path::PathBuf;
use std::process::ExitCode;
use synthetic::ESTABLISHMENTS_MAX;

/// Arguments of the capacity simulation.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Days to simulate
    #[arg(long, default_value_t = 7, value_parser = clap::value_parser!(u32).range(1..=366))]
    days: u32,
    /// Facilities in the country
    #[arg(long, default_value_t = 1_000, value_parser = parse_facility_count)]
    facilities: u32,
    /// Patient volume relative to normal: 1000 is normal, 2000 is double.
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    scale: u32,
    /// The seed
    #[arg(long, default_value_t = 1, value_parser = parse_seed)]
    seed: u64,
    /// A surge of patients in a state: STATE:TIMES:FIRST-LAST, e.g. OC:2.5:3-5 for days 3 to 5 in
    /// Oaxaca
    #[arg(long, value_parser = parse_surge)]
    surge: Vec<Surge>,
    /// A facility that closes on a day: CLUES:DAY
    #[arg(long, value_parser = parse_closure)]
    close: Vec<(String, u32)>,
    /// Directory for the report
    #[arg(long)]
    to: PathBuf,
}

/// Simulates the scenario under every exchange mode, and writes the report.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { days, facilities, scale, seed, surge, close, to } = arguments;
    let options = Options {
        seed: *seed,
        facilities: *facilities,
        days: *days,
        scale_permille: *scale,
        surges: surge.clone(),
        closures: close.clone(),
    };
    compare_and_report(scenario(&options), to)
}

/// Parses the number of facilities. The minimum ensures that every town gets a facility. The
/// maximum is the largest serial number that fits in a CLUES (facility code).
fn parse_facility_count(text: &str) -> Result<u32, String> {
    let valid =
        text.parse().ok().filter(|facilities| (200..=ESTABLISHMENTS_MAX).contains(facilities));
    valid.ok_or_else(|| format!("expected a number from 200 to {ESTABLISHMENTS_MAX}"))
}

/// Parses a `--surge` argument of the form `STATE:TIMES:FIRST-LAST`.
fn parse_surge(text: &str) -> Result<Surge, String> {
    let usage = "expected STATE:TIMES:FIRST-LAST, with the state's two letters, a factor of at \
         most 20, and days from 1, e.g. OC:2.5:3-5";
    let parts: Vec<&str> = text.split(':').collect();
    let [letters, times, days] = parts[..] else { return Err(usage.into()) };
    let state = state_number_from_code(letters)
        .ok_or_else(|| format!("unknown state {letters}: {usage}"))?;
    let permille = parse_permille(times).filter(|permille| *permille <= 20_000);
    let (first, last) = days.split_once('-').unwrap_or((days, days));
    let day = |text: &str| text.parse::<u32>().ok().and_then(|day| day.checked_sub(1));
    match (permille, day(first), day(last)) {
        (Some(permille), Some(first), Some(last)) if first <= last => {
            Ok(Surge { state, permille, first, last })
        }
        _ => Err(usage.into()),
    }
}

/// Parses a number with at most three decimals into thousandths.
fn parse_permille(text: &str) -> Option<u32> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let fits = part.len() <= 3 && part.bytes().all(|byte| byte.is_ascii_digit());
    let part = fits.then(|| format!("{part:0<3}"))?;
    whole.parse::<u32>().ok()?.checked_mul(1_000)?.checked_add(part.parse().ok()?)
}

/// Parses a `--close` argument of the form `CLUES:DAY`: a facility and the day on which it closes.
fn parse_closure(text: &str) -> Result<(String, u32), String> {
    let usage = "expected CLUES:DAY, with days from 1, e.g. MCIMB000123:3";
    let (clues, day) = text.split_once(':').ok_or(usage)?;
    let day = day.parse::<u32>().ok().and_then(|day| day.checked_sub(1)).ok_or(usage)?;
    Ok((clues.to_ascii_uppercase(), day))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn surges_and_closures_are_parsed() {
        let read = parse_surge("OC:2.5:3-5").expect("sound");
        assert_eq!(read, Surge { state: 20, permille: 2_500, first: 2, last: 4 });
        assert_eq!(parse_surge("AS:2:1").expect("sound").permille, 2_000);
        for wrong in
            ["", "OC", "XX:2:1-2", "OC:-1:1-2", "OC:2:0-2", "OC:2:3-2", "OC:99:1-2", "OC:2.5555:1"]
        {
            assert!(parse_surge(wrong).is_err(), "{wrong}");
        }
        assert_eq!(parse_closure("mcimb000123:3"), Ok((String::from("MCIMB000123"), 2)));
        assert!(parse_closure("MCIMB000123").is_err() && parse_closure("MCIMB000123:0").is_err());
    }
}
