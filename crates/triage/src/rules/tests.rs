//! Compares each cell of the obstetric triage and ETAT charts with the rule table's suggestion.
//!
//! Every cell and page number here is second-hand: none was checked against the original. Each
//! citation names the copy it comes from. A row marked `Below` or `NoFinding` is a known gap, not
//! intended behaviour: check it against the original before changing a rule.

use crate::findings::Consciousness::{self, Alert, Unresponsive, Voice};
use crate::findings::Measure::{
    self, AgeMonths, Diastolic, HeartRate, RespiratoryRate, Systolic, TemperatureTenths,
};
use crate::findings::{Findings, Pregnancy, Sign};
use crate::rule::Source;
use crate::rules::RULES;
use crate::suggestion::{reasons, suggest};
use Case::{Below, Meets, NoFinding};
use Finding::{Awake, Has, Is};
use ledger::model::Triage::{self, Green, Orange, Red, Yellow};

// The source is "Triage Obstétrico, Código Mater y Equipo de Respuesta Inmediata Obstétrica.
// Lineamiento Técnico" (CNEGSR 2016). The page of its chart is not verified. A course of the INSP
// (National Institute of Public Health) says that the signs of code red are in "Anexos 1 y 4"
// (inspvirtual.mx/iapa/clases/oa_csi1/14_15_16_tema3/tema3.html).
//
// The next three constants cite parts of the table "Sistema de evaluación del Triage obstétrico" in
// a slide deck (es.scribd.com/presentation/580970473). The slides were seen only as plain text, and
// only down to the shock index row. That text does not name the Lineamiento, and the column of each
// cell is inferred from the order of the words.
const OBSERVATION_CITATION: &str = "Triage obstétrico, Observación (second-hand: slides)";
const INTERVIEW_CITATION: &str = "Triage obstétrico, Interrogatorio (second-hand: slides)";
const VITAL_SIGNS_CITATION: &str = "Triage obstétrico, Signos vitales (second-hand: slides)";
/// The citation for a triage form in a clinic application, which has the same rows as the slides
/// cited above. It is used where the slides end or do not show a cell's colour. It is weak
/// evidence, because the form adapts the chart: its yellow blood pressure starts at 121/81, not at
/// 131/91.
const FORM_CITATION: &str = "Triage obstétrico (second-hand: an adapted form)";

/// WHO, "Emergency Triage Assessment and Treatment (ETAT). Manual for participants" (2005), as
/// cited by the notes "Taxonomy scope" of KinyaMed and by the Sudan ETAT course.
const ETAT_MANUAL_PAGE_67: &str = "ETAT manual 2005, Chart 2, p. 67 (second-hand)";
/// WHO, "Pocket book of hospital care for children" (2nd edition, 2013), as copied in
/// github.com/fhir-fli/orbweaver, `assets/topics/who_triage_chart2.yaml`.
const POCKET_BOOK_PAGE_6: &str = "Pocket book 2013, Chart 2, p. 6 (second-hand)";
/// WHO, "Pocket book of hospital care for children" (2nd edition, 2013), as cited in
/// github.com/clay-good/sophiewell.com, `docs/spec-v1547.md`.
const POCKET_BOOK_PAGES_2_TO_6: &str = "Pocket book 2013, pp. 2-6 (second-hand)";

/// One test row: the source citation, the text of a triage chart's cell, the colour that the chart
/// assigns, and the expected result of cupo's rules.
type Row = (&'static str, &'static str, Triage, Case);

