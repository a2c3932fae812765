//! What decides which wards can receive a patient.

use crate::model::catalogue::capability::CapabilitySet;
use crate::model::catalogue::facility::Level;
use crate::model::catalogue::service::{AgeGroup, BedArea};
use crate::model::numbered::numbered;
use crate::model::referrals::pathway::PathwayAnswer;

/// The ages that need different wards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum AgeClass {
    /// Preterm, or at most 28 days old.
    Newborn = 1,
    /// Under 12 years.
    Child = 2,
    /// From 12 to 17 years.
    Adolescent = 3,
    /// From 18 years.
    Adult = 4,
}

numbered!(AgeClass: Newborn, Child, Adolescent, Adult);

impl AgeClass {
    /// Returns the class that a kind of bed implies. Without an age group, it is for an adult.
    #[must_use]
    pub const fn implied_by(area: BedArea, group: AgeGroup) -> Self {
        match group {
            AgeGroup::Adult => Self::Adult,
            _ if area.has_cots() => Self::Newborn,
            AgeGroup::Paediatric => Self::Child,
            AgeGroup::Any => Self::Adult,
        }
    }

    /// Returns the age group of the wards that are meant for this class.
    #[must_use]
    pub const fn group(self) -> AgeGroup {
        match self {
            Self::Adult => AgeGroup::Adult,
            Self::Newborn | Self::Child | Self::Adolescent => AgeGroup::Paediatric,
        }
    }
}

/// The facts about a patient that the kind of bed in their need does not imply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PatientTraits {
    /// The age class, unless it is [the implied one](AgeClass::implied_by).
    pub age: Option<AgeClass>,
    /// Whether the patient is pregnant or has just given birth.
    pub is_pregnant: bool,
    /// Further capabilities that a pathway's preferred treatment should have.
    pub preferred: CapabilitySet,
    /// Unset if staff chose the pathway, or if none was suggested.
    #[added(PathwayAnswers)]
    pub pathway_answer: Option<PathwayAnswer>,
}

/// A patient who needs a bed, as the table of wards sees them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Patient {
    /// The age class.
    pub age: AgeClass,
    /// Whether, and how, pregnancy matters.
    pub pregnancy: Pregnancy,
    /// The level of care, named by the area that gives it.
    pub care: BedArea,
    /// Whether the patient needs a ventilator.
    pub ventilator: bool,
    /// Whether the patient needs isolation.
    pub isolation: bool,
    /// The hospital's minimum level.
    pub level: Level,
    /// Whether the patient cannot wait. Anyone else gets only a ward of the named area.
    pub is_emergency: bool,
}

/// How pregnancy affects the choice of a ward.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pregnancy {
    /// The patient is not known to be pregnant.
    None,
    /// The patient is pregnant, and needs the bed for another reason.
    Incidental,
    /// The patient is in labour, or has an obstetric emergency.
    Obstetric,
}
