//! Parses the commands for people and consent in test tables.
//!
//! Days and seconds are counted from the start of the test. Several purposes, actions or
//! institutions are separated by `+`; `all` means all of them.

use super::{START_SECONDS, number, referrals};
use crate::Operation;
use crate::model::*;
use crate::operations::*;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::{NonZeroU8, NonZeroU128};

pub type Options<'a> = BTreeMap<&'a str, &'a str>;

/// Parses a verb about people or consent. Returns `None` for any other verb.
pub fn operation(words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let numbered = || number(words[1]);
    let (channel, witness) = channel(options);
    let evidence = options.get("evidence").map(|text| match *text {
        "account" => Evidence::Account,
        "credential" => Evidence::Credential,
        "statement" => Evidence::StaffStatement,
        other => panic!("unknown evidence: {other}"),
    });
    Some(match words[0] {
        "countersign-consent" => {
            Operation::CountersignConsent(CountersignConsent { consent: ConsentId(numbered()) })
        }
        "dispute-consent" => Operation::DisputeConsent(DisputeConsent {
            consent: ConsentId(numbered()),
            bookings: options.get("bookings").map(|text| disposition(text)),
        }),
        "close-dispute" => {
            Operation::CloseConsentDispute(CloseConsentDispute { consent: ConsentId(numbered()) })
        }
        "register" => Operation::RegisterPerson(RegisterPerson {
            person: person(words[1]),
            status: match words[2] {
                "registered" => PersonStatus::Registered,
                "newborn" => PersonStatus::Newborn,
                "foreigner" => PersonStatus::Foreigner,
                "unidentified" => PersonStatus::Unidentified,
                "merged" => PersonStatus::Merged,
                "erased" => PersonStatus::Erased,
                other => panic!("unknown person status: {other}"),
            },
            link: options.get("link").map(|token| link(token)),
        }),
        "link" => Operation::LinkPerson(LinkPerson {
            person: person(words[1]),
            link: link(words[2]),
            grants_sign_in: words.contains(&"curp").then_some(true),
        }),
        "unlink" => Operation::UnlinkPerson(UnlinkPerson {
            person: person(words[1]),
            links: words[2..].iter().map(|token| link(token)).collect(),
        }),
        "same" => Operation::MergePersons(MergePersons {
            duplicate: person(words[1]),
            into: person(words[2]),
        }),
        "died" => Operation::RecordDeath(RecordDeath {
            person: person(words[1]),
            mistake: options.get("mistake").map(|reason| Text::new(reason).unwrap()),
        }),
        "represent" => Operation::Represent(Representation {
            representative: person(words[1]),
            person: person(words[2]),
            kind: match words[3] {
                "parent" => RepresentationKind::Parent,
                _ => RepresentationKind::Helper,
            },
            until: day(words[4]),
            witnesses: None,
        }),
        "dismiss" => Operation::EndRepresentation(EndRepresentation {
            representative: person(words[1]),
            person: person(words[2]),
        }),
        "phone" => Operation::PutDetails(PutDetails {
            person: person(words[1]),
            set: Vec::from([Detail {
                field: DetailField::Phone,
                value: Encrypted::new(words[2].as_bytes()).unwrap(),
            }]),
            clear: Vec::new(),
            add_only: Vec::new(),
            age: None,
        }),
        "erase" => Operation::ErasePerson(ErasePerson { person: person(words[1]) }),
        "feed" => Operation::FeedAffiliations(FeedAffiliations {
            institution: institution(words[1]),
            sequence: number(words[2]),
            lines: words[3..].iter().map(|text| parse_affiliation_line(text)).collect(),
        }),
        "credential" => Operation::ChangeCredential(ChangeCredential {
            person: person(words[1]),
            change: credential(words[2], options),
        }),
        "grant" => Operation::GrantConsent(GrantConsent {
            person: person(words[1]),
            scope: scope(options),
            channel,
            witness,
            evidence,
        }),
        "revoke" => Operation::RevokeConsent(RevokeConsent {
            consent: ConsentId(numbered()),
            bookings: options.get("bookings").map(|text| disposition(text)),
            channel,
            witness,
        }),
        "answer" => Operation::AnswerConsentRequest(AnswerConsentRequest {
            request: ConsentRequestId(numbered()),
            answer: match words[2] {
                "yes" => ConsentAnswer::Yes { until: moment(options["until"]) },
                _ => ConsentAnswer::No,
            },
            channel,
            witness,
            evidence,
        }),
        "review" => {
            Operation::ReviewBooking(ReviewBooking { commitment: CommitmentId(numbered()) })
        }
        "decide" => Operation::DecideBooking(DecideBooking {
            commitment: CommitmentId(numbered()),
            disposition: disposition(words[2]),
            channel,
            witness,
        }),
        "order" => Operation::EnterOrder(EnterOrder {
            person: person(words[1]),
            scope: scope(options),
            issuer: Text::new(options.get("issuer").unwrap_or(&"Juzgado")).unwrap(),
            case: Text::new(options.get("case").unwrap_or(&"12/2026")).unwrap(),
        }),
        "countersign" => {
            Operation::CountersignOrder(CountersignOrder { order: OrderId(numbered()) })
        }
        "end-order" => Operation::EndOrder(EndOrder { order: OrderId(numbered()) }),
        "justify" => Operation::Justify(Justify {
            justification: JustificationId(numbered()),
            reason: match words.get(2) {
                Some(&"error") => JustificationReason::DeclaredInError,
                _ => JustificationReason::LifeInDanger,
            },
        }),
        "policy" => Operation::PutPolicy(PutPolicy {
            replaces: options
                .get("replaces")
                .map(|text| PolicyVersion(u32::try_from(number(text)).unwrap())),
            policy: policy(&words[1..], options),
        }),
        "attach" => Operation::AttachEnvelope(AttachEnvelope {
            commitment: CommitmentId(numbered()),
            hash: [7; 32],
            sealed: Sealed::new(options.get("sealed").unwrap_or(&"sealed").as_bytes()).unwrap(),
            sealed_to: options.get("to").map(|key| fingerprint(key)),
        }),
        "key" => Operation::PublishEnvelopeKey(PublishEnvelopeKey {
            facility: FacilityId(u32::try_from(numbered()).unwrap()),
            clues: Clues::parse("OCIMB000011").unwrap(),
            public: [7; 32],
            fingerprint: fingerprint(words[2]),
        }),
        "open" => {
            Operation::ReleaseEnvelope(ReleaseEnvelope { commitment: CommitmentId(numbered()) })
        }
        "look" => Operation::Disclose(Disclose {
            person: person(words[1]),
            institution: words.get(2).map(|text| institution(text)),
            purpose: Purpose::Availability,
        }),
        "export" => Operation::RecordExport(RecordExport {
            kind: if words[1] == "copy" { ExportKind::Backup } else { ExportKind::Journal },
            first: Revision(1),
            last: Revision(9),
            to: Text::new("MX").unwrap(),
        }),
        "tell" => Operation::RecordRead(RecordRead {
            person: person(words[1]),
            institution: words.get(2).map(|text| institution(text)),
            purpose: Purpose::Booking,
        }),
        "shred" => Operation::ShredEnvelope(ShredEnvelope { commitment: CommitmentId(numbered()) }),
        _ => return super::repairs::operation(words, options),
    })
}

