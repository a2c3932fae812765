//! Runs five voters in three distant sites, cuts off the leader's site under load, and brings it
//! back. The desks are in a fourth place, and still reach the site that is cut off, so its nodes
//! get every chance to acknowledge what they must not.

use super::run_in_namespaces;
use crate::support::desk::booking_items;
use crate::support::observer::Outcome;
use crate::support::program::root;
use crate::support::scenario::{env_number, seed};
use crate::support::wait::wait_until;
use crate::support::{Cluster, Desk, Load, SyntheticCountry, check_final_state};
use bytes::Bytes;
use std::io::{BufRead, BufReader, Write};
use std::net::Ipv4Addr;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

const SITES: [&str; 3] = ["cdmx", "mty", "gdl"];

/// Each node's site and machine, counted from 1.
const MACHINES: [(u8, u8); 5] = [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1)];

/// Half of the round trip between any two places.
const ONE_WAY_MILLISECONDS: &str = "20";

/// How long the idle cluster must keep its leader. `CUPO_QUIET_SECONDS` overrides it.
const QUIET_SECONDS: u64 = 600;

/// How soon after the cut the other sites must acknowledge a new booking.
const RESUME_TIMEOUT: Duration = Duration::from_secs(3);

/// How long the load runs before the cut, and again during it.
const LOAD_TIME: Duration = Duration::from_secs(10);

/// How long the new leader must stay after the site returns: a little less than a handover waits.
const UNDISTURBED_TIME: Duration = Duration::from_secs(25);

const DESKS: u64 = 16;

/// The bookings that are timed through each site.
const TIMED_BOOKINGS: usize = 21;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn bookings_survive_the_loss_of_the_leaders_site() {
    let name = "faults::network::sites::bookings_survive_the_loss_of_the_leaders_site";
    run_in_namespaces(name, run_scenario()).await;
}

async fn run_scenario() {
    let mut network = Network::start();
    let mut cluster = start_cluster().await;
    wait_for_leader_in_first_site(&cluster).await;
    check_quiet_period(&cluster).await;

    let country = SyntheticCountry::create(&cluster.client(), 24, 4).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(60)).with_registration();
    for (site, node) in SITES.into_iter().zip([0, 2, 4]) {
        eprintln!("median booking through {site}: {:?}", median_booking_time(&desk, node).await);
    }

    let seed = seed();
    let load = Load::start(&desk, DESKS, seed);
    eprintln!("{DESKS} desks: {:.0} patients a second", patients_per_second(&desk).await);

    let person = desk.new_person().await;
    network.cut_off(Some(1));
    let outage = time_booking(&desk, 2, &person).await;
    eprintln!("bookings resumed {outage:?} after the cut");
    let survivor = Desk { client: Arc::new(desk.client.pinned_to(4)), ..desk.clone() };
    let survivors_load = Load::start(&survivor, DESKS, seed + 1);
    eprintln!("without cdmx: {:.0} patients a second", patients_per_second(&desk).await);
    let health = cluster.cli(&["cluster", "health"]).await.out;
    assert!(health.contains("CupoSiteHoldsQuorum"), "{health}");
    survivors_load.stop().await;

    let term = current_term(&cluster).await;
    network.cut_off(None);
    let reconnected = Instant::now();
    tokio::time::sleep(UNDISTURBED_TIME).await;
    assert_eq!(current_term(&cluster).await, term, "the site's return caused an election");
    wait_for_leader_in_first_site(&cluster).await;
    eprintln!("cdmx led again after {:?}", reconnected.elapsed());
    desk.wait_for_grants_above(desk.history.granted_count()).await;

    check_final_state(&mut cluster, &desk, load, &format!("CUPO_SEED={seed}")).await;
    assert!(outage < RESUME_TIMEOUT, "bookings resumed after {outage:?}");
}

