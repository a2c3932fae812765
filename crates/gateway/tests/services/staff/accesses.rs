//! Tests the reports of staff access to personal data: the summary, the list, and the findings of
//! unusual access.

use crate::people::consent::{DESK, FACILITY, HOSPITAL, Scenario, scenario};
use crate::world::{book, request_id, ward};
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::{self, AccessBasis, AccessFilter, AccessKind};
use tonic::transport::Channel;
use tonic::{Code, Status};

type Client = AuditServiceClient<Channel>;

const fn auditor(principal: u64) -> Option<v1::Author> {
    Some(v1::Author { principal, role: v1::Role::Auditor as i32 })
}

/// Tries to book for a person of another institution, without a legal basis.
async fn make_rejected_bookings(scenario: &Scenario, times: usize) {
    for _ in 0..times {
        let person = scenario.number.clone();
        let author = Some(DESK);
        let request = v1::BookRequest { person, author, ..book(&ward(HOSPITAL)) };
        scenario.world.booking().await.book(request).await.expect_err("there is no basis");
    }
}

async fn access_summary(
    client: &mut Client,
    filter: AccessFilter,
) -> Result<Vec<v1::ViewerSummary>, Status> {
    let request =
        v1::GetAccessSummaryRequest { filter: Some(filter), export: false, author: auditor(1) };
    let response = client.get_access_summary(request).await?.into_inner();
    assert_eq!(response.coverage.and_then(|it| it.incomplete_until_time), None);
    Ok(response.viewers)
}

#[tokio::test]
async fn summary_counts_what_each_filter_selects() {
    let scenario = scenario().await;
    make_rejected_bookings(&scenario, 3).await;
    let person = scenario.by_person_id();
    let institution_code = "IMS".to_owned();
    let read = v1::GetPersonRequest { person, institution_code, author: Some(FACILITY) };
    for _ in 0..2 {
        scenario.world.people().await.get_person(read.clone()).await.expect("she is covered");
    }
    let mut client = Client::new(scenario.world.channel(0).await);
    let all = AccessFilter::default;
    let desk = (Some(DESK), 1, 0, 3);
    let nurse = (Some(FACILITY), 1, 2, 0);
    let role = FACILITY.role;
    let duties = AccessBasis::Duties.into();
    for (filter, expected) in [
        (all(), &[desk, nurse][..]),
        (AccessFilter { role, ..all() }, &[nurse]),
        (AccessFilter { role, basis: duties, ..all() }, &[nurse]),
        (AccessFilter { basis: AccessBasis::Consent.into(), ..all() }, &[]),
        (AccessFilter { kind: AccessKind::Rejected.into(), ..all() }, &[desk]),
        (AccessFilter { viewer: Some(DESK), ..all() }, &[desk]),
        (AccessFilter { role, facility: format!("facilities/{HOSPITAL}"), ..all() }, &[]),
        (AccessFilter { last_day: "2020-01-01".into(), ..all() }, &[]),
    ] {
        let rows = access_summary(&mut client, filter.clone())
            .await
            .expect("a valid filter")
            .into_iter()
            .map(|it| (it.viewer.and_then(|it| it.login), it.people, it.reads, it.rejected));
        assert_eq!(Vec::from_iter(rows), expected, "{filter:?}");
    }
    for filter in [
        AccessFilter { first_day: "2021-01-01".into(), last_day: "2020-01-01".into(), ..all() },
        AccessFilter { first_day: "ayer".into(), ..all() },
        AccessFilter { kind: 77, ..all() },
        AccessFilter { role: v1::Role::Citizen.into(), ..all() },
    ] {
        let rejected = access_summary(&mut client, filter).await.expect_err("an invalid filter");
        assert_eq!(rejected.code(), Code::InvalidArgument);
    }
}

