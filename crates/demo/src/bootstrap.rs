//! Bootstraps a cluster and loads a synthetic country into it: institutions, facilities, agendas
//! and each ward's first bed report.

use super::connections::Connections;
use super::error::DemoError;
use super::feed::CapacityReporter;
use super::people::OPERATOR;
use api::v1::capacity_item::Item;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::report::Service;
use api::v1::{
    AgendaPublication, ConfirmTimeRequest, ErrorReason, GetStatusRequest, GetStatusResponse,
    InitializeRequest, Member, Outcome, Report, UpgradeRequest,
};
use calendar::{LocalDate, official_holiday_on};
use client::import::{BATCH_ROWS, import_batch, put_institutions};
use client::{ClientError, Session};
use ledger::model::{
    AgendaShape, Capability, DeclaredCapability, FacilityCapabilities, Level, Moment, ServiceKind,
    Text,
};
use ledger::operations::PutFacility;
use output::progress;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::{Census, Establishment, SeededRng, SimulatedWard, SyntheticCountry};
use tonic::transport::Channel;

/// Number of days of slots that facilities publish.
pub const AGENDA_DAYS: u16 = 14;

/// How long three new servers may take to respond and elect a leader.
const READY_TIMEOUT: Duration = Duration::from_secs(60);

/// Pause between status polls.
const STATUS_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The synthetic country as loaded into a cluster.
#[derive(Debug, Default)]
pub struct LoadedCountry {
    /// The facilities' resource names (`facilities/{clues}`).
    pub facilities: Vec<String>,
    /// The published agendas.
    pub agendas: Vec<PublishedAgenda>,
    /// The wards, each with the state of its simulation.
    pub wards: Vec<Ward>,
}

/// A published agenda.
#[derive(Clone, Copy, Debug)]
pub struct PublishedAgenda {
    /// The agenda's number.
    pub number: u32,
    /// The layout of its slots.
    pub shape: AgendaShape,
}

/// A ward and its simulation state.
#[derive(Clone, Debug)]
pub struct Ward {
    /// The facility's resource name: `facilities/{clues}`.
    pub facility: String,
    /// The service's resource name: `facilities/{clues}/services/{code}`.
    pub service: String,
    /// The simulation state.
    pub simulated: SimulatedWard,
    /// Number of beds.
    pub beds: u32,
}

/// Returns the numeric ID of a slot, as used in bulk requests.
#[must_use]
pub const fn slot_number(agenda: u32, index: u16) -> u64 {
    (((agenda as u64) << 16) | index as u64) << 1 | 1
}

/// Polls a server until it returns its status and, if `with_leader` is set, is ready and knows a
/// leader.
///
/// # Errors
/// Fails after `READY_TIMEOUT`.
pub async fn wait_for_server(
    channel: &Channel,
    with_leader: bool,
) -> Result<GetStatusResponse, DemoError> {
    poll_status(channel, |status| !with_leader || (status.leader_id.is_some() && status.ready))
        .await
}

async fn wait_for_leader(channel: &Channel) -> Result<GetStatusResponse, DemoError> {
    poll_status(channel, |status| status.leader_id.is_some()).await
}

async fn poll_status(
    channel: &Channel,
    is_awaited: impl Fn(&GetStatusResponse) -> bool,
) -> Result<GetStatusResponse, DemoError> {
    let deadline = Instant::now() + READY_TIMEOUT;
    loop {
        let result = fetch_status(channel).await;
        match result {
            Ok(status) if is_awaited(&status) => return Ok(status),
            _ if Instant::now() < deadline => tokio::time::sleep(STATUS_POLL_INTERVAL).await,
            Ok(_) => return Err(DemoError::NoLeader { timeout: READY_TIMEOUT }),
            Err(status) => return Err(DemoError::Unreachable(Box::new(status))),
        }
    }
}

/// Returns a server's status.
///
/// # Errors
/// Fails if the server does not respond within two seconds.
pub async fn fetch_status(channel: &Channel) -> Result<GetStatusResponse, tonic::Status> {
    let mut request = tonic::Request::new(GetStatusRequest {});
    request.set_timeout(Duration::from_secs(2));
    Ok(ClusterServiceClient::new(channel.clone()).get_status(request).await?.into_inner())
}

/// Bootstraps a cluster from the servers, unless they already form one.
///
/// # Errors
/// Fails if they do not respond or elect a leader in time.
pub async fn bootstrap_cluster(
    connections: &Connections,
    addresses: &[String],
) -> Result<(), DemoError> {
    let mut members = Vec::new();
    let mut initialized = false;
    for (index, address) in addresses.iter().enumerate() {
        let status = wait_for_server(&connections.channel(index), false).await?;
        initialized |= status.leader_id.is_some() || status.revision > 0;
        members.push(Member {
            id: status.node_id,
            address: address.clone(),
            voter: true,
            ..Default::default()
        });
    }
    let mut is_new = false;
    if !initialized {
        let mut request = tonic::Request::new(InitializeRequest { members });
        request.set_timeout(READY_TIMEOUT);
        match ClusterServiceClient::new(connections.channel(0)).initialize(request).await {
            Ok(_) => is_new = true,
            // Servers restarted on existing data already form a cluster, but may not have known
            // their leader when they were polled.
            Err(_) if wait_for_leader(&connections.channel(0)).await.is_ok() => {}
            Err(error) => return Err(DemoError::Unreachable(Box::new(error))),
        }
    }
    if !is_new {
        reopen(connections).await?;
    }
    for index in 0..addresses.len() {
        wait_for_server(&connections.channel(index), true).await?;
    }
    Ok(())
}

