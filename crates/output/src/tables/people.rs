//! Tables for people, their affiliations and their credentials.

use super::{bookings, words};
use crate::formats::Cell;
use crate::sheet;
use i18n::t;
use wire::v1;

sheet! {
    /// A registered person, identified by ID and never by name.
    pub PERSON person(person: &v1::Person) {
        let affiliations = person.affiliations.iter().map(affiliation);
        let merged = person.merged_from.iter().map(|number| bookings::person(number)).collect();
        let [generation, until, status] = match &person.credential {
            None => [Cell::Nothing, Cell::Nothing, Cell::Nothing],
            Some(held) => [
                Cell::Number(held.generation.into()),
                Cell::text(&held.until_date),
                words::credential_status(held.status),
            ],
        };
        "number" t!("column-person-number") => bookings::person(&person.number);
        "standing" t!("column-person-standing") => words::standing(person.standing);
        "institution_codes" t!("column-person-institution-codes") =>
            texts(&person.institution_codes);
        "affiliations" t!("column-person-affiliations") =>
            Cell::Records(AFFILIATION.with(affiliations));
        "credential_generation" t!("column-person-credential-generation") => generation;
        "credential_status" t!("column-person-credential-status") => status;
        "credential_until_date" t!("column-person-credential-until-date") => until;
        "links" t!("column-person-links") => Cell::Whole(person.links.into());
        "merged_from" t!("column-person-merged-from") => list(merged);
        "representatives" t!("column-person-representatives") =>
            Cell::Records(REPRESENTATION.with(person.representatives.iter().map(representation)));
    }
}

words::words! {
    /// Returns the label of a kind of representation.
    representation_kind(v1::RepresentationKind) {
        Unspecified: "unspecified", t!("word-representation-kind-unspecified");
        Parent: "parent", t!("word-representation-kind-parent");
        Guardian: "guardian", t!("word-representation-kind-guardian");
        Helper: "helper", t!("word-representation-kind-helper");
    }
}

sheet! {
    /// One person's representation of another.
    REPRESENTATION representation(known: &v1::Representation) {
        "representative" t!("column-representation-representative") =>
            bookings::person(&known.representative);
        "kind" t!("column-representation-kind") => representation_kind(known.kind);
        "person" t!("column-representation-person") => bookings::person(&known.person);
        "until_date" t!("column-representation-until-date") => Cell::text(&known.until_date);
    }
}

/// Formats a person ID, which is random and meaningless outside cupo.
#[must_use]
pub fn person_number(bytes: &[u8]) -> Cell {
    bookings::person(bytes)
}

sheet! {
    /// An affiliation.
    AFFILIATION affiliation(said: &v1::Affiliation) {
        "institution_code" t!("column-affiliation-institution-code") =>
            Cell::text(&said.institution_code);
        "coverage" t!("column-affiliation-coverage") => words::coverage(said.coverage);
        "from_date" t!("column-affiliation-from-date") => Cell::text(&said.from_date);
        "until_date" t!("column-affiliation-until-date") => Cell::text(&said.until_date);
    }
}

sheet! {
    /// The status of an affiliation feed.
    pub FEED feed(feed: &v1::Feed) {
        "institution_code" t!("column-feed-institution-code") => Cell::text(&feed.institution_code);
        "sequence" t!("column-feed-sequence") => Cell::Number(feed.sequence);
        "age_seconds" t!("column-feed-age-seconds") => Cell::Age { seconds: feed.age_seconds };
        "changed" t!("column-feed-changed") => Cell::Whole(feed.changed);
    }
}

sheet! {
    /// A person's eligibility for care.
    pub VERIFIED_PERSON verified_person(answer: &v1::VerifyResponse) {
        let reason = match answer.reason() {
            v1::ErrorReason::Unspecified => "",
            reason => reason.as_str_name().trim_start_matches("ERROR_REASON_"),
        };
        let details = answer.metadata.iter().map(|(key, value)| format!("{key}={value}"));
        let details = details.collect::<Vec<_>>();
        let basis = answer.basis.as_ref();
        let version = basis.and_then(|basis| basis.policy_version);
        "permitted" t!("column-verified-person-permitted") => Cell::Flag(answer.permitted);
        "standing" t!("column-verified-person-standing") => said(answer.standing, words::standing);
        "coverage" t!("column-verified-person-coverage") => said(answer.coverage, words::coverage);
        "basis" t!("column-verified-person-basis") =>
            basis.map_or(Cell::Nothing, |basis| words::basis_kind(basis.kind));
        "reference" t!("column-verified-person-reference") =>
            basis.map_or(Cell::Nothing, |basis| Cell::Number(basis.reference));
        "policy_version" t!("column-verified-person-policy-version") =>
            version.map_or(Cell::Nothing, |version| Cell::Number(version.into()));
        "since_date" t!("column-verified-person-since-date") => Cell::text(&answer.since_date);
        "reason" t!("column-verified-person-reason") => Cell::text(reason);
        "metadata" t!("column-verified-person-metadata") => texts(&details);
        "credential_status" t!("column-verified-person-credential-status") =>
            said(answer.credential, words::credential_status);
        "credential_good" t!("column-verified-person-credential-good") =>
            Cell::Flag(answer.credential_good);
        "institution_codes" t!("column-verified-person-institution-codes") =>
            texts(&answer.institution_codes);
        "number" t!("column-verified-person-number") => bookings::person(&answer.number);
        "revision" t!("column-verified-person-revision") => Cell::Number(answer.revision);
        "staleness_milliseconds" t!("column-verified-person-staleness-milliseconds") =>
            Cell::Number(answer.staleness_milliseconds);
    }
}

sheet! {
    /// A credential's current state.
    pub CREDENTIAL credential(answer: &v1::ChangeCredentialResponse) {
        let held = answer.credential.clone().unwrap_or_default();
        "number" t!("column-credential-number") => bookings::person(&answer.number);
        "generation" t!("column-credential-generation") => Cell::Number(held.generation.into());
        "status" t!("column-credential-status") => words::credential_status(held.status);
        "until_date" t!("column-credential-until-date") => Cell::text(&held.until_date);
        "revision" t!("column-credential-revision") => Cell::Number(answer.revision);
    }
}

/// Returns an enum value's label, or an empty cell if it is unspecified.
fn said(number: i32, word: fn(i32) -> Cell) -> Cell {
    if number == 0 { Cell::Nothing } else { word(number) }
}

/// Returns a list of texts, or an empty cell if there are none.
pub(super) fn texts(texts: &[String]) -> Cell {
    list(texts.iter().map(Cell::text).collect())
}

/// Returns a list cell, or an empty cell if there are no items.
pub(super) fn list(cells: Vec<Cell>) -> Cell {
    if cells.is_empty() { Cell::Nothing } else { Cell::List(cells) }
}
