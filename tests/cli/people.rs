//! Tests patients and consent through the CLI: replacing the policy, registering people,
//! affiliation feeds, requesting, granting and revoking consent for a cross-institution booking,
//! releasing an envelope, and verifying a card.

use crate::support::country::put_institution;
use crate::support::{Cluster, SyntheticCountry};
use identity::FacilityKey;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use tempfile::TempDir;

/// The example CURP (personal ID code) published by RENAPO, Mexico's population registry. It
/// belongs to no real person.
const SAMPLE_CURP: &str = "HEGG560427MVZRRL04";

/// Expiry of the consents in this test, far in the future.
const CONSENT_EXPIRY: &str = "2090-01-01T00:00:00Z";

const OPERATOR_ARGS: [&str; 2] = ["--author", "operator:1"];
const DESK_ARGS: [&str; 4] = ["--author", "desk:7", "--on-behalf-of", "IMS"];
const AUDITOR_ARGS: [&str; 2] = ["--author", "auditor:3"];
const FACILITY_ARGS: [&str; 2] = ["--author", "facility:9"];
const COUNTER_CHANNEL_ARGS: [&str; 4] = ["--channel", "counter", "--witness", "7"];

/// State shared by the steps of the scenario.
struct Scenario {
    cluster: Cluster,
    country: SyntheticCountry,
    /// Directory for the desk clerk's files, separate from the servers' data.
    desk_dir: TempDir,
    transcript: std::sync::Mutex<String>,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn patient_and_consent_lifecycle_works_through_the_cli() {
    let scenario = Scenario::start().await;
    scenario.replace_policy().await;
    let (ana, newborn) = scenario.register_people().await;
    let (consent, booking) = scenario.book_with_consent(&ana).await;
    scenario.exchange_envelope(&ana, &booking).await;
    scenario.revoke_consent(&ana, &consent, &booking).await;
    scenario.issue_and_replace_card(&ana, &newborn).await;
    scenario.enter_judicial_order(&newborn).await;
    scenario.book_emergency(&newborn).await;
    scenario.link_merge_and_erase(&ana, &newborn).await;
    scenario.assert_curp_not_leaked();
}

impl Scenario {
    async fn start() -> Self {
        let desk_dir = tempfile::tempdir().expect("a temporary directory");
        let cluster = Cluster::start().await;
        let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
        put_institution(&cluster.client(), "IMS").await;
        Self { cluster, country, desk_dir, transcript: std::sync::Mutex::default() }
    }

    /// Replaces the bootstrap policy with a copy that starts a year earlier.
    async fn replace_policy(&self) {
        let initial = self.run_ok(&["policy", "show"]).await;
        assert!(initial.starts_with("# version 1\n"), "{initial}");
        let sample = self.run_ok(&["policy", "sample"]).await;
        let file = self.write(
            "policy.toml",
            sample.replace("\"2027-01-01", "\"2026-01-01").replace("2199", "2150"),
        );
        let put = ["policy", "put", &file, "-o", "json"];
        self.assert_rejected(&put, 8, "ROLE_MISSING").await;
        let put = self.json(&[&put[..], &OPERATOR_ARGS].concat()).await;
        assert_eq!(put["version"], 2, "{put}");
        let late = ["policy", "put", &file, "--replaces", "7"];
        self.assert_rejected(&[&late[..], &OPERATOR_ARGS].concat(), 5, "POLICY_MOVED").await;
        let shown = self.run_ok(&["policy", "show"]).await;
        let again = self.write("shown.toml", shown);
        let put = ["policy", "put", &again, "-o", "json"];
        assert_eq!(self.json(&[&put[..], &OPERATOR_ARGS].concat()).await["version"], 3);
        let wrong = self.write("wrong.toml", "source = 7".to_owned());
        self.assert_rejected(
            &[&["policy", "put", &wrong], &OPERATOR_ARGS[..]].concat(),
            2,
            "POLICY_WRONG",
        )
        .await;
    }

