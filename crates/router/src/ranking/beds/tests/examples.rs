//! Patients for whom the nearest free bed is the wrong answer.

use super::region::{CAPABILITIES, Case, Hospital, Region, Ward, WardId};
use crate::{Exclusion, Query, ServiceIndex, compare_own_ward, find_passed_over};
use ledger::model::{
    AgeClass, AgeGroup, BedArea, Capability, CapabilitySet, FacilityId, NeedKind, Pathway,
    PatientTraits, Triage, WardFit,
};

const SURGERY: [Capability; 2] = [Capability::CT, Capability::TRAUMA_SURGERY];

const ADULT: Case = Case {
    age: AgeClass::Adult,
    is_pregnant: false,
    care: BedArea::Emergency,
    ventilator: false,
    pathway: None,
    triage: Triage::Red,
};

/// Returns a hospital with only an emergency ward.
fn hospital(kilometres: i32, free: u32, has: &[Capability]) -> Hospital {
    let ward = Ward { area: BedArea::Emergency, age: AgeGroup::Any, ventilator: false, free };
    Hospital {
        kilometres,
        capabilities: CAPABILITIES.map(|it| has.contains(&it)),
        wards: vec![ward],
    }
}

fn with_neurosurgery(case: Case) -> Query {
    let need = case.query().need;
    let preferred = CapabilitySet::default().with(Capability::NEUROSURGERY).unwrap();
    Query { need: need.with_traits(PatientTraits { preferred, ..need.traits() }), ..case.query() }
}

fn chosen(hospitals: &[Hospital], case: Case) -> Option<usize> {
    Region { hospitals: hospitals.to_vec() }.recommend(&case).map(|ward| ward.hospital)
}

#[test]
fn less_urgent_patient_spares_the_last_bed_of_a_hospital_that_treats() {
    let orange = Case { triage: Triage::Orange, ..ADULT };
    for (free, case, expected) in [(1, orange, 1), (2, orange, 0), (1, ADULT, 0)] {
        let hospitals = [hospital(10, free, &[Capability::CATHETERISATION]), hospital(25, 3, &[])];

        assert_eq!(chosen(&hospitals, case), Some(expected), "{free} {case:?}");
    }
}

#[test]
fn late_caesarean_is_worth_a_few_minutes_more_than_a_transfusion() {
    let case = Case { is_pregnant: true, pathway: Some(Pathway::Obstetric), ..ADULT };
    let both = [Capability::CAESAREAN, Capability::BLOOD];

    assert_eq!(chosen(&[hospital(130, 3, &both[1..]), hospital(135, 3, &both)], case), Some(1));
}

#[test]
fn transfer_is_pointless_only_from_a_hospital_that_has_everything() {
    let complete = [SURGERY[0], SURGERY[1], Capability::NEUROSURGERY];
    for (own, is_pointless) in [(&SURGERY[..], false), (&complete, true)] {
        let region = Region { hospitals: vec![hospital(0, 3, own), hospital(20, 3, &complete)] };
        let case = Case { age: AgeClass::Child, pathway: Some(Pathway::Trauma), ..ADULT };
        let query = Query { origin: Some(FacilityId(0)), ..with_neurosurgery(case) };

        let world = region.build();
        let ranking = world.rank(&query);
        let index = ServiceIndex::build(&world.ledger);
        let own = compare_own_ward(&index, &world.ledger, &query, world.now, &ranking).unwrap();

        assert_eq!(ranking.candidates[0].facility, FacilityId(1));
        assert_eq!(own.is_best, is_pointless);
    }
}

#[test]
fn haemorrhagic_stroke_passes_thrombolysis_for_neurosurgery() {
    let stroke = Case { pathway: Some(Pathway::Stroke), ..ADULT };
    let hospitals = vec![
        hospital(10, 3, &[Capability::CT, Capability::THROMBOLYSIS]),
        hospital(60, 3, &[Capability::CT, Capability::NEUROSURGERY]),
    ];
    assert_eq!(chosen(&hospitals, stroke), Some(0));

    let best = Region { hospitals }.build().rank(&with_neurosurgery(stroke)).candidates[0];

    assert_eq!(best.facility, FacilityId(1));
    assert!(!best.assessment.treatment.unwrap().capabilities.contains(Capability::THROMBOLYSIS));
}

#[test]
fn ventilated_patient_gets_a_ventilator_where_no_ward_can_also_isolate() {
    let unit = Ward { area: BedArea::Intensive, age: AgeGroup::Adult, ventilator: true, free: 1 };
    let mut region = Region { hospitals: vec![hospital(10, 3, &[]), hospital(30, 3, &[])] };
    region.hospitals[1].wards.push(unit);
    let mut query = Case { care: BedArea::Intensive, ventilator: true, ..ADULT }.query();
    let NeedKind::Bed { isolation, .. } = &mut query.need.kind else { unreachable!() };
    *isolation = true;

    let best = region.build().rank(&query).candidates[0];

    assert_eq!(region.ward_id(best.service), WardId { hospital: 1, ward: 1 });
    assert_eq!(best.assessment.fit(), WardFit::Stabilising);
}

#[test]
fn nearer_hospital_with_only_an_intensive_bed_free_is_passed_over_as_full() {
    let unit = Ward { area: BedArea::Intensive, age: AgeGroup::Adult, ventilator: true, free: 1 };
    let mut region = Region { hospitals: vec![hospital(28, 1, &[]), hospital(12, 0, &[])] };
    for hospital in &mut region.hospitals {
        hospital.wards[0].age = AgeGroup::Paediatric;
    }
    region.hospitals[1].wards.push(unit);
    let world = region.build();
    let index = ServiceIndex::build(&world.ledger);
    let ranking = world.rank(&ADULT.query());

    let passed = find_passed_over(&index, &world.ledger, &ADULT.query(), &ranking, world.now);

    let reasons: Vec<_> = passed.iter().map(|it| (it.facility, it.reason)).collect();
    assert_eq!(reasons, [(FacilityId(1), Exclusion::Full)]);
}
