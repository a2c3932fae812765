//! Tests adding a ward with `cupo facility add`, and the hint that `cupo place slots` prints for a
//! day without free slots.

use crate::support::program::CommandOutput;
use crate::support::{Cluster, SyntheticCountry};
use serde_json::Value;

async fn run_cli(cluster: &Cluster, line: &str) -> CommandOutput {
    let line = format!("{line} --author operator:1 --lang en");
    cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
}

/// Starts a cluster at the newest feature level. Returns it with the CLUES of one of its
/// facilities.
async fn cluster_with_facility() -> (Cluster, String) {
    let cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
    (cluster, country.facilities[0].replace("facilities/", ""))
}

/// Repeats a read until its output contains `text`, because a node may lag behind the leader.
async fn read_until(cluster: &Cluster, line: &str, text: &str) -> CommandOutput {
    for _ in 0..100 {
        let output = run_cli(cluster, line).await;
        if output.out.contains(text) || output.err.contains(text) {
            return output;
        }
    }
    panic!("no {text:?} in {:?}", run_cli(cluster, line).await)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn added_ward_has_its_type_and_confirmed_beds() {
    let (cluster, clues) = cluster_with_facility().await;
    let add = format!("facility add {clues} uci");
    for wrong in [
        "--area intensive",
        "--beds 0",
        "--beds 10001",
        "--beds 4 --specialty cardiology",
        "--beds 4 --teleconsultation",
        "--specialty cardiology --ventilator",
    ] {
        let output = run_cli(&cluster, &format!("{add} {wrong}")).await;
        assert_eq!(output.code, Some(2), "{wrong}: {output:?}");
    }
    run_cli(&cluster, &format!("{add} --beds 4 --area intensive --age adult --ventilator"))
        .await
        .expect_success();
    let again = run_cli(&cluster, &format!("{add} --beds 9")).await;
    assert!(again.code == Some(5) && again.err.contains("facility confirm"), "{again:?}");

    let shown = read_until(&cluster, &format!("facility get {clues} -o json"), "uci").await.json();
    let mut services = shown["services"].as_array().expect("a list").iter().map(Value::to_string);
    let ward = services.find(|service| service.contains("uci")).expect("the ward is listed");
    for expected in ["intensive", "adult", "ventilator"] {
        assert!(ward.contains(expected) && !ward.contains("censable"), "{ward}");
    }
    // A ward's beds can be booked only if their number is confirmed, so this booking shows that
    // `facility add` confirmed them.
    let table = cluster.directory().join("count.csv");
    std::fs::write(&table, "service,free,occupied\nuci,1,3\n").expect("a new file");
    run_cli(&cluster, &format!("ward report {clues} --table {}", table.display()))
        .await
        .expect_success();
    run_cli(&cluster, &format!("booking create facilities/{clues}/services/uci"))
        .await
        .expect_success();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn search_of_day_without_slots_suggests_next_free_date() {
    let (cluster, clues) = cluster_with_facility().await;
    run_cli(&cluster, &format!("facility add {clues} heart --specialty cardiology"))
        .await
        .expect_success();
    let slots = format!("place slots facilities/{clues}/services/heart");
    let date_in = |days: u64| {
        let time = std::time::SystemTime::now() + std::time::Duration::from_secs(days * 86_400);
        prost_types::Timestamp::from(time).to_string()[..10].to_owned()
    };
    read_until(&cluster, &format!("{slots} --day {}", date_in(3)), "no date has a free slot").await;

    let file = cluster.directory().join("hours.csv");
    std::fs::write(&file, "service,days,from,to,minutes\nheart,wed,8:00,9:00,30\n")
        .expect("a file");
    run_cli(&cluster, &format!("schedule publish {clues} --file {}", file.display()))
        .await
        .expect_success();
    let days = read_until(&cluster, &format!("{slots} -o json"), "wednesday").await.json();
    let days = days.as_array().expect("a list").iter();
    let dates: Vec<&str> = days.map(|day| day["date"].as_str().expect("a date")).collect();

    let empty = [date_in(3), date_in(4)]
        .into_iter()
        .find(|date| !dates.contains(&date.as_str()))
        .expect("two days in a row are not both Wednesdays");
    let next = dates.iter().find(|date| **date > empty.as_str()).expect("later weeks have slots");
    let hint = format!("the next date with a free slot is {next}");
    let output = read_until(&cluster, &format!("{slots} --day {empty}"), &hint).await;
    assert_eq!(output.code, Some(4), "{output:?}");

    let output = run_cli(&cluster, &format!("{slots} --day {next}")).await;
    assert!(output.code == Some(0) && !output.err.contains("free slot"), "{output:?}");
    let beyond = format!("{slots} --day {}", date_in(300));
    read_until(&cluster, &beyond, "no slot is free after the requested date").await;
    let afternoon = format!("{slots} --day {next} --hours afternoon");
    read_until(&cluster, &afternoon, "no date has a free slot").await;
}
