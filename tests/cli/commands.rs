//! Finds, holds, confirms, looks up and cancels a place from the command line.

use crate::support::{Cluster, SyntheticCountry};
use serde_json::Value;
use std::path::PathBuf;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn place_is_found_held_confirmed_and_cancelled() {
    let cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 2, 1).await;
    let person = uuid::Uuid::now_v7().to_string();
    for (lang, held, booked, cancelled) in
        [("es", "apartado", "reservado", "cancelado"), ("en", "held", "booked", "cancelled")]
    {
        for kind in ["outpatient", "bed"] {
            let find = ["--lang", lang, "place", "find", "--kind", kind, "--near", "17.06,-96.72"];
            let table = cluster.cli(&find).await.expect_success();
            assert!(table.contains("Unidad "), "{table}");
            let result = cluster.cli(&[&find[..], &["-o", "json"]].concat()).await.json();
            let place = text(&first_row(&result)["place"]);
            assert!(country.capacities.contains_key(&place), "{result}");

            let hold = ["hold", "create", &place, "--person", &person, "-o", "json"];
            let hold = cluster.cli(&hold).await.json();
            let number = text(&first_row(&hold)["id"]);
            let fencing = text(&first_row(&hold)["fencing"]);
            let get = ["--lang", lang, "booking", "get", &number];
            assert_status(&cluster, &get, held).await;
            let bad_fencing = ["booking", "confirm", &number, "--fencing", "1"];
            assert_rejected(&cluster, &bad_fencing, 5, "FENCING_MISMATCH").await;
            let confirm = ["booking", "confirm", &number, "--fencing", &fencing];
            cluster.cli(&confirm).await.expect_success();
            assert_status(&cluster, &get, booked).await;
            assert_rejected(
                &cluster,
                &["hold", "release", &number, "--fencing", &fencing],
                5,
                "ALREADY_BOOKED",
            )
            .await;

            let facility = place.split('/').nth(1).expect("a place name includes its facility");
            let list = ["booking", "list", "--facility", facility, "-o", "ndjson"];
            let listed = cluster.cli(&list).await.expect_success();
            assert!(listed.lines().any(|line| line.contains(&person)), "{listed}");
            cluster.cli(&["booking", "cancel", &number]).await.expect_success();
            assert_status(&cluster, &get, cancelled).await;
            assert_rejected(&cluster, &["booking", "cancel", &number], 5, "ALREADY_CANCELLED")
                .await;
        }
    }
    assert_rejected(&cluster, &["booking", "get", "999999"], 3, "UNKNOWN_COMMITMENT").await;
    assert_rejected(&cluster, &["place", "find", "--kind", "sofa"], 2, "").await;
    let far = ["--timeout", "2s", "watch", "--after-revision", "999999999"];
    assert_rejected(&cluster, &far, 2, "REVISION_AHEAD").await;
    let repeated = uuid::Uuid::now_v7().to_string();
    let place = country.capacities.keys().next().expect("the country has places");
    let book = ["--request-id", &repeated, "booking", "create", place, "-o", "json"];
    let once = cluster.cli(&book).await.json();
    let twice = cluster.cli(&book).await.json();
    assert_eq!(first_row(&once)["id"], first_row(&twice)["id"], "one request, one booking");
    let repeated = uuid::Uuid::now_v7().to_string();
    let refer = ["--request-id", &repeated, "--author", "desk:1", "referral", "request"];
    let visit = ["--kind", "outpatient", "--near", "17.06,-96.72", "--triage", "green"];
    let refer = [&refer[..], &visit, &["-o", "json"]].concat();
    let once = cluster.cli(&refer).await.json();
    let twice = cluster.cli(&refer).await.json();
    assert!(text(&first_row(&once)["name"]).starts_with("referrals/"), "{once}");
    assert_eq!(first_row(&once)["name"], first_row(&twice)["name"], "one request, one referral");
    check_full_slot(&cluster, place).await;
    check_close_and_reopen(&cluster, place).await;
    check_atomic_hold(&cluster, &country).await;
    check_backups(&cluster).await;
    let status = cluster.cli(&["cluster", "status", "-o", "csv"]).await.expect_success();
    assert_eq!(status.lines().count(), 4, "one line per node plus the heading: {status}");
}

