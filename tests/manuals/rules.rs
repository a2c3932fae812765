//! The pages for the approving physician and lawyer match the code.
//!
//! `CUPO_GENERATE=1 cargo test --workspace reference_is_current` rewrites two kinds of marked text:
//!
//! - A table cell that ends with `<!-- value: NAME -->` shows that policy setting or constant.
//! - A table between `<!-- generated: NAME -->` and `<!-- end -->` is built here or, for the triage
//!   rules, in the `triage` crate.

use super::reference::{REGENERATE_COMMAND, rust_source, table};
use crate::support::program::{cupo, root, run};
use ledger::model::{
    AgeClass, AgeGroup, BedArea, BedType, Level, Patient, Pregnancy, QueueRule, WardFit,
};
use std::fs;
use toml::Value;

const CLINICAL_PAGE: &str = "crates/cupo/docs/clinical-rules.md";
const LEGAL_PAGE: &str = "crates/cupo/docs/legal-rules.md";

/// The files whose constants the pages show, besides the ledger's limits.
const CONSTANT_FILES: [&str; 6] = [
    "crates/router/src/limits.rs",
    "crates/api/src/limits.rs",
    "crates/gateway/src/limits.rs",
    "crates/gateway/src/services/regulation/limits.rs",
    "crates/input/src/values/need/place.rs",
    "crates/ledger/src/model/referrals/pathway.rs",
];

#[test]
fn clinical_reference_is_current() {
    let policy = default_policy();
    let pathways = [
        ("Pathway", "pathway"),
        ("Preferred treatment", "capabilities"),
        ("Fallback", "fallback"),
        ("Limit", "within"),
        ("Limit from first symptom", "within_onset"),
        ("Door to treatment", "door_to_treatment"),
        ("Approved", "approved"),
    ];
    let deadlines = [
        ("Find a bed or an appointment within", "referral.within", "at once"),
        ("A hospital answers or acknowledges within", "referral.answer", "at once"),
    ];
    let radius = [
        ("First radius, in travel time", "referral.reach.way", "whole country"),
        ("Wait for a place before each widening", "referral.reach.stay", "no wait"),
    ];
    let roads = [("State", "state"), ("Road, compared with the straight line", "permille")];

    let tables = [
        ("wards by care", wards_by_care()),
        ("wards by age", wards_by_age()),
        ("pathways", list_table(&policy["pathways"], pathways)),
        ("deadlines", table_by_triage(&policy, deadlines)),
        ("search radius", table_by_triage(&policy, radius)),
        ("road lengths", list_table(&policy["routing"]["detours"], roads)),
        ("vocabulary", vocabulary()),
    ];
    check_page(CLINICAL_PAGE, &policy, &tables);
}

#[test]
fn legal_reference_is_current() {
    let policy = default_policy();
    let rules = [
        ("Basis", "basis"),
        ("Actions", "deeds"),
        ("Purposes", "purposes"),
        ("From", "from"),
        ("Until", "until"),
    ];
    let cohorts = [("Born from", "born_from"), ("Born through", "born_through"), ("From", "opens")];

    let tables = [
        ("legal bases", list_table(&policy["rules"], rules)),
        ("enrolment", list_table(&policy["cohorts"], cohorts)),
    ];
    check_page(LEGAL_PAGE, &policy, &tables);
}

#[test]
fn every_policy_setting_is_on_an_approval_page() {
    let pages = [CLINICAL_PAGE, LEGAL_PAGE].map(read).concat();
    let mut settings = policy_settings();
    assert!(settings.len() > 50, "only {} settings were found", settings.len());

    settings.retain(|setting| !pages.contains(&format!("`{setting}`")));
    assert!(settings.is_empty(), "explain {settings:?} in {CLINICAL_PAGE} or {LEGAL_PAGE}");
}

#[test]
fn every_detour_is_on_the_clinical_page() {
    let page = read(CLINICAL_PAGE);
    let limits = read("crates/router/src/limits.rs");
    let (_, detours) = limits.split_once("mod detours").expect("the module exists");

    let declarations: Vec<_> = detours.split("pub const ").skip(1).collect();
    assert!(declarations.len() > 10, "only {} detours were found", declarations.len());

    for declaration in declarations {
        let (name, _) = declaration.split_once(':').expect("a constant has a type");
        let marker = format!("<!-- value: detours::{name} -->");
        assert!(page.contains(&marker), "add a row with {marker} to {CLINICAL_PAGE}");
    }
}

