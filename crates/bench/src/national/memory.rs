//! Rejects a realistic country that cannot fit in this machine's memory, before it is generated.

use crate::arguments::NationalArgs;
use i18n::{process, t};
use std::io;

/// A low estimate of a node's memory per person, with details and consents.
const BYTES_PER_PERSON: u64 = 200;

/// The same with `--all-traffic`.
const BYTES_PER_PERSON_WITH_ALL_TRAFFIC: u64 = 400;

/// Checks the size against the memory that Linux reports. Elsewhere, every size passes.
pub fn check_fits(args: &NationalArgs) -> io::Result<()> {
    let meminfo = std::fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let nodes = if args.replicate { 3 } else { 1 };
    let bytes =
        if args.country.all_traffic { BYTES_PER_PERSON_WITH_ALL_TRAFFIC } else { BYTES_PER_PERSON };

    match people_max(&meminfo, nodes * bytes) {
        Some(limit) if u64::from(args.country.people) > limit => {
            let language = process::current();
            Err(io::Error::other(t!(language, "cli-bench-too-many-people", limit = limit)))
        }
        _ => Ok(()),
    }
}

fn people_max(meminfo: &str, bytes_per_person: u64) -> Option<u64> {
    let total = meminfo.lines().find_map(|line| line.strip_prefix("MemTotal:"))?;
    let kibibytes: u64 = total.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1_024 / bytes_per_person)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limit_follows_the_total_memory_if_it_is_known() {
        assert_eq!(people_max("MemTotal:   1000 kB\nMemFree:  10 kB\n", 512), Some(2_000));
        assert_eq!(people_max("", 512), None);
    }
}
