//! The table of rules.

use crate::findings::{Consciousness, Measure, Sign};
use crate::limits::{ADULT_MONTHS, RULES_MAX};
use crate::rule::{Rule, Source, When, Who, Words};
use ledger::model::Triage;
use ledger::model::Triage::{Blue, Green, Orange, Red, Yellow};

/// The version of the table: whatever changes in it, or in the bands of the early warning score,
/// raises it. The numbers of rules belong to a version.
pub const VERSION: u32 = 4;

/// The first version whose numbers this one shares: what a rule said then, its words say now.
pub(crate) const NUMBERED_SINCE: u32 = 3;

const ANYBODY: Who = Who::Anybody;
const ADULT: Who = Who::Adult;
const OBSTETRIC: Who = Who::Obstetric;
/// Whom emergency triage of children is for.
const CHILD: Who = Who::Child { from: 0, below: ADULT_MONTHS };
/// Under two months, where every sign weighs more.
const YOUNG_INFANT: Who = Who::Child { from: 0, below: 2 };
const INFANT: Who = Who::Child { from: 2, below: 12 };
const SMALL_CHILD: Who = Who::Child { from: 12, below: 60 };
const FEVERISH_CHILD: Who = Who::Child { from: 2, below: 60 };

const NOT_ALERT: &[Consciousness] = &[
    Consciousness::Confused,
    Consciousness::Voice,
    Consciousness::Pain,
    Consciousness::Unresponsive,
];
const COMA: &[Consciousness] = &[Consciousness::Pain, Consciousness::Unresponsive];
const UNRESPONSIVE: &[Consciousness] = &[Consciousness::Unresponsive];

