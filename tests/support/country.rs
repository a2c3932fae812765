//! A small synthetic country: hospitals with one ward each, and clinics with one agenda each.

use super::client::{Client, request_id};
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::service_kind::Kind;
use api::v1::stream_capacity_response::Message;
use api::v1::{
    AgendaShape, BedArea, BedCount, BedType, CapacityItem, CareLevel, ErrorReason, FacilityRecord,
    ImportFacilitiesRequest, Institution, Position, PublishAgendaRequest, PutInstitutionRequest,
    Report, ServiceKind, ServiceRecord, Specialty, StreamCapacityRequest, report,
};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};
use tokio_stream::StreamExt;

/// Timeout of each setup request.
const SETUP_TIMEOUT: Duration = Duration::from_secs(90);

/// Number of slots per clinic: 32 a day for 14 days.
const SLOTS_PER_CLINIC: u32 = 14 * 32;
pub const SLOT_CAPACITY: u32 = 2;

/// Number of beds per hospital, all free.
pub const BEDS_PER_HOSPITAL: u32 = 40;

/// The institution that owns all facilities.
const INSTITUTION: &str = "IMB";

/// The facilities and places that were created on a cluster.
#[derive(Clone, Debug, Default)]
pub struct SyntheticCountry {
    /// The facilities' resource names (`facilities/{clues}`).
    pub facilities: Vec<String>,
    /// The capacity of each place, by name.
    pub capacities: BTreeMap<String, u32>,
}

/// Returns a random 16-byte person number.
pub fn random_person() -> Bytes {
    Bytes::copy_from_slice(&rand::random::<[u8; 16]>())
}

impl SyntheticCountry {
    /// Registers the clinics and hospitals, publishes agendas starting tomorrow, and reports all
    /// beds as free.
    pub async fn create(client: &Client, clinics: u32, hospitals: u32) -> Self {
        let mut country = Self::default();
        let records = (0..clinics + hospitals).map(|nth| facility_record(nth, nth >= clinics));
        country.register(client, records.collect()).await;
        let (clinic_names, wards) = country.facilities.split_at(clinics as usize);
        let mut capacities = BTreeMap::new();
        for facility in clinic_names {
            capacities.extend(publish_slots(client, facility).await);
        }
        for facility in wards {
            capacities.extend(report_free_beds(client, facility).await);
        }
        country.capacities = capacities;
        country
    }

    /// Returns the first hospital's ward, a place with a large capacity.
    pub fn ward(&self) -> &String {
        self.capacities
            .keys()
            .find(|name| name.contains("/services/"))
            .expect("the country has a ward")
    }

    /// Returns all clinic slots, which have a small capacity.
    pub fn slots(&self) -> impl Iterator<Item = &String> {
        self.capacities.keys().filter(|name| name.contains("/slots/"))
    }

    /// Adds hospitals with free beds to a country of `existing` facilities, and returns their names.
    pub async fn add_hospitals(client: &Client, existing: u32, count: u32) -> Vec<String> {
        let mut added = Self::default();
        let records = (existing..existing + count).map(|nth| facility_record(nth, true));
        added.register(client, records.collect()).await;
        for facility in &added.facilities {
            report_free_beds(client, facility).await;
        }
        added.facilities
    }

    async fn register(&mut self, client: &Client, facilities: Vec<FacilityRecord>) {
        put_institution(client, INSTITUTION).await;
        self.facilities =
            facilities.iter().map(|item| format!("facilities/{}", item.clues)).collect();
        let request =
            ImportFacilitiesRequest { facilities, request_id: request_id(), ..Default::default() };
        let put = |channel, request| async move {
            CatalogueServiceClient::new(channel).import_facilities(request).await
        };
        let response = client
            .call_with_retry(request, SETUP_TIMEOUT, |_| {}, put)
            .await
            .expect("the import succeeds");
        assert!(response.outcomes.iter().all(|outcome| outcome.reason == 0), "{response:?}");
    }
}

/// The service code that an import gives a clinic's consulting room.
pub const CLINIC_SERVICE: &str = "general-practice";
/// The service code that an import gives a hospital's ward.
pub const WARD_SERVICE: &str = "bed-general";

/// Registers an institution with this code.
pub async fn put_institution(client: &Client, code: &str) {
    let institution = Institution {
        name: format!("institutions/{code}"),
        display_name: code.to_owned(),
        holidays: None,
    };
    let request = PutInstitutionRequest {
        institution: Some(institution),
        request_id: request_id(),
        ..Default::default()
    };
    let put = |channel, request| async move {
        CatalogueServiceClient::new(channel).put_institution(request).await
    };
    client
        .call_with_retry(request, SETUP_TIMEOUT, |_| {}, put)
        .await
        .expect("the institution is registered");
}

