//! A hospital of 40 wards whose events arrive late, twice, out of order and in Latin-1.

use super::hospital::{BEDS, FACILITY, Hospital, bed_status, message, patient, rfc3339};
use crate::support::Cluster;
use crate::support::scenario::seed;
use crate::support::wait::wait_until;
use api::v1::Capacity;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use std::fmt::Write;
use std::time::{Duration, SystemTime};

const WARDS: usize = 40;

/// The hospital's time between two events.
const STEP: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, PartialEq)]
enum Bed {
    Free,
    Dirty,
    Closed,
    Occupied(u64),
}

/// The true board, which writes a message for each change.
struct Truth {
    beds: [[Bed; BEDS]; WARDS],
    /// The beds that cupo has booked in each ward for patients who are still on their way.
    reserved: [u32; WARDS],
    time: SystemTime,
    rng: StdRng,
}

impl Truth {
    fn set(&mut self, at: (usize, usize), bed: Bed, event: &str, segments: &str) -> String {
        self.beds[at.0][at.1] = bed;
        self.time += STEP;
        message(&format!("ADT^{event}"), self.time, segments)
    }

    fn step(&mut self) -> String {
        let mut pick = || (self.rng.random_range(0..WARDS), self.rng.random_range(0..BEDS));
        let at = pick();
        let to = pick();
        let choice = self.rng.random_range(0..10);
        let new = self.rng.random();
        let visit = |visit: u64, at| patient(&visit.to_string(), at, "");
        match (self.beds[at.0][at.1], choice) {
            (Bed::Free, 0) => self.set(at, Bed::Closed, "A20", &bed_status(at, "C")),
            (Bed::Free, _) => self.set(at, Bed::Occupied(new), "A01", &visit(new, at)),
            (Bed::Dirty | Bed::Closed, _) => self.set(at, Bed::Free, "A20", &bed_status(at, "U")),
            (Bed::Occupied(id), 0..5) if self.beds[to.0][to.1] == Bed::Free => {
                self.beds[at.0][at.1] = Bed::Dirty;
                self.set(to, Bed::Occupied(id), "A02", &visit(id, to))
            }
            (bed @ Bed::Occupied(id), 5) => self.set(at, bed, "A21", &visit(id, at)),
            (Bed::Occupied(id), 6) => self.set(at, Bed::Free, "A11", &visit(id, at)),
            (Bed::Occupied(id), _) => self.set(at, Bed::Dirty, "A03", &visit(id, at)),
        }
    }

    /// Runs for this long, and returns the messages as they arrive: each up to 100 messages late,
    /// and a fifth of them twice.
    fn run(&mut self, minutes: u64) -> Vec<String> {
        let mut arrivals = Vec::new();
        for position in 0..minutes * 60 / STEP.as_secs() {
            let message = self.step();
            let copies = 1 + u8::from(self.rng.random_bool(0.2));
            for _ in 0..copies {
                arrivals.push((position + self.rng.random_range(0..100), message.clone()));
            }
        }
        arrivals.sort();
        arrivals.into_iter().map(|(_, message)| message).collect()
    }

    fn bookable(&self) -> Vec<u32> {
        let free = |beds: &[Bed; BEDS]| beds.iter().filter(|bed| **bed == Bed::Free).count() as u32;
        self.beds.iter().zip(self.reserved).map(|(beds, n)| free(beds).saturating_sub(n)).collect()
    }

    /// Returns a count of every bed, as a table.
    fn count(&self) -> String {
        let mut table = "Servicio;Cama;Estado;Fecha y hora\n".to_owned();
        for (index, bed) in self.beds.as_flattened().iter().enumerate() {
            let state = match bed {
                Bed::Free => "Libre",
                Bed::Dirty => "Sucia",
                Bed::Closed => "Cerrada",
                Bed::Occupied(_) => "Ocupada",
            };
            let ward = index / BEDS;
            let bed = index % BEDS;
            let time = rfc3339(self.time + STEP / 2);
            writeln!(table, "Área {ward};{bed};{state};{time}").expect("a string is writable");
        }
        table
    }
}

async fn deliver(hospital: &Hospital, messages: &[String]) {
    let mut connection = hospital.connect().await;
    for message in messages {
        connection.send_accepted(message).await;
    }
}

async fn expect_agreement(hospital: &Hospital, truth: &Truth, when: &str) {
    wait_until(&format!("cupo offers the true board's beds {when}"), async || {
        let wards = hospital.wards().await;
        wards[..WARDS].iter().map(|ward| ward.available).eq(truth.bookable())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn cupo_offers_only_the_beds_of_the_true_board() {
    let mut cluster = Cluster::configure_alone().await;
    cluster.bootstrap_without_policy().await;
    let mut hospital = Hospital::start_on(cluster, WARDS + 1).await;
    let seed = seed();
    println!("CUPO_SEED={seed}");
    // The hospital's clock starts in the past, so that its hour without a link takes seconds.
    let time = SystemTime::now() - Duration::from_secs(90 * 60);
    let beds = [[Bed::Free; BEDS]; WARDS];
    let rng = StdRng::seed_from_u64(seed);
    let mut truth = Truth { beds, reserved: [0; WARDS], time, rng };
    assert_eq!(hospital.drop_table("first.csv", &truth.count()).await, ("accepted", String::new()));
    deliver(&hospital, &truth.run(15)).await;
    expect_agreement(&hospital, &truth, "at first").await;
    for (ward, _) in truth.bookable().into_iter().enumerate().filter(|(_, beds)| *beds > 0).take(9)
    {
        hospital.book(&format!("{FACILITY}/services/w{ward}"), &[]).await;
        truth.reserved[ward] += 1;
    }

    hospital.link.send_replace(false);
    wait_until("the agent notices", async || hospital.log().contains("no connection")).await;
    let outage_start = prost_types::Timestamp::from(truth.time);
    for part in truth.run(60).chunks(800) {
        deliver(&hospital, part).await;
        hospital.restart_agent().await;
    }
    hospital.link.send_replace(true);
    // The first report of each ward must already be the true one.
    let bookable = truth.bookable();
    wait_until("every ward has reported again", async || {
        let wards = hospital.wards().await.into_iter().zip(&bookable);
        let reported = wards.filter(|(ward, _)| {
            ward.counted_time.is_some_and(|time| time.seconds > outage_start.seconds)
        });
        let is_true =
            |(ward, beds): &(Capacity, &u32)| assert_eq!(ward.available, **beds, "{ward:?}");
        reported.inspect(is_true).count() == WARDS
    })
    .await;

    // Half of the next messages are lost for good, and the next count repairs the board.
    deliver(&hospital, &truth.run(10).into_iter().step_by(2).collect::<Vec<_>>()).await;
    assert_eq!(hospital.drop_table("second.csv", &truth.count()).await.0, "accepted");
    expect_agreement(&hospital, &truth, "after the count").await;
}
