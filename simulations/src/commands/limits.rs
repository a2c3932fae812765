//! Limits of a run: a number of seeds, or as many as fit in a duration.

use super::{outln, parse_seed_count};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// A time limit, and the minimum amount of work to finish within it.
#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub struct Limits {
    /// Start no more work after this time, such as 90s or 5m
    #[arg(long = "for", value_name = "TIME", value_parser = parse_duration)]
    lasting: Option<Duration>,
    /// Fail if fewer than this many seeds or mutants finished within the --for time
    #[arg(long, requires = "lasting", default_value_t = 1)]
    least: u64,
}

/// The number of seeds to run, or a time limit.
#[derive(Clone, Copy, Debug, clap::Args)]
pub struct SeedBudget {
    /// Number of seeds
    #[arg(long, default_value_t = 100, value_parser = parse_seed_count, conflicts_with = "lasting")]
    seeds: u64,
    #[command(flatten)]
    bounds: Limits,
}

impl Limits {
    /// Returns whether there is time to start more work.
    pub fn has_time_left(&self, since: Instant) -> bool {
        self.lasting.is_none_or(|lasting| since.elapsed() < lasting)
    }

    /// Returns whether `done` reaches the `--least` minimum, or there is no time limit. Otherwise
    /// prints a message that counts `done` in `unit`, such as "seeds".
    pub fn check_minimum(&self, done: u64, unit: &str) -> bool {
        let Self { lasting, least } = self;
        let met = lasting.is_none() || done >= *least;
        if !met {
            let lasting = lasting.unwrap_or_default();
            outln!("only {done} {unit} in {lasting:?}: expected at least {least}");
        }
        met
    }
}

impl SeedBudget {
    /// Calls `run_seed` for each seed starting at `from`, on all processors, until it returns false
    /// or a limit is reached. Returns the number of seeds run and whether that is enough.
    pub fn run_each(&self, from: u64, run_seed: impl Fn(u64) -> bool + Sync) -> (u64, bool) {
        let Self { seeds, bounds } = self;
        let started = Instant::now();
        let next = AtomicU64::new(0);
        let stopped = AtomicBool::new(false);
        let count = if bounds.lasting.is_some() { u64::MAX } else { *seeds };
        let done = AtomicU64::new(0);
        let work = || {
            while !stopped.load(Ordering::Relaxed) && bounds.has_time_left(started) {
                let nth = next.fetch_add(1, Ordering::Relaxed);
                if nth >= count {
                    break;
                }
                if !run_seed(from + nth) {
                    stopped.store(true, Ordering::Relaxed);
                }
                done.fetch_add(1, Ordering::Relaxed);
            }
        };
        thread::scope(|scope| {
            for _ in 0..processor_count() {
                scope.spawn(work);
            }
        });
        let done = done.into_inner();
        (done, stopped.into_inner() || bounds.check_minimum(done, "seeds"))
    }
}

/// Returns the number of available processors.
pub fn processor_count() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Parses `90s`, `5m` or `1h`, from one second to one day.
fn parse_duration(text: &str) -> Result<Duration, String> {
    let (number, unit) = text.split_at(text.trim_end_matches(char::is_alphabetic).len());
    let factor = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3_600,
        _ => 0,
    };
    match number.parse::<u64>().ok().and_then(|number| number.checked_mul(factor)) {
        Some(seconds @ 1..=86_400) => Ok(Duration::from_secs(seconds)),
        _ => Err(String::from("expected a duration such as 90s, 5m or 1h, from 1s to 24h")),
    }
}

#[cfg(test)]
mod tests {
    use super::{Limits, SeedBudget, parse_duration};
    use std::collections::BTreeSet;
    use std::sync::Mutex;
    use std::time::Duration;

    #[test]
    fn duration_needs_a_number_and_a_unit() {
        let seconds = |text| parse_duration(text).ok().map(|time| time.as_secs());
        let read = ["90s", "5m", "1h", "24h"].map(seconds);
        assert_eq!(read, [Some(90), Some(300), Some(3_600), Some(86_400)]);
        for wrong in ["", "5", "s", "0s", "-1s", "25h", "1d", "1 s", "99999999999999999999s"] {
            assert!(parse_duration(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn each_seed_runs_once_until_stopped() {
        let seen = Mutex::new(BTreeSet::new());
        let note = |seed| seen.lock().unwrap().insert(seed);
        let some = SeedBudget { seeds: 50, bounds: Limits::default() };
        assert_eq!(some.run_each(7, note), (50, true));
        assert_eq!(*seen.lock().unwrap(), (7..57).collect());
        let (done, enough) = some.run_each(7, |seed| seed != 7);
        assert!(done < 50 && enough, "{done}");
    }

    #[test]
    fn too_few_seeds_within_the_time_limit_fail() {
        let within = |least| {
            let bounds = Limits { lasting: Some(Duration::from_millis(500)), least };
            SeedBudget { seeds: 1, bounds }.run_each(0, |_| true)
        };
        let (done, enough) = within(2);
        let (_, impossible) = within(u64::MAX);
        assert!(done > 1 && enough && !impossible, "{done}");
    }
}
