//! For which institution the journal says that a visit or a stay was provided.

use crate::model::InstitutionCode;
use crate::tests::check;
use crate::tests::script::{START_SECONDS, Script};
use crate::{EventKind, ProvidedCare};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const POLICY: &str = "consent:all:all emergency:all:all";
const AT_IST: &str = "1 - feed IST 1 1:active:0:never => fed 1 unknown 0";
const VISIT: &str = "1 d1 book 0-0 person=1 => granted 0 at 0";
const ADMISSION: &str = "
    1 d1 book OCIMS000015/icu person=1 => granted 0 at 0
    1 f2 arrive 0 => ok
";
const DISCHARGE: &str = "200000 f2 discharge 0 => ok";

fn run_at(level: u8, default: &str, steps: &[&str]) -> Script {
    check(&format!(
        "
        0 o1 institution IST => ok
        0 o1 policy {POLICY} {default} => policy 1
        0 - register 1 registered => person 1
        0 - register 2 unidentified => person 2
        0 c1 grant 1 => consent 0
        0 o1 level {level} => ok
        {}
        ",
        steps.join("\n")
    ))
}

fn care_of(script: &Script) -> impl Iterator<Item = &ProvidedCare> {
    script.events.iter().filter_map(|event| match &event.kind {
        EventKind::Ended { provided, .. } | EventKind::Exchanged { provided, .. } => {
            provided.as_ref()
        }
        _ => None,
    })
}

/// Runs the steps, and describes the care that the journal records.
fn recorded_at(level: u8, default: &str, steps: &[&str]) -> String {
    let script = run_at(level, default, steps);
    let texts = care_of(&script).map(|care| {
        let insurer = care.insurer.as_ref().map_or("unknown", InstitutionCode::as_str);
        format!("{} for {insurer}", care.provider)
    });
    texts.collect::<Vec<_>>().join(", ")
}

fn recorded(steps: &[&str]) -> String {
    recorded_at(11, "unaffiliated=IMB", steps)
}

#[test]
fn visit_counts_only_if_the_patient_came_and_was_not_moved() {
    let arrival = "3600 f3 arrive 0 => ok";
    for (steps, expected) in [
        ([arrival, "3601 f3 fulfil 0 => ok"], "IMB for IST"),
        ([arrival, "9000000 o1 institution PMX => ok"], "IMB for IST"),
        ([arrival, "3601 d1 transfer 0 0-2 => granted 1 at 0"], ""),
        (["", "9000000 o1 institution PMX => ok"], ""),
        (["", "3600 f3 noshow 0 => ok"], ""),
        (["", "2 d1 cancel 0 => ok"], ""),
    ] {
        assert_eq!(recorded(&[AT_IST, VISIT, steps[0], steps[1]]), expected, "{steps:?}");
    }
}

#[test]
fn provider_covers_its_own_and_otherwise_the_newest_affiliation_does() {
    let own = "1 - feed IMS 1 1:active:0:never => fed 1 unknown 0";
    assert_eq!(recorded(&[AT_IST, own, ADMISSION, DISCHARGE]), "");

    let two = "
        1 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        1 - feed IST 1 1:active:1:never => fed 1 unknown 0
        1 d1 book OCIMS000015/icu person=1 => granted 0 at 0
    ";
    assert_eq!(recorded(&[two, "2 f2 arrive 0 => ok", DISCHARGE]), "IMS for IMB");
    assert_eq!(recorded(&[two, "21600 f2 arrive 0 => ok", DISCHARGE]), "IMS for IST");
}

#[test]
fn unaffiliated_patient_belongs_to_the_policys_institution() {
    assert_eq!(recorded(&[ADMISSION, DISCHARGE]), "IMS for IMB");
    assert_eq!(recorded_at(11, "", &[ADMISSION, DISCHARGE]), "IMS for unknown");
}

#[test]
fn stay_keeps_its_insurer_after_a_suspension() {
    let suspension = "2 - feed IST 2 1:suspended:0:never => fed 1 unknown 0";
    assert_eq!(recorded(&[AT_IST, ADMISSION, suspension, DISCHARGE]), "IMS for IST");
}

#[test]
fn erasure_loses_the_insurer_only_before_the_arrival() {
    // A booking that depends on a consent would prevent the erasure.
    let emergency = "
        1 - feed IST 1 2:active:0:never => fed 1 unknown 0
        1 d1 book OCIMS000015/icu person=2 triage=red => granted 0 at 0
    ";
    let arrival = "2 f2 arrive 0 => ok";
    let erasure = "2 o1 erase 2 => ok";
    assert_eq!(recorded(&[emergency, arrival, erasure, DISCHARGE]), "IMS for IST");
    assert_eq!(recorded(&[emergency, erasure, arrival, DISCHARGE]), "IMS for unknown");
}

#[test]
fn emergency_patient_identified_during_the_stay_has_their_own_insurer() {
    let stay = "
        1 d1 book OCIMS000015/icu person=2 triage=red => granted 0 at 0
        1 f2 arrive 0 => ok
    ";
    assert_eq!(recorded(&[AT_IST, stay, DISCHARGE]), "IMS for IMB");
    assert_eq!(recorded(&[AT_IST, stay, "2 o1 same 2 1 => person 1", DISCHARGE]), "IMS for IST");
}

#[test]
fn each_hospital_of_a_transferred_patient_provides_its_own_part() {
    let transfer = "
        2 d1 transfer 0 OCIMB000011/icu => granted 1 at 0
        3 f1 arrive 1 => ok
        4 f1 discharge 1 => ok
    ";
    let exchange = "
        2 d1 book OCIMB000011/icu => granted 1 at 0
        2 f1 arrive 1 => ok
        3 d1 exchange 0 1 => ok
        4 f1 discharge 0 => ok
    ";
    for change in [transfer, exchange] {
        assert_eq!(recorded(&[AT_IST, ADMISSION, change]), "IMS for IST, IMB for IST");
    }
}

#[test]
fn level_ten_records_no_provided_care() {
    assert_eq!(recorded_at(10, "", &[AT_IST, ADMISSION, DISCHARGE]), "");
}

#[test]
fn discharge_is_dated_between_the_arrival_and_now() {
    // A time that is off by less than the permitted skew moves to the nearest possible one.
    for (stated, journalled) in [(5_000, 5_000), (990, 1_000), (9_060, 9_000)] {
        let script = check(&format!(
            "0 o1 level 11 => ok
            1 d1 book OCIMB000011/icu => granted 0 at 0
            1000 f1 arrive 0 => ok
            9000 f1 discharge 0 at=5000 => UpgradeUnfinished
            9000 o1 level 12 => ok
            9000 f1 discharge 0 at=600 => DischargeTimeOutOfRange
            9000 f1 discharge 0 at=9400 => DischargeTimeOutOfRange
            9000 f1 discharge 0 at={stated} => ok
            9001 f1 discharge 0 at=2000 => ok"
        ));

        let times = script.events.iter().filter_map(|event| match event.kind {
            EventKind::Ended { time, .. } => Some(time?.seconds() - START_SECONDS),
            _ => None,
        });
        assert_eq!(times.collect::<Vec<_>>(), [journalled]);
    }
}

#[test]
fn care_has_its_facilitys_zone_from_level_twelve() {
    for (level, expected) in [(11, None), (12, Some("America/Mexico_City"))] {
        let script = run_at(level, "unaffiliated=IMB", &[AT_IST, ADMISSION, DISCHARGE]);
        let care = care_of(&script).next().unwrap();
        assert_eq!(care.zone.as_deref(), expected);
    }
}
