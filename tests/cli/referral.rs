//! Tests a referral through the CLI: triage findings raise the clerk's level, a place is assigned,
//! and the physician's note is sent sealed and printed on the referral form.

use crate::support::program::Said;
use crate::support::{Cluster, Nation};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tempfile::TempDir;

const DESK: [&str; 2] = ["--author", "desk:7"];
const FACILITY: [&str; 2] = ["--author", "facility:9"];

/// A phrase of the sample note that must not appear on any server.
const SECRET: &str = "adquirida en la comunidad";

/// How long an emergency referral may take to get a place.
const PLACE_TIMEOUT: Duration = Duration::from_secs(20);

struct Story {
    cluster: Cluster,
    nation: Nation,
    /// Directory for the desk clerk's files, separate from the servers' data.
    desk: TempDir,
    /// The person number of the patient, who is affiliated with the facilities' institution.
    person: String,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn referral_is_triaged_placed_and_printed_with_its_note() {
    let cluster = Cluster::with_identity_keys().await;
    let nation = Nation::found(&cluster.client(), 1, 1).await;
    let desk = tempfile::tempdir().expect("a temporary directory");
    let mut story = Story { cluster, nation, desk, person: String::new() };
    story.person = story.registered().await;
    let id = story.triaged().await;
    let booking = story.placed(&id).await;
    let opened = story.sealed(&booking).await;
    story.printed(&id, &opened).await;
    story.nothing_is_known();
}

impl Story {
    /// Registers an unidentified patient and affiliates them with the facilities' institution.
    async fn registered(&self) -> String {
        let register = ["person", "register", "--temporary", "unidentified:OCIMB900001:U-1"];
        let told = self.json(&[&register[..], &["-o", "json"], &DESK].concat()).await;
        let person = told["number"].as_str().expect("the response has a person number").to_owned();
        let feed = format!("number,coverage,from\n{person},active,2026-01-01\n");
        let feed = self.write("feed.csv", feed.as_bytes());
        let send = ["affiliation", "feed", &feed, "--institution", "IMB", "--author", "operator:1"];
        self.done(&send).await;
        person
    }

    /// Requests a referral at level green with findings that suggest orange, and checks that a
    /// lower manual level does not reduce the urgency.
    async fn triaged(&self) -> String {
        let sample = self.done(&["referral", "findings-sample"]).await;
        let findings = self.write("findings.toml", sample.as_bytes());
        let suggest = ["referral", "suggest", "--findings", &findings];
        let told = self.done(&suggest).await;
        assert!(told.contains("NEWS2 of 5 or more") && told.contains("orange"), "{told}");
        let told = self.done(&[&suggest[..], &["--lang", "es"]].concat()).await;
        assert!(told.contains("NEWS2 de 5 o más") && told.contains("naranja"), "{told}");
        let wrong = self.write("wrong.toml", b"signs = [\"bad-luck\"]");
        let suggest = ["referral", "suggest", "--findings"];
        self.refused(&[&suggest[..], &[&wrong]].concat(), 2, "FILE_WRONG").await;
        let wrong = self.write("wrong.toml", b"oxygen_saturation = 101");
        let said = self.ask(&[&suggest[..], &[&wrong]].concat()).await;
        assert!(said.code != Some(0), "{said:?}");
        assert!(said.err.contains("findings.oxygen_saturation"), "{said:?}");

        let clinic = &self.nation.facilities[0]["facilities/".len()..];
        let ward = ["--kind", "bed", "--area", "general", "--near", "17.0,-96.7"];
        let request = ["referral", "request", "--origin", clinic, "--person", &self.person];
        let level = ["--triage", "green", "--findings", &findings, "-o", "json"];
        let made = self.json(&[&request[..], &ward, &level, &DESK].concat()).await;
        assert_eq!(made["suggestion"], "orange", "{made}");
        assert_eq!(made["reasons"].as_array().map(Vec::len), Some(3), "{made}");
        let id = made["name"].as_str().expect("the referral has a name")["referrals/".len()..]
            .to_owned();
        let lower = ["referral", "triage", &id, "--triage", "blue"];
        self.done(&[&lower[..], &DESK].concat()).await;
        let found = self.show(&id).await;
        let levels = [&found["triage"], &found["suggestion"], &found["urgency"]];
        assert_eq!(levels, ["blue", "orange", "orange"], "{found}");
        assert_eq!(found["reasons"][0]["source"], "NOM-027-SSA3-2013", "{found}");
        let shown = self.done(&["referral", "show", &id]).await;
        assert!(shown.contains("chest pain that may be of the heart"), "{shown}");
        id
    }

