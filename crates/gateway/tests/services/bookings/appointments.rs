//! Attendance confirmation, waiting lists and series.

use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::schedules::{ROOM, clinic, eventually, hour, slots};
use crate::tokens::citizen;
use crate::world::{book, reason, request_id};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use calendar::Zone;

pub const DESK: Option<v1::Author> = Some(v1::Author { principal: 1, role: v1::Role::Desk as i32 });

/// Builds a change request with these fields and a new request id.
macro_rules! change_request {
    ($request:ident { $($field:ident: $value:expr),* }) => {
        v1::$request { $($field: $value,)* request_id: request_id(), ..Default::default() }
    };
}
pub(crate) use change_request;

#[tokio::test]
async fn waiting_patient_is_offered_the_first_slot_that_suits_them() {
    let (world, _) = clinic("America/Mexico_City", 6).await;
    let mut desk = world.booking().await;
    let last = slots(&world).await.pop().expect("a slot");
    let start = api::time::moment("", &last.start_time.expect("a start")).expect("a time");
    let local = Zone::MEXICO_CITY.to_local(start);
    let from_minute = local.time.second_of_day() / 60;
    let weekdays = vec![local.date.weekday() as i32 + 1];
    let hours = Some(v1::Hours { weekdays, from_minute, until_minute: from_minute + 1 });

    let join = change_request!(JoinWaitingListRequest {
        service: ROOM.into(),
        person: vec![1; 16].into(),
        hours: hours.clone(),
        author: DESK
    });
    desk.join_waiting_list(join.clone()).await.expect("join the waiting list");
    desk.join_waiting_list(join).await.expect("a retry is the same command");

    let entry = eventually(async || {
        let request = v1::GetWaitingListRequest { service: ROOM.into(), ..Default::default() };
        let list = world.booking().await.get_waiting_list(request).await.expect("get the list");
        list.into_inner().waiters.pop().filter(|entry| entry.offer.is_some())
    })
    .await;
    assert_eq!(entry.hours, hours);
    assert_eq!(entry.offer.map(|hold| hold.place), Some(last.name));
}

#[tokio::test]
async fn cancelled_slot_is_offered_down_the_waiting_list() {
    let (world, _) = clinic("America/Mexico_City", 6).await;
    let mut desk = world.booking().await;
    let mut booked = Vec::new();
    for slot in slots(&world).await {
        booked
            .extend(desk.book(book(&slot.name)).await.expect("book the slot").into_inner().grants);
    }
    for person in [1, 2] {
        let join = change_request!(JoinWaitingListRequest {
            service: ROOM.into(),
            person: vec![person; 16].into(),
            author: DESK
        });
        desk.join_waiting_list(join).await.expect("join the waiting list");
    }
    let answer = |attending| {
        change_request!(ConfirmAttendanceRequest {
            name: booked[0].name.clone(),
            attending: attending
        })
    };
    let error = desk.confirm_attendance(answer(None)).await.expect_err("attending is required");
    assert_eq!(reason(&error), "INVALID_ARGUMENT");
    desk.confirm_attendance(answer(Some(false))).await.expect("decline the appointment");

    let list = async || {
        let change_request =
            v1::GetWaitingListRequest { service: ROOM.into(), ..Default::default() };
        world
            .booking()
            .await
            .get_waiting_list(change_request)
            .await
            .expect("get the waiting list")
            .into_inner()
            .waiters
    };
    let first = eventually(async || list().await.remove(0).offer).await;
    let release = change_request!(ReleaseHoldRequest {
        name: first.name,
        fencing: first.fencing,
        author: DESK
    });
    desk.release_hold(release).await.expect("release the offer");
    let second = eventually(async || list().await.remove(1).offer).await;
    assert_eq!([&first.place, &second.place], [&booked[0].place; 2]);
    let confirm = change_request!(ConfirmHoldRequest {
        name: second.name,
        fencing: second.fencing,
        author: DESK
    });
    desk.confirm_hold(confirm).await.expect("accept the offer");
    let remaining: Vec<_> =
        list().await.iter().map(|entry| (entry.person[0], entry.offers_left)).collect();
    assert_eq!(remaining, [(1, 4)]);
}

