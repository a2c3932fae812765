//! Tests a referral through the CLI: clinical findings raise the urgency above the triage level
//! that the clerk entered, a place is assigned, and the physician's note is sent encrypted and
//! printed on the referral form.

use crate::support::program::CommandOutput;
use crate::support::{Cluster, SyntheticCountry};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tempfile::TempDir;

const DESK_ARGS: [&str; 2] = ["--author", "desk:7"];
const FACILITY_ARGS: [&str; 2] = ["--author", "facility:9"];

/// A phrase of the sample note that must not appear on any server.
const NOTE_PHRASE: &str = "adquirida en la comunidad";

/// How long an emergency referral may take to get a place.
const PLACEMENT_TIMEOUT: Duration = Duration::from_secs(90);

struct Scenario {
    cluster: Cluster,
    country: SyntheticCountry,
    /// Directory for the desk clerk's files, separate from the servers' data.
    desk_dir: TempDir,
    /// The person number of the patient, who is affiliated with the facilities' institution.
    person: String,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn referral_is_triaged_placed_and_printed_with_its_note() {
    let cluster = Cluster::start().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
    let desk_dir = tempfile::tempdir().expect("a temporary directory");
    let mut scenario = Scenario { cluster, country, desk_dir, person: String::new() };
    scenario.person = scenario.register_patient().await;
    let id = scenario.request_and_triage().await;
    let booking = scenario.wait_for_booking(&id).await;
    let opened = scenario.exchange_note(&booking).await;
    scenario.print_form(&id, &opened).await;
    scenario.assert_note_not_leaked();
}

impl Scenario {
    /// Registers an unidentified patient and affiliates them with the facilities' institution.
    async fn register_patient(&self) -> String {
        let register = ["person", "register", "--temporary", "unidentified:OCIMB900001:U-1"];
        let actual = self.json(&[&register[..], &["-o", "json"], &DESK_ARGS].concat()).await;
        let person =
            actual["number"].as_str().expect("the response has a person number").to_owned();
        let feed = format!("number,coverage,from\n{person},active,2026-01-01\n");
        let feed = self.write("feed.csv", feed.as_bytes());
        let send = ["affiliation", "feed", &feed, "--institution", "IMB", "--author", "operator:1"];
        self.run_ok(&send).await;
        person
    }

    /// Requests a referral at level green with findings that suggest orange, and checks that a
    /// lower manual level does not reduce the urgency.
    async fn request_and_triage(&self) -> String {
        let sample = self.run_ok(&["referral", "findings-sample"]).await;
        let findings = self.write("findings.toml", sample.as_bytes());
        let suggest = ["referral", "suggest", "--findings", &findings];
        let actual = self.run_ok(&suggest).await;
        assert!(actual.contains("NEWS2 of 5 or more") && actual.contains("orange"), "{actual}");
        let actual = self.run_ok(&[&suggest[..], &["--lang", "es"]].concat()).await;
        assert!(actual.contains("NEWS2 de 5 o más") && actual.contains("naranja"), "{actual}");
        let wrong = self.write("wrong.toml", b"signs = [\"bad-luck\"]");
        let suggest = ["referral", "suggest", "--findings"];
        self.assert_rejected(&[&suggest[..], &[&wrong]].concat(), 2, "FILE_WRONG").await;
        let wrong = self.write("wrong.toml", b"oxygen_saturation = 101");
        let output = self.run(&[&suggest[..], &[&wrong]].concat()).await;
        assert!(output.code != Some(0), "{output:?}");
        assert!(output.err.contains("findings.oxygen_saturation"), "{output:?}");

        let clinic = &self.country.facilities[0]["facilities/".len()..];
        let ward = ["--kind", "bed", "--area", "general", "--near", "17.0,-96.7"];
        let request = ["referral", "request", "--origin", clinic, "--person", &self.person];
        let level = ["--triage", "green", "--findings", &findings, "-o", "json"];
        let created = self.json(&[&request[..], &ward, &level, &DESK_ARGS].concat()).await;
        assert_eq!(created["suggestion"], "orange", "{created}");
        assert_eq!(created["reasons"].as_array().map(Vec::len), Some(3), "{created}");
        let id = created["name"].as_str().expect("the referral has a name")["referrals/".len()..]
            .to_owned();
        let lower = ["referral", "triage", &id, "--triage", "blue"];
        self.run_ok(&[&lower[..], &DESK_ARGS].concat()).await;
        let referral = self.show(&id).await;
        let levels = [&referral["triage"], &referral["suggestion"], &referral["urgency"]];
        assert_eq!(levels, ["blue", "orange", "orange"], "{referral}");
        assert_eq!(referral["reasons"][0]["source"], "NOM-027-SSA3-2013", "{referral}");
        let shown = self.run_ok(&["referral", "show", &id]).await;
        assert!(shown.contains("chest pain of possible cardiac origin"), "{shown}");
        id
    }

