//! The example clients of `proto/examples`; see `tests/interop/examples/check.py`.

use crate::support::machine::reserve_core;
use crate::support::program::{cupo, isolated_command, root, run};

#[tokio::test]
#[ignore = "suite: integrations"]
async fn example_clients_work_through_a_failover() {
    let _permit = reserve_core().await;
    let mut command = isolated_command(&root().join("tests/interop/examples/check.py"));
    command.env("CUPO", cupo(&[]).get_program());
    let output = run(command).expect_success();
    assert_eq!(output.lines().filter(|line| line.starts_with("ok: ")).count(), 12, "{output}");
}
