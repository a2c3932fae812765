//! Tables for events.

use super::{bookings, cluster_labels, consents, labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use api::v1::event::Happening;
use i18n::t;

sheet! {
    /// A table row for a journal event. If the table is for a single facility, `zone` is that
    /// facility's time zone. If the table spans facilities, `zone` is empty.
    pub EVENT event(event: &v1::Event, zone: &str) {
        let event_cells = event_cells(event.happening.as_ref());
        "revision" t!("column-event-revision") => Cell::Number(event.revision);
        "time" t!("column-event-time") => match zone {
            "" => times::moment(event.time.as_ref(), &event.time_zone),
            zone => times::time(event.time.as_ref(), zone),
        };
        "kind" t!("column-event-kind") => event_cells.kind;
        "facility" t!("column-event-facility") => Cell::text(last_segment(&event.facility));
        "name" t!("column-event-name") => event_cells.name;
        "status" t!("column-event-status") => event_cells.status;
        "place" t!("column-event-place") => event_cells.place;
        "available" t!("column-event-available") => event_cells.available;
        "person" t!("column-event-person") => event_cells.person;
        "reason" t!("column-event-reason") => event_cells.reason;
        "author" t!("column-event-author") => consents::author(event.author.as_ref());
        "works_at" t!("column-event-works-at") => Cell::text(last_segment(&event.author_facility));
    }
}

/// Returns the labels of an event's kind and resulting status.
#[must_use]
pub fn kind_and_status(event: &v1::Event) -> [Cell; 2] {
    let EventCells { kind, status, .. } = event_cells(event.happening.as_ref());
    [kind, status]
}

/// The table cells common to all kinds of event.
#[derive(Default)]
pub(super) struct EventCells {
    pub kind: Cell,
    pub name: Cell,
    status: Cell,
    place: Cell,
    available: Cell,
    person: Cell,
    reason: Cell,
}

pub(super) fn event_cells(event_kind: Option<&Happening>) -> EventCells {
    match event_kind {
        None => EventCells::default(),
        Some(Happening::Catalogue(change)) => EventCells {
            kind: labels::catalogue_change(change.kind),
            name: Cell::text(&change.name),
            ..EventCells::default()
        },
        Some(Happening::Capacity(change)) => EventCells {
            kind: labels::capacity_change(change.kind),
            name: Cell::text(&change.service),
            available: Cell::Count(change.available.into()),
            ..EventCells::default()
        },
        Some(Happening::Cluster(change)) => EventCells {
            kind: cluster_labels::cluster_change(change.kind),
            name: Cell::text(match (change.level, &change.logins_of) {
                _ if !change.name.is_empty() => change.name.clone(),
                (_, Some(author)) => format!("principals/{}", author.principal),
                (0, None) => format!("revisions/{}-{}", change.first, change.last),
                (level, None) => format!("levels/{level}"),
            }),
            reason: Cell::text(&change.text),
            ..EventCells::default()
        },
        Some(Happening::Agenda(change)) => EventCells {
            kind: super::schedules::agenda_change(change.kind),
            person: bookings::person(&change.person),
            name: Cell::text(&change.service),
            ..EventCells::default()
        },
        Some(Happening::Commitment(change)) => EventCells {
            kind: labels::commitment_change(change.kind),
            name: Cell::text(&change.name),
            status: labels::commitment_status(change.status),
            place: Cell::text(&change.place),
            person: bookings::person(&change.person),
            // No event sets both `reason` and `transferred_to`, so concatenating them yields
            // whichever is set.
            reason: Cell::text(format!("{}{}", change.reason, change.transferred_to)),
            ..EventCells::default()
        },
        Some(Happening::Person(change)) => EventCells {
            reason: Cell::text(&change.reason),
            kind: labels::person_change(change.kind),
            name: Cell::text(subject(change)),
            person: bookings::person(&change.person),
            ..EventCells::default()
        },
        Some(Happening::Care(change)) => EventCells {
            kind: labels::care_change(change.kind),
            name: Cell::text(&change.name),
            person: bookings::person(&change.person),
            ..EventCells::default()
        },
        Some(Happening::Referral(change)) => referral_cells(change),
    }
}

fn referral_cells(change: &v1::ReferralChange) -> EventCells {
    let offer = change.offer.clone().unwrap_or_default();
    let status = match (change.stage, offer.refusal) {
        (0, 0) => Cell::Empty,
        (0, refusal) => labels::offer_refusal(refusal),
        (stage, _) => labels::referral_stage(stage),
    };
    EventCells {
        kind: labels::referral_change(change.kind),
        name: Cell::text(&change.name),
        status,
        place: Cell::text(offer.service),
        person: bookings::person(&change.person),
        ..EventCells::default()
    }
}

/// Returns the name of the resource, such as a consent, that a `PersonChange` event is about.
fn subject(change: &v1::PersonChange) -> String {
    use v1::person_change::Kind;
    let number = change.number;
    match change.kind() {
        Kind::ConsentGranted
        | Kind::ConsentRevoked
        | Kind::ConsentCountersigned
        | Kind::ConsentDisputed
        | Kind::ConsentDisputeClosed => format!("consents/{number}"),
        Kind::ConsentRequested | Kind::ConsentAnswered | Kind::ConsentRequestExpired => {
            format!("consentRequests/{number}")
        }
        Kind::OrderEntered | Kind::OrderCountersigned | Kind::OrderEnded => {
            format!("orders/{number}")
        }
        Kind::JustificationOwed | Kind::Justified | Kind::JustificationOverdue => {
            format!("justifications/{number}")
        }
        Kind::ReferralSummaryChanged => format!("referrals/{number}"),
        Kind::PolicyPut => format!("policies/{number}"),
        Kind::FeedTaken => format!("institutions/{}/parts/{number}", change.institution_code),
        // When staff of the person registry access data, the event names no institution, so there
        // is no resource name.
        Kind::Disclosed if change.institution_code.is_empty() => String::new(),
        Kind::AffiliationChanged | Kind::Denied | Kind::Disclosed => {
            format!("institutions/{}", change.institution_code)
        }
        Kind::BasisChanged
        | Kind::Undecided
        | Kind::BookingSummaryChanged
        | Kind::EnvelopeAttached
        | Kind::EnvelopeReleased
        | Kind::EnvelopeShredded => format!("bookings/{}", change.commitment_id),
        Kind::Unspecified
        | Kind::PersonRegistered
        | Kind::PersonLinked
        | Kind::PersonUnlinked
        | Kind::PersonErased
        | Kind::DetailsChanged
        | Kind::PhoneVerified
        | Kind::DetailsDestroyed
        | Kind::PhoneOptedOut
        | Kind::PhoneOptedIn
        | Kind::CalendarShared
        | Kind::CalendarEnded
        | Kind::PersonsMerged
        | Kind::IdentificationUndone
        | Kind::IdentityChangeProposed
        | Kind::IdentityChangeDeclined
        | Kind::MarkedDifferent
        | Kind::DifferenceWithdrawn
        | Kind::CredentialChanged
        | Kind::RepresentativeAdded
        | Kind::RepresentativeRemoved
        | Kind::PersonDied
        | Kind::PersonLives => String::new(),
    }
}
