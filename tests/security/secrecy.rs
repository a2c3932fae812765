//! Tests that personal identifiers never get past the gateway. The test registers, affiliates,
//! verifies and erases people by CURP (the Mexican personal ID code), and sends mistyped CURPs. It
//! also sends names, social security numbers and fingerprints, in invalid requests and in sealed
//! envelopes, and stores names, contact details and case summaries. Afterwards, no file of the
//! cluster may contain any of these, and no response except those of the authorised reads. The
//! nodes log at the trace level, and a support bundle must be free of them too.

use crate::support::bundle::collect_bundle;
use crate::support::client::request_id;
use crate::support::node::Node;
use crate::support::program::{cupo, run};
use crate::support::secrets::{SecretScanner, TestPerson};
use crate::support::{Cluster, SyntheticCountry};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person as Named;
use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use tempfile::TempDir;
use tonic::transport::Channel;
use tonic::{Request, Status};

/// The operator who makes the registry calls.
const OPERATOR: v1::Author = v1::Author { principal: 3, role: v1::Role::Operator as i32 };

/// Number of test people. All are registered and affiliated; some are also verified, erased, or
/// sent with a mistyped CURP.
const PEOPLE_COUNT: usize = 300;

/// Number of people who get a sealed note. Small, because each takes six CLI runs.
const PEOPLE_WITH_NOTES: usize = 4;

/// Patient details that must not leak: a phone number, an e-mail address, a birth date, and the
/// medical reason in a case summary.
const PRIVATE_DETAILS: [&str; 4] =
    ["9517304862", "xochiquetzal@example.org", "1941-04-02", "colecistitis"];

/// A log filter that enables the trace level, and the debug level for libraries that are silenced
/// by default.
const LOG_FILTER: &str = "trace,openraft=debug,h2=debug,hyper=debug,tonic=debug,tower=debug";

/// A log filter that also enables the trace level for the libraries that handle request headers.
const LOG_FILTER_WITH_HEADERS: &str = "trace,h2=trace,hyper=trace,tonic=trace,tower=trace";

fn curp_reference(text: &str) -> Option<v1::PersonReference> {
    person_reference(Named::Curp(text.to_owned()))
}

fn person_reference(person: Named) -> Option<v1::PersonReference> {
    Some(v1::PersonReference { person: Some(person), ..Default::default() })
}

#[tokio::test(flavor = "multi_thread")]
async fn no_file_or_response_contains_a_personal_identifier() {
    let mut cluster = Cluster::configure().await;
    configure_identity_keys(&cluster, LOG_FILTER);
    cluster.bootstrap_without_policy().await;
    let client = cluster.client();
    let country = SyntheticCountry::create(&client, 0, 1).await;
    let subjects: Vec<TestPerson> = (0..PEOPLE_COUNT).map(TestPerson::new).collect();
    let channel = client.channel(0);
    let mut transcript = String::new();
    for (number, subject) in subjects.iter().enumerate() {
        let response = register(&channel, curp_reference(&subject.curp)).await;
        transcript += &format!("{:?}", response.expect("the synthetic CURP is valid"));
        if number % 3 == 0 {
            transcript += &send_invalid_requests(&channel, subject).await;
        }
    }
    for (part, batch) in subjects.chunks(100).enumerate() {
        transcript += &feed_affiliations(&channel, part as u64 + 1, batch).await;
    }
    transcript += &verify_people(&channel, &subjects).await;
    transcript += &exchange_notes(&cluster, &country, &subjects[1..=PEOPLE_WITH_NOTES]).await;
    transcript += &exchange_details(&cluster, &country, &subjects[1]).await;
    transcript += &erase_people(&channel, &subjects).await;
    transcript += &bundle_text(&cluster).await;
    // A graceful stop flushes everything that is still in memory.
    for node in &mut cluster.nodes {
        node.stop().await;
    }
    let secrets = SecretScanner::for_people(&subjects);
    let scanned_bytes = secrets.assert_absent_under(cluster.directory());
    assert!(scanned_bytes > 100_000, "only {scanned_bytes} bytes were scanned");
    assert!(transcript.len() > 10_000, "too little response text was collected");
    assert_eq!(secrets.find(transcript.as_bytes()), None, "a response leaked an identifier");
    let details = SecretScanner::for_strings("a detail", &PRIVATE_DETAILS.map(str::to_owned));
    details.assert_absent_under(cluster.directory());
    assert_eq!(details.find(transcript.as_bytes()), None, "a response leaked a detail");
}

