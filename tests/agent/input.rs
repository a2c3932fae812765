//! Bad messages, census files, metrics, and the commands that check a site before it is connected.

use super::hospital::{CLUES, Hospital, bed_status, http_get, message, patient};
use crate::support::program::{cupo, run};
use crate::support::wait::wait_until;
use std::fs;
use std::time::SystemTime;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bad_messages_and_tables_stop_nothing() {
    let mut hospital = Hospital::start(2).await;
    let mut connection = hospital.connect().await;
    let now = SystemTime::now();
    let attachment = format!("{}\rOBX|1|ED|||{}", patient("v", (0, 0), ""), "A".repeat(8 << 20));
    for (bad, expected) in [
        (message("ADT^A01", now, &attachment), "OBX-5: the message exceeds 262144 bytes"),
        (message("ADT^A01", now, "PID|1||v\rPV1|1|I"), "PV1-3: the value is missing"),
        ("GET / HTTP/1.1".to_owned(), "MSH-1: the message must start with MSH"),
    ] {
        connection.write(bad.as_bytes()).await;
        let ack = connection.read().await;
        assert!(ack.contains("MSA|AE|") && ack.contains(expected), "{ack:?}");
    }
    connection.send_accepted(&message("ADT^A20", now, &bed_status((0, 0), "U"))).await;

    for (name, table, expected) in [
        ("a.csv", "servicio,libres,ocupadas\nw1,muchas,2\n", ("rejected", "line 2")),
        ("b.csv", "servicio,cama,estado\nárea 0,1,U\nárea 0,2,rota\n", ("rejected", "line 3")),
        ("c.csv", "servicio,libres,ocupadas\nw0,9,1\nw1,4,6\n", ("accepted", "bed by bed")),
    ] {
        let (folder, note) = hospital.drop_table(name, table).await;
        assert!(folder == expected.0 && note.contains(expected.1), "{name}: {folder}: {note}");
    }
    // Without a time, a row takes a bed that a recent message freed, but does not free it again.
    connection.send_accepted(&message("ADT^A20", now, &bed_status((0, 1), "U"))).await;
    let table = |state| format!("servicio,cama,estado\nárea 0,01,{state}\n");
    assert_eq!(hospital.drop_table("d.csv", &table("ocupada")).await, ("accepted", String::new()));
    assert!(hospital.drop_table("e.csv", &table("libre")).await.1.contains("newer status"));
    let available = async || hospital.wards().await.iter().map(|ward| ward.available).eq([1, 4]);
    wait_until("only the valid input counts", available).await;

    let metrics = http_get(&hospital.logged_address("metrics"), "/metrics").await;
    for line in [
        "cupo_agent_messages_total{result=\"rejected\"} 3",
        "cupo_agent_census_files_total{result=\"rejected\"} 2",
        "cupo_agent_unknown_beds{service=\"w0\"} 8",
        "cupo_agent_connected 1",
    ] {
        assert!(metrics.contains(line), "{line}: {metrics}");
    }

    let site = hospital.folder.join("site.toml");
    let check = format!("agent check --site {}", site.display());
    hospital.cli(&check).await.expect_success();
    let text = fs::read_to_string(&site).expect("the site file exists");
    fs::write(&site, text.replace("[\"0\"", "[\"x\", \"0\"")).expect("the file is writable");
    let output = hospital.cli(&format!("{check} -o json")).await;
    let remedy = format!("cupo facility confirm {CLUES} w0 --beds 11");
    assert!(output.code == Some(2) && output.out.contains(&remedy), "{}", output.out);

    fs::write(&site, text.replace("'w0'", "'w9'")).expect("the file is writable");
    hospital.restart_agent().await;
    assert_eq!(hospital.exit_code().await, Some(2));
    assert!(hospital.log().contains("no such service"));
}

#[test]
fn replay_proposes_what_the_sample_site_file_lacks() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let agent = |line: &str| {
        let mut command = cupo(&["--lang", "en", "agent"]);
        command.args(line.split(' ')).current_dir(folder.path());
        run(command)
    };
    let save = |name, text: &str| fs::write(folder.path().join(name), text).expect("writable");
    let now = SystemTime::now();
    let day = [
        message("ADT^A01", now, &patient("v", (7, 1), "")),
        message("ADT^A20", now, &bed_status((7, 2), "U")),
    ];
    save("day.hl7", &day.concat().replace('Á', "A"));
    let sample = agent("sample").expect_success();
    save("site.toml", &sample);
    let proposal = agent("replay day.hl7 --site site.toml --propose").expect_success();
    // The sample is valid with all of its optional settings too.
    let is_setting = |line: &&str| line.starts_with('[') || line.split(' ').nth(1) == Some("=");
    let lines =
        sample.lines().map(|line| line.strip_prefix("# ").filter(is_setting).unwrap_or(line));
    save("site.toml", &(lines.collect::<Vec<_>>().join("\n") + &proposal));
    assert!(agent("check --offline").expect_success().contains("area-7"));
    let ward = &agent("replay day.hl7 --site site.toml -o json").json()[0];
    assert_eq!([&ward["free"], &ward["occupied"], &ward["unlisted"]], [1, 1, 0], "{ward}");

    save("day.hl7", &day.concat().replace("|U\r", "|?\r"));
    let output = agent("replay day.hl7");
    assert!(output.code == Some(2) && output.err.contains("message 2: NPU-2"), "{}", output.err);

    // The first message is not part of the batch.
    let batch = |count: u32| format!("{}BHS|^~\\&\r{}BTS|{count}\r", day[0], day[1]);
    save("day.hl7", &batch(1));
    agent("replay day.hl7").expect_success();
    save("day.hl7", &batch(2));
    let output = agent("replay day.hl7");
    assert!(output.code == Some(2) && output.err.contains("BTS-1"), "{}", output.err);
}
