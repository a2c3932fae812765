//! Imports the facility catalogue into a running cluster, books against it, and checks it after a
//! restart.

use crate::support::country::{BEDS_PER_HOSPITAL, WARD_SERVICE, publish_slots, report_free_beds};
use crate::support::observer::{check_history, live_commitments};
use crate::support::{Cluster, Desk, Load, SyntheticCountry};
use rustix::process::Signal;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// The number of rows in the synthetic catalogue.
const SYNTHETIC_ROW_COUNT: u32 = 600;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn synthetic_catalogue_and_bookings_survive_restart() {
    import_book_and_restart(synthetic_files).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: published-data"]
async fn published_catalogue_and_bookings_survive_restart() {
    import_book_and_restart(published_files).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn import_by_state_leaves_other_states_unchanged() {
    let mut cluster = Cluster::start_without_policy().await;
    let file = cluster.directory().join("states.csv");
    let name = file.display().to_string();
    fs::write(&file, "CLUES,UNIDAD,NIVEL ATENCION\nPLIMB000011,Original,2\n").expect("a new file");
    cluster.cli(&["facility", "import", &name]).await.expect_success();
    let rows = "CLUES,UNIDAD,NIVEL ATENCION\nPLIMB000011,Renamed,2\nPLIMB000023,,2\n\
        OCIMB000011,First,2\nTLIMB000011,Second,2\n";
    fs::write(&file, rows).expect("a writable file");

    let import = ["--lang", "en", "facility", "import", &name, "--state"];
    let output = cluster.cli(&[&import[..], &["OC,Jalisco"]].concat()).await;
    assert_eq!(output.code, Some(2), "{}", output.err);
    assert!(output.err.contains("no row of JC"), "{}", output.err);

    let output = cluster.cli(&[&import[..], &["Oaxaca,29", "-o", "json"]].concat()).await;
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert!(output.err.contains("other states, left out: 2"), "{}", output.err);
    let counts = output.json();
    assert_eq!(counts["imported"], 2);
    assert_eq!(counts["other_states"], 2);
    cluster.wait_until_converged().await;
    let listed = cluster.cli(&["facility", "list", "-o", "csv"]).await.expect_success();
    assert_eq!(listed.lines().count(), 1 + 3, "{listed}");
    assert!(listed.contains("Original"), "{listed}");
}

async fn import_book_and_restart(files: fn(&Path) -> (Vec<PathBuf>, u64)) {
    let mut cluster = Cluster::start_without_policy().await;
    let (files, min_facilities) = files(cluster.directory());
    for file in &files {
        let name = file.display().to_string();
        let output = cluster.cli(&["facility", "import", &name, "-o", "csv"]).await;
        // The import exits with 1 if it rejected some rows, which is acceptable here.
        assert!(matches!(output.code, Some(0 | 1)), "{}", output.err);
        let rejected = output.out.lines().filter(|line| line.contains("refused")).count();
        assert!(rejected < 100, "{rejected} rows were rejected: {}", output.err);
    }
    let again = ["--lang", "en", "facility", "import", &files[0].display().to_string()];
    let again = cluster.cli(&[&again[..], &["-o", "json"]].concat()).await;
    let counts: serde_json::Value = serde_json::from_str(&again.out).expect("a summary");
    assert_eq!(counts["imported"], 0, "{}", again.err);
    assert!(counts["unchanged"].as_u64() > Some(0), "{}", again.err);
    assert!(again.err.contains(" unchanged, "), "{}", again.err);
    let before = cluster.wait_until_converged().await;
    assert!(
        before[0].facility_count >= min_facilities,
        "{} of {min_facilities}",
        before[0].facility_count
    );

    let desk = Desk::new(cluster.client(), make_bookable(&cluster).await, Duration::from_secs(60));
    let load = Load::start(&desk, 4, 11);
    desk.wait_for_grants_above(20).await;
    load.stop().await;
    desk.wait_until_holds_expire(0).await;
    let history = desk.history.records().clone();
    assert_eq!(history.timed_out, [""; 0]);

    let before = cluster.wait_until_converged().await;
    let booked = live_commitments(&desk.client, 0, &desk.country).await;
    let facility = desk.country.facilities[0].trim_start_matches("facilities/").to_owned();
    let get = ["facility", "get", &facility, "-o", "json"];
    let described = without_volatile_fields(cluster.cli(&get).await.json());
    for node in &mut cluster.nodes {
        node.signal(Signal::TERM);
    }
    for node in &mut cluster.nodes {
        node.wait_for_exit().await;
    }
    for node in &mut cluster.nodes {
        node.start();
    }
    cluster.wait_until_ready().await;
    let after = cluster.wait_until_converged().await;
    assert_eq!(after[0].facility_count, before[0].facility_count);
    assert_eq!(after[0].agenda_count, before[0].agenda_count);
    assert_eq!(without_volatile_fields(cluster.cli(&get).await.json()), described);
    for node_index in 0..3 {
        assert_eq!(
            live_commitments(&desk.client, node_index, &desk.country).await,
            booked,
            "node {}",
            node_index + 1
        );
        let violations = check_history(&desk.client, node_index, &desk.country, &history).await;
        assert!(violations.is_empty(), "node {}:\n{}", node_index + 1, violations.join("\n"));
    }
}

/// Removes a facility's time-dependent fields.
fn without_volatile_fields(mut facility: serde_json::Value) -> serde_json::Value {
    let services = facility["services"].as_array_mut().expect("a facility has services");
    for service in services {
        let fields = service.as_object_mut().expect("a service is an object");
        fields.remove("last_heard_seconds");
        fields.remove("freshness");
    }
    facility
}

/// Makes some imported facilities bookable: clinics publish agendas, and hospitals have their beds
/// confirmed by an operator and then report them.
async fn make_bookable(cluster: &Cluster) -> SyntheticCountry {
    let client = cluster.client();
    let mut country = SyntheticCountry::default();
    let mut capacity = BTreeMap::new();
    for kind in ["outpatient", "bed"] {
        let list = ["facility", "list", "--kind", kind, "--page-size", "3", "-o", "ndjson"];
        let listed = cluster.cli(&list).await.expect_success();
        for line in listed.lines() {
            let Ok(row) = serde_json::from_str::<serde_json::Value>(line) else { continue };
            let Some(clues) = row["clues"].as_str() else { panic!("{line}") };
            let facility = format!("facilities/{clues}");
            if kind == "bed" {
                let beds = BEDS_PER_HOSPITAL.to_string();
                cluster
                    .cli(&["facility", "confirm", clues, WARD_SERVICE, "--beds", &beds])
                    .await
                    .expect_success();
                capacity.extend(report_free_beds(&client, &facility).await);
            } else {
                capacity.extend(publish_slots(&client, &facility).await);
            }
            country.facilities.push(facility);
        }
    }
    assert_eq!(country.facilities.len(), 6, "{:?}", country.facilities);
    country.capacities = capacity;
    country
}

/// Unpacks the officially published facility catalogue. Returns the files' paths and the minimum
/// number of facilities that they contain.
fn published_files(directory: &Path) -> (Vec<PathBuf>, u64) {
    let shared =
        std::env::var_os("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set to the data folder");
    let unpack = |name: &str| {
        let packed = Path::new(&shared).join(format!("{name}.gz"));
        let output = Command::new("gzip").arg("-dc").arg(&packed).output().expect("gzip");
        assert!(output.status.success(), "cannot unpack {}", packed.display());
        let file = directory.join(name);
        fs::write(&file, &output.stdout).expect("a new file");
        file
    };
    (["clues_imss_bienestar.csv", "red_irag_hospitals.csv"].map(unpack).into(), 10_300)
}

/// Writes a synthetic catalogue, and returns it with its number of facilities.
fn synthetic_files(directory: &Path) -> (Vec<PathBuf>, u64) {
    let file = directory.join("synthetic.csv");
    fs::write(&file, synthetic_catalogue()).expect("a new file");
    (vec![file], u64::from(SYNTHETIC_ROW_COUNT))
}

/// Generates a catalogue of clinics and hospitals in the published format.
fn synthetic_catalogue() -> String {
    let mut text = "clues_imb,clave_de_la_entidad,clave_del_municipio,nombre_de_la_unidad,\
         estatus_de_operacion,nivel_atencion,nombre_de_tipologia,latitud,longitud,camas_max\n"
        .to_owned();
    for nth in 0..SYNTHETIC_ROW_COUNT {
        let (level, typology, beds) = match nth % 10 {
            0 => ("SEGUNDO NIVEL", "HOSPITAL GENERAL", "60"),
            _ => ("PRIMER NIVEL", "URBANO DE 01 NÚCLEOS BÁSICOS", ""),
        };
        let north = 17.0 + f64::from(nth % 100) / 100.0;
        writeln!(
            text,
            "OCIMB{nth:06},20,067,UNIDAD {nth},EN OPERACION,{level},{typology},{north},-96.7,{beds}"
        )
        .expect("writing to a string cannot fail");
    }
    text
}
