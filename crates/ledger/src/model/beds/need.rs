//! The care that a patient needs, without their identity.

use crate::model::beds::patient::{AgeClass, Patient, PatientTraits, Pregnancy};
use crate::model::catalogue::capability::CapabilitySet;
use crate::model::catalogue::facility::{Level, Position};
use crate::model::catalogue::service::{
    AgeGroup, BedArea, Intake, ServiceClass, ServiceKind, Sex, Specialty,
};
use crate::model::cluster::feature_level::{Feature, FeatureLevel};
use crate::model::moment::Moment;
use crate::model::referrals::pathway::{Pathway, PathwayAnswer, Treatment};

/// The requirements for a bed or slot. Searching, ranking and offering use only these, never the
/// patient's identity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Need {
    /// A bed or a slot.
    pub kind: NeedKind,
    /// The position from which travel times are measured. If unset, distance is ignored.
    pub near: Option<Position>,
    /// The minimum level of care; [`Level::NotApplicable`] for any.
    pub level: Level,
    /// The patient's sex, for single-sex services.
    pub sex: Sex,
    /// The capabilities that a bed's facility must have; unset for none.
    #[added(Diversion)]
    pub capabilities: Option<CapabilitySet>,
    /// The emergency pathway.
    #[added(Pathways)]
    pub pathway: Option<Pathway>,
    /// The first symptom or the diagnosis, from which the pathway's time limit runs. If unset, it
    /// runs from the request.
    #[added(PathwayOnset)]
    pub onset: Option<Moment>,
    /// For a bed, what else is known of the patient; unset for nothing.
    #[added(WardTable)]
    pub traits: Option<PatientTraits>,
}

/// The kind of place that a patient needs (a bed or an appointment slot), with its requirements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum NeedKind {
    /// A bed.
    Bed {
        /// The care area. In an emergency, it names the level of care.
        area: BedArea,
        /// The patient's age group, or [`AgeGroup::Any`] if it is unspecified.
        age: AgeGroup,
        /// Whether isolation is required.
        isolation: bool,
        /// Whether a ventilator is required.
        ventilator: bool,
    },
    /// A slot.
    Slot {
        /// The specialty.
        specialty: Specialty,
        /// Whether it is a teleconsultation.
        remote: bool,
        /// The earliest start time (inclusive).
        earliest: Moment,
        /// The latest start time (exclusive).
        latest: Moment,
    },
}

impl NeedKind {
    /// Returns the time after which the need cannot be met: the end of the requested time window
    /// for a slot, or [`Moment::MAX`] for a bed.
    pub(crate) const fn deadline(self) -> Moment {
        match self {
            Self::Bed { .. } => Moment::MAX,
            Self::Slot { latest, .. } => latest,
        }
    }

    /// Returns the area of a bed.
    #[must_use]
    pub const fn area(self) -> Option<BedArea> {
        match self {
            Self::Bed { area, .. } => Some(area),
            Self::Slot { .. } => None,
        }
    }

    /// Returns the class of services that can meet the need. Patients whose needs have the same
    /// class compete for the same beds or slots.
    #[must_use]
    pub const fn class(self) -> ServiceClass {
        match self {
            Self::Bed { area, .. } => ServiceClass::Bed(area),
            Self::Slot { specialty, remote: false, .. } => ServiceClass::Outpatient(specialty),
            Self::Slot { specialty, remote: true, .. } => ServiceClass::Teleconsultation(specialty),
        }
    }
}

impl Need {
    /// Returns the required capabilities.
    #[inline]
    #[must_use]
    pub fn required(&self) -> CapabilitySet {
        self.capabilities.unwrap_or_default()
    }

    /// Returns the patient's traits, which are all unset if the need states none.
    #[must_use]
    pub fn traits(&self) -> PatientTraits {
        self.traits.unwrap_or_default()
    }

    /// Returns this need with these traits, less an age class that its kind of bed implies.
    #[must_use]
    pub fn with_traits(self, mut traits: PatientTraits) -> Self {
        if let NeedKind::Bed { area, age, .. } = self.kind {
            traits.age = traits.age.filter(|class| *class != AgeClass::implied_by(area, age));
        }

        let is_stated = traits != PatientTraits::default();
        Self { traits: is_stated.then_some(traits), ..self }
    }

    /// Returns this need with another answer about its pathway.
    #[must_use]
    pub fn with_pathway_answer(self, answer: Option<PathwayAnswer>) -> Self {
        self.with_traits(PatientTraits { pathway_answer: answer, ..self.traits() })
    }

    /// Returns what became of a suggested pathway that staff did not choose.
    #[must_use]
    pub fn pathway_answer(&self) -> Option<PathwayAnswer> {
        self.traits().pathway_answer
    }

    /// Whether the need has a pathway that no staff member has confirmed.
    #[must_use]
    pub fn has_assumed_pathway(&self) -> bool {
        self.pathway.is_some() && self.pathway_answer() == Some(PathwayAnswer::Assumed)
    }

