//! Publishes recurring schedules for the demo's clinics, so that their slots never run out.
//!
//! At startup, `bootstrap` publishes the first days of slots in bulk as agendas (fixed grids of
//! slots), because that takes only seconds for the whole country. The recurring schedules define
//! the same slots, so the existing slots and their bookings become part of the schedules.

use super::bootstrap::AGENDA_DAYS;
use api::Order as _;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{GetSchedulesRequest, PublishScheduleRequest, Quotas, Shift};
use calendar::{Weekday, WeeklyPattern};
use client::{ClientError, Session, call};
use ledger::model::{Moment, ServiceKind};
use output::print_stderr;
use std::collections::BTreeMap;
use std::sync::Arc;
use synthetic::{Establishment, SyntheticCountry};
use tokio_util::sync::CancellationToken;

/// Pause between publishing one clinic's schedules and the next's, which leaves CPU for the
/// simulated booking desks on a small machine.
const PAUSE_BETWEEN_CLINICS: std::time::Duration = std::time::Duration::from_millis(20);

/// Quotas that reserve three slots of each shift: for a walk-in, a first visit and a follow-up. No
/// slots are reserved for the desk or app channel, so a desk can book any slot that an anonymous
/// search finds.
const QUOTAS: Quotas = Quotas { walk_in: 1, desk: 0, app: 0, first_visit: 1, follow_up: 1 };

/// Publishes the schedules of a country that was loaded at `loaded_at`, one clinic at a time.
pub async fn publish(
    session: Arc<Session>,
    country: SyntheticCountry,
    loaded_at: Moment,
    stop: CancellationToken,
) {
    let mut all: Vec<_> = country.establishments().collect();
    // Publish Oaxaca's clinics first, because the manual's examples use them.
    all.order_by_key(|clinic| clinic.record.clues.state() != "OC");
    for clinic in all {
        match stop.run_until_cancelled(publish_clinic(&session, &clinic, loaded_at)).await {
            Some(Ok(())) => tokio::time::sleep(PAUSE_BETWEEN_CLINICS).await,
            // Only log the error, because the clinic keeps its existing slots.
            Some(Err(error)) => {
                print_stderr(&format!("cupo schedule publish {}: {error}", clinic.record.clues))
            }
            None => return,
        }
    }
}

async fn publish_clinic(
    session: &Session,
    clinic: &Establishment,
    loaded_at: Moment,
) -> Result<(), ClientError> {
    let parent = format!("facilities/{}", clinic.record.clues);
    let request = GetSchedulesRequest { parent, consistency: None };
    let existing = session.read(call!(CapacityServiceClient::get_schedules, request));
    // Keep schedules that the user or an earlier demo has published.
    let existing = existing.await?.schedules;
    let mut missing = schedule_requests(clinic, loaded_at, AGENDA_DAYS);
    missing.retain(|request| existing.iter().all(|existing| existing.service != request.service));
    for request in missing {
        session.send(call!(CapacityServiceClient::publish_schedule, request)).await?;
    }
    Ok(())
}

/// Builds a schedule request for each service of a clinic that was loaded at `loaded_at`, with
/// slots open `days` days ahead.
#[must_use]
pub fn schedule_requests(
    clinic: &Establishment,
    loaded_at: Moment,
    days: u16,
) -> Vec<PublishScheduleRequest> {
    let first = clinic.zone.to_local(loaded_at).date.plus_days(1).map(|day| day.to_string());
    let mut services = BTreeMap::<_, Vec<_>>::new();
    for pattern in &clinic.patterns {
        let name = format!("facilities/{}/services/{}", clinic.record.clues, pattern.service);
        let shifts = services.entry(name).or_default();
        shifts.push(shift(&pattern.weekly, first.clone().unwrap_or_default()));
    }
    let request = |(service, mut shifts): (String, Vec<Shift>)| {
        let mut all = clinic.record.services.iter();
        let record = all.find(|record| record.code.as_str() == api::names::last_segment(&service));
        let is_remote = record
            .is_some_and(|record| matches!(record.profile.kind, ServiceKind::Teleconsultation(_)));
        if !is_remote {
            for shift in shifts.iter_mut() {
                shift.quotas = Some(QUOTAS);
            }
        }
        PublishScheduleRequest {
            service,
            shifts,
            horizon_days: Some(days.into()),
            overbooking_max_percent: Some(10),
            video_link: is_remote.then(|| "https://video.example/{room}".to_owned()),
            telephone: is_remote.then(|| "55 0000 0000".to_owned()),
            request_id: uuid::Uuid::now_v7().to_string(),
            ..Default::default()
        }
    };
    services.into_iter().map(request).collect()
}

fn shift(weekly: &WeeklyPattern, first_date: String) -> Shift {
    let days = (1..).zip(Weekday::ALL).filter(|(_, day)| weekly.days.contains(*day));
    Shift {
        weekdays: days.map(|(number, _)| number).collect(),
        from_minute: weekly.opening.second_of_day() / 60,
        until_minute: weekly.closing.second_of_day() / 60,
        slot_minutes: weekly.length_seconds / 60,
        buffer_minutes: (weekly.step_seconds - weekly.length_seconds) / 60,
        capacity: weekly.capacity.into(),
        first_date,
        ..Default::default()
    }
}