/// What a rule suggests, of whom, by whose word, and what it says in Spanish and English.
const fn rule(
    level: Triage,
    who: Who,
    when: When,
    source: Source,
    words: [&'static str; 2],
) -> Rule {
    // Obstetric triage has red, yellow and green; the other sources have no such levels.
    let is_reference = !matches!((source, level), (Source::ObstetricTriage, Red | Yellow));
    Rule { level, who, when, source, is_reference, words: Words { es: words[0], en: words[1] } }
}

const fn measured(measure: Measure, from: i16, to: i16) -> When {
    When::Measured { measure, from, to }
}

const fn at_least(measure: Measure, from: i16) -> When {
    measured(measure, from, i16::MAX)
}

const fn outside(measure: Measure, from: i16, to: i16) -> When {
    When::Outside { measure, from, to }
}

const fn at_most(measure: Measure, to: i16) -> When {
    measured(measure, i16::MIN, to)
}

/// The rules, each by its number.
#[rustfmt::skip]
pub static RULES: [Rule; 64] = {
    use Measure::{Diastolic, HeartRate, OxygenSaturation, Pain, RespiratoryRate, Systolic};
    use Measure::TemperatureTenths as Temperature;
    use Source::{ChildhoodIllness, ChildhoodTriage, EarlyWarning, ObstetricTriage};
    use Source::{ObstetricWarning, Urgency, Violence};
    use When::{Any, Conscious, Examined, Found, Score, ShockIndex, Three, WholeScore};
    [
        rule(Red, ANYBODY, Found(Sign::Arrest), Urgency,
            ["sin pulso o sin respiración", "no pulse or no breathing"]),
        rule(Red, ANYBODY, Found(Sign::AirwayObstructed), Urgency,
            ["vía aérea obstruida", "obstructed airway"]),
        rule(Red, ANYBODY, Found(Sign::RespiratoryDistress), Urgency,
            ["dificultad respiratoria grave", "severe respiratory distress"]),
        rule(Red, ANYBODY, Found(Sign::Cyanosis), Urgency,
            ["cianosis central", "central cyanosis"]),
        rule(Red, ANYBODY, Found(Sign::Shock), Urgency,
            ["datos de choque", "signs of shock"]),
        rule(Red, ANYBODY, Found(Sign::Convulsing), Urgency,
            ["convulsiona ahora", "convulsing now"]),
        rule(Red, ANYBODY, Found(Sign::MajorBleeding), Urgency,
            ["hemorragia que no cede", "bleeding that does not stop"]),
        rule(Red, ANYBODY, Found(Sign::Anaphylaxis), Urgency,
            ["anafilaxia", "anaphylaxis"]),
        rule(Red, ANYBODY, Conscious(UNRESPONSIVE), Urgency,
            ["no responde", "does not respond"]),
        rule(Orange, ANYBODY, Found(Sign::ChestPain), Urgency,
            ["dolor torácico de posible origen cardiaco", "chest pain that may be of the heart"]),
        rule(Orange, ANYBODY, Found(Sign::StrokeSigns), Urgency,
            ["datos súbitos de evento vascular cerebral", "sudden signs of a stroke"]),
        rule(Orange, ANYBODY, Found(Sign::MajorTrauma), Urgency,
            ["traumatismo mayor", "major trauma"]),
        rule(Orange, ANYBODY, Found(Sign::Poisoning), Urgency,
            ["intoxicación o animal ponzoñoso", "poisoning or a poisonous animal"]),
        rule(Orange, ANYBODY, Found(Sign::MajorBurn), Urgency,
            [
                "quemadura extensa, de cara o de vía aérea",
                "burn that is large, or of face or airway",
            ]),
        rule(Orange, ANYBODY, Found(Sign::LimbIschaemia), Urgency,
            ["extremidad sin pulso", "limb without pulse"]),
        rule(Orange, ANYBODY, Found(Sign::SightLoss), Urgency,
            ["pérdida súbita de la vista", "sudden loss of sight"]),
        rule(Orange, ANYBODY, Found(Sign::SelfHarm), Urgency,
            ["riesgo inminente de dañarse o dañar", "imminent danger to themself or others"]),
        rule(Orange, ANYBODY, Found(Sign::SexualViolence), Violence,
            ["violación: urgencia médica", "rape: a medical urgency"]),
        rule(Yellow, ANYBODY, Found(Sign::Fracture), Urgency,
            ["fractura expuesta o desplazada", "bone broken, open or out of place"]),
        rule(Yellow, ANYBODY, at_least(Pain, 8), Source::Pain,
            ["dolor de 8 a 10", "pain of 8 to 10"]),
        rule(Green, ANYBODY, measured(Pain, 4, 7), Source::Pain,
            ["dolor de 4 a 7", "pain of 4 to 7"]),

        rule(Red, ADULT, Score { from: 7 }, EarlyWarning,
            ["NEWS2 de 7 o más", "NEWS2 of 7 or more"]),
        rule(Orange, ADULT, Score { from: 5 }, EarlyWarning,
            ["NEWS2 de 5 o más", "NEWS2 of 5 or more"]),
        rule(Yellow, ADULT, Three, EarlyWarning,
            ["NEWS2: 3 puntos en un solo parámetro", "NEWS2: 3 points in one parameter"]),
        rule(Green, ADULT, WholeScore { from: 1, to: 4 }, EarlyWarning,
            ["NEWS2 completo de 1 a 4", "whole NEWS2 of 1 to 4"]),
        rule(Blue, ADULT, WholeScore { from: 0, to: 0 }, EarlyWarning,
            ["NEWS2 completo de 0", "whole NEWS2 of 0"]),

        rule(Red, CHILD, Conscious(COMA), ChildhoodTriage,
            [
                "menor en coma: responde solo al dolor o no responde",
                "child in a coma: responds to pain or not at all",
            ]),
        rule(Red, CHILD, at_most(OxygenSaturation, 89), ChildhoodTriage,
            ["menor con saturación de menos de 90 %", "child with a saturation below 90 %"]),
        rule(Red, ANYBODY, Found(Sign::SevereDehydration), ChildhoodTriage,
            ["menor con deshidratación grave", "child with severe dehydration"]),
        rule(Orange, CHILD, Conscious(NOT_ALERT), ChildhoodIllness,
            ["menor que no está alerta", "child that is not alert"]),
        rule(Orange, ANYBODY, Found(Sign::UnableToDrink), ChildhoodIllness,
            ["menor que no puede beber ni mamar", "child that cannot drink or suck"]),
        rule(Orange, ANYBODY, Found(Sign::VomitsEverything), ChildhoodIllness,
            ["menor que vomita todo", "child that vomits everything"]),
        rule(Orange, ANYBODY, Found(Sign::Convulsed), ChildhoodIllness,
            ["menor que convulsionó en esta enfermedad", "child that convulsed in this illness"]),
        rule(Orange, ANYBODY, Found(Sign::Lethargic), ChildhoodIllness,
            ["menor letárgico", "lethargic child"]),
        rule(Orange, ANYBODY, Found(Sign::Stridor), ChildhoodIllness,
            ["menor tranquilo con estridor", "calm child with stridor"]),
        rule(Orange, ANYBODY, Found(Sign::StiffNeck), ChildhoodIllness,
            [
                "menor con rigidez de nuca o fontanela abombada",
                "child with a stiff neck or bulging fontanelle",
            ]),
        rule(Yellow, ANYBODY, Found(Sign::ChestIndrawing), ChildhoodIllness,
            ["menor con tiraje subcostal", "child with chest indrawing"]),
        rule(Orange, ANYBODY, Found(Sign::BarelyMoves), ChildhoodIllness,
            [
                "lactante que se mueve solo al estímulo, o no se mueve",
                "infant that moves only when touched, or not at all",
            ]),
        rule(Orange, YOUNG_INFANT, at_least(RespiratoryRate, 60), ChildhoodIllness,
            [
                "menor de 2 meses con 60 respiraciones o más",
                "under 2 months with 60 breaths or more",
            ]),
        rule(Orange, YOUNG_INFANT, outside(Temperature, 355, 374), ChildhoodIllness,
            [
                "menor de 2 meses con 37.5 °C o más, o menos de 35.5 °C",
                "under 2 months with 37.5 °C or more, or below 35.5 °C",
            ]),
        rule(Yellow, INFANT, at_least(RespiratoryRate, 50), ChildhoodIllness,
            [
                "de 2 a 11 meses con 50 respiraciones o más",
                "2 to 11 months with 50 breaths or more",
            ]),
        rule(Yellow, SMALL_CHILD, at_least(RespiratoryRate, 40), ChildhoodIllness,
            ["de 1 a 4 años con 40 respiraciones o más", "1 to 4 years with 40 breaths or more"]),
        rule(Yellow, FEVERISH_CHILD, at_least(Temperature, 385), ChildhoodIllness,
            ["de 2 meses a 4 años con 38.5 °C o más", "2 months to 4 years with 38.5 °C or more"]),
        rule(Orange, YOUNG_INFANT, Examined, ChildhoodTriage,
            ["menor de 2 meses: siempre es prioridad", "under 2 months: always a priority"]),
        rule(Orange, ANYBODY, Found(Sign::SevereMalnutrition), ChildhoodTriage,
            [
                "menor con emaciación grave o edema de ambos pies",
                "child with severe wasting or oedema of both feet",
            ]),
        rule(Orange, ANYBODY, Found(Sign::SeverePallor), ChildhoodTriage,
            ["menor con palidez grave", "child with severe pallor"]),
        rule(Orange, ANYBODY, Found(Sign::Irritable), ChildhoodTriage,
            ["menor con irritabilidad que no cede", "child that does not stop being irritable"]),

        rule(Red, ANYBODY, Found(Sign::HeavyVaginalBleeding), ObstetricTriage,
            ["sangrado transvaginal abundante", "heavy vaginal bleeding"]),
        rule(Red, ANYBODY, Found(Sign::CordProlapse), ObstetricTriage,
            ["prolapso de cordón o de extremidad", "cord or limb prolapse"]),
        rule(Red, ANYBODY, Found(Sign::BirthImminent), ObstetricTriage,
            ["parto inminente", "birth imminent"]),
        rule(Red, OBSTETRIC, Conscious(NOT_ALERT), ObstetricTriage,
            ["embarazo o puerperio: no está alerta", "pregnancy or after: not alert"]),
        rule(Red, OBSTETRIC, Any(&[outside(Systolic, 90, 159), outside(Diastolic, 51, 109)]),
            ObstetricTriage,
            [
                "embarazo o puerperio: presión de 160/110 o más, o de 89/50 o menos",
                "pregnancy or after: pressure of 160/110 or more, or 89/50 or less",
            ]),
        rule(Yellow, OBSTETRIC,
            Any(&[
                measured(Systolic, 131, 159), measured(Diastolic, 91, 109),
                measured(Systolic, 90, 99), measured(Diastolic, 51, 59),
            ]),
            ObstetricTriage,
            [
                "embarazo o puerperio: presión de 131/91 a 159/109, o de 90/51 a 99/59",
                "pregnancy or after: pressure of 131/91 to 159/109, or of 90/51 to 99/59",
            ]),
        rule(Red, OBSTETRIC, ShockIndex { from: 8_001, to: i32::MAX }, ObstetricTriage,
            [
                "embarazo o puerperio: índice de choque (latidos entre sistólica) de más de 0.8",
                "pregnancy or after: shock index (beats by systolic) above 0.8",
            ]),
        rule(Yellow, OBSTETRIC, ShockIndex { from: 7_000, to: 8_000 }, ObstetricTriage,
            [
                "embarazo o puerperio: índice de choque (latidos entre sistólica) de 0.7 a 0.8",
                "pregnancy or after: shock index (beats by systolic) of 0.7 to 0.8",
            ]),
        rule(Red, OBSTETRIC, outside(HeartRate, 45, 125), ObstetricTriage,
            [
                "embarazo o puerperio: más de 125 latidos, o menos de 45",
                "pregnancy or after: more than 125 beats, or fewer than 45",
            ]),
        rule(Red, OBSTETRIC, outside(Temperature, 350, 390), ObstetricTriage,
            [
                "embarazo o puerperio: más de 39.0 °C, o menos de 35.0 °C",
                "pregnancy or after: above 39.0 °C, or below 35.0 °C",
            ]),
        rule(Yellow, OBSTETRIC, measured(Temperature, 375, 390), ObstetricTriage,
            ["embarazo o puerperio: de 37.5 a 39.0 °C", "pregnancy or after: 37.5 to 39.0 °C"]),
        rule(Yellow, ANYBODY, Found(Sign::VaginalBleeding), ObstetricTriage,
            [
                "embarazo con sangrado que no es abundante",
                "pregnancy with bleeding that is not heavy",
            ]),
        rule(Yellow, ANYBODY, Found(Sign::WatersBroken), ObstetricTriage,
            ["salida de líquido amniótico", "waters broken"]),
        rule(Red, ANYBODY, Found(Sign::PreeclampsiaSymptoms), ObstetricTriage,
            [
                "cefalea intensa, fosfenos, acúfenos o epigastralgia",
                "severe headache, lights, ringing ears or epigastric pain",
            ]),
        rule(Orange, ANYBODY, Found(Sign::FewerMovements), ObstetricTriage,
            [
                "movimientos fetales ausentes o disminuidos",
                "no or fewer movements of the child within",
            ]),
        rule(Red, OBSTETRIC, at_least(RespiratoryRate, 26), ObstetricTriage,
            [
                "embarazo o puerperio: más de 25 respiraciones",
                "pregnancy or after: more than 25 breaths",
            ]),
        rule(Orange, OBSTETRIC, at_most(OxygenSaturation, 94), ObstetricWarning,
            [
                "embarazo o puerperio: saturación de menos de 95 %",
                "pregnancy or after: saturation below 95 %",
            ]),
    ]
};

const _: () = assert!(RULES.len() <= RULES_MAX);

#[cfg(test)]
mod tests;
