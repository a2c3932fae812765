//! Keeps the triage tables of the physician's page in step with the rules. With `CUPO_GENERATE=1`,
//! the test rewrites them.

use crate::early_warning::{BANDS, Band, SATURATION_BANDS};
use crate::findings::Measure;
use crate::rule::PatientGroup;
use crate::rules::RULES;
use std::path::Path;

#[test]
fn triage_reference_is_current() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../cupo/docs/clinical-rules.md");
    let actual = std::fs::read_to_string(&path).expect("the page exists");

    let mut expected = actual.clone();
    for (name, table) in [("triage rules", rules_table()), ("NEWS2", score_table())] {
        let start = format!("<!-- generated: {name} -->");
        let (before, rest) = expected.split_once(&start).expect(name);
        let (_, after) = rest.split_once("<!-- end -->").expect(name);
        expected = format!("{before}{start}\n\n{table}\n\n<!-- end -->{after}");
    }

    if std::env::var_os("CUPO_GENERATE").is_some() {
        std::fs::write(path, expected).expect("the page is writable");
    } else {
        let remedy = "run CUPO_GENERATE=1 cargo test --workspace reference_is_current";
        assert!(actual == expected, "clinical-rules.md is out of date: {remedy}");
    }
}

fn rules_table() -> String {
    let rows = RULES.iter().map(|rule| {
        let finding = rule.description.texts().en;
        let patients = patients(rule.group);
        let level = rule.level;
        let chooser = if rule.is_reference { "cupo" } else { "the source" };
        format!("| {finding} | {patients} | {level:?} | {} | {chooser} |", rule.source.citation())
    });

    let header = "| Finding | Applies to | Level | Source | Level set by |\n|---|---|---|---|---|";
    format!("{header}\n{}", rows.collect::<Vec<_>>().join("\n"))
}

fn patients(group: PatientGroup) -> String {
    let age = |months: i16| {
        if months > 12 && months % 12 == 0 {
            format!("{} years", months / 12)
        } else {
            format!("{months} months")
        }
    };

    match group {
        PatientGroup::All => "any patient".to_owned(),
        PatientGroup::Adult => "from 16 years, unless pregnant".to_owned(),
        PatientGroup::Child { from: 0, below } => format!("under {}", age(below)),
        PatientGroup::Child { from, below } => format!("{} to under {}", age(from), age(below)),
        PatientGroup::Obstetric => "pregnant or postpartum".to_owned(),
    }
}

fn score_table() -> String {
    let mut rows = vec!["| Measurement | Values (points) |\n|---|---|".to_owned()];
    for (measure, bands) in BANDS {
        let (name, divisor) = match measure {
            Measure::RespiratoryRate => ("Breaths a minute", 1.0),
            Measure::Systolic => ("Systolic pressure, mmHg", 1.0),
            Measure::HeartRate => ("Heart rate", 1.0),
            Measure::TemperatureTenths => ("Temperature, °C", 10.0),
            other => panic!("{other:?} needs a name"),
        };
        rows.push(score_row(name, bands, divisor));
    }

    let scales = ["scale 1", "scale 2, on air", "scale 2, on oxygen"];
    for (scale, bands) in scales.into_iter().zip(SATURATION_BANDS) {
        rows.push(score_row(&format!("Saturation, %, {scale}"), bands, 1.0));
    }
    rows.join("\n")
}

fn score_row(name: &str, bands: &[Band], divisor: f64) -> String {
    let ranges = bands.iter().map(|&(upper, points)| match upper {
        i16::MAX => format!("higher ({points})"),
        _ => format!("up to {} ({points})", f64::from(upper) / divisor),
    });
    format!("| {name} | {} |", ranges.collect::<Vec<_>>().join(", "))
}
