//! Clinic schedules in local time.

mod absences;
mod edits;
mod moves;
mod practitioners;
mod series;

use crate::world::{World, book, hospital, reason, request_id};
use api::v1;
use calendar::Zone;
use calendar::schedule::SlotLayout;
use gateway::Settings;
use ledger::model::Moment;
use ledger::operations::PutSchedule;
use ledger::{Command, Operation};
use std::sync::Arc;
use std::time::Duration;

const CLINIC: &str = "BCIMB000010";
pub const ROOM: &str = "facilities/BCIMB000010/services/room";

async fn put_clinic(world: &World, zone: &str) {
    let record = v1::FacilityRecord { time_zone: zone.to_owned(), ..hospital(CLINIC, 1) };
    assert_eq!(world.import(vec![record]).await[0].reason(), v1::ErrorReason::Unspecified);
}

/// Starts a cluster with workers, and a clinic with slots at 8:00 and 9:00, beginning in three
/// days.
pub async fn clinic(zone: &str, horizon_days: u32) -> (World, v1::PublishScheduleRequest) {
    crate::world::clock::use_fixed_start();
    let world = World::with_settings(1, Settings::default()).await;
    put_clinic(&world, zone).await;
    let today = Zone::MEXICO_CITY.to_local(world.nodes[0].replica.view().moment()).date;
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        from_minute: 480,
        until_minute: 600,
        slot_minutes: 60,
        first_date: today.plus_days(3).expect("a day").to_string(),
        // The shift ends before the schedule's horizon, so that no new day of slots opens while a
        // test is counting them.
        last_date: today.plus_days(horizon_days as u16 - 3).expect("a day").to_string(),
        on_holidays: true,
        ..Default::default()
    };
    let now = Zone::parse(zone).expect("a zone").to_local(world.nodes[0].replica.view().moment());
    let request = v1::PublishScheduleRequest {
        service: ROOM.to_owned(),
        shifts: vec![shift],
        horizon_days: Some(horizon_days),
        release_minute: Some((now.time.second_of_day() / 60 + 720) % 1_440),
        request_id: request_id(),
        ..Default::default()
    };
    world.capacity().await.publish_schedule(request.clone()).await.expect("publish the schedule");
    (world, request)
}

pub async fn slots(world: &World) -> Vec<v1::Slot> {
    let request =
        v1::ListSlotsRequest { parent: ROOM.to_owned(), page_size: 1_000, ..Default::default() };
    world.capacity().await.list_slots(request).await.expect("a list").into_inner().slots
}

/// Returns the local hour of a timestamp in a zone.
pub fn hour(zone: &str, time: Option<prost_types::Timestamp>) -> u32 {
    let moment = api::time::moment("", &time.expect("the time is set")).expect("a valid timestamp");
    Zone::parse(zone).expect("a zone").to_local(moment).time.second_of_day() / 3_600
}

