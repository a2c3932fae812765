//! The review worker: if an appointment falls after the patient's affiliation ends, the worker
//! flags it as needing the patient's decision.

use crate::people::consent::{DESK, HOSPITAL, OPERATOR, Scenario, from_now, policy, scenario};
use crate::world::{book, request_id};
use api::v1;
use ledger::model::{Day, Moment};
use std::time::{Duration, Instant};

const DAY: i64 = 86_400;

/// The time allowed for the review worker to flag a booking. The worker scans four times a second.
const WORKER_TIMEOUT: Duration = Duration::from_secs(60);

/// Publishes slots for a consulting room in three days, and returns the first.
pub(super) async fn publish_first_slot(scenario: &Scenario) -> String {
    let shape = v1::AgendaShape {
        start_time: Some(from_now(3 * DAY)),
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 6,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    let request = v1::PublishAgendaRequest {
        service: format!("facilities/{HOSPITAL}/services/room"),
        shape: Some(shape),
        request_id: request_id(),
        ..Default::default()
    };
    let published = scenario.world.capacity().await.publish_agenda(request).await;
    let agenda = published.expect("publish the agenda").into_inner().agenda;
    format!("facilities/{HOSPITAL}/slots/{agenda}-0")
}

#[tokio::test]
async fn booking_after_coverage_ends_is_flagged_in_advance() {
    let scenario = scenario().await;
    let tomorrow = u64::try_from(from_now(DAY).seconds).expect("the clock is after 1970");
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence: 1,
        lines: vec![v1::AffiliationLine {
            person: scenario.by_person_id(),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".into(),
            until_date: api::time::day_text(Day::from_moment(Moment::from_seconds(tomorrow))),
            details: None,
        }],
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    scenario.world.people().await.feed_affiliations(feed).await.expect("apply the feed");
    let place = publish_first_slot(&scenario).await;
    let request =
        v1::BookRequest { person: scenario.number.clone(), author: Some(DESK), ..book(&place) };
    let booked = scenario.world.booking().await.book(request).await.expect("she is covered today");
    let name = booked.into_inner().grants[0].name.clone();
    assert!(
        scenario.permissions().await.undecided.is_empty(),
        "the appointment is beyond the review horizon"
    );

    // The policy gives patients five days to decide, so the worker reviews appointments up to ten
    // days ahead.
    let decide_within = Some(prost_types::Duration { seconds: 5 * DAY, nanos: 0 });
    let put = v1::PutPolicyRequest {
        policy: Some(v1::Policy { decide_within, ..policy() }),
        policy_version: Some(1),
        author: Some(OPERATOR),
        request_id: request_id(),
    };
    scenario.world.policies().await.put_policy(put).await.expect("replace the policy");
    let started = Instant::now();
    loop {
        let undecided = scenario.permissions().await.undecided;
        if let Some(waiting) = undecided.first() {
            assert_eq!((undecided.len(), &waiting.name), (1, &name));
            break;
        }
        assert!(started.elapsed() < WORKER_TIMEOUT, "the worker did not review the booking");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