/// Fails if the page's marked cells or tables are stale. With `CUPO_GENERATE`, rewrites them.
fn check_page(page: &str, policy: &Value, tables: &[(&str, String)]) {
    let actual = read(page);
    let mut expected = with_current_values(&actual, policy);
    for (name, rows) in tables {
        let start = format!("<!-- generated: {name} -->");
        let (before, rest) = expected.split_once(&start).expect(name);
        let (_, after) = rest.split_once("<!-- end -->").expect(name);
        expected = format!("{before}{start}\n\n{rows}\n\n<!-- end -->{after}");
    }

    if std::env::var_os("CUPO_GENERATE").is_some() {
        fs::write(root().join(page), expected).expect("the page is writable");
    } else {
        assert!(actual == expected, "{page} is out of date: run {REGENERATE_COMMAND}");
    }
}

fn with_current_values(page: &str, policy: &Value) -> String {
    let settings = policy_settings();
    let source =
        CONSTANT_FILES.map(read).concat() + &rust_source(&root().join("crates/ledger/src/limits"));

    let cells = page.split('|').map(|cell| {
        let Some((_, marker)) = cell.split_once("<!-- value: ") else { return cell.to_owned() };
        let name = marker.strip_suffix(" --> ").expect("a marker ends its table cell");
        let value = if settings.iter().any(|setting| setting == name) {
            describe(name, lookup(policy, name))
        } else if let Some(detour) = name.strip_prefix("detours::") {
            format!("{} minutes", constant(&source, detour) / 60)
        } else {
            quantity(name, constant(&source, name))
        };
        format!(" {value} <!-- value: {name} --> ")
    });
    cells.collect::<Vec<_>>().join("|")
}

fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).expect(file)
}

/// Returns the default policy, with the default pathways and queues written out.
fn default_policy() -> Value {
    let sample = run(cupo(&["policy", "sample", "--pathways"])).expect_success();
    let rate = QueueRule::DEFAULT.default_rate;
    let text = format!("{sample}[routing.queues]\ndefault_emergencies_per_hour = {rate}");
    Value::Table(text.parse().expect("the policy is TOML"))
}

fn lookup<'a>(policy: &'a Value, setting: &str) -> Option<&'a Value> {
    setting.split('.').try_fold(policy, |parent, key| parent.get(key))
}

/// Returns every setting that a policy file can have, including those that the default omits.
fn policy_settings() -> Vec<String> {
    let files = ["crates/input/src/policy/file.rs", "crates/input/src/policy/referral.rs"];
    dotted_keys(&files.map(read).concat(), "PolicyFile")
}

/// Returns the keys of a struct and its nested structs, or none if `source` does not define it.
fn dotted_keys(source: &str, name: &str) -> Vec<String> {
    let Some((_, rest)) = source.split_once(&format!("struct {name} {{")) else {
        return Vec::new();
    };

    let mut keys = Vec::new();
    let mut renamed = None;
    for line in rest.lines().take_while(|line| *line != "}").map(str::trim) {
        if let Some((_, attribute)) = line.split_once("rename = \"") {
            renamed = attribute.split('"').next();
        } else if let Some((field, kind)) = line.split_once(": ")
            && !line.starts_with("//")
        {
            let key = renamed.take().unwrap_or(field);
            let element_type = kind
                .trim_start_matches("Option<")
                .trim_start_matches("Vec<")
                .trim_end_matches([',', '>']);
            let nested = dotted_keys(source, element_type);
            if nested.is_empty() {
                keys.push(key.to_owned());
            }
            keys.extend(nested.iter().map(|inner| format!("{key}.{inner}")));
        }
    }
    keys
}

/// Evaluates a constant that is a sum of products of numbers and other constants.
fn constant(source: &str, name: &str) -> u32 {
    let (_, rest) = source.split_once(&format!("const {name}: ")).expect(name);
    let (declaration, _) = rest.split_once(';').expect(name);
    let (_, sum) = declaration.split_once(" = ").expect(name);

    let factor = |text: &str| -> u32 {
        text.replace('_', "").parse().unwrap_or_else(|_| constant(source, text))
    };
    sum.split(" + ").map(|product| product.split(" * ").map(factor).product::<u32>()).sum()
}

