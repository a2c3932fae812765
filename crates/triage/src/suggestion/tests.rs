//! Tests the suggestions of the rule table.

use crate::early_warning::{BANDS, SATURATION_BANDS};
use crate::findings::{Consciousness, Findings, Measure, Pregnancy, Sign, bounds};
use crate::rule::Condition;
use crate::rules::{RULES, VERSION};
use crate::suggestion::{reasons, suggest};
use ledger::model::Suggestion;
use ledger::model::Triage::{self, Blue, Green, Orange, Red, Yellow};
use proptest::prelude::*;

/// The table's version and fingerprint. When you change the table, increment the version and update
/// both here.
const VERSION_AND_FINGERPRINT: (u32, u64) = (4, 14_969_878_921_911_421_234);

/// Returns a 40-year-old adult with no other findings.
fn adult() -> Findings {
    Findings { age_months: Some(480), ..Findings::default() }
}

/// Returns an adult with all seven parameters of the early warning score recorded, and a score of
/// 0.
fn healthy_adult() -> Findings {
    Findings {
        respiratory_rate: Some(16),
        oxygen_saturation: Some(98),
        supplemental_oxygen: Some(false),
        systolic: Some(120),
        heart_rate: Some(70),
        consciousness: Some(Consciousness::Alert),
        temperature_tenths: Some(368),
        ..adult()
    }
}

fn pregnant() -> Findings {
    Findings { pregnancy: Some(Pregnancy::Pregnant), ..Findings::default() }
}

fn patient_aged(age_months: i16) -> Findings {
    Findings { age_months: Some(age_months), ..Findings::default() }
}

fn level(findings: &Findings) -> Option<Triage> {
    suggest(findings).map(|suggestion| suggestion.triage)
}