    /// Waits for the referral's booking. Orange is an emergency, so the nearest suitable ward is
    /// booked and notified.
    async fn placed(&self, id: &str) -> String {
        let begun = Instant::now();
        loop {
            let found = self.show(id).await;
            if let Some(booking) = found["commitment"].as_str() {
                return booking["bookings/".len()..].to_owned();
            }
            assert!(begun.elapsed() < PLACE_TIMEOUT, "{found}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Seals the note for the receiving facility and checks that it opens unchanged.
    async fn sealed(&self, booking: &str) -> String {
        let sample = self.done(&["envelope", "note-sample"]).await;
        let note = self.write("note.toml", sample.as_bytes());
        let (key, sealed, handed) = (self.name("key.toml"), self.name("sealed"), self.name("out"));
        let clues = &self.nation.ward()["facilities/".len()..][..11];
        self.done(&["envelope", "key", "new", "--facility", clues, "--to", &key]).await;
        self.done(&[&["envelope", "key", "publish", &key], &FACILITY[..]].concat()).await;
        let of = ["--booking", booking, "--person", &self.person];
        let to = ["--note", "--to", &sealed];
        let incomplete = sample.replace("reason = \"", "reason = \"\" # ");
        let incomplete = self.write("incomplete.toml", incomplete.as_bytes());
        let seal = [&["envelope", "seal", &incomplete], &to[..], &of].concat();
        let said = self.refused(&seal, 2, "FILE_WRONG").await;
        assert!(said.err.contains("reason is missing"), "{said:?}");
        self.done(&[&["envelope", "seal", &note], &to[..], &of].concat()).await;
        self.done(&[&["envelope", "attach", booking, &sealed], &DESK[..]].concat()).await;
        let release = ["envelope", "release", booking, "--to", &handed];
        self.done(&[&release[..], &FACILITY].concat()).await;
        let open = ["envelope", "open", &handed, "--key", &key];
        let opened = self.done(&[&open[..], &of].concat()).await;
        assert_eq!(opened, sample);
        self.write("opened.toml", opened.as_bytes())
    }

    /// Checks that the printed form shows both facilities and, if given, the note.
    async fn printed(&self, id: &str, opened: &str) {
        let file = self.name("sheet.pdf");
        let sheet = ["referral", "sheet", id, "--to", &file];
        self.done(&sheet).await;
        let blank = latin(&fs::read(&file).expect("the PDF was written"));
        self.done(&[&sheet[..], &["--note", opened]].concat()).await;
        let full = latin(&fs::read(&file).expect("the PDF was written"));
        for facility in &self.nation.facilities {
            let clues = &facility["facilities/".len()..];
            assert!(blank.starts_with("%PDF") && blank.contains(clues), "{clues}");
            assert!(full.contains(clues), "{clues}");
        }
        let said = format!("Neumonía grave {SECRET}.");
        assert!(is_printed(&full, &said), "the note is printed");
        assert!(!is_printed(&blank, &said) && is_printed(&blank, "Resumen clínico (6.3.3)"));
        self.refused(&["referral", "sheet", "99", "--to", &file], 3, "UNKNOWN_REFERRAL").await;
    }

    /// Asserts that the note's text appears in none of the servers' files.
    fn nothing_is_known(&self) {
        let mut files = Vec::new();
        walk(self.cluster.directory(), &mut files);
        assert!(files.len() > 10, "{files:?}");
        for file in files {
            let text = latin(&fs::read(&file).unwrap_or_default());
            assert!(!text.contains(SECRET), "{}", file.display());
        }
    }

    async fn show(&self, id: &str) -> Value {
        self.json(&["referral", "show", id, "-o", "json"]).await
    }

    async fn ask(&self, words: &[&str]) -> Said {
        self.cluster.ask(words).await
    }

    async fn done(&self, words: &[&str]) -> String {
        let said = self.ask(words).await;
        assert_eq!(said.code, Some(0), "{words:?}: {}{}", said.out, said.err);
        said.out
    }

    async fn json(&self, words: &[&str]) -> Value {
        let out = self.done(words).await;
        serde_json::from_str(&out).unwrap_or_else(|error| panic!("{words:?} {error}: {out}"))
    }

    async fn refused(&self, words: &[&str], code: i32, reason: &str) -> Said {
        let said = self.ask(words).await;
        let told = (said.code, said.told("reason"));
        assert_eq!(told, (Some(code), Some(reason)), "{words:?} {said:?}");
        said
    }

    fn name(&self, name: &str) -> String {
        self.desk.path().join(name).to_str().expect("the path is UTF-8").to_owned()
    }

    fn write(&self, name: &str, bytes: &[u8]) -> String {
        let file = self.name(name);
        fs::write(&file, bytes).expect("the file is writable");
        file
    }
}

/// Decodes bytes as ISO 8859-1.
fn latin(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| char::from(*byte)).collect()
}

/// Returns whether a PDF contains a line of text, either literally or hex-encoded (as lines with
/// accents are).
fn is_printed(pdf: &str, line: &str) -> bool {
    let code = |letter: char| format!("{:02X}", u32::from(letter));
    pdf.contains(&format!("({line})")) || pdf.contains(&line.chars().map(code).collect::<String>())
}

fn walk(directory: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.is_dir() { walk(&path, files) } else { files.push(path) }
    }
}
