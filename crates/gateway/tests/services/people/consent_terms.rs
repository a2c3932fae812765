//! The standard lifetimes of a consent.

use crate::people::consent::{DESK, Scenario, from_now, scenario};
use crate::world::request_id;
use api::convert::request::{creation_time, parse_uuid};
use api::v1::{self, ConsentTermKind as Kind};
use ledger::model::Day;
use prost_types::Timestamp;

const AT_COUNTER: v1::Utterance =
    v1::Utterance { channel: v1::Channel::Counter as i32, witness: Some(DESK.principal) };

fn grant(
    scenario: &Scenario,
    kind: Option<Kind>,
    until_time: Option<Timestamp>,
) -> v1::GrantConsentRequest {
    let purposes = vec![v1::Purpose::Booking.into()];
    v1::GrantConsentRequest {
        person: scenario.by_person_id(),
        scope: Some(v1::Scope { purposes, until_time, ..Default::default() }),
        term: kind.map(|kind| v1::ConsentTerm { kind: kind.into(), base_time: None }),
        given: Some(AT_COUNTER),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    }
}

async fn stored_end(scenario: &Scenario, id: u64) -> Option<Timestamp> {
    scenario.permissions().await.consents.into_iter().find(|it| it.id == id)?.scope?.until_time
}

#[tokio::test]
async fn term_counts_whole_days_from_the_request() {
    let scenario = scenario().await;
    let mut consents = scenario.world.consents().await;
    for (kind, days) in [(Kind::Booking, 31), (Kind::Care, 91)] {
        let request = grant(&scenario, Some(kind), None);
        let created = creation_time(parse_uuid("", &request.request_id).expect("a UUID"));
        let end = Day::from_moment(created).start().plus_seconds(days * 86_400);
        let id = consents.grant_consent(request).await.expect("grant the consent").into_inner().id;
        assert_eq!(stored_end(&scenario, id).await, api::time::timestamp(end));
    }
}

#[tokio::test]
async fn answer_with_a_term_outlasts_the_visit_and_can_be_retried() {
    let scenario = scenario().await;
    let hold = v1::CreateHoldRequest { ask_person: true, ..scenario.hold_request() };
    scenario.world.booking().await.create_hold(hold).await.expect("hold a bed");
    let visit = from_now(3_600);
    let answer = v1::AnswerConsentRequestRequest {
        id: scenario.permissions().await.requests[0].id,
        granted: true,
        term: Some(v1::ConsentTerm { kind: Kind::Visit.into(), base_time: Some(visit) }),
        given: Some(AT_COUNTER),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    let mut consents = scenario.world.consents().await;
    let first = consents.answer_consent_request(answer.clone()).await.expect("answer");
    let id = first.into_inner().consent_id.expect("the answer grants a consent");
    let end = stored_end(&scenario, id).await.expect("the consent has an end");
    assert_eq!(end.seconds, visit.seconds + 30 * 86_400);
    let retry = consents.answer_consent_request(answer).await.expect("retry the answer");
    assert_eq!(retry.into_inner().consent_id, Some(id));
}

#[tokio::test]
async fn missing_or_ambiguous_end_is_rejected() {
    let scenario = scenario().await;
    let mut consents = scenario.world.consents().await;
    for (kind, until_time, field) in [
        (None, None, "scope.until_time"),
        (Some(Kind::Care), Some(from_now(60)), "term"),
        (Some(Kind::Unspecified), None, "term.kind"),
        (Some(Kind::Visit), None, "term.base_time"),
    ] {
        let result = consents.grant_consent(grant(&scenario, kind, until_time)).await;
        let error = result.expect_err("the end is invalid");
        assert!(error.message().contains(field), "{error}");
    }
    assert!(scenario.permissions().await.consents.is_empty());
}

#[tokio::test]
async fn base_time_cannot_stretch_a_fixed_term() {
    let scenario = scenario().await;
    let mut consents = scenario.world.consents().await;
    let base_time = Some(from_now(700 * 86_400));
    for kind in [Kind::Booking, Kind::Care] {
        let term = Some(v1::ConsentTerm { kind: kind.into(), base_time });
        let request = v1::GrantConsentRequest { term, ..grant(&scenario, None, None) };
        let error = consents.grant_consent(request).await.expect_err("the term counts from today");
        assert!(error.message().contains("term.base_time"), "{error}");
    }
    assert!(scenario.permissions().await.consents.is_empty());
}
