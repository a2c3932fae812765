//! Capacity simulation tests: reports are deterministic, counts match the journal, no patient
//! crosses institutions without a legal basis, and unreadable data gives clear errors.

use calendar::LocalDate;
use ledger::model::{BasisKind, ReferralId};
use ledger::{Event, EventKind, ReferralEvent, View};
use simulations::capacity::model::{self, state_number_from_code};
use simulations::capacity::occupancy::{self, BedCategory};
use simulations::capacity::{
    Category, Counters, ExchangeMode, ModeResult, OutcomeCounts, Scenario, Surge, compare, report,
    simulate,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

fn options() -> model::Options {
    model::Options {
        seed: 7,
        facilities: 300,
        days: 1,
        scale_permille: 150,
        surges: Vec::new(),
        closures: Vec::new(),
    }
}

fn small_scenario() -> Scenario {
    model::scenario(&options()).expect("valid options")
}

/// Returns an empty directory for a test.
fn empty_directory(name: &str) -> PathBuf {
    let directory = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&directory));
    fs::create_dir_all(&directory).expect("the directory can be created");
    directory
}

fn read_files(directory: &Path) -> BTreeMap<String, Vec<u8>> {
    let entries = fs::read_dir(directory)
        .expect("the report directory is readable")
        .map(|entry| entry.expect("the entry is readable").path());
    let name = |path: &Path| path.file_name().expect("a file").to_string_lossy().into_owned();
    entries.map(|path| (name(&path), fs::read(&path).expect("the file is readable"))).collect()
}

#[test]
#[ignore = "suite: capacity"]
fn equal_scenarios_give_equal_reports() {
    let reports = ["one", "other"].map(|name| {
        let few = model::Options { facilities: 60, ..options() };
        let to = empty_directory(name);
        let scenario = model::scenario(&few).expect("valid options");
        report::write(&to, &scenario, &compare(&scenario, |_| {})).expect("the report is written");
        read_files(&to)
    });
    assert_eq!(reports[0], reports[1]);
    assert_eq!(reports[0].len(), 7, "{:?}", reports[0].keys());
    let report = String::from_utf8(reports[0]["report.md"].clone()).expect("text");
    for part in [
        "# A capacity simulation of 1 days",
        "## Emergencies",
        "## Assumptions",
        "art. 55",
        "assumed",
    ] {
        assert!(report.contains(part), "{part}: {report}");
    }
}

/// Every request must be counted in exactly one outcome, and every arrival must appear in the
/// balance of which institution treated whose patients.
#[test]
#[ignore = "suite: capacity"]
fn counts_match_the_journal() {
    let scenario = small_scenario();
    let counted_from = scenario.start.plus_seconds(u64::from(scenario.warm_up) * 86_400);
    let mut counters = Counters::new(&scenario);
    let mut requested = BTreeSet::new();
    let mut arrived = 0;
    let mut bookings = BTreeMap::<_, ReferralId>::new();
    let exchange = ExchangeMode::Consent(600);
    let mut last = View::default();
    let final_state = simulate(&scenario, exchange, &mut |event: &Event, view: &View| {
        counters.on_event(event, view);
        last.clone_from(view);
        match &event.kind {
            EventKind::Referral { referral, event: ReferralEvent::Requested { .. }, .. }
                if event.moment >= counted_from =>
            {
                requested.insert(*referral);
            }
            EventKind::Referral {
                referral,
                event: ReferralEvent::Accepted { commitment, .. },
                ..
            } => drop(bookings.insert(*commitment, *referral)),
            EventKind::Arrived { commitment, .. } => {
                arrived += u64::from(requested.contains(&bookings[commitment]));
            }
            _ => {}
        }
    });
    assert_eq!(last.find_violation(), None, "a ledger invariant is violated");
    let counters = counters.count_open_referrals();
    let results = ModeResult { exchange, counters, final_state };
    let mut sum = OutcomeCounts::default();
    for category in Category::ALL {
        sum.merge(&results.counters.sum(category, |_| true));
    }
    assert_eq!(sum.requests, requested.len() as u64);
    assert_eq!(sum.near + sum.far + sum.late + sum.unplaced, sum.requests);
    assert_eq!(sum.kilometres.count(), sum.requests - sum.unplaced);
    assert_eq!(results.counters.balance().total(), arrived);
    assert!(sum.requests > 300 && arrived > 100, "{} {arrived}", sum.requests);
}

