//! Referrals, their offers, and why they were made.

use super::places::{EXCLUSION, REMEDY, exclusion, minutes, remedies};
use super::{bookings, code, times, words};
use prost_types::Timestamp;
use terminal::language::{Language, Texts};
use terminal::output::{Cell, Row, Sheet};
use terminal::sheet;
use wire::v1;

sheet! {
    /// A referral, with what rules say in this language.
    pub REFERRAL referral(found: &v1::Referral, language: Language) {
        let time = |time: &Option<Timestamp>| times::moment(time.as_ref(), &found.time_zone);
        let why = found.decision.clone().unwrap_or_default();
        "name" "referencia" | "referral" => Cell::text(&found.name);
        "need" "se necesita" | "needed" => needed(found.need.as_ref());
        "stage" "etapa" | "stage" => words::referral_stage(found.stage);
        "close_reason" "por qué se cerró" | "why closed" =>
            said(found.close_reason, words::close_reason);
        "triage" "triage" | "triage" => said(found.triage, words::triage);
        "suggestion" "sugerencia" | "suggestion" => level(found.suggestion.as_ref());
        "rules_version" "versión de las reglas" | "version of the rules" =>
            rules_version(found.suggestion.as_ref());
        "urgency" "urgencia" | "urgency" => said(found.urgency, words::triage);
        "owner" "a quién le toca" | "whose turn" => said(found.owner, words::referral_owner);
        "owner_facility" "en" | "at" => Cell::text(code(&found.owner_facility));
        "origin" "origen" | "origin" => Cell::text(code(&found.origin));
        "person" "persona" | "person" => bookings::person(&found.person);
        "known_at" "con expediente en" | "known at" => Cell::text(code(&found.known_at));
        "request_time" "solicitada" | "requested" => time(&found.request_time);
        "since_time" "desde" | "since" => time(&found.since_time);
        "deadline_time" "plazo" | "deadline" => time(&found.deadline_time);
        "escalate_time" "se agotó" | "ran out" => time(&found.escalate_time);
        "expected_time" "se espera" | "expected" => time(&found.expected_time);
        "commitment" "lugar" | "place" => Cell::text(&found.commitment);
        "queue_position" "delante en la fila" | "before in the queue" =>
            found.queue_position.map_or(Cell::Nothing, Cell::Whole);
        "waits_for" "espera a" | "waits for" => Cell::text(&found.waits_for);
        "round" "ronda" | "round" => Cell::Number(found.round.into());
        "offers" "ofertas" | "offers" => records(&MADE_OFFER, found.offers.iter().map(made_offer));
        "within_minutes" "se buscó a menos de (min)" | "searched within (min)" => within(&why);
        "candidates" "candidatos" | "candidates" =>
            records(&DECISION_ROW, why.rows.iter().map(decision_row));
        "excluded" "motivos de descarte" | "reasons left out" =>
            records(&EXCLUSION, why.exclusions.iter().map(exclusion));
        "reasons" "por qué la sugerencia" | "why the suggestion" =>
            records(&TRIAGE_RULE, triage_rules(found.suggestion.as_ref(), language));
        "in_the_way" "se encima con" | "in the way" => bookings::named(&found.in_the_way);
    }
}

/// The way within which was searched; nothing where it was the whole nation.
pub(super) fn within(why: &v1::Decision) -> Cell {
    why.within_seconds.map_or(Cell::Nothing, minutes)
}

/// What is needed, in the words of the services that have it.
fn needed(need: Option<&v1::Need>) -> Cell {
    use v1::need::Kind as Needed;
    use v1::service_kind::Kind;
    let Some(need) = need else { return Cell::Nothing };
    let fits = need.kind.as_ref().map(|needed| match needed {
        Needed::Bed(bed) => Kind::Bed(v1::BedType {
            area: bed.area,
            age_group: bed.age_group,
            isolation: bed.isolation,
            ventilator: bed.ventilator,
            censable: false,
        }),
        Needed::Outpatient(slot) => Kind::Outpatient(slot.specialty),
        Needed::Teleconsultation(slot) => Kind::Teleconsultation(slot.specialty),
    });
    let mut told = words::kind(Some(&v1::ServiceKind { kind: fits }));
    if let Cell::List(told) = &mut told
        && need.sex != 0
    {
        told.push(words::sex(need.sex));
    }
    told
}

/// A word, or nothing where none is said.
fn said(number: i32, word: fn(i32) -> Cell) -> Cell {
    if number == 0 { Cell::Nothing } else { word(number) }
}

pub(super) fn records<T>(sheet: &Sheet<T>, rows: impl IntoIterator<Item = Row<T>>) -> Cell {
    let rows = sheet.with(rows);
    if rows.is_empty() { Cell::Nothing } else { Cell::Records(rows) }
}

sheet! {
    /// How a referral stands after a change, with what rules say in this language.
    pub REFERRAL_CHANGE referral_change(
        answer: &v1::ReferralChangeResponse,
        instead: Option<&v1::Remedies>,
        language: Language
    ) {
        "name" "referencia" | "referral" => Cell::text(&answer.name);
        "stage" "etapa" | "stage" => words::referral_stage(answer.stage);
        "commitment" "lugar" | "place" => Cell::text(&answer.commitment);
        "round" "ronda" | "round" => Cell::Number(answer.round.into());
        "revision" "revisión" | "revision" => Cell::Number(answer.revision);
        "suggestion" "sugerencia" | "suggestion" => level(answer.suggestion.as_ref());
        "reasons" "por qué la sugerencia" | "why the suggestion" =>
            records(&TRIAGE_RULE, triage_rules(answer.suggestion.as_ref(), language));
        "others" "otras abiertas" | "other open ones" => bookings::named(&answer.others);
        "nowhere" "no existe en el país" | "nowhere in the country" =>
            instead.map_or(Cell::Nothing, |instead| Cell::Flag(instead.nowhere));
        "instead" "lo que sí hay" | "what there is" =>
            records(&REMEDY, instead.map(remedies).unwrap_or_default());
        "in_the_way" "se encima con" | "in the way" => bookings::named(&answer.in_the_way);
    }
}

