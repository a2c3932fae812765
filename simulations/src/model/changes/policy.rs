//! Undoing a policy setting by setting.

use super::reversal::Writes;
use super::{Step, Value};
use crate::model::Model;
use ledger::model::{Policy, Revision, UndoSubject};

impl Model {
    /// Restores the settings that nothing has written since. The step stays while any other does.
    pub(super) fn undo_policy(&mut self, id: Revision, step: &Step) -> Option<Writes> {
        let subject = UndoSubject::ActivePolicy;
        let last = self.policies.len() - 1;
        let current = &self.policies[last];
        let (before, after) = self.policies_around(step);
        let later = self.changes.steps_in_force(subject).filter(|it| it.revision > step.revision);
        let later: Vec<_> = later.map(|it| self.policies_around(it)).collect();

        let mut restored = current.clone();
        let mut keeps_any = false;
        macro_rules! restore {
            ($($($field:ident)&+),*) => {$(
                let same = |one: &Policy, other: &Policy| $(one.$field == other.$field)&&+;
                if !same(before, after) && !same(before, current) {
                    let is_held =
                        later.iter().any(|&(old, new)| !same(old, new) && same(new, current));
                    if is_held || !same(after, current) {
                        keeps_any = true;
                    } else {
                        $(restored.$field.clone_from(&before.$field);)+
                    }
                }
            )*};
        }
        restore! {
            source, rules, unaffiliated, person_required, emergency, answer_seconds, decide_seconds,
            default_disposition, justify_seconds, order_roles, credential_days, cohorts, routing,
            referral, journal_days, overdue_seconds, evidence, feeders, details_days,
            capabilities & pathways, ended_consent_days, enforce_jobs
        }

        let is_unchanged = restored == *current;
        if !keeps_any {
            self.set_step(id, subject, None);
        }
        if is_unchanged {
            return (!keeps_any).then(Vec::new);
        }
        self.install_policy(restored);
        Some(vec![(subject, Some((Value::Policy(last), Value::Policy(last + 1))))])
    }

    fn policies_around(&self, step: &Step) -> (&Policy, &Policy) {
        let Some((Value::Policy(before), Value::Policy(after))) = &step.values else {
            unreachable!("a step about the policy has two versions");
        };
        (&self.policies[*before], &self.policies[*after])
    }
}
