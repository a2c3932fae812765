//! Tests patients and consent through the CLI: replacing the policy, registering people,
//! affiliation feeds, requesting, granting and revoking consent for a cross-institution booking,
//! releasing an envelope, and verifying a card.

use crate::support::nation::put_institution;
use crate::support::{Cluster, Nation};
use identity::FacilityKey;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use tempfile::TempDir;

/// RENAPO's example CURP. It belongs to no real person.
const CURP: &str = "HEGG560427MVZRRL04";

/// Expiry of the consents in this test, far in the future.
const UNTIL: &str = "2090-01-01T00:00:00Z";

const OPERATOR: [&str; 2] = ["--author", "operator:1"];
const DESK: [&str; 4] = ["--author", "desk:7", "--on-behalf-of", "IMS"];
const AUDITOR: [&str; 2] = ["--author", "auditor:3"];
const FACILITY: [&str; 2] = ["--author", "facility:9"];
const BY_COUNTER: [&str; 4] = ["--channel", "counter", "--witness", "7"];

/// State shared by the steps of the scenario.
struct Story {
    cluster: Cluster,
    nation: Nation,
    /// Directory for the desk clerk's files, separate from the servers' data.
    desk: TempDir,
    said: std::sync::Mutex<String>,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn patient_and_consent_lifecycle_works_through_the_cli() {
    let story = Story::begin().await;
    story.policy().await;
    let (ana, newborn) = story.people().await;
    let (consent, booking) = story.permitted(&ana).await;
    story.envelope(&ana, &booking).await;
    story.withdrawn(&ana, &consent, &booking).await;
    story.card(&ana, &newborn).await;
    story.ordered(&newborn).await;
    story.urgent(&newborn).await;
    story.known(&ana, &newborn).await;
    story.nobody_is_named();
}

impl Story {
    async fn begin() -> Self {
        let desk = tempfile::tempdir().expect("a temporary directory");
        let cluster = Cluster::with_identity_keys().await;
        let nation = Nation::found(&cluster.client(), 1, 1).await;
        put_institution(&cluster.client(), "IMS").await;
        Self { cluster, nation, desk, said: std::sync::Mutex::default() }
    }

    /// Replaces the bootstrap policy with a copy that starts a year earlier.
    async fn policy(&self) {
        let founded = self.done(&["policy", "show"]).await;
        assert!(founded.starts_with("# version 1\n"), "{founded}");
        let sample = self.done(&["policy", "sample"]).await;
        let file = self.write(
            "policy.toml",
            sample.replace("\"2027-01-01", "\"2026-01-01").replace("2199", "2150"),
        );
        let put = ["policy", "put", &file, "-o", "json"];
        self.refused(&put, 8, "ROLE_MISSING").await;
        let put = self.json(&[&put[..], &OPERATOR].concat()).await;
        assert_eq!(put["version"], 2, "{put}");
        let late = ["policy", "put", &file, "--replaces", "7"];
        self.refused(&[&late[..], &OPERATOR].concat(), 5, "POLICY_MOVED").await;
        let shown = self.done(&["policy", "show"]).await;
        let again = self.write("shown.toml", shown);
        let put = ["policy", "put", &again, "-o", "json"];
        assert_eq!(self.json(&[&put[..], &OPERATOR].concat()).await["version"], 3);
        let wrong = self.write("wrong.toml", "source = 7".to_owned());
        self.refused(&[&["policy", "put", &wrong], &OPERATOR[..]].concat(), 2, "POLICY_WRONG")
            .await;
    }

