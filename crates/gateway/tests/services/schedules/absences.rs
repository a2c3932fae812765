//! Absences that are imported from a practitioner's calendar.

use super::practitioners::with_practitioners;
use super::{ROOM, clinic, hour, slots};
use crate::callers::{AuthenticatedNode, HOSPITAL};
use crate::tokens::token_claims;
use crate::world::{World, book, reason, request_id};
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient;
use auth::TokenClaims;
use calendar::LocalDate;
use ledger::model::{Clues, Role};

const ZONE: &str = "America/Mexico_City";

/// Starts a clinic in which practitioners 1 and 2 have slots at 8:00 and 9:00, and returns its
/// first day with slots.
async fn staffed_clinic() -> (World, LocalDate) {
    let (world, hours) = clinic(ZONE, 10).await;
    let request = with_practitioners(&hours, &[1, 2]);
    world.capacity().await.publish_schedule(request).await.expect("publish the schedule");
    (world, LocalDate::parse(&hours.shifts[0].first_date).expect("a date"))
}

/// Returns an import for practitioner 1, with each absence as days after `first` and hours.
fn import(first: LocalDate, absences: &[(u16, [u32; 2])]) -> v1::ImportAbsencesRequest {
    let absence = |(days, [from, until]): &(u16, [u32; 2])| v1::Absence {
        first_date: first.plus_days(*days).expect("a date").to_string(),
        last_date: String::new(),
        from_minute: 60 * from,
        until_minute: 60 * until,
    };
    v1::ImportAbsencesRequest {
        service: ROOM.to_owned(),
        practitioner: 1,
        absences: absences.iter().map(absence).collect(),
        request_id: request_id(),
        ..Default::default()
    }
}

async fn send(
    world: &World,
    request: v1::ImportAbsencesRequest,
) -> Result<v1::ScheduleResponse, String> {
    let response = world.capacity().await.import_absences(request).await;
    response.map(tonic::Response::into_inner).map_err(|error| reason(&error))
}

#[tokio::test]
async fn newer_import_replaces_the_older_and_can_be_undone() {
    let (world, first) = staffed_clinic().await;
    let counts =
        async |request| send(&world, request).await.map(|done| (done.opened, done.removed));
    let exception = Some(v1::ScheduleException {
        first_date: first.plus_days(3).expect("a date").to_string(),
        practitioner: 1,
        ..Default::default()
    });
    let service = ROOM.to_owned();
    let request_id = request_id();
    let by_hand = v1::ExceptScheduleRequest { service, exception, request_id, ..<_>::default() };
    world.capacity().await.except_schedule(by_hand).await.expect("enter an absence by hand");
    let without_imports = slots(&world).await;

    let older = [(0, [0, 0]), (1, [9, 24]), (3, [0, 0])];
    let applied = send(&world, import(first, &older)).await.expect("a valid import");
    assert_eq!(applied.removed, 3);
    let with_older = slots(&world).await;
    let again = send(&world, import(first, &older)).await.expect("a valid import");
    assert_eq!((again.removed, &again.schedule), (0, &applied.schedule));

    let newer = import(first, &[(2, [0, 24])]);
    assert_eq!(counts(newer.clone()).await, Ok((3, 2)));
    assert_eq!(counts(newer).await, Ok((0, 0)));
    let undo = || v1::ImportAbsencesRequest { undo: true, ..import(first, &[]) };
    let once = undo();
    assert_eq!(counts(once.clone()).await, Ok((2, 3)));
    assert_eq!(counts(once).await, Ok((0, 0)), "a retry succeeds");
    assert_eq!(counts(undo()).await, Err("INVALID_ARGUMENT".into()));
    let times = |slots: Vec<v1::Slot>| {
        let times =
            slots.iter().map(|slot| (slot.start_time.map(|at| at.seconds), slot.practitioner));
        times.collect::<std::collections::BTreeSet<_>>()
    };
    assert_eq!(times(slots(&world).await), times(with_older));

    assert_eq!(counts(import(first, &[])).await, Ok((3, 0)));
    assert_eq!(times(slots(&world).await), times(without_imports));
}

#[tokio::test]
async fn preview_lists_slots_and_bookings_and_changes_nothing() {
    let (world, first) = staffed_clinic().await;
    let own = slots(&world).await.into_iter().find(|slot| slot.practitioner == 1);
    world.booking().await.book(book(&own.expect("a slot").name)).await.expect("book the slot");
    let before = slots(&world).await;
    let whole_day = || import(first, &[(0, [0, 0])]);
    let preview = v1::ImportAbsencesRequest { preview: true, ..whole_day() };
    let preview = send(&world, preview).await.expect("a valid import");
    let closed = preview.removed_slots.iter().map(|slot| hour(ZONE, slot.start_time));
    assert_eq!((closed.collect::<Vec<_>>(), preview.affected_total), (vec![8, 9], 1));
    assert_eq!(send(&world, whole_day()).await, Err("WOULD_STRAND".into()));
    for invalid in [
        v1::ImportAbsencesRequest { practitioner: 0, ..whole_day() },
        v1::ImportAbsencesRequest { practitioner: 3, ..whole_day() },
        v1::ImportAbsencesRequest { undo: true, ..whole_day() },
        import(first, &[(1, [9, 8])]),
        import(first, &[(1, [8, 9]); 513]),
    ] {
        assert_eq!(send(&world, invalid).await, Err("INVALID_ARGUMENT".into()));
    }
    assert_eq!(slots(&world).await, before);
    let strand = v1::ImportAbsencesRequest { strand: true, ..whole_day() };
    assert_eq!(send(&world, strand).await.map(|done| done.affected_total), Ok(1));
}

#[tokio::test]
async fn only_own_staff_import_and_see_absences() {
    let node = AuthenticatedNode::new().await;
    let parent = format!("facilities/{HOSPITAL}");
    let service = format!("{parent}/services/room");
    let shift = v1::Shift {
        weekdays: vec![1],
        until_minute: 60,
        slot_minutes: 60,
        practitioner: 1,
        ..Default::default()
    };
    let shifts = vec![shift];
    let request_id = request_id();
    let hours = v1::PublishScheduleRequest {
        service: service.clone(),
        shifts,
        request_id,
        ..<_>::default()
    };
    node.world.capacity().await.publish_schedule(hours).await.expect("publish the schedule");
    let staff = |clues| {
        let facility = Clues::parse(clues).ok();
        node.connect_with_claims(&TokenClaims { facility, ..token_claims(1, Role::Facility) })
    };
    let day = LocalDate::parse("2100-01-04").expect("a date");
    for (connection, is_own) in [
        (staff(HOSPITAL), true),
        (staff("OCIMB000020"), false),
        (node.connect_anonymously(), false),
    ] {
        let mut client = CapacityServiceClient::new(connection);
        let request =
            v1::ImportAbsencesRequest { service: service.clone(), ..import(day, &[(0, [0, 0])]) };
        assert_eq!(client.import_absences(request).await.is_ok(), is_own);
        let request = v1::GetSchedulesRequest { parent: parent.clone(), consistency: None };
        let all = client.get_schedules(request).await.expect("a public method").into_inner();
        let v1::Schedule { exceptions, undoable_imports, .. } = &all.schedules[0];
        assert_eq!([exceptions.len(), undoable_imports.len()], [usize::from(is_own); 2]);
    }
}
