//! Clinic schedules in local time.

mod practitioners;
mod series;

use crate::world::{World, book, hospital, reason, request_id};
use calendar::Zone;
use calendar::schedule::lay_out;
use gateway::Settings;
use ledger::model::Moment;
use ledger::operations::PutSchedule;
use ledger::{Act, Command};
use std::sync::Arc;
use std::time::Duration;
use wire::v1;

const CLINIC: &str = "BCIMB000010";
pub const ROOM: &str = "facilities/BCIMB000010/services/room";

async fn put_in(world: &World, zone: &str) {
    let record = v1::FacilityRecord { time_zone: zone.to_owned(), ..hospital(CLINIC, 1) };
    assert_eq!(world.import(vec![record]).await[0].reason(), v1::ErrorReason::Unspecified);
}

/// Starts a cluster with workers, and a clinic with slots at 8:00 and 9:00, beginning in three
/// days.
pub async fn clinic(zone: &str, horizon_days: u32) -> (World, v1::PublishScheduleRequest) {
    crate::world::clock::fix();
    let world = World::tuned(1, Settings::default()).await;
    world.newest_level().await;
    put_in(&world, zone).await;
    let today = Zone::CAPITAL.local(world.nodes[0].replica.view().moment()).date;
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        from_minute: 480,
        until_minute: 600,
        slot_minutes: 60,
        first_date: today.plus_days(3).expect("a day").to_string(),
        // Ends before the horizon, so that no day opens while a test counts slots.
        last_date: today.plus_days(horizon_days as u16 - 3).expect("a day").to_string(),
        on_holidays: true,
        ..Default::default()
    };
    let now = Zone::parse(zone).expect("a zone").local(world.nodes[0].replica.view().moment());
    let asked = v1::PublishScheduleRequest {
        service: ROOM.to_owned(),
        shifts: vec![shift],
        horizon_days: Some(horizon_days),
        release_minute: Some((now.time.second_of_day() / 60 + 720) % 1_440),
        request_id: request_id(),
        ..Default::default()
    };
    world.capacity().await.publish_schedule(asked.clone()).await.expect("publish the schedule");
    (world, asked)
}

pub async fn slots(world: &World) -> Vec<v1::Slot> {
    let asked =
        v1::ListSlotsRequest { parent: ROOM.to_owned(), page_size: 1_000, ..Default::default() };
    world.capacity().await.list_slots(asked).await.expect("a list").into_inner().slots
}

/// Returns the local hour of a timestamp in a zone.
pub fn hour(zone: &str, time: Option<prost_types::Timestamp>) -> u32 {
    let moment =
        wire::time::moment("", &time.expect("the time is set")).expect("a valid timestamp");
    Zone::parse(zone).expect("a zone").local(moment).time.second_of_day() / 3_600
}

