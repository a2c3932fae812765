//! Tests the behaviour of `cupo setup`, its scripts and the facility import sheet that the manual's
//! steps do not cover.

use super::shell::Shell;
use super::start_pilot;
use crate::support::machine::first_free_port;

const SETUP_COMMAND: &str = "cupo setup pilot --machine 10.0.0.1,10.0.0.2,10.0.0.3";

/// A shell command that prints the checksum of every file that `cupo setup` wrote.
const CHECKSUM_COMMAND: &str = "find pilot -type f | sort | xargs sha256sum";

#[tokio::test]
async fn repeated_or_rejected_setup_changes_nothing() {
    let mut shell = Shell::open().await;
    shell.run_expecting_error("cupo setup pilot", "give --machine");
    shell.run_expecting_error("cupo setup pilot --machine 10.0.0.1,10.0.0.1", "is given twice");
    shell.run_expecting_error("cupo setup pilot --machine 10.0.0.1,10.0.0.1:7501", ":7501");
    shell.run_expecting_error("cupo setup pilot --machine=10.0.0.{1..10}", "at most 9 nodes");
    assert_eq!(shell.run_ok("ls -A"), "");

    shell.run_ok(SETUP_COMMAND);
    assert_eq!(
        shell.run_ok(
            "find pilot -name '*.pem' -o -name issued -o -name certificates -o -perm /077 -print"
        ),
        ""
    );
    let private_keys =
        shell.run_ok("grep -rl 'PRIVATE KEY' pilot/node-1; ls pilot/node-1/issuer* || true");
    assert_eq!(private_keys, "pilot/node-1/node.key\n");
    let before = shell.run_ok(CHECKSUM_COMMAND);
    assert!(
        shell
            .run(SETUP_COMMAND)
            .err
            .contains("config node.toml &\n  . pilot/operator/env\n  cupo cluster init")
    );
    shell.run_expecting_error("cupo setup other --to pilot", "belongs to the cluster pilot");
    shell.run_expecting_error("cupo setup pilot --remove 7", "no such node");
    shell
        .run_expecting_error("cupo setup pilot --remove=1 --remove=2 --remove=3", "give --machine");
    shell.run_ok("mv pilot/operator/identity.toml saved");
    shell.run_expecting_error(SETUP_COMMAND, "identity.toml is missing");
    shell.run_ok("mv saved pilot/operator/identity.toml && rm -r pilot/node-2 && cupo setup pilot");
    assert_eq!(shell.run_ok(CHECKSUM_COMMAND), before);
}

