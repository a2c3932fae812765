//! What is asked for, without identity.

use crate::model::catalogue::facility::{Level, Position};
use crate::model::catalogue::service::{
    AgeGroup, BedArea, Intake, ServiceClass, ServiceKind, Sex, Specialty,
};
use crate::model::moment::Moment;

/// What is asked for. It names nobody: what is searched, ranked and offered carries no more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Need {
    /// A bed or a slot.
    pub kind: NeedKind,
    /// From where the way is counted; without it distance plays no part.
    pub near: Option<Position>,
    /// The least level of care that will do; [`Level::NotApplicable`] for any.
    pub level: Level,
    /// The patient's sex, for services that take one only.
    pub sex: Sex,
}

/// A bed or a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum NeedKind {
    /// A bed.
    Bed {
        /// In this area.
        area: BedArea,
        /// For this age group; with [`AgeGroup::Any`] it was not said, and a bed for children is
        /// not offered but in the areas of the newborn: who needs one says so.
        age: AgeGroup,
        /// It must be in isolation.
        isolation: bool,
        /// It must have a ventilator.
        ventilator: bool,
    },
    /// A slot.
    Slot {
        /// Of this specialty.
        specialty: Specialty,
        /// At a distance rather than in person.
        remote: bool,
        /// It begins at this moment or later.
        earliest: Moment,
        /// It begins before this moment.
        latest: Moment,
    },
}

impl NeedKind {
    /// When it can be met no more: a slot that was to begin before; never for a bed.
    pub(crate) const fn latest(self) -> Moment {
        match self {
            Self::Bed { .. } => Moment::MAX,
            Self::Slot { latest, .. } => latest,
        }
    }

    /// The class of the services that may meet it: within it needs queue for each other's places.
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
    /// Whether it can be searched for: the way is counted from somewhere on earth, and the time in
    /// which a slot may begin is not over before it has begun.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        let window = match self.kind {
            NeedKind::Bed { .. } => true,
            NeedKind::Slot { earliest, latest, .. } => earliest < latest,
        };
        window && self.near.is_some_and(|near| near.is_on_earth())
    }

    /// Whether a service of this kind has places of the sort.
    #[must_use]
    pub fn suits_kind(&self, service: ServiceKind) -> bool {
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

    /// Whether a service that takes in these takes the patient: who does not say their sex is taken
    /// by those alone that take everybody.
    #[must_use]
    pub fn suits_intake(&self, intake: Intake) -> bool {
        intake.sex == Sex::Any || intake.sex == self.sex
    }
}

/// Whether a bed for these takes a patient of this age group. Who does not say it is taken for a
/// grown-up: nobody puts one among children, while who looks for a child's bed knows that they do.
/// Who asks for a newborn's bed has said it.
fn suits_age(area: BedArea, needed: AgeGroup, bed: AgeGroup) -> bool {
    let newborn = matches!(area, BedArea::Newborn | BedArea::NeonatalIntensive);
    match needed {
        AgeGroup::Any => newborn || bed != AgeGroup::Paediatric,
        said => bed == AgeGroup::Any || bed == said,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::BedType;

    #[test]
    fn a_bed_suits_who_needs_no_more_than_it_has() {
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
            assert_eq!(need.suits_kind(service), suits, "{service:?} {need:?}");
            let men = Intake { sex: Sex::Male, ..Intake::default() };
            assert!(!need.suits_intake(men), "a woman among men");
            assert!(need.suits_intake(Intake::default()));
        }
    }
}