/// Polls until a worker has produced a result.
pub async fn soon<T>(mut found: impl AsyncFnMut() -> Option<T>) -> T {
    for _ in 0..1_200 {
        if let Some(found) = found().await {
            return found;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("the worker produced no result within a minute")
}

#[tokio::test]
async fn slots_keep_local_time_all_year_and_retry_is_idempotent() {
    let (world, asked) = clinic("America/Tijuana", 366).await;
    let before = slots(&world).await;
    let hours = before.iter().map(|slot| hour(&slot.time_zone, slot.start_time));
    assert_eq!(hours.collect::<Vec<_>>(), [8, 9].repeat(361));
    world.capacity().await.publish_schedule(asked.clone()).await.expect("retry the request");
    assert_eq!(slots(&world).await, before);

    let shifts = vec![asked.shifts[0].clone(); 2];
    let twice = v1::PublishScheduleRequest { shifts, request_id: request_id(), ..asked };
    let refused =
        world.capacity().await.publish_schedule(twice).await.expect_err("the shifts overlap");
    assert!(refused.message().contains("8:00"), "{refused:?}");
}

#[tokio::test]
async fn closure_lists_bookings_and_needs_strand_to_proceed() {
    let (world, hours) = clinic("America/Mexico_City", 10).await;
    let first = slots(&world).await.remove(0).name;
    world.booking().await.book(book(&first)).await.expect("book the slot");
    let first_date = hours.shifts[0].first_date.clone();
    let except = async |preview, strand, remove| {
        let asked = v1::ExceptScheduleRequest {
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
        let answer = world.capacity().await.except_schedule(asked).await;
        let told = answer.map_err(|refused| reason(&refused))?.into_inner();
        Ok::<_, String>((told.opened, told.removed, told.affected.len()))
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
    let (last, mut desk) = (slots(&world).await.pop().expect("a slot"), world.booking().await);
    // A released hold: a cancelled booking would keep its week, because it can be restored.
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
    let found = desk.get_booking(v1::GetBookingRequest { name, consistency: None }).await;
    let found = found
        .expect("the ended hold is retained")
        .into_inner()
        .commitment
        .expect("the response has the commitment");
    assert_eq!((found.slot_start_time, &*found.time_zone), (None, ""));
}

#[tokio::test]
async fn zone_change_reports_old_and_new_appointment_times() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    for slot in &slots(&world).await[..2] {
        world.booking().await.book(book(&slot.name)).await.expect("book the slot");
    }
    let zone = "America/Cancun";
    put_in(&world, zone).await;
    let mut capacity = world.capacity().await;
    let asked =
        v1::GetSchedulesRequest { parent: format!("facilities/{CLINIC}"), consistency: None };
    assert!(capacity.get_schedules(asked).await.expect("hours").into_inner().schedules[0].outdated);
    let asked = |strand| v1::RecomputeScheduleRequest {
        service: ROOM.to_owned(),
        strand,
        request_id: request_id(),
        ..Default::default()
    };
    let refused =
        capacity.recompute_schedule(asked(false)).await.expect_err("two bookings are affected");
    assert_eq!(reason(&refused), "WOULD_STRAND");
    let done =
        capacity.recompute_schedule(asked(true)).await.expect("stranding is accepted").into_inner();
    let told = done.affected.into_iter().map(|one| {
        let booking = one.booking.expect("the entry has a booking");
        (hour(zone, one.same_clock_time), hour(zone, booking.slot_start_time), booking.stranded)
    });
    assert_eq!(told.collect::<Vec<_>>(), [(8, 9, false), (9, 10, true)]);
    assert!(!done.schedule.expect("the response has the schedule").outdated);
    assert!(slots(&world).await.iter().all(|slot| [8, 9].contains(&hour(zone, slot.start_time))));
}

#[tokio::test]
async fn leader_opens_days_that_are_due() {
    let (world, _) = clinic("America/Mexico_City", 10).await;
    let (before, replica) = (slots(&world).await.len(), &world.nodes[0].replica);
    // Simulate a cluster that was down for weeks.
    let view = replica.view();
    let service = wire::names::service(&view, "", ROOM).expect("the service exists");
    let known = view.service(service).and_then(|one| one.timetable.0.as_deref()).expect("hours");
    let mut late = known.clone();
    late.schedule.shifts[0].last.0 += 20;
    let (there, last) = (Zone::CAPITAL.into(), known.horizon.until);
    let (_, shapes) =
        lay_out(&late.schedule, there, view.moment(), last).expect("lay out the schedule");
    let open: usize = shapes.iter().map(|shape| shape.slots() as usize).sum();
    late.schedule.horizon_days += 20;
    late.horizon.next = Moment::ZERO;
    let (timetable, sessions) = (Arc::new(late), Default::default());
    let act = PutSchedule {
        practitioners: Default::default(),
        service,
        timetable,
        shapes,
        sessions,
        strands: false,
    };
    let until = tokio::time::Instant::now() + Duration::from_secs(60);
    replica
        .propose(vec![Command::natural(Act::PutSchedule(act))], until)
        .await
        .expect("propose the schedule");
    let after = soon(async || Some(slots(&world).await.len()).filter(|now| *now > open)).await;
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
            wire::time::moment("", &open[nth].start_time.expect("the slot has a start time"));
        Zone::CAPITAL.local(start.expect("a valid timestamp")).date.to_string()
    };
    for (practitioner, removed) in [(8, Err("INVALID_ARGUMENT".to_owned())), (7, Ok(2))] {
        let exception =
            Some(v1::ScheduleException { first_date: day(0), practitioner, ..Default::default() });
        let (service, request_id) = (ROOM.to_owned(), request_id());
        let asked =
            v1::ExceptScheduleRequest { service, exception, request_id, ..Default::default() };
        let told = world.capacity().await.except_schedule(asked).await;
        assert_eq!(told.map(|told| told.into_inner().removed).map_err(|no| reason(&no)), removed);
    }
    let (display_name, source) = ("Aniversario".to_owned(), "Circular 1".to_owned());
    let days = vec![v1::Holiday { date: day(2), display_name, source }];
    let institution = Some(v1::Institution {
        name: "institutions/IMB".to_owned(),
        display_name: "IMB".to_owned(),
        holidays: Some(v1::Holidays { days }),
    });
    let asked =
        v1::PutInstitutionRequest { institution, request_id: request_id(), ..Default::default() };
    world.catalogue().await.put_institution(asked).await.expect("add the holiday");
    let (service, request_id) = (ROOM.to_owned(), request_id());
    let asked = v1::RecomputeScheduleRequest { service, request_id, ..Default::default() };
    world.capacity().await.recompute_schedule(asked).await.expect("no booking is affected");
    assert_eq!(slots(&world).await.len(), open.len() - 4);
}
