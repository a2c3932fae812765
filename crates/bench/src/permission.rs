//! Measures the cost of the legal-basis check: the same people, with the same consents, book the
//! same places with and without a policy.

use super::command::{Field, say};
use super::measure::Measure;
use super::people::{self, INSTITUTION, named};
use super::turns::in_turns;
use super::unary::{self, Calls};
use crate::arguments::BenchPeople;
use bytes::Bytes;
use demo::people::{judge_by_all, permission};
use demo::{Connections, DemoError};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tonic::Status;
use wire::v1;
use wire::v1::consent_service_client::ConsentServiceClient;
use wire::v1::people_service_client::PeopleServiceClient;

/// Number of people verified per call.
const VERIFIED: usize = 256;

/// Number of concurrent consent requests.
const CALLERS: usize = 64;

/// Measures bookings for registered people who have given consent, alternately on a cluster without
/// a policy and on one with it. Most facilities belong to other institutions, so most bookings
/// depend on consent.
pub async fn measure(
    unjudged: &Field,
    judged: &Field,
    wanted: &BenchPeople,
) -> Result<(), DemoError> {
    let (plain, mostly) = (Side::open(unjudged, wanted).await?, Side::open(judged, wanted).await?);
    judge_by_all(&mostly.connections).await?;
    for in_flight in wanted.in_flight.iter().copied() {
        let without = async |seconds| plain.book(in_flight, seconds).await;
        let with = async |seconds| mostly.book(in_flight, seconds).await;
        let (without, with) = in_turns(wanted.scale.seconds, without, with).await?;
        let what = json!({
            "in_flight": in_flight, "people": wanted.people,
            "operation": "one booking (hold and confirm in one command)",
        });
        say(&without.line("booking-unjudged", &what));
        say(&with.line("booking-judged", &what));
        say(&json!({
            "measurement": "judged_to_unjudged", "in_flight": in_flight,
            "ratio": with.ratio_to(&without),
        }));
    }
    Ok(())
}

/// One of the two clusters, and the people registered there.
struct Side<'a> {
    field: &'a Field,
    connections: Connections,
    persons: Arc<[Bytes]>,
}

impl<'a> Side<'a> {
    async fn open(field: &'a Field, wanted: &BenchPeople) -> Result<Self, DemoError> {
        let connections = field.leader().await?;
        let curps = people::feed(&connections, wanted.people).await?;
        let persons: Arc<[Bytes]> = numbers(&connections, &curps).await?.into();
        permit_all(&connections, &persons).await?;
        Ok(Self { field, connections, persons })
    }

    async fn book(&self, in_flight: u32, seconds: Duration) -> Result<Measure, DemoError> {
        let calls = Calls { in_flight, seconds, steady: false, json: false };
        let pool = &self.field.pool;
        let (measured, booked) =
            unary::closed_loop_for(&self.connections, pool, calls, &self.persons).await;
        self.field.clear(booked).await.map(|()| measured)
    }
}

/// Looks up the person numbers of these CURPs.
async fn numbers(connections: &Connections, curps: &[String]) -> Result<Vec<Bytes>, Status> {
    let mut client = PeopleServiceClient::new(connections.channel(0));
    let mut numbers = Vec::with_capacity(curps.len());
    for some in curps.chunks(VERIFIED) {
        let requests = some.iter().map(|curp| v1::VerifyRequest {
            person: Some(named(curp)),
            institution_code: INSTITUTION.to_owned(),
            ..Default::default()
        });
        let asked = v1::VerifyManyRequest { requests: requests.collect(), ..Default::default() };
        let answers = client.verify_many(asked).await?.into_inner().responses;
        numbers.extend(answers.into_iter().map(|answer| answer.number));
    }
    Ok(numbers)
}

/// Grants every person's consent for all institutions.
async fn permit_all(connections: &Connections, persons: &Arc<[Bytes]>) -> Result<(), DemoError> {
    let mut callers = JoinSet::new();
    for caller in 0..CALLERS {
        let mut client = ConsentServiceClient::new(connections.channel(caller));
        let persons = Arc::clone(persons);
        callers.spawn(async move {
            for person in persons.iter().skip(caller).step_by(CALLERS) {
                client.grant_consent(permission(person.clone())).await?;
            }
            Ok::<_, Status>(())
        });
    }
    while let Some(ended) = callers.join_next().await {
        ended.map_err(|error| Status::internal(error.to_string()))??;
    }
    Ok(())
}
