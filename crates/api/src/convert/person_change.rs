//! Conversion of events about people and legal bases to messages.

use crate::convert::{person, request};
use crate::free_text::{Decryptor, reveal};
use crate::{time, v1};
use ledger::model::{Case, ConsentReview, Credential, PersonId};
use ledger::{Denial, DetailsEvent, EventKind, ReadEvent, View};
use v1::ErrorReason;
use v1::person_change::Kind;

/// Converts an event about a person or a legal basis. Returns `None` for other events.
pub(crate) fn message(
    decryptor: &dyn Decryptor,
    view: &View,
    event: &EventKind,
) -> Option<v1::PersonChange> {
    let base_change = |kind: Kind| base_message(event, kind);
    let numbered = |kind, number| v1::PersonChange { number, ..base_change(kind) };
    let with_representation = |kind, representation| v1::PersonChange {
        representation: Some(person::representation(representation)),
        ..base_change(kind)
    };
    Some(match event {
        EventKind::PersonRegistered { status, .. } => {
            v1::PersonChange { standing: *status as i32, ..base_change(Kind::PersonRegistered) }
        }
        EventKind::PersonLinked { version, .. } => numbered(Kind::PersonLinked, (*version).into()),
        EventKind::PersonUnlinked { version, .. } => {
            numbered(Kind::PersonUnlinked, (*version).into())
        }
        EventKind::PersonDied { mistake: None, .. } => base_change(Kind::PersonDied),
        EventKind::PersonDied { person, mistake: Some(mistake) } => v1::PersonChange {
            reason: reveal(decryptor, view, Some(*person), mistake),
            ..base_change(Kind::PersonLives)
        },
        EventKind::Represented(representation) => {
            with_representation(Kind::RepresentativeAdded, representation)
        }
        EventKind::RepresentationEnded(representation) => {
            with_representation(Kind::RepresentativeRemoved, representation)
        }
        EventKind::Details(details) => details_change(details, base_change),
        EventKind::IdentityChangeProposed { .. } => base_change(Kind::IdentityChangeProposed),
        EventKind::IdentityChangeDeclined { .. } => base_change(Kind::IdentityChangeDeclined),
        EventKind::MarkedDifferent { different: true, .. } => base_change(Kind::MarkedDifferent),
        EventKind::MarkedDifferent { .. } => base_change(Kind::DifferenceWithdrawn),
        EventKind::PersonErased { .. } => base_change(Kind::PersonErased),
        EventKind::Read(ReadEvent::CalendarPut { calendar, .. }) => {
            base_change(calendar.map_or(Kind::CalendarEnded, |_| Kind::CalendarShared))
        }
        EventKind::IdentificationUndone { from, .. } => v1::PersonChange {
            into: person_id_bytes(*from),
            ..base_change(Kind::IdentificationUndone)
        },
        EventKind::PersonsMerged { into, .. } => {
            v1::PersonChange { into: person_id_bytes(*into), ..base_change(Kind::PersonsMerged) }
        }
        EventKind::AffiliationChanged { affiliation, .. } => v1::PersonChange {
            institution_code: affiliation.institution.to_string(),
            affiliation: Some(person::affiliation_message(affiliation)),
            ..base_change(Kind::AffiliationChanged)
        },
        EventKind::CredentialChanged { generation, status, until, .. } => {
            let credential = Credential { generation: *generation, until: *until, status: *status };
            v1::PersonChange {
                credential: Some(person::credential_message(&credential)),
                ..numbered(Kind::CredentialChanged, (*generation).into())
            }
        }
        EventKind::FeedApplied { institution, sequence, changed, .. } => v1::PersonChange {
            institution_code: institution.to_string(),
            changed: *changed,
            ..numbered(Kind::FeedTaken, *sequence)
        },
        EventKind::Disclosed { institution, purpose, basis, .. } => v1::PersonChange {
            institution_code: institution.map_or_else(String::new, |code| code.to_string()),
            purposes: vec![*purpose as i32],
            basis: basis.as_ref().map(request::basis_message),
            ..base_change(Kind::Disclosed)
        },
        EventKind::PolicyPut { version } => numbered(Kind::PolicyPut, version.0.into()),
        EventKind::Denied { action, denial, institution, .. } => v1::PersonChange {
            deed: *action as i32,
            denial: denial_reason(*denial).into(),
            institution_code: institution.map_or_else(String::new, |code| code.to_string()),
            ..base_change(Kind::Denied)
        },
        other => {
            return legal_basis_change(other, base_change)
                .or_else(|| commitment_change(other, base_change));
        }
    })
}

/// Returns a `PersonChange` message with only the fields common to all kinds of event: the kind,
/// the person and the commitment ID.
fn base_message(event: &EventKind, kind: Kind) -> v1::PersonChange {
    v1::PersonChange {
        kind: kind.into(),
        person: request::person_bytes(event.person()),
        commitment_id: event.commitment().map_or(0, |id| id.0),
        ..Default::default()
    }
}

