//! Sends the wards' reports, arrivals and discharges, and follows the facility's events.

mod plan;
#[cfg(test)]
mod tests;

use super::Link;
use super::mirror::micros;
use super::stream::Stream;
use crate::context::{Interruption, answer};
use crate::event::{SECOND, now};
use crate::limits::{
    PEER_TIMEOUT, REJECTION_PAUSE, REPORT_REFRESH_SECONDS, SYNC_INTERVAL, WARD_RECHECK_INTERVAL,
};
use crate::state::Record;
use crate::store::lock;
use api::names::last_segment;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_item::Item;
use api::v1::report::Service;
use api::v1::stream_capacity_response::Message;
use api::v1::{CorrectBookingRequest, ErrorReason, Outcome, Report};
use client::{call, is_retryable};
use plan::{Correction, Plan};
use std::collections::BTreeMap;
use tokio::time::{Instant, MissedTickBehavior};
use uuid::Uuid;

/// What was sent on one stream.
#[derive(Default)]
struct Sent {
    /// The items that await their outcomes, and when they were sent.
    in_flight: Option<(Vec<Item>, Instant)>,
    /// Each service's last report without its sequence number and, if it was rejected, when.
    reports: BTreeMap<String, (Report, Option<Instant>)>,
    /// When each booking's arrival (`false`) or discharge (`true`) was last sent.
    movements: BTreeMap<(u64, bool), Instant>,
    /// The numbers of observations and the revision that the last plan was made from, and when.
    planned: Option<((u64, u64), Instant)>,
}

impl Link<'_> {
    /// Works until the stream fails or has to be opened again.
    pub(super) async fn sync_beds(&self, mut stream: Stream) -> Result<(), Interruption> {
        let mut sent = Sent::default();
        let mut rounds = tokio::time::interval(SYNC_INTERVAL);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let message = tokio::select! {
                message = stream.receive(&self.session) => message?,
                _ = rounds.tick() => {
                    self.send_changes(&mut stream, &mut sent).await?;
                    continue;
                }
            };
            match message {
                Some(Message::Events(batch)) => {
                    let mut mirror = lock(&self.mirror);
                    if batch.events.into_iter().try_for_each(|event| mirror.apply(event)).is_err() {
                        return Ok(());
                    }
                    mirror.revision = batch.revision;
                }
                Some(Message::Bookmark(bookmark)) => {
                    lock(&self.mirror).revision = bookmark.revision
                }
                Some(Message::Outcomes(batch)) => {
                    let (items, _) = sent.in_flight.take().unzip();
                    for (item, outcome) in items.iter().flatten().zip(&batch.outcomes) {
                        self.handle_outcome(item, outcome, &mut sent)?;
                    }
                }
                _ => {}
            }
        }
    }

    async fn send_changes(&self, stream: &mut Stream, sent: &mut Sent) -> Result<(), Interruption> {
        if let Some((_, since)) = &sent.in_flight {
            let late = || Interruption("the reports got no response".to_owned());
            return (since.elapsed() < PEER_TIMEOUT).then_some(()).ok_or_else(late);
        }
        let Some(plan) = self.plan_if_changed(sent) else { return Ok(()) };
        // A discharge can be undone only while its bed is free, so correct before reporting.
        for correction in &plan.corrections {
            self.correct(correction).await?;
        }
        sent.movements.retain(|_, since| since.elapsed() < REJECTION_PAUSE);
        let arrivals = plan.arrivals.iter().map(|id| ((*id, false), Item::Arrived(*id)));
        let discharges = plan.discharges.iter().map(|id| ((*id, true), Item::Discharged(*id)));
        let mut items = Vec::new();
        for (key, item) in arrivals.chain(discharges) {
            sent.movements.entry(key).or_insert_with(|| {
                items.push(item);
                Instant::now()
            });
        }
        for (service, report) in plan.reports {
            if sent.reports.get(&service).is_none_or(|last| is_due(&report, last)) {
                let mut mirror = lock(&self.mirror);
                let sequence = &mut mirror.wards.entry(service.clone()).or_default().sequence;
                *sequence += 1;
                items.push(Item::Report(Report { sequence: *sequence, ..report.clone() }));
                sent.reports.insert(service, (report, None));
            }
        }
        if !items.is_empty() {
            stream.send(items.iter().cloned());
            sent.in_flight = Some((items, Instant::now()));
        }
        Ok(())
    }

    fn plan_if_changed(&self, sent: &mut Sent) -> Option<Plan> {
        let state = self.context.store.state();
        let mirror = lock(&self.mirror);
        let version = (state.observations, mirror.revision);
        let is_current = |(planned, since): (_, Instant)| {
            planned == version && since.elapsed() < WARD_RECHECK_INTERVAL
        };
        if sent.planned.is_some_and(is_current) {
            return None;
        }
        sent.planned = Some((version, Instant::now()));
        Some(Plan::new(&state.board, &mirror, &self.context.site, now()))
    }

    async fn correct(&self, correction: &Correction) -> Result<(), Interruption> {
        let Correction { booking, recorded, visit, stamp } = *correction;
        let request = CorrectBookingRequest {
            name: format!("bookings/{booking}"),
            recorded: recorded.into(),
            reason: i18n::t!(self.context.language, "agent-correction-reason").to_owned(),
            author: self.session.author(),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        let result = self.session.send(call!(BookingServiceClient::correct_booking, request)).await;
        if let Err(reason) = answer(result)? {
            self.context.note_rejection("correction", &request.name, reason);
        }
        Ok(self.context.store.commit(vec![Record::Corrected { visit, stamp }]).await?)
    }

    fn handle_outcome(
        &self,
        item: &Item,
        outcome: &Outcome,
        sent: &mut Sent,
    ) -> Result<(), Interruption> {
        let reason = outcome.reason();
        let name = api::reason::name(outcome.reason());
        let is_rejected = reason != ErrorReason::Unspecified;
        if is_rejected && (is_retryable(reason) || reason == ErrorReason::OtherIncarnation) {
            return Err(Interruption(name.to_owned()));
        }
        match item {
            Item::Report(Report { service: Some(Service::ServiceName(service)), .. }) => {
                let service = last_segment(service);
                if let Some(newest) = outcome.newest_sequence {
                    // Another client has reported this ward, or this node was behind.
                    lock(&self.mirror).wards.entry(service.to_owned()).or_default().sequence =
                        newest;
                    sent.reports.remove(service);
                    sent.planned = None;
                } else if is_rejected && let Some(last) = sent.reports.get_mut(service) {
                    last.1 = Some(Instant::now());
                    self.context.note_rejection("report", service, name);
                }
            }
            Item::Arrived(id) | Item::Discharged(id) if is_rejected => {
                let change = if matches!(item, Item::Arrived(_)) { "arrival" } else { "discharge" };
                self.context.note_rejection(change, &format!("bookings/{id}"), name);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns whether a report says more than the last one, or it is time to repeat a rejected one.
fn is_due(report: &Report, (last, rejected): &(Report, Option<Instant>)) -> bool {
    let newer_by = micros(report.counted_time).saturating_sub(micros(last.counted_time));
    newer_by >= REPORT_REFRESH_SECONDS * SECOND
        || rejected.is_some_and(|since| since.elapsed() >= REJECTION_PAUSE)
        || *last != Report { counted_time: last.counted_time, ..report.clone() }
}