    /// Registers a person with a CURP, affiliated with another institution, and a newborn without a
    /// CURP.
    async fn people(&self) -> (String, String) {
        let curp = self.write("curp", format!("{CURP}\n"));
        let register = [&["person", "register", "-o", "json", "--curp", &curp], &DESK[..]].concat();
        let ana = text(&self.json(&register).await["number"]);
        assert_eq!(text(&self.json(&register).await["number"]), ana, "one CURP, one person");
        let temporary = ["--temporary", "newborn:OCIMB900001:W-1"];
        let register = [&["person", "register", "-o", "json"], &temporary[..], &DESK].concat();
        let newborn = text(&self.json(&register).await["number"]);
        assert_ne!(ana, newborn);
        self.refused(&["person", "show", "--number", CURP], 2, "INVALID_VALUE").await;
        let mistyped = self.write("mistyped", CURP.replace("04", "05"));
        self.refused(&["person", "show", "--curp", &mistyped], 2, "FILE_WRONG").await;

        let heading = "curp,number,coverage,from,until";
        let feed = self.write("feed.csv", format!("{heading}\n{CURP},,active,2026-01-01,\n"));
        let send = ["affiliation", "feed", &feed, "--institution", "IMS", "-o", "json"];
        let send = [&send[..], &OPERATOR].concat();
        let sent = self.json(&send).await;
        assert_eq!((&sent["changed"], &sent["first_part"]), (&1.into(), &1.into()), "{sent}");
        let again = self.json(&[&send[..], &["--from-part", "1"]].concat()).await;
        assert_eq!(again["skipped_parts"], 1, "{again}");
        self.refused(&[&send[..], &["--from-part", "9"]].concat(), 5, "FEED_GAP").await;
        let feeds = self.json(&["affiliation", "list", "-o", "json"]).await;
        assert_eq!(
            (&feeds[0]["institution_code"], &feeds[0]["sequence"]),
            (&"IMS".into(), &1.into())
        );
        let show = ["person", "show", "--curp", &curp, "-o", "json"];
        self.refused(&show, 8, "ROLE_MISSING").await;
        let shown = self.json(&[&show[..], &DESK].concat()).await;
        assert_eq!(shown["institution_codes"][0], "IMS", "{shown}");

        let verify = ["person", "verify", "--number", &ana, "--institution"];
        let own = self.done(&[&verify[..], &["IMS"]].concat()).await;
        assert!(own.contains("IMS may see them now"), "{own}");
        let said = self.ask(&[&verify[..], &["IMB", "--purpose", "booking"]].concat()).await;
        assert_eq!(said.code, Some(8), "{said:?}");
        assert!(said.out.contains("NEEDS_PERMISSION"), "{said:?}");
        let stale = ["--max-staleness", "30s", "-o", "json"];
        let answer = self.json(&[&verify[..], &["IMS"], &stale].concat()).await;
        assert!(answer["permitted"] == true && answer["number"] == ana.as_str(), "{answer}");
        (ana, newborn)
    }

    /// Books a place of another institution: rejected at first, then consent is requested and
    /// given.
    async fn permitted(&self, ana: &str) -> (String, String) {
        let place = self.nation.slots().next().expect("a nation has slots");
        let hold = ["hold", "create", place, "--person", ana, "-o", "json", "--seconds", "600"];
        let hold = [&hold[..], &DESK].concat();
        self.refused(&hold, 8, "NEEDS_PERMISSION").await;
        let held = self.json(&[&hold[..], &["--ask-person"]].concat()).await;
        let (id, fencing) = (text(&held["id"]), text(&held["fencing"]));
        let confirm = ["booking", "confirm", &id, "--fencing", &fencing];
        let confirm = [&confirm[..], &DESK].concat();
        self.refused(&confirm, 8, "AWAITING_ANSWER").await;
        let permissions = self.permissions(ana).await;
        let request = text(&permissions["requests"][0]["id"]);
        let answer = ["consent", "answer", &request, "--yes-until", UNTIL, "-o", "json"];
        let unseen = [&answer[..], &["--channel", "counter"], &DESK].concat();
        self.refused(&unseen, 2, "WITNESS_MISSING").await;
        let answered = self.json(&[&answer[..], &BY_COUNTER, &DESK].concat()).await;
        self.done(&confirm).await;
        (text(&answered["consent_id"]), id)
    }

