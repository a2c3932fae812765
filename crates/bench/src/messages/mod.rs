//! Measures how fast the leader sends a backlog of messages through a slow provider, and how long
//! codes and offers take meanwhile. Turning messages on after the bookings creates the backlog.

mod provider;

use crate::measurement::Measurement;
use crate::permission::{fetch_person_numbers, grant_consents};
use crate::results::report;
use crate::test_bed::TestBed;
use crate::{people, unary};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::message_service_client::MessageServiceClient;
use api::v1::settings_service_client::SettingsServiceClient;
use bytes::Bytes;
use demo::bootstrap::wait_for_server;
use demo::people::{OPERATOR, install_immediate_policy};
use demo::{Connections, DemoError};
use futures::{StreamExt, TryStreamExt, stream};
use provider::{RESPONSE_TIME, SlowProvider};
use serde_json::json;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tonic::Status;
use uuid::Uuid;

/// The backlog per second of the measurement: more than the leader can send to this provider.
const BACKLOG_PER_SECOND: usize = 1_000;

/// The longest measurement, which bounds the number of patients.
const SECONDS_MAX: u64 = 600;

const CONCURRENT_CALLS: usize = 64;

/// The time between two patients who each ask for a code and join a waiting list.
const PROBE_INTERVAL: Duration = Duration::from_millis(500);

/// How long a message is awaited before it counts as failed.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(30);

impl TestBed {
    pub(super) async fn measure_messages(&self, duration: Duration) -> Result<(), DemoError> {
        let seconds = duration.as_secs().clamp(1, SECONDS_MAX);
        let duration = Duration::from_secs(seconds);
        let probes = (duration.as_millis() / PROBE_INTERVAL.as_millis()) as usize;
        let patients =
            Patients::register(self, probes + seconds as usize * BACKLOG_PER_SECOND).await?;
        let places = (probes..patients.persons.len()).zip(std::iter::from_fn(|| self.pool.take()));
        let calls = stream::iter(places).map(|(index, place)| patients.book(index, place));
        let booked: Vec<_> = calls.buffer_unordered(CONCURRENT_CALLS).collect().await;
        let booked: Vec<String> = booked.into_iter().flatten().collect();

        let term = wait_for_server(&patients.connections.channel(0), true).await?.term;
        let provider = SlowProvider::start(&self.cluster_file)?;
        let mut settings = SettingsServiceClient::new(patients.connections.channel(0));
        settings.reload_settings(v1::ReloadSettingsRequest::default()).await?;
        let first = wait_for(|| (provider.count("confirmation") > 0).then(Instant::now)).await;
        let started = first.ok_or_else(|| Status::deadline_exceeded("no message was sent"))?;
        let before = provider.count("confirmation");
        let counting = async {
            tokio::time::sleep(duration).await;
            (provider.count("confirmation"), started.elapsed())
        };
        let probing = booked
            .iter()
            .take(probes)
            .enumerate()
            .map(|(index, booking)| patients.probe(&provider, index, booking));
        let ((sent, elapsed), probed) =
            tokio::join!(counting, futures::future::try_join_all(probing));
        let probed = probed?;
        let elections = wait_for_server(&patients.connections.channel(0), true).await?.term - term;

        let mut backlog = Measurement::new();
        backlog.operations = (sent - before) as u64;
        backlog.counted_for_rate = backlog.operations;
        backlog.elapsed = elapsed;
        let parameters = json!({
            "provider_millis": RESPONSE_TIME.as_millis() as u64,
            "elections": elections,
            "backlog": booked.len(), "backlog_left": booked.len().saturating_sub(sent),
        });
        report(&backlog.to_json("messages", &parameters));
        for (index, name) in ["codes", "offers"].into_iter().enumerate() {
            let mut measured = Measurement::new();
            for latency in probed.iter().filter_map(|latencies| latencies[index]) {
                measured.record_latency(latency);
                measured.operations += 1;
            }
            measured.counted_for_rate = measured.operations;
            measured.failed = probed.len() as u64 - measured.operations;
            measured.elapsed = elapsed;
            report(&measured.to_json(name, &json!({})));
        }
        Ok(())
    }
}

/// Registered people, each with a consent and a phone.
struct Patients {
    connections: Connections,
    curps: Arc<[String]>,
    persons: Arc<[Bytes]>,
}

impl Patients {
    async fn register(bed: &TestBed, count: usize) -> Result<Self, DemoError> {
        let connections = bed.leader_connections().await?;
        let curps = people::register_people(&connections, count as u32).await?;
        let persons: Arc<[Bytes]> = fetch_person_numbers(&connections, &curps).await?.into();
        grant_consents(&connections, &persons).await?;
        install_immediate_policy(&connections).await?;
        let patients = Self { connections, curps, persons };
        let calls = stream::iter(0..count).map(|index| patients.store_phone(index));
        calls.buffer_unordered(CONCURRENT_CALLS).try_collect::<()>().await?;
        Ok(patients)
    }

    async fn store_phone(&self, index: usize) -> Result<(), Status> {
        let request = v1::PutPersonDetailsRequest {
            person: Some(people::curp_reference(&self.curps[index])),
            details: Some(v1::PersonDetails { phone: phone(index), ..Default::default() }),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let mut client = DetailsServiceClient::new(self.connections.channel(index));
        client.put_person_details(request).await.map(drop)
    }

    /// Returns the booking's name, unless it is rejected.
    async fn book(&self, index: usize, place: u64) -> Option<String> {
        let mut client = BookingServiceClient::new(self.connections.channel(index));
        let response = client.book(unary::book_request(place, self.persons[index].clone())).await;
        Some(response.ok()?.into_inner().grants.pop()?.name)
    }

    /// Asks for a code, and joins the waiting list of a booking's service. Returns the times from
    /// then until the provider has accepted the code and the offer.
    async fn probe(
        &self,
        provider: &SlowProvider,
        index: usize,
        booking: &str,
    ) -> Result<[Option<Duration>; 2], Status> {
        let mut bookings = BookingServiceClient::new(self.connections.channel(index));
        let mut messages = MessageServiceClient::new(self.connections.channel(index));
        let request = v1::GetBookingRequest { name: booking.to_owned(), consistency: None };
        let booking = bookings.get_booking(request).await?.into_inner().commitment;
        tokio::time::sleep(PROBE_INTERVAL * index as u32).await;
        let join = v1::JoinWaitingListRequest {
            service: booking.unwrap_or_default().service,
            person: self.persons[index].clone(),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let code = v1::SendCodeRequest {
            person: Some(people::curp_reference(&self.curps[index])),
            code_use: v1::send_code_request::Use::ConfirmPhone.into(),
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let asked = Instant::now();
        tokio::try_join!(
            bookings.join_waiting_list(unary::with_timeout(join)),
            messages.send_code(unary::with_timeout(code))
        )?;
        let latency = |kind: &str| Some(provider.accepted_at(kind, &phone(index))? - asked);
        Ok([latency("code"), wait_for(|| latency("offer")).await])
    }
}

fn phone(index: usize) -> String {
    format!("+5255{index:08}")
}

async fn wait_for<T>(find: impl Fn() -> Option<T>) -> Option<T> {
    let started = Instant::now();
    while find().is_none() && started.elapsed() < MESSAGE_TIMEOUT {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    find()
}
