//! Tests monthly statements: both sides, every node, access and validation.

use super::staff;
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::people::consent::OPERATOR;
use crate::people::registry::{by_curp, curp, keys, register};
use crate::world::{World, book, clock, reason, request_id, ward};
use api::v1;
use api::v1::report_service_client::ReportServiceClient;
use ledger::model::Role;
use tonic::Code;

fn totals_of(code: &str) -> v1::GetStatementRequest {
    v1::GetStatementRequest { institution: format!("institutions/{code}"), month: String::new() }
}

fn lines_of(code: &str, counterpart: &str) -> v1::ListStatementLinesRequest {
    v1::ListStatementLinesRequest {
        institution: format!("institutions/{code}"),
        counterpart: format!("institutions/{counterpart}"),
        page_size: 1,
        ..Default::default()
    }
}

/// Gives a patient of IMS two stays at a hospital of IMB, and returns their bookings.
async fn provide_stays(world: &World) -> Vec<String> {
    world.put_institution("IMS").await;
    world.put_institution("IST").await;
    world.hospital(HOSPITAL, 8).await;
    world.report(HOSPITAL, 1, 4).await;

    let patient = curp("XEXA400413MOCXXXA");
    let mut people = world.people().await;
    let person = people.register_person(register(&patient)).await.expect("register").into_inner();
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMS".into(),
        sequence: 1,
        lines: vec![v1::AffiliationLine {
            person: by_curp(&patient),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".into(),
            ..Default::default()
        }],
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    people.feed_affiliations(feed).await.expect("affiliate");

    let author = Some(OPERATOR);
    let mut client = world.booking().await;
    let mut names = Vec::new();
    for _ in 0..2 {
        let bed =
            v1::BookRequest { person: person.number.clone(), author, ..book(&ward(HOSPITAL)) };
        let name = client.book(bed).await.expect("book").into_inner().grants.remove(0).name;
        let arrival = v1::RecordArrivalRequest {
            name: name.clone(),
            author,
            request_id: request_id(),
            ..Default::default()
        };
        client.record_arrival(arrival).await.expect("arrive");
        let discharge = v1::RecordDischargeRequest {
            name: name.clone(),
            author,
            request_id: request_id(),
            ..Default::default()
        };
        client.record_discharge(discharge).await.expect("discharge");
        names.push(name);
    }
    names
}

async fn list(
    world: &World,
    node: usize,
    mut request: v1::ListStatementLinesRequest,
) -> Vec<v1::StatementLine> {
    let mut reports = ReportServiceClient::new(world.channel(node).await);
    let mut lines = Vec::new();
    loop {
        let page = reports.list_statement_lines(request.clone()).await.expect("list").into_inner();
        lines.extend(page.lines);
        request.page_token = page.next_page_token;
        if request.page_token.is_empty() {
            return lines;
        }
    }
}

#[tokio::test]
async fn both_sides_get_the_same_lines_at_once_and_a_third_gets_none() {
    clock::use_fixed_start();
    let world = World::with_settings(3, keys(1)).await;
    let bookings = provide_stays(&world).await;

    let lines = list(&world, 1, lines_of("IMB", "IMS")).await;
    assert!(lines.iter().map(|line| &line.booking).eq(&bookings), "{lines:?}");
    assert_eq!(list(&world, 2, lines_of("IMS", "IMB")).await, lines);
    assert!(list(&world, 0, lines_of("IST", "IMB")).await.is_empty());
    for (day, count) in [(8, 0), (9, 2)] {
        let request = v1::ListStatementLinesRequest { day, ..lines_of("IMS", "IMB") };
        assert_eq!(list(&world, 0, request).await.len(), count);
    }

    let mut reports = ReportServiceClient::new(world.channel(0).await);
    let provider = reports.get_statement(totals_of("IMB")).await.expect("read").into_inner();
    let insurer = reports.get_statement(totals_of("IMS")).await.expect("read").into_inner();
    let third = reports.get_statement(totals_of("IST")).await.expect("read").into_inner();
    let stays = Some(v1::CareTotal { visits: 0, stays: 2, nights: 0, lines: 2 });
    assert_eq!(provider.totals[0].provided, stays);
    assert_eq!(insurer.totals[0].received, stays);
    assert!(third.totals.is_empty());
    assert!(provider.month.is_some_and(|it| it.provisional && it.incomplete_dates.is_empty()));

    let january = v1::GetStatementRequest { month: "2027-01".into(), ..totals_of("IMB") };
    let january = reports.get_statement(january).await.expect("read").into_inner();
    assert!(january.totals.is_empty() && january.month.is_some_and(|it| !it.provisional));
}

#[tokio::test]
async fn staff_read_only_their_own_institutions_statement() {
    let node = AuthenticatedNode::new().await;
    node.world.put_institution("IMS").await;
    let mut director = ReportServiceClient::new(staff(&node, Role::Facility, 1, HOSPITAL));
    let own = director.get_statement(v1::GetStatementRequest::default()).await.expect("read");
    assert_eq!(own.into_inner().institution, "institutions/IMB");

    let totals = director.get_statement(totals_of("IMS")).await.expect_err("not theirs");
    let lines =
        director.list_statement_lines(lines_of("IMS", "IMB")).await.expect_err("not theirs");
    assert_eq!([reason(&totals), reason(&lines)], ["NOT_YOUR_INSTITUTION"; 2]);

    let valid = || lines_of("IMB", "IMS");
    for (field, invalid) in [
        ("month", v1::ListStatementLinesRequest { month: "2170-01".into(), ..valid() }),
        ("day", v1::ListStatementLinesRequest { day: 32, ..valid() }),
        ("counterpart", lines_of("IMB", "ZZZ")),
    ] {
        let status = director.list_statement_lines(invalid).await.expect_err(field);
        assert_eq!(status.code(), Code::InvalidArgument);
        assert!(status.message().contains(field), "{status}");
    }
}