/// Parses a person ID.
pub fn person(text: &str) -> PersonId {
    PersonId(NonZeroU128::new(u128::from(number(text))).unwrap())
}

/// Parses a triage level.
pub fn triage(text: &str) -> Triage {
    match text {
        "red" => Triage::Red,
        "orange" => Triage::Orange,
        "yellow" => Triage::Yellow,
        "green" => Triage::Green,
        _ => Triage::Blue,
    }
}

pub fn link(text: &str) -> Link {
    // `FIRST.REST` gives the two 64-bit halves of the token, so tests can write tokens that share
    // their first half.
    let (first, rest) = text.split_once('.').unwrap_or((text, "0"));
    let token = (u128::from(number(first)) << 64 | u128::from(number(rest))).to_be_bytes();
    Link { version: NonZeroU8::MIN, token }
}

pub fn institution(text: &str) -> InstitutionCode {
    InstitutionCode::parse(text).unwrap()
}

pub fn moment(text: &str) -> Moment {
    match text {
        "never" => Moment::MAX,
        text => Moment::from_seconds(START_SECONDS + number(text)),
    }
}

fn day(text: &str) -> Day {
    match text {
        "never" => Day::MAX,
        text => Day(Day::from_moment(moment("0")).0 + u16::try_from(number(text)).unwrap()),
    }
}

fn disposition(text: &str) -> Disposition {
    if text == "keep" { Disposition::Keep } else { Disposition::Release }
}

fn channel(options: &Options<'_>) -> (Channel, Option<u64>) {
    let channel = match options.get("via").copied() {
        None | Some("app") => Channel::App,
        Some("kiosk") => Channel::Kiosk,
        Some("paper") => Channel::Paper,
        Some("telephone") => Channel::Telephone,
        Some(_) => Channel::Counter,
    };
    (channel, options.get("witness").map(|text| number(text)))
}

fn scope(options: &Options<'_>) -> Scope {
    let at = options.get("at").copied().unwrap_or("all");
    Scope {
        purposes: purposes(options.get("for").unwrap_or(&"all")),
        institutions: match at {
            "all" => Vec::new(),
            list => list.split('+').map(institution).collect(),
        },
        from: moment(options.get("from").unwrap_or(&"0")),
        until: moment(options.get("until").unwrap_or(&"100000")),
    }
}