#[tokio::test]
async fn pages_list_each_access_once_and_exports_are_journalled() {
    let scenario = scenario().await;
    make_rejected_bookings(&scenario, 5).await;
    let mut client = Client::new(scenario.world.channel(0).await);
    let of = |viewer| Some(AccessFilter { viewer, ..Default::default() });
    let mut request = v1::ListAccessesRequest {
        filter: of(Some(DESK)),
        export: true,
        page_size: 2,
        page_token: String::new(),
        author: auditor(1),
    };
    let mut revisions = Vec::new();
    for is_last in [false, false, true] {
        let page = client.list_accesses(request.clone()).await.expect("list a page").into_inner();
        revisions.extend(page.events.iter().map(|event| event.revision));
        assert_eq!(page.next_page_token.is_empty(), is_last);
        request.page_token = page.next_page_token;
    }
    assert!(revisions.len() == 5 && revisions.is_sorted_by(|a, b| a > b), "{revisions:?}");

    let request = v1::ListAccessesRequest { filter: of(auditor(1)), page_size: 9, ..request };
    let own = client.list_accesses(request).await.expect("list the auditor's").into_inner().events;
    let exports = own.iter().filter(|event| {
        matches!(&event.happening, Some(v1::event::Happening::Cluster(change))
            if change.kind() == v1::cluster_change::Kind::ReportExported)
    });
    assert_eq!(exports.count(), 3);
}

/// Returns the newest finding, as a second auditor sees it.
async fn newest_finding(client: &mut Client) -> Option<v1::Finding> {
    let request = v1::GetFindingsRequest { filter: None, author: auditor(2) };
    let found = client.get_findings(request).await.expect("get the findings").into_inner();
    found.findings.into_iter().max_by_key(|finding| finding.day.clone())
}

async fn review(client: &mut Client, name: &str, note: &str, reopen: bool) -> Result<(), Status> {
    let name = name.into();
    let note = note.into();
    let request_id = request_id();
    let request = v1::ReviewFindingRequest {
        name,
        note,
        reopen,
        request_id,
        author: auditor(1),
        policy_version: None,
    };
    client.review_finding(request).await.map(drop)
}

#[tokio::test]
async fn finding_stays_reviewed_until_reopened_or_its_count_grows() {
    let scenario = scenario().await;
    let client = &mut Client::new(scenario.world.channel(0).await);
    make_rejected_bookings(&scenario, 9).await;
    assert_eq!(newest_finding(client).await, None);
    // Add ten more, for 19 in total, so that one day reaches the threshold of ten even if the test
    // runs across midnight.
    make_rejected_bookings(&scenario, 10).await;
    let found = newest_finding(client).await.expect("the rejections are unusual");
    assert!(found.open && found.name.ends_with("/desk:5/rejections"), "{found:?}");

    let night = found.name.replace("rejections", "night");
    let own = found.name.replace("desk:5", "auditor:1");
    let name = &found.name;
    for (name, note) in [(name, " "), (name, "es XEXA400101HDFBBB01"), (&night, "x"), (&own, "x")] {
        let rejected = review(client, name, note, false).await.expect_err(name);
        assert_eq!(rejected.code(), Code::InvalidArgument, "{rejected:?}");
    }
    let in_another_role = v1::ReviewFindingRequest {
        name: name.clone(),
        note: "Aclarado".into(),
        author: auditor(5),
        request_id: request_id(),
        ..Default::default()
    };
    let rejected = client.review_finding(in_another_role).await.expect_err("their own finding");
    assert_eq!(rejected.code(), Code::InvalidArgument);

    for (note, reopen) in [("Capacitación", false), ("", true), ("Aclarado", false)] {
        review(client, name, note, reopen).await.expect("record the review");
        let found = newest_finding(client).await.expect("the finding stays");
        assert_eq!((found.open, &*found.reviews[0].note), (reopen, note));
        assert_eq!(found.reviews[0].auditor.as_ref().and_then(|it| it.login), auditor(1));
    }
    make_rejected_bookings(&scenario, 19).await;
    assert!(newest_finding(client).await.expect("the finding stays").open);
}
