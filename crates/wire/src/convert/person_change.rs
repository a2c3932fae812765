//! Conversion of events about people and legal bases to messages.

use crate::convert::{person, request};
use crate::{time, v1};
use ledger::model::{ConsentReview, Credential, PersonId};
use ledger::{Denial, Happening, Shown};
use v1::ErrorReason;
use v1::person_change::Kind;

/// Converts an event about a person or a legal basis. Returns `None` for other events.
pub(crate) fn message(happening: &Happening) -> Option<v1::PersonChange> {
    let about = |kind: Kind| v1::PersonChange {
        kind: kind.into(),
        person: request::person_bytes(happening.person()),
        commitment_id: happening.commitment().map_or(0, |id| id.0),
        ..Default::default()
    };
    let numbered = |kind, number| v1::PersonChange { number, ..about(kind) };
    let acting = |kind, one| v1::PersonChange {
        representation: Some(person::representation(one)),
        ..about(kind)
    };
    Some(match happening {
        Happening::PersonRegistered { standing, .. } => {
            v1::PersonChange { standing: *standing as i32, ..about(Kind::PersonRegistered) }
        }
        Happening::PersonLinked { version, .. } => numbered(Kind::PersonLinked, (*version).into()),
        Happening::PersonUnlinked { version, .. } => {
            numbered(Kind::PersonUnlinked, (*version).into())
        }
        Happening::PersonDied { mistake: None, .. } => about(Kind::PersonDied),
        Happening::PersonDied { mistake: Some(_), .. } => about(Kind::PersonLives),
        Happening::Represented(one) => acting(Kind::RepresentativeAdded, one),
        Happening::RepresentationEnded(one) => acting(Kind::RepresentativeRemoved, one),
        Happening::PersonErased { .. } => about(Kind::PersonErased),
        Happening::Shown(Shown::CalendarPut { calendar, .. }) => {
            about(calendar.map_or(Kind::CalendarEnded, |_| Kind::CalendarShared))
        }
        Happening::PersonsMerged { into, .. } => {
            v1::PersonChange { into: bytes(*into), ..about(Kind::PersonsMerged) }
        }
        Happening::AffiliationChanged { affiliation, .. } => v1::PersonChange {
            institution_code: affiliation.institution.to_string(),
            affiliation: Some(person::affiliation_message(affiliation)),
            ..about(Kind::AffiliationChanged)
        },
        Happening::CredentialChanged { generation, status, until, .. } => {
            let credential = Credential { generation: *generation, until: *until, status: *status };
            v1::PersonChange {
                credential: Some(person::credential_message(&credential)),
                ..numbered(Kind::CredentialChanged, (*generation).into())
            }
        }
        Happening::FeedTaken { institution, sequence, changed, .. } => v1::PersonChange {
            institution_code: institution.to_string(),
            changed: *changed,
            ..numbered(Kind::FeedTaken, *sequence)
        },
        Happening::Disclosed { institution, purpose, basis, .. } => v1::PersonChange {
            institution_code: institution.map_or_else(String::new, |code| code.to_string()),
            purposes: vec![*purpose as i32],
            basis: basis.as_ref().map(request::basis_message),
            ..about(Kind::Disclosed)
        },
        Happening::PolicyPut { version } => numbered(Kind::PolicyPut, version.0.into()),
        Happening::Denied { deed, denial, institution, .. } => v1::PersonChange {
            deed: *deed as i32,
            denial: denial_reason(*denial).into(),
            institution_code: institution.map_or_else(String::new, |code| code.to_string()),
            ..about(Kind::Denied)
        },
        other => return right(other, about).or_else(|| envelope(other, about)),
    })
}

