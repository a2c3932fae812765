//! Writes cupo's bookings as HL7: pre-admissions for beds, and SIU messages for slots.

use super::header::{Header, VERSION};
use super::{BOOKING_PREFIX, text, time};
use crate::event::{AppointmentDetails, Micros, SECOND};
use crate::site::{Outbound, Site};
use crate::state::{Change, Notice};
use api::v1::{PersonDetails, Sex};
use encoding_rs::UTF_8;
use hl7kit::builder::{Builder, Value};

/// Returns a notice's control ID, which is the same each time that it is sent.
pub fn control_id(notice: &Notice) -> String {
    format!("{}-{}", notice.entry.number, notice.sequence)
}

/// Returns the message for a notice. `own` is the appointment if the hospital made it.
pub fn write_notice(
    notice: &Notice,
    patient: Option<&PersonDetails>,
    own: Option<&AppointmentDetails>,
    (site, outbound): (&Site, &Outbound),
    now: Micros,
) -> Vec<u8> {
    let kind = match (notice.entry.period, notice.change) {
        (None, Change::Booked | Change::Moved) => ["ADT", "A05", "ADT_A05"],
        (None, Change::Cancelled) => ["ADT", "A38", "ADT_A38"],
        (Some(_), Change::Booked) => ["SIU", "S12", "SIU_S12"],
        (Some(_), Change::Moved) => ["SIU", "S13", "SIU_S12"],
        (Some(_), Change::Cancelled) => ["SIU", "S15", "SIU_S12"],
    };
    let charset = site.charset.unwrap_or(UTF_8);
    let mut builder = Header {
        receiver: [&outbound.application, &outbound.facility],
        kind,
        control_id: &control_id(notice),
        processing_id: if site.accept_test_messages { "T" } else { "P" },
        version: VERSION,
        charset,
    }
    .start(site, now);
    let number = format!("{BOOKING_PREFIX}{}", notice.entry.number);
    match notice.entry.period {
        None => {
            builder.segment("EVN").set(1, kind[1]).set(2, time::format(now, site.zone));
            add_patient(&mut builder, &number, patient);
            let visit = builder.segment("PV1").set(1, "1").set(2, "P");
            visit.set(3, &notice.entry.code).set(5, &number).set(50, &number);
        }
        Some(period) => {
            add_schedule(&mut builder, notice, own, &number, period, site);
            add_patient(&mut builder, &number, patient);
            builder.segment("RGS").set(1, "1");
            let start = time::format(period.0, site.zone);
            builder.segment("AIS").set(1, "1").set(3, &notice.entry.service).set(4, &start);
            builder.segment("AIL").set(1, "1").set(3, &notice.entry.code).set(6, &start);
        }
    }
    text::encode(&builder.build(), charset)
}

fn add_schedule(
    builder: &mut Builder,
    notice: &Notice,
    own: Option<&AppointmentDetails>,
    number: &str,
    (start, end): (Micros, Micros),
    site: &Site,
) {
    let minutes = (end.saturating_sub(start) / SECOND / 60).to_string();
    let start = time::format(start, site.zone);
    let end = time::format(end, site.zone);
    let id = match own.and_then(|own| own.ids.0.first()) {
        Some((_, id)) => Value::components([&id.number].into_iter().chain(&id.authority)),
        None => Value::text(notice.entry.appointment.clone().unwrap_or_default()),
    };
    let occurrence = own.and_then(|own| own.occurrence).map(|number| number.to_string());
    builder
        .segment("SCH")
        .set(1, number)
        .set(2, id)
        .set(3, occurrence.unwrap_or_default())
        .set(6, "ROUTINE")
        .set(9, minutes)
        .set(10, "min")
        .set(11, Value::components(["", "", "", &start, &end]))
        .set(16, "CUPO")
        .set(20, "CUPO")
        .set(25, if notice.change == Change::Cancelled { "Cancelled" } else { "Booked" });
    builder.segment("TQ1").set(1, "1").set(7, start).set(8, end);
}

/// Adds the patient. cupo holds no CURP, so the booking's number identifies them, and also stands
/// in for a name that the facility may not see.
fn add_patient(builder: &mut Builder, number: &str, patient: Option<&PersonDetails>) {
    let unknown = PersonDetails::default();
    let details = patient.unwrap_or(&unknown);
    let sex = match details.sex() {
        Sex::Female => "F",
        Sex::Male => "M",
        Sex::Unspecified => "U",
    };
    builder
        .segment("PID")
        .set(1, "1")
        .set(3, Value::components([number, "", "", "CUPO", "PI"]))
        .set(5, if details.full_name.is_empty() { number } else { &details.full_name })
        .set(7, details.birth_date.replace('-', ""))
        .set(8, sex);
}
