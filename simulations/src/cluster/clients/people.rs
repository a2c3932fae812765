//! The people and policies of a run. There are few people, so that every consent matters, and two
//! institutions, so that half of all bookings cross institutions. Each policy version is derived
//! from its number alone, so that a checker can rebuild it from the journal.

use crate::cluster::clock::true_time;
use crate::cluster::country::operator;
use crate::cluster::gateway::link;
use ledger::model::{
    Action, Actions, BasisKind, Coverage, Day, Disposition, InstitutionCode, JournalDays, Moment,
    Overcapacity, PersonId, Policy, PolicyVersion, Purpose, Purposes, ReferralTimes, Role, Roles,
    Routing, Rule, Scope, Text, Triage,
};
use ledger::operations::{AffiliationLine, FeedAffiliations, PutPolicy};
use ledger::{Command, Operation};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use std::num::NonZeroU128;

/// The number of patients that are registered in a simulation run.
pub const PEOPLE_COUNT: u32 = 24;
/// Spacing of the policy versions' start times: version `n` starts `n` times this many microseconds
/// into the run. In every third version, consent is a valid legal basis only from that start time,
/// which may fall before or after the version is installed.
const POLICY_STEP_MICROS: u64 = 3_000_000;

/// Returns one of the two institutions, by the parity of `number`. Even-numbered people and
/// facilities belong to the first institution, and odd-numbered ones to the second.
pub fn institution(number: u32) -> InstitutionCode {
    let code = if number.is_multiple_of(2) { "IMB" } else { "IMS" };
    InstitutionCode::parse(code).expect("three letters")
}

/// Picks a random person.
pub fn random_person(rng: &mut ChaCha8Rng) -> PersonId {
    person(rng.random_range(0..PEOPLE_COUNT))
}

fn person(number: u32) -> PersonId {
    let number = u128::from(number) + 1;
    PersonId(NonZeroU128::MIN.saturating_add(number << 64 | number))
}

/// Returns the commands that register everyone and install the first policy.
pub fn bootstrap_commands() -> Vec<Command> {
    let feeds = (0..2).map(|institution| {
        let members = (0..PEOPLE_COUNT).filter(|number| number % 2 == institution);
        let lines = members.map(|number| affiliation_line(number, Coverage::Active)).collect();
        affiliation_feed(institution, 1, lines)
    });
    let mut commands: Vec<_> = feeds.map(Command::without_request_id).collect();
    let put = PutPolicy { replaces: None, policy: policy_with_details(PolicyVersion(1)) };
    commands.push(Command {
        author: Some(operator()),
        ..Command::without_request_id(Operation::PutPolicy(put))
    });
    commands
}

/// Generates an affiliation feed message with one line, which activates or suspends the coverage of
/// a random person of this institution.
pub fn coverage_change(rng: &mut ChaCha8Rng, institution: u32, sequence: u64) -> Operation {
    let number = 2 * rng.random_range(0..PEOPLE_COUNT / 2) + institution;
    let suspended = rng.random_ratio(1, 3);
    let coverage = if suspended { Coverage::Suspended } else { Coverage::Active };
    affiliation_feed(institution, sequence, vec![affiliation_line(number, coverage)])
}

fn affiliation_feed(institution: u32, sequence: u64, lines: Vec<AffiliationLine>) -> Operation {
    let institution = self::institution(institution);
    Operation::FeedAffiliations(FeedAffiliations { institution, sequence, lines })
}

fn affiliation_line(number: u32, coverage: Coverage) -> AffiliationLine {
    AffiliationLine {
        person: person(number),
        link: Some(link(number)),
        coverage,
        from: Day(0),
        until: Day::MAX,
    }
}

/// Generates a consent scope. It covers either all purposes or only viewing availability and
/// referral documents, and either all institutions or only `institution(0)`.
pub fn random_scope(rng: &mut ChaCha8Rng, now: Moment) -> Scope {
    let view_only = Purposes(Purpose::Availability as u8 | Purpose::ReferralDocuments as u8);
    let seconds = [3, 10, 3_600, 90_000, 200_000, 200_000];
    Scope {
        purposes: if rng.random_ratio(1, 6) { view_only } else { Purposes::BASE },
        institutions: if rng.random_ratio(1, 3) { vec![institution(0)] } else { Vec::new() },
        from: Moment::ZERO,
        until: now.plus_seconds(seconds[rng.random_range(0..seconds.len())]),
    }
}

/// Returns the scope of every judicial order: all purposes, without expiry.
pub fn order_scope() -> Scope {
    Scope {
        purposes: Purposes::BASE,
        institutions: Vec::new(),
        from: Moment::ZERO,
        until: Moment::MAX,
    }
}

/// The policy's limit on how many emergency patients may be sent to a ward that is already full.
pub const OVERCAPACITY_MAX: u32 = 2;

/// As [`policy`], but it allows patients' details.
pub fn policy_with_details(version: PolicyVersion) -> Policy {
    Policy { details_days: Some(400), ..policy(version) }
}

/// Returns the policy with this version number. Consent is a valid legal basis in every version,
/// though in every third version only from that version's start time. Judicial orders, emergencies
/// and consent requests are valid bases only in some versions.
pub fn policy(version: PolicyVersion) -> Policy {
    let number = version.0;
    let start_time = true_time(u64::from(number) * POLICY_STEP_MICROS);
    let in_person = Actions(Action::Hold as u8 | Action::Book as u8 | Action::Receive as u8);
    let rule = |basis, actions| Rule {
        basis,
        actions,
        purposes: Purposes::BASE,
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    let consent = rule(BasisKind::Consent, Actions::ALL);
    let begins = if number % 3 == 2 { start_time } else { Moment::ZERO };
    let mut rules = vec![Rule { from: begins, ..consent }];
    if number % 4 != 3 {
        rules.push(rule(BasisKind::JudicialOrder, Actions::ALL));
    }
    if number % 2 == 1 {
        rules.push(rule(BasisKind::Emergency, in_person));
    }
    if number % 5 != 4 {
        rules.push(rule(BasisKind::ConsentRequest, Actions(Action::Hold as u8)));
    }
    let reason = Text::new("lleno").expect("a short text");
    let overcapacity = Overcapacity { extra_travel_seconds: 3_600, beds: OVERCAPACITY_MAX, reason };
    Policy {
        journal_days: JournalDays(0),
        capabilities: None,
        pathways: None,
        ended_consent_days: None,
        enforce_jobs: None,
        overdue_seconds: None,
        evidence: None,
        feeders: None,
        details_days: None,
        routing: Routing::standard(),
        referral: ReferralTimes { overcapacity: Some(overcapacity), ..ReferralTimes::standard() }
            .into(),
        source: Text::new("Acuerdo").expect("a short text"),
        rules,
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 60,
        decide_seconds: 60,
        default_disposition: if number.is_multiple_of(2) {
            Disposition::Keep
        } else {
            Disposition::Release
        },
        justify_seconds: 60,
        order_roles: Roles(1 << Role::Operator as u8),
        credential_days: 10,
        cohorts: Vec::new(),
    }
}
