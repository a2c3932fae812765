//! The slip that a patient takes home: folio, hour, address, what to bring. It is in Spanish
//! whatever the language of who prints it, and names nobody.

use super::page::Paper;
use super::transfer::{Party, field, local, read};
use client::records;
use identity::Drawing;
use terminal::language::Language;
use wire::v1;

/// The pages of a booking's slip: one.
#[must_use]
pub fn pages(booking: &v1::Commitment, at: &Party) -> Vec<Drawing> {
    let (folio, Party { facility, institution }) = (booking.id.to_string(), at);
    let mut paper = Paper::new(format!("Folio {folio}"));
    let (title, label, time) = match booking.slot_start_time {
        Some(start) => ("Comprobante de cita", "Fecha y hora", Some(start)),
        None => ("Comprobante de cama", "Le esperan hasta", booking.deadline_time),
    };
    let held = read(&records::schedules::modality(booking.modality));
    let remote = format!("Teleconsulta {held}");
    paper.title(title, if booking.modality == 0 { "Reserva confirmada" } else { &remote });
    let service = facility.services.iter().find(|one| one.name == booking.service);
    let kind = read(&records::kind(service.and_then(|one| one.kind.as_ref())));
    paper.row(&[field("Folio", &folio, 3), field("Servicio", &kind, 9)]);
    let clocks = records::clocks(&booking.time_zone).into_language(Language::Es);
    let time = local(time.as_ref(), &booking.time_zone);
    paper.row(&[field(label, &time, 6), field("Horario", &clocks, 6)]);
    if booking.modality() == v1::Modality::Telephone {
        paper.text("Cómo", "No vayas a la unidad: la consulta es por teléfono.", 0);
    }
    paper.text("Dónde", &format!("{} · {institution}", facility.display_name), 0);
    paper.text("Domicilio", &facility.address, 1);
    let clues = records::code(&facility.name);
    paper.row(&[field("Teléfono", &facility.telephone, 9), field("CLUES", clues, 3)]);
    paper.text("Qué llevar", "Tu credencial o tu CURP, y este comprobante.", 0);
    paper.text("Si no puedes ir", "Cancela con tu folio: alguien usará tu lugar.", 0);
    paper.finish(&format!("Folio {folio}"))
}
