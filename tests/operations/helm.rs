//! Runs the checks of the Helm chart that need no Kubernetes cluster.

use crate::support::program::{cupo, isolated_command, root, run};

#[test]
#[ignore = "suite: integrations"]
fn chart_renders_and_takes_its_secrets_from_setup() {
    let mut script = isolated_command(&root().join("tests/deploy/chart.sh"));
    script.arg(cupo(&[]).get_program());
    run(script).expect_success();
}

#[test]
fn chart_has_the_version_of_the_workspace() {
    let chart = include_str!("../../cluster/helm/cupo/Chart.yaml");
    for key in ["version: ", "appVersion: "] {
        let value = chart.lines().find_map(|line| line.strip_prefix(key)).expect(key);
        assert_eq!(value.trim_matches('"'), env!("CARGO_PKG_VERSION"), "{key}");
    }
}
