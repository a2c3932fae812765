//! Measures the cost of checking that a booking has a legal basis, such as the patient's consent.
//! The same people, with the same consents, book the same places on a cluster with a policy and on
//! one without.

use super::interleave::interleave;
use super::measurement::Measurement;
use super::people::{self, INSTITUTION, curp_reference};
use super::results::{report, report_ratio};
use super::test_bed::TestBed;
use super::unary::{self, CallOptions};
use crate::arguments::PeopleArgs;
use api::v1;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use bytes::Bytes;
use demo::people::{consent_request, install_immediate_policy};
use demo::{Connections, DemoError};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tonic::Status;

/// Number of people verified per call.
const PEOPLE_PER_VERIFY_CALL: usize = 256;

/// Number of concurrent consent requests.
const CONCURRENT_CONSENT_REQUESTS: usize = 64;

/// Measures bookings for registered people who have given consent, alternately on a cluster without
/// a policy and on one with a policy. Most facilities belong to an institution other than the
/// patients' own, so under the policy most bookings need that consent.
pub async fn measure(
    without_policy: &TestBed,
    with_policy: &TestBed,
    args: &PeopleArgs,
) -> Result<(), DemoError> {
    let plain = ClusterUnderTest::open(without_policy, args).await?;
    let checked = ClusterUnderTest::open(with_policy, args).await?;
    install_immediate_policy(&checked.connections).await?;
    for in_flight in args.in_flight.iter().copied() {
        let without = async |seconds| plain.book(in_flight, seconds).await;
        let with = async |seconds| checked.book(in_flight, seconds).await;
        let (without, with) = interleave(args.scale.size.seconds, without, with).await?;
        let parameters = json!({
            "in_flight": in_flight, "people": args.people,
            "operation": "one booking (hold and confirm in one command)",
        });
        report(&without.to_json("booking-unjudged", &parameters));
        report(&with.to_json("booking-judged", &parameters));
        report_ratio("judged_to_unjudged", in_flight, &with, &without);
    }
    Ok(())
}

/// Measures bookings for registered people on a cluster with TLS, tokens and a policy, alternately
/// with calls to the echo server.
pub async fn measure_production(secured: &TestBed, args: &PeopleArgs) -> Result<(), DemoError> {
    let cluster = ClusterUnderTest::open(secured, args).await?;
    install_immediate_policy(&cluster.connections).await?;
    for in_flight in args.in_flight.iter().copied() {
        let echo = async |seconds| Ok(secured.measure_echo(in_flight, seconds).await);
        let book = async |seconds| cluster.book(in_flight, seconds).await;
        let (echoed, booked) = interleave(args.scale.size.seconds, echo, book).await?;
        report(&echoed.to_json("echo", &json!({ "in_flight": in_flight })));
        let parameters = json!({
            "in_flight": in_flight, "people": args.people, "to_echo": booked.ratio_to(&echoed),
        });
        report(&booked.to_json("production", &parameters));
    }
    Ok(())
}

/// A cluster, and the people registered in it.
struct ClusterUnderTest<'a> {
    test_bed: &'a TestBed,
    connections: Connections,
    persons: Arc<[Bytes]>,
}

impl<'a> ClusterUnderTest<'a> {
    async fn open(test_bed: &'a TestBed, args: &PeopleArgs) -> Result<Self, DemoError> {
        let connections = test_bed.leader_connections().await?;
        let curps = people::register_people(&connections, args.people).await?;
        let persons: Arc<[Bytes]> = fetch_person_numbers(&connections, &curps).await?.into();
        grant_consents(&connections, &persons).await?;
        Ok(Self { test_bed, connections, persons })
    }

    async fn book(&self, in_flight: u32, duration: Duration) -> Result<Measurement, DemoError> {
        let calls = CallOptions { in_flight, duration, steady: false, json: false };
        let pool = &self.test_bed.pool;
        let (measured, booked) =
            unary::closed_loop_for_people(&self.connections, pool, calls, &self.persons).await;
        self.test_bed.cancel_bookings(booked).await.map(|()| measured)
    }
}

/// Looks up the person numbers of these CURPs.
pub async fn fetch_person_numbers(
    connections: &Connections,
    curps: &[String],
) -> Result<Vec<Bytes>, Status> {
    let mut client = PeopleServiceClient::new(connections.channel(0));
    let mut numbers = Vec::with_capacity(curps.len());
    for batch in curps.chunks(PEOPLE_PER_VERIFY_CALL) {
        let requests = batch.iter().map(|curp| v1::VerifyRequest {
            person: Some(curp_reference(curp)),
            institution_code: INSTITUTION.to_owned(),
            ..Default::default()
        });
        let request = v1::VerifyManyRequest { requests: requests.collect(), ..Default::default() };
        let responses = client.verify_many(request).await?.into_inner().responses;
        numbers.extend(responses.into_iter().map(|response| response.number));
    }
    Ok(numbers)
}

/// Grants every person's consent for all institutions.
pub async fn grant_consents(
    connections: &Connections,
    persons: &Arc<[Bytes]>,
) -> Result<(), DemoError> {
    let mut callers = JoinSet::new();
    for caller in 0..CONCURRENT_CONSENT_REQUESTS {
        let mut client = ConsentServiceClient::new(connections.channel(caller));
        let persons = Arc::clone(persons);
        callers.spawn(async move {
            for person in persons.iter().skip(caller).step_by(CONCURRENT_CONSENT_REQUESTS) {
                client.grant_consent(consent_request(person.clone())).await?;
            }
            Ok::<_, Status>(())
        });
    }
    while let Some(joined) = callers.join_next().await {
        joined.map_err(|error| Status::internal(error.to_string()))??;
    }
    Ok(())
}