/// Writes the value of a setting for a reader who is not a programmer.
fn describe(setting: &str, value: Option<&Value>) -> String {
    match value {
        None => "not set".to_owned(),
        Some(Value::Boolean(true)) => "yes".to_owned(),
        Some(Value::Boolean(false)) => "no".to_owned(),
        Some(Value::Integer(number)) => quantity(setting, u32::try_from(*number).expect(setting)),
        Some(Value::String(text)) => match parse_seconds(text) {
            Some(seconds) => duration(seconds),
            None => text.trim_end_matches("T00:00:00-06:00").to_owned(),
        },
        Some(Value::Array(items)) if items.is_empty() => "none".to_owned(),
        Some(Value::Array(items)) => {
            items.iter().map(|item| describe(setting, Some(item))).collect::<Vec<_>>().join(", ")
        }
        Some(Value::Table(entries)) => {
            let pairs = entries.iter().map(|(key, item)| (key, describe(key, Some(item))));
            pairs.map(|(key, text)| format!("{text} for {key}")).collect::<Vec<_>>().join(", ")
        }
        Some(other) => panic!("cannot describe {setting} = {other:?}"),
    }
}

/// Writes a number with the unit that its name implies.
fn quantity(name: &str, number: u32) -> String {
    let name = name.to_lowercase();
    let units = ["seconds", "days", "years", "percent", "permille", "metres", "kmh"];

    match units.into_iter().find(|unit| name.contains(unit)) {
        Some("seconds") => duration(number),
        Some("percent") => format!("{number} %"),
        Some("permille") => format!("{} %", f64::from(number) / 10.0),
        Some("metres") if number.is_multiple_of(1_000) => format!("{} km", number / 1_000),
        Some("kmh") => format!("{number} km/h"),
        Some(unit) => format!("{number} {unit}"),
        None => number.to_string(),
    }
}

const TIME_UNITS: [(char, &str, u32); 4] =
    [('d', "day", 86_400), ('h', "hour", 3_600), ('m', "minute", 60), ('s', "second", 1)];

/// Parses a duration such as `15m`.
fn parse_seconds(text: &str) -> Option<u32> {
    TIME_UNITS.into_iter().find_map(|(letter, _, size)| {
        let count: u32 = text.strip_suffix(letter)?.parse().ok()?;
        Some(count * size)
    })
}

fn duration(seconds: u32) -> String {
    let largest = TIME_UNITS.into_iter().find(|(_, _, size)| seconds.is_multiple_of(*size));
    let (_, unit, size) = largest.expect("the last unit divides every number");

    match seconds / size {
        1 => format!("1 {unit}"),
        count => format!("{count} {unit}s"),
    }
}

/// Shows a list of the policy. Each column is a heading and a key.
fn list_table<const N: usize>(list: &Value, columns: [(&str, &str); N]) -> String {
    let entries = list.as_array().expect("the setting is a list").iter();
    let rows = entries.map(|entry| columns.map(|(_, key)| describe(key, entry.get(key))));
    table(columns.map(|(heading, _)| heading), &rows.collect::<Vec<_>>())
}

/// Shows settings with a time for each triage level. Each entry is a label, a setting, and what a
/// time of zero means.
fn table_by_triage(policy: &Value, settings: [(&str, &str, &str); 2]) -> String {
    let rows = settings.map(|(label, setting, zero)| {
        let times = lookup(policy, setting).and_then(Value::as_array).expect(setting);
        let time = |level: usize| match times[level].as_str().and_then(parse_seconds) {
            Some(0) => zero.to_owned(),
            seconds => duration(seconds.expect(setting)),
        };
        [label.to_owned(), time(0), time(1), time(2), time(3), time(4), format!("`{setting}`")]
    });
    table(["Rule", "Red", "Orange", "Yellow", "Green", "Blue", "Setting"], &rows)
}

const ADULT: Patient = Patient {
    age: AgeClass::Adult,
    pregnancy: Pregnancy::None,
    care: BedArea::General,
    ventilator: false,
    isolation: false,
    level: Level::NotApplicable,
    is_emergency: true,
};

