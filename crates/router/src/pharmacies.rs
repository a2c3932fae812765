//! Finds the nearest pharmacies that have a medicine.

use crate::geo::service_index::ServiceIndex;
use crate::geo::sphere::{distance_metres, min_metres_to_box, point};
use crate::ranking::nearest::order_by_travel_time;
use ledger::model::{
    Action, BasisKind, FacilityId, MedicineId, Moment, PersonId, Position, Purpose,
};
use ledger::{Rejection, View};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// An upper bound of the latitude that one metre spans.
const MICRODEGREES_PER_METRE: u64 = 9;

/// A search for pharmacies.
#[derive(Clone, Copy, Debug)]
pub struct PharmacyQuery {
    /// The medicine.
    pub medicine: MedicineId,
    /// The patient, if the search is for one.
    pub person: Option<PersonId>,
    /// Where to search.
    pub near: Position,
    /// The greatest distance in a straight line.
    pub radius_metres: u32,
    /// The maximum number of pharmacies of the patient's own institutions, and also of the others.
    pub limit: usize,
}

/// A pharmacy that has the medicine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PharmacyCandidate {
    /// The pharmacy.
    pub pharmacy: FacilityId,
    /// Its distance in a straight line.
    pub distance_metres: u32,
    /// The packs that it can reserve.
    pub packs: u16,
    /// Why it may not supply the patient now.
    pub denial: Option<Rejection>,
}

/// Returns the pharmacies of the patient's own institutions by travel time, then the others by
/// travel time.
#[must_use]
pub fn find_pharmacies(
    index: &ServiceIndex,
    view: &View,
    query: &PharmacyQuery,
    now: Moment,
) -> Vec<PharmacyCandidate> {
    let covering =
        query.person.and_then(|id| view.covering_institutions(id, now).ok()).unwrap_or_default();
    // Before this date a consent would not help, so staff should not be sent to ask for one.
    let rules = view.policy().into_iter().flat_map(|(_, policy)| &policy.rules);
    let consent_counts_from = rules
        .filter(|it| {
            it.basis == BasisKind::Consent && it.covers(Action::Book, Purpose::Prescription)
        })
        .map(|rule| rule.from)
        .min();
    let mut own = Vec::new();
    let mut others = Vec::new();
    let stocked = stocked_nearest_first(view, query);
    for (pharmacy, distance_metres) in order_by_travel_time(index, view, query.near, now, stocked) {
        if others.len() == query.limit && (own.len() == query.limit || covering.is_empty()) {
            break;
        }
        let institution = view.facility(pharmacy).map(|facility| facility.profile.institution);
        let is_own = covering.iter().any(|(code, _)| Some(*code) == institution);
        let class = if is_own { &mut own } else { &mut others };
        if class.len() < query.limit
            && let packs @ 1.. = view.available_packs(pharmacy, query.medicine, now)
        {
            let check = |person| view.prescription_basis(person, pharmacy, Action::Book, now).err();
            let denial = query.person.and_then(check).map(|denial| match consent_counts_from {
                Some(from) if from > now => Rejection::NotYetLawful { from },
                _ => denial,
            });
            class.push(PharmacyCandidate { pharmacy, distance_metres, packs, denial });
        }
    }
    own.extend(others);
    own
}

