//! Builds the import record that adds one service to a facility, for the CLI and the web UI.

use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{
    BedArea, BedType, Facility, FacilityRecord, ServiceKind, ServiceRecord, ServiceStatus,
};
use i18n::{Texts, t};

/// Builds the record of a ward with a confirmed number of beds. The beds are marked *censable*
/// (counted in the official inpatient census) in general, burns and psychiatric wards.
#[must_use]
pub fn ward_record(code: &str, bed: BedType, beds: u32) -> ServiceRecord {
    let censable = matches!(bed.area(), BedArea::General | BedArea::Burns | BedArea::Psychiatric);
    let kind = Some(ServiceKind { kind: Some(Kind::Bed(BedType { censable, ..bed })) });
    ServiceRecord { code: code.to_owned(), kind, beds: Some(beds), confirmed: true }
}

/// Builds the record of a service with appointments.
#[must_use]
pub fn clinic_record(code: &str, specialty: i32, is_remote: bool) -> ServiceRecord {
    let kind = if is_remote { Kind::Teleconsultation } else { Kind::Outpatient };
    let kind = Some(ServiceKind { kind: Some(kind(specialty)) });
    ServiceRecord { code: code.to_owned(), kind, ..Default::default() }
}

/// Returns an import record with the facility's current details and `service` as its only service.
/// Importing the record adds that service and changes nothing else.
#[must_use]
pub fn record_with_service(facility: &Facility, service: ServiceRecord) -> FacilityRecord {
    FacilityRecord {
        clues: last_segment(&facility.name).to_owned(),
        institution_code: last_segment(&facility.institution).to_owned(),
        display_name: facility.display_name.clone(),
        level: facility.level,
        position: facility.position,
        municipality: facility.municipality,
        time_zone: facility.time_zone.clone(),
        services: vec![service],
        ..Default::default()
    }
}

/// Returns an error message if the service already exists and importing it would succeed without
/// any effect: an import neither reopens a closed service nor changes a ward's confirmed number of
/// beds.
#[must_use]
pub fn service_conflict(
    facility: &Facility,
    service: &str,
    is_ward: bool,
) -> Option<Texts<String>> {
    let existing = facility.services.iter().find(|entry| last_segment(&entry.name) == service)?;
    let has_beds = matches!(existing.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_)));
    let clues = last_segment(&facility.name);
    if existing.status() == ServiceStatus::Closed {
        let reopen = format!("cupo facility reopen {clues} {service}");
        return Some(t!("client-service-already-exists", reopen));
    }
    let confirm = format!("cupo facility confirm {clues} {service} --beds N");
    (is_ward && has_beds).then(|| t!("client-ward-already-exists", confirm))
}
