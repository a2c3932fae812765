//! Random hospitals along one road, and random patients at its start.

use crate::Query;
use crate::ranking::tests::world::{MICRODEGREES_PER_KM, World, need};
use ledger::Operation;
use ledger::model::AgeGroup::{Adult, Any, Paediatric};
use ledger::model::BedArea::{
    Burns, Emergency, General, Intensive, Intermediate, Labour, NeonatalIntensive, Newborn,
};
use ledger::model::{
    AgeClass, AgeGroup, BedArea, BedType, Capability, CapabilitySet, DeclaredCapability,
    FacilityCapabilities, NeedKind, Pathway, PathwayRule, PathwayTable, PatientTraits, Position,
    ServiceId, ServiceKind, Triage,
};
use ledger::operations::{ConfirmCapacity, PutFacility, PutPolicy, PutService};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::sync::Arc;

pub const CAPABILITIES: [Capability; 7] = [
    Capability::CATHETERISATION,
    Capability::THROMBOLYSIS,
    Capability::CT,
    Capability::TRAUMA_SURGERY,
    Capability::CAESAREAN,
    Capability::BLOOD,
    Capability::NEUROSURGERY,
];

/// Each pathway, the capabilities of its preferred treatment, and those of its fallback.
pub const PATHWAYS: [(Pathway, &[Capability], &[Capability]); 4] = [
    (Pathway::HeartAttack, &[Capability::CATHETERISATION], &[Capability::THROMBOLYSIS]),
    (Pathway::Stroke, &[Capability::THROMBOLYSIS, Capability::CT], &[Capability::CT]),
    (Pathway::Obstetric, &[Capability::CAESAREAN, Capability::BLOOD], &[Capability::BLOOD]),
    (Pathway::Trauma, &[Capability::CT, Capability::TRAUMA_SURGERY], &[]),
];

/// The area, the age group, and whether the ward has ventilators.
const WARD_TYPES: [(BedArea, AgeGroup, bool); 14] = [
    (Emergency, Any, false),
    (Emergency, Adult, false),
    (Emergency, Paediatric, false),
    (Intensive, Adult, true),
    (Intensive, Adult, false),
    (Intensive, Any, true),
    (Intensive, Paediatric, true),
    (Intermediate, Adult, false),
    (NeonatalIntensive, Paediatric, true),
    (Newborn, Any, false),
    (General, Adult, false),
    (General, Paediatric, false),
    (Labour, Adult, false),
    (Burns, Any, true),
];

#[derive(Clone, Copy, Debug)]
pub struct Ward {
    pub area: BedArea,
    pub age: AgeGroup,
    pub ventilator: bool,
    pub free: u32,
}

#[derive(Clone, Debug)]
pub struct Hospital {
    pub kilometres: i32,
    /// Whether it has each of [`CAPABILITIES`].
    pub capabilities: [bool; CAPABILITIES.len()],
    pub wards: Vec<Ward>,
}

#[derive(Clone, Debug)]
pub struct Region {
    pub hospitals: Vec<Hospital>,
}

/// The indexes of a hospital and one of its wards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WardId {
    pub hospital: usize,
    pub ward: usize,
}

/// A patient.
#[derive(Clone, Copy, Debug)]
pub struct Case {
    pub age: AgeClass,
    pub is_pregnant: bool,
    pub care: BedArea,
    pub ventilator: bool,
    pub pathway: Option<Pathway>,
    pub triage: Triage,
}

pub fn any_region() -> impl Strategy<Value = Region> {
    let types = subsequence(WARD_TYPES.to_vec(), 1..=8);
    let kilometres = prop_oneof![5..60, 60..500];
    let hospital =
        (kilometres, any::<[bool; 7]>(), types, any::<[u8; 8]>()).prop_map(
            |(kilometres, capabilities, types, free)| {
                let wards = types.into_iter().zip(free).map(|((area, age, ventilator), free)| {
                    Ward { area, age, ventilator, free: u32::from(free % 4) }
                });
                Hospital { kilometres, capabilities, wards: wards.collect() }
            },
        );

    proptest::collection::vec(hospital, 1..10).prop_map(|hospitals| Region { hospitals })
}

pub fn any_emergency() -> impl Strategy<Value = Case> {
    case_with(vec![Triage::Red, Triage::Orange])
}

pub fn any_case() -> impl Strategy<Value = Case> {
    case_with(vec![Triage::Red, Triage::Orange, Triage::Yellow])
}