/// Tokens must never be logged, because anyone who reads one could impersonate its subject. The
/// test sends a valid token, another cluster's token, a modified token and a malformed token. Nor
/// may a log or a support bundle contain a secret of the nodes' configuration.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "suite: stress"]
async fn no_log_or_bundle_contains_a_token_or_a_key() {
    let key_dir = TempDir::new().expect("a temporary directory");
    let file = |name: &str| key_dir.path().join(name).display().to_string();
    let token = |cluster: &str| {
        let key_file = file(cluster);
        run(cupo(&["token", "keys", "new", cluster, "--to", &key_file])).expect_success();
        let issued = run(cupo(&["token", "issue", "--keys", &key_file, "--for", "desk:17"]))
            .expect_success();
        issued.trim().to_owned()
    };
    let good = token("three");
    let foreign = token("four");
    let public_keys = file("keys.json");
    let callers = file("callers.toml");
    let published = run(cupo(&["token", "keys", "publish", &file("three")])).expect_success();
    fs::write(&public_keys, published).expect("the file is writable");
    let issuer = format!("[[issuer]]\nissuer = \"cupo://three\"\nkeys = {public_keys:?}\n");
    fs::write(&callers, format!("trust_loopback = true\n{issuer}")).expect("the file is writable");
    let mut cluster = Cluster::configure().await;
    let identity_key = configure_identity_keys(&cluster, LOG_FILTER_WITH_HEADERS);
    let sms_gateway = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let mut keys = configure_secrets(&cluster, key_dir.path(), &sms_gateway);
    keys.push(identity_key);
    for node in &cluster.nodes {
        let text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        fs::write(&node.config, format!("callers = {callers:?}\n{text}"))
            .expect("the file is writable");
    }
    cluster.bootstrap_without_policy().await;

    let changed = format!("{}x", &good[..good.len() - 1]);
    let tokens = [good, foreign, changed, "x".repeat(60)];
    let mut transcript = String::new();
    for (token, is_valid) in tokens.iter().zip([true, false, false, false]) {
        for node in 0..3 {
            let mut request = Request::new(v1::GetCallerRequest {});
            let bearer =
                format!("Bearer {token}").parse().expect("the token is a valid header value");
            request.metadata_mut().insert("authorization", bearer);
            let mut access = AccessServiceClient::new(cluster.client().channel(node));
            let response = access.get_caller(request).await;
            assert_eq!(response.is_ok(), is_valid, "{response:?}");
            transcript += &format!("{response:?}");
        }
    }
    let bundle = bundle_text(&cluster).await;
    for expected in ["tls.certificate: expires 2", "tls.authorities: expires 2", "/[redacted]"] {
        assert!(bundle.contains(expected), "the bundle lacks {expected:?}");
    }
    transcript += &bundle;
    for node in &mut cluster.nodes {
        node.stop().await;
        transcript += &node.read_log();
    }
    let leaked_key = SecretScanner::for_strings("a key", &keys).find(transcript.as_bytes());
    assert_eq!(leaked_key, None, "a log or the bundle leaked a key");
    // Search for each part of a token separately, because a partial leak matters too.
    let parts: Vec<String> =
        tokens.iter().flat_map(|token| token.split('.')).map(str::to_owned).collect();
    let secrets = SecretScanner::for_strings("a token", &parts);
    assert!(secrets.assert_absent_under(cluster.directory()) > 100_000);
    assert_eq!(secrets.find(transcript.as_bytes()), None, "a response leaked a token");
}

/// Returns the text of all files in a support bundle.
async fn bundle_text(cluster: &Cluster) -> String {
    let files = collect_bundle(cluster).await;
    for node in &cluster.nodes {
        let details = &files[&format!("node-{}/debug-log.txt", node.id)];
        assert!(details.contains("request finished"), "the bundle has no detailed log");
    }
    files.into_values().collect()
}

