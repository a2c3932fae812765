//! The words that a clerk can use to describe a care need, and spelling correction against them.

use crate::normalize::normalize;
use crate::values::choices;
use api::v1::{AgeGroup, Sex};
use api_columns::Cell;
use api_columns::tables::labels;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a word contributes to a need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Filler,
    Negation,
    Urgent,
    Bed,
    Visit,
    Remote,
    Ventilator,
    Isolation,
    Sex(Sex),
    /// A word such as `niña` (girl), which gives both a sex and an age group. `niño` gives only an
    /// age group, because it can mean any child.
    Girl,
    AgeGroup(AgeGroup),
    Triage(i32),
    /// Part of the name of a bed area or a specialty.
    Name,
    /// Part of the reason for the referral.
    Reason,
    /// Either `Name` or `Reason`, depending on the other words: `trauma` alone names a specialty,
    /// but in `UCI trauma` it is the reason.
    NameOrReason,
}

const KEYWORDS: [(Meaning, &str); 15] = [
    (Meaning::Filler, "CON DE DEL EN PARA POR Y E UN UNA EL LA TRIAGE PACIENTE EDAD"),
    (Meaning::Filler, "WITH FOR AND A AN IN OF PATIENT AGED OLD"),
    (Meaning::Negation, "SIN NO WITHOUT"),
    (Meaning::Urgent, "URGENTE URGENT"),
    (Meaning::Bed, "CAMA BED"),
    (Meaning::Visit, "CITA CONSULTA APPOINTMENT VISIT"),
    (Meaning::Remote, "TELECONSULTA TELECONSULTATION"),
    (Meaning::Ventilator, "VENTILADOR VENTILATOR INTUBADO INTUBADA INTUBATED"),
    (Meaning::Isolation, "AISLAMIENTO AISLADO AISLADA ISOLATION"),
    (Meaning::Sex(Sex::Female), "MUJER FEMENINO FEMENINA FEM WOMAN FEMALE"),
    (Meaning::Sex(Sex::Male), "HOMBRE MASCULINO MASC VARON MAN MALE"),
    (Meaning::Girl, "NIÑA GIRL"),
    (Meaning::AgeGroup(AgeGroup::Adult), "ADULTO ADULTA ADULTOS ADULT"),
    (
        Meaning::AgeGroup(AgeGroup::Paediatric),
        "NINO BEBE LACTANTE CHILD PEDIATRICO PEDIATRICA PEDIATRICOS PAEDIATRIC PEDIATRIC",
    ),
    (Meaning::Name, "UCI ICU UTI UCIN NICU TERAPIA NEONATO DENTISTA PEDIATRA"),
];

/// Words that commonly appear in the reason for a referral. They are kept as typed, and never
/// affect the search or the triage level.
const REFERRAL_REASON_WORDS: &str = "\
    ABDOMEN ABDOMINAL ABORTO ABSCESO ACCIDENTE AGUDO AHOGAMIENTO ALACRAN ALTERACION AMENAZA \
    AMPUTACION ANAFILAXIA ANEURISMA ANGINA ARMA ARRITMIA ARTERIAL ASFIXIA ASMA ASMATICA \
    ATROPELLADO AUTOMOVILISTICO BLANCA BRADICARDIA BRAZO CABEZA CADERA CAIDA CANCER CARDIACO \
    CARDIOGENICO CARDIORRESPIRATORIO CEFALEA CEREBRAL CEREBROVASCULAR CESAREA CHOQUE COLUMNA COMA \
    CONTROL CONVULSION CONVULSIONES CONVULSIVA COVID CRANEAL CRANEO CRANEOENCEFALICO CRISIS \
    CRONICO DENGUE DEPRESION DERRAME DESCOMPENSADO DESHIDRATACION DIABETES DIABETICO DIALISIS \
    DIARREA DIFICULTAD DIGESTIVO DISNEA DOLOR ECLAMPSIA ECTOPICO EDEMA EMBARAZADA EMBARAZO EMBOLIA \
    EPILEPSIA EPOC EVC EXPUESTA FALLA FEMUR FETAL FIEBRE FRACTURA FUEGO GESTACION GRADO GRAVE \
    HEMODIALISIS HEMORRAGICO HEPATICO HERIDA HERNIA HIPERTENSION HIPERTENSIVO HIPOTENSION \
    HIPOVOLEMICO HIPOXIA IAM ICTERICIA ICTUS INCONSCIENTE INFARTO INFECCION INFLUENZA \
    INSUFICIENCIA INTENTO INTESTINAL INTOXICACION ISQUEMICO LESION LEVE MIOCARDIO MORDEDURA \
    NEUMONIA NEUMOTORAX OBSTETRICO OBSTRUCCION OCLUSION PARO PARTO PECHO PICADURA PIE PIERNA \
    POLITRAUMA POLITRAUMATIZADO POSOPERADO POSPARTO POSTOPERATORIO PREECLAMPSIA PREMATURO \
    PROBABLE PULMONAR QUEMADO QUEMADURA RENAL RESPIRATORIO SANGRADO SDG SEGUIMIENTO SEPSIS SEPTICO \
    SERPIENTE SEVERO SINCOPE SOBREDOSIS SOSPECHA SUFRIMIENTO SUICIDA SUICIDIO TAQUICARDIA TCE TEP \
    TIPO TORACICO TORAX TRABAJO TRAUMA TRAUMATISMO TUBO TUMOR URINARIO VALORACION VOMITO \
    ACCIDENT ACUTE ARREST ASTHMA ATTACK BLEEDING BURN CARDIAC CHEST FAILURE FALL FEVER FRACTURE \
    GUNSHOT HEAD HEART INFARCTION INFECTION INJURY OVERDOSE PAIN PNEUMONIA POISONING PREGNANCY \
    PREGNANT RESPIRATORY SEIZURE SEPTIC SEVERE SHOCK STROKE WOUND";

