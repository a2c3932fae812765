//! Permissions, requests for them, judicial orders and justifications.

use super::people::{list, texts};
use super::{bookings, times, words};
use terminal::output::Cell;
use terminal::sheet;
use wire::v1;

sheet! {
    /// A permission.
    pub CONSENT consent(consent: &v1::Consent) {
        let given = consent.given.unwrap_or_default();
        let [purposes, places, from, until] = scope(consent.scope.as_ref());
        "id" "número" | "number" => Cell::Number(consent.id);
        "purposes" "para" | "for" => purposes;
        "institution_codes" "en" | "at" => places;
        "from_time" "desde" | "from" => from;
        "until_time" "hasta" | "until" => until;
        "channel" "medio" | "channel" => words::channel(given.channel);
        "witness" "testigo" | "witness" => given.witness.map_or(Cell::Nothing, Cell::Number);
        "grant_time" "dado" | "granted" =>
            times::moment(consent.grant_time.as_ref(), times::NO_PLACE);
        "revoke_time" "retirado" | "revoked" =>
            times::moment(consent.revoke_time.as_ref(), times::NO_PLACE);
        "commitments" "sostiene" | "holds up" => texts(&consent.commitments);
        "evidence" "evidencia" | "evidence" => words::evidence(consent.evidence);
        "recorded_by" "registró" | "recorded by" => author(consent.recorded_by.as_ref());
        "countersigned_by" "refrendó" | "countersigned by" =>
            author(consent.countersigned_by.as_ref());
        "used" "agotado" | "used up" => Cell::Flag(consent.used);
        "dispute_time" "no reconocido" | "disputed" =>
            times::moment(consent.dispute_time.as_ref(), times::NO_PLACE);
    }
}

sheet! {
    /// A disputed consent, as an auditor reads it.
    pub CONSENT_DISPUTE consent_dispute(consent: &v1::Consent) {
        let witness = consent.given.and_then(|given| given.witness);
        "id" "consentimiento" | "consent" => Cell::Number(consent.id);
        "person" "persona" | "person" => bookings::person(&consent.person);
        "evidence" "evidencia" | "evidence" => words::evidence(consent.evidence);
        "recorded_by" "registró" | "recorded by" => author(consent.recorded_by.as_ref());
        "recorded_at" "en" | "at" => Cell::text(&consent.recorded_at);
        "witness" "testigo" | "witness" => witness.map_or(Cell::Nothing, Cell::Number);
        "countersigned_by" "refrendó" | "countersigned by" =>
            author(consent.countersigned_by.as_ref());
        "grant_time" "dado" | "granted" =>
            times::moment(consent.grant_time.as_ref(), times::NO_PLACE);
        "dispute_time" "no reconocido" | "disputed" =>
            times::moment(consent.dispute_time.as_ref(), times::NO_PLACE);
    }
}

sheet! {
    /// A request for a permission.
    pub CONSENT_REQUEST consent_request(asked: &v1::ConsentRequest) {
        "id" "número" | "number" => Cell::Number(asked.id);
        "purposes" "para" | "for" => purposes(&asked.purposes);
        "institution_codes" "en" | "at" => texts(&asked.institution_codes);
        "through_time" "última cita" | "last visit" =>
            times::moment(asked.through_time.as_ref(), &asked.time_zone);
        "deadline_time" "plazo" | "deadline" =>
            times::moment(asked.deadline_time.as_ref(), &asked.time_zone);
        "holds" "apartados" | "holds" => texts(&asked.holds);
    }
}

sheet! {
    /// A judicial order.
    pub ORDER order(order: &v1::Order) {
        let [purposes, places, from, until] = scope(order.scope.as_ref());
        "id" "número" | "number" => Cell::Number(order.id);
        "person" "persona" | "person" => bookings::person(&order.person);
        "purposes" "para" | "for" => purposes;
        "institution_codes" "en" | "at" => places;
        "from_time" "desde" | "from" => from;
        "until_time" "hasta" | "until" => until;
        "issuer" "juzgado" | "court" => Cell::text(&order.issuer);
        "case_number" "expediente" | "case" => Cell::text(&order.case_number);
        "entered_by" "registrada por" | "entered by" => author(order.entered_by.as_ref());
        "countersigned_by" "refrendada por" | "countersigned by" =>
            author(order.countersigned_by.as_ref());
        "end_time" "terminada" | "ended" => times::moment(order.end_time.as_ref(), times::NO_PLACE);
    }
}

sheet! {
    /// What must still be justified.
    pub JUSTIFICATION justification(owed: &v1::Justification) {
        "id" "número" | "number" => Cell::Number(owed.id);
        "person" "persona" | "person" => bookings::person(&owed.person);
        "commitment_id" "apartado o reserva" | "hold or booking" =>
            Cell::Number(owed.commitment_id);
        "author" "quién" | "who" => author(owed.author.as_ref());
        "due_time" "plazo" | "due" => times::moment(owed.due_time.as_ref(), times::NO_PLACE);
        "overdue" "atrasada" | "overdue" => Cell::Flag(owed.overdue);
    }
}

fn scope(scope: Option<&v1::Scope>) -> [Cell; 4] {
    let scope = scope.cloned().unwrap_or_default();
    [
        purposes(&scope.purposes),
        texts(&scope.institution_codes),
        times::moment(scope.from_time.as_ref(), times::NO_PLACE),
        times::moment(scope.until_time.as_ref(), times::NO_PLACE),
    ]
}

/// What something is for.
pub(super) fn purposes(purposes: &[i32]) -> Cell {
    list(purposes.iter().map(|purpose| words::purpose(*purpose)).collect())
}

/// Who did something, as `--author` takes it: `desk:17`.
pub(super) fn author(author: Option<&v1::Author>) -> Cell {
    author.map_or(Cell::Nothing, |author| Cell::Text(wire::convert::request::author_text(author)))
}