/// Gives the nodes TLS keys, a signing key, and an SMS gateway with a secret and a token in its URL.
/// Writes the files to `folder`, and returns a part of each secret.
fn configure_secrets(cluster: &Cluster, folder: &Path, sms_gateway: &TcpListener) -> Vec<String> {
    let url_token = "t0ken-in-the-url";
    let gateway_secret = "Z2F0ZXdheS1zZWNyZXQtZm9yLXRoaXMtdGVzdCEh";
    let signing_key = "5ec2e7".repeat(11)[..64].to_owned();
    let path = |name: &str| folder.join(name).display().to_string();
    let private_file = |name: &str, text: &str| {
        fs::write(path(name), text).expect("the directory is writable");
        fs::set_permissions(path(name), fs::Permissions::from_mode(0o600)).expect("it exists");
        path(name)
    };
    let append = |file: &Path, lines: String| {
        let text = fs::read_to_string(file).expect("the file exists");
        fs::write(file, text + &lines).expect("the file is writable");
    };
    let address = sms_gateway.local_addr().expect("the listener has an address");
    let messages = format!(
        "[messages]\npublic_url = \"http://{}\"\ngateway = \"http://{address}/send?key={url_token}\"\n\
         gateway_secret = {:?}\n",
        cluster.nodes[0].address,
        private_file("gateway", gateway_secret)
    );
    append(&cluster.config_file(), messages);
    let certificate = |args: &[&str]| {
        run(cupo(&[&["certificate"], args, &["--in", &path("tls")]].concat())).expect_success()
    };
    certificate(&["authority", "three"]);
    let mut secrets = vec![url_token.to_owned(), gateway_secret.to_owned(), signing_key.clone()];
    for Node { id, config, .. } in &cluster.nodes {
        certificate(&["node", &id.to_string(), "--address", "127.0.0.1"]);
        let [own, key] = ["pem", "key"].map(|kind| path(&format!("tls/node-{id}.{kind}")));
        let lines = format!(
            "signing_key = {:?}\n[tls]\ncertificate = {own:?}\nkey = {key:?}\nauthorities = {:?}\n",
            private_file("signing", &signing_key),
            path("tls/authority.pem")
        );
        append(config, lines);
        let key = fs::read_to_string(key).expect("the key was written");
        secrets.push(key.lines().nth(1).expect("the key has a body").to_owned());
    }
    secrets
}

/// Gives all nodes the same identity key, readable only by its owner, and sets their log filter.
/// Returns the key.
fn configure_identity_keys(cluster: &Cluster, log: &str) -> String {
    // Nodes that log this much miss heartbeats on a slow machine.
    cluster.slow_down_elections(5);
    let keys = cluster.directory().join("identity-keys.toml");
    let secret: String =
        (0..32_u8).map(|byte| format!("{:02x}", byte.wrapping_mul(37) ^ 0x5a)).collect();
    let text = format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\"\n");
    fs::write(&keys, text).expect("the directory is writable");
    fs::set_permissions(&keys, fs::Permissions::from_mode(0o600)).expect("permissions can be set");
    for node in &cluster.nodes {
        let mut text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        text = format!("identity_keys = \"{}\"\nlog = {log:?}\n{text}", keys.display());
        fs::write(&node.config, text).expect("the file is writable");
    }
    secret
}

async fn register(
    channel: &Channel,
    person: Option<v1::PersonReference>,
) -> Result<v1::PersonResponse, Status> {
    let author = Some(OPERATOR);
    let request_id = request_id();
    let request = v1::RegisterPersonRequest { person, author, request_id, ..Default::default() };
    let mut people = PeopleServiceClient::new(channel.clone());
    people.register_person(request).await.map(tonic::Response::into_inner)
}

