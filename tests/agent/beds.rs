//! A booked bed, from the pre-admission to the discharge and its cancellation.

use super::hospital::{CLUES, FACILITY, Hospital, bed_status, http_get, patient};
use crate::support::program::{isolated_command, root, run};
use crate::support::wait::wait_until;
use api::v1::CommitmentStatus::{self, Arrived, Booked, Fulfilled};
use serde_json::Value;
use std::time::Duration;

/// Starts a hospital whose first ward has three free beds, and returns that ward's name.
async fn with_three_free_beds() -> (Hospital, String) {
    let hospital = Hospital::start(2).await;
    for bed in 0..3 {
        hospital.send("ADT^A20", &bed_status((0, bed), "U")).await;
    }
    wait_until("three beds are offered", async || hospital.wards().await[0].available == 3).await;
    (hospital, format!("{FACILITY}/services/w0"))
}

/// Waits for a booking's status, and for the ward's occupied and available beds.
async fn expect(hospital: &Hospital, id: u64, expected: (CommitmentStatus, u32, u32)) {
    wait_until(&format!("booking {id} and its ward are {expected:?}"), async || {
        let ward = &hospital.wards().await[0];
        let occupied = ward.beds.unwrap_or_default().occupied;
        (hospital.booking(id).await.status(), occupied, ward.available) == expected
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn cut_link_shows_within_a_minute() {
    let (hospital, ward) = with_three_free_beds().await;
    let is_offline = async || {
        let facility = hospital.cli(&format!("facility show {CLUES} -o json")).await.json();
        !facility["offline_since_time"].is_null()
    };

    tokio::time::sleep(Duration::from_secs(60)).await;
    assert!(!is_offline().await, "an idle agent stays online");

    hospital.link.send_replace(false);
    tokio::time::sleep(Duration::from_secs(60)).await;
    assert!(is_offline().await);
    let id = hospital.book(&ward, &[]).await;
    assert!(hospital.booking(id).await.unreceived);

    hospital.link.send_replace(true);
    wait_until("the hospital is online", async || !is_offline().await).await;
    assert!(!hospital.booking(id).await.unreceived);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn booked_bed_is_counted_once_through_mistakes_and_outages() {
    let (mut hospital, ward) = with_three_free_beds().await;
    let id = hospital.book(&ward, &[]).await;
    let number = format!("CUPO-{id}");
    let announcement = hospital.receive().await;
    assert!(announcement.contains("|ADT^A05^"), "{announcement:?}");
    assert!(announcement.contains(&format!("PV1|1|P|ÁREA 0||{number}|")), "{announcement:?}");

    for (event, expected) in [
        ("A01", (Arrived, 1, 2)),
        ("A11", (Booked, 0, 2)),
        ("A01", (Arrived, 1, 2)),
        ("A03", (Fulfilled, 0, 2)),
        ("A13", (Arrived, 1, 2)),
    ] {
        hospital.send(&format!("ADT^{event}"), &patient("v1", (0, 0), &number)).await;
        expect(&hospital, id, expected).await;
    }

    // The report that follows a correction has the right counts, but only the next names the bed.
    wait_until("the board links the bed to a booking", async || {
        let beds = hospital.cli(&format!("ward beds {CLUES} w0 -o json")).await.json();
        !beds[0]["booking"].is_null()
    })
    .await;
    let beds = hospital.cli(&format!("ward beds {CLUES} w0 -o json")).await.json();
    assert_eq!(beds[0]["booking"].to_string().trim_matches('"'), id.to_string(), "{beds}");

    // The next patient's whole stay passes while the link is down, and the agent is killed.
    let second = hospital.book(&ward, &[]).await;
    assert!(hospital.receive().await.contains(&format!("|CUPO-{second}|")));
    hospital.link.send_replace(false);
    hospital.send("ADT^A01", &patient("v2", (0, 1), &format!("CUPO-{second}"))).await;
    hospital.send("ADT^A03", &patient("v2", (0, 1), "")).await;
    hospital.restart_agent().await;
    hospital.link.send_replace(true);
    expect(&hospital, second, (Fulfilled, 1, 1)).await;

    let third = hospital.book(&ward, &[]).await;
    while !hospital.receive().await.contains(&format!("|CUPO-{third}|")) {}
    hospital.cli(&format!("booking cancel {third}")).await.expect_success();
    let cancellation = hospital.receive().await;
    assert!(cancellation.contains("|ADT^A38^"), "{cancellation:?}");
    assert!(cancellation.contains(&format!("|CUPO-{third}|")), "{cancellation:?}");

    let journal = std::fs::read_to_string(hospital.folder.join("data/journal")).expect("text");
    assert!(!(journal + &hospital.log()).contains("EJEMPLO"), "a patient's name was saved");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn independent_hl7_library_admits_a_booked_patient() {
    let (mut hospital, ward) = with_three_free_beds().await;
    let id = hospital.book(&ward, &[]).await;
    let inbox = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
    let address = std::mem::replace(&mut hospital.inbox, inbox).local_addr().expect("bound");
    let mut command = isolated_command(&root().join("tests/interop/hl7/check.sh"));
    command.args([&hospital.hl7_address, &address.to_string(), "ÁREA 0^^1"]);
    tokio::task::spawn_blocking(|| run(command)).await.expect("no panic").expect_success();
    expect(&hospital, id, (Arrived, 1, 2)).await;
}

/// Puts the second bed into cleaning, and returns its FHIR Location.
async fn bed_in_cleaning() -> Value {
    let (hospital, _) = with_three_free_beds().await;
    hospital.send("ADT^A20", &bed_status((0, 1), "H")).await;
    wait_until("the bed is not offered", async || hospital.wards().await[0].available == 2).await;
    let get = async |path: String| -> Value {
        let body = http_get(&hospital.cluster.nodes[0].address, &format!("/fhir/{path}")).await;
        serde_json::from_str(&body).expect("the response is JSON")
    };
    let found = get(format!("Location?partof=Location/{CLUES}-w0&_count=2")).await;
    let bed = get(format!("Location/{CLUES}-w0.2")).await;
    assert_eq!(found["entry"][1]["resource"], bed);
    assert_eq!(found["entry"][0]["resource"]["operationalStatus"]["code"], "U");
    assert_eq!(get(format!("Location/{CLUES}-w0.11")).await["resourceType"], "OperationOutcome");
    bed
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bed_of_the_board_is_a_fhir_location() {
    let bed = bed_in_cleaning().await;
    let values = [&bed["name"], &bed["status"], &bed["operationalStatus"]["code"]];
    assert_eq!(values, ["1", "suspended", "H"], "{bed}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: published-data"]
async fn bed_in_cleaning_matches_the_published_location() {
    let folder = std::env::var("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set");
    let example = std::fs::read(format!("{folder}/exchange/fhir-location-cleaning.json"));
    let example: Value = serde_json::from_slice(&example.expect("a file")).expect("it is JSON");
    let bed = bed_in_cleaning().await;
    for pointer in ["/status", "/operationalStatus/system", "/operationalStatus/code"] {
        assert_eq!(bed.pointer(pointer), example.pointer(pointer), "{pointer}");
    }
}