    /// Returns this need after staff have said that no pathway applies.
    #[must_use]
    pub fn with_pathway_declined(self) -> Self {
        let traits = PatientTraits {
            preferred: CapabilitySet::default(),
            pathway_answer: Some(PathwayAnswer::Declined),
            ..self.traits()
        };
        Self { pathway: None, onset: None, ..self }.with_traits(traits)
    }

    /// Whether the need lacks the time that decides its pathway's treatment.
    #[must_use]
    pub fn lacks_onset(&self) -> bool {
        self.onset.is_none() && self.pathway.is_some_and(Pathway::depends_on_onset)
    }

    /// Describes the patient, if the need is for a bed.
    #[must_use]
    pub fn patient(&self, is_emergency: bool) -> Option<Patient> {
        let NeedKind::Bed { area, age, isolation, ventilator } = self.kind else { return None };
        let traits = self.traits();

        let is_obstetric = area == BedArea::Labour
            || self.pathway == Some(Pathway::Obstetric)
            || traits.is_pregnant && area.has_cots();
        let pregnancy = match (is_obstetric, traits.is_pregnant) {
            (true, _) => Pregnancy::Obstetric,
            (false, true) => Pregnancy::Incidental,
            (false, false) => Pregnancy::None,
        };
        let age = match traits.age.unwrap_or(AgeClass::implied_by(area, age)) {
            // The cot is for her baby.
            AgeClass::Newborn if is_obstetric => AgeClass::Adult,
            age => age,
        };

        let level = self.level;
        Some(Patient { age, pregnancy, care: area, ventilator, isolation, level, is_emergency })
    }

    /// Returns this need without anything that suggests a diagnosis.
    #[must_use]
    pub fn without_diagnosis(self) -> Self {
        let traits = PatientTraits { age: self.traits().age, ..PatientTraits::default() };
        self.without_capabilities().with_traits(traits)
    }

    /// Returns this need without its capabilities and pathway.
    #[must_use]
    pub const fn without_capabilities(self) -> Self {
        Self { capabilities: None, pathway: None, onset: None, ..self }
    }

    /// Returns this need with a treatment's capabilities, if any, in place of its pathway.
    #[must_use]
    pub fn for_treatment(mut self, treatment: Option<Treatment>) -> Self {
        self.pathway = None;
        if let Some(treatment) = treatment {
            self.require(treatment.capabilities);
        }
        self
    }

    fn require(&mut self, capabilities: CapabilitySet) {
        if !capabilities.is_empty() {
            self.capabilities = Some(self.required().union(capabilities));
        }
    }

    /// Whether the need can be searched for: it has a valid position to search from and, for a
    /// slot, a non-empty time window.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let window = match self.kind {
            NeedKind::Bed { .. } => true,
            NeedKind::Slot { earliest, latest, .. } => earliest < latest,
        };
        window && self.near.is_some_and(|near| near.is_valid())
    }

    /// Whether a service is of the kind that the need names, and admits its patient.
    #[must_use]
    pub fn suits_kind(&self, service: ServiceKind) -> bool {
        match (self.patient(false), service) {
            (Some(patient), ServiceKind::Bed(ward)) => patient.can_be_received_in(ward, self.level),
            _ => service.class() == self.kind.class(),
        }
    }

    /// Like [`Self::suits_kind`], by the rule of a cluster at this feature level.
    #[must_use]
    pub fn suits_kind_at(&self, service: ServiceKind, level: FeatureLevel) -> bool {
        if level.supports(Feature::WardTable) {
            return self.suits_kind(service);
        }

        service.class() == self.kind.class()
            && match (self.kind, service) {
                (NeedKind::Bed { area, age, isolation, ventilator }, ServiceKind::Bed(bed)) => {
                    suits_age(area, age, bed.age)
                        && (bed.isolation || !isolation)
                        && (bed.ventilator || !ventilator)
                }
                _ => true,
            }
    }

    /// Returns this need, plus the requirements of `earlier` that it leaves out. A refusal
    /// removes a pathway that was only assumed.
    #[must_use]
    pub fn with_requirements_of(mut self, earlier: &Self) -> Self {
        let earlier = &match (self.pathway_answer(), earlier.pathway_answer()) {
            (Some(PathwayAnswer::Declined), Some(PathwayAnswer::Assumed)) => {
                earlier.with_pathway_declined()
            }
            _ => *earlier,
        };
        let pathway_answer = match (self.pathway, earlier.pathway) {
            (Some(_), _) => self.pathway_answer(),
            (None, Some(_)) => earlier.pathway_answer(),
            (None, None) => self.pathway_answer().or(earlier.pathway_answer()),
        };

        if let NeedKind::Bed { area, age, isolation, ventilator } = &mut self.kind
            && let NeedKind::Bed {
                area: care,
                age: stated,
                isolation: isolated,
                ventilator: ventilated,
            } = earlier.kind
        {
            if care.includes_care_of(*area) {
                *area = care;
            }
            *isolation |= isolated;
            *ventilator |= ventilated;
            if *age == AgeGroup::Any {
                *age = stated;
            }
        }
        self.require(earlier.required());
        self.pathway = self.pathway.or(earlier.pathway);
        if earlier.level as u8 > self.level as u8 {
            self.level = earlier.level;
        }
        if self.sex == Sex::Any {
            self.sex = earlier.sex;
        }

        let (traits, known) = (self.traits(), earlier.traits());
        let is_same_group = |class: &AgeClass| match self.kind {
            NeedKind::Bed { age, .. } => age == class.group(),
            NeedKind::Slot { .. } => false,
        };
        let traits = PatientTraits {
            age: traits.age.or(known.age.filter(is_same_group)),
            is_pregnant: traits.is_pregnant || known.is_pregnant,
            preferred: traits.preferred.union(known.preferred),
            pathway_answer,
        };
        self.with_traits(traits).with_onset_of(earlier)
    }

    /// Returns this need with the onset of `earlier`, if it gives none for the same pathway.
    #[must_use]
    pub fn with_onset_of(mut self, earlier: &Self) -> Self {
        if self.pathway == earlier.pathway {
            self.onset = self.onset.or(earlier.onset);
        }
        self
    }

    /// Whether two needs differ at most in their onset and in who decided their pathway. Neither
    /// requires anything of a ward.
    #[must_use]
    pub fn requires_same_as(&self, other: &Self) -> bool {
        let need = Self { onset: other.onset, ..*self };
        match other.pathway_answer() {
            answer if answer == need.pathway_answer() => need == *other,
            answer => need.with_pathway_answer(answer) == *other,
        }
    }

    /// Whether a service's intake criteria admit the patient. A patient of unspecified sex is
    /// admitted only by services without a sex restriction.
    #[must_use]
    pub fn suits_intake(&self, intake: Intake) -> bool {
        intake.sex == Sex::Any || intake.sex == self.sex
    }
}

