//! Referral benchmark: one referral per call, for which the cluster ranks candidates, holds a place
//! and makes an offer.

use super::command::{Field, say};
use super::measure::Measure;
use super::turns::in_turns;
use super::unary::{self, Calls};
use crate::arguments::BenchUnary;
use crate::limits::TIMEOUT;
use demo::people::DESK;
use demo::{Connections, DemoError};
use serde_json::json;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::Chance;
use tokio::task::JoinSet;
use tonic::Request;
use tonic::transport::Channel;
use uuid::Uuid;
use wire::v1;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::referral_service_client::ReferralServiceClient;

impl Field {
    /// Measures plain bookings alternately with bed referrals near hospitals across the country. A
    /// referral counts if its response has a place that is held and offered.
    pub(super) async fn refer(&self, wanted: &BenchUnary) -> Result<(), DemoError> {
        let connections = self.leader().await?;
        let places: Arc<[v1::Position]> = positions(&connections).await?.into();
        for in_flight in wanted.in_flight.iter().copied() {
            let calls = |seconds| Calls { in_flight, seconds, steady: false, json: false };
            let book = async |seconds| {
                let (booked, live) =
                    unary::closed_loop(&connections, &self.pool, calls(seconds)).await;
                self.clear(live).await.map(|()| booked)
            };
            let mut turn = 0;
            let refer = async |seconds| {
                turn += 1;
                Ok(refer(&connections, &places, calls(seconds), turn).await)
            };
            let (booked, referred) = in_turns(wanted.scale.seconds, book, refer).await?;
            let what = |operation: &str| json!({ "in_flight": in_flight, "operation": operation });
            say(&booked.line("unary", &what("one booking (hold and confirm in one command)")));
            say(&referred.line(
                "refer",
                &what("one referral: requested, ranked, a bed held and offered; latency of a call"),
            ));
            say(&json!({
                "measurement": "refer_to_booking", "in_flight": in_flight,
                "ratio": referred.ratio_to(&booked),
            }));
        }
        Ok(())
    }
}

/// Returns the positions of all hospitals.
pub(super) async fn positions(connections: &Connections) -> Result<Vec<v1::Position>, DemoError> {
    let mut client = CatalogueServiceClient::new(connections.channel(0));
    let mut request = v1::ListFacilitiesRequest {
        page_size: 1_000,
        offers: v1::ServiceFilter::Bed.into(),
        ..Default::default()
    };
    let mut found = Vec::new();
    loop {
        let page = client.list_facilities(request.clone()).await?.into_inner();
        found.extend(page.facilities.iter().filter_map(|facility| facility.position));
        request.page_token = page.next_page_token;
        if request.page_token.is_empty() {
            return Ok(found);
        }
    }
}

/// Keeps `calls.in_flight` referrals in flight and counts those that get a bed held. Withdraws them
/// afterwards, outside the measurement. Otherwise tens of thousands would fill the same hospitals,
/// and later searches would run without free beds.
async fn refer(
    connections: &Connections,
    places: &Arc<[v1::Position]>,
    calls: Calls,
    turn: u64,
) -> Measure {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight {
        let chance = Chance::new(worker.into(), turn);
        let channel = connections.channel(worker as usize);
        workers.spawn(work(channel, Arc::clone(places), chance, calls.seconds));
    }
    let (mut all, mut referred) = (Measure::new(), Vec::new());
    while let Some(Ok((measure, names))) = workers.join_next().await {
        all.add(&measure);
        referred.push(names);
    }
    withdraw(connections, referred).await;
    all
}

async fn work(
    channel: Channel,
    places: Arc<[v1::Position]>,
    mut chance: Chance,
    seconds: Duration,
) -> (Measure, Vec<String>) {
    let mut client = ReferralServiceClient::new(channel);
    let (mut measure, mut referred) = (Measure::new(), Vec::new());
    let began = Instant::now();
    while began.elapsed() < seconds {
        let mut request = Request::new(asking(*chance.pick(&places)));
        request.set_timeout(TIMEOUT);
        let asked = Instant::now();
        match client.create_referral(request).await.map(tonic::Response::into_inner) {
            Ok(made) => {
                measure.answered(asked.elapsed());
                measure.operations += 1;
                measure.counted += u64::from(!made.commitment.is_empty());
                referred.push(made.name);
            }
            Err(_) => measure.failed += 1,
        }
    }
    measure.took = began.elapsed();
    (measure, referred)
}

/// Withdraws all referrals concurrently. Any that fail to close expire on their own.
async fn withdraw(connections: &Connections, referred: Vec<Vec<String>>) {
    let mut workers = JoinSet::new();
    for (worker, names) in referred.into_iter().enumerate() {
        let mut client = ReferralServiceClient::new(connections.channel(worker));
        workers.spawn(async move {
            for name in names {
                let close = v1::CloseReferralRequest {
                    name,
                    reason: v1::CloseReason::Withdrawn.into(),
                    author: Some(DESK),
                    request_id: Uuid::now_v7().to_string(),
                    ..Default::default()
                };
                let _over = client.close_referral(close).await;
            }
        });
    }
    while workers.join_next().await.is_some() {}
}

/// Builds an anonymous bed referral near a hospital. Its triage is green, so one place is held
/// while it is offered.
fn asking(near: v1::Position) -> v1::CreateReferralRequest {
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    let kind = Some(v1::need::Kind::Bed(bed));
    v1::CreateReferralRequest {
        need: Some(v1::Need { kind, near: Some(near), ..Default::default() }),
        triage: v1::Triage::Green.into(),
        author: Some(DESK),
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    }
}
