//! Runs the recovery pages with real users and file permissions. No step prepares the replacement
//! machines, and each would give the user `cupo` another ID.

use super::shell::Shell;
use super::{run_in_empty_shell, run_page, start_pilot};

const TURN_BACKUPS_ON: &str = "Turn backups on";

/// Waits until the node on a machine shows whether it can write to a store.
fn wait_for_probe(shell: &mut Shell, machine: u32, store: &str, is_writable: bool) {
    let sample = format!("^cupo_store_writable.store=.{store}.. {}", u8::from(is_writable));
    shell.run_ok(&format!(
        r#"timeout 90 bash -c 'until exec 3<>/dev/tcp/10.0.0.{machine}/7601 &&
            printf "GET /metrics HTTP/1.0\r\n\r\n" >&3 && grep "{sample}" <&3; do sleep 0.5; done'"#
    ));
}

/// Makes a node the leader, and waits until it has backed up everything.
fn assert_backs_up(shell: &mut Shell, node: u32, machine: u32) {
    shell.run_ok(&format!(
        r#"timeout 90 bash -c 'until cupo cluster transfer-leader --node {node}; do sleep 1; done' &&
        NOW=$(date -u +%FT%T.%6NZ) && timeout 90 bash -c 'until
            [[ $(cupo snapshot status -o csv | grep 10.0.0.{machine}:.*,true, |
                cut -d, -f4) > $NOW ]]
            do sleep 0.5; done'"#
    ));
}

#[tokio::test]
#[ignore = "suite: users"]
async fn pilot_guide_needs_no_manual_step() {
    run_in_empty_shell(Shell::open_with_real_users().await, &["pilot.md"]);
}

#[tokio::test]
#[ignore = "suite: users"]
async fn restore_works_on_new_machines() {
    let mut shell = start_pilot(Shell::open_with_real_users().await);
    run_page(&mut shell, "runbook/restore.md", &[]);
    assert_eq!(shell.run_ok("stat -Lc %u:%a $MACHINES/share/partial"), "740:700\n");
}

#[tokio::test]
#[ignore = "suite: users"]
async fn lost_site_is_replaced_by_new_machines() {
    run_in_empty_shell(Shell::open_with_real_users().await, &["sites.md", "runbook/lost-site.md"]);
}

#[tokio::test]
#[ignore = "suite: users"]
async fn replaced_node_writes_backups_and_documents() {
    let mut shell = start_pilot(Shell::open_with_real_users().await);
    shell.run_ok("mkdir $MACHINES/share/documents");
    shell.run_ok("cupo setup pilot --documents-to $MACHINES/share/documents");
    run_page(&mut shell, "backup.md", &[TURN_BACKUPS_ON]);

    // The page's node IDs follow from its earlier sections. It ends with node 6 on machine 5.
    let sections = ["Add a read replica", "Add or remove a voter", "Replace a node"];
    run_page(&mut shell, "maintenance.md", &sections);
    wait_for_probe(&mut shell, 5, "backups", true);
    wait_for_probe(&mut shell, 5, "documents", true);
    assert_backs_up(&mut shell, 6, 5);
}

/// An earlier release let each machine choose the ID.
#[tokio::test]
#[ignore = "suite: users"]
async fn follower_with_another_id_is_reported_and_repaired() {
    let mut shell = start_pilot(Shell::open_with_real_users().await);
    run_page(&mut shell, "backup.md", &[TURN_BACKUPS_ON]);
    // `usermod` would see the other machines' nodes, and refuse.
    shell.run_ok(
        "ssh 10.0.0.3 'systemctl stop cupo@3 && sed -i s/:740:/:555:/ /etc/passwd &&
            chown -R cupo /var/lib/cupo/node-3 && systemctl start cupo@3'",
    );
    wait_for_probe(&mut shell, 3, "backups", false);
    let health = shell.run("cupo cluster health -o csv").out;
    assert!(health.contains(",3,CupoStoreUnwritable,backups,"), "{health}");
    shell.run_ok("ssh 10.0.0.3 journalctl -u cupo@3 | grep 'not writable.*Permission denied'");

    let running = shell.run("pilot/deploy 3");
    assert!(running.code == Some(0) && running.err.contains("stop the node"), "{running:?}");
    shell.run_ok("ssh 10.0.0.3 systemctl stop cupo@3 && pilot/deploy 3");
    shell.run_ok("ssh 10.0.0.3 systemctl start cupo@3");
    assert_backs_up(&mut shell, 3, 3);
}

#[tokio::test]
#[ignore = "suite: users"]
async fn deploy_takes_neither_a_mount_point_nor_another_users_id() {
    let mut shell = Shell::open_with_real_users().await;
    shell.run_ok("mkdir $MACHINES/unmounted && chown 555 $MACHINES/share/");
    shell.run_ok("cupo setup pilot --machine 10.0.0.1 --backup-to $MACHINES/unmounted");
    assert!(shell.run("pilot/deploy --no-start").err.contains("cannot write"));
    assert_eq!(shell.run_ok("stat -c %u $MACHINES/unmounted"), "0\n");

    shell.run_ok("cupo setup other --machine 10.0.0.2 --backup-to $MACHINES/share");
    shell.run_ok("ssh 10.0.0.2 useradd --system --uid 555 printer");
    assert!(shell.run("other/deploy --no-start").err.contains("cannot write"));
    assert_eq!(shell.run_ok("ssh 10.0.0.2 id -nu 555"), "printer\n");
}
