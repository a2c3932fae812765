//! Tables for referrals, their offers and routing decisions.

use super::places::{EXCLUSION, REMEDY, exclusion, minutes, remedies};
use super::{bookings, times, words};
use crate::formats::{Cell, Row, Sheet};
use crate::sheet;
use i18n::t;
use i18n::{Language, Texts};
use prost_types::Timestamp;
use wire::names::code;
use wire::v1;

sheet! {
    /// A referral, with triage rule texts in `language`.
    pub REFERRAL referral(found: &v1::Referral, language: Language) {
        let time = |time: &Option<Timestamp>| times::moment(time.as_ref(), &found.time_zone);
        let why = found.decision.clone().unwrap_or_default();
        "name" t!("column-referral-name") => Cell::text(&found.name);
        "need" t!("column-referral-need") => needed(found.need.as_ref());
        "stage" t!("column-referral-stage") => words::referral_stage(found.stage);
        "close_reason" t!("column-referral-close-reason") =>
            said(found.close_reason, words::close_reason);
        "triage" t!("column-referral-triage") => said(found.triage, words::triage);
        "suggestion" t!("column-referral-suggestion") => level(found.suggestion.as_ref());
        "rules_version" t!("column-referral-rules-version") =>
            rules_version(found.suggestion.as_ref());
        "urgency" t!("column-referral-urgency") => said(found.urgency, words::triage);
        "owner" t!("column-referral-owner") => said(found.owner, words::referral_owner);
        "owner_facility" t!("column-referral-owner-facility") =>
            Cell::text(code(&found.owner_facility));
        "origin" t!("column-referral-origin") => Cell::text(code(&found.origin));
        "person" t!("column-referral-person") => bookings::person(&found.person);
        "known_at" t!("column-referral-known-at") => Cell::text(code(&found.known_at));
        "request_time" t!("column-referral-request-time") => time(&found.request_time);
        "since_time" t!("column-referral-since-time") => time(&found.since_time);
        "deadline_time" t!("column-referral-deadline-time") => time(&found.deadline_time);
        "escalate_time" t!("column-referral-escalate-time") => time(&found.escalate_time);
        "expected_time" t!("column-referral-expected-time") => time(&found.expected_time);
        "commitment" t!("column-referral-commitment") => Cell::text(&found.commitment);
        "queue_position" t!("column-referral-queue-position") =>
            found.queue_position.map_or(Cell::Nothing, Cell::Whole);
        "waits_for" t!("column-referral-waits-for") => Cell::text(&found.waits_for);
        "round" t!("column-referral-round") => Cell::Number(found.round.into());
        "offers" t!("column-referral-offers") =>
            records(&MADE_OFFER, found.offers.iter().map(made_offer));
        "within_minutes" t!("column-referral-within-minutes") => within(&why);
        "candidates" t!("column-referral-candidates") =>
            records(&DECISION_ROW, why.rows.iter().map(decision_row));
        "excluded" t!("column-referral-excluded") =>
            records(&EXCLUSION, why.exclusions.iter().map(exclusion));
        "reasons" t!("column-referral-reasons") =>
            records(&TRIAGE_RULE, triage_rules(found.suggestion.as_ref(), language));
        "in_the_way" t!("column-referral-in-the-way") => bookings::named(&found.in_the_way);
    }
}

/// Returns the search radius in minutes, or an empty cell for the whole country.
pub(super) fn within(why: &v1::Decision) -> Cell {
    why.within_seconds.map_or(Cell::Nothing, minutes)
}

/// Describes a need with the labels of the matching service kind.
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

/// Returns an enum value's label, or an empty cell if it is unspecified.
fn said(number: i32, word: fn(i32) -> Cell) -> Cell {
    if number == 0 { Cell::Nothing } else { word(number) }
}

pub(super) fn records<T>(sheet: &Sheet<T>, rows: impl IntoIterator<Item = Row<T>>) -> Cell {
    let rows = sheet.with(rows);
    if rows.is_empty() { Cell::Nothing } else { Cell::Records(rows) }
}

sheet! {
    /// A referral's state after a change, with triage rule texts in `language`.
    pub REFERRAL_CHANGE referral_change(
        answer: &v1::ReferralChangeResponse,
        instead: Option<&v1::Remedies>,
        language: Language
    ) {
        "name" t!("column-referral-change-name") => Cell::text(&answer.name);
        "stage" t!("column-referral-change-stage") => words::referral_stage(answer.stage);
        "commitment" t!("column-referral-change-commitment") => Cell::text(&answer.commitment);
        "round" t!("column-referral-change-round") => Cell::Number(answer.round.into());
        "revision" t!("column-referral-change-revision") => Cell::Number(answer.revision);
        "suggestion" t!("column-referral-change-suggestion") => level(answer.suggestion.as_ref());
        "reasons" t!("column-referral-change-reasons") =>
            records(&TRIAGE_RULE, triage_rules(answer.suggestion.as_ref(), language));
        "others" t!("column-referral-change-others") => bookings::named(&answer.others);
        "nowhere" t!("column-referral-change-nowhere") =>
            instead.map_or(Cell::Nothing, |instead| Cell::Flag(instead.nowhere));
        "instead" t!("column-referral-change-instead") =>
            records(&REMEDY, instead.map(remedies).unwrap_or_default());
        "in_the_way" t!("column-referral-change-in-the-way") => bookings::named(&answer.in_the_way);
    }
}