    /// Checks that the patient's identifying data reaches only the accepting facility.
    async fn envelope(&self, ana: &str, booking: &str) {
        let note = self.write("note.txt", "dolor torácico".to_owned());
        let key = self.name("facility.toml");
        let (sealed, handed) = (self.name("sealed"), self.name("handed"));
        let clues = &self.nation.slots().next().expect("a slot")["facilities/".len()..][..11];
        let new = ["envelope", "key", "new", "--facility", clues, "--to", &key];
        self.done(&new).await;
        self.refused(&new, 5, "FILE_EXISTS").await;
        let of = ["--booking", booking, "--person", ana];
        let seal = [&["envelope", "seal", &note, "--to", &sealed], &of[..]].concat();
        self.refused(&seal, 3, "NO_ENVELOPE_KEY").await;
        // Sealing for the wrong person is rejected, because the facility could not open the
        // envelope.
        let other = ["--booking", booking, "--person", "3f2c1a5e-7d34-4b0e-9a51-0c2f6f3f9e11"];
        let other = [&["envelope", "seal", &note, "--to", &sealed], &other[..]].concat();
        self.refused(&other, 8, "OTHER_PERSON").await;
        let publish = ["envelope", "key", "publish", &key];
        self.refused(&publish, 8, "ROLE_MISSING").await;
        self.done(&[&publish[..], &FACILITY].concat()).await;
        self.done(&seal).await;
        let release = ["envelope", "release", booking, "--to", &handed];
        let release = [&release[..], &FACILITY].concat();
        self.refused(&release, 3, "NO_ENVELOPE").await;
        let attach = [&["envelope", "attach", booking, &sealed], &DESK[..]].concat();
        // Consent to booking does not cover sharing documents.
        self.refused(&attach, 8, "NEEDS_PERMISSION").await;
        let documents = ["--purpose", "referral-documents", "--institution", "IMB"];
        let grant = ["consent", "grant", "--number", ana, "--until", UNTIL];
        self.done(&[&grant[..], &documents, &BY_COUNTER, &DESK].concat()).await;
        // Seal with a key that the facility never published.
        let other = self.name("other.toml");
        self.done(&["envelope", "key", "new", "--facility", clues, "--to", &other]).await;
        let other = fs::read_to_string(&other).expect("the key file was written");
        let other = FacilityKey::parse(&other).expect("the key file is valid").public();
        let other = self.write("public.toml", other.to_text());
        self.done(&[&seal[..], &["--key", &other]].concat()).await;
        self.refused(&attach, 5, "WRONG_ENVELOPE_KEY").await;
        self.done(&seal).await;
        self.done(&attach).await;
        self.done(&release).await;
        let open = ["envelope", "open", &handed, "--key", &key];
        assert_eq!(self.done(&[&open[..], &of].concat()).await, "dolor torácico");
        let other = ["--booking", "999", "--person", ana];
        self.refused(&[&open[..], &other].concat(), 2, "FILE_WRONG").await;
        self.done(&[&["envelope", "shred", booking], &DESK[..]].concat()).await;
        self.refused(&release, 3, "NO_ENVELOPE").await;
    }

    /// Revokes a consent. The booking that depends on it awaits a decision and is then kept.
    async fn withdrawn(&self, ana: &str, consent: &str, booking: &str) {
        let revoke = ["consent", "revoke", consent, "-o", "json"];
        let revoked = self.json(&[&revoke[..], &BY_COUNTER, &DESK].concat()).await;
        assert_eq!(revoked["undecided"], 1, "{revoked}");
        let waiting = &self.permissions(ana).await["undecided"];
        assert_eq!(waiting[0]["name"], format!("bookings/{booking}"), "{waiting}");
        let decide = ["consent", "decide", booking, "--disposal", "keep", "-o", "json"];
        let decided = self.json(&[&decide[..], &BY_COUNTER, &DESK].concat()).await;
        assert_eq!(decided["kept"], 1, "{decided}");
        let again = [&decide[..], &BY_COUNTER, &DESK].concat();
        self.refused(&again, 5, "NOTHING_TO_DECIDE").await;
    }

