//! Finds the nearest pharmacies that have a medicine.

use crate::geo::sphere::distance_metres;
use ledger::model::{
    Action, BasisKind, FacilityId, MedicineId, Moment, PersonId, Position, Purpose,
};
use ledger::{Rejection, View};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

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

/// Returns the pharmacies of the patient's own institutions by distance, then the others by
/// distance.
#[must_use]
pub fn find_pharmacies(view: &View, query: &PharmacyQuery, now: Moment) -> Vec<PharmacyCandidate> {
    let covering = query.person.and_then(|id| view.covering_institutions(id, now).ok());
    let covering = covering.unwrap_or_default();
    // Before this date a consent would not help, so staff should not be sent to ask for one.
    let rules = view.policy().into_iter().flat_map(|(_, policy)| &policy.rules);
    let consent_counts_from = rules
        .filter(|it| {
            it.basis == BasisKind::Consent && it.covers(Action::Book, Purpose::Prescription)
        })
        .map(|rule| rule.from)
        .min();
    let (mut own, mut others) = (Vec::new(), Vec::new());
    for (pharmacy, position) in stocked_nearest_first(view, query) {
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
            let distance_metres = distance_metres(query.near, position);
            class.push(PharmacyCandidate { pharmacy, distance_metres, packs, denial });
        }
    }
    for class in [&mut own, &mut others] {
        class.sort_unstable_by_key(|it| (it.distance_metres, it.pharmacy));
    }
    own.extend(others);
    own
}

/// Iterates over the pharmacies within the radius that have the medicine, by approximate distance.
/// It reads a pharmacy's stock only when its turn comes, because each read misses the CPU cache.
fn stocked_nearest_first(
    view: &View,
    query: &PharmacyQuery,
) -> impl Iterator<Item = (FacilityId, Position)> {
    let (all, limit) = (view.pharmacy_positions(), u64::from(query.radius_metres).pow(2));
    let distances = all.iter().map(|(_, at)| query.near.squared_metres_to(*at)).zip(0..);
    let mut nearby: BinaryHeap<_> = distances.filter(|(it, _)| *it <= limit).map(Reverse).collect();
    std::iter::from_fn(move || nearby.pop().map(|Reverse((_, index))| all[index]))
        .filter(|(id, _)| view.pharmacy(*id).is_some_and(|it| it.packs(query.medicine) > 0))
}
