//! A property test: counts from all sources leave a ward in the same state in any order of arrival.

use crate::model::{BedCount, Moment};
use crate::tests::check;
use crate::tests::script::{START_SECONDS, Script};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use proptest::prelude::*;

const WARD: &str = "OCIMB000011/icu";

/// The second at which the counts arrive.
const NOW: u64 = 2_000;

#[derive(Clone, Copy, Debug)]
struct Count {
    /// Whether it is a numbered report rather than a manual count.
    is_numbered: bool,
    second: u64,
    free: u32,
    available: u32,
}

/// What a ward offers, and why.
#[derive(Debug, PartialEq, Eq)]
struct Offer {
    beds: BedCount,
    reported_available: u32,
    accounted_through: u64,
    available: u32,
    overcommitted: u32,
    counted: Moment,
    heard: Moment,
}

fn count() -> impl Strategy<Value = Count> {
    // Few times, so that ties are common. They span more than twice the tolerated clock skew, and
    // the last two are from a fast clock.
    let second = prop::sample::select(&[1_200, 1_450, 1_700, 1_990, 1_991, 2_100, 2_300][..]);
    (any::<bool>(), second, 0..=4_u32, 0..=1_u32).prop_map(
        |(is_numbered, second, free, unusable)| Count {
            is_numbered,
            second,
            free,
            available: free.saturating_sub(unusable),
        },
    )
}

/// Returns the counts as commands. The ward's system numbers its reports in the order in which it
/// counts, and its later ones include the ward's booking.
fn commands(mut counts: Vec<Count>) -> Vec<String> {
    counts.sort_by_key(|count| count.second);
    let command = |(sequence, count): (u64, Count)| {
        let Count { is_numbered, second, free, available } = count;
        let numbers = format!("total=4 free={free} available={available} counted={second}");
        if is_numbered {
            let through = u64::from(second > 1_500);
            format!("{NOW} f1 report {WARD} #{sequence} through={through} {numbers}")
        } else {
            format!("{NOW} f1 count {WARD} {numbers}")
        }
    };
    (2..).zip(counts).map(command).collect()
}

fn offer_after<'a>(start: &Script, commands: impl IntoIterator<Item = &'a String>) -> Offer {
    let mut script = Script { ledger: start.ledger.clone(), events: Vec::new() };
    for command in commands {
        script.line(command);
    }

    let ward = script.ledger.service(script.service(WARD)).unwrap().ward.as_ref().unwrap();
    let report = ward.current_report().unwrap();
    Offer {
        beds: report.beds,
        reported_available: report.available,
        accounted_through: report.accounted_through,
        available: ward.available(),
        overcommitted: ward.overcommitted_beds(),
        counted: ward.last_counted(),
        heard: ward.last_heard,
    }
}

proptest! {
    #[test]
    fn counts_give_the_same_ward_in_any_order(
        (counts, arrivals) in prop::collection::vec(count(), 1..7).prop_flat_map(|counts| {
            // Each command arrives twice.
            let twice = [commands(counts.clone()), commands(counts.clone())].concat();
            (Just(counts), Just(twice).prop_shuffle())
        })
    ) {
        let start = check("0 o1 level 12 => ok\n1 d1 book OCIMB000011/icu => granted 0 at 0");

        let offer = offer_after(&start, &arrivals);
        prop_assert_eq!(&offer, &offer_after(&start, &commands(counts.clone())));

        let latest = counts.iter().map(|count| count.second).max().unwrap();
        let mut newest = counts.iter().filter(|count| count.second == latest);
        prop_assert!(newest.any(|count| count.available == offer.reported_available));
        prop_assert_eq!(offer.counted, Moment::from_seconds(START_SECONDS + latest.min(NOW)));
    }
}
