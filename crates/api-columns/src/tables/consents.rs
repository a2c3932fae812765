//! Tables for consents, consent requests, judicial orders and justifications.

use super::cells::{list, texts};
use super::{bookings, labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::v1;
use i18n::t;

sheet! {
    /// A table row for a patient's consent.
    pub CONSENT consent(consent: &v1::Consent) {
        let statement = consent.given.unwrap_or_default();
        let [purposes, institutions, from, until] = scope(consent.scope.as_ref());
        "id" t!("column-consent-id") => Cell::Number(consent.id);
        "purposes" t!("column-consent-purposes") => purposes;
        "institution_codes" t!("column-consent-institution-codes") => institutions;
        "from_time" t!("column-consent-from-time") => from;
        "until_time" t!("column-consent-until-time") => until;
        "channel" t!("column-consent-channel") => labels::channel(statement.channel);
        "witness" t!("column-consent-witness") =>
            statement.witness.map_or(Cell::Empty, Cell::Number);
        "grant_time" t!("column-consent-grant-time") =>
            times::moment(consent.grant_time.as_ref(), times::NO_FACILITY);
        "revoke_time" t!("column-consent-revoke-time") =>
            times::moment(consent.revoke_time.as_ref(), times::NO_FACILITY);
        "commitments" t!("column-consent-commitments") => texts(&consent.commitments);
        "evidence" t!("column-consent-evidence") => labels::evidence(consent.evidence);
        "recorded_by" t!("column-consent-recorded-by") => author(consent.recorded_by.as_ref());
        "countersigned_by" t!("column-consent-countersigned-by") =>
            author(consent.countersigned_by.as_ref());
        "used" t!("column-consent-used") => Cell::Flag(consent.used);
        "dispute_time" t!("column-consent-dispute-time") =>
            times::moment(consent.dispute_time.as_ref(), times::NO_FACILITY);
    }
}

sheet! {
    /// A disputed consent, for auditors.
    pub CONSENT_DISPUTE consent_dispute(consent: &v1::Consent) {
        let witness = consent.given.and_then(|statement| statement.witness);
        "id" t!("column-consent-dispute-id") => Cell::Number(consent.id);
        "person" t!("column-consent-dispute-person") => bookings::person(&consent.person);
        "evidence" t!("column-consent-dispute-evidence") => labels::evidence(consent.evidence);
        "recorded_by" t!("column-consent-dispute-recorded-by") =>
            author(consent.recorded_by.as_ref());
        "recorded_at" t!("column-consent-dispute-recorded-at") => Cell::text(&consent.recorded_at);
        "witness" t!("column-consent-dispute-witness") =>
            witness.map_or(Cell::Empty, Cell::Number);
        "countersigned_by" t!("column-consent-dispute-countersigned-by") =>
            author(consent.countersigned_by.as_ref());
        "grant_time" t!("column-consent-dispute-grant-time") =>
            times::moment(consent.grant_time.as_ref(), times::NO_FACILITY);
        "dispute_time" t!("column-consent-dispute-dispute-time") =>
            times::moment(consent.dispute_time.as_ref(), times::NO_FACILITY);
    }
}

sheet! {
    /// A table row for a request that asks a patient for consent.
    pub CONSENT_REQUEST consent_request(request: &v1::ConsentRequest) {
        "id" t!("column-consent-request-id") => Cell::Number(request.id);
        "purposes" t!("column-consent-request-purposes") => purposes(&request.purposes);
        "institution_codes" t!("column-consent-request-institution-codes") =>
            texts(&request.institution_codes);
        "through_time" t!("column-consent-request-through-time") =>
            times::moment(request.through_time.as_ref(), &request.time_zone);
        "deadline_time" t!("column-consent-request-deadline-time") =>
            times::moment(request.deadline_time.as_ref(), &request.time_zone);
        "holds" t!("column-consent-request-holds") => texts(&request.holds);
    }
}

sheet! {
    /// A judicial order.
    pub ORDER order(order: &v1::Order) {
        let [purposes, institutions, from, until] = scope(order.scope.as_ref());
        "id" t!("column-order-id") => Cell::Number(order.id);
        "person" t!("column-order-person") => bookings::person(&order.person);
        "purposes" t!("column-order-purposes") => purposes;
        "institution_codes" t!("column-order-institution-codes") => institutions;
        "from_time" t!("column-order-from-time") => from;
        "until_time" t!("column-order-until-time") => until;
        "issuer" t!("column-order-issuer") => Cell::text(&order.issuer);
        "case_number" t!("column-order-case-number") => Cell::text(&order.case_number);
        "entered_by" t!("column-order-entered-by") => author(order.entered_by.as_ref());
        "countersigned_by" t!("column-order-countersigned-by") =>
            author(order.countersigned_by.as_ref());
        "end_time" t!("column-order-end-time") =>
            times::moment(order.end_time.as_ref(), times::NO_FACILITY);
    }
}

sheet! {
    /// A pending justification of emergency care at another institution.
    pub JUSTIFICATION justification(pending: &v1::Justification) {
        "id" t!("column-justification-id") => Cell::Number(pending.id);
        "person" t!("column-justification-person") => bookings::person(&pending.person);
        "commitment_id" t!("column-justification-commitment-id") =>
            Cell::Number(pending.commitment_id);
        "author" t!("column-justification-author") => author(pending.author.as_ref());
        "due_time" t!("column-justification-due-time") =>
            times::moment(pending.due_time.as_ref(), times::NO_FACILITY);
        "overdue" t!("column-justification-overdue") => Cell::Flag(pending.overdue);
    }
}

fn scope(scope: Option<&v1::Scope>) -> [Cell; 4] {
    let scope = scope.cloned().unwrap_or_default();
    [
        purposes(&scope.purposes),
        texts(&scope.institution_codes),
        times::moment(scope.from_time.as_ref(), times::NO_FACILITY),
        times::moment(scope.until_time.as_ref(), times::NO_FACILITY),
    ]
}

/// Returns the labels of a list of purposes.
pub(super) fn purposes(purposes: &[i32]) -> Cell {
    list(purposes.iter().map(|purpose| labels::purpose(*purpose)).collect())
}

/// Formats an author as `--author` accepts it: `desk:17`.
pub(super) fn author(author: Option<&v1::Author>) -> Cell {
    author.map_or(Cell::Empty, |author| Cell::Text(api::convert::request::author_text(author)))
}