#[test]
fn findings_give_the_expected_level() {
    let tenths =
        |from: Findings, temperature| Findings { temperature_tenths: Some(temperature), ..from };
    let breaths = |from: Findings, rate| Findings { respiratory_rate: Some(rate), ..from };
    let beats = |from: Findings, rate| Findings { heart_rate: Some(rate), ..from };
    let systolic = |from: Findings, mmhg| Findings { systolic: Some(mmhg), ..from };
    let diastolic = |from: Findings, mmhg| Findings { diastolic: Some(mmhg), ..from };
    let saturation =
        |from: Findings, percent| Findings { oxygen_saturation: Some(percent), ..from };
    let awake =
        |from: Findings, consciousness| Findings { consciousness: Some(consciousness), ..from };
    let pain = |from: Findings, pain| Findings { pain: Some(pain), ..from };
    let signs = |from: Findings, signs: &[Sign]| Findings { signs: signs.to_vec(), ..from };
    let nothing = Findings::default;
    let cases = [
        ("no findings", nothing(), None),
        ("only an age", adult(), None),
        ("vital signs without an age", Findings { age_months: None, ..healthy_adult() }, None),
        // Cases for the total early warning score, and for one parameter that scores three points.
        ("a complete score of 0", healthy_adult(), Some(Blue)),
        ("a complete score of 1", beats(healthy_adult(), 91), Some(Green)),
        ("a complete score of 4", beats(breaths(healthy_adult(), 21), 111), Some(Green)),
        ("an incomplete score of 4", beats(breaths(adult(), 21), 111), None),
        ("a score of 5", tenths(beats(breaths(adult(), 21), 111), 381), Some(Orange)),
        ("a score of 6", tenths(beats(breaths(adult(), 21), 111), 391), Some(Orange)),
        ("a score of 7", tenths(systolic(beats(breaths(adult(), 21), 111), 110), 391), Some(Red)),
        ("three points in one parameter", breaths(healthy_adult(), 25), Some(Yellow)),
        ("confused", awake(adult(), Consciousness::Confused), Some(Yellow)),
        ("unresponsive", awake(nothing(), Consciousness::Unresponsive), Some(Red)),
        ("sixteen years", breaths(patient_aged(192), 25), Some(Yellow)),
        ("one month under sixteen years", breaths(patient_aged(191), 25), None),
        // Children.
        ("a child in a coma", awake(patient_aged(191), Consciousness::Pain), Some(Red)),
        (
            "a child who responds to voice",
            awake(patient_aged(60), Consciousness::Voice),
            Some(Orange),
        ),
        ("a child at 90 %", saturation(patient_aged(30), 90), None),
        ("a child at 89 %", saturation(patient_aged(30), 89), Some(Red)),
        ("one month, no other findings", patient_aged(1), None),
        ("one month, 59 breaths", breaths(patient_aged(1), 59), Some(Orange)),
        ("one month, 60 breaths", breaths(patient_aged(1), 60), Some(Orange)),
        ("two months, 49 breaths", breaths(patient_aged(2), 49), None),
        ("two months, 50 breaths", breaths(patient_aged(2), 50), Some(Yellow)),
        ("eleven months, 50 breaths", breaths(patient_aged(11), 50), Some(Yellow)),
        ("a year, 39 breaths", breaths(patient_aged(12), 39), None),
        ("a year, 40 breaths", breaths(patient_aged(12), 40), Some(Yellow)),
        ("four years, 40 breaths", breaths(patient_aged(59), 40), Some(Yellow)),
        ("five years, 40 breaths", breaths(patient_aged(60), 40), None),
        ("one month, 35.4 °C", tenths(patient_aged(1), 354), Some(Orange)),
        ("one month, 37.5 °C", tenths(patient_aged(1), 375), Some(Orange)),
        ("two months, 38.4 °C", tenths(patient_aged(2), 384), None),
        ("two months, 38.5 °C", tenths(patient_aged(2), 385), Some(Yellow)),
        ("chest indrawing", signs(patient_aged(2), &[Sign::ChestIndrawing]), Some(Yellow)),
        (
            "the same under two months",
            signs(patient_aged(1), &[Sign::ChestIndrawing]),
            Some(Orange),
        ),
        // Pregnancy.
        ("pregnant, 90 mmHg", systolic(pregnant(), 90), Some(Yellow)),
        ("pregnant, 89 mmHg", systolic(pregnant(), 89), Some(Red)),
        ("pregnant, 130 mmHg", systolic(pregnant(), 130), None),
        ("pregnant, 131 mmHg", systolic(pregnant(), 131), Some(Yellow)),
        ("pregnant, 159 mmHg", systolic(pregnant(), 159), Some(Yellow)),
        ("pregnant, 160 mmHg", systolic(pregnant(), 160), Some(Red)),
        ("pregnant, 50 mmHg diastolic", diastolic(pregnant(), 50), Some(Red)),
        ("pregnant, 51 mmHg diastolic", diastolic(pregnant(), 51), Some(Yellow)),
        ("pregnant, 90 mmHg diastolic", diastolic(pregnant(), 90), None),
        ("pregnant, 91 mmHg diastolic", diastolic(pregnant(), 91), Some(Yellow)),
        ("pregnant, 109 mmHg diastolic", diastolic(pregnant(), 109), Some(Yellow)),
        ("pregnant, 110 mmHg diastolic", diastolic(pregnant(), 110), Some(Red)),
        ("not pregnant, 110 mmHg diastolic", diastolic(adult(), 110), None),
        ("pregnant, 120 beats at 95 mmHg", beats(systolic(pregnant(), 95), 120), Some(Red)),
        ("pregnant, 81 beats at 101 mmHg", beats(systolic(pregnant(), 101), 81), Some(Red)),
        ("pregnant, 80 beats at 100 mmHg", beats(systolic(pregnant(), 100), 80), Some(Yellow)),
        ("pregnant, 70 beats at 100 mmHg", beats(systolic(pregnant(), 100), 70), Some(Yellow)),
        ("pregnant, 69 beats at 100 mmHg", beats(systolic(pregnant(), 100), 69), None),
        ("pregnant, 44 beats", beats(pregnant(), 44), Some(Red)),
        ("pregnant, 45 beats", beats(pregnant(), 45), None),
        ("pregnant, 125 beats", beats(pregnant(), 125), None),
        ("pregnant, 126 beats", beats(pregnant(), 126), Some(Red)),
        ("pregnant, 37.4 °C", tenths(pregnant(), 374), None),
        ("pregnant, 37.5 °C", tenths(pregnant(), 375), Some(Yellow)),
        ("pregnant, 39.0 °C", tenths(pregnant(), 390), Some(Yellow)),
        ("pregnant, 39.1 °C", tenths(pregnant(), 391), Some(Red)),
        ("pregnant, 25 breaths", breaths(pregnant(), 25), None),
        ("pregnant, 26 breaths", breaths(pregnant(), 26), Some(Red)),
        ("pregnant, 95 %", saturation(pregnant(), 95), None),
        ("pregnant, 94 %", saturation(pregnant(), 94), Some(Orange)),
        ("signs of preeclampsia", signs(pregnant(), &[Sign::PreeclampsiaSymptoms]), Some(Red)),
        ("pregnant and confused", awake(pregnant(), Consciousness::Confused), Some(Red)),
        (
            "pregnant: no early warning score",
            Findings { pregnancy: Some(Pregnancy::Pregnant), ..healthy_adult() },
            None,
        ),
        (
            "postpartum: early warning score applies too",
            Findings { pregnancy: Some(Pregnancy::Postpartum), ..healthy_adult() },
            Some(Blue),
        ),
        // Pain.
        ("pain of 3", pain(nothing(), 3), None),
        ("pain of 4", pain(nothing(), 4), Some(Green)),
        ("pain of 7", pain(nothing(), 7), Some(Green)),
        ("pain of 8", pain(nothing(), 8), Some(Yellow)),
        // The most urgent rule wins.
        ("a fracture and shock", signs(adult(), &[Sign::Fracture, Sign::Shock]), Some(Red)),
        (
            "normal vital signs and a stroke",
            signs(healthy_adult(), &[Sign::StrokeSigns]),
            Some(Orange),
        ),
    ];
    for (case, findings, expected) in cases {
        assert_eq!(level(&findings), expected, "{case}");
    }
}

