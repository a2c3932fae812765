//! Tests that reminders are delivered at least once to a file, and to a webhook or mail server that
//! fails at first. After any sequence of changes, the last message and the calendar entry match the
//! booking.

use crate::support::country::random_person;
use crate::support::desk::booking_items;
use crate::support::mail::MailServer;
use crate::support::{Cluster, Desk, SyntheticCountry, wait_until};
use prost_types::Timestamp;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, SystemTime};

const DAY_SECONDS: u64 = 86_400;

/// Starts a webhook receiver that responds with these statuses in order. Returns its address and a
/// channel of the bookings it receives.
fn webhook_receiver(statuses: &'static [u16]) -> (String, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = format!("http://{}/", listener.local_addr().expect("the listener is bound"));
    let (sender, received) = channel();
    std::thread::spawn(move || {
        for status in statuses {
            let mut stream = BufReader::new(listener.accept().expect("a client connects").0);
            let lines = stream.by_ref().lines().map_while(Result::ok);
            let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            let header = |name| head.iter().find_map(|line| line.strip_prefix(name)).expect(name);
            let length = header("content-length: ").parse().expect("a number");
            let body: Value = serde_json::from_reader(stream.by_ref().take(length)).expect("JSON");
            assert_eq!(body["id"], header("webhook-id: "));
            sender.send(booking_id(&body)).expect("the test holds the receiver");
            let response = format!("HTTP/1.1 {status} -\r\nconnection: close\r\n\r\n");
            stream.get_mut().write_all(response.as_bytes()).expect("the client is still connected");
        }
    });
    (address, received)
}

