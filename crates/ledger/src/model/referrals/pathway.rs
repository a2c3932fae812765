//! Emergency pathways: the treatments that a time-critical condition needs.

use crate::model::catalogue::capability::{Capability, CapabilitySet};
use crate::model::numbered::numbered;
use alloc::vec::Vec;

/// The time since a heart attack after which guidelines no longer advise thrombolysis, in seconds.
const THROMBOLYSIS_SECONDS_MAX: u64 = 12 * 3_600;

/// A protocol for a time-critical condition, which staff choose or a reason suggests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Pathway {
    /// Código Infarto.
    HeartAttack = 1,
    /// Código Cerebro.
    Stroke = 2,
    /// Código Mater.
    Obstetric = 3,
    /// Código Trauma.
    Trauma = 4,
}

numbered!(Pathway: HeartAttack, Stroke, Obstetric, Trauma);

/// What became of a suggested pathway that staff did not choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum PathwayAnswer {
    /// Nobody answered, so the need has that pathway.
    Assumed = 1,
    /// Staff said that no pathway applies.
    Declined = 2,
}

numbered!(PathwayAnswer: Assumed, Declined);

impl Pathway {
    /// Whether the time since the first symptom or the diagnosis decides the treatment.
    #[must_use]
    pub const fn depends_on_onset(self) -> bool {
        matches!(self, Self::HeartAttack | Self::Stroke)
    }

    /// Whether the fallback no longer helps, this many seconds after the onset.
    #[must_use]
    pub const fn is_too_late_for_fallback(self, elapsed_seconds: u64) -> bool {
        matches!(self, Self::HeartAttack) && elapsed_seconds > THROMBOLYSIS_SECONDS_MAX
    }

    /// Whether a patient with these preferred capabilities has a haemorrhagic stroke.
    #[must_use]
    pub fn is_brain_haemorrhage(self, preferred: CapabilitySet) -> bool {
        self == Self::Stroke && preferred.contains(Capability::NEUROSURGERY)
    }

    /// Adapts the capabilities of a rule's preferred treatment to a patient's `preferred` ones. A
    /// haemorrhagic stroke needs neurosurgery, and must not be thrombolysed.
    #[must_use]
    pub fn adapt_primary(self, primary: CapabilitySet, preferred: CapabilitySet) -> CapabilitySet {
        if !self.is_brain_haemorrhage(preferred) {
            return primary;
        }

        let kept = primary.iter().filter(|it| *it != Capability::THROMBOLYSIS);
        let adapted = kept.chain([Capability::NEUROSURGERY]);
        adapted.fold(CapabilitySet::default(), |set, it| set.with(it).unwrap_or(set))
    }
}

/// What a policy states about the pathways. Those that it does not name have their default rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PathwayTable {
    /// The policy's own rules, at most one for each pathway.
    pub rules: Vec<PathwayRule>,
    /// The pathways that it turns off.
    #[added(EmergencyDefaults)]
    pub disabled: Option<DisabledPathways>,
}

impl PathwayTable {
    /// Returns the pathways that are turned off.
    #[must_use]
    pub fn disabled(&self) -> &[Pathway] {
        self.disabled.as_ref().map_or(&[], |it| &it.pathways)
    }
}

/// The pathways that a policy turns off.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DisabledPathways {
    /// The pathways, none of which has a rule in the policy.
    pub pathways: Vec<Pathway>,
}

/// What a pathway requires of a hospital.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PathwayRule {
    /// The pathway.
    pub pathway: Pathway,
    /// The capabilities of the preferred treatment.
    pub primary: CapabilitySet,
    /// The time limit for the preferred treatment, in seconds from the diagnosis or the request.
    pub limit_seconds: u32,
    /// The capabilities to look for if no hospital meets the limit; empty for any hospital.
    pub fallback: CapabilitySet,
    /// Whether a physician has approved the rule.
    pub is_approved: bool,
    /// The limit in seconds from the first symptom, for a need that gives its onset. If unset, a
    /// need's onset is its diagnosis.
    #[added(PathwayOnset)]
    pub onset_limit_seconds: Option<u32>,
    /// The seconds from the patient's turn at the hospital to the preferred treatment.
    #[added(DoorToTreatment)]
    pub door_seconds: Option<u32>,
}

/// A pathway's options, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum TreatmentTier {
    /// The preferred treatment.
    Primary = 1,
    /// The fallback.
    Fallback = 2,
    /// Neither: the hospital can only stabilise the patient.
    Stabilisation = 3,
}

numbered!(TreatmentTier: Primary, Fallback, Stabilisation);

/// The option for which a patient is sent. It copies its rule, which a later policy may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Treatment {
    /// The option.
    pub tier: TreatmentTier,
    /// The capabilities that it requires.
    pub capabilities: CapabilitySet,
    /// The time limit for the preferred treatment, in seconds.
    pub limit_seconds: u32,
    /// The seconds from the patient's turn at the hospital to this treatment, if the rule has them.
    #[added(DoorToTreatment)]
    pub door_seconds: Option<u32>,
}

impl Treatment {
    /// Returns the seconds that the limit leaves for reaching the hospital and waiting there.
    #[must_use]
    pub fn arrival_limit_seconds(&self) -> u32 {
        self.limit_seconds.saturating_sub(self.door_seconds.unwrap_or(0))
    }
}

impl PathwayRule {
    /// Returns one of the rule's options.
    #[must_use]
    pub fn treatment(&self, tier: TreatmentTier) -> Treatment {
        let capabilities = match tier {
            TreatmentTier::Primary => self.primary,
            TreatmentTier::Fallback => self.fallback,
            TreatmentTier::Stabilisation => CapabilitySet::default(),
        };
        let door_seconds = self.door_seconds.filter(|_| tier == TreatmentTier::Primary);
        Treatment { tier, capabilities, limit_seconds: self.limit_seconds, door_seconds }
    }
}
