//! Bootstrap is complete only with a policy: it needs an operator as author, resumes if
//! interrupted, and cannot be repeated once finished.

use crate::support::Cluster;

const INIT: [&str; 2] = ["cluster", "init"];
const OPERATOR: [&str; 2] = ["--author", "operator:1"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn interrupted_bootstrap_resumes_with_a_policy() {
    // The servers have formed a cluster, but no policy has been installed.
    let mut cluster = Cluster::start().await;
    let show = ["policy", "show"];
    assert_eq!(cluster.ask(&show).await.code, Some(3), "there is no policy yet");

    for nobody in [&[][..], &["--author", "desk:1"]] {
        let said = cluster.ask(&[&INIT[..], nobody].concat()).await;
        assert_eq!((said.code, said.told("reason")), (Some(8), Some("ROLE_MISSING")), "{said:?}");
        assert!(said.told("what to do").is_some_and(|what| what.contains("--author operator")));
    }
    assert_eq!(cluster.ask(&show).await.code, Some(3), "the rejected calls changed nothing");

    // Bootstrap resumes even though one node is down.
    let other = (cluster.leader().await + 1) % cluster.nodes.len();
    cluster.nodes[other].kill();
    let init = [&INIT[..], &OPERATOR].concat();
    let said = cluster.ask(&init).await;
    assert!(said.err.contains("version 1") && said.err.contains("cupo policy put"), "{said:?}");
    // The feature level cannot be raised without that node, so the operator gets a warning.
    assert!(said.err.contains("warning: the cluster is bootstrapped but"), "{said:?}");
    assert!(said.err.contains("cupo cluster upgrade"), "{said:?}");
    assert_eq!(said.done().lines().count(), 4, "a heading and three members");
    let shown = cluster.ask(&show).await.done();
    assert!(shown.starts_with("# version 1\n") && shown.contains("\"consent\""), "{shown}");

    let said = cluster.ask(&init).await;
    assert_eq!((said.code, said.told("reason")), (Some(5), Some("MEMBERSHIP_REFUSED")), "{said:?}");
}
