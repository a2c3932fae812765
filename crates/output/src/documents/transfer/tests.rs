//! Tests of the transfer form's layout.

use super::{Party, TransferForm, render_pages};
use crate::documents::note::{self, Note};
use crate::drawing::{Drawing, Shape, text_width_um};
use api::v1;
use prost_types::Timestamp;

fn party(clues: &str, name: &str, zone: &str) -> Party {
    let facility = v1::Facility {
        name: format!("facilities/{clues}"),
        display_name: name.into(),
        time_zone: zone.into(),
        level: v1::CareLevel::Second.into(),
        ..Default::default()
    };
    Party { facility, institution: "IMSS-Bienestar (IMB)".into() }
}

/// Builds a complete form. Each long text of its note repeats a phrase `words` times.
fn full_form(words: usize) -> TransferForm {
    let mut table: toml::Table = note::sample().parse().expect("the sample is TOML");
    for key in ["reason", "diagnosis", "illness", "studies", "prognosis"] {
        table.insert(key.into(), "evolución tórpida ".repeat(words).into());
    }
    table.insert("physician_name".into(), "Guadalupe Ñ. ".repeat(words.min(9)).into());
    table.insert("allergies".into(), "Penicilina".into());
    let time = Some(Timestamp { seconds: 1_795_358_400, nanos: 0 });
    let referral = v1::Referral {
        id: 7,
        urgency: v1::Triage::Orange.into(),
        triage: v1::Triage::Yellow.into(),
        stage: v1::ReferralStage::Departed.into(),
        request_time: time,
        expected_time: time,
        announced_time: time,
        ..Default::default()
    };
    let basis =
        v1::Basis { kind: v1::BasisKind::Consent.into(), reference: 3, policy_version: Some(2) };
    let booking = v1::Commitment {
        name: "bookings/17".into(),
        service: "facilities/BCIMB000022/services/intensive".into(),
        time_zone: "America/Tijuana".into(),
        basis: Some(basis),
        ..Default::default()
    };
    TransferForm {
        referral,
        sender: Some(party("OCIMB000010", "Hospital Básico Comunitario", "America/Mexico_City")),
        receiver: Some(party("BCIMB000022", "Hospital General de Ensenada", "America/Tijuana")),
        booking: Some(booking),
        printed_at: time,
        note: Some(Note::parse(&table.to_string()).expect("the note is valid")),
    }
}

fn texts(pages: &[Drawing]) -> String {
    let shapes = pages.iter().flat_map(Drawing::shapes);
    let text = |shape: &Shape| match shape {
        Shape::Text { text, .. } => Some(text.clone()),
        Shape::Fill { .. } | Shape::CutLine { .. } => None,
    };
    shapes.filter_map(text).collect::<Vec<_>>().join("\n")
}

/// Returns the bounding box of a shape.
fn rectangle(shape: &Shape) -> [u32; 4] {
    match shape {
        Shape::Text { x, y, size, is_bold, text } => {
            [*x, y - size * 3 / 4, x + text_width_um(text, *size, *is_bold), *y]
        }
        Shape::Fill { x, y, width, height } | Shape::CutLine { x, y, width, height } => {
            [*x, *y, x + width, y + height]
        }
    }
}

#[test]
fn nothing_overlaps_or_leaves_the_page() {
    let empty = TransferForm::default();
    for form in [empty, full_form(1), full_form(20), full_form(110)] {
        for page in render_pages(&form) {
            let texts: Vec<_> =
                page.shapes().iter().filter(|s| matches!(s, Shape::Text { .. })).collect();
            let boxes: Vec<_> =
                page.shapes().iter().filter(|s| matches!(s, Shape::CutLine { .. })).collect();
            for shape in page.shapes() {
                let [left, top, right, bottom] = rectangle(shape);
                assert!(left >= 15_000 && top >= 15_000, "{shape:?}");
                assert!(right <= page.width_um() - 14_000, "{shape:?}");
                assert!(bottom <= page.height_um() - 12_000, "{shape:?}");
            }
            for kind in [&texts, &boxes] {
                for (number, one) in kind.iter().enumerate() {
                    for other in &kind[number + 1..] {
                        let [l, t, r, b] = rectangle(one);
                        let [left, top, right, bottom] = rectangle(other);
                        let apart = r <= left || right <= l || b <= top || bottom <= t;
                        assert!(apart, "{one:?} and {other:?}");
                    }
                }
            }
        }
    }
}

#[test]
fn form_contains_all_given_data() {
    let form = full_form(110);
    let rendered = render_pages(&form);
    assert!(rendered.len() >= 3, "a long note takes more pages: {}", rendered.len());
    let content = texts(&rendered);
    for text in [
        "naranja",
        "OCIMB000010",
        "BCIMB000022",
        "Hospital General de Ensenada",
        "IMSS-Bienestar (IMB)",
        "bookings/17",
        "número 3 (política 2)",
        "Negados.",
        "Penicilina",
        "1234567",
        "Contrarreferencia",
        "(continúa)",
        "impresa 2026-11-22",
        "página 2 de",
    ] {
        assert!(content.contains(text), "{text} is not on the form");
    }
    assert_eq!(content.matches("tórpida").count(), 5 * 110);
    // The form shows the same instant in the sender's and in the receiver's local time.
    assert!(content.contains("08:40:00 America/Mexico_City"), "{content}");
    assert!(content.contains("06:40:00 America/Tijuana"), "{content}");
}

#[test]
fn missing_note_leaves_space_for_handwriting() {
    let form = TransferForm { note: None, ..full_form(1) };
    let rendered = render_pages(&form);
    let content = texts(&rendered);
    assert!(content.contains("Motivo de envío (6.3.3.1)") && !content.contains("Negados."));
    let boxes = rendered.iter().flat_map(Drawing::shapes).filter_map(|shape| match shape {
        Shape::CutLine { width, height, .. } if *width > 180_000 => Some(*height),
        _ => None,
    });
    assert_eq!(boxes.filter(|height| *height > 15_000).count(), 9 + 3, "boxes for handwriting");
    assert!(crate::drawing::pdf(&rendered).starts_with(b"%PDF"));
}
