//! Undoes a change to the policy, setting by setting.
//!
//! A step names two stored versions, so it cannot shrink: it stays whole until all its settings are
//! restored. A later step therefore holds only the settings that still have the value it wrote.

use super::restored::Restored;
use crate::limits::POLICIES_MAX;
use crate::model::{
    Feature, Policy, PolicyVersion, Revision, SETTINGS, Setting, UndoAction, UndoStep, UndoSubject,
};
use crate::operations::consent::put_policy::validate;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

/// How much of a change to the policy an undo can restore.
struct PolicyPlan {
    /// The policy afterwards.
    restored: Policy,
    /// The key of each setting that stays, with the change that gave it its value, if any.
    kept: Vec<(&'static str, Option<Revision>)>,
}

impl State {
    /// Returns the key of each setting of a step that stays, with the change that holds it.
    pub(super) fn kept_settings(&self, step: &UndoStep) -> Vec<(&'static str, Option<Revision>)> {
        let plan = self.plan_policy(step).filter(|_| self.level.supports(Feature::ReversibleUndo));
        plan.map_or_else(Vec::new, |plan| plan.kept)
    }

    /// Returns the policies before and after a step; `None` for a step about another record.
    fn policies_around(&self, step: &UndoStep) -> Option<[&Policy; 2]> {
        let UndoAction::RestorePolicy { before, after } = &step.action else { return None };
        let policies = &self.legal_bases.policies;
        let after = match after {
            Some(version) => policies.get(version.0.into())?,
            // A restore leaves a gap between versions.
            None => policies.iter_from(u64::from(before.0) + 1).next()?.1,
        };
        Some([policies.get(before.0.into())?, after])
    }

    /// Plans to restore each setting that a step changed, unless something has written it since.
    fn plan_policy(&self, step: &UndoStep) -> Option<PolicyPlan> {
        let [before, after] = self.policies_around(step)?;
        let (_, current) = self.legal_bases.policy()?;
        let later: Vec<_> = self
            .changes
            .steps_in_force(UndoSubject::ActivePolicy)
            .filter(|(_, other)| other.revision > step.revision)
            .filter_map(|(id, other)| Some((id, self.policies_around(other)?)))
            .collect();

        let mut plan = PolicyPlan { restored: current.clone(), kept: Vec::new() };
        for Setting { key, differs, copy, .. } in SETTINGS {
            if !differs(before, after) || !differs(before, current) {
                continue;
            }
            let holder =
                later.iter().find(|(_, [old, new])| differs(old, new) && !differs(new, current));
            if holder.is_some() || differs(after, current) {
                plan.kept.push((key, holder.map(|(id, _)| *id)));
            } else {
                copy(&mut plan.restored, before);
            }
        }
        Some(plan)
    }
}

impl ApplyContext<'_> {
    /// Restores the settings that nothing has written since. Returns `None` if the policy stays.
    pub(super) fn restore_policy(&mut self, step: &UndoStep) -> Option<Restored> {
        let PolicyPlan { restored, kept } = self.state.plan_policy(step)?;
        if restored == *self.state.legal_bases.policy()?.1 {
            return kept.is_empty().then(Restored::default);
        }
        validate(&restored).ok()?;

        let rest = (!kept.is_empty()).then(|| step.action.clone());
        Some(Restored { rest, ..self.replace_policy(restored)? })
    }

    /// Puts an earlier policy in force as a whole, as an undo does below feature level 12.
    pub(super) fn overwrite_policy(&mut self, version: PolicyVersion) -> Option<Restored> {
        let policy = self.state.legal_bases.policies.get(version.0.into())?.clone();
        self.replace_policy(policy)
    }

    fn replace_policy(&mut self, policy: Policy) -> Option<Restored> {
        let before = self.state.legal_bases.policy_version()?;
        if self.state.legal_bases.policies.len() >= POLICIES_MAX {
            return None;
        }

        let after = Some(self.install_policy(policy));
        let inverse = UndoAction::RestorePolicy { before, after };
        Some(Restored::undone_by(UndoSubject::ActivePolicy, inverse))
    }
}
