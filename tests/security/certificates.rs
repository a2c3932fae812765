//! Under booking load, a cluster moves to TLS, renews all its certificates and revokes some. Only
//! the revoked ones are rejected.

use crate::faults::network::{among_namespaces, machines};
use crate::support::client::within;
use crate::support::desk::{booking, legs};
use crate::support::nation::somebody;
use crate::support::node::Node;
use crate::support::page::{Section, Terminal};
use crate::support::program::{cupo, root, run};
use crate::support::{Client, Cluster, Desk, Load, Nation, reason_of, verdict};
use auth::Outgoing;
use std::fs;
use std::net::Ipv4Addr;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use tonic::{Request, Status};
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{ErrorReason, GetStatusRequest};

/// The timeout of each request.
const PATIENCE: Duration = Duration::from_secs(20);

/// How long a node may take to load new files on a busy machine.
const SEEN_WITHIN: Duration = Duration::from_secs(15);

/// The directory of the cluster's CA.
struct Certificates(PathBuf);

impl Certificates {
    fn make(&self, words: &str) {
        let mut command = cupo(&["certificate"]);
        run({
            command.args(words.split(' ')).arg("--in").arg(&self.0);
            command
        })
        .done();
    }

    fn nodes(&self, days: u16) {
        for node in 1..=3 {
            self.make(&format!("node {node} --address {} --days {days}", machine(node - 1)));
        }
    }

    /// Adds the TLS files to a node's configuration.
    fn secure(&self, node: &Node) {
        let (files, config, node) = (self.0.display(), &node.config, node.number);
        let text = fs::read_to_string(config).expect("the file exists");
        let tls = format!(
            "{text}\n[tls]\ncertificate = \"{files}/node-{node}.pem\"\n\
             key = \"{files}/node-{node}.key\"\nauthorities = \"{files}/authority.pem\"\n\
             revoked = \"{files}/revoked.pem\"\n"
        );
        fs::write(config, tls).expect("the file is writable");
    }

    /// Returns the client TLS settings that present the named certificate.
    fn outgoing(&self, name: &str) -> Outgoing {
        let (own, key) = (self.0.join(format!("{name}.pem")), self.0.join(format!("{name}.key")));
        let authority = self.0.join("authority.pem");
        Outgoing::new(Some(&authority), Some((&own, &key))).expect("the files are valid")
    }
}

/// Returns a node's address in the network namespaces. Its certificate is also valid for loopback.
fn machine(nth: usize) -> Ipv4Addr {
    Ipv4Addr::new(10, 77, 0, nth as u8 + 1)
}

fn caller(cluster: &Cluster, tls: &Outgoing) -> Client {
    Client::secured(cluster.nodes.iter().map(|node| node.address.as_str()), tls)
}

async fn is_answered(client: &Client, at: usize) -> bool {
    let request = within(Duration::from_secs(1), GetStatusRequest {});
    ClusterServiceClient::new(client.channel(at)).get_status(request).await.is_ok()
}

/// Returns the smallest number of TLS file reloads among the nodes.
fn changes(cluster: &Cluster) -> usize {
    let of = |node: &Node| node.words().matches("the files of TLS have changed").count();
    cluster.nodes.iter().map(of).min().unwrap_or_default()
}

