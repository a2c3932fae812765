//! The transfer form of a referral: the referral and transfer note of NOM-004-SSA3-2012 (6.3, 7.3),
//! plus the counter-referral section. It is part of a Mexican clinical record, so it is always in
//! Spanish.

use super::note::{FORM, Note};
use super::page::{Field, Paper};
use crate::drawing::Drawing;
use crate::formats::Cell;
use crate::tables;
use i18n::Language;
use prost_types::Timestamp;
use wire::v1;

/// The number of blank lines left for an empty text field of the note.
const HAND_LINES: u32 = 2;

/// The sending or receiving facility.
#[derive(Clone, Debug, Default)]
pub struct Party {
    /// The facility's record.
    pub facility: v1::Facility,
    /// The display name of its institution.
    pub institution: String,
}

/// The data of a transfer form.
#[derive(Debug, Default)]
pub struct Transfer {
    /// The referral.
    pub referral: v1::Referral,
    /// The sending facility; `None` if the patient made the request.
    pub sender: Option<Party>,
    /// The receiving facility; `None` until a place is booked.
    pub receiver: Option<Party>,
    /// The referral's hold or booking.
    pub booking: Option<v1::Commitment>,
    /// The physician's note. Without it, the form has blank space for handwriting.
    pub note: Option<Note>,
    /// The time of printing.
    pub printed: Option<Timestamp>,
}

/// Renders a transfer form.
#[must_use]
pub fn pages(sheet: &Transfer) -> Vec<Drawing> {
    let number = sheet.referral.id;
    let mut paper = Paper::new(format!("Referencia {number}: hoja de referencia y traslado"));
    paper.title(
        "Hoja de referencia y traslado",
        "Nota de referencia/traslado, NOM-004-SSA3-2012, 6.3 y 7.3",
    );
    referral(&mut paper, sheet);
    let unnamed = "solicitada por la propia persona";
    party(&mut paper, "Establecimiento que envía (6.3.1)", sheet.sender.as_ref(), unnamed);
    party(&mut paper, "Establecimiento receptor (6.3.2)", sheet.receiver.as_ref(), "");
    place(&mut paper, sheet);
    patient(&mut paper, sheet);
    clinical(&mut paper, sheet);
    physician(&mut paper, sheet);
    counter_referral(&mut paper);
    let printed = local(sheet.printed.as_ref(), zone(sheet.sender.as_ref()));
    paper.finish(&format!("Referencia {number} · impresa {printed}"))
}

pub(super) fn field<'a>(label: &'a str, value: &'a str, parts: u32) -> Field<'a> {
    Field { label, value, parts }
}

/// Returns a cell's Spanish display text, or an empty string if it has no value.
pub(super) fn read(cell: &Cell) -> String {
    if *cell == Cell::Nothing { String::new() } else { cell.human(Language::Es) }
}

/// Formats a local time with its zone.
fn local(time: Option<&Timestamp>, zone: &str) -> String {
    read(&tables::time(time, zone))
}

fn zone(party: Option<&Party>) -> &str {
    party.map_or("", |party| &party.facility.time_zone)
}

fn colour(level: i32) -> String {
    if level == 0 { String::new() } else { read(&tables::triage(level)) }
}

fn referral(paper: &mut Paper, sheet: &Transfer) {
    let found = &sheet.referral;
    let here = zone(sheet.sender.as_ref());
    let number = found.id.to_string();
    let suggested = found.suggestion.as_ref().map_or(0, |suggestion| suggestion.triage);
    let [urgency, human, rules] = [found.urgency, found.triage, suggested].map(colour);
    let stage = read(&tables::referral_stage(found.stage));
    let asked = local(found.request_time.as_ref(), here);
    paper.row(&[
        field("Número de referencia", &number, 2),
        field("Triage vigente", &urgency, 2),
        field("Triage asignado", &human, 2),
        field("Sugerido por reglas", &rules, 2),
        field("Etapa al imprimir", &stage, 4),
    ]);
    let expected = local(found.expected_time.as_ref(), zone(sheet.receiver.as_ref()));
    paper.row(&[
        field("Solicitada (hora local de origen)", &asked, 6),
        field("Llegada del paciente a más tardar (hora local de destino)", &expected, 6),
    ]);
}

fn party(paper: &mut Paper, title: &str, party: Option<&Party>, unnamed: &str) {
    paper.section(title);
    let Some(Party { facility, institution }) = party else {
        paper.row(&[field("Nombre", unnamed, 9), field("CLUES", "", 3)]);
        paper.row(&[field("Institución", "", 9), field("Nivel de atención", "", 3)]);
        return;
    };
    let clues = wire::names::code(&facility.name);
    let level =
        if facility.level == 0 { String::new() } else { read(&tables::level(facility.level)) };
    paper.row(&[field("Nombre", &facility.display_name, 9), field("CLUES", clues, 3)]);
    paper.row(&[field("Institución", institution, 9), field("Nivel de atención", &level, 3)]);
    if !facility.address.is_empty() {
        paper.text("Domicilio", &facility.address, 0);
    }
}

