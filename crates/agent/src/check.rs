//! Compares a site file with the cluster's record of its facility.

use crate::context::{LINEARIZABLE, opening_request};
use crate::site::Site;
use api::names::last_segment;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{
    Capacity, Facility, GetFacilityRequest, ListCapacitiesRequest, ListSlotsRequest,
    RegistrationStatus, ServiceStatus,
};
use client::limits::PAGE_SIZE_MAX;
use client::{Attempt, ClientError, Session, call};
use i18n::{Texts, t};

/// The result of checking one service of a site file.
#[derive(Clone, Debug)]
pub struct ServiceCheck {
    /// The service's code.
    pub service: String,
    /// The hospital's codes for it.
    pub codes: Vec<String>,
    /// The number of listed beds; `None` for a clinic.
    pub beds: Option<u32>,
    /// What is wrong, and the remedy.
    pub problem: Option<Texts<String>>,
    /// Whether only a change of the site file can solve the problem.
    pub(crate) is_fatal: bool,
}

/// Lists a site's services. With a session, also checks that the caller may report for the
/// facility, and that the facility has those services.
///
/// # Errors
/// Fails if the cluster is unreachable, lacks the facility or rejects the caller.
pub async fn check(
    site: &Site,
    session: Option<&Session>,
) -> Result<Vec<ServiceCheck>, ClientError> {
    let Some(session) = session else { return Ok(list_services(site)) };
    let checks = compare(site, session).await?;
    check_permission(site, session).await.map(|()| checks)
}

/// Lists the site's wards, followed by its clinics.
fn list_services(site: &Site) -> Vec<ServiceCheck> {
    let wards = site.wards.iter().map(|ward| ServiceCheck {
        service: ward.service.clone(),
        codes: ward.codes.iter().cloned().collect(),
        beds: Some(ward.beds.len() as u32),
        problem: None,
        is_fatal: false,
    });
    let clinics = site.clinics.iter().map(|clinic| ServiceCheck {
        service: clinic.service.clone(),
        codes: vec![clinic.code.clone()],
        beds: None,
        problem: None,
        is_fatal: false,
    });
    wards.chain(clinics).collect()
}

/// Lists a site's services with their differences from the cluster's record.
pub(crate) async fn compare(
    site: &Site,
    session: &Session,
) -> Result<Vec<ServiceCheck>, ClientError> {
    let mut checks = list_services(site);
    let request = GetFacilityRequest { name: site.facility_name(), consistency: LINEARIZABLE };
    let response = session.read(call!(CatalogueServiceClient::get_facility, request)).await?;
    let facility = response.facility.unwrap_or_default();
    let parent = site.facility_name();
    let request = ListCapacitiesRequest {
        parent,
        page_size: PAGE_SIZE_MAX,
        consistency: LINEARIZABLE,
        ..Default::default()
    };
    let wards = session.read(call!(CapacityServiceClient::list_capacities, request)).await?;
    for check in &mut checks {
        let result = find_problem(check, site, &facility, &wards.capacities);
        check.is_fatal = result.is_err();
        check.problem = result.unwrap_or_else(Some);
    }
    for (check, clinic) in checks.iter_mut().rev().zip(site.clinics.iter().rev()) {
        if check.problem.is_some() {
            continue;
        }
        let Some(practitioner) = clinic.practitioner else { continue };
        let parent = site.service_name(&clinic.service);
        let page_size = PAGE_SIZE_MAX;
        let request = ListSlotsRequest { parent, page_size, show_full: true, ..Default::default() };
        let page = session.read(call!(CapacityServiceClient::list_slots, request)).await?;
        if page.slots.iter().all(|slot| slot.practitioner != practitioner) {
            check.problem = Some(t!("agent-check-no-practitioner", practitioner));
        }
    }
    Ok(checks)
}

/// Opens the facility's stream and closes it without reporting anything.
async fn check_permission(site: &Site, session: &Session) -> Result<(), ClientError> {
    let open = |attempt: Attempt| {
        let request = attempt.streaming_request(tokio_stream::once(opening_request(site, session)));
        async move { CapacityServiceClient::new(attempt.channel).stream_capacity(request).await }
    };
    let first = session.open_stream(open).await?.message().await;
    first.map(drop).map_err(|status| session.stream_error(status))
}

/// Returns a problem that an operator can solve in the cluster, or fails if the site file is wrong.
fn find_problem(
    check: &ServiceCheck,
    site: &Site,
    facility: &Facility,
    wards: &[Capacity],
) -> Result<Option<Texts<String>>, Texts<String>> {
    let is_it = |name: &str| last_segment(name) == check.service;
    let Some(service) = facility.services.iter().find(|service| is_it(&service.name)) else {
        let known: Vec<_> =
            facility.services.iter().map(|known| last_segment(&known.name)).collect();
        return Err(t!("agent-check-unknown-service", known = known.join(", ")));
    };
    let place = format!("{} {}", site.facility, check.service);
    if service.status() == ServiceStatus::Closed {
        return Ok(Some(t!("agent-check-closed", place)));
    }
    if facility.time_zone != site.zone.name() {
        return Err(t!("agent-check-other-zone", zone = facility.time_zone));
    }
    match (check.beds, wards.iter().find(|ward| is_it(&ward.name))) {
        (Some(beds), Some(ward)) => {
            let is_confirmed = ward.registration() == RegistrationStatus::Confirmed;
            let confirmed = if is_confirmed { ward.registered } else { 0 };
            Ok((beds > confirmed).then(|| t!("agent-check-unconfirmed", confirmed, place, beds)))
        }
        (None, None) => Ok(None),
        _ => Err(t!("agent-check-wrong-kind").into()),
    }
}
