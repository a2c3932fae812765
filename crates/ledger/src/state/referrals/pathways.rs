//! Looks up a need's pathway in the current policy.

use crate::model::{Need, PathwayRule, Treatment, TreatmentTier};
use crate::state::State;

impl State {
    /// Returns the rule of each pathway that staff can choose.
    pub fn pathway_rules(&self) -> impl Iterator<Item = PathwayRule> {
        let policy = self.legal_bases.policy().into_iter();
        policy.flat_map(|(_, policy)| policy.pathway_rules(self.level))
    }

    #[inline]
    pub fn pathway_rule(&self, need: &Need) -> Option<PathwayRule> {
        let pathway = need.pathway?;
        let rule = self.pathway_rules().find(|rule| rule.pathway == pathway)?;
        let limit_seconds = need.onset.and(rule.onset_limit_seconds).unwrap_or(rule.limit_seconds);
        let primary = pathway.adapt_primary(rule.primary, need.traits().preferred);
        Some(PathwayRule { primary, limit_seconds, ..rule })
    }

    pub fn primary_treatment(&self, need: &Need) -> Option<Treatment> {
        Some(self.pathway_rule(need)?.treatment(TreatmentTier::Primary))
    }
}
