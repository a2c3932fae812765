//! Fills a table of road times from a real OSRM server with the map `canyon.osm`, and ranks by it.

use crate::support::country::report_free_beds;
use crate::support::machine::first_free_port;
use crate::support::program::run;
use crate::support::{Cluster, wait_until};
use std::net::{Ipv4Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::{env, fs};

/// Each facility's name, level of care and position.
const FACILITIES: [(&str, u8, &str); 5] = [
    ("Clinic", 1, "17.00,-96.70"),
    ("Isolated", 2, "16.97,-96.70"),
    ("Canyon", 2, "17.00,-96.65"),
    ("Highway", 2, "17.00,-96.80"),
    ("Unmapped", 2, "16.00,-96.70"),
];

/// An OSRM server that is killed when dropped.
struct Osrm {
    child: Child,
    url: String,
}

impl Osrm {
    async fn start(folder: &Path) -> Self {
        fs::write(folder.join("canyon.osm"), include_str!("canyon.osm")).expect("writable");
        let command = |program: &str, file: &str| {
            let mut command = Command::new(program);
            command.current_dir(folder).args(["--threads", "1", file]);
            command
        };
        let mut extract = command("osrm-extract", "canyon.osm");
        extract.arg("--profile").arg(car_profile());
        run(extract).expect_success();
        run(command("osrm-contract", "canyon.osrm")).expect_success();
        let port = first_free_port();
        let mut routed = command("osrm-routed", "canyon.osrm");
        routed.args(["--ip", "127.0.0.1", "--port", &port.to_string()]).stdout(Stdio::null());
        let url = format!("http://127.0.0.1:{port}");
        let server = Self { child: routed.spawn().expect("OSRM starts"), url };
        let is_listening = async || TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_ok();
        wait_until("OSRM listens", is_listening).await;
        server
    }
}

impl Drop for Osrm {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Finds the car profile of the OSRM on the `PATH`, in its Python package or its own installation.
fn car_profile() -> PathBuf {
    let path = env::var_os("PATH").unwrap_or_default();
    let program = env::split_paths(&path)
        .find_map(|folder| folder.join("osrm-extract").canonicalize().ok())
        .expect("OSRM is installed");
    let mut profiles = ["../share/profiles/car.lua", "../share/osrm/profiles/car.lua"]
        .into_iter()
        .map(|profile| program.with_file_name(profile));
    profiles.find(|profile| profile.exists()).expect("OSRM has a car profile")
}

async fn import_facilities(cluster: &Cluster) {
    let mut sheet = String::from(
        "CLUES,Facility name,Level of care,Municipality code,Latitude,Longitude,Bed type,Beds\n",
    );
    let clues = |index: usize| format!("OCIMB9000{index}0");
    for (index, (name, level, position)) in FACILITIES.into_iter().enumerate() {
        sheet += &format!("{},{name},{level},20067,{position},general ward,40\n", clues(index));
    }
    let file = cluster.directory().join("facilities.csv").display().to_string();
    fs::write(&file, sheet).expect("writable");
    cluster.cli(&["facility", "import", &file]).await.expect_success();
    for index in 1..FACILITIES.len() {
        report_free_beds(&cluster.client(), &format!("facilities/{}", clues(index))).await;
    }
}

/// Returns the name and the source of the travel time of each bed found from the clinic.
async fn find_beds(cluster: &mut Cluster) -> String {
    cluster.wait_until_converged().await;
    let find = ["place", "find", "--kind", "bed", "--near", FACILITIES[0].2, "-o", "json"];
    let found = cluster.cli(&find).await.json();
    let describe = |place: &serde_json::Value| {
        ["display_name", "travel"].map(|key| place[key].as_str().expect(key)).join(" ")
    };
    found.as_array().expect("a list").iter().map(describe).collect::<Vec<_>>().join(", ")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn table_from_osrm_resumes_and_changes_the_ranking() {
    let mut cluster = Cluster::start_without_policy().await;
    import_facilities(&cluster).await;
    assert_eq!(
        find_beds(&mut cluster).await,
        "Isolated estimated, Canyon estimated, Highway estimated, Unmapped estimated"
    );
    let osrm = Osrm::start(cluster.directory()).await;
    let file = cluster.directory().join("roads.csv").display().to_string();
    let fill = async |url: &str| {
        cluster.cli(&["facility", "road-times", &file, "--osrm", url, "-o", "json"]).await
    };
    let counts = |summary: serde_json::Value| {
        ["measured", "unreachable", "unknown", "added"].map(|key| summary[key].as_u64().expect(key))
    };
    assert_eq!(counts(fill(&osrm.url).await.json()), [6, 6, 8, 20]);
    let complete = fs::read_to_string(&file).expect("the table exists");
    assert!(complete.contains("\n17,-96.7,16.97,-96.7,unreachable\n"), "{complete}");

    // Keep the heading, ten rows and a part of the next.
    let kept: usize = complete.split_inclusive('\n').take(11).map(str::len).sum();
    fs::write(&file, &complete[..kept + 9]).expect("writable");
    let failed = fill(&format!("{}/wrong", osrm.url)).await;
    assert_eq!(failed.code, Some(1), "{}", failed.err);
    assert!(failed.err.contains("InvalidUrl"), "{}", failed.err);
    assert_eq!(counts(fill(&osrm.url).await.json()), [6, 6, 8, 10]);
    assert_eq!(counts(fill(&osrm.url).await.json()), [6, 6, 8, 0]);
    assert_eq!(fs::read_to_string(&file).expect("the table exists"), complete);

    drop(osrm);
    for node in &mut cluster.nodes {
        node.kill();
        let config = fs::read_to_string(&node.config).expect("the node has a file");
        fs::write(&node.config, format!("measured_ways = {file:?}\n{config}")).expect("writable");
        node.start();
    }
    cluster.wait_until_ready().await;
    let by_road = "Highway measured, Canyon measured, Unmapped estimated";
    assert_eq!(find_beds(&mut cluster).await, by_road);
}