/// Word endings that identify a diagnosis.
const REASON_ENDINGS: [&str; 8] =
    ["ITIS", "OSIS", "EMIA", "ALGIA", "PATIA", "RRAGIA", "PENIA", "IASIS"];

/// Every known word, with its meaning and its usual spelling.
static WORDS: LazyLock<BTreeMap<String, (Meaning, String)>> = LazyLock::new(|| {
    let mut words = BTreeMap::new();
    let mut add = |meaning, text: &str| {
        for word in text.split(|letter: char| !letter.is_alphanumeric()) {
            words.insert(normalize(word), (meaning, word.to_lowercase()));
        }
    };
    add(Meaning::Reason, REFERRAL_REASON_WORDS);
    for number in choices::ENUM_NUMBERS {
        for (meaning, label) in [
            (Meaning::Name, labels::area(number)),
            (Meaning::Name, labels::specialty(number)),
            (Meaning::Triage(number), labels::triage(number)),
        ] {
            if let Cell::Label { names, .. } = label {
                add(meaning, names.texts().en);
                add(meaning, names.texts().es);
            }
        }
    }
    KEYWORDS.into_iter().for_each(|(meaning, text)| add(meaning, text));
    words.remove("");
    words
});

/// Returns the meaning of a correctly spelt word, whether masculine or feminine, singular or
/// plural.
pub(super) fn meaning(word: &str) -> Option<Meaning> {
    use crate::values::{ValueError, parse_bed_area, specialty};
    let listed = WORDS.get(word).map(|(meaning, _)| *meaning);
    if listed.is_some_and(|meaning| !matches!(meaning, Meaning::Name | Meaning::Reason)) {
        return listed;
    }
    // Ignore words with digits. The specialty parser would accept a number as a specialty's API
    // number, but here it is more likely an age.
    if word.is_empty() || word.contains(|letter: char| letter.is_ascii_digit()) {
        return None;
    }
    if let Ok(level) = choices::triage(word) {
        return Some(Meaning::Triage(level));
    }
    // A `FormattedMessage` error means that several names contain the word, so the word is known.
    let is_found = |found| !matches!(found, Err(ValueError::FixedMessage(_)));
    let is_name = listed == Some(Meaning::Name)
        || ["TRAUMA", "PARTO"].contains(&word)
        || is_found(parse_bed_area(word))
        || is_found(specialty(word));
    let is_reason =
        REFERRAL_REASON_WORDS.split(' ').any(|reason| choices::stem(reason) == choices::stem(word))
            || REASON_ENDINGS.iter().any(|ending| word.ends_with(ending));
    match (is_name, is_reason) {
        (true, true) => Some(Meaning::NameOrReason),
        (true, false) => Some(Meaning::Name),
        (false, true) => Some(Meaning::Reason),
        (false, false) => None,
    }
}

/// Returns the known word closest to a misspelt `word`, or `None` if none is close enough or
/// equally close words differ in meaning. Longer words may have more typos; in the shortest words,
/// only swapped letters are corrected.
pub(super) fn closest_known_word(word: &str) -> Option<&'static str> {
    if word.contains(|letter: char| !letter.is_ascii_alphabetic()) {
        return None;
    }
    let is_near = |known: &str, meaning, distance| match (meaning, word.len()) {
        (Meaning::Filler | Meaning::Negation, _) | (_, ..3) => false,
        (Meaning::Triage(_), _) | (_, 5..10) => distance == 1,
        (_, 3..5) => {
            distance == 1 && known.len() == word.len() && word.chars().all(|c| known.contains(c))
        }
        (_, 10..) => distance <= 2,
    };
    let mut near: Vec<_> = WORDS
        .iter()
        .map(|(known, entry)| (strsim::osa_distance(word, known), known, entry))
        .filter(|(distance, known, (meaning, _))| is_near(known, *meaning, *distance))
        .collect();
    near.sort_by_key(|(distance, ..)| *distance);
    let &(least, best, (meaning, spelling)) = near.first()?;
    let agrees = |(distance, known, (other, _)): &(usize, &String, &(Meaning, String))| {
        let is_same_name = known.get(..4) == best.get(..4);
        *distance > least || other == meaning && (*meaning != Meaning::Name || is_same_name)
    };
    near.iter().all(agrees).then_some(spelling)
}