    /// Registers a person with a CURP, affiliated with another institution, and a newborn without a
    /// CURP.
    async fn register_people(&self) -> (String, String) {
        let curp = self.write("curp", format!("{SAMPLE_CURP}\n"));
        let register =
            [&["person", "register", "-o", "json", "--curp", &curp], &DESK_ARGS[..]].concat();
        let ana = text(&self.json(&register).await["number"]);
        assert_eq!(text(&self.json(&register).await["number"]), ana, "one CURP, one person");
        let temporary = ["--temporary", "newborn:OCIMB900001:W-1"];
        let register = [&["person", "register", "-o", "json"], &temporary[..], &DESK_ARGS].concat();
        let newborn = text(&self.json(&register).await["number"]);
        assert_ne!(ana, newborn);
        self.assert_rejected(&["person", "show", "--number", SAMPLE_CURP], 2, "INVALID_VALUE")
            .await;
        let mistyped = self.write("mistyped", SAMPLE_CURP.replace("04", "05"));
        self.assert_rejected(&["person", "show", "--curp", &mistyped], 2, "FILE_WRONG").await;

        let heading = "curp,number,coverage,from,until";
        let feed =
            self.write("feed.csv", format!("{heading}\n{SAMPLE_CURP},,active,2026-01-01,\n"));
        let send = ["affiliation", "feed", &feed, "--institution", "IMS", "-o", "json"];
        let send = [&send[..], &OPERATOR_ARGS].concat();
        let sent = self.json(&send).await;
        assert_eq!((&sent["changed"], &sent["first_part"]), (&1.into(), &1.into()), "{sent}");
        let again = self.json(&[&send[..], &["--from-part", "1"]].concat()).await;
        assert_eq!(again["skipped_parts"], 1, "{again}");
        self.assert_rejected(&[&send[..], &["--from-part", "9"]].concat(), 5, "FEED_GAP").await;
        let feeds = self.json(&["affiliation", "list", "-o", "json"]).await;
        assert_eq!(
            (&feeds[0]["institution_code"], &feeds[0]["sequence"]),
            (&"IMS".into(), &1.into())
        );
        let show = ["person", "show", "--curp", &curp, "-o", "json"];
        self.assert_rejected(&show, 8, "ROLE_MISSING").await;
        let shown = self.json(&[&show[..], &DESK_ARGS].concat()).await;
        assert_eq!(shown["institution_codes"][0], "IMS", "{shown}");

        let verify = ["person", "verify", "--number", &ana, "--institution"];
        let own = self.run_ok(&[&verify[..], &["IMS"]].concat()).await;
        assert!(own.contains("IMS may serve this person"), "{own}");
        let output = self.run(&[&verify[..], &["IMB", "--purpose", "booking"]].concat()).await;
        assert_eq!(output.code, Some(8), "{output:?}");
        assert!(output.out.contains("NEEDS_PERMISSION"), "{output:?}");
        let stale = ["--max-staleness", "30s", "-o", "json"];
        let answer = self.json(&[&verify[..], &["IMS"], &stale].concat()).await;
        assert!(answer["permitted"] == true && answer["number"] == ana.as_str(), "{answer}");
        (ana, newborn)
    }

    /// Books a place at another institution. The hold is rejected at first, and succeeds once
    /// consent is requested and given. Returns the IDs of the consent and the booking.
    async fn book_with_consent(&self, ana: &str) -> (String, String) {
        let place = self.country.slots().next().expect("a nation has slots");
        let hold = ["hold", "create", place, "--person", ana, "-o", "json", "--seconds", "600"];
        let hold = [&hold[..], &DESK_ARGS].concat();
        self.assert_rejected(&hold, 8, "NEEDS_PERMISSION").await;
        let held = self.json(&[&hold[..], &["--ask-person"]].concat()).await;
        let id = text(&held["id"]);
        let fencing = text(&held["fencing"]);
        let confirm = ["booking", "confirm", &id, "--fencing", &fencing];
        let confirm = [&confirm[..], &DESK_ARGS].concat();
        self.assert_rejected(&confirm, 8, "AWAITING_ANSWER").await;
        let permissions = self.permissions(ana).await;
        let request = text(&permissions["requests"][0]["id"]);
        let answer = ["consent", "answer", &request, "--yes-until", CONSENT_EXPIRY, "-o", "json"];
        let unwitnessed = [&answer[..], &["--channel", "counter"], &DESK_ARGS].concat();
        self.assert_rejected(&unwitnessed, 2, "WITNESS_MISSING").await;
        let answered = self.json(&[&answer[..], &COUNTER_CHANNEL_ARGS, &DESK_ARGS].concat()).await;
        self.run_ok(&confirm).await;
        (text(&answered["consent_id"]), id)
    }

