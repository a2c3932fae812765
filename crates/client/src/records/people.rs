//! People, what institutions say of them, and their credentials.

use super::{bookings, words};
use terminal::language::Texts;
use terminal::output::Cell;
use terminal::sheet;
use wire::v1;

sheet! {
    /// Somebody in the register: by number, never by name.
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
        "number" "número" | "number" => bookings::person(&person.number);
        "standing" "situación" | "standing" => words::standing(person.standing);
        "institution_codes" "responden por él o ella" | "answer for them" =>
            texts(&person.institution_codes);
        "affiliations" "afiliaciones" | "affiliations" =>
            Cell::Records(AFFILIATION.with(affiliations));
        "credential_generation" "credencial" | "credential" => generation;
        "credential_status" "estatus de la credencial" | "credential status" => status;
        "credential_until_date" "vence la credencial" | "credential ends" => until;
        "links" "identificadores" | "identifiers" => Cell::Whole(person.links.into());
        "merged_from" "unida de" | "merged from" => list(merged);
        "representatives" "representantes" | "representatives" =>
            Cell::Records(REPRESENTATION.with(person.representatives.iter().map(representation)));
    }
}

words::words! {
    /// As what somebody acts for another.
    representation_kind(v1::RepresentationKind) {
        Unspecified: "unspecified", "sin decir" | "not said";
        Parent: "parent", "madre o padre" | "parent";
        Guardian: "guardian", "tutor" | "guardian";
        Helper: "helper", "ayudante" | "helper";
    }
}

sheet! {
    /// That one acts for another.
    REPRESENTATION representation(known: &v1::Representation) {
        "representative" "representante" | "representative" =>
            bookings::person(&known.representative);
        "kind" "como" | "as" => representation_kind(known.kind);
        "person" "de" | "for" => bookings::person(&known.person);
        "until_date" "hasta" | "until" => Cell::text(&known.until_date);
    }
}

/// A person's random number; it means nothing outside.
#[must_use]
pub fn person_number(bytes: &[u8]) -> Cell {
    bookings::person(bytes)
}

sheet! {
    /// An affiliation.
    AFFILIATION affiliation(said: &v1::Affiliation) {
        "institution_code" "institución" | "institution" => Cell::text(&said.institution_code);
        "coverage" "cobertura" | "coverage" => words::coverage(said.coverage);
        "from_date" "desde" | "from" => Cell::text(&said.from_date);
        "until_date" "hasta" | "until" => Cell::text(&said.until_date);
    }
}

sheet! {
    /// Where a feed stands.
    pub FEED feed(feed: &v1::Feed) {
        "institution_code" "institución" | "institution" => Cell::text(&feed.institution_code);
        "sequence" "última parte" | "last part" => Cell::Number(feed.sequence);
        "age_seconds" "edad" | "age" => Cell::Age { seconds: feed.age_seconds };
        "changed" "cambios" | "changes" => Cell::Whole(feed.changed);
    }
}

sheet! {
    /// Whether somebody may be seen.
    pub VERIFIED_PERSON verified_person(answer: &v1::VerifyResponse) {
        let reason = match answer.reason() {
            v1::ErrorReason::Unspecified => "",
            reason => reason.as_str_name().trim_start_matches("ERROR_REASON_"),
        };
        let details = answer.metadata.iter().map(|(key, value)| format!("{key}={value}"));
        let details = details.collect::<Vec<_>>();
        let basis = answer.basis.as_ref();
        let version = basis.and_then(|basis| basis.policy_version);
        "permitted" "se permite" | "permitted" => Cell::Flag(answer.permitted);
        "standing" "situación" | "standing" => said(answer.standing, words::standing);
        "coverage" "afiliación aquí" | "affiliation here" => said(answer.coverage, words::coverage);
        "basis" "fundamento" | "basis" =>
            basis.map_or(Cell::Nothing, |basis| words::basis_kind(basis.kind));
        "reference" "número del fundamento" | "number of the basis" =>
            basis.map_or(Cell::Nothing, |basis| Cell::Number(basis.reference));
        "policy_version" "política" | "policy" =>
            version.map_or(Cell::Nothing, |version| Cell::Number(version.into()));
        "since_date" "desde" | "since" => Cell::text(&answer.since_date);
        "reason" "razón" | "reason" => Cell::text(reason);
        "metadata" "detalles" | "details" => texts(&details);
        "credential_status" "credencial" | "credential" =>
            said(answer.credential, words::credential_status);
        "credential_good" "vale la mostrada" | "the one shown is good" =>
            Cell::Flag(answer.credential_good);
        "institution_codes" "responden" | "answer for them" => texts(&answer.institution_codes);
        "number" "número" | "number" => bookings::person(&answer.number);
        "revision" "revisión" | "revision" => Cell::Number(answer.revision);
        "staleness_milliseconds" "antigüedad (ms)" | "staleness (ms)" =>
            Cell::Number(answer.staleness_milliseconds);
    }
}

sheet! {
    /// A credential as it is now.
    pub CREDENTIAL credential(answer: &v1::ChangeCredentialResponse) {
        let held = answer.credential.clone().unwrap_or_default();
        "number" "persona" | "person" => bookings::person(&answer.number);
        "generation" "credencial" | "credential" => Cell::Number(held.generation.into());
        "status" "estatus" | "status" => words::credential_status(held.status);
        "until_date" "vence" | "ends" => Cell::text(&held.until_date);
        "revision" "revisión" | "revision" => Cell::Number(answer.revision);
    }
}

/// A word, or nothing where nothing is said.
fn said(number: i32, word: fn(i32) -> Cell) -> Cell {
    if number == 0 { Cell::Nothing } else { word(number) }
}

/// Several texts, or nothing.
pub(super) fn texts(texts: &[String]) -> Cell {
    list(texts.iter().map(Cell::text).collect())
}

/// Several cells, or nothing.
pub(super) fn list(cells: Vec<Cell>) -> Cell {
    if cells.is_empty() { Cell::Nothing } else { Cell::List(cells) }
}
