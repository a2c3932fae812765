//! Policy versions, and justifications of emergencies.

use crate::model::Model;
use ledger::limits::{
    BEDS_PER_SERVICE_MAX, COHORTS_MAX, DETAILS_RETENTION_DAYS_MAX, HOLD_SECONDS_MAX,
    HOLD_SECONDS_MIN, INVITATIONS_MAX, POLICY_RULES_MAX, POLICY_TIMEOUT_SECONDS_MAX,
    POLICY_TIMEOUT_SECONDS_MIN, RADIUS_GROWTH_MAX, RADIUS_SECONDS_MAX, REFERRAL_INSTITUTIONS_MAX,
};
use ledger::model::{
    Action, Author, BasisKind, ByTriage, CommitmentId, Justification, JustificationId,
    JustificationReason, PersonId, Policy, PolicyVersion, ReferralTimes, Role, Rule, SearchRadius,
};
use ledger::operations::{Justify, PutPolicy, RaiseLevel};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(crate) fn put_policy(&mut self, operation: &PutPolicy) -> Result<Done, Rejection> {
        if self.author.map(|author| author.role) != Some(Role::Operator) {
            return Err(Rejection::RoleMissing);
        }
        if let Some(limit) = policy_violation(&operation.policy) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        let own = operation.policy.referral.institutions.iter().map(|own| own.institution);
        let mut named = operation.policy.unaffiliated.into_iter().chain(own);
        if named.any(|code| !self.institutions.contains_key(&code)) {
            return Err(Rejection::UnknownInstitution);
        }
        let current = self.policy().map(|(version, _)| version);
        if operation.replaces != current {
            let current = current.unwrap_or(PolicyVersion(0));
            return Err(Rejection::PolicyMoved { current });
        }

        let mut policy = operation.policy.clone();
        if policy.enforce_jobs.is_none() {
            policy.enforce_jobs = self.policies.last().and_then(|last| last.enforce_jobs);
        }
        self.install_policy(policy);
        Ok(Done::Policy(PolicyVersion(current.map_or(0, |version| version.0) + 1)))
    }

    pub(crate) fn raise_feature_level(
        &mut self,
        operation: &RaiseLevel,
    ) -> Result<Done, Rejection> {
        if self.author.map(|author| author.role) != Some(Role::Operator) {
            return Err(Rejection::RoleMissing);
        }
        self.level = self.level.max(operation.to);
        for facility in Vec::from_iter(self.facilities.keys().copied()) {
            self.apply_closure(facility);
        }
        Ok(Done::Empty)
    }

    /// Records that `author` must justify, by the policy's deadline, an emergency that was treated
    /// at another institution. Returns the ID of that pending justification.
    pub(crate) fn require_justification(
        &mut self,
        person: PersonId,
        commitment: CommitmentId,
        author: Author,
    ) -> JustificationId {
        let id = JustificationId(self.next_justification);
        self.next_justification += 1;
        let seconds = self.policies.last().map_or(0, |policy| policy.justify_seconds);
        let due = self.moment.plus_seconds(u64::from(seconds));
        let justification = Justification { person, commitment, author, due, overdue: false };
        self.justifications.insert(id, justification);
        id
    }

    pub(crate) fn justify(&mut self, operation: &Justify) -> Result<Done, Rejection> {
        if self.author.is_none() {
            return Err(Rejection::RoleMissing);
        }
        self.justifications
            .remove(&operation.justification)
            .ok_or(Rejection::UnknownJustification)?;
        Ok(match operation.reason {
            JustificationReason::DeclaredInError => {
                self.on_basis_ended(BasisKind::Emergency, operation.justification.0, None)
            }
            _ => Done::Empty,
        })
    }
}

fn policy_violation(policy: &Policy) -> Option<Limit> {
    let mut times = [policy.answer_seconds, policy.decide_seconds, policy.justify_seconds]
        .into_iter()
        .chain(policy.overdue_seconds);
    if policy.rules.len() > POLICY_RULES_MAX || policy.rules.iter().any(is_rule_invalid) {
        Some(Limit::Rules)
    } else if policy.cohorts.len() > COHORTS_MAX
        || policy.cohorts.iter().any(|cohort| cohort.born_through < cohort.born_from)
    {
        Some(Limit::Cohorts)
    } else if !times
        .all(|time| (POLICY_TIMEOUT_SECONDS_MIN..=POLICY_TIMEOUT_SECONDS_MAX).contains(&time))
    {
        Some(Limit::PolicySeconds)
    } else {
        let days = (policy.credential_days < 1).then_some(Limit::CredentialDays);
        let details =
            policy.details_days.filter(|days| *days < 1 || *days > DETAILS_RETENTION_DAYS_MAX);
        let days = days.or(details.map(|_| Limit::DetailsDays));
        days.or_else(|| {
            are_referral_times_invalid(&policy.referral).then_some(Limit::ReferralTimes)
        })
    }
}

/// Returns whether referral time limits are invalid: a less urgent level has a shorter target, an
/// answer may take longer than a hold lasts, or a stage would never end.
fn are_referral_times_invalid(times: &ReferralTimes) -> bool {
    let is_misordered = |within: &ByTriage| {
        within.0.windows(2).any(|pair| pair[0] > pair[1])
            || within.0.iter().any(|seconds| *seconds > POLICY_TIMEOUT_SECONDS_MAX)
    };
    let ends = [times.triage_seconds, times.return_seconds, times.expire_seconds];
    let codes = times.institutions.windows(2);
    is_misordered(&times.within)
        || times.institutions.iter().any(|own| is_misordered(&own.within))
        || times.institutions.len() > REFERRAL_INSTITUTIONS_MAX
        || codes.into_iter().any(|pair| pair[0].institution >= pair[1].institution)
        || times.answer.0.iter().any(|s| *s < HOLD_SECONDS_MIN || *s > HOLD_SECONDS_MAX)
        || times.routine_working_days.is_some_and(|days| days == 0 || days > 15)
        || times.invitations == 0
        || usize::from(times.invitations) > INVITATIONS_MAX
        || ends.iter().any(|s| *s < POLICY_TIMEOUT_SECONDS_MIN || *s > POLICY_TIMEOUT_SECONDS_MAX)
        || times.search_radius.is_some_and(|reach| is_search_radius_invalid(&reach))
        || times.overcapacity.as_ref().is_some_and(|overcapacity| {
            let beds = overcapacity.beds == 0 || overcapacity.beds > BEDS_PER_SERVICE_MAX;
            beds || overcapacity.extra_travel_seconds > RADIUS_SECONDS_MAX
                || overcapacity.reason.is_empty()
        })
}

/// Returns whether search radius settings are out of bounds, or would let the radius grow too
/// slowly to ever cover the whole country.
fn is_search_radius_invalid(reach: &SearchRadius) -> bool {
    reach.growth < 2
        || reach.growth > RADIUS_GROWTH_MAX
        || reach.radius.0.iter().any(|s| *s > RADIUS_SECONDS_MAX)
        || reach.widen_after.0.iter().any(|s| *s > POLICY_TIMEOUT_SECONDS_MAX)
}

fn is_rule_invalid(rule: &Rule) -> bool {
    let beyond_holding = rule.actions.0 != Action::Hold as u8;
    rule.basis == BasisKind::Kept
        || rule.basis == BasisKind::ConsentRequest && beyond_holding
        || !(1..=15).contains(&rule.actions.0)
        || !(1..=63).contains(&rule.purposes.0)
        || rule.until <= rule.from
}