fn place(paper: &mut Paper, sheet: &Transfer) {
    let booking = sheet.booking.clone().unwrap_or_default();
    let code = wire::names::code(&booking.service);
    let offered = sheet.receiver.iter().flat_map(|party| &party.facility.services);
    let kind = offered.into_iter().find(|service| service.name == booking.service);
    let kind = kind.map_or(Cell::Nothing, |service| tables::kind(service.kind.as_ref()));
    let service = match read(&kind) {
        kind if kind.is_empty() => code.to_owned(),
        kind => format!("{code}: {kind}"),
    };
    let starts = local(booking.slot_start_time.as_ref(), &booking.time_zone);
    paper.row(&[
        field("Lugar reservado: servicio", &service, 5),
        field("Reserva", &booking.name, 3),
        field("Cita (hora local de destino)", &starts, 4),
    ]);
    let basis = legal(booking.basis.as_ref(), sheet.booking.is_some());
    let announced = local(sheet.referral.announced_time.as_ref(), zone(sheet.receiver.as_ref()));
    paper.row(&[
        field("Fundamento para atender en otra institución", &basis, 7),
        field("Llegada anunciada por el traslado", &announced, 5),
    ]);
    paper.row(&[field(label("transport"), says(sheet, "transport"), 12)]);
}

/// Describes the legal basis of a booking at another institution.
fn legal(basis: Option<&v1::Basis>, is_booked: bool) -> String {
    let Some(basis) = basis else {
        return if is_booked {
            "ninguno: no se requirió al reservar".into()
        } else {
            String::new()
        };
    };
    let kind = read(&tables::basis_kind(basis.kind));
    let reference = match basis.reference {
        0 => String::new(),
        number => format!(", número {number}"),
    };
    let policy = basis.policy_version.map(|version| format!(" (política {version})"));
    format!("{kind}{reference}{}", policy.unwrap_or_default())
}

fn says<'a>(sheet: &'a Transfer, key: &str) -> &'a str {
    sheet.note.as_ref().map_or("", |note| note.says(key))
}

/// Returns the printed label of a note field.
fn label(key: &str) -> &'static str {
    FORM.iter().find(|part| part.key == key).map_or("", |part| part.label)
}

fn row_of(paper: &mut Paper, sheet: &Transfer, fields: &[(&str, u32)]) {
    let fields: Vec<_> =
        fields.iter().map(|(key, parts)| field(label(key), says(sheet, key), *parts)).collect();
    paper.row(&fields);
}

fn patient(paper: &mut Paper, sheet: &Transfer) {
    paper.section("Paciente");
    row_of(paper, sheet, &[("patient_name", 7), ("patient_age", 2), ("patient_sex", 3)]);
    row_of(paper, sheet, &[("patient_record", 3), ("patient_address", 9)]);
    row_of(paper, sheet, &[("companion", 12)]);
}

fn clinical(paper: &mut Paper, sheet: &Transfer) {
    paper.section("Resumen clínico (6.3.3)");
    for key in [
        "reason",
        "diagnosis",
        "substances",
        "treatment",
        "illness",
        "vital_signs",
        "studies",
        "prognosis",
    ] {
        paper.text(label(key), says(sheet, key), HAND_LINES);
    }
}

fn physician(paper: &mut Paper, sheet: &Transfer) {
    let fields = [("physician_name", 6), ("physician_licence", 2), ("date", 2), ("time", 2)];
    row_of(paper, sheet, &fields);
    paper.signatures(&[
        [says(sheet, "physician_name"), "Médico que envía: firma (5.10)"],
        ["", "Responsable del traslado: nombre y firma"],
        ["", "Médico que recibe: nombre, firma, fecha y hora"],
    ]);
}

/// What the receiving facility fills in at discharge (NOM-046-SSA2-2005's *contrarreferencia*).
fn counter_referral(paper: &mut Paper) {
    paper.section("Contrarreferencia: la llena la unidad receptora al egreso");
    paper.row(&[
        field("Fecha y hora de ingreso", "", 3),
        field("Fecha y hora de egreso", "", 3),
        field("Motivo del egreso", "", 6),
    ]);
    for label in [
        "Diagnósticos de egreso",
        "Tratamiento, evolución y estudios",
        "Indicaciones para la unidad de origen y próxima cita",
    ] {
        paper.text(label, "", HAND_LINES);
    }
    paper.signatures(&[
        ["", "Médico que contrarrefiere: nombre, cédula y firma"],
        ["", "Unidad de origen que recibe: nombre, firma, fecha y hora"],
    ]);
}

#[cfg(test)]
mod tests;
