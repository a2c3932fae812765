//! Tables for referrals, their offers and routing decisions.

use super::cells::{optional_label, records_cell, texts};
use super::places::{EXCLUSION, REMEDY, exclusion, minutes, remedies, travel_source};
use super::{bookings, labels, pathways, times};
use crate::formats::{Cell, Row};
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::{Language, Texts, t};
use prost_types::Timestamp;

sheet! {
    /// A referral, with triage rule texts in `language`.
    pub REFERRAL referral(message: &v1::Referral, language: Language) {
        let time = |time: &Option<Timestamp>| times::moment(time.as_ref(), &message.time_zone);
        let routing = message.decision.clone().unwrap_or_default();
        let receipt = message.acknowledgement.clone().unwrap_or_default();
        "name" t!("column-referral-name") => Cell::text(&message.name);
        "need" t!("column-referral-need") => need_cell(message.need.as_ref());
        "stage" t!("column-referral-stage") => labels::referral_stage(message.stage);
        "close_reason" t!("column-referral-close-reason") =>
            optional_label(message.close_reason, labels::close_reason);
        "triage" t!("column-referral-triage") => optional_label(message.triage, labels::triage);
        "suggestion" t!("column-referral-suggestion") => triage_cell(message.suggestion.as_ref());
        "rules_version" t!("column-referral-rules-version") =>
            rules_version(message.suggestion.as_ref());
        "urgency" t!("column-referral-urgency") => optional_label(message.urgency, labels::triage);
        "owner" t!("column-referral-owner") =>
            optional_label(message.owner, labels::referral_owner);
        "owner_facility" t!("column-referral-owner-facility") =>
            Cell::text(last_segment(&message.owner_facility));
        "origin" t!("column-referral-origin") => Cell::text(last_segment(&message.origin));
        "person" t!("column-referral-person") => bookings::person(&message.person);
        "known_at" t!("column-referral-known-at") => Cell::text(last_segment(&message.known_at));
        "request_time" t!("column-referral-request-time") => time(&message.request_time);
        "since_time" t!("column-referral-since-time") => time(&message.since_time);
        "deadline_time" t!("column-referral-deadline-time") => time(&message.deadline_time);
        "escalate_time" t!("column-referral-escalate-time") => time(&message.escalate_time);
        "expected_time" t!("column-referral-expected-time") => time(&message.expected_time);
        "commitment" t!("column-referral-commitment") => Cell::text(&message.commitment);
        "queue_position" t!("column-referral-queue-position") =>
            message.queue_position.map_or(Cell::Empty, Cell::Count);
        "waits_for" t!("column-referral-waits-for") => Cell::text(&message.waits_for);
        "round" t!("column-referral-round") => Cell::Number(message.round.into());
        "offers" t!("column-referral-offers") =>
            records_cell(&MADE_OFFER, message.offers.iter().map(made_offer));
        "within_minutes" t!("column-referral-within-minutes") => search_radius(&routing);
        "candidates" t!("column-referral-candidates") =>
            records_cell(&DECISION_ROW, routing.rows.iter().map(decision_row));
        "excluded" t!("column-referral-excluded") =>
            records_cell(&EXCLUSION, routing.exclusions.iter().map(exclusion));
        "reasons" t!("column-referral-reasons") =>
            records_cell(&TRIAGE_RULE, triage_rules(message.suggestion.as_ref(), language));
        "in_the_way" t!("column-referral-in-the-way") => texts(&message.in_the_way);
        "alert" t!("column-bed-alert") => optional_label(message.alert, labels::bed_alert);
        "alternative" t!("column-referral-alternative") =>
            message.alternative.as_ref().map_or(Cell::Empty, |row| Cell::text(&row.service));
        "own_ward" t!("column-referral-own-ward") => Cell::text(&message.own_ward);
        "announced_time" t!("column-referral-announced-time") => time(&message.announced_time);
        "acknowledgement" t!("column-referral-acknowledgement") =>
            optional_label(receipt.status, labels::acknowledgement);
        "acknowledge_time" t!("column-referral-acknowledge-time") =>
            time(&receipt.acknowledge_time);
        "pathway" t!("pathway-column") =>
            optional_label(message.need.as_ref().map_or(0, |it| it.pathway), pathways::pathway);
        "treatment" t!("pathway-column-treatment") =>
            pathways::treatment(message.treatment.as_ref());
        "stabilising_ward" t!("pathway-stabilising") => Cell::text(&message.stabilising_ward);
        "onset_time" t!("pathway-onset-column") =>
            time(&message.need.as_ref().and_then(|need| need.onset_time));
        "alternative_treatment" t!("pathway-column-alternative") =>
            pathways::treatment(message.alternative.as_ref().and_then(|it| it.treatment.as_ref()));
        "assumed_pathway" t!("pathway-assumed-column") => optional_label(
            message.need.as_ref().filter(|it| it.pathway_assumed).map_or(0, |it| it.pathway),
            pathways::pathway,
        );
        "journey" t!("column-referral-journey") =>
            optional_label(message.journey.map_or(0, |it| it.state), labels::journey);
        "etag" t!("column-referral-etag") => Cell::text(&message.etag);
    }
}

