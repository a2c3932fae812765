//! Generates policy versions: typical ones, ones whose rules start or end soon, and invalid ones.

use super::draft::Draft;
use ledger::Act;
use ledger::limits::{
    COHORTS_MAX, POLICY_SECONDS_MAX, POLICY_SECONDS_MIN, REACH_SECONDS_MAX, RULES_MAX,
};
use ledger::model::{
    Added, Author, BasisKind, ByTriage, CalendarOwner, Cohort, Deed, Deeds, Disposal,
    EvidenceRules, Feature, FeatureLevel, InstitutionTimes, JournalDays, Moment, Overcapacity,
    Policy, PolicyVersion, Purpose, Purposes, Reach, ReferralTimes, Role, Roles, Routing, Rule,
    Text, Triage,
};
use ledger::operations::{EndLogins, PutCalendar, PutPolicy, RaiseLevel};

/// A search radius that widens every minute.
const REACH: Reach =
    Reach { way: ByTriage([0, 0, 3_600, 600, 600]), stay: ByTriage([60; 5]), growth: 4 };

impl Draft<'_> {
    pub fn put_policy(&mut self) -> Act {
        let current = u32::try_from(self.model.policies.len()).unwrap_or(u32::MAX);
        let replaces = if self.chance.once_in(10) { current + 1 } else { current };
        let replaces = (replaces > 0).then_some(PolicyVersion(replaces));
        let mut policy = self.policy();
        match self.chance.below(60) {
            0 => policy.rules = vec![rule(BasisKind::Consent); RULES_MAX + 1],
            1 => policy.rules.push(rule(BasisKind::Kept)),
            2 => policy.rules.push(Rule { deeds: Deeds(0), ..rule(BasisKind::Consent) }),
            3 => policy.rules.push(Rule { deeds: Deeds(16), ..rule(BasisKind::Consent) }),
            4 => policy.rules.push(Rule { deeds: Deeds::ALL, ..rule(BasisKind::ConsentRequest) }),
            5 => policy.rules.push(Rule { until: self.now, from: self.now, ..asking() }),
            6 => policy.rules.push(Rule { purposes: Purposes(0), ..asking() }),
            7 => policy.cohorts = vec![cohort(1900, 1950, Moment::ZERO); COHORTS_MAX + 1],
            8 => policy.cohorts.push(cohort(1951, 1950, Moment::ZERO)),
            9 => policy.answer_seconds = POLICY_SECONDS_MIN - 1,
            10 => policy.decide_seconds = POLICY_SECONDS_MAX + 1,
            11 => policy.justify_seconds = 0,
            12 | 13 => policy.credential_days = 0,
            17 => policy.overdue_seconds = Added(Some(POLICY_SECONDS_MAX + 1)),
            14..17 => policy.referral = self.untimely().into(),
            _ => {}
        }
        Act::PutPolicy(PutPolicy { replaces, policy })
    }

    /// Generates a raise to any existing feature level, which may already be in force.
    pub fn raise_level(&mut self) -> Act {
        let newest = FeatureLevel::NEWEST.0.into();
        let to = FeatureLevel(u16::try_from(self.chance.between(1, newest)).unwrap_or(1));
        Act::RaiseLevel(RaiseLevel { to })
    }

    /// Generates a token revocation for one of a few principals, so that each is revoked
    /// repeatedly.
    pub fn end_logins(&mut self) -> Act {
        let role = self.chance.one_of([Role::Desk, Role::Citizen, Role::Operator]);
        let principal = u64::from(self.chance.below(3));
        Act::EndLogins(EndLogins { author: Author { principal, role } })
    }

    pub fn put_calendar(&mut self) -> Act {
        let owner = match self.chance.once_in(2) {
            true => CalendarOwner::AtService { service: self.service(|_| true) },
            false => CalendarOwner::OfPerson { person: self.somebody() },
        };
        let hash = self.chance.one_of([None, Some([1; 32]), Some([2; 32])]);
        Act::PutCalendar(PutCalendar { owner, hash })
    }

    /// Generates a valid policy.
    pub fn policy(&mut self) -> Policy {
        let kinds = [
            BasisKind::Consent,
            BasisKind::JudicialOrder,
            BasisKind::Emergency,
            BasisKind::ConsentRequest,
        ];
        let mut rules: Vec<_> = kinds.map(|kind| self.rule(kind)).into();
        if self.chance.once_in(3) {
            rules.reverse();
        }
        rules.retain(|_| !self.chance.once_in(6));
        let later = self.now.plus_seconds(self.chance.one_of([1, 60, 600]));
        let seconds = [60, 60, 120, 600];
        let sets_evidence =
            self.model.level.supports(Feature::ConsentEvidence) && self.chance.once_in(3);
        let purposes = [Purposes(0), Purpose::Booking.into(), Purposes::ALL];
        let evidence = sets_evidence.then(|| EvidenceRules {
            staff_statement: self.chance.one_of(purposes),
            countersigned: self.chance.one_of(purposes),
        });
        Policy {
            journal_days: JournalDays(0),
            overdue_seconds: Added(self.chance.once_in(2).then_some(60)),
            evidence: Added(evidence),
            feeders: Added(None),
            routing: Routing::usual(),
            referral: self.referral_times().into(),
            source: Text::new("Decreto").unwrap_or_default(),
            rules,
            unaffiliated: (!self.chance.once_in(4)).then(|| self.institution()),
            person_required: self.chance.one_of([Moment::MAX, Moment::MAX, later, self.now]),
            emergency: self.chance.one_of([Triage::Orange, Triage::Orange, Triage::Red]),
            answer_seconds: self.chance.one_of(seconds),
            decide_seconds: self.chance.one_of(seconds),
            undecided: self.chance.one_of([Disposal::Keep, Disposal::Release]),
            justify_seconds: self.chance.one_of(seconds),
            order_roles: Roles(1 << Role::Operator as u8),
            credential_days: self.chance.one_of([1, 2, 10, u16::MAX]),
            cohorts: vec![cohort(1900, 1950, Moment::ZERO), cohort(1951, 1970, later)],
        }
    }

    /// Generates referral time limits, usually short ones.
    fn referral_times(&mut self) -> ReferralTimes {
        let usual = ReferralTimes::usual();
        if self.chance.once_in(3) {
            return usual;
        }
        let within = ByTriage([0, 20, 60, 120, 600]);
        let own = InstitutionTimes { institution: self.institution(), within };
        ReferralTimes {
            within: ByTriage([0, 60, 120, 400, 900]),
            institutions: if self.chance.once_in(2) { vec![own] } else { Vec::new() },
            answer: ByTriage([20, 40, 60, 80, 100]),
            triage_seconds: self.chance.one_of([60, 300]),
            return_seconds: self.chance.one_of([60, 900]),
            expire_seconds: self.chance.one_of([60, 120, 600]),
            reach: Added(self.chance.once_in(2).then_some(REACH)),
            overcapacity: Added(self.chance.once_in(2).then(|| beyond(REACH_SECONDS_MAX, "lleno"))),
            ..usual
        }
    }

    /// Generates invalid referral settings.
    fn untimely(&mut self) -> ReferralTimes {
        let usual = ReferralTimes::usual();
        let own = InstitutionTimes { institution: self.institution(), within: usual.within };
        match self.chance.below(12) {
            0 => ReferralTimes { within: ByTriage([9, 8, 10, 11, 12]), ..usual },
            1 => ReferralTimes { within: ByTriage([POLICY_SECONDS_MAX + 1; 5]), ..usual },
            2 => ReferralTimes { answer: ByTriage([0; 5]), ..usual },
            3 => ReferralTimes { invitations: 0, ..usual },
            4 => ReferralTimes { expire_seconds: POLICY_SECONDS_MIN - 1, ..usual },
            5 => ReferralTimes { return_seconds: POLICY_SECONDS_MAX + 1, ..usual },
            6 => ReferralTimes { reach: Added(Some(Reach { growth: 1, ..REACH })), ..usual },
            7 => {
                let way = ByTriage([REACH_SECONDS_MAX + 1; 5]);
                ReferralTimes { reach: Added(Some(Reach { way, ..REACH })), ..usual }
            }
            8 => ReferralTimes { overcapacity: Added(Some(beyond(60, ""))), ..usual },
            9 => {
                let far = beyond(REACH_SECONDS_MAX + 1, "lleno");
                ReferralTimes { overcapacity: Added(Some(far)), ..usual }
            }
            10 => {
                let nobody = Overcapacity { beds: 0, ..beyond(60, "lleno") };
                ReferralTimes { overcapacity: Added(Some(nobody)), ..usual }
            }
            _ => ReferralTimes { institutions: vec![own; 2], ..usual },
        }
    }

    /// Generates a rule that is usually in force, but may start soon, end soon, or omit an action.
    fn rule(&mut self, kind: BasisKind) -> Rule {
        let mut rule = if kind == BasisKind::ConsentRequest { asking() } else { rule(kind) };
        let soon = self.now.plus_seconds(self.chance.one_of([1, 60, 600]));
        match self.chance.below(10) {
            0 | 1 => rule.from = soon,
            2 => rule.until = soon,
            3 if kind != BasisKind::ConsentRequest => {
                let without = self.chance.one_of([Deed::Book, Deed::Receive, Deed::Disclose]);
                rule.deeds = Deeds(rule.deeds.0 & !(without as u8));
            }
            _ => {}
        }
        rule
    }
}

/// Returns a rule that accepts a legal basis for every action and purpose.
pub(super) const fn rule(basis: BasisKind) -> Rule {
    Rule {
        basis,
        deeds: Deeds::ALL,
        purposes: Purposes::ALL,
        from: Moment::ZERO,
        until: Moment::MAX,
    }
}

/// Returns the rule that allows a hold while the patient is asked for consent.
pub(super) const fn asking() -> Rule {
    Rule { deeds: Deeds(Deed::Hold as u8), ..rule(BasisKind::ConsentRequest) }
}

const fn cohort(born_from: u16, born_through: u16, opens: Moment) -> Cohort {
    Cohort { born_from, born_through, opens }
}

/// Returns the overcapacity rule: an emergency patient goes to a full ward if no bed is free within
/// this travel time.
fn beyond(way_seconds: u32, reason: &str) -> Overcapacity {
    Overcapacity { way_seconds, beds: 2, reason: Text::new(reason).unwrap_or_default() }
}