/// Polls until a worker has produced a result.
pub async fn eventually<T>(mut poll: impl AsyncFnMut() -> Option<T>) -> T {
    for _ in 0..1_200 {
        if let Some(poll) = poll().await {
            return poll;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("the worker produced no result within a minute")
}

#[tokio::test]
async fn slots_keep_local_time_all_year_and_retry_is_idempotent() {
    let (world, request) = clinic("America/Tijuana", 366).await;
    let before = slots(&world).await;
    let hours = before.iter().map(|slot| hour(&slot.time_zone, slot.start_time));
    assert_eq!(hours.collect::<Vec<_>>(), [8, 9].repeat(361));
    world.capacity().await.publish_schedule(request.clone()).await.expect("retry the request");
    assert_eq!(slots(&world).await, before);

    let shifts = vec![request.shifts[0].clone(); 2];
    let twice = v1::PublishScheduleRequest { shifts, request_id: request_id(), ..request };
    let error =
        world.capacity().await.publish_schedule(twice).await.expect_err("the shifts overlap");
    assert!(error.message().contains("8:00"), "{error:?}");
}

#[tokio::test]
async fn closure_lists_bookings_and_needs_the_strand_flag() {
    let (world, hours) = clinic("America/Mexico_City", 10).await;
    let first = slots(&world).await.remove(0).name;
    world.booking().await.book(book(&first)).await.expect("book the slot");
    let first_date = hours.shifts[0].first_date.clone();
    let except = async |preview, strand, remove| {
        let request = v1::ExceptScheduleRequest {
            service: ROOM.to_owned(),
            exception: Some(v1::ScheduleException {
                first_date: first_date.clone(),
                ..Default::default()
            }),
            preview,
            strand,
            remove,
            request_id: request_id(),
            ..Default::default()
        };
        let response = world.capacity().await.except_schedule(request).await;
        let result = response.map_err(|error| reason(&error))?.into_inner();
        Ok::<_, String>((result.opened, result.removed, result.affected.len()))
    };
    assert_eq!(except(true, false, false).await, Ok((0, 2, 1)));
    assert_eq!(except(false, false, false).await, Err("WOULD_STRAND".into()));
    assert_eq!(except(false, false, true).await, Err("INVALID_ARGUMENT".into()));
    assert_eq!(except(false, true, false).await, Ok((0, 2, 1)));
    assert_eq!(except(false, false, true).await, Ok((2, 0, 0)));
}

#[tokio::test]
async fn booking_of_a_removed_agenda_has_no_time_or_zone() {
    let (world, mut hours) = clinic("America/Tijuana", 30).await;
    let last = slots(&world).await.pop().expect("a slot");
    let mut desk = world.booking().await;
    // Use a released hold, because a cancelled booking can be restored and would therefore keep its
    // week's agenda from being removed.
    let legs = book(&last.name).legs;
    let hold = v1::CreateHoldRequest { legs, request_id: request_id(), ..Default::default() };
    let held = desk.create_hold(hold).await.expect("hold the slot").into_inner();
    let name = held.grants[0].name.clone();
    let release = v1::ReleaseHoldRequest {
        name: name.clone(),
        fencing: held.fencing,
        request_id: request_id(),
        ..Default::default()
    };
    desk.release_hold(release).await.expect("release the hold");
    let first = calendar::LocalDate::parse(&hours.shifts[0].first_date).expect("a day");
    hours.shifts[0].last_date = first.plus_days(7).expect("a day").to_string();
    hours.request_id = request_id();
    world.capacity().await.publish_schedule(hours).await.expect("no booking is affected");
    let fetched = desk
        .get_booking(v1::GetBookingRequest { name, consistency: None })
        .await
        .expect("the ended hold is retained")
        .into_inner()
        .commitment
        .expect("the response has the commitment");
    assert_eq!((fetched.slot_start_time, &*fetched.time_zone), (None, ""));
}

#[tokio::test]
async fn zone_change_reports_old_and_new_appointment_times() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    for slot in &slots(&world).await[..2] {
        world.booking().await.book(book(&slot.name)).await.expect("book the slot");
    }
    let zone = "America/Cancun";
    put_clinic(&world, zone).await;
    let mut capacity = world.capacity().await;
    let request =
        v1::GetSchedulesRequest { parent: format!("facilities/{CLINIC}"), consistency: None };
    assert!(
        capacity.get_schedules(request).await.expect("hours").into_inner().schedules[0].outdated
    );
    let request = |strand| v1::RecomputeScheduleRequest {
        service: ROOM.to_owned(),
        strand,
        request_id: request_id(),
        ..Default::default()
    };
    let error =
        capacity.recompute_schedule(request(false)).await.expect_err("two bookings are affected");
    assert_eq!(reason(&error), "WOULD_STRAND");
    let done = capacity
        .recompute_schedule(request(true))
        .await
        .expect("stranding is accepted")
        .into_inner();
    let result = done.affected.into_iter().map(|item| {
        let booking = item.booking.expect("the entry has a booking");
        (hour(zone, item.same_clock_time), hour(zone, booking.slot_start_time), booking.stranded)
    });
    assert_eq!(result.collect::<Vec<_>>(), [(8, 9, false), (9, 10, true)]);
    assert!(!done.schedule.expect("the response has the schedule").outdated);
    assert!(slots(&world).await.iter().all(|slot| [8, 9].contains(&hour(zone, slot.start_time))));
}

#[tokio::test]
async fn leader_releases_slots_for_days_that_are_due() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    let before = slots(&world).await.len();
    let replica = &world.nodes[0].replica;
    // Simulate a cluster that was down for weeks, by storing a timetable whose next release of
    // slots is long overdue.
    let view = replica.view();
    let service = api::names::service(&view, "", ROOM).expect("the service exists");
    let timetable_before =
        view.service(service).and_then(|item| item.timetable.as_deref()).expect("hours");
    let mut late = timetable_before.clone();
    late.schedule.shifts[0].last.0 += 20;
    let calendar = Zone::MEXICO_CITY.into();
    let last = timetable_before.horizon.until;
    let SlotLayout { shapes, .. } = SlotLayout::new(&late.schedule, calendar, view.moment(), last)
        .expect("lay out the schedule");
    let open: usize = shapes.iter().map(|shape| shape.slot_count() as usize).sum();
    late.schedule.horizon_days += 20;
    late.horizon.next = Moment::ZERO;
    let timetable = Arc::new(late);
    let sessions = Default::default();
    let operation = PutSchedule {
        practitioners: Default::default(),
        service,
        timetable,
        shapes,
        sessions,
        allow_stranding: false,
    };
    let deadline = tokio::time::Instant::now() + Duration::from_secs(60);
    replica
        .propose(vec![Command::without_request_id(Operation::PutSchedule(operation))], deadline)
        .await
        .expect("propose the schedule");
    let after =
        eventually(async || Some(slots(&world).await.len()).filter(|now| *now > open)).await;
    assert_eq!(after, before + 2 * 20);
}

