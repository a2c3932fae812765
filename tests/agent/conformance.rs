//! `cupo conformance`, with the agent as the client. `tests/interop/examples/check.py` runs it with
//! the example client and its faulty variants.

use crate::support::machine::reserve_core;
use crate::support::program::{CommandOutput, cupo, run};
use std::fs;

fn check(client: &[&str]) -> CommandOutput {
    let mut command = cupo(&["--lang", "en", "conformance", "--"]);
    command.args(client);
    run(command)
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn agent_passes_the_conformance_check() {
    let _permit = reserve_core().await;
    let folder = tempfile::tempdir().expect("a temporary directory");
    let beds: Vec<_> = (1..=10).map(|bed| bed.to_string()).collect();
    let site = folder.path().join("site.toml");
    let text = format!(
        "facility = 'OCIMB900001'\ntime_zone = 'America/Mexico_City'\ncensus = 'census'\n\
         [[ward]]\ncode = 'MI'\nservice = 'general'\nbeds = {beds:?}\n"
    );
    fs::write(&site, text).expect("the directory is writable");
    let rows: String = beds.iter().map(|bed| format!("MI,{bed},free\n")).collect();
    fs::create_dir(folder.path().join("census")).expect("the directory is writable");
    fs::write(folder.path().join("census/beds.csv"), format!("ward,bed,state\n{rows}"))
        .expect("the directory is writable");

    let program = cupo(&[]).get_program().to_string_lossy().into_owned();
    let output = check(&[&program, "agent", "run", "--site", &site.to_string_lossy()]);
    let output = output.expect_success();
    assert_eq!(output.lines().filter(|line| line.starts_with("ok ")).count(), 11, "{output}");
}

#[tokio::test]
async fn client_that_does_not_run_fails_the_check() {
    let _permit = reserve_core().await;
    let exited = check(&["sh", "-c", "exit 3"]);
    assert_eq!(exited.code, Some(1), "{}", exited.err);
    assert!(exited.out.contains("The client stopped (exit status: 3)"), "{}", exited.out);

    let missing = check(&["./no-such-client --ward"]);
    assert_eq!(missing.code, Some(2), "{}", missing.err);
    assert!(missing.err.contains("as separate words"), "{}", missing.err);
}
