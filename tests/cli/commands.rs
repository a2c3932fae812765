//! Finds, holds, confirms, looks up and cancels a place from the command line.

use crate::support::{Cluster, Nation};
use serde_json::Value;
use std::path::PathBuf;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn place_is_found_held_confirmed_and_cancelled() {
    let cluster = Cluster::start().await;
    let nation = Nation::found(&cluster.client(), 2, 1).await;
    let person = uuid::Uuid::now_v7().to_string();
    for (lang, held, booked, cancelled) in
        [("es", "apartado", "reservado", "cancelado"), ("en", "held", "booked", "cancelled")]
    {
        for kind in ["outpatient", "bed"] {
            let find = ["--lang", lang, "place", "find", "--kind", kind, "--near", "17.06,-96.72"];
            let table = cluster.ask(&find).await.done();
            assert!(table.contains("Unidad "), "{table}");
            let found = cluster.ask(&[&find[..], &["-o", "json"]].concat()).await.json();
            let place = text(&first(&found)["place"]);
            assert!(nation.room.contains_key(&place), "{found}");

            let hold = ["hold", "create", &place, "--person", &person, "-o", "json"];
            let hold = cluster.ask(&hold).await.json();
            let (number, fencing) = (text(&first(&hold)["id"]), text(&first(&hold)["fencing"]));
            let get = ["--lang", lang, "booking", "get", &number];
            says(&cluster, &get, held).await;
            let wrong = ["booking", "confirm", &number, "--fencing", "1"];
            refused(&cluster, &wrong, 5, "FENCING_MISMATCH").await;
            let confirm = ["booking", "confirm", &number, "--fencing", &fencing];
            cluster.ask(&confirm).await.done();
            says(&cluster, &get, booked).await;
            refused(
                &cluster,
                &["hold", "release", &number, "--fencing", &fencing],
                5,
                "ALREADY_BOOKED",
            )
            .await;

            let facility = place.split('/').nth(1).expect("a place name includes its facility");
            let list = ["booking", "list", "--facility", facility, "-o", "ndjson"];
            let listed = cluster.ask(&list).await.done();
            assert!(listed.lines().any(|line| line.contains(&person)), "{listed}");
            cluster.ask(&["booking", "cancel", &number]).await.done();
            says(&cluster, &get, cancelled).await;
            refused(&cluster, &["booking", "cancel", &number], 5, "ALREADY_CANCELLED").await;
        }
    }
    refused(&cluster, &["booking", "get", "999999"], 3, "UNKNOWN_COMMITMENT").await;
    refused(&cluster, &["place", "find", "--kind", "sofa"], 2, "").await;
    let far = ["--timeout", "2s", "watch", "--after-revision", "999999999"];
    refused(&cluster, &far, 2, "REVISION_AHEAD").await;
    let repeated = uuid::Uuid::now_v7().to_string();
    let place = nation.room.keys().next().expect("the country has places");
    let book = ["--request-id", &repeated, "booking", "create", place, "-o", "json"];
    let (once, twice) = (cluster.ask(&book).await.json(), cluster.ask(&book).await.json());
    assert_eq!(first(&once)["id"], first(&twice)["id"], "one request, one booking");
    let repeated = uuid::Uuid::now_v7().to_string();
    let refer = ["--request-id", &repeated, "--author", "desk:1", "referral", "request"];
    let visit = ["--kind", "outpatient", "--near", "17.06,-96.72", "--triage", "green"];
    let refer = [&refer[..], &visit, &["-o", "json"]].concat();
    let (once, twice) = (cluster.ask(&refer).await.json(), cluster.ask(&refer).await.json());
    assert!(text(&first(&once)["name"]).starts_with("referrals/"), "{once}");
    assert_eq!(first(&once)["name"], first(&twice)["name"], "one request, one referral");
    full(&cluster, place).await;
    closed(&cluster, place).await;
    together(&cluster, &nation).await;
    copied(&cluster).await;
    let status = cluster.ask(&["cluster", "status", "-o", "csv"]).await.done();
    assert_eq!(status.lines().count(), 4, "one line per node plus the heading: {status}");
}

