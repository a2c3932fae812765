//! The table of the wards that can receive a patient, in order of preference.
//!
//! The page "Clinical rules" prints this table for physicians.
//!
//! The table is in the ledger rather than the router, because the ledger also uses it to check
//! redirects and to raise alerts.

use super::patient::{AgeClass, Patient, Pregnancy};
use crate::model::catalogue::facility::Level;
use crate::model::catalogue::service::{AgeGroup, BedArea, BedType};
use BedArea::{
    Burns, Emergency, General, Intensive, Intermediate, Labour, NeonatalIntensive, Newborn,
};
use WardFit::{Alternative, Entry, Preferred, Stabilising};

/// How well a ward suits a patient, best first. The numbers match the public `WardFit`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum WardFit {
    /// The ward is meant for such a patient.
    Preferred = 1,
    /// The ward gives the needed care, but is meant for other patients.
    Alternative = 2,
    /// An emergency or labour ward, in a hospital that has a ward for the needed care.
    Entry = 3,
    /// The hospital can only stabilise the patient.
    Stabilising = 4,
}

/// What a hospital that only stabilises a patient lacks, least serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shortfall {
    /// The required level.
    Level,
    /// An isolation ward.
    Isolation,
    /// A ward for the needed care.
    Ward,
    /// A ward with ventilators.
    Ventilator,
}

/// How a ward and its hospital suit a patient. Of two values, the lesser is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Suitability {
    /// The hospital's most serious shortfall.
    pub shortfall: Option<Shortfall>,
    /// Whether it is an emergency ward for patients of another age.
    pub is_for_other_age: bool,
    /// The ward's place in the table, regardless of the above.
    pub preference: WardFit,
}

impl Suitability {
    /// A ward that is meant for the patient.
    pub const PREFERRED: Self =
        Self { shortfall: None, is_for_other_age: false, preference: Preferred };

    /// Returns the overall fit.
    #[must_use]
    pub const fn fit(self) -> WardFit {
        if self.shortfall.is_some() || self.is_for_other_age {
            Stabilising
        } else {
            self.preference
        }
    }
}

impl AgeClass {
    /// Whether a ward admits patients of this class, whatever care they need.
    #[must_use]
    pub fn is_admitted_to(self, ward: BedType) -> bool {
        let patient = Patient {
            age: self,
            pregnancy: Pregnancy::None,
            care: ward.area,
            ventilator: false,
            isolation: false,
            level: Level::NotApplicable,
            is_emergency: false,
        };
        patient.age_fit(ward).is_some()
    }
}

impl Patient {
    /// Returns an area's place in the table, or `None` if it cannot receive the patient.
    #[must_use]
    pub fn preference(&self, area: BedArea) -> Option<WardFit> {
        let is_newborn = self.age == AgeClass::Newborn;
        if area.has_cots() && !is_newborn {
            return None;
        }
        if !self.is_emergency {
            return (area == self.care).then_some(Preferred);
        }

        let care = self.level_of_care();
        let critical = if is_newborn { NeonatalIntensive } else { Intensive };
        let is_obstetric = self.pregnancy == Pregnancy::Obstetric;
        match (care, area) {
            _ if area == care => Some(Preferred),
            (Emergency, Labour) if is_obstetric => Some(Preferred),
            (Emergency | General | Intermediate | Newborn, _) if area == critical => {
                match (self.ventilator, care) {
                    (true, _) => Some(Preferred),
                    (false, General) => None,
                    (false, _) => Some(Alternative),
                }
            }
            (Emergency | NeonatalIntensive, Intensive) | (Newborn, General) => Some(Alternative),
            (_, Emergency) => Some(Entry),
            (_, Labour) if is_obstetric => Some(Entry),
            (Emergency, Labour) if self.pregnancy == Pregnancy::Incidental => Some(Stabilising),
            (Burns, _) if area == critical => Some(Stabilising),
            _ => None,
        }
    }

    /// Returns the areas that can receive the patient.
    pub fn areas(&self) -> impl Iterator<Item = BedArea> {
        BedArea::ALL.into_iter().filter(|area| self.preference(*area).is_some())
    }

    /// Returns the needed level of care, as the area that gives it at the patient's age.
    #[must_use]
    pub const fn level_of_care(&self) -> BedArea {
        match (self.age, self.care) {
            _ if !self.is_emergency => self.care,
            (AgeClass::Newborn, Intensive | Intermediate) => NeonatalIntensive,
            (AgeClass::Newborn, General) => Newborn,
            (AgeClass::Newborn, care) => care,
            _ if self.needs_cot_for_baby() => Labour,
            (_, NeonatalIntensive) => Intensive,
            (_, Newborn) => General,
            (_, care) => care,
        }
    }

