//! Reasons for care that are as long as a doctor's note.

use super::details::{read_case_patient, set_details_days};
use super::{PATIENT_HOSPITAL, Scenario, outcome};
use crate::authorization::with_headers;
use crate::callers::HOSPITAL;
use crate::people::registry;
use crate::world::{World, book, request_id, ward};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::details_service_client::DetailsServiceClient as Details;
use ledger::model::Role;

fn summary(characters: usize) -> v1::CaseSummary {
    let reason = "Niña con fiebre.\nAñadió".chars().cycle().take(characters).collect();
    v1::CaseSummary { age_years: Some(70), sex: 1, reason, ..Default::default() }
}

fn put(name: &str, summary: v1::CaseSummary) -> v1::PutCaseSummaryRequest {
    let summary = Some(summary);
    let request_id = request_id();
    v1::PutCaseSummaryRequest { name: name.into(), summary, request_id, ..Default::default() }
}

#[tokio::test]
async fn long_reason_reaches_the_receiver_whole_from_the_disk() {
    let scenario = Scenario::with_name().await;
    let sender = scenario.staff(20, Role::Desk, PATIENT_HOSPITAL);
    let receiver = scenario.staff(30, Role::Facility, HOSPITAL);
    let request = |characters| v1::BookRequest {
        summary: Some(summary(characters)),
        ..scenario.bed_request(v1::Triage::Red)
    };

    let mut desk = Bookings::new(sender.clone());
    let error = desk.book(request(2_502)).await.expect_err("the reason is too long");
    assert!(error.message().contains("500"), "{error}");
    let booked = desk.book(request(2_500)).await.expect("book the bed").into_inner();
    assert!(!booked.summary_omitted);

    let replica = &scenario.node.world.nodes[0].replica;
    replica.checkpoint_now().await.expect("write a checkpoint");
    assert_eq!(replica.view().unsaved_reason_count(), 0);
    let name = &booked.grants[0].name;
    assert_eq!(read_case_patient(&receiver, name).await.1, Some(summary(2_500)));

    for characters in [900, 20] {
        let request = put(name, summary(characters));
        Details::new(sender.clone()).put_case_summary(request).await.expect("correct the reason");
        assert_eq!(read_case_patient(&receiver, name).await.1, Some(summary(characters)));
    }
    assert_eq!(replica.view().all_long_reasons().count(), 0);
}

#[tokio::test]
async fn emergency_keeps_the_start_of_its_reason_at_level_twelve() {
    let world = World::before_upgrade(registry::keys(1)).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    set_details_days(&world, 90).await;
    let patient = registry::register(&registry::curp("XEXA400413MOCXXXA"));
    let patient = world.people().await.register_person(patient).await.expect("register her");

    let here = [("x-cupo-author", "desk:7"), ("x-cupo-facility", HOSPITAL)];
    let request = v1::BookRequest {
        person: patient.into_inner().number,
        triage: v1::Triage::Red.into(),
        summary: Some(summary(2_500)),
        author: Some(v1::Author { principal: 7, role: v1::Role::Desk.into() }),
        ..book(&ward(HOSPITAL))
    };
    let booked = world.booking().await.book(request).await.expect("book the bed").into_inner();
    assert!(booked.summary_omitted);

    let name = &booked.grants[0].name;
    let mut details = Details::new(world.channel(0).await);
    let read = v1::GetPatientsRequest { names: vec![name.clone()], ..Default::default() };
    let read = details.get_patients(with_headers(&here, read)).await.expect("read").into_inner();
    let stored = read.patients[name].summary.clone().expect("a summary");
    let start = stored.reason.strip_suffix('…').expect("the cut is marked");
    assert!(start.len() > 190 && summary(2_500).reason.starts_with(start));
    assert_eq!(stored.age_years, Some(70));

    let whole = details.put_case_summary(with_headers(&here, put(name, summary(2_500)))).await;
    assert_eq!(outcome(whole), "UPGRADE_UNFINISHED");
}
