//! Generates policy versions: typical ones, ones whose rules start or end soon, and invalid ones.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::limits::{
    COHORTS_MAX, DETAILS_RETENTION_DAYS_MAX, POLICY_RULES_MAX, POLICY_TIMEOUT_SECONDS_MAX,
    POLICY_TIMEOUT_SECONDS_MIN, RADIUS_SECONDS_MAX,
};
use ledger::model::{
    Action, Actions, Author, BasisKind, ByTriage, CalendarOwner, Cohort, Disposition,
    EvidenceRules, Feature, FeatureLevel, InstitutionTimes, JournalDays, Moment, Overcapacity,
    Policy, PolicyVersion, Purpose, Purposes, ReferralTimes, Role, Roles, Routing, Rule,
    SearchRadius, Text, Triage,
};
use ledger::operations::{EndLogins, PutCalendar, PutPolicy, RaiseLevel};

/// A search radius that widens every minute.
const WIDENING_RADIUS: SearchRadius = SearchRadius {
    radius: ByTriage([0, 0, 3_600, 600, 600]),
    widen_after: ByTriage([60; 5]),
    growth: 4,
};

impl CommandDraft<'_> {
    pub fn put_policy(&mut self) -> Operation {
        let current = u32::try_from(self.model.policies.len()).unwrap_or(u32::MAX);
        let replaces = if self.rng.once_in(10) { current + 1 } else { current };
        let replaces = (replaces > 0).then_some(PolicyVersion(replaces));
        let mut policy = self.policy();
        match self.rng.below(60) {
            0 => policy.rules = vec![permissive_rule(BasisKind::Consent); POLICY_RULES_MAX + 1],
            1 => policy.rules.push(permissive_rule(BasisKind::Kept)),
            2 => policy
                .rules
                .push(Rule { actions: Actions(0), ..permissive_rule(BasisKind::Consent) }),
            3 => policy
                .rules
                .push(Rule { actions: Actions(16), ..permissive_rule(BasisKind::Consent) }),
            4 => policy
                .rules
                .push(Rule { actions: Actions::ALL, ..permissive_rule(BasisKind::ConsentRequest) }),
            5 => policy.rules.push(Rule {
                until: self.now,
                from: self.now,
                ..consent_request_rule()
            }),
            6 => policy.rules.push(Rule { purposes: Purposes(0), ..consent_request_rule() }),
            7 => policy.cohorts = vec![cohort(1900, 1950, Moment::ZERO); COHORTS_MAX + 1],
            8 => policy.cohorts.push(cohort(1951, 1950, Moment::ZERO)),
            9 => policy.answer_seconds = POLICY_TIMEOUT_SECONDS_MIN - 1,
            10 => policy.decide_seconds = POLICY_TIMEOUT_SECONDS_MAX + 1,
            11 => policy.justify_seconds = 0,
            12 | 13 => policy.credential_days = 0,
            17 => policy.overdue_seconds = Some(POLICY_TIMEOUT_SECONDS_MAX + 1),
            18..21 if self.model.level.supports(Feature::PatientDetails) => {
                policy.details_days = Some(self.rng.one_of([0, DETAILS_RETENTION_DAYS_MAX + 1]));
            }
            roll @ 21..45 if self.model.level.supports(Feature::JobPermissions) => {
                policy.enforce_jobs = Some(roll < 40);
            }
            14..17 => policy.referral = self.invalid_referral_times().into(),
            _ => {}
        }
        Operation::PutPolicy(PutPolicy { replaces, policy })
    }

    /// Generates a `RaiseLevel` operation to a random existing feature level, which the cluster may
    /// already have reached.
    pub fn raise_feature_level(&mut self) -> Operation {
        let newest = FeatureLevel::NEWEST.0.into();
        let to = FeatureLevel(u16::try_from(self.rng.between(1, newest)).unwrap_or(1));
        Operation::RaiseLevel(RaiseLevel { to })
    }

    /// Generates an `EndLogins` operation, which revokes a user's tokens. It picks from only a few
    /// users, so that the same user's tokens are revoked repeatedly.
    pub fn revoke_logins(&mut self) -> Operation {
        let role = self.rng.one_of([Role::Desk, Role::Citizen, Role::Operator]);
        let principal = u64::from(self.rng.below(3));
        Operation::EndLogins(EndLogins { author: Author { principal, role } })
    }

    pub fn put_calendar(&mut self) -> Operation {
        let owner = if self.rng.once_in(2) {
            CalendarOwner::AtService { service: self.pick_service(|_| true) }
        } else {
            CalendarOwner::OfPerson { person: self.random_person() }
        };
        let hash = self.rng.one_of([None, Some([1; 32]), Some([2; 32])]);
        Operation::PutCalendar(PutCalendar { owner, hash })
    }

    /// Generates a valid policy.
    pub fn policy(&mut self) -> Policy {
        let kinds = [
            BasisKind::Consent,
            BasisKind::JudicialOrder,
            BasisKind::Emergency,
            BasisKind::ConsentRequest,
        ];
        let mut rules: Vec<_> = kinds.map(|kind| self.permissive_rule(kind)).into();
        if self.rng.once_in(3) {
            rules.reverse();
        }
        rules.retain(|_| !self.rng.once_in(6));
        let later = self.now.plus_seconds(self.rng.one_of([1, 60, 600]));
        let seconds = [60, 60, 120, 600];
        let sets_evidence =
            self.model.level.supports(Feature::ConsentEvidence) && self.rng.once_in(3);
        let stores_details =
            self.model.level.supports(Feature::PatientDetails) && !self.rng.once_in(5);
        let evicts_consents =
            self.model.level.supports(Feature::ConsentRetention) && stores_details;
        let purposes = [Purposes(0), Purpose::Booking.into(), Purposes::BASE];
        let evidence = sets_evidence.then(|| EvidenceRules {
            staff_statement: self.rng.one_of(purposes),
            countersigned: self.rng.one_of(purposes),
        });
        Policy {
            journal_days: JournalDays(0),
            capabilities: None,
            pathways: self.pathway_table(),
            enforce_jobs: None,
            ended_consent_days: evicts_consents.then_some(1),
            overdue_seconds: self.rng.once_in(2).then_some(60),
            evidence,
            feeders: None,
            details_days: stores_details.then(|| self.rng.one_of([1, 1, 2])),
            routing: Routing { queues: self.queue_rule(), ..Routing::standard() },
            referral: self.referral_times().into(),
            source: Text::new("Decreto").unwrap_or_default(),
            rules,
            unaffiliated: (!self.rng.once_in(4)).then(|| self.institution()),
            person_required: self.rng.one_of([Moment::MAX, Moment::MAX, later, self.now]),
            emergency: self.rng.one_of([Triage::Orange, Triage::Orange, Triage::Red]),
            answer_seconds: self.rng.one_of(seconds),
            decide_seconds: self.rng.one_of(seconds),
            default_disposition: self.rng.one_of([Disposition::Keep, Disposition::Release]),
            justify_seconds: self.rng.one_of(seconds),
            order_roles: Roles(1 << Role::Operator as u8),
            credential_days: self.rng.one_of([1, 2, 10, u16::MAX]),
            cohorts: vec![cohort(1900, 1950, Moment::ZERO), cohort(1951, 1970, later)],
        }
    }

    /// Generates referral time limits, usually short ones.
    fn referral_times(&mut self) -> ReferralTimes {
        let usual = ReferralTimes::standard();
        if self.rng.once_in(3) {
            return usual;
        }
        let within = ByTriage([0, 20, 60, 120, 600]);
        let own = InstitutionTimes { institution: self.institution(), within };
        ReferralTimes {
            within: ByTriage([0, 60, 120, 400, 900]),
            institutions: if self.rng.once_in(2) { vec![own] } else { Vec::new() },
            answer: ByTriage([20, 40, 60, 80, 100]),
            routine_working_days: self.model.level.supports(Feature::RoutineReferrals).then_some(3),
            triage_seconds: self.rng.one_of([60, 300]),
            return_seconds: self.rng.one_of([60, 900]),
            expire_seconds: self.rng.one_of([60, 120, 600]),
            search_radius: self.rng.once_in(2).then_some(WIDENING_RADIUS),
            overcapacity: self
                .rng
                .once_in(2)
                .then(|| overcapacity_rule(RADIUS_SECONDS_MAX, "lleno")),
            ..usual
        }
    }

    /// Generates invalid referral settings.
    fn invalid_referral_times(&mut self) -> ReferralTimes {
        let usual = ReferralTimes::standard();
        let own = InstitutionTimes { institution: self.institution(), within: usual.within };
        match self.rng.below(12) {
            0 => ReferralTimes { within: ByTriage([9, 8, 10, 11, 12]), ..usual },
            1 => ReferralTimes { within: ByTriage([POLICY_TIMEOUT_SECONDS_MAX + 1; 5]), ..usual },
            2 => ReferralTimes { answer: ByTriage([0; 5]), ..usual },
            3 => ReferralTimes { invitations: 0, ..usual },
            4 => ReferralTimes { expire_seconds: POLICY_TIMEOUT_SECONDS_MIN - 1, ..usual },
            5 => ReferralTimes { return_seconds: POLICY_TIMEOUT_SECONDS_MAX + 1, ..usual },
            6 => ReferralTimes {
                search_radius: Some(SearchRadius { growth: 1, ..WIDENING_RADIUS }),
                ..usual
            },
            7 => {
                let radius = ByTriage([RADIUS_SECONDS_MAX + 1; 5]);
                ReferralTimes {
                    search_radius: Some(SearchRadius { radius, ..WIDENING_RADIUS }),
                    ..usual
                }
            }
            8 => ReferralTimes { overcapacity: Some(overcapacity_rule(60, "")), ..usual },
            9 => {
                let far = overcapacity_rule(RADIUS_SECONDS_MAX + 1, "lleno");
                ReferralTimes { overcapacity: Some(far), ..usual }
            }
            10 => {
                let zero_beds = Overcapacity { beds: 0, ..overcapacity_rule(60, "lleno") };
                ReferralTimes { overcapacity: Some(zero_beds), ..usual }
            }
            _ => ReferralTimes { institutions: vec![own; 2], ..usual },
        }
    }

    /// Generates a policy rule that accepts this kind of legal basis. The rule is usually in force,
    /// but may start soon, end soon, or omit an action.
    fn permissive_rule(&mut self, kind: BasisKind) -> Rule {
        let mut rule = if kind == BasisKind::ConsentRequest {
            consent_request_rule()
        } else {
            permissive_rule(kind)
        };
        let soon = self.now.plus_seconds(self.rng.one_of([1, 60, 600]));
        match self.rng.below(10) {
            0 | 1 => rule.from = soon,
            2 => rule.until = soon,
            3 if kind != BasisKind::ConsentRequest => {
                let without = self.rng.one_of([Action::Book, Action::Receive, Action::Disclose]);
                rule.actions = Actions(rule.actions.0 & !(without as u8));
            }
            _ => {}
        }
        rule
    }
}

/// Returns a rule that accepts a legal basis for every action and purpose.
pub(super) const fn permissive_rule(basis: BasisKind) -> Rule {
    Rule {
        basis,
        actions: Actions::ALL,
        purposes: Purposes::BASE,
        from: Moment::ZERO,
        until: Moment::MAX,
    }
}

/// Returns the rule that allows a hold while the patient is asked for consent.
pub(super) const fn consent_request_rule() -> Rule {
    Rule { actions: Actions(Action::Hold as u8), ..permissive_rule(BasisKind::ConsentRequest) }
}

const fn cohort(born_from: u16, born_through: u16, opens: Moment) -> Cohort {
    Cohort { born_from, born_through, opens }
}

/// Returns the overcapacity rule: an emergency patient goes to a full ward if no bed is free within
/// this travel time.
fn overcapacity_rule(extra_travel_seconds: u32, reason: &str) -> Overcapacity {
    Overcapacity { extra_travel_seconds, beds: 2, reason: Text::new(reason).unwrap_or_default() }
}
