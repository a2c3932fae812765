//! Tests a cluster that enables TLS, renews all its certificates and revokes some, all under
//! booking load. Only the revoked certificates may be rejected.

use crate::faults::network::{namespaced_cluster, run_in_namespaces};
use crate::support::client::with_deadline;
use crate::support::country::random_person;
use crate::support::desk::{book_request, booking_items};
use crate::support::node::Node;
use crate::support::program::{cupo, run};
use crate::support::{
    Client, Cluster, Desk, Load, SyntheticCountry, check_final_state, error_reason,
};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ErrorReason, GetStatusRequest};
use auth::ClientTls;
use std::fs;
use std::net::Ipv4Addr;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use tonic::{Request, Status};

/// The timeout of each request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// How long a node may take to load new files on a busy machine.
const RELOAD_TIMEOUT: Duration = Duration::from_secs(90);

/// The directory of the cluster's CA.
struct Certificates(PathBuf);

impl Certificates {
    fn run_command(&self, args: &str) {
        let mut command = cupo(&["certificate"]);
        run({
            command.args(args.split(' ')).arg("--in").arg(&self.0);
            command
        })
        .expect_success();
    }

    fn issue_node_certs(&self, days: u16) {
        for node in 1..=3 {
            self.run_command(&format!(
                "node {node} --address {} --days {days}",
                node_address(node - 1)
            ));
        }
    }

    /// Adds the TLS files to a node's configuration.
    fn enable_tls(&self, node: &Node) {
        let files = self.0.display();
        let config = &node.config;
        let node = node.id;
        let text = fs::read_to_string(config).expect("the file exists");
        let tls = format!(
            "{text}\n[tls]\ncertificate = \"{files}/node-{node}.pem\"\n\
             key = \"{files}/node-{node}.key\"\nauthorities = \"{files}/authority.pem\"\n\
             revoked = \"{files}/revoked.pem\"\n"
        );
        fs::write(config, tls).expect("the file is writable");
    }

    /// Returns the client TLS settings that present the named certificate.
    fn client_tls(&self, name: &str) -> ClientTls {
        let own = self.0.join(format!("{name}.pem"));
        let key = self.0.join(format!("{name}.key"));
        let authority = self.0.join("authority.pem");
        ClientTls::new(Some(&authority), Some((&own, &key))).expect("the files are valid")
    }
}

/// Returns a node's address in the network namespaces. Its certificate is also valid for loopback.
fn node_address(nth: usize) -> Ipv4Addr {
    Ipv4Addr::new(10, 77, 0, nth as u8 + 1)
}

fn tls_client(cluster: &Cluster, tls: &ClientTls) -> Client {
    Client::with_tls(cluster.nodes.iter().map(|node| node.address.as_str()), tls)
}

async fn responds(client: &Client, node_index: usize) -> bool {
    let request = with_deadline(Duration::from_secs(1), GetStatusRequest {});
    ClusterServiceClient::new(client.channel(node_index)).get_status(request).await.is_ok()
}

/// Returns the smallest number of TLS file reloads among the nodes.
fn reload_count(cluster: &Cluster) -> usize {
    let reloads = |node: &Node| node.read_log().matches("TLS files reloaded").count();
    cluster.nodes.iter().map(reloads).min().unwrap_or_default()
}

