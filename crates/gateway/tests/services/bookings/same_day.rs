//! Several visits on one day.

use crate::schedules::{clinic, hour, slots};
use crate::world::{book, hospital, reason, request_id};
use api::v1::{self, Specialty};

const ZONE: &str = "America/Tijuana";

#[tokio::test]
async fn same_day_search_finds_the_first_day_on_which_both_fit() {
    let (world, mut hours) = clinic(ZONE, 8).await;
    let mut record = v1::FacilityRecord { time_zone: ZONE.into(), ..hospital("BCIMB000010", 1) };
    let kind = Some(v1::service_kind::Kind::Outpatient(Specialty::Dentistry.into()));
    let kind = Some(v1::ServiceKind { kind });
    record.services.push(v1::ServiceRecord { code: "teeth".into(), kind, ..Default::default() });
    world.import(vec![record]).await;
    // The dentistry service gets one slot a day, which ends when the first slot of the `room`
    // service starts.
    hours.service = hours.service.replace("room", "teeth");
    hours.request_id = request_id();
    hours.shifts[0].from_minute = 420;
    hours.shifts[0].until_minute = 480;
    world.capacity().await.publish_schedule(hours).await.expect("publish the schedule");
    let search = async |others: &[Specialty]| {
        let need = v1::need::Kind::Outpatient(v1::SlotNeed { specialty: 8, ..Default::default() });
        let request = v1::SearchPlacesRequest {
            need: Some(v1::Need { kind: Some(need), ..Default::default() }),
            same_day: others.iter().map(|one| i32::from(*one)).collect(),
            ..Default::default()
        };
        world
            .booking()
            .await
            .search_places(request)
            .await
            .map(|candidate| candidate.into_inner().candidates)
    };

    for at_nine in slots(&world).await.iter().skip(1).step_by(2) {
        let candidate = search(&[Specialty::Dentistry]).await.expect("a search").remove(0);
        let [one, other] =
            [&candidate, &candidate.same_day[0]].map(|one| one.start_time.expect("a slot"));
        assert_eq!((&candidate.place, hour(ZONE, Some(one))), (&at_nine.name, 9));
        assert_eq!(one.seconds - other.seconds, 2 * 3_600);
        world.booking().await.book(book(&candidate.place)).await.expect("book the slot");
    }
    assert_eq!(search(&[]).await.expect("a search").len(), 1, "8:00 is free");
    for others in [Specialty::Dentistry, Specialty::Paediatrics] {
        assert_eq!(search(&[others]).await.expect("a search"), []);
    }
    let error = search(&[Specialty::Dentistry; 4]).await.expect_err("too many same-day visits");
    assert_eq!(reason(&error), "INVALID_ARGUMENT");
}
