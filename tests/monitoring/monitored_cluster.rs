//! A test cluster with TLS, tokens and metrics listeners, and helpers that query its health.

use crate::support::Cluster;
use crate::support::program::{cupo, run};
use crate::support::tokens::write_callers_file;
use serde_json::Value;
use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// How long a change may take to become visible on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(90);

/// The number of calls that a node serves at once. It is small so that a test can exceed it.
pub const IN_FLIGHT_CALLS_MAX: usize = 8;

/// Starts a cluster as [`configure`] describes it.
pub async fn start() -> Cluster {
    let mut cluster = configure().await;
    cluster.bootstrap_without_policy().await;
    cluster
}

/// Configures a three-node cluster. The nodes serve metrics on the three ports that follow their
/// client ports.
pub async fn configure() -> Cluster {
    let cluster = Cluster::configure_alone().await;
    let folder = cluster.directory().join("certificates");
    certificate_command(&folder, "authority three");
    let callers = write_callers_file(cluster.directory());
    for (index, node) in cluster.nodes.iter().enumerate() {
        issue_certificate(&cluster, index, 90);
        let files = folder.display();
        let id = node.id;
        let address = spare_address(&cluster, index);
        let text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        let text = format!(
            "{text}callers = {callers:?}\nmetrics_listen = \"{address}\"\n\
             [admission]\nin_flight = {IN_FLIGHT_CALLS_MAX}\n\
             [tls]\ncertificate = \"{files}/node-{id}.pem\"\nkey = \"{files}/node-{id}.key\"\n\
             authorities = \"{files}/authority.pem\"\n"
        );
        fs::write(&node.config, text).expect("the file is writable");
    }
    cluster
}

/// Gives a node a certificate that is valid for this many days.
pub fn issue_certificate(cluster: &Cluster, index: usize, days: u16) {
    let arguments = format!("node {} --address 127.0.0.1 --days {days}", index + 1);
    certificate_command(&cluster.directory().join("certificates"), &arguments);
}

fn certificate_command(folder: &Path, arguments: &str) {
    let mut command = cupo(&["certificate"]);
    command.args(arguments.split(' ')).arg("--in").arg(folder);
    run(command).expect_success();
}

/// Returns an unused address among the ports reserved for this cluster. Indexes 0 to 2 are the
/// addresses on which the nodes serve metrics.
pub fn spare_address(cluster: &Cluster, index: usize) -> String {
    let mut address: SocketAddr = cluster.nodes[0].address.parse().expect("a socket address");
    address.set_port(address.port() + 3 + index as u16);
    address.to_string()
}

/// Sends a request such as `GET /metrics`, and returns the status and the body.
pub async fn http_request(
    address: &str,
    request: &str,
    headers: &str,
) -> Result<(u16, String), String> {
    let exchange = async {
        let mut stream = TcpStream::connect(address).await?;
        let head = format!("{request} HTTP/1.0\r\nhost: {address}\r\n{headers}\r\n");
        stream.write_all(head.as_bytes()).await?;
        let mut response = String::new();
        stream.read_to_string(&mut response).await.map(|_| response)
    };
    let response = exchange.await.map_err(|error| format!("{address}: {error}"))?;
    let (head, body) = response.split_once("\r\n\r\n").ok_or("the response has no body")?;
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok());
    Ok((status.ok_or("the response has no status")?, body.to_owned()))
}

/// Runs `cupo cluster health`, and returns its exit code and its problems.
pub async fn health(cluster: &Cluster) -> (Option<i32>, Vec<Value>) {
    let output = cluster.cli(&["cluster", "health", "-o", "json", "--timeout", "3s"]).await;
    let problems = serde_json::from_str(&output.out);
    (output.code, problems.unwrap_or_else(|error| panic!("{error}: {output:?}")))
}

/// Repeats an attempt until it succeeds, and fails with its last error after `TIMEOUT`.
pub async fn eventually<T>(mut attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match attempt().await {
            Ok(value) => return value,
            Err(error) => assert!(Instant::now() < deadline, "{error}"),
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}
