//! Tests CLI imports of censuses, timetables and holiday lists in the formats that hospitals use.

use crate::support::program::CommandOutput;
use crate::support::{Cluster, SyntheticCountry};
use std::fs;

const CLINIC_CLUES: &str = "OCIMB900000";
const HOSPITAL_CLUES: &str = "OCIMB900001";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn hospital_tables_are_read_with_warnings() {
    let cluster = Cluster::start_without_policy().await;
    SyntheticCountry::create(&cluster.client(), 1, 1).await;
    check_blocked_beds_not_bookable(&cluster).await;
    check_service_aliases_share_timetable(&cluster).await;
    check_holidays_erased_only_explicitly(&cluster).await;
    check_nhsn_table_is_divided_by_kind(&cluster).await;
    check_calendar_closes_slots(&cluster).await;
}

/// Runs a command whose last argument is a file with this text.
async fn run_with_file(cluster: &Cluster, command: &[&str], text: &str) -> CommandOutput {
    let file = cluster.directory().join("table.csv");
    fs::write(&file, text).expect("the directory is writable");
    let rest = [file.to_str().expect("a UTF-8 path"), "--lang", "en", "-o", "json"];
    cluster.cli(&[command, &rest].concat()).await
}

async fn check_blocked_beds_not_bookable(cluster: &Cluster) {
    let report = ["ward", "report", HOSPITAL_CLUES, "--table"];
    let heading = "Área,Total,Ocupadas,Disponibles,Camas bloqueadas,Fuera de servicio";
    let census = format!("{heading},Enfermera\nHospitalización,12,5,7,3,1,Ejemplo\n");
    let response = run_with_file(cluster, &report, &census).await;
    assert!(response.err.contains(r#"warning: the columns "Enfermera""#), "{}", response.err);
    assert_eq!(response.json()[0]["bookable"], 3);

    let old = format!("{heading},Fecha,Hora de corte\nHospitalización,12,0,12,,,2020-01-15,7:00\n");
    let response = run_with_file(cluster, &report, &old).await;
    assert!(response.out.contains("COUNTED_OUTSIDE"), "{}{}", response.out, response.err);

    let saved = cluster.cli(&["ward", "list", HOSPITAL_CLUES, "-o", "csv"]).await.expect_success();
    let response = run_with_file(cluster, &report, &saved).await;
    assert!(!response.err.contains("warning"), "{}", response.err);
    assert_eq!(response.json()[0]["bookable"], 3);
}

async fn check_service_aliases_share_timetable(cluster: &Cluster) {
    let timetable = "Especialidad;Consultorio;Días;Horario;Duración\n\
                     Medicina General;1;Lun-Mié-Vie;8 a 13 hrs;20 min\n\
                     general-practice;2;Sábados;9:00-12:00;30\n";
    let response =
        run_with_file(cluster, &["schedule", "publish", CLINIC_CLUES, "--file"], timetable).await;
    for warning in [r#""Consultorio" are not read"#, "is read as the service general-practice"] {
        assert!(response.err.contains(warning), "{}", response.err);
    }
    response.expect_success();
    let shown =
        cluster.cli(&["schedule", "show", CLINIC_CLUES, "-o", "csv"]).await.expect_success();
    for shift in [",08:00,13:00,20,", ",09:00,12:00,30,"] {
        assert!(shown.contains(shift), "{shown}");
    }
    let response =
        run_with_file(cluster, &["schedule", "publish", CLINIC_CLUES, "--file"], &shown).await;
    assert!(!response.err.contains("warning"), "{}", response.err);
    response.expect_success();
}

async fn check_holidays_erased_only_explicitly(cluster: &Cluster) {
    let replace = ["schedule", "holidays", "IMB", "--file"];
    let stored = async || {
        let list =
            cluster.cli(&["schedule", "holidays", "IMB", "-o", "ndjson"]).await.expect_success();
        list.lines().count()
    };
    let holidays = "Fecha,Motivo\ndel 13 al 14 de abril de 2028,Semana Santa\n";
    run_with_file(cluster, &replace, holidays).await.expect_success();
    assert_eq!(stored().await, 2);

    let response = run_with_file(cluster, &replace, "Fecha,Motivo\n").await;
    assert_eq!(response.code, Some(2), "{}", response.err);
    assert!(format!("{}{}", response.out, response.err).contains("--clear"), "{}", response.err);
    assert_eq!(stored().await, 2);

    cluster.cli(&["schedule", "holidays", "IMB", "--clear"]).await.expect_success();
    assert_eq!(stored().await, 0);
}

async fn check_nhsn_table_is_divided_by_kind(cluster: &Cluster) {
    let table = "orgid,numBeds,numBedsOcc,numICUBeds,numICUBedsOcc\n7,16,9,4,2\n";
    let report = ["ward", "report", HOSPITAL_CLUES, "--table"];
    let response = run_with_file(cluster, &report, table).await;
    assert!(response.err.contains("beds for bed-intensive are skipped"), "{}", response.err);
    assert_eq!(response.json()[0]["bookable"], 5);
}

async fn check_calendar_closes_slots(cluster: &Cluster) {
    let timetable = "service,days,from,to,minutes,practitioner,on_holidays\n\
                     general-practice,mon-sun,8:00,10:00,60,4711,true\n";
    let publish = ["schedule", "publish", CLINIC_CLUES, "--file"];
    run_with_file(cluster, &publish, timetable).await.expect_success();
    let shown = cluster.cli(&["schedule", "show", CLINIC_CLUES, "-o", "json"]).await;
    let day = shown.json()[0]["open_date"].as_str().expect("a date").replace('-', "");
    let calendar = format!(
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:{day}\nEND:VEVENT\nEND:VCALENDAR\n"
    );
    let command = ["schedule", "absences", CLINIC_CLUES, "--practitioner", "4711"];
    let import = async |flags: &[&str], text: &str| {
        run_with_file(cluster, &[&command, flags, &["--file"]].concat(), text).await
    };
    let preview = import(&["--preview"], &calendar).await.json();
    assert_eq!(preview[0]["removed_slots"].as_array().map(Vec::len), Some(2), "{preview}");
    assert_eq!(import(&[], &calendar).await.json()[0]["removed"], 2);
    let again = import(&[], &calendar).await;
    assert!(again.err.contains("Nothing changed"), "{}", again.err);
    let truncated = import(&[], "BEGIN:VCALENDAR\n").await;
    assert_eq!(truncated.code, Some(2), "{}", truncated.err);
    let undone = cluster.cli(&[&command[..], &["--undo", "-o", "json"]].concat()).await;
    assert_eq!(undone.json()[0]["opened"], 2);
}
