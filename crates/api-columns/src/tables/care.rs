//! Tables for studies, medicines and documents.

use super::cells::nonzero_cell;
use super::{bookings, labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;
use prost_types::Timestamp;

fn clues(facility: Option<&v1::FacilitySummary>) -> Cell {
    Cell::text(facility.map_or("", |it| last_segment(&it.name)))
}

/// Formats a time in a facility's time zone.
fn time_at(time: Option<Timestamp>, facility: Option<&v1::FacilitySummary>) -> Cell {
    times::time(time.as_ref(), facility.map_or(times::NO_FACILITY, |it| &it.time_zone))
}

fn slot_start(booking: Option<&v1::Commitment>) -> Cell {
    let live = booking.filter(|it| it.end_time.is_none());
    live.map_or(Cell::Empty, |it| times::time(it.slot_start_time.as_ref(), &it.time_zone))
}

fn denial(reason: v1::ErrorReason) -> Cell {
    let code = reason.as_str_name().trim_start_matches("ERROR_REASON_");
    match reason {
        v1::ErrorReason::Unspecified => Cell::Empty,
        v1::ErrorReason::NotYetLawful => Cell::Label { code, names: t!("care-denial-not-yet") },
        _ => Cell::Label { code, names: t!("care-denial-needs-consent") },
    }
}

fn count(number: u32) -> Cell {
    Cell::Count(number.into())
}

sheet! {
    /// A study with its consultation.
    pub STUDY study(it: &v1::Study) {
        let name = |booking: Option<&v1::Commitment>| Cell::text(booking.map_or("", |it| &it.name));
        "name" t!("care-column-name") => Cell::text(&it.name);
        "specialty" t!("care-column-study") => labels::specialty(it.specialty);
        "status" t!("care-column-status") => labels::study_status(it.status);
        "needs_rebooking" t!("care-column-needs-rebooking") => Cell::Flag(it.needs_rebooking);
        "booking" t!("care-column-study-booking") => name(it.booking.as_ref());
        "performer" t!("care-column-performer") => clues(it.performer.as_ref());
        "study_time" t!("care-column-study-time") => slot_start(it.booking.as_ref());
        "due_time" t!("care-column-due") => time_at(it.due_time, it.orderer.as_ref());
        "visit" t!("care-column-visit-booking") => name(it.visit.as_ref());
        "orderer" t!("care-column-orderer") => clues(it.orderer.as_ref());
        "visit_time" t!("care-column-visit-time") => slot_start(it.visit.as_ref());
        "result" t!("care-column-request") => Cell::text(&it.result);
        "person" t!("care-column-person") => bookings::person(&it.person);
        "correction" t!("care-column-correction") => count(it.result_correction);
        "retracted" t!("care-column-retracted") => Cell::Flag(it.result_retracted);
        "preparation" t!("care-column-preparation") => Cell::text(&it.preparation);
        "examination" t!("care-column-examination") =>
            it.order.as_ref().map_or(Cell::Empty, |order| Cell::text(&order.examination));
        "reason" t!("care-column-order-reason") =>
            it.order.as_ref().map_or(Cell::Empty, |order| Cell::text(&order.reason));
    }
}

sheet! {
    /// A slot for a study, and one for its consultation.
    pub STUDY_OPTION study_option(it: &v1::StudyOption) {
        let study = it.study.clone().unwrap_or_default();
        let visit = it.visit.clone().unwrap_or_default();
        let zone = if it.visit.is_some() { &visit.time_zone } else { &study.time_zone };
        "study_place" t!("care-column-study-place") => Cell::text(&study.place);
        "study_time" t!("care-column-study-time") =>
            times::time(study.start_time.as_ref(), &study.time_zone);
        "keeps_study" t!("care-column-keeps-study") => Cell::Flag(it.keeps_study);
        "ready_time" t!("care-column-due") => times::time(it.ready_time.as_ref(), zone);
        "visit_place" t!("care-column-visit-place") => Cell::text(&visit.place);
        "visit_time" t!("care-column-visit-time") =>
            times::time(visit.start_time.as_ref(), &visit.time_zone);
        "keeps_visit" t!("care-column-keeps-visit") => Cell::Flag(it.keeps_visit);
    }
}

sheet! {
    /// An entry of the catalogue of medicines.
    pub MEDICINE medicine(it: &v1::Medicine) {
        "clave" t!("care-column-clave") => Cell::text(&it.clave);
        "description" t!("care-column-medicine") => Cell::text(&it.description);
        "group" t!("care-column-group") => nonzero_cell(it.group.into());
        "controlled" t!("care-column-controlled") => Cell::Flag(it.controlled);
    }
}

sheet! {
    /// A pharmacy's stock of one medicine.
    pub STOCK stock(it: &v1::Stock) {
        let medicine = it.medicine.clone().unwrap_or_default();
        "clave" t!("care-column-clave") => Cell::text(medicine.clave);
        "description" t!("care-column-medicine") => Cell::text(medicine.description);
        "packs" t!("care-column-packs") => count(it.packs);
        "reserved_packs" t!("care-column-reserved") => count(it.reserved_packs);
    }
}

sheet! {
    /// A prescription line.
    pub LINE line(it: &v1::Line) {
        let medicine = it.medicine.clone().unwrap_or_default();
        let reservation = it.reservation.clone().unwrap_or_default();
        let pharmacy = reservation.pharmacy.as_ref();
        "name" t!("care-column-name") => Cell::text(&it.name);
        "status" t!("care-column-status") => labels::line_status(it.status);
        "clave" t!("care-column-clave") => Cell::text(medicine.clave);
        "description" t!("care-column-medicine") => Cell::text(medicine.description);
        "folio" t!("care-column-folio") => Cell::text(&it.folio);
        "packs" t!("care-column-packs") => count(it.packs);
        "owed_packs" t!("care-column-owed") => count(it.owed_packs);
        "reserved_packs" t!("care-column-reserved") => count(reservation.packs);
        "pharmacy" t!("care-column-pharmacy") => clues(pharmacy);
        "reserved_until_time" t!("care-column-reserved-until") =>
            time_at(reservation.expire_time, pharmacy);
        "pickup_code" t!("care-column-code") => Cell::text(&it.pickup_code);
        "message_failed" t!("care-column-message-failed") => Cell::Flag(it.message_failed);
        "issuer" t!("care-column-issuer") => clues(it.issuer.as_ref());
        "expire_time" t!("care-column-expires") => time_at(it.expire_time, it.issuer.as_ref());
        "person" t!("care-column-person") => bookings::person(&it.person);
    }
}

sheet! {
    /// A pharmacy that has a medicine.
    pub PHARMACY pharmacy(it: &v1::PharmacyCandidate) {
        let facility = it.pharmacy.clone().unwrap_or_default();
        "pharmacy" t!("care-column-pharmacy") => clues(Some(&facility));
        "display_name" t!("care-column-facility") => Cell::text(&facility.display_name);
        "institution" t!("care-column-institution") =>
            Cell::text(last_segment(&facility.institution));
        "distance_metres" t!("care-column-distance") =>
            Cell::Distance { metres: it.distance_metres.into() };
        "available_packs" t!("care-column-available") => count(it.available_packs);
        "report_time" t!("care-column-reported") => time_at(it.report_time, Some(&facility));
        "denial" t!("care-column-denial") => denial(it.denial());
    }
}

sheet! {
    /// The lines that wait for one medicine in one state.
    pub SHORTAGE shortage(it: &v1::Shortage) {
        let medicine = it.medicine.clone().unwrap_or_default();
        "clave" t!("care-column-clave") => Cell::text(medicine.clave);
        "description" t!("care-column-medicine") => Cell::text(medicine.description);
        "state" t!("care-column-state") => Cell::Number(it.state.into());
        "lines" t!("care-column-lines") => count(it.lines);
        "packs" t!("care-column-owed") => count(it.packs);
    }
}

sheet! {
    /// A pointer to a document.
    pub DOCUMENT document(it: &v1::Document) {
        "name" t!("care-column-name") => Cell::text(&it.name);
        "kind" t!("care-column-kind") => labels::document_kind(it.kind);
        "date" t!("care-column-date") => Cell::text(&it.date);
        "custodian" t!("care-column-custodian") => clues(it.custodian.as_ref());
        "readers" t!("care-column-readers") =>
            Cell::List(it.readers.iter().map(|it| clues(it.facility.as_ref())).collect());
        "sha256" t!("care-column-hash") => Cell::Text(hex::encode(&it.sha256));
    }
}

sheet! {
    /// An attached file.
    pub ATTACHMENT attachment(it: &v1::Attachment) {
        "name" t!("care-column-name") => Cell::text(&it.name);
        "parent" t!("care-column-source") => Cell::text(&it.parent);
        "media_type" t!("care-column-kind") => Cell::text(&it.media_type);
        "size_bytes" t!("attachment-column-size") => count(it.size_bytes);
        "custodian" t!("care-column-custodian") => clues(it.custodian.as_ref());
        "released" t!("attachment-column-released") => Cell::Flag(it.released);
        "withdrawn" t!("care-column-retracted") => Cell::Flag(it.withdrawn);
    }
}

sheet! {
    /// A document that one facility owes to another.
    pub DOCUMENT_REQUEST document_request(it: &v1::DocumentRequest) {
        "name" t!("care-column-name") => Cell::text(&it.name);
        "status" t!("care-column-status") => labels::document_request_status(it.status);
        "kind" t!("care-column-kind") => labels::document_kind(it.kind);
        "source" t!("care-column-source") =>
            Cell::text(it.document.as_ref().map_or(&it.study, |pointer| &pointer.name));
        "custodian" t!("care-column-custodian") => clues(it.custodian.as_ref());
        "reader" t!("care-column-reader") => clues(it.reader.as_ref());
        "permitted" t!("care-column-permitted") => Cell::Flag(it.permitted);
        "due_time" t!("care-column-due") => time_at(it.due_time, it.custodian.as_ref());
        "person" t!("care-column-person") => bookings::person(&it.person);
        "correction" t!("care-column-correction") => count(it.correction);
        "retracted" t!("care-column-retracted") => Cell::Flag(it.retracted);
    }
}