/// Brings an earlier demo's cluster to the current time and the newest feature level. It may be
/// months old, and has only sample data to lose.
async fn reopen(connections: &Connections) -> Result<(), DemoError> {
    let channel = connections.channel(0);
    wait_for_leader(&channel).await?;

    let current_time = api::time::timestamp(output::tables::now());
    let mut request = tonic::Request::new(ConfirmTimeRequest { current_time });
    request.set_timeout(READY_TIMEOUT);
    drop(ClusterServiceClient::new(channel.clone()).confirm_time(request).await);

    let mut request =
        tonic::Request::new(UpgradeRequest { validate_only: false, author: Some(OPERATOR) });
    request.set_timeout(READY_TIMEOUT);
    drop(ClusterServiceClient::new(channel).upgrade(request).await);
    Ok(())
}

/// Generates a country's facilities, with sample names, addresses, telephones and capabilities.
pub(crate) fn establishments(country: SyntheticCountry) -> Vec<Establishment> {
    let mut establishments: Vec<Establishment> = country.establishments().collect();
    let named = establishments.iter_mut().zip(country.display_names());
    for ((establishment, name), number) in named.zip(1..) {
        let profile = &mut establishment.record.profile;
        profile.name = Text::new(&name).expect("town names are short");
        // No real area code begins with a zero.
        profile.telephone = Text::new(&format!("000 {number:07}")).ok();
        profile.address = Text::new(&format!("Calle del Ejemplo {number}")).ok();
        profile.capabilities = sample_capabilities(profile.level);
    }
    establishments
}

/// Returns invented capabilities for a level of care. General hospitals leave dialysis unknown.
pub(crate) fn sample_capabilities(level: Level) -> Option<Arc<FacilityCapabilities>> {
    let is_general = match level {
        Level::NotApplicable | Level::First => return None,
        Level::Second => true,
        Level::Third => false,
    };
    let specialised = [Capability::CATHETERISATION, Capability::NEUROSURGERY, Capability::BURNS];
    let known = Capability::standard().filter(|it| !is_general || *it != Capability::DIALYSIS);
    let declared = known.map(|capability| DeclaredCapability {
        capability,
        is_absent: is_general && specialised.contains(&capability),
        hours: Vec::new(),
    });
    Some(Arc::new(FacilityCapabilities { declared: declared.collect(), offsets: Vec::new() }))
}

/// Splits `days` days from `first` at the official holidays. Returns the first day and the length
/// of each part.
fn days_between_holidays(first: LocalDate, days: u16) -> Vec<(LocalDate, u16)> {
    let dates: Vec<_> = (0..days).filter_map(|day| first.plus_days(day)).collect();
    let parts = dates.split(|date| official_holiday_on(*date).is_some());
    parts.filter_map(|part| Some((*part.first()?, u16::try_from(part.len()).ok()?))).collect()
}

/// Registers a synthetic country, publishes its agendas from the day after `now`, and reports its
/// wards.
///
/// # Errors
/// Fails if the cluster rejects a request or is unreachable.
pub async fn load_country(
    session: &Session,
    connections: &Connections,
    country: SyntheticCountry,
    now: Moment,
) -> Result<LoadedCountry, DemoError> {
    let establishments = establishments(country);
    let codes = establishments
        .iter()
        .map(|establishment| establishment.record.profile.institution)
        .collect();
    put_institutions(session, &codes).await?;
    let bar = progress(u64::from(country.facilities) * 3);
    for batch in establishments.chunks(BATCH_ROWS) {
        let rows: Vec<&PutFacility> =
            batch.iter().map(|establishment| &establishment.record).collect();
        let outcomes = import_batch(session, &rows, false).await?;
        check_outcomes(&outcomes, &[])?;
        bar.inc(u64::try_from(batch.len()).unwrap_or(0));
    }
    let mut feed = CapacityReporter::new(connections.clone());
    let names = establishments
        .iter()
        .map(|establishment| format!("facilities/{}", establishment.record.clues));
    let mut loaded = LoadedCountry { facilities: names.collect(), ..LoadedCountry::default() };
    let mut rng = SeededRng::new(country.seed, u64::from(u32::MAX));
    for batch in establishments.chunks(BATCH_ROWS) {
        publish_agendas(&mut feed, batch, now, &mut loaded).await?;
        bar.inc(u64::try_from(batch.len()).unwrap_or(0));
        report_wards(&mut feed, batch, now, &mut rng, &mut loaded).await?;
        bar.inc(u64::try_from(batch.len()).unwrap_or(0));
    }
    bar.finish_and_clear();
    Ok(loaded)
}

