//! Referral benchmark: one referral per call, for which the cluster ranks candidates, holds a place
//! and makes an offer.

use super::interleave::interleave;
use super::measurement::Measurement;
use super::results::{report, report_ratio};
use super::test_bed::TestBed;
use super::unary::{self, CallOptions, with_timeout};
use crate::arguments::UnaryArgs;
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use demo::people::DESK_AUTHOR;
use demo::{Connections, DemoError};
use serde_json::json;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use tokio::task::JoinSet;
use tonic::transport::Channel;
use uuid::Uuid;

impl TestBed {
    /// Measures plain bookings alternately with bed referrals near hospitals across the country. A
    /// referral counts towards the rate only if its response shows that a place was held and
    /// offered.
    pub(super) async fn measure_referrals(&self, args: &UnaryArgs) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        let places: Arc<[v1::Position]> = fetch_hospital_positions(&connections).await?.into();
        for in_flight in args.in_flight.iter().copied() {
            let calls = |duration| CallOptions { in_flight, duration, steady: false, json: false };
            let book = async |seconds| {
                let (booked, live) =
                    unary::closed_loop(&connections, &self.pool, calls(seconds)).await;
                self.cancel_bookings(live).await.map(|()| booked)
            };
            let mut round = 0;
            let refer = async |seconds| {
                round += 1;
                Ok(measure_referrals(&connections, &places, calls(seconds), round).await)
            };
            let (booked, referred) = interleave(args.scale.size.seconds, book, refer).await?;
            let parameters =
                |operation: &str| json!({ "in_flight": in_flight, "operation": operation });
            let operation = "one booking (hold and confirm in one command)";
            report(&booked.to_json("unary", &parameters(operation)));
            let operation =
                "one referral: requested, ranked, a bed held and offered; latency of a call";
            report(&referred.to_json("refer", &parameters(operation)));
            report_ratio("refer_to_booking", in_flight, &referred, &booked);
        }
        Ok(())
    }
}

/// Returns the positions of all hospitals.
pub(super) async fn fetch_hospital_positions(
    connections: &Connections,
) -> Result<Vec<v1::Position>, DemoError> {
    let mut client = CatalogueServiceClient::new(connections.channel(0));
    let mut request = v1::ListFacilitiesRequest {
        page_size: 1_000,
        offers: v1::ServiceFilter::Bed.into(),
        ..Default::default()
    };
    let mut hospitals = Vec::new();
    loop {
        let page = client.list_facilities(request.clone()).await?.into_inner();
        hospitals.extend(page.facilities.iter().filter_map(|facility| facility.position));
        request.page_token = page.next_page_token;
        if request.page_token.is_empty() {
            return Ok(hospitals);
        }
    }
}

/// Keeps `calls.in_flight` referrals in flight and counts those that get a bed held. Then withdraws
/// all the referrals, outside the measured time. Otherwise tens of thousands of referrals would
/// fill the same hospitals, and later searches would find no free beds.
async fn measure_referrals(
    connections: &Connections,
    places: &Arc<[v1::Position]>,
    calls: CallOptions,
    round: u64,
) -> Measurement {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight {
        let rng = SeededRng::new(worker.into(), round);
        let channel = connections.channel(worker as usize);
        workers.spawn(run_worker(channel, Arc::clone(places), rng, calls.duration));
    }
    let mut total = Measurement::new();
    let mut referred = Vec::new();
    while let Some(Ok((measurement, names))) = workers.join_next().await {
        total.merge(&measurement);
        referred.push(names);
    }
    withdraw_referrals(connections, referred).await;
    total
}

async fn run_worker(
    channel: Channel,
    places: Arc<[v1::Position]>,
    mut rng: SeededRng,
    seconds: Duration,
) -> (Measurement, Vec<String>) {
    let mut client = ReferralServiceClient::new(channel);
    let mut measurement = Measurement::new();
    let mut referred = Vec::new();
    let started = Instant::now();
    while started.elapsed() < seconds {
        let request = with_timeout(referral_request(*rng.pick(&places)));
        let sent_at = Instant::now();
        match client.create_referral(request).await.map(tonic::Response::into_inner) {
            Ok(referral) => {
                measurement.record_latency(sent_at.elapsed());
                measurement.operations += 1;
                measurement.counted_for_rate += u64::from(!referral.commitment.is_empty());
                referred.push(referral.name);
            }
            Err(_) => measurement.failed += 1,
        }
    }
    measurement.elapsed = started.elapsed();
    (measurement, referred)
}

/// Withdraws all referrals concurrently. Any that fail to close expire on their own.
async fn withdraw_referrals(connections: &Connections, referred: Vec<Vec<String>>) {
    let mut workers = JoinSet::new();
    for (worker, names) in referred.into_iter().enumerate() {
        let mut client = ReferralServiceClient::new(connections.channel(worker));
        workers.spawn(async move {
            for name in names {
                let close = v1::CloseReferralRequest {
                    name,
                    reason: v1::CloseReason::Withdrawn.into(),
                    author: Some(DESK_AUTHOR),
                    request_id: Uuid::now_v7().to_string(),
                    ..Default::default()
                };
                let _result = client.close_referral(close).await;
            }
        });
    }
    while workers.join_next().await.is_some() {}
}

/// Builds an anonymous bed referral near a hospital. Its triage level is green, so the cluster
/// holds a single place while offering the referral to a hospital.
fn referral_request(near: v1::Position) -> v1::CreateReferralRequest {
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    let kind = Some(v1::need::Kind::Bed(bed));
    v1::CreateReferralRequest {
        need: Some(v1::Need { kind, near: Some(near), ..Default::default() }),
        triage: v1::Triage::Green.into(),
        author: Some(DESK_AUTHOR),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    }
}
