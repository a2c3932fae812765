//! Tests of accepted and rejected configurations.

use super::origin::Origin;
use super::{ConfigurationError, NodeFlags, node, read};
use crate::limits;
use std::path::{Path, PathBuf};

const CLUSTER_TOML: &str = "name = \"three\"\n";
const NODE_TOML: &str = "node = 1\ndata = \"here\"\n";

struct Files(tempfile::TempDir);

impl Files {
    fn new(cluster: &str, node: &str) -> Self {
        let folder = tempfile::tempdir().expect("create a temporary directory");
        std::fs::write(folder.path().join("cluster.toml"), cluster).expect("written");
        std::fs::write(folder.path().join("node.toml"), node).expect("written");
        Self(folder)
    }

    fn node(&self) -> PathBuf {
        self.0.path().join("node.toml")
    }
}

fn example(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster/three").join(file)
}

#[test]
fn invalid_configuration_error_names_the_problem() {
    #[track_caller]
    fn assert_rejected(cluster: &str, node: &str, expected: &str) {
        let files = Files::new(cluster, node);
        let error = read(&files.node(), None, &NodeFlags::default()).expect_err(expected);
        let message = error.to_string().replace(&files.0.path().display().to_string(), "");
        assert!(message.contains(expected), "{message:?} does not contain {expected:?}");
    }
    assert_rejected(
        "nome = \"three\"",
        NODE_TOML,
        "unknown key nome (/cluster.toml); did you mean name?",
    );
    assert_rejected("", NODE_TOML, "name: \"\" is not within");
    assert_rejected("name = \"Three\"", NODE_TOML, "name: \"Three\" is not within");
    assert_rejected("name = ", NODE_TOML, "/cluster.toml: ");
    assert_rejected(
        "name = \"a\"\nincarnation = \"first\"",
        NODE_TOML,
        "incarnation (/cluster.toml): ",
    );
    assert_rejected("name = \"a\"\nincarnation = 0", NODE_TOML, "incarnation: 0 is not within 1");
    assert_rejected(
        "name = \"a\"\n[consensus]\nelection_minimum_milliseconds = 200",
        NODE_TOML,
        "consensus.election_minimum_milliseconds: 200 is not within 300..=60000 ms",
    );
    assert_rejected(
        "name = \"a\"\n[consensus]\nelection_maximum_milliseconds = 300",
        NODE_TOML,
        "consensus.election_maximum_milliseconds: 300 is not within 301..=120000 ms",
    );
    assert_rejected(
        "name = \"a\"\n[[members]]\nnode = 1\naddress = \"127.0.0.1:1\"\nport = 3",
        NODE_TOML,
        "unknown field `port`",
    );
    assert_rejected(
        "name = \"a\"\n[[members]]\nnode = 1\naddress = \"127.0.0.1:1\"\n\
         [[members]]\nnode = 1\naddress = \"127.0.0.1:2\"",
        NODE_TOML,
        "members: [1] is not within node IDs of 1 or more, without duplicates",
    );
    let members = |one: &str, other: &str| {
        format!(
            "name = \"a\"\n[[members]]\nnode = 1\naddress = \"{one}\"\n\
             [[members]]\nnode = 2\naddress = \"{other}\""
        )
    };
    let not_loopback = "is not a loopback address, and tls.certificate is not set";
    assert_rejected(&members("127.0.0.1:1", "10.0.0.1:2"), NODE_TOML, not_loopback);
    assert_rejected(
        &members("127.0.0.1:1", "0.0.0.0:2"),
        NODE_TOML,
        "members: 0.0.0.0:2 is not within an address",
    );
    assert_rejected(
        &members("127.0.0.1:1", "127.0.0.1:1"),
        NODE_TOML,
        "nodes 1 and 2 both need 127.0.0.1:1",
    );
    assert_rejected(
        &members("127.0.0.1:1", "127.0.0.1:101"),
        NODE_TOML,
        "1 and 2 both need 127.0.0.1:101",
    );
    assert_rejected(
        &members("127.0.0.1:7411", "127.0.0.1:7412"),
        "node = 2\ndata = \"x\"\nlisten = \"127.0.0.1:7411\"",
        "127.0.0.1:7411 differs from 127.0.0.1:7412, the address of node 2 in cluster.toml",
    );
    for invalid in ["[]", "[\"mx\"]", "[\"US\", \"MX\"]", "[\"MX\", \"MX\"]"] {
        let cluster = format!("name = \"a\"\njurisdictions = {invalid}");
        assert_rejected(&cluster, NODE_TOML, "is not within a list of upper-case ISO 3166-1");
    }
    let abroad = |country: &str| format!("node = 1\ndata = \"x\"\njurisdiction = {country:?}");
    assert_rejected(
        CLUSTER_TOML,
        &abroad("Mexico"),
        "jurisdiction: \"Mexico\" is not within MX …: ISO 3166-1",
    );
    let page = "node = 1\ndata = \"x\"\norigins = \"https://a.mx, https://b.mx/app\"";
    assert_rejected(
        CLUSTER_TOML,
        page,
        "origins: \"https://b.mx/app\" is not within https://citas.example.mx",
    );
    assert_rejected(
        CLUSTER_TOML,
        &abroad("US"),
        "US is not among the jurisdictions that cluster.toml allows (MX)",
    );
    assert_rejected(CLUSTER_TOML, "data = \"here\"", "node: 0 is not within 1");
    assert_rejected(CLUSTER_TOML, "node = 1", "data: \"\" is not within a directory");
    assert_rejected(CLUSTER_TOML, "node = 1\ndatos = \"here\"", "did you mean data?");
    assert_rejected(
        CLUSTER_TOML,
        "node = 1\ndata = \"x\"\nworker_thread = 2",
        "did you mean worker_threads?",
    );
    assert_rejected(
        CLUSTER_TOML,
        "node = 1\ndata = \"x\"\nlisten = \"0.0.0.0:7401\"",
        not_loopback,
    );
    let partial_tls = "node = 1\ndata = \"x\"\n[tls]\ncertificate = \"node.pem\"";
    assert_rejected(
        CLUSTER_TOML,
        partial_tls,
        "tls.key: \"\" is not within the path of a PEM file",
    );
    assert_rejected(
        CLUSTER_TOML,
        "node = 1\ndata = \"x\"\nlisten = \"127.0.0.1:0\"",
        "listen: 0 is not within",
    );
    assert_rejected(CLUSTER_TOML, "node = 1\ndata = \"x\"\nlisten = \"localhost\"", "/node.toml");
    assert_rejected(
        CLUSTER_TOML,
        "node = 1\ndata = \"x\"\nworker_threads = 0",
        "worker_threads: 0 is not",
    );
    assert_rejected(
        CLUSTER_TOML,
        "node = 1\ndata = \"x\"\n[admission]\ncaller_commands_per_second = 1000001",
        "admission.caller_commands_per_second: 1000001 is not within 1..=1000000 1/s",
    );
}