/// Iterates over the pharmacies within the radius that have the medicine, with their distances,
/// nearest first. Each waits in a heap under a cheap lower bound. Only when its turn comes is its
/// stock read, which misses the CPU cache, and is it queued again under its exact distance.
fn stocked_nearest_first(
    view: &View,
    query: &PharmacyQuery,
) -> impl Iterator<Item = (FacilityId, u32)> {
    let PharmacyQuery { near, radius_metres, medicine, .. } = *query;
    let all = view.pharmacy_positions();
    let origin = point(near);
    let band = (u64::from(radius_metres) + 1) * MICRODEGREES_PER_METRE;
    let mut nearby: BinaryHeap<_> = (all.iter().enumerate())
        .filter(|(_, (_, at))| u64::from(at.latitude_e6.abs_diff(near.latitude_e6)) <= band)
        .map(|(index, (_, at))| (min_metres_to_box(near, &origin, [*at; 2]), false, index))
        .filter(|(metres, ..)| *metres <= radius_metres)
        .map(Reverse)
        .collect();
    std::iter::from_fn(move || {
        loop {
            let Reverse((metres, is_exact, index)) = nearby.pop()?;
            let (id, position) = all[index];
            if is_exact {
                return (metres <= radius_metres).then_some((id, metres));
            } else if view.pharmacy(id).is_some_and(|it| it.packs(medicine) > 0) {
                nearby.push(Reverse((distance_metres(near, position), true, index)));
            }
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geo::sea::Site;
    use crate::geo::travel_time::TravelEstimator;
    use ledger::model::{
        Author, Clave, FeatureLevel, Institution, InstitutionCode, Medicine, Role, Routing, Text,
    };
    use ledger::operations::{
        PutFacility, PutInstitution, PutMedicines, RaiseLevel, ReportStock, StockCountCutoff,
        StockRow,
    };
    use ledger::{Command, Ledger, Operation, Outcome};
    use synthetic::SeededRng;

    const NOW: Moment = Moment::from_micros(1_800_000_000_000_000);
    const MEDICINE: MedicineId = MedicineId(0);

    fn ledger_with(pharmacies: &[(Position, u16)]) -> Ledger {
        let mut ledger = Ledger::new(1);
        let mut apply = |operation| {
            let author = Some(Author { principal: 1, role: Role::Operator });
            let command = Command { author, ..Command::without_request_id(operation) };
            let applied = ledger.apply(NOW, &[command], &mut Vec::new());
            assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
        };
        apply(Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
        let code = InstitutionCode::parse("IMB").expect("a valid code");
        let institution = Institution::with_name(Text::new("Sample").expect("short"));
        apply(Operation::PutInstitution(PutInstitution { code, institution, expected: None }));
        let name = Text::new("Sample").expect("short");
        let medicines = vec![Medicine { clave: Clave(1), name, group: 4 }];
        apply(Operation::PutMedicines(PutMedicines { medicines }));
        for (number, &(position, packs)) in (0..).zip(pharmacies) {
            let mut facility = PutFacility::example(&format!("OCIMB{number:05}0"), Vec::new());
            facility.profile.position = position;
            apply(Operation::PutFacility(facility));
            apply(Operation::ReportStock(ReportStock {
                pharmacy: FacilityId(number),
                counted: StockCountCutoff::AtTime { time: NOW },
                rows: vec![StockRow { medicine: MEDICINE, packs }],
                complete: true,
            }));
        }
        ledger
    }

    #[test]
    fn search_matches_brute_force() {
        let mut rng = SeededRng::new(1, 1);
        let mut position = || Position {
            latitude_e6: 15_000_000 + rng.below(17_000_000) as i32,
            longitude_e6: -117_000_000 + rng.below(30_000_000) as i32,
        };
        let pharmacies: Vec<_> = (0..300).map(|number| (position(), number % 3)).collect();
        let view = ledger_with(&pharmacies);
        let index = ServiceIndex::default();
        let routing = Routing::standard();
        for round in 0..1_000 {
            let near = position();
            let stocked = (0..).map(FacilityId).zip(&pharmacies).filter(|(_, it)| it.1 > 0);
            let mut expected: Vec<_> =
                stocked.map(|(id, it)| (distance_metres(near, it.0), id)).collect();
            expected.sort_unstable();
            // One pharmacy is on the edge of the radius, or a metre beyond it.
            let radius_metres = expected[round % 31].0 - round as u32 % 2;
            let limit = 1 + round % 23;
            expected.retain(|(metres, _)| *metres <= radius_metres);
            let roads =
                TravelEstimator::new(&routing, index.travel_times_from(None), Some(near), NOW);
            expected.sort_by_key(|&(metres, id)| {
                let profile = &view.facility(id).expect("a pharmacy").profile;
                roads.trip(metres, Site::new(profile.position), profile.municipality).seconds
            });
            expected.truncate(limit);
            let query =
                PharmacyQuery { medicine: MEDICINE, person: None, near, radius_metres, limit };
            let found: Vec<_> = find_pharmacies(&index, &view, &query, NOW)
                .iter()
                .map(|it| (it.distance_metres, it.pharmacy))
                .collect();
            assert_eq!(found, expected, "{query:?}");
        }
    }
}