/// Sends requests that must be rejected, and returns the errors: a wrong check digit; a CURP, a
/// social security number and a name in the wrong fields; and a fingerprint, which is never
/// accepted.
async fn send_invalid_requests(channel: &Channel, subject: &TestPerson) -> String {
    let TestPerson { curp, nss, name, fingerprint } = subject;
    let digit = if curp.ends_with('0') { '1' } else { '0' };
    let with_label = |label: &str| {
        let kind = v1::Standing::Unidentified.into();
        let clues = "OCIMB000011".into();
        person_reference(Named::Temporary(v1::TemporaryIdentifier {
            kind,
            clues,
            label: label.to_owned(),
        }))
    };
    let with_fingerprint = v1::PersonReference {
        person: Some(Named::Curp(curp.clone())),
        fingerprint: fingerprint.clone().into(),
        ..Default::default()
    };
    let mistyped = curp_reference(&format!("{}{digit}", &curp[..17]));
    let wrong = [
        mistyped,
        curp_reference(nss),
        curp_reference(name),
        with_label(curp),
        with_label(nss),
        with_label(name),
    ];
    let mut transcript = String::new();
    for person in wrong.into_iter().chain([Some(with_fingerprint)]) {
        transcript += &format!(
            "{:?}",
            register(channel, person).await.expect_err("the identifier is rejected")
        );
    }
    // A plaintext note sent in place of a sealed envelope is rejected.
    let attach = v1::AttachEnvelopeRequest {
        name: "bookings/0".to_owned(),
        sealed: subject.note().into(),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    let mut desk = BookingServiceClient::new(channel.clone());
    let plain = desk.attach_envelope(attach).await.expect_err("plaintext is rejected");
    transcript + &format!("{plain:?}")
}

async fn feed_affiliations(channel: &Channel, sequence: u64, batch: &[TestPerson]) -> String {
    let line = |subject: &TestPerson| v1::AffiliationLine {
        person: curp_reference(&subject.curp),
        coverage: v1::Coverage::Active.into(),
        from_date: "2020-01-01".into(),
        until_date: String::new(),
        details: None,
    };
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence,
        lines: batch.iter().map(line).collect(),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    let mut people = PeopleServiceClient::new(channel.clone());
    let response =
        people.feed_affiliations(feed).await.expect("the feed part is accepted").into_inner();
    assert_eq!((response.changed, response.unknown), (batch.len() as u32, 0));
    format!("{response:?}")
}

async fn verify_people(channel: &Channel, subjects: &[TestPerson]) -> String {
    let mut people = PeopleServiceClient::new(channel.clone());
    let mut transcript = String::new();
    for subject in subjects.iter().step_by(7) {
        let verify = v1::VerifyRequest {
            person: curp_reference(&subject.curp),
            institution_code: "IMB".into(),
            ..Default::default()
        };
        let response = people.verify(verify).await.expect("verification succeeds").into_inner();
        assert!(response.permitted, "{response:?}");
        transcript += &format!("{response:?}");
    }
    transcript
}

/// For each person, books a bed, seals a note with their identifiers for the booked hospital,
/// attaches the envelope to the booking, and releases it to the hospital. Returns the CLI output.
/// The desk's and hospital's own files are outside the cluster and are not scanned.
async fn exchange_notes(
    cluster: &Cluster,
    country: &SyntheticCountry,
    batch: &[TestPerson],
) -> String {
    let files = TempDir::new().expect("a temporary directory");
    let name = |name: &str| files.path().join(name).display().to_string();
    let key = name("key.toml");
    let curp = name("curp");
    let note = name("note");
    let sealed = name("sealed");
    let released_file = name("handed");
    let desk = ["--author", "desk:7"];
    let hospital = ["--author", "facility:9"];
    let mut transcript = String::new();
    let mut run_ok = async |args: &[&str]| {
        let output = cluster.cli(args).await;
        transcript += &output.err;
        output.expect_success()
    };
    let clues = &country.ward()["facilities/".len()..][..11];
    run_ok(&["envelope", "key", "new", "--facility", clues, "--to", &key]).await;
    run_ok(&[&["envelope", "key", "publish", &key], &hospital[..]].concat()).await;
    let mut output = String::new();
    for subject in batch {
        fs::write(&curp, &subject.curp).expect("the file is writable");
        fs::write(&note, subject.note()).expect("the file is writable");
        let register = ["person", "register", "--curp", &curp, "-o", "json"];
        let registered = run_ok(&[&register[..], &desk].concat()).await;
        let person = json_field(&registered, "number");
        let book = ["booking", "create", country.ward(), "--person", &person, "-o", "json"];
        let booked = run_ok(&[&book[..], &desk].concat()).await;
        let booking = json_field(&booked, "id");
        let target = ["--booking", &booking, "--person", &person];
        run_ok(&[&["envelope", "seal", &note, "--to", &sealed], &target[..]].concat()).await;
        let attached =
            run_ok(&[&["envelope", "attach", &booking, &sealed], &desk[..]].concat()).await;
        let release = ["envelope", "release", &booking, "--to", &released_file];
        let released = run_ok(&[&release[..], &hospital].concat()).await;
        output += &[registered, booked, attached, released].concat();
        let envelope = fs::read(&released_file).expect("the envelope was released");
        output += &String::from_utf8_lossy(&envelope);
        assert_eq!(
            SecretScanner::for_people(batch).find(&envelope),
            None,
            "the envelope contains plaintext"
        );
    }
    transcript + &output
}

/// Stores the details of the person who has booking 0 and a summary of that booking, sends invalid
/// details, and checks that the hospital can read the valid ones. Returns all other CLI output.
async fn exchange_details(
    cluster: &Cluster,
    country: &SyntheticCountry,
    subject: &TestPerson,
) -> String {
    let [phone, email, birth_date, reason] = PRIVATE_DETAILS;
    let files = TempDir::new().expect("a temporary directory");
    let file = |name: &str, text: &str| {
        fs::write(files.path().join(name), text).expect("the file is writable");
        files.path().join(name).display().to_string()
    };
    let clues = &country.ward()["facilities/".len()..][..11];
    let staff = ["--author", "facility:9", "--at-facility", clues];
    let details =
        async |args: &[&str]| cluster.cli(&[&["person", "details"], args, &staff].concat()).await;
    cluster.cli(&["policy", "put", "--author", "operator:3"]).await.expect_success();

    let curp = file("curp", &subject.curp);
    let name = &subject.name;
    let valid =
        format!("full_name = {name}\nphone = {phone}\nemail = {email}\nbirth_date = {birth_date}");
    let set = details(&["set", "--curp", &curp, "--from", &file("valid", &valid)]).await;
    let mut transcript = set.expect_success();
    for invalid in [format!("phone = {phone}0"), format!("email = {email}@"), name.clone()] {
        let rejected =
            details(&["set", "--curp", &curp, "--from", &file("invalid", &invalid)]).await;
        assert!(rejected.out.is_empty() && !rejected.err.is_empty(), "the details are rejected");
        transcript += &rejected.err;
    }
    transcript += &details(&["summary", "bookings/0", "--reason", reason]).await.expect_success();

    let shown = details(&["show", "--curp", &curp, "-o", "json"]).await.expect_success();
    assert_eq!(json_field(&shown, "phone"), format!("+52{phone}"));
    let listed = details(&["list", "bookings/0", "-o", "json"]).await.expect_success();
    assert_eq!(json_field(&listed, "reason"), reason);
    let found = details(&["search", &file("query", name), "-o", "json"]).await.expect_success();
    assert_eq!(&json_field(&found, "full_name"), name);
    transcript
}

/// Returns a field of the single record that a command printed as JSON.
fn json_field(printed: &str, key: &str) -> String {
    let printed: serde_json::Value = serde_json::from_str(printed).expect("the output is JSON");
    let record = printed.as_array().map_or(&printed, |records| &records[0]);
    record[key].as_str().map_or_else(|| record[key].to_string(), str::to_owned)
}

async fn erase_people(channel: &Channel, subjects: &[TestPerson]) -> String {
    let mut people = PeopleServiceClient::new(channel.clone());
    let mut transcript = String::new();
    for subject in subjects.iter().step_by(50) {
        let person = curp_reference(&subject.curp);
        let author = Some(OPERATOR);
        let request_id = request_id();
        let erase = v1::ErasePersonRequest { person, author, request_id, ..Default::default() };
        people.erase_person(erase).await.expect("the person is registered");
        let person = curp_reference(&subject.curp);
        let get = v1::GetPersonRequest { person, author, ..Default::default() };
        let error = people.get_person(get).await.expect_err("an erased person is not found");
        transcript += &format!("{error:?}");
    }
    transcript
}

#[test]
fn secret_scanner_finds_each_kind_of_identifier() {
    let subjects: Vec<TestPerson> = (0..PEOPLE_COUNT).map(TestPerson::new).collect();
    for output in
        [|person: &TestPerson| person.curp.clone(), |person: &TestPerson| person.nss.clone()]
    {
        let mut distinct: Vec<String> = subjects.iter().map(output).collect();
        distinct.sort();
        distinct.dedup();
        assert_eq!(distinct.len(), PEOPLE_COUNT, "identifiers are unique");
    }
    let secrets = SecretScanner::for_people(&subjects);
    let TestPerson { curp, nss, name, fingerprint } = &subjects[7];
    let bytes = prost_types::Any { type_url: String::new(), value: fingerprint.clone() };
    for (text, expected) in [
        (format!("… person.curp: {curp} …").into_bytes(), Some("a CURP")),
        (format!("… {nss}").into_bytes(), Some("a social security number")),
        (name.clone().into_bytes(), Some("a name")),
        ([&[0; 9], &fingerprint[..]].concat(), Some("a biometric")),
        (format!("{fingerprint:?}").into_bytes(), Some("a biometric")),
        (format!("{bytes:?}").into_bytes(), Some("a biometric")),
        (b"nobody".to_vec(), None),
    ] {
        let found = secrets.find(&text).map(|(kind, _)| kind);
        assert_eq!(found, expected, "{}", String::from_utf8_lossy(&text));
    }
}