fn wards_by_care() -> String {
    use BedArea::{Burns, Emergency, General, Intensive, Intermediate, Labour};
    use BedArea::{Psychiatric, Recovery};

    let newborn = Patient { age: AgeClass::Newborn, ..ADULT };
    let usual = [Emergency, General, Intermediate, Intensive, Burns, Psychiatric, Recovery];
    let patients: [(&str, Patient, &[BedArea]); 6] = [
        ("Child or adult", ADULT, &usual),
        ("Ventilated child or adult", Patient { ventilator: true, ..ADULT }, &usual[..3]),
        ("Newborn", newborn, &usual[..5]),
        ("Ventilated newborn", Patient { ventilator: true, ..newborn }, &usual[..2]),
        ("Pregnant", Patient { pregnancy: Pregnancy::Incidental, ..ADULT }, &[Emergency]),
        (
            "Obstetric",
            Patient { pregnancy: Pregnancy::Obstetric, ..ADULT },
            &[Labour, Emergency, Intensive],
        ),
    ];

    let mut rows = Vec::new();
    for (label, patient, needs) in patients {
        for &care in needs {
            let patient = Patient { care, ..patient };
            let wards = |fit: WardFit| {
                let areas = patient.areas().filter(|area| patient.preference(*area) == Some(fit));
                areas.map(area_name).collect::<Vec<_>>().join(", ")
            };
            rows.push([
                label.to_owned(),
                area_name(care).to_owned(),
                wards(WardFit::Preferred),
                wards(WardFit::Alternative),
                wards(WardFit::Entry),
                wards(WardFit::Stabilising),
            ]);
        }
    }
    table(["Patient", "Needs", "Preferred", "Alternative", "Entry", "Only stabilises"], &rows)
}

fn area_name(area: BedArea) -> &'static str {
    match area {
        BedArea::General => "general",
        BedArea::Intensive => "intensive care",
        BedArea::Intermediate => "intermediate care",
        BedArea::Emergency => "emergency",
        BedArea::Labour => "labour",
        BedArea::Recovery => "recovery",
        BedArea::Newborn => "nursery",
        BedArea::NeonatalIntensive => "neonatal intensive care",
        BedArea::Burns => "burns",
        BedArea::Psychiatric => "psychiatry",
    }
}

fn wards_by_age() -> String {
    // A burns ward is the preferred area for a burn at any age, so only its age group matters.
    let area = BedArea::Burns;
    let patients = [
        ("Newborn", AgeClass::Newborn, Pregnancy::None),
        ("Child", AgeClass::Child, Pregnancy::None),
        ("Adolescent", AgeClass::Adolescent, Pregnancy::None),
        ("Pregnant minor", AgeClass::Adolescent, Pregnancy::Incidental),
        ("Obstetric minor", AgeClass::Adolescent, Pregnancy::Obstetric),
        ("Adult", AgeClass::Adult, Pregnancy::None),
    ];

    let rows = patients.map(|(label, age, pregnancy)| {
        let patient = Patient { age, pregnancy, care: area, ..ADULT };
        let fit = |age: AgeGroup| {
            let ward = BedType { area, age, isolation: false, ventilator: false, censable: true };
            match patient.ward_alone(ward) {
                Some(suitability) => format!("{:?}", suitability.fit()).to_lowercase(),
                None => "no".to_owned(),
            }
        };
        [label.to_owned(), fit(AgeGroup::Adult), fit(AgeGroup::Paediatric), fit(AgeGroup::Any)]
    });
    table(["Patient", "Adult ward", "Paediatric ward", "Ward for all ages"], &rows)
}

/// The fields of a vocabulary entry that have a clinical effect, and their labels.
const EFFECTS: [(&str, &str); 9] = [
    ("pathway", "Suggested pathway"),
    ("prefers", "Preferred"),
    ("requires", "Required"),
    ("area", "Ward"),
    ("emergency_area", "Ward if red or orange"),
    ("ventilator", "Ventilator"),
    ("isolation", "Isolation"),
    ("pregnant", "Pregnant or postpartum"),
    ("age", "Age"),
];

fn vocabulary() -> String {
    let text = read("crates/input/src/values/need/vocabulary.toml");
    let file: toml::Table = text.parse().expect("the vocabulary is TOML");

    let mut rows = Vec::new();
    for term in file["terms"].as_array().expect("a list of terms") {
        let stated = EFFECTS.iter().filter(|(field, _)| term.get(*field).is_some());
        let mut effects: Vec<_> = stated
            .map(|(field, label)| format!("{label}: {}", describe(field, term.get(*field))))
            .collect();
        if term.get("role").and_then(Value::as_str) == Some("warning-sign") {
            effects.push("Obstetric warning sign".to_owned());
        }

        if !effects.is_empty() {
            effects.extend(term.get("ambiguous").map(|_| "Ambiguous".to_owned()));
            let words: Vec<_> = term["words"]
                .as_str()
                .expect("words are text")
                .split([',', '\n'])
                .map(str::trim)
                .filter(|word| !word.is_empty())
                .collect();
            rows.push([effects.join(". "), words.join(", ")]);
        }
    }
    table(["Effect", "Words"], &rows)
}
