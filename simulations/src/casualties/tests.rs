//! Tests the simulation on a city that can be worked out on paper, and on the real one.

use super::{City, Options, simulate};
use std::path::Path;

const OPTIONS: Options =
    Options { patients: 60, incidents: 100, free_percent: 5, treatment_minutes: 30, seed: 1 };

/// Two hospitals with one team and five free beds each, and a site, all at one position.
const SMALL_CITY: &str = "\
CLUES,CLAVE DE LA INSTITUCION,NOMBRE DE TIPOLOGIA,NOMBRE DE LA UNIDAD,TOTAL DE CAMAS,LATITUD,\
LONGITUD
DFIMS000010,IMSS,HOSPITAL GENERAL,UNO,100,19.4,-99.1
DFSSA000020,SSA,HOSPITAL GENERAL,DOS,100,19.4,\"-99.1,186\"
DFSMP000030,SMP,HOSPITAL GENERAL,PRIVADO,100,19.4,-99.1
DFSSA000040,SSA,HOSPITAL GENERAL,SIN LUGAR,100,,
";

#[test]
fn two_equal_hospitals_share_four_patients() {
    let city = City::parse(SMALL_CITY.as_bytes()).expect("a valid file");
    assert_eq!((city.hospitals.len(), city.sites.len(), city.skipped_rows), (2, 1, 1));
    let options = Options { patients: 4, incidents: 1, ..OPTIONS };
    let results = simulate(&city, &options).expect("all patients are placed");
    assert_eq!(results.nearest.0, [0, 1_800, 3_600, 5_400]);
    assert_eq!(results.sequential.0, [0, 1_800, 0, 1_800]);
    assert_eq!(results.concurrent.0, [0, 1_800, 0, 1_800]);
    assert_eq!(results.optimum.0, [0, 0, 1_800, 1_800]);
    let error = simulate(&city, &OPTIONS).expect_err("too many patients");
    assert!(error.starts_with("only 10 beds"), "{error}");
}

#[test]
#[ignore = "suite: published-data"]
fn sixty_patients_are_within_a_tenth_of_the_optimum() {
    let data = std::env::var_os("TEST_SHARED_DATA")
        .expect("TEST_SHARED_DATA is set to the data directory");
    let file = Path::new(&data).join("routing/cdmx_hospitals_2019.csv.gz");
    let city = City::read(&file).expect("a valid file");
    assert_eq!(city.hospitals.len(), 37);
    let results = simulate(&city, &OPTIONS).expect("all patients are placed");
    let optimum = results.optimum.mean_minutes();
    for times in [&results.sequential, &results.concurrent] {
        let ratio = times.mean_minutes() / optimum;
        assert!((1.0..=1.1).contains(&ratio), "{ratio}");
    }
    assert!(results.nearest.mean_minutes() > 1.5 * optimum);
}