#[test]
fn non_loopback_listen_needs_tls_callers_and_member_address() {
    let tls = "[tls]\ncertificate = \"a.pem\"\nkey = \"a.key\"\nauthorities = \"b.pem\"";
    let members = "name = \"a\"\n[[members]]\nnode = 1\naddress = \"10.0.0.1:7401\"";
    let listens = |address: &str, callers: &str| {
        let node = format!("node = 1\ndata = \"x\"\nlisten = {address:?}\n{callers}{tls}");
        let files = Files::new(members, &node);
        read(&files.node(), None, &NodeFlags::default()).map(|read| read.node.has_tls())
    };
    let with_callers = "callers = \"c.toml\"\n";
    for address in ["10.0.0.1:7401", "0.0.0.0:7401", "[::]:7401"] {
        assert!(
            listens(address, with_callers).expect("it matches the member address"),
            "{address}"
        );
    }
    for address in ["10.0.0.2:7401", "0.0.0.0:7402"] {
        let error = listens(address, with_callers).expect_err("it differs from the member address");
        assert!(matches!(error, ConfigurationError::ListenMismatch { .. }), "{error}");
    }
    let error = listens("10.0.0.1:7401", "").expect_err("callers are not authenticated");
    assert!(error.to_string().ends_with("callers is not set"), "{error}");
}

#[test]
fn missing_file_is_named_in_the_error() {
    let error = read(Path::new("/nowhere/node.toml"), None, &NodeFlags::default())
        .expect_err("the file does not exist");
    assert!(matches!(error, ConfigurationError::Unreadable { ref file, .. }
        if file == "/nowhere/node.toml"));
}