/// Checks adding a service to a facility and publishing its schedule.
async fn added(cluster: &Cluster, clues: &str) {
    let typed = async |line: String| {
        let line = format!("{line} --author operator:1 --lang en");
        cluster.ask(&line.split(' ').collect::<Vec<_>>()).await
    };
    let get = format!("facility get {clues} -o json");
    let mut before = typed(get.clone()).await.json();
    typed(format!("facility add {clues} heart --specialty cardiology")).await.done();
    let other = typed(format!("facility add {clues} heart --specialty 9")).await;
    assert!(other.code == Some(5) && other.err.contains("kind"), "{}", other.err);
    let unfit = typed(format!("facility add {clues} Corazón --specialty 8")).await;
    assert!(unfit.code == Some(2) && unfit.err.contains("code"), "{}", unfit.err);
    let mut after = typed(get).await.json();
    let [had, has] = [&mut before, &mut after].map(|one| one["services"].take().to_string());
    assert!(!had.contains("cardiology") && has.contains("cardiology"), "{has}");
    before["service_count"] = 2.into();
    assert_eq!(before, after, "no other field changes");
    typed(format!("facility close {clues} heart")).await.done();
    let closed = typed(format!("facility add {clues} heart --specialty 8")).await;
    assert!(closed.code == Some(5) && closed.err.contains("reopen"), "{}", closed.err);
    typed(format!("facility reopen {clues} heart")).await.done();

    typed("cluster upgrade".into()).await.done();
    let file = cluster.directory().join("hours.csv");
    std::fs::write(&file, "service,days,from,to,minutes,capcity\nheart,mon,8:00,9:00,30,3\n")
        .expect("a new file");
    let said = typed(format!("schedule publish {clues} --file {}", file.display())).await;
    assert!(said.code == Some(0) && said.err.contains("capcity"), "{}", said.err);
    let table = format!("clues,service,days,from,to,minutes\n{clues},heart,mon,8:00,9:00,30\n");
    std::fs::write(&file, table).expect("the same file");
    let said = typed(format!("schedule publish OCIMB000011 --file {}", file.display())).await;
    assert!(said.code == Some(0) && said.err.contains("names another facility"), "{}", said.err);
    let now = std::time::SystemTime::now() + std::time::Duration::from_secs(200 * 86_400);
    let later = prost_types::Timestamp::from(now).to_string();
    let said = typed(format!("schedule close {clues} heart --day {}", &later[..10])).await;
    assert!(said.code == Some(3) && said.err.contains("schedule except"), "{}", said.err);
}

/// Checks that a facility with a booking cannot be closed and the error lists the booking, and that
/// closing can be undone.
async fn closed(cluster: &Cluster, place: &str) {
    let facility = place.split('/').nth(1).expect("a place name includes its facility");
    let booked = ["booking", "list", "--facility", facility, "-o", "ndjson"];
    let booked = cluster.ask(&booked).await.done();
    let booked: Vec<Value> = booked.lines().filter_map(|l| serde_json::from_str(l).ok()).collect();
    let number = text(&first(&Value::Array(booked))["name"]).replace("bookings/", "");
    refused(cluster, &["facility", "close", facility], 5, "HAS_COMMITMENTS").await;
    let said = cluster.ask(&["facility", "close", facility]).await;
    assert!(said.err.contains("named = ") && said.err.contains(&number), "{}", said.err);
    refused(cluster, &["facility", "merge", facility, "--into", facility], 2, "SAME").await;

    let clues = "OCIMB000990";
    let file = cluster.directory().join("one.csv");
    let row = format!("{clues},20,067,Hospital,SEGUNDO NIVEL,HOSPITAL GENERAL,17.06,-96.72");
    let heading = "clues,clave_de_la_entidad,clave_del_municipio,nombre_de_la_unidad,\
         nivel_atencion,nombre_de_tipologia,latitud,longitud";
    std::fs::write(&file, format!("{heading}\n{row}\n")).expect("a new file");
    let import = ["facility", "import", file.to_str().expect("text"), "-o", "csv"];
    cluster.ask(&import).await.done();
    added(cluster, clues).await;
    for (part, found) in [(&[clues, "bed-general"][..], "service-closed"), (&[clues][..], "closed")]
    {
        cluster.ask(&[&["facility", "close"][..], part].concat()).await.done();
        let report = cluster.ask(&import).await.done();
        assert!(report.contains(&format!(",{found},")), "{report}");
        cluster.ask(&[&["facility", "reopen"][..], part].concat()).await.done();
        assert!(!cluster.ask(&import).await.done().contains("closed"), "it is open again");
    }
    // A retry is idempotent, even though the code now resolves to the other facility.
    let repeated = uuid::Uuid::now_v7().to_string();
    let merge = ["--request-id", &repeated, "facility", "merge", clues, "--into", facility];
    cluster.ask(&merge).await.done();
    cluster.ask(&merge).await.done();
    let report = cluster.ask(&import).await.done();
    assert!(report.contains(",given-up,") && report.contains(facility), "{report}");
}