#[test]
fn each_sign_triggers_exactly_its_own_rule() {
    for sign in Sign::ALL {
        let findings = Findings { signs: vec![*sign], ..Findings::default() };
        let suggestion = suggest(&findings).expect("every sign has a rule");
        let matched: Vec<_> = reasons(suggestion).map(|(_, rule)| rule.condition).collect();
        assert_eq!(matched, [Condition::HasSign(*sign)]);
        assert_eq!(Sign::from_number(*sign as u8), Some(*sign));
    }
}

#[test]
fn reasons_list_matching_rules_of_compatible_versions() {
    let findings = Findings {
        heart_rate: Some(131),
        pain: Some(9),
        signs: vec![Sign::ChestPain, Sign::ChestPain],
        ..adult()
    };
    let suggestion = suggest(&findings).expect("several rules match");
    let matched: Vec<_> =
        reasons(suggestion).map(|(_, rule)| rule.description.texts().en).collect();
    let expected = [
        "chest pain of possible cardiac origin",
        "pain of 8 to 10",
        "NEWS2: 3 points in one parameter",
    ];
    assert_eq!(matched, expected);
    let other = Suggestion { rules: VERSION + 1, ..suggestion };
    assert_eq!(reasons(other).count(), 0);
    assert_eq!([2, 3].map(|rules| reasons(Suggestion { rules, ..suggestion }).count()), [0, 3]);
}

#[test]
fn table_change_requires_a_new_version() {
    let mut table = format!("{RULES:?}{BANDS:?}{SATURATION_BANDS:?}");
    // The fingerprint must cover the text of a rule's description, not its message ID, so
    // substitute the text.
    for rule in &RULES[..] {
        let i18n::Texts { es, en } = rule.description.texts();
        let texts = format!("Words {{ es: {es:?}, en: {en:?} }}");
        table = table.replace(&format!("{:?}", rule.description), &texts);
    }
    // Hash the table with 64-bit FNV-1a.
    let fingerprint = table.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    assert_eq!(
        (VERSION, fingerprint),
        VERSION_AND_FINGERPRINT,
        "the table changed: increment its version"
    );
}

fn measure(measure: Measure) -> impl Strategy<Value = Option<i16>> {
    let (min, max) = bounds(measure);
    prop::option::of(min..=max)
}

prop_compose! {
    fn findings()(
        (age_months, respiratory_rate, oxygen_saturation, supplemental_oxygen, hypercapnia) in (
            measure(Measure::AgeMonths), measure(Measure::RespiratoryRate),
            measure(Measure::OxygenSaturation), any::<Option<bool>>(), any::<bool>(),
        ),
        (systolic, diastolic, heart_rate, temperature_tenths, pain) in (
            measure(Measure::Systolic), measure(Measure::Diastolic), measure(Measure::HeartRate),
            measure(Measure::TemperatureTenths), measure(Measure::Pain),
        ),
        consciousness in prop::option::of(prop::sample::select(vec![
            Consciousness::Alert, Consciousness::Confused, Consciousness::Voice,
            Consciousness::Pain, Consciousness::Unresponsive,
        ])),
        pregnancy in prop::option::of(prop::sample::select(vec![
            Pregnancy::No, Pregnancy::Pregnant, Pregnancy::Postpartum,
        ])),
        signs in prop::collection::vec(prop::sample::select(Sign::ALL), 0..4),
    ) -> Findings {
        Findings {
            age_months, respiratory_rate, oxygen_saturation, supplemental_oxygen, hypercapnia,
            systolic, diastolic, heart_rate, consciousness, temperature_tenths, pain, pregnancy,
            signs,
        }
    }
}

proptest! {
    #[test]
    fn level_is_the_most_urgent_of_its_reasons(patient in findings()) {
        let levels = suggest(&patient)
            .map(|suggestion| reasons(suggestion).map(|(_, rule)| rule.level).min());
        prop_assert_eq!(levels.flatten(), level(&patient));
    }

    #[test]
    fn adding_a_sign_never_lowers_urgency(
        patient in findings(),
        sign in prop::sample::select(Sign::ALL),
    ) {
        let mut more = patient.clone();
        more.signs.push(sign);
        let urgency = |level: Option<Triage>| level.map_or(u8::MAX, |level| level as u8);
        prop_assert!(urgency(level(&more)) <= urgency(level(&patient)));
        let signs = more.signs.iter().rev().copied().collect();
        let reversed = Findings { signs, ..more.clone() };
        prop_assert_eq!(suggest(&reversed), suggest(&more));
    }
}