#[tokio::test]
async fn holiday_and_practitioner_absence_remove_slots() {
    let (world, mut hours) = clinic("America/Mexico_City", 20).await;
    hours.shifts[0] = v1::Shift { practitioner: 7, on_holidays: false, ..hours.shifts[0].clone() };
    hours.request_id = request_id();
    world.capacity().await.publish_schedule(hours).await.expect("publish the schedule");
    let open = slots(&world).await;
    let day = |nth: usize| {
        let start =
            api::time::moment("", &open[nth].start_time.expect("the slot has a start time"));
        Zone::MEXICO_CITY.to_local(start.expect("a valid timestamp")).date.to_string()
    };
    for (practitioner, removed) in [(8, Err("INVALID_ARGUMENT".to_owned())), (7, Ok(2))] {
        let exception =
            Some(v1::ScheduleException { first_date: day(0), practitioner, ..Default::default() });
        let service = ROOM.to_owned();
        let request_id = request_id();
        let request =
            v1::ExceptScheduleRequest { service, exception, request_id, ..Default::default() };
        let result = world.capacity().await.except_schedule(request).await;
        assert_eq!(
            result.map(|result| result.into_inner().removed).map_err(|status| reason(&status)),
            removed
        );
    }
    let display_name = "Aniversario".to_owned();
    let source = "Circular 1".to_owned();
    let days = vec![v1::Holiday { date: day(2), display_name, source }];
    let institution = Some(v1::Institution {
        name: "institutions/IMB".to_owned(),
        display_name: "IMB".to_owned(),
        holidays: Some(v1::Holidays { days }),
    });
    let request =
        v1::PutInstitutionRequest { institution, request_id: request_id(), ..Default::default() };
    world.catalogue().await.put_institution(request).await.expect("add the holiday");
    let service = ROOM.to_owned();
    let request_id = request_id();
    let request = v1::RecomputeScheduleRequest { service, request_id, ..Default::default() };
    world.capacity().await.recompute_schedule(request).await.expect("no booking is affected");
    assert_eq!(slots(&world).await.len(), open.len() - 4);
}

#[tokio::test]
async fn candidate_counts_its_first_day_or_in_the_basic_view_its_window() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    let all = slots(&world).await;
    let mut desk = world.booking().await;
    desk.book(book(&all[0].name)).await.expect("book the first slot");

    let three_days =
        v1::SlotNeed { specialty: 8, earliest_time: None, latest_time: all[5].end_time };
    let need = v1::Need {
        kind: Some(v1::need::Kind::Outpatient(three_days)),
        near: Some(v1::Position { latitude: 17.06, longitude: -96.72 }),
        ..Default::default()
    };
    for (view, expected) in [(v1::CandidateView::Full, 1), (v1::CandidateView::Basic, 5)] {
        let request = v1::SearchPlacesRequest {
            need: Some(need.clone()),
            view: view.into(),
            ..Default::default()
        };
        let found = desk.search_places(request).await.expect("search").into_inner();
        assert_eq!(found.candidates[0].free, expected, "{view:?}");
    }
}