    /// Waits until the referral has a booking, and returns the booking's ID. The referral's triage
    /// level, orange, is an emergency, so the nearest suitable ward is booked and notified without
    /// being asked.
    async fn wait_for_booking(&self, id: &str) -> String {
        let started = Instant::now();
        loop {
            let referral = self.show(id).await;
            if let Some(booking) = referral["commitment"].as_str() {
                return booking["bookings/".len()..].to_owned();
            }
            assert!(started.elapsed() < PLACEMENT_TIMEOUT, "{referral}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Encrypts the note for the receiving facility and checks that it decrypts unchanged. Returns
    /// the path of the decrypted note.
    async fn exchange_note(&self, booking: &str) -> String {
        let sample = self.run_ok(&["envelope", "note-sample"]).await;
        let note = self.write("note.toml", sample.as_bytes());
        let key = self.path("key.toml");
        let sealed = self.path("sealed");
        let released = self.path("out");
        let clues = &self.country.ward()["facilities/".len()..][..11];
        self.run_ok(&["envelope", "key", "new", "--facility", clues, "--to", &key]).await;
        self.run_ok(&[&["envelope", "key", "publish", &key], &FACILITY_ARGS[..]].concat()).await;
        let subject = ["--booking", booking, "--person", &self.person];
        let to = ["--note", "--to", &sealed];
        let incomplete = sample.replace("reason = \"", "reason = \"\" # ");
        let incomplete = self.write("incomplete.toml", incomplete.as_bytes());
        let seal = [&["envelope", "seal", &incomplete], &to[..], &subject].concat();
        let output = self.assert_rejected(&seal, 2, "FILE_WRONG").await;
        assert!(output.err.contains("reason is missing"), "{output:?}");
        self.run_ok(&[&["envelope", "seal", &note], &to[..], &subject].concat()).await;
        self.run_ok(&[&["envelope", "attach", booking, &sealed], &DESK_ARGS[..]].concat()).await;
        let release = ["envelope", "release", booking, "--to", &released];
        self.run_ok(&[&release[..], &FACILITY_ARGS].concat()).await;
        let open = ["envelope", "open", &released, "--key", &key];
        let opened = self.run_ok(&[&open[..], &subject].concat()).await;
        assert_eq!(opened, sample);
        self.write("opened.toml", opened.as_bytes())
    }

    /// Checks that the printed form shows both facilities and, if given, the note.
    async fn print_form(&self, id: &str, opened: &str) {
        let file = self.path("sheet.pdf");
        let sheet = ["referral", "sheet", id, "--to", &file];
        self.run_ok(&sheet).await;
        let blank = decode_latin1(&fs::read(&file).expect("the PDF was written"));
        self.run_ok(&[&sheet[..], &["--note", opened]].concat()).await;
        let full = decode_latin1(&fs::read(&file).expect("the PDF was written"));
        for facility in &self.country.facilities {
            let clues = &facility["facilities/".len()..];
            assert!(blank.starts_with("%PDF") && blank.contains(clues), "{clues}");
            assert!(full.contains(clues), "{clues}");
        }
        let note_line = format!("Neumonía grave {NOTE_PHRASE}.");
        assert!(pdf_contains_line(&full, &note_line), "the note is printed");
        assert!(
            !pdf_contains_line(&blank, &note_line)
                && pdf_contains_line(&blank, "Resumen clínico (6.3.3)")
        );
        self.assert_rejected(&["referral", "sheet", "99", "--to", &file], 3, "UNKNOWN_REFERRAL")
            .await;
    }

    /// Asserts that the note's text appears in none of the servers' files.
    fn assert_note_not_leaked(&self) {
        let mut files = Vec::new();
        collect_files(self.cluster.directory(), &mut files);
        assert!(files.len() > 10, "{files:?}");
        for file in files {
            let text = decode_latin1(&fs::read(&file).unwrap_or_default());
            assert!(!text.contains(NOTE_PHRASE), "{}", file.display());
        }
    }

    async fn show(&self, id: &str) -> Value {
        self.json(&["referral", "show", id, "-o", "json"]).await
    }

    async fn run(&self, args: &[&str]) -> CommandOutput {
        self.cluster.cli(args).await
    }

    async fn run_ok(&self, args: &[&str]) -> String {
        let output = self.run(args).await;
        assert_eq!(output.code, Some(0), "{args:?}: {}{}", output.out, output.err);
        output.out
    }

    async fn json(&self, args: &[&str]) -> Value {
        let out = self.run_ok(args).await;
        serde_json::from_str(&out).unwrap_or_else(|error| panic!("{args:?} {error}: {out}"))
    }

    async fn assert_rejected(&self, args: &[&str], code: i32, reason: &str) -> CommandOutput {
        let output = self.run(args).await;
        let actual = (output.code, output.stderr_field("reason"));
        assert_eq!(actual, (Some(code), Some(reason)), "{args:?} {output:?}");
        output
    }

    fn path(&self, name: &str) -> String {
        self.desk_dir.path().join(name).to_str().expect("the path is UTF-8").to_owned()
    }

    fn write(&self, name: &str, bytes: &[u8]) -> String {
        let file = self.path(name);
        fs::write(&file, bytes).expect("the file is writable");
        file
    }
}

/// Decodes bytes as ISO 8859-1.
fn decode_latin1(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| char::from(*byte)).collect()
}

/// Returns whether a PDF contains a line of text, either literally or hex-encoded (as lines with
/// accents are).
fn pdf_contains_line(pdf: &str, line: &str) -> bool {
    let code = |letter: char| format!("{:02X}", u32::from(letter));
    pdf.contains(&format!("({line})")) || pdf.contains(&line.chars().map(code).collect::<String>())
}

fn collect_files(directory: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.is_dir() { collect_files(&path, files) } else { files.push(path) }
    }
}
