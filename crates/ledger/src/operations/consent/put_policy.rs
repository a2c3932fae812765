//! Set a new version of the policy.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{
    COHORTS_MAX, FEEDERS_MAX, JOURNAL_DAYS_MIN, POLICIES_MAX, POLICY_SECONDS_MAX,
    POLICY_SECONDS_MIN, RULES_MAX,
};
use crate::model::{BasisKind, Deed, Deeds, Policy, PolicyVersion};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Replaces the policy, if its current version is the expected one. Rules carry their own effective
/// dates, so a rule for next year can be added today.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct PutPolicy {
    /// The version that it replaces; `None` for the first.
    pub replaces: Option<PolicyVersion>,
    /// The policy.
    pub policy: Policy,
}

impl PutPolicy {
    /// Returns the new version. Rejections, in order: [`Refusal::RoleMissing`],
    /// [`Refusal::OutOfBounds`], [`Refusal::UnknownInstitution`], [`Refusal::PolicyMoved`],
    /// [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        judge(&self.policy)?;
        let own = self.policy.referral.institutions.iter().map(|times| times.institution);
        let mut named = self.policy.unaffiliated.into_iter().chain(own);
        if !named.all(|code| step.state.institutions.contains_key(&code)) {
            return Err(Refusal::UnknownInstitution);
        }
        let current = step.state.permissions.version();
        if current != self.replaces {
            let current = current.unwrap_or(PolicyVersion(0));
            return Err(Refusal::PolicyMoved { current });
        }
        let number = current.map_or(1, |version| version.0 + 1);
        if u64::from(number) > POLICIES_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Policies });
        }

        step.state.permissions.policies.insert(u64::from(number), self.policy.clone());
        let version = PolicyVersion(number);
        step.policy = Some(version);
        step.happened(None, Happening::PolicyPut { version });
        Ok(Done::Policy(version))
    }
}

fn judge(policy: &Policy) -> Result<(), Refusal> {
    let sound = |rule: &crate::model::Rule| {
        // `Kept` is the patient's decision, which no policy rule can grant or deny.
        rule.basis != BasisKind::Kept
            && rule.deeds.0 != 0
            && rule.deeds.0 & !Deeds::ALL.0 == 0
            // A pending consent request permits only a hold, never a booking.
            && (rule.basis != BasisKind::ConsentRequest || rule.deeds.0 == Deed::Hold as u8)
            && rule.purposes.is_sound()
            && rule.from < rule.until
    };
    let seconds = [policy.answer_seconds, policy.decide_seconds, policy.justify_seconds];
    let mut seconds = seconds.into_iter().chain(policy.overdue_seconds.0);
    let bound = if policy.rules.len() > RULES_MAX
        || !policy.rules.iter().all(sound)
        || policy.feeders().len() > FEEDERS_MAX
    {
        Bound::Rules
    } else if policy.cohorts.len() > COHORTS_MAX
        || policy.cohorts.iter().any(|cohort| cohort.born_from > cohort.born_through)
    {
        Bound::Cohorts
    } else if !seconds.all(|s| (POLICY_SECONDS_MIN..=POLICY_SECONDS_MAX).contains(&s)) {
        Bound::PolicySeconds
    } else if policy.credential_days == 0 {
        Bound::CredentialDays
    } else if !policy.routing.is_sound() {
        Bound::Weights
    } else if (1..JOURNAL_DAYS_MIN).contains(&policy.journal_days.0) {
        Bound::JournalDays
    } else if !policy.referral.is_sound() {
        Bound::ReferralTimes
    } else {
        return Ok(());
    };
    Err(Refusal::OutOfBounds { bound })
}