    /// Checks that the patient's identifying data reaches only the accepting facility.
    async fn exchange_envelope(&self, ana: &str, booking: &str) {
        let note = self.write("note.txt", "dolor torácico".to_owned());
        let key = self.path("facility.toml");
        let sealed = self.path("sealed");
        let released = self.path("handed");
        let clues = &self.country.slots().next().expect("a slot")["facilities/".len()..][..11];
        let new = ["envelope", "key", "new", "--facility", clues, "--to", &key];
        self.run_ok(&new).await;
        self.assert_rejected(&new, 5, "FILE_EXISTS").await;
        let subject = ["--booking", booking, "--person", ana];
        let seal = [&["envelope", "seal", &note, "--to", &sealed], &subject[..]].concat();
        self.assert_rejected(&seal, 3, "NO_ENVELOPE_KEY").await;
        // Sealing is rejected if the given person is not the booking's patient, because the
        // facility could not open such an envelope.
        let other = ["--booking", booking, "--person", "3f2c1a5e-7d34-4b0e-9a51-0c2f6f3f9e11"];
        let other = [&["envelope", "seal", &note, "--to", &sealed], &other[..]].concat();
        self.assert_rejected(&other, 8, "OTHER_PERSON").await;
        let publish = ["envelope", "key", "publish", &key];
        self.assert_rejected(&publish, 8, "ROLE_MISSING").await;
        self.run_ok(&[&publish[..], &FACILITY_ARGS].concat()).await;
        self.run_ok(&seal).await;
        let release = ["envelope", "release", booking, "--to", &released];
        let release = [&release[..], &FACILITY_ARGS].concat();
        self.assert_rejected(&release, 3, "NO_ENVELOPE").await;
        let attach = [&["envelope", "attach", booking, &sealed], &DESK_ARGS[..]].concat();
        // Consent to booking does not cover sharing documents.
        self.assert_rejected(&attach, 8, "NEEDS_PERMISSION").await;
        let documents = ["--purpose", "referral-documents", "--institution", "IMB"];
        let grant = ["consent", "grant", "--number", ana, "--until", CONSENT_EXPIRY];
        self.run_ok(&[&grant[..], &documents, &COUNTER_CHANNEL_ARGS, &DESK_ARGS].concat()).await;
        // Seal with a key that the facility never published.
        let other = self.path("other.toml");
        self.run_ok(&["envelope", "key", "new", "--facility", clues, "--to", &other]).await;
        let other = fs::read_to_string(&other).expect("the key file was written");
        let other = FacilityKey::parse(&other).expect("the key file is valid").public();
        let other = self.write("public.toml", other.to_text());
        self.run_ok(&[&seal[..], &["--key", &other]].concat()).await;
        self.assert_rejected(&attach, 5, "WRONG_ENVELOPE_KEY").await;
        self.run_ok(&seal).await;
        self.run_ok(&attach).await;
        self.run_ok(&release).await;
        let open = ["envelope", "open", &released, "--key", &key];
        assert_eq!(self.run_ok(&[&open[..], &subject].concat()).await, "dolor torácico");
        let other = ["--booking", "999", "--person", ana];
        self.assert_rejected(&[&open[..], &other].concat(), 2, "FILE_WRONG").await;
        self.run_ok(&[&["envelope", "shred", booking], &DESK_ARGS[..]].concat()).await;
        self.assert_rejected(&release, 3, "NO_ENVELOPE").await;
    }