    /// Issues and signs a card and verifies it offline. Replacing the card revokes it.
    async fn card(&self, ana: &str, newborn: &str) {
        let (key, keys, void) = (self.name("sign.toml"), self.name("keys.toml"), self.name("void"));
        self.done(&["credential", "key", "new", "--to", &key]).await;
        let days = ["--from", "2026-01-01", "--until", "2080-01-01", "--honoured-until"];
        let publish = ["credential", "key", "publish", &key];
        let published = self.done(&[&publish[..], &days, &["2099-01-01"]].concat()).await;
        fs::write(&keys, published).expect("the file is writable");
        let issue = ["credential", "issue", "--number", ana, "-o", "json", "--birth-year"];
        let young = [&issue[..], &["2179"], &DESK].concat();
        self.refused(&young, 8, "COHORT_CLOSED").await;
        let issued = self.done(&[&issue[..], &["1956"], &DESK].concat()).await;
        let issued = self.write("issued.json", issued);
        let temporary = ["credential", "issue", "--number", newborn, "--birth-year", "2026"];
        self.refused(&[&temporary[..], &DESK].concat(), 5, "PERSON_TEMPORARY").await;
        let card = self.done(&["credential", "sign", "--key", &key, &issued]).await;
        assert!(card.starts_with("CUPO1:"), "{card}");
        let card = self.write("card.txt", card);
        let verify = ["credential", "verify", &card, "--keys", &keys, "-o", "json"];
        let held = self.json(&verify).await;
        assert_eq!(held["number"], ana, "{held}");
        let picture = self.name("card.svg");
        self.done(&["credential", "picture", &card, "--svg", &picture]).await;
        assert!(fs::read_to_string(&picture).expect("the SVG file exists").starts_with("<svg"));
        let replace = ["credential", "replace", "--number", ana];
        self.done(&[&replace[..], &DESK].concat()).await;
        self.done(&["credential", "list", "--key", &key, "--to", &void]).await;
        let listed = [&verify[..], &["--list", &void]].concat();
        self.refused(&listed, 8, "CREDENTIAL_NOT_GOOD").await;
        let sign = ["credential", "sign", "--key", &key, "--number", ana];
        let next = self.done(&[&sign[..], &DESK].concat()).await;
        let next = self.write("next.txt", next);
        let verify = ["credential", "verify", &next, "--keys", &keys, "--list", &void];
        self.done(&verify).await;
    }

    /// Enters a judicial order, which two different officers must sign.
    async fn ordered(&self, newborn: &str) {
        let verify = ["person", "verify", "--number", newborn, "--institution", "IMS"];
        let verify = [&verify[..], &["--purpose", "booking"], &DESK].concat();
        assert_eq!(
            self.ask(&verify).await.code,
            Some(8),
            "cross-institution access needs a legal basis"
        );
        let enter = ["order", "enter", "--number", newborn, "--purpose", "booking", "-o", "json"];
        let court = ["--issuer", "Juzgado Primero", "--case", "17/2026", "--until", UNTIL];
        let enter = [&enter[..], &court].concat();
        self.refused(&[&enter[..], &DESK].concat(), 8, "ROLE_MISSING").await;
        let order = text(&self.json(&[&enter[..], &OPERATOR].concat()).await["id"]);
        let countersign = ["order", "countersign", &order];
        self.refused(&[&countersign[..], &OPERATOR].concat(), 8, "SAME_OFFICER").await;
        self.done(&[&countersign[..], &AUDITOR].concat()).await;
        let permitted = self.done(&verify).await;
        assert!(permitted.contains("by judicial order"), "{permitted}");
        let orders = self.json(&[&["order", "list", "-o", "json"], &AUDITOR[..]].concat()).await;
        assert_eq!(orders[0]["countersigned_by"], "auditor:3", "{orders}");
        self.done(&[&["order", "end", &order], &AUDITOR[..]].concat()).await;
        self.refused(&[&["order", "end", &order], &AUDITOR[..]].concat(), 5, "ORDER_OVER").await;
        assert_eq!(self.ask(&verify).await.code, Some(8), "the order has ended");
    }

    /// Emergency care may cross institutions but must be justified afterwards.
    async fn urgent(&self, newborn: &str) {
        // The newborn has no affiliation until the other institution's feed lists them.
        let heading = "number,coverage,from";
        let feed = self.write("more.csv", format!("{heading}\n{newborn},active,2026-01-01\n"));
        let send = ["affiliation", "feed", &feed, "--institution", "IMS"];
        self.done(&[&send[..], &OPERATOR].concat()).await;
        let book = ["booking", "create", self.nation.ward(), "--person", newborn];
        let book = [&book[..], &DESK].concat();
        self.refused(&book, 8, "NEEDS_PERMISSION").await;
        self.done(&[&book[..], &["--triage", "red"]].concat()).await;
        let owed = self.json(&[&["justification", "list", "-o", "json"], &DESK[..]].concat()).await;
        assert_eq!((&owed[0]["author"], &owed[0]["person"]), (&"desk:7".into(), &newborn.into()));
        let give = ["justification", "give", &text(&owed[0]["id"]), "--reason", "life-in-danger"];
        let give = [&give[..], &DESK].concat();
        self.done(&give).await;
        self.refused(&give, 3, "UNKNOWN_JUSTIFICATION").await;
    }

