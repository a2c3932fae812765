//! The table of rules.

use crate::findings::{Consciousness, Measure, Sign};
use crate::limits::{ADULT_AGE_MONTHS, POLICY_RULES_MAX};
use crate::rule::{Condition, PatientGroup, Rule, Source};
use i18n::{Message, t};
use ledger::model::Triage;
use ledger::model::Triage::{Blue, Green, Orange, Red, Yellow};

/// The version of the rule table. Increment it for any change to the table or to the scoring bands
/// of the early warning score. Rule numbers are specific to a version.
pub const VERSION: u32 = 4;

/// The oldest version of the rule table whose rule numbers mean the same as in the current version.
pub(crate) const OLDEST_COMPATIBLE_VERSION: u32 = 3;

const ALL_PATIENTS: PatientGroup = PatientGroup::All;
const ADULT: PatientGroup = PatientGroup::Adult;
const OBSTETRIC: PatientGroup = PatientGroup::Obstetric;
/// The patients covered by paediatric emergency triage.
const CHILD: PatientGroup = PatientGroup::Child { from: 0, below: ADULT_AGE_MONTHS };
/// Infants under two months. Every sign is more serious at this age.
const YOUNG_INFANT: PatientGroup = PatientGroup::Child { from: 0, below: 2 };
const INFANT: PatientGroup = PatientGroup::Child { from: 2, below: 12 };
const SMALL_CHILD: PatientGroup = PatientGroup::Child { from: 12, below: 60 };
const FEVERISH_CHILD: PatientGroup = PatientGroup::Child { from: 2, below: 60 };

const NOT_ALERT: &[Consciousness] = &[
    Consciousness::Confused,
    Consciousness::Voice,
    Consciousness::Pain,
    Consciousness::Unresponsive,
];
const COMA: &[Consciousness] = &[Consciousness::Pain, Consciousness::Unresponsive];
const UNRESPONSIVE: &[Consciousness] = &[Consciousness::Unresponsive];

/// Builds a rule from its level, patient group, condition, source, and Spanish and English
/// descriptions.
const fn rule(
    level: Triage,
    group: PatientGroup,
    condition: Condition,
    source: Source,
    description: Message,
) -> Rule {
    // The obstetric triage guideline is the only source that states levels, and only red and
    // yellow. Every other level is this table's own interpretation, so it is marked as a reference
    // value.
    let is_reference = !matches!((source, level), (Source::ObstetricTriage, Red | Yellow));
    Rule { level, group, condition, source, is_reference, description }
}

const fn in_range(measure: Measure, from: i16, to: i16) -> Condition {
    Condition::Measured { measure, from, to }
}

const fn at_least(measure: Measure, from: i16) -> Condition {
    in_range(measure, from, i16::MAX)
}

const fn outside_range(measure: Measure, from: i16, to: i16) -> Condition {
    Condition::Outside { measure, from, to }
}

const fn at_most(measure: Measure, to: i16) -> Condition {
    in_range(measure, i16::MIN, to)
}