/// Waits until a condition holds.
async fn comes<F: Future<Output = bool>>(what: &str, mut is: impl FnMut() -> F) {
    let until = Instant::now() + SEEN_WITHIN;
    while !is().await {
        assert!(Instant::now() < until, "timed out waiting until {what}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificate_changes_reject_only_revoked_callers() {
    let mut cluster = Cluster::start().await;
    let nation = Nation::found(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), nation, PATIENCE);
    let load = Load::start(&desk, 2, 3);
    let certificates = Certificates(cluster.directory().join("certificates"));
    certificates.make("authority three");
    certificates.nodes(30);
    certificates.make("author operator:1");
    certificates.make("facility OCIMB000011");

    // Restart node by node. On one machine the others can still use plaintext meanwhile.
    for at in 0..3 {
        certificates.secure(&cluster.nodes[at]);
        cluster.nodes[at].stop().await;
        cluster.nodes[at].start();
        cluster.ready().await;
    }
    let operator = caller(&cluster, &certificates.outgoing("operator-1"));
    let ward = caller(&cluster, &certificates.outgoing("facility-OCIMB000011"));
    let secured = Desk { client: operator.into(), ..desk.clone() };
    let more = Load::start(&secured, 2, 4);
    assert!(is_answered(&ward, 0).await, "the certificate is accepted");

    let given = desk.notes.given();
    certificates.nodes(90);
    // Two renewals between two polls of the files would count as one.
    comes("every node has its new files", async || changes(&cluster) >= 1).await;
    certificates.make("author operator:1");
    let follower = (cluster.leader().await + 1) % 3;
    certificates.make("revoke facility:OCIMB000011");
    comes("the facility's systems are rejected", async || !is_answered(&ward, 0).await).await;
    certificates.make(&format!("revoke node:{}", follower + 1));
    let client = cluster.client();
    let is_ready = async || client.status(follower).await.is_ok_and(|status| status.ready);
    comes("the node is isolated", async || !is_ready().await).await;
    certificates.nodes(90);
    comes("the node is back with a new certificate", is_ready).await;
    assert!(desk.notes.given() > given, "nothing was booked meanwhile");
    comes("every node has new files again", async || changes(&cluster) >= 2).await;
    more.stop().await;
    verdict(&mut cluster, &desk, load, "certificates renewed and revoked").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn web_ui_uses_https_and_certificate_selects_portal() {
    let mut cluster = Cluster::files().await;
    let certificates = Certificates(cluster.directory().join("certificates"));
    certificates.make("authority three");
    certificates.nodes(30);
    cluster.nodes.iter().for_each(|node| certificates.secure(node));
    cluster.begin().await;
    let nation = Nation::found(&cluster.client(), 0, 1).await;
    cluster.agreed().await;
    let clues = nation.facilities[0].trim_start_matches("facilities/");
    certificates.make(&format!("facility {clues}"));
    let own = format!("--cert facility-{clues}.pem --key facility-{clues}.key");
    for version in ["--http1.1", "--http2"] {
        for (shown, page, expected) in [
            ("", "", "Hay cupo"),
            ("", "ward/", "location: /web/ward/sign-in"),
            (&own, "ward/", "En camino"),
            (&own, "auditor/", "location: /web/auditor/sign-in"),
        ] {
            let mut curl = std::process::Command::new("curl");
            curl.args(["-sSi", "--noproxy", "*", "--cacert", "authority.pem", version]);
            curl.arg(format!("https://{}/web/{page}", cluster.nodes[0].address));
            curl.args(shown.split_whitespace()).current_dir(&certificates.0);
            let said = run(curl).done();
            assert!(said.contains(expected), "{version} {shown} {page}: {said}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_browsers_get_the_public_certificate() {
    const HOST: &str = "citas.example.mx";
    let mut cluster = Cluster::files().await;
    let [own, public] = ["own", "public"].map(|name| Certificates(cluster.directory().join(name)));
    own.make("authority three");
    own.nodes(30);
    // A second CA stands in for a public one.
    public.make("authority public");
    public.make(&format!("node 1 --address {HOST}"));
    let (certificate, key) = (public.0.join("node-1.pem"), public.0.join("node-1.key"));
    fs::set_permissions(&key, fs::Permissions::from_mode(0o440)).expect("the test owns the file");
    for node in &cluster.nodes {
        own.secure(node);
        let text = fs::read_to_string(&node.config).expect("the file exists");
        let text = format!("{text}public_certificate = {certificate:?}\npublic_key = {key:?}\n");
        fs::write(&node.config, text).expect("the file is writable");
    }
    cluster.begin().await;
    let (config, address) = (&cluster.nodes[0].config, &cluster.nodes[0].address);
    run(cupo(&["config", "check", "--config", &config.display().to_string()])).done();
    for (host, trusted) in [(HOST, &public), (address, &own)] {
        let mut curl = std::process::Command::new("curl");
        curl.args(["-sS", "--noproxy", "*", "--cacert", "authority.pem", "--connect-to"]);
        curl.args([format!("::{address}"), format!("https://{host}/web/")]).current_dir(&trusted.0);
        assert!(run(curl).done().contains("Hay cupo"), "{host}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_machine_setup_in_the_manual_works() {
    let mut terminal = Terminal::open().await;
    let page =
        fs::read_to_string(root().join("cluster/docs/install.md")).expect("the manual page exists");
    let keys = page.lines().filter_map(|line| line.strip_prefix("$ "));
    for line in keys.take_while(|line| !line.starts_with("export CUPO_NODE_IDENTITY_KEYS")) {
        if line.contains("data") {
            terminal.types(line).done();
        }
    }
    terminal.follows(&Section::of_cluster_page("install.md", "## Run on several machines"));
    let until = Instant::now() + SEEN_WITHIN;
    let ask = "cupo --cluster cluster/machines/cluster.toml cluster status -o csv \
               --authority certificates/authority.pem --certificate certificates/operator-1.pem";
    while terminal.types(ask).out.lines().count() < 4 {
        assert!(Instant::now() < until, "{}", terminal.log());
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    terminal.follows(&Section::of_cluster_page("install.md", "### Initialise and connect"));
    terminal.follows(&Section::of_cluster_page("security.md", "### Renew and revoke"));
    let shown = terminal.types("cupo certificate show -o csv").done();
    assert!(shown.contains("facility/OCIMB000011") && shown.contains(",revoked,"), "{shown}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs network namespaces"]
async fn key_rotation_across_machines_rejects_no_caller() {
    let test = "certificates::key_rotation_across_machines_rejects_no_caller";
    among_namespaces(test, change_keys()).await;
}

async fn change_keys() {
    let mut cluster = machines(machine).await;
    let folder = cluster.directory().to_owned();
    let certificates = Certificates(folder.join("certificates"));
    certificates.make("authority three");
    certificates.nodes(30);
    certificates.make("author operator:1");
    let token = |words: &str| {
        let mut command = cupo(&["token"]);
        command.args(words.split(' ')).current_dir(&folder);
        run(command).done()
    };
    let (keys, callers) = (folder.join("keys.json"), folder.join("callers.toml"));
    let publish_and_issue = || {
        fs::write(&keys, token("keys publish issuer.toml")).expect("the file is writable");
        token("issue --keys issuer.toml --for desk:17")
    };
    token("keys new three --to issuer.toml");
    let mut tokens = vec![publish_and_issue()];
    let issuer = format!("[[issuer]]\nissuer = \"cupo://three\"\nkeys = {keys:?}\n");
    fs::write(&callers, issuer).expect("the file is writable");
    for node in &cluster.nodes {
        let text = fs::read_to_string(&node.config).expect("the file exists");
        fs::write(&node.config, format!("callers = {callers:?}\n{text}"))
            .expect("the file is writable");
        certificates.secure(node);
    }
    let plain = cluster.client();
    cluster.tls = Some(certificates.outgoing("operator-1"));
    cluster.begin().await;
    assert!(!is_answered(&plain, 0).await, "plaintext from another machine is rejected");

    // Reserve one ward for the token holders, so that each of their bookings must succeed.
    let mut nation = Nation::found(&cluster.client(), 12, 4).await;
    let ward = nation.ward().clone();
    nation.room.remove(&ward);
    nation.facilities.retain(|facility| !ward.starts_with(facility));
    let desk = Desk::new(cluster.client(), nation, PATIENCE);
    let load = Load::start(&desk, 2, 5);
    for node in &cluster.nodes {
        let (number, given) = (node.number, desk.notes.given());
        fs::remove_file(certificates.0.join(format!("node-{number}.key")))
            .expect("the key file exists");
        certificates.make(&format!("node {number} --address {}", machine(number as usize - 1)));
        token("keys rotate issuer.toml");
        tokens.push(publish_and_issue());
        let has_seen = async || node.words().contains("the files of TLS have changed");
        comes("the node has its new key", has_seen).await;
        for token in &tokens {
            book_at_each(&cluster, &certificates, token, &ward).await;
            let signature = token.trim().rsplit('.').next().expect("the token has a signature");
            assert!(!cluster.nodes.iter().any(|node| node.words().contains(signature)), "logged");
        }
        comes("desks keep booking", async || desk.notes.given() > given).await;
    }
    // After reconnecting, nodes authenticate each other with their new keys.
    cluster.nodes[0].stop().await;
    cluster.nodes[0].start();
    verdict(&mut cluster, &desk, load, "keys changed between machines").await;
}

/// Books with a token at each node, over a new connection.
async fn book_at_each(cluster: &Cluster, certificates: &Certificates, token: &str, ward: &String) {
    let tls = Outgoing::new(Some(&certificates.0.join("authority.pem")), None)
        .expect("the CA file is valid");
    let book = |channel, mut request: Request<_>| async move {
        let bearer = format!("Bearer {}", token.trim()).parse().expect("the token is ASCII");
        request.metadata_mut().insert("authorization", bearer);
        BookingServiceClient::new(channel).book(request).await
    };
    // A slow machine may hold an election meanwhile, which is not an authentication failure.
    let passing = |status: &Status| {
        assert_ne!(reason_of(status), Some(ErrorReason::LoginUnproven), "{status:?}");
        assert_eq!(auth::Unsecured::behind(status), None);
    };
    for node in &cluster.nodes {
        let client = Client::secured([node.address.as_str()].into_iter(), &tls);
        let booked = client.insist(booking(legs([ward]), &somebody()), PATIENCE, passing, book);
        booked.await.expect("old and new tokens are accepted");
    }
}