fn case_with(levels: Vec<Triage>) -> impl Strategy<Value = Case> {
    let ages = vec![AgeClass::Newborn, AgeClass::Child, AgeClass::Adolescent, AgeClass::Adult];
    let areas = vec![Emergency, Emergency, Intensive, Intensive, Intermediate, General, Burns];
    let pathway = proptest::option::of(select(PATHWAYS.map(|(pathway, ..)| pathway).to_vec()));
    let parts = (select(ages), select(areas), pathway, select(levels), any::<[bool; 3]>());

    parts.prop_map(|(age, care, pathway, triage, [ventilator, is_pregnant, is_in_labour])| {
        let can_be_pregnant = matches!(age, AgeClass::Adolescent | AgeClass::Adult);
        let pathway = pathway.filter(|it| can_be_pregnant || *it != Pathway::Obstetric);
        let is_pregnant = can_be_pregnant && is_pregnant || pathway == Some(Pathway::Obstetric);
        let care = match (age, care) {
            (AgeClass::Newborn, Intensive) if is_in_labour => NeonatalIntensive,
            (_, General) if is_pregnant && is_in_labour => Labour,
            _ => care,
        };
        Case { age, is_pregnant, care, ventilator, pathway, triage }
    })
}

impl Case {
    pub fn query(&self) -> Query {
        let age = if self.care.admits_by_age() { self.age.group() } else { Any };
        let kind =
            NeedKind::Bed { area: self.care, age, isolation: false, ventilator: self.ventilator };
        let traits = PatientTraits {
            age: Some(self.age),
            is_pregnant: self.is_pregnant,
            ..PatientTraits::default()
        };

        let mut query = Query::new(need(kind).with_traits(traits), 5);
        query.need.pathway = self.pathway;
        query.requester.triage = Some(self.triage);
        query
    }
}

impl Region {
    pub fn ward_ids(&self) -> impl Iterator<Item = WardId> {
        let hospitals = self.hospitals.iter().enumerate();
        hospitals.flat_map(|(hospital, it)| {
            (0..it.wards.len()).map(move |ward| WardId { hospital, ward })
        })
    }

    pub fn ward_id(&self, service: ServiceId) -> WardId {
        self.ward_ids().nth(service.0 as usize).expect("the ward is in the region")
    }

    pub fn ward_mut(&mut self, id: WardId) -> &mut Ward {
        &mut self.hospitals[id.hospital].wards[id.ward]
    }

    pub fn recommend(&self, case: &Case) -> Option<WardId> {
        let ranking = self.build().rank(&case.query());
        ranking.candidates.first().map(|best| self.ward_id(best.service))
    }

    pub fn build(&self) -> World {
        let mut world = World::new();
        world.set_overcapacity_policy(30 * 60);
        add_pathways(&mut world);

        for (number, hospital) in self.hospitals.iter().enumerate() {
            world.apply_ok(Operation::PutFacility(hospital.put(number)));
        }
        for (number, id) in (0..).zip(self.ward_ids()) {
            let service = ServiceId(number);
            world.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: 10 }));
            world.report(service, self.hospitals[id.hospital].wards[id.ward].free);
        }
        world
    }
}

impl Hospital {
    fn put(&self, number: usize) -> PutFacility {
        let services = self.wards.iter().enumerate().map(|(number, ward)| {
            let Ward { area, age, ventilator, .. } = *ward;
            let bed = BedType { area, age, ventilator, isolation: false, censable: true };
            PutService::new(&format!("ward-{number}"), ServiceKind::Bed(bed))
        });
        let declared = CAPABILITIES.into_iter().zip(self.capabilities).map(|(capability, has)| {
            DeclaredCapability { capability, is_absent: !has, hours: Vec::new() }
        });
        let all = FacilityCapabilities { declared: declared.collect(), offsets: Vec::new() };

        let mut put = PutFacility::example(&format!("OCIMB{number:05}0"), services.collect());
        put.profile.position =
            Position { latitude_e6: 0, longitude_e6: self.kilometres * MICRODEGREES_PER_KM };
        put.profile.capabilities = Some(Arc::new(all));
        put
    }
}

fn add_pathways(world: &mut World) {
    let set = |capabilities: &[Capability]| {
        capabilities.iter().fold(CapabilitySet::default(), |set, it| set.with(*it).unwrap())
    };
    let rules = PATHWAYS.map(|(pathway, primary, fallback)| PathwayRule {
        pathway,
        primary: set(primary),
        limit_seconds: 150 * 60,
        fallback: set(fallback),
        is_approved: true,
        onset_limit_seconds: None,
        door_seconds: Some(30 * 60),
    });

    let (version, policy) = world.ledger.policy().unwrap();
    let mut policy = policy.clone();
    policy.pathways =
        Some(Arc::new(PathwayTable { rules: rules.to_vec(), ..PathwayTable::default() }));
    world.apply_ok(Operation::PutPolicy(PutPolicy { replaces: Some(version), policy }));
}