#[test]
fn precedence_is_flags_variables_files_defaults() {
    let files = Files::new(CLUSTER_TOML, NODE_TOML);
    let variables = [
        ("CUPO_NODE_DATA", "of the environment"),
        ("CUPO_NODE_ADMISSION__IN_FLIGHT", "17"),
        ("CUPO_CLUSTER", "127.0.0.1:1"),
    ];
    let flags = NodeFlags { listen: None, data: Some("of the flag".into()) };
    let environment = variables.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let (node, values) =
        node::read(&files.node(), &flags, environment.into_iter()).expect("a valid configuration");
    assert_eq!(node.data, Path::new("of the flag"));
    assert_eq!(node.admission.in_flight, 17);
    let origin = |key: &str| {
        let entry = values.iter().find(|value| value.key == key).expect("every key is listed");
        entry.origin.clone()
    };
    assert_eq!(origin("data"), Origin::Flag("data".into()));
    assert_eq!(
        origin("admission.in_flight"),
        Origin::Environment("CUPO_NODE_ADMISSION__IN_FLIGHT".into())
    );
    assert_eq!(origin("node"), Origin::File(files.node().display().to_string()));
    assert_eq!(origin("stop_seconds"), Origin::Default);

    let unknown = [("CUPO_NODE_DATTA".to_owned(), "x".to_owned())];
    let error = node::read(&files.node(), &NodeFlags::default(), unknown.into_iter())
        .expect_err("a misspelt variable is rejected");
    assert_eq!(error.to_string(), "unknown key datta ($CUPO_NODE_DATTA); did you mean data?");
}

#[test]
fn fingerprint_covers_only_cluster_wide_values() {
    let fingerprint = |cluster: &str| {
        let files = Files::new(cluster, NODE_TOML);
        let read = read(&files.node(), None, &NodeFlags::default()).expect("a valid configuration");
        (read.cluster.fingerprint(), read.cluster.id())
    };
    let plain = fingerprint(CLUSTER_TOML);
    assert_eq!(plain, fingerprint("# why\nincarnation = 1\nname = \"three\""));
    let members = "name = \"three\"\n[[members]]\nnode = 1\naddress = \"127.0.0.1:7401\"";
    assert_eq!(plain, fingerprint(members));
    let home = fingerprint("name = \"three\"\njurisdictions = [\"MX\"]");
    assert_eq!(plain, home);
    let abroad = fingerprint("name = \"three\"\njurisdictions = [\"MX\", \"US\"]");
    assert_ne!(plain.0, abroad.0);
    let slower = fingerprint("name = \"three\"\n[consensus]\nheartbeat_milliseconds = 99");
    assert_ne!(plain.0, slower.0);
    assert_eq!(plain.1, slower.1);
    let other = fingerprint("name = \"three\"\nincarnation = 2");
    assert_ne!(plain.0, other.0);
    assert_ne!(plain.1, other.1);
}

#[test]
fn example_configuration_is_valid() {
    let mut fingerprints = Vec::new();
    for number in 1..=3 {
        let file = example(&format!("node-{number}.toml"));
        let read = read(&file, None, &NodeFlags::default()).expect("the example files are valid");
        assert_eq!(read.node.node, number);
        let member = read.cluster.members.iter().find(|member| member.node == number);
        assert_eq!(member.map(|member| member.address.clone()), Some(read.node.listen.into()));
        assert_eq!(limits::MEMBERS_MAX.min(3), read.cluster.members.len());
        fingerprints.push(read.cluster.fingerprint());
    }
    fingerprints.dedup();
    assert_eq!(fingerprints.len(), 1);
}

#[test]
fn explicit_rate_limits_override_defaults() {
    const UNLIMITED: u64 = 1_000_000;
    // Returns the total, institution, desk, anonymous, citizen, facility and operator limits,
    // followed by the two loopback limits (total and per caller).
    let rates = |callers: &str, admission: &str| {
        let node = format!("{NODE_TOML}callers = {callers:?}\n[admission]\n{admission}");
        let files = Files::new(CLUSTER_TOML, &node);
        let read = read(&files.node(), None, &NodeFlags::default()).expect("a valid file");
        let kinds =
            ["", "institution_", "caller_", "anonymous_", "citizen_", "facility_", "operator_"];
        let reported = kinds.map(|kind| {
            let key = format!("admission.{kind}commands_per_second");
            let entry = read.values.iter().find(|value| value.key == key).expect("a listed key");
            entry.value.parse::<u64>().expect("a number")
        });
        assert_eq!(reported[4], read.node.admission.citizen_commands_per_second);
        (reported, [read.node.admission.loopback.total, read.node.admission.loopback.caller])
    };
    assert_eq!(rates("", ""), ([UNLIMITED; 7], [UNLIMITED; 2]));
    assert_eq!(rates("c", ""), ([20_000, 5_000, 100, 100, 20, 1_000, 2_000], [UNLIMITED; 2]));
    assert_eq!(
        rates("c", "caller_commands_per_second = 50000"),
        ([50_000; 7], [UNLIMITED, 50_000])
    );
    assert_eq!(
        rates("c", "caller_commands_per_second = 7\noperator_commands_per_second = 9000"),
        ([20_000, 9_000, 7, 7, 7, 7, 9_000], [UNLIMITED, 7])
    );
    assert_eq!(rates("c", "commands_per_second = 50"), ([50, 50, 50, 50, 20, 50, 50], [50; 2]));
}

