//! Calendars that telephones subscribe to: whose they are, and until when.

use crate::callers::{Asked, HOSPITAL, Served};
use crate::reads::readers;
use crate::tokens::{citizen, login};
use crate::world::{book, reason, request_id, ward};
use access::Login;
use ledger::words::{Clues, Role};
use wire::v1;
use wire::v1::access_service_client::AccessServiceClient as Access;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::people_service_client::PeopleServiceClient;

const ROOM: &str = "facilities/OCIMB000010/services/room";

fn of(service: &str, person: &[u8]) -> v1::ShareCalendarRequest {
    let (service, person, request_id) = (service.into(), person.to_vec().into(), request_id());
    v1::ShareCalendarRequest { service, person, request_id, ..Default::default() }
}

async fn share(by: &Asked, asked: v1::ShareCalendarRequest) -> Result<String, String> {
    let shared = Access::new(by.clone()).share_calendar(asked).await;
    shared.map(|shared| shared.into_inner().secret).map_err(|status| reason(&status))
}

/// How many appointments somebody without a login is shown.
async fn shown(served: &Served, secret: &str) -> Result<usize, String> {
    let asked = v1::GetCalendarRequest { secret: secret.into() };
    let found = Access::new(served.nobody()).get_calendar(asked).await;
    found.map(|found| found.into_inner().entries.len()).map_err(|status| reason(&status))
}

/// Books a bed, a visit tomorrow, and one nine days later.
async fn booked(served: &Served, by: &Asked) {
    let tomorrow = served.world.nodes[0].replica.view().moment().plus_seconds(86_400);
    let shape = Some(v1::AgendaShape {
        start_time: wire::time::timestamp(tomorrow),
        step_seconds: 900,
        length_seconds: 900,
        columns: 1,
        row_seconds: 86_400,
        rows: 10,
        capacity: 1,
    });
    let (service, request_id) = (ROOM.into(), request_id());
    let asked = v1::PublishAgendaRequest { service, shape, request_id, ..Default::default() };
    let agenda = served.world.capacity().await.publish_agenda(asked).await.expect("they are slots");
    let slot = |index| format!("facilities/{HOSPITAL}/slots/{}-{index}", agenda.get_ref().agenda);
    for place in [ward(HOSPITAL), slot(0), slot(9)] {
        BookingServiceClient::new(by.clone()).book(book(&place)).await.expect("there is room");
    }
}

#[tokio::test]
async fn a_persons_calendar_is_theirs_until_it_is_replaced_or_they_are_erased() {
    let served = Served::new().await;
    let (ana, hers) = citizen(&served, 8, "XEXA400413MOCXXXA").await;
    let (_, his) = citizen(&served, 9, "XEXB400413HOCXXXA").await;
    booked(&served, &hers).await;
    let desk = served.signed_in(&login(17, Role::Desk));
    for (other, why) in [(&his, "NOT_YOURSELF"), (&desk, "ROLE_MISSING")] {
        assert_eq!(share(other, of("", ana.as_bytes())).await, Err(why.into()));
    }
    let asked = of("", &[]);
    let first = share(&hers, asked.clone()).await.expect("it is hers");
    assert_eq!(share(&hers, asked).await.as_ref(), Ok(&first), "a retry has the same answer");
    assert_eq!(shown(&served, &first).await, Ok(2));
    let second = share(&hers, of("", &[])).await.expect("it is hers");
    assert_eq!(shown(&served, &first).await, Err("UNKNOWN_CALENDAR".into()));
    assert_eq!(shown(&served, &second).await, Ok(2));

    let person = Some(v1::person_reference::Person::Number(ana.as_bytes().to_vec().into()));
    let person = Some(v1::PersonReference { person, ..Default::default() });
    let erase = v1::ErasePersonRequest { person, request_id: request_id(), ..Default::default() };
    PeopleServiceClient::new(hers).erase_person(erase).await.expect("it is her right");
    assert_eq!(shown(&served, &second).await, Err("UNKNOWN_CALENDAR".into()));
}

#[tokio::test]
async fn a_clinic_sees_its_week_in_the_name_of_who_subscribed_until_it_ends_that() {
    let served = Served::new().await;
    let at = |clues| {
        served.signed_in(&Login { facility: Clues::parse(clues).ok(), ..login(4, Role::Facility) })
    };
    let (own, other) = (at(HOSPITAL), at("OCIMB000020"));
    booked(&served, &own).await;
    assert_eq!(share(&other, of(ROOM, &[])).await, Err("NOT_YOUR_FACILITY".into()));
    assert_eq!(share(&own, of("", &[])).await, Err("INVALID_ARGUMENT".into()));
    let secret = share(&own, of(ROOM, &[])).await.expect("it is theirs");
    assert_eq!(shown(&served, &secret).await, Ok(1));
    assert_eq!(readers(&served.world, 1).await, [4]);
    let end = v1::EndCalendarRequest {
        service: ROOM.into(),
        request_id: request_id(),
        ..Default::default()
    };
    Access::new(own).end_calendar(end).await.expect("it is theirs");
    assert_eq!(shown(&served, &secret).await, Err("UNKNOWN_CALENDAR".into()));
}
