//! Tables for people, their affiliations and their credentials.

use super::cells::{list, optional_label, texts};
use super::{bookings, labels};
use crate::formats::Cell;
use crate::sheet;
use api::v1;
use i18n::t;

sheet! {
    /// A registered person, identified by ID and never by name.
    pub PERSON person(person: &v1::Person) {
        let affiliations = person.affiliations.iter().map(affiliation);
        let merged = person.merged_from.iter().map(|number| bookings::person(number)).collect();
        let current = person.credential.as_ref();
        "number" t!("column-person-number") => bookings::person(&person.number);
        "standing" t!("column-person-standing") => labels::registration_status(person.standing);
        "institution_codes" t!("column-person-institution-codes") =>
            texts(&person.institution_codes);
        "affiliations" t!("column-person-affiliations") =>
            Cell::Records(AFFILIATION.with_rows(affiliations));
        "credential_generation" t!("column-person-credential-generation") =>
            current.map_or(Cell::Empty, |it| Cell::Number(it.generation.into()));
        "credential_status" t!("column-person-credential-status") =>
            current.map_or(Cell::Empty, |it| labels::credential_status(it.status));
        "credential_until_date" t!("column-person-credential-until-date") =>
            current.map_or(Cell::Empty, |it| Cell::text(&it.until_date));
        "links" t!("column-person-links") => Cell::Count(person.links.into());
        "merged_from" t!("column-person-merged-from") => list(merged);
        "representatives" t!("column-person-representatives") =>
            Cell::Records(
                REPRESENTATION.with_rows(person.representatives.iter().map(representation))
            );
    }
}

labels::enum_labels! {
    /// Returns the label of a kind of representation.
    representation_kind(v1::RepresentationKind) {
        Unspecified: "unspecified", t!("word-representation-kind-unspecified");
        Parent: "parent", t!("word-representation-kind-parent");
        Guardian: "guardian", t!("word-representation-kind-guardian");
        Helper: "helper", t!("word-representation-kind-helper");
    }
}

sheet! {
    /// A table row for one person's authority to act for another.
    REPRESENTATION representation(entry: &v1::Representation) {
        "representative" t!("column-representation-representative") =>
            bookings::person(&entry.representative);
        "kind" t!("column-representation-kind") => representation_kind(entry.kind);
        "person" t!("column-representation-person") => bookings::person(&entry.person);
        "until_date" t!("column-representation-until-date") => Cell::text(&entry.until_date);
        "confirmed" t!("column-representation-confirmed") => Cell::Flag(!entry.unconfirmed);
        "recorded_by" t!("column-representation-recorded-by") =>
            super::consents::author(entry.recorded_by.as_ref());
        "confirmed_by" t!("column-representation-confirmed-by") =>
            super::consents::author(entry.confirmed_by.as_ref());
    }
}

/// Formats a person ID, which is random and meaningless outside cupo.
#[must_use]
pub fn person_number(bytes: &[u8]) -> Cell {
    bookings::person(bytes)
}

sheet! {
    /// A table row for an affiliation: a person's coverage by an institution.
    AFFILIATION affiliation(entry: &v1::Affiliation) {
        "institution_code" t!("column-affiliation-institution-code") =>
            Cell::text(&entry.institution_code);
        "coverage" t!("column-affiliation-coverage") => labels::coverage(entry.coverage);
        "from_date" t!("column-affiliation-from-date") => Cell::text(&entry.from_date);
        "until_date" t!("column-affiliation-until-date") => Cell::text(&entry.until_date);
    }
}

sheet! {
    /// The status of an affiliation feed.
    pub FEED feed(feed: &v1::Feed) {
        "institution_code" t!("column-feed-institution-code") => Cell::text(&feed.institution_code);
        "sequence" t!("column-feed-sequence") => Cell::Number(feed.sequence);
        "age_seconds" t!("column-feed-age-seconds") => Cell::Age { seconds: feed.age_seconds };
        "changed" t!("column-feed-changed") => Cell::Count(feed.changed);
    }
}

sheet! {
    /// A person's eligibility for care.
    pub VERIFIED_PERSON verified_person(response: &v1::VerifyResponse) {
        let reason = match response.reason() {
            v1::ErrorReason::Unspecified => "",
            reason => reason.as_str_name().trim_start_matches("ERROR_REASON_"),
        };
        let details = response.metadata.iter().map(|(key, value)| format!("{key}={value}"));
        let details = details.collect::<Vec<_>>();
        let basis = response.basis.as_ref();
        let version = basis.and_then(|basis| basis.policy_version);
        "permitted" t!("column-verified-person-permitted") => Cell::Flag(response.permitted);
        "standing" t!("column-verified-person-standing") =>
            optional_label(response.standing, labels::registration_status);
        "coverage" t!("column-verified-person-coverage") =>
            optional_label(response.coverage, labels::coverage);
        "basis" t!("column-verified-person-basis") =>
            basis.map_or(Cell::Empty, |basis| labels::basis_kind(basis.kind));
        "reference" t!("column-verified-person-reference") =>
            basis.map_or(Cell::Empty, |basis| Cell::Number(basis.reference));
        "policy_version" t!("column-verified-person-policy-version") =>
            version.map_or(Cell::Empty, |version| Cell::Number(version.into()));
        "since_date" t!("column-verified-person-since-date") => Cell::text(&response.since_date);
        "reason" t!("column-verified-person-reason") => Cell::text(reason);
        "metadata" t!("column-verified-person-metadata") => texts(&details);
        "credential_status" t!("column-verified-person-credential-status") =>
            optional_label(response.credential, labels::credential_status);
        "credential_good" t!("column-verified-person-credential-good") =>
            Cell::Flag(response.credential_good);
        "institution_codes" t!("column-verified-person-institution-codes") =>
            texts(&response.institution_codes);
        "number" t!("column-verified-person-number") => bookings::person(&response.number);
        "revision" t!("column-verified-person-revision") => Cell::Number(response.revision);
        "staleness_milliseconds" t!("column-verified-person-staleness-milliseconds") =>
            Cell::Number(response.staleness_milliseconds);
    }
}

sheet! {
    /// A credential's current state.
    pub CREDENTIAL credential(response: &v1::ChangeCredentialResponse) {
        let current = response.credential.clone().unwrap_or_default();
        "number" t!("column-credential-number") => bookings::person(&response.number);
        "generation" t!("column-credential-generation") => Cell::Number(current.generation.into());
        "status" t!("column-credential-status") => labels::credential_status(current.status);
        "until_date" t!("column-credential-until-date") => Cell::text(&current.until_date);
        "revision" t!("column-credential-revision") => Cell::Number(response.revision);
    }
}
