//! Converts a row of a hospital's own bed census to cupo's bed counts.
//!
//! cupo classifies each bed in two ways: by physical state and by usability. A census has a single
//! list of columns, and its number of free beds may or may not include the blocked beds. The
//! census's total number of beds shows whether it does. Without a total, the interpretation with
//! fewer available beds is used.

use i18n::{Texts, t};

/// The bed counts in one row of a hospital's census.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Census {
    /// The counts from the standard columns, which are those that cupo prints in its own ward list.
    pub numbers: RawCounts,
    /// The number of out-of-service beds. The census may also count them as free.
    pub out_of_service: u32,
    /// The ward's total number of beds, if the census gives it.
    pub total: Option<u32>,
}

impl Census {
    /// Returns the counts to report, and a warning if they required an assumption or contradict the
    /// total.
    pub fn reconcile(self) -> (RawCounts, Option<Texts<String>>) {
        let [Some(vacant), Some(occupied), ..] = self.numbers else { return (self.numbers, None) };
        let sum = |numbers: &[Option<u32>]| {
            numbers.iter().flatten().fold(0, |sum: u32, n| sum.saturating_add(*n))
        };
        let [_, _, dirty, cleaning, out_of_order, open, blocked, surge, closed, available] =
            self.numbers;
        let out_of_service = Some(self.out_of_service);
        let unready = sum(&[dirty, cleaning, out_of_order, out_of_service]);
        let unusable = sum(&[blocked, surge, closed]);
        let excluded = unready.saturating_add(unusable);
        // The number of beds that the total includes but that are neither vacant nor occupied.
        let others =
            self.total.map(|total| i64::from(total) - i64::from(vacant) - i64::from(occupied));
        let outside = others.map(|others| u32::try_from(others).unwrap_or(0));
        let (free, usable) = match (available, outside) {
            (Some(_), None) => (vacant, vacant),
            (Some(_), Some(outside)) => (
                vacant.saturating_sub(unready.saturating_sub(outside).min(self.out_of_service)),
                vacant,
            ),
            (None, _) => {
                let assumed = self.out_of_service.saturating_add(unusable);
                let inside = outside.map_or(assumed, |outside| excluded.saturating_sub(outside));
                let usable = vacant.saturating_sub(inside);
                (usable.saturating_add(unusable), usable)
            }
        };
        let contradicts_total = others.is_some_and(|others| {
            let inside = i64::from(excluded) - others;
            let too_many = |available| i64::from(available) > (i64::from(vacant) - inside).max(0);
            others < 0 || inside < 0 || available.is_some_and(too_many)
        });
        let warning = if contradicts_total {
            Some(t!("input-counts-do-not-add-up").into())
        } else {
            (usable < vacant)
                .then(|| fewer_usable_beds_warning(vacant, usable, self.total.is_some()))
        };
        let out_of_order = Some(sum(&[out_of_order, out_of_service]));
        let free = Some(free);
        let available = available.or(Some(usable));
        let numbers = [
            free,
            Some(occupied),
            dirty,
            cleaning,
            out_of_order,
            open,
            blocked,
            surge,
            closed,
            available,
        ];
        (numbers, warning)
    }
}

fn fewer_usable_beds_warning(vacant: u32, usable: u32, has_total: bool) -> Texts<String> {
    let texts = if has_total {
        t!("input-total-shows-others")
    } else {
        t!("input-unusable-beds-subtracted")
    };
    t!("input-free-beds-offered", usable, vacant, detail = texts)
}

/// A ward's counts, each optional: free, occupied, dirty, cleaning and out-of-order beds; open,
/// blocked, surge and closed beds; and available beds.
pub type RawCounts = [Option<u32>; 10];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::counts::build_ward_count;
    use proptest::prelude::*;

    proptest! {
        /// A hospital may count blocked or out-of-service beds as free. Either way, only beds that
        /// can take a patient become available. If the census has a total, every such bed becomes
        /// available.
        #[test]
        fn unusable_beds_never_become_available(
            [usable, occupied, blocked, out_of_service] in [0..40_u32, 0..40, 0..9, 0..9],
            [includes_blocked, includes_out_of_service, has_total] in any::<[bool; 3]>(),
        ) {
            let vacant = usable
                + u32::from(includes_blocked) * blocked
                + u32::from(includes_out_of_service) * out_of_service;
            let total = usable + occupied + blocked + out_of_service;
            let mut numbers = RawCounts::default();
            numbers[0] = Some(vacant);
            numbers[1] = Some(occupied);
            numbers[6] = Some(blocked);
            let census = Census { numbers, out_of_service, total: has_total.then_some(total) };
            let ward =
                build_ward_count(String::new(), census.reconcile().0).expect("consistent counts");
            let available = ward.available.expect("availability is always computed");
            prop_assert!(available <= usable);
            if has_total {
                let beds = ward.beds.expect("the row has counts");
                prop_assert_eq!(available, usable);
                prop_assert_eq!(beds.free + beds.occupied + beds.out_of_order, total);
            }
        }
    }

    #[test]
    fn ward_closes_without_further_numbers() {
        let close = |free, occupied| {
            let mut numbers = [None; 10];
            numbers[0] = Some(free);
            numbers[1] = Some(occupied);
            numbers[8] = Some(10);
            build_ward_count(String::new(), numbers)
        };
        for (free, occupied) in [(0, 0), (10, 0), (7, 3)] {
            let count = close(free, occupied).unwrap();
            let (beds, available) =
                api::convert::capacity::parse_ward_count(&count).unwrap().unwrap();
            assert_eq!((beds.physical_total(), beds.open, available), (10, 0, 0));
        }
        assert!(close(0, 3).unwrap_err().en.contains("count each empty one as free"));
    }
}