/// Returns the search radius in minutes of travel, or an empty cell if the search covers the whole
/// country.
pub(super) fn search_radius(routing: &v1::Decision) -> Cell {
    routing.within_seconds.map_or(Cell::Empty, minutes)
}

/// Describes the bed or appointment that a referral needs, using the labels of the matching service
/// kind.
pub(super) fn need_cell(need: Option<&v1::Need>) -> Cell {
    use v1::need::Kind as Needed;
    use v1::service_kind::Kind;
    let Some(need) = need else { return Cell::Empty };
    let service_kind = need.kind.as_ref().map(|need_kind| match need_kind {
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
    let mut labels = labels::kind(Some(&v1::ServiceKind { kind: service_kind }));
    if let Cell::List(labels) = &mut labels {
        if need.sex != 0 {
            labels.push(labels::sex(need.sex));
        }
        labels.extend(need.capabilities.iter().map(|code| super::diversion::capability(code)));
    }
    labels
}

sheet! {
    /// A referral's state after a change, with triage rule texts in `language`.
    pub REFERRAL_CHANGE referral_change(
        response: &v1::ReferralChangeResponse,
        alternatives: Option<&v1::Remedies>,
        language: Language
    ) {
        "name" t!("column-referral-change-name") => Cell::text(&response.name);
        "stage" t!("column-referral-change-stage") => labels::referral_stage(response.stage);
        "commitment" t!("column-referral-change-commitment") => Cell::text(&response.commitment);
        "round" t!("column-referral-change-round") => Cell::Number(response.round.into());
        "revision" t!("column-referral-change-revision") => Cell::Number(response.revision);
        "suggestion" t!("column-referral-change-suggestion") =>
            triage_cell(response.suggestion.as_ref());
        "reasons" t!("column-referral-change-reasons") =>
            records_cell(&TRIAGE_RULE, triage_rules(response.suggestion.as_ref(), language));
        "others" t!("column-referral-change-others") => texts(&response.others);
        "nowhere" t!("column-referral-change-nowhere") =>
            alternatives.map_or(Cell::Empty, |alternatives| Cell::Flag(alternatives.nowhere));
        "instead" t!("column-referral-change-instead") =>
            records_cell(&REMEDY, alternatives.map(remedies).unwrap_or_default());
        "in_the_way" t!("column-referral-change-in-the-way") => texts(&response.in_the_way);
        "repeated" t!("column-referral-repeated") => Cell::Flag(response.repeated);
        "alert" t!("column-bed-alert") => optional_label(response.alert, labels::bed_alert);
        "own_ward" t!("column-referral-own-ward") => Cell::text(&response.own_ward);
        "alternative" t!("column-referral-alternative") =>
            response.alternative.as_ref().map_or(Cell::Empty, |row| Cell::text(&row.service));
        "treatment" t!("pathway-column-treatment") =>
            pathways::treatment(response.treatment.as_ref());
        "stabilising_ward" t!("pathway-stabilising") => Cell::text(&response.stabilising_ward);
        "alternative_treatment" t!("pathway-column-alternative") =>
            pathways::treatment(response.alternative.as_ref().and_then(|it| it.treatment.as_ref()));
        "assumed_pathway" t!("pathway-assumed-column") =>
            optional_label(response.assumed_pathway, pathways::pathway);
    }
}

sheet! {
    /// A triage suggestion, with rule texts in `language`.
    pub SUGGESTED suggested(response: &v1::SuggestTriageResponse, language: Language) {
        let suggestion = response.suggestion.as_ref();
        "suggestion" t!("column-suggested-suggestion") => triage_cell(suggestion);
        "rules_version" t!("column-suggested-rules-version") =>
            Cell::Number(response.rules_version.into());
        "reasons" t!("column-suggested-reasons") =>
            records_cell(&TRIAGE_RULE, triage_rules(suggestion, language));
    }
}

fn triage_cell(suggestion: Option<&v1::Suggestion>) -> Cell {
    optional_label(suggestion.map_or(0, |suggestion| suggestion.triage), labels::triage)
}

fn rules_version(suggestion: Option<&v1::Suggestion>) -> Cell {
    suggestion.map_or(Cell::Empty, |suggestion| Cell::Number(suggestion.rules_version.into()))
}

sheet! {
    /// A table row for a triage rule that matched. If `rule` is `None` because the server has a
    /// different rule set, only the rule's number is shown.
    pub TRIAGE_RULE triage_rule(number: u32, rule: Option<&v1::TriageRule>, language: Language) {
        let field = |extract: fn(&v1::TriageRule) -> Cell| rule.map_or(Cell::Empty, extract);
        "number" t!("column-triage-rule-number") => Cell::Number(number.into());
        "triage" t!("column-triage-rule-triage") =>
            field(|rule| optional_label(rule.triage, labels::triage));
        "says" t!("column-triage-rule-says") => rule.map_or(Cell::Empty, |rule| {
            Cell::text(Texts { es: &rule.spanish, en: &rule.english }.into_language(language))
        });
        "source" t!("column-triage-rule-source") => field(|rule| Cell::text(&rule.source));
        "reference" t!("column-triage-rule-reference") =>
            field(|rule| Cell::Flag(rule.reference));
    }
}

/// Returns a row for each triage rule that led to `suggestion`, with its text in `language`.
#[must_use]
pub fn triage_rules(
    suggestion: Option<&v1::Suggestion>,
    language: Language,
) -> Vec<Row<TRIAGE_RULE>> {
    let Some(suggestion) = suggestion else { return Vec::new() };
    let find_rule = |number: u32| suggestion.reasons.iter().find(|rule| rule.number == number);
    let row = |number: &u32| triage_rule(*number, find_rule(*number), language);
    suggestion.rules.iter().map(row).collect()
}

sheet! {
    /// A table row for an offer of a referred patient to a facility, with the facility's answer.
    pub MADE_OFFER made_offer(offer: &v1::Offer) {
        "number" t!("column-made-offer-number") => Cell::Number(offer.number.into());
        "place" t!("column-made-offer-place") => Cell::text(&offer.place);
        "kind" t!("column-made-offer-kind") => labels::offer_kind(offer.kind);
        "answer" t!("column-made-offer-answer") => labels::offer_answer(offer.answer);
        "refusal" t!("column-made-offer-refusal") =>
            optional_label(offer.refusal, labels::offer_refusal);
        "deadline_time" t!("column-made-offer-deadline-time") =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
        "basis" t!("column-made-offer-basis") =>
            optional_label(offer.basis.as_ref().map_or(0, |basis| basis.kind), labels::basis_kind);
        "start_time" t!("column-offer-start-time") =>
            times::moment(offer.start_time.as_ref(), &offer.time_zone);
    }
}

sheet! {
    /// An offer that a facility must answer.
    pub PENDING_OFFER pending_offer(pending: &v1::AskedOffer) {
        let offer = pending.offer.clone().unwrap_or_default();
        "referral" t!("column-asked-offer-referral") => Cell::text(&pending.referral);
        "offer" t!("column-asked-offer-offer") => Cell::Number(offer.number.into());
        "need" t!("column-asked-offer-need") => need_cell(pending.need.as_ref());
        "urgency" t!("column-asked-offer-urgency") =>
            optional_label(pending.urgency, labels::triage);
        "origin" t!("column-asked-offer-origin") => Cell::text(last_segment(&pending.origin));
        "place" t!("column-asked-offer-place") => Cell::text(&offer.place);
        "kind" t!("column-asked-offer-kind") => labels::offer_kind(offer.kind);
        "deadline_time" t!("column-asked-offer-deadline-time") =>
            times::moment(offer.deadline_time.as_ref(), &offer.time_zone);
        "start_time" t!("column-offer-start-time") =>
            times::moment(offer.start_time.as_ref(), &offer.time_zone);
        "answer" t!("column-made-offer-answer") => labels::offer_answer(offer.answer);
    }
}

sheet! {
    /// A table row for one candidate service of a routing decision, with the inputs to its ranking
    /// cost.
    pub DECISION_ROW decision_row(row: &v1::DecisionRow) {
        "service" t!("column-decision-row-service") => Cell::text(&row.service);
        "cost_minutes" t!("column-decision-row-cost-minutes") => minutes(row.total_seconds);
        "distance_metres" t!("column-decision-row-distance-metres") =>
            Cell::Distance { metres: row.distance_metres.into() };
        "way_minutes" t!("column-decision-row-way-minutes") => minutes(row.way_seconds);
        "wait_minutes" t!("column-decision-row-wait-minutes") => minutes(row.wait_seconds);
        "load_permille" t!("column-decision-row-load-permille") =>
            Cell::Count(row.load_permille.into());
        "heard_seconds" t!("column-decision-row-heard-seconds") =>
            Cell::Age { seconds: row.heard_seconds.into() };
        "broken" t!("column-decision-row-broken") => Cell::Count(row.broken.into());
        "divergence" t!("column-decision-row-divergence") => Cell::Count(row.divergence.into());
        "crossing" t!("column-decision-row-crossing") => Cell::Flag(row.crossing);
        "known" t!("column-decision-row-known") => Cell::Flag(row.known);
        "travel" t!("roads-column-travel") => travel_source(row.way_seconds, row.travel_measured);
        "offline_minutes" t!("presence-column-penalty") => minutes(row.offline_seconds);
    }
}

sheet! {
    /// A hospital's emergency rate and queue.
    pub EMERGENCY_QUEUE emergency_queue(queue: &v1::GetEmergencyQueueResponse) {
        let rate = queue.emergencies_per_hour;
        "emergencies_per_hour" t!("column-queue-rate") =>
            if rate > 0 { Cell::Count(rate.into()) } else { Cell::Empty };
        "stated" t!("column-queue-stated") => Cell::Flag(queue.stated);
        "affects_ranking" t!("column-queue-affects-ranking") => Cell::Flag(queue.affects_ranking);
        "incoming" t!("column-queue-incoming") => Cell::Count(queue.incoming.into());
        "arrived_last_hour" t!("column-queue-arrived") =>
            Cell::Count(queue.arrived_last_hour.into());
        "wait_minutes" t!("column-queue-wait") => queue.wait_seconds.map_or(Cell::Empty, minutes);
    }
}