/// The rules, indexed by number.
#[rustfmt::skip]
pub static RULES: [Rule; 64] = {
    use Measure::{Diastolic, HeartRate, OxygenSaturation, Pain, RespiratoryRate, Systolic};
    use Measure::TemperatureTenths as Temperature;
    use Source::{ChildhoodIllness, ChildhoodTriage, EarlyWarning, ObstetricTriage};
    use Source::{ObstetricWarning, Urgency, Violence};
    use Condition::{
        Any, Conscious, Examined, HasSign, Score, ShockIndex, SingleParameterThree, CompleteScore
    };
    [
        rule(Red, ALL_PATIENTS, HasSign(Sign::Arrest), Urgency,
            t!("triage-no-pulse-or-breathing")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::AirwayObstructed), Urgency,
            t!("triage-obstructed-airway")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::RespiratoryDistress), Urgency,
            t!("triage-respiratory-distress")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::Cyanosis), Urgency,
            t!("triage-central-cyanosis")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::Shock), Urgency,
            t!("triage-shock")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::Convulsing), Urgency,
            t!("triage-convulsing-now")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::MajorBleeding), Urgency,
            t!("triage-uncontrolled-bleeding")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::Anaphylaxis), Urgency,
            t!("triage-anaphylaxis")),
        rule(Red, ALL_PATIENTS, Conscious(UNRESPONSIVE), Urgency,
            t!("triage-unresponsive")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::ChestPain), Urgency,
            t!("triage-cardiac-chest-pain")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::StrokeSigns), Urgency,
            t!("triage-stroke-signs")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::MajorTrauma), Urgency,
            t!("triage-major-trauma")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::Poisoning), Urgency,
            t!("triage-poisoning-or-bite")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::MajorBurn), Urgency,
            t!("triage-major-burn")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::LimbIschaemia), Urgency,
            t!("triage-pulseless-limb")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::SightLoss), Urgency,
            t!("triage-sudden-sight-loss")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::SelfHarm), Urgency,
            t!("triage-risk-of-harm")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::SexualViolence), Violence,
            t!("triage-rape")),
        rule(Yellow, ALL_PATIENTS, HasSign(Sign::Fracture), Urgency,
            t!("triage-severe-fracture")),
        rule(Yellow, ALL_PATIENTS, at_least(Pain, 8), Source::Pain,
            t!("triage-severe-pain")),
        rule(Green, ALL_PATIENTS, in_range(Pain, 4, 7), Source::Pain,
            t!("triage-moderate-pain")),

        rule(Red, ADULT, Score { from: 7 }, EarlyWarning,
            t!("triage-news2-high")),
        rule(Orange, ADULT, Score { from: 5 }, EarlyWarning,
            t!("triage-news2-medium")),
        rule(Yellow, ADULT, SingleParameterThree, EarlyWarning,
            t!("triage-news2-single-parameter")),
        rule(Green, ADULT, CompleteScore { from: 1, to: 4 }, EarlyWarning,
            t!("triage-news2-low")),
        rule(Blue, ADULT, CompleteScore { from: 0, to: 0 }, EarlyWarning,
            t!("triage-news2-zero")),

        rule(Red, CHILD, Conscious(COMA), ChildhoodTriage,
            t!("triage-child-coma")),
        rule(Red, CHILD, at_most(OxygenSaturation, 89), ChildhoodTriage,
            t!("triage-child-saturation-below-90")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::SevereDehydration), ChildhoodTriage,
            t!("triage-child-severe-dehydration")),
        rule(Orange, CHILD, Conscious(NOT_ALERT), ChildhoodIllness,
            t!("triage-child-not-alert")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::UnableToDrink), ChildhoodIllness,
            t!("triage-child-cannot-drink")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::VomitsEverything), ChildhoodIllness,
            t!("triage-child-vomits-everything")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::Convulsed), ChildhoodIllness,
            t!("triage-child-convulsions")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::Lethargic), ChildhoodIllness,
            t!("triage-lethargic-child")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::Stridor), ChildhoodIllness,
            t!("triage-calm-child-stridor")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::StiffNeck), ChildhoodIllness,
            t!("triage-child-meningeal-signs")),
        rule(Yellow, ALL_PATIENTS, HasSign(Sign::ChestIndrawing), ChildhoodIllness,
            t!("triage-child-chest-indrawing")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::BarelyMoves), ChildhoodIllness,
            t!("triage-infant-barely-moves")),
        rule(Orange, YOUNG_INFANT, at_least(RespiratoryRate, 60), ChildhoodIllness,
            t!("triage-young-infant-fast-breathing")),
        rule(Orange, YOUNG_INFANT, outside_range(Temperature, 355, 374), ChildhoodIllness,
            t!("triage-young-infant-temperature")),
        rule(Yellow, INFANT, at_least(RespiratoryRate, 50), ChildhoodIllness,
            t!("triage-infant-fast-breathing")),
        rule(Yellow, SMALL_CHILD, at_least(RespiratoryRate, 40), ChildhoodIllness,
            t!("triage-child-fast-breathing")),
        rule(Yellow, FEVERISH_CHILD, at_least(Temperature, 385), ChildhoodIllness,
            t!("triage-child-fever")),
        rule(Orange, YOUNG_INFANT, Examined, ChildhoodTriage,
            t!("triage-young-infant")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::SevereMalnutrition), ChildhoodTriage,
            t!("triage-child-severe-wasting")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::SeverePallor), ChildhoodTriage,
            t!("triage-child-severe-pallor")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::Irritable), ChildhoodTriage,
            t!("triage-continuously-irritable")),

        rule(Red, ALL_PATIENTS, HasSign(Sign::HeavyVaginalBleeding), ObstetricTriage,
            t!("triage-heavy-vaginal-bleeding")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::CordProlapse), ObstetricTriage,
            t!("triage-prolapse")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::BirthImminent), ObstetricTriage,
            t!("triage-birth-imminent")),
        rule(Red, OBSTETRIC, Conscious(NOT_ALERT), ObstetricTriage,
            t!("triage-obstetric-not-alert")),
        rule(Red, OBSTETRIC,
            Any(&[outside_range(Systolic, 90, 159), outside_range(Diastolic, 51, 109)]),
            ObstetricTriage,
            t!("triage-obstetric-critical-pressure")),
        rule(Yellow, OBSTETRIC,
            Any(&[
                in_range(Systolic, 131, 159), in_range(Diastolic, 91, 109),
                in_range(Systolic, 90, 99), in_range(Diastolic, 51, 59),
            ]),
            ObstetricTriage,
            t!("triage-obstetric-abnormal-pressure")),
        rule(Red, OBSTETRIC, ShockIndex { from: 8_001, to: i32::MAX }, ObstetricTriage,
            t!("triage-obstetric-high-shock-index")),
        rule(Yellow, OBSTETRIC, ShockIndex { from: 7_000, to: 8_000 }, ObstetricTriage,
            t!("triage-obstetric-raised-shock-index")),
        rule(Red, OBSTETRIC, outside_range(HeartRate, 45, 125), ObstetricTriage,
            t!("triage-obstetric-heart-rate")),
        rule(Red, OBSTETRIC, outside_range(Temperature, 350, 390), ObstetricTriage,
            t!("triage-obstetric-critical-temperature")),
        rule(Yellow, OBSTETRIC, in_range(Temperature, 375, 390), ObstetricTriage,
            t!("triage-obstetric-fever")),
        rule(Yellow, ALL_PATIENTS, HasSign(Sign::VaginalBleeding), ObstetricTriage,
            t!("triage-obstetric-bleeding")),
        rule(Yellow, ALL_PATIENTS, HasSign(Sign::WatersBroken), ObstetricTriage,
            t!("triage-ruptured-membranes")),
        rule(Red, ALL_PATIENTS, HasSign(Sign::PreeclampsiaSymptoms), ObstetricTriage,
            t!("triage-pre-eclampsia-signs")),
        rule(Orange, ALL_PATIENTS, HasSign(Sign::FewerMovements), ObstetricTriage,
            t!("triage-reduced-fetal-movements")),
        rule(Red, OBSTETRIC, at_least(RespiratoryRate, 26), ObstetricTriage,
            t!("triage-obstetric-fast-breathing")),
        rule(Orange, OBSTETRIC, at_most(OxygenSaturation, 94), ObstetricWarning,
            t!("triage-obstetric-low-saturation")),
    ]
};

const _: () = assert!(RULES.len() <= POLICY_RULES_MAX);

#[cfg(test)]
mod manual_tests;
#[cfg(test)]
mod tests;
