//! Independent clients and validators; see `tests/interop/fhir/check.sh`.

use super::world::{CLINIC, World};
use crate::support::program::{cupo, root, run};
use crate::support::secrets::TestPerson;
use crate::support::tokens::{ISSUER_FILE, staff_claims, token};
use std::collections::BTreeSet;
use std::process::Command;

#[tokio::test]
#[ignore = "suite: integrations"]
async fn independent_clients_book_and_validators_accept_every_resource() {
    let mut received = BTreeSet::from_iter(crate::care::attachments::fhir_responses().await);
    let world = World::start_replicated().await;
    super::run_all_scenarios(&world);
    received.extend(world.operator.received.lock().expect("no test panicked").iter().cloned());
    let resources = world.cluster.directory().join("resources.ndjson");
    std::fs::write(&resources, Vec::from_iter(received).join("\n"))
        .expect("the directory is writable");
    let mut command = Command::new(root().join("tests/interop/fhir/check.sh"));
    command
        .env("FHIR_URL", format!("http://{}/fhir", world.operator.address))
        .env("FHIR_TOKEN", token(&world.cluster, &staff_claims("desk:20", CLINIC)))
        .env("FHIR_CLINIC", CLINIC)
        .env("FHIR_SAMPLE_CURP", TestPerson::new(70).curp)
        .env("FHIR_RESOURCES", resources)
        .env("FHIR_ISSUER_KEYS", world.cluster.directory().join(ISSUER_FILE))
        .env("FHIR_CUPO", cupo(&[]).get_program());
    let output = run(command).expect_success();
    println!("{output}");
    assert_eq!(output.lines().filter(|line| line.starts_with("ok: ")).count(), 5, "{output}");
}
