//! Appointments that are made, moved and cancelled on either side.

use super::hospital::{FACILITY, Hospital, LINEARIZABLE, hl7_time};
use crate::support::Cluster;
use crate::support::client::request_id;
use crate::support::country::{CLINIC_SERVICE, SLOT_CAPACITY};
use crate::support::wait::wait_until;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{
    BlockSlotsRequest, CommitmentStatus, ListBookingsRequest, ListSlotsRequest, Slot, SlotBlock,
};
use std::fs;
use std::time::{Duration, SystemTime};
use uuid::Uuid;

/// Returns the clinic's first slots, of 15 minutes each.
pub(super) async fn slots(hospital: &Hospital) -> Vec<Slot> {
    let parent = format!("{FACILITY}/services/{CLINIC_SERVICE}");
    let request = ListSlotsRequest {
        parent,
        page_size: 6,
        show_full: true,
        consistency: LINEARIZABLE,
        ..Default::default()
    };
    let mut client = CapacityServiceClient::new(hospital.cluster.client().channel(0));
    client.list_slots(request).await.expect("the clinic exists").into_inner().slots
}

/// Waits until each slot has this many bookings, or is blocked (`x`).
pub(super) async fn expect(hospital: &Hospital, expected: &str) {
    let letter = |slot: &Slot| {
        if slot.blocked { "x".to_owned() } else { (SLOT_CAPACITY - slot.available).to_string() }
    };
    let picture = async || slots(hospital).await.iter().map(letter).collect::<String>();
    wait_until(&format!("the slots are {expected}"), async || picture().await == expected).await;
}

async fn set_blocked(hospital: &Hospital, first: u32, blocked: bool) {
    let agenda = (slots(hospital).await[0].number >> 17) as u32;
    let block = Some(SlotBlock { agenda, first, count: 1, blocked });
    let request = BlockSlotsRequest { block, request_id: request_id(), ..Default::default() };
    let mut client = CapacityServiceClient::new(hospital.cluster.client().channel(0));
    client.block_slots(request).await.expect("the slot exists");
}

