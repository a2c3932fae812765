//! Facilities, their services and beds.

use super::{code, times, words};
use ledger::model::Moment;
use terminal::output::{Cell, Row};
use terminal::sheet;
use wire::v1;

sheet! {
    /// A facility.
    pub FACILITY facility(facility: &v1::Facility) {
        let degrees = |of: fn(&v1::Position) -> f64| {
            let position = facility.position.as_ref();
            position.map_or(Cell::Nothing, |at| Cell::Decimal { value: of(at), places: 4 })
        };
        "clues" "CLUES" | "CLUES" => Cell::text(code(&facility.name));
        "display_name" "nombre" | "name" => Cell::text(&facility.display_name);
        "institution" "institución" | "institution" => Cell::text(code(&facility.institution));
        "level" "nivel" | "level" => words::level(facility.level);
        "status" "estatus" | "status" => words::facility_status(facility.status);
        "service_count" "servicios" | "services" => Cell::Whole(facility.services.len() as u64);
        "latitude" "latitud" | "latitude" => degrees(|at| at.latitude);
        "longitude" "longitud" | "longitude" => degrees(|at| at.longitude);
        "time_zone" "zona" | "zone" => Cell::text(&facility.time_zone);
        "telephone" "teléfono" | "telephone" => Cell::text(&facility.telephone);
        "envelope_key" "llave para sobres" | "key for envelopes" =>
            Cell::text(facility.envelope_keys.first().map_or("", |newest| &newest.fingerprint));
        "address" "domicilio" | "address" => Cell::text(&facility.address);
    }
}

sheet! {
    /// A service by its name and kind.
    NAMED named(name: &str, kind: Option<&v1::ServiceKind>) {
        "service" "servicio" | "service" => Cell::text(name);
        "kind" "tipo" | "kind" => words::kind(kind);
    }
}

sheet! {
    /// Whether a service takes commitments. Its row may stand beside its facility's, which has a
    /// status too.
    STATUS status(service: &v1::Service) {
        "service_status" "estatus" | "status" => words::service_status(service.status);
    }
}

sheet! {
    /// Whom a service takes in.
    INTAKE intake(service: &v1::Service) {
        let intake = service.intake.unwrap_or_default();
        let said = |is_said: bool, cell: Cell| if is_said { cell } else { Cell::Nothing };
        "sex" "solo para" | "only for" => said(intake.sex != 0, words::sex(intake.sex));
        "reserved_beds" "para los suyos" | "for its own" =>
            said(intake.reserved_beds > 0, Cell::Whole(intake.reserved_beds.into()));
        "automatic" "acepta sin preguntar" | "accepts without asking" =>
            said(intake.automatic, Cell::Flag(true));
    }
}

sheet! {
    /// A service's beds, seen at this moment; a visit has none.
    COUNTS counts(beds: Option<&v1::Capacity>, now: Moment) {
        let whole = |of: fn(&v1::Capacity) -> u32| {
            beds.map_or(Cell::Nothing, |beds| Cell::Whole(of(beds).into()))
        };
        "available" "libres" | "free" => whole(|beds| beds.available);
        "committed" "comprometidas" | "committed" => whole(|beds| beds.committed);
        "overcommitted" "compromisos sin cama" | "overcommitted" =>
            whole(|beds| beds.overcommitted);
        "registered" "registradas" | "registered" => whole(|beds| beds.registered);
        "registration" "cuenta" | "count" =>
            beds.map_or(Cell::Nothing, |beds| words::registration(beds.registration));
        "freshness" "actualidad" | "freshness" =>
            beds.map_or(Cell::Nothing, |beds| words::freshness(beds.freshness));
        "last_heard_seconds" "última noticia" | "last heard" =>
            times::age(beds.and_then(|beds| beds.heard_time.as_ref()), now);
    }
}

sheet! {
    /// A service of a facility, and whom it takes in.
    pub SERVICE service(service: &v1::Service) = {
        NAMED named(&service.name, service.kind.as_ref());
        STATUS status(service);
        INTAKE intake(service);
    }
}

sheet! {
    /// A service's beds, seen at this moment.
    pub CAPACITY capacity(capacity: &v1::Capacity, now: Moment) = {
        NAMED named(&capacity.name, capacity.kind.as_ref());
        COUNTS counts(Some(capacity), now);
    }
}

sheet! {
    /// A service with its beds and whom it takes in, for programs.
    pub OFFER offer(service: &v1::Service, beds: Option<&v1::Capacity>, now: Moment) = {
        NAMED named(&service.name, service.kind.as_ref());
        STATUS status(service);
        COUNTS counts(beds, now);
        INTAKE intake(service);
    }
}

sheet! {
    /// A facility with its services, as one record.
    pub WHOLE whole(own: &v1::Facility, beds: &[v1::Capacity], now: Moment) = {
        FACILITY facility(own);
        SERVICES services(own, beds, now);
    }
}

sheet! {
    /// The services of a facility, within its record.
    SERVICES services(facility: &v1::Facility, beds: &[v1::Capacity], now: Moment) {
        "services" "servicios" | "services" =>
            Cell::Records(OFFER.with(offers(facility, beds, now)));
    }
}

sheet! {
    /// A facility beside one of its services, if it has any.
    pub WITH_OFFER with_offer(own: &v1::Facility, service: Option<Row<OFFER>>) = {
        FACILITY facility(own);
        OFFER service;
    }
}

/// Every service of a facility with its beds, seen at this moment.
#[must_use]
pub fn offers(facility: &v1::Facility, beds: &[v1::Capacity], now: Moment) -> Vec<Row<OFFER>> {
    let counted = |name: &str| beds.iter().find(|beds| beds.name == name);
    facility.services.iter().map(|one| offer(one, counted(&one.name), now)).collect()
}