fn purposes(text: &str) -> Purposes {
    let purpose = |text| match text {
        "availability" => Purpose::Availability as u8,
        "booking" => Purpose::Booking as u8,
        "tele" => Purpose::Teleconsultation as u8,
        "documents" => Purpose::ReferralDocuments as u8,
        "prescription" => Purpose::Prescription as u8,
        "everything" => Purposes::ALL.0,
        "none" => 0,
        "all" => Purposes::BASE.0,
        other => panic!("unknown purpose: {other}"),
    };
    Purposes(text.split('+').map(purpose).sum())
}

fn actions(text: &str) -> Actions {
    let action = |text| match text {
        "hold" => Action::Hold as u8,
        "book" => Action::Book as u8,
        "receive" => Action::Receive as u8,
        "disclose" => Action::Disclose as u8,
        "none" => 0,
        "all" => Actions::ALL.0,
        other => panic!("unknown action: {other}"),
    };
    Actions(text.split('+').map(action).sum())
}

/// Parses an affiliation line of the form `person[@link]:active|suspended:from:until`.
fn parse_affiliation_line(text: &str) -> AffiliationLine {
    let parts: Vec<&str> = text.split(':').collect();
    let (id, token) = parts[0].split_once('@').map_or((parts[0], None), |(w, t)| (w, Some(t)));
    AffiliationLine {
        person: person(id),
        link: token.map(link),
        coverage: if parts[1] == "active" { Coverage::Active } else { Coverage::Suspended },
        from: day(parts[2]),
        until: day(parts[3]),
    }
}

fn credential(text: &str, options: &Options<'_>) -> CredentialChange {
    match text {
        "issue" => {
            CredentialChange::Issue { born: u16::try_from(number(options["born"])).unwrap() }
        }
        "renew" => CredentialChange::Renew,
        "replace" => CredentialChange::Replace,
        "suspend" => CredentialChange::Suspend,
        "reinstate" => CredentialChange::Reinstate,
        _ => CredentialChange::Revoke,
    }
}

/// Parses a policy. Rules are `basis:actions:purposes[:from[:until]]`, cohorts
/// `born:first:last:opens`.
fn policy(words: &[&str], options: &Options<'_>) -> Policy {
    let parts = || words.iter().map(|word| word.split(':').collect::<Vec<_>>());
    let small = |name: &str, default: u64| {
        u32::try_from(options.get(name).map_or(default, |text| number(text))).unwrap()
    };
    Policy {
        source: Text::new("Decreto").unwrap(),
        rules: parts().filter(|rule| rule[0] != "born").map(|rule| self::rule(&rule)).collect(),
        unaffiliated: options.get("unaffiliated").map(|text| institution(text)),
        person_required: moment(options.get("required").unwrap_or(&"never")),
        emergency: triage(options.get("emergency").unwrap_or(&"orange")),
        answer_seconds: small("answer", 60),
        decide_seconds: small("decide", 600),
        default_disposition: disposition(options.get("undecided").unwrap_or(&"release")),
        justify_seconds: small("justify", 600),
        order_roles: Roles(1 << Role::Operator as u8),
        credential_days: u16::try_from(small("days", 10)).unwrap(),
        cohorts: parts()
            .filter(|cohort| cohort[0] == "born")
            .map(|cohort| Cohort {
                born_from: u16::try_from(number(cohort[1])).unwrap(),
                born_through: u16::try_from(number(cohort[2])).unwrap(),
                opens: moment(cohort[3]),
            })
            .collect(),
        routing: Routing {
            night_permille: u16::try_from(small("night", 1_100)).unwrap(),
            ..Routing::standard()
        },
        journal_days: JournalDays(u16::try_from(small("journal", 0)).unwrap()),
        capabilities: None,
        pathways: None,
        enforce_jobs: options.get("jobs").map(|value| value.parse().unwrap()),
        ended_consent_days: options.get("ended").map(|days| days.parse().unwrap()),
        overdue_seconds: options.contains_key("overdue").then(|| small("overdue", 0)),
        evidence: options.get("statement").map(|text| EvidenceRules {
            staff_statement: purposes(text),
            countersigned: purposes(options["countersigned"]),
        }),
        feeders: None,
        details_days: options.get("details").map(|days| days.parse().unwrap()),
        referral: Arc::new(referrals::times(options)),
    }
}

fn rule(parts: &[&str]) -> Rule {
    Rule {
        basis: match parts[0] {
            "consent" => BasisKind::Consent,
            "order" => BasisKind::JudicialOrder,
            "emergency" => BasisKind::Emergency,
            "asking" => BasisKind::ConsentRequest,
            "kept" => BasisKind::Kept,
            other => panic!("unknown basis: {other}"),
        },
        actions: actions(parts[1]),
        purposes: purposes(parts[2]),
        from: moment(parts.get(3).unwrap_or(&"0")),
        until: moment(parts.get(4).unwrap_or(&"never")),
    }
}

fn fingerprint(text: &str) -> Fingerprint {
    Fingerprint([u8::try_from(number(text)).unwrap(); 8])
}