/// The rule for ages before [`Feature::WardTable`]. An unspecified age is treated as adult, except
/// in the newborn areas.
fn suits_age(area: BedArea, needed: AgeGroup, bed: AgeGroup) -> bool {
    match needed {
        AgeGroup::Any => area.has_cots() || bed != AgeGroup::Paediatric,
        specified => bed == AgeGroup::Any || bed == specified,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::BedType;

    #[test]
    fn bed_suits_need_only_if_it_meets_all_requirements() {
        use AgeGroup::{Adult, Any, Paediatric};
        use BedArea::{Burns, Intensive, Newborn};
        let bed_in = |area, age, isolation, ventilator| {
            ServiceKind::Bed(BedType { area, age, isolation, ventilator, censable: false })
        };
        let bed = |age, isolation, ventilator| bed_in(Intensive, age, isolation, ventilator);
        let need = |area, age, isolation, ventilator| Need {
            kind: NeedKind::Bed { area, age, isolation, ventilator },
            near: None,
            level: Level::NotApplicable,
            sex: Sex::Female,
            capabilities: None,
            pathway: None,
            onset: None,
            traits: None,
        };
        let rows = [
            (bed(Any, false, false), need(Intensive, Adult, false, false), true),
            (bed(Any, false, false), need(Burns, Adult, false, false), false),
            (bed(Adult, false, false), need(Intensive, Any, false, false), true),
            (bed(Any, false, false), need(Intensive, Any, false, false), true),
            (bed(Paediatric, false, false), need(Intensive, Any, false, false), false),
            (bed(Paediatric, false, false), need(Intensive, Adult, false, false), false),
            (bed(Paediatric, false, false), need(Intensive, Paediatric, false, false), true),
            (bed_in(Newborn, Paediatric, false, false), need(Newborn, Any, false, false), true),
            (bed_in(Newborn, Paediatric, false, false), need(Newborn, Adult, false, false), false),
            (bed(Adult, false, false), need(Intensive, Paediatric, false, false), false),
            (bed(Any, true, true), need(Intensive, Adult, false, false), true),
            (bed(Any, false, true), need(Intensive, Adult, true, false), false),
            (bed(Any, true, false), need(Intensive, Adult, false, true), false),
            (ServiceKind::Outpatient(Specialty(1)), need(Intensive, Any, false, false), false),
        ];
        for (service, need, suits) in rows {
            for level in [FeatureLevel(11), FeatureLevel::NEWEST] {
                assert_eq!(need.suits_kind_at(service, level), suits, "{service:?} {need:?}");
            }
            let men = Intake { sex: Sex::Male, ..Intake::default() };
            assert!(!need.suits_intake(men), "a male-only service must not admit a female patient");
            assert!(need.suits_intake(Intake::default()));
        }
    }
}