    /// Revokes a consent. The booking made under that consent then waits for a decision to keep or
    /// cancel it, and the test keeps it.
    async fn revoke_consent(&self, ana: &str, consent: &str, booking: &str) {
        let revoke = ["consent", "revoke", consent, "-o", "json"];
        let revoked = self.json(&[&revoke[..], &COUNTER_CHANNEL_ARGS, &DESK_ARGS].concat()).await;
        assert_eq!(revoked["undecided"], 1, "{revoked}");
        let waiting = &self.permissions(ana).await["undecided"];
        assert_eq!(waiting[0]["name"], format!("bookings/{booking}"), "{waiting}");
        let decide = ["consent", "decide", booking, "--disposal", "keep", "-o", "json"];
        let decided = self.json(&[&decide[..], &COUNTER_CHANNEL_ARGS, &DESK_ARGS].concat()).await;
        assert_eq!(decided["kept"], 1, "{decided}");
        let again = [&decide[..], &COUNTER_CHANNEL_ARGS, &DESK_ARGS].concat();
        self.assert_rejected(&again, 5, "NOTHING_TO_DECIDE").await;
    }

    /// Issues and signs a patient's health card and verifies it offline. Then checks that replacing
    /// the card revokes the old one.
    async fn issue_and_replace_card(&self, ana: &str, newborn: &str) {
        let key = self.path("sign.toml");
        let keys = self.path("keys.toml");
        let revocation_list = self.path("void");
        self.run_ok(&["credential", "key", "new", "--to", &key]).await;
        let days = ["--from", "2026-01-01", "--until", "2080-01-01", "--honoured-until"];
        let publish = ["credential", "key", "publish", &key];
        let published = self.run_ok(&[&publish[..], &days, &["2099-01-01"]].concat()).await;
        fs::write(&keys, published).expect("the file is writable");
        let issue = ["credential", "issue", "--number", ana, "-o", "json", "--birth-year"];
        let young = [&issue[..], &["2179"], &DESK_ARGS].concat();
        self.assert_rejected(&young, 8, "COHORT_CLOSED").await;
        let issued = self.run_ok(&[&issue[..], &["1956"], &DESK_ARGS].concat()).await;
        let issued = self.write("issued.json", issued);
        let temporary = ["credential", "issue", "--number", newborn, "--birth-year", "2026"];
        self.assert_rejected(&[&temporary[..], &DESK_ARGS].concat(), 5, "PERSON_TEMPORARY").await;
        let card = self.run_ok(&["credential", "sign", "--key", &key, &issued]).await;
        assert!(card.starts_with("CUPO1:"), "{card}");
        let card = self.write("card.txt", card);
        let verify = ["credential", "verify", &card, "--keys", &keys, "-o", "json"];
        let held = self.json(&verify).await;
        assert_eq!(held["number"], ana, "{held}");
        let picture = self.path("card.svg");
        self.run_ok(&["credential", "picture", &card, "--svg", &picture]).await;
        assert!(fs::read_to_string(&picture).expect("the SVG file exists").starts_with("<svg"));
        let replace = ["credential", "replace", "--number", ana];
        self.run_ok(&[&replace[..], &DESK_ARGS].concat()).await;
        self.run_ok(&["credential", "list", "--key", &key, "--to", &revocation_list]).await;
        let listed = [&verify[..], &["--list", &revocation_list]].concat();
        self.assert_rejected(&listed, 8, "CREDENTIAL_NOT_GOOD").await;
        let sign = ["credential", "sign", "--key", &key, "--number", ana];
        let next = self.run_ok(&[&sign[..], &DESK_ARGS].concat()).await;
        let next = self.write("next.txt", next);
        let verify = ["credential", "verify", &next, "--keys", &keys, "--list", &revocation_list];
        self.run_ok(&verify).await;
    }