#[tokio::test]
async fn rejection_with_a_time_includes_its_time_zone() {
    let (world, _) = clinic("America/Tijuana", 6).await;
    let mut desk = world.booking().await;
    let booked = desk.book(book(&slots(&world).await[0].name)).await.expect("book the slot");
    let early =
        change_request!(RecordArrivalRequest { name: booked.into_inner().grants.remove(0).name });
    let error = desk.record_arrival(early).await.expect_err("the appointment is days ahead");
    assert!(error.message().contains("08:00 (America/Tijuana)"), "{error}");
    let info =
        tonic_types::StatusExt::get_details_error_info(&error).expect("the error has ErrorInfo");
    assert_eq!(info.metadata["timeZone"], "America/Tijuana");
}

#[tokio::test]
async fn series_keeps_local_time_across_dst_and_reports_gaps() {
    let (world, _) = clinic("America/Tijuana", 366).await;
    let mut desk = world.booking().await;
    let slots = slots(&world).await;
    desk.book(book(&slots[2 * 28].name)).await.expect("book the slot");
    let series = |best_effort| {
        change_request!(BookSeriesRequest {
            place: slots[0].name.clone(),
            count: 12,
            every_weeks: 4,
            best_effort: best_effort
        })
    };
    let error = desk.book_series(series(false)).await.expect_err("the second slot is taken");
    assert_eq!(reason(&error), "SERIES_BROKEN");
    let done = desk.book_series(series(true)).await.expect("the other slots are free").into_inner();
    assert!(done.visits.iter().all(|visit| hour(&done.time_zone, visit.start_time) == 8));
    let names = [0, 1, 2, 11].map(|visit| done.visits[visit].booking.as_str());
    assert_eq!(names, ["bookings/1", "", "bookings/2", "bookings/11"]);
}

#[tokio::test]
async fn citizen_manages_only_their_own_appointments() {
    let served = AuthenticatedNode::new().await;
    let room = || format!("facilities/{HOSPITAL}/services/room");
    // This node uses the system clock, because tokens need it. Which of today's slots remain
    // depends on the hour, so the shift starts in two days.
    let today = Zone::MEXICO_CITY.to_local(served.world.nodes[0].replica.view().moment()).date;
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        slot_minutes: 720,
        first_date: today.plus_days(2).expect("a day").to_string(),
        on_holidays: true,
        ..Default::default()
    };
    let hours = change_request!(PublishScheduleRequest { service: room(), shifts: vec![shift] });
    served.world.capacity().await.publish_schedule(hours).await.expect("publish the schedule");
    let (ana, hers) = citizen(&served, 8, "XEXA400413MOCXXXA").await;
    let (_, his) = citizen(&served, 9, "XEXB400413HOCXXXA").await;
    let mut hers = BookingServiceClient::new(hers);
    let mut his = BookingServiceClient::new(his);
    let ana = &ana.as_bytes()[..];
    let own = &[][..];

    let listed = v1::ListSlotsRequest { parent: room(), ..Default::default() };
    let listed = served.world.capacity().await.list_slots(listed).await.expect("list the slots");
    let place = || listed.get_ref().slots[0].name.clone();
    let series = |person_id: &[u8]| {
        change_request!(BookSeriesRequest {
            place: place(),
            count: 2,
            person: person_id.to_vec().into()
        })
    };
    let attend = |attending| {
        change_request!(ConfirmAttendanceRequest {
            name: "bookings/0".into(),
            attending: Some(attending)
        })
    };
    let join = |person_id: &[u8]| {
        change_request!(JoinWaitingListRequest {
            service: room(),
            person: person_id.to_vec().into()
        })
    };
    let leave = |person_id: &[u8]| {
        change_request!(LeaveWaitingListRequest {
            service: room(),
            person: person_id.to_vec().into()
        })
    };
    let list = |person_id: &[u8]| v1::GetWaitingListRequest {
        service: room(),
        person: person_id.to_vec().into(),
        consistency: None,
    };
    hers.book_series(series(own)).await.expect("book the series");
    let many = v1::BookSeriesRequest { count: 15, ..series(own) };
    assert_eq!(
        reason(&hers.book_series(many).await.expect_err("17 places exceed the quota")),
        "TOO_MANY_PLACES"
    );
    hers.confirm_attendance(attend(true)).await.expect("she confirms her own booking");
    hers.join_waiting_list(join(own)).await.expect("she joins the waiting list");
    his.join_waiting_list(join(own)).await.expect("he joins the waiting list");
    let seen =
        his.get_waiting_list(list(own)).await.expect("he reads his own entry").into_inner().waiters;
    assert_eq!(seen.iter().map(|entry| entry.position).collect::<Vec<_>>(), [2]);
    for error in [
        his.book_series(series(ana)).await.err(),
        his.confirm_attendance(attend(true)).await.err(),
        his.confirm_attendance(attend(false)).await.err(),
        his.join_waiting_list(join(ana)).await.err(),
        his.leave_waiting_list(leave(ana)).await.err(),
        his.get_waiting_list(list(ana)).await.err(),
    ] {
        assert_eq!(error.as_ref().map(reason).as_deref(), Some("NOT_YOURSELF"));
    }
    hers.leave_waiting_list(leave(own)).await.expect("she leaves the waiting list");
}

