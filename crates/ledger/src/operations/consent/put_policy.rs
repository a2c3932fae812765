//! Set a new version of the policy.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{
    COHORTS_MAX, DETAILS_RETENTION_DAYS_MAX, FEED_SENDERS_MAX, JOURNAL_DAYS_MIN, POLICIES_MAX,
    POLICY_RULES_MAX, POLICY_TIMEOUT_SECONDS_MAX, POLICY_TIMEOUT_SECONDS_MIN, UNDO_SECONDS,
};
use crate::model::{
    Action, Actions, BasisKind, ChangeKind, Feature, Policy, PolicyVersion, UndoAction, UndoSubject,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

/// Replaces the policy, if its current version is the expected one. Rules carry their own effective
/// dates, so a rule for next year can be added today.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutPolicy {
    /// The policy version that this one replaces; `None` if there is no policy yet.
    pub replaces: Option<PolicyVersion>,
    /// The policy.
    pub policy: Policy,
}

impl PutPolicy {
    /// Returns the new version. Rejections, in order: [`Rejection::RoleMissing`],
    /// [`Rejection::OutOfBounds`], [`Rejection::UnknownInstitution`], [`Rejection::PolicyMoved`],
    /// [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        validate(&self.policy)?;
        let overridden = self.policy.referral.institutions.iter().map(|times| times.institution);
        let mut named = self.policy.unaffiliated.into_iter().chain(overridden);
        if !named.all(|code| context.state.institutions.contains_key(&code)) {
            return Err(Rejection::UnknownInstitution);
        }
        let current = context.state.legal_bases.policy_version();
        if current != self.replaces {
            let current = current.unwrap_or(PolicyVersion(0));
            return Err(Rejection::PolicyMoved { current });
        }
        if context.state.legal_bases.policies.len() >= POLICIES_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Policies });
        }

        let mut policy = self.policy.clone();
        if let Some((_, previous)) = context.state.legal_bases.policy() {
            policy.enforce_jobs = policy.enforce_jobs.or(previous.enforce_jobs);
        }

        if let Some(before) = current {
            let action = UndoAction::RestorePolicy { before, after: None };
            let step = (UndoSubject::ActivePolicy, action);
            context.record_change(ChangeKind::PolicyReplaced, [step].into());
        }
        Ok(Done::Policy(context.install_policy(policy)))
    }
}

impl ApplyContext<'_> {
    /// Puts a valid policy in force. If it retains less, its predecessor's retention still applies
    /// for as long as the change can be undone.
    pub(crate) fn install_policy(&mut self, policy: Policy) -> PolicyVersion {
        if let Some((replaced, previous)) = self.state.legal_bases.policy()
            && self.state.level.supports(Feature::UndoableChanges)
            && policy.retains_less_than(previous)
        {
            self.state.changes.start_grace_period(replaced, self.moment.plus_seconds(UNDO_SECONDS));
        }

        let version = next_version(self.state);
        self.state.legal_bases.push_policy(version, policy);
        self.policy = Some(version);
        self.emit(None, EventKind::PolicyPut { version });
        version
    }
}

fn next_version(state: &State) -> PolicyVersion {
    let next = state.legal_bases.policy_version().map_or(1, |version| version.0 + 1);
    match state.restorations.last() {
        Some(restoration) if state.level.supports(Feature::PolicyVersionGap) => {
            // A restore's first number counts microseconds. A version has room only for seconds.
            let seconds = i32::try_from(restoration.first / 1_000_000).unwrap_or(i32::MAX);
            PolicyVersion(next.max(seconds.cast_unsigned()))
        }
        _ => PolicyVersion(next),
    }
}

pub(crate) fn validate(policy: &Policy) -> Result<(), Rejection> {
    let is_valid_rule = |rule: &crate::model::Rule| {
        // A rule may not name the basis kind `Kept`. That kind records a decision to keep a booking
        // after its basis was lost, which no rule can grant or deny.
        rule.basis != BasisKind::Kept
            && rule.actions.0 != 0
            && rule.actions.0 & !Actions::ALL.0 == 0
            // A pending consent request permits only a hold, never a booking.
            && (rule.basis != BasisKind::ConsentRequest || rule.actions.0 == Action::Hold as u8)
            && rule.purposes.is_valid()
            && rule.from < rule.until
    };
    let mut seconds = [policy.answer_seconds, policy.decide_seconds, policy.justify_seconds]
        .into_iter()
        .chain(policy.overdue_seconds);
    let bound = if policy.rules.len() > POLICY_RULES_MAX
        || !policy.rules.iter().all(is_valid_rule)
        || policy.feed_senders().len() > FEED_SENDERS_MAX
    {
        Limit::Rules
    } else if policy.cohorts.len() > COHORTS_MAX
        || policy.cohorts.iter().any(|cohort| cohort.born_from > cohort.born_through)
    {
        Limit::Cohorts
    } else if !seconds
        .all(|s| (POLICY_TIMEOUT_SECONDS_MIN..=POLICY_TIMEOUT_SECONDS_MAX).contains(&s))
    {
        Limit::PolicySeconds
    } else if policy.credential_days == 0 {
        Limit::CredentialDays
    } else if !policy.routing.is_valid() {
        Limit::Weights
    } else if (1..JOURNAL_DAYS_MIN).contains(&policy.journal_days.0) {
        Limit::JournalDays
    } else if policy
        .details_days
        .is_some_and(|days| !(1..=DETAILS_RETENTION_DAYS_MAX).contains(&days))
    {
        Limit::DetailsDays
    } else if !policy.referral.is_valid() {
        Limit::ReferralTimes
    } else {
        return Ok(());
    };
    Err(Rejection::OutOfBounds { bound })
}