fn facility_record(nth: u32, hospital: bool) -> FacilityRecord {
    let (code, kind, beds) = if hospital {
        let bed = BedType { area: BedArea::General.into(), censable: true, ..Default::default() };
        (WARD_SERVICE, Kind::Bed(bed), Some(BEDS_PER_HOSPITAL))
    } else {
        (CLINIC_SERVICE, Kind::Outpatient(Specialty::GeneralPractice.into()), None)
    };
    let service = ServiceRecord {
        code: code.to_owned(),
        kind: Some(ServiceKind { kind: Some(kind) }),
        beds,
        confirmed: hospital,
    };
    FacilityRecord {
        clues: format!("OCIMB{:06}", 900_000 + nth),
        institution_code: INSTITUTION.to_owned(),
        display_name: format!("Unidad {nth}"),
        level: if hospital { CareLevel::Second } else { CareLevel::First }.into(),
        position: Some(Position { latitude: 17.0 + f64::from(nth) / 100.0, longitude: -96.7 }),
        municipality: 20_067,
        time_zone: "America/Mexico_City".to_owned(),
        services: vec![service],
        ..Default::default()
    }
}

/// Publishes two weeks of slots for a clinic, starting tomorrow, and returns their capacities.
pub async fn publish_slots(client: &Client, facility: &str) -> BTreeMap<String, u32> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("it is after 1970");
    let tomorrow = (now.as_secs() / 86_400 + 1) * 86_400 + 14 * 3_600;
    let shape = AgendaShape {
        start_time: Some(prost_types::Timestamp { seconds: tomorrow as i64, nanos: 0 }),
        step_seconds: 900,
        length_seconds: 900,
        columns: 32,
        row_seconds: 86_400,
        rows: SLOTS_PER_CLINIC / 32,
        capacity: SLOT_CAPACITY,
    };
    let request = PublishAgendaRequest {
        service: format!("{facility}/services/{CLINIC_SERVICE}"),
        shape: Some(shape),
        request_id: request_id(),
        ..Default::default()
    };
    let publish = |channel, request| async move {
        CapacityServiceClient::new(channel).publish_agenda(request).await
    };
    let agenda = client
        .call_with_retry(request, SETUP_TIMEOUT, |_| {}, publish)
        .await
        .expect("the agenda is published");
    let name = |index| format!("{facility}/slots/{}-{index}", agenda.agenda);
    (0..SLOTS_PER_CLINIC).map(|index| (name(index), SLOT_CAPACITY)).collect()
}

/// Reports all beds of a hospital's ward as free, and returns the ward's capacity.
pub async fn report_free_beds(client: &Client, facility: &str) -> BTreeMap<String, u32> {
    assert_eq!(send_report(client, facility, 1, 1).await, None, "the report is accepted");
    BTreeMap::from([(format!("{facility}/services/{WARD_SERVICE}"), BEDS_PER_HOSPITAL)])
}

/// Reports all beds of a hospital's ward as free, in a report addressed to the given incarnation of
/// the cluster. Returns the error reason if the report is rejected.
pub async fn send_report(
    client: &Client,
    facility: &str,
    sequence: u64,
    incarnation: u64,
) -> Option<ErrorReason> {
    let deadline = Instant::now() + SETUP_TIMEOUT;
    loop {
        // A report has no request ID, so the node does not resend it after a leader change.
        // Resending is safe, because the ledger ignores a repeated sequence number.
        let reason = send_report_once(client, facility, sequence, incarnation).await;
        if reason != Some(ErrorReason::OutcomeUnknown) || Instant::now() >= deadline {
            return reason;
        }
    }
}

async fn send_report_once(
    client: &Client,
    facility: &str,
    sequence: u64,
    incarnation: u64,
) -> Option<ErrorReason> {
    let ward = format!("{facility}/services/{WARD_SERVICE}");
    let report = Report {
        service: Some(report::Service::ServiceName(ward.clone())),
        sequence,
        incarnation,
        beds: Some(BedCount {
            free: BEDS_PER_HOSPITAL,
            open: BEDS_PER_HOSPITAL,
            ..Default::default()
        }),
        available: BEDS_PER_HOSPITAL,
        ..Default::default()
    };
    let request = StreamCapacityRequest {
        facility: facility.to_owned(),
        stream_id: request_id(),
        items: vec![CapacityItem { sequence: 1, item: Some(Item::Report(report)) }],
        ..Default::default()
    };
    // Keep the stream open until the response arrives.
    let requests = tokio_stream::once(request).chain(tokio_stream::pending());
    let mut service = CapacityServiceClient::new(client.channel(0));
    let mut responses =
        service.stream_capacity(requests).await.expect("the stream opens").into_inner();
    while let Some(response) = responses.next().await {
        if let Some(Message::Outcomes(batch)) = response.expect("the stream does not fail").message
        {
            let mut reasons = batch.outcomes.iter().map(|item| item.reason());
            return reasons.find(|reason| *reason != ErrorReason::Unspecified);
        }
    }
    panic!("the stream of {ward} ended without a response");
}
