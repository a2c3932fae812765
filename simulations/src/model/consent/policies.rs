//! Policy versions, and justifications of emergencies.

use crate::model::Model;
use ledger::limits::{
    BEDS_PER_SERVICE_MAX, COHORTS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, INVITATIONS_MAX,
    POLICY_SECONDS_MAX, POLICY_SECONDS_MIN, REACH_GROWTH_MAX, REACH_SECONDS_MAX,
    REFERRAL_INSTITUTIONS_MAX, RULES_MAX,
};
use ledger::model::{
    Author, BasisKind, ByTriage, CommitmentId, Deed, Justification, JustificationId,
    JustificationReason, PersonId, Policy, PolicyVersion, Reach, ReferralTimes, Role, Rule,
};
use ledger::operations::{Justify, PutPolicy, RaiseLevel};
use ledger::{Bound, Done, Refusal};

impl Model {
    pub(crate) fn put_policy(&mut self, act: &PutPolicy) -> Result<Done, Refusal> {
        if self.author.map(|author| author.role) != Some(Role::Operator) {
            return Err(Refusal::RoleMissing);
        }
        if let Some(bound) = unsound(&act.policy) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let own = act.policy.referral.institutions.iter().map(|own| own.institution);
        let mut named = act.policy.unaffiliated.into_iter().chain(own);
        if named.any(|code| !self.institutions.contains_key(&code)) {
            return Err(Refusal::UnknownInstitution);
        }
        let current = self.policy().map(|(version, _)| version);
        if act.replaces != current {
            let current = current.unwrap_or(PolicyVersion(0));
            return Err(Refusal::PolicyMoved { current });
        }

        self.policies.push(act.policy.clone());
        Ok(Done::Policy(PolicyVersion(current.map_or(0, |version| version.0) + 1)))
    }

    pub(crate) fn raise_level(&mut self, act: &RaiseLevel) -> Result<Done, Refusal> {
        if self.author.map(|author| author.role) != Some(Role::Operator) {
            return Err(Refusal::RoleMissing);
        }
        self.level = self.level.max(act.to);
        Ok(Done::Plain)
    }

    /// Creates the pending justification for a cross-institution emergency, and returns its ID.
    pub(crate) fn owe(
        &mut self,
        person: PersonId,
        commitment: CommitmentId,
        author: Author,
    ) -> JustificationId {
        let id = JustificationId(self.next_justification);
        self.next_justification += 1;
        let seconds = self.policies.last().map_or(0, |policy| policy.justify_seconds);
        let due = self.moment.plus_seconds(u64::from(seconds));
        let owed = Justification { person, commitment, author, due, overdue: false };
        self.owed.insert(id, owed);
        id
    }

    pub(crate) fn justify(&mut self, act: &Justify) -> Result<Done, Refusal> {
        if self.author.is_none() {
            return Err(Refusal::RoleMissing);
        }
        self.owed.remove(&act.justification).ok_or(Refusal::UnknownJustification)?;
        Ok(match act.reason {
            JustificationReason::DeclaredInError => {
                self.lose(BasisKind::Emergency, act.justification.0, None)
            }
            _ => Done::Plain,
        })
    }
}

fn unsound(policy: &Policy) -> Option<Bound> {
    let times = [policy.answer_seconds, policy.decide_seconds, policy.justify_seconds];
    let mut times = times.into_iter().chain(policy.overdue_seconds.0);
    if policy.rules.len() > RULES_MAX || policy.rules.iter().any(senseless) {
        Some(Bound::Rules)
    } else if policy.cohorts.len() > COHORTS_MAX
        || policy.cohorts.iter().any(|cohort| cohort.born_through < cohort.born_from)
    {
        Some(Bound::Cohorts)
    } else if !times.all(|time| (POLICY_SECONDS_MIN..=POLICY_SECONDS_MAX).contains(&time)) {
        Some(Bound::PolicySeconds)
    } else {
        let days = (policy.credential_days < 1).then_some(Bound::CredentialDays);
        days.or_else(|| untimely(&policy.referral).then_some(Bound::ReferralTimes))
    }
}

/// Returns whether referral time limits are invalid: a less urgent level has a shorter target, an
/// answer may take longer than a hold lasts, or a stage would never end.
fn untimely(times: &ReferralTimes) -> bool {
    let unfair = |within: &ByTriage| {
        within.0.windows(2).any(|pair| pair[0] > pair[1])
            || within.0.iter().any(|seconds| *seconds > POLICY_SECONDS_MAX)
    };
    let ends = [times.triage_seconds, times.return_seconds, times.expire_seconds];
    let codes = times.institutions.windows(2);
    unfair(&times.within)
        || times.institutions.iter().any(|own| unfair(&own.within))
        || times.institutions.len() > REFERRAL_INSTITUTIONS_MAX
        || codes.into_iter().any(|pair| pair[0].institution >= pair[1].institution)
        || times.answer.0.iter().any(|s| *s < HOLD_SECONDS_MIN || *s > HOLD_SECONDS_MAX)
        || times.invitations == 0
        || usize::from(times.invitations) > INVITATIONS_MAX
        || ends.iter().any(|s| *s < POLICY_SECONDS_MIN || *s > POLICY_SECONDS_MAX)
        || times.reach.0.is_some_and(|reach| endless(&reach))
        || times.overcapacity.0.as_ref().is_some_and(|beyond| {
            let beds = beyond.beds == 0 || beyond.beds > BEDS_PER_SERVICE_MAX;
            beds || beyond.way_seconds > REACH_SECONDS_MAX || beyond.reason.is_empty()
        })
}

/// Returns whether a search radius might never cover the whole country.
fn endless(reach: &Reach) -> bool {
    reach.growth < 2
        || reach.growth > REACH_GROWTH_MAX
        || reach.way.0.iter().any(|s| *s > REACH_SECONDS_MAX)
        || reach.stay.0.iter().any(|s| *s > POLICY_SECONDS_MAX)
}

fn senseless(rule: &Rule) -> bool {
    let beyond_holding = rule.deeds.0 != Deed::Hold as u8;
    rule.basis == BasisKind::Kept
        || rule.basis == BasisKind::ConsentRequest && beyond_holding
        || !(1..=15).contains(&rule.deeds.0)
        || !(1..=31).contains(&rule.purposes.0)
        || rule.until <= rule.from
}
