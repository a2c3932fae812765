//! A pharmacy's report from a table.

use super::network::{CLAVES, HOME, OWN, cli, start, write};
use crate::fhir::world::{now, time_text};

#[tokio::test]
async fn report_counts_own_valid_lots_at_a_local_time() {
    let world = start().await;
    let rows = [(HOME, 2090, 1), (HOME, 2020, 2), (OWN, 2090, 4)]
        .map(|(clues, year, packs)| format!("{clues},{},01/{year},{packs}", CLAVES[0]));
    write(&world, "lots.csv", &format!("clues,clave,caducidad,packs\n{}", rows.join("\n")));
    // Mexico City is six hours behind UTC.
    let local = &time_text(now() - 6 * 3_600)[11..16];
    let staff = format!("--facility {HOME} --author facility:1");
    let report = cli(&world, &format!("medicine report lots.csv --counted-at {local} {staff}"));
    assert!(
        report.err.contains("expired") && report.err.contains("other facilities"),
        "{report:?}"
    );
    assert_eq!(cli(&world, &format!("medicine stock {staff}")).json()[0]["packs"], 1);
}
