//! Tables for facilities, their services and beds.

use super::{labels, times};
use crate::formats::{Cell, Row};
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;
use ledger::model::Moment;

sheet! {
    /// A facility.
    pub FACILITY facility(facility: &v1::Facility) {
        let degrees = |extract: fn(&v1::Position) -> f64| {
            let position = facility.position.as_ref();
            let cell = |point| Cell::Decimal { value: extract(point), decimals: 4 };
            position.map_or(Cell::Empty, cell)
        };
        "clues" t!("column-facility-clues") => Cell::text(last_segment(&facility.name));
        "display_name" t!("column-facility-display-name") => Cell::text(&facility.display_name);
        "institution" t!("column-facility-institution") =>
            Cell::text(last_segment(&facility.institution));
        "level" t!("column-facility-level") => labels::level(facility.level);
        "status" t!("column-facility-status") => labels::facility_status(facility.status);
        "service_count" t!("column-facility-service-count") =>
            Cell::Count(facility.services.len() as u64);
        "latitude" t!("column-facility-latitude") => degrees(|point| point.latitude);
        "longitude" t!("column-facility-longitude") => degrees(|point| point.longitude);
        "time_zone" t!("column-facility-time-zone") => Cell::text(&facility.time_zone);
        "telephone" t!("column-facility-telephone") => Cell::text(&facility.telephone);
        "envelope_key" t!("column-facility-envelope-key") =>
            Cell::text(facility.envelope_keys.first().map_or("", |newest| &newest.fingerprint));
        "address" t!("column-facility-address") => Cell::text(&facility.address);
        "offline_since_time" t!("presence-column-offline-since") =>
            times::time(facility.offline_since_time.as_ref(), &facility.time_zone);
    }
}

sheet! {
    /// A service's name and kind.
    NAMED named(name: &str, kind: Option<&v1::ServiceKind>) {
        "service" t!("column-named-service") => Cell::text(name);
        "kind" t!("column-named-kind") => labels::kind(kind);
    }
}

sheet! {
    /// Whether a service is open. The column's key is `service_status` because the facility's
    /// `status` column can appear in the same row.
    STATUS status(service: &v1::Service) {
        "service_status" t!("column-status-service-status") =>
            labels::service_status(service.status);
    }
}

sheet! {
    /// The columns for a service's intake rules and preparation instructions.
    INTAKE intake(service: &v1::Service) {
        let intake = service.intake.unwrap_or_default();
        let show_if = |is_set: bool, cell: Cell| if is_set { cell } else { Cell::Empty };
        "sex" t!("column-intake-sex") => show_if(intake.sex != 0, labels::sex(intake.sex));
        "reserved_beds" t!("column-intake-reserved-beds") =>
            show_if(intake.reserved_beds > 0, Cell::Count(intake.reserved_beds.into()));
        "automatic" t!("column-intake-automatic") =>
            show_if(intake.automatic, Cell::Flag(true));
        "order_required" t!("column-intake-order-required") =>
            show_if(intake.order_required(), Cell::Flag(true));
        "preparation" t!("care-column-preparation") => Cell::text(&service.preparation);
    }
}

sheet! {
    /// A service's bed counts at `now`; empty for a service without beds.
    COUNTS counts(beds: Option<&v1::Capacity>, now: Moment) {
        let count = |extract: fn(&v1::Capacity) -> u32| {
            beds.map_or(Cell::Empty, |beds| Cell::Count(extract(beds).into()))
        };
        "available" t!("column-counts-available") => count(|beds| beds.available);
        "committed" t!("column-counts-committed") => count(|beds| beds.committed);
        "overcommitted" t!("column-counts-overcommitted") =>
            count(|beds| beds.overcommitted);
        "registered" t!("column-counts-registered") =>
            count(|beds| beds.registered);
        "registration" t!("column-counts-registration") =>
            beds.map_or(Cell::Empty, |beds| labels::registration(beds.registration));
        "freshness" t!("column-counts-freshness") =>
            beds.map_or(Cell::Empty, |beds| labels::freshness(beds.freshness));
        "last_heard_seconds" t!("column-counts-last-heard-seconds") =>
            times::age(beds.and_then(|beds| beds.heard_time.as_ref()), now);
    }
}

sheet! {
    /// A service and its intake rules.
    pub SERVICE service(service: &v1::Service) = {
        NAMED named(&service.name, service.kind.as_ref());
        STATUS status(service);
        INTAKE intake(service);
    }
}

sheet! {
    /// A service's bed capacity at `now`.
    pub CAPACITY capacity(capacity: &v1::Capacity, now: Moment) = {
        NAMED named(&capacity.name, capacity.kind.as_ref());
        COUNTS counts(Some(capacity), now);
    }
}

sheet! {
    /// A service with its beds and intake rules, for machine-readable output.
    pub SERVICE_DETAILS service_details(
        service: &v1::Service, beds: Option<&v1::Capacity>, now: Moment
    ) = {
        NAMED named(&service.name, service.kind.as_ref());
        STATUS status(service);
        COUNTS counts(beds, now);
        INTAKE intake(service);
    }
}

sheet! {
    /// A facility with its services, as one record.
    pub FACILITY_WITH_SERVICES facility_with_services(
        message: &v1::Facility, beds: &[v1::Capacity], now: Moment
    ) = {
        FACILITY facility(message);
        SERVICES services(message, beds, now);
    }
}

sheet! {
    /// A facility's services, nested in its record.
    SERVICES services(facility: &v1::Facility, beds: &[v1::Capacity], now: Moment) {
        "services" t!("column-services-services") =>
            Cell::Records(SERVICE_DETAILS.with_rows(service_rows(facility, beds, now)));
    }
}

sheet! {
    /// A facility joined with one of its services, if it has any.
    pub WITH_SERVICE with_service(message: &v1::Facility, service: Option<Row<SERVICE_DETAILS>>) = {
        FACILITY facility(message);
        SERVICE_DETAILS service;
    }
}

/// Returns a row for every service of a facility, with its beds at `now`.
#[must_use]
pub fn service_rows(
    facility: &v1::Facility,
    beds: &[v1::Capacity],
    now: Moment,
) -> Vec<Row<SERVICE_DETAILS>> {
    let counted = |name: &str| beds.iter().find(|beds| beds.name == name);
    facility
        .services
        .iter()
        .map(|service| service_details(service, counted(&service.name), now))
        .collect()
}