fn booking_id(reminder: &Value) -> String {
    reminder["booking"].as_str().expect("the reminder names its booking").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn every_appointment_is_notified_at_least_once() {
    let mut cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20));
    let mut names = Vec::new();
    // Use slots of later days, which do not start during the test.
    let slot =
        |end| desk.country.slots().find(|name| name.ends_with(end)).expect("the slot exists");
    for place in [slot("-100"), slot("-101"), slot("-102"), desk.country.ward()] {
        let mut granted =
            desk.book(booking_items([place]), &random_person()).await.expect("the place is free");
        names.push(granted.grants.remove(0).name);
    }
    cluster.cli(&["booking", "cancel", &names[2]]).await.expect_success();
    cluster.wait_until_converged().await;
    let path = |name: &str| cluster.directory().join(name).display().to_string();
    let remind = async |outbox: &str, to: &[&str]| {
        let words = "remind --author operator:1 --before 720 --quiet none -o json --outbox";
        let words: Vec<_> = words.split(' ').collect();
        let outbox = path(outbox);
        cluster.cli(&[&words[..], &[outbox.as_str()], to].concat()).await
    };

    let same = remind("one", &["--to", &path("one")]).await;
    assert_eq!(same.code, Some(2), "the outbox and the output file must differ");
    for sent in [3, 0] {
        assert_eq!(remind("one", &["--to", &path("lines")]).await.json()["sent"], sent);
    }
    let lines = fs::read_to_string(path("lines")).expect("the output file was written");
    let read = |line| booking_id(&serde_json::from_str(line).expect("a line is JSON"));
    assert_eq!(lines.lines().map(read).collect::<Vec<_>>(), names[..3]);
    assert_eq!(lines.matches(r#""kind":"cancelled""#).count(), 1, "{lines}");

    let (address, received) = webhook_receiver(&[503, 204, 204, 204]);
    let secret = path("secret");
    fs::write(&secret, "AAECAwQFBgcICQoLDA0ODxAREhMUFRYX\n").expect("the file is writable");
    fs::set_permissions(&secret, fs::Permissions::from_mode(0o600))
        .expect("permissions can be set");
    for (code, expected) in [(1, &names[..3]), (0, &names[..1]), (0, &names[..0])] {
        let output = remind("other", &["--webhook", &address, "--secret", &secret]).await;
        assert_eq!(output.code, Some(code), "{}", output.err);
        assert_eq!(received.try_iter().collect::<Vec<_>>(), expected);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn offers_and_closed_slots_are_mailed_immediately() {
    let cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 0).await;
    let clues = country.facilities[0].trim_start_matches("facilities/");
    let run = async |line: String| {
        let line = format!("{line} --author operator:1 --lang es -o json");
        cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
    };
    let mail_server = MailServer::in_process(1);
    let server = &mail_server.url;
    let folder = cluster.directory().display();
    let remind = format!(
        "remind --before 1 --quiet none --outbox {folder}/outbox --smtp {server} \
         --mail-from citas@clinic.example --mail-to {{person}}@people.example"
    );
    let mut read_count = 0;
    let mut expect_mail = async |person, words: &str| {
        wait_until(&format!("a mail says: {words}"), async || {
            run(remind.clone()).await;
            mail_server.messages().len() > read_count
        })
        .await;

        let mail = mail_server.messages().remove(read_count);
        read_count += 1;
        assert!(mail.contains(&format!("To: {person}@people.example")), "{mail}");
        assert!(mail.contains(words) && !mail.contains("general"), "{mail}");
    };
    let [ana, luis] = [1, 2].map(uuid::Uuid::from_u128);
    let slot = country.slots().find(|name| name.ends_with("-100")).expect("the slot exists");
    run(format!("booking create {slot} --person {ana}")).await.expect_success();
    let booked = run(format!("booking list --person {ana}")).await.json();
    let folio = booked[0]["name"].as_str().expect("the booking has a name");
    let slip = cluster.directory().join("slip.pdf");
    run(format!("booking slip {folio} --to {}", slip.display())).await.expect_success();
    let slip = String::from_utf8_lossy(&fs::read(slip).expect("the slip was written")).into_owned();
    assert!(slip.contains(clues) && slip.contains("Comprobante de cita"), "{slip}");
    let day = &booked[0]["slot_start_time"].as_str().expect("the booking has a start time")[..10];
    run(format!("schedule close {clues} general-practice --day {day}")).await.expect_success();
    expect_mail(ana, "debe reprogramarse").await;
    let both = format!("remind --before 720 --quiet none --outbox {folder}/both --to {folder}/to");
    assert_eq!(run(both).await.json()["sent"], 1, "the closure notice replaces the reminder");
    let again = run(format!("booking slip {folio} --to {folder}/again.pdf")).await;
    assert_eq!(again.code, Some(2), "no slip is printed for a closed slot");
    let service = format!("facilities/{clues}/services/general-practice");
    run(format!("booking wait {service} --person {luis}")).await.expect_success();
    expect_mail(luis, "Confírmalo antes de las").await;
    let moved = run(format!("booking stranded {clues} --move")).await.json();
    assert_eq!(moved[0]["transferred_from"], folio);
    assert!(moved[0]["place"].as_str().is_some_and(|place| place.contains(clues)), "{moved}");
    expect_mail(ana, "Tu cita cambió").await;
    assert_eq!(run(remind.clone()).await.json()["sent"], 0);
}

/// A cluster with one patient, whose messages and calendar feed the test inspects.
struct Fixture {
    cluster: Cluster,
    clues: String,
    person: String,
    /// The URL path of the calendar feed.
    calendar_path: String,
}

impl Fixture {
    async fn new() -> Self {
        let cluster = Cluster::start().await;
        let country = SyntheticCountry::create(&cluster.client(), 1, 0).await;
        let clues = country.facilities[0].trim_start_matches("facilities/").to_owned();
        let mut fixture = Self {
            cluster,
            clues: clues.clone(),
            person: String::new(),
            calendar_path: String::new(),
        };
        fixture
            .run(&format!("facility add {clues} tele --specialty dermatology --teleconsultation"))
            .await;
        let hours = "--days mon-sun --on-holidays --from 8:00 --to 12:00 --minutes 30";
        let link = "--video-link https://video.example/{room}";
        fixture.run(&format!("schedule publish {clues} tele {hours} {link}")).await;
        let person =
            fixture.run(&format!("person register --temporary foreigner:{clues}:SAMPLE")).await;
        fixture.person = text(&person["number"]);
        let until = Timestamp::from(SystemTime::now() + Duration::from_secs(60 * DAY_SECONDS));
        let purposes =
            "--purpose availability,booking,teleconsultation --channel counter --witness 7";
        fixture
            .run(&format!("consent grant --number {} {purposes} --until {until}", fixture.person))
            .await;
        fixture.calendar_path = text(
            &fixture.run(&format!("calendar share --person {}", fixture.person)).await["path"],
        );
        fixture
    }

    async fn run(&self, line: &str) -> Value {
        let line = format!("{line} --author operator:1 --lang en -o json");
        let output = self.cluster.cli(&line.split(' ').collect::<Vec<_>>()).await.expect_success();
        serde_json::from_str(&output).unwrap_or_default()
    }

    /// Returns the free slots on the date `days` days from now, in UTC.
    async fn slots(&self, days: u64) -> Vec<Value> {
        let day = Timestamp::from(SystemTime::now() + Duration::from_secs(days * DAY_SECONDS));
        let clues = &self.clues;
        let day = &day.to_string()[..10];
        let slots =
            self.run(&format!("place slots facilities/{clues}/services/tele --day {day}")).await;
        slots.as_array().expect("a list").clone()
    }

    async fn book(&self, slot: &Value) -> String {
        let line = format!("booking create {} --person {}", text(&slot["place"]), self.person);
        text(&self.run(&line).await["name"])
    }

    /// Runs `cupo remind` once and returns the last message sent so far, ignoring any whose ID was
    /// already seen.
    async fn last_message(&mut self) -> Value {
        self.cluster.wait_until_converged().await;
        let folder = self.cluster.directory().display();
        let files = format!("--outbox {folder}/outbox --to {folder}/sent");
        self.run(&format!("remind --facility {} --before 720 --quiet none {files}", self.clues))
            .await;
        let lines =
            fs::read_to_string(format!("{folder}/sent")).expect("the output file was written");
        let all = lines.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
        let mut seen = BTreeSet::new();
        all.filter(|message| seen.insert(text(&message["id"]))).fold(Value::Null, |_, last| last)
    }

    /// Returns the properties of each event in the calendar that a node serves.
    fn calendar_events(&self, node: usize) -> Vec<BTreeMap<String, String>> {
        let address = &self.cluster.nodes[node].address;
        let mut stream = TcpStream::connect(address).expect("the node listens");
        let head = format!("host: {address}\r\nconnection: close");
        write!(stream, "GET {}&lang=en HTTP/1.1\r\n{head}\r\n\r\n", self.calendar_path)
            .expect("the request is sent");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("the response is read");
        assert!(response.contains("END:VCALENDAR"), "{response}");
        let event = |text: &str| {
            let pairs = text.lines().filter_map(|line| line.split_once(':'));
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
        };
        response.split("BEGIN:VEVENT").skip(1).map(event).collect()
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string")).to_owned()
}

/// The expected state of the appointment.
#[derive(Clone, Debug, PartialEq)]
struct Appointment {
    name: String,
    slot: Value,
    modality: &'static str,
    closed: bool,
    cancelled: bool,
}

impl Appointment {
    /// Changes the appointment according to `action`: 0 closes its day, 1 transfers it to the slot
    /// `other`, 2 switches its modality, and 3 cancels it. A cancelled appointment is always
    /// rebooked at `other`. If the appointment's day is closed, the day is always reopened, after
    /// the transfer if `action` is 1.
    async fn change(&mut self, fixture: &Fixture, action: u64, other: Value) {
        let name = self.name.clone();
        let clues = &fixture.clues;
        let day = text(&self.slot["start_time_local"])[..10].to_owned();
        if self.cancelled {
            self.name = fixture.book(&other).await;
            self.slot = other;
            self.modality = "video";
            self.cancelled = false;
        } else if action == 0 || self.closed {
            let verb = if self.closed { "open" } else { "close" };
            if self.closed && action == 1 {
                return self.move_off_closed_day(fixture, &day, other).await;
            }
            fixture.run(&format!("schedule {verb} {clues} tele --day {day}")).await;
            self.closed = !self.closed;
        } else if action == 1 {
            self.transfer(fixture, other).await;
        } else if action == 2 {
            self.modality = if self.modality == "video" { "telephone" } else { "video" };
            fixture.run(&format!("booking modality {name} {}", self.modality)).await;
        } else {
            fixture.run(&format!("booking cancel {name}")).await;
            self.cancelled = true;
        }
    }

    async fn move_off_closed_day(&mut self, fixture: &Fixture, day: &str, other: Value) {
        self.transfer(fixture, other).await;
        fixture.run(&format!("schedule open {} tele --day {day}", fixture.clues)).await;
        self.closed = false;
    }

    async fn transfer(&mut self, fixture: &Fixture, to: Value) {
        let moved =
            fixture.run(&format!("booking transfer {} {}", self.name, text(&to["place"]))).await;
        self.name = text(&moved["name"]);
        self.slot = to;
    }

    fn assert_matches_message(&self, message: &Value) {
        let context = format!("{self:?}\n{message}");
        assert_eq!(message["booking"], *self.name, "{context}");
        assert_eq!(message["kind"] == "cancelled", self.cancelled, "{context}");
        assert_eq!(message["kind"] == "closed", self.closed, "{context}");
        assert_eq!(message["start_time"], self.slot["start_time_local"], "{context}");
        assert!(self.cancelled || message["modality"] == self.modality, "{context}");
    }

    fn assert_matches_event(&self, event: &BTreeMap<String, String>) {
        let start: Timestamp = text(&self.slot["start_time"]).parse().expect("a time");
        let start = start.to_string().replace(['-', ':'], "");
        let words = if self.closed { "must be rescheduled" } else { self.modality };
        assert!(
            event["DTSTART"] == start && event["SUMMARY"].contains(words),
            "{self:?} {event:?}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn last_message_and_calendar_match_after_random_changes() {
    let mut fixture = Fixture::new().await;
    let mut rng = StdRng::seed_from_u64(4);
    let days = [fixture.slots(3).await, fixture.slots(4).await];
    let slot = days[0][0].clone();
    let name = fixture.book(&slot).await;
    let mut appointment =
        Appointment { name, slot, modality: "video", closed: false, cancelled: false };
    appointment.assert_matches_message(&fixture.last_message().await);
    let mut previous = fixture.calendar_events(0).pop();
    // Apply a fixed sequence that covers every kind of change, followed by a random sequence.
    let actions: Vec<_> = [0, 0, 0, 1, 1, 2, 1, 2, 3, 0]
        .into_iter()
        .chain((0..15).map(|_| rng.random_range(0..4)))
        .collect();
    for (step, action) in actions.into_iter().enumerate() {
        let other = &days[usize::from(days[0].contains(&appointment.slot))];
        appointment.change(&fixture, action, other[rng.random_range(0..other.len())].clone()).await;
        if step < 10 || rng.random() {
            appointment.assert_matches_message(&fixture.last_message().await);
        }
        let mut events = fixture.calendar_events(step % fixture.cluster.nodes.len());
        assert_eq!(events.len(), usize::from(!appointment.cancelled), "{appointment:?} {events:?}");
        events.iter().for_each(|event| appointment.assert_matches_event(event));
        if let (Some(before), Some(after)) = (&previous, events.first()) {
            let sequence = |event: &BTreeMap<_, String>| event["SEQUENCE"].parse::<u32>().ok();
            assert_eq!(before["UID"], after["UID"], "step {step}");
            assert!(sequence(before) < sequence(after), "step {step}: {before:?} {after:?}");
        }
        previous = events.pop();
    }
    appointment.assert_matches_message(&fixture.last_message().await);
}
