//! The pathways and the emergency queues of a policy that does not state its own.
//!
//! The ledger applies these values, so changing one needs a feature level. The page "Clinical
//! rules" gives their sources.

use super::policy::Policy;
use crate::model::{
    Capability, CapabilitySet, Feature, FeatureLevel, Pathway, PathwayRule, QueueRule,
};

impl QueueRule {
    /// The default rule. A hospital that states no rate starts a treatment every five minutes. The
    /// rate is generous, so that only a crowd sends a patient past the nearest hospital.
    pub const DEFAULT: Self = Self::new(12);
}

impl Pathway {
    /// Returns the default rule, which no physician has approved.
    #[must_use]
    pub fn default_rule(self) -> PathwayRule {
        let set = |capabilities: &[Capability]| {
            let added = capabilities
                .iter()
                .copied()
                .try_fold(CapabilitySet::default(), CapabilitySet::with);
            added.expect("a set holds any standard capabilities")
        };
        let rule = |primary, minutes: u32, door_minutes: u32, fallback| PathwayRule {
            pathway: self,
            primary: set(primary),
            limit_seconds: minutes * 60,
            fallback: set(fallback),
            is_approved: false,
            onset_limit_seconds: None,
            door_seconds: Some(door_minutes * 60),
        };

        match self {
            // The limit for primary angioplasty.
            Self::HeartAttack => {
                rule(&[Capability::CATHETERISATION], 120, 30, &[Capability::THROMBOLYSIS])
            }
            // Thrombolysis helps for 4.5 hours. Without an onset, three are assumed to remain.
            Self::Stroke => PathwayRule {
                onset_limit_seconds: Some(270 * 60),
                ..rule(&[Capability::THROMBOLYSIS, Capability::CT], 180, 60, &[Capability::CT])
            },
            // A target for access to surgery, not a safe delay.
            Self::Obstetric => {
                rule(&[Capability::CAESAREAN, Capability::BLOOD], 120, 30, &[Capability::BLOOD])
            }
            // Beyond an hour, the nearest hospital stabilises the patient.
            Self::Trauma => {
                rule(&[Capability::CT, Capability::TRAUMA_SURGERY, Capability::BLOOD], 60, 15, &[])
            }
        }
    }
}

impl Policy {
    /// Returns the pathway rules in force at a feature level: the policy's own, then the defaults.
    pub fn pathway_rules(&self, level: FeatureLevel) -> impl Iterator<Item = PathwayRule> {
        let table = self.pathways.as_deref();
        let own = table.map_or(&[][..], |it| &it.rules);
        let has_default = move |pathway: &Pathway| {
            level.supports(Feature::EmergencyDefaults)
                && own.iter().all(|rule| rule.pathway != *pathway)
                && table.is_none_or(|it| !it.disabled().contains(pathway))
        };

        let defaults = Pathway::ALL.into_iter().filter(has_default).map(Pathway::default_rule);
        own.iter().copied().chain(defaults)
    }

    /// Returns the rule for emergency queues at a feature level, or `None` if they are off.
    #[must_use]
    pub fn queue_rule(&self, level: FeatureLevel) -> Option<QueueRule> {
        match self.routing.queues {
            Some(rule) => (!rule.is_disabled()).then_some(rule),
            None => level.supports(Feature::EmergencyDefaults).then_some(QueueRule::DEFAULT),
        }
    }
}