    /// Enters a judicial order, which two different officers must sign.
    async fn enter_judicial_order(&self, newborn: &str) {
        let verify = ["person", "verify", "--number", newborn, "--institution", "IMS"];
        let verify = [&verify[..], &["--purpose", "booking"], &DESK_ARGS].concat();
        assert_eq!(
            self.run(&verify).await.code,
            Some(8),
            "cross-institution access needs a legal basis"
        );
        let enter = ["order", "enter", "--number", newborn, "--purpose", "booking", "-o", "json"];
        let court = ["--issuer", "Juzgado Primero", "--case", "17/2026", "--until", CONSENT_EXPIRY];
        let enter = [&enter[..], &court].concat();
        self.assert_rejected(&[&enter[..], &DESK_ARGS].concat(), 8, "ROLE_MISSING").await;
        let order = text(&self.json(&[&enter[..], &OPERATOR_ARGS].concat()).await["id"]);
        let countersign = ["order", "countersign", &order];
        self.assert_rejected(&[&countersign[..], &OPERATOR_ARGS].concat(), 8, "SAME_OFFICER").await;
        self.run_ok(&[&countersign[..], &AUDITOR_ARGS].concat()).await;
        let permitted = self.run_ok(&verify).await;
        assert!(permitted.contains("under judicial order"), "{permitted}");
        let orders =
            self.json(&[&["order", "list", "-o", "json"], &AUDITOR_ARGS[..]].concat()).await;
        assert_eq!(orders[0]["countersigned_by"], "auditor:3", "{orders}");
        self.run_ok(&[&["order", "end", &order], &AUDITOR_ARGS[..]].concat()).await;
        self.assert_rejected(
            &[&["order", "end", &order], &AUDITOR_ARGS[..]].concat(),
            5,
            "ORDER_OVER",
        )
        .await;
        assert_eq!(self.run(&verify).await.code, Some(8), "the order has ended");
    }

    /// Checks that an emergency booking at another institution needs no consent, and that its
    /// author must justify it afterwards.
    async fn book_emergency(&self, newborn: &str) {
        // The newborn has no affiliation until the other institution's feed lists them.
        let heading = "number,coverage,from";
        let feed = self.write("more.csv", format!("{heading}\n{newborn},active,2026-01-01\n"));
        let send = ["affiliation", "feed", &feed, "--institution", "IMS"];
        self.run_ok(&[&send[..], &OPERATOR_ARGS].concat()).await;
        let book = ["booking", "create", self.country.ward(), "--person", newborn];
        let book = [&book[..], &DESK_ARGS].concat();
        self.assert_rejected(&book, 8, "NEEDS_PERMISSION").await;
        self.run_ok(&[&book[..], &["--triage", "red"]].concat()).await;
        let pending =
            self.json(&[&["justification", "list", "-o", "json"], &DESK_ARGS[..]].concat()).await;
        assert_eq!(
            (&pending[0]["author"], &pending[0]["person"]),
            (&"desk:7".into(), &newborn.into())
        );
        let give =
            ["justification", "give", &text(&pending[0]["id"]), "--reason", "life-in-danger"];
        let give = [&give[..], &DESK_ARGS].concat();
        self.run_ok(&give).await;
        self.assert_rejected(&give, 3, "UNKNOWN_JUSTIFICATION").await;
    }