#[test]
fn public_certificate_needs_its_key_and_the_node_certificate() {
    let node_tls = "certificate = 'a'\nkey = 'b'\nauthorities = 'c'\n";
    for (tls, missing) in [
        (format!("{node_tls}public_certificate = 'd'"), "tls.public_key"),
        (format!("{node_tls}public_key = 'e'"), "tls.public_certificate"),
        ("public_certificate = 'd'\npublic_key = 'e'".to_owned(), "tls.certificate"),
    ] {
        let files = Files::new(CLUSTER_TOML, &format!("{NODE_TOML}[tls]\n{tls}"));
        let error = read(&files.node(), None, &NodeFlags::default()).expect_err(missing);
        assert!(error.to_string().starts_with(missing), "{error}");
    }
}

#[test]
fn publishing_slots_needs_a_valid_fhir_url() {
    for (fhir, is_valid) in [
        ("publish_slots = true\nurl = 'https://citas.example.mx/fhir'", true),
        ("url = 'http://[::1]:7401/fhir'", true),
        ("publish_slots = true", false),
        ("url = 'citas.example.mx/fhir'", false),
        ("url = 'https://citas.example.mx/fhir/'", false),
        ("url = 'https:///fhir'", false),
    ] {
        let files = Files::new(CLUSTER_TOML, &format!("{NODE_TOML}[fhir]\n{fhir}"));
        let error = read(&files.node(), None, &NodeFlags::default()).err();
        let names_url = error.map(|error| error.to_string().starts_with("fhir.url"));
        assert_eq!(names_url, (!is_valid).then_some(true), "{fhir}");
    }
}

#[test]
fn sites_are_complete_and_outside_the_fingerprint() {
    let load = |top: &str, sites: [&str; 2]| {
        let member = |node: usize| {
            let site = sites[node - 1];
            format!(
                "[[members]]\nnode = {node}\naddress = '127.0.0.1:740{node}'\nsite = '{site}'\n"
            )
        };
        let files =
            Files::new(&format!("{CLUSTER_TOML}{top}\n{}{}", member(1), member(2)), NODE_TOML);
        read(&files.node(), None, &NodeFlags::default()).map(|config| config.cluster)
    };

    let plain = load("", ["", ""]).expect("sites are optional");
    let placed = load("leader_site = 'mty'", ["cdmx", "mty"]).expect("valid sites");
    assert_eq!(placed.fingerprint(), plain.fingerprint());
    assert_eq!([1, 2, 3].map(|node| placed.is_in_leader_site(node)), [false, true, false]);
    assert!(!plain.is_in_leader_site(1));

    for (top, sites, expected) in [
        ("", ["cdmx", ""], "node 2"),
        ("", ["cdmx", "Nuevo León"], "members.site"),
        ("leader_site = 'gdl'", ["cdmx", "mty"], "cdmx, mty"),
        ("documents.sites = ['']", ["cdmx", "mty"], "documents.sites"),
    ] {
        let message = load(top, sites).expect_err(expected).to_string();
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn digests_cover_shared_settings_and_file_contents() {
    let digests = |settings: &str, roads: &str| {
        let files = Files::new(CLUSTER_TOML, "");
        let table = files.0.path().join("roads.csv");
        std::fs::write(&table, roads).expect("written");
        let text = format!("{NODE_TOML}measured_ways = {table:?}\n{settings}");
        std::fs::write(files.node(), text).expect("written");
        read(&files.node(), None, &NodeFlags::default()).expect("valid").setting_digests(|_| true)
    };
    let usual = digests("", "1,2,60");
    let differing = |settings: &str, roads: &str| -> Vec<String> {
        let others = digests(settings, roads).into_iter();
        others.filter(|(key, digest)| usual[key] != *digest).map(|(key, _)| key).collect()
    };

    assert_eq!(differing("log = 'warn'\noccupancy.high_percent = 70", "1,2,60"), [""; 0]);
    assert_eq!(differing("", "1,2,61"), ["measured_ways"]);
    assert_eq!(differing("occupancy.high_percent = 71", "1,2,60"), ["occupancy.high_percent"]);

    let keys: std::collections::BTreeSet<u64> = usual.values().map(|it| it >> 32).collect();
    assert_eq!(keys.len(), usual.len(), "two keys have the same hash");
}