/// Checks that two places are held atomically.
async fn together(cluster: &Cluster, nation: &Nation) {
    // The first one is full.
    let mut slots = nation.slots().skip(1);
    let (one, other) = (slots.next().expect("a slot"), slots.next().expect("another slot"));
    let both = ["hold", "create", one, "--also", other, "-o", "json"];
    let held = cluster.ask(&both).await.json();
    let granted = held.as_array().expect("a row for each place");
    assert_eq!(granted.len(), 2, "{held}");
    assert_eq!(granted[0]["fencing"], granted[1]["fencing"]);
    assert!(granted[0]["fencing"].is_u64() && granted[0]["revision"].is_u64(), "{held}");
    let nowhere = "facilities/OCIMB999990/services/general";
    refused(cluster, &["hold", "create", other, "--also", nowhere], 3, "UNKNOWN_FACILITY").await;
}

/// Checks backups: offline verification, repeated saves, and corruption.
async fn copied(cluster: &Cluster) {
    let directory = cluster.directory().join("copies");
    let directory = directory.to_str().expect("the path is UTF-8");
    let verify = ["snapshot", "verify", "--of", directory, "-o", "json"];
    refused(cluster, &verify, 3, "NO_COPY").await;
    let save = ["snapshot", "save", "--to", directory];
    let abroad = [&save[..], &["--jurisdiction", "US"]].concat();
    let said = cluster.ask(&abroad).await;
    assert_eq!((said.code, said.told("reason")), (Some(8), Some("JURISDICTION_REFUSED")));
    refused(cluster, &verify, 3, "NO_COPY").await;
    for _ in 0..4 {
        cluster.ask(&save).await.done();
        let found = cluster.ask(&verify).await.json();
        let found = first(&found);
        assert_eq!(found["digest"], found["recomputed_digest"], "{found}");
        assert!(found["equal"] == true && found["problem"].is_null(), "{found}");
        assert!(found["revision"].as_u64() > Some(0), "{found}");
    }
    let files = |ending: &str| -> Vec<PathBuf> {
        let entries = std::fs::read_dir(format!("{directory}/copy")).expect("the backup exists");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        paths.filter(|path| path.extension().is_some_and(|found| found == ending)).collect()
    };
    assert_eq!(files("manifest").len(), 2, "the newest backup and the previous one");
    let damage = |file: &PathBuf| {
        let mut bytes = std::fs::read(file).expect("the file is readable");
        let half = bytes.len() / 2;
        bytes[half] ^= 4;
        std::fs::write(file, bytes).expect("the file is writable");
    };
    files("pack").iter().for_each(damage);
    assert_eq!(cluster.ask(&verify).await.code, Some(1), "a corrupt backup fails verification");
    // The chunks that a new backup shares with earlier ones are corrupt too.
    let said = cluster.ask(&save).await;
    assert_eq!((said.code, said.told("reason")), (Some(1), Some("COPY_DAMAGED")), "{}", said.err);
    files("manifest").iter().for_each(damage);
    refused(cluster, &verify, 1, "COPY_DAMAGED").await;
}

/// Fills the slot's remaining capacity and checks the error for the next booking.
async fn full(cluster: &Cluster, place: &str) {
    cluster.ask(&["booking", "create", place]).await.done();
    refused(cluster, &["booking", "create", place], 4, "TAKEN").await;
    let said = cluster.ask(&["--lang", "es", "booking", "create", place]).await;
    assert_eq!(said.told("razón"), Some("TAKEN"), "{}", said.err);
    let what = said.told("qué hacer").unwrap_or_default();
    assert!(what.contains("cupo place find"), "{}", said.err);
    // Other slots of the same kind are suggested.
    assert!(what.starts_with("hay lugar en facilities/"), "{}", said.err);
    assert!(!what.contains(place), "{}", said.err);
}

async fn says(cluster: &Cluster, words: &[&str], status: &str) {
    let table = cluster.ask(words).await.done();
    assert!(table.contains(status), "{status} is not in {table}");
}

async fn refused(cluster: &Cluster, words: &[&str], code: i32, reason: &str) {
    let said = cluster.ask(words).await;
    assert_eq!(said.code, Some(code), "{words:?}: {}", said.err);
    assert!(said.out.is_empty(), "{words:?}: {}", said.out);
    assert!(said.told("reason").is_some_and(|told| told.contains(reason)), "{}", said.err);
    assert!(said.told("what to do").is_some_and(|what| !what.is_empty()), "{}", said.err);
}

fn first(rows: &Value) -> &Value {
    rows.get(0).unwrap_or(rows)
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
