//! Understands what clerks write about a visit in its status, its notes or after the name, and what
//! they write in place of a patient.

use crate::normalize::normalize;

/// What a remark says about its visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// The visit stands.
    Active,
    Cancelled,
    /// The patient has died.
    Died,
    /// The visit may not take place.
    Doubtful,
    /// It has no known word about that.
    Unrelated,
}

/// Words that do not change the meaning of a remark.
const FILLER_WORDS: [&str; 12] =
    ["SE", "LA", "EL", "SU", "CITA", "PACIENTE", "PX", "FUE", "POR", "ESTA", "PATIENT", "BY"];

/// In these lists, a phrase matches the starts of words. One that ends in a space matches a whole
/// word.
const CANCELLED: [&str; 2] = ["CANCEL", "ANULAD"];

const DIED: [&str; 6] = ["FALLEC", "DEFUNCION", "FINAD", "MURIO ", "DECEASED ", "DIED "];

#[rustfmt::skip]
const DOUBTFUL: [&str; 40] = [
    "REPROGRAM", "REAGEND", "DIFERID", "RESCHEDUL", "POSPUS", "POSPON", "SUSPENDID", "NO VINO ",
    "NO VIENE ", "NO VENDRA ", "NO VA ", "NO ASIST", "NO ACUD", "NO PUEDE VENIR ", "NO PODRA ",
    "NO SE PRESENT", "NO CITAR ", "NO AGENDAR ", "NO SHOW ", "YA NO ", "FALTO ", "SE CAMBIO ",
    "CAMBIO AL ", "CAMBIO DE CITA ", "CAMBIO DE FECHA ", "CAMBIO DE HORA", "CAMBIO DE DIA ",
    "SE PASO ", "SE PASA ", "PASA AL ", "SE MOVIO ", "DADO DE ", "DADA DE ", "CANC ",
    "RIP ", "QEPD ", "POSPUEST", "QUE NO PUEDE ", "LISTA DE ESPERA ", "WAITING LIST ",
];

/// Remarks that are doubtful only by themselves, unlike `presión baja`.
const DOUBTFUL_ALONE: [&str; 7] =
    ["BAJA", "ALTA", "NO", "ERROR", "DUPLICADA", "DUPLICADO", "CAMBIO"];

#[rustfmt::skip]
const ACTIVE: [&str; 16] = [
    "CONFIRM", "SIN CONFIRMAR ", "NO CONFIRM", "AGENDAD", "PROGRAMAD", "PENDIENTE ", "VIGENTE ",
    "ACTIV", "CITAD", "OK ", "SI ", "BOOKED ", "SCHEDULED ", "PENDING ", "PRIMERA VEZ ",
    "SUBSECUENTE ",
];

/// The words of a note that cannot withdraw its visit.
#[rustfmt::skip]
const HARMLESS_WORDS: &[&str] = &[
    "DE", "DEL", "EN", "CON", "Y", "LOS", "LAS", "SUS", "PARA", "TEL", "TELEFONO", "WHATSAPP",
    "TRAE", "TRAER", "TRAERA", "AYUNO", "AYUNAS", "HORAS", "ESTUDIO", "ESTUDIOS", "LAB", "LABS",
    "LABORATORIO", "LABORATORIOS", "RESULTADO", "RESULTADOS", "RX", "USG", "RECETA", "CARNET",
    "CARTILLA", "CURP", "INE", "EXPEDIENTE", "CONTROL", "REVISION", "SEGUIMIENTO", "CURACION",
    "PRIMERA", "1A", "1RA", "VEZ", "SUBSECUENTE", "NUEVO", "NUEVA", "SILLA", "RUEDAS", "INTERPRETE",
    "ACOMPANANTE", "ACOMPANADO", "ACOMPANADA", "EMBARAZADA", "PRENATAL", "DM", "DM2", "HTA",
    "FASTING",
];

/// Words that clerks write in a slot that is not for a patient, and that are nobody's name.
#[rustfmt::skip]
const SLOT_WORDS: &[&str] = &[
    "LIBRE", "DISPONIBLE", "BLOQUEADO", "BLOQUEADA", "BLOQUEO", "CANCELADA", "CANCELADO", "COMIDA",
    "DESCANSO", "RECESO", "JUNTA", "REUNION", "SESION", "CURSO", "CAPACITACION", "VACACIONES",
    "INCAPACIDAD", "PERMISO", "FESTIVO", "INHABIL", "CITAR", "AGENDAR", "URGENCIA", "URGENCIAS",
    "RESERVADO", "RESERVADA", "APARTADO", "ESPONTANEO", "ESPONTANEOS", "FICHA", "FICHAS", "CERRADO",
    "ADMINISTRATIVO", "PLATICA", "QUIROFANO", "CONSULTA", "CITAS", "MEDICA", "MEDICO", "CLINICA",
    "VACUNACION", "GUARDIA", "FREE", "LUNCH", "MEETING", "VISITA", "VISITAS", "DOMICILIARIA",
    "DOMICILIARIAS", "DOMICILIO", "BRIGADA", "JORNADA", "TALLER", "CONGRESO", "COMISION",
    "COMITE", "SUPERVISION", "AUDITORIA", "SIMULACRO", "FUMIGACION", "MANTENIMIENTO", "CIRUGIA",
    "CURACIONES", "GRUPO", "INFORME", "ASAMBLEA",
];

/// Words that may join those.
const SLOT_FILLER_WORDS: [&str; 14] =
    ["NO", "SIN", "DE", "DEL", "DIA", "HORA", "HAY", "PARA", "SOLO", "SE", "Y", "EN", "X", "XXX"];

/// Maximum number of words in an ordinary name, apart from short ones such as `de`.
const NAME_WORDS_MAX: usize = 5;