/// Checks adding a service to a facility and publishing its schedule.
async fn check_add_service(cluster: &Cluster, clues: &str) {
    let run_line = async |line: String| {
        let line = format!("{line} --author operator:1 --lang en");
        cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
    };
    let get = format!("facility get {clues} -o json");
    let mut before = run_line(get.clone()).await.json();
    run_line(format!("facility add {clues} heart --specialty cardiology")).await.expect_success();
    let other = run_line(format!("facility add {clues} heart --specialty 9")).await;
    assert!(other.code == Some(5) && other.err.contains("kind"), "{}", other.err);
    let invalid = run_line(format!("facility add {clues} Corazón --specialty 8")).await;
    assert!(invalid.code == Some(2) && invalid.err.contains("code"), "{}", invalid.err);
    let mut after = run_line(get).await.json();
    let [services_before, services_after] =
        [&mut before, &mut after].map(|one| one["services"].take().to_string());
    assert!(
        !services_before.contains("cardiology") && services_after.contains("cardiology"),
        "{services_after}"
    );
    before["service_count"] = 2.into();
    assert_eq!(before, after, "no other field changes");
    run_line(format!("facility close {clues} heart")).await.expect_success();
    let closed = run_line(format!("facility add {clues} heart --specialty 8")).await;
    assert!(closed.code == Some(5) && closed.err.contains("reopen"), "{}", closed.err);
    run_line(format!("facility reopen {clues} heart")).await.expect_success();

    run_line("cluster upgrade".into()).await.expect_success();
    let file = cluster.directory().join("hours.csv");
    std::fs::write(&file, "service,days,from,to,minutes,capcity\nheart,mon,8:00,9:00,30,3\n")
        .expect("a new file");
    let output = run_line(format!("schedule publish {clues} --file {}", file.display())).await;
    assert!(output.code == Some(0) && output.err.contains("capcity"), "{}", output.err);
    let table = format!("clues,service,days,from,to,minutes\n{clues},heart,mon,8:00,9:00,30\n");
    std::fs::write(&file, table).expect("the same file");
    let output = run_line(format!("schedule publish OCIMB000011 --file {}", file.display())).await;
    assert!(
        output.code == Some(0) && output.err.contains("names another facility"),
        "{}",
        output.err
    );
    let now = std::time::SystemTime::now() + std::time::Duration::from_secs(200 * 86_400);
    let later = prost_types::Timestamp::from(now).to_string();
    let output = run_line(format!("schedule close {clues} heart --day {}", &later[..10])).await;
    assert!(output.code == Some(3) && output.err.contains("schedule except"), "{}", output.err);
}

/// Checks that a facility with a booking cannot be closed and the error lists the booking, and that
/// closing can be undone.
async fn check_close_and_reopen(cluster: &Cluster, place: &str) {
    let facility = place.split('/').nth(1).expect("a place name includes its facility");
    let booked = ["booking", "list", "--facility", facility, "-o", "ndjson"];
    let booked: Vec<Value> = cluster
        .cli(&booked)
        .await
        .expect_success()
        .lines()
        .filter_map(|l| serde_json::from_str(l).ok())
        .collect();
    let number = text(&first_row(&Value::Array(booked))["name"]).replace("bookings/", "");
    assert_rejected(cluster, &["facility", "close", facility], 5, "HAS_COMMITMENTS").await;
    let output = cluster.cli(&["facility", "close", facility]).await;
    assert!(output.err.contains("named = ") && output.err.contains(&number), "{}", output.err);
    assert_rejected(cluster, &["facility", "merge", facility, "--into", facility], 2, "SAME").await;

    let clues = "OCIMB000990";
    let file = cluster.directory().join("one.csv");
    let row = format!("{clues},20,067,Hospital,SEGUNDO NIVEL,HOSPITAL GENERAL,17.06,-96.72");
    let heading = "clues,clave_de_la_entidad,clave_del_municipio,nombre_de_la_unidad,\
         nivel_atencion,nombre_de_tipologia,latitud,longitud";
    std::fs::write(&file, format!("{heading}\n{row}\n")).expect("a new file");
    let import = ["facility", "import", file.to_str().expect("text"), "-o", "csv"];
    cluster.cli(&import).await.expect_success();
    check_add_service(cluster, clues).await;
    for (part, result) in
        [(&[clues, "bed-general"][..], "service-closed"), (&[clues][..], "closed")]
    {
        cluster.cli(&[&["facility", "close"][..], part].concat()).await.expect_success();
        let report = cluster.cli(&import).await.expect_success();
        assert!(report.contains(&format!(",{result},")), "{report}");
        cluster.cli(&[&["facility", "reopen"][..], part].concat()).await.expect_success();
        assert!(
            !cluster.cli(&import).await.expect_success().contains("closed"),
            "it is open again"
        );
    }
    // Retrying the merge succeeds, even though the duplicate's code now resolves to the facility
    // that it was merged into.
    let repeated = uuid::Uuid::now_v7().to_string();
    let merge = ["--request-id", &repeated, "facility", "merge", clues, "--into", facility];
    cluster.cli(&merge).await.expect_success();
    cluster.cli(&merge).await.expect_success();
    let report = cluster.cli(&import).await.expect_success();
    assert!(report.contains(",given-up,") && report.contains(facility), "{report}");
}

