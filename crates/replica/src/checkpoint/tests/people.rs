//! Tests that people and legal-basis records are restored from a checkpoint, along with the derived
//! state: identifier links, per-person indexes, dependencies on a basis, and timers.

use super::{restored, written};
use crate::fixture::Nation;
use ledger::model::{
    Added, Author, BasisKind, Channel, Cohort, CommitmentId, ConsentId, Coverage, Day, Deeds,
    Disposal, Institution, InstitutionCode, JournalDays, Link, Moment, OrderId, PersonId, Place,
    Policy, Purposes, ReferralTimes, Role, Roles, Routing, Rule, Scope, Sealed, ServiceId,
    Standing, Text, Triage,
};
use ledger::operations::{
    AffiliationLine, AttachEnvelope, ChangeCredential, CountersignOrder, CredentialChange,
    EnterOrder, FeedAffiliations, GrantConsent, Hold, Leg, MergePersons, PutInstitution, PutPolicy,
    RegisterPerson, RevokeConsent, Terms,
};
use ledger::{Act, Command, Outcome};
use std::num::{NonZeroU8, NonZeroU128};

/// Builds a ledger with at least one of every record about people.
fn nation() -> Nation {
    let mut nation = Nation::new(4);
    nation.seconds += 10;
    let until = Moment::from_seconds(nation.seconds + 900_000);
    let scope =
        |institutions| Scope { purposes: Purposes::ALL, institutions, from: Moment::ZERO, until };
    let institution = Institution::named(text("IMSS"));
    let line = |n| AffiliationLine {
        person: person(n),
        link: Some(link(n)),
        coverage: Coverage::Active,
        from: Day(100),
        until: Day::MAX,
    };
    let grant = |n, scope| {
        let (channel, witness) = (Channel::Counter, Some(7));
        Act::GrantConsent(GrantConsent {
            person: person(n),
            scope,
            channel,
            witness,
            evidence: Added(None),
        })
    };
    let hold = |n, terms, triage, asks| {
        Act::Hold(Hold {
            legs: vec![Leg { candidates: vec![Place::Bed(ServiceId(0))] }],
            terms,
            arrival_seconds: 0,
            person: Some(person(n)),
            triage,
            asks,
            another: Added(None),
            overcapacity: None,
        })
    };
    let change = |n, change| Act::ChangeCredential(ChangeCredential { person: person(n), change });
    let order = EnterOrder {
        person: person(3),
        scope: scope(vec![code("IMB")]),
        issuer: text("Juzgado"),
        case: text("1/2026"),
    };
    let (operator, auditor) = (author(1, Role::Operator), author(2, Role::Auditor));
    let asked = [
        (operator, Act::PutInstitution(PutInstitution { code: code("IMS"), institution })),
        (operator, Act::PutPolicy(PutPolicy { replaces: None, policy: policy() })),
        (
            operator,
            Act::FeedAffiliations(FeedAffiliations {
                institution: code("IMS"),
                sequence: 1,
                lines: (1..=200).map(line).collect(),
            }),
        ),
        (operator, register(900, Standing::Newborn)),
        (operator, grant(900, scope(Vec::new()))),
        (operator, Act::MergePersons(MergePersons { duplicate: person(900), into: person(5) })),
        (operator, change(1, CredentialChange::Issue { born: 1_940 })),
        (operator, change(1, CredentialChange::Replace)),
        (operator, grant(2, scope(vec![code("IMB")]))),
        (operator, hold(2, Terms::Book, None, false)),
        (operator, Act::EnterOrder(order)),
        (auditor, Act::CountersignOrder(CountersignOrder { order: OrderId(0) })),
        (operator, hold(3, Terms::Book, None, false)),
        (operator, hold(4, Terms::Hold { seconds: 600 }, None, true)),
        (operator, hold(6, Terms::Book, Some(Triage::Red), false)),
        (operator, hold(5, Terms::Book, None, false)),
        (
            operator,
            Act::AttachEnvelope(AttachEnvelope {
                commitment: CommitmentId(4),
                hash: [9; 32],
                sealed: Sealed::new(&[1, 2, 3]).expect("within the length limit"),
                sealed_to: Added(None),
            }),
        ),
        (
            operator,
            Act::RevokeConsent(RevokeConsent {
                consent: ConsentId(1),
                bookings: None,
                channel: Channel::Counter,
                witness: Some(7),
            }),
        ),
    ];
    for (author, act) in asked {
        let command = Command { author, ..Command::natural(act) };
        let applied = nation.apply(std::slice::from_ref(&command));
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{command:?}: {applied:?}");
    }
    nation
}