    /// Returns how a ward suits the patient, or `None` if it cannot receive them. `wards` are those
    /// in service at its hospital, which has this `level`.
    #[must_use]
    pub fn suitability(
        &self,
        ward: BedType,
        level: Level,
        wards: impl Iterator<Item = BedType> + Clone,
    ) -> Option<Suitability> {
        let own = self.ward_alone(ward)?;
        let is_level_sufficient = level as u8 >= self.level as u8;
        if !self.can_enter_through(ward) {
            return is_level_sufficient.then_some(own);
        }

        let has = |test: &dyn Fn(BedType) -> bool| wards.clone().chain([ward]).any(test);
        let admits = |other: BedType| self.age_fit(other).is_some();
        let has_ward = if self.needs_cot_for_baby() {
            has(&|other| other.area == self.care)
        } else {
            own.preference != Entry || has(&|other| self.gives_care(other))
        };

        let shortfall = if self.ventilator && !has(&|other| other.ventilator && admits(other)) {
            Some(Shortfall::Ventilator)
        } else if !has_ward {
            Some(Shortfall::Ward)
        } else if self.isolation && !has(&|other| self.has_equipment(other) && admits(other)) {
            Some(Shortfall::Isolation)
        } else {
            (!is_level_sufficient).then_some(Shortfall::Level)
        };
        let preference =
            if self.has_equipment(ward) { own.preference } else { own.preference.max(Entry) };
        Some(Suitability { shortfall, preference, ..own })
    }

    /// Whether a ward can receive the patient, if only to stabilise them.
    #[must_use]
    pub fn can_be_received_in(&self, ward: BedType, level: Level) -> bool {
        self.suitability(ward, level, core::iter::empty()).is_some()
    }

    /// Whether a ward can take the patient back after a discharge, whatever care they needed.
    #[must_use]
    pub fn can_return_to(&self, ward: BedType) -> bool {
        self.age_fit(ward).is_some() && (ward.area != Labour || self.pregnancy != Pregnancy::None)
    }

    /// Like [`Self::suitability`], but ignores the rest of the hospital.
    #[must_use]
    pub fn ward_alone(&self, ward: BedType) -> Option<Suitability> {
        let preference = self.preference(ward.area)?;
        let is_door = self.can_enter_through(ward);
        let shortfall = if is_door || self.has_equipment(ward) {
            None
        } else if self.is_emergency && self.ventilator && ward.ventilator {
            // A ventilator without isolation is better than neither.
            Some(Shortfall::Isolation)
        } else {
            return None;
        };

        match self.age_fit(ward) {
            Some(age) if self.is_emergency || age == Preferred => {
                let preference = preference.max(age);
                Some(Suitability { shortfall, preference, is_for_other_age: false })
            }
            None if is_door => {
                Some(Suitability { preference, is_for_other_age: true, ..Suitability::PREFERRED })
            }
            _ => None,
        }
    }

    /// Returns how a ward's age group suits the patient, or `None` if it does not admit them.
    fn age_fit(&self, ward: BedType) -> Option<WardFit> {
        let is_pregnant = self.pregnancy != Pregnancy::None;
        match (self.age, ward.age) {
            (age, _) if ward.area.has_cots() => (age == AgeClass::Newborn).then_some(Preferred),
            _ if ward.area == Labour => Some(Preferred),
            // An intensive care unit without an age group is rarely equipped for a newborn.
            (AgeClass::Newborn, AgeGroup::Any) if ward.area == Intensive && self.is_emergency => {
                Some(Stabilising)
            }
            (_, AgeGroup::Any) | (AgeClass::Adult, AgeGroup::Adult) => Some(Preferred),
            (AgeClass::Adult, AgeGroup::Paediatric) => None,
            (_, AgeGroup::Adult) if is_pregnant => Some(Preferred),
            (AgeClass::Adolescent, AgeGroup::Adult) => Some(Alternative),
            (_, AgeGroup::Adult) => None,
            (_, AgeGroup::Paediatric) if self.pregnancy == Pregnancy::Obstetric => None,
            (_, AgeGroup::Paediatric) => Some(Preferred),
        }
    }

    /// Whether a ward takes in the emergency, whatever its equipment, until another one can.
    fn can_enter_through(&self, ward: BedType) -> bool {
        self.is_emergency && matches!(ward.area, Emergency | Labour)
    }

    /// Whether a ward gives the needed level of care at the patient's age, whatever its equipment.
    fn gives_care(&self, ward: BedType) -> bool {
        let fits = [self.preference(ward.area), self.age_fit(ward)];
        fits.into_iter().all(|fit| fit.is_some_and(|fit| fit <= Alternative))
    }

    const fn has_equipment(&self, ward: BedType) -> bool {
        (ward.ventilator || !self.ventilator) && (ward.isolation || !self.isolation)
    }

    /// Whether a pregnant patient is sent before the birth because her baby will need a cot.
    const fn needs_cot_for_baby(&self) -> bool {
        self.care.has_cots() && matches!(self.pregnancy, Pregnancy::Obstetric)
    }
}

#[cfg(test)]
mod tests;