async fn publish_agendas(
    feed: &mut CapacityReporter,
    batch: &[Establishment],
    now: Moment,
    loaded: &mut LoadedCountry,
) -> Result<(), DemoError> {
    let mut shapes = Vec::new();
    let mut items = Vec::new();
    for establishment in batch {
        // Start tomorrow in the facility's local time, because slots that have begun cannot be
        // booked.
        let first = establishment
            .zone
            .to_local(now)
            .date
            .plus_days(1)
            .ok_or(calendar::PatternError::OutOfRange)?;
        for pattern in &establishment.patterns {
            let service =
                format!("facilities/{}/services/{}", establishment.record.clues, pattern.service);
            let mut open = Vec::new();
            for (first, days) in days_between_holidays(first, AGENDA_DAYS) {
                open.extend(pattern.weekly.agendas(establishment.zone, first, days)?);
            }
            for shape in open {
                let shape_message = Some(api::convert::agenda::shape_message(&shape));
                items.push(Item::Publication(AgendaPublication {
                    service: service.clone(),
                    shape: shape_message,
                }));
                shapes.push(shape);
            }
        }
    }
    let outcomes = feed.send(items).await?;
    // Tolerate `AgendaOverlaps`, because an earlier demo run in the same data directory may already
    // have published slots for some of these days.
    check_outcomes(&outcomes, &[ErrorReason::AgendaOverlaps])?;
    for (outcome, shape) in outcomes.iter().zip(shapes) {
        if let Some(number) = outcome.agenda {
            loaded.agendas.push(PublishedAgenda { number, shape });
        }
    }
    Ok(())
}

async fn report_wards(
    feed: &mut CapacityReporter,
    batch: &[Establishment],
    now: Moment,
    rng: &mut SeededRng,
    loaded: &mut LoadedCountry,
) -> Result<(), DemoError> {
    let incarnation = feed.incarnation().await?;
    let mut items = Vec::new();
    for establishment in batch {
        let occupancy = synthetic::usual_occupancy(establishment.record.clues.state());
        for service in &establishment.record.services {
            let (ServiceKind::Bed(_), Some(beds)) = (service.profile.kind, service.beds) else {
                continue;
            };
            let name =
                format!("facilities/{}/services/{}", establishment.record.clues, service.code);
            let mut simulated = SimulatedWard::with_occupancy(beds, occupancy, rng);
            // Use the current time in seconds as the report's sequence number, so that it is higher
            // than those sent by an earlier demo run in the same data directory.
            simulated.resume(now.seconds(), 0);
            items.push(Item::Report(report_message(&name, incarnation, &simulated.take_census())));
            let facility = format!("facilities/{}", establishment.record.clues);
            loaded.wards.push(Ward { facility, service: name, simulated, beds });
        }
    }
    let outcomes = feed.send(items).await?;
    // Tolerate `WatermarkWentBack`: after an earlier demo run in the same data directory, the
    // ward's stored report accounts for commitments that the new simulated ward does not know
    // about.
    check_outcomes(&outcomes, &[ErrorReason::WatermarkWentBack])?;
    Ok(())
}

/// Converts a ward's census to a `Report` message.
#[must_use]
pub fn report_message(service: &str, incarnation: u64, census: &Census) -> Report {
    Report {
        service: Some(Service::ServiceName(service.to_owned())),
        sequence: census.sequence,
        incarnation,
        beds: Some(api::convert::capacity::bed_count_message(&census.beds)),
        available: census.available,
        accounted_through: census.accounted_through,
        exceptions: census.exceptions.clone(),
        counted_time: None,
        board: Vec::new(),
    }
}

/// Fails if any outcome has an error reason that is not in `expected`.
pub(crate) fn check_outcomes(
    outcomes: &[Outcome],
    expected: &[ErrorReason],
) -> Result<(), DemoError> {
    let unexpected = outcomes
        .iter()
        .map(Outcome::reason)
        .find(|reason| *reason != ErrorReason::Unspecified && !expected.contains(reason));
    match unexpected {
        Some(reason) => Err(DemoError::Rejected { reason: api::reason::name(reason) }),
        None => Ok(()),
    }
}

/// Creates a client session with these servers, for individual requests.
///
/// # Errors
/// Fails if an address is invalid.
pub fn new_session(addresses: &[String]) -> Result<Session, ClientError> {
    Session::from_addresses(addresses.to_vec(), Duration::from_secs(30), uuid::Uuid::now_v7())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agendas_skip_official_holidays() {
        let date = |text| LocalDate::parse(text).expect("a date");
        let parts = days_between_holidays(date("2026-12-24"), 14);
        let expected = [("2026-12-24", 1), ("2026-12-26", 6), ("2027-01-02", 5)];
        assert_eq!(parts, expected.map(|(first, days)| (date(first), days)));
    }
}