/// In every exchange mode, a patient is treated by another institution only with their consent or
/// in an emergency. So in the mode without consent, only emergency patients are.
#[test]
#[ignore = "suite: capacity"]
fn cross_institution_care_has_a_legal_basis() {
    let scenario = small_scenario();
    for (exchange, by_consent) in [(ExchangeMode::Alone, false), (ExchangeMode::Consent(600), true)]
    {
        let mut consenting = BTreeSet::new();
        let mut kinds = BTreeMap::<_, u32>::new();
        simulate(&scenario, exchange, &mut |event: &Event, _: &View| match &event.kind {
            EventKind::ConsentGranted { person, .. } => drop(consenting.insert(*person)),
            EventKind::Arrived { crossing: Some(crossing), .. } => {
                let kind = crossing.basis.kind;
                *kinds.entry(kind as u8).or_default() += 1;
                let consents = consenting.contains(&crossing.person);
                assert!(kind == BasisKind::Emergency || consents, "{crossing:?}");
            }
            _ => {}
        });
        let of = |kind: BasisKind| kinds.get(&(kind as u8)).copied().unwrap_or(0);
        assert!(of(BasisKind::Emergency) > 0, "{exchange}: {kinds:?}");
        assert_eq!(of(BasisKind::Consent) > 0, by_consent, "{exchange}: {kinds:?}");
    }
}

#[test]
#[ignore = "suite: capacity"]
fn surges_add_demand_and_closures_stop_admissions() {
    let usual = small_scenario();
    let oaxaca = state_number_from_code("OC").expect("a state");
    let beds = |item: &synthetic::Establishment| {
        item.record.services.iter().filter_map(|put| put.beds).sum::<u32>()
    };
    let largest = usual
        .establishments
        .iter()
        .max_by_key(|item| beds(item))
        .expect("the scenario has facilities");
    let clues = largest.record.clues;
    let surge = Surge { state: oaxaca, permille: 5_000, first: 0, last: 0 };
    let modified = model::scenario(&model::Options {
        surges: vec![surge],
        closures: vec![(clues.to_string(), 0)],
        ..options()
    })
    .expect("valid options");
    let assumption_values: Vec<_> =
        modified.assumptions.iter().map(|assumption| assumption.value.as_str()).collect();
    assert!(
        assumption_values.contains(&"5000 ‰ of the usual demand in Oaxaca, from day 1 to day 1"),
        "{assumption_values:?}"
    );
    assert!(
        assumption_values.contains(&format!("{clues}, on day 1").as_str()),
        "{assumption_values:?}"
    );
    let in_place = |scenario: &Scenario| {
        let patients = scenario.demand.patients_of_day(scenario.warm_up);
        let of = |origin: u32| {
            scenario.establishments[origin as usize].record.profile.municipality / 1_000
        };
        patients.iter().filter(|patient| of(patient.origin) == u16::from(oaxaca)).count()
    };
    assert!(
        in_place(&modified) > 3 * in_place(&usual),
        "{} {}",
        in_place(&modified),
        in_place(&usual)
    );
    let closes = modified.start.plus_seconds(u64::from(modified.warm_up) * 86_400);
    let mut before = 0;
    let mut after = 0;
    simulate(&modified, ExchangeMode::All, &mut |event: &Event, view: &View| {
        if let EventKind::Granted { service, .. } = &event.kind {
            let service = view.service(*service).expect("the service exists");
            let facility = view.facility(service.facility).expect("the facility exists");
            let in_place = u32::from(facility.clues == clues);
            if event.moment < closes { before += in_place } else { after += in_place }
        }
    });
    assert!(before > 0, "the largest hospital has patients");
    assert_eq!(after, 0);
    let unknown = model::Options { closures: vec![("XXIMS000010".into(), 0)], ..options() };
    let error = model::scenario(&unknown).err().expect("an unknown facility is rejected");
    assert!(error.contains("XXIMS000010"), "{error}");
}