fn details_change(
    event: &DetailsEvent,
    base_change: impl Fn(Kind) -> v1::PersonChange,
) -> v1::PersonChange {
    match event {
        DetailsEvent::DetailsChanged { .. } | DetailsEvent::RegistrationChanged { .. } => {
            base_change(Kind::DetailsChanged)
        }
        DetailsEvent::PhoneVerified { .. } => base_change(Kind::PhoneVerified),
        DetailsEvent::DetailsDestroyed { .. } => base_change(Kind::DetailsDestroyed),
        DetailsEvent::OptOutChanged { opted_out: true } => base_change(Kind::PhoneOptedOut),
        DetailsEvent::OptOutChanged { opted_out: false } => base_change(Kind::PhoneOptedIn),
        DetailsEvent::SummaryChanged { case: Case::OfCommitment { commitment } } => {
            let change = base_change(Kind::BookingSummaryChanged);
            v1::PersonChange { commitment_id: commitment.0, ..change }
        }
        DetailsEvent::SummaryChanged { case: Case::OfReferral { referral } } => {
            v1::PersonChange { number: referral.0, ..base_change(Kind::ReferralSummaryChanged) }
        }
    }
}

/// Converts events about consents, consent requests, orders and justifications.
fn legal_basis_change(
    event: &EventKind,
    base_change: impl Fn(Kind) -> v1::PersonChange,
) -> Option<v1::PersonChange> {
    let numbered = |kind, number| v1::PersonChange { number, ..base_change(kind) };
    Some(match event {
        EventKind::ConsentGranted { consent, purposes, until, channel, evidence, .. } => {
            v1::PersonChange {
                purposes: person::purposes_message(*purposes),
                until_time: time::timestamp(*until),
                channel: *channel as i32,
                evidence: evidence.map_or(0, |evidence| evidence as i32),
                ..numbered(Kind::ConsentGranted, consent.0)
            }
        }
        EventKind::ConsentReviewed { consent, review, .. } => {
            let kind = match review {
                ConsentReview::Countersigned => Kind::ConsentCountersigned,
                ConsentReview::Disputed => Kind::ConsentDisputed,
                ConsentReview::DisputeClosed => Kind::ConsentDisputeClosed,
            };
            numbered(kind, consent.0)
        }
        EventKind::ConsentRevoked { consent, .. } => numbered(Kind::ConsentRevoked, consent.0),
        EventKind::ConsentRequested { request, deadline, .. } => v1::PersonChange {
            until_time: time::timestamp(*deadline),
            ..numbered(Kind::ConsentRequested, request.0)
        },
        EventKind::ConsentAnswered { request, consent, .. } => v1::PersonChange {
            changed: u32::from(consent.is_some()),
            ..numbered(Kind::ConsentAnswered, request.0)
        },
        EventKind::ConsentRequestExpired { request, .. } => {
            numbered(Kind::ConsentRequestExpired, request.0)
        }
        EventKind::OrderEntered { order, .. } => numbered(Kind::OrderEntered, order.0),
        EventKind::OrderCountersigned { order, .. } => numbered(Kind::OrderCountersigned, order.0),
        EventKind::OrderEnded { order, .. } => numbered(Kind::OrderEnded, order.0),
        EventKind::JustificationOwed { justification, due, .. } => v1::PersonChange {
            until_time: time::timestamp(*due),
            ..numbered(Kind::JustificationOwed, justification.0)
        },
        EventKind::Justified { justification, reason, .. } => v1::PersonChange {
            justification: *reason as i32,
            ..numbered(Kind::Justified, justification.0)
        },
        EventKind::JustificationOverdue { justification, .. } => {
            numbered(Kind::JustificationOverdue, justification.0)
        }
        _ => return None,
    })
}

/// Converts events about a commitment's legal basis or envelope.
fn commitment_change(
    event: &EventKind,
    base_change: impl Fn(Kind) -> v1::PersonChange,
) -> Option<v1::PersonChange> {
    Some(match event {
        EventKind::BasisChanged { basis, .. } => v1::PersonChange {
            basis: basis.as_ref().map(request::basis_message),
            ..base_change(Kind::BasisChanged)
        },
        EventKind::Undecided { deadline, .. } => v1::PersonChange {
            until_time: time::timestamp(*deadline),
            ..base_change(Kind::Undecided)
        },
        EventKind::EnvelopeAttached { hash, .. } => {
            v1::PersonChange { sha256: hash.to_vec().into(), ..base_change(Kind::EnvelopeAttached) }
        }
        EventKind::EnvelopeReleased { hash, basis, .. } => v1::PersonChange {
            sha256: hash.to_vec().into(),
            basis: basis.as_ref().map(request::basis_message),
            ..base_change(Kind::EnvelopeReleased)
        },
        EventKind::EnvelopeShredded { .. } => base_change(Kind::EnvelopeShredded),
        _ => return None,
    })
}

fn person_id_bytes(person: PersonId) -> prost::bytes::Bytes {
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