    /// Links and unlinks an identifier, merges the newborn into a known person, and erases that
    /// person.
    async fn known(&self, ana: &str, newborn: &str) {
        let another = ["--temporary", "unidentified:OCIMB900001:W-2"];
        let link = [&["person", "link", "--to", ana], &another[..], &DESK].concat();
        assert_eq!(self.ask(&link).await.code, Some(0), "linking another identifier succeeds");
        // The identifier was linked by mistake. Unlinking it leaves her other identifiers intact.
        let unlink = ["person", "unlink", "--from", ana, "-o", "json"];
        let newborns = ["--temporary", "newborn:OCIMB900001:W-1"];
        self.refused(&[&unlink[..], &newborns, &DESK].concat(), 5, "PERSON_TAKEN").await;
        let unlinked = self.json(&[&unlink[..], &another, &DESK].concat()).await;
        assert_eq!(unlinked["number"], ana, "{unlinked}");
        let show = [&["person", "show"], &another[..], &DESK].concat();
        self.refused(&show, 3, "UNKNOWN_PERSON").await;
        let curp = self.name("curp");
        let hers = ["person", "show", "--curp", &curp, "-o", "json"];
        assert_eq!(self.json(&[&hers[..], &DESK].concat()).await["number"], ana);
        let register = ["person", "register", "-o", "json"];
        let whose = self.json(&[&register[..], &another, &DESK].concat()).await;
        assert_ne!(whose["number"], ana, "the identifier belongs to a different person now");
        let merge = ["person", "merge", "--number", newborn, "--into", ana, "-o", "json"];
        let merge = [&merge[..], &DESK].concat();
        assert_eq!(self.json(&merge).await["number"], ana);
        let show = ["person", "show", "--number", newborn, "-o", "json"];
        let shown = self.json(&[&show[..], &DESK].concat()).await;
        assert_eq!((&shown["number"], &shown["merged_from"][0]), (&ana.into(), &newborn.into()));
        self.done(&[&["person", "erase", "--number", ana], &OPERATOR[..]].concat()).await;
        let show = ["person", "show", "--curp", &curp];
        self.refused(&[&show[..], &DESK].concat(), 3, "UNKNOWN_PERSON").await;
    }

    /// Asserts that the CURP appears neither in the servers' files nor in any CLI output.
    fn nobody_is_named(&self) {
        let said = self.said.lock().expect("the mutex is not poisoned");
        assert!(!said.contains(CURP), "the CURP appears in CLI output");
        let mut files = Vec::new();
        walk(self.cluster.directory(), &mut files);
        assert!(files.len() > 10, "{files:?}");
        for file in files {
            let bytes = fs::read(&file).unwrap_or_default();
            let found = bytes.windows(CURP.len()).any(|window| window == CURP.as_bytes());
            assert!(!found, "{}", file.display());
        }
    }

    async fn permissions(&self, person: &str) -> Value {
        let list = ["consent", "list", "--number", person, "-o", "json"];
        self.json(&[&list[..], &DESK].concat()).await
    }

    async fn ask(&self, words: &[&str]) -> crate::support::program::Said {
        let said = self.cluster.ask(words).await;
        let mut all = self.said.lock().expect("the mutex is not poisoned");
        all.push_str(&said.out);
        all.push_str(&said.err);
        said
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

    async fn refused(&self, words: &[&str], code: i32, reason: &str) {
        let said = self.ask(words).await;
        assert_eq!(
            (said.code, said.told("reason")),
            (Some(code), Some(reason)),
            "{words:?} {said:?}"
        );
        assert!(said.told("what to do").is_some_and(|what| !what.is_empty()), "{}", said.err);
    }

    /// Returns the path of a file in the desk's directory.
    fn name(&self, name: &str) -> String {
        self.desk.path().join(name).to_str().expect("the path is UTF-8").to_owned()
    }

    fn write(&self, name: &str, text: String) -> String {
        let file = self.name(name);
        fs::write(&file, text).expect("the file is writable");
        file
    }
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn walk(directory: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("an entry").path();
        if path.is_dir() { walk(&path, files) } else { files.push(path) }
    }
}