/// Writes data for two hospitals in one town: the IMSS one is full, and the state one is not.
fn write_sample_data(directory: &Path) {
    let hospitals = "clues,unidad,institucion,estado,cve_ent,cve_mun,latitud,longitud,clues_imb\n\
        ASIMS000016,Hospital Uno,IMSS,Aguascalientes,01,,21.88,-102.29,\n\
        ASSSA000020,\"Hospital, Dos\",SSA,Aguascalientes,01,001,21.90,-102.30,ASIMB000020\n\
        ASSMP000030,Privado,SMP,Aguascalientes,01,,,,\n\
        ASIST000045,Hospital Callado,ISSSTE,Aguascalientes,01,,,,\n";
    let mut occupancy = String::from("date,clues,pct_hosp,pct_uci,pct_vent\n");
    for day in 1..=28 {
        let full = [70, 85, 100, 100, 100, 567][(day - 1).min(5)];
        writeln!(occupancy, "2021-01-{day:02},ASIMS000016,50,,{full}").expect("a string");
        writeln!(occupancy, "2021-01-{day:02},ASSSA000020,-400,,10").expect("a string");
        writeln!(occupancy, "2021-01-{day:02},ASIST000045,0,,0").expect("a string");
    }
    let units = "clues_imb,camas_min,camas_max\nASIMB000020,500,700\n";
    for (name, text) in [
        ("red_irag_hospitals.csv", hospitals),
        ("red_irag_occupancy_by_hospital.csv", &occupancy),
        ("clues_imss_bienestar.csv", units),
    ] {
        fs::write(directory.join(name), text).expect("the file is writable");
    }
}

fn replay_options(data: &Path, from: &str, until: &str) -> occupancy::Options {
    occupancy::Options {
        data: data.to_path_buf(),
        from: LocalDate::parse(from).expect("a date"),
        until: LocalDate::parse(until).expect("a date"),
        beds: BedCategory::Ventilator,
        emergencies_permille: 0,
        seed: 1,
    }
}

#[test]
#[ignore = "suite: capacity"]
fn consent_gives_access_to_the_neighbouring_hospital() {
    let data = empty_directory("replay");
    write_sample_data(&data);
    let options = replay_options(&data, "2021-01-01", "2021-01-28");
    let scenario = occupancy::scenario(&options).expect("the data files are valid");
    assert_eq!(scenario.establishments.len(), 2, "one is private, one has no such beds");
    let results = compare(&scenario, |_| {});
    let [alone, all] = [0, 4].map(|at: usize| results[at].counters.sum(Category::Bed, |_| true));
    assert_eq!(alone.requests, all.requests);
    assert!(alone.unplaced + alone.late > 10, "{alone:?}");
    assert_eq!(alone.crossed, 0, "{alone:?}");
    // Allow up to three patients without a timely bed, because both hospitals may decline a
    // patient.
    assert!(all.crossed > 10 && all.unplaced + all.late <= 3, "{all:?}");
    let headline = report::headline(&results);
    assert!(
        headline.starts_with(&format!("Of {} non-emergency patients", all.requests)),
        "{headline}"
    );
}

#[test]
#[ignore = "suite: capacity"]
fn unreadable_data_gives_clear_errors() {
    let empty = empty_directory("empty");
    let options = replay_options(&empty, "2021-01-01", "2021-01-31");
    let error = occupancy::scenario(&options).err().expect("missing files are an error");
    for part in ["clues_imss_bienestar.csv", "--data", "Red IRAG"] {
        assert!(error.contains(part), "{part}: {error}");
    }
    let data = empty_directory("unread");
    write_sample_data(&data);
    let table =
        [("2021-02-01", "2021-01-01", "is after"), ("2019-01-01", "2019-01-31", "no hospital")];
    for (from, until, part) in table {
        let error = occupancy::scenario(&replay_options(&data, from, until)).err().expect("nobody");
        assert!(error.contains(part), "{error}");
    }
    fs::write(data.join("red_irag_hospitals.csv"), "clues,unidad\nX,Y\n").expect("ours");
    let options = replay_options(&data, "2021-01-01", "2021-01-28");
    let error = occupancy::scenario(&options).err().expect("columns are missing");
    assert!(error.contains("red_irag_hospitals.csv") && error.contains("institucion"), "{error}");
}

/// Replays January 2021 from the published files, which are not in the repository. Takes a few
/// seconds.
#[test]
#[ignore = "suite: published-data"]
fn january_2021_is_replayed_from_the_published_files() {
    let data = std::env::var_os("TEST_SHARED_DATA")
        .expect("TEST_SHARED_DATA is set to the data directory");
    let options = replay_options(Path::new(&data), "2021-01-01", "2021-01-31");
    let scenario = occupancy::scenario(&options).expect("the files are read");
    assert!(scenario.establishments.len() > 500, "{}", scenario.establishments.len());
    let results = compare(&scenario, |_| {});
    let unmet: Vec<u64> = results
        .iter()
        .map(|item| item.counters.sum(Category::Bed, |_| true).unmet_count())
        .collect();
    assert!(unmet.is_sorted_by(|more, fewer| more > fewer), "{unmet:?}");
}