    /// Links and unlinks an identifier, merges the newborn into a known person, and erases that
    /// person.
    async fn link_merge_and_erase(&self, ana: &str, newborn: &str) {
        let another = ["--temporary", "unidentified:OCIMB900001:W-2"];
        let link = [&["person", "link", "--to", ana], &another[..], &DESK_ARGS].concat();
        assert_eq!(self.run(&link).await.code, Some(0), "linking another identifier succeeds");
        // The identifier was linked by mistake. Unlinking it leaves her other identifiers intact.
        let unlink = ["person", "unlink", "--from", ana, "-o", "json"];
        let newborns = ["--temporary", "newborn:OCIMB900001:W-1"];
        self.assert_rejected(&[&unlink[..], &newborns, &DESK_ARGS].concat(), 5, "PERSON_TAKEN")
            .await;
        let unlinked = self.json(&[&unlink[..], &another, &DESK_ARGS].concat()).await;
        assert_eq!(unlinked["number"], ana, "{unlinked}");
        let show = [&["person", "show"], &another[..], &DESK_ARGS].concat();
        self.assert_rejected(&show, 3, "UNKNOWN_PERSON").await;
        let curp = self.path("curp");
        let show_by_curp = ["person", "show", "--curp", &curp, "-o", "json"];
        assert_eq!(self.json(&[&show_by_curp[..], &DESK_ARGS].concat()).await["number"], ana);
        let register = ["person", "register", "-o", "json"];
        let registered = self.json(&[&register[..], &another, &DESK_ARGS].concat()).await;
        assert_ne!(registered["number"], ana, "the identifier belongs to a different person now");
        let merge = ["person", "merge", "--number", newborn, "--into", ana, "-o", "json"];
        self.assert_rejected(&[&merge[..], &DESK_ARGS].concat(), 5, "COLLEAGUE_NEEDED").await;
        let merge = [&merge[..], &["--author", "desk:8", "--on-behalf-of", "IMS"]].concat();
        assert_eq!(self.json(&merge).await["number"], ana);
        let show = ["person", "show", "--number", newborn, "-o", "json"];
        let shown = self.json(&[&show[..], &DESK_ARGS].concat()).await;
        assert_eq!((&shown["number"], &shown["merged_from"][0]), (&ana.into(), &newborn.into()));
        self.undo_and_repeat_merge(ana, newborn).await;
        self.run_ok(&[&["person", "erase", "--number", ana], &OPERATOR_ARGS[..]].concat()).await;
        let show = ["person", "show", "--curp", &curp];
        self.assert_rejected(&[&show[..], &DESK_ARGS].concat(), 3, "UNKNOWN_PERSON").await;
    }

    async fn undo_and_repeat_merge(&self, ana: &str, newborn: &str) {
        let unmerge = [&["person", "unmerge", newborn, "-o", "json"], &OPERATOR_ARGS[..]].concat();
        self.run_ok(&[&unmerge[..], &["--dry-run"]].concat()).await;
        assert_eq!(self.json(&unmerge).await["number"], newborn);
        self.assert_rejected(&unmerge, 5, "MERGE_FINAL").await;

        let merge = ["person", "merge", "--number", newborn, "--into", ana];
        self.run_ok(&[&merge[..], &OPERATOR_ARGS].concat()).await;
    }

    /// Asserts that the CURP appears neither in the servers' files nor in any CLI output.
    fn assert_curp_not_leaked(&self) {
        let output = self.transcript.lock().expect("the mutex is not poisoned");
        assert!(!output.contains(SAMPLE_CURP), "the CURP appears in CLI output");
        let mut files = Vec::new();
        collect_files(self.cluster.directory(), &mut files);
        assert!(files.len() > 10, "{files:?}");
        for file in files {
            let bytes = fs::read(&file).unwrap_or_default();
            let found =
                bytes.windows(SAMPLE_CURP.len()).any(|window| window == SAMPLE_CURP.as_bytes());
            assert!(!found, "{}", file.display());
        }
    }

    async fn permissions(&self, person: &str) -> Value {
        let list = ["consent", "list", "--number", person, "-o", "json"];
        self.json(&[&list[..], &DESK_ARGS].concat()).await
    }

    async fn run(&self, args: &[&str]) -> crate::support::program::CommandOutput {
        let output = self.cluster.cli(args).await;
        let mut all = self.transcript.lock().expect("the mutex is not poisoned");
        all.push_str(&output.out);
        all.push_str(&output.err);
        output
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

    async fn assert_rejected(&self, args: &[&str], code: i32, reason: &str) {
        let output = self.run(args).await;
        assert_eq!(
            (output.code, output.stderr_field("reason")),
            (Some(code), Some(reason)),
            "{args:?} {output:?}"
        );
        assert!(
            output.stderr_field("what to do").is_some_and(|what| !what.is_empty()),
            "{}",
            output.err
        );
    }

    /// Returns the path of a file in the desk's directory.
    fn path(&self, name: &str) -> String {
        self.desk_dir.path().join(name).to_str().expect("the path is UTF-8").to_owned()
    }

    fn write(&self, name: &str, text: String) -> String {
        let file = self.path(name);
        fs::write(&file, text).expect("the file is writable");
        file
    }
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn collect_files(directory: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.is_dir() { collect_files(&path, files) } else { files.push(path) }
    }
}