sheet! {
    /// What the triage rules suggest, in this language.
    pub SUGGESTED suggested(answer: &v1::SuggestTriageResponse, language: Language) {
        let suggestion = answer.suggestion.as_ref();
        "suggestion" "sugerencia" | "suggestion" => level(suggestion);
        "rules_version" "versión de las reglas" | "version of the rules" =>
            Cell::Number(answer.rules_version.into());
        "reasons" "por qué la sugerencia" | "why the suggestion" =>
            records(&TRIAGE_RULE, triage_rules(suggestion, language));
    }
}

fn level(suggestion: Option<&v1::Suggestion>) -> Cell {
    said(suggestion.map_or(0, |suggestion| suggestion.triage), words::triage)
}

fn rules_version(suggestion: Option<&v1::Suggestion>) -> Cell {
    suggestion.map_or(Cell::Nothing, |one| Cell::Number(one.rules_version.into()))
}

sheet! {
    /// A triage rule that spoke; by its number alone where the server has other rules.
    pub TRIAGE_RULE triage_rule(number: u32, rule: Option<&v1::TriageRule>, language: Language) {
        let told = |of: fn(&v1::TriageRule) -> Cell| rule.map_or(Cell::Nothing, of);
        "number" "regla" | "rule" => Cell::Number(number.into());
        "triage" "sugiere" | "suggests" => told(|rule| said(rule.triage, words::triage));
        "says" "porque" | "because" => rule.map_or(Cell::Nothing, |rule| {
            Cell::text(Texts { es: &rule.spanish, en: &rule.english }.into_language(language))
        });
        "source" "fuente" | "source" => told(|rule| Cell::text(&rule.source));
        "reference" "valor de referencia" | "reference value" =>
            told(|rule| Cell::Flag(rule.reference));
    }
}

/// The rules that spoke, in this language.
#[must_use]
pub fn triage_rules(
    suggestion: Option<&v1::Suggestion>,
    language: Language,
) -> Vec<Row<TRIAGE_RULE>> {
    let Some(suggestion) = suggestion else { return Vec::new() };
    let known = |number: u32| suggestion.reasons.iter().find(|rule| rule.number == number);
    let row = |number: &u32| triage_rule(*number, known(*number), language);
    suggestion.rules.iter().map(row).collect()
}

sheet! {
    /// An offer.
    pub MADE_OFFER made_offer(offer: &v1::Offer) {
        "number" "oferta" | "offer" => Cell::Number(offer.number.into());
        "place" "lugar" | "place" => Cell::text(&offer.place);
        "kind" "cómo" | "how" => words::offer_kind(offer.kind);
        "answer" "respuesta" | "answer" => words::offer_answer(offer.answer);
        "refusal" "por qué no" | "why not" => said(offer.refusal, words::offer_refusal);
        "deadline_time" "plazo" | "deadline" =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
        "basis" "fundamento" | "by right" =>
            said(offer.basis.as_ref().map_or(0, |basis| basis.kind), words::basis_kind);
    }
}

sheet! {
    /// What a facility has to answer.
    pub ASKED_OFFER asked_offer(asked: &v1::AskedOffer) {
        let offer = asked.offer.clone().unwrap_or_default();
        "referral" "referencia" | "referral" => Cell::text(&asked.referral);
        "offer" "oferta" | "offer" => Cell::Number(offer.number.into());
        "need" "se necesita" | "needed" => needed(asked.need.as_ref());
        "urgency" "urgencia" | "urgency" => said(asked.urgency, words::triage);
        "origin" "origen" | "origin" => Cell::text(code(&asked.origin));
        "place" "lugar" | "place" => Cell::text(&offer.place);
        "kind" "cómo" | "how" => words::offer_kind(offer.kind);
        "deadline_time" "plazo" | "deadline" =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
    }
}

sheet! {
    /// A candidate and what its cost was made of.
    pub DECISION_ROW decision_row(row: &v1::DecisionRow) {
        "service" "servicio" | "service" => Cell::text(&row.service);
        "cost_minutes" "puntaje (minutos)" | "cost (min)" => minutes(row.total_seconds);
        "distance_metres" "distancia" | "distance" =>
            Cell::Distance { metres: row.distance_metres.into() };
        "way_minutes" "camino (min)" | "way (min)" => minutes(row.way_seconds);
        "wait_minutes" "espera (min)" | "wait (min)" => minutes(row.wait_seconds);
        "load_permille" "carga (‰)" | "load (‰)" => Cell::Whole(row.load_permille.into());
        "heard_seconds" "última noticia" | "last heard" =>
            Cell::Age { seconds: row.heard_seconds.into() };
        "broken" "rechazos" | "refusals" => Cell::Whole(row.broken.into());
        "divergence" "divergencia" | "divergence" => Cell::Whole(row.divergence.into());
        "crossing" "cruce" | "crossing" => Cell::Flag(row.crossing);
        "known" "con expediente" | "known" => Cell::Flag(row.known);
    }
}