#[tokio::test]
async fn next_offer_avoids_a_declined_morning() {
    let (world, _) = clinic("America/Mexico_City", 8).await;
    let mut desk = world.booking().await;
    let join = change_request!(JoinWaitingListRequest {
        service: ROOM.into(),
        person: vec![1; 16].into(),
        author: DESK
    });
    desk.join_waiting_list(join).await.expect("join the waiting list");
    let offer = async || {
        let change_request =
            v1::GetWaitingListRequest { service: ROOM.into(), ..Default::default() };
        let list = world
            .booking()
            .await
            .get_waiting_list(change_request)
            .await
            .expect("get the waiting list");
        list.into_inner().waiters.remove(0).offer
    };
    let first = eventually(&offer).await;
    let release = change_request!(ReleaseHoldRequest {
        name: first.name.clone(),
        fencing: first.fencing,
        author: DESK
    });
    desk.release_hold(release).await.expect("release the offer");
    let second = eventually(async || offer().await.filter(|entry| entry.id != first.id)).await;
    let [first, second] =
        [first, second].map(|entry| entry.slot_start_time.expect("a slot").seconds);
    assert!(second - first > 12 * 3_600, "{first}, {second}");
}

#[tokio::test]
async fn cancellation_spares_other_visits_only_on_request() {
    let (world, _) = clinic("America/Mexico_City", 7).await;
    let mut desk = world.booking().await;
    let free = slots(&world).await;

    for (declines, visit_only) in [(true, true), (true, false), (false, true), (false, false)] {
        let legs = [&free[0], &free[2]].map(|slot| book(&slot.name).legs).concat();
        let request = v1::BookRequest { legs, ..book(&free[0].name) };
        let grants = desk.book(request).await.expect("book two visits").into_inner().grants;
        let name = grants[0].name.clone();

        let cancelled = if declines {
            let request = change_request!(ConfirmAttendanceRequest {
                name: name,
                attending: Some(false),
                visit_only: visit_only
            });
            desk.confirm_attendance(request).await
        } else {
            let request =
                change_request!(CancelBookingRequest { name: name, visit_only: visit_only });
            desk.cancel_booking(request).await
        };
        cancelled.expect("cancel the first visit");

        let other = change_request!(CancelBookingRequest { name: grants[1].name.clone() });
        assert_eq!(desk.cancel_booking(other).await.is_ok(), visit_only, "{declines}");
    }
}