/// Starts the nodes with the `cluster.toml` that `cupo setup` writes for their sites.
async fn start_cluster() -> Cluster {
    let host = |nth: usize| Ipv4Addr::new(127, 78, MACHINES[nth].0, MACHINES[nth].1);
    let mut cluster = Cluster::configure_on_hosts(host).await;
    cluster.add_node(4);
    cluster.add_node(5);

    let folder = cluster.directory().join("setup");
    let mut arguments = vec!["setup".to_owned(), "three".to_owned()];
    arguments.push(format!("--to={}", folder.display()));
    for (node, (site, _)) in cluster.nodes.iter_mut().zip(MACHINES) {
        node.wrapper = ["ip", "netns", "exec", &format!("site{site}")].map(str::to_owned).into();
        arguments.push(format!("--site={}={}", SITES[usize::from(site) - 1], node.address));
    }
    cluster.cli(&Vec::from_iter(arguments.iter().map(String::as_str))).await.expect_success();

    let written = folder.join("operator/cluster.toml");
    std::fs::copy(written, cluster.config_file()).expect("`cupo setup` wrote the file");
    cluster.bootstrap().await;
    cluster
}

/// Asks the node in the third site, which is never cut off.
async fn wait_for_leader_in_first_site(cluster: &Cluster) {
    let client = cluster.client();
    wait_until("the first site leads", async || {
        client.status(4).await.is_ok_and(|status| matches!(status.leader_id, Some(1 | 2)))
    })
    .await;
}

async fn current_term(cluster: &Cluster) -> u64 {
    cluster.client().status(4).await.expect("the node responds").term
}

async fn check_quiet_period(cluster: &Cluster) {
    let seconds = env_number("CUPO_QUIET_SECONDS").unwrap_or(QUIET_SECONDS);
    let term = current_term(cluster).await;
    tokio::time::sleep(Duration::from_secs(seconds)).await;
    assert_eq!(current_term(cluster).await, term, "an election in {seconds} quiet seconds");
    eprintln!("no election in {seconds} quiet seconds");
}

async fn patients_per_second(desk: &Desk) -> f64 {
    let before = desk.history.granted_count();
    tokio::time::sleep(LOAD_TIME).await;
    (desk.history.granted_count() - before) as f64 / LOAD_TIME.as_secs_f64()
}

async fn median_booking_time(desk: &Desk, node: usize) -> Duration {
    let mut times = Vec::new();
    for _ in 0..TIMED_BOOKINGS {
        times.push(time_booking(desk, node, &desk.new_person().await).await);
    }
    times.sort_unstable();
    times[TIMED_BOOKINGS / 2]
}

/// Books a slot through one node, and returns how long that took, with any retries.
async fn time_booking(desk: &Desk, node: usize, person: &Bytes) -> Duration {
    let pinned = Desk { client: Arc::new(desk.client.pinned_to(node)), ..desk.clone() };
    // The other desks rarely take the last slots, and each call moves on to other ones.
    let slots: Vec<&String> = desk.country.slots().collect();
    let candidates = slots.into_iter().rev().skip(desk.history.granted_count()).take(4);
    let items = booking_items(candidates);

    let started = Instant::now();
    let granted = pinned.book(items, person).await.expect("a slot is free").grants.remove(0);
    let elapsed = started.elapsed();
    desk.history.record(person, Outcome::Booked { id: granted.id, place: granted.place });
    elapsed
}

/// The process of `wan.py`, which ends when this is dropped.
struct Network {
    process: Child,
    replies: BufReader<ChildStdout>,
}

impl Network {
    fn start() -> Self {
        let machines = |site| MACHINES.iter().filter(|it| it.0 == site).count().to_string();
        let mut command = Command::new("python3");
        command.arg(root().join("tests/faults/network/wan.py"));
        command.arg(ONE_WAY_MILLISECONDS).args([1, 2, 3].map(machines));
        command.stdin(Stdio::piped()).stdout(Stdio::piped());

        let mut process = command.spawn().expect("python3 is installed");
        let replies = BufReader::new(process.stdout.take().expect("stdout is piped"));
        let mut network = Self { process, replies };
        network.wait_for_reply();
        network
    }

    /// Cuts one site off from the others, or none.
    fn cut_off(&mut self, site: Option<u8>) {
        let line = site.map_or("\n".to_owned(), |site| format!("{site}\n"));
        let stdin = self.process.stdin.as_mut().expect("stdin is piped");
        stdin.write_all(line.as_bytes()).expect("wan.py is running");
        self.wait_for_reply();
    }

    fn wait_for_reply(&mut self) {
        let read = self.replies.read_line(&mut String::new());
        assert_eq!(read.ok(), Some(1), "wan.py needs /dev/net/tun");
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        // Waiting closes the script's stdin.
        drop(self.process.wait());
    }
}