/// Returns the meaning of a remark. One that says more than that the visit is cancelled is
/// doubtful, because it may be about another visit or another person.
pub(super) fn meaning(text: &str) -> Meaning {
    let text = normalize(text);
    let words = Vec::from_iter(text.split(' ').filter(|word| !FILLER_WORDS.contains(word)));
    let is_only = |phrases: &[&str]| words.len() == 1 && starts_with(words[0], phrases);

    if is_only(&CANCELLED) {
        Meaning::Cancelled
    } else if is_only(&DIED) {
        Meaning::Died
    } else if word_starts(&text).any(is_warning) || DOUBTFUL_ALONE.contains(&&*text) {
        Meaning::Doubtful
    } else if starts_with(&words.join(" "), &ACTIVE) {
        Meaning::Active
    } else {
        Meaning::Unrelated
    }
}

/// Whether every word of a note is known not to withdraw its visit. A note may start with
/// `confirmó` and go on to do so.
pub(super) fn is_harmless(note: &str) -> bool {
    let text = normalize(note).replace("NO CONFIRM", "CONFIRM").replace("SIN CONFIRM", "CONFIRM");
    let is_number = |word: &&str| word.bytes().all(|byte| byte.is_ascii_digit());
    let mut words = text.split_whitespace().filter(|word| !is_number(word)).peekable();
    let is_known = |word: &str| {
        FILLER_WORDS.contains(&word) || HARMLESS_WORDS.contains(&word) || starts_with(word, &ACTIVE)
    };
    note == "-" || words.peek().is_some() && words.all(is_known)
}

/// Whether a text says that a visit will not or may not take place.
pub(super) fn withdraws(text: &str) -> bool {
    matches!(meaning(text), Meaning::Cancelled | Meaning::Died | Meaning::Doubtful)
}

/// Returns the meaning of a cell in the status column, which is about its own visit.
pub(super) fn status_meaning(text: &str) -> Meaning {
    let normalized = normalize(text);
    match meaning(text) {
        Meaning::Doubtful if starts_with(normalized.trim_start_matches("CITA "), &CANCELLED) => {
            Meaning::Cancelled
        }
        Meaning::Unrelated => Meaning::Doubtful,
        meaning => meaning,
    }
}

/// Separates a name from a remark that follows it, in brackets, after a dash or in known words.
pub(super) fn split_name(text: &str) -> (String, String) {
    if let Some((before, rest)) = text.split_once('(') {
        let (remark, after) = rest.split_once(')').unwrap_or((rest, ""));
        let (name, other) = split_known_words(&format!("{before} {after}"));
        return (name, format!("{remark} {other}").trim().to_owned());
    }

    match text.split_once(" - ") {
        Some((name, remark)) if name.contains(' ') => (name.to_owned(), remark.to_owned()),
        _ => split_known_words(text),
    }
}

fn split_known_words(text: &str) -> (String, String) {
    let words = Vec::from_iter(text.split_whitespace());
    let starts_remark = |at: &usize| {
        let rest = normalize(&words[*at..words.len().min(at + 4)].join(" "));
        let remark = rest.strip_prefix("SE ").unwrap_or(&rest);
        // Cancela is also a surname.
        !starts_with(&rest, &["CANCELA "])
            && (is_warning(&rest) || is_warning(remark) || starts_with(remark, &["CONFIRM"]))
    };

    match (0..words.len()).find(starts_remark) {
        // A remark before the name has no clear end.
        Some(0) => (words.join(" "), words.join(" ")),
        Some(at) => (words[..at].join(" "), words[at..].join(" ")),
        None => (words.join(" "), String::new()),
    }
}

/// Whether a name is a patient's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NameKind {
    Person,
    /// It has one word, a digit or a word about the slot, or is long enough for two people.
    Doubtful,
    /// It has only words about the slot, or no letters.
    SlotNote,
}

pub(super) fn name_kind(name: &str) -> NameKind {
    let text = normalize(name);
    let words = Vec::from_iter(text.split_whitespace());
    let is_slot_word = |word: &&str| SLOT_WORDS.contains(word);
    let is_filler = |word: &&str| SLOT_FILLER_WORDS.contains(word) || word.parse::<u32>().is_ok();
    let has_other_script = name.contains(char::is_alphabetic) && words.is_empty();

    if words.iter().all(|word| is_slot_word(word) || is_filler(word)) && !has_other_script
        || matches!(meaning(name), Meaning::Cancelled)
    {
        NameKind::SlotNote
    } else if words.iter().any(is_slot_word)
        || !name.trim().contains(' ')
        || words.iter().filter(|word| word.len() > 3).count() > NAME_WORDS_MAX
        || has_two_names(&text, &[" Y "])
        || name.contains(|letter: char| letter.is_ascii_digit())
    {
        NameKind::Doubtful
    } else {
        NameKind::Person
    }
}

/// Whether a cell lists several patients.
pub(super) fn lists_patients(name: &str) -> bool {
    has_two_names(name, &["/", "+", "&", ";"])
}

/// Whether one of these separators has several words on each side.
fn has_two_names(text: &str, separators: &[&str]) -> bool {
    let is_name = |part: &&str| part.split_whitespace().count() > 1;
    separators.iter().any(|separator| text.split(separator).filter(is_name).count() > 1)
}

fn is_warning(text: &str) -> bool {
    [&CANCELLED[..], &DIED, &DOUBTFUL].iter().any(|phrases| starts_with(text, phrases))
}

fn starts_with(text: &str, phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| text.starts_with(phrase) || text == phrase.trim_end())
}

/// Returns a normalised text from the start of each of its words.
fn word_starts(text: &str) -> impl Iterator<Item = &str> {
    std::iter::once(text).chain(text.match_indices(' ').map(|(at, _)| &text[at + 1..]))
}