sheet! {
    /// A triage suggestion, with rule texts in `language`.
    pub SUGGESTED suggested(answer: &v1::SuggestTriageResponse, language: Language) {
        let suggestion = answer.suggestion.as_ref();
        "suggestion" t!("column-suggested-suggestion") => level(suggestion);
        "rules_version" t!("column-suggested-rules-version") =>
            Cell::Number(answer.rules_version.into());
        "reasons" t!("column-suggested-reasons") =>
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
    /// A triage rule that matched. Only its number is shown if the server has a different rule set.
    pub TRIAGE_RULE triage_rule(number: u32, rule: Option<&v1::TriageRule>, language: Language) {
        let told = |of: fn(&v1::TriageRule) -> Cell| rule.map_or(Cell::Nothing, of);
        "number" t!("column-triage-rule-number") => Cell::Number(number.into());
        "triage" t!("column-triage-rule-triage") => told(|rule| said(rule.triage, words::triage));
        "says" t!("column-triage-rule-says") => rule.map_or(Cell::Nothing, |rule| {
            Cell::text(Texts { es: &rule.spanish, en: &rule.english }.into_language(language))
        });
        "source" t!("column-triage-rule-source") => told(|rule| Cell::text(&rule.source));
        "reference" t!("column-triage-rule-reference") =>
            told(|rule| Cell::Flag(rule.reference));
    }
}

/// Returns a row for each matching rule, in `language`.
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
        "number" t!("column-made-offer-number") => Cell::Number(offer.number.into());
        "place" t!("column-made-offer-place") => Cell::text(&offer.place);
        "kind" t!("column-made-offer-kind") => words::offer_kind(offer.kind);
        "answer" t!("column-made-offer-answer") => words::offer_answer(offer.answer);
        "refusal" t!("column-made-offer-refusal") => said(offer.refusal, words::offer_refusal);
        "deadline_time" t!("column-made-offer-deadline-time") =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
        "basis" t!("column-made-offer-basis") =>
            said(offer.basis.as_ref().map_or(0, |basis| basis.kind), words::basis_kind);
    }
}

sheet! {
    /// An offer that a facility must answer.
    pub ASKED_OFFER asked_offer(asked: &v1::AskedOffer) {
        let offer = asked.offer.clone().unwrap_or_default();
        "referral" t!("column-asked-offer-referral") => Cell::text(&asked.referral);
        "offer" t!("column-asked-offer-offer") => Cell::Number(offer.number.into());
        "need" t!("column-asked-offer-need") => needed(asked.need.as_ref());
        "urgency" t!("column-asked-offer-urgency") => said(asked.urgency, words::triage);
        "origin" t!("column-asked-offer-origin") => Cell::text(code(&asked.origin));
        "place" t!("column-asked-offer-place") => Cell::text(&offer.place);
        "kind" t!("column-asked-offer-kind") => words::offer_kind(offer.kind);
        "deadline_time" t!("column-asked-offer-deadline-time") =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
    }
}

sheet! {
    /// A candidate and the inputs to its cost.
    pub DECISION_ROW decision_row(row: &v1::DecisionRow) {
        "service" t!("column-decision-row-service") => Cell::text(&row.service);
        "cost_minutes" t!("column-decision-row-cost-minutes") => minutes(row.total_seconds);
        "distance_metres" t!("column-decision-row-distance-metres") =>
            Cell::Distance { metres: row.distance_metres.into() };
        "way_minutes" t!("column-decision-row-way-minutes") => minutes(row.way_seconds);
        "wait_minutes" t!("column-decision-row-wait-minutes") => minutes(row.wait_seconds);
        "load_permille" t!("column-decision-row-load-permille") =>
            Cell::Whole(row.load_permille.into());
        "heard_seconds" t!("column-decision-row-heard-seconds") =>
            Cell::Age { seconds: row.heard_seconds.into() };
        "broken" t!("column-decision-row-broken") => Cell::Whole(row.broken.into());
        "divergence" t!("column-decision-row-divergence") => Cell::Whole(row.divergence.into());
        "crossing" t!("column-decision-row-crossing") => Cell::Flag(row.crossing);
        "known" t!("column-decision-row-known") => Cell::Flag(row.known);
    }
}
