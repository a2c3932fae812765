//! Runs the operations manual on the secure cluster that `cupo setup` writes.
//!
//! Each page starts in the shell that ran the first steps of the install guide: the folder `pilot`,
//! the machines 10.0.0.1 to 10.0.0.3, and 50 hospitals. To test another page, add it to `pages!`.

mod guide;
mod setup;
mod shell;
mod users;

use guide::read_steps;
use shell::Shell;
use std::fmt::Write;

/// The heading of the install guide's section that sets up a new cluster and imports its hospitals.
const FIRST_STEPS_HEADING: &str = "Run on several machines";

/// Defines a test for each `name: "page.md"` entry. If the entry also lists headings, the test runs
/// only the steps under those headings.
macro_rules! pages {
    ($($name:ident: $page:literal $(, $heading:literal)*;)*) => {$(
        #[tokio::test]
        #[ignore = "suite: manuals"]
        async fn $name() {
            run_page(&mut start_pilot(Shell::open().await), $page, &[$($heading),*]);
        }
    )*};
}

pages! {
    accounts_guide_works: "accounts.md";
    backup_guide_works: "backup.md";
    install_guide_works: "install.md";
    keys_guide_works: "keys.md";
    logs_guide_works: "logs.md";
    lost_link_runbook_works: "runbook/lost-link.md";
    maintenance_guide_works: "maintenance.md";
    monitoring_guide_works: "monitoring.md";
    restore_runbook_works: "runbook/restore.md";
    settings_guide_works: "settings.md";
    security_guide_works: "security.md";
    upgrade_guide_works: "upgrade.md";
}

#[tokio::test]
#[ignore = "suite: manuals"]
async fn pilot_guide_works() {
    run_in_empty_shell(Shell::open().await, &["pilot.md"]);
}

#[tokio::test]
#[ignore = "suite: manuals"]
async fn sites_guide_and_runbook_work() {
    run_in_empty_shell(Shell::open().await, &["sites.md", "runbook/lost-site.md"]);
}

/// Runs pages of which the first sets up its own cluster.
fn run_in_empty_shell(mut shell: Shell, pages: &[&str]) {
    for page in pages {
        let steps = read_steps(page);
        assert!(!steps.is_empty(), "{page} has no steps");
        steps.iter().for_each(|step| step.run(&mut shell));
    }
}

fn run_page(shell: &mut Shell, page: &str, headings: &[&str]) {
    let mut steps = read_steps(page);
    for heading in headings {
        assert!(steps.iter().any(|step| step.heading == *heading), "no steps under {heading:?}");
    }
    steps.retain(|step| step.heading != FIRST_STEPS_HEADING);
    steps.retain(|step| headings.is_empty() || headings.contains(&step.heading.as_str()));
    assert!(!steps.is_empty(), "{page} has no steps");
    steps.iter().for_each(|step| step.run(shell));
}

/// Runs the first steps of the install guide, which start a pilot cluster. Replaces the facility
/// template that one step creates with a sheet of sample hospitals.
fn start_pilot(mut shell: Shell) -> Shell {
    let mut steps = read_steps("install.md");
    steps.retain(|step| step.heading == FIRST_STEPS_HEADING);
    assert!(steps.len() <= 6, "a pilot must take at most six commands");
    for step in steps {
        step.run(&mut shell);
        if let Some(file) = step.command.strip_prefix("cupo facility template ") {
            // Write CSV whatever the file's extension is: the import detects the format from the
            // contents.
            std::fs::write(shell.home().join(file), sample_hospital_sheet())
                .expect("a writable file");
        }
    }
    shell
}

/// Returns a service sheet with 50 sample hospitals, from OCIMB000011 on. Each has 40 general beds,
/// an intensive care unit with 6, and a cardiology clinic.
fn sample_hospital_sheet() -> String {
    let mut sheet = "CLUES,Nombre de la unidad,Nivel de atención,Clave del municipio,Latitud,\
        Longitud,Servicio,Tipo de cama,Camas,Ventilador,Especialidad\n"
        .to_owned();
    for serial in 1..=50 {
        let clues = format!("OCIMB{serial:05}{}", (5 * 42 + 2 * serial) % 7);
        // The manual's hospital has a wrong check digit, which only causes a warning.
        let clues = if serial == 1 { "OCIMB000011" } else { &clues };
        let details = format!("Hospital de Ejemplo {serial},2,67,17.{serial:02},-96.72");
        writeln!(
            sheet,
            "{clues},{details},,general,40,,\n{clues},,,,,,UCI,terapia intensiva,6,sí,\n\
             {clues},,,,,,,,,,Cardiología"
        )
        .expect("writing to a String cannot fail");
    }
    sheet
}
