//! Tests that people and legal-basis records are restored from a checkpoint, along with the state
//! derived from them: identifier links, per-person indexes, the record of what depends on each
//! legal basis, and timers.

use super::{restored, written};
use crate::fixture::SyntheticCountry;
use ledger::model::{
    Actions, Author, BasisKind, Channel, Cohort, CommitmentId, ConsentId, Coverage, Day,
    Disposition, Institution, InstitutionCode, JournalDays, Link, Moment, OrderId, PersonId,
    PersonStatus, Place, Policy, Purposes, ReferralTimes, Role, Roles, Routing, Rule, Scope,
    Sealed, ServiceId, Text, Triage,
};
use ledger::operations::{
    AffiliationLine, AttachEnvelope, ChangeCredential, CountersignOrder, CredentialChange,
    EnterOrder, FeedAffiliations, GrantConsent, Hold, HoldItem, HoldOrBook, MergePersons,
    PutInstitution, PutPolicy, RegisterPerson, RevokeConsent,
};
use ledger::{Command, Operation, Outcome};
use std::num::{NonZeroU8, NonZeroU128};

/// Builds a ledger with at least one of every record about people.
fn country() -> SyntheticCountry {
    let mut country = SyntheticCountry::new(4);
    country.seconds += 10;
    let until = Moment::from_seconds(country.seconds + 900_000);
    let scope =
        |institutions| Scope { purposes: Purposes::BASE, institutions, from: Moment::ZERO, until };
    let institution = Institution::with_name(text("IMSS"));
    let line = |n| AffiliationLine {
        person: person(n),
        link: Some(link(n)),
        coverage: Coverage::Active,
        from: Day(100),
        until: Day::MAX,
    };
    let grant = |n, scope| {
        let channel = Channel::Counter;
        let witness = Some(7);
        Operation::GrantConsent(GrantConsent {
            person: person(n),
            scope,
            channel,
            witness,
            evidence: None,
        })
    };
    let hold = |n, terms, triage, request_consent| {
        Operation::Hold(Hold {
            items: [HoldItem::new([Place::Bed(ServiceId(0))])].into(),
            terms,
            arrival_seconds: 0,
            person: Some(person(n)),
            triage,
            request_consent,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        })
    };
    let change =
        |n, change| Operation::ChangeCredential(ChangeCredential { person: person(n), change });
    let order = EnterOrder {
        person: person(3),
        scope: scope(vec![code("IMB")]),
        issuer: text("Juzgado"),
        case: text("1/2026"),
    };
    let operator = author(1, Role::Operator);
    let auditor = author(2, Role::Auditor);
    let operations = [
        (
            operator,
            Operation::PutInstitution(PutInstitution {
                code: code("IMS"),
                institution,
                expected: None,
            }),
        ),
        (operator, Operation::PutPolicy(PutPolicy { replaces: None, policy: policy() })),
        (
            operator,
            Operation::FeedAffiliations(FeedAffiliations {
                institution: code("IMS"),
                sequence: 1,
                lines: (1..=200).map(line).collect(),
            }),
        ),
        (operator, register(900, PersonStatus::Newborn)),
        (operator, grant(900, scope(Vec::new()))),
        (
            operator,
            Operation::MergePersons(MergePersons { duplicate: person(900), into: person(5) }),
        ),
        (operator, change(1, CredentialChange::Issue { born: 1_940 })),
        (operator, change(1, CredentialChange::Replace)),
        (operator, grant(2, scope(vec![code("IMB")]))),
        (operator, hold(2, HoldOrBook::Book, None, false)),
        (operator, Operation::EnterOrder(order)),
        (auditor, Operation::CountersignOrder(CountersignOrder { order: OrderId(0) })),
        (operator, hold(3, HoldOrBook::Book, None, false)),
        (operator, hold(4, HoldOrBook::Hold { seconds: 600 }, None, true)),
        (operator, hold(6, HoldOrBook::Book, Some(Triage::Red), false)),
        (operator, hold(5, HoldOrBook::Book, None, false)),
        (
            operator,
            Operation::AttachEnvelope(AttachEnvelope {
                commitment: CommitmentId(4),
                hash: [9; 32],
                sealed: Sealed::new(&[1, 2, 3]).expect("within the length limit"),
                sealed_to: None,
            }),
        ),
        (
            operator,
            Operation::RevokeConsent(RevokeConsent {
                consent: ConsentId(1),
                bookings: None,
                channel: Channel::Counter,
                witness: Some(7),
            }),
        ),
    ];
    for (author, operation) in operations {
        let command = Command { author, ..Command::without_request_id(operation) };
        let applied = country.apply(std::slice::from_ref(&command));
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{command:?}: {applied:?}");
    }
    country
}

