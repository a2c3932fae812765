//! Suggests alternative places when the requested ones have just been taken.

use crate::commands::options::fields::person_bytes;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{
    BedNeed, Candidate, ErrorReason, Facility, Need, SearchPlacesRequest, SlotNeed, need,
    service_kind,
};
use client::ClientError;
use ledger::model::Clues;
use uuid::Uuid;

/// The number of alternatives suggested.
const ALTERNATIVES_MAX: usize = 3;

/// If all requested places were taken, adds alternatives to the error: the nearest places of the
/// same kind as the first requested one. If that search fails, returns the error unchanged.
pub(crate) async fn with_alternatives(
    context: &Context,
    error: ClientError,
    requested: &[String],
    person: Option<Uuid>,
) -> CommandError {
    let taken = error.reason() == Some(ErrorReason::Taken);
    if taken && let Some(candidates) = search_similar(context, requested, person).await {
        let places = format_best_candidates(&candidates, requested);
        if !places.is_empty() {
            return CommandError::PlaceTaken { error: Box::new(error), alternatives: places };
        }
    }
    error.into()
}

async fn search_similar(
    context: &Context,
    requested: &[String],
    person: Option<Uuid>,
) -> Option<Vec<Candidate>> {
    let first = requested.first()?;
    let facility = context.get_facility(Clues::parse(first.clues()).ok()?).await.ok()?;
    let request = SearchPlacesRequest {
        need: Some(need_matching_place(&facility, first)?),
        limit: (ALTERNATIVES_MAX + requested.len()).min(ledger::limits::CANDIDATES_MAX) as i32,
        person: person_bytes(person),
        ..SearchPlacesRequest::default()
    };
    Some(request!(context, read, BookingServiceClient::search_places, request).ok()?.candidates)
}

/// Builds a need for the same kind of care as `place`, near its facility. Returns `None` if that
/// kind cannot be determined. A slot's name does not say which service it belongs to, so its kind
/// is known only if the facility has a single appointment service.
fn need_matching_place(facility: &Facility, place: &str) -> Option<Need> {
    use service_kind::Kind;
    let mut kinds = facility
        .services
        .iter()
        .filter_map(|service| Some((service.name.as_str(), service.kind.as_ref()?.kind.as_ref()?)));
    let kind = if let Some(Name::Slot { .. }) = place.resource() {
        let mut visits = kinds.filter(|(_, kind)| !matches!(kind, Kind::Bed(_)));
        let only = visits.next()?.1;
        visits.next().is_none().then_some(only)?
    } else {
        kinds.find(|(name, _)| *name == place)?.1
    };
    let slot = |specialty: &i32| SlotNeed { specialty: *specialty, ..SlotNeed::default() };
    let kind = match kind {
        Kind::Bed(bed) => need::Kind::Bed(BedNeed {
            area: bed.area,
            age_group: bed.age_group,
            isolation: bed.isolation,
            ventilator: bed.ventilator,
        }),
        Kind::Outpatient(specialty) => need::Kind::Outpatient(slot(specialty)),
        Kind::Teleconsultation(specialty) => need::Kind::Teleconsultation(slot(specialty)),
    };
    Some(Need { kind: Some(kind), near: facility.position, ..Need::default() })
}

/// Formats the best candidates that were not already requested, each with its distance.
fn format_best_candidates(candidates: &[Candidate], requested: &[String]) -> Vec<String> {
    let others = candidates.iter().filter(|candidate| !requested.contains(&candidate.place));
    let describe = |candidate: &Candidate| match candidate.distance_metres {
        Some(metres) => {
            format!("{} ({}.{} km)", candidate.place, metres / 1_000, metres % 1_000 / 100)
        }
        None => candidate.place.clone(),
    };
    others.take(ALTERNATIVES_MAX).map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::{BedType, Service, ServiceKind};

    #[test]
    fn suggests_best_three_not_already_requested() {
        let candidate = |place: &str, distance_metres| Candidate {
            place: place.to_owned(),
            distance_metres,
            ..Candidate::default()
        };
        let all = [
            candidate("a", Some(0)),
            candidate("b", Some(12_345)),
            candidate("c", None),
            candidate("d", Some(99)),
            candidate("e", None),
        ];
        assert_eq!(
            format_best_candidates(&all, &["a".to_owned()]),
            ["b (12.3 km)", "c", "d (0.0 km)"]
        );
        assert_eq!(format_best_candidates(&all[..1], &["a".to_owned()]), [""; 0]);
    }

    #[test]
    fn need_is_derived_only_from_unambiguous_place() {
        let service = |name: &str, kind| Service {
            name: name.to_owned(),
            kind: Some(ServiceKind { kind: Some(kind) }),
            ..Service::default()
        };
        let bed = BedType { area: 2, ventilator: true, ..BedType::default() };
        let mut facility = Facility {
            services: vec![
                service("f/services/bed", service_kind::Kind::Bed(bed)),
                service("f/services/visit", service_kind::Kind::Outpatient(8)),
            ],
            ..Facility::default()
        };
        let need =
            |facility: &Facility, place| need_matching_place(facility, place).and_then(|n| n.kind);
        let expected = BedNeed { area: 2, ventilator: true, ..BedNeed::default() };
        assert_eq!(need(&facility, "f/services/bed"), Some(need::Kind::Bed(expected)));
        assert_eq!(need(&facility, "f/services/other"), None);
        let slot = "facilities/OCIMB000001/slots/1-2";
        let visit = SlotNeed { specialty: 8, ..SlotNeed::default() };
        assert_eq!(need(&facility, slot), Some(need::Kind::Outpatient(visit)));
        facility.services.push(service("f/services/far", service_kind::Kind::Teleconsultation(8)));
        assert_eq!(need(&facility, slot), None);
    }
}
