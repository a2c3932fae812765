//! Builds the record of a facility's new service, for the CLI and the web UI.

use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{BedArea, BedType, Facility, ServiceKind, ServiceRecord, ServiceStatus};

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

/// Why importing a service would succeed without any effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceConflict {
    /// The service is closed, and an import does not reopen it.
    Closed,
    /// The ward exists, and an import does not change its confirmed number of beds.
    WardExists,
}

/// Returns the conflict between a new service and the facility's service with the same code.
#[must_use]
pub fn service_conflict(
    facility: &Facility,
    service: &str,
    is_ward: bool,
) -> Option<ServiceConflict> {
    let existing = facility.services.iter().find(|entry| last_segment(&entry.name) == service)?;
    if existing.status() == ServiceStatus::Closed {
        return Some(ServiceConflict::Closed);
    }

    let has_beds = matches!(existing.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_)));
    (is_ward && has_beds).then_some(ServiceConflict::WardExists)
}