#[test]
fn details_are_restored_and_need_their_key() {
    use crate::checkpoint::identity_keys::compare_fingerprints;
    use ledger::model::{Case, Detail, DetailField, Encrypted, FeatureLevel};
    use ledger::operations::{PutDetails, PutSummary, RaiseLevel};

    let mut country = country();
    let replaces = country.ledger.policy().map(|(version, _)| version);
    let policy = Policy { details_days: Some(90), ..policy() };
    let value = Encrypted::new(&[7, 1, 2]).expect("within the length limit");
    let set = vec![Detail { field: DetailField::Phone, value: value.clone() }];
    let case = Case::OfCommitment { commitment: CommitmentId(4) };
    let clear = Vec::new();
    let add_only = Vec::new();
    for operation in [
        Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }),
        Operation::PutPolicy(PutPolicy { replaces, policy }),
        Operation::PutDetails(PutDetails { person: person(1), set, clear, add_only, age: None }),
        Operation::PutSummary(PutSummary {
            case,
            value: Some(value),
            age: None,
            whole: Sealed::new(&[1; 900]),
        }),
    ] {
        let author = author(1, Role::Operator);
        let applied =
            country.apply(&[Command { author, ..Command::without_request_id(operation) }]);
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
    }
    let ledger = restored(&written(&country.ledger)).expect("the checkpoint restores");
    assert_eq!((ledger.find_violation(), ledger.digest()), (None, country.ledger.digest()));
    assert!(ledger.details(person(1)).is_some() && ledger.case_summary(case).is_some());
    assert_eq!(ledger.all_long_reasons().count(), 1);

    let tokens = (u32::from(link(1).version.get()), 11);
    let recorded = [tokens, (7, 77)].into();
    assert_eq!(compare_fingerprints(&ledger, &recorded, &recorded).missing, None);
    assert_eq!(compare_fingerprints(&ledger, &recorded, &[tokens].into()).missing, Some((7, 2)));
    let changed = compare_fingerprints(&ledger, &recorded, &[tokens, (7, 78)].into());
    assert_eq!(changed.mismatched_version, Some(7));
}

#[test]
fn people_and_legal_bases_are_restored() {
    let mut country = country();
    assert_eq!(country.ledger.find_violation(), None);
    let first = written(&country.ledger);
    let tables = ["people", "feeds", "voided", "policies", "consents", "orders", "requests"];
    for table in tables.into_iter().chain(["justifications", "envelopes"]) {
        let has_chunk = first.chunks.iter().any(|(name, _)| name.starts_with(&format!("{table}-")));
        assert!(has_chunk, "no chunk of {table} was written");
    }
    let mut restored_ledger = restored(&first).expect("the checkpoint restores");
    assert_eq!(restored_ledger.find_violation(), None);
    assert_eq!(restored_ledger.meta(), country.ledger.meta());
    assert_eq!(restored_ledger.next_timer_deadline(), country.ledger.next_timer_deadline());
    assert_eq!(
        restored_ledger.find_person(&link(900)),
        Some(person(5)),
        "a merged person is found"
    );
    assert_eq!(restored_ledger.undecided_bookings_of(person(2)).count(), 1);
    assert_eq!(written(&restored_ledger).chunks, first.chunks);

    // Timers fire identically in both ledgers: for the consent request, the patient's decision and
    // the justification.
    let mut events = Vec::new();
    let mut restored_events = Vec::new();
    for step in 1..=400 {
        let moment = Moment::from_seconds(country.seconds + step * 900);
        let tick = [Command::without_request_id(Operation::Tick)];
        country.ledger.apply(moment, &tick, &mut events);
        restored_ledger.apply(moment, &tick, &mut restored_events);
    }
    assert!(events.len() > 5, "{events:?}");
    assert_eq!(restored_events, events);
    assert_eq!(restored_ledger.digest(), country.ledger.digest());
    assert_eq!(restored_ledger.find_violation(), None);
}

fn register(number: u64, status: PersonStatus) -> Operation {
    let link = Some(link(number));
    Operation::RegisterPerson(RegisterPerson { person: person(number), status, link })
}

fn policy() -> Policy {
    let rule = |basis, actions| Rule {
        basis,
        actions,
        purposes: Purposes::BASE,
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    Policy {
        source: text("a test"),
        rules: vec![
            rule(BasisKind::Consent, Actions::ALL),
            rule(BasisKind::JudicialOrder, Actions::ALL),
            rule(BasisKind::Emergency, Actions(7)),
            rule(BasisKind::ConsentRequest, Actions(1)),
        ],
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 3_600,
        default_disposition: Disposition::Release,
        justify_seconds: 7_200,
        order_roles: Roles(0b11_0000),
        credential_days: 3_652,
        journal_days: JournalDays(0),
        capabilities: None,
        pathways: None,
        ended_consent_days: None,
        enforce_jobs: None,
        overdue_seconds: None,
        evidence: None,
        feeders: None,
        details_days: None,
        cohorts: vec![Cohort { born_from: 1_900, born_through: 1_945, opens: Moment::ZERO }],
        routing: Routing::standard(),
        referral: ReferralTimes::standard().into(),
    }
}

fn author(principal: u64, role: Role) -> Option<Author> {
    Some(Author { principal, role })
}

fn code(text: &str) -> InstitutionCode {
    InstitutionCode::parse(text).expect("valid institution code")
}

fn text<const MAX: usize>(text: &str) -> Text<MAX> {
    Text::new(text).expect("within the length limit")
}

/// Returns a deterministic person ID for `number`. The IDs are distributed as evenly as random
/// ones.
fn person(number: u64) -> PersonId {
    let spread = u128::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    PersonId(NonZeroU128::new(spread).expect("multiplying by an odd factor keeps it non-zero"))
}

fn link(number: u64) -> Link {
    let token = person(number).key().rotate_left(17).to_be_bytes();
    Link { version: NonZeroU8::MIN, token }
}
