//! Appointment benchmarks: publishing schedules, transferring bookings, and the nationwide peak at
//! 8:00.

use super::bulk::{self, Messages};
use super::command::{Field, SEED, say};
use super::echo::person;
use super::measure::Measure;
use super::turns::in_turns;
use super::unary::book;
use crate::arguments::BenchAppointments;
use demo::people::DESK;
use demo::{Connections, DemoError};
use futures::{StreamExt, future, stream};
use ledger::model::Moment;
use serde_json::json;
use std::time::{Duration, Instant};
use synthetic::Nation;
use wire::v1;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::capacity_service_client::CapacityServiceClient;

/// Number of concurrent calls.
const IN_FLIGHT: usize = 64;

/// The kind of operation measured.
#[derive(Clone, Copy, PartialEq)]
enum Change {
    Booking,
    TwoSided,
    Move,
}

impl Field {
    /// Runs the appointment benchmarks on a country that was loaded at `founded`.
    pub(super) async fn appointments(
        &self,
        wanted: BenchAppointments,
        founded: Moment,
    ) -> Result<(), DemoError> {
        // Run these before publishing schedules, which remove many slots of the pool and would
        // cause rejections.
        for (name, change) in [("move", Change::Move), ("two-sided", Change::TwoSided)] {
            let (plain, other) = in_turns(
                wanted.seconds,
                async |seconds| self.changes(Change::Booking, seconds).await,
                async |seconds| self.changes(change, seconds).await,
            )
            .await?;
            let what = json!({ "in_flight": IN_FLIGHT, "to_booking": other.ratio_to(&plain) });
            say(&other.line(name, &what));
        }
        self.publish_hours(wanted, founded).await?;
        self.rush(wanted, founded, 0).await?;
        let seconds = wanted.seconds;
        let messages =
            Messages { streams: 2, per_message: 4_096, ahead: 2, seconds, steady: false };
        let (filled, _) = bulk::book(&self.leader().await?, &self.pool, messages).await?;
        self.rush(wanted, founded, filled.counted).await
    }

    async fn publish_hours(
        &self,
        wanted: BenchAppointments,
        founded: Moment,
    ) -> Result<(), DemoError> {
        let (connections, nation) =
            (self.leader().await?, Nation { seed: SEED, facilities: wanted.facilities });
        let clinics = nation.establishments();
        let requests = clinics.flat_map(|one| demo::hours::requests(&one, founded, wanted.days));
        let calls = stream::iter(requests.enumerate()).map(async |(turn, request)| {
            let asked = Instant::now();
            (
                asked,
                CapacityServiceClient::new(connections.channel(turn))
                    .publish_schedule(request)
                    .await,
            )
        });
        let mut slots: u64 = self.founded.agendas.iter().map(|a| u64::from(a.shape.slots())).sum();
        let (mut answers, mut measure) = (calls.buffer_unordered(IN_FLIGHT), Measure::new());
        let began = Instant::now();
        while let Some((asked, answer)) = answers.next().await {
            let answer = measure.count(asked, answer).unwrap_or_default();
            slots = slots + u64::from(answer.opened) - u64::from(answer.removed);
        }
        measure.took = began.elapsed();
        let operation = "the schedule of one service";
        let what = json!({ "days": wanted.days, "open_slots": slots, "operation": operation });
        say(&measure.line("hours", &what));
        Ok(())
    }

    /// Runs one kind of operation for `seconds`, then cancels the remaining bookings.
    async fn changes(&self, change: Change, seconds: Duration) -> Result<Measure, DemoError> {
        let connections = self.leader().await?;
        let workers =
            (0..IN_FLIGHT).map(|worker| self.change(&connections, worker, change, seconds));
        let (mut all, mut booked) = (Measure::new(), Vec::new());
        for (measure, live) in future::join_all(workers).await {
            all.add(&measure);
            booked.extend(live);
        }
        self.clear(booked).await.map(|()| all)
    }

    async fn change(
        &self,
        connections: &Connections,
        worker: usize,
        change: Change,
        seconds: Duration,
    ) -> (Measure, Vec<u64>) {
        let mut client = BookingServiceClient::new(connections.channel(worker));
        let (mut measure, mut live, began) = (Measure::new(), Vec::new(), Instant::now());
        let only = |number| vec![v1::Place { place: Some(v1::place::Place::Number(number)) }];
        while let Some(place) = self.pool.take().filter(|_| began.elapsed() < seconds) {
            let mut request = book(place, person(worker as u64, measure.operations));
            if change == Change::TwoSided {
                let other = self.pool.take().map(|place| v1::Leg { candidates: only(place) });
                request.get_mut().legs.extend(other);
            }
            let (asked, moved) = (Instant::now(), live.pop_if(|_| change == Change::Move));
            let answer = match moved {
                None => client.book(request).await,
                Some(id) => {
                    let request = request.map(|booking| v1::TransferBookingRequest {
                        name: format!("bookings/{id}"),
                        candidates: only(place),
                        author: Some(DESK),
                        request_id: booking.request_id,
                        ..Default::default()
                    });
                    client.transfer_booking(request).await
                }
            };
            let granted = measure.count(asked, answer).unwrap_or_default();
            live.extend(granted.grants.first().map(|grant| grant.id).or(moved));
        }
        measure.took = began.elapsed();
        (measure, live)
    }
}