/// Waits until a condition holds.
async fn wait_until<F: Future<Output = bool>>(description: &str, mut condition: impl FnMut() -> F) {
    let until = Instant::now() + RELOAD_TIMEOUT;
    while !condition().await {
        assert!(Instant::now() < until, "timed out waiting until {description}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn certificate_changes_reject_only_revoked_callers() {
    let mut cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, REQUEST_TIMEOUT);
    let load = Load::start(&desk, 2, 3);
    let certificates = Certificates(cluster.directory().join("certificates"));
    certificates.run_command("authority three");
    certificates.issue_node_certs(30);
    certificates.run_command("author operator:1");
    certificates.run_command("facility OCIMB000011");

    // Enable TLS on one node at a time. All nodes run on one machine, so those that do not have TLS
    // yet can still connect to the others in plaintext over loopback.
    for node_index in 0..3 {
        certificates.enable_tls(&cluster.nodes[node_index]);
        cluster.nodes[node_index].stop().await;
        cluster.nodes[node_index].start();
        cluster.wait_until_ready().await;
    }
    let operator = tls_client(&cluster, &certificates.client_tls("operator-1"));
    let ward = tls_client(&cluster, &certificates.client_tls("facility-OCIMB000011"));
    let secured = Desk { client: operator.into(), ..desk.clone() };
    let more = Load::start(&secured, 2, 4);
    assert!(responds(&ward, 0).await, "the certificate is accepted");

    let granted = desk.history.granted_count();
    certificates.issue_node_certs(90);
    // Wait for the reload before renewing again: nodes poll their TLS files, so two renewals
    // between polls would count as one reload.
    wait_until("every node has its new files", async || reload_count(&cluster) >= 1).await;
    certificates.run_command("author operator:1");
    let follower = (cluster.leader().await + 1) % 3;
    certificates.run_command("revoke facility:OCIMB000011");
    wait_until("the facility's systems are rejected", async || !responds(&ward, 0).await).await;
    certificates.run_command(&format!("revoke node:{}", follower + 1));
    let client = cluster.client();
    let is_ready = async || client.status(follower).await.is_ok_and(|status| status.ready);
    wait_until("the node is isolated", async || !is_ready().await).await;
    certificates.issue_node_certs(90);
    wait_until("the node is back with a new certificate", is_ready).await;
    assert!(desk.history.granted_count() > granted, "nothing was booked meanwhile");
    wait_until("every node has new files again", async || reload_count(&cluster) >= 2).await;
    more.stop().await;
    check_final_state(&mut cluster, &desk, load, "certificates renewed and revoked").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn web_ui_uses_https_and_certificate_selects_portal() {
    let mut cluster = Cluster::configure().await;
    let certificates = Certificates(cluster.directory().join("certificates"));
    certificates.run_command("authority three");
    certificates.issue_node_certs(30);
    cluster.nodes.iter().for_each(|node| certificates.enable_tls(node));
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 0, 1).await;
    cluster.wait_until_converged().await;
    let clues = country.facilities[0].trim_start_matches("facilities/");
    certificates.run_command(&format!("facility {clues}"));
    let own = format!("--cert facility-{clues}.pem --key facility-{clues}.key");
    for version in ["--http1.1", "--http2"] {
        for (shown, page, expected) in [
            ("", "", "Encuentra una cama o una cita"),
            ("", "ward/", "location: /web/ward/sign-in"),
            (&own, "ward/", "En camino"),
            (&own, "auditor/", "location: /web/auditor/sign-in"),
        ] {
            let mut curl = std::process::Command::new("curl");
            curl.args(["-sSi", "--noproxy", "*", "--cacert", "authority.pem", version]);
            curl.arg(format!("https://{}/web/{page}", cluster.nodes[0].address));
            curl.args(shown.split_whitespace()).current_dir(&certificates.0);
            let output = run(curl).expect_success();
            assert!(output.contains(expected), "{version} {shown} {page}: {output}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn only_browsers_get_the_public_certificate() {
    const HOST: &str = "citas.example.mx";
    let mut cluster = Cluster::configure().await;
    let [own, public] = ["own", "public"].map(|name| Certificates(cluster.directory().join(name)));
    own.run_command("authority three");
    own.issue_node_certs(30);
    // Create a second certificate authority, which plays the role of a public one.
    public.run_command("authority public");
    public.run_command(&format!("node 1 --address {HOST}"));
    let certificate = public.0.join("node-1.pem");
    let key = public.0.join("node-1.key");
    fs::set_permissions(&key, fs::Permissions::from_mode(0o440)).expect("the test owns the file");
    for node in &cluster.nodes {
        own.enable_tls(node);
        let text = fs::read_to_string(&node.config).expect("the file exists");
        let text = format!("{text}public_certificate = {certificate:?}\npublic_key = {key:?}\n");
        fs::write(&node.config, text).expect("the file is writable");
    }
    cluster.bootstrap_without_policy().await;
    let config = &cluster.nodes[0].config;
    let address = &cluster.nodes[0].address;
    run(cupo(&["config", "check", "--config", &config.display().to_string()])).expect_success();
    for (host, trusted) in [(HOST, &public), (address, &own)] {
        let mut curl = std::process::Command::new("curl");
        curl.args(["-sS", "--noproxy", "*", "--cacert", "authority.pem", "--connect-to"]);
        curl.args([format!("::{address}"), format!("https://{host}/web/")]).current_dir(&trusted.0);
        assert!(run(curl).expect_success().contains("Encuentra una cama o una cita"), "{host}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn key_rotation_across_machines_rejects_no_caller() {
    let test = "security::certificates::key_rotation_across_machines_rejects_no_caller";
    run_in_namespaces(test, run_key_rotation()).await;
}

async fn run_key_rotation() {
    let mut cluster = namespaced_cluster(node_address).await;
    let folder = cluster.directory().to_owned();
    let certificates = Certificates(folder.join("certificates"));
    certificates.run_command("authority three");
    certificates.issue_node_certs(30);
    certificates.run_command("author operator:1");
    let token = |args: &str| {
        let mut command = cupo(&["token"]);
        command.args(args.split(' ')).current_dir(&folder);
        run(command).expect_success()
    };
    let keys = folder.join("keys.json");
    let callers = folder.join("callers.toml");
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
        certificates.enable_tls(node);
    }
    let plain = cluster.client();
    cluster.tls = Some(certificates.client_tls("operator-1"));
    cluster.bootstrap_without_policy().await;
    assert!(!responds(&plain, 0).await, "plaintext from another machine is rejected");

    // Keep one ward out of the background load, so that it always has free beds for the bookings
    // made with tokens.
    let mut country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let ward = country.ward().clone();
    country.capacities.remove(&ward);
    country.facilities.retain(|facility| !ward.starts_with(facility));
    let desk = Desk::new(cluster.client(), country, REQUEST_TIMEOUT);
    let load = Load::start(&desk, 2, 5);
    for node in &cluster.nodes {
        let number = node.id;
        let granted = desk.history.granted_count();
        fs::remove_file(certificates.0.join(format!("node-{number}.key")))
            .expect("the key file exists");
        certificates
            .run_command(&format!("node {number} --address {}", node_address(number as usize - 1)));
        token("keys rotate issuer.toml");
        tokens.push(publish_and_issue());
        let has_seen = async || node.read_log().contains("TLS files reloaded");
        wait_until("the node has its new key", has_seen).await;
        for token in &tokens {
            book_at_each_node(&cluster, &certificates, token, &ward).await;
            let signature = token.trim().rsplit('.').next().expect("the token has a signature");
            assert!(
                !cluster.nodes.iter().any(|node| node.read_log().contains(signature)),
                "logged"
            );
        }
        wait_until("desks keep booking", async || desk.history.granted_count() > granted).await;
    }
    // Restart a node to force new peer connections, on which the nodes must authenticate each other
    // with their new keys.
    cluster.nodes[0].stop().await;
    cluster.nodes[0].start();
    check_final_state(&mut cluster, &desk, load, "keys changed between machines").await;
}

/// Books with a token at each node, over a new connection.
async fn book_at_each_node(
    cluster: &Cluster,
    certificates: &Certificates,
    token: &str,
    ward: &String,
) {
    let tls = ClientTls::new(Some(&certificates.0.join("authority.pem")), None)
        .expect("the CA file is valid");
    let book = |channel, mut request: Request<_>| async move {
        let bearer = format!("Bearer {}", token.trim()).parse().expect("the token is ASCII");
        request.metadata_mut().insert("authorization", bearer);
        BookingServiceClient::new(channel).book(request).await
    };
    // Tolerate transient errors, since a slow machine may cause a leader election, but fail on any
    // authentication or TLS error.
    let check_transient = |status: &Status| {
        assert_ne!(error_reason(status), Some(ErrorReason::LoginUnproven), "{status:?}");
        assert_eq!(auth::TlsError::find_in(status), None);
    };
    for node in &cluster.nodes {
        let client = Client::with_tls([node.address.as_str()].into_iter(), &tls);
        let booked = client.call_with_retry(
            book_request(booking_items([ward]), &random_person()),
            REQUEST_TIMEOUT,
            check_transient,
            book,
        );
        booked.await.expect("old and new tokens are accepted");
    }
}
