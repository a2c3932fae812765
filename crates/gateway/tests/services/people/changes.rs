//! Previewing, listing and undoing changes.

use super::review::publish_first_slot;
use crate::people::consent::{DESK, HOSPITAL, OPERATOR, Scenario, policy, scenario};
use crate::world::{book, reason, request_id};
use api::v1;
use tonic::transport::Channel;
use v1::change_effect::Kind;
use v1::change_service_client::ChangeServiceClient;
use v1::preview_change_request::Change;

async fn client(scenario: &Scenario) -> ChangeServiceClient<Channel> {
    ChangeServiceClient::new(scenario.world.channel(0).await)
}

async fn preview(changes: &mut ChangeServiceClient<Channel>, change: Change) -> Vec<(Kind, u64)> {
    let request = v1::PreviewChangeRequest { change: Some(change), author: Some(OPERATOR) };
    let response = changes.preview_change(request).await.expect("preview the change");
    response.into_inner().effects.iter().map(|effect| (effect.kind(), effect.count)).collect()
}

fn feed(scenario: &Scenario, sequence: u64, coverage: v1::Coverage) -> v1::FeedAffiliationsRequest {
    let line = v1::AffiliationLine {
        person: scenario.by_person_id(),
        coverage: coverage.into(),
        from_date: "2020-01-01".into(),
        ..Default::default()
    };
    v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence,
        lines: vec![line],
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    }
}

fn undo(id: u64) -> v1::UndoChangeRequest {
    v1::UndoChangeRequest {
        id,
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    }
}

#[tokio::test]
async fn wrong_feed_is_previewed_and_undone_alone() {
    let scenario = scenario().await;
    let mut changes = client(&scenario).await;
    let mut people = scenario.world.people().await;
    people.feed_affiliations(feed(&scenario, 1, v1::Coverage::Active)).await.expect("apply a feed");
    let place = publish_first_slot(&scenario).await;
    let request =
        v1::BookRequest { person: scenario.number.clone(), author: Some(DESK), ..book(&place) };
    scenario.world.booking().await.book(request).await.expect("she is covered");

    let wrong = feed(&scenario, 2, v1::Coverage::Suspended);
    for _ in 0..2 {
        let effects = preview(&mut changes, Change::FeedAffiliations(wrong.clone())).await;
        assert_eq!(effects, [(Kind::CoveragesEnded, 1), (Kind::BookingsUncovered, 1)]);
    }
    let start = v1::StartChangeRequest {
        author: Some(OPERATOR),
        request_id: request_id(),
        policy_version: None,
    };
    changes.start_change(start).await.expect("start a change");
    let id = people.feed_affiliations(wrong).await.expect("apply the feed").into_inner().revision;

    let effects = preview(&mut changes, Change::UndoChange(undo(id))).await;
    assert_eq!(effects, [(Kind::CoveragesStarted, 1)]);
    let undone = changes.undo_change(undo(id)).await.expect("undo the feed").into_inner().change;
    assert_eq!(undone.map(|it| (it.restored, it.remaining, it.undoing)), Some((1, 0, false)));
    let error = changes.undo_change(undo(id + 100)).await.expect_err("there is no such change");
    assert_eq!(reason(&error), "UNKNOWN_CHANGE");
}

#[tokio::test]
async fn preview_names_what_a_policy_or_a_closure_destroys() {
    let scenario = scenario().await;
    let mut changes = client(&scenario).await;
    publish_first_slot(&scenario).await;

    let policy = Some(v1::Policy { journal_days: 1_827, ended_consent_days: 30, ..policy() });
    let put = v1::PutPolicyRequest { policy, policy_version: Some(1), ..Default::default() };
    let effects = preview(&mut changes, Change::PutPolicy(put)).await;
    assert_eq!(effects, [(Kind::ConsentsEvicted, 30), (Kind::JournalPruned, 1_827)]);

    let name = format!("facilities/{HOSPITAL}/services/room");
    let close = v1::CloseFacilityServiceRequest { name, ..Default::default() };
    let effects = preview(&mut changes, Change::CloseFacilityService(close)).await;
    assert_eq!(effects, [(Kind::ServicesClosed, 1), (Kind::SchedulesRemoved, 1)]);
}