#[test]
fn people_and_legal_bases_are_restored() {
    let mut nation = nation();
    assert_eq!(nation.ledger.violation(), None);
    let first = written(&nation.ledger);
    let tables = ["people", "feeds", "voided", "policies", "consents", "orders", "requests"];
    for table in tables.into_iter().chain(["justifications", "envelopes"]) {
        let there = first.chunks.iter().any(|(name, _)| name.starts_with(&format!("{table}-")));
        assert!(there, "no chunk of {table} was written");
    }
    let mut back = restored(&first).expect("the checkpoint restores");
    assert_eq!(back.violation(), None);
    assert_eq!(back.meta(), nation.ledger.meta());
    assert_eq!(back.next_due(), nation.ledger.next_due());
    assert_eq!(back.find_person(&link(900)), Some(person(5)), "a merged person is found");
    assert_eq!(back.undecided_of(person(2)).count(), 1);
    assert_eq!(written(&back).chunks, first.chunks);

    // Timers fire identically in both ledgers: for the consent request, the patient's decision and
    // the justification.
    let (mut events, mut events_back) = (Vec::new(), Vec::new());
    for step in 1..=400 {
        let moment = Moment::from_seconds(nation.seconds + step * 900);
        let tick = [Command::natural(Act::Tick)];
        nation.ledger.apply(moment, &tick, &mut events);
        back.apply(moment, &tick, &mut events_back);
    }
    assert!(events.len() > 5, "{events:?}");
    assert_eq!(events_back, events);
    assert_eq!(back.digest(), nation.ledger.digest());
    assert_eq!(back.violation(), None);
}

fn register(number: u64, standing: Standing) -> Act {
    let link = Some(link(number));
    Act::RegisterPerson(RegisterPerson { person: person(number), standing, link })
}

fn policy() -> Policy {
    let rule = |basis, deeds| Rule {
        basis,
        deeds,
        purposes: Purposes::ALL,
        from: Moment::ZERO,
        until: Moment::MAX,
    };
    Policy {
        source: text("a test"),
        rules: vec![
            rule(BasisKind::Consent, Deeds::ALL),
            rule(BasisKind::JudicialOrder, Deeds::ALL),
            rule(BasisKind::Emergency, Deeds(7)),
            rule(BasisKind::ConsentRequest, Deeds(1)),
        ],
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 3_600,
        undecided: Disposal::Release,
        justify_seconds: 7_200,
        order_roles: Roles(0b11_0000),
        credential_days: 3_652,
        journal_days: JournalDays(0),
        overdue_seconds: Added(None),
        evidence: Added(None),
        feeders: Added(None),
        cohorts: vec![Cohort { born_from: 1_900, born_through: 1_945, opens: Moment::ZERO }],
        routing: Routing::usual(),
        referral: ReferralTimes::usual().into(),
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

/// Returns a person ID, spread like a random one.
fn person(number: u64) -> PersonId {
    let spread = u128::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    PersonId(NonZeroU128::new(spread).expect("multiplying by an odd factor keeps it non-zero"))
}

fn link(number: u64) -> Link {
    let token = person(number).key().rotate_left(17).to_be_bytes();
    Link { version: NonZeroU8::MIN, token }
}
