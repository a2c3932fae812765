//! A triage rule: its patient group, condition, level and source.

use crate::findings::{Consciousness, Measure, Sign};
use i18n::Message;
use ledger::model::Triage;

/// A triage rule. Its number is its index in the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The level that the rule suggests.
    pub level: Triage,
    /// The patients to which the rule applies.
    pub group: PatientGroup,
    /// The condition that triggers the rule.
    pub condition: Condition,
    /// The guideline that the rule comes from.
    pub source: Source,
    /// Whether `level` is this table's own interpretation (a "reference value"). True if the source
    /// guideline names the finding but does not assign it this triage level.
    pub is_reference: bool,
    /// The rule's description.
    pub description: Message,
}

/// The patients to which a rule applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatientGroup {
    /// All patients, including those of unknown age.
    All,
    /// Patients who are 16 or older and not pregnant.
    Adult,
    /// Patients within an age range.
    Child {
        /// The minimum age in months, inclusive.
        from: i16,
        /// The maximum age in months, exclusive.
        below: i16,
    },
    /// Patients who are pregnant or within 42 days postpartum.
    Obstetric,
}

/// The condition that triggers a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The early warning score, complete or not, reaches a threshold.
    Score {
        /// The minimum score, inclusive.
        from: u8,
    },
    /// The early warning score is complete and within a range.
    CompleteScore {
        /// The minimum score, inclusive.
        from: u8,
        /// The maximum score, inclusive.
        to: u8,
    },
    /// At least one parameter of the early warning score scores three points, the maximum.
    SingleParameterThree,
    /// A measure is within a range.
    Measured {
        /// The measure to test.
        measure: Measure,
        /// The inclusive lower bound, in the measure's unit.
        from: i16,
        /// The inclusive upper bound, in the measure's unit.
        to: i16,
    },
    /// A measure was recorded and is outside a range.
    Outside {
        /// The measure to test.
        measure: Measure,
        /// The inclusive lower bound of the range, in the measure's unit.
        from: i16,
        /// The inclusive upper bound of the range, in the measure's unit.
        to: i16,
    },
    /// The shock index (heart rate divided by systolic pressure) is within a range.
    ShockIndex {
        /// The inclusive lower bound, in ten-thousandths.
        from: i32,
        /// The inclusive upper bound, in ten-thousandths.
        to: i32,
    },
    /// At least one of these conditions is met.
    Any(&'static [Condition]),
    /// Any finding other than the age was recorded, even a normal one.
    Examined,
    /// The level of consciousness is one of these.
    Conscious(&'static [Consciousness]),
    /// This sign is present.
    HasSign(Sign),
}

/// The guideline that a rule comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The definition of a medical emergency: a condition that endangers life, an organ or a
    /// function, and needs immediate care.
    Urgency,
    /// The standard that classifies rape as a medical emergency.
    Violence,
    /// The early warning score.
    EarlyWarning,
    /// Signs from the Integrated Management of Childhood Illness (IMCI).
    ChildhoodIllness,
    /// Emergency Triage Assessment and Treatment (ETAT) for children.
    ChildhoodTriage,
    /// Mexico's obstetric triage.
    ObstetricTriage,
    /// An obstetric early warning score.
    ObstetricWarning,
    /// The patient's own pain score. No published guideline assigns a level from pain alone.
    Pain,
}

impl Source {
    /// Returns the source's citation.
    #[must_use]
    pub const fn citation(self) -> &'static str {
        match self {
            Self::Urgency => "NOM-027-SSA3-2013",
            Self::Violence => "NOM-046-SSA2-2005",
            Self::EarlyWarning => "NEWS2 (RCP 2017)",
            Self::ChildhoodIllness => "AIEPI/IMCI (OMS/WHO 2014)",
            Self::ChildhoodTriage => "ETAT (OMS/WHO 2013)",
            Self::ObstetricTriage => "Triage Obstétrico y Código Mater (CNEGSR 2016)",
            Self::ObstetricWarning => "MEOWS (Singh 2012)",
            Self::Pain => "EVA/NRS",
        }
    }
}