#[derive(Clone, Copy)]
enum Case {
    /// The rules agree with the chart. The fields are the findings and the level that the rules
    /// suggest for them.
    Meets(&'static [Finding], Option<Triage>),
    /// The rules suggest a less urgent level than the chart. The fields are the findings and the
    /// level that the rules suggest for them.
    Below(&'static [Finding], Option<Triage>),
    /// cupo has no finding that expresses this cell of the chart.
    NoFinding,
}

#[derive(Clone, Copy, Debug)]
enum Finding {
    Has(Sign),
    Is(Measure, i16),
    Awake(Consciousness),
}

/// The case for chart cells that say a sign is absent, such as "no convulsions". Findings cannot
/// record an absence, so the case is an alert patient without signs.
const NO_SIGN: Case = Meets(&[Awake(Alert)], None);
/// The one sign `PreeclampsiaSymptoms` covers several cells of the chart.
const PREECLAMPSIA: Case = Meets(&[Has(Sign::PreeclampsiaSymptoms)], Some(Red));

/// The cells of the obstetric triage chart. A normal finding that the chart lists under both yellow
/// and green appears here once, as green.
#[rustfmt::skip]
const OBSTETRIC: &[Row] = &[
    (OBSERVATION_CITATION, "drowsy", Red, Meets(&[Awake(Voice)], Some(Red))),
    (OBSERVATION_CITATION, "stuporous", Red, Meets(&[Awake(Consciousness::Pain)], Some(Red))),
    (OBSERVATION_CITATION, "unconscious", Red, Meets(&[Awake(Unresponsive)], Some(Red))),
    (OBSERVATION_CITATION, "conscious", Green, Meets(&[Awake(Alert)], None)),
    (OBSERVATION_CITATION, "bleeding seen or heavy", Red,
        Meets(&[Has(Sign::MajorBleeding)], Some(Red))),
    (OBSERVATION_CITATION, "bleeding unseen or moderate", Yellow, NoFinding),
    (OBSERVATION_CITATION, "bleeding unseen or scant", Green, NO_SIGN),
    (OBSERVATION_CITATION, "convulsions", Red, Meets(&[Has(Sign::Convulsing)], Some(Red))),
    (OBSERVATION_CITATION, "no convulsions", Green, NO_SIGN),
    // `RespiratoryDistress` is narrower than the chart's cell: it means severe distress.
    (OBSERVATION_CITATION, "altered breathing", Red,
        Meets(&[Has(Sign::RespiratoryDistress)], Some(Red))),
    (OBSERVATION_CITATION, "normal breathing", Green, NO_SIGN),
    (OBSERVATION_CITATION, "cyanotic skin", Red, Meets(&[Has(Sign::Cyanosis)], Some(Red))),
    (OBSERVATION_CITATION, "pale skin", Yellow, NoFinding),
    (OBSERVATION_CITATION, "normal skin", Green, NO_SIGN),

    (
        INTERVIEW_CITATION, "heavy vaginal bleeding", Red,
        Meets(&[Has(Sign::HeavyVaginalBleeding)], Some(Red))
    ),
    (INTERVIEW_CITATION, "scant or moderate", Yellow,
        Meets(&[Has(Sign::VaginalBleeding)], Some(Yellow))),
    (INTERVIEW_CITATION, "no vaginal bleeding", Green, NO_SIGN),
    // The closest matching sign, `Convulsed`, is meant for children.
    (INTERVIEW_CITATION, "has convulsed", Red, Below(&[Has(Sign::Convulsed)], Some(Orange))),
    (INTERVIEW_CITATION, "has not convulsed", Green, NO_SIGN),
    // `PreeclampsiaSymptoms` is narrower than the chart's cell: it covers only a severe headache.
    (INTERVIEW_CITATION, "headache", Red, PREECLAMPSIA),
    (INTERVIEW_CITATION, "headache that does not throb", Yellow, NoFinding),
    (INTERVIEW_CITATION, "no headache", Green, NO_SIGN),
    (INTERVIEW_CITATION, "ringing ears or lights", Red, PREECLAMPSIA),
    (INTERVIEW_CITATION, "no ringing ears or lights", Green, NO_SIGN),
    (INTERVIEW_CITATION, "epigastric pain", Red, PREECLAMPSIA),
    (INTERVIEW_CITATION, "loss of sight", Red, Below(&[Has(Sign::SightLoss)], Some(Orange))),
    (INTERVIEW_CITATION, "no epigastric pain or loss of sight", Green, NO_SIGN),
    (FORM_CITATION, "tells of fever", Yellow, NoFinding),
    (FORM_CITATION, "tells of no fever", Green, NO_SIGN),
    // Copies of the chart differ: another application rates green amniotic fluid and absent
    // movements as yellow.
    (FORM_CITATION, "waters with meconium", Red, Below(&[Has(Sign::WatersBroken)], Some(Yellow))),
    (FORM_CITATION, "clear waters", Yellow, Meets(&[Has(Sign::WatersBroken)], Some(Yellow))),
    (FORM_CITATION, "no waters", Green, NO_SIGN),
    (FORM_CITATION, "no fetal movements", Red, Below(&[Has(Sign::FewerMovements)], Some(Orange))),
    (FORM_CITATION, "fewer fetal movements", Yellow,
        Meets(&[Has(Sign::FewerMovements)], Some(Orange))),
    (FORM_CITATION, "normal fetal movements", Green, NO_SIGN),
    (FORM_CITATION, "a chronic illness", Yellow, NoFinding),
    (FORM_CITATION, "no chronic illness", Green, NO_SIGN),

    // The source slides write ranges with < and >. The endpoints are read as inclusive, because
    // otherwise a value on an endpoint would belong to no cell of the chart.
    (VITAL_SIGNS_CITATION, "160/110 or more", Red, Meets(&[Is(Systolic, 160)], Some(Red))),
    (VITAL_SIGNS_CITATION, "160/110 or more", Red, Meets(&[Is(Diastolic, 110)], Some(Red))),
    (VITAL_SIGNS_CITATION, "131/91 to 159/109", Yellow, Meets(&[Is(Systolic, 159)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "131/91 to 159/109", Yellow, Meets(&[Is(Systolic, 131)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "131/91 to 159/109", Yellow, Meets(&[Is(Diastolic, 109)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "131/91 to 159/109", Yellow, Meets(&[Is(Diastolic, 91)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "100/60 to 130/90", Green, Meets(&[Is(Systolic, 130)], None)),
    (VITAL_SIGNS_CITATION, "100/60 to 130/90", Green, Meets(&[Is(Systolic, 100)], None)),
    (VITAL_SIGNS_CITATION, "100/60 to 130/90", Green, Meets(&[Is(Diastolic, 90)], None)),
    (VITAL_SIGNS_CITATION, "100/60 to 130/90", Green, Meets(&[Is(Diastolic, 60)], None)),
    // The slides write this cell as "<90/51 mmHg y >99/59". It is read as the range between the red
    // and green cells.
    (VITAL_SIGNS_CITATION, "90/51 to 99/59", Yellow, Meets(&[Is(Systolic, 99)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "90/51 to 99/59", Yellow, Meets(&[Is(Systolic, 90)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "90/51 to 99/59", Yellow, Meets(&[Is(Diastolic, 59)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "90/51 to 99/59", Yellow, Meets(&[Is(Diastolic, 51)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "89/50 or less", Red, Meets(&[Is(Systolic, 89)], Some(Red))),
    (VITAL_SIGNS_CITATION, "89/50 or less", Red, Meets(&[Is(Diastolic, 50)], Some(Red))),
    // The slides write the yellow heart rate as "<80/100 lpm y >50/60"; exactly 60 and 80 beats are
    // read as green. No cell covers 45 to 49 beats, or 101 to 125.
    (VITAL_SIGNS_CITATION, "under 45 beats", Red, Meets(&[Is(HeartRate, 44)], Some(Red))),
    (VITAL_SIGNS_CITATION, "50 to 60 beats", Yellow, Below(&[Is(HeartRate, 50)], None)),
    (VITAL_SIGNS_CITATION, "50 to 60 beats", Yellow, Below(&[Is(HeartRate, 59)], None)),
    (VITAL_SIGNS_CITATION, "60 to 80 beats", Green, Meets(&[Is(HeartRate, 60)], None)),
    (VITAL_SIGNS_CITATION, "60 to 80 beats", Green, Meets(&[Is(HeartRate, 80)], None)),
    (VITAL_SIGNS_CITATION, "80 to 100 beats", Yellow, Below(&[Is(HeartRate, 81)], None)),
    (VITAL_SIGNS_CITATION, "80 to 100 beats", Yellow, Below(&[Is(HeartRate, 100)], None)),
    (VITAL_SIGNS_CITATION, "over 125 beats", Red, Meets(&[Is(HeartRate, 126)], Some(Red))),
    (VITAL_SIGNS_CITATION, "shock index over 0.8", Red,
        Meets(&[Is(HeartRate, 120), Is(Systolic, 95)], Some(Red))),
    (VITAL_SIGNS_CITATION, "shock index over 0.8", Red,
        Meets(&[Is(HeartRate, 81), Is(Systolic, 101)], Some(Red))),
    (FORM_CITATION, "shock index 0.7 to 0.8", Yellow,
        Meets(&[Is(HeartRate, 80), Is(Systolic, 100)], Some(Yellow))),
    (FORM_CITATION, "shock index 0.7 to 0.8", Yellow,
        Meets(&[Is(HeartRate, 70), Is(Systolic, 100)], Some(Yellow))),
    (VITAL_SIGNS_CITATION, "shock index under 0.7", Green,
        Meets(&[Is(HeartRate, 72), Is(Systolic, 103)], None)),
    // Copies of the chart differ: another application rates 21 or more breaths as red.
    (FORM_CITATION, "under 16 breaths", Red, Below(&[Is(RespiratoryRate, 15)], None)),
    (FORM_CITATION, "16 to 20 breaths", Green, Meets(&[Is(RespiratoryRate, 16)], None)),
    (FORM_CITATION, "16 to 20 breaths", Green, Meets(&[Is(RespiratoryRate, 20)], None)),
    (FORM_CITATION, "21 to 25 breaths", Yellow, Below(&[Is(RespiratoryRate, 21)], None)),
    (FORM_CITATION, "21 to 25 breaths", Yellow, Below(&[Is(RespiratoryRate, 25)], None)),
    (FORM_CITATION, "over 25 breaths", Red, Meets(&[Is(RespiratoryRate, 26)], Some(Red))),
    // Copies of the chart differ: another application rates under 36 °C as red. No cell covers
    // exactly 35.0 °C or 39.0 °C.
    (FORM_CITATION, "under 35 °C", Red, Meets(&[Is(TemperatureTenths, 349)], Some(Red))),
    (FORM_CITATION, "over 35, under 37.5 °C", Green, Meets(&[Is(TemperatureTenths, 351)], None)),
    (FORM_CITATION, "over 35, under 37.5 °C", Green, Meets(&[Is(TemperatureTenths, 374)], None)),
    (FORM_CITATION, "37.5 to 38.9 °C", Yellow, Meets(&[Is(TemperatureTenths, 375)], Some(Yellow))),
    (FORM_CITATION, "37.5 to 38.9 °C", Yellow, Meets(&[Is(TemperatureTenths, 389)], Some(Yellow))),
    (FORM_CITATION, "over 39 °C", Red, Meets(&[Is(TemperatureTenths, 391)], Some(Red))),

    (FORM_CITATION, "fetal beats under 110 or over 170", Red, NoFinding),
    (FORM_CITATION, "fetal beats between 111 and 120, or 161 and 169", Yellow, NoFinding),
    (FORM_CITATION, "fetal beats 120 to 160", Green, NoFinding),
    (FORM_CITATION, "6 or more contractions in 10 minutes", Red, NoFinding),
    (FORM_CITATION, "3 to 5 contractions in 10 minutes", Yellow, NoFinding),
    (FORM_CITATION, "under 2 contractions in 10 minutes", Green, NoFinding),
];

/// The cells of the ETAT chart. Its categories map to colours: "emergency" is red, "priority" is
/// yellow and "queue" is green (ETAT manual 2005, p. 5, second-hand).
#[rustfmt::skip]
const ETAT: &[Row] = &[
    (POCKET_BOOK_PAGES_2_TO_6, "absent breathing", Red, Meets(&[Has(Sign::Arrest)], Some(Red))),
    (ETAT_MANUAL_PAGE_67, "obstructed breathing", Red,
        Meets(&[Has(Sign::AirwayObstructed)], Some(Red))),
    (ETAT_MANUAL_PAGE_67, "central cyanosis", Red, Meets(&[Has(Sign::Cyanosis)], Some(Red))),
    (ETAT_MANUAL_PAGE_67, "severe respiratory distress", Red,
        Meets(&[Has(Sign::RespiratoryDistress)], Some(Red))),
    (ETAT_MANUAL_PAGE_67, "cold hands, refill over 3 s, and a weak, fast pulse", Red,
        Meets(&[Has(Sign::Shock)], Some(Red))),
    (POCKET_BOOK_PAGE_6, "coma", Red, Meets(&[Awake(Consciousness::Pain)], Some(Red))),
    (POCKET_BOOK_PAGE_6, "coma", Red, Meets(&[Awake(Unresponsive)], Some(Red))),
    (POCKET_BOOK_PAGE_6, "convulsing now", Red, Meets(&[Has(Sign::Convulsing)], Some(Red))),
    (POCKET_BOOK_PAGE_6, "diarrhoea with two signs of severe dehydration", Red,
        Meets(&[Has(Sign::SevereDehydration)], Some(Red))),

    (POCKET_BOOK_PAGE_6, "under 2 months", Yellow,
        Meets(&[Is(AgeMonths, 0), Awake(Alert)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "under 2 months", Yellow,
        Meets(&[Is(AgeMonths, 1), Awake(Alert)], Some(Orange))),
    // The rule for infants under 2 months requires one finding besides the age, so the age alone
    // gives no suggestion.
    (POCKET_BOOK_PAGE_6, "under 2 months", Yellow, Below(&[Is(AgeMonths, 1)], None)),
    // The chart gives no threshold for fever or for pain, so these values are examples.
    (POCKET_BOOK_PAGE_6, "very high temperature", Yellow,
        Meets(&[Is(AgeMonths, 59), Is(TemperatureTenths, 400)], Some(Yellow))),
    (POCKET_BOOK_PAGE_6, "very high temperature", Yellow,
        Below(&[Is(AgeMonths, 60), Is(TemperatureTenths, 400)], None)),
    (POCKET_BOOK_PAGE_6, "severe pain", Yellow, Meets(&[Is(Measure::Pain, 8)], Some(Yellow))),
    (POCKET_BOOK_PAGE_6, "trauma", Yellow, Meets(&[Has(Sign::MajorTrauma)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "another urgent surgical condition", Yellow, NoFinding),
    (POCKET_BOOK_PAGE_6, "severe pallor", Yellow, Meets(&[Has(Sign::SeverePallor)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "poisoning", Yellow, Meets(&[Has(Sign::Poisoning)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "respiratory distress", Yellow,
        Meets(&[Has(Sign::ChestIndrawing)], Some(Yellow))),
    (POCKET_BOOK_PAGE_6, "restless or always irritable", Yellow,
        Meets(&[Has(Sign::Irritable)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "lethargic", Yellow, Meets(&[Has(Sign::Lethargic)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "lethargic", Yellow, Meets(&[Awake(Voice)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "an urgent referral", Yellow, NoFinding),
    (POCKET_BOOK_PAGE_6, "severe wasting", Yellow,
        Meets(&[Has(Sign::SevereMalnutrition)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "oedema of both feet", Yellow,
        Meets(&[Has(Sign::SevereMalnutrition)], Some(Orange))),
    (POCKET_BOOK_PAGE_6, "oedema of the face", Yellow, NoFinding),
    (POCKET_BOOK_PAGE_6, "major burns", Yellow, Meets(&[Has(Sign::MajorBurn)], Some(Orange))),

    (POCKET_BOOK_PAGE_6, "none of these", Green, Meets(&[Is(AgeMonths, 2), Awake(Alert)], None)),
];

#[test]
fn rules_match_obstetric_triage_chart() {
    let woman = Findings { pregnancy: Some(Pregnancy::Pregnant), ..Findings::default() };
    let without_cell =
        assert_chart_and_list_unmatched_rules(OBSTETRIC, &woman, Source::ObstetricTriage);
    assert_eq!(without_cell, ["cord or limb prolapse", "birth imminent"]);
}

#[test]
fn rules_match_etat_chart() {
    let child = Findings { age_months: Some(30), ..Findings::default() };
    let without_cell = assert_chart_and_list_unmatched_rules(ETAT, &child, Source::ChildhoodTriage);
    assert_eq!(without_cell, ["child with a saturation below 90 %"]);
}

/// Checks the table against each row. Returns the rules that cite `source` but match no row.
fn assert_chart_and_list_unmatched_rules(
    rows: &[Row],
    patient: &Findings,
    source: Source,
) -> Vec<&'static str> {
    let mut unmatched: Vec<_> = RULES.iter().filter(|rule| rule.source == source).collect();
    for &(citation, cell, colour, case) in rows {
        let (Meets(findings, expected) | Below(findings, expected)) = case else { continue };
        let suggestion = suggest(&findings.iter().fold(patient.clone(), add_finding));
        let level = suggestion.map(|suggestion| suggestion.triage);
        assert_eq!(level, expected, "{citation}: {cell}: {findings:?}");
        let suggested_colour = colour_of(level);
        let is_marked_right = if let Meets(..) = case {
            suggested_colour == colour
        } else {
            suggested_colour > colour
        };
        assert!(is_marked_right, "{citation}: {cell}: {suggested_colour:?} for {colour:?}");
        for (_, matched) in suggestion.into_iter().flat_map(reasons) {
            unmatched.retain(|rule| *rule != matched);
        }
    }
    unmatched.iter().map(|rule| rule.description.texts().en).collect()
}

/// Maps a triage level to the three colours that the obstetric and ETAT charts use: orange counts
/// as yellow, and no suggestion as green.
fn colour_of(level: Option<Triage>) -> Triage {
    match level {
        Some(Red) => Red,
        Some(Orange | Yellow) => Yellow,
        _ => Green,
    }
}

fn add_finding(mut findings: Findings, finding: &Finding) -> Findings {
    match *finding {
        Has(sign) => findings.signs.push(sign),
        Awake(level) => findings.consciousness = Some(level),
        Is(AgeMonths, months) => findings.age_months = Some(months),
        Is(RespiratoryRate, rate) => findings.respiratory_rate = Some(rate),
        Is(Measure::OxygenSaturation, percent) => findings.oxygen_saturation = Some(percent),
        Is(Systolic, mmhg) => findings.systolic = Some(mmhg),
        Is(Diastolic, mmhg) => findings.diastolic = Some(mmhg),
        Is(HeartRate, rate) => findings.heart_rate = Some(rate),
        Is(TemperatureTenths, tenths) => findings.temperature_tenths = Some(tenths),
        Is(Measure::Pain, pain) => findings.pain = Some(pain),
    }
    findings
}
