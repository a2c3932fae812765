//! The transfer form of a referral: the note required by Mexico's clinical record standard,
//! NOM-004-SSA3-2012 (6.3, 7.3), plus the section for referring the patient back. It is part of a
//! Mexican clinical record, so it is always in Spanish.

use super::layout::{Document, Field};
use super::note::{FORM_FIELDS, Note};
use crate::drawing::Drawing;
use crate::tables;
use api::v1;
use api_columns::Cell;
use i18n::Language;
use prost_types::Timestamp;

/// The number of blank lines left for an empty text field of the note.
const HANDWRITING_LINES: u32 = 2;

/// The sending or receiving facility.
#[derive(Clone, Debug, Default)]
pub struct Party {
    /// The facility's record.
    pub facility: v1::Facility,
    /// The display name of the facility's institution.
    pub institution: String,
}

/// The data of a transfer form.
#[derive(Debug, Default)]
pub struct TransferForm {
    /// The referral.
    pub referral: v1::Referral,
    /// The sending facility; `None` if the patient referred themselves.
    pub sender: Option<Party>,
    /// The receiving facility; `None` until a place is booked.
    pub receiver: Option<Party>,
    /// The referral's hold or booking.
    pub booking: Option<v1::Commitment>,
    /// The physician's note. Without it, the form has blank space for handwriting.
    pub note: Option<Note>,
    /// The time of printing.
    pub printed_at: Option<Timestamp>,
}

/// Renders a transfer form.
#[must_use]
pub fn render_pages(form: &TransferForm) -> Vec<Drawing> {
    let number = form.referral.id;
    let mut document = Document::new(format!("Referencia {number}: hoja de referencia y traslado"));
    document.add_title(
        "Hoja de referencia y traslado",
        "Nota de referencia/traslado, NOM-004-SSA3-2012, 6.3 y 7.3",
    );
    add_referral_section(&mut document, form);
    let placeholder = "solicitada por la propia persona";
    add_party_section(
        &mut document,
        "Establecimiento que envía (6.3.1)",
        form.sender.as_ref(),
        placeholder,
    );
    add_party_section(
        &mut document,
        "Establecimiento receptor (6.3.2)",
        form.receiver.as_ref(),
        "",
    );
    add_place_section(&mut document, form);
    add_patient_section(&mut document, form);
    add_clinical_section(&mut document, form);
    add_physician_section(&mut document, form);
    add_counter_referral(&mut document);
    let printed_at = format_local_time(form.printed_at.as_ref(), zone(form.sender.as_ref()));
    document.finish(&format!("Referencia {number} · impresa {printed_at}"))
}

pub(super) fn field<'a>(label: &'a str, value: &'a str, columns: u32) -> Field<'a> {
    Field { label, value, columns }
}

/// Returns a cell's Spanish display text, or an empty string if it has no value.
pub(super) fn cell_text(cell: &Cell) -> String {
    if *cell == Cell::Empty { String::new() } else { cell.to_display_text(Language::Es) }
}

/// Formats a local time with its zone.
fn format_local_time(time: Option<&Timestamp>, zone: &str) -> String {
    cell_text(&tables::time(time, zone))
}

fn zone(party: Option<&Party>) -> &str {
    party.map_or("", |party| &party.facility.time_zone)
}

fn triage_colour(level: i32) -> String {
    if level == 0 { String::new() } else { cell_text(&tables::triage(level)) }
}

fn add_referral_section(document: &mut Document, form: &TransferForm) {
    let referral = &form.referral;
    let sender_zone = zone(form.sender.as_ref());
    let number = referral.id.to_string();
    let suggested = referral.suggestion.as_ref().map_or(0, |suggestion| suggestion.triage);
    let urgency = triage_colour(referral.urgency);
    let assigned = triage_colour(referral.triage);
    let by_rules = triage_colour(suggested);
    let stage = cell_text(&tables::referral_stage(referral.stage));
    let requested_at = format_local_time(referral.request_time.as_ref(), sender_zone);
    document.add_row(&[
        field("Número de referencia", &number, 2),
        field("Triage vigente", &urgency, 2),
        field("Triage asignado", &assigned, 2),
        field("Sugerido por reglas", &by_rules, 2),
        field("Etapa al imprimir", &stage, 4),
    ]);
    let expected = format_local_time(referral.expected_time.as_ref(), zone(form.receiver.as_ref()));
    document.add_row(&[
        field("Solicitada (hora local de origen)", &requested_at, 6),
        field("Llegada del paciente a más tardar (hora local de destino)", &expected, 6),
    ]);
}

fn add_party_section(
    document: &mut Document,
    title: &str,
    party: Option<&Party>,
    placeholder: &str,
) {
    document.add_section(title);
    let Some(Party { facility, institution }) = party else {
        document.add_row(&[field("Nombre", placeholder, 9), field("CLUES", "", 3)]);
        document.add_row(&[field("Institución", "", 9), field("Nivel de atención", "", 3)]);
        return;
    };
    let clues = api::names::last_segment(&facility.name);
    let level =
        if facility.level == 0 { String::new() } else { cell_text(&tables::level(facility.level)) };
    document.add_row(&[field("Nombre", &facility.display_name, 9), field("CLUES", clues, 3)]);
    document
        .add_row(&[field("Institución", institution, 9), field("Nivel de atención", &level, 3)]);
    if !facility.address.is_empty() {
        document.add_text_box("Domicilio", &facility.address, 0);
    }
}