/// Sends an SIU message about an appointment that starts with a slot. `ids` are SCH-1 and SCH-2.
pub(super) async fn send(hospital: &Hospital, event: &str, ids: &str, slot: usize, minutes: u64) {
    let start = slots(hospital).await[slot].start_time.expect("a slot has a start");
    let start = SystemTime::try_from(start).expect("the time is valid");
    let [start, end] = [start, start + Duration::from_secs(minutes * 60)].map(hl7_time);
    let segments = format!("SCH|{ids}\rTQ1|||||||{start}|{end}\rAIS|1||LAB\rAIL|1||C1");
    hospital.send(&format!("SIU^{event}"), &segments).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hospital_appointments_take_and_free_slots() {
    let mut hospital = Hospital::start(1).await;
    for (event, ids, slot, minutes, expected) in [
        ("S12", "|a", 0, 15, "100000"),
        ("S12", "|b", 1, 40, "111100"),
        ("S13", "|b", 2, 30, "101100"),
        ("S23", "|c", 3, 30, "101xx0"),
        ("S15", "|b", 2, 30, "100xx0"),
        ("S24", "|c", 3, 30, "100000"),
    ] {
        send(&hospital, event, ids, slot, minutes).await;
        expect(&hospital, expected).await;
    }
    hospital.link.send_replace(false);
    send(&hospital, "S13", "|a", 5, 15).await;
    send(&hospital, "S12", "|d", 1, 15).await;
    hospital.restart_agent().await;
    hospital.link.send_replace(true);
    expect(&hospital, "010001").await;

    // The first notice is about cupo's booking, so none was sent for the hospital's own.
    let id = hospital.book(&slots(&hospital).await[0].name, &[]).await;
    let booked = hospital.receive().await;
    let ids = format!("CUPO-{id}|e");
    assert!(
        booked.contains("|SIU^S12^") && booked.contains(&format!("SCH|CUPO-{id}|")),
        "{booked:?}"
    );
    send(&hospital, "S12", &ids, 0, 15).await;
    send(&hospital, "S13", &ids, 3, 15).await;
    expect(&hospital, "010101").await;
    let moved = hospital.booking(id).await.transferred_to;
    hospital.cli(&format!("booking cancel {moved}")).await.expect_success();
    let cancelled = hospital.receive().await;
    assert!(cancelled.contains("|SIU^S15^"), "{cancelled:?}");
    assert!(cancelled.contains(&format!("SCH|CUPO-{id}|")), "{cancelled:?}");
    expect(&hospital, "010001").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slot_that_both_sides_gave_away_strands_the_booking() {
    let hospital = Hospital::start(1).await;
    let slot = slots(&hospital).await[0].name.clone();
    let mut id = 0;
    for _ in 0..SLOT_CAPACITY {
        id = hospital.book(&slot, &[]).await;
    }
    send(&hospital, "S12", "|a", 0, 15).await;
    expect(&hospital, "x00000").await;
    assert!(hospital.booking(id).await.stranded);

    send(&hospital, "S15", "|a", 0, 15).await;
    send(&hospital, "S15", &format!("CUPO-{id}|b"), 0, 15).await;
    expect(&hospital, "100000").await;
    assert_eq!(hospital.booking(id).await.status(), CommitmentStatus::Cancelled);

    // A slot that staff had blocked goes to its appointment once they unblock it.
    set_blocked(&hospital, 4, true).await;
    send(&hospital, "S12", "|c", 4, 15).await;
    send(&hospital, "S12", "|d", 5, 15).await;
    expect(&hospital, "1000x1").await;
    set_blocked(&hospital, 4, false).await;
    expect(&hospital, "100011").await;

    // Staff cannot reopen the hospital's block, and the hospital does not reopen theirs.
    send(&hospital, "S23", "|e", 1, 45).await;
    expect(&hospital, "1xxx11").await;
    set_blocked(&hospital, 2, true).await;
    set_blocked(&hospital, 1, false).await;
    expect(&hospital, "1xxx11").await;
    send(&hospital, "S24", "|e", 1, 45).await;
    expect(&hospital, "10x011").await;

    // A booking that the hospital moves into a closed slot is marked for staff.
    let id = hospital.book(&slots(&hospital).await[3].name, &[]).await;
    send(&hospital, "S13", &format!("CUPO-{id}|f"), 2, 15).await;
    let is_disputed = async || hospital.booking(id).await.dispute_reason.contains("moved");
    wait_until("the booking is disputed", is_disputed).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_a_policy_only_a_covered_patient_is_booked_and_named() {
    const CURP: &str = "HEGG560427MVZRRL04";
    let hospital = Hospital::start_on(Cluster::start().await, 1).await;
    let run = async |line: &str| {
        let line = line.replace("FOLDER", &hospital.folder.to_string_lossy());
        let words: Vec<_> =
            line.split(' ').chain(["--author", "operator:1", "-o", "json"]).collect();
        hospital.cluster.cli(&words).await.json()
    };
    let save = |name, text: &str| fs::write(hospital.folder.join(name), text).expect("writable");
    save("curp", CURP);
    save("feed.csv", &format!("curp,coverage,from\n{CURP},active,2020-01-01\n"));
    save("details", "full_name = Gloria Ejemplo & Muñoz\nbirth_date = 1956-04-27\n");
    let registered = run("person register --curp FOLDER/curp").await;
    let person = registered["number"].as_str().expect("the person's ID");
    let person = Uuid::parse_str(person).expect("the ID is a UUID").into_bytes();
    run("affiliation feed FOLDER/feed.csv --institution IMB").await;
    run("person details set --curp FOLDER/curp --from FOLDER/details").await;

    hospital.book(&slots(&hospital).await[0].name, &person).await;
    let booked = hospital.receive().await;
    assert!(booked.contains("||Gloria Ejemplo \\T\\ Muñoz||19560427|"), "{booked:?}");

    send(&hospital, "S12", &format!("|a\rPID|1||7~{CURP}"), 2, 15).await;
    expect(&hospital, "101000").await;
    // Staff cancel it in cupo. The agent sends an S15, and keeps a place until it gets one back.
    let request = ListBookingsRequest { parent: FACILITY.to_owned(), ..Default::default() };
    let mut client = BookingServiceClient::new(hospital.cluster.client().channel(0));
    let bookings =
        client.list_bookings(request).await.expect("a facility").into_inner().commitments;
    let own = bookings.iter().max_by_key(|booking| booking.id).expect("there are bookings");
    assert_eq!(own.person, person[..]);
    hospital.cli(&format!("booking cancel {}", own.id)).await.expect_success();
    let cancelled = hospital.receive().await;
    assert!(cancelled.contains(&format!("SCH|CUPO-{}|a|", own.id)), "{cancelled:?}");
    expect(&hospital, "101000").await;
    send(&hospital, "S15", "|a", 2, 15).await;
    expect(&hospital, "100000").await;

    // A patient without a CURP takes one place in each slot, and strands no booking.
    send(&hospital, "S12", "|b", 0, 30).await;
    expect(&hospital, "210000").await;
    send(&hospital, "S13", "|b", 3, 30).await;
    expect(&hospital, "100110").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn block_that_staff_add_during_an_outage_stays() {
    let mut hospital = Hospital::start(1).await;
    send(&hospital, "S23", "|a", 1, 45).await;
    send(&hospital, "S12", "|b", 5, 15).await;
    expect(&hospital, "0xxx01").await;
    hospital.link.send_replace(false);
    hospital.restart_agent().await;
    set_blocked(&hospital, 2, true).await;
    send(&hospital, "S24", "|a", 1, 45).await;
    hospital.link.send_replace(true);
    expect(&hospital, "00x001").await;

    // An appointment that loses its room frees its slot.
    hospital.send("SIU^S20", "SCH||b\rAIL|1|D|C1").await;
    expect(&hospital, "00x000").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rejected_booking_is_disputed_and_delays_no_other() {
    let hospital = Hospital::start(1).await;
    let slots = slots(&hospital).await;
    let rejected = hospital.book(&slots[0].name, &[]).await;
    hospital.answer("MSA|AE||Unknown patient EJEMPLO\rERR||PID^1^3|204").await;
    let accepted = hospital.book(&slots[1].name, &[]).await;
    assert!(hospital.receive().await.contains(&format!("SCH|CUPO-{accepted}|")));
    let reason = hospital.booking(rejected).await.dispute_reason;
    assert_eq!(reason, "the hospital's system rejected this booking (AE 204 PID-3)");
    assert!(!hospital.log().contains("EJEMPLO"));

    hospital.cli(&format!("booking dispute {rejected} --withdraw")).await.expect_success();
    assert_eq!(hospital.booking(rejected).await.dispute_reason, "");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelled_booking_frees_the_time_that_the_hospital_added() {
    let mut hospital = Hospital::start(1).await;
    for is_offline in [false, true] {
        let id = hospital.book(&slots(&hospital).await[0].name, &[]).await;
        send(&hospital, "S14", &format!("CUPO-{id}|{id}"), 0, 30).await;
        expect(&hospital, "110000").await;
        if is_offline {
            hospital.link.send_replace(false);
            hospital.restart_agent().await;
        }
        hospital.cli(&format!("booking cancel {id}")).await.expect_success();
        if is_offline {
            hospital.link.send_replace(true);
        }
        expect(&hospital, "000000").await;
    }
}
