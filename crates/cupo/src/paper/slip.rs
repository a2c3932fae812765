//! The slip that a patient takes home: folio, hour, address, what to bring. It is in Spanish
//! whatever the language of who prints it, and names nobody.

use super::page::Paper;
use super::transfer::{Party, field, read};
use calendar::Zone;
use client::records;
use identity::Drawing;
use prost_types::Timestamp;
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
    let time = time.and_then(|time| when(&time, &booking.time_zone)).unwrap_or_default();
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

/// A time as people in Mexico write it.
fn when(time: &Timestamp, zone: &str) -> Option<String> {
    let there = Zone::parse(zone).ok()?.local(wire::time::moment("", time).ok()?);
    let (date, hour) = (there.date.to_string(), there.time.to_string());
    let day: Vec<_> = date.rsplit('-').collect();
    Some(format!("{} a las {}", day.join("/"), hour.get(..5)?))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_hour_is_that_of_the_place() {
        let time = "2027-01-16T02:30:00Z".parse().expect("a time");
        assert_eq!(
            super::when(&time, "America/Tijuana").expect("a zone"),
            "15/01/2027 a las 18:30"
        );
    }
}
