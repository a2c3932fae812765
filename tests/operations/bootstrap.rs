//! Tests cluster bootstrap, which is complete only once a policy is installed. Bootstrap needs an
//! operator as author, resumes if interrupted, and cannot be repeated once finished.

use crate::support::{Cluster, SyntheticCountry, wait_until};

const INIT_ARGS: [&str; 2] = ["cluster", "init"];
const OPERATOR_ARGS: [&str; 2] = ["--author", "operator:1"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn interrupted_bootstrap_resumes_with_a_policy() {
    // The servers have formed a cluster, but no policy has been installed.
    let mut cluster = Cluster::start_without_policy().await;
    let show = ["policy", "show"];
    assert_eq!(cluster.cli(&show).await.code, Some(3), "there is no policy yet");

    for non_operator in [&[][..], &["--author", "desk:1"]] {
        let output = cluster.cli(&[&INIT_ARGS[..], non_operator].concat()).await;
        assert_eq!(
            (output.code, output.stderr_field("reason")),
            (Some(8), Some("ROLE_MISSING")),
            "{output:?}"
        );
        assert!(
            output
                .stderr_field("what to do")
                .is_some_and(|remedy| remedy.contains("--author operator"))
        );
    }
    assert_eq!(cluster.cli(&show).await.code, Some(3), "the rejected calls changed nothing");

    // Bootstrap resumes even though one node is down.
    let other = (cluster.leader().await + 1) % cluster.nodes.len();
    cluster.nodes[other].kill();
    let init = [&INIT_ARGS[..], &OPERATOR_ARGS].concat();
    let output = cluster.cli(&init).await;
    assert!(
        output.err.contains("version 1") && output.err.contains("cupo policy put"),
        "{output:?}"
    );
    // The feature level cannot be raised while a node is down, so `cluster init` prints a warning.
    assert!(output.err.contains("warning: the cluster is bootstrapped but"), "{output:?}");
    assert!(output.err.contains("cupo cluster upgrade"), "{output:?}");
    assert_eq!(output.expect_success().lines().count(), 4, "a heading and three members");
    let shown = cluster.cli(&show).await.expect_success();
    assert!(shown.starts_with("# version 1\n") && shown.contains("\"consent\""), "{shown}");

    let output = cluster.cli(&init).await;
    assert_eq!(
        (output.code, output.stderr_field("reason")),
        (Some(5), Some("MEMBERSHIP_REFUSED")),
        "{output:?}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_books_nobody_until_it_has_a_policy() {
    let mut cluster = Cluster::configure_one_node().await;
    cluster.nodes[0].requires_policy = true;
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
    let cli = async |line: &str| cluster.cli(&line.split(' ').collect::<Vec<_>>()).await;

    let book = format!("booking create {} --author desk:1", country.ward());
    let refer =
        "referral request --kind bed --area general --triage red --near 17,-96 --author desk:1";
    for level in ["first", "newest"] {
        for line in [&book, refer] {
            let output = cli(line).await;
            assert_eq!(
                output.stderr_field("reason"),
                Some("POLICY_MISSING"),
                "{level}: {output:?}"
            );
        }
        cli("cluster upgrade --author operator:1").await.expect_success();
    }
    let health = cli("cluster health").await;
    assert!(health.code == Some(1) && health.out.contains("CupoPolicyAbsent"), "{health:?}");

    cli("cluster init --author operator:1").await.expect_success();
    assert_ne!(cli(&book).await.stderr_field("reason"), Some("POLICY_MISSING"));
    let shown = cli("policy show").await.expect_success();
    assert_eq!(shown.matches("approved = false").count(), 4, "{shown}");
    assert!(shown.contains("[routing.queues]"), "{shown}");

    wait_until("the health report names the unapproved rules", async || {
        let health = cli("cluster health").await.out;
        assert!(!health.contains("CupoPolicyAbsent"), "{health}");
        health.contains("pathways.heart-attack") && health.contains("routing.queues")
    })
    .await;
}
