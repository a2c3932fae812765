//! The slip that a patient takes home: booking number, time, address and what to bring. It is
//! always in Spanish and has no patient name.

use super::layout::Document;
use super::transfer::{Party, cell_text, field};
use crate::drawing::Drawing;
use crate::tables;
use api::v1;
use calendar::Zone;
use i18n::Language;
use prost_types::Timestamp;

/// Renders a booking's one-page slip. For a teleconsultation, `participants` holds the slots of all
/// participants, with the specialist's first.
#[must_use]
pub fn render_pages(
    booking: &v1::Commitment,
    participants: &[v1::Slot],
    destination: &Party,
) -> Vec<Drawing> {
    let folio = booking.id.to_string();
    let Party { facility, institution } = destination;
    let mut paper = Document::new(format!("Folio {folio}"));
    let (title, label, time) = match booking.slot_start_time {
        Some(start) => ("Comprobante de cita", "Fecha y hora", Some(start)),
        None => ("Comprobante de cama", "Te esperan hasta", booking.deadline_time),
    };
    let modality_name = cell_text(&tables::schedules::modality(booking.modality));
    let remote = format!("Teleconsulta {modality_name}");
    paper.add_title(title, if booking.modality == 0 { "Reserva confirmada" } else { &remote });
    let service = facility.services.iter().find(|entry| entry.name == booking.service);
    let kind = participants
        .first()
        .map_or_else(|| service?.kind.as_ref(), |participant| participant.kind.as_ref());
    let kind = cell_text(&tables::kind(kind));
    paper.add_row(&[field("Folio", &folio, 3), field("Servicio", &kind, 9)]);
    let zone_name = tables::zone_label(&booking.time_zone).into_language(Language::Es);
    let time = time.and_then(|time| format_time(&time, &booking.time_zone)).unwrap_or_default();
    paper.add_row(&[field(label, &time, 6), field("Horario", &zone_name, 6)]);
    if let Some(instructions) = instructions(booking.modality(), participants.len()) {
        paper.add_text_box("Cómo", instructions, 0);
    }
    paper.add_text_box("Dónde", &format!("{} · {institution}", facility.display_name), 0);
    paper.add_text_box("Domicilio", &facility.address, 1);
    let clues = api::names::last_segment(&facility.name);
    paper.add_row(&[field("Teléfono", &facility.telephone, 9), field("CLUES", clues, 3)]);
    if let Some(service) = service.filter(|it| !it.preparation.is_empty()) {
        paper.add_text_box("Cómo prepararte", &service.preparation, 0);
    }
    paper.add_text_box("Qué llevar", "Tu credencial o tu CURP, y este comprobante.", 0);
    paper.add_text_box(
        "Si no puedes ir",
        "Cancela con tu folio para que otra persona use tu lugar.",
        0,
    );
    paper.finish(&format!("Folio {folio}"))
}

/// Returns the attendance instructions for a teleconsultation with this many participants.
const fn instructions(modality: v1::Modality, participants: usize) -> Option<&'static str> {
    match (modality, participants) {
        (v1::Modality::Telephone, _) => Some("No vayas a la unidad: la consulta es por teléfono."),
        (v1::Modality::Video, 2..) => Some("Ve a la unidad: ahí te conectan por video."),
        (v1::Modality::Video, _) => Some("No vayas a la unidad: la consulta es por video."),
        _ => None,
    }
}

/// Formats a local time in the Mexican style.
fn format_time(time: &Timestamp, zone: &str) -> Option<String> {
    let local = Zone::parse(zone).ok()?.to_local(api::time::moment("", time).ok()?);
    let date = local.date.to_string();
    let hour = local.time.to_string();
    let day: Vec<_> = date.rsplit('-').collect();
    Some(format!("{} a las {}", day.join("/"), hour.get(..5)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn teleconsultation_shows_specialty_and_instructions() {
        let specialty = v1::Specialty::Dermatology.into();
        let kind = Some(v1::service_kind::Kind::Teleconsultation(specialty));
        let kind = Some(v1::ServiceKind { kind });
        let participants = [v1::Slot { kind, ..Default::default() }, v1::Slot::default()];
        let booking = v1::Commitment { modality: v1::Modality::Video.into(), ..Default::default() };
        let destination = Party { facility: v1::Facility::default(), institution: String::new() };
        let text =
            |participants| format!("{:?}", render_pages(&booking, participants, &destination));
        assert!(
            text(&participants).contains("dermatolog")
                && text(&participants).contains("Ve a la unidad")
        );
        assert!(text(&participants[..1]).contains("No vayas"));
    }

    #[test]
    fn time_is_local_to_the_facility() {
        let time = "2027-01-16T02:30:00Z".parse().expect("a time");
        assert_eq!(
            format_time(&time, "America/Tijuana").expect("a zone"),
            "15/01/2027 a las 18:30"
        );
    }
}
