//! The pages in a real browser: runs `browser/pages.test.js` where that is installed.

use crate::support::cluster::turn;
use crate::support::program::{Said, cupo, root};
use std::io::Write;
use std::process::Command;

#[tokio::test]
async fn every_role_does_its_task_in_a_browser() {
    let folder = root().join("tests/browser");
    if !folder.join("node_modules").exists() {
        // Past what the harness captures: this must be seen.
        let told = "the pages were NOT tried in a browser: run tests/browser/install.sh";
        return writeln!(std::io::stderr(), "{told}").expect("there is a stderr");
    }
    let _turn = turn().await;
    let mut node = Command::new("node");
    node.args(["--test-reporter=spec", "pages.test.js"]).current_dir(folder);
    let said = Said::from(node.env("CUPO", cupo(&[]).get_program()).output().expect("Node.js"));
    assert_eq!(said.code, Some(0), "{}{}", said.out, said.err);
}
