//! Checks the recommendation over random regions, occupancies and patients. The judge scans every
//! ward, and shares no rule with the router or the table of wards.

mod examples;
mod judge;
mod region;

use crate::ranking::tests::oracle::exhaustive_scan;
use crate::{ServiceIndex, find_passed_over, plan_initial_offers};
use judge::Verdict;
use ledger::Operation;
use ledger::model::{Author, ReferralId, Role, Triage};
use ledger::operations::{InitialOffering, RequestReferral};
use proptest::prelude::*;
use proptest::sample::Index;
use region::{CAPABILITIES, Case, Region, WardId, any_case, any_emergency, any_region};

fn verdict(region: &Region, case: &Case, ward: Option<WardId>) -> Option<Verdict> {
    ward.map(|ward| Verdict::of(region, case, ward))
}

/// Checks that a change which can only help did not make the recommendation worse.
fn check_no_worse(before: (&Region, &Case), after: (&Region, &Case)) -> Result<(), TestCaseError> {
    let (region, case) = after;
    let earlier = verdict(region, case, before.0.recommend(before.1));
    let later = verdict(region, case, region.recommend(case));

    if let Some(earlier) = earlier {
        let is_no_worse = later.is_some_and(|later| !earlier.is_clearly_better_than(&later));
        prop_assert!(is_no_worse, "{earlier:?} became {later:?}");
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    #[test]
    fn no_offered_ward_is_unsuitable(region in any_region(), case in any_case()) {
        for candidate in region.build().rank(&case.query()).candidates {
            let verdict = Verdict::of(&region, &case, region.ward_id(candidate.service));
            prop_assert!(verdict.is_safe, "{verdict:?}");
        }
    }

    #[test]
    fn no_other_ward_is_clearly_better(region in any_region(), case in any_emergency()) {
        let chosen = verdict(&region, &case, region.recommend(&case));

        for other in region.ward_ids().map(|ward| Verdict::of(&region, &case, ward)) {
            match chosen {
                Some(chosen) => {
                    prop_assert!(!other.is_clearly_better_than(&chosen), "{other:?} {chosen:?}");
                }
                None => prop_assert!(!other.can_stabilise, "{other:?}"),
            }
        }
    }

    #[test]
    fn search_that_stops_early_misses_no_ward(region in any_region(), case in any_case()) {
        let world = region.build();
        let index = ServiceIndex::build(&world.ledger);
        let query = case.query();

        prop_assert_eq!(world.rank(&query).candidates, exhaustive_scan(&world, &index, &query));
    }

    #[test]
    fn referral_books_the_recommended_ward(region in any_region(), case in any_emergency()) {
        let mut world = region.build();
        let request = RequestReferral {
            origin: None,
            person: None,
            need: case.query().need,
            triage: Some(case.triage),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };

        let index = ServiceIndex::build(&world.ledger);
        let author = Author { principal: 1, role: Role::Operator };
        let initial_offering =
            plan_initial_offers(&index, &world.ledger, &request, author, world.now);
        world.apply_ok(Operation::RequestReferral(RequestReferral { initial_offering, ..request }));

        let referral = world.ledger.referral(ReferralId(0)).unwrap();
        let booked = world.ledger.destination(referral).map(|ward| region.ward_id(ward));
        prop_assert_eq!(booked, region.recommend(&case));
        prop_assert_eq!(world.ledger.referral_alert(ReferralId(0)), None);
    }

    #[test]
    fn nearer_emergency_ward_has_a_reason(region in any_region(), case in any_emergency()) {
        let world = region.build();
        let index = ServiceIndex::build(&world.ledger);
        let query = case.query();
        let ranking = world.rank(&query);
        let Some(best) = ranking.candidates.first() else { return Ok(()) };

        let passed = find_passed_over(&index, &world.ledger, &query, &ranking, world.now);

        let passed: Vec<_> = passed.iter().map(|it| region.ward_id(it.service).hospital).collect();
        let chosen = Verdict::of(&region, &case, region.ward_id(best.service));
        for ward in region.ward_ids() {
            let other = Verdict::of(&region, &case, ward);
            if other.can_stabilise && other.kilometres < chosen.kilometres {
                prop_assert!(passed.contains(&ward.hospital), "{other:?} {chosen:?}");
            }
        }
    }

    #[test]
    fn freeing_a_bed_never_hurts(region in any_region(), case in any_emergency(), at: Index) {
        let freed = *at.get(&region.ward_ids().collect::<Vec<_>>());
        let mut better = region.clone();
        better.ward_mut(freed).free += 1;

        check_no_worse((&region, &case), (&better, &case))?;
        prop_assert!([region.recommend(&case), Some(freed)].contains(&better.recommend(&case)));
    }

    #[test]
    fn adding_a_capability_never_hurts(
        region in any_region(),
        case in any_emergency(),
        hospital: Index,
        capability in 0..CAPABILITIES.len(),
    ) {
        let mut better = region.clone();
        hospital.get_mut(&mut better.hospitals).capabilities[capability] = true;

        check_no_worse((&region, &case), (&better, &case))?;
    }

    #[test]
    fn raising_the_urgency_never_hurts(region in any_region(), case in any_case()) {
        for triage in [Triage::Orange, Triage::Red].into_iter().filter(|it| *it < case.triage) {
            check_no_worse((&region, &case), (&region, &Case { triage, ..case }))?;
        }
    }

    #[test]
    fn filling_another_ward_changes_nothing(region in any_region(), case in any_case(), at: Index) {
        let filled = *at.get(&region.ward_ids().collect::<Vec<_>>());
        let mut fuller = region.clone();
        fuller.ward_mut(filled).free = 0;

        let chosen = region.recommend(&case);
        if chosen != Some(filled) {
            prop_assert_eq!(fuller.recommend(&case), chosen);
        }
    }
}