#[tokio::test]
async fn added_machine_gets_a_new_id_and_the_current_files() {
    let mut shell = Shell::open().await;
    shell.run_ok(SETUP_COMMAND);
    shell.run_ok("cd pilot/operator && echo '# Rotated.' >> identity.toml && echo a:b > mail.txt");
    shell.run_ok(r#"printf '[messages]\nsmtp_login = "mail.txt"\n' >> cluster.toml && cd ../.."#);
    for _ in 0..2 {
        let steps = shell.run("cupo setup pilot --remove 3 --machine 10.0.0.3").err;
        let (_, later) = steps.split_once("cupo cluster remove --node 3\n").expect(&steps);
        assert!(later.contains("cupo cluster join --node 4 --address 127."), "{steps}");
    }
    shell.run_ok(
        "cmp pilot/{operator,node-4}/identity.toml && cmp pilot/{operator,node-4}/mail.txt",
    );
    shell.run_ok(
        "cupo certificate show --in pilot/operator/certificates -o csv | grep 'node/3.*,revoked,'",
    );
    let steps = shell.run("cupo setup pilot --remove 4 --machine localhost:7402").err;
    assert!(steps.contains("replace --dead 4 --node 5 --address localhost:7402"), "{steps}");
    assert_eq!(
        shell.run_ok("cd pilot; echo node-*; cat node-5/host"),
        "node-1 node-2 node-5\nlocalhost\n"
    );

    let before = shell.run_ok("sha256sum node-1/node.key node-1/node.pem");
    let after = shell
        .run_ok("cupo setup pilot --to . --renew >&2; sha256sum node-1/node.key node-1/node.pem");
    let changed: Vec<bool> =
        before.lines().zip(after.lines()).map(|(old, new)| old != new).collect();
    assert_eq!(changed, [false, true], "a renewal replaces the certificate, but not its key");
}

#[tokio::test]
async fn new_and_rebuilt_nodes_keep_their_settings() {
    let mut shell = Shell::open().await;
    shell.run_ok("echo from_municipality,to_municipality,seconds | tee roads.csv > wrong.csv");
    shell.run_ok("echo 20067,20324,14400 >> roads.csv && echo 20067,20324,0 >> wrong.csv");
    shell.run_expecting_error(&format!("{SETUP_COMMAND} --road-times wrong.csv"), "line 2");
    shell.run_ok(&format!("test ! -e pilot && {SETUP_COMMAND} --road-times roads.csv"));
    shell.run_ok(
        r#"for n in 1 2 3; do
          echo "name = 'Citas'" > pilot/node-$n/pages.toml && echo $n > pilot/node-$n/sign.key
          sed -i -e '1a pages = "pages.toml"' -e '1a signing_key = "sign.key"' \
            -e '$a public_certificate = "/etc/a.pem"' -e '$a public_key = "/etc/a.key"' \
            -e 's/^metrics_listen = .*/metrics_listen = "0.0.0.0:9000"/' pilot/node-$n/node.toml
        done && sed -i 's/^log = .*/log = "debug"/' pilot/node-1/node.toml"#,
    );

    let notices = shell.run("cupo setup pilot --machine 10.0.0.4").err;
    for expected in ["files of node 2", "needs: /etc/a.key, /etc/a.pem", "signing_key was not"] {
        assert!(notices.contains(expected), "{notices}");
    }
    let changed = "grep -vxFf pilot/node-{4,2}/node.toml | cut -d' ' -f1";
    assert_eq!(shell.run_ok(changed), "signing_key\nnode\nlisten\n");
    shell.run_ok("cmp pilot/node-{2,4}/pages.toml && cmp {.,pilot/node-4}/roads.csv");
    shell.run_ok("test ! -e pilot/node-4/sign.key && ! cmp pilot/node-{2,4}/host");

    // After a disaster, only the saved copy of the operator's folder is left.
    let before = shell.run_ok(CHECKSUM_COMMAND);
    shell.run_ok("rm -r pilot/node-* pilot/{on,deploy} && cupo setup pilot");
    assert_eq!(shell.run_ok(CHECKSUM_COMMAND), before);
    shell.run_ok("rm -r pilot/node-* && cupo setup pilot --remove={1..4} --machine 10.0.0.5");
    shell.run_ok("grep -q /etc/a.pem pilot/node-5/node.toml && cd pilot/node-5 && ls pages.toml");
}

#[tokio::test]
async fn sites_are_complete_and_their_risks_are_named() {
    let mut shell = Shell::open().await;
    shell.run_expecting_error("cupo setup pilot --site 10.0.0.1", "cdmx=10.0.0.1");
    shell.run_expecting_error("cupo setup pilot --site CDMX=10.0.0.1", "lower-case");
    shell.run_expecting_error("cupo setup pilot --site={a,b}=10.0.0.1", "is given twice");

    // An existing cluster gets sites, but keeps its fingerprint.
    shell.run_ok(SETUP_COMMAND);
    shell.run_expecting_error("cupo setup pilot --site a=10.0.0.1", "has no site");
    let advice = shell.run("cupo setup pilot --site a=10.0.0.1,10.0.0.2 --site b=10.0.0.3").err;
    assert!(advice.contains("site a would stop") && advice.contains("settings apply"), "{advice}");
    assert!(!advice.contains("cluster init") && !advice.contains("cluster join"), "{advice}");
    shell.run_ok("! grep -e consensus -e leader_site pilot/operator/cluster.toml");

    let five =
        "cupo setup five --site a=10.0.0.1,10.0.0.2 --site b=10.0.0.3,10.0.0.4 --site c=10.0.0.5";
    let advice = shell.run(five).err;
    assert!(advice.contains("cluster init") && !advice.contains("would stop"), "{advice}");
    let settings = shell.run_ok(&format!("{five} >&2 && cat five/node-5/cluster.toml"));
    assert!(settings.contains("leader_site = \"a\"") && settings.contains("= 800"), "{settings}");
    shell.run_expecting_error("cupo setup five --machine 10.0.0.6", "has no site");
    shell.run_expecting_error("cupo setup five --remove 1 --remove 2", "--leader-site");
}

#[tokio::test]
async fn backup_destination_is_set_once_and_reaches_the_machines() {
    let mut shell = Shell::open().await;
    shell.run_expecting_error(
        &format!("{SETUP_COMMAND} --backup-to s3://bucket"),
        "--backup-endpoint",
    );
    shell.run_expecting_error(&format!("{SETUP_COMMAND} --backup-to copies"), "absolute path");
    assert!(shell.run(SETUP_COMMAND).err.contains("backups are off"));
    shell.run_ok(
        "cupo setup pilot --backup-to /srv/copies && cupo setup pilot --backup-to /srv/copies",
    );
    shell.run_expecting_error("cupo setup pilot --backup-to /srv/other", "another destination");
    shell.run_ok("pilot/deploy --no-start 1 && pilot/on 1 cupo config check --config node.toml | grep /srv/copies");
    let drop_in = shell.run_ok("ssh 10.0.0.1 cat /etc/systemd/system/cupo@1.service.d/backup.conf");
    assert_eq!(drop_in, "[Service]\nReadWritePaths=\"-/srv/copies\"\n");
}

#[tokio::test]
async fn nodes_find_each_other_by_host_name() {
    let mut shell = Shell::open().await;
    let port = first_free_port();
    shell.run_ok(&format!("cupo setup named --machine localhost:{port},localhost:{}", port + 1));
    for node in [1, 2] {
        shell.run(&format!("env -C named/node-{node} cupo server run --config node.toml &"));
    }
    let members = shell.run_ok(". named/operator/env && cupo cluster init");
    assert!(members.contains(&format!("localhost:{}", port + 1)), "{members}");

    assert!(shell.run("cupo setup pilot --machine one.example.mx").err.contains("pilot/deploy\n"));
    shell.run_ok("env -C pilot/node-1 cupo config check --config node.toml | grep 0.0.0.0:7401");
}

#[tokio::test]
async fn deploy_never_overwrites_keys_or_another_cluster() {
    let mut shell = Shell::open().await;
    shell.run_ok(SETUP_COMMAND);
    shell.run_ok("mkdir $MACHINES/10.0.0.{1,3} && touch $MACHINES/10.0.0.{1/down,3/without-cupo}");
    shell.run_expecting_error("pilot/deploy --no-start", "Nodes not installed: node-1\n");
    shell.run_ok("pilot/on 3 cupo version && pilot/deploy 2");
    shell.run_ok("! ssh 10.0.0.2 systemctl is-active cupo@2");

    shell.run_ok("pilot/on 2 sh -c 'echo \"# Theirs.\" >> identity.toml' && pilot/deploy 2");
    shell.run_ok("echo '# Ours.' | tee -a pilot/operator/identity.toml pilot/node-2/node.toml");
    shell.run_expecting_error("pilot/deploy 2", "node-2/identity.toml");
    assert_eq!(
        shell.run_ok("pilot/on 2 grep -h -e Theirs -e Ours identity.toml node.toml"),
        "# Theirs.\n"
    );

    shell.run_ok(&format!("pilot/on 3 mkdir data && {SETUP_COMMAND} --to again"));
    shell.run_expecting_error("again/deploy 3", "lacks a key that this node has");
    shell.run_ok("pilot/on 3 cat backup.key | cmp - pilot/operator/backup.key");

    shell.run_ok("echo 'trust_everyone = true' >> pilot/operator/callers.toml");
    shell.run_expecting_error("pilot/deploy 3", "callers.toml");
    shell.run_ok("! pilot/on 3 grep trust_everyone callers.toml");
    shell.run_ok("cupo setup other --machine 10.0.0.4,10.0.0.2");
    shell.run_expecting_error("other/deploy 2", "another cluster");
}

#[tokio::test]
async fn pilot_books_imported_beds_for_authenticated_callers_only() {
    let mut shell = start_pilot(Shell::open().await);
    assert_eq!(shell.run_ok("cupo facility list -o csv").lines().count(), 1 + 50);
    let close = "cupo --cluster cluster.toml --authority authority.pem --author operator:1 facility close OCIMB000011";
    shell.run_expecting_error(&format!("pilot/on 1 {close}"), "reason: LOGIN_MISSING");
    shell.run_ok("cupo certificate facility OCIMB000011");
    let hospital = "env -u CUPO_AUTHOR cupo --certificate pilot/operator/certificates/facility-OCIMB000011.pem";
    shell.run_ok(&format!("{hospital} ward report OCIMB000011 uci --free 2 --occupied 4"));
    shell.run_ok("echo HEGG560427MVZRRL04 > curp.txt && cupo person register --curp curp.txt");
    shell.run_ok(r"printf 'curp,coverage,from\nHEGG560427MVZRRL04,active,2020-01-01\n' > imb.csv");
    shell.run_ok("cupo affiliation feed imb.csv --institution IMB");
    shell.run_ok(
        "PERSON=$(cupo person show --curp curp.txt -o json | grep -oE '[0-9a-f-]{36}' | head -n 1)",
    );
    let booking = "cupo booking create facilities/OCIMB000011/services/uci --person $PERSON --on-behalf-of IMB";
    shell.run_ok(booking);

    let import = |shell: &mut Shell, options: &str| {
        let counts =
            shell.run(&format!("cupo facility import hospitals.xlsx -o json {options}")).json();
        let beds = shell.run_ok("cupo facility get OCIMB000011 -o csv | grep general");
        (counts["imported"].as_u64(), counts["unchanged"].as_u64(), beds.contains(",35,"))
    };
    assert_eq!(import(&mut shell, ""), (Some(0), Some(50), false));
    shell.run_ok("sed -i '2s/,40,/,35,/; $s/Cardiología/Astrología/' hospitals.xlsx");
    shell.run_expecting_error(
        "cupo facility import hospitals.xlsx -o csv",
        "refused,invalid,Especialidad",
    );
    shell.run_ok("sed -i '$s/,,,,,Astrología/,UCI,,,,Cardiología/; 150d' hospitals.xlsx");
    shell.run_expecting_error("cupo facility import hospitals.xlsx", "Nothing was imported");
    shell.run_ok("sed -i '$d' hospitals.xlsx");
    assert_eq!(import(&mut shell, "--dry-run"), (Some(1), Some(49), false));
    assert_eq!(import(&mut shell, ""), (Some(1), Some(49), true));
}
