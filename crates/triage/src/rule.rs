//! A rule: for whom, when, how urgent, and who says so.

use crate::findings::{Consciousness, Measure, Sign};
use i18n::Message;
use ledger::model::Triage;

/// A rule of the table. Its number is its place there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The level it suggests.
    pub level: Triage,
    /// Of whom it speaks.
    pub who: Who,
    /// When it speaks.
    pub when: When,
    /// Whose rule it is.
    pub source: Source,
    /// Whether the level is a reference value: the source names what is found, and this table reads
    /// it as one of the five levels.
    pub is_reference: bool,
    /// What it says.
    pub words: Message,
}

/// Of whom a rule speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Who {
    /// Of everybody, whether or not an age is said.
    Anybody,
    /// Of whoever is 16 or older and not pregnant.
    Adult,
    /// Of whoever is younger than so many months, and at least so old.
    Child {
        /// From this age on, in months.
        from: i16,
        /// Below this age, in months.
        below: i16,
    },
    /// Of whoever is pregnant, or was within 42 days.
    Obstetric,
}

/// When a rule speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// The early warning score is at least this, whether or not all of it was found.
    Score {
        /// Points.
        from: u8,
    },
    /// The whole early warning score was found, and lies within these.
    WholeScore {
        /// Points.
        from: u8,
        /// Points.
        to: u8,
    },
    /// One parameter of the early warning score has three points.
    Three,
    /// A measure lies within these.
    Measured {
        /// Which.
        measure: Measure,
        /// In its unit.
        from: i16,
        /// In its unit.
        to: i16,
    },
    /// A measure was taken and lies outside of these.
    Outside {
        /// Which.
        measure: Measure,
        /// In its unit.
        from: i16,
        /// In its unit.
        to: i16,
    },
    /// Beats a minute, divided by the systolic pressure, lie within these.
    ShockIndex {
        /// Ten-thousandths.
        from: i32,
        /// Ten-thousandths.
        to: i32,
    },
    /// Any of these holds.
    Any(&'static [When]),
    /// Something was found, be it normal.
    Examined,
    /// The patient is one of these.
    Conscious(&'static [Consciousness]),
    /// This was found.
    Found(Sign),
}

/// Whose rule it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The definition of an urgency: what endangers life, an organ or a function, and needs care at
    /// once.
    Urgency,
    /// Rape is a medical urgency.
    Violence,
    /// The early warning score.
    EarlyWarning,
    /// Signs of the integrated management of childhood illness.
    ChildhoodIllness,
    /// Emergency triage of children.
    ChildhoodTriage,
    /// Mexico's obstetric triage.
    ObstetricTriage,
    /// An obstetric early warning score.
    ObstetricWarning,
    /// How strong pain is said to be; no source sets a level by it alone.
    Pain,
}

impl Source {
    /// Its citation.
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
