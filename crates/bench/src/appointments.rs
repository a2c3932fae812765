//! Appointment benchmarks: publishing schedules, transferring bookings, and the nationwide peak at
//! 8:00.

use super::bulk::{self, BulkOptions};
use super::echo::unregistered_person;
use super::interleave::interleave;
use super::measurement::Measurement;
use super::results::report;
use super::test_bed::{SEED, TestBed};
use super::unary::book_request;
use crate::arguments::AppointmentArgs;
use api::v1;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use demo::people::DESK_AUTHOR;
use demo::{Connections, DemoError};
use futures::{StreamExt, future, stream};
use ledger::model::Moment;
use serde_json::json;
use std::time::{Duration, Instant};
use synthetic::SyntheticCountry;

/// Number of concurrent calls.
const CONCURRENT_CALLS: usize = 64;

/// The kind of operation measured.
#[derive(Clone, Copy, PartialEq)]
enum BookingAction {
    Booking,
    TwoLegBooking,
    Transfer,
}

impl TestBed {
    /// Runs the appointment benchmarks. `loaded_at` is when the synthetic country was loaded into
    /// the cluster.
    pub(super) async fn measure_appointments(
        &self,
        args: AppointmentArgs,
        loaded_at: Moment,
    ) -> Result<(), DemoError> {
        // Measure transfers and two-leg bookings first. Publishing schedules removes many of the
        // slots in `self.pool`, and booking those slots would be rejected.
        for (name, change) in
            [("move", BookingAction::Transfer), ("two-sided", BookingAction::TwoLegBooking)]
        {
            let (plain, other) = interleave(
                args.size.seconds,
                async |seconds| self.measure_changes(BookingAction::Booking, seconds).await,
                async |seconds| self.measure_changes(change, seconds).await,
            )
            .await?;
            let parameters =
                json!({ "in_flight": CONCURRENT_CALLS, "to_booking": other.ratio_to(&plain) });
            report(&other.to_json(name, &parameters));
        }
        self.publish_schedules(args, loaded_at).await?;
        self.measure_morning_peak(args, loaded_at, 0).await?;
        let duration = args.size.seconds;
        let messages = BulkOptions {
            streams: 2,
            per_message: 4_096,
            messages_in_flight: 2,
            duration,
            steady: false,
        };
        let (filled, _) =
            bulk::book(&self.leader_connections().await?, &self.pool, messages).await?;
        self.measure_morning_peak(args, loaded_at, filled.counted_for_rate).await
    }

    async fn publish_schedules(
        &self,
        args: AppointmentArgs,
        loaded_at: Moment,
    ) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        let country = SyntheticCountry { seed: SEED, facilities: args.size.facilities };
        let clinics = country.establishments();
        let requests = clinics
            .flat_map(|clinic| demo::schedules::schedule_requests(&clinic, loaded_at, args.days));
        let calls = stream::iter(requests.enumerate()).map(async |(index, request)| {
            let sent_at = Instant::now();
            let mut client = CapacityServiceClient::new(connections.channel(index));
            (sent_at, client.publish_schedule(request).await)
        });
        let mut slots: u64 =
            self.country.agendas.iter().map(|a| u64::from(a.shape.slot_count())).sum();
        let mut responses = calls.buffer_unordered(CONCURRENT_CALLS);
        let mut measurement = Measurement::new();
        let started = Instant::now();
        while let Some((sent_at, response)) = responses.next().await {
            let response = measurement.record_call(sent_at, response).unwrap_or_default();
            slots = slots + u64::from(response.opened) - u64::from(response.removed);
        }
        measurement.elapsed = started.elapsed();
        let operation = "the schedule of one service";
        let parameters = json!({ "days": args.days, "open_slots": slots, "operation": operation });
        report(&measurement.to_json("hours", &parameters));
        Ok(())
    }

    /// Runs one kind of operation for `seconds`, then cancels the remaining bookings.
    async fn measure_changes(
        &self,
        change: BookingAction,
        seconds: Duration,
    ) -> Result<Measurement, DemoError> {
        let connections = self.leader_connections().await?;
        let workers = (0..CONCURRENT_CALLS)
            .map(|worker| self.run_worker(&connections, worker, change, seconds));
        let mut total = Measurement::new();
        let mut booked = Vec::new();
        for (measurement, live) in future::join_all(workers).await {
            total.merge(&measurement);
            booked.extend(live);
        }
        self.cancel_bookings(booked).await.map(|()| total)
    }

    async fn run_worker(
        &self,
        connections: &Connections,
        worker: usize,
        change: BookingAction,
        seconds: Duration,
    ) -> (Measurement, Vec<u64>) {
        let mut client = BookingServiceClient::new(connections.channel(worker));
        let mut measurement = Measurement::new();
        let mut live = Vec::new();
        let started = Instant::now();
        let single_candidate =
            |number| vec![v1::Place { place: Some(v1::place::Place::Number(number)) }];
        while let Some(place) = self.pool.take()
            && started.elapsed() < seconds
        {
            let mut request =
                book_request(place, unregistered_person(worker as u64, measurement.operations));
            if change == BookingAction::TwoLegBooking {
                let other =
                    self.pool.take().map(|place| v1::Leg { candidates: single_candidate(place) });
                request.get_mut().legs.extend(other);
            }
            let sent_at = Instant::now();
            let moved = if change == BookingAction::Transfer { live.pop() } else { None };
            let response = match moved {
                None => client.book(request).await,
                Some(id) => {
                    let request = request.map(|booking| v1::TransferBookingRequest {
                        name: format!("bookings/{id}"),
                        candidates: single_candidate(place),
                        author: Some(DESK_AUTHOR),
                        request_id: booking.request_id,
                        ..Default::default()
                    });
                    client.transfer_booking(request).await
                }
            };
            let granted = measurement.record_call(sent_at, response).unwrap_or_default();
            live.extend(granted.grants.first().map(|grant| grant.id).or(moved));
        }
        measurement.elapsed = started.elapsed();
        (measurement, live)
    }
}
