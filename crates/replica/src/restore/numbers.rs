//! Chooses the first revision and ID numbers of a restored cluster.
//!
//! A backup does not record which numbers were issued after it was taken, either by the lost
//! cluster or by earlier restores of this or another backup. So the first number is derived from
//! the clock, counting one number per microsecond, which is several times faster than any cluster
//! accepts commands. A later restore therefore starts above every number issued before it. Each
//! incarnation adds a margin for clock error.

use crate::limits::{RESTORE_ID_EPOCH_SECONDS, RESTORED_CLOCK_MARGIN_SECONDS};
use ledger::Ledger;
use ledger::limits::AGENDA_ID_RESTORE_GAP;
use ledger::model::Moment;

/// The number of consecutive incarnations that get separate ranges of agenda IDs when restored from
/// the same backup. After that the ranges repeat, so that a large jump in the incarnation number
/// cannot exhaust the 32-bit IDs.
const AGENDA_ID_RANGES: u64 = 16;

/// Starts the new incarnation of a ledger, whose revisions and IDs continue from `first`.
pub(super) fn begin_incarnation(ledger: &mut Ledger, incarnation: u64, first: u64, now: Moment) {
    let agendas = agenda_ids_to_skip(incarnation.saturating_sub(ledger.incarnation()), now);
    ledger.begin_incarnation(incarnation, first, now);
    ledger.skip_agenda_ids(agendas);
}

/// Returns the first revision that the restored cluster issues. The IDs of its bookings, referrals
/// and consents start at the same number.
pub(super) fn first_number(ledger: &Ledger, incarnation: u64, now: Moment) -> u64 {
    let numbers_since = |start: Moment, incarnations: u64| {
        // Operators may choose any incarnation number, so cap it to keep the result below 2^53,
        // where JavaScript numbers are exact.
        let margin = incarnations.min(u16::MAX.into()) * RESTORED_CLOCK_MARGIN_SECONDS;
        now.max(start).plus_seconds(margin).micros() - start.micros()
    };
    let by_clock = numbers_since(Moment::from_seconds(RESTORE_ID_EPOCH_SECONDS), incarnation);
    // `by_backup` counts from the backup's timestamp, and is added to the backup's highest ID. That
    // sum exceeds `by_clock` only if a clock was far off, now or during an earlier restore.
    let by_backup =
        numbers_since(ledger.moment(), incarnation.saturating_sub(ledger.incarnation()));
    by_clock.max(ledger.highest_id().saturating_add(by_backup))
}

/// Returns how many agenda IDs to skip, beyond those that the lost cluster may have used. Agenda
/// IDs have too few bits to be derived from the clock, so each incarnation after the backup's gets
/// its own range. The clock picks an offset in the first half of that range, which separates two
/// restores that use the same incarnation number.
fn agenda_ids_to_skip(incarnations: u64, now: Moment) -> u32 {
    let range = u64::from(AGENDA_ID_RESTORE_GAP);
    let earlier = incarnations.saturating_sub(1) % AGENDA_ID_RANGES;
    let skipped = earlier * range + now.micros() / 1_000 % (range / 2);
    u32::try_from(skipped).expect("16 ranges fit in 32 bits")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::SyntheticCountry;
    use proptest::prelude::*;

    /// Restores a copy of a ledger, and returns the first revision and the first agenda ID that it
    /// will issue.
    fn restore(backup: &Ledger, incarnation: u64, now: Moment) -> (u64, u32) {
        let mut ledger = backup.clone();
        let first = first_number(&ledger, incarnation, now);
        begin_incarnation(&mut ledger, incarnation, first, now);
        assert_eq!(ledger.digest(), ledger.recomputed_digest());
        (first, ledger.meta().next_agenda)
    }

    /// Returns two backups of one cluster, a day apart.
    fn backups() -> [Ledger; 2] {
        let mut country = SyntheticCountry::new(1);
        let older = country.ledger.clone();
        country.seconds += 86_400;
        country.book(3);
        [older, country.ledger]
    }

    proptest! {
        #[test]
        fn later_restore_issues_higher_ids_than_an_earlier_one(
            sources in [0..2_usize, 0..2_usize],
            wait_seconds in 0..1_000_000_u64,
            apart_micros in prop_oneof![1..1_000_000_u64, 1..1_000_000_000_000_u64],
            raised in 0..3_u64,
        ) {
            let backups = backups();
            let first = backups[1].moment().plus_seconds(wait_seconds);
            let second = Moment::from_micros(first.micros() + apart_micros);
            let (earlier, _) = restore(&backups[sources[0]], 2, first);
            let (later, _) = restore(&backups[sources[1]], 2 + raised, second);
            prop_assert!(later >= earlier + apart_micros);
        }
    }

    #[test]
    fn next_incarnation_tolerates_a_clock_that_is_behind() {
        let [backup, _] = backups();
        let behind = backup.moment().plus_seconds(1_000);
        let (earlier, _) = restore(&backup, 2, behind.plus_seconds(300));
        assert!(restore(&backup, 3, behind).0 >= earlier + 300_000_000);
    }

    #[test]
    fn second_restore_keeps_ids_increasing_regardless_of_clock() {
        let [mut ledger, _] = backups();
        let future = ledger.moment().plus_seconds(100 * 365 * 86_400);
        let first = first_number(&ledger, 2, future);
        begin_incarnation(&mut ledger, 2, first, future);
        assert!(first < 1 << 53, "exact in JavaScript");
        assert!(restore(&ledger, 3, Moment::ZERO).0 > first);
        assert!(restore(&ledger, u64::MAX, Moment::ZERO).0 < 1 << 53);
    }

    #[test]
    fn repeated_restores_use_different_agenda_numbers() {
        let [backup, _] = backups();
        let at = |incarnation, seconds| {
            restore(&backup, incarnation, backup.moment().plus_seconds(seconds)).1
        };
        assert!(at(2, 0) >= AGENDA_ID_RESTORE_GAP);
        for seconds in [0, 1, 5_000, 8_000, 86_400] {
            assert!(at(3, seconds) - at(2, 0) > AGENDA_ID_RESTORE_GAP / 2);
        }
        assert!(at(2, 10).abs_diff(at(2, 0)) >= 10_000);
        assert!(at(20_270_101, 0) < u32::MAX / 8);
    }
}