fn add_place_section(document: &mut Document, form: &TransferForm) {
    let booking = form.booking.clone().unwrap_or_default();
    let code = api::names::last_segment(&booking.service);
    let offered = form.receiver.iter().flat_map(|party| &party.facility.services);
    let kind = offered.into_iter().find(|service| service.name == booking.service);
    let kind = kind.map_or(Cell::Empty, |service| tables::kind(service.kind.as_ref()));
    let service = match cell_text(&kind) {
        kind if kind.is_empty() => code.to_owned(),
        kind => format!("{code}: {kind}"),
    };
    let starts = format_local_time(booking.slot_start_time.as_ref(), &booking.time_zone);
    document.add_row(&[
        field("Lugar reservado: servicio", &service, 5),
        field("Reserva", &booking.name, 3),
        field("Cita (hora local de destino)", &starts, 4),
    ]);
    let basis = match booking.undecided_time {
        Some(_) => "ninguno: falta el consentimiento del paciente".into(),
        None => basis_text(booking.basis.as_ref(), form.booking.is_some()),
    };
    let announced =
        format_local_time(form.referral.announced_time.as_ref(), zone(form.receiver.as_ref()));
    document.add_row(&[
        field("Fundamento para atender en otra institución", &basis, 7),
        field("Llegada anunciada por el traslado", &announced, 5),
    ]);
    document.add_row(&[field(label("transport"), note_value(form, "transport"), 12)]);
}

/// Describes the legal basis of a booking at another institution.
fn basis_text(basis: Option<&v1::Basis>, is_booked: bool) -> String {
    let Some(basis) = basis else {
        return if is_booked {
            "ninguno: no se requirió al reservar".into()
        } else {
            String::new()
        };
    };
    let kind = cell_text(&tables::basis_kind(basis.kind));
    let reference = match basis.reference {
        0 => String::new(),
        number => format!(", número {number}"),
    };
    let policy = basis.policy_version.map(|version| format!(" (política {version})"));
    format!("{kind}{reference}{}", policy.unwrap_or_default())
}

fn note_value<'a>(form: &'a TransferForm, key: &str) -> &'a str {
    form.note.as_ref().map_or("", |note| note.get(key))
}

/// Returns the printed label of a note field.
fn label(key: &str) -> &'static str {
    FORM_FIELDS.iter().find(|part| part.key == key).map_or("", |part| part.label)
}

fn add_note_row(document: &mut Document, form: &TransferForm, fields: &[(&str, u32)]) {
    let fields: Vec<_> = fields
        .iter()
        .map(|(key, columns)| field(label(key), note_value(form, key), *columns))
        .collect();
    document.add_row(&fields);
}

fn add_patient_section(document: &mut Document, form: &TransferForm) {
    document.add_section("Paciente");
    add_note_row(document, form, &[("patient_name", 7), ("patient_age", 2), ("patient_sex", 3)]);
    add_note_row(document, form, &[("patient_record", 3), ("patient_address", 9)]);
    add_note_row(document, form, &[("companion", 12)]);
}

fn add_clinical_section(document: &mut Document, form: &TransferForm) {
    document.add_section("Resumen clínico (6.3.3)");
    for key in [
        "allergies",
        "reason",
        "diagnosis",
        "substances",
        "treatment",
        "illness",
        "vital_signs",
        "studies",
        "prognosis",
    ] {
        document.add_text_box(label(key), note_value(form, key), HANDWRITING_LINES);
    }
}

fn add_physician_section(document: &mut Document, form: &TransferForm) {
    let fields = [("physician_name", 6), ("physician_licence", 2), ("date", 2), ("time", 2)];
    add_note_row(document, form, &fields);
    document.add_signatures(&[
        [note_value(form, "physician_name"), "Médico que envía: firma (5.10)"],
        ["", "Responsable del traslado: nombre y firma"],
        ["", "Médico que recibe: nombre, firma, fecha y hora"],
    ]);
}

/// Adds the counter-referral section, which the receiving facility fills in at discharge
/// (*contrarreferencia* in NOM-046-SSA2-2005).
fn add_counter_referral(document: &mut Document) {
    document.add_section("Contrarreferencia: la llena la unidad receptora al egreso");
    document.add_row(&[
        field("Fecha y hora de ingreso", "", 3),
        field("Fecha y hora de egreso", "", 3),
        field("Motivo del egreso", "", 6),
    ]);
    for label in [
        "Diagnósticos de egreso",
        "Tratamiento, evolución y estudios",
        "Indicaciones para la unidad de origen y próxima cita",
    ] {
        document.add_text_box(label, "", HANDWRITING_LINES);
    }
    document.add_signatures(&[
        ["", "Médico que contrarrefiere: nombre, cédula y firma"],
        ["", "Unidad de origen que recibe: nombre, firma, fecha y hora"],
    ]);
}

#[cfg(test)]
mod tests;
