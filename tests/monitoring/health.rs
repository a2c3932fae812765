//! `cupo cluster health`, the operator's page and the monitoring endpoints.

use super::monitored_cluster::{self, eventually, health, http_request, spare_address};
use crate::support::tokens::{claims, staff_claims, token};
use serde_json::Value;

/// The health conditions that may appear because of the machine that runs the tests, regardless of
/// the cluster's state.
const HOST_DEPENDENT_CONDITIONS: [&str; 3] =
    ["CupoDiskLow", "CupoDiskSlow", "CupoFrequentElections"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn new_cluster_is_healthy_until_a_node_dies() {
    let mut cluster = monitored_cluster::start().await;
    let (code, problems) = eventually(async || {
        let (code, problems) = health(&cluster).await;
        let is_expected = |problem: &Value| {
            problem["severity"] == "notice"
                || HOST_DEPENDENT_CONDITIONS.iter().any(|name| problem["condition"] == *name)
        };
        let error = format!("{problems:?}");
        problems.iter().all(is_expected).then_some((code, problems)).ok_or(error)
    })
    .await;
    assert!(problems.iter().any(|problem| problem["condition"] == "CupoBackupNotConfigured"));
    assert_eq!(code == Some(0), problems.iter().all(|problem| problem["severity"] == "notice"));

    let api = cluster.nodes[0].address.clone();
    let listener = spare_address(&cluster, 0);
    let operator = token(&cluster, &claims("operator:1"));
    let desk = token(&cluster, &staff_claims("desk:17", "OCIMB000011"));
    // A caller behind a proxy is not trusted as localhost.
    let remote = "x-forwarded-for: 192.0.2.1\r\n";
    let signed_in = |token| format!("{remote}authorization: Bearer {token}\r\n");
    for (address, request, headers, status, text) in [
        (&listener, "GET /metrics", "", 200, "{certificate=\"authority\"}"),
        (&listener, "GET /livez", "", 200, "ok"),
        (&listener, "GET /v1/cluster", "", 404, "/metrics"),
        (&listener, "POST /metrics", "content-length: 0\r\n", 405, "GET"),
        (&api, "GET /v1/health", "", 200, "CupoBackupNotConfigured"),
        (&api, "GET /metrics", remote, 401, "LOGIN_MISSING"),
        (&api, "GET /metrics", &signed_in(&desk), 403, "OTHER_ROLE"),
        (&api, "GET /metrics", &signed_in(&operator), 200, "process_open_fds"),
        // The JSON call above is counted under its gRPC method.
        (&api, "GET /metrics", "", 200, "method=\"GetHealth\",code=\"OK\""),
    ] {
        let response = http_request(address, request, headers).await.expect("the node responds");
        assert!(response.0 == status && response.1.contains(text), "{request}: {response:?}");
    }

    cluster.nodes[2].kill();
    let output = eventually(async || {
        let output = cluster.cli(&["cluster", "health", "--fail-on", "critical"]).await;
        if output.code == Some(1) { Ok(output) } else { Err(format!("{output:?}")) }
    })
    .await;
    for text in ["CupoNodeDown", &cluster.nodes[2].address, "cupo cluster replace"] {
        assert!(output.out.contains(text), "{}", output.out);
    }
    let cookie = format!("cookie: cupo_login={operator}\r\n");
    eventually(async || {
        let (_, page) = http_request(&api, "GET /web/operator/health?lang=en", &cookie).await?;
        page.contains("no contact with node 3").then_some(()).ok_or(page)
    })
    .await;
}