/// Checks that two places are held atomically.
async fn check_atomic_hold(cluster: &Cluster, country: &SyntheticCountry) {
    // Skip the first slot, which is already full.
    let mut slots = country.slots().skip(1);
    let one = slots.next().expect("a slot");
    let other = slots.next().expect("another slot");
    let both = ["hold", "create", one, "--also", other, "-o", "json"];
    let held = cluster.cli(&both).await.json();
    let granted = held.as_array().expect("a row for each place");
    assert_eq!(granted.len(), 2, "{held}");
    assert_eq!(granted[0]["fencing"], granted[1]["fencing"]);
    assert!(granted[0]["fencing"].is_u64() && granted[0]["revision"].is_u64(), "{held}");
    let nowhere = "facilities/OCIMB999990/services/general";
    assert_rejected(cluster, &["hold", "create", other, "--also", nowhere], 3, "UNKNOWN_FACILITY")
        .await;
}

/// Checks backups: offline verification, repeated saves, and corruption.
async fn check_backups(cluster: &Cluster) {
    let directory = cluster.directory().join("copies");
    let directory = directory.to_str().expect("the path is UTF-8");
    let verify = ["snapshot", "verify", "--of", directory, "-o", "json"];
    assert_rejected(cluster, &verify, 3, "NO_COPY").await;
    let save = ["snapshot", "save", "--to", directory];
    let abroad = [&save[..], &["--jurisdiction", "US"]].concat();
    let output = cluster.cli(&abroad).await;
    assert_eq!(
        (output.code, output.stderr_field("reason")),
        (Some(8), Some("JURISDICTION_REFUSED"))
    );
    assert_rejected(cluster, &verify, 3, "NO_COPY").await;
    for _ in 0..4 {
        cluster.cli(&save).await.expect_success();
        let result = cluster.cli(&verify).await.json();
        let result = first_row(&result);
        assert_eq!(result["digest"], result["recomputed_digest"], "{result}");
        assert!(result["equal"] == true && result["problem"].is_null(), "{result}");
        assert!(result["revision"].as_u64() > Some(0), "{result}");
    }
    let files = |ending: &str| -> Vec<PathBuf> {
        let entries = std::fs::read_dir(format!("{directory}/copy")).expect("the backup exists");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        paths.filter(|path| path.extension().is_some_and(|result| result == ending)).collect()
    };
    assert_eq!(files("manifest").len(), 2, "the newest backup and the previous one");
    let corrupt = |file: &PathBuf| {
        let mut bytes = std::fs::read(file).expect("the file is readable");
        let half = bytes.len() / 2;
        bytes[half] ^= 4;
        std::fs::write(file, bytes).expect("the file is writable");
    };
    files("pack").iter().for_each(corrupt);
    assert_eq!(cluster.cli(&verify).await.code, Some(1), "a corrupt backup fails verification");
    // A new backup fails too, because it reuses the corrupt chunks of the earlier ones.
    let output = cluster.cli(&save).await;
    assert_eq!(
        (output.code, output.stderr_field("reason")),
        (Some(1), Some("COPY_DAMAGED")),
        "{}",
        output.err
    );
    files("manifest").iter().for_each(corrupt);
    assert_rejected(cluster, &verify, 1, "COPY_DAMAGED").await;
}

/// Fills the slot's remaining capacity and checks the error for the next booking.
async fn check_full_slot(cluster: &Cluster, place: &str) {
    cluster.cli(&["booking", "create", place]).await.expect_success();
    assert_rejected(cluster, &["booking", "create", place], 4, "TAKEN").await;
    let output = cluster.cli(&["--lang", "es", "booking", "create", place]).await;
    assert_eq!(output.stderr_field("razón"), Some("TAKEN"), "{}", output.err);
    let remedy = output.stderr_field("qué hacer").unwrap_or_default();
    assert!(remedy.contains("cupo place find"), "{}", output.err);
    // Other slots of the same kind are suggested.
    let suggestion = "prueba con uno de estos lugares disponibles: facilities/";
    assert!(remedy.starts_with(suggestion), "{}", output.err);
    assert!(!remedy.contains(place), "{}", output.err);
}

async fn assert_status(cluster: &Cluster, args: &[&str], status: &str) {
    let table = cluster.cli(args).await.expect_success();
    assert!(table.contains(status), "{status} is not in {table}");
}

async fn assert_rejected(cluster: &Cluster, args: &[&str], code: i32, reason: &str) {
    let output = cluster.cli(args).await;
    assert_eq!(output.code, Some(code), "{args:?}: {}", output.err);
    assert!(output.out.is_empty(), "{args:?}: {}", output.out);
    assert!(
        output.stderr_field("reason").is_some_and(|actual| actual.contains(reason)),
        "{}",
        output.err
    );
    assert!(
        output.stderr_field("what to do").is_some_and(|remedy| !remedy.is_empty()),
        "{}",
        output.err
    );
}

fn first_row(rows: &Value) -> &Value {
    rows.get(0).unwrap_or(rows)
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