/// Converts events about consents, consent requests, orders and justifications.
fn right(
    happening: &Happening,
    about: impl Fn(Kind) -> v1::PersonChange,
) -> Option<v1::PersonChange> {
    let numbered = |kind, number| v1::PersonChange { number, ..about(kind) };
    Some(match happening {
        Happening::ConsentGranted { consent, purposes, until, channel, evidence, .. } => {
            v1::PersonChange {
                purposes: person::purposes_message(*purposes),
                until_time: time::timestamp(*until),
                channel: *channel as i32,
                evidence: evidence.0.map_or(0, |evidence| evidence as i32),
                ..numbered(Kind::ConsentGranted, consent.0)
            }
        }
        Happening::ConsentReviewed { consent, review, .. } => {
            let kind = match review {
                ConsentReview::Countersigned => Kind::ConsentCountersigned,
                ConsentReview::Disputed => Kind::ConsentDisputed,
                ConsentReview::DisputeClosed => Kind::ConsentDisputeClosed,
            };
            numbered(kind, consent.0)
        }
        Happening::ConsentRevoked { consent, .. } => numbered(Kind::ConsentRevoked, consent.0),
        Happening::ConsentRequested { request, deadline, .. } => v1::PersonChange {
            until_time: time::timestamp(*deadline),
            ..numbered(Kind::ConsentRequested, request.0)
        },
        Happening::ConsentAnswered { request, consent, .. } => v1::PersonChange {
            changed: u32::from(consent.is_some()),
            ..numbered(Kind::ConsentAnswered, request.0)
        },
        Happening::ConsentRequestExpired { request, .. } => {
            numbered(Kind::ConsentRequestExpired, request.0)
        }
        Happening::OrderEntered { order, .. } => numbered(Kind::OrderEntered, order.0),
        Happening::OrderCountersigned { order, .. } => numbered(Kind::OrderCountersigned, order.0),
        Happening::OrderEnded { order, .. } => numbered(Kind::OrderEnded, order.0),
        Happening::JustificationOwed { justification, due, .. } => v1::PersonChange {
            until_time: time::timestamp(*due),
            ..numbered(Kind::JustificationOwed, justification.0)
        },
        Happening::Justified { justification, reason, .. } => v1::PersonChange {
            justification: *reason as i32,
            ..numbered(Kind::Justified, justification.0)
        },
        Happening::JustificationOverdue { justification, .. } => {
            numbered(Kind::JustificationOverdue, justification.0)
        }
        _ => return None,
    })
}

/// Converts events about a commitment's legal basis or envelope.
fn envelope(
    happening: &Happening,
    about: impl Fn(Kind) -> v1::PersonChange,
) -> Option<v1::PersonChange> {
    Some(match happening {
        Happening::BasisChanged { basis, .. } => v1::PersonChange {
            basis: basis.as_ref().map(request::basis_message),
            ..about(Kind::BasisChanged)
        },
        Happening::Undecided { deadline, .. } => {
            v1::PersonChange { until_time: time::timestamp(*deadline), ..about(Kind::Undecided) }
        }
        Happening::EnvelopeAttached { hash, .. } => {
            v1::PersonChange { sha256: hash.to_vec().into(), ..about(Kind::EnvelopeAttached) }
        }
        Happening::EnvelopeReleased { hash, basis, .. } => v1::PersonChange {
            sha256: hash.to_vec().into(),
            basis: basis.as_ref().map(request::basis_message),
            ..about(Kind::EnvelopeReleased)
        },
        Happening::EnvelopeShredded { .. } => about(Kind::EnvelopeShredded),
        _ => return None,
    })
}

fn bytes(person: PersonId) -> prost::bytes::Bytes {
    request::person_bytes(Some(person))
}

const fn denial_reason(denial: Denial) -> ErrorReason {
    match denial {
        Denial::NoPermission => ErrorReason::NeedsPermission,
        Denial::TooShort => ErrorReason::PermissionTooShort,
        Denial::NotYetLawful => ErrorReason::NotYetLawful,
        Denial::NotCountersigned => ErrorReason::NotCountersigned,
        Denial::Unanswered => ErrorReason::AwaitingAnswer,
    }
}
